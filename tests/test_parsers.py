"""Properties of our own parsers, on drawn texts: a value or one message, and what is written reads back."""

import random
import time
import tomllib
from pathlib import Path

from hypothesis import given, settings
from hypothesis import strategies as st

from environment.errors import BadInput
from environment.toml_files import parse_toml
from experiments.keys import meant, unquote_number
from experiments.plan import toml_value
from experiments.scenario import SHIPPED, read_patch
from experiments.study import SHIPPED as STUDIES
from experiments.study import parse_study

SHORT = settings(max_examples=100, derandomize=True, deadline=None)
PLAIN = st.booleans() | st.integers(-(2**63), 2**63 - 1) | st.floats(allow_nan=False) | st.text(max_size=20)
NESTED = st.recursive(
    PLAIN, lambda inner: st.lists(inner) | st.dictionaries(st.text(max_size=8), inner), max_leaves=8
)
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


def test_mutated_studies_and_scenarios_give_a_value_or_one_message(tmp_path: Path) -> None:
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


@SHORT
@given(NESTED)
def test_a_value_that_is_written_reads_back(value: object) -> None:
    assert tomllib.loads(f"a = {toml_value(value)}")["a"] == value


@SHORT
@given(st.text(max_size=30))
def test_any_text_is_toml_or_one_message(text: str) -> None:
    try:
        parse_toml(text, "x")
    except BadInput as fault:
        assert str(fault).startswith("x: ") and "\n" not in str(fault)


@SHORT
@given(st.floats(0, 1), st.sampled_from(["{:.3f}", "{:e}", " {:g} "]))
def test_a_number_in_quotes_is_that_number(value: float, form: str) -> None:
    text = form.format(value)
    assert unquote_number("reliability", text) == float(text)
    assert unquote_number("us.initial_stance", text) == text


def test_a_number_with_another_unit_is_no_guess() -> None:
    found = {text: meant(text, "h") for text in ("24 h", "24 hours", "2 days", "70%")}
    assert found == {"24 h": "24", "24 hours": "24", "2 days": None, "70%": "0.7"}


def test_what_was_meant_is_guessed_only_where_one_reading_is_possible() -> None:
    found = {text: meant(text) for text in ("22%", "22,5 %", "0,22", "24 h", "1,234", "high", "", "1.2.3")}
    assert found == {
        "22%": "0.22", "22,5 %": "0.225", "0,22": "0.22", "24 h": "24", "1,234": None, "high": None, "": None,
        "1.2.3": None,
    }  # fmt: skip
