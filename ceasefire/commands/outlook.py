"""``ceasefire outlook``: print and write the odds of a cease-fire that has already lasted for some time."""

from __future__ import annotations

from typing import Any

from analysis.results.outlook_results import NAME
from ceasefire.api.outlook import outlook
from ceasefire.commands.options import figure_names
from ceasefire.commands.output import Output
from ceasefire.commands.stopping import stoppable
from environment.support.formatting import for_terminal
from experiments.storage.export_folder import ExportKind


def outlook_command(out: str | None, form: str, **arguments: Any) -> None:
    """Print the outlook, and write its table and chart to the folder `out`. `arguments` go to `ceasefire.outlook`."""
    output = Output(form, out, names=(f"{NAME}.csv", *figure_names(NAME)))
    with stoppable(lambda: "Nothing was written; the same command starts again"):
        result = outlook(**arguments)
    output.write(result.export_files, ExportKind(NAME))
    place = (
        f"{NAME}.csv and {NAME}.png are in {out}." if out else "Add --out DIR to save the table and a chart."
    )
    output.show(result.to_dict, lambda: f"{result}\n\n{for_terminal(place)}")
