"""The share by which Ukraine's strength lowers the value of a new war to Russia."""

import numpy as np
import pytest

from ceasefire.solvers.games.ceasefire_parameters import case_parameters
from environment.engine.compiled_scenario import RUSSIA
from environment.errors import BadInput
from experiments.compiled import live_run, run, simulate_many
from experiments.compose import compose
from experiments.settings.reduced import reduced
from experiments.settings.scenario import resolve, without_partners, without_response
from experiments.talks.setting import resolve_talks
from tests.support.agreement import as_bytes

TEMPTED = {"abrogation.peace_russia": 20.0, "readiness.initial": 1.0}


def war_value(scenario, replication):
    live = live_run(scenario, 1, replication, keep_log=False)
    live.go(1)
    return float(live.state["leaders"][RUSSIA]["war_value"])


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("value", [-1.0, 40.0], ids=["drawn", "fixed"])
@pytest.mark.parametrize("denial", [0.25, 1.0])
def test_it_scales_the_value_of_war_in_all_three_cases(value, denial):
    usual = resolve(settings={"abrogation.war_value": value})
    plan = resolve(settings={"abrogation.war_value": value, "war_denial": denial})
    expected = [(1 - denial) * war_value(usual, replication) for replication in range(3)]
    for case in (plan, without_partners(plan), without_response(plan)):
        assert [war_value(case, replication) for replication in range(3)] == pytest.approx(expected)


def test_russia_renounces_less_often_as_it_rises():
    """Each step must exceed 15 points, which is about four standard errors of 100 paired runs."""

    def renounced(denial):
        scenario = resolve("ukraine-acts", settings=TEMPTED | {"war_denial": denial}, days=65)
        return np.mean(np.array(simulate_many(scenario, 1, range(100))["abrogated_by"]) == "Russia")

    assert np.diff([*map(renounced, (0.0, 0.5, 0.9))]).max() < -0.15


@pytest.mark.slow
@pytest.mark.parametrize("value", [-1.0, 60.0], ids=["drawn", "fixed"])
def test_both_engines_agree_on_runs_that_it_changes(value):
    usual, armed = (
        resolve(settings=TEMPTED | {"abrogation.war_value": value, "war_denial": share}, days=65)
        for share in (0.0, 0.8)
    )
    changed = 0
    for replication in range(3):
        model = compose(armed, 1, replication)
        outcomes = model.run()
        assert as_bytes((model.log, outcomes)) == as_bytes(run(armed, 1, replication))
        changed += outcomes["ending"] != run(usual, 1, replication)[1]["ending"]
    assert changed


@pytest.mark.parametrize("version", [9, 10, 11])
def test_digests_leave_it_out_only_while_it_is_zero(version):
    off, on = (resolve(settings={"model_version": version, "war_denial": share}) for share in (0.0, 0.3))
    assert "war_denial" not in off.canonical()["parameters"]
    assert on.digest() != off.digest()


@pytest.mark.parametrize(
    "use",
    [
        lambda settings: resolve_talks(settings=settings),
        lambda settings: reduced(settings=settings),
        lambda settings: case_parameters(resolve(settings=settings)),
    ],
    ids=["talks", "exact solver", "game tree"],
)
def test_what_cannot_honour_it_refuses_any_value_but_zero(use):
    use({"war_denial": "0"})
    with pytest.raises(BadInput, match=r"war_denial.*only 0"):
        use({"war_denial": 0.3})


def test_talks_refuse_it_in_a_scenario_file(tmp_path):
    file = tmp_path / "armed.toml"
    file.write_text('name = "armed"\n[set]\nwar_denial = 0.3\n', "utf-8")
    with pytest.raises(BadInput, match=r"war_denial.*only 0"):
        resolve_talks(scenario=str(file))
