"""The debrief of a game: the built-in agents' cease-fire beside it, and what each option offered at the time."""

from __future__ import annotations

import copy
import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, NamedTuple

import numpy as np
from numpy.typing import NDArray

from analysis.answers.exhibit import Exhibit
from analysis.estimation.reported import NORMAL_95
from analysis.formats.notebook import notebook_html
from analysis.one_run.account import cause_of_ending
from ceasefire.game import orders, wording
from ceasefire.game.hidden import FIXED, REDRAWN, Futures, RecordedChoice
from ceasefire.game.news import course_of, delegated, left_to_model
from ceasefire.game.seated_run import SeatedRun
from ceasefire.game.seats import SIDES, Question
from ceasefire.game.setup import Setup
from environment.engine import questions
from environment.engine.compiled_scenario import RUSSIA
from environment.events.endings import SURVIVED
from environment.rules.draws import DAY, HOUR
from environment.state import ATTACK
from environment.support.formatting import listed

if TYPE_CHECKING:
    import pandas as pd

MONTH = 30 * DAY
QUANTITIES = ("survival", "month", "war", "cost")
"""Lasting to the horizon, lasting 30 more days (or to the horizon), direct war, and the cost of all later responses."""
OUTCOMES = ("ending", "days_survived", "abrogated_by", "war_after", "violations_5", "violence")
COST = (
    "Cost is the effort of all responding states, including Ukraine, from the decision on, in deliveries of military "
    "support. It leaves out the cost of a renewed war, so an early ending can look cheap."
)


@dataclass(frozen=True, repr=False)
class Debrief:
    """What happened in a game, and what could be expected of each option. Printing it shows both.

    Attributes
    ----------
    played, built_in : dict
        Main outcomes, the ending in words (``text``) and its ``cause``, for the players' cease-fire and for the
        built-in agents' on the same random numbers. ``played["delegated"]`` says for each seat what was done under its
        standing order, and which violations the model ordered for it.
    decisions : list of dict
        For each decision: ``number``, ``seat``, ``kind``, ``hours``, ``text``, the option ``chosen``, whether it was
        ``delegated``, the ``built_in`` agent's choice, ``later`` (sentences on how later decisions were taken, if not
        by the built-in agents), and ``options``, with the estimates that `summary` describes.
    runs : int
        Continuations simulated for each option.
    days : float
        The horizon.
    picked : bool
        Whether the cease-fire was picked because it reaches a crisis.
    """

    played: dict[str, Any]
    built_in: dict[str, Any]
    decisions: list[dict[str, Any]]
    runs: int
    days: float
    picked: bool

    def to_dict(self) -> dict[str, Any]:
        """Return the attributes as plain data for JSON, with what the continuations redraw and keep fixed."""
        return copy.deepcopy(vars(self)) | {"redrawn": list(REDRAWN), "fixed": list(FIXED)}

    def summary(self) -> pd.DataFrame:
        """Return one row for each option of each decision.

        ``survival`` is the probability of lasting to the horizon, ``month`` that of lasting 30 more days, and ``war``
        that of direct war. ``cost`` is the responders' effort from the decision on, in deliveries of military support.
        Each has a Monte Carlo standard error (``_error``), and its difference from the chosen option (``_difference``)
        with the standard error of the paired runs (``_difference_error``).
        """
        import pandas as pd

        return pd.DataFrame(
            {
                "decision": each["number"],
                "seat": each["seat"],
                "chosen": row["option"] == each["chosen"],
                **row,
            }
            for each in self.decisions
            for row in each["options"]
        )

    def answer(self) -> Exhibit:
        """Return the debrief in words, with a table of the options."""
        sentences = [
            f"Your cease-fire {self.played['text']}. {self.played['cause']}".rstrip(),
            f"With the built-in agents deciding, on the same random numbers, it {self.built_in['text']}.",
        ]
        routine = [text for text in self.played.get("delegated", {}).values() if text]
        if not self.decisions:
            return Exhibit(
                question="Debrief",
                results=[*sentences, "There is no decision of yours to examine."],
                caveats=routine,
            )
        exceptions = dict.fromkeys(text for each in self.decisions for text in each.get("later", ()))
        sentences.append(
            "One cease-fire owes much to chance, so the table shows what each option offered at the time."
        )
        with_cost = any(each["kind"] == "call" for each in self.decisions)
        heads = [
            "Decision",
            "Option",
            f"Lasts to\nday {self.days:g}",
            "Against the\nchoice, points",
            "Direct war",
        ]
        if with_cost:
            heads.append("Cost")
        caveat = "The estimates hold for this model and its assumptions, not for the real war."
        notes = [
            *routine,
            f"Each option was simulated {self.runs} times, with the built-in agents taking all later decisions"
            + (f", except as follows. {' '.join(exceptions)} " if exceptions else ". ")
            + "* marks the built-in agent's choice. ± is the 95% Monte Carlo margin, and differences are paired. Where "
            f"no run differed, the margin is 0 but the error may be up to {min(300 / self.runs, 100):.1f} points.",
            *([COST] if with_cost else []),
            f"What you could not know was drawn again, except {listed(FIXED)}.",
            f"{caveat} {wording.PICKED}" if self.picked else caveat,
        ]
        return Exhibit(
            question="Debrief",
            results=sentences,
            heads=heads,
            rows=[row for each in self.decisions for row in _rows(each, with_cost)],
            caveats=notes,
        )

    def __repr__(self) -> str:
        return self.answer().text()

    def _repr_html_(self) -> str:
        return notebook_html(self.answer())


