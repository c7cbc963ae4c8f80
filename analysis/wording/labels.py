"""Name and format outcomes, parameters and frameworks for readers."""

from __future__ import annotations

import math
import re
from collections import Counter
from typing import TYPE_CHECKING, NamedTuple

from analysis.wording.setting_words import setting_label, value_words
from environment.frameworks.names import PLAN
from environment.support.formatting import fixed
from experiments.settings.what_ifs import is_reliability as is_reliability

if TYPE_CHECKING:
    from environment.frameworks.framework import Framework
    from experiments.designs.study import Study


class OutcomeLabel(NamedTuple):
    """The key of a run's outcome, with the name and unit under which it is printed."""

    key: str
    name: str
    unit: str


OUTCOME_LABELS = (
    OutcomeLabel("ending", "ending", ""),
    OutcomeLabel("days_survived", "survived", "days"),
    OutcomeLabel("violence", "violence", "line-days (1 = a day of open war along the whole line)"),
    OutcomeLabel("violence_before", "  before the ending", "line-days"),
    OutcomeLabel("violence_after", "  after the ending", "line-days"),
    OutcomeLabel("recorded_per_day", "recorded by monitors, single shots and bursts", "a day"),
    OutcomeLabel("violations_ordered", "violations ordered, both sides", ""),
    OutcomeLabel("violations_unauthorised", "unauthorised flare-ups, both sides", ""),
    OutcomeLabel("violations_retaliation", "retaliations by Ukraine", ""),
    OutcomeLabel("cases", "cases", ""),
    OutcomeLabel("tiers_called", "tiers called", ""),
    OutcomeLabel("choices_decline", "partners' choices: decline", ""),
    OutcomeLabel("choices_support", "partners' choices: support", ""),
    OutcomeLabel("choices_force", "partners' choices: combat forces", ""),
    OutcomeLabel("us_decline", "US choices: decline", ""),
    OutcomeLabel("us_support", "US choices: support", ""),
    OutcomeLabel("us_force", "US choices: combat forces", ""),
    OutcomeLabel("attacks_grown", "major attacks that grew from a lesser breach", ""),
    OutcomeLabel("partners_came", "responses of the partners that came", ""),
    OutcomeLabel("partners_due", "responses of the partners that were due", ""),
    OutcomeLabel("attacks_called_off", "major attacks that Russia called off", ""),
    OutcomeLabel("deadlines_met", "deadlines met", ""),
    OutcomeLabel("deadlines_missed", "deadlines missed (late responses included)", ""),
    OutcomeLabel("false_responses", "cases opened against the wrong party", ""),
    OutcomeLabel("wrong_attributions", "wrong attributions", ""),
    OutcomeLabel("exchanges", "exchanges of fire with responders", ""),
    OutcomeLabel("war_risk", "cumulative risk of direct war", ""),
    OutcomeLabel("outage_hours", "infrastructure outage", "h"),
    OutcomeLabel("ground_km2", "ground lost", "km2"),
    OutcomeLabel("responder_cost", "cost to responders", "effort (1 = a delivery of military support)"),
)
"""The outcomes that are printed for a single run, in order."""


def format_outcome(value: object) -> str:
    """Format an outcome for printing: floats with two decimals, and names with spaces for underscores."""
    return (
        fixed(float(value), 2)
        if isinstance(value, float) and math.isfinite(value)
        else str(value).replace("_", " ")
    )


VIOLATION_NAMES = (
    "harassing fire",
    "sustained shelling",
    "deep strikes",
    "local incursions",
    "major attacks",
)
"""Names of the five levels of violation, which the outcomes ``violations_1`` to ``violations_5`` count."""


TOTALS = re.compile(
    r"violations_(\d(_ukraine)?|ordered|unauthorised|retaliation)|unauthorised_(russia|ukraine)|tiers_called"
    r"|tier_\d_(called|delivered)|(choices|us)_(decline|support|force)|deadlines_(met|missed|late)|cases|verified"
    r"|commitments_(called|kept)|attacks_(grown|called_off)|false_responses|wrong_attributions|dismissed|exchanges"
    r"|opportunities|outage_hours|ground_km2|responder_cost|recommitments|relapses|violence_before|war_risk"
)
"""The outcomes that accumulate while a cease-fire is in force."""
ZERO_BASELINE = "its mean with monitoring only is not above zero"
"""Why an outcome has no relative effect."""


def total_warning(outcome: str) -> str:
    """Return the sentence that must accompany an effect on a total per run; empty for any other outcome."""
    from analysis.estimation.vocabulary import (
        quantity_of_column,
    )  # imports pandas, which one run does not need

    if not TOTALS.fullmatch(outcome):
        return ""
    subject = outcome_subject(outcome)
    warning = f"Longer cease-fires hold more events, so {subject} can rise while the yearly rate falls."
    rate = quantity_of_column(outcome)
    return f"{warning} That rate is the quantity {rate.name}." if rate and rate.yearly else warning


def outcome_name(outcome: str) -> str:
    """Return the label of an outcome, which says so if it is a total per run."""
    return outcome_words(outcome) + (" (total per run)" if TOTALS.fullmatch(outcome) else "")


def outcome_subject(outcome: str) -> str:
    """Return an outcome as the subject of a sentence."""
    return ("the total per run of " if TOTALS.fullmatch(outcome) else "") + outcome_words(outcome)


def outcome_words(outcome: str) -> str:
    """Return the name of an outcome's column in words."""
    kind, _, level = outcome.partition("_")
    if kind == "violations" and level.isdigit():
        return VIOLATION_NAMES[int(level) - 1]
    return outcome.replace("_", " ")


