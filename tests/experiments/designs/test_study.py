"""Test the validation of studies, their error messages, and the designs that they expand into."""

from __future__ import annotations

import hashlib
import json
import re
import tomllib
from dataclasses import dataclass
from types import SimpleNamespace
from typing import Any

import pytest

from environment.errors import BadInput
from environment.support.platforms import shell_split
from experiments.designs.design import build_design, replay, round_bounds
from experiments.designs.study import NESTED, Study, load_study, override, parse_study, shipped_studies
from experiments.designs.toml_text import study_toml
from experiments.settings.scenario import resolve as real_resolve
from experiments.settings.scenario import without_response

PLAIN: dict[str, Any] = {
    "name": "plain",
    "title": "A title",
    "question": "A question?",
    "parameters": {"reliability": [0.0, 0.5, 1.0]},
}


@dataclass(frozen=True)
class Scenario:
    """A fake scenario that is identified by the arguments from which it was resolved."""

    framework: Any
    name: str
    settings: dict[str, Any]

    def canonical(self) -> dict[str, Any]:
        clauses = {key[10:]: value for key, value in self.settings.items() if key.startswith("framework.")}
        attribution = {"observe-only": "parties"}.get(self.framework.name, "commission")
        clauses = {"monitoring.coverage": 1.0, "attribution.by": attribution, **clauses}
        return {"framework": {"name": self.framework.name, **clauses}}

    def digest(self) -> str:
        if self.framework.name == "observe-only":
            clauses = self.canonical()["framework"]
            plain = {key: value for key, value in self.settings.items() if not key.startswith("framework.")}
            return repr((self.name, sorted(plain.items()), sorted(clauses.items())))
        text = json.dumps([self.framework.name, self.name, self.settings], sort_keys=True)
        return hashlib.sha256(text.encode()).hexdigest()


def resolve(framework: str, scenario: str, settings: dict[str, Any], days: float | None) -> Any:
    return Scenario(SimpleNamespace(name=framework), scenario, dict(settings))


def strip(scenario: Any) -> Any:
    """Observe-only with the scenario's own monitoring and attribution."""
    plain = {key: value for key, value in scenario.settings.items() if not key.startswith("framework.")}
    clauses = scenario.canonical()["framework"]
    kept = {f"framework.{key}": clauses[key] for key in ("monitoring.coverage", "attribution.by")}
    return Scenario(SimpleNamespace(name="observe-only"), scenario.name, {**plain, **kept})


def refused(raw: dict[str, Any]) -> BadInput:
    with pytest.raises(BadInput) as caught:
        parse_study(raw, "my.toml")
    assert str(caught.value).startswith("my.toml: ")
    assert "\n" not in str(caught.value)
    return caught.value


@pytest.mark.slow
@pytest.mark.parametrize("name", shipped_studies())
def test_a_built_in_study_round_trips_through_toml(name):
    study = load_study(name)
    assert study.name == name
    assert parse_study(tomllib.loads(study_toml(study)), "again") == study


def test_the_documented_studies_are_built_in():
    promised = {"reliability", "speed", "verification", "cohesion", "us-backing", "frameworks"}
    assert promised <= set(shipped_studies())
    values = load_study("reliability").parameters["reliability"]
    assert {0, 0.22, 0.41, 0.5, 0.745, 1} <= set(values)
    assert all(load_study(name).outcomes[0] == "violence" for name in promised)


def test_text_that_toml_must_escape_survives_the_round_trip():
    awkward = 'quote " backslash \\ newline \n tab \t bell \x07 snow \u2603'
    raw = {
        **PLAIN,
        "title": awkward,
        "settings": {"a.b": [1, 2.5, "x"], "odd key": True, "big": 1e300},
        "figure": {"marks": [{"value": 0.5, "label": awkward}]},
        "seed": 2**64 - 1,
        "days": 10,
    }
    study = parse_study(raw, "x")
    assert parse_study(tomllib.loads(study_toml(study)), "again") == study


