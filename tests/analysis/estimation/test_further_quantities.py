"""Quiet cease-fires, the partners' choices, and the split of their contribution into deterrence and halting."""

from __future__ import annotations

from pathlib import Path

import numpy as np
import pytest

from analysis.estimation.arms import Arm
from analysis.estimation.estimate_table import UKRAINE_ALONE
from analysis.estimation.estimators import level, split_gain
from analysis.estimation.quantities import CHOICES, COURSES, OPTIONS, QUIET_SURVIVAL
from analysis.results.sections.printed_details import detail_tables
from analysis.results.study_results import Results
from ceasefire.api.in_memory import results_in_memory
from ceasefire.api.studies import as_study
from environment.model import CeasefireModel
from experiments.settings.scenario import resolve
from tests.support.command_line import printed
from tests.support.scripted_runs import own_parties


def attacked(rate: float, fatal: float, seed: int, runs: int = 4000) -> Arm:
    """Return cease-fires with Poisson attacks, each fatal with some chance. Survival is exp(-rate * fatal)."""
    random = np.random.default_rng(seed)
    planned, first_fatal = random.poisson(rate, runs), random.geometric(fatal, runs)
    ended = first_fatal <= planned
    columns = {
        "ending": np.where(ended, "collapse", "survived"),
        "days_survived": np.where(ended, 100.0, 365.0),
    }
    return Arm(columns | {"replication": np.arange(runs), "violations_5": np.minimum(planned, first_fatal)})


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("rate", "fatal"), [(1.0, 0.3), (2.0, 0.1), (1.0, 0.1)])
def test_the_split_recovers_fewer_attacks_as_deterrence_and_failed_ones_as_halting(
    rate: float, fatal: float
) -> None:
    split = split_gain(attacked(rate, fatal, 1, 40_000), attacked(2.0, 0.3, 2, 40_000))
    both, between, neither = np.exp([-rate * fatal, -rate * 0.3, -0.6])
    assert split.deterred.value == pytest.approx(between - neither, abs=0.01)
    assert split.halted.value == pytest.approx(both - between, abs=0.01)
    assert split.deterred_share.value == pytest.approx((between - neither) / (both - neither), abs=0.04)


@pytest.mark.slow
def test_the_error_of_the_split_is_its_spread_over_seeds() -> None:
    rows = [
        split_gain(attacked(1.0, 0.1, k, 1000), attacked(2.0, 0.3, 500 + k, 1000)).halted for k in range(100)
    ]
    assert np.mean([row.error for row in rows]) == pytest.approx(np.std([row.value for row in rows]), rel=0.2)


def test_without_attacks_there_is_no_split_and_without_a_gain_no_share() -> None:
    assert not split_gain(attacked(0.0, 0.1, 1), attacked(2.0, 0.3, 2)).halted.is_known
    same = split_gain(attacked(2.0, 0.3, 2), attacked(2.0, 0.3, 2))
    assert same.halted.value == same.deterred.value == 0 and not same.deterred_share.is_known


@pytest.fixture(scope="module")
def plan() -> Results:
    return results_in_memory(as_study({"frameworks": ["multi-tier"], "runs": 60}))


@pytest.mark.slow
def test_most_lasting_cease_fires_are_quiet_and_shares_and_parts_add_up(plan: Results) -> None:
    rows = plan.estimates.query("framework == 'multi-tier'").set_index(["baseline", "quantity"])["estimate"]
    levels, gains = rows[""], rows[UKRAINE_ALONE]
    assert 0.8 * levels["holds"] < levels[QUIET_SURVIVAL] <= levels["holds"]
    assert levels[[*OPTIONS]].sum() == pytest.approx(1) and levels[[*CHOICES]].sum() == pytest.approx(2)
    assert levels[[*COURSES]].between(0, 1).all()
    assert gains["deterred"] + gains["halted"] == pytest.approx(gains["holds"])


@pytest.mark.slow
def test_runs_without_the_choices_omit_their_table(plan: Results) -> None:
    added = [*plan.runs.filter(regex="^(choices|us)_|^attacks_(grown|called)")]
    results = Results.from_runs(
        plan.study, plan.runs.drop(columns=added), plan.without_partners.drop(columns=added)
    )
    text = "\n".join(detail_tables(results.facts))
    assert (
        "lasts and is quiet" in text and "halting," in text and "decline" not in text and "grew" not in text
    )
    assert not results.estimates["quantity"].isin([*CHOICES, *COURSES]).any()


@pytest.mark.slow
def test_a_russia_that_never_stops_its_deep_strikes_is_not_quiet(tmp_path: Path) -> None:
    scenario = resolve(settings={"rules.russia": f"{own_parties(tmp_path, 3, 365)}:Striker"})
    outcomes = []
    for replication in range(10):
        model = CeasefireModel(scenario, 1, replication)
        model.run()
        outcomes.append(model.outcomes())
    runs = Arm({name: np.array([each[name] for each in outcomes]) for name in outcomes[0]})
    assert level("holds", runs).value > 0.5 and level(QUIET_SURVIVAL, runs).value < 0.05


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_all_tables_of_a_comparison_include_quiet_cease_fires_and_choices(tmp_path: Path) -> None:
    words = ("multi-tier", "--runs", "40", "--days", "90", "--workers", "1", "--out", str(tmp_path / "out"))
    text = printed("compare", *words, "--all")
    choices = text.partition("What partners choose")[2].partition("Major attacks, and")[0]
    shares = [word for word in choices.partition("the plan")[2].split() if word.endswith("%")]
    expected = [Results(tmp_path / "out").table.row(key, 0).value for key in CHOICES]
    assert [float(share.strip("<>%")) / 100 for share in shares] == pytest.approx(expected, abs=0.01)
    assert "lasts and is quiet" in text
