"""The Mesa dashboard's curves: how they are precomputed, and that they are shown only for the settings behind them."""

from __future__ import annotations

import csv
import html
import json
import re
from itertools import pairwise
from urllib.parse import parse_qs

import numpy as np
import pytest

from agents.russia import Russia
from ceasefire.page import document
from ceasefire.page.dashboard import curves, precomputed
from ceasefire.page.dashboard.comparison import example_heading
from ceasefire.page.dashboard.odds import odds, sweep_command
from ceasefire.page.dashboard.visitor import INITIAL_STANCE, KEPT_STANCE, RELIABILITY
from ceasefire.page.estimates import arms_of, compared
from ceasefire.page.mesa import CONTROLS, OPENING
from ceasefire.page.replay.opening import opening_replication
from ceasefire.page.request import CeasefireRequest
from environment.log import STANCES
from environment.model import CeasefireModel
from environment.support.platforms import shell_split
from tests.support.command_line import printed
from tests.support.dashboard import visitor_model
from tests.support.page_server import ROOT
from tests.support.tiers import long_except


class Quiet(Russia):
    def at_opportunity(self, situation):
        return 0


def text_of(markup):
    return html.unescape(" ".join(re.sub("<[^>]*>", " ", markup).split()))


def published(quantity):
    """Return the findings' estimates of a quantity by reliability."""
    with (ROOT / "docs/findings/estimates/reliability.csv").open(encoding="utf-8", newline="") as file:
        rows = [
            row for row in csv.DictReader(file) if (row["incentive"], row["days"]) == ("calibrated", "365")
        ]
    return {float(row["reliability"]): float(row["estimate"]) for row in rows if row["quantity"] == quantity}


def test_the_figures_follow_the_slider_and_are_those_of_the_findings():
    """The findings have other points too, which test the interpolation."""
    model = visitor_model(OPENING)
    survival, attacks, risk = map(published, ("survival", "major attacks per year", "direct war per year"))
    assert len(survival) > 5
    for reliability in survival:
        model = model.after_choice(RELIABILITY, reliability)
        text = text_of(odds(model))
        assert int(re.search(r"(\d+) of 100", text)[1]) == pytest.approx(100 * survival[reliability], abs=1.5)
        assert float(re.search(r"([\d.]+) major", text)[1]) == pytest.approx(attacks[reliability], abs=0.1)
        assert float(re.search(r"([\d.]+)% a year", text)[1]) == pytest.approx(
            100 * risk[reliability], abs=0.15
        )
        assert f"Ukraine alone: {100 * survival[0]:.0f} assumed: {100 * survival[0.41]:.0f}" in text
        assert "precomputed" in text and "not a forecast" in text


@pytest.mark.parametrize("stance", STANCES)
def test_the_point_lies_on_the_curve_of_the_chosen_stance(stance):
    model = visitor_model(OPENING)
    model = model.after_choice(KEPT_STANCE, None if stance == "conditional" else stance)
    for reliability in np.random.default_rng(1).integers(0, 101, 5) / 100:
        model = model.after_choice(RELIABILITY, float(reliability))
        drawn = odds(model)
        lines = re.findall('points="(.*?)"', drawn)
        marks = re.findall(r'class="own" style="left:(.*?)%;top:(.*?)%', drawn)
        assert len(lines) == 2
        for line, (left, top) in zip(lines, marks, strict=True):
            xs, ys = np.array([point.split(",") for point in line.split()], float).T
            assert float(left) == pytest.approx(100 * reliability) and 0 <= ys.min() < ys.max() <= 100
            assert float(top) == pytest.approx(np.interp(float(left), xs, ys), abs=0.2)


def test_a_firmer_united_states_has_a_higher_curve():
    levels = [curves.level_at("survival", stance, 0.6).value for stance in STANCES]
    assert all(lower < higher for lower, higher in pairwise(levels))


@pytest.mark.slow_cases(1)
@pytest.mark.parametrize("stance", STANCES)
def test_the_controls_give_the_runs_behind_the_curves(stance):
    runs = arms_of(compared(precomputed.request_of(stance, 0.7), 8))["plan"]
    for replication in range(8):
        model = visitor_model(OPENING | {"replication": replication})
        model = model.after_choice(RELIABILITY, 0.7)
        model = model.after_choice(KEPT_STANCE, None if stance == "conditional" else stance)
        assert model.run()["violence"] == pytest.approx(runs.column("violence")[replication])


def test_the_curves_stay_when_the_united_states_changes_its_stance_by_itself():
    models = (visitor_model(OPENING | {"replication": number}) for number in range(30))
    for model in models:
        before = odds(model)
        model.run_until(200 * 24)
        if model.parties.responders[model.world.usa].stance != "conditional":
            assert odds(model) == before
            return
    pytest.fail("no stance has changed")


OTHER_SETTINGS = [
    ({"framework": "snapback", "days": 100}, "--framework snapback"),
    ({"violator": "high", "days": 100}, "--set violator=high"),
    ({"fixed_parameters": True}, "--fixed-parameters"),
    ({"days": 100}, "--days 100"),
    ({"scenario": "minsk"}, "--scenario minsk"),
    ({"verification.delay_hours": 40}, "--set verification.delay_hours=40"),
    ({"troops": "60k"}, "--set troops=60k"),
    ({INITIAL_STANCE: "committed"}, "--set us.initial_stance=committed"),
    ({"russia": "prospect"}, "--set rules.russia=prospect"),
    ({"russia": Quiet}, "test_dashboard_odds.py:Quiet"),
]


