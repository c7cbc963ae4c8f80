"""The layout of an exhibit, its patterns and its table, from plain estimates."""

import random

from analysis.answers.exhibit import Exhibit
from analysis.answers.exhibit_table import Bracket, Column, ExhibitTable, Row
from analysis.answers.patterns import Pattern, change_line
from analysis.estimation.reported import Estimate
from analysis.estimation.verdicts import SMALL_RATE, Difference, Verdict
from analysis.estimation.vocabulary import POINTS
from analysis.wording.notes import ADVICE, Note, Rank
from analysis.wording.number_format import NumberFormat
from tests.support.exhibits import number_in, statements

GAIN = Difference(Estimate(0.30, 0.28, 0.32, p05=0.17, p95=0.46))
LOSS = Difference(Estimate(-0.10, -0.12, -0.08, p05=-0.30, p95=0.07))
NONE = Difference(Estimate(0.0, -0.002, 0.002))
UNCLEAR = Difference(Estimate(0.02, -0.01, 0.05))


def table_of(*rows, **options):
    numbers = NumberFormat.of("%", [row.level for row in rows])
    return ExhibitTable(
        case_head="reliability", level_head="survival", numbers=numbers, cases=rows, **options
    )


def test_the_parts_are_printed_in_a_fixed_order_and_empty_ones_are_omitted():
    table = table_of(
        Row("0%", 0.6, None),
        Row("100%", 0.9, GAIN),
        Row("Ukraine alone", 0.6, NONE, is_baseline=True),
        Row("monitoring only", 0.5, LOSS, is_baseline=True),
        further=[Column.of_levels("attacks", " a year", [1.9, 0.9, 1.9, 2.4])],
    )
    exhibit = Exhibit(
        question="Title",
        results=["First.", "Second."],
        heads=table.heads,
        rows=table.rows,
        rests_on=["Faith.", "", "Faith."],
        source=table.source("the plan", "8 runs, seed 1"),
        advice=["Run more."],
        method=["A definition."],
    )
    assert [" ".join(line.split()) for line in exhibit.text().splitlines()][:13] == [
        "Title",
        "",
        "Result First.",
        "Second.",
        "",
        "reliability survival difference, points attacks",
        "(90% range)",
        "0% 60% reference 1.9",
        "100% 90% +30 (17 to 46) 0.9",
        "Ukraine alone 60% about the same 1.9",
        "monitoring only 50% -10 (-30 to +7) 2.4",
        "",
        "Rests on Faith.",
    ]
    assert exhibit.text().endswith("before rounding.\n\nRun more.")
    assert exhibit.text(everything=True).endswith("Run more.\n\nDefinitions and method:\n- A definition.")


def test_a_table_has_one_kind_of_bracket():
    reference = Row("a", 0.6, None)
    with_unclear_row = table_of(reference, Row("b", 0.9, GAIN), Row("c", 0.62, UNCLEAR))
    assert with_unclear_row.bracket is Bracket.RANGE
    assert with_unclear_row.rows[2][2] == "+2, unclear"
    without_range = Difference(LOSS.estimate.bare)
    mixed = table_of(reference, Row("b", 0.9, GAIN), Row("c", 0.5, without_range))
    assert [row[2] for row in mixed.rows[1:]] == ["+30 (28 to 32)", "-10 (-12 to -8)"]
    assert "95% interval" in mixed.heads[2]
    only_a_baseline = table_of(reference, Row("b", 0.62, UNCLEAR), Row("alone", 0.5, LOSS, is_baseline=True))
    assert [row[2] for row in only_a_baseline.rows[1:]] == ["+2, unclear", "-10 (-30 to +7)"]
    assert "-1 to +5 points" in only_a_baseline.noise_note and not with_unclear_row.noise_note
    assert table_of(reference, Row("b", 0.9, GAIN), has_ranges=False).bracket is Bracket.NOISE


def test_notes_go_to_the_part_for_their_rank_and_commands_stay_outside():
    exhibit = Exhibit(question="Title", results=["Result."]).with_notes(
        [
            Note("Too short. Run: sweep", Rank.WARNING, brief="Too short.", command="sweep"),
            Note("Assumed. Vary x.", Rank.BASIS, brief="Assumed."),
            "Two runs failed.",
            Note("Run more.", topic=ADVICE),
            Note("A definition.", Rank.DEFINITION),
        ]
    )
    assert (exhibit.warnings, exhibit.rests_on) == (["Too short."], ["Assumed."])
    assert exhibit.caveats == ["Two runs failed."]
    assert exhibit.advice == ["Run: sweep", "Run more."]
    assert exhibit.method == ["Assumed. Vary x.", "A definition."]


def test_levels_differ_in_the_direction_of_the_verb():
    generator = random.Random(1)
    seen = set()
    for _ in range(500):
        unit = generator.choice(["%", POINTS, " a year", ""])
        before = generator.uniform(0.1, 0.5) * 10 ** generator.randint(-3, 0 if unit in ("%", POINTS) else 4)
        change = before * generator.choice([-1, 1]) * 10 ** generator.uniform(-2, -0.1)
        estimate = Estimate.around(change, abs(change) * 10 ** generator.uniform(-1, 1))
        difference = Difference(estimate, SMALL_RATE.of(before))
        levels = (before, before + change)
        numbers = NumberFormat.of(unit, levels, apart=[levels] if difference.is_change else [])
        line = change_line(
            setting="the delay",
            values=("6", "72 hours"),
            quantity="the outcome",
            levels=levels,
            difference=difference,
            numbers=numbers,
            others=generator.choice([{}, {"the incentive": "averaged"}]),
        )
        [(pattern, gaps)] = statements(line)
        seen.add(pattern)
        assert (pattern is Pattern.SAME) == (difference.verdict is Verdict.SMALL)
        assert (pattern is Pattern.UNCLEAR) == (difference.verdict is Verdict.UNDECIDED)
        if difference.is_change:
            assert gaps["before"] != gaps["after"].removesuffix("" if unit == "%" else unit), line
            printed = number_in(gaps["after"]) - number_in(gaps["before"])
            assert printed >= 0 if pattern is Pattern.RAISES else printed <= 0, line
    assert seen == {Pattern.RAISES, Pattern.LOWERS, Pattern.SAME, Pattern.UNCLEAR}
