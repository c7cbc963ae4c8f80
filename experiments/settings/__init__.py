"""Check a user's settings, and resolve them into a scenario."""
