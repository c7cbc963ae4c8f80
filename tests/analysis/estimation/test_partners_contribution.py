"""The partners' contribution, differences between frameworks, and the effects of changed assumptions."""

from __future__ import annotations

import json
import re

import numpy as np
import pytest

from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.results.changes import CANDIDATES
from analysis.results.study_results import Results
from analysis.wording.setting_words import setting_label
from ceasefire.api.changes import candidates
from ceasefire.api.sweeps import comparison
from environment.support.formatting import format_percent
from experiments.compiled import simulate_many
from experiments.settings.scenario import resolve, without_partners
from experiments.sweep import design_of
from experiments.uncertainty.parameter_sets import fixed_keys
from tests.support.absent_partners import is_left_to_ukraine
from tests.support.command_line import ceasefire, printed, table_in
from tests.support.scripted_runs import ONE_TIER
from tests.support.stored_sweeps import rendering_nothing

pytestmark = pytest.mark.usefixtures("unrendered")

SHORT = ("--set", "scenario.days=60", "--set", "violator=strongly", "--workers", "1")


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("framework", "settings"),
    [
        ("multi-tier", {}),
        (
            "multi-tier",
            {"us.initial_stance": "disengaged", "cohesion.fatigue": 0, "reliability.ukraine": 0.6},
        ),
        ("multi-tier", {"framework.tier_1.deadline_hours": 36, "framework.breach.counts": "repeated"}),
        ("multi-tier-europe", {}),
        ("ad-hoc", {}),
        ("delegated-command", {}),
    ],
)
def test_zero_reliability_gives_the_runs_of_ukraine_alone(framework, settings):
    absent = resolve(framework, settings={**settings, "reliability": 0, "violator": "strongly"}, days=120)
    assert is_left_to_ukraine(absent)
    one, other = (simulate_many(each, 1, range(12)) for each in (absent, without_partners(absent)))
    for outcome in ("days_survived", "violence", "violations_5", "held_residual"):
        assert np.array_equal(one[outcome], other[outcome]), outcome


def test_the_plan_without_partners_equals_the_built_in_framework():
    assert (
        without_partners(resolve(settings={"reliability": 0.9})).digest() == resolve("ukraine-acts").digest()
    )


def test_a_clause_that_the_user_sets_applies_to_all_three_arms():
    study = comparison(("observe-only",), {"framework.monitoring.coverage_multiplier": 0.5})
    groups = design_of(study.model_copy(update={"violators": ()})).groups
    assert [group.arm for group in groups] == ["observe-only", "full", "ukraine-acts"]
    arms = [group.scenario for group in groups]
    assert [each.framework.monitoring.coverage_multiplier.value for each in arms] == [0.5] * 3


@pytest.mark.parametrize(
    ("framework", "settings"),
    [
        ("forward-tripwire", {}),
        pytest.param(ONE_TIER, {}, id="one-tier"),
        ("two-sided", {}),
        ("multi-tier", {"reliability.tier_2": 0.5}),
        ("observe-only", {}),
    ],
)
def test_some_frameworks_differ_from_ukraine_alone_even_at_zero_reliability(framework, settings):
    assert not is_left_to_ukraine(resolve(framework, settings={**settings, "reliability": 0}))


def in_one_line(text):
    return " ".join(text.split())


@pytest.fixture(scope="module")
@rendering_nothing()
def swept(tmp_path_factory):
    place = tmp_path_factory.mktemp("earns")
    (place / "mine.toml").write_text("runs = 20\nparameters.reliability = [0.0, 0.9]\n", "utf-8")
    return place, printed("sweep", "mine.toml", *SHORT, "--out", "out", cwd=place)


@pytest.mark.slow
def test_a_sweep_prints_the_estimates_of_its_stored_runs(swept):
    place, text = swept
    assert [*table_in(text, "partners' reliability")] == ["0%", "90%", UKRAINE_ALONE, MONITORING_ONLY]
    results = Results(place / "out")
    means = {
        "holds": results.estimate("survival", 1).value,
        "before": results.estimate("survival_monitoring_only").value,
    }
    assert format_percent(means["holds"]) in results.finding() and results.finding() in in_one_line(text)
    assert table_in(text, "partners' reliability")[MONITORING_ONLY]["60-day survival"] == format_percent(
        means["before"]
    )
    assert "too few runs to judge" in text and "(20 runs, seed 1)" in text


