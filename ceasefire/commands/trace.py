"""``ceasefire trace``: find a reported number and recalculate it from the stored runs."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from ceasefire.commands.output import Output
from environment.errors import BadInput, CeasefireError

if TYPE_CHECKING:
    from analysis.wording.named_numbers import NamedEstimate

RESULTS = Path("results")
"""The folder that is searched for reports if ``--report`` is not given."""
MOST_CANDIDATES = 40


class UnconfirmedNumber(CeasefireError):
    """The stored runs are damaged or do not reproduce a reported number."""


def trace_command(number: str, report: str | None, form: str) -> None:
    """Find a reported number, recalculate it and print its source. If several match, list them instead.

    Parameters
    ----------
    number
        Its name, its macro, or its value as printed.
    report
        A report or its results folder. By default, all reports under ``results/`` are searched.
    """
    from ceasefire.publishing.trace import as_json, as_text, full, trace

    matches, output = _find(number, report), Output(form)
    if len(matches) > 1:
        output.show(lambda: _as_json(matches), lambda: _as_list(number, matches))
        return
    ((place, each),) = matches
    traced = trace(place, each)
    output.show(lambda: as_json(traced), lambda: "\n".join(as_text(traced)))
    bad = [shard.name for shard in traced.shards if shard.fault]
    if bad:
        raise UnconfirmedNumber(
            f"{bad[0]}: the file does not match its checksum, so {each.name} cannot be trusted"
        )
    if not (traced.is_earlier or traced.equal):
        now = full(traced.recalculated) if traced.recalculated else "nothing"
        raise UnconfirmedNumber(f"{each.name} is reported as {full(each)}, and the stored runs give {now}")


def _as_json(matches: Sequence[tuple[Path, NamedEstimate]]) -> list[dict[str, object]]:
    return [{"report": str(place), **each.as_json()} for place, each in matches]


def _as_list(number: str, matches: Sequence[tuple[Path, NamedEstimate]]) -> str:
    """Format a list of the numbers that match an ambiguous query, with advice on how to select one."""
    names = {each.name for _, each in matches}
    lines = [f"{number} is printed for {len(matches)} numbers; trace one by its name:"]
    if len(names) == 1:
        lines = [f"{names.pop()} appears in {len(matches)} reports; choose one with --report:"]
    for place, each in matches[:MOST_CANDIDATES]:
        lines.append(f"  {each.name}  {each.text} {each.interval}  {each.what}  ({place})")
    more = len(matches) - MOST_CANDIDATES
    return "\n".join([*lines, *([f"  and {more} more"] if more > 0 else [])])


def _find(number: str, report: str | None) -> list[tuple[Path, NamedEstimate]]:
    """Return the reported numbers that match a name, macro or value, each with the path of its report."""
    from analysis.wording.named_numbers import JSON, read_numbers
    from ceasefire.publishing.trace import candidates, reports_under, unknown_number

    if report is not None:
        places = reports_under([Path(report)])
        value, allowed = report, "a report, or a results folder with one (ceasefire report makes it)"
    else:
        places = reports_under([Path(), *(sorted(RESULTS.iterdir()) if RESULTS.is_dir() else ())])
        value, allowed = "nothing", "a report (none is under results/; ceasefire report DIR makes one)"
    if not places:
        raise BadInput("--report", value, allowed)
    known = {place: read_numbers(place / JSON) for place in places}
    matches = [(place, each) for place, numbers in known.items() for each in candidates(numbers, number)]
    if not matches:
        raise unknown_number((name for numbers in known.values() for name in numbers), number)
    return matches