@pytest.mark.slow_cases(4)
@pytest.mark.parametrize(("settings", "option"), OTHER_SETTINGS)
def test_other_settings_get_a_command_and_none_of_the_plans_numbers(settings, option):
    first = visitor_model(OPENING)
    for model in (type(first)(**OPENING | settings), visitor_model(OPENING | settings)):
        model = model.after_choice(RELIABILITY, 0.6)
        text = text_of(odds(model) + example_heading(model))
        assert option in text and "ceasefire sweep --vary reliability=" in text
        assert not re.search(r"of 100|\d%|Ukraine alone", text)


@pytest.mark.parametrize("framework", CONTROLS["framework"]["values"])
def test_the_side_menus_frameworks_and_incentives_link_to_the_same_case_in_ask(framework):
    model = visitor_model(OPENING | {"framework": framework, "violator": "strongly"})
    model = model.after_choice(RELIABILITY, 0.6)
    model = model.after_choice(KEPT_STANCE, "committed")
    shown = odds(model)
    assert not re.search(r"of 100|\d%|ceasefire sweep", text_of(shown))
    link = parse_qs(html.unescape(re.search('href="page/#(.*?)"', shown)[1]))
    asked = CeasefireRequest.parse(json.loads(link["own"][0]))
    settings = {"violator": "strongly", "reliability": 0.6, **curves.stance_settings("committed")}
    assert (asked.undrawn.framework.name, asked.settings) == (model.world.framework.name, settings)


def test_a_control_at_its_default_keeps_the_curves_unless_it_fixes_a_calibrated_parameter():
    plan = CeasefireModel(fixed_parameters=True).world.values
    kept, fixed = "verification.delay_hours", "ladder.expanded_attack.loss"
    assert "of 100" in odds(visitor_model(OPENING | {kept: plan[kept], "seed": 7}))
    assert "of 100" not in odds(visitor_model(OPENING | {fixed: plan[fixed]}))


COMBINED = {"framework": "snapback", "violator": "high"}


@pytest.mark.usefixtures("unrendered")
@pytest.mark.parametrize("settings", long_except([COMBINED, *(each for each, _ in OTHER_SETTINGS)], COMBINED))
def test_the_command_runs(settings, tmp_path):
    model = visitor_model(OPENING | settings | {"days": 20})
    model = model.after_choice(KEPT_STANCE, "disengaged")
    _, *words = shell_split(sweep_command(model))
    assert "schedule.stance.us.stance=disengaged" in words
    assert "reliab" in printed(*words, "--runs", "4", "--workers", "1", "--out", str(tmp_path / "odds"))


def test_the_example_says_how_often_the_endings_differ_only_for_settings_from_day_0():
    model = visitor_model(OPENING)
    assert "differ" not in example_heading(model) and "picked" in example_heading(model)
    model = model.after_choice(RELIABILITY, 0.6)
    share = int(re.search(r"differ in (\d+) ±\d of 100 pairs", example_heading(model))[1])
    survival = published("survival")
    assert 100 * (survival[0.6] - survival[0.41]) - 2 <= share < 50
    model.run_until(10 * 24)
    model = model.after_choice(RELIABILITY, 0.9)
    assert "differ" not in example_heading(model)


@pytest.mark.slow
def test_the_dashboard_and_the_web_app_open_with_the_run_that_the_rule_picks():
    picked = opening_replication(precomputed.CANDIDATES)
    assert OPENING["replication"] == picked > 0
    assert document.stored(pattern="runs")["runs"][0]["run"] == f"{OPENING['seed']}-{picked}"


def test_the_curves_are_current(tmp_path, monkeypatch):
    assert not precomputed.why_outdated() and precomputed.why_outdated(tmp_path / "missing.json")
    monkeypatch.setattr(precomputed, "RELIABILITIES", (0.0, 1.0))
    assert "scenarios" in precomputed.why_outdated()


def test_regenerating_counts_the_differing_endings_and_chooses_a_run(tmp_path, monkeypatch):
    monkeypatch.setattr(precomputed, "STANCES", ("conditional",))
    monkeypatch.setattr(precomputed, "RELIABILITIES", (0.41, 1.0))
    precomputed.renew(tmp_path / "curves.json", runs=40)
    stored = json.loads((tmp_path / "curves.json").read_text("utf-8"))
    lasts = [
        [CeasefireModel(replication=k, reliability=x).run()["ending"] == "survived" for k in range(40)]
        for x in (0.41, 1.0)
    ]
    points = stored["curves"]["conditional"]
    assert points["0.41"]["differing"][0] == 0 < points["1.0"]["differing"][0]
    assert points["1.0"]["differing"][0] == pytest.approx(np.mean(np.not_equal(*lasts)))
    assert 0 <= stored["replication"] < 40 and "number of runs" in precomputed.why_outdated(
        tmp_path / "curves.json"
    )

    simulated = []
    monkeypatch.setattr(precomputed, "point_of", lambda *arguments: simulated.append(arguments))
    precomputed.renew(tmp_path / "curves.json", runs=40)
    assert not simulated
    precomputed.renew(tmp_path / "curves.json", runs=8)
    assert len(simulated) == 2
