"""Draw estimates in a common style."""
