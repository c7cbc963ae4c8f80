"""Tables of effects and levels from runs, with one ``parameter`` and one ``value`` column."""

from __future__ import annotations

from typing import Any

import pandas as pd

from analysis.effects.deterrence import effect_rows
from analysis.effects.study_tables import headline_rows
from analysis.formats.point_columns import joined


def estimate_effects(*given: Any, **named: Any) -> pd.DataFrame:
    return joined(effect_rows(*given, **named))


def headline_table(*given: Any, **named: Any) -> pd.DataFrame:
    return joined(headline_rows(*given, **named))
