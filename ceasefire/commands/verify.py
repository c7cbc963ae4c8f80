"""``ceasefire verify``: check the files of a results folder against their checksums."""

from __future__ import annotations

from dataclasses import asdict
from pathlib import Path
from typing import TYPE_CHECKING

from ceasefire.commands.output import print_json
from environment.errors import CeasefireError
from environment.support.formatting import for_terminal
from experiments.storage.folder import read_provenance
from experiments.storage.old_formats import origin_of

if TYPE_CHECKING:
    from experiments.storage.integrity import Report


class DamagedResults(CeasefireError):
    """A results folder is damaged or incomplete."""


def verify_command(folder: str, form: str = "text") -> None:
    """Check a results folder and print each problem with its remedy. Raise `DamagedResults` if there is any."""
    from experiments.storage.integrity import folder_advice, inspect_with_changes

    report = inspect_with_changes(Path(folder))
    provenance = read_provenance(Path(folder))
    origin = origin_of(provenance).made_by if provenance else None
    if form == "json":
        values = {"folder": folder, "verdict": _verdict(report), **asdict(report), "made_by": origin}
        print_json(values)
    else:
        for fault in report.faults:
            print(for_terminal(f"{fault.file}: {fault.what}. What to do: {fault.do}."))
        print(
            for_terminal(
                f"{report.files} files match their checksums, with {report.rows} runs in {report.shards} shards."
            )
        )
        if report.unchecked:
            names = (name if name.isprintable() else ascii(name) for name in report.unchecked)
            print(for_terminal(f"Further files, which were not checked: {', '.join(names)}."))
        if not report.finished and (report.expected is not None or not report.faults):
            print(for_terminal(_shortfall(report, folder_advice(Path(folder)).finish())))
        if origin:
            print(for_terminal(origin))
    if report.faults or not report.complete:
        raise DamagedResults(f"{folder}: {_verdict(report)}")


def _verdict(report: Report) -> str:
    if report.faults:
        number = len(report.faults)
        return f"{number} fault{'s' if number > 1 else ''} found"
    return "whole" if report.complete else "incomplete"


def _shortfall(report: Report, advice: str) -> str:
    do = "a sweep is still writing to it" if report.being_written else advice
    if report.expected is None:
        return f"incomplete: {report.shards} shards of an unknown total; {do}"
    if report.shards == report.expected:
        return (
            f"incomplete: all {report.expected} shards so far are stored, but the sweep has not ended; {do}"
        )
    return f"incomplete: {report.shards} of {report.expected} shards; {do}"
