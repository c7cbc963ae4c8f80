"""The controls of the screen *Ask*, and the framework and settings for which each combination of them stands."""

from __future__ import annotations

import itertools
from collections.abc import Mapping
from typing import Any, NamedTuple

from ceasefire.page.article.first_section import CONTROLS as EXPLAINER_CONTROLS
from ceasefire.page.article.first_section import Control, Option
from environment.frameworks.names import PLAN
from environment.support.toml_files import read_toml
from experiments.settings.plain_names import ARRIVAL, BAD_FAITH, UNDERLYING
from experiments.versioning.earlier_versions import earlier_version
from experiments.versioning.identity import SELECTABLE
from packaging_support.names import folder_path


class Preset(NamedTuple):
    """A question that is asked with one click, or by a link.

    Attributes
    ----------
    words
        A clause that follows "What if".
    controls
        The controls that it moves; None if they cannot express it.
    notch
        The words for a control that it sets to none of its options.
    is_offered
        Whether it has a button. The presets that hardly change survival open only from links.
    """

    words: str
    controls: Mapping[str, str] | None = None
    notch: str = ""
    is_offered: bool = True


CONTROLS = {
    "response": Control("Framework", "plan", (
        Option("plan", "the plan", framework=PLAN),
        Option("snapback", "snapback", framework="snapback"),
        Option("collective-defence", "collective defence", framework="collective-defence"),
    )),
    "partners": Control("Reliability of the partners", "0.41", (
        Option("0.2", "20%", {"reliability": 0.2}),
        Option("0.41", "41%"),
        Option("0.6", "60%", {"reliability": 0.6}),
        Option("0.75", "75%", {"reliability": 0.75}),
        Option("0.9", "90%", {"reliability": 0.9}),
    )),
    "arrival_hours": Control("Time to arrive", "36", (
        Option("18", "18 hours", {"arrival_hours": 18}),
        Option("36", "36 hours"),
        Option("72", "3 days", {"arrival_hours": 72}),
        Option("144", "6 days", {"arrival_hours": 144}),
    )),
    "us": Control("Role of the United States", "agreed", (
        Option("agreed", "takes part"),
        Option("without", "leaves it to Europe", framework="multi-tier-europe"),
    )),
    "tempted": EXPLAINER_CONTROLS["tempted"],
    "bad_faith": Control("Chance of bad faith", "0", (
        Option("0", "0%"),
        Option("0.25", "25%", {"bad_faith": 0.25}),
        Option("0.5", "50%", {"bad_faith": 0.5}),
    )),
}  # fmt: skip
"""The controls by their names in the address."""
HINTS = {
    "response": "Snapback promises sanctions and arms, but no fighting. Collective defence is like NATO’s Article 5.",
    "partners": "Each partner’s chance of responding to a typical breach.",
    "arrival_hours": "From any partner’s decision until its help arrives, on average. 36 hours is optimistic. "
    "In an attack, Russia is assumed to disregard forces that take over 48.",
    "us": "If left to Europe, the others respond without the US, also in the plan’s US step. "
    "US sensors still monitor.",
    "tempted": "How often a major attack pays. “Calibrated” fits past cease-fires.",
    "bad_faith": "The chance that Russia signs only to gain a pause.",
}
PRESETS = {
    "plan": Preset("the plan is as reported", {}, is_offered=False),
    "kept": Preset("partners keep their promises", {"partners": "0.9"}),
    "broken": Preset("partners are unreliable", {"partners": "0.2"}),
    "europe": Preset("Europe replaces the US", {"us": "without"}),
    "us": Preset("the US leaves and nobody replaces it", notch="out, not replaced"),
    "unaided": Preset("partners stay out of an open war"),
    "small": Preset("Russia probes with small attacks", is_offered=False),
    "minsk": Preset("conditions are as under Minsk", is_offered=False),
    "cautious": Preset("Ukraine is more cautious", is_offered=False),
    "hawkish": Preset("Ukraine is more combative", is_offered=False),
}
"""The presets, by the keys of `page.article.answers.questions` and `FURTHER_QUESTIONS`."""
FURTHER_QUESTIONS = {"unaided": {"settings": {"response.open_war": 5}}}
"""The requests of the presets that `page.article.answers.questions` lacks."""
WITHOUT_US = {"framework.us.participates": False, "framework.tier_2.called": ["coalition"]}
"""The settings under which snapback and collective defence neither call the United States nor have its backing."""
KEYS = {
    "response": (),
    "partners": ("reliability", "reliability.coalition", "reliability.usa"),
    "arrival_hours": (ARRIVAL, *UNDERLYING[ARRIVAL]),
    "us": (
        *WITHOUT_US,
        "us.initial_stance",
        "us.returns_per_year",
        "state.USA.takes_part",
        "state.USA.withdrawal_day",
    ),
    "tempted": ("violator", "ladder.expanded_attack.loss"),
    "bad_faith": (BAD_FAITH, *UNDERLYING[BAD_FAITH]),
}
"""The settings that decide what each control describes. The first one replaces a scenario's value."""
SCENARIOS = folder_path("experiments") / "scenarios"
"""Read directly, because the web app is rendered before the model is loaded."""


def overrides() -> dict[str, dict[str, list[str]]]:
    """Return, for each control, its `KEYS` and the built-in scenarios that set one of them."""
    scenarios = {path.stem: read_toml(path).get("set", {}) for path in sorted(SCENARIOS.glob("*.toml"))}
    return {
        name: {"keys": [*keys], "scenarios": [each for each, own in scenarios.items() if own.keys() & keys]}
        for name, keys in KEYS.items()
    }


def earlier_defaults() -> dict[int, dict[str, str]]:
    """Return, by earlier model version, the value at which a control stood by default, if that has changed."""
    found = {}
    for version in SELECTABLE:
        hours = sum(float(earlier_version(version).defaults[key]) for key in UNDERLYING[ARRIVAL])
        if hours != float(CONTROLS[ARRIVAL].usual):
            found[version] = {ARRIVAL: f"{hours:g}"}
    return found


def asked_by(chosen: Mapping[str, Option]) -> dict[str, Any]:
    """Return the ``framework`` and ``settings`` for one option of each control."""
    framework = chosen["response"].framework
    settings = {key: value for option in chosen.values() for key, value in option.settings.items()}
    if chosen["us"].value == "without":
        if framework == PLAN:
            framework = chosen["us"].framework
        else:
            settings |= WITHOUT_US
    return {"framework": framework, "settings": settings}


def combinations() -> dict[str, dict[str, Any]]:
    """Return `asked_by` for every combination of the controls. A key joins their values with spaces."""
    return {
        " ".join(option.value for option in chosen): asked_by(dict(zip(CONTROLS, chosen, strict=True)))
        for chosen in itertools.product(*(control.options for control in CONTROLS.values()))
    }
