"""Write and read points.csv, the design points of a sampled study.

Analyses read the stored points instead of sampling them again, so their results do not depend on SALib's version.
"""

from __future__ import annotations

import csv
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from environment.errors import BadInput, CeasefireError
from environment.support.file_limits import limited
from experiments.designs.sampling import check_digest, draw
from experiments.designs.study import Study

HEAD = ("point", "row", "moved")


@dataclass(frozen=True)
class StoredPoint:
    """A line of points.csv: the point's sample row and its role in that row (see `sampling.Drawn`)."""

    row: int
    moved: str


def points_csv(study: Study) -> str:
    """Return the text of points.csv, with the number, row, role and parameter values of each sampled point.

    A parameter that the study sets itself has no column, because its draws are not used.
    """
    import pandas as pd  # slow to import, and only sampled studies need it here

    assert study.sample is not None
    drawn, points = draw(study.sample, study.model_version()), study.sampled_points()
    columns = {"point": range(len(points)), "row": drawn.rows, "moved": drawn.moved}
    values = {key: [_text(point[key]) for point in points] for key in points[0]}
    return pd.DataFrame(columns | values).to_csv(index=False, lineterminator="\n")


def drawn_again(folder: Path, study: Study) -> str:
    """Return the text of a stored study's points.csv, for a folder in which it was removed or edited.

    Raises
    ------
    CeasefireError
        If the same points cannot be drawn again.
    """
    assert study.sample is not None
    try:
        check_digest(study.sample, study.model_version())
    except BadInput:
        file = folder / "points.csv"
        raise CeasefireError(
            f"{file} has changed or is missing, and its points cannot be drawn again; restore it from a copy"
        ) from None
    return points_csv(study)


def read_points(folder: Path) -> list[StoredPoint]:
    """Read the sampled points of a results folder, in order.

    Raises
    ------
    CeasefireError
        If points.csv is missing or malformed.
    """
    try:
        lines = list(csv.reader(limited(folder / "points.csv").read_text("utf-8").splitlines()))
        if tuple(lines[0][: len(HEAD)]) != HEAD:
            raise ValueError
        return [StoredPoint(int(line[1]), line[2]) for line in lines[1:]]
    except (OSError, ValueError, IndexError):
        raise CeasefireError(
            f"{folder / 'points.csv'}: the file is missing or does not contain the points of a sampled study"
        ) from None


def _text(value: Any) -> str:
    if isinstance(value, bool):
        return "true" if value else "false"
    return value if isinstance(value, str) else repr(value)
