"""The summary that ``ceasefire calibrate`` prints by default."""

from __future__ import annotations

from analysis.answers.exhibit import Exhibit
from ceasefire.publishing.calibration.fit import Fit
from ceasefire.publishing.calibration.report import parameters
from ceasefire.publishing.calibration.space import settings
from environment.support.formatting import listed, short


def calibration_answer(fit: Fit) -> Exhibit:
    """Return each parameter's posterior, how well the evidence identifies it, and whether the fit passed its check."""
    table = parameters(fit)
    weak, unknown = (int((table["identified"] == word).sum()) for word in ("weakly", "no"))
    failed = [f"the {each.source}" for each in fit.ranks if not each.verdict(settings()["ranks"]["level"])]
    rows = [
        [
            row["key"],
            f"{short(row['prior_low'])} to {short(row['prior_high'])}",
            short(row["mean"]),
            f"{short(row['low'])} to {short(row['high'])}",
            row["identified"],
        ]
        for row in table.to_dict("records")
    ]
    return Exhibit(
        question="What does the evidence say about the uncertain parameters?",
        results=[
            f"The evidence identifies {len(table) - weak - unknown} of {len(table)} parameters well, {weak} weakly and "
            f"{unknown} not at all.",
            f"Simulation-based calibration FAILS for data simulated by {listed(failed)}."
            if failed
            else "The fit passes simulation-based calibration.",
        ],
        heads=["Parameter", "Prior range", "Estimate", "90% interval", "Identified"],
        rows=rows,
        source=f"Estimates are posterior means. {fit.sizes.sets:,} parameter sets were simulated, seed {fit.seed}.",
    )
