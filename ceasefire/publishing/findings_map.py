"""Draw the findings' map of the partners' contribution by their speed and reliability."""

from __future__ import annotations

from itertools import product

import numpy as np
from matplotlib.colors import LinearSegmentedColormap
from matplotlib.figure import Figure

from analysis.charts.colours import Colour
from analysis.charts.frame import captioned, house_style, panels
from analysis.results.study_results import Results
from ceasefire.publishing.paper.selections import SELECTIONS, point_at
from environment.parameters import defaults
from environment.support.formatting import between, format_percent, format_points

NAME = "response"
KEYS = COLLAPSE, DELAY, RELIABILITY = "endings.collapse_hours", "response.preagreed_mean_hours", "reliability"
SHADES = LinearSegmentedColormap.from_list("contribution", ["white", Colour.PLAN.value])


def response_map(results: Results) -> bytes:
    """Return a PNG with one grid of speeds and reliabilities for each time to collapse."""
    study, usual = results.study, defaults()
    limits, delays, reliabilities = (study.parameters[key] for key in KEYS)
    rows = {
        case: SELECTIONS["contribution"].row(
            results.table, point_at(results, dict(zip(KEYS, case, strict=True)), NAME)
        )
        for case in product(limits, delays, reliabilities)
    }
    values = np.reshape([row.value for row in rows.values()], (len(limits), len(delays), -1))
    hours = [f"{delay + usual['response.preagreed_minimum_hours']:g}" for delay in delays]
    darkest = max(values.max(), 0.01)
    with house_style():
        figure = Figure((8.0, 4.0), layout="constrained")
        grids = panels(figure, len(limits), len(limits), sharey=True)
        for axes, limit, shown in zip(grids, limits, values, strict=True):
            axes.imshow(shown.T, SHADES, vmin=0, vmax=darkest, origin="lower", aspect="auto")
            for (x, delay), (y, reliability) in product(enumerate(delays), enumerate(reliabilities)):
                row = rows[limit, delay, reliability]
                colour = "white" if row.value > 0.7 * darkest else "black"
                axes.text(x, y, format_points(row.value), color=colour, ha="center", size=12, weight="bold")
                interval = between(row.low, row.high, 0, style=format_points)
                axes.text(x, y - 0.22, interval, color=colour, ha="center", size=8)
            basis = "as assumed" if limit == usual[COLLAPSE] else "not recalibrated"
            axes.set(title=f"Collapse after {limit:g} hours ({basis})", xlabel="Mean time to arrive, hours")
            axes.set_xticks(range(len(delays)), hours)
            axes.set_yticks(range(len(reliabilities)), [*map(format_percent, reliabilities)])
        grids[0].set_ylabel("Partners' reliability")
        title = (
            f"The partners add {format_points(values.min())} to {format_points(values.max())} points to the "
            "cease-fire's survival, by speed and reliability"
        )
        caption = (
            "One-year survival under the plan minus that with Ukraine alone, in percentage points. Brackets, where "
            f"runs suffice: 95% Monte Carlo intervals ({study.runs} runs {results.facts.basis_words})."
        )
        return captioned(figure, NAME, title, caption, caption)[f"{NAME}.png"]
