"""The keys that the route ``/api/stored`` has in release 1.0.0. The web app no longer uses them."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from analysis.answers.caveats import study_caveats
from analysis.answers.without_effect import as_simulated
from analysis.effects.study_tables import rows_of_own_violator
from analysis.estimation.quantities import HEADLINE
from analysis.estimation.quantity_text import describe_period, format_quantity
from analysis.results import Results
from analysis.wording.assumptions import assuming
from analysis.wording.setting_words import describe_study

MOST_POINTS = 500


def stored_table(results: Results, folder: Path) -> dict[str, Any]:
    """Return a results folder's question, the estimates at each design point, and whether it has a report."""
    table = rows_of_own_violator(results.headline(), results.study)
    own = table[table["arm"] == "full"]
    points = [
        {
            "point": int(row["point"]),
            "values": ", ".join(map(str, results.study.rows()[int(row["point"])].values())),
            **{
                quantity.key: format_quantity(
                    quantity, *(row[quantity.key + end] for end in ("", "_low", "_high"))
                )
                for quantity in HEADLINE
                if quantity.key in row
            },
        }
        for row in own.head(MOST_POINTS).to_dict("records")
    ]
    heads = {
        quantity.key: quantity.head.format(year=describe_period(results.horizon)) for quantity in HEADLINE
    }
    return {
        "title": results.study.title,
        "question": results.study.question,
        "made": str(results.made_by),
        "caveats": study_caveats(results.study),
        "settings": " ".join(assuming(describe_study(as_simulated(results.study)))),
        "what_if": results.what_if_note,
        "path": str(folder.relative_to(Path.cwd()) if folder.is_relative_to(Path.cwd()) else folder),
        "varied": ", ".join(results.parameters),
        "runs": len(results.runs),
        "basis": results.basis,
        "heads": heads,
        "points": points,
        "report": (folder / "report" / "report.html").is_file(),
    }
