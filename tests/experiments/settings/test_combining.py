"""Every kind of name, and every pair of overlapping names, gives the same scenario on every route."""

import json
import re
import tarfile
from itertools import product
from pathlib import Path

import pytest

import ceasefire
from ceasefire.api.changes import changed_study
from ceasefire.api.inputs import merged_settings
from ceasefire.api.running import Sweep
from ceasefire.api.sweeps import comparison
from ceasefire.commands.options import parse_settings
from ceasefire.commands.sweep import compare_command, sweep_command
from ceasefire.documents.briefing.cases import study_of
from ceasefire.game.setup import make_setup
from ceasefire.page.request import CeasefireRequest
from environment.data import tables
from environment.errors import BadInput
from experiments.compose import setup
from experiments.settings.combining import changes_between, merged
from experiments.settings.scenario import resolve
from experiments.settings.table import SETS, all_settings, key_of, parameters_of
from experiments.sweep import design_of, scenario_at

LOSS, GAIN = "ladder.expanded_attack.loss", "ladder.expanded_attack.gain"
EXTRA, MINIMUM = "response.preagreed_mean_hours", "response.preagreed_minimum_hours"
TIERS = [f"reliability.tier_{number}" for number in (1, 2, 3, 4)]
PARTNERS = ["reliability.coalition", "reliability.usa"]
VALUES = {
    "reliability": (0.1, 0.2),
    **dict.fromkeys((*PARTNERS, *TIERS), (0.8, 0.9)),
    "incentive": ("low", "high"),
    "violator": ("strongly", "marginally"),
    LOSS: (4.0, 5.0),
    GAIN: (0.9, 1.1),
    "arrival_hours": (4.0, 40.0),
    EXTRA: (20.0, 30.0),
    MINIMUM: (1.0, 2.0),
    **dict.fromkeys(("bad_faith", "truce.unmeant"), (0.1, 0.3)),
    **dict.fromkeys(("believed_reliability", "beliefs.reliability"), (0.2, 0.6)),
    "guarantee_years": (5.0, 15.0),
    "entry.term_days": (400.0, 800.0),
    **dict.fromkeys(("signature_day", "entry.signature_day"), (10.0, 20.0)),
    **dict.fromkeys(("days", "scenario.days"), (30.0, 60.0)),
    **dict.fromkeys(("russia", "rules.russia"), ("prospect", "cautious")),
    **dict.fromkeys(("state.UK.strength", "state.GBR.strength"), (7, 9)),
    "coalition_members": ("UK,France", "UK"),
    "state.DEU.takes_part": (0, 1),
    "schedule.vote.day": (5, 9),
    "verification.success": (0.3, 0.4),
    "framework.tier_3.deadline_hours": (72.0, 80.0),
    "framework.deployment.on_line": (True, False),
    "model_version": (9, 10),
}
"""Two values for a name of each kind, and for all the names that overlap with it."""
LOSSES = {"low": 6.2, "marginally": 3.38, "high": 2.4, "strongly": 2.4}
ALIASES = {
    "bad_faith": "truce.unmeant",
    "believed_reliability": "beliefs.reliability",
    "days": "scenario.days",
    "russia": "rules.russia",
    "state.UK.strength": "state.GBR.strength",
}


def meaning(name, value):
    """Return the parameters behind a setting, without using the table that is tested."""
    if name == "reliability":
        return dict.fromkeys(PARTNERS, value) | dict.fromkeys(TIERS, -1.0)
    if name in ("incentive", "violator"):
        return {LOSS: LOSSES[value], GAIN: 1.0}
    if name == "arrival_hours":
        return {MINIMUM: min(value, 6.0), EXTRA: max(value - 6.0, 0.0)}
    if name == "signature_day":
        return {"entry.signature_day": value, "framework.entry.condition": "signature"}
    if name == "guarantee_years":
        return {"entry.term_days": {5: 1826.0, 15: 5479.0}[value]}
    if name == "coalition_members":
        members = map(tables.state_code, value.split(","))
        absent = {state.iso3 for state in tables.states() if state.group == "coalition"}.difference(members)
        return {f"state.{code}.takes_part": 0 for code in absent}
    return {ALIASES.get(name, name): value}


def is_quick(*names):
    return names in (("reliability",), ("reliability.usa", "reliability"))


def cases(rows):
    return [pytest.param(*row, marks=() if is_quick(*row) else pytest.mark.slow) for row in rows]


PAIRS = [
    (first, second)
    for first, second in product(VALUES, repeat=2)
    if meaning(first, VALUES[first][0]).keys() & meaning(second, VALUES[second][0]).keys()
]


class Planned(Exception):
    """Carries the study that was about to be simulated."""


@pytest.fixture(autouse=True)
def without_simulation(tmp_path, monkeypatch):
    def stop(self, study, *arguments, **keywords):
        raise Planned(study)

    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(Sweep, "__init__", stop)


