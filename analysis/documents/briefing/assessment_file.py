"""Read and write ``assessment.json``, which stores a briefing's loopholes."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Self


@dataclass(frozen=True)
class Assessment:
    """The loopholes of a framework.

    Parameters
    ----------
    loopholes : sequence of str, optional
        How an optimal violator evades the framework; None if the framework cannot be solved exactly.
    """

    loopholes: Sequence[str] | None = None

    def as_json(self) -> dict[str, Any]:
        """Return the content of the file as plain values."""
        return {"loopholes": self.loopholes}

    @classmethod
    def read(cls, text: str) -> Self:
        """Parse the text of ``assessment.json`` and return the assessment."""
        values: Mapping[str, Any] = json.loads(text)
        return cls(values["loopholes"])
