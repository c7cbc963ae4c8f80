"""Turn estimates into answers. The result types, the exhibit and its notes are here, and the rest is grouped by job.

- `asking`: from a question to the runs and the layout that answer it.
- `words`: the tables of reports and papers, and the words in charts.
- `charts`: the charts of particular answers.
- `exports`: tidy tables, the rows of ``answer.csv``, and memos.
"""
