"""Test reading framework, scenario and study files: encodings, common mistakes and size limits."""

from __future__ import annotations

import codecs
import os
import random
import shutil
import time
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from environment.support.spellings import meant
from environment.support.toml_advice import NUMBERS
from environment.support.toml_files import decimal_commas, parse_toml, read_toml
from experiments.designs.study import SHIPPED as STUDIES
from experiments.designs.study import load_study, parse_study, stored_study
from experiments.designs.study_files import with_stored_files
from experiments.designs.toml_text import study_toml
from experiments.settings.keys import unquote_number
from experiments.settings.scenario import SHIPPED, read_patch, resolve
from experiments.sweep import design_of
from tests.support.command_line import ceasefire, python

TEXT = 'name = "été"\nx = [0.5, 1]\n\n[table]\n"a.b" = true\n'
PARSED = {"name": "été", "x": [0.5, 1], "table": {"a.b": True}}
STUDY = """name = "mine"
runs = 2
days = 3.0
[settings]
"response.doubt" = 0.1
[parameters]
reliability = [0.22, 0.5]
"""
SCENARIO = 'name = "dry-summer"\ntitle = "Été"\n[set]\n"monitoring.night" = 0.3\n"scenario.days" = 3.0\n'


def refused(text: str) -> str:
    with pytest.raises(BadInput) as caught:
        parse_toml(text, "mine.toml")
    return str(caught.value)


SAVED = {
    "plain": TEXT.encode(),
    "utf-8 mark": codecs.BOM_UTF8 + TEXT.encode(),
    "utf-16": codecs.BOM_UTF16_LE + TEXT.encode("utf-16-le"),
    "utf-16 big-endian": codecs.BOM_UTF16_BE + TEXT.encode("utf-16-be"),
    "utf-32": codecs.BOM_UTF32_LE + TEXT.encode("utf-32-le"),
    "windows lines": TEXT.replace("\n", "\r\n").encode(),
    "old mac lines": TEXT.replace("\n", "\r").encode(),
    "mixed lines": TEXT.replace("\n", "\r\n", 2).encode(),
    "no last line end": TEXT.rstrip().encode(),
}


@pytest.mark.parametrize("saved", SAVED.values(), ids=SAVED)
def test_a_file_reads_the_same_however_an_editor_saved_it(saved, tmp_path):
    (tmp_path / "mine.toml").write_bytes(saved)
    assert read_toml(tmp_path / "mine.toml") == PARSED


def test_frameworks_scenarios_and_studies_share_the_reader(tmp_path):
    framework_text = (frameworks.DATA / "frameworks" / "article-5.toml").read_text("utf-8")
    files = {"plan": framework_text.replace('"article-5"', '"mine"'), "study": STUDY, "scenario": SCENARIO}
    for name, text in files.items():
        (tmp_path / f"{name}.toml").write_text(text, "utf-8")
        (tmp_path / f"{name}-mark.TOML").write_text(text.replace("\n", "\r\n"), "utf-8-sig", newline="")
    plain, marked = (
        {name: str(tmp_path / f"{name}{end}") for name in files} for end in (".toml", "-mark.TOML")
    )
    assert frameworks.load(plain["plan"]) == frameworks.load(marked["plan"])
    assert load_study(plain["study"]) == load_study(marked["study"])
    first, second = (resolve(each["plan"], each["scenario"]) for each in (plain, marked))
    assert first.name == second.name == "dry-summer" and first.digest() == second.digest()


def test_an_encoding_error_names_the_line_and_the_fix(tmp_path):
    path = tmp_path / "mine.toml"
    for saved, found in (
        ('a = 1\nname = "été"\n'.encode("cp1252"), "line 2: byte 0xE9"),
        (TEXT.encode("utf-16-le"), "line 1: byte 0xE9"),
        ("a = 1".encode("utf-16-le"), "null bytes"),
    ):
        path.write_bytes(saved)
        with pytest.raises(BadInput) as caught:
            read_toml(path)
        assert found in str(caught.value) and "Encoding: UTF-8" in str(caught.value)


