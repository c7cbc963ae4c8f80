"""From results to claims.

Jupyter sets MPLBACKEND for every command in a cell, and matplotlib refuses to load where that backend is not installed.
No figure of ours needs it (`analysis.figures.frame`), so a name that matplotlib does not know is left aside.
"""

import os
import sys
from contextlib import suppress

from packaging_support.names import FormerNames, install

install(FormerNames)

if "matplotlib" not in sys.modules and (asked := os.environ.pop("MPLBACKEND", "")):
    try:
        import matplotlib
    finally:
        os.environ["MPLBACKEND"] = asked
    with suppress(ValueError):
        matplotlib.rcParams["backend"] = asked
