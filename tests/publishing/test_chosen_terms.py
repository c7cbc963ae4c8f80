"""The finding on the best terms reads the rows of the design's answer that its names promise."""

import math

import pandas as pd
import pytest

from analysis.wording.named_numbers import registry
from ceasefire.publishing.paper.chosen_terms import COLUMNS, GAIN, OVER, RISK, SURVIVAL, choice_numbers
from ceasefire.publishing.paper.claims import judge
from ceasefire.publishing.paper.plan import PaperResults, load_plan
from tests.support.made_numbers import CLAIMS

LEVELS = {"the plan": (70, 0.6), "a; b": (80, 0.9), "c": (95, 3.0), "d": (60, 0.1)}


def row(option, quantity, value, chosen, term=None, assumptions="varied", assumption=None, deciding=None):
    return [
        option,
        option == chosen,
        term,
        assumptions,
        assumption,
        deciding,
        quantity,
        value,
        value - 1,
        value + 1,
    ]


def numbers_of(folder, chosen):
    rows = [
        row(option, quantity, value / divisor, chosen, assumptions=assumptions)
        for assumptions, divisor in (("default", 2), ("varied", 1))
        for option, values in LEVELS.items()
        for quantity, value in zip((SURVIVAL, RISK), values, strict=True)
    ]
    if chosen:
        rows += [
            row("c", GAIN, 25, chosen),
            row(chosen, GAIN, 10, chosen),
            row(chosen, GAIN, 3, chosen, term="a"),
            row(chosen, GAIN, -3, chosen, term="b"),
            row(chosen, f"{RISK}, at one end", 2, chosen, assumption="x", deciding=True),
            row(chosen, f"{RISK}, at one end", 1, chosen, assumption="y", deciding=False),
            row(chosen, OVER, 30, chosen),
            row("the plan", OVER, 20, chosen),
        ]
    results = PaperResults(load_plan(), folder)
    results.folder("choices").mkdir()
    pd.DataFrame(rows, columns=COLUMNS).to_csv(results.file("choices"), index=False)
    return registry(choice_numbers(results))


def test_each_case_has_its_own_terms_and_levels(tmp_path):
    numbers = numbers_of(tmp_path, chosen="a; b")
    for case, option in {"plan": "the plan", "chosen": "a; b", "longest": "c", "safest": "d"}.items():
        survival, risk = (numbers[f"choices.{key}.{case}"] for key in ("holds", "war"))
        assert survival.what == option
        assert (100 * survival.value, 100 * risk.value) == pytest.approx(LEVELS[option])
        assert survival.high - survival.low == pytest.approx(0.02)
        assert numbers[f"choices.default.war.{case}"].value == pytest.approx(risk.value / 2)
    values = [numbers[f"choices.{name}"].value for name in ("gain", "over.chosen", "over.plan")]
    assert values == pytest.approx([0.1, 0.3, 0.2])
    assert numbers["choices.deciding"].what == "x"
    assert (numbers["choices.clear"].what, numbers["choices.idle"].what) == ("“a”", "“b”")


def test_no_choice_is_claimed_if_no_option_is_within_the_limit(tmp_path):
    numbers = numbers_of(tmp_path, chosen=None)
    verdicts = judge(CLAIMS, numbers)
    assert math.isnan(numbers["choices.holds.chosen"].value)
    assert verdicts["choice-lead"].say.startswith("Other terms bring no clear gain")
    assert verdicts["choice"].say.startswith("No option")
