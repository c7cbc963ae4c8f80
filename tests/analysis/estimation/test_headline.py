"""The four main quantities: hand calculations, incentives to attack, and runs that lack some columns."""

from __future__ import annotations

from typing import Any

import numpy as np
import pandas as pd
import pytest

from analysis.estimation.arms import Arm
from analysis.estimation.deterrence import as_improvements
from analysis.estimation.estimates import rate
from analysis.estimation.quantities import HEADLINE
from analysis.estimation.quantity_text import format_quantity
from analysis.estimation.single_run import single_run_values
from analysis.results.sections.effect_sections import build_sections, parts_section
from environment.parameters import BESIDE, VIOLATORS, attack_losses
from experiments.designs.design import typed_arm
from experiments.designs.study import parse_study
from experiments.settings.scenario import resolve
from experiments.settings.violators import LOSS, violator_at
from experiments.sweep import design_of
from tests.analysis.estimation.test_effects import SWEEP, runs_frame
from tests.support.command_line import printed, table_in
from tests.support.effect_tables import effect_csv, estimate_effects, headline_table, measures
from tests.support.toy_designs import toy_results

ARMS = ("observe-only", "full", "observe-only-strongly", "full-strongly")


def runs_of(arms: tuple[str, ...] = ARMS, **changes: Any) -> pd.DataFrame:
    """Return four runs per arm: two last a year, one collapses on day 73 and one is renounced on day 146."""
    rows = []
    for arm in arms:
        for replication, (ending, days) in enumerate(
            [("survived", 365.0), ("survived", 365.0), ("collapse", 73.0), ("abrogation", 146.0)]
        ):
            rows.append(
                {
                    "framework": "multi-tier", "arm": arm, "point": np.nan if arm == "observe-only" else 0.0,
                    "baseline": 0, "replication": replication, "status": "done", "reliability": 0.5,
                    "ending": ending, "days_survived": days, "violations_5": float(ending == "collapse"),
                    "war_risk": 0.0 if "observe" in arm else 0.01 * replication, "violence_before": 0.02 * days,
                } | changes
            )  # fmt: skip
    return pd.DataFrame(rows)


def test_the_measures_agree_with_a_calculation_by_hand():
    found = measures(Arm(runs_of(("full",))))
    years = (2 * 365 + 73 + 146) / 365  # in force, all runs together
    assert found["holds"].value == 0.5
    assert found["attacks"].value == pytest.approx(1 / years)
    assert found["war"].value == pytest.approx((0.0 + 0.01 + 0.02 + 0.03) / years)
    assert found["intensity"].value == pytest.approx(0.02)
    assert found["intensity"].high - found["intensity"].low == pytest.approx(0.0, abs=1e-12)
    for each in found.values():
        assert each.low <= each.value <= each.high


def test_a_single_run_has_the_measures_of_an_ensemble_of_one():
    row = runs_of(("full",)).iloc[[2]]
    many = {name: each.value for name, each in measures(Arm(row)).items()}
    assert single_run_values(row.iloc[0].to_dict(), 365.0) == pytest.approx(many)


@pytest.mark.slow
def test_the_interval_of_a_rate_has_nominal_coverage():
    random, held = np.random.default_rng(3), 0
    for _ in range(400):
        time = random.uniform(0.2, 1.0, 200)
        found = rate(random.poisson(1.5 * time).astype(float), time)
        held += found.low <= 1.5 <= found.high
    assert 0.92 <= held / 400 <= 0.98


def test_a_rate_from_a_single_run_is_uncertain():
    found = rate(np.array([3.0]), np.array([1.0]))
    assert found.value == 3.0
    assert found.low < 1 < 5 < found.high


def test_the_risk_of_direct_war_is_exactly_zero_without_partners():
    quiet = runs_of(("full",), war_risk=0.0)
    never = measures(Arm(quiet, partners=()))["war"]
    assert (never.value, never.low, never.high) == (0.0, 0.0, 0.0)
    unseen = measures(Arm(quiet))["war"]  # nothing seen in four runs says little
    assert unseen.value == 0.0 and 0.05 < unseen.high < 0.15
    table = headline_table(runs_of(ARMS[:2], framework="none", war_risk=0.0), ["framework"])
    assert (table["war_high"] == 0).all()


def test_every_incentive_has_rows_for_the_framework_and_monitoring_only():
    table = headline_table(runs_of(), ["reliability"])
    assert list(zip(table["violator"], table["arm"], strict=True)) == [
        ("marginally", "observe-only"), ("marginally", "full"), ("strongly", "observe-only"), ("strongly", "full"),
    ]  # fmt: skip
    assert table[["holds", "holds_low", "holds_high"]].round(2).iloc[0].tolist() == [0.5, 0.15, 0.85]


