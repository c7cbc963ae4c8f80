"""Draw the plan's precomputed curves with the visitor's point or, for other settings, say how to compute them."""

from __future__ import annotations

import inspect
import json
import math
from collections.abc import Callable, Mapping
from html import escape
from typing import Any, NamedTuple
from urllib.parse import urlencode

from ceasefire.page.dashboard.curves import (
    ASSUMED_RELIABILITY,
    ASSUMED_STANCE,
    Level,
    curve,
    kept_stance_settings,
    level_at,
    ukraine_alone,
)
from ceasefire.page.dashboard.visitor import RELIABILITY, VisitorModel
from environment.frameworks.framework import Framework, shipped
from environment.frameworks.names import PLAN
from environment.log import STANCES
from environment.support.formatting import fixed, format_percent, format_points
from environment.support.platforms import shell_join
from experiments.designs.study_commands import as_options
from experiments.settings.keywords import RULES
from experiments.settings.plain_names import stored_framework

SWEPT = f"reliability=0,0.2,{ASSUMED_RELIABILITY},0.6,0.8,1"
NOTE = "The curves are precomputed model results, not a forecast."


class Chart(NamedTuple):
    """One of the two charts. Its axis starts and ends at multiples of `interval`, or starts at zero for a count."""

    quantity: str
    noun: str
    css_class: str
    words: Callable[[float], str]
    interval: float
    is_count: bool

    def limits(self) -> tuple[float, float]:
        """Return the ends of the vertical axis, which are the same for every stance."""
        values = [level.value for stance in STANCES for level in curve(self.quantity, stance).values()]
        values += [ukraine_alone(self.quantity, stance).value for stance in STANCES]
        bottom = 0.0 if self.is_count else self.interval * math.floor(min(values) / self.interval)
        return bottom, self.interval * math.ceil(max(values) / self.interval)


def _one_decimal(value: float) -> str:
    return fixed(value, 1)


CHARTS = (
    Chart("survival", "of 100 cease-fires last a year", "partners", format_points, 0.25, is_count=False),
    Chart("attacks", "major attacks a year", "russia", _one_decimal, 0.5, is_count=True),
)


def odds(model: VisitorModel) -> str:
    """Return HTML with the curves and the risk of direct war at the visitor's settings, or say where to get them."""
    if address := ask_address(model):
        return f"""<p class="odds-elsewhere"><b>The odds for your settings are not precomputed.</b>
            <a href="{escape(address)}" target="_blank">Get them in Ask</a>.</p>"""
    if not model.has_curves():
        return f"""<div class="odds-command"><p><b>The odds for your settings are not precomputed.</b> This command
            computes survival; add <code>--quantity major_attacks</code> or <code>--quantity war_risk</code> for the
            others.</p><pre translate="no">{escape(sweep_command(model))}</pre></div>"""
    stance, reliability = model.shown_stance(), model.shown_reliability()
    charts = "".join(_chart(chart, stance, reliability) for chart in CHARTS)
    risk = level_at("war_risk", stance, reliability)
    risk_interval = _interval(risk, lambda share: format_points(share, 1))
    return f"""<div class="odds">{charts}</div><p class="odds-note">Risk of direct war with Russia:
        <b>{format_percent(risk.value, 1)}</b> a year{risk_interval}. {NOTE}</p>"""


def _interval(level: Level, words: Callable[[float], str], name: str = "") -> str:
    """Return a level's interval in brackets after a space; empty if it has none."""
    if math.isnan(level.low) or level.low == level.high:
        return ""
    return f" ({name}{words(level.low)} to {words(level.high)})"


