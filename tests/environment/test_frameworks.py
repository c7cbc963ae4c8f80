"""Test framework files: the built-in frameworks, their descriptions, overrides and validation."""

from __future__ import annotations

import random
import re
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from pydantic import ValidationError

from environment.data import tables
from environment.errors import BadInput
from environment.frameworks.framework import (
    DATA,
    Framework,
    Leaf,
    Measure,
    from_mapping,
    from_text,
    leaves,
    load,
    load_measures,
    schema,
    shipped,
    to_mapping,
)
from environment.frameworks.text import clauses, describe
from experiments.settings.scenario import listed_frameworks
from tests.support.command_line import ceasefire
from tests.support.framework_differences import differences

STATES = ("FRA", "GBR", "UKR", "USA")
TEXT = (DATA / "frameworks" / "multi-tier.toml").read_text(encoding="utf-8")
GENERAL = ["monitoring", "attribution", "breach", "clock", "case", "entry", "deployment"]
GENERAL += ["ukraine", "us", "binds"]


def refused(*args: object, **kwargs: object) -> BadInput:
    with pytest.raises(BadInput) as caught:
        load(*args, **kwargs)  # type: ignore[arg-type]
    return caught.value


def refused_text(old: str, new: str, known: tuple[str, ...] | None = None) -> BadInput:
    assert old in TEXT, "the mutation must hit something"
    with pytest.raises(BadInput) as caught:
        from_text(TEXT.replace(old, new, 1), "mine.toml", None, known)
    assert caught.value.where == "mine.toml"
    return caught.value


@pytest.mark.parametrize("name", shipped())
def test_every_value_of_a_built_in_framework_has_a_unit_a_status_and_a_source(name):
    framework = load(name, known_states={state.iso3 for state in tables.states()})
    assert framework.name == name and len(leaves(framework)) >= 18
    assert from_mapping(to_mapping(framework)) == framework
    for key, leaf in leaves(framework).items():
        assert leaf.unit == schema()[key].unit, key
        assert leaf.status in ("stated", "inferred", "assumed") and leaf.source.strip(), key
        assert leaf.source != "default of the schema" or key.endswith("measures.Ukraine"), key


def test_built_in_hours_match_the_plan_and_expected_hours_are_whole_days():
    hours = [
        (t.opens_hours.value, t.deadline_hours.value, t.expected_hours.value)
        for t in load("multi-tier").tiers
    ]
    assert hours == [(0, 24, 24), (24, 72, 48), (72, 120, 96)]
    for name in shipped():
        assert all(tier.expected_hours.value % 24 == 0 for tier in load(name).tiers), name


def test_frameworks_without_bound_parties_have_no_tiers_and_only_none_is_unmonitored():
    assert load("none").tiers == load("observe-only").tiers == ()
    assert load("observe-only").binds.value == ()
    unmonitored = [name for name in shipped() if load(name).monitoring.coverage_multiplier.value == 0]
    assert unmonitored == ["none"]


def test_variants_of_the_plan_differ_only_in_the_intended_keys():
    plan = load("multi-tier")
    assert differences(plan, plan) == []
    assert differences(plan, load("forward-tripwire")) == [
        "deployment.on_line is no in multi-tier and yes in forward-tripwire."
    ]
    changed = [sentence.split()[0] for sentence in differences(plan, load("ad-hoc"))]
    assert changed == ["tier_1.decision", *(f"tier_{k}.preparation" for k in (1, 2, 3))]
    assert differences(plan, load("none"))[:3] == [f"tier_{k} is only in multi-tier." for k in (1, 2, 3)]
    assert differences(plan, load("multi-tier", {"case.scope": "line"})) == [
        "case.scope is sector in the first and line in the second."
    ]


def test_measures_have_ranges_around_their_values_and_only_force_is_kinetic():
    measures = load_measures()
    assert len(measures) == 13
    for name, measure in measures.items():
        for leaf in (measure.denial, measure.punishment, measure.cost, measure.war_weight):
            assert leaf.low <= leaf.value <= leaf.high, name
        assert measure.kinetic.value == (measure.war_weight.value > 0), name
    kinetic = {name for name, measure in measures.items() if measure.kinetic.value}
    force = {"reassurance_force_air", "reassurance_force_land", "coordinated_strikes", "direct_intervention"}
    assert kinetic == force


