"""The optimal violator: an exact solution of its decision problem in a reduced scenario."""