def describe_incentive(violator: str, drawn: bool) -> str:
    """Name a type of violator by Russia's incentive to attack; `drawn` if the main arm draws it from the posterior."""
    return f"{incentive_level(violator, drawn)} incentive"


def incentive_level(violator: str, drawn: bool) -> str:
    """Return `describe_incentive` without its noun. Any other value, such as a user's own label, is kept."""
    names = {"hardly": "low", "marginally": "calibrated" if drawn else "medium", "strongly": "high"}
    return names.get(violator, violator)


RELIABILITY = "reliability"


def varies_reliability(study: Study) -> bool:
    """Return whether a study sweeps only the partners' reliability, over numeric values."""
    return study.varied() == (RELIABILITY,) and RELIABILITY not in study.named


def framework_title(framework: str, study: Study | None = None) -> str:
    """Return the title of a built-in framework or of a study's framework file, or else the name itself.

    Files of one study that share a title are told apart by their names or, if those are equal too, by a number.
    """
    from environment.frameworks import framework as frameworks

    if study and framework in study.files:
        title, name = (study.files[framework].get(key) or framework for key in ("title", "name"))
        same_title = [file for file, content in study.files.items() if content.get("title") == title]
        if sum(study.files[file].get("name") == name for file in same_title) > 1:
            return f"{title} ({numbered_name(name, framework, study)})"
        return f"{title} ({name})" if len(same_title) > 1 else str(title)
    if framework not in frameworks.shipped():
        return str(framework)
    meant = _meant(framework, study)
    title = frameworks.short_title(frameworks.load(meant))
    return title if meant == framework else f"{title} ({framework})"


def _meant(framework: str, study: Study | None) -> str:
    """Return the framework for which a name stands in a study's model version, or else in the current one."""
    from experiments.settings.scenario import meant_framework

    return meant_framework(framework, study.model_version() if study else None)


SHORT_NAMES = {
    "ad-hoc": "ad hoc responses",
    "collective-defence": "collective defence",
    "delegated-command": "delegated command",
    "forward-tripwire": "the forward tripwire",
    PLAN: "the plan",
    "multi-tier-europe": "the plan with Europe replacing the US",
    "snapback": "snapback",
    "two-sided": "the two-sided plan",
}
"""What sentences and printed tables call built-in frameworks. Data keep the keys."""
DEFINITIONS = {
    "collective-defence": "Collective defence is a guarantee like NATO's Article 5.",
    "delegated-command": "Delegated command is the plan with a commander who may act at once.",
    "forward-tripwire": "The forward tripwire is the plan with the force on the contact line.",
    "snapback": "Snapback is a response with sanctions and arms, which are assumed not to start a direct war.",
    "two-sided": "The two-sided plan also has consequences for breaches by Ukraine.",
}
"""What an answer says about the short names that a reader may not know."""


def define_framework(framework: str, study: Study) -> str:
    """Return a sentence on what `framework_subject` calls a built-in framework; empty if it needs none."""
    if framework in study.files:
        return ""
    if framework in SHORT_NAMES:
        return DEFINITIONS.get(framework, "")
    if (meant := _meant(framework, study)) != framework:
        return f"{framework} is another name for the framework {meant}."
    return f"{framework_subject(framework, study)} is the framework {framework}."


def framework_subject(framework: str, study: Study) -> str:
    """Return one of a study's frameworks as a sentence names it."""
    if framework in SHORT_NAMES and framework not in study.files:
        return SHORT_NAMES[framework]
    if (meant := _meant(framework, study)) != framework:
        return f"{SHORT_NAMES[meant]} ({framework})"
    return f"“{framework_title(framework, study)}”"


def describe_framework(framework: Framework) -> str:
    """Return a loaded framework as a sentence names it. A user's framework keeps its own title."""
    from environment.frameworks.framework import short_title

    if framework.name in SHORT_NAMES and short_title(framework) == framework_title(framework.name):
        return SHORT_NAMES[framework.name]
    return f"“{framework.title}”"


def describe_value(key: str, value: object) -> str:
    """Return a framework's short name, or the value of any other setting in words. An empty cell stays empty.

    >>> describe_value("framework", "multi-tier"), describe_value("violator", "hardly")
    ('the plan', 'low')
    """
    if key == "framework":
        return SHORT_NAMES.get(str(value), str(value))
    return "" if value == "" else value_words(key, value)


def labelled_value(key: str, value: object) -> str:
    """Return a setting with its value, for a caption, a legend or the title of a panel.

    >>> labelled_value("framework.tier_2.deadline_hours", 48)
    'deadline of the second-tier response = 48 hours'
    """
    return f"{setting_label(key)} = {describe_value(key, value)}" if key else ""


def numbered_name(name: str, framework: str, study: Study) -> str:
    """Return the `name` of one of a study's frameworks, with a number if several of its files have that name."""
    files = [
        file
        for file, content in study.files.items()
        if file != study.scenario and content.get("name") == name
    ]
    return f"{name}, no. {files.index(framework) + 1}" if framework in files and len(files) > 1 else name


def point_titles(study: Study) -> list[str]:
    """Return each design point's framework title, adding the name where two frameworks share a title."""
    points = [study.settings_at(row) for row in study.rows()]
    names = [framework for framework, _ in points]
    titles = {name: framework_title(name, study) for name in dict.fromkeys(names)}
    counts = Counter(titles.values())
    for name, title in titles.items():
        if counts[title] > 1:
            titles[name] = f"{title} ({study.own_name(name)})"
    return [titles[name] for name in names]