def assert_sentence(text: str) -> None:
    assert re.fullmatch(r"[A-Z][^\n]*[^.\s]\.", text), text
    assert "  " not in text, text
    for trace in ("None", "True", "False", "[", "]", "{", "}", "'", "_", ".0 ", ",,", " ,", "Sourced"):
        assert trace not in text, (trace, text)


@pytest.mark.parametrize("name", shipped())
def test_every_clause_is_one_sentence_under_a_stable_id(name):
    framework = load(name)
    said = clauses(framework)
    assert [clause.id for clause in said] == GENERAL + [f"tier_{k + 1}" for k in range(len(framework.tiers))]
    for clause in said:
        assert_sentence(clause.sentence)


SWITCHES: list[tuple[dict[str, object], str, object, str]] = [
    ({}, "monitoring.coverage_multiplier", "0", "Nobody monitors the cease-fire."),
    ({}, "monitoring.coverage_multiplier", 1.25, "at 1.25 times the reference coverage"),
    ({}, "attribution.by", "parties", "The parties attribute violations jointly"),
    ({}, "attribution.by", "us", "The United States attributes violations"),
    ({}, "attribution.posterior_threshold", 0.95, "reaches 95%"),
    ({}, "breach.materiality", "0.25", "assessed at 0.25 or more"),
    ({}, "breach.counts", "repeated", "only once 3 incidents have been recorded there within 7 days"),
    ({"breach.counts": "repeated"}, "breach.repeated_count", "5", "only once 5 incidents"),
    ({"breach.counts": "repeated"}, "breach.repeated_days", 1, "within 1 day."),
    ({}, "clock.starts", "verification", "counted from the verification of the initial breach"),
    ({}, "case.scope", "line", "covers the whole contact line"),
    ({}, "case.quiet_hours", 1, "after 1 quiet hour,"),
    ({}, "case.record_survives", "false", "its record is cleared"),
    ({"entry.days": 30}, "entry.condition", "signature", "signature of the agreement, 30 days after"),
    ({}, "entry.condition", "peace-deal", "conclusion of a peace deal, on the day of the cease-fire"),
    ({"entry.days": 7}, "entry.condition", "quiet-days", "after 7 consecutive quiet days"),
    ({}, "deployment.half_life_days", 0, "are in place from the start, behind the contact line"),
    ({}, "deployment.half_life_days", 30.5, "arriving every 30.5 days"),
    ({}, "deployment.on_line", "yes", "stationed on the contact line"),
    ({}, "ukraine.action", "if-needed", "only if that is needed to stop it"),
    ({}, "us.participates", False, "provides no intelligence or logistics"),
    ({}, "tier_1.trigger", "persist", "If hostilities persist, tier 1"),
    ({}, "tier_2.trigger", "expanded", "If the violation has become a major attack, tier 2"),
    ({}, "tier_1.lowest_level", "3", "is confirmed and the violation is a deep strike or worse, tier 1"),
    ({}, "tier_2.opens_hours", 0, "tier 2 (Coalition forces) is due within 72 hours"),
    ({"tier_3.expected_hours": 72}, "tier_3.deadline_hours", 72, "is due at 72 hours (expected"),
    ({}, "tier_3.deadline_hours", 144, "opens at 72 hours and is due by 144 hours"),
    ({}, "tier_3.expected_hours", 120, "(expected at 120 hours)"),
    ({}, "tier_2.called", "GBR,FRA", "GBR and FRA each decide for themselves"),
    ({}, "tier_2.called", ["europe"], "the European states of the coalition each decide"),
    ({}, "tier_1.decision", "each", "Ukraine decides for itself"),
    ({}, "tier_1.decision", "unanimity", "Ukraine acts only if it agrees"),
    ({}, "tier_2.decision", "automatic", "coalition act without a further decision"),
    (
        {"tier_2.quorum": "0.5"},
        "tier_2.decision",
        "quorum",
        "act once states with 50% of their combined strength agree",
    ),
    ({}, "tier_3.decision", "unanimity", "act only if all of them agree"),
    ({}, "tier_3.lead", "GBR", "act if the lead state, GBR, decides to"),
    ({}, "tier_2.preparation", "ad-hoc", "under arrangements made after the breach"),
    ({}, "tier_2.required_strength", "0.55", "once 55% of the requested strength"),
    ({}, "tier_3.measures.Russia", "sanctions", "the measures are sanctions against Russia"),
]


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("beside", "key", "value", "words"), SWITCHES)
def test_a_switch_changes_exactly_the_clause_it_belongs_to(beside, key, value, words):
    # entry.days and tier_2.quorum are invalid without the setting that is changed here.
    alone = {k: v for k, v in beside.items() if k not in ("entry.days", "tier_2.quorum")}
    before = dict(clauses(load("multi-tier", alone)))
    after = dict(clauses(load("multi-tier", {**beside, key: value})))
    changed = [name for name in before if before[name] != after[name]]
    assert changed == [key.split(".")[0]]
    assert words in after[changed[0]]
    assert_sentence(after[changed[0]])


