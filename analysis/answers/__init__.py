"""Turn estimates into answers. The result types, the answer and its notes are here, and the rest is grouped by job.

- `asking`: from a question to the runs and the layout that answer it.
- `words`: sentences and tables. `words.paragraph` fills the form in `words.form`, and `words.factor_words` has the
  claim with which an answer opens, which is also the title of its chart.
- `charts`: the charts of particular answers.
- `exports`: tidy tables, the rows of ``answer.csv``, and memos.
"""
