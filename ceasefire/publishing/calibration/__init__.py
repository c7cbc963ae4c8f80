"""Bayesian calibration of the uncertain parameters to empirical patterns.

The model is simulated on a Latin hypercube of parameter sets. Gaussian processes emulate its summary statistics, an
ensemble sampler draws from the posterior, and simulation-based calibration checks the procedure.

- A Gaussian process replaces the simulator. One parameter set costs hundreds of runs. The surrogate needs hundreds of
  sets and then gives a posterior in milliseconds, which makes simulation-based calibration affordable. In 18
  dimensions, ABC-SMC would need tens of thousands of sets for each posterior.
- Rare events are estimated from many three-day runs, with the estimators of `validate`, to reduce noise.
- The sampler works in unbounded coordinates where the prior is normal. Linear algebra uses one thread, because the
  order of summation would change the files' last digits.
"""
