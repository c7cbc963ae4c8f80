"""The tables of reports and papers, and the words in charts."""
