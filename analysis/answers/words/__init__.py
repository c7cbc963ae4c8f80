"""The sentences and tables of answers. `paragraph` chooses the sentences."""
