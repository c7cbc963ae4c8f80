"""Answers to questions in the treaty's terms."""

import shlex

import pytest

import ceasefire
from analysis.answers.caveats import scenario_assumptions, study_warnings
from analysis.answers.without_effect import scenario_notes
from analysis.estimation.vocabulary import describe_horizon
from analysis.wording import limits
from analysis.wording.limits import scenario_warnings
from ceasefire.api.sweeps import comparison
from ceasefire.commands.typed_study import typed_study
from environment.errors import BadInput
from experiments.compiled import run
from experiments.settings.reduced import reduced
from experiments.settings.scenario import resolve, resolve_with_ranges
from experiments.sweep import design_of
from experiments.talks.setting import resolve_talks
from tests.support.assumptions import assumption
from tests.support.command_line import printed
from tests.support.corrections import UNCORRECTED

SMALL = {"runs": 4, "days": 40, "workers": 1, "progress": False}


def one_line(text):
    return " ".join(str(text).split())


@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ({"guarantee_years": 15}, []),
        ({"guarantee_years": "2..30"}, [limits.POSTPONED_WAR]),
        ({"guarantee_years": 0.5}, []),
        ({"guarantee_years": 0.5} | UNCORRECTED, [limits.EARLY_EXPIRY]),
        ({"signature_day": 180}, []),
        ({"signature_day": 180} | UNCORRECTED, [limits.EARLY_EXPIRY]),
    ],
)
def test_a_term_or_a_signature_warns_only_where_it_misleads(settings, expected):
    assert scenario_warnings(resolve_with_ranges(settings=settings)) == expected


@pytest.mark.parametrize(
    ("framework", "settings", "reason"),
    [
        ("snapback", {"troops": 60_000}, "no land force"),
        ("ukraine-acts", {"troops": 60_000}, "no tier asks a partner"),
        ("ukraine-acts", {"signature_day": 90}, "does not wait for a signature"),
        ("plan", {"army_exponent": 1}, "set army too"),
    ],
)
def test_a_term_without_effect_is_explained_and_not_translated(framework, settings, reason):
    scenario = resolve(framework, settings=settings)
    [note] = scenario_notes(scenario)
    assert reason in note and scenario_assumptions(scenario) == []


def test_a_signature_on_the_first_day_is_a_case_like_any_other():
    assert scenario_notes(*(resolve(settings={"signature_day": day}) for day in (0, 180))) == []


def opened_tiers(settings):
    """Return the day and the tier of every opening in some runs of 120 days."""
    results = ceasefire.compare(settings=settings, figures=False, **SMALL | {"days": 120})
    opened = results.events("tier_opened", baselines=False, workers=1)
    return [*zip(opened["day"], opened["tier"], strict=True)]


