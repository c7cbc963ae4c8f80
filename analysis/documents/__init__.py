"""Documents built from stored results: printed tables, reports and briefings."""