def _rows(decision: Mapping[str, Any], with_cost: bool) -> list[list[str]]:
    title = [
        f"{decision['number']}. Day {int(decision['hours'] // 24)}, {decision['seat']}:",
        decision["text"],
    ]
    rows, chosen = [], "delegated" if decision["delegated"] else "your choice"
    for line, row in enumerate(decision["options"]):
        option = row["option"]
        margin = NORMAL_95 * row["survival_difference_error"]
        difference = f"{100 * row['survival_difference']:+.1f} ±{100 * margin:.1f}"
        cells = [
            title[line] if line < len(title) else "",
            f"{option}*" if option == decision["built_in"] else option,
            f"{row['survival']:.0%} ±{100 * NORMAL_95 * row['survival_error']:.0f}",
            chosen if option == decision["chosen"] else difference,
            f"{row['war']:.1%} ±{100 * NORMAL_95 * row['war_error']:.1f}",
        ]
        if with_cost:
            cells.append(f"{row['cost']:.1f} ±{NORMAL_95 * row['cost_error']:.1f}")
        rows.append(cells)
    return rows


class Course(NamedTuple):
    """A game so far.

    Attributes
    ----------
    asked : sequence of Question
        The players' decisions, of which the last may be pending.
    tape : mapping
        By the place of a question: the answer of a player or of a standing order.
    """

    run: SeatedRun
    setup: Setup
    asked: Sequence[Question]
    tape: Mapping[int, str]


class Samples(NamedTuple):
    """The built-in agent's choice and, by option, an array of `QUANTITIES` with a row for each continuation."""

    built_in: str
    by_option: dict[str, NDArray[np.float64]]


def debrief(course: Course, numbers: Sequence[int], runs: int) -> Debrief:
    """Return the debrief of a finished game, examining the decisions with the given numbers."""
    finished, setup, asked, _ = course
    ordinary = SeatedRun(finished.scenario, finished.seed, finished.replication, seats=())
    ordinary.advance(lambda _: None)
    decisions = [
        examined(course, number, samples, str(asked[number - 1].choice))
        for number, samples in zip(numbers, sample(course, numbers, runs, range(runs)), strict=True)
    ]
    played = _main_outcomes(finished) | {"delegated": under_orders(course)}
    days = finished.scenario.world.horizon / DAY
    return Debrief(played, _main_outcomes(ordinary), decisions, runs, days, setup.crisis)


def under_orders(course: Course) -> dict[str, str]:
    """Return sentences on what was done in each seat's name in a whole game: by the model, and by standing orders."""
    run, setup, asked, _ = course
    start, found = asked[0].place if setup.crisis and asked else 0, {}
    for seat in setup.seats:
        whose = f" for {wording.seat_name(seat)}" if len(setup.seats) > 1 else ""
        by_model = left_to_model(run.rows, seat, asked, f"In the decisions{whose} that you left to the model")
        sentences = [by_model] if by_model else []
        if setup.standing_orders:
            opening = f"Under your standing orders{whose}"
            sentences.append(delegated(run.rows, start, run.scenario.world, seat, asked, opening))
        if sentences:
            found[seat] = " ".join(sentences)
    return found


def examined(course: Course, number: int, samples: Samples, chosen: str) -> dict[str, Any]:
    """Return an entry of `Debrief.decisions`, with differences from the option `chosen`."""
    question, by_option = course.asked[number - 1], samples.by_option
    later = [
        f"From decision {order.after or 1}, {wording.seat_name(order.seat)} follows the standing order to "
        f"{wording.ORDERS[order.order]}."
        for place, order in enumerate(course.setup.orders)
        if order.after <= number and (order.order != orders.MODEL or place)
    ]
    if _may_attack(question, course.setup.version):
        later.append(wording.PURSUED)
    return {
        "number": number,
        "seat": question.seat,
        "kind": question.kind,
        "hours": question.time / HOUR,
        "text": wording.headline(question),
        "chosen": chosen,
        "delegated": question.delegated,
        "built_in": samples.built_in,
        "later": later,
        "options": [{"option": key, **_estimates(by_option[key], by_option[chosen])} for key in by_option],
    }


def sample(course: Course, numbers: Sequence[int], runs: int, draws: range) -> list[Samples]:
    """Simulate the continuations `draws`, out of `runs`, of each option of the decisions with the given numbers."""
    played, setup, asked, tape = course
    identity = played.scenario, played.seed, played.replication
    last = max((asked[number - 1].time for number in numbers), default=0)
    history = _history(SeatedRun(*identity, seats=list({*setup.seats, *SIDES})), tape, last + 1)
    run, found = SeatedRun(*identity, seats=setup.seats), []
    for number in numbers:
        run.advance(lambda question: tape.get(question.place), until=asked[number - 1].time)
        found.append(_continuations(run, course, number, history, runs, draws))
    return found


