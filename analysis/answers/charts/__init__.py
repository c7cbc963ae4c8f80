"""The charts that belong to one kind of answer. `analysis.figures` draws them."""
