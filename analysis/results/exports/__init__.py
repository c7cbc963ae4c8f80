"""The forms in which a result leaves the program: memos, notebooks and tables."""
