"""Name the columns from which the error of the package values is estimated.

All talks of a case share one simulated table of package values, so their spread does not show its error. A sweep
therefore repeats each run with the same random numbers and a shifted table, and stores both sets of outcomes.
"""

REVALUED = "revalued_"
"""The prefix of the outcomes of the repeated run."""
BATCH = "valuation_batch"
"""The column that says which shift the repeated run had (`PackageValues.plausible_error`)."""
