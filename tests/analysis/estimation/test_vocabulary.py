"""Every name of a quantity selects the same numbers, whichever function it is given to."""

import pickle
import re
import tarfile

import numpy as np
import pytest

from analysis.estimation.arms import Arm
from analysis.estimation.chosen_quantity import chosen_quantity
from analysis.estimation.estimators import level
from analysis.estimation.quantity_names import NAMES
from analysis.estimation.vocabulary import Measure, vocabulary
from analysis.results.study_results import Results
from environment.errors import BadInput
from environment.support.spellings import OWN_KEY
from tests.support.command_line import ROOT


@pytest.fixture(scope="module")
def results(tmp_path_factory):
    into = tmp_path_factory.mktemp("released")
    with tarfile.open(ROOT / "tests" / "released" / "results" / "semantics-9.tar.xz") as archive:
        archive.extractall(into, filter="data")
    return Results(next(into.rglob("provenance.json")).parent)


def test_every_quantity_has_a_name_in_one_style_that_selects_what_its_key_does():
    known = vocabulary()
    assert {name for name, selection in known.items() if not selection.arm} == {*NAMES, *NAMES.values()}
    for key, name in NAMES.items():
        assert re.fullmatch("[a-z]+(_[a-z]+)*", name) and known[name] == known[key]
        if name.endswith(("_share", "_risk", "_change")):
            assert Measure.named(name).unit == "%"


@pytest.mark.slow
def test_no_name_hides_a_stored_column_or_an_outcome_of_a_users_agent(results):
    names = {*NAMES.values()} - {*NAMES, "war_risk"}
    assert not names & {*results.runs}
    assert not [name for name in names if OWN_KEY.fullmatch(name.replace("_", ".", 1))]


def test_tables_keep_the_name_that_was_typed_or_else_the_released_one(results):
    assert results.tidy("strikes", "deep_strikes")["quantity"][:2].tolist() == ["strikes", "deep_strikes"]
    assert chosen_quantity(results.study.model_copy(update={"outcomes": ("violations_3",)})) == "strikes"


@pytest.mark.slow
def test_a_contrast_is_the_difference_between_the_estimates_of_two_points(results):
    table, last, compared = results.table, max(results.table.points), 0
    for measure in map(Measure.named, NAMES.values()):
        expected = measure.estimate(table, last).value - measure.estimate(table, 0).value
        if np.isfinite(expected) and not measure.quantity.share:  # the level of a share is cut at 0 and 1
            assert measure.contrast([(table, last)], [(table, 0)]).value == pytest.approx(expected), (
                measure.name
            )
            compared += 1
    assert compared > 25


@pytest.mark.parametrize(
    ("name", "columns"),
    [
        ("violations", r"^violations_\d$"),
        ("ukraine_violations", r"^violations_\d_ukraine$"),
        ("ground_lost", "^ground_km2$"),
    ],
)
def test_counts_are_per_year_in_force(results, name, columns):
    runs = results.runs.query("arm == 'full' and point == 0")
    expected = 365 * runs.filter(regex=columns).sum(axis=None) / runs["days_survived"].sum()
    assert results.tidy(name)["estimate"][0] == pytest.approx(expected) and expected > 0


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("Incursion", "incursions"),
        ("violations_4", "incursions"),
        ("responder_cost", "cost"),
        ("days_survived", "days_in_force"),
        ("cost_alone", "cost_ukraine_alone"),
        ("strike", "deep_strikes"),
        (7, None),
    ],
)
def test_an_unknown_name_gets_the_nearest_one(typed, meant):
    with pytest.raises(BadInput) as refusal:
        Measure.named(typed)
    assert refusal.value.nearest == meant


def test_the_interval_of_the_time_in_force_ends_at_the_horizon():
    found = level("days_in_force", Arm({"days_survived": np.array([30.0, 30.0, 15.0])}, days=30))
    assert (found.value, found.high) == (25, 30)


def test_a_quantity_whose_baseline_was_not_run_is_refused(results):
    with pytest.raises(BadInput, match="no runs of Ukraine alone"):
        Measure.of(Results.from_runs(results.study, results.runs).table, "contribution")


def test_an_own_outcome_is_a_signed_mean_over_the_runs_that_have_it(results):
    runs = results.runs.assign(us_mood=lambda runs: (-1.0 - runs["replication"]).where(runs["arm"] == "full"))
    own = Results.from_runs(results.study, runs, provenance={"own_outcomes": ["us_mood"]})
    measure = Measure.of(pickle.loads(pickle.dumps(own.table)), "us_mood")
    assert own.tidy("us_mood")["estimate"][0] == pytest.approx(runs["us_mood"].mean())
    assert measure.better is None and own.tidy("us_mood_monitoring_only")["estimate"].isna().all()
    assert "us_mood" not in vocabulary()