@pytest.mark.parametrize(
    ("line", "remedy"),
    [
        ("x = True", "write true or false"),
        ("x = no", "write true or false"),
        *((f"x = {number}", NUMBERS) for number in ("0,22", "22%", "60 000", "60’000", "48 h", ".5")),
        *((f"x = {numbers}", NUMBERS) for numbers in ("[0,05, 0,1]", "[1; 2]", "[10k]", "{ y = 5% }")),
        ("x = “text”", 'write the straight quote "'),
        ("x\u00a0= 1", "write a plain space instead of U+00A0"),
        ("x = multi-tier", "write text in quotes"),
        (r'x = "C:\Users\me\own.toml"', "write a Windows path in single quotes"),
        (r'x = "results\own.toml"', "write a Windows path in single quotes"),
        ("```toml", "leave out the ```"),
    ],
)
def test_the_error_for_a_common_mistake_suggests_the_fix(line, remedy):
    message = refused(f"a = 1\n{line}\nb = 2\n")
    assert remedy in message and "line 2" in message and "\n" not in message


LIMITS = {
    "size": ("a = 1 #" + "x" * 1_000_000, "at most 1 MB"),
    "nesting": ("a = " + "[" * 51 + "]" * 51, "at most 50 levels"),
    "dotted key": ("a." * 33 + "b = 1", "at most 32 levels"),
    "key": ("k" * 1001 + " = 1", "at most 1,000 characters"),
    "digits": ("a = " + "9" * 1001, "at most 1,000 characters"),
    "deep tables": ("a = " + "{b=" * 200_000, "at most 50 levels"),
    "open quotes": ('a = "' + '\\"' * 300_000 + '\n"""' * 50_000, "valid TOML"),
}


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("text", "allowed"), LIMITS.values(), ids=LIMITS)
def test_a_file_past_a_limit_is_refused(text, allowed, tmp_path):
    """The long inputs would take hours if the parser rescanned the text for each quote or nesting level."""
    (tmp_path / "mine.toml").write_text(text, "utf-8")
    with pytest.raises(BadInput) as caught:
        read_toml(tmp_path / "mine.toml")
    assert allowed in caught.value.allowed and len(str(caught.value)) < 800


@pytest.mark.slow
def test_a_command_refuses_a_file_past_a_limit_before_heavy_libraries_load(tmp_path):
    (tmp_path / "mine.toml").write_text("a = " + "[" * 60 + "]" * 60, "utf-8")
    code = (
        "import sys; from ceasefire import main\n"
        "try: main(sys.argv[1:])\n"
        "finally: print(sorted({'numba', 'pandas', 'pydantic', 'scipy'} & sys.modules.keys()))"
    )
    words = (["sweep"], ["run", "--scenario"], ["compare", "multi-tier"], ["frameworks", "check"])
    for each in words:
        done = python("-c", code, *each, tmp_path / "mine.toml", check=False)
        assert done.returncode == 2 and done.stdout == "[]\n"
        assert done.stderr.startswith(
            f"ceasefire: {tmp_path / 'mine.toml'}: file: got 'too many levels of nesting'"
        )


def test_a_number_past_the_limit_is_named_by_its_key():
    assert refused("a = 1\nruns = " + "9" * 5000).startswith("mine.toml: runs: got '999")


def test_the_error_for_an_oversized_number_gives_the_allowed_range(tmp_path):
    (tmp_path / "mine.toml").write_text("parameters.reliability = [0.2]\nruns = " + "9" * 5000, "utf-8")
    done = ceasefire("sweep", str(tmp_path / "mine.toml"))
    assert done.exit_code == 2 and "runs: got '999" in done.stderr
    assert "allowed: a whole number from 1 to 10,000,000" in done.stderr


