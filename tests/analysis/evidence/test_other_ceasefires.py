"""Historical cease-fires held out of the calibration: their scenarios and the criteria for their verdicts."""

from __future__ import annotations

from typing import Any

import numpy as np
import pandas as pd
import pytest

from analysis.evidence.other_ceasefires import case_tasks, cases, cases_table, wars_fit
from analysis.evidence.pattern_runs import LOOSE
from experiments.uncertainty.posterior import draws


@pytest.fixture(scope="module")
def tasks():
    return case_tasks(draws()[:1], 1, 1)


def results_of(tasks: dict[str, Any], level: Any, lasted: float = 500.0) -> dict[str, list[dict[str, Any]]]:
    """Return 100 fake runs per group, with 100 daily violations without a truce and `level` times that with one."""
    found = {}
    for name, group in tasks.items():
        days = int(group[0][0].values["scenario.days"])
        share = np.ones(days) if name.endswith("loose") else level(np.arange(days))
        run = {"recorded": 100.0 * share, "ending": "collapse", "days_survived": lasted}
        found[name] = [run] * 100
    return found


def verdicts(results: dict[str, Any]) -> dict[str, str]:
    table = cases_table(results)
    return dict(zip(table["name"], table["verdict"], strict=True))


def test_every_case_is_run_with_its_terms_and_without_a_truce(tasks):
    assert len(cases()) == 8
    assert all(row["source"] and row["low"] <= row["high"] for row in cases().values())
    loose = [group[0][0] for name, group in tasks.items() if name.endswith("loose")]
    assert len(loose) == 2  # cases with the same terms share their runs
    assert all(scenario.values[key] == value for scenario in loose for key, value in LOOSE.items())


def test_a_model_that_relapses_as_observed_fits(tasks):
    def level(day: Any) -> Any:  # back at 80% after some 260 days
        return np.where(day < 245, 0.13, 1.1)

    found = verdicts(results_of(tasks, level))
    assert found["kashmir-2018"] == "inside"
    assert found["nagorno-karabakh-2016-early"] == found["nagorno-karabakh-2016-late"] == "inside"
    assert found["kashmir-2021"] == "outside"


def test_a_model_that_relapses_too_soon_does_not_fit(tasks):
    found = verdicts(results_of(tasks, lambda day: np.where(day < 60, 0.5, 1.0)))
    assert found["kashmir-2018"] == found["nagorno-karabakh-2016-early"] == "outside"


def test_a_truce_that_stays_quiet_fits_kashmir_2021_but_not_2018(tasks):
    found = verdicts(results_of(tasks, lambda day: np.full(len(day), 0.004)))
    assert found["kashmir-2021"] == "inside"
    assert found["kashmir-2018"] == "outside"  # it never came back


def test_one_war_in_four_may_lie_outside():
    wars = [name for name, row in cases().items() if row["measure"] == "lasted"]

    def table(missed: int) -> pd.DataFrame:
        verdicts = ["outside"] * missed + ["inside"] * (len(wars) - missed)
        return pd.DataFrame({"name": wars, "verdict": verdicts})

    assert len(wars) == 4
    assert wars_fit(table(1)) and not wars_fit(table(2))
