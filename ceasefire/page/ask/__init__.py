"""The screen *Ask*: its controls, its precomputed estimates, and answers to a visitor's own question."""