def test_the_tested_switches_cover_the_schema():
    tried = {re.sub(r"tier_\d", "tier", key) for beside, key, *_ in SWITCHES for key in (key, *beside)}
    every = {re.sub(r"tier_\d", "tier", key) for key in schema()}
    assert every - tried == {"binds", "tier.measures.Ukraine"}, "tested by the two-sided framework below"


def test_binding_ukraine_changes_the_binding_clause_and_each_tier():
    plan, both = dict(clauses(load("multi-tier"))), dict(clauses(load("two-sided")))
    assert [name for name in plan if plan[name] != both[name]] == ["binds", "tier_1", "tier_2", "tier_3"]
    assert both["binds"] == "Breaches by Russia and Ukraine have the consequences agreed below."
    assert "and formal warning and record of non-compliance against Ukraine" in both["tier_1"]


def test_a_description_numbers_the_clauses_marks_every_status_and_lists_the_sources():
    framework = load("multi-tier")
    text = describe(framework)
    body, _, sources = text.partition("\nSources\n")
    assert (
        body.count("\n 1. [monitoring] Monitors observe") == 1 and "\n13. [tier_3] If the violation" in body
    )
    assert "deadline_hours: 24 h (stated [3])" in body and "quiet_hours: 48 h (assumed [1])" in body
    cited = {leaf.source for key, leaf in leaves(framework).items() if not key.endswith("Ukraine")}
    assert {line.split(". ", 1)[1] for line in sources.strip().splitlines()} == cited
    assert max(map(len, text.splitlines())) <= 100


def test_an_override_keeps_the_unit_and_names_the_user_as_source():
    leaf = load("multi-tier", {"tier_2.deadline_hours": "60"}).tiers[1].deadline_hours
    assert leaf.model_dump() == {
        "value": 60.0, "unit": "h", "status": "assumed", "source": "set by the user", "note": None,
    }  # fmt: skip
    assert load("multi-tier").tiers[1].deadline_hours.value == 72, "the shipped framework stays as it was"


def test_an_override_can_have_its_own_source():
    sourced = {"value": 60, "unit": "h", "status": "stated", "source": "a minister"}
    assert (
        load("multi-tier", {"tier_2.deadline_hours": sourced}).tiers[1].deadline_hours.source == "a minister"
    )


def test_a_new_decision_rule_drops_the_lead_or_quorum_of_the_old_one():
    assert load("multi-tier", {"tier_3.decision": "each"}).tiers[2].lead is None
    assert load("article-5", {"tier_1.decision": "unanimity"}).tiers[0].quorum is None


def as_text(value: object) -> str:
    if isinstance(value, tuple):
        return ",".join(value)
    return str(value).lower() if isinstance(value, bool) else str(value)


@pytest.mark.parametrize("name", shipped())
def test_setting_every_value_to_itself_as_text_changes_nothing(name):
    framework = load(name)
    same = {key: as_text(leaf.value) for key, leaf in leaves(framework).items()}
    patched = load(name, same)
    assert differences(framework, patched) == []
    assert {leaf.source for leaf in leaves(patched).values()} == {"set by the user"}


NUMERIC = [key for key, leaf in schema().items() if leaf.kind in (int, float) and not key.startswith("tier_")]