@pytest.mark.slow
def test_effects_against_ukraine_alone_are_zero_at_zero_reliability(swept):
    results = Results(swept[0] / "out")
    stored = results.effects()
    assert set(results.runs["arm"]) == {"observe-only", "full"} and len(stored) == 4
    assert (stored.loc[stored["reliability"] == 0, "partners"] == 0).all()
    days = results.runs[results.runs["arm"] == "full"].groupby("reliability")
    violence = (days["violence"].mean() - days["violence_residual"].mean()).to_numpy()
    row = stored.set_index(["outcome", "reliability"]).loc
    assert row["violence", 0.9]["partners"] == pytest.approx(1 - violence[1] / violence[0])
    assert row["days_survived", 0.9]["improvement"] == -row["days_survived", 0.9]["effect"] > 0
    assert row["days_survived", 0.9]["partners"] > 0


@pytest.mark.slow
def test_runs_of_ukraine_alone_do_not_depend_on_the_design(swept, tmp_path):
    (tmp_path / "mine.toml").write_text("runs = 6\nparameters.reliability = [0.9]\n", "utf-8")
    printed("sweep", "mine.toml", *SHORT, "--out", "out", cwd=tmp_path)
    simulated, reused = (Results(place / "out").without_partners for place in (tmp_path, swept[0]))
    assert simulated["violence"].tolist() == reused["violence"][:6].tolist()


@pytest.mark.slow
def test_damaged_runs_without_partners_are_named(swept, tmp_path):
    import shutil

    out = shutil.copytree(swept[0] / "out", tmp_path / "out")
    [shard] = (out / "baselines").iterdir()
    shard.write_bytes(b"torn")
    done = ceasefire("effects", "out", cwd=tmp_path)
    assert done.exit_code == 1 and f"damaged: baselines/{shard.name}" in done.output


@pytest.mark.slow
def test_the_difference_between_two_frameworks_agrees_in_all_outputs(tmp_path):
    (tmp_path / "two.toml").write_text(
        'frameworks = ["multi-tier", "multi-tier-europe"]\nruns = 160\n', "utf-8"
    )
    text = printed("sweep", "two.toml", "--workers", "1", "--out", "out", cwd=tmp_path)
    row = Results(tmp_path / "out").differences().set_index("quantity").loc["holds"]
    answer = in_one_line(text.split("\n\n")[1])
    assert row["difference"] > 0 and len(answer.split()) <= 90
    holds = {
        name: int(row["one-year survival"].partition("%")[0])
        for name, row in table_in(text, "framework").items()
    }
    assert (
        holds[MONITORING_ONLY]
        < holds[UKRAINE_ALONE]
        < holds["the plan with Europe replacing the US"]
        < holds["the plan"]
    )
    for name in ("the plan", "the plan with Europe replacing the US", UKRAINE_ALONE):
        assert f"{holds[name]}%" in answer
    pairs = printed("effects", "out", "--section", "pairs", cwd=tmp_path)
    ends = f"{100 * row['likely_low']:.1f} to {100 * row['likely_high']:.1f}"
    assert pairs.index(ends) < pairs.index("PAIRWISE COMPARISONS")


@pytest.mark.slow
def test_a_changed_assumption_is_compared_on_the_same_random_numbers(tmp_path):
    words = ("compare", "multi-tier", "--runs", "12", *SHORT, "--change")
    said = json.loads(
        printed(
            *words, "reliability=0", "--set", "reliability.coalition=0.8", "--format", "json", cwd=tmp_path
        )
    )
    rows = {(row["quantity"], row["case"]): row["estimate"] for row in said["tidy"]}
    assert rows["contribution", "after"] == 0 < rows["contribution", "before"]
    assert rows["survival", "difference"] == pytest.approx(-rows["contribution", "before"])
    text = " ".join(printed(*words, "response.preagreed_mean_hours=30", cwd=tmp_path).split())
    assert "to 30 hours leaves 60-day survival about the same" in text


