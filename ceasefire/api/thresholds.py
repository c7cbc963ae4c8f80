"""Find the value of a setting at which a target is met."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ceasefire.api.errors import names_arguments
from ceasefire.api.studies import WHERE, study_from_fields
from ceasefire.api.sweeps import sweep
from environment.errors import BadInput
from environment.frameworks.framework import Framework
from environment.frameworks.names import PLAN
from environment.support.plain_values import plain_arguments
from experiments.designs.study import with_implied_kind
from experiments.designs.study_model import Study
from experiments.designs.targets import values_to_try

if TYPE_CHECKING:
    from analysis.results.study_results import Results


@names_arguments
@plain_arguments
def threshold(
    setting: str,
    *,
    survival: float | None = None,
    contribution: float | None = None,
    war_risk: float | None = None,
    matches: str | Path | Framework | None = None,
    quantity: str | None = None,
    baseline: str | None = None,
    at_least: float | None = None,
    at_most: float | None = None,
    within: tuple[float, float] | str | None = None,
    framework: str | Path | Framework = PLAN,
    settings: Mapping[str, Any] | None = None,
    **keywords: Any,
) -> Results:
    """Find the value of a setting at which a framework meets a target. Give exactly one target.

    This runs and stores a sweep over at most seven values, and interpolates linearly between them.

    Parameters
    ----------
    setting : str
        The numeric setting to vary, such as ``"reliability"``, ``"arrival_hours"`` or ``"talks.pressure"``.
    survival : float, optional
        The smallest acceptable share of cease-fires that last to the horizon.
    contribution : float, optional
        The smallest acceptable gain in survival over Ukraine alone: 0.1 is 10 percentage points.
    war_risk : float, optional
        The largest acceptable risk of direct war per year.
    matches : str, Path or Framework, optional
        A framework whose survival is the target. It keeps the default of `setting`; all other settings apply to both.
    quantity : str, optional
        Any other quantity that has a target, such as "violations". ``ceasefire list`` shows the names.
        One of the talks, such as "lasting_agreement", makes each run a negotiation, and 400 runs the default.
    baseline : {"Ukraine alone", "monitoring only"}, optional
        What `quantity` is compared with. The target is then for the difference, or for the relative change.
    at_least, at_most : float, optional
        The smallest or the largest acceptable value of `quantity`. A percentage is given as a share: 0.1 is 10%.
    within : (float, float), optional
        The range to search. The default is 0 to 1 for a reliability, and otherwise the setting's plausible range.
    framework : str, Path or Framework, default "plan"
        The framework whose setting is varied.
    settings, **keywords
        Further settings, and the options of `sweep` such as ``question``, ``out`` and ``runs`` (2,000 by default).

    Returns
    -------
    Results
        Its ``summary`` has the ``estimate``, its 95% Monte Carlo interval (``low``, ``high``) and a ``status``.

    Raises
    ------
    BadInput
        If the setting, the target, the range or a name cannot be used.

    Examples
    --------
    >>> import ceasefire
    >>> found = ceasefire.threshold("reliability", survival=0.5, runs=40, days=30, workers=1)
    >>> found.summary()["status"].item()
    'always met'
    """
    target = {"survival": survival, "contribution": contribution, "war_risk": war_risk, "matches": matches}
    target |= {"quantity": quantity, "at_least": at_least, "at_most": at_most}
    try:
        study = threshold_study(setting, target, within, framework)
        return sweep(study, settings=settings, baseline=baseline, **keywords)
    except BadInput as fault:
        if fault.where != WHERE:
            raise
        # The caller wrote no study, so the message names an argument instead.
        name = fault.field.removeprefix("target.").removeprefix("parameters.").removeprefix("points.")
        if name == "framework" and fault.received == matches:
            name = "matches"
        raise BadInput(name, fault.received, fault.allowed, nearest=fault.nearest) from None


def threshold_study(
    setting: str, target: Mapping[str, Any], within: Any, framework: str | Path | Framework
) -> Study:
    """Return the sweep that `threshold` runs for these arguments."""
    fields = {
        "name": "threshold",
        "title": "The value at which a target is met",
        "framework": framework,
        "comparison": "shared",
        "parameters": {str(setting): values_to_try(setting, within)},
        "target": target,
    }
    study = with_implied_kind(study_from_fields(fields), target.get("quantity"))
    return study.model_copy(update={"runs": study.declaration.headline_runs})
