"""Documents built from stored results: printed tables, reports, briefings, the paper and the findings page."""