@pytest.mark.slow
@settings(max_examples=100, deadline=None)
@given(st.data())
def test_an_override_accepts_a_number_only_within_its_range(data):
    key = data.draw(st.sampled_from([key for key in NUMERIC if key != "entry.days"]))
    leaf: Leaf = schema()[key]
    whole = leaf.kind is int
    value = data.draw(
        st.integers(-20, 20) if whole else st.floats(leaf.low - leaf.high, 2 * leaf.high, allow_nan=False)
    )
    if leaf.low <= value <= leaf.high:
        assert leaves(load("multi-tier", {key: repr(value)}))[key].value == value
    else:
        fault = refused("multi-tier", {key: repr(value)})
        assert (fault.field, fault.received, fault.allowed) == (key, value, leaf.words())


def test_a_bare_value_is_an_assumption_without_a_source_and_defaults_may_be_left_out():
    bare = re.sub(r"= \{ value = (.*?), unit = .*\}$", r"= \1", TEXT, flags=re.MULTILINE)
    assert "unit" not in bare
    shorter = re.sub(r"^(materiality|quiet_hours|days) = .*\n", "", bare, flags=re.MULTILINE)
    framework = from_text(shorter)
    assert differences(framework, load("multi-tier")) == []
    assert framework.clock.starts.source == "given without a source"
    assert framework.breach.materiality.source == "default of the schema"


def test_a_custom_framework_loads_by_path(tmp_path):
    file = tmp_path / "mine.toml"
    file.write_text(TEXT.replace('"multi-tier"', '"my-plan"'), encoding="utf-8")
    assert load(file).name == load(str(file)).name == "my-plan"


def test_the_error_for_an_unknown_framework_lists_the_built_in_names():
    fault = refused("multitier")
    assert (fault.field, fault.received, fault.nearest) == ("framework", "multitier", "multi-tier")
    assert [name for name in shipped() if name not in fault.allowed] == ["article-5"]
    assert refused("NONE").nearest == "none"


BAD_SETTINGS = [
    ("tier_2.deadlin_hours", 48, "tier_2.opens_hours, tier_2.deadline_hours", "tier_2.deadline_hours"),
    ("tier_4.opens_hours", 48, "a key of tier_1, tier_2, tier_3", None),
    ("clok.starts", "breach", "monitoring, attribution, breach, clock", "clock.starts"),
    ("clock", "breach", "one of the keys clock.starts", "clock.starts"),
    ("clock.starts", "brech", "one of breach, verification", "breach"),
    ("breach.repeated_count", "2.5", "a whole number from 2 to 8 (incidents)", None),
    ("breach.repeated_count", True, "a whole number from 2 to 8 (incidents)", None),
    ("case.quiet_hours", "nan", "a number from 1 to 8760 (h)", None),
    ("case.quiet_hours", "inf", "a number from 1 to 8760 (h)", None),
    ("case.quiet_hours", True, "a number from 1 to 8760 (h)", None),
    ("case.quiet_hours", "soon", "a number from 1 to 8760 (h)", None),
    ("case.quiet_hours", None, "a number from 1 to 8760 (h)", None),
    ("case.record_survives", "maybe", "true or false", None),
    ("tier_1.required_strength", 0, "a number above 0 and up to 1 (share of called weight)", None),
    ("tier_2.deadline_hours", 12, "at least 24 (h), the hour at which tier_2 opens", None),
    ("tier_2.expected_hours", 80, "from 24 to 72 (h), between opening and deadline of tier_2", None),
    ("tier_3.opens_hours", 20, "at least 24 (h), the opens_hours of tier_2", None),
    ("entry.days", 3, "0 (d), since entry.condition is cease-fire", None),
    ("entry.condition", "quiet-days", "above 0 and up to 18250 (d), since entry.condition", None),
    ("binds", "", "a list that includes Russia, because the framework has tiers", None),
    ("binds", "Russia,Ukrain", "a list without repetition of Russia, Ukraine", "Ukraine"),
    ("binds", "Russia,Ukraine", "at least one measure, since the framework binds Ukraine", None),
    ("tier_2.measures.Ukraine", "sanctions", "no measure, since the framework does not bind Ukraine", None),
    ("tier_2.measures.Russia", "", "at least one measure, since the framework binds Russia", None),
    ("tier_2.measures.Russia", "sanction", "one of formal_warning", "sanctions"),
    ("tier_2.called", "", "at least one state or group", None),
    ("tier_2.called", "GBR,FRA,GBR", "this one is named twice", None),
    ("tier_2.called", "coalition,GBR", "GBR is named twice, because coalition includes it", None),
    ("tier_2.called", "USA,usa", "USA is named twice, because usa includes it", None),
    ("tier_2.called", "coalition,europe", "because coalition includes europe", None),
    ("tier_2.called", "RUS", "any state but Russia", None),
    ("tier_2.called", "GBR,Frnace", "or three-letter codes of states", "FRA"),
    ("tier_2.called", "gbr", "or three-letter codes of states", "GBR"),
    ("tier_2.called", "colition", "coalition, europe, usa, ukraine", "coalition"),
    ("tier_2.decision", "quorum", "a value, since tier_2.decision is quorum", None),
    ("tier_2.quorum", 0.5, "nothing, since tier_2.decision is each", None),
    ("tier_3.lead", "UKR", "a state among those called: usa, coalition", None),
]


