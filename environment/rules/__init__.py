"""The numbered rules of the model, as small compiled functions without side effects."""
