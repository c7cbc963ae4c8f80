"""Test the choice of a typical failure, and that its story is consistent."""

from __future__ import annotations

import shlex

import pytest
from matplotlib.figure import Figure

import ceasefire
from analysis.results.study_results import Results
from ceasefire.api.in_memory import results_in_memory
from environment.errors import BadInput, CeasefireError
from tests.support.command_line import printed


@pytest.fixture(scope="module")
def results():
    study = ceasefire.Study(frameworks=["plan", "snapback"], settings={"bad_faith": 0.6}, runs=40, days=60)
    return results_in_memory(study)


@pytest.mark.slow
def test_it_has_the_commonest_ending_and_its_median_duration(results):
    failure = results.typical("failure", point=1)
    failed = results.runs.query("framework == 'snapback' and ending != 'survived'")
    days = failed.query("abrogated_by == 'Russia'").set_index("replication")["days_survived"]
    assert days[failure.replication] == days.quantile(0.5, interpolation="lower")
    assert failure.tidy()["estimate"][0] == pytest.approx(len(days) / len(failed))
    assert printed(*shlex.split(failure.command)[1:]).startswith(failure.story)
    assert repr(failure).endswith(failure.story)
    assert "signed only to gain a pause" in failure.story and "forces had been deployed" not in failure.story


@pytest.mark.slow
def test_every_chart_says_once_that_it_is_not_a_forecast(results):
    for plot in (results.plot, results.plot_survival, results.typical("failure").plot):
        words = " ".join(text.get_text() for text in plot(Figure().subplots()).texts).split()
        assert " ".join(words).count("not a forecast") == 1


def test_local_action_does_not_follow_a_violation_that_is_over():
    run = ceasefire.run("snapback", reliability=0, replication=1847, days=45, model_version=12)
    story = " ".join(run.story.split())
    assert (
        "halted at hour 6 by return fire" in story
        and "hour 30 (due by hour 24), against renewed fire" in story
    )
    assert (
        "stops at hour 24" in story
        and "hour 47 (due by hour 24), when the violation is already over" in story
    )


@pytest.mark.slow
def test_a_slow_inquiry_into_an_earlier_breach_is_not_said_to_concern_the_attack():
    reason = ceasefire.run(replication=360, days=600, settings={"model_version": 12}).explanation.reason
    assert "182 hours to verify the earlier breach" in reason


@pytest.mark.slow
def test_it_says_so_if_nothing_failed():
    lasting = results_in_memory(ceasefire.Study(frameworks=["plan"], runs=4, days=1))
    with pytest.raises(CeasefireError, match="no failure"):
        lasting.typical("failure")


def test_runs_that_this_version_does_not_reproduce_are_not_told(results):
    other = Results.from_runs(results.study.model_copy(update={"seed": 2}), results.runs)
    with pytest.raises(CeasefireError, match="no longer ends as it was stored"):
        other.typical("failure")
    other._provenance = {"semantics": 8}
    with pytest.raises(CeasefireError, match=r"cannot be replayed\. Made by"):
        other.typical("failure")


@pytest.mark.parametrize("arguments", [{"kind": "success"}, {"point": 2}, {"point": "plan"}])
def test_an_unknown_kind_or_point_is_refused(results, arguments):
    with pytest.raises(BadInput, match=next(iter(arguments))):
        results.typical(**arguments)
