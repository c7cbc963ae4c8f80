"""Who earns the gain, differences of two arrangements and changed assumptions, as commands and frames give them."""

from __future__ import annotations

import json
import re
import shlex

import numpy as np
import pandas as pd
import pytest

from analysis import likely
from analysis.documents import printed_changes
from analysis.likely import ADDED, GAINED
from analysis.results import Results
from compat.printed_answer import Summary
from compat.shown import Shown
from environment.sources import ROOT
from experiments.compiled import simulate_many
from experiments.scenario import is_left_to_ukraine, resolve, without_partners
from experiments.sweep import compare_study
from tests.command_line import ceasefire, printed, table_in

pytestmark = pytest.mark.usefixtures("unrendered")

SHORT = ("--set", "scenario.days=60", "--set", "violator=strongly", "--workers", "1")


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
        ("two-sided", {}),
        ("delegated-command", {}),
    ],
)
def test_partners_who_never_come_leave_the_cease_fires_of_ukraine_acting_alone(framework, settings):
    absent = resolve(framework, settings={**settings, "reliability": 0, "violator": "strongly"}, days=120)
    assert is_left_to_ukraine(absent)
    one, other = (simulate_many(each, 1, range(12)) for each in (absent, without_partners(absent)))
    for outcome in ("days_survived", "violence", "violations_5", "held_residual"):
        assert np.array_equal(one[outcome], other[outcome]), outcome


def test_the_plan_without_its_partners_is_the_shipped_framework():
    assert (
        without_partners(resolve(settings={"reliability": 0.9})).digest() == resolve("ukraine-acts").digest()
    )


def test_a_clause_that_the_user_sets_holds_for_all_three_arms():
    scenario = resolve("observe-only", settings={"framework.monitoring.coverage_multiplier": 0.5})
    arms = likely.three_arms(scenario, own_clauses=False)
    assert [each.framework.monitoring.coverage_multiplier.value for each in arms] == [0.5] * 3


@pytest.mark.parametrize(
    ("framework", "settings"),
    [
        ("forward-tripwire", {}),
        ("article-5", {}),
        ("multi-tier", {"reliability.tier_2": 0.5}),
        ("observe-only", {}),
    ],
)
def test_a_force_on_the_line_or_a_tier_that_comes_is_more_than_ukraine_alone(framework, settings):
    assert not is_left_to_ukraine(resolve(framework, settings={**settings, "reliability": 0}))


def test_the_first_lines_have_the_numbers_of_the_readme():
    gain = likely.stored_gain(resolve())
    partners, whole, _ = Summary(compare_study(["multi-tier"]), gains={0: gain}).answer()
    readme = (ROOT / "README.md").read_text("utf-8")
    added, gained = (round(100 * gain.draws().best(key)) for key in (ADDED, GAINED))
    assert f"promises make {added} more of 100" in partners and f"promises make {added} more" in readme
    assert f"keeps {gained} more" in whole and f"whole plan adds {gained}:" in readme


def test_the_doubt_of_fewer_counts_the_same_way():
    assert Shown(-0.04, (-0.05, -0.03), (-0.1, 0.01)).more() == "4 fewer [3, 5] (10 fewer to 1 more)"
    assert Shown(-0.04, likely=(-0.1, -0.01)).more() == "4 fewer (1 to 10)"
    assert Shown(0.004, (0.001, 0.007)).more() == "0.4 more [0.1, 0.7]"


@pytest.fixture(scope="module")
def swept(tmp_path_factory):
    place = tmp_path_factory.mktemp("earns")
    (place / "mine.toml").write_text("runs = 20\nparameters.reliability = [0.0, 0.9]\n")
    return place, printed("sweep", "mine.toml", *SHORT, "--out", "out", cwd=place)


@pytest.mark.slow
def test_a_sweep_answers_at_once_and_gives_the_best_guess_of_its_point_afterwards(swept):
    place, text = swept
    assert text.startswith("In the model at its default parameters, where Ukraine halts violations itself")
    *references, _ = table_in(text, "reliability")
    assert references == ["monitors alone", "Ukraine acts"]
    after = " ".join(text[text.index("As a best guess") :].split())
    assert "17 fitted parameters" in after and "strongly motivated violator in all" in after
    guess = Results(place / "out").likely().set_index("quantity")
    named = guess[guess["reliability"] == 0.9]
    assert (
        f": {100 * named.loc['holds', 'best']:.0f} instead of {100 * named.loc['holds-alone', 'best']:.0f}"
        in after
    )


@pytest.mark.slow
def test_effects_against_ukraine_acting_stand_beside_the_others_and_are_zero_without_partners(swept):
    results = Results(swept[0] / "out")
    stored = pd.read_csv(swept[0] / "out" / "effect.csv")
    assert set(results.runs["arm"]) == {"observe-only", "full"} and len(stored) == 4
    assert (stored.loc[stored["reliability"] == 0, ["partners", "partners_low", "partners_high"]] == 0).all(
        axis=None
    )
    days = results.runs[results.runs["arm"] == "full"].groupby("reliability")
    violence = (days["violence"].mean() - days["violence_residual"].mean()).to_numpy()
    row = stored.set_index(["outcome", "reliability"]).loc
    assert row["violence", 0.9]["partners"] == pytest.approx(1 - violence[1] / violence[0])
    assert row["days_survived", 0.9]["improvement"] == -row["days_survived", 0.9]["effect"] > 0
    assert row["days_survived", 0.9]["partners"] > 0
    np.testing.assert_allclose(results.effects()["partners"], stored["partners"], rtol=1e-8)


