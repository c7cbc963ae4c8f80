"""Say what a folder of talks did not simulate, and which command does."""

from __future__ import annotations

from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.estimation.talks_quantities import TALKS_QUANTITIES
from environment.talks.parameters import schema
from experiments.designs.attempts import unanswerable
from experiments.designs.study import ATTEMPTS, Study
from experiments.designs.study_commands import DESIGN, baseline_option

IN_FOLDER = "In the results folder, run: ceasefire sweep study.toml"


def missing_runs(study: Study) -> dict[str, str]:
    """Return the quantities and baselines that a study's runs cannot give, each with the reason and the remedy."""
    missing = {name: _without_later_attempts(study, name) for name in unanswerable(study, TALKS_QUANTITIES)}
    if study.monitoring_only is False:
        missing[MONITORING_ONLY] = _without_baseline(study, MONITORING_ONLY)
    if not study.ukraine_alone:
        missing[UKRAINE_ALONE] = _without_baseline(study, UKRAINE_ALONE)
    return missing


def _without_later_attempts(study: Study, name: str) -> str:
    attempts = "" if study.first_attempt_only else f" --set {ATTEMPTS}={schema()[ATTEMPTS].value}"
    return (
        "it counts all attempts at talks, and only the first was simulated. "
        f"{IN_FOLDER} --out ../all-attempts --quantity {name}{attempts}"
    )


def _without_baseline(study: Study, baseline: str) -> str:
    option = f"--baseline {baseline_option(baseline)}"
    out = f"../{DESIGN}-{baseline_option(baseline)}" if study.name == DESIGN else ". --resume"
    return f"these talks were simulated without {option}. {IN_FOLDER} --out {out} {option}"
