"""Choose the comparisons that answer a question, and build their exhibit."""
