"""Bayesian calibration of the uncertain parameters to empirical patterns.

The model is simulated on a Latin hypercube of parameter sets. Gaussian processes emulate its summary statistics, an
ensemble sampler draws from the posterior, and simulation-based calibration checks the procedure.
"""
