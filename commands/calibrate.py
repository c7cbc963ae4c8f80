"""``ceasefire calibrate``: fit the uncertain parameters to the evidence, and print and write the result."""

from __future__ import annotations

import json
from functools import partial

from commands.options import check_installed, check_out
from commands.workers import shared
from environment.formatting import for_terminal
from environment.user_files import write_files


def calibrate_command(
    out: str | None,
    draws: int,
    sets: int,
    unseen: int,
    workers: int | None,
    seed: int,
    form: str,
    everything: bool = False,
) -> None:
    """Calibrate and print the result. The parameters are the options of ``ceasefire calibrate``."""
    folder = check_out(out)
    check_installed("calibration needs emcee and scikit-learn", "calibration", "emcee", "sklearn")
    from analysis.formats.table_files import with_copies
    from api.calibration import SETS_AT_ONCE, fit_parameters
    from publishing.calibration.answer import calibration_answer
    from publishing.calibration.figures import report_figures
    from publishing.calibration.report import report_json, report_tables, report_text

    with shared("calibrate", workers) as pool:
        fit = fit_parameters(sets, unseen, draws, seed, partial(pool.map, chunksize=SETS_AT_ONCE))
    if folder is not None:
        figures = {f"figures/{name}": content for name, content in report_figures(fit).items()}
        write_files(folder, with_copies(report_tables(fit)) | figures, "--out")
    files = f" Files in {out}." if out else ""
    if form == "json":
        print(json.dumps(report_json(fit), indent=2))
    elif everything:
        print(f"{report_text(fit)}\n\n{sets} training and {unseen} test parameter sets, seed {seed}.{files}")
    else:
        print(
            for_terminal(
                f"{calibration_answer(fit).text()}\n\nAdd --all for the fitted patterns and the diagnostics.{files}"
            )
        )
