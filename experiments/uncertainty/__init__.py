"""The priors and posterior of the calibrated parameters, and the parameter set of each replication."""
