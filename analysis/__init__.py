"""Turn stored runs into estimates, tables, figures and documents.

Jupyter sets MPLBACKEND for every command in a cell, and Matplotlib refuses to load if that backend is not installed.
Saved figures need no backend (`analysis.charts.frame`), so this module ignores an unknown one.
"""

import os
import sys
from contextlib import suppress

if "matplotlib" not in sys.modules and (asked := os.environ.pop("MPLBACKEND", "")):
    try:
        import matplotlib
    finally:
        os.environ["MPLBACKEND"] = asked
    with suppress(ValueError):
        matplotlib.rcParams["backend"] = asked
