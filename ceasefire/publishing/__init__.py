"""What we publish ourselves: the calibration, the findings and the working paper, and the tracing of numbers."""

from packaging_support.names import load_module

load_module("analysis")  # loads Matplotlib if its backend needs checking
