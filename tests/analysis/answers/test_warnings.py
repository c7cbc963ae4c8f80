"""Every route warns of the scenarios in which the model misleads, and of no others."""

import html
import json

import pytest
from matplotlib.text import Text

import ceasefire
from analysis.answers.caveats import study_warnings
from analysis.wording.limits import (
    COALITION_AS_MEASURE,
    EARLY_EXPIRY,
    FEW_STATES,
    FORCE_ON_LINE,
    POSTPONED_WAR,
    SHARED_STRENGTH,
    SMALL_COALITION,
    scenario_warnings,
)
from analysis.wording.notes import Note
from ceasefire.api.sweeps import comparison
from ceasefire.page.ask import more
from ceasefire.page.request import CeasefireRequest, playback
from environment.frameworks import framework as frameworks
from environment.parameters import DATA
from experiments.settings.scenario import resolve, resolve_with_ranges, shipped
from tests.support.assumptions import assumption
from tests.support.command_line import printed
from tests.support.corrections import EARLIER_STRENGTH, UNCORRECTED

CALLED, TERM = "framework.tier_2.called", "entry.term_days"
SMALL = {"runs": 4, "days": 40, "workers": 1, "progress": False}
EARLIER_TRAPS = {
    "one state, earlier rule": ({CALLED: "EST", "response.by_strength": 0} | EARLIER_STRENGTH, FEW_STATES),
    "30 days, earlier rule": ({TERM: 30, "entry.partners_only": 0}, EARLY_EXPIRY),
}
TRAPS = {"two years": ({TERM: 730}, POSTPONED_WAR), **EARLIER_TRAPS}
SMALLEST = "EST,LVA,IRL,LUX,NZL,ALB,SVN,HRV,ISL,MNE,CYP,MLT,DNK,LTU,PRT,BGR,AUT,NOR,SWE"
PLAN_FILE = (DATA / "frameworks" / "multi-tier.toml").read_text("utf-8").replace('"multi-tier"', '"mine"')
ESTONIAN_PLAN = PLAN_FILE.replace('called = { value = ["coalition"]', 'called = { value = ["EST"]')


def has(warning, text):
    return "".join(warning.split()) in "".join(html.unescape(str(text)).split())


def chart_has(warning, axes):
    texts = " ".join(each.get_text() for each in axes.figure.findobj(Text))
    return has(warning, texts) or has(warning.brief, texts)


def test_built_in_frameworks_and_scenarios_have_no_warning():
    assert scenario_warnings(*map(resolve, frameworks.shipped())) == []
    assert scenario_warnings(*(resolve(scenario=name) for name in shipped())) == []


@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ({CALLED: "GBR,FRA,USA"}, [FEW_STATES]),
        ({"framework.tier_3.called": "usa"}, [FEW_STATES]),
        ({CALLED: SMALLEST}, [FEW_STATES]),
        ({CALLED: "europe"}, [SHARED_STRENGTH]),
        ({"state.DEU.takes_part": 0}, [SHARED_STRENGTH]),
        ({TERM: 0}, [EARLY_EXPIRY]),
        ({TERM: 364}, [EARLY_EXPIRY]),
        ({TERM: 365}, [POSTPONED_WAR]),
        ({TERM: 1826}, [POSTPONED_WAR]),
        ({TERM: 5479}, []),
        ({TERM: 5479, "scenario.days": 5000}, [POSTPONED_WAR]),
        ({TERM: 730, "scenario.days": 1095}, [EARLY_EXPIRY]),
        ({TERM: 730, "payoff.peace_ends": 0}, []),
        ({TERM: "100..900"}, [EARLY_EXPIRY, POSTPONED_WAR]),
        (
            {TERM: 300, "signature_day": 100, "entry.partners_only": 1},
            [POSTPONED_WAR],
        ),
        (
            {"framework.entry.condition": "signature", "entry.signature_day": 100},
            [EARLY_EXPIRY],
        ),
        ({"scenario.days": 18000}, []),
    ],
)
def test_the_resolved_scenario_decides(settings, expected):
    assert scenario_warnings(resolve_with_ranges(settings=UNCORRECTED | settings)) == expected
    by_default = scenario_warnings(resolve_with_ranges(settings=settings))
    assert by_default == [
        note for note in expected if note not in (FEW_STATES, EARLY_EXPIRY, SHARED_STRENGTH)
    ]


def test_a_comparison_with_europes_framework_says_how_the_earlier_rule_measures_its_response():
    compared = "plan", "multi-tier-europe"
    assert study_warnings(comparison(compared, {})) == []
    assert study_warnings(comparison(compared, EARLIER_STRENGTH)) == [SHARED_STRENGTH, COALITION_AS_MEASURE]
    whole_alliance = EARLIER_STRENGTH | {"framework.tier_3.called": "europe,usa", "state.USA.takes_part": 0}
    assert COALITION_AS_MEASURE not in study_warnings(comparison(("multi-tier-europe",), whole_alliance))


def test_a_framework_without_tiers_has_no_term_to_warn_of():
    assert scenario_warnings(resolve("observe-only", settings=UNCORRECTED | {TERM: 30})) == []


