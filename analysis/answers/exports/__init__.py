"""An answer's numbers as tidy tables and rows, and its memo."""
