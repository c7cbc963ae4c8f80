"""Read the runs of a results folder, and store tables and figures beside them."""