@pytest.mark.parametrize(("key", "value", "allowed", "near"), BAD_SETTINGS)
def test_a_bad_setting_is_refused_with_field_value_allowed_and_nearest(key, value, allowed, near):
    fault = refused("multi-tier", {key: value}, STATES)
    assert allowed in fault.allowed
    assert fault.nearest == near
    assert fault.field in str(fault) and fault.field.split(".")[0] in (key.split(".")[0], "tier_1")
    assert fault.where is not None and "multi-tier" in fault.where


def test_deadlines_that_run_backwards_are_refused_with_both_values():
    fault = refused("multi-tier", {"tier_2.deadline_hours": 130, "tier_2.expected_hours": 90})
    assert str(fault) == (
        "framework multi-tier with settings: tier_3.deadline_hours: got 120.0; allowed: at least 130 (h), "
        "the deadline_hours of tier_2: a tier cannot be earlier than the one before"
    )


BAD_FILES = [
    ('unit = "h"', 'unit = "d"', "case.quiet_hours.unit", "the unit of this value, 'h'", "d"),
    ('value = 24, unit = "h"', "value = 24", "tier_1.deadline_hours.unit", "unit of this value, 'h'", None),
    ("value = 24", 'value = "24 h"', "tier_1.deadline_hours", "a number above 0 and up to 8760 (h)", "24 h"),
    ("value = 24", "value = nan", "tier_1.deadline_hours", "a number above 0 and up to 8760 (h)", None),
    ("value = 24", "value = 9000", "tier_1.deadline_hours", "up to 8760 (h)", 9000),
    ("value = 24", "value = 0xFFFFFFFFFFFFFFFFFFFFF", "tier_1.deadline_hours", "up to 8760 (h)", 2**84 - 1),
    ("deadline_hours", "deadlin_hours", "tier_1.deadlin_hours", "the keys name, trigger", "deadlin_hours"),
    ("status =", "statsu =", "binds.statsu", "the keys value, unit, status, source, note", "statsu"),
    ('status = "inferred"', 'status = "guess"', "binds.status", "one of stated, inferred, assumed", "guess"),
    ('source = "judgement"', 'source = " "', "monitoring.coverage_multiplier.source", "not empty", " "),
    ('name = "multi-tier"', 'name = "Multi Tier"', "name", "lower-case letters a to z", "Multi Tier"),
    ("[us]", "[us]\npresident = 1", "us.president", "the keys participates", "president"),
    ("[tier_2]", "[tier_4]", "tier_2", "numbered from tier_1 without a gap", None),
    ("[tier_2]", "[tier_5]", "tier_5", "tier_3, tier_4", "tier_5"),
    ('value = ["coalition"]', 'value = ["GBR", "FRA", "GBR"]', "tier_2.called", "named twice", "GBR"),
    ('"coordinated_strikes"', '"strike"', "tier_3.measures.Russia", "one of formal_warning", "strike"),
    ('value = ["ukraine"]', 'value = "ukraine"', "tier_1.called", 'write it in brackets: ["ukraine"]', None),
    ("[us]", "[us", "file", "valid TOML", "[us"),
]


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("old", "new", "field", "allowed", "received"), BAD_FILES)
def test_a_faulty_file_is_refused_with_its_first_fault(old, new, field, allowed, received):
    fault = refused_text(old, new)
    assert fault.field == field
    assert allowed in fault.allowed
    if received is not None:
        assert fault.received == received


