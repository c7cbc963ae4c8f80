"""List the numbers in the answer of a sampled study."""

from __future__ import annotations

from collections.abc import Iterator

from analysis.documents.stored_answer.grid_rows import PERCENT, POINTS, Row
from analysis.estimation.estimate_table import MONITORING_ONLY
from analysis.estimation.reported import Estimate
from analysis.sensitivity.sampled_results import SampledResults
from analysis.sensitivity.sensitivity_results import SensitivityResults
from analysis.sensitivity.uncertainty import ROWS, Uncertainty

SHARES_OF_SETS = {
    "harm": "parameter sets in which the partners lower survival by over 5 points",
    "help": "parameter sets in which the partners raise survival by over 5 points",
}


def uncertainty_rows(uncertainty: Uncertainty) -> Iterator[Row]:
    """Yield each quantity's mean and median over all assumptions, and the shares of harm and help."""
    medians = uncertainty.summary()["median"]
    for _, name, estimate in uncertainty.estimate_rows():
        if name in SHARES_OF_SETS:
            yield Row({"statistic": "share"}, SHARES_OF_SETS[name], PERCENT, estimate)
            continue
        quantity, baseline = ROWS[name].label.removesuffix(", points"), ROWS[name].baseline
        for statistic, value in (("mean", estimate), ("median", Estimate(medians[name]))):
            yield Row({"statistic": statistic}, quantity, POINTS if baseline else PERCENT, value, baseline)


def sensitivity_rows(result: SensitivityResults) -> Iterator[Row]:
    """Yield every index of each parameter."""
    measure, names = result._measure, {"second": "second order", **result._indices}
    for factors, _, estimate in result.estimate_rows():
        case = {key: value for key, value in factors.items() if key != "baseline"}
        row = Row.change(
            case | {"index": names[case["index"]]}, measure, estimate, measure.selection.baseline
        )
        unit = "share of variance" if result._is_sobol else row.unit
        yield row._replace(quantity=f"sensitivity of {measure.noun}", unit=unit)


def sampled_rows(results: SampledResults) -> Iterator[Row]:
    """Yield the pooled effect on the primary outcome, or its sensitivity to each parameter."""
    for case, name, estimate in results.estimate_rows():
        yield Row(case, results._measure, "share" if name == "effect" else "index", estimate, MONITORING_ONLY)
