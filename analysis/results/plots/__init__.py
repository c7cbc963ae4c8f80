"""Decide what the plot of each kind of result shows. `analysis.charts` draws it."""