def test_an_error_counts_further_errors_and_suggests_the_nearest_key():
    fault = refused_text("[tier_1]\nname", "[tier_1]\nnome")
    assert "mine.toml: tier_1.nome: got 'nome'; allowed: the keys name, trigger" in str(fault)
    assert str(fault).endswith("measures (and 1 more); did you mean 'name'?")
    assert str(refused_text('title = "The 24 h / 72 h plan"\n', "")) == (
        "mine.toml: title: got nothing; allowed: a value (the field is required): text"
    )


def test_binds_defaults_to_russia_if_there_are_tiers():
    lines = [line for line in TEXT.splitlines() if not line.startswith("binds")]
    assert from_text("\n".join(lines)).binds.value == ("Russia",)
    assert from_text('name = "a"\ntitle = "A"\nsummary = "A"').binds.value == (), "nobody without tiers"


@pytest.mark.parametrize(
    ("written", "code"),
    [("Germany", "DEU"), ("Schweden", "SWE"), ("UK", "GBR"), ("Turkey", "TUR"), ("ukr", "UKR"), ("Slovakia", None)],
)  # fmt: skip
def test_the_error_for_a_state_name_suggests_its_code(written, code):
    assert refused("multi-tier", {"tier_2.called": written}, STATES).nearest == code


def test_the_error_for_a_non_ascii_name_suggests_a_valid_name():
    fault = refused_text('name = "multi-tier"', 'name = "Größe 2"')
    assert fault.nearest == "grosse-2" and "letters a to z" in fault.allowed


def test_parties_are_not_bound_where_there_are_no_tiers():
    fault = refused("observe-only", {"binds": "Russia"})
    assert (fault.field, fault.received) == ("binds", ["Russia"])
    assert fault.allowed == "an empty list, because the framework has no tiers"


def test_a_measure_outside_its_own_range_is_refused():
    table = load_measures()["sanctions"].model_dump(exclude_none=True)
    table["punishment"]["low"] = 7.0
    with pytest.raises(ValidationError) as caught:
        Measure.model_validate(table)
    assert caught.value.errors()[0]["ctx"]["allowed"] == "a number from low = 7 to high = 15"


@pytest.mark.slow
def test_oversized_unreadable_and_misnamed_files_are_rejected(tmp_path):
    def fault_of(name: str, content: bytes) -> BadInput:
        (tmp_path / name).write_bytes(content)
        return refused(tmp_path / name)

    assert "at most 1 MB" in fault_of("b.toml", b"#" * 1_000_001).allowed  # other limits: test_toml_files.py
    assert "at most 1,000 characters" in fault_of("g.toml", b"binds = 0x" + b"f" * 900_000).allowed
    many = TEXT.replace('["coalition"]', str([f"S{k}" for k in range(50_000)])).encode()
    assert "at most 64 names" in fault_of("i.toml", many).allowed
    assert "no built-in framework" in fault_of("j.toml", TEXT.encode()).allowed
    assert "can be read" in refused(tmp_path / "absent.toml").allowed
    assert "can be read" in refused("a\0b.toml").allowed
    (tmp_path / "folder.toml").mkdir()
    assert "a regular file" in refused(tmp_path / "folder.toml").allowed
    assert "path of a .toml file" in refused(tmp_path / "plan.txt").allowed


