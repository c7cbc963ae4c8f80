"""Format the extra tables that ``--all`` prints on endings, partners' choices, attacks and harm."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from analysis.answers.main_table import MainTable
from analysis.answers.study_facts import TableLine
from analysis.estimation.estimate_table import UKRAINE_ALONE
from analysis.estimation.quantities import CHOICES, OPTIONS, QUIET_SURVIVAL, SURVIVAL_WITHOUT_MAJOR_ATTACK
from analysis.estimation.quantity_names import KEYS
from analysis.estimation.run_amounts import QUIET_BELOW
from analysis.formats.tables import text_table
from analysis.results.uncertainty import Uncertainty
from analysis.sensitivity.harm import ENDINGS
from environment.support.formatting import between, filled, fixed, format_percent, format_points

MOST_MARKERS = 8


class QuantityColumn(NamedTuple):
    """A column of numbers: its heading, and the quantity and any baseline that select its estimates."""

    head: str
    quantity: str
    baseline: str = ""


def detail_tables(answer: MainTable) -> Iterator[str]:
    """Yield text tables on endings, partners' choices and major attacks, if the runs recorded them."""
    if not answer.table.points:
        return
    survival = answer.table.survival
    yield from _table(
        answer,
        f"Cease-fires that last {answer.period}, and how the others end",
        f"Quiet: violence averages less than {QUIET_BELOW:.0%} of open war, which still allows months of strikes.",
        [
            QuantityColumn("lasts", survival),
            QuantityColumn("lasts without\na major attack", SURVIVAL_WITHOUT_MAJOR_ATTACK),
            QuantityColumn("lasts and is quiet", QUIET_SURVIVAL),
            QuantityColumn("collapses", KEYS["collapse_risk"]),
            QuantityColumn("is renounced", KEYS["renunciation_risk"]),
        ],
    )
    heads = [f"{who}:\n{option}" for who in ("all partners", "United States") for option in OPTIONS]
    yield from _table(
        answer,
        "What partners choose when they are asked to respond to a Russian breach",
        "Shares of all choices. Support is without combat.",
        [QuantityColumn(head, key) for head, key in zip(heads, CHOICES, strict=True)],
    )
    yield from _table(
        answer,
        "Major attacks, and the parts of the partners' contribution to survival",
        "Halting: an attack ends the cease-fire less often than with Ukraine alone. Deterrence: the rest, which is "
        "fewer attacks, net of direct war and renunciation.",
        [
            QuantityColumn("attacks that grew from\na lesser breach", KEYS["attacks_from_escalation_share"]),
            QuantityColumn("attacks that\nRussia calls off", KEYS["attacks_called_off_share"]),
            QuantityColumn("deterrence,\npercentage points", KEYS["gain_from_deterrence"], UKRAINE_ALONE),
            QuantityColumn("halting,\npercentage points", KEYS["gain_from_halting"], UKRAINE_ALONE),
        ],
    )


def harm_tables(uncertainty: Uncertainty) -> Iterator[str]:
    """Yield the tables on the parameter sets in which the partners do harm; none if there is no such set."""
    if len(uncertainty.endings):
        heads = [
            "ending",
            "framework",
            UKRAINE_ALONE,
            "difference, points\n[95% Monte Carlo interval]",
            "median day",
        ]
        rows = [
            [
                ENDINGS[row["ending"]],
                format_percent(row["plan"]),
                format_percent(row["ukraine_alone"]),
                format_points(row["difference"], signed=True) + _brackets(row["low"], row["high"], 0),
                fixed(row["median_day"], 0),
            ]
            for row in uncertainty.endings.to_dict("records")
        ]
        yield f"How cease-fires end where the partners do harm\n\n{text_table(heads, 'l', rows).text()}"
    if len(uncertainty.markers):
        heads = ["parameter", "mean in\nharmful sets", "mean in\nall sets", "z", "significant\n(Bonferroni)"]
        rows = [
            [key, f"{in_harm:.3g}", f"{mean:.3g}", f"{z:.1f}", "yes" if clear else "no"]
            for key, in_harm, mean, _, z, clear in uncertainty.markers.head(MOST_MARKERS).itertuples(
                index=False
            )
        ]
        yield f"The parameters that differ most in the harmful sets\n\n{text_table(heads, 'lr', rows).text()}"


def _table(answer: MainTable, title: str, note: str, columns: Sequence[QuantityColumn]) -> Iterator[str]:
    def has_estimate(line: TableLine, column: QuantityColumn) -> bool:
        return answer.row(line, column.quantity, column.baseline).is_known

    shown = [column for column in columns if any(has_estimate(line, column) for line in answer.lines)]
    lines = [line for line in answer.lines if any(has_estimate(line, column) for column in shown)]
    if lines:
        rows = [[answer.title(line), *(_cell(answer, line, column) for column in shown)] for line in lines]
        table = text_table([answer.first_heading, *(column.head for column in shown)], "l", rows)
        note = filled(f"{note} Brackets: 95% Monte Carlo intervals.")
        yield "\n".join([title, note, "", table.text()])


def _cell(answer: MainTable, line: TableLine, column: QuantityColumn) -> str:
    row = answer.row(line, column.quantity, column.baseline)
    digits = 1 if column.baseline else 0
    if not row.is_known:
        return "-"
    value = format_points(row.value, digits, signed=True) if column.baseline else format_percent(row.value)
    return value + _brackets(row.low, row.high, digits)


def _brackets(low: float, high: float, digits: int) -> str:
    return f" {between(low, high, digits, style=format_points)}" if low < high else ""