def test_points_survive_the_round_trip():
    raw = {**PLAIN, "points": [{"a.b": 1, "c": "x"}, {"a.b": 2, "c": "y"}]}
    del raw["parameters"]
    study = parse_study(raw, "x")
    assert study.varied() == ("a.b", "c")
    assert parse_study(tomllib.loads(study_toml(study)), "again") == study


def test_an_unknown_key_is_named_with_the_nearest():
    fault = refused({**PLAIN, "rnus": 5})
    assert (fault.received, fault.nearest) == ("rnus", "runs")
    fault = refused({**PLAIN, "figure": {"x_lable": "r"}})
    assert (fault.field, fault.nearest) == ("figure.x_lable", "x_label")


@pytest.mark.parametrize(
    ("change", "field"),
    [
        ({"runs": -5}, "runs"),
        ({"runs": 0}, "runs"),
        ({"runs": "many"}, "runs"),
        ({"runs": 2.5}, "runs"),
        ({"runs": True}, "runs"),
        ({"precision": 0.0}, "precision"),
        ({"precision": float("nan")}, "precision"),
        ({"seed": -1}, "seed"),
        ({"seed": 2**64}, "seed"),
        ({"days": 0}, "days"),
        ({"days": float("inf")}, "days"),
        ({"name": "../up"}, "name"),
        ({"arms": ["reviews"]}, "arms"),
        ({"arms": ["full", "full"]}, "arms"),
        ({"arms": ["ful"]}, "arms.0"),
        ({"outcomes": []}, "outcomes"),
        ({"outcomes": ["violence", "violence"]}, "outcomes"),
        ({"parameters": {"reliability": []}}, "parameters.reliability"),
        ({"parameters": {"reliability": [0.1, float("nan")]}}, "parameters.reliability.1"),
        ({"parameters": {"reliability": [0.1, [1]]}}, "parameters.reliability.1"),
        ({"parameters": {"reliability": [0.1, 0.1]}}, "reliability"),
        ({"parameters": {}}, "parameters"),
        ({"parameters": {"a": list(range(1000)), "b": list(range(1000))}}, "parameters"),
        ({"points": [{"a": 1}]}, "parameters"),
        ({"settings": {"reliability": 0.5}}, "settings.reliability"),
        ({"framework": "multi-tier", "frameworks": ["none"]}, "frameworks"),
        ({"settings": 3}, "settings"),
        ({"points": [3]}, "points.0"),
    ],
)
def test_a_bad_value_is_refused_with_its_field(change, field):
    assert refused({**PLAIN, **change}).field == field


def test_points_with_different_keys_are_refused():
    raw = {**PLAIN, "points": [{"a": 1}, {"b": 1}]}
    del raw["parameters"]
    assert refused(raw).field == "points.1"


def test_a_missing_field_is_named():
    assert refused({**PLAIN, "figure": {"marks": [{"value": 0.5}]}}).field == "figure.marks.0.label"


def test_one_message_counts_the_other_faults():
    assert "(and 2 more)" in str(refused({**PLAIN, "runs": -1, "seed": -1, "title": 3}))


def test_an_unknown_study_is_refused_with_the_nearest():
    with pytest.raises(BadInput) as caught:
        load_study("reliabilty")
    assert caught.value.nearest == "reliability"


def test_a_file_that_is_missing_or_no_study_is_refused(tmp_path):
    path = tmp_path / "bad.toml"
    for missing in (path, tmp_path):
        with pytest.raises(BadInput):
            load_study(missing)
    for data in (
        b"name = ",
        b"\xff\xfe",
        b"a = 1\na = 2",
    ):
        path.write_bytes(data)
        with pytest.raises(BadInput, match=r"bad\.toml"):
            load_study(path)


def test_changes_on_the_command_line_are_checked_and_settings_are_added():
    study = parse_study({**PLAIN, "settings": {"a": 1, "b": 2}}, "x")
    changed = override(study, "command line", runs=7, seed=None, settings={"b": 3})
    assert (changed.runs, changed.seed, changed.settings) == (7, None, {"a": 1, "b": 3})
    with pytest.raises(BadInput) as caught:
        override(study, "command line", runs=-7)
    assert "command line: runs: got -7" in str(caught.value)


