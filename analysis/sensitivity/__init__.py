"""Analyse sensitivity to sampled parameters: Sobol' indices, Morris screening and scenario discovery."""