@pytest.mark.parametrize(
    ("text", "fault"),
    [
        ('named.one."a; b" = {}', "named.one.a; b: got 'a; b'; allowed: a text without semicolons"),
        ('named.One."a" = {}', "named.One: got 'One'; allowed: lower-case letters and underscores"),
        ('name = "My study"\nparameters.reliability = [0.2]', "name: got 'My study'; allowed: lower-case letters"),
    ],
)  # fmt: skip
def test_the_error_for_an_invalid_name_gives_the_allowed_characters(text, fault, tmp_path):
    (tmp_path / "mine.toml").write_text(text, "utf-8")
    with pytest.raises(BadInput) as caught:
        load_study(tmp_path / "mine.toml")
    assert fault in str(caught.value)


@pytest.mark.slow
def test_the_limits_lie_above_what_a_large_study_needs():
    numbers = ", ".join(f"{k / 100_000:.5f}" for k in range(100_000))
    assert (
        len(parse_toml(f"[parameters]\nreliability = [{numbers}]\n", "x")["parameters"]["reliability"])
        == 100_000
    )
    nested = "a = " + "[" * 50 + "]" * 50 + "\n" + "b." * 31 + "c = " + "9" * 1000
    assert set(parse_toml(nested, "x")) == {"a", "b"}
    marks = "a = '''\n[[[[\" ''' # {{{{\nb = \"\"\"" + "[" * 99 + '"" """\n"c" = "[{"\n'
    assert set(parse_toml(marks, "x")) == {"a", "b", "c"}


def test_check_lists_every_fault_in_a_line_of_its_own(tmp_path):
    framework_text = (frameworks.DATA / "frameworks" / "multi-tier.toml").read_text("utf-8")
    slips = {'name = "multi-tier"': 'name = "mine"', "value = 0.7": "value = 7", "[us]": "[us]\nwho = 1"}
    crossed = {
        "value = 120": "value = 60",
        '["coalition"]': '["coalition", "GBR"]',
        'value = ["Russia"]': "value = []",
    }
    path = tmp_path / "mine.toml"
    for changes, count in ((slips, 2), (dict(list(slips.items())[:1]) | crossed, 7)):
        text = framework_text
        for old, new in changes.items():
            text = text.replace(old, new, 1)
        path.write_text(text, "utf-8")
        done = ceasefire("frameworks", "check", str(path))
        head, *faults = done.stderr.splitlines()
        assert done.exit_code == 2 and done.stdout == "" and head == f"ceasefire: {count} faults"
        assert len(faults) == count and all(line.startswith(f"{path}: ") for line in faults), faults
        assert f"(and {count - 1} more)" in ceasefire("run", "--framework", str(path)).stderr


def test_a_sweep_lists_every_fault_of_its_study(tmp_path):
    done = ceasefire("sweep", written(tmp_path, "runs = 2", "runs = 0\nseed = -1"))
    assert done.exit_code == 2 and len(done.stderr.splitlines()) == 3


def written(folder: Path, old: str = "", new: str = "") -> str:
    assert old in STUDY
    (folder / "study.toml").write_text(STUDY.replace(old, new), "utf-8")
    return str(folder / "study.toml")


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("old", "new", "said"),
    [
        ("runs = 2", "runs = " + "9" * 190, ("runs: got 999", "a whole number from 1 to 10,000,000")),
        ("runs = 2", "runs = 2.5", ("runs: got 2.5", "a whole number from 1 to 10,000,000")),
        ("days = 3.0", 'days = "3 days"', ("days: got '3 days'", "did you mean '3'")),
        ("[0.22, 0.5]", "0.22", ("parameters.reliability: got 0.22", "a list in square brackets")),
        ("response.doubt", "reponse.doubt", ("settings.reponse.doubt", "did you mean 'response.doubt'")),
        ("[0.22, 0.5]", '["22%", "50%"]', ("parameters.reliability", "got '22%'", "did you mean '0.22'")),
        ("[0.22, 0.5]", '["0,22", "0,5"]', ("parameters.reliability", "got '0,22'", "did you mean '0.22'")),
        ("days = 3.0", "days = 3.0\nscenario = 'minks'", ("scenario: got 'minks'", "did you mean 'minsk'")),
        (
            "[settings]",
            "[settings]\n'framework.tier_1.deadline_hours' = 9000",
            ("settings.framework.tier_1",),
        ),
    ],
)
def test_an_error_in_a_study_names_the_file_and_key(old, new, said, tmp_path):
    path = written(tmp_path, old, new)
    done = ceasefire("sweep", path, "--out", str(tmp_path / "out"))
    assert done.exit_code == 2 and done.stdout == ""
    assert done.stderr.startswith(f"ceasefire: {path}: ") and done.stderr.count("\n") == 1
    assert all(part in done.stderr for part in said), done.stderr
    assert "--set" not in done.stderr and [file.name for file in tmp_path.iterdir()] == ["study.toml"]


