"""The optimal violator, a Russia that learns, and games with strategic partners.

The solvers are frozen: they keep working, and refuse settings that are beyond them.
"""

from packaging_support.names import load_module

load_module("analysis")  # loads Matplotlib if its backend needs checking