def planned(function, *arguments, **keywords):
    with pytest.raises(Planned) as stopped:
        function(*arguments, **keywords)
    return scenario_at(stopped.value.args[0], 0)


def written(name, head, settings):
    lines = [f'"{key}" = {json.dumps(value)}' for key, value in settings.items()]
    Path(name).write_text("\n".join([head, *lines]), "utf-8")
    return name


def scenario_file(settings):
    return written("mine.toml", "[set]", settings)


def study_file(settings, scenario="baseline"):
    return written("study.toml", f'frameworks = ["plan"]\nscenario = "{scenario}"\n[settings]', settings)


def typed(settings):
    return parse_settings(tuple(f"{key}={value}" for key, value in settings.items()))


def changed(study, changes):
    return scenario_at(changed_study(study, changes, False)[0], 0)


def swept(scenario, **design):
    return planned(ceasefire.sweep, design, scenario=scenario)


def lists(settings):
    return {key: [value] for key, value in settings.items()}


AFTER_A_SCENARIO = {
    "keywords": lambda scenario, own: planned(ceasefire.compare, scenario=scenario, **own),
    "settings": lambda scenario, own: planned(ceasefire.compare, scenario=scenario, settings=own),
    "other functions": lambda scenario, own: resolve("plan", scenario, merged_settings({}, own, scenario)),
    "--set": lambda scenario, own: planned(compare_command, ["plan"], scenario, settings=typed(own)),
    "study file": lambda scenario, own: planned(ceasefire.sweep, study_file(own, scenario)),
    "changes": lambda scenario, own: changed(comparison((), {}, scenario), own),
    "grid": lambda scenario, own: swept(scenario, parameters=lists(own)),
    "points": lambda scenario, own: swept(scenario, points=[own]),
    "package": lambda scenario, own: swept(scenario, named={"case": {"only": own}}),
    "in step": lambda scenario, own: swept(scenario, together={"case": lists(own)}),
    "game": lambda scenario, own: make_setup("usa", "plan", scenario, **own).scenario,
    "Mesa": lambda scenario, own: setup("plan", scenario, dict(own)).scenario,
}
ONE_SOURCE = {
    **{name: lambda own, route=route: route("baseline", own) for name, route in AFTER_A_SCENARIO.items()},
    "scenario file": lambda own: planned(ceasefire.compare, scenario=scenario_file(own)),
    "web app": lambda own: CeasefireRequest.parse({"settings": own}).undrawn,
}
TWO_SOURCES = {
    **{
        f"scenario file, {name}": lambda first, second, route=route: route(scenario_file(first), second)
        for name, route in AFTER_A_SCENARIO.items()
    },
    "study, keywords": lambda first, second: planned(ceasefire.sweep, study_file(first), **second),
    "study, --set": lambda first, second: planned(sweep_command, study_file(first), settings=typed(second)),
    "settings, changes": lambda first, second: changed(comparison((), first), second),
    "settings, case of a briefing": lambda first, second: scenario_at(
        study_of("", "Briefing", "multi-tier", {"only": second}, first, 4, 1), 0
    ),
}


def assert_all_give(routes, parameters, *sources):
    expected = resolve(settings=parameters).digest()
    assert [name for name, route in routes.items() if route(*sources).digest() != expected] == []


def test_the_cases_cover_every_shorthand_and_all_that_it_sets():
    keys = {*SETS}.union(*map(parameters_of, SETS))
    assert {
        re.sub(r"^state\.\w+", "state.DEU", key) for key in keys
    } <= VALUES.keys()  # one state stands for all


def test_the_table_leads_every_name_to_one_row():
    rows = {row.key: row for row in all_settings()}
    assert len(rows) == len(all_settings())
    assert [rows[key_of(name)].key for name in ("incentive", "days", "state.DE.strength")] == [
        "violator", "scenario.days", "state.DEU.strength"
    ]  # fmt: skip
    assert key_of("usa") in rows
    assert parameters_of("arrival_hours") == {EXTRA, MINIMUM}
    assert all(0 < len(row.label) <= 60 for row in rows.values())


@pytest.mark.slow_cases(12)
@pytest.mark.parametrize("name", cases((name,) for name in VALUES))
def test_a_name_means_the_same_on_every_route(name):
    assert_all_give(ONE_SOURCE, meaning(name, VALUES[name][0]), {name: VALUES[name][0]})


@pytest.mark.slow_cases(17)
@pytest.mark.parametrize(("first", "second"), cases(PAIRS))
def test_the_later_source_wins_on_every_route(first, second):
    earlier, later = {first: VALUES[first][0]}, {second: VALUES[second][1]}
    expected = meaning(first, earlier[first]) | meaning(second, later[second])
    if second == "entry.signature_day":  # it replaces signature_day as a whole
        expected = later
    assert_all_give(TWO_SOURCES, expected, earlier, later)
    assert changes_between(earlier, merged(earlier, later)) == later


