"""Build the working paper's numbers, claims, tables and figures from stored results, without simulating."""
