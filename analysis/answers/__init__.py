"""Turn estimates into answers. The result types, the answer and its notes are here, and the rest is grouped by job.

- `asking`: from a question to the runs and the layout that answer it.
- `words`: sentences and tables. The form of an answer is in `words.paragraph`, its first sentence in
  `words.level_words`, and the title of its chart in `words.effect_words`.
- `charts`: the charts of particular answers.
- `exports`: tidy tables, the rows of ``answer.csv``, and memos.
"""
