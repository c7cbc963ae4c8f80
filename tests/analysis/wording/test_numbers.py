"""Test named numbers: their names, LaTeX macros, CSV selectors and JSON files."""

from __future__ import annotations

import json
import math
import re
from dataclasses import replace

import pytest

from analysis.wording.named_numbers import (
    NAME,
    NamedEstimate,
    Selector,
    macro,
    macros,
    name_of,
    number,
    numbers_json,
    numbers_tex,
    printed,
    read_numbers,
    registry,
    round_significant,
)
from environment.errors import BadInput
from environment.support.formatting import fixed, typeset

ONE = NamedEstimate(
    0.7338497713, 0.5913, math.nan, name="reliability.effect.0.41", what="the effect at r = .41", study="reliability",
    source="effect.csv: framework=multi-tier, reliability=0.41, outcome=violence, column effect", seed=1, runs=120,
    replay=("ceasefire run",),
)  # fmt: skip
TWO = replace(ONE, name="reliability.direct_war_risk.0.41", value=-0.0333, low=-0.006, high=0.072, digits=3)


@pytest.mark.parametrize(
    ("parts", "name", "said"),
    [
        (("reliability", "effect", "0.41"), "reliability.effect.0.41", "CfReliabilityEffectAtZeroPointFourOne"),
        (
            ("us-backing", "effect", "conditional", "0.745"),
            "us-backing.effect.conditional.0.745",
            "CfUsBackingEffectAtConditionalAndZeroPointSevenFourFive",
        ),
        (("x", "effect", -0.5), "x.effect.-0.5", "CfXEffectAtMinusZeroPointFive"),
        (("x", "effect", "1e-05"), "x.effect.1e-05", "CfXEffectAtOneEMinusZeroFive"),
        (("a", "agreed", "None / or|tier 3"), "a.agreed.none-or|tier-3", "CfAAgreedAtNoneOrOrTierThree"),
    ],
)  # fmt: skip
def test_names_and_their_macros(parts, name, said):
    assert name_of(*parts) == name
    assert NAME.fullmatch(name)
    assert macro(name) == said and said.isalpha()


def test_a_name_of_only_punctuation_is_refused():
    with pytest.raises(BadInput):
        name_of("?", "effect")


def test_colliding_macro_names_are_made_unique():
    names = ["a.effect.x-y", "a.effect.x_y", "a.effect.x+y", "a.effect.xy", "a.effect.x-yInterval".lower()]
    found = list(macros(names).values())
    assert len(set(found)) == len(found)
    both = [*found, *(each + "Interval" for each in found)]
    assert len(set(both)) == len(both)
    assert macros(["a.x-interval", "a.x"])["a.x"] != "CfAX"  # whose interval would be the first one


def test_a_value_is_shown_as_it_is_rounded():
    assert [fixed(v, 2) for v in (0.005, -0.001, 1.0, -0.25)] == ["0.01", "0.00", "1.00", "-0.25"]
    assert fixed(math.nan, 2) == fixed(math.inf, 2) == "-"
    assert round_significant(1 / 3) == 0.3333333333 and math.copysign(1, round_significant(-0.0)) == 1


def test_a_registry_is_written_and_read_back(tmp_path):
    path = tmp_path / "numbers.json"
    path.write_text(numbers_json(registry([TWO, TWO])), "utf-8")
    assert read_numbers(path) == {TWO.name: TWO}
    path.write_text(numbers_json(registry([ONE])), "utf-8")
    said = json.loads(path.read_text("utf-8"))[ONE.name]
    assert (said["high"], said["text"], said["interval"]) == (None, "0.73", "")
    assert math.isnan(read_numbers(path)[ONE.name].high)


def test_two_numbers_of_one_name_are_refused():
    with pytest.raises(BadInput, match=r"reliability\.effect"):
        registry([ONE, replace(ONE, value=0.5)])


@pytest.mark.parametrize("text", ["", "[]", "{}x", '{"a.b": 3}', '{"a.b": {"name": 3}}'])
def test_a_malformed_numbers_file_is_refused(text, tmp_path):
    path = tmp_path / "numbers.json"
    path.write_text(text, "utf-8")
    with pytest.raises(BadInput):
        read_numbers(path)


def test_macros_of_a_registry_are_lines_of_latex():
    lines = numbers_tex(registry([ONE, TWO])).splitlines()
    assert lines[0].startswith("%")
    assert lines[1] == r"\newcommand{\CfReliabilityEffectAtZeroPointFourOne}{0.73}% reliability.effect.0.41"
    assert lines[2].endswith(r"{\ensuremath{-}0.033}% reliability.direct_war_risk.0.41")
    assert re.fullmatch(r"\\newcommand{\\[A-Za-z]+Interval}{\[\\ensuremath{-}0\.006, 0\.072\]}", lines[3])


def test_a_selector_finds_its_cell():
    said = {"framework": "multi-tier", "parameter": "us.initial_stance;reliability"}
    rows = [
        said | {"value": f"a, b;{r}", "outcome": o, "effect": e}
        for r, o, e in (("0.4", "violence", "1"), ("0.5", "violence", "2"), ("0.5", "days", "3"))
    ]
    where = Selector(
        "effect.csv", (("us.initial_stance", "a, b"), ("reliability", "0.5"), ("outcome", "days")), "effect"
    )
    assert Selector.parse(str(where)) == where
    assert where.find(rows) == "3"
    with pytest.raises(BadInput, match="2 rows match"):
        replace(where, row=(("reliability", "0.5"),)).find(rows)
    with pytest.raises(BadInput, match="column"):
        replace(where, column="nothing").find(rows)
    with pytest.raises(BadInput):
        Selector.parse("effect.csv")


def test_numbers_are_printed_with_fixed_decimals():
    given = [(0.405, 2), (-0.0004, 3), (-0.126, 2), (12345.6, 0), (math.nan, 2)]
    texts = [typeset(value + 1e-9, digits) for value, digits in given]
    assert texts == ["0.41", "0.000", "−0.13", "12,346", "n/a"]
    share = printed(number("a.b", 0.0331, low=-0.02, high=0.0861, digits=3))
    assert (share["percent"], share["percent_interval"]) == ("3.3", "[−2.0, 8.6]")
