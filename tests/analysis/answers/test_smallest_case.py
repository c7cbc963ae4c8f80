"""Where cases differ in their runs or periods, an answer uses the extreme that its statement needs."""

import pytest

from analysis.estimation.estimate_table import FIRST_CASE
from analysis.estimation.reported import Estimate, FewRuns
from analysis.results.study_results import Results
from analysis.talks.answer import setting_warnings
from analysis.wording.phrases import few_runs
from experiments.talks.setting import resolve_talks
from tests.support.fixed_runs import fixed_sweep
from tests.support.invented_results import exact_sweep, invented, ranked, with_target
from tests.support.toy_designs import toy_results


def shortened(results, point, runs):
    """Return results in which one design point has only its first `runs`."""
    frame = results.runs
    is_dropped = (frame["arm"] == "full") & (frame["point"] == point) & (frame["replication"] >= runs)
    return Results.from_runs(results.study, frame[~is_dropped], results.without_partners)


@pytest.mark.slow
def test_the_note_on_intervals_counts_the_sets_of_the_smallest_case():
    note = shortened(fixed_sweep(2000), point=1, runs=100).facts.basis_note()
    assert "over 25 calibrated parameter sets" in note and "Their ends are rough" in note


def test_a_ranking_states_the_runs_of_its_smallest_case():
    cases = {"more": (40, 0, 30.0), "less": (0, 40, 30.0)}
    results = shortened(ranked("gains", cases), point=1, runs=300)
    assert "(300 to 400 runs" in results.answer().source and "(300 runs" in results.facts.changes_note("Bars")
    assert results.table.row("holds", 1, FIRST_CASE).runs == 300


def test_a_threshold_states_the_runs_of_its_smallest_case():
    results = shortened(exact_sweep(0.2, 0.5, 0.8, runs=200), point=1, runs=120)
    assert "(120 to 200 runs" in with_target(results, survival=0.6).answer().source


def test_advice_starts_from_the_runs_of_the_smallest_case():
    results = invented({"parameters": {"reliability": [0.2, 0.8]}}, (0, 0, 0.0), (14, 8, 0.0), runs=200)
    notes = shortened(results, point=0, runs=160).about("survival").answer().notes
    assert any("instead of 160" in note for note in notes)


def test_a_claim_about_several_changes_names_the_rarest_case():
    changes = [Estimate(1.0, few_runs=FewRuns(count, 80)) for count in (7, 2, 9)]
    assert few_runs(changes).startswith("only 2 of 80")


def test_one_case_with_few_runs_to_value_a_package_gets_the_warning():
    usual = resolve_talks().values
    (warning,) = setting_warnings(usual, {**usual, "worth.runs": 8})
    assert "only 8 runs" in warning


def test_a_withdrawal_counts_as_a_change_if_the_longest_period_reaches_it():
    design = {"parameters": {"scenario.days": [100, 730], "state.USA.withdrawal_day": [400, 800]}}
    toy = toy_results(design, lambda values: 20)
    runs = toy.runs.assign(days_survived=toy.runs["scenario.days"])
    wording = Results.from_runs(toy.study, runs).facts
    assert not wording.is_as_reported("state.USA.withdrawal_day", 400)
    assert wording.is_as_reported("state.USA.withdrawal_day", 800)