@pytest.mark.slow
def test_before_the_signature_and_after_the_term_only_ukraine_responds(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    signed = opened_tiers({"signature_day": 60})
    assert {tier for day, tier in signed if day < 60} == {1} < {tier for day, tier in signed if day > 60}
    expired = opened_tiers({"guarantee_years": 0.16})  # 58 days
    assert {tier for day, tier in expired if day > 59} == {1} < {tier for day, tier in expired if day < 58}


@pytest.mark.parametrize("varied", ["troops=10k,60k", "signature_day=0,180", "guarantee_years=0.1,15"])
def test_the_partners_terms_share_their_baselines(varied):
    study = typed_study(None, [varied])
    arms = [group.arm for group in design_of(study).groups]
    assert sorted(arms) == ["full", "full", "observe-only", "ukraine-acts"]


def test_monitoring_only_has_the_same_outcomes_whatever_the_partners_terms():
    terms = {"troops": 60_000, "signature_day": 30, "guarantee_years": 0.1}
    usual, changed = (resolve("observe-only", settings=settings, days=120) for settings in ({}, terms))
    for replication in range(3):
        assert run(usual, 1, replication)[1] == run(changed, 1, replication)[1]


def test_a_period_with_leap_days_is_named_in_years():
    names = [describe_horizon([days]) for days in (18262, 1826, 1830)]
    assert names == ["50 years", "five years", "1,830 days"]


def short_period(study, *changes):
    return [note for note in study_warnings(study, *changes) if "too short" in note.brief]


def test_a_period_that_is_too_short_brings_a_command_whose_period_is_not():
    study = typed_study(None, ["guarantee_years=5,15,50"])
    [note] = short_period(study)
    assert "a term of 15 years from one of 50 years" in note.brief
    assert limits.POSTPONED_WAR not in study_warnings(study)
    assert "--vary guarantee_years=5,15,50 " in note.command and "--days 7300" in note.command
    assert short_period(study.model_copy(update={"days": 7300.0})) == []


def test_the_command_keeps_a_what_if_and_replaces_its_period():
    study = comparison(("plan",), {"scenario.days": 730, "reliability": 0.6} | UNCORRECTED, "baseline")
    [note] = short_period(study, {"guarantee_years": 5})
    assert "--change guarantee_years=5" in note.command and "--set reliability=0.6" in note.command
    assert "--days 3650" in note.command and "730" not in note.command
    assert "--set entry.partners_only=1" in note.command


@pytest.mark.parametrize(
    ("varied", "advice"),
    [
        (["guarantee_years=50,99"], "No period can be longer than 50 years"),
        (["guarantee_years=5,15", "days=100,200"], "Repeat the study with --set scenario.days=3650"),
        (["entry.term_days=1825,18250"], "--days 3650"),
    ],
)
def test_other_studies_of_long_terms_get_advice(varied, advice):
    [note] = short_period(typed_study(None, varied))
    assert advice in note


@pytest.mark.parametrize(
    "varied", [["guarantee_years=0.5,50"], ["reliability=0.2,0.8"], ["signature_day=0,90"]]
)
def test_terms_that_the_period_tells_apart_bring_no_advice(varied):
    assert short_period(typed_study(None, varied)) == []


@pytest.mark.parametrize(
    ("use", "key", "value", "alternative"),
    [
        (resolve_talks, "army", 600, "--package army=600"),
        (lambda settings: ceasefire.talks(settings=settings), "army", 600, "--package army=600"),
        (resolve_talks, "guarantee_years", 15, "table.term"),
        (resolve_talks, "signature_day", 90, "compare"),
        (resolve_talks, "army_exponent", 1, "compare"),
        (reduced, "signature_day", 90, "compare"),
        (reduced, "army_exponent", 1, "compare"),
    ],
)
def test_talks_and_solvers_name_the_alternative(use, key, value, alternative):
    with pytest.raises(BadInput) as refusal:
        use(settings={key: value})
    assert refusal.value.field == key and alternative in refusal.value.allowed


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize(
    ("change", "question", "translation"),
    [
        ("army=600,000", "600,000 soldiers", "army_deters"),
        ("troops=10k", "10,000 troops", "troops"),
        ("signature_day=20", "to day 20", "late_signature"),
        ("guarantee_years=15", "15 years", "term"),
    ],
)
def test_a_what_if_states_its_translation_once(change, question, translation, tmp_path, unrendered):
    size = ("--runs", "4", "--days", "40", "--workers", "1", "--out", str(tmp_path / "out"))
    answer = printed("compare", "plan", "--change", change, *size)
    for text in map(one_line, (answer, ceasefire.load(tmp_path / "out"))):
        assert question in text and text.count(assumption(translation).brief) == 1


@pytest.mark.slow
def test_the_advised_command_runs_and_needs_no_further_advice(tmp_path, unrendered):
    results = ceasefire.sweep({"guarantee_years": [0.5, 15]}, out=tmp_path / "short", **SMALL)
    [command] = [note.command for note in results.answer().advice]
    answer = one_line(printed(*shlex.split(command)[1:], "--workers", "1", cwd=tmp_path))
    assert "too short" not in answer and "postpone" not in answer


@pytest.mark.slow
def test_a_term_in_days_has_an_axis_in_years(tmp_path, unrendered):
    results = ceasefire.sweep({"entry.term_days": [1825, 5479, 18250]}, out=tmp_path / "out", **SMALL)
    figure = results.plot().figure
    figure.draw_without_rendering()
    [axes] = [
        each
        for host in figure.axes
        for each in (host, *host.child_axes)
        if "stays in force" in each.get_xlabel()
    ]
    assert axes.get_xlabel().endswith("years")
    assert [5, 15, 50] in [[*line.get_xdata()] for line in axes.lines]
    assert "1825" in (tmp_path / "out" / "answer.csv").read_text("utf-8")
