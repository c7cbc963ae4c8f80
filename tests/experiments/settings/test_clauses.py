"""Every setting can be swept, and the clauses that depend on it follow."""

import re

import pytest

from analysis.answers.without_effect import as_simulated, study_notes, unused_change, unused_factors
from ceasefire import BadInput, Study
from environment.frameworks import framework as frameworks
from experiments.settings.scenario import explain, resolve
from experiments.settings.table import all_settings
from experiments.sweep import compare_study, design_of

REMEDY = re.compile(r"([\w.]+)=([\w.-]+)")


def values_of(row):
    """Return all choices of a setting, or else the ends of its range."""
    if row.kind is tuple:
        return [row.choices[0], ",".join(row.choices)] if row.choices else []
    if row.choices or row.kind is str:
        return [*row.choices]
    leaf = frameworks.schema().get(row.key.removeprefix("framework."))
    least, most, _ = row.bounds or (row.spec.min, row.spec.max, True)
    return [row.kind(least + 0.01 if leaf and leaf.above else least), row.kind(most)]


SWEPT = {row.key: values_of(row) for row in all_settings() if len(values_of(row)) > 1}
del SWEPT["model_version"]  # a results folder holds one version, and the message says so
CLAUSES = [key for key in SWEPT if key.startswith("framework.")]


def check_sweep(key, framework="plan"):
    """Build the design of a sweep with its baselines. If it is refused, do as the message says."""
    values = SWEPT[key]
    try:
        design = design_of(Study(framework=framework, parameters={key: values}))
    except BadInput as fault:
        remedy = dict(REMEDY.findall(fault.allowed))
        assert remedy, str(fault)
        if key in remedy:
            values = [remedy.pop(key) if value == fault.received else value for value in values]
        design = design_of(Study(framework=framework, parameters={key: values}, settings=remedy))
    distinct = {point.recipe.digest for point in design.points}
    assert len(distinct) == len(values) or key in unused_factors(design.study), key


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    "key",
    [
        "framework.tier_2.decision",
        "framework.tier_1.opens_hours",
        "framework.binds",
        "schedule.later.reliability",
    ],
)
def test_a_setting_that_depends_on_others_can_be_swept(key):
    check_sweep(key)


@pytest.mark.slow_cases(8)
@pytest.mark.slow
@pytest.mark.parametrize("family", sorted({key.split(".")[0] for key in SWEPT}))
def test_every_setting_can_be_swept_or_has_a_remedy_that_works(family):
    for key in SWEPT:
        if key.split(".")[0] == family:
            check_sweep(key)


@pytest.mark.long
@pytest.mark.parametrize("framework", frameworks.shipped())
def test_every_clause_of_every_framework_can_be_swept(framework):
    for key in CLAUSES:
        check_sweep(key, framework)


@pytest.mark.parametrize(
    ("given", "followed"),
    [
        ({"tier_3.deadline_hours": 100}, {}),
        ({"tier_3.deadline_hours": 72}, {"tier_3.expected_hours": 72}),
        ({"tier_2.deadline_hours": 168}, {"tier_3.deadline_hours": 168}),
        ({"tier_2.opens_hours": 60}, {"tier_2.expected_hours": 60}),
        ({"tier_2.decision": "quorum"}, {"tier_2.quorum": 0.5}),
        ({"tier_3.quorum": 0.8}, {"tier_3.decision": "quorum"}),
        ({"tier_3.called": ["EST", "FRA"]}, {"tier_3.lead": "FRA"}),
        ({"entry.condition": "quiet-days"}, {"entry.days": 30}),
    ],
)
def test_only_the_clauses_that_must_move_follow(given, followed):
    scenario = resolve(settings={f"framework.{key}": value for key, value in given.items()})
    assert {each.key.removeprefix("framework."): each.value for each in scenario.adjustments} == followed
    assert scenario.digest() == resolve(frameworks.load("plan", given | followed)).digest()


def test_a_quorum_applies_only_where_a_tier_decides_by_quorum():
    study = Study(
        parameters={"framework.tier_2.decision": ["each", "quorum"]},
        settings={"framework.tier_2.quorum": 0.7},
    )
    each, by_quorum = (scenario.framework.tier_2 for scenario in design_of(study).scenarios)
    assert each.quorum is None and by_quorum.quorum.value == 0.7
    assert len(study_notes(study)) == 1 and as_simulated(study).settings == study.settings