@pytest.mark.slow
def test_runs_without_partners_are_the_same_whether_a_point_has_them_or_not(swept, tmp_path):
    (tmp_path / "mine.toml").write_text("runs = 6\nparameters.reliability = [0.9]\n")
    printed("sweep", "mine.toml", *SHORT, "--out", "out", cwd=tmp_path)
    simulated, reused = (Results(place / "out").without_partners for place in (tmp_path, swept[0]))
    assert simulated["violence"].tolist() == reused["violence"][:6].tolist()


@pytest.mark.slow
def test_damaged_runs_without_partners_are_named(swept, tmp_path):
    import shutil

    shutil.copytree(swept[0] / "out", tmp_path / "out")
    (tmp_path / "out" / "ukraine-acts.parquet").write_bytes(b"torn")
    done = ceasefire("effects", "out", cwd=tmp_path)
    assert done.exit_code == 1 and "damaged: ukraine-acts.parquet" in done.output


@pytest.mark.slow
def test_two_frameworks_give_their_difference_first_and_everywhere_the_same(tmp_path):
    words = "compare multi-tier multi-tier-europe --runs 4 --workers 1 --out out"
    text = printed(*words.split(), cwd=tmp_path)
    rows = Results(tmp_path / "out").differences().set_index("quantity")
    best, low, high, least, most = (
        round(100 * rows.loc["holds", name])
        for name in ("best", "best_low", "best_high", "likely_low", "likely_high")
    )
    first = " ".join(text.split("\n\n")[0].split())
    assert first.startswith(
        f"In the model, if the United States stay out and European states answer the last tier, {best} fewer"
    )
    assert f"[{low}, {high}] (likely range {least} to {most})" in first
    assert len(re.findall(r"\.(?: |$)", first)) == 3
    holds = {
        name: int(row["holds a year"].partition("%")[0]) for name, row in table_in(text, "framework").items()
    }
    assert holds["monitors alone"] < holds["Ukraine acts"] < holds["multi-tier-europe"] < holds["multi-tier"]
    pairs = printed("effects", "out", "--section", "pairs", cwd=tmp_path)
    assert pairs.index(f"{least} to {most}") < pairs.index("AMONG EACH OTHER")


@pytest.mark.slow
def test_a_changed_assumption_is_set_against_the_same_draws(tmp_path):
    words = ("compare", "multi-tier", "--runs", "4", *SHORT, "--change")
    said = json.loads(
        printed(
            *words, "reliability=0", "--set", "reliability.coalition=0.8", "--format", "json", cwd=tmp_path
        )
    )
    rows = {row["quantity"]: row for row in said["changes"]}
    assert rows["added"]["after"] == 0 < rows["added"]["before"]
    assert rows["holds"]["change"] == pytest.approx(-rows["added"]["before"])
    text = " ".join(printed(*words, "response.preagreed_mean_hours=12", cwd=tmp_path).split())
    assert "is 12 instead of 12, no more of 100" in text


@pytest.mark.slow
def test_assumptions_are_ranked_and_the_offered_command_runs(tmp_path, monkeypatch):
    candidates = {
        "war.per_exchange": ("chance of war", ()),
        "reliability": ("reliability of partners", (0, 1)),
    }
    monkeypatch.setattr(printed_changes, "CANDIDATES", candidates)
    text = printed("compare", "multi-tier", "--runs", "4", *SHORT, "--assumptions", cwd=tmp_path)
    assert "Reliability of partners moves it most" in text
    assert text.index("(reliability)") < text.index("(war.per_exchange)")
    (command,) = re.findall(r"ceasefire (compare .*)", text)
    again = " ".join(printed(*shlex.split(command), cwd=tmp_path).split())
    assert again.startswith("In the model, if reliability is") and "last 60 days" in again


@pytest.mark.slow
def test_a_change_of_what_was_not_set_or_of_the_horizon_or_the_violator_is_worded_as_that(tmp_path):
    changes = (
        "framework.tier_2.decision=quorum",
        "framework.tier_2.quorum=0.8",
        "scenario.days=30",
        "violator=hardly",
    )
    words = [word for change in changes for word in ("--change", change)]
    text = " ".join(printed("compare", "multi-tier", "--runs", "4", *SHORT, *words, cwd=tmp_path).split())
    assert "quorum is 0.8 instead of not set" in text and "those that a row sets stay as set" in text
    assert "last 60 days" not in text and "after 60 days" not in text


def test_effects_repeats_the_answer_of_a_comparison_without_draws(tmp_path):
    text = printed("compare", "multi-tier", "none", "--runs", "6", *SHORT, "--out", "out", cwd=tmp_path)
    answer = text.split("\n\n")[0].split()
    assert "in place of the plan" in " ".join(answer)
    assert printed("effects", "out", cwd=tmp_path).split()[: len(answer)] == answer


def test_every_candidate_is_a_setting_with_two_ends_that_is_not_fitted():
    tried = [*printed_changes.candidates(resolve())]
    assert {key for each in tried for key in each} == set(printed_changes.CANDIDATES)
    for settings in tried:
        assert not likely.fixed_keys(resolve(settings=settings)), settings


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        (("--change", "reliabilty=1"), "did you mean 'reliability'"),
        (("--change", "reliability"), "--change"),
        (("--change", "reliability=2"), "--change"),
        (("--change", "reliability=1", "--assumptions"), "either"),
    ],
)
def test_a_change_that_cannot_be_made_is_refused_before_anything_is_written(words, expected, tmp_path):
    done = ceasefire("compare", "multi-tier", *words, cwd=tmp_path)
    assert done.exit_code == 2 and expected in done.output, done.output
    assert not [*tmp_path.iterdir()]