def test_files_and_large_designs_are_covered(tmp_path):
    (tmp_path / "mine.toml").write_text(ESTONIAN_PLAN, "utf-8")
    (tmp_path / "short.toml").write_text(f'[set]\n"{TERM}" = 30\n', "utf-8")
    study = comparison(
        ("plan", str(tmp_path / "mine.toml")), {"model_version": 11}, str(tmp_path / "short.toml")
    )
    assert study_warnings(study) == [FEW_STATES, EARLY_EXPIRY]
    on_line = PLAN_FILE.replace("on_line = { value = false", "on_line = { value = true")
    (tmp_path / "on-line.toml").write_text(on_line, "utf-8")
    assert study_warnings(comparison((str(tmp_path / "on-line.toml"),), {"model_version": 13})) == [
        FORCE_ON_LINE
    ]
    sample = {"method": "latin-hypercube", "size": 8, "keys": {TERM: [10, 300]}}
    assert study_warnings(ceasefire.Study(sample=sample)) == []
    assert study_warnings(ceasefire.Study(sample=sample, settings=UNCORRECTED)) == [EARLY_EXPIRY]


@pytest.mark.parametrize(
    ("query", "current", "earlier"),
    [
        ("army", "army_deters", "army_only_halts"),
        ("us_signature_day", "foreseen_us_signature", "unforeseen_us_signature"),
    ],
)
def test_explain_describes_the_default_rule_only(query, current, earlier):
    text = printed("run", "--explain", query)
    assert has(assumption(current), text) and not has(assumption(earlier), text)


@pytest.mark.parametrize(
    ("query", "expected"),
    [
        (CALLED, []),
        ("coalition_members", []),
        (TERM, [POSTPONED_WAR]),
        ("entry", [POSTPONED_WAR]),
        ("reliability", []),
    ],
)
def test_explain_prints_the_warnings_of_its_settings(query, expected):
    text = printed("run", "--explain", query)
    warnings = (FEW_STATES, EARLY_EXPIRY, POSTPONED_WAR, SMALL_COALITION, COALITION_AS_MEASURE)
    assert [warning for warning in warnings if has(warning, text)] == expected


@pytest.mark.slow
@pytest.mark.parametrize(("settings", "warning"), TRAPS.values(), ids=[*TRAPS])
def test_a_single_run_warns(settings, warning):
    assert has(warning, ceasefire.run(settings=settings, days=40))
    asked = CeasefireRequest.parse({"settings": settings | {"scenario.days": 40}})
    assert playback(asked)["caveats"] == [warning.brief]


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize(("settings", "warning"), EARLIER_TRAPS.values(), ids=[*EARLIER_TRAPS])
def test_a_what_if_warns_first_on_every_route(settings, warning, tmp_path, unrendered, monkeypatch):
    folder = str(tmp_path / "typed")
    changes = [f"--change={key}={value}" for key, value in settings.items()]
    size = ("--runs", "4", "--days", "40", "--workers", "1")
    assert has(warning.brief, printed("compare", *changes, *size, "--out", folder))
    assert has(warning, (tmp_path / "typed" / "answer.md").read_text("utf-8").replace("\\", ""))
    assert has(warning.brief, printed("effects", folder, "--quantity", "major_attacks"))
    fresh = ceasefire.compare(changes=settings, out=tmp_path / "called", **SMALL)
    for result in (fresh, ceasefire.load(folder), fresh.about("cost"), fresh.about(["cost", "survival"])):
        assert result.answer().warnings[0] == warning.brief
        assert warning.brief in result.answer().paragraph and chart_has(warning, result.plot())
    assert not has(warning.brief, fresh.results)

    monkeypatch.setattr(more, "PROVISIONAL_RUNS", 4)
    question = {"settings": settings | {"scenario.days": 40}}
    while "answer" not in (reply := more.ask(question | {"provisional": True})):
        pass
    assert reply["answer"]["above"][1]["lines"][0] == warning.brief


@pytest.mark.slow
def test_a_what_if_about_a_distant_expiry_first_says_that_its_period_is_too_short(tmp_path, unrendered):
    fresh = ceasefire.compare(changes={TERM: 730}, out=tmp_path / "out", **SMALL)
    for result in (fresh, ceasefire.load(tmp_path / "out"), fresh.about("cost")):
        exhibit = result.answer()
        assert "too short to tell a term of 2 years from one of 50 years" in exhibit.warnings[0]
        assert "--days 2555" in exhibit.advice[0].command  # the term and five more years
        assert chart_has(Note(exhibit.warnings[0]), result.plot())
        assert POSTPONED_WAR.brief not in exhibit.warnings


@pytest.mark.slow
def test_a_sweep_and_everything_read_from_its_folder_warn(tmp_path, unrendered):
    settings = {CALLED: ["EST"], "model_version": 11}
    results = ceasefire.sweep({TERM: [30, 3650]}, settings=settings, out=tmp_path / "out", **SMALL)
    folder = str(results.folder)
    outputs = {
        "Python": results,
        "reopened": ceasefire.load(folder),
        "caption": results.caption(),
        "effects": printed("effects", folder),
        "effects as JSON": json.loads(printed("effects", folder, "--format", "json"))["notes"],
    }
    for warning in (FEW_STATES, EARLY_EXPIRY):
        assert [
            name for name, text in outputs.items() if not (has(warning.brief, text) or has(warning, text))
        ] == []
        assert chart_has(warning, results.plot())


@pytest.mark.slow
def test_the_remedy_for_an_early_expiry_leaves_ukraine_acting(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    def late_tiers(settings):
        results = ceasefire.compare(settings=settings, figures=False, **SMALL | {"days": 120})
        return len(results.events("tier_opened", baselines=False, workers=1).query("day > 11"))

    assert late_tiers({TERM: 10, "model_version": 11}) == 0
    assert late_tiers({TERM: 10, "model_version": 11, "entry.partners_only": 1}) > 0
    assert late_tiers({TERM: 10}) > 0