def _chart(chart: Chart, stance: str, reliability: float) -> str:
    """Return the HTML of one chart. Its labels are HTML too, so that they keep their size at any width."""
    bottom, top = chart.limits()

    def depth(value: float) -> float:
        return 100 * (top - value) / (top - bottom)

    def mark(css_class: str, share: float, value: float, words: str = "") -> str:
        label = f"<span>{words}</span>" if words else ""
        return f'<i class="{css_class}" style="left:{share:.1%};top:{depth(value):.1f}%">{label}</i>'

    own = level_at(chart.quantity, stance, reliability)
    alone = ukraine_alone(chart.quantity, stance).value
    assumed = level_at(chart.quantity, ASSUMED_STANCE, ASSUMED_RELIABILITY).value
    points = " ".join(
        f"{100 * share:.1f},{depth(level.value):.1f}"
        for share, level in curve(chart.quantity, stance).items()
    )
    marks = [
        mark("scale", 0, bottom, chart.words(bottom).removesuffix(".0")),
        mark("scale", 0, top, chart.words(top).removesuffix(".0")),
        mark("alone ukraine", 1, alone, f"Ukraine alone: {chart.words(alone)}"),
        mark(
            f"assumed {_free_corner(chart, stance)}",
            ASSUMED_RELIABILITY,
            assumed,
            f"assumed: {chart.words(assumed)}",
        ),
        mark("own", reliability, own.value),
    ]
    interval = _interval(own, chart.words, "90% interval " if chart is CHARTS[0] else "")
    description = _description(chart, stance, alone, assumed)
    return f"""<figure class="{chart.css_class} {chart.quantity}"><figcaption><b>{chart.words(own.value)}</b>
        {chart.noun}<span class="quiet">{interval}</span></figcaption>
        <div class="curve" role="img" aria-label="{description}"><svg viewBox="0 0 100 100" preserveAspectRatio="none">
        <path class="grid" d="M0,0H100M0,50H100M0,100H100"/><path class="alone ukraine" d="M0,{depth(alone):.1f}H100"/>
        <polyline points="{points}"/></svg>{"".join(marks)}</div>
        <p class="shares" aria-hidden="true"><span>0%</span><span>reliability</span><span>100%</span></p></figure>"""


def _free_corner(chart: Chart, stance: str) -> str:
    """Return the CSS classes that put the label of the assumed case on the side away from a stance's curve."""
    assumed = level_at(chart.quantity, ASSUMED_STANCE, ASSUMED_RELIABILITY).value
    beside = level_at(chart.quantity, stance, ASSUMED_RELIABILITY).value
    if chart.is_count:  # its curve falls
        return "above right" if beside < assumed else "below left"
    return "below right" if beside > assumed else "above left"


def _description(chart: Chart, stance: str, alone: float, assumed: float) -> str:
    first, last = (chart.words(level_at(chart.quantity, stance, end).value) for end in (0.0, 1.0))
    return (
        f"A curve from {first} at no reliability to {last} at full reliability. "
        f"Ukraine alone: {chart.words(alone)}. The assumed case: {chart.words(assumed)}."
    )


def ask_address(model: VisitorModel) -> str:
    """Return the web app's address for the odds of another framework, incentive or stance; otherwise nothing."""
    departures, reliability = model.departures(), model.shown_reliability()
    is_named = all(isinstance(value, str) for value in departures.values())
    if model.has_curves() or not is_named or departures.keys() - {"framework", "violator"}:
        return ""
    framework = stored_framework(departures.pop("framework", PLAN))
    if framework not in shipped():
        return ""
    settings = departures | kept_stance_settings(model.kept_stance)
    if reliability != ASSUMED_RELIABILITY:
        settings[RELIABILITY] = reliability
    question = json.dumps({"framework": framework, "settings": settings}, separators=(",", ":"))
    return f"page/#{urlencode({'q': 'own', 'own': question})}"


def sweep_command(model: VisitorModel) -> str:
    """Return the command that computes survival over reliability with the visitor's other settings."""
    settings = {key: _argument_text(value) for key, value in model.departures().items()}
    words = ["ceasefire", "sweep", "--vary", SWEPT]
    for option in ("framework", "scenario", "days"):
        if option in settings:
            words += [f"--{option}", str(settings.pop(option))]
    if settings.pop("fixed_parameters", False):
        words.append("--fixed-parameters")
    settings |= kept_stance_settings(model.kept_stance)
    return shell_join([*words, *as_options("--set", _by_setting(settings))])


def _by_setting(arguments: Mapping[str, Any]) -> dict[str, Any]:
    return {RULES.get(key, key): value for key, value in arguments.items()}


def _argument_text(value: Any) -> Any:
    """Return an argument as a command names it. ``FILE`` stands for a file that the user has yet to write."""
    if isinstance(value, Framework):
        return "FILE.toml"
    if not inspect.isclass(value):
        return value
    try:
        file = inspect.getfile(value)
    except (OSError, TypeError):  # a class of a notebook or of a script that was not imported
        file = "FILE.py"
    return f"{file}:{value.__name__}"
