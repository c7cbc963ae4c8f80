"""Turn estimates into answers: results, their cases, sentences, tidy tables and memos."""