def test_an_error_in_a_command_line_setting_names_the_set_option(tmp_path):
    done = ceasefire("sweep", written(tmp_path), "--set", "reponse.doubt=0.2")
    assert done.exit_code == 2
    assert done.stderr.startswith("ceasefire: --set: reponse.doubt: got '0.2'")


def test_a_list_with_decimal_commas_runs_with_a_warning(tmp_path, capsys):
    path = written(tmp_path, "reliability = [0.22, 0.5]", '"verification.delay_hours" = [7,5, 24]')
    assert load_study(path).parameters == {"verification.delay_hours": (7, 5, 24)}
    said = "verification.delay_hours = [7,5, 24] is read as 7, 5 and 24; if that is wrong"
    assert f"{said}, {NUMBERS}" in capsys.readouterr().err


@pytest.mark.parametrize("given", ["[0,25, 0,5]", "[\n  0,25,\n  0,5,\n]", "[0,25; 0,5]"])
def test_decimal_commas_that_make_a_study_impossible_are_named_as_the_cause(given, tmp_path):
    done = ceasefire("sweep", written(tmp_path, "[0.22, 0.5]", given))
    assert done.exit_code == 2 and NUMBERS in done.stderr


@pytest.mark.parametrize(
    "given", ["[1,2,3]", "[0,1]", "[1, 2,3,4]", "[0.1,0.2, 0.3]", "['7,5, 24']", "[1] # [7,5, 24]"]
)
def test_lists_without_decimal_commas_are_left_alone(given):
    assert decimal_commas(f"a = {given}") == []


def test_numbers_in_quotes_are_numbers(tmp_path):
    assert load_study(written(tmp_path, "[0.22, 0.5]", '["0.22", "5e-1"]')) == load_study(written(tmp_path))


PLAN = """name = "mine"
title = "T"
summary = "S"
binds = ["Russia"]
deployment.on_line = true
breach.repeated_count = 4
[tier_1]
name = "Support"
trigger = "breach"
opens_hours = 0
deadline_hours = 48
expected_hours = 36
called = ["coalition"]
decision = "each"
preparation = "pre-agreed"
required_strength = 0.3
measures.Russia = ["formal_warning"]
"""


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("deadline_hours = 48", 'deadline_hours = "48"'),
        ("required_strength = 0.3", 'required_strength = " 3e-1 "'),
        ("repeated_count = 4", "repeated_count = 4.0"),
        ("repeated_count = 4", 'repeated_count = "4"'),
        ("on_line = true", 'on_line = "Yes"'),
    ],
)
def test_a_framework_takes_numbers_and_yes_as_spreadsheets_write_them(old, new):
    assert old in PLAN
    meant, written_so = (
        frameworks.from_mapping(parse_toml(text, "x"), "x") for text in (PLAN, PLAN.replace(old, new))
    )
    assert written_so == meant


@pytest.mark.parametrize(
    ("old", "new", "said"),
    [
        ("deadline_hours = 48", 'deadline_hours = "48 h"', "did you mean '48'?"),
        ("deadline_hours = 48", 'deadline_hours = "2 days"', "(h)"),  # 2 would be another deadline
        ("required_strength = 0.3", 'required_strength = "30%"', "did you mean '0.3'?"),
        ("required_strength = 0.3", "required_strength = 2026-02-03", "got 2026-02-03; allowed: a number"),
        ("on_line = true", "on_line = 1", "true or false"),
        ('"breach"', '"ＢＲＥＡＣＨ"', "did you mean 'breach'?"),
        ('name = "mine"', "name = 2026-02-03", "name: got 2026-02-03; allowed: text in quotes"),
    ],
)
def test_an_ambiguous_value_is_rejected_with_a_suggestion(old, new, said):
    assert old in PLAN
    with pytest.raises(BadInput) as caught:
        frameworks.from_mapping(parse_toml(PLAN.replace(old, new), "x"), "x")
    assert str(caught.value).endswith(said) or said in str(caught.value).partition("did you mean")[0]


