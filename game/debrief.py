"""The debrief of a game: the built-in agents' cease-fire beside it, and what each option offered at the time."""

from __future__ import annotations

import copy
import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

import numpy as np
from numpy.typing import NDArray

from analysis.answer import Answer
from environment.events.endings import SURVIVED
from environment.formatting import listed
from environment.rules.draws import DAY, HOUR
from game import wording
from game.hidden import FIXED, REDRAWN, Futures, Weighed
from game.seated_run import SeatedRun
from game.seats import SIDES, Question
from game.setup import Setup

if TYPE_CHECKING:
    import pandas as pd

MONTH = 30 * DAY
QUANTITIES = ("survival", "month", "war")
"""Lasting to the horizon, lasting 30 more days (or to the horizon), and direct war."""
OUTCOMES = ("ending", "days_survived", "abrogated_by", "war_after", "violations_5", "violence")
Z = 1.96


@dataclass(frozen=True, repr=False)
class Debrief:
    """What happened in a game, and what could be expected of each option. Printing it shows both.

    Attributes
    ----------
    played, built_in : dict
        Main outcomes and a sentence (``text``) for the players' cease-fire, and for the built-in agents' cease-fire on
        the same random numbers.
    decisions : list of dict
        For each decision: ``number``, ``seat``, ``kind``, ``hours``, ``text``, the option ``chosen``, the ``built_in``
        agent's choice, and ``options``, with the estimates that `summary` describes.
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
        that of direct war. Each has a Monte Carlo standard error (``_error``), and its difference from the chosen
        option (``_difference``) with the standard error of the paired runs (``_difference_error``).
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

    def answer(self) -> Answer:
        """Return the debrief in words, with a table of the options."""
        sentences = [
            f"Your cease-fire {self.played['text']}.",
            f"With the built-in agents deciding, on the same random numbers, it {self.built_in['text']}.",
        ]
        if not self.decisions:
            return Answer("Debrief", [*sentences, "There is no decision of yours to examine."])
        sentences.append(
            "One cease-fire owes much to chance, so the table shows what each option offered at the time."
        )
        heads = [
            "Decision",
            "Option",
            f"Lasts to\nday {self.days:g}",
            "Against your\nchoice, points",
            "Direct war",
        ]
        notes = [
            f"Each option was simulated {self.runs} times, with the built-in agents taking all later decisions. "
            "* marks the built-in agent's choice. ± is the 95% Monte Carlo margin, and differences are paired. Where "
            f"no run differed, the margin is 0 but the error may be up to {min(300 / self.runs, 100):.1f} points.",
            f"What you could not know was drawn again, except {listed(FIXED)}.",
            "The estimates hold for this model and its assumptions, not for the real war."
            + f" {wording.PICKED}" * self.picked,
        ]
        return Answer(
            "Debrief", sentences, heads, [row for each in self.decisions for row in _rows(each)], notes
        )

    def __repr__(self) -> str:
        return self.answer().text()

    def _repr_html_(self) -> str:
        return self.answer().html()


def _rows(decision: Mapping[str, Any]) -> list[list[str]]:
    title = [
        f"{decision['number']}. Day {int(decision['hours'] // 24)}, {decision['seat']}:",
        decision["text"],
    ]
    return [
        [
            title[line] if line < len(title) else "",
            row["option"] + "*" * (row["option"] == decision["built_in"]),
            f"{row['survival']:.0%} ±{100 * Z * row['survival_error']:.0f}",
            "your choice"
            if row["option"] == decision["chosen"]
            else f"{100 * row['survival_difference']:+.1f} ±{100 * Z * row['survival_difference_error']:.1f}",
            f"{row['war']:.1%} ±{100 * Z * row['war_error']:.1f}",
        ]
        for line, row in enumerate(decision["options"])
    ]


def debrief(
    finished: SeatedRun,
    setup: Setup,
    played: Sequence[tuple[Question, str]],
    numbers: Sequence[int],
    runs: int,
) -> Debrief:
    """Return the debrief of a finished run, examining the decisions with the given numbers."""
    identity = finished.scenario, finished.seed, finished.replication
    ordinary = SeatedRun(*identity, seats=())
    ordinary.advance(lambda _: None)
    tape = {question.place: choice for question, choice in played}
    history = _history(SeatedRun(*identity, seats=list({*setup.seats, *SIDES})), tape)
    run, decisions = SeatedRun(*identity, seats=setup.seats), []
    for number in numbers:
        question, chosen = played[number - 1]
        run.advance(lambda asked: tape.get(asked.place), until=question.time)
        built_in, samples = _continuations(run, question, tape, history, runs)
        decisions.append(
            {
                "number": number,
                "seat": question.seat,
                "kind": question.kind,
                "hours": question.time / HOUR,
                "text": wording.headline(question),
                "chosen": chosen,
                "built_in": built_in,
                "options": [
                    {"option": key, **_estimates(samples[key], samples[chosen])} for key in question.options
                ],
            }
        )
    days = finished.scenario.world.horizon / DAY
    return Debrief(_main_outcomes(finished), _main_outcomes(ordinary), decisions, runs, days, setup.crisis)


def _main_outcomes(run: SeatedRun) -> dict[str, Any]:
    outcomes = run.outcomes()
    return {name: outcomes[name] for name in OUTCOMES} | {"text": wording.ending(outcomes)}


def _history(run: SeatedRun, tape: Mapping[int, str]) -> list[Weighed]:
    """Replay a game and return the choices by which either side began or reviewed a violation."""
    history = []

    def decide(question: Question) -> str | None:
        choice = tape.get(question.place, question.default)
        if question.kind == "review" or (question.kind == "opportunity" and choice != "comply"):
            leader = run.record["leaders"][[SIDES[question.seat]]]
            history.append(
                Weighed(question, leader, run.record["situation"].copy(), question.options.index(choice))
            )
        return tape.get(question.place)

    run.advance(decide)
    return history


def _continuations(
    run: SeatedRun, question: Question, tape: Mapping[int, str], history: Sequence[Weighed], runs: int
) -> tuple[str, dict[str, NDArray[np.float64]]]:
    """Return the built-in agent's choice and, by option, an array of `QUANTITIES` with a row for each continuation.

    `run` stands just before the instant of the question, and is left there.
    """
    checkpoint, state = run.save(), run.record
    probed: list[tuple[Question, Futures, float]] = []

    def replayed(asked: Question) -> str | None:
        return tape.get(asked.place) if asked.place < question.place else None

    def probe(asked: Question) -> str | None:
        if asked.place == question.place:
            probed.append((asked, Futures(run, asked, history, runs), float(state["t_war_risk"])))
            run.pause()
        return replayed(asked)

    run.advance(probe)
    [(asked, futures, earlier_risk)] = probed
    futures.retime_pending(run.coming())

    def simulate(option: str, draw: int) -> tuple[float, float, float]:
        def decide(asked: Question) -> str | None:
            if asked.place != question.place:
                return replayed(asked)
            futures.apply(draw)
            run.pause()
            return option

        run.restore(checkpoint)
        run.advance(decide)
        futures.finish_event()
        state["own"], state["logs"] = 0, 0  # the compiled agents take over
        run.advance(replayed)
        lasts = state["ending"] == SURVIVED
        # The summed probabilities of the exchanges have the same mean as the count of wars, and far less variance.
        return lasts, lasts or state["now"] > question.time + MONTH, state["t_war_risk"] - earlier_risk

    samples = {
        key: np.array([simulate(key, draw) for draw in range(runs)], float) for key in question.options
    }
    run.restore(checkpoint)
    return asked.default, samples


def _estimates(samples: NDArray[np.float64], chosen: NDArray[np.float64]) -> dict[str, float]:
    found: dict[str, Any] = {}
    for suffix, values in (("", samples), ("_difference", samples - chosen)):
        errors = values.std(axis=0, ddof=1) / math.sqrt(len(values))
        for name, mean, error in zip(QUANTITIES, values.mean(axis=0).tolist(), errors.tolist(), strict=True):
            found |= {f"{name}{suffix}": mean, f"{name}{suffix}_error": error}
    return found
