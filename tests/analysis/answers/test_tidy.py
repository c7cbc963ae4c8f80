"""Plain names go in, and a tidy table comes out."""

from __future__ import annotations

import io

import pandas as pd
import pytest

from ceasefire.api.in_memory import results_in_memory
from ceasefire.api.single import run
from ceasefire.api.studies import Study
from environment.errors import BadInput
from experiments.designs.study import override
from experiments.settings.scenario import resolve

SIZE = {"runs": 8, "days": 30}


@pytest.fixture(scope="module")
def grid():
    incentives = {"incentive": ["medium", "calibrated", "strongly"]}
    return results_in_memory(Study(frameworks=["plan", "none"], parameters=incentives, **SIZE))


@pytest.mark.parametrize("key", ["incentive", "violator"])
@pytest.mark.parametrize(
    ("plain", "stored"), [("low", "hardly"), ("medium", "marginally"), ("high", "strongly")]
)
def test_plain_names_give_the_same_scenario_and_study(key, plain, stored):
    expected = resolve("multi-tier", settings={"violator": stored})
    assert resolve("plan", settings={key: plain}) == expected
    assert resolve(scenario={"name": "mine", "set": {key: plain}}).digest() == expected.digest()
    study = Study(frameworks=["plan"], settings={key: plain}, violators=[plain])
    assert study == Study(frameworks=["multi-tier"], settings={"violator": stored}, violators=[stored])
    assert override(study, "test", settings={key: "calibrated"}).settings == {}


@pytest.mark.slow
def test_bad_names_get_one_message(grid):
    with pytest.raises(BadInput, match=r"incentive: got 'hihg'.*low, medium, high, calibrated.*'high'"):
        run(incentive="hihg")
    with pytest.raises(BadInput, match="same setting and is given as 'low'"):
        run(incentive="low", violator="strongly")
    with pytest.raises(BadInput, match="did you mean 'war_risk'"):
        grid.tidy("war risk")


@pytest.mark.slow
def test_a_single_run_names_its_settings():
    assert run("plan", incentive="high", days=2).answer().given == ["Russia's incentive to attack: high"]


@pytest.mark.slow
def test_the_tidy_table_is_complete_has_the_printed_numbers_and_survives_csv(grid):
    table = grid.tidy()
    assert [*table] == ["framework", "incentive", "quantity", "estimate", "p05", "p95", "mc_error"]
    assert len(table) == 6 * 7 and not table.duplicated(["framework", "incentive", "quantity"]).any()
    assert [*table["incentive"].unique()] == ["medium", "calibrated", "high"]
    pd.testing.assert_frame_equal(
        pd.read_csv(io.StringIO(table.to_csv(index=False))), table, check_exact=True
    )
    for quantity, column in (("survival", "survival"), ("contribution", "contribution"), ("war_risk", "war")):
        assert [*grid.tidy(quantity)["estimate"]] == pytest.approx(
            [*grid.summary()[column]], abs=1e-9, nan_ok=True
        )


@pytest.mark.slow
def test_a_swept_incentive_gives_the_runs_and_baselines_of_a_fixed_one(grid):
    names = ("violence", "violence_ukraine_alone", "violence_monitoring_only")
    swept = grid.tidy(*names).query("framework == 'multi-tier'").set_index("incentive")["estimate"]
    for level, settings in (("calibrated", {}), ("medium", {"violator": "marginally"})):
        direct = results_in_memory(Study(frameworks=["plan"], settings=settings, **SIZE))
        assert [*swept[level]] == [*direct.tidy(*names)["estimate"]]
    assert [*swept["medium"]] != [*swept["calibrated"]]