@pytest.mark.parametrize(("first", "second"), cases(pair for pair in PAIRS if pair[0] != pair[1]))
def test_within_a_source_the_narrower_name_wins_or_the_conflict_is_refused(first, second):
    both = {first: VALUES[first][0], second: VALUES[second][1]}
    if (first, second) == ("violator", "incentive"):
        both[second] = "low"
    narrow, broad = sorted((meaning(*each) for each in both.items()), key=len)
    routes = ONE_SOURCE | {
        "beside a sweep": lambda own: planned(ceasefire.sweep, {first: [own[first]]}, **{second: own[second]})
    }
    indivisible = {"arrival_hours", "coalition_members", "signature_day"}
    if len(narrow) < len(broad) and both.keys().isdisjoint(indivisible):
        assert_all_give(routes, broad | narrow, both)
        return
    for route in routes.values():
        with pytest.raises(BadInput):
            route(both)


def test_a_calibrated_incentive_replaces_an_earlier_one():
    assert_all_give(TWO_SOURCES, {}, {"incentive": "high"}, {"incentive": "calibrated"})


def test_the_swept_key_cannot_be_set():
    with pytest.raises(BadInput, match="it varies reliability"):
        ceasefire.sweep({"reliability": [0.2, 0.8]}, reliability=0.5)


def test_the_web_app_accepts_no_file_under_a_partys_short_name():
    with pytest.raises(BadInput):
        CeasefireRequest.parse({"settings": {"russia": "mine.py:Mine"}})


@pytest.mark.slow_cases(4)
@pytest.mark.slow
@pytest.mark.parametrize("frameworks", [("plan",), ("plan", "article-5")])
@pytest.mark.parametrize(
    ("clause", "value", "later"),
    [
        ("tier_2.lowest_level", 4, 3),
        ("tier_1.deadline_hours", 12.0, 24.0),
        ("tier_1.quorum", 0.4, 0.6),
        ("monitoring.coverage_multiplier", 0.5, 1.0),
        ("deployment.on_line", True, False),
    ],
)
def test_a_clause_in_a_scenario_file_gives_the_baselines_of_the_setting(frameworks, clause, value, later):
    def digests(settings, scenario="baseline"):
        return [group.recipe.digest for group in design_of(comparison(frameworks, settings, scenario)).groups]

    key = f"framework.{clause}"
    file = scenario_file({key: value})
    assert digests({}, file) == digests({key: value})
    assert digests({key: later}, file) == digests({key: later})


def test_a_stored_what_if_is_repeated_with_the_setting_that_it_kept():
    after = {"reliability.tier_2": 0.9, "reliability": 0.1}
    assert changes_between({"reliability.tier_2": 0.9}, after) == after


def test_numbers_may_be_quoted_in_every_table_of_a_study():
    def studies(number):
        marks = [{"value": number(0.4), "label": "usual"}]
        sample = {"method": "morris", "size": number(4), "keys": {"reliability": [number(0.2), number(0.8)]}}
        grid = {"reliability": [0.2, 0.8]}
        return (
            ceasefire.Study(parameters=grid, target={"contribution": number(0.1)}, figure={"marks": marks}),
            ceasefire.Study(sample=sample),
        )

    assert studies(str) == studies(lambda number: number)


@pytest.mark.slow
def test_a_folder_of_an_earlier_release_is_replayed_under_its_own_version(monkeypatch):
    folder = Path("semantics-10").absolute()
    with tarfile.open(Path(__file__).parents[2] / "released/results/semantics-10.tar.xz") as archive:
        archive.extractall(filter="data")
    monkeypatch.undo()
    assert "model_version=10" in ceasefire.Results(folder).typical("failure", point=0).command
    with pytest.raises(BadInput, match=r"model_version: got 11; allowed: 10, as in"):
        ceasefire.sweep(folder / "study.toml", out=folder, resume=True, workers=1, model_version=11)
    study = ceasefire.Study.load(folder / "study.toml")
    stored = json.loads((folder / "provenance.json").read_bytes())["scenarios"]
    assert [group.recipe.digest for group in design_of(study).groups] == [each["digest"] for each in stored]


@pytest.mark.slow
def test_a_setting_of_an_own_class_follows_the_rule():
    source = "from agents.russia import Russia\n\nclass Patient(Russia):\n    patience = 1.0\n"
    Path("patient.py").write_text(source, "utf-8")
    earlier, later = {"russia": "patient.py:Patient", "russia.patience": 2.0}, {"russia.patience": 3.0}
    routes = {name: route for name, route in TWO_SOURCES.items() if not name.endswith("game")}
    assert {float(route(earlier, later).values["russia.patience"]) for route in routes.values()} == {3.0}
    with pytest.raises(BadInput, match="built-in"):
        make_setup("usa", scenario={"name": "mine", "set": earlier})
