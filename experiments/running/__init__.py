"""Run simulations in threads, in worker processes or on a cluster."""
