"""Read and write ``assessment.json``, which stores a briefing's loopholes and its estimates per parameter set."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Self


@dataclass(frozen=True)
class Assessment:
    """The loopholes of a framework, and the estimates of each parameter set.

    Parameters
    ----------
    by_set : mapping, optional
        The result of `analysis.storage.likely.estimates_by_set`, for scripts that read the file. The briefing does not
        use it. It comes from the stored runs; model version 7 and earlier simulated it separately.
    loopholes : sequence of str, optional
        How an optimal violator evades the framework; None if the framework cannot be solved exactly.
    """

    by_set: Mapping[str, Any] | None = None
    loopholes: Sequence[str] | None = None

    def as_json(self) -> dict[str, Any]:
        """Return the content of the file as plain values."""
        return {"draws": self.by_set, "loopholes": self.loopholes}

    @classmethod
    def read(cls, text: str) -> Self:
        """Parse the text of ``assessment.json`` and return the assessment."""
        values: Mapping[str, Any] = json.loads(text)
        return cls(values["draws"], values["loopholes"])