@pytest.mark.parametrize("runs", ['"2"', "2.0", "2e0", "0x2", '" 2.0 "'])
def test_a_whole_number_may_be_written_in_any_way(runs, tmp_path):
    changed = load_study(written(tmp_path, "runs = 2", f'runs = {runs}\nseed = "{2**64 - 1}"'))
    assert (changed.runs, changed.seed) == (2, 2**64 - 1)


def test_a_study_needs_no_more_than_its_design(tmp_path):
    (tmp_path / "Été 2026 (2).toml").write_text("parameters.reliability = [0.2, 0.5]\n", "utf-8")
    study = load_study(tmp_path / "Été 2026 (2).toml")
    assert study.name == study.title == "t-2026-2"
    assert study.question == "How does cease-fire survival depend on reliability?"


def test_the_name_of_a_scenario_is_a_text(tmp_path):
    path = tmp_path / "mine.toml"
    path.write_text(SCENARIO.replace('"dry-summer"', "2026-02-03"), "utf-8")
    done = ceasefire("run", "--scenario", str(path))
    assert done.exit_code == 2 and done.stdout == ""
    assert (
        f"{path}: name: got 2026-02-03; " in done.stderr
        and 'a text in quotes: name = "2026-02-03"' in done.stderr
    )


def test_an_empty_scenario_is_refused_and_a_name_in_capitals_is_recognised(tmp_path):
    (tmp_path / "mine.toml").write_text("\n", "utf-8")
    assert (
        "mine.toml: file: got 'nothing'" in ceasefire("run", "--scenario", str(tmp_path / "mine.toml")).stderr
    )
    for name in ("MINSK", "ｍｉｎｓｋ"):
        assert "did you mean 'minsk'" in ceasefire("run", "--scenario", name).stderr


def test_a_key_of_the_framework_without_its_prefix_is_recognised():
    done = ceasefire("run", "--set", "tier_1.deadline_hours=24")
    assert done.exit_code == 2 and "did you mean 'framework.tier_1.deadline_hours'" in done.stderr


@pytest.mark.parametrize(
    ("typed", "key", "guess"),
    [
        ("deadline_hours=24", "deadline_hours", "framework.tier_1.deadline_hours"),
        ("reliability=22%", "reliability", "0.22"),
        ("violator=Strongly", "violator", "strongly"),
    ],
)
def test_an_error_names_the_key_as_it_was_typed(typed, key, guess):
    done = ceasefire("run", "--set", typed)
    assert done.exit_code == 2
    assert f"--set: {key}: got " in done.stderr and f"did you mean {guess!r}?" in done.stderr


def test_files_that_a_study_names_are_found_beside_it_and_kept_with_it(tmp_path):
    folder = tmp_path / "claims"
    folder.mkdir()
    framework_text = (frameworks.DATA / "frameworks" / "article-5.toml").read_text("utf-8")
    (folder / "plan.toml").write_text(framework_text.replace('"article-5"', '"mine"'), "utf-8")
    (folder / "dry.toml").write_text(SCENARIO, "utf-8")
    (folder / "dove.py").write_text("", "utf-8")
    more = 'framework = "plan.toml"\nscenario = "dry.toml"\n'
    path = written(folder, "[settings]", more + '[settings]\n"rules.russia" = "dove.py:Dove"')
    study = load_study(path)
    assert set(study.files) == {"plan.toml", "dry.toml"}
    assert study.settings["rules.russia"] == os.path.relpath(folder / "dove.py") + ":Dove"
    plain = study.model_copy(update={"settings": {}})
    (tmp_path / "results").mkdir()
    (tmp_path / "results" / "study.toml").write_text(study_toml(plain), "utf-8")
    shutil.rmtree(folder)
    assert stored_study(tmp_path / "results") == plain
    point = design_of(plain).points[0].scenario
    assert point.framework.name == "mine" and point.values["monitoring.night"] == 0.3
    moved = plain.model_copy(update={"files": {}})
    with pytest.raises(BadInput, match="mine: "):
        design_of(moved)
    assert with_stored_files(moved, tmp_path / "results") == plain


