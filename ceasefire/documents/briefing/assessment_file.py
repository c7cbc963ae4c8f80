"""Read and write ``assessment.json``, which stores a briefing's loopholes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Self

from environment.support.file_limits import parse_json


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
        values: Mapping[str, Any] = parse_json(text, "assessment.json")
        return cls(values["loopholes"])