@pytest.mark.long
def test_a_change_is_applied_to_each_of_two_frameworks(tmp_path):
    words = ("compare", "multi-tier", "ad-hoc", "--runs", "12", *SHORT, "--format", "json")
    changed = json.loads(printed(*words, "--change", "reliability=0.9", cwd=tmp_path))
    direct = json.loads(printed(*words, "--set", "reliability=0.9", cwd=tmp_path))
    usual = json.loads(printed(*words, cwd=tmp_path))
    survival = [row for row in changed["tidy"] if row["quantity"] == "survival"]
    for case, said in (("before", usual), ("after", direct)):
        expected = [row["estimate"] for row in said["tidy"] if row["quantity"] == "survival"]
        assert expected[0] != expected[1]
        assert [row["estimate"] for row in survival if row["case"] == case] == pytest.approx(expected)


@pytest.mark.long
def test_assumptions_are_ranked_and_each_can_be_repeated_as_a_change(tmp_path, monkeypatch):
    two = {"war.per_exchange": (), "reliability": (0, 1)}
    for module in ("analysis.results.changes", "ceasefire.api.changes"):
        monkeypatch.setattr(f"{module}.CANDIDATES", two)
    words = ("compare", "multi-tier", "--runs", "160", *SHORT)
    text = in_one_line(printed(*words, "--assumptions", cwd=tmp_path))
    assert text.index("reliability: 0%") < text.index(f"{setting_label('war.per_exchange')}: ")
    [change] = re.findall(r"partners' reliability: 0% \S+ (\S+)", text)
    again = in_one_line(printed(*words, "--change", "reliability=0", cwd=tmp_path))
    assert re.search(rf" 0% \d+% {float(change):+.0f} ", again) and "60-day survival" in again


@pytest.mark.slow
def test_changes_to_clauses_horizon_and_incentive_are_described_correctly(tmp_path):
    changes = (
        "framework.tier_2.decision=quorum",
        "framework.tier_2.quorum=0.8",
        "scenario.days=30",
        "violator=hardly",
    )
    words = [word for change in changes for word in ("--change", change)]
    text = " ".join(printed("compare", "multi-tier", "--runs", "4", *SHORT, *words, cwd=tmp_path).split())
    assert "different periods (30 days; 60 days)" in text and "Changing 4 settings" not in text
    assert "by 4 settings" in text and "new value: 80%" in text
    assert (
        "simulated period, new value: 30 days (old: 60 days)" in text and "new value: low (old: high)" in text
    )
    assert "to the horizon" in text and "60-day" not in text and "lasts 60 days" not in text


def test_too_many_changed_frameworks_are_refused_before_anything_is_written(tmp_path, monkeypatch):
    monkeypatch.setattr("ceasefire.api.changes.MOST_WITH_UKRAINE_ALONE", 40)
    done = ceasefire("compare", "multi-tier", "ad-hoc", "--assumptions", cwd=tmp_path)
    assert done.exit_code == 2 and "at most 1 of the 2 frameworks" in done.output
    assert not [*tmp_path.iterdir()]


def test_every_candidate_assumption_is_a_valid_uncalibrated_setting():
    tried = [*candidates(resolve())]
    assert {key for each in tried for key in each} == set(CANDIDATES)
    for settings in tried:
        assert not fixed_keys(resolve(settings=settings)), settings


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("words", "expected"),
    [
        (("--change", "reliabilty=1"), "did you mean 'reliability'"),
        (("--change", "reliability"), "--change"),
        (("--change", "reliability=2"), "--change"),
        (("--change", "reliability=1", "--assumptions", "--runs", "8"), "at least 200 runs"),
        (("--change", "reliability=1", "--assumptions", "snapback"), "one framework"),
        (("--change", "reliability=0.5..0.9", "--assumptions"), "instead of ranges"),
        (("--change", "reliability=1", "--assumptions", "--precision", "0.1"), "without --precision"),
        (("--change", "model_version=11", "--assumptions"), "one model version"),
        (("--change", "reliability=1", "--posterior", "2"), "without --change"),
    ],
)
def test_a_change_that_cannot_be_made_is_refused_before_anything_is_written(words, expected, tmp_path):
    done = ceasefire("compare", "multi-tier", *words, cwd=tmp_path)
    assert done.exit_code == 2 and expected in done.output, done.output
    assert not [*tmp_path.iterdir()]
