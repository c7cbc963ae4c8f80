"""Write exhibits, tables and charts as text, Markdown, HTML, Word, Excel, LaTeX and PDF."""
