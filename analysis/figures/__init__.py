"""Plot results in a common style."""
