"""The classes that pickled results of release 1.0.0 refer to."""

from __future__ import annotations

from typing import Any

from analysis.answers.asking import experiment

INTERVAL_LIMITS = 7
"""The position of a field that an experiment no longer has."""


class Experiment:
    """Creates `analysis.answers.asking.experiment.Experiment` from the fields that it had."""

    def __new__(cls, *fields: Any) -> Any:
        """Return the experiment."""
        return experiment.Experiment(*fields[:INTERVAL_LIMITS], *fields[INTERVAL_LIMITS + 1 :])
