"""The files of a result: its answer, its runs and the call that repeats it."""
