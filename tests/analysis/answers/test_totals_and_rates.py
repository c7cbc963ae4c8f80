"""Totals per run are told from yearly rates, and thresholds are found for any quantity."""

import numpy as np
import pytest
from matplotlib.figure import Figure

import ceasefire
from analysis.estimation.quantities import QUANTITIES
from analysis.results.sections.effect_sections import build_sections
from analysis.results.study_results import Results
from analysis.wording.labels import TOTALS, total_warning
from tests.support.invented_results import invented, with_target

DESIGN = {"parameters": {"reliability": [0.0, 1.0]}}


@pytest.fixture(scope="module")
def results():
    """Incursions fall from 10 to 8 a year, but cease-fires last much longer. Monitoring costs nothing."""
    found = invented(DESIGN, (0, 0, 0.01), (200, 0, 0.01), runs=400)
    runs = found.runs.reset_index(drop=True)
    years = runs["days_survived"] / 365 * np.resize([0.9, 1.1], len(runs))
    counts = {
        "violations_4": (10 - 2 * runs["point"]) * years,
        "responder_cost": (runs["arm"] == "full") * years,
    }
    return Results.from_runs(found.study, runs.assign(violence=years, **counts))


def texts(results, outcome):
    sections = build_sections(results, ["reach", "contrasts"], outcome, 0.05, 0.5)
    every = [
        results.caption(outcome),
        *(each.text() for each in sections),
    ]
    return [" ".join(text.split()) for text in every]


@pytest.mark.slow
def test_a_total_that_rises_is_shown_with_the_name_of_the_rate_that_falls(results):
    assert results.effects("violations_4")["effect"][1] < -0.2
    assert results.effects("incursions")["effect"][1] == pytest.approx(0.2)
    for text in texts(results, "violations_4"):
        assert total_warning("violations_4") in text and "quantity incursions" in text
    assert not any("Longer cease-fires" in text for text in texts(results, "incursions"))


@pytest.mark.slow
def test_a_baseline_of_zero_is_not_blamed_on_the_runs(results):
    assert results.effects("responder_cost")["effect"].isna().all()
    assert not any("too few" in text for text in texts(results, "responder_cost"))


def test_every_column_behind_a_yearly_rate_is_known_to_be_a_total():
    columns = {column for each in QUANTITIES.values() if each.yearly for column in each.columns}
    assert {column for column in columns if not TOTALS.fullmatch(column)} == {"days_survived", "ending"}


@pytest.mark.parametrize(
    ("quantity", "goal", "met"),
    [
        ("incursions", {"at_most": 8.5}, "above"),
        ("incursions", {"at_least": 8.5}, "below"),
        ("incursions-change", {"at_most": -0.15}, "above"),
    ],
)
def test_a_threshold_is_found_for_any_quantity(results, quantity, goal, met):
    found = with_target(results, quantity=quantity, **goal)
    row = found.summary().iloc[0]
    assert (row["status"], row["met"], row["estimate"]) == ("reached", met, pytest.approx(0.75))
    assert row["low"] < 0.75 < row["high"] and quantity in {*found.tidy()["quantity"]}


def test_plotting_without_a_completed_point_gives_one_message():
    failed, axes = invented(DESIGN, (0, 0, 0), (0, 0, 0), failed=(0, 1), runs=8), Figure().subplots()
    for plot in (failed.plot, failed.plot_survival, lambda axes: failed.plot(axes, plain=True)):
        with pytest.raises(ceasefire.CeasefireError, match=r"runs failed|no run was completed"):
            plot(axes)


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_the_typical_failure_of_a_what_if_is_a_changed_run(tmp_path):
    what_if = ceasefire.compare(changes={"bad_faith": 1}, runs=8, days=30, workers=1, out=tmp_path / "out")
    failure = what_if.typical()
    assert failure.outcomes["ending"] == "abrogation" and "--set" in failure.command
    assert ceasefire.load(tmp_path / "out").typical().command == failure.command
