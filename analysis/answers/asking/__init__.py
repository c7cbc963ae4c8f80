"""Turn a study and a question about it into the experiment that an answer describes."""