def test_a_shorter_horizon_is_not_called_a_year():
    results = toy_results({"parameters": {"reliability": [0.5]}, "days": 60}, lambda values: 10)
    assert "lasts 60 days" in build_sections(results, ["headline"])[0].text()


def test_further_incentives_are_simulated_last():
    raw = {"parameters": {"reliability": [0.2, 0.8]}}
    plain = design_of(parse_study(raw, "test")).groups
    design = design_of(parse_study(raw | {"violators": ["strongly"]}, "test"))
    typed = [shard.group for shard in design.shards()]
    assert [group.scenario.digest() for group in typed[: len(plain)]] == [g.scenario.digest() for g in plain]
    added = typed[len(plain) :]
    assert [group.arm for group in added] == ["observe-only-strongly", "full-strongly", "full-strongly"]
    assert {group.scenario.values[LOSS] for group in added} == {VIOLATORS["strongly"]}
    assert [(group.point, group.baseline) for group in added] == [(0, 0), (0, 0), (1, 0)]


def test_a_study_that_sets_the_incentive_runs_no_further_ones():
    raw = {"name": "own", "title": "Own", "question": "?", "violators": ["strongly"]}
    given = raw | {"parameters": {"reliability": [0.2]}, "settings": {LOSS: 3.0}}
    assert parse_study(given, "test").further_violators() == ()
    assert parse_study(raw | {"parameters": {LOSS: [2.0, 4.0]}}, "test").further_violators() == ()


def has_incentive(values, kind):
    return values[LOSS] == pytest.approx(attack_losses(values[BESIDE])[kind], rel=0.02)


def test_incentives_to_attack_are_named_by_their_loss():
    assert [violator_at(loss) for loss in VIOLATORS.values()] == [*VIOLATORS]
    for scenario in ("baseline", "reduced"):
        assert has_incentive(resolve("observe-only", scenario).values, "marginally")
    assert violator_at(1.5) == "strongly"
    assert typed_arm("full", "hardly") == "full-hardly"


def test_a_longer_cease_fire_is_shown_as_an_improvement_and_stored_as_before():
    runs = runs_frame(SWEEP, war=0.0).assign(days_survived=lambda f: 100.0 + 50 * (f["arm"] == "full"))
    table = estimate_effects(runs, ["reliability"], ["days_survived"])
    stored = effect_csv(table).splitlines()[1].split(",")
    assert float(stored[4]) == pytest.approx(-0.5)
    shown = as_improvements(table)
    assert shown["effect"].iloc[0] == pytest.approx(0.5)
    assert (shown["low"] <= shown["effect"]).all() and (shown["effect"] <= shown["high"]).all()
    assert "0.500 [0.388, 0.613]" in parts_section(table, "days_survived").text()


def test_a_share_is_not_rounded_to_all_or_nothing_and_an_unknown_one_is_a_dash():
    holds = HEADLINE[0]
    assert format_quantity(holds, float("nan")) == "-"
    assert format_quantity(holds, 0.998, 0.993, 1.0) == "99.8% [99.3, 100.0]"
    assert format_quantity(holds, 1.0, 0.985, 1.0) == "100% [98, 100]"
    assert format_quantity(holds, 0.935, 0.929, 0.941) == "94% [93, 94]"


@pytest.mark.parametrize("beside", [0.0, 0.4, 1.0])
def test_the_incentive_to_attack_is_preserved_when_the_payoff_beside_an_incursion_changes(beside):
    """Unless it is set, the loss adjusts so that survival with monitoring only stays the same."""
    for kind in VIOLATORS:
        values = resolve("observe-only", settings={"violator": kind, BESIDE: beside}).values
        assert has_incentive(values, kind)
        again = resolve("observe-only", {"name": "mine", "set": {"violator": kind}}, {BESIDE: beside}).values
        assert again[LOSS] == values[LOSS]
    usual = resolve("observe-only", settings={BESIDE: beside}).values
    assert has_incentive(usual, "marginally")
    assert resolve("observe-only", settings={LOSS: 3.0, BESIDE: beside}).values[LOSS] == 3.0
    assert resolve("observe-only", {"name": "mine", "set": {LOSS: 3.0}}, {BESIDE: beside}).values[LOSS] == 3.0


@pytest.mark.usefixtures("unrendered")
@pytest.mark.slow
def test_observe_only_has_one_row_where_it_is_compared_itself(tmp_path):
    words = ("--runs", "4", "--set", "scenario.days=30", "--workers", "1", "--out", str(tmp_path))
    table = table_in(printed("compare", "observe-only", "none", *words), "framework")
    assert [*table] == [
        "Monitoring only (observe-only)",
        "No monitors and no consequences",
        "monitoring only",
    ]
