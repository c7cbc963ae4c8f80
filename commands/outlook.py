"""``ceasefire outlook``: print and write the odds of a cease-fire that has already lasted for some time."""

from __future__ import annotations

import json
from typing import Any

from analysis.answers.outlook_results import NAME
from analysis.formats.table_files import csv_text
from api.outlook import outlook
from commands.options import check_out, figure_names
from commands.stopping import stoppable
from environment.formatting import for_terminal
from environment.user_files import write_files


def outlook_command(out: str | None, form: str, **arguments: Any) -> None:
    """Print the outlook, and write its table and chart to the folder `out`. `arguments` go to `ceasefire.outlook`."""
    folder = check_out(out, names=(f"{NAME}.csv", *figure_names(NAME)))
    with stoppable(lambda: "Nothing was written; the same command starts again"):
        result = outlook(**arguments)
    if folder is not None:
        write_files(folder, {f"{NAME}.csv": csv_text(result.tidy()).encode(), **result.figure_files()})
    if form == "json":
        print(json.dumps(result.as_json(), indent=2))
    else:
        place = (
            f"{NAME}.csv and {NAME}.png are in {out}."
            if out
            else "Add --out DIR to save the table and a chart."
        )
        print(result, "", for_terminal(place), sep="\n")
