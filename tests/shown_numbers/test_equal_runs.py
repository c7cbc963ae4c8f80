"""No kind of answer has an interval of zero width if nothing differs between its runs or its cases."""

import re
from contextlib import suppress
from functools import partial

import numpy as np
import pandas as pd
import pytest

import ceasefire
from analysis.answers.exhibit import Exhibit
from analysis.estimation.over_assumptions import OverAssumptions
from analysis.estimation.reported import Estimate
from analysis.estimation.survival.curves import COMPARISON_ARM
from analysis.formats.answer_table import answer_table
from analysis.formats.tables import Table
from analysis.results.result import Result
from tests.shown_numbers import invented_runs
from tests.shown_numbers.kinds import KINDS, sweep
from tests.support.tiers import long_except

OPTIONS = {"workers": 1, "figures": False, "progress": False}
CALLS = {name: partial(kind.make, runs=min(kind.runs, 80)) for name, kind in KINDS.items()}
CALLS["varied what-if"] = partial(ceasefire.compare, changes={"army": "600k"}, assumptions=True, runs=200)
EQUAL_ENDS = re.compile(r".{0,60}(?:[(\[]|interval )([+-]?[\d.]+)%?(?: to|,) \1(?![\d.]).{0,10}")
REAL_CALLS = {
    "what-if": partial(
        ceasefire.compare, changes={"us_signature_day": 15}, runs=80, days=1, out="runs", **OPTIONS
    ),
    "fixed parameters": partial(
        ceasefire.sweep,
        {"reliability": [0, 0.9]},
        runs=20,
        days=1,
        fixed_parameters=True,
        out="runs",
        **OPTIONS,
    ),
    "outlook": partial(ceasefire.outlook, day=1, days=1, runs=200, workers=1, progress=False),
    "package": partial(ceasefire.evaluate_package, "line=current, deployment=rear", runs=80, progress=False),
}
BASELINE_LEVELS = {"survival_monitoring_only", "survival_ukraine_alone"}
WITHOUT_PARTNERS = {"monitoring only", "Ukraine alone", COMPARISON_ARM}
NEED_PARTNERS = {"war", "war-by", "fire", "yearly risk of direct war"}
MEMBERS = (
    "answer", "displayed", "tidy", "summary", "to_dict", "paper_table", "main_effects", "estimates", "differences",
    "effects", "contrasts", "slopes", "interactions", "reach", "precision", "front", "survival", "incidence",
    "hazards", "uncertainty", "over_assumptions", "sensitivity", "tables", "table", "mechanism", "deterrence",
)  # fmt: skip
"""The methods and attributes by which any result gives numbers."""
QUANTITIES = ["survival", "contribution", "major_attacks", "war_risk", "cost", "prevented"]
TALKS_QUANTITIES = ["agreed", "agreed_line", "talks_days", "gain_ukraine"]


def without_width(table):
    """Return the rows of a table in which an interval has zero width, each with the column of its lower end."""
    found = []
    for name in map(str, table):
        other = name.replace("low", "high").replace("p05", "p95")
        if other != name and other in table and not name.startswith("rank"):  # ranks are whole numbers
            lows, highs = (pd.to_numeric(table[each]).to_numpy(float) for each in (name, other))
            is_same = np.isclose(lows, highs, rtol=1e-9, atol=1e-12)
            found += [(name, row) for row in table[is_same].to_dict("records")]
    return found


def intervals_without_width(value, path):
    """Yield the path of every interval of zero width in a result, a table, a text or an estimate, and what it is."""
    if isinstance(value, pd.DataFrame):
        yield from ((f"{path}: {name}", row) for name, row in without_width(value.reset_index()))
    elif isinstance(value, Estimate):
        yield from intervals_without_width(pd.DataFrame([value.as_row()]), path)
    elif isinstance(value, str):
        yield from ((path, match[0]) for match in EQUAL_ENDS.finditer(" ".join(value.split())))
    elif isinstance(value, Exhibit):
        yield from intervals_without_width([value.text(everything=True), answer_table(value)], path)
    elif isinstance(value, Table):
        yield from intervals_without_width(value.text(), path)
    elif isinstance(value, dict):
        cells = {key: each for key, each in value.items() if isinstance(each, float | int | str)}
        yield from intervals_without_width(pd.DataFrame([cells]), path)
        for key, each in value.items():
            yield from intervals_without_width(each, f"{path}.{key}")
    elif isinstance(value, list | tuple):
        for each in value:
            yield from intervals_without_width(each, path)
    elif isinstance(value, Result | OverAssumptions):
        for name in MEMBERS:
            yield from intervals_without_width(member_of(value, name), f"{path}.{name}")


def member_of(result, name):
    """Return an attribute or what a method returns; None if this kind of result has no such numbers."""
    with suppress(ceasefire.CeasefireError):
        member = getattr(result, name, None)
        return member() if callable(member) else member