def test_a_real_conflict_is_refused_with_a_remedy_that_works():
    grid = {"framework.tier_3.deadline_hours": [72, 120]}
    with pytest.raises(BadInput) as refusal:
        design_of(Study(parameters=grid, settings={"framework.tier_3.expected_hours": 100}))
    remedy = dict(REMEDY.findall(refusal.value.allowed))
    scenarios = design_of(Study(parameters=grid, settings=remedy)).scenarios
    assert [each.framework.tier_3.expected_hours.value for each in scenarios] == [72, 72]


def test_a_clause_that_is_dropped_is_still_checked():
    with pytest.raises(BadInput, match="from 0 to 1"):
        resolve(settings={"framework.tier_4.quorum": 50})


OVERRIDDEN = [
    ("reliability", [0.1, 0.9], {"reliability.coalition": 0.5, "reliability.usa": 0.5}),
    ("reliability", [0.1, 0.9], {"reliability.tier_2": 0.5, "reliability.tier_3": 0.5}),
    ("reliability.usa", [0.1, 0.9], {"state.USA.reliability": 0.5}),
    ("reliability.usa", [0.1, 0.9], {"reliability.tier_3": 0.5}),
    ("reliability.usa", [0.1, 0.9], {"state.USA.takes_part": 0}),
    ("reliability.ukraine", [0.1, 0.9], {"reliability.tier_1": 0.5}),
    ("incentive", ["low", "high"], {}),
    ("us.initial_stance", ["conditional", "committed"], {"state.USA.takes_part": 0}),
    ("framework.tier_2.quorum", [0.1, 0.9], {"framework.tier_2.decision": "each"}),
    ("framework.breach.repeated_days", [1, 90], {}),
]
EAGER = {"ladder.expanded_attack.loss": 2.0}


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("key", "values", "settings"), OVERRIDDEN)
def test_a_factor_that_is_called_unused_changes_no_run(key, values, settings):
    from experiments import compiled

    study = Study(parameters={key: values, "bad_faith": [0, 1]}, settings=settings | EAGER)
    assert [*unused_factors(study)] == [key]
    scenarios = [resolve(settings={**study.settings, key: value}, days=90) for value in values]
    for replication in range(4):
        low, high = (compiled.run(scenario, 1, replication)[1] for scenario in scenarios)
        assert repr(low) == repr(high)


def test_a_factor_that_is_partly_overridden_is_used():
    assert not unused_factors(
        Study(parameters={"reliability": [0.1, 0.9]}, settings={"reliability.usa": 0.5})
    )


def test_an_overridden_setting_is_not_listed_as_assumed():
    narrow = {"reliability.coalition": 0.9, "reliability.usa": 0.9}
    study = compare_study(["plan"], {"reliability": 0.1, **narrow})
    [overridden] = study_notes(study)
    assert as_simulated(study).settings == narrow and "overridden" in overridden


def test_a_change_is_unused_only_if_it_also_replaces_nothing():
    late = {"state.USA.withdrawal_day": 500}
    assert unused_change(compare_study(["plan"]), late)
    assert not unused_change(compare_study(["plan"], {"state.USA.withdrawal_day": 50}), late)


@pytest.mark.slow
@pytest.mark.slow_cases(0)
@pytest.mark.parametrize("step", [40, pytest.param(5, marks=pytest.mark.slow)])
def test_a_suggested_key_works_as_typed(step):
    keys = [row.key for row in all_settings() if row.bounds and not re.search(r"state\.|tier_4", row.key)]
    clauses = [key for key in keys if key.startswith("framework.")]
    mistakes = ["framework.monitoring.coverage", "monitoring.coverage_multiplier"]
    for mistake in [*mistakes, *(f"{key}x" for key in [*keys[:: 3 * step], *clauses[::step]])]:
        with pytest.raises(BadInput) as in_settings:
            resolve("plan", settings={mistake: 1})
        with pytest.raises(BadInput) as in_sweep:
            design_of(Study(parameters={mistake: [1, 2]}))
        assert in_settings.value.nearest in keys and in_sweep.value.nearest in keys, mistake


def test_a_group_is_explained_with_its_clauses():
    group = {
        row.key for row in all_settings() if row.key.startswith(("monitoring.", "framework.monitoring."))
    }
    assert group <= {*explain("monitoring").split()}
