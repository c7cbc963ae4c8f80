"""Read the runs and tables of a results folder, and add files to it safely."""
