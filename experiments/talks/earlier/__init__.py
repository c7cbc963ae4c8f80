"""The valuation and the other rules of the talks that later model versions replace."""
