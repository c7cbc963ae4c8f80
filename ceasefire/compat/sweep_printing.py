"""Adapters for the objects through which the sweep command printed its answer before it called the library."""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

import pandas as pd

from analysis.conclusions.grid import ALTERNATIVES, Draft, write_outputs
from analysis.effects.deterrence import replications_text
from ceasefire.commands.sweep_results import alternatives_text, precision_sentence

if TYPE_CHECKING:
    from analysis.closed_forms import ClosedForms
    from experiments.designs.study import Study


@dataclass
class Conclusion:
    """Print the answer of a sweep and write its files; use `api.running.Sweep` instead. `guesser` is not used."""

    closed_form: Callable[[], ClosedForms | None]
    guesser: object
    prints: bool
    _early: Draft | None = None

    def begin(self, folder: Path, shards: Collection[str] | None) -> None:
        """Print the answer from some shards."""
        self._early = Draft(folder, shards, self.closed_form)
        if self.prints:
            print(self._early.results)

    def finish(self, folder: Path) -> tuple[Study, pd.DataFrame, int]:
        """Write all files; returns what `analysis.conclusions.grid.write_outputs` does."""
        if self._early is None:
            self.begin(folder, None)
        return write_outputs(folder, self.closed_form, early=self._early)


def print_more(study: Study, table: pd.DataFrame, folder: Path) -> None:
    """Print the table of a study of alternatives, and how a study that stops by precision ended."""
    if (folder / ALTERNATIVES).is_file():
        print(alternatives_text(folder, study.outcomes[0]), "", sep="\n")
    if study.precision:
        print(f"{replications_text(study, table)} paired replications per row.")
        print(precision_sentence(study, table), "", sep="\n")
