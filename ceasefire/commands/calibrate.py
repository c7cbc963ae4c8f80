"""``ceasefire calibrate``: fit the uncertain parameters to the evidence, and print and write the result."""

from __future__ import annotations

from ceasefire.commands.options import check_installed
from ceasefire.commands.output import Output
from ceasefire.commands.resuming import resumable_map
from environment.support.formatting import for_terminal
from experiments.storage.export_folder import ExportKind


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
    output = Output(form, out)
    check_installed("calibration needs emcee and scikit-learn", "calibration", "emcee", "sklearn")
    from analysis.formats.table_files import with_copies
    from ceasefire.api.calibration import SETS_AT_ONCE, fit_parameters
    from ceasefire.publishing.calibration.answer import calibration_answer
    from ceasefire.publishing.calibration.figures import report_figures
    from ceasefire.publishing.calibration.report import report_json, report_tables, report_text

    with resumable_map("calibrate", workers, SETS_AT_ONCE) as parallel_map:
        fit = fit_parameters(sets, unseen, draws, seed, parallel_map)
    place = f" Files in {out}." if out else ""

    def files() -> dict[str, str | bytes]:
        figures = {f"figures/{name}": content for name, content in report_figures(fit).items()}
        return {**with_copies(report_tables(fit)), **figures}

    def text() -> str:
        if everything:
            return (
                f"{report_text(fit)}\n\n{sets} training and {unseen} test parameter sets, seed {seed}.{place}"
            )
        hint = f"Add --all for the fitted patterns and the diagnostics.{place}"
        return for_terminal(f"{calibration_answer(fit).text()}\n\n{hint}")

    output.write(files, ExportKind("calibration"))
    output.show(lambda: report_json(fit), text)