def test_dotted_keys_may_be_written_without_quotes():
    nested = {"reliability": {"tier_2": [0.1, 0.2]}}
    study = parse_study({**PLAIN, "parameters": nested}, "x")
    assert study.parameters == {"reliability.tier_2": (0.1, 0.2)}


def design_of(**changes: Any) -> Any:
    raw = {**PLAIN, "runs": 120, "arms": NESTED, **changes}
    return build_design(parse_study(raw, "x"), resolve, strip)


def test_points_share_a_baseline_that_their_parameter_does_not_affect():
    design = design_of()
    arms = [group.arm for group in design.groups]
    assert arms == ["observe-only"] + ["opportunities", "reviews", "full"] * 3
    assert {point.baseline for point in design.points} == {0}
    assert design.groups[0].framework == "observe-only"
    assert design.size() == 10 * 120


def test_nested_arms_are_run_on_request():
    plain = build_design(parse_study(PLAIN, "x"), resolve, strip)
    assert [group.arm for group in plain.groups] == ["observe-only", "full", "full", "full"]


def test_a_number_of_runs_replaces_the_precision_of_a_study():
    study = parse_study({**PLAIN, "runs": 1000, "precision": 0.15}, "x")
    assert override(study, "x", runs=30).precision is None
    assert override(study, "x", runs=30, precision=0.2).precision == 0.2
    assert override(study, "x", seed=4).precision == 0.15


def test_points_have_separate_baselines_if_their_parameter_affects_them():
    grid = {
        "verification.delay_hours": [6, 24],
        "reliability": [0.2, 0.5],
        "framework.monitoring.coverage": [0.5, 0.9],
    }
    design = design_of(parameters=grid)
    controls = [group for group in design.groups if group.arm == "observe-only"]
    assert [group.values for group in controls] == [
        {"verification.delay_hours": hours, "framework.monitoring.coverage": share}
        for hours in (6, 24)
        for share in (0.5, 0.9)
    ]
    assert controls[0].settings == {**controls[0].values, "framework.attribution.by": "commission"}
    assert [point.baseline for point in design.points] == [0, 1, 0, 1, 2, 3, 2, 3]
    assert all("reliability" not in group.values for group in controls)


def test_a_key_of_the_frameworks_tiers_does_not_reach_observe_only():
    design = design_of(parameters={"framework.tier_2.deadline_hours": [24, 48]})
    assert [point.baseline for point in design.points] == [0, 0]
    assert design.groups[0].values == {}


def test_monitoring_is_the_same_in_both_arms_unless_the_study_says_otherwise():
    same, shipped = design_of(), design_of(comparison="observe-only")
    assert same.groups[0].settings == {"framework.attribution.by": "commission"}
    assert shipped.groups[0].settings == {}
    assert refused({**PLAIN, "comparison": "observe-onyl"}).nearest == "observe-only"


def test_framework_settings_match_whole_key_components_only():
    design = design_of(parameters={"reliability_of_sensors": [1, 2]})
    assert [point.baseline for point in design.points] == [0, 1]


def test_frameworks_side_by_side_share_one_observe_only():
    raw = {"frameworks": ["none", "multi-tier"], "parameters": {}}
    design = design_of(**raw)
    assert [g.framework for g in design.groups] == ["observe-only"] + ["none"] * 3 + ["multi-tier"] * 3
    assert [point.values for point in design.points] == [{"framework": "none"}, {"framework": "multi-tier"}]


def test_shards_follow_from_the_design_and_cover_every_run_once():
    shards = list(design_of(runs=4500).shards())
    names = [shard.name for shard in shards]
    assert names == sorted(names) and len(set(names)) == len(names)
    runs = [(s.group.index, r) for s in shards for r in range(s.first, s.first + s.count)]
    assert runs == [(group, replication) for group in range(10) for replication in range(4500)]
    assert [shard.count for shard in shards[:3]] == [2000, 2000, 500]


