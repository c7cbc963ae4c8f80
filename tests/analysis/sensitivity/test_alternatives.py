"""Robustness of findings to alternative assumptions: verdicts, sentences and the built-in study."""

from __future__ import annotations

from dataclasses import replace

import numpy as np
import pandas as pd
import pytest

from analysis.estimation.panel import Panel
from analysis.results.study_results import Results
from analysis.sensitivity.robustness import (
    NOTHING,
    OPEN,
    REVERSED,
    STANDS,
    alternatives_table,
    compare_alternatives,
    describe_findings,
    named_pair,
)
from ceasefire.commands.sweep_results import alternatives_text
from experiments.designs.design import build_design
from experiments.designs.study import load_study
from experiments.settings.scenario import resolve, without_response
from tests.support.command_line import printed
from tests.support.effect_tables import estimates_of

STUDY = """
name = "two"
title = "Two assumptions for $5"
question = "Does it stand?"
days = 60
runs = 40
arms = ["full"]
outcomes = ["violence"]

[named.assumption]
"as it is" = {}
"violator by reason" = { "rules.russia" = "rational" }

[named.case]
"plain" = {}
"nothing kept" = { reliability = 0.0 }
"""
ASSUMPTIONS, CASES, PAIRS = ("as it is", "other", "doubtful"), ("plain", "better", "idle"), 400


@pytest.fixture(scope="module")
def table():
    """Return a panel with known findings.

    The case `better` adds .2 to the effect, subtracts .2 under `other`, and is too noisy to judge under `doubtful`. The
    case `idle` changes nothing, except that it adds .1 under `other`.
    """
    draw = np.random.default_rng(7)
    control = draw.gamma(4.0, 0.25, PAIRS)
    fall = {("as it is", "better"): 0.2, ("other", "better"): -0.2, ("other", "idle"): 0.1}
    rows = [(a, c) for a in ASSUMPTIONS for c in CASES]
    treated = [
        control * (0.5 - fall.get(row, 0.0))
        + (draw.normal(0, 4.0, PAIRS) if row == ("doubtful", "better") else 0.0)
        for row in rows
    ]
    values = pd.DataFrame(rows, columns=["assumption", "case"])
    before = np.tile(control[:, None], (1, 9))
    return Panel(
        tuple(range(9)), tuple(map(", ".join, rows)), values, np.column_stack(treated), before, 0 * before
    )


def test_a_finding_stands_is_reversed_or_is_inconclusive(table):
    found = compare_alternatives(table, estimates_of(table)).set_index(["assumption", "case"])
    assert [found.loc[(each, "better"), "finding"] for each in ASSUMPTIONS] == [STANDS, REVERSED, OPEN]
    assert (found.loc[(slice(None), ["plain", "idle"]), "finding"] == NOTHING).all()
    assert found.loc[("as it is", "better"), "change"] == pytest.approx(0.2, abs=1e-9)
    assert found.loc[("other", "better"), "moved"] == pytest.approx(-0.4, abs=1e-9)
    assert found.loc[("other", "better"), "p_holm"] < 0.01
    assert np.isnan(found.loc[("other", "plain"), "p_holm"])


def test_the_order_of_the_rows_does_not_matter(table):
    order = [0, 4, 2, 8, 7, 1, 3, 6, 5]
    shuffled = replace(
        table,
        values=table.values.iloc[order].reset_index(drop=True),
        treated=table.treated[:, order],
        control=table.control[:, order],
    )
    first, second = (
        compare_alternatives(table, estimates_of(table)),
        compare_alternatives(shuffled, estimates_of(shuffled)),
    )
    keys = ["assumption", "case"]
    pd.testing.assert_frame_equal(
        first.set_index(keys).sort_index(), second.set_index(keys).sort_index(), check_exact=False
    )


def test_the_sentences_name_the_assumptions_under_which_a_finding_fails(table):
    better, idle = describe_findings(compare_alternatives(table, estimates_of(table)))
    assert "stands under 0 of 2 other assumptions" in better and "reversed under other (-0.20)" in better
    assert "inconclusive under doubtful" in better
    assert "less than five percentage points" in idle and "; they clearly differ under other (+0.10)" in idle


def test_a_table_without_intervals_says_that_the_runs_are_too_few(table):
    compared = compare_alternatives(table, estimates_of(table)).assign(change_low=np.nan, change_high=np.nan)
    assert alternatives_text(compared, "violence").count("too few runs for an interval") == 2


@pytest.mark.slow
def test_the_built_in_study_resolves_and_every_assumption_changes_the_scenario():
    study = load_study("alternatives")
    assert named_pair(study) == ("assumption", "case") and named_pair(load_study("reliability")) is None
    points = build_design(study, resolve, without_response).points
    found = {(p.values["assumption"], p.values["case"]): p.scenario.digest() for p in points}
    same = {name for (name, case), digest in found.items() if digest == found["as calibrated", case]}
    assert same == {"as calibrated"}


@pytest.mark.usefixtures("unrendered")
@pytest.mark.slow
def test_a_sweep_of_alternatives_verifies_and_matches_its_effects(tmp_path):
    (tmp_path / "study.toml").write_text(STUDY, "utf-8")
    folder = tmp_path / "out"
    text = printed("sweep", str(tmp_path / "study.toml"), "--out", str(folder), "--all")
    assert "against 'plain'" in text and "violator by reason" in text
    printed("verify", str(folder))
    results = Results(folder)
    rows = alternatives_table(results.study, results.table)
    effects = results.effects().query("outcome == 'violence'")
    assert np.allclose(rows["effect"], effects["effect"])
