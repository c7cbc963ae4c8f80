"""The keys under which released files, JSON output and number names refer to the baselines and the gains over them.

Current code selects an estimate by its quantity, baseline and arm (`analysis.estimation.estimate_table`), and uses
these keys only where it writes or reads one of those formats.
"""

from __future__ import annotations

from analysis.estimation.estimate_table import MONITORING_ONLY, OWN, UKRAINE_ALONE
from analysis.estimation.quantities import ATTACKS, COMMITMENTS_KEPT, HOLDS, PREVENTED, SPARED, WAR

MONITORING_ONLY_SUFFIX, UKRAINE_ALONE_SUFFIX = "-alone", "-ukraine-acts"
"""Suffixes of a quantity's key for its level in each baseline."""
GAIN_KEY, CONTRIBUTION_KEY, UKRAINE_GAIN_KEY = "gained", "added", "own"
"""Keys of the gains in one-year survival: the framework's, the partners' contribution, and that of Ukraine alone."""
UKRAINE_ALONE_COLUMN, CONTRIBUTION_COLUMN = "_ukraine_acts", "_added"
"""Suffixes of a quantity's column in ``headline.csv`` for Ukraine alone, and for the partners' contribution."""
LEVELS = (HOLDS, ATTACKS, WAR)
"""The quantities that have a key for each arm."""
LIKELY_ROWS = {
    **{
        key + suffix: (key, "", arm)
        for suffix, arm in (
            ("", OWN),
            (UKRAINE_ALONE_SUFFIX, UKRAINE_ALONE),
            (MONITORING_ONLY_SUFFIX, MONITORING_ONLY),
        )
        for key in LEVELS
    },
    COMMITMENTS_KEPT: (COMMITMENTS_KEPT, "", OWN),
    GAIN_KEY: (HOLDS, MONITORING_ONLY, OWN),
    CONTRIBUTION_KEY: (HOLDS, UKRAINE_ALONE, OWN),
    UKRAINE_GAIN_KEY: (HOLDS, MONITORING_ONLY, UKRAINE_ALONE),
    PREVENTED: (PREVENTED, MONITORING_ONLY, OWN),
    PREVENTED + UKRAINE_ALONE_SUFFIX: (PREVENTED, MONITORING_ONLY, UKRAINE_ALONE),
    SPARED: (SPARED, MONITORING_ONLY, OWN),
}
"""The keys of posterior means, each with its quantity, baseline and arm in the table of estimates."""
