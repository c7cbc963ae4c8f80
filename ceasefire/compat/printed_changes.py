"""The printed changes of release 0.3.0, for programs that import them; use `analysis.answers.changes` instead."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from analysis.documents.printed_sweep import wrapped
from analysis.estimation.estimates import CONFIDENCE
from analysis.estimation.quantities import HOLDS
from analysis.formats.named_numbers import finite
from analysis.formats.released_keys import LEVELS
from analysis.formats.table_files import cell
from analysis.formats.tables import text_table
from analysis.storage.likely import ArmDraws, Gain
from analysis.wording.setting_words import setting_label
from ceasefire.compat.posterior import ADDED, PosteriorEstimate
from ceasefire.compat.printed_answer import Summary
from ceasefire.compat.shown import ANYWAY, WAR, Shown, capital, from_to, guessed, signed
from environment.frameworks import framework as frameworks
from environment.parameters import expanded, schema
from experiments.settings.scenario import Scenario
from experiments.settings.violators import describe_violator
from experiments.uncertainty.parameter_sets import fixed_keys, ordered_draws

MOST = 5


@dataclass(frozen=True)
class Change:
    """Changed settings and their results by design point, under the framework and with Ukraine alone."""

    settings: Mapping[str, Any]
    arms: Mapping[int, Sequence[ArmDraws]]

    def both(self, summary: Summary, point: int, key: str) -> tuple[PosteriorEstimate, PosteriorEstimate]:
        """Return a quantity at a design point after and before the change, on the same posterior draws."""
        size, gain = len(self.arms[point][0]), summary.gains[point]
        after, before = (
            full.guess(HOLDS) - acts.guess(HOLDS) if key == ADDED else full.guess(key)
            for full, acts in (self.arms[point], (gain.full.first(size), gain.acts.first(size)))
        )
        return after, before

    def answer(self, summary: Summary) -> tuple[PosteriorEstimate, PosteriorEstimate]:
        """Return the main estimate after and before the change.

        This is the difference between two frameworks if two are compared, and the partners' contribution otherwise.
        """
        if not summary.is_pair:
            return self.both(summary, summary.named, ADDED)
        first, second = (self.both(summary, point, HOLDS) for point in summary.points)
        return second[0] - first[0], second[1] - first[1]

    def moves(self, summary: Summary) -> PosteriorEstimate:
        """Return the amount by which the changed settings move the main estimate."""
        after, before = self.answer(summary)
        return after - before

    def rows(self, summary: Summary) -> Iterator[dict[str, Any]]:
        """Yield a JSON record of the change in each quantity at each design point."""
        for point in self.arms:
            for key in (*LEVELS, ADDED):
                after, before = self.both(summary, point, key)
                change, low_high = (after - before).interval, (after - before).range()
                numbers = {"before": before.best, "after": after.best, **change.columns("change")}
                numbers |= dict(zip(("likely_low", "likely_high"), low_high, strict=True))
                place = {
                    "settings": dict(self.settings),
                    "point": point,
                    "quantity": key,
                    "draws": len(after.values),
                }
                yield place | {name: finite(value) for name, value in numbers.items()}


def _is_unset(key: str, known: Mapping[str, Any]) -> bool:
    return key not in known or (key in schema() and known[key] == schema()[key].unset)


def _condition(settings: Mapping[str, Any], before: Scenario) -> str:
    """Describe changed settings in the form "KEY is 36 instead of 12"."""
    known = {f"framework.{key}": leaf.value for key, leaf in frameworks.leaves(before.framework).items()}
    known |= before.values
    said = []
    for key, value in settings.items():
        meant = [*expanded({key: value})]
        was = " and ".join(
            dict.fromkeys("not set" if _is_unset(each, known) else cell(known[each]) for each in meant)
        )
        if any(each in ordered_draws()[0] and each not in fixed_keys(before) for each in meant):
            was = "what the evidence leaves open"
        elif key == "violator":
            was = describe_violator(before.values)
        said.append(f"{key} ({setting_label(key)}) is {cell(value)} instead of {was}")
    return " and ".join(said)


def change_lines(summary: Summary, change: Change, after: Mapping[int, Gain]) -> list[str]:
    """Return the printed summary of a comparison in which an assumption was changed."""
    point = summary.points[0] if summary.is_pair else summary.named
    (held, usual), (war, usual_war) = (change.both(summary, point, key) for key in (HOLDS, WAR))
    days = {each.values["scenario.days"] for each in (summary.scenario(point), *summary.further)}
    period = summary.period(point) if len(days) == 1 else "their time"
    of = f"{summary.of(point)} last {period} with {summary.subject(point)}"
    now, before = change.answer(summary)
    what = f"{capital(ANYWAY)}, what partners add"
    if summary.is_pair:
        what = f"What {summary.subject(summary.points[1])} keeps more than {summary.subject(point)}"
    (was, holds), (old, new) = from_to(usual.best, held.best), from_to(before.best, now.best)
    answer = [
        f"In the model, if {_condition(change.settings, summary.scenario(point))}, "
        f"{Shown.difference(held - usual).more(of, 'likely range ')}: {holds} instead of {was}.",
        f"{what} goes from {old} to {new} of 100: {Shown.difference(now - before).more()}.",
    ]
    if war.best or usual_war.best:
        moved = (war - usual_war).interval
        answer.append(
            f"The risk of direct war a year changes by {signed(WAR, moved.value, moved.low, moved.high)} points."
        )
    more = [(f"{summary.framework(each)}, changed", guessed(after[each])) for each in summary.points]
    lines = summary.lines(answer, summary.table(more))
    return lines if summary.is_pair else [*lines, f"Square brackets: {CONFIDENCE:.0%} interval of sampling."]


def ranked(summary: Summary, changes: Sequence[Change]) -> list[Change]:
    """Sort changes by the size of their effect on the main estimate, largest first."""
    return sorted(changes, key=lambda change: -abs(change.moves(summary).best))


def assumption_lines(summary: Summary, changes: Sequence[Change]) -> list[str]:
    """Return the printed summary of the most influential assumptions; `changes` must be sorted by `ranked`."""
    by_key: dict[str, list[Change]] = {}
    for change in changes:
        by_key.setdefault(next(iter(change.settings)), []).append(change)
    body = []
    for key, own in [*by_key.items()][:MOST]:
        found = [(change.settings[key], change.moves(summary).interval) for change in own]
        found.sort(key=lambda each: each[1].value)
        cells = [f"{cell(end)}: {signed(HOLDS, each.value, each.low, each.high)}" for end, each in found]
        body.append([f"{setting_label(key)}\n({key})", *cells])
    what, answer = f"what partners add {ANYWAY}", summary.numbers[summary.named][ADDED].value
    if summary.is_pair:
        first, second = summary.points
        what = f"what {summary.subject(second)} keeps more than {summary.subject(first)}"
        answer = summary.difference(second, first, HOLDS).value
    (key, end), most = next(iter(changes[0].settings.items())), changes[0].moves(summary).interval
    lines = [
        f"In the model, {what} is {round(100 * answer)}{summary.of(summary.named)}, as a best guess.",
        f"{capital(setting_label(key))} moves it most: "
        f"at {cell(end)}, by {signed(HOLDS, most.value, most.low, most.high)}.",
        "",
        *text_table(["assumption", "change at one value", "at the other"], "l", body)
        .text("plain")
        .splitlines(),
        "",
        f"{len(by_key)} assumptions that are not fitted were each set to a low and a high value, over "
        f"{len(changes[0].moves(summary).values)} sets of the fitted parameters; "
        f"[{CONFIDENCE:.0%} interval of sampling].",
    ]
    return [piece for line in lines for piece in wrapped(line)]
