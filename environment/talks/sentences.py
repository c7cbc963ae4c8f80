"""Describe the packages and events of the talks in plain English."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from environment.support.formatting import fixed, listed, who
from environment.talks.packages import Option, issue_of, issues, red_lines

type EventRecord = dict[str, Any]


PREFIXES = {
    "term": "guarantee for ",
    "army": "size of Ukraine's forces: ",
    "reconstruction": "reconstruction by ",
    "sanctions": "sanctions ",
    "binding": "binding on ",
}
"""Words that precede an option's label if the label does not identify its issue."""
SAID_ALWAYS = ("line", "guarantee")
"""Issues that a package's description always includes, even at their default option."""


def option_label(issue: str, option: str, guarantee_title: str = "") -> str:
    """Return an option in words. A guarantee that takes the place of an option has its own title."""
    return (
        guarantee_title if guarantee_title and issue == "guarantee" else issue_of(issue).option(option).label
    )


def option_phrase(issue: str, option: str, guarantee_title: str = "") -> str:
    """Return an `option_label` that also identifies its issue."""
    return PREFIXES.get(issue, "") + option_label(issue, option, guarantee_title)


def package_sentence(package: Mapping[str, str], guarantee_title: str = "") -> str:
    """Describe a package in one line: the line, the guarantee, and every other option that is not the default."""
    settled = (each for each in issues() if each.name in package)
    stated = [each.name for each in settled if each.place(package[each.name]) or each.name in SAID_ALWAYS]
    return "; ".join(option_phrase(issue, package[issue], guarantee_title) for issue in stated)


def assumed_effects(
    model_version: int, options: Iterable[Option] | None = None, style: Callable[..., str] = fixed
) -> list[str]:
    """Return one sentence on the assumptions through which options move survival in a model version, if any do.

    The default is every option of every issue. `style` formats the numbers, with the arguments of `fixed`.
    """
    if options is None:
        options = [option for issue in issues() for option in issue.options]
    version = str(model_version)
    declared = [option for option in options if version in option.assumed_points]
    if not declared:
        return []

    def points(option: Option) -> str:
        return style(option.assumed_points[version], 0, signed=True)

    largest, *others = sorted(declared, key=lambda option: -abs(option.assumed_points[version]))
    size = f"alone, about {points(largest)} points of one-year survival in precomputed default runs"
    clauses = [f"{largest.assumption} ({size})"]
    clauses += [f"{option.assumption} ({points(option)})" for option in others]
    return [f"By assumption, {listed(clauses)}."]


def _package(e: EventRecord) -> str:
    return package_sentence(e["package"], e.get("guarantee_title", ""))


def _told(e: EventRecord) -> str:
    return str(e.get("told") or _package(e))


MOST_CHANGES = 3
"""Largest number of changes that are listed between proposals. With more, the whole package is described."""


class Retelling:
    """Describes each proposal in the talks by how it differs from the previous one."""

    def __init__(self) -> None:
        self._last: Mapping[str, str] | None = None

    def changed(self, e: EventRecord) -> EventRecord:
        """Return the event with a description of its package, or of the changes to it, under the key ``told``."""
        last, self._last = self._last, e["package"]
        changes = (
            [] if last is None else [name for name, option in e["package"].items() if last[name] != option]
        )
        if last is None or len(changes) > MOST_CHANGES:
            return e | {"told": _package(e)}
        if not changes:
            return e | {"told": "the same again"}
        told = (f"{_issue(name)}: {option_label(name, e['package'][name])}" for name in changes)
        return e | {"told": "as before, but " + "; ".join(told)}


def _answer(e: EventRecord) -> str:
    if e["accepts"] == "yes":
        return f"{who(e['actor'])} accepts"
    objection = f"; its main objection: {_issue(e['objects_to'])}" if e["objects_to"] else ""
    return f"{who(e['actor'])} declines{objection}"


def _red_line(e: EventRecord) -> str:
    said = next(line.said for line in red_lines() if line.name == e["red_line"])
    return f"{who(e['actor'])} states a red line: {said}"


def _issue(name: str) -> str:
    title = issue_of(name).title
    return title if title.startswith("Western") else title[0].lower() + title[1:]


def _consulted(e: EventRecord) -> str:
    if not e["vetoes"]:
        return f"{who(e['actor'])} vetoes none of the {e['of']} packages"
    return f"{who(e['actor'])} rules out {e['vetoes']} of the {e['of']} packages"


def _talks_end(e: EventRecord) -> str:
    why = {
        "agreement": "with an agreement",
        "deadline": "without agreement, because the deadline has passed",
        "walkout": f"because {who(e['actor'])} prefers the war to every package that is not vetoed",
        "breakdown": "because of outside events",
        "exhaustion": "because the war has ended in exhaustion",
        "horizon": "without agreement by the end of the simulated period",
    }
    return (
        f"the talks end after {e['rounds']} round{'' if e['rounds'] == 1 else 's'}, {why[str(e['outcome'])]}"
    )


def _returns(e: EventRecord) -> str:
    answer = "is willing to resume talks" if e["returns"] == "yes" else "refuses to resume talks"
    return f"{who(e['actor'])} {answer} (partners are believed to be {e['trust']:.2f} times as reliable as promised)"


TALKS_DESCRIPTIONS: dict[str, Callable[[EventRecord], str]] = {
    "talks_begin": lambda e: f"negotiation {e['talks']} begins",
    "front_moves": lambda e: (
        f"Russia takes {e['ground_km2']:.0f} km2; Ukraine still holds {e['donetsk_km2']:.0f} km2 of Donetsk oblast"
    ),
    "session_opens": lambda e: f"session {e['session']} opens in {e['venue']}",
    "consulted": _consulted,
    "offer": lambda e: f"{e['actor']} offers (round {e['round']}): {_told(e)}",
    "text_tabled": lambda e: f"{who(e['actor'])} proposes (round {e['round']}): {_told(e)}",
    "answer": _answer,
    "red_line_stated": _red_line,
    "agreement": lambda e: f"the parties agree in round {e['round']}: {_package(e)}",
    "talks_end": _talks_end,
    "return_considered": _returns,
    "war_goes_on": lambda e: (
        f"the war goes on; {e['ground_km2']:.0f} km2 are lost by the end of the simulated period"
    ),
    "war_ends": lambda e: (
        f"the war ends in exhaustion along the current line, after {e['years']:.1f} years of fighting"
    ),
}
"""Maps the name of each event in the talks to the function that describes it."""