def all_answers(result):
    """Return a result, its answers about other quantities, and what its folder holds."""
    answers = {"result": result}
    if folder := getattr(result, "folder", None):
        answers |= {path.name: pd.read_csv(path) for path in folder.glob("answer.csv")}
        answers |= {path.name: path.read_text("utf-8") for path in folder.glob("answer.md")}
    if hasattr(result, "about"):
        for name in TALKS_QUANTITIES if isinstance(result, ceasefire.TalksResults) else QUANTITIES:
            with suppress(ceasefire.BadInput):
                answers[f"about({name})"] = result.about(name)
    return answers


def is_exact(path, found):
    """Return whether a row is 0 by construction, whatever the runs are."""
    if not isinstance(found, dict):
        return False
    is_baseline_minus_itself = found.get("case") == "difference" and found.get("quantity") in BASELINE_LEVELS
    is_first_case_minus_itself = found.get("case") == "as agreed" and found.get("change") == 0
    has_no_partners = found.get("framework", found.get("arm")) in WITHOUT_PARTNERS
    needs_partners = found.get("quantity") in NEED_PARTNERS or path.endswith("direct_war_low")
    return is_baseline_minus_itself or is_first_case_minus_itself or (has_no_partners and needs_partners)


def faults_of(answers):
    return [
        (path, found) for path, found in intervals_without_width(answers, "") if not is_exact(path, found)
    ]


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
@pytest.mark.parametrize("kind", long_except(CALLS, "sweep", "what-if", "ranking", "morris", "talks"))
@pytest.mark.parametrize("equal", ["runs", pytest.param("cases", marks=pytest.mark.long)])
def test_no_interval_has_zero_width_if_nothing_differs(kind, equal, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(invented_runs, "_strength_of", lambda scenario: 3.0)
    monkeypatch.setattr(invented_runs, "strength", lambda *settings: 3.0)
    if equal == "runs":
        monkeypatch.setattr(invented_runs, "_luck", lambda replications: np.zeros(len(replications)))
    with invented_runs.invented_model():
        result = CALLS[kind](out="runs", **OPTIONS)
    assert faults_of(all_answers(result)) == []


@pytest.mark.long
@pytest.mark.usefixtures("unrendered")
@pytest.mark.parametrize("kind", REAL_CALLS)
def test_no_interval_has_zero_width_in_real_runs_in_which_nothing_happens(kind, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    assert faults_of(all_answers(REAL_CALLS[kind]())) == []


def test_the_search_finds_equal_limits_in_tables_texts_and_estimates():
    table = pd.DataFrame({"gain": [0.5, 0.5], "gain_low": [0.5, 0.4], "gain_high": [0.5, 0.6]})
    answers = {
        "table": table,
        "text": "It is 3% (3 to 3), or 4 [4, 4.5].",
        "list": [Estimate(1.0, p05=1.0, p95=1.0)],
    }
    assert [path for path, _ in faults_of(answers)] == [".table: gain_low", ".text", ".list: p05"]


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_a_parameter_without_any_effect_has_no_interval_of_its_index(tmp_path):
    keys = {
        "reliability": [0.2, 0.9],
        "response.preagreed_mean_hours": [6, 60],
        "verification.success": [0.5, 0.9],
    }
    call = sweep(sample={"method": "sobol", "size": 4, "keys": keys}, quantity="cost")
    with invented_runs.invented_model():
        result = call(out=tmp_path / "runs", runs=8, **OPTIONS)
    tidy = result.tidy()
    assert without_width(tidy) == without_width(result.summary()) == []
    assert tidy["low"].notna().tolist() == (tidy["parameter"] != "verification.success").tolist()
    assert "nan" not in str(result)


def test_equal_runs_under_other_assumptions_have_a_margin_of_three_runs():
    varied = OverAssumptions(1, np.zeros((50, 20)), {"key": np.zeros((2, 25))}, {"key": (0, 1)})
    numbers = varied.to_dict()
    assert (numbers["change_low"], numbers["change_high"]) == pytest.approx((-3 / 1000, 3 / 1000))
    assert numbers["p05"] is numbers["p95"] is None
    [ends] = varied.tried
    assert [ends.at_low.high, ends.at_high.high, ends.difference.high] == pytest.approx([3 / 100] * 3)


@pytest.mark.parametrize("noise", [1e-9, 1e-4, 1e-2, 0.3])
def test_the_noise_of_control_variates_never_narrows_that_margin(noise):
    random = np.random.default_rng(1)
    ends = {"key": random.normal(0, noise, (2, 25))}
    varied = OverAssumptions(1, random.normal(0, noise, (50, 20)), ends, {"key": (0, 1)})
    assert varied.effect.high - varied.effect.low >= 6 / 1000 - 1e-12
    [ends] = varied.tried
    for estimate in (ends.at_low, ends.at_high, ends.difference):
        assert estimate.high - estimate.low >= 6 / 100 - 1e-12


def test_only_an_interval_without_width_is_changed():
    wide = Estimate(0.5, 0.4, 0.6, p05=0.49, p95=0.51)
    assert wide.from_sample(event=1.0) == wide.exported == wide
    exact = Estimate(0.0, 0.0, 0.0, p05=0.0, p95=0.0)
    assert exact.exported == exact and exact.from_sample() == Estimate(0.0)
