"""Deliver a command's result as ``--out`` and ``--format`` ask."""

from __future__ import annotations

import json
import os
from collections.abc import Callable, Collection, Mapping
from pathlib import Path
from typing import TYPE_CHECKING

from ceasefire.commands.options import check_out
from environment.support.platforms import prints_unicode, shell_quote
from experiments.storage.export_folder import LOOSE_FILES, ExportKind, export_to

if TYPE_CHECKING:
    from analysis.results.exports.runs_file import WithRuns
    from analysis.results.result import Result


class Output:
    """The folder and the format of a command. Create it before the work, so that a bad folder is refused at once.

    The methods take functions, so that only what was asked for is rendered.

    Parameters
    ----------
    form, out
        The values of ``--format`` and ``--out``.
    names
        The files that will be written into the folder.
    escaped
        As for `print_json`.
    """

    def __init__(
        self, form: str, out: str | None = None, names: Collection[str] = (), escaped: bool = True
    ) -> None:
        self.folder = check_out(out, names=names)
        self._form, self._escaped = form, escaped

    def write(self, files: Callable[[], Mapping[str, str | bytes]], kind: ExportKind = LOOSE_FILES) -> None:
        """Write files, given by name, into the folder if there is one; see `export_to`."""
        if self.folder is not None:
            export_to(self.folder, files(), "--out", kind)

    def save(self, save: Callable[[Path], object]) -> None:
        """Let a result save itself into the folder if there is one."""
        if self.folder is not None:
            save(self.folder)

    def show(self, values: Callable[[], object], text: Callable[[], object]) -> None:
        """Print the values as JSON, or else the text."""
        if self._form == "json":
            print_json(values(), self._escaped)
        else:
            print(text())


def print_place(folder: Path, result: Result, everything: bool, runs: WithRuns | None = None) -> None:
    """Print the last lines of a sweep, which say where its answer is stored and how to open it."""
    from analysis.results.exports.answer_files import describe_place, stored_chart
    from experiments.storage.folder import RESULTS

    if not everything:
        print("Add --all for the definitions, the method and further tables.")
    offer_explanation(folder, result)
    print(describe_place(folder, stored_chart(folder), runs=runs))
    command = ["ceasefire", "app"]
    parent = Path(os.path.normpath(folder / ".."))  # also of "."
    if parent.resolve() != RESULTS.resolve():
        command += ["--results", str(parent)]
    print(f"To see it in a browser, under Your results, run: {' '.join(map(shell_quote, command))}")


def offer_explanation(folder: str | Path, result: Result, *options: str) -> None:
    """Print the command that explains an answer whose outcomes disagree. `options` are those that chose its cases."""
    if quantity := result.answer().to_explain:
        words = ["ceasefire", "effects", str(folder), *options, "--quantity", quantity, "--why"]
        print(f"The outcomes disagree. To learn why, run: {' '.join(map(shell_quote, words))}")


def print_answer(result: Result, everything: bool) -> None:
    """Print the answer of a result as text; `everything` adds its definitions and its method."""
    print(result.displayed().text(everything), end="\n\n", flush=True)


def print_result(result: Result, folder: str | Path | None = None, **further: object) -> None:
    """Print a result as JSON: its `to_dict`, any `folder` that has its files, and any `further` keys."""
    place = {} if folder is None else {"folder": str(folder)}
    print_json(result.to_dict() | place | further)


def print_json(values: object, escaped: bool = True) -> None:
    """Print values as JSON. Unless `escaped`, characters beyond ASCII stay readable if the output can encode them."""
    print(json.dumps(values, indent=2, ensure_ascii=escaped or not prints_unicode()))