def test_rounds_of_a_sweep_that_stops_by_precision_grow_and_give_every_group_as_many_runs():
    rounds = [list(shards) for shards in design_of(runs=9000, precision=0.1).rounds()]
    ends = [max(s.first + s.count for s in shards) for shards in rounds]
    assert ends == [200, 300, 400, 600, 800, 1200, 1600, 2400, 3200, 4800, 6400, 9000]
    last = rounds[-1]  # 2600 runs a group are two shards each: the first of every group before any second
    assert [s.group.index for s in last] == [*range(10), *range(10)]
    assert [s.first for s in last] == [6400] * 10 + [8400] * 10
    runs = sorted(
        (s.group.index, r) for part in rounds for s in part for r in range(s.first, s.first + s.count)
    )
    assert runs == [(group, replication) for group in range(10) for replication in range(9000)]


def test_rounds_do_not_depend_on_the_number_of_runs():
    few, many = (
        list(round_bounds(parse_study({**PLAIN, "runs": n, "precision": 0.1}, "x"))) for n in (700, 5000)
    )
    assert few == [(0, 200), (200, 300), (300, 400), (400, 600), (600, 700)]
    assert few[:-1] == many[: len(few) - 1]


def test_the_replay_command_names_everything_that_decides_a_run():
    study: Study = parse_study(
        {**PLAIN, "arms": NESTED, "settings": {"rules.russia": "a b", "x": True}, "days": 30}, "x"
    )
    group = build_design(study, resolve).groups[2]
    words = shell_split(replay(study, group, 9))
    given = ["--set", "rules.russia=a b", "--set", "x=true", "--set", "reliability=0.0"]
    scenario = ["--framework", "multi-tier", "--scenario", "baseline", "--days", "30"]
    arm = ["--set", "ladder.arm=reviews", "--seed", "9"]
    assert words == ["ceasefire", "run", *scenario, *given, *arm]


NAMED = {
    "name": "named", "title": "Named", "question": "Does it stand?", "runs": 3, "arms": ["full"],
    "parameters": {"reliability": [0.2, 0.9]},
    "named": {
        "assumption": {
            "as it is": {},
            "rational": {"rules.russia": "rational", "war": {"intensity": 3.0}},
            "without the US": {"framework": "multi-tier-europe"},
        }
    },
}  # fmt: skip


def test_a_named_value_stands_for_its_settings_and_its_framework():
    study = parse_study(NAMED, "test")
    assert study.varied() == ("reliability", "assumption") and len(study.rows()) == 6
    design = build_design(study, real_resolve, without_response)
    full = [group for group in design.groups if group.arm == "full"]
    assert [g.framework for g in full] == ["multi-tier", "multi-tier", "multi-tier-europe"] * 2
    assert full[1].scenario.values["rules.russia"] == "rational"
    assert full[1].scenario.values["war.intensity"] == 3.0
    assert full[0].scenario.digest() == real_resolve("multi-tier", settings={"reliability": 0.2}).digest()
    assert full[1].values["assumption"] == "rational"
    assert "--set war.intensity=3.0" in replay(study, full[1], 1) and "assumption" not in replay(
        study, full[1], 1
    )
    assert parse_study(tomllib.loads(study_toml(study)), "again") == study


@pytest.mark.parametrize(
    ("change", "said"),
    [
        ({"parameters": {"assumption": ["rationl"]}}, "rational"),
        ({"settings": {"war.intensity": 1.0}}, "war.intensity"),
        ({"named": {"Not a name": {"a": {}}}}, "named"),
        ({"named": {"assumption": {"a": {"reliability": [float("nan")]}}}}, "named.assumption"),
        ({"named": {"assumption": 3}}, "named.assumption"),
    ],
)
def test_named_values_that_do_not_fit_are_refused(change, said):
    with pytest.raises(BadInput, match=re.escape(said)):
        parse_study({**NAMED, **change}, "test")


