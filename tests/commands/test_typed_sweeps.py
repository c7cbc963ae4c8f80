"""A sweep is typed without a file, and a misplaced list of values gets advice."""

from __future__ import annotations

import pytest

from ceasefire.api.running import configured
from ceasefire.api.studies import Study, as_study
from ceasefire.commands.typed_study import possible_slips, typed_study
from environment.errors import BadInput
from experiments.designs.study import load_study
from experiments.designs.toml_text import study_toml
from experiments.storage.points import points_csv
from tests.support.command_line import ceasefire, printed

ON_LINE = "framework.deployment.on_line"


@pytest.mark.parametrize(
    ("typed", "grid"),
    [
        (["reliability=0.2,1", "arrival_hours=18, 72"], {"reliability": [0.2, 1], "arrival_hours": [18, 72]}),
        (["arrival_hours=06,12,24", "days=030,090"], {"arrival_hours": [6, 12, 24], "days": [30, 90]}),
        (["arrival_hours=6,120", "days=090,120,060"], {"arrival_hours": [6, 120], "days": [90, 120, 60]}),
        (["reliability=0.2", "reliability=.5"], {"reliability": [0.2, 0.5]}),
        (["framework=plan,ad-hoc", "days=30,60"], {"framework": ["plan", "ad-hoc"], "days": [30, 60]}),
        (
            ["incentive=low,high", f"{ON_LINE}=yes,False"],
            {"incentive": ["low", "high"], ON_LINE: [True, False]},
        ),
    ],
)
def test_a_typed_study_is_that_of_the_dictionary(typed, grid):
    assert study_toml(typed_study(None, typed)) == study_toml(as_study(grid))


def test_a_named_study_gets_other_values_or_a_further_factor():
    built_in = load_study("reliability")
    narrowed, crossed = (
        typed_study("reliability", [pair]) for pair in ("reliability=0.3,0.6", "bad_faith=0,0.3")
    )
    assert narrowed == built_in.model_copy(update={"parameters": {"reliability": (0.3, 0.6)}})
    assert crossed.size() == 2 * built_in.size() and "bad_faith" in crossed.question


@pytest.mark.parametrize(
    ("typed", "advice", "meant"),
    [
        ("reliability=0,2,0,5", "with a point", "0.2,0.5"),
        ("reliability=0,5", "with a point", "0.5"),
        ("reliability=0,2;0,5", "with a point", "0.2,0.5"),
        ("reliability=20,50,80", "at most 1", "0.2,0.5,0.8"),
        ("arrival_hours=18,5,36,5", "with a point", "18.5,36.5"),
        ("arrival_hours=500,1,000", "thousands", "500,1000"),
        ("arrival_hours=1,000", "thousands", "1000"),
        ("days=365,1,095,1,825", "thousands", "365,1095,1825"),
        ("reliability=0.2,0.20", "each value once", None),
        ("framework.tier_2.called=GBR,FRA", "study file", None),
        ("scenario=baseline,minsk", "--scenario", None),
        ("reliability=0.2,,0.5", "KEY=VALUE", None),
    ],
)
def test_unusable_values_get_advice(typed, advice, meant):
    with pytest.raises(BadInput, match=advice) as refusal:
        typed_study(None, [typed])
    assert refusal.value.nearest == meant


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    "guess",
    [
        "sweep arrival_hours",
        "sweep reliability=0.2,0.5 --runs 8",
        "sweep reliability 0.2 0.5",
        "sweep arrival_hours --values 18,72",
        "sweep --arrival-hours=18,72",
        "sweep --vary reliability=0.2:0.8:0.2",
        "sweep --vary reliability=0.2, 0.5",
        "sweep --vary reliability=0.2 0.5",
        "sweep --set reliability=0.2,0.5 --set bad_faith=0.3",
        "sweep reliability --set arrival_hours=18,72",
        "compare plan --change reliability=0.2,0.5",
        "compare plan --vary reliability=0.2,0.5",
        "compare plan ad-hoc --days 30,60",
        "run --set reliability=0.2,0.5 --events",
    ],
)
def test_a_refused_guess_at_varying_a_setting_is_told_the_option(guess, tmp_path):
    done = ceasefire(*guess.split(), cwd=tmp_path)
    assert done.exit_code == 2 and "--vary" in done.stderr.splitlines()[-1]
    assert not any(tmp_path.iterdir())


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    "words",
    [
        "sweep",
        "sweep reliability --runs 1",
        "sweep reliability --vary arrival_hours=18,72 --runs 1",
        "sweep --vary reliability=0.2 --vary reliability=0.5 --baseline russia",
        "sweep --vary framework=plan,ad-hoc --framework plan",
        "run --set reliability",
        "compare plan --set reliability=0.2..0.8 --runs 1",
        "sweep --vary reliability=0.1..0.3,0.5..0.7 --runs 1",
    ],
)
def test_another_mistake_gets_no_such_line(words, tmp_path):
    done = ceasefire(*words.split(), cwd=tmp_path)
    assert done.exit_code == 2 and "several values" not in done.stderr