def _may_attack(question: Question, version: int) -> bool:
    """Return whether an option begins or continues a major attack that only the player could then call off."""
    if version == 1 or question.kind not in ("opportunity", "review"):
        return False
    if question.kind == "opportunity":
        return len(question.options) > ATTACK
    return bool(question.seen["level"] + ("escalate" in question.options) >= ATTACK)


def _main_outcomes(run: SeatedRun) -> dict[str, Any]:
    outcomes, cause = run.outcomes(), cause_of_ending(course_of(run.rows, run.scenario.world))
    return {name: outcomes[name] for name in OUTCOMES} | {"text": wording.ending(outcomes), "cause": cause}


def _history(run: SeatedRun, tape: Mapping[int, str], until: int) -> list[RecordedChoice]:
    """Replay a game up to an instant, and return the choices that reveal what a side values.

    These are the choices by which either side began or reviewed a violation, and Russia's strategic reviews.
    """
    history = []

    def decide(question: Question) -> str | None:
        choice = tape.get(question.place, question.default)
        is_strategic = question.kind == "strategic_review" and SIDES[question.seat] == RUSSIA
        if (
            is_strategic
            or question.kind == "review"
            or (question.kind == "opportunity" and choice != "comply")
        ):
            leader = run.record["leaders"][[SIDES[question.seat]]]
            seen = run.record["outlook" if is_strategic else "situation"].copy()
            history.append(RecordedChoice(question, leader, seen, question.options.index(choice)))
        return tape.get(question.place)

    run.advance(decide, until)
    return history


def _continuations(
    run: SeatedRun, course: Course, number: int, history: Sequence[RecordedChoice], runs: int, draws: range
) -> Samples:
    """Simulate each option of a decision. `run` stands just before the instant of the question, and is left there."""
    question, setup = course.asked[number - 1], course.setup
    standing = {seat: orders.in_force(setup.orders, seat, number) for seat in setup.seats}
    may_attack = _may_attack(question, setup.version)
    checkpoint, state = run.save(), run.record
    probed: list[tuple[Question, Futures, float, float]] = []

    def replayed(asked: Question) -> str | None:
        if asked.place > question.place:
            return orders.routine(asked, standing[asked.seat])
        return course.tape.get(asked.place) if asked.place < question.place else None

    def probe(asked: Question) -> str | None:
        if asked.place == question.place:
            so_far = float(state["t_war_risk"]), float(state["t_responder_cost"])
            probed.append((asked, Futures(run, asked, history, runs), *so_far))
            run.pause()
        return replayed(asked)

    run.advance(probe)
    [(asked, futures, earlier_risk, earlier_cost)] = probed
    futures.retime_pending(run.coming())

    def simulate(option: str, draw: int) -> tuple[float, ...]:
        def decide(asked: Question) -> str | None:
            if asked.place != question.place:
                return replayed(asked)
            futures.apply(draw)
            run.pause()
            return option

        run.restore(checkpoint)
        run.advance(decide)
        futures.finish_event()
        if may_attack:
            _pursue(run, question, standing)
        run.hand_over(standing)
        run.advance(replayed)
        lasts = state["ending"] == SURVIVED
        # The summed probabilities of the exchanges have the same mean as the count of wars, and far less variance.
        risk, cost = state["t_war_risk"] - earlier_risk, state["t_responder_cost"] - earlier_cost
        return lasts, lasts or state["now"] > question.time + MONTH, risk, cost

    samples = {key: np.array([simulate(key, draw) for draw in draws], float) for key in question.options}
    run.restore(checkpoint)
    return Samples(asked.default, samples)


def _pursue(run: SeatedRun, question: Question, standing: Mapping[str, str]) -> None:
    """If a decision has left a major attack under way, go on with it at every review until it must have ended."""
    state, side, sector = run.record, SIDES[question.seat], question.seen["sector"]
    slot = side * run.scenario.world.sectors + sector
    if state["v_level"][slot] != ATTACK:
        return
    mark = state["v_mark"][slot]

    def decide(asked: Question) -> str | None:
        if asked.kind == "review" and asked.seen["sector"] == sector and state["v_mark"][slot] == mark:
            return "persist"
        return orders.routine(asked, standing[asked.seat])

    run.hand_over(standing)
    state["own"][side] = questions.SEATED
    # A review at the very time of the collapse comes first.
    run.advance(decide, until=min(run.collapse_time(slot) + 1, run.scenario.world.horizon))


def _estimates(samples: NDArray[np.float64], chosen: NDArray[np.float64]) -> dict[str, float]:
    found: dict[str, Any] = {}
    for suffix, values in (("", samples), ("_difference", samples - chosen)):
        errors = values.std(axis=0, ddof=1) / math.sqrt(len(values))
        for name, mean, error in zip(QUANTITIES, values.mean(axis=0).tolist(), errors.tolist(), strict=True):
            found |= {f"{name}{suffix}": mean, f"{name}{suffix}_error": error}
    return found