def test_a_folder_of_results_opens_no_file_that_its_study_names(tmp_path):
    (tmp_path / "secret.toml").write_text("password = 1", "utf-8")
    written(tmp_path, "[settings]", 'framework = "secret.toml"\n[settings]')
    assert stored_study(tmp_path).files == {}


SHORT = settings(max_examples=100, derandomize=True, deadline=None)
JUNK = (
    "", "x = 1", "[settings]", "[[points]]", "= {", '"""', "runs = -1", "runs = 1979-05-27", "a.b.c = inf", "set = 3",
    "parameters = [1, {a = 2}]", "x = " + "[" * 60, "name = ''", "named.a.b = 1", 'sample.keys = "evidence"', "\x00",
)  # fmt: skip


def mutated(text: str, chance: random.Random) -> str:
    lines = text.splitlines()
    for _ in range(chance.randint(1, 3)):
        place = chance.randrange(len(lines))
        if chance.random() < 0.4:
            lines[place] = chance.choice(JUNK)
        elif chance.random() < 0.5:
            lines.insert(chance.randrange(len(lines)), lines[place])
        elif lines[place]:
            cut = chance.randrange(len(lines[place]))
            lines[place] = lines[place][:cut] + chance.choice('"{}[]=.,#\\\u2028é0') + lines[place][cut + 1 :]
    return "\n".join(lines)


def test_mutated_studies_and_scenarios_give_a_value_or_one_message(tmp_path):
    chance, good, bad = random.Random(20260203), 0, 0
    studies, scenarios = (sorted(folder.glob("*.toml")) for folder in (STUDIES, SHIPPED))
    path = tmp_path / "mine.toml"
    begun = time.process_time()
    for turn in range(120):
        study = mutated(studies[turn % len(studies)].read_text("utf-8"), chance)
        path.write_text(mutated(scenarios[turn % len(scenarios)].read_text("utf-8"), chance), "utf-8")
        for read in (
            lambda text=study: parse_study(parse_toml(text, "x"), "x"),
            lambda: read_patch(str(path)),
        ):
            try:
                read()
                good += 1
            except BadInput as fault:
                assert "\n" not in str(fault) and len(str(fault)) < 4000
                bad += 1
    assert good > 20 and bad > 20
    assert time.process_time() - begun < 60


@pytest.mark.slow
@SHORT
@given(st.text(max_size=30))
def test_any_text_is_toml_or_one_message(text):
    try:
        parse_toml(text, "x")
    except BadInput as fault:
        assert str(fault).startswith("x: ") and "\n" not in str(fault)


@SHORT
@given(st.floats(0, 1), st.sampled_from(["{:.3f}", "{:e}", " {:g} "]))
def test_a_number_in_quotes_is_that_number(value, form):
    text = form.format(value)
    assert unquote_number("reliability", text) == float(text)
    assert unquote_number("us.initial_stance", text) == text


def test_no_value_is_suggested_for_a_number_in_another_unit():
    found = {text: meant(text, "h") for text in ("24 h", "24 hours", "2 days", "70%")}
    assert found == {"24 h": "24", "24 hours": "24", "2 days": None, "70%": "0.7"}


def test_a_value_is_suggested_only_if_it_is_unambiguous():
    found = {text: meant(text) for text in ("22%", "22,5 %", "0,22", "24 h", "1,234", "high", "", "1.2.3")}
    assert found == {
        "22%": "0.22", "22,5 %": "0.225", "0,22": "0.22", "24 h": "24", "1,234": None, "high": None, "": None,
        "1.2.3": None,
    }  # fmt: skip