@pytest.mark.parametrize(
    ("typed", "advised"),
    [
        ("reliability=0.2..0.8", ["reliability=0.2,0.3,0.4,0.5,0.6,0.7,0.8"]),
        ("days=365,730,1,825", ["days=365,730,1825"]),
        ("reliability=0.1..0.3,0.5..0.7", []),
        ("arrival_hours=1,120,240", []),
        ("framework=../own.toml", []),
    ],
)
def test_a_valid_list_that_looks_like_a_slip_gets_a_warning(typed, advised):
    assert [warning.split()[-1] for warning in possible_slips([typed])] == advised


@pytest.mark.usefixtures("unrendered")
@pytest.mark.slow
def test_a_single_range_runs_as_one_uncertain_value_and_says_so(tmp_path):
    words = "sweep --vary reliability=0.2..0.8 --runs 4 --days 5 --workers 1"
    done = ceasefire(*words.split(), cwd=tmp_path)
    assert done.exit_code == 0 and "between 20% and 80%" in done.stdout
    assert "one uncertain value" in done.stderr and "--vary reliability=0.2,0.3," in done.stderr


def test_the_help_begins_with_the_everyday_options():
    everyday, further = printed("sweep", "--help").split("Everyday options:")[1].split("Further options:")
    assert everyday.split()[0] == "--vary" and "--quantity" in everyday
    assert "--cluster" in further and "--cluster" not in everyday and "STUDY" not in further


def test_a_baseline_is_kept_replaced_or_removed():
    study = Study(parameters={"reliability": [0.2, 0.8]}, answer={"baseline": "ukraine-alone"})
    assert study.replace(parameters={"bad_faith": [0, 1]}).baseline == "Ukraine alone"
    assert configured(as_study(study)).quantity == "survival"
    assert configured(as_study(study), baseline="Monitoring only").baseline == "monitoring only"
    assert configured(as_study(study), baseline="none").answer is None
    with pytest.raises(BadInput, match="a target that has a quantity"):
        study.replace(target={"survival": 0.5})


@pytest.mark.slow
def test_the_table_of_points_omits_draws_that_a_setting_replaces():
    key, sample = "response.preagreed_mean_hours", {"method": "assumptions", "size": 2}
    free, fixed = (
        {*points_csv(Study(sample=sample, settings=settings)).splitlines()[0].split(",")}
        for settings in ({}, {key: 12})
    )
    assert free - fixed == {key}


@pytest.mark.slow
@pytest.mark.parametrize("words", ["talks", "talks --package line=zone", "sweep red-lines"])
def test_a_setting_that_the_package_overrides_is_refused(words, tmp_path):
    done = ceasefire(*words.split(), "--set", "entry.term_days=30", cwd=tmp_path)
    assert done.exit_code == 2 and "talks.given_term" in done.stderr
