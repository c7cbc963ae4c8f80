"""Write points.csv, the design points of a sampled study.

Analyses read the stored points instead of sampling them again, so their results do not depend on SALib's version.
"""

from __future__ import annotations

from pathlib import Path
from typing import Any

from environment.errors import BadInput, CeasefireError
from experiments.designs.sampling import check_digest, draw
from experiments.designs.study import Study

HEAD = ("point", "row", "moved")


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


def _text(value: Any) -> str:
    if isinstance(value, bool):
        return "true" if value else "false"
    return value if isinstance(value, str) else repr(value)