@pytest.mark.parametrize(
    ("change", "said"),
    [
        ({"named": {"status": {"a": {}}}}, "status"),
        ({"named": {"violence": {"a": {}}}, "outcomes": ["violence"]}, "violence"),
        ({"named": {"case": {}}}, "named.case"),
        ({"named": {"case": {"": {}}}}, "named.case"),
        ({"named": {"case": {"a\nb, outcome=war": {}}}}, "named.case"),
        ({"parameters": {}, "points": [{"assumption": "nothing like it"}]}, "nothing like it"),
        (
            {
                "parameters": {}, "outcomes": ["days_survived"],
                "sample": {"method": "latin-hypercube", "size": 4, "keys": {"war.intensity": [1.0, 2.0]}},
            },
            "war.intensity",
        ),
        (
            {
                "named": {"case": {"a": {}}},
                "sample": {
                    "method": "latin-hypercube", "size": 4,
                    "keys": {"cohesion.will": [1.0, 2.0], "reliability.tier_2": [0.2, 0.3], "reliability": [0.4, 0.5]},
                },
                "parameters": {},
            },
            "reliability",
        ),
        (
            {
                "named": {"case": {"a": {}}}, "parameters": {},
                "sample": {"method": "latin-hypercube", "size": 4, "keys": {"verification.success": [[1], 2]}},
            },
            "verification.success",
        ),
    ],
)  # fmt: skip
def test_named_values_and_samples_that_contradict_each_other_are_refused(change, said):
    with pytest.raises(BadInput, match=re.escape(said)):
        parse_study({**NAMED, **change}, "test")


@pytest.mark.parametrize("case", [{"a\nb": {}}, {"a": {"a\nb": 1}}])
def test_a_line_break_in_a_key_is_refused_in_one_line(case):
    with pytest.raises(BadInput, match=r"named\.case.*'a\\nb'") as refused:
        parse_study({**NAMED, "named": {"case": case}}, "test")
    assert len(str(refused.value).splitlines()) == 1


def test_the_replay_has_every_digit_of_the_days():
    study = parse_study({**NAMED, "days": 30.123456789}, "test")
    group = build_design(study, real_resolve, without_response).groups[0]
    assert "--days 30.123456789 " in replay(study, group, 1)


TOGETHER = {
    "together": {
        "partners": {"reliability.coalition": ["0.15", 0.22, 0.3], "reliability": {"usa": [0.2, 0.3, 0.45]}}
    }
}


def test_parameters_move_in_step_and_can_be_crossed_with_others():
    study = parse_study(TOGETHER | {"parameters": {"verification.delay_hours": [6, 24]}}, "test")
    assert study.varied() == ("verification.delay_hours", "partners") and study.size() == 6
    settings = [study.settings_at(row)[1] for row in study.rows()]
    pairs = {(each["reliability.coalition"], each["reliability.usa"]) for each in settings}
    assert pairs == {(0.15, 0.2), (0.22, 0.3), (0.3, 0.45)}
    assert parse_study(tomllib.loads(study_toml(study)), "again") == study
    some = parse_study(TOGETHER | {"parameters": {"partners": [0.22]}}, "test")
    assert [
        point.scenario.values["reliability.usa"] for point in build_design(some, real_resolve).points
    ] == [0.3]


@pytest.mark.parametrize(
    ("change", "said"),
    [
        ({"reliability.usa": [0.2]}, "together.partners.reliability.usa: got '1 values'; allowed: 2 values"),
        ({"reliability.coalition": [0.1, 0.1]}, "together.partners.reliability.coalition"),
        ({"reliability.usa": [0.2, 7.0]}, "together.partners.reliability.usa: got 7"),
        ({"war.intensity": [1, 2]}, "together.partners: got 'war.intensity'"),
    ],
)
def test_parameters_that_cannot_move_in_step_are_refused(change, said):
    lists = {"reliability.coalition": [0.1, 0.2], "reliability.usa": [0.2, 0.3]} | change
    raw = {"together": {"partners": lists}, "settings": {"war.intensity": 1.0}}
    with pytest.raises(BadInput, match=re.escape(said)):
        build_design(parse_study(raw, "test"), real_resolve)