JUNK = (
    "", "x = 1", "[tier_1]", "[[tier_1]]", "tier_2 = 3", "= {", '"""', "opens_hours = -1", "binds = 5",
    "called = { value = [[]], unit = 'states' }", "value = 99999999999999999999", "us = [1, {a = 2}]",
    "note = 1979-05-27", "trigger = { value = {}, unit = {}, status = {}, source = {} }", "a.b.c.d.e = inf",
    "x = " + "[" * 400 + "]" * 400, "x = " + "{a=" * 300 + "1" + "}" * 300, "measures = 'sanctions'",
    "deadline_hours = true", "name = ''", "measures.Russia.value.x = 1", "[us.participates.value]",
)  # fmt: skip
VALUES = (
    "-1",
    "nan",
    "1e400",
    "''",
    "[]",
    "{}",
    "true",
    "'x'",
    "0x" + "f" * 150,
    "1979-05-27",
    "[1, 'a', []]",
)


def mutated(text: str, chance: random.Random) -> str:
    lines = text.splitlines()
    for _ in range(chance.randint(1, 4)):
        place = chance.randrange(len(lines))
        kind = chance.randrange(6)
        if kind == 0 and len(lines) > 1:
            del lines[place]
        elif kind == 1:
            lines.insert(chance.randrange(len(lines)), lines[place])
        elif kind == 2:
            lines[place] = chance.choice(JUNK)
        elif kind == 3:
            lines[place] = re.sub(
                r"value = (\[[^]]*\]|[^,]+)", f"value = {chance.choice(VALUES)}", lines[place]
            )
        elif kind == 4:
            lines[place] = re.sub(r"= .*", f"= {chance.choice(VALUES)}", lines[place])
        elif lines[place]:
            cut = chance.randrange(len(lines[place]))
            lines[place] = lines[place][:cut] + chance.choice('"{}[]=.,#\\\u2028é0') + lines[place][cut + 1 :]
    return "\n".join(lines)


@pytest.mark.slow
def test_mutated_files_give_a_framework_or_one_message_and_nothing_else():
    chance, good, bad = random.Random(20260203), 0, 0
    for turn in range(300):
        text = (DATA / "frameworks" / f"{shipped()[turn % len(shipped())]}.toml").read_text(encoding="utf-8")
        try:
            framework = from_text(mutated(text, chance), "fuzz.toml")
        except BadInput as fault:
            bad += 1
            assert "\n" not in str(fault) and fault.where == "fuzz.toml" and len(str(fault)) < 2_000
        else:
            good += 1
            assert isinstance(framework, Framework)
            assert describe(framework) and len(clauses(framework)) >= 10
    assert good > 20 and bad > 100, "the mutations must reach both sides"


JSON = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats() | st.text(max_size=8),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.text(max_size=8), inner, max_size=3),
    max_leaves=6,
)


@pytest.mark.slow
@settings(max_examples=150, deadline=None)
@given(st.sampled_from(sorted(schema())), JSON)
def test_any_value_under_any_key_gives_a_framework_or_one_message(key, value):
    try:
        assert isinstance(load("multi-tier", {key: value}), Framework)
    except BadInput as fault:
        assert fault.field and fault.allowed


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("source", listed_frameworks())
def test_a_new_framework_file_passes_its_check_and_has_the_values_of_its_source(
    source, tmp_path, monkeypatch
):
    monkeypatch.chdir(tmp_path)
    made = ceasefire("frameworks", "new", "my-plan", "--from", source)
    assert made.exit_code == 0, made.output
    own = load("my-plan.toml")
    assert (own.name, own.title) == ("my-plan", "My plan")
    assert differences(own, load(source)) == []
    text = Path("my-plan.toml").read_text("utf-8")
    again = ceasefire("frameworks", "new", "my-plan")
    assert again.exit_code == 2 and "exists" in again.stderr
    assert Path("my-plan.toml").read_text("utf-8") == text


def test_a_new_framework_needs_a_valid_unused_name(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for name in ("article-5", "My Plan", "nowhere/plan.toml"):
        assert ceasefire("frameworks", "new", name).exit_code == 2
    assert list(tmp_path.iterdir()) == []


def test_omitted_clauses_default_to_the_plan():
    short = from_text('name = "short"\ntitle = "T"\nsummary = "S"\n' + TEXT[TEXT.index("[tier_1]") :])
    assert differences(short, load("multi-tier")) == []


@pytest.mark.parametrize(("name", "deploys"), [("snapback", False), ("multi-tier", True)])
def test_forces_are_described_only_if_a_measure_needs_them(name, deploys):
    assert ("Partner forces build up" in describe(load(name))) == deploys
