"""The `Game` class: a simulated cease-fire that pauses whenever a player has to decide."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from ceasefire.api.errors import names_arguments
from ceasefire.game import orders, records, wording
from ceasefire.game.debrief import Course, Debrief, debrief
from ceasefire.game.decision import Decision, wrapped
from ceasefire.game.news import known_events, news_lines
from ceasefire.game.seated_run import Checkpoint, SeatedRun
from ceasefire.game.seats import SIDES, Question
from ceasefire.game.setup import Setup, make_setup, versioned_setup
from environment.errors import BadInput, nearest
from environment.log import Row
from environment.outcomes import Outcome
from environment.support.formatting import listed
from environment.support.plain_values import plain_arguments, whole_number
from experiments.settings.scenario import Scenario

SEARCHED = 500
"""Replications that are searched for one in which the seats have something to decide."""


class Game:
    """One cease-fire in which some parties are played from outside, and the built-in agents play all others.

    Parameters
    ----------
    seats : str or sequence of str
        ``"russia"``, ``"ukraine"``, ``"usa"``, ``"coalition"``, or one coalition state such as ``"Germany"``.
    seed, replication : int
        They choose the random numbers and the calibrated parameter set, as in `ceasefire.run`.
    standing_orders : bool, str or mapping
        Ask only the notable decisions, and answer the routine ones by a standing order: ``"comply"`` for Russia and
        Ukraine; ``"decline"``, ``"support"`` or ``"force"`` for partners; or ``"model"`` (also True), which leaves them
        to the built-in agent. A mapping gives each seat its own order.
    crisis : bool
        Start at a seat's first crisis, in the first replication from `replication` on that has one.
    **settings
        ``framework``, ``scenario``, ``settings``, ``days``, ``fixed_parameters`` and parameter values such as
        ``reliability=0.9``, as for `ceasefire.run`. Agents written in Python and solved policies are not accepted.

    Attributes
    ----------
    decision : Decision or None
        The pending decision; None once the cease-fire is over.
    seats : tuple of str
        The canonical names of the seats.
    seed, replication : int
        With `crisis`, the replication is the one that was picked.

    Raises
    ------
    BadInput
        If a seat or setting cannot be used, or no crisis is found.

    Examples
    --------
    >>> import ceasefire
    >>> game = ceasefire.Game("russia", days=30)
    >>> game.decision.kind, game.decision.options[0]
    ('opportunity', 'comply')
    >>> while game.decision:
    ...     game.choose(game.decision.options[0])
    >>> game.outcomes["violations_5"]
    0
    >>> ceasefire.Game.load(game.record()).outcomes == game.outcomes
    True
    """

    decision: Decision | None

    @names_arguments
    @plain_arguments
    def __init__(
        self,
        seats: str | Sequence[str],
        *,
        seed: int = 1,
        replication: int = 0,
        standing_orders: bool | str | Mapping[str, str] = False,
        crisis: bool = False,
        **settings: Any,
    ) -> None:
        setup = make_setup(seats, standing_orders=standing_orders, crisis=crisis, **settings)
        self._search(setup, seed, replication, SEARCHED if crisis else 0)

    @classmethod
    def start(cls, setup: Setup, seed: int, replication: int) -> Game:
        """Return a new game of a setup.

        Parameters
        ----------
        setup : Setup
            The seats and settings, from ``game.setup.make_setup``.
        seed, replication : int
            As for `Game`.

        Returns
        -------
        Game
        """
        game = cls.__new__(cls)
        game._search(setup, seed, replication, SEARCHED if setup.crisis else 0)
        return game

    @classmethod
    def first_with_a_decision(cls, setup: Setup, seed: int, replication: int) -> Game:
        """Return the first game, from `replication` on, in which a player has a decision to make.

        Parameters
        ----------
        setup : Setup
            The seats and settings, from ``game.setup.make_setup``.
        seed, replication : int
            The seed, and the replication at which the search starts.

        Returns
        -------
        Game

        Raises
        ------
        BadInput
            If no player has a decision in 500 replications.
        """
        game = cls.__new__(cls)
        game._search(setup, seed, replication, SEARCHED)
        return game

    def _search(self, setup: Setup, seed: int, replication: int, tries: int) -> None:
        seed, first = whole_number("seed", seed, 64), whole_number("replication", replication)
        for number in range(first, first + max(tries, 1)):
            self._begin(setup, seed, number % 2**32, (), ())
            if self.decision or not tries:
                return
        what = "faces a crisis" if setup.crisis else "is asked to decide"
        raise BadInput(
            "seats", list(setup.seats), f"a seat that {what}; none does in {tries} such cease-fires"
        )

    def _begin(
        self,
        setup: Setup,
        seed: int,
        replication: int,
        choices: Sequence[str],
        delegated: Sequence[int],
        drawn: Scenario | None = None,
    ) -> None:
        self._setup, self.seats, self.seed, self.replication = setup, setup.seats, seed, replication
        self._run = SeatedRun(drawn or setup.scenario_of(seed, replication), seed, replication, setup.seats)
        self._checkpoint: tuple[Checkpoint, int] = self._run.save(), 0
        self._asked: list[Question] = []
        self._tape: dict[int, str] = {}
        self._play(tuple(choices), tuple(delegated))

    def choose(self, option: str) -> None:
        """Answer the pending decision and run to the next one.

        Parameters
        ----------
        option : str
            One of ``game.decision.options``.

        Raises
        ------
        BadInput
            If the option is not legal now or the game is over. The game is then unchanged.

        Examples
        --------
        >>> game = Game("russia", days=30)
        >>> game.choose("comply")
        >>> game.choices
        ('comply',)
        """
        _check_choice(self._pending(option), option, "option")
        self._play((*self._choices, str(option)), self._delegated)

    def delegate(self) -> str:
        """Let the built-in agent answer the pending decision.

        Returns
        -------
        str
            The option that the agent chose.

        Raises
        ------
        BadInput
            If the game is over.

        Examples
        --------
        >>> game = Game("russia", days=30)
        >>> game.delegate() == game.choices[0]
        True
        >>> game.delegated
        (1,)
        """
        option = self._pending(None).default
        self._play((*self._choices, option), (*self._delegated, len(self._choices) + 1))
        return option

    def set_standing_order(self, order: str | Mapping[str, str]) -> None:
        """Change how routine decisions are answered after the pending decision.

        Parameters
        ----------
        order : str or mapping
            The order of the seat that is deciding, as for `standing_orders`, or a mapping from seats to orders.

        Raises
        ------
        BadInput
            If the seat cannot give the order, the game has no standing orders, or it is over.

        Examples
        --------
        >>> game = Game("russia", standing_orders=True)
        >>> game.set_standing_order("comply")
        >>> game.standing_orders
        {'russia': 'comply'}
        """
        if self.decision is None or not self._setup.standing_orders:
            reason = "you take every decision" if self.decision else "the cease-fire is over"
            raise BadInput("order", order, f"none, because {reason}")
        seats = self.seats if isinstance(order, Mapping) else [self.decision.seat]
        given = orders.checked_orders(order, seats, self.decision.number, "order")
        replaced = {(new.after, new.seat) for new in given}
        earlier = [each for each in self._setup.orders if (each.after, each.seat) not in replaced]
        changes = [new for new in given if new.order != orders.in_force(earlier, new.seat, new.after)]
        self._setup = replace(self._setup, orders=(*earlier, *changes))

    @property
    def standing_orders(self) -> dict[str, str]:
        """The current standing order of each seat; empty if the players take every decision."""
        setup = self._setup
        seats = self.seats if setup.standing_orders else ()
        return {seat: orders.in_force(setup.orders, seat, len(self._asked)) for seat in seats}

    def _pending(self, option: object) -> Question:
        if self.decision is None:
            raise BadInput("option", option, "none, because the cease-fire is over")
        return self._asked[-1]

    def _play(self, choices: tuple[str, ...], delegated: tuple[int, ...]) -> None:
        """Replay from the checkpoint with `choices`, and run on to the first question that they do not answer.

        The game changes only at the end, so an error or an interruption loses nothing.
        """
        run, checkpoint = self._run, self._checkpoint
        asked, tape = self._asked[: checkpoint[1]], dict(self._tape)

        def decide(question: Question) -> str | None:
            if len(asked) > len(choices):
                return None
            if (answer := self._routine_answer(question, asked)) != orders.ASK:
                return None if answer is None else tape.setdefault(question.place, answer)
            asked.append(question)
            if len(asked) >= len(choices):
                run.pause()
            if len(asked) > len(choices):
                return None  # a look ahead, which the next choice replaces
            _check_choice(question, choices[len(asked) - 1], f"choice {len(asked)}")
            question.choice = tape[question.place] = choices[len(asked) - 1]
            question.delegated = len(asked) in delegated
            return question.choice

        run.restore(checkpoint[0])
        while run.advance(decide) and len(asked) <= len(choices):
            checkpoint = run.save(), len(asked)
        if len(asked) < len(choices):
            raise BadInput(
                "choices", len(choices), f"at most {len(asked)}, after which the cease-fire is over"
            )
        decision = self._decision(asked, len(asked)) if len(asked) > len(choices) else None
        self._checkpoint, self._asked, self._tape = checkpoint, asked, tape
        self._choices, self._delegated, self.decision = choices, delegated, decision

    def _routine_answer(self, question: Question, asked: Sequence[Question]) -> str | None:
        """Return `orders.ASK` if a question goes to a player; otherwise its answer, as `orders.routine` gives it."""
        setup = self._setup
        if setup.crisis and not asked:
            return orders.ASK if orders.is_crisis(question) else None
        if not setup.standing_orders:
            return orders.ASK
        question.order = orders.in_force(setup.orders, question.seat, len(asked))
        own = [earlier for earlier in asked if earlier.seat == question.seat]
        return orders.answer(question, own, question.order, setup.scenario.world.horizon, setup.version)

    def _decision(self, asked: Sequence[Question], number: int) -> Decision:
        now = asked[number - 1]
        last = next((asked[k] for k in range(number - 2, -1, -1) if asked[k].seat == now.seat), None)
        rows = self._run.rows[: now.place]  # a replay writes the same rows again
        return Decision(number, now, last, rows, self._run.scenario.world)

    @property
    def earlier_decisions(self) -> list[Decision]:
        """The decisions taken so far, as the players saw them."""
        return [self._decision(self._asked, k + 1) for k in range(len(self._choices))]

    @property
    def course(self) -> Course:
        """The game's internal state, from which `game.debrief` simulates. It includes what players cannot know."""
        return Course(self._run, self._setup, self._asked, self._tape)

    @property
    def briefing(self) -> str:
        """What the players are told at the start: their role, the framework and the parameter set."""
        return wording.briefing(self.seats, self._run.scenario, self.standing_orders, self._setup.crisis)

    @property
    def choices(self) -> tuple[str, ...]:
        """The options chosen so far."""
        return self._choices

    @property
    def delegated(self) -> tuple[int, ...]:
        """The numbers of the decisions that `delegate` has left to the built-in agent."""
        return self._delegated

    @property
    def outcomes(self) -> dict[str, Outcome] | None:
        """The outcomes, as those of `ceasefire.run`; None until the cease-fire is over."""
        return None if self.decision else self._run.outcomes()

    @property
    def rows(self) -> list[Row] | None:
        """The event log, as that of `ceasefire.run`. It includes hidden events, so it is None until the end."""
        return None if self.decision else [Row._make(row) for row in self._run.rows.tolist()]

    @property
    def closing_news(self) -> list[str]:
        """What followed the last decision, in a few lines; empty until the end."""
        if self.decision or not self._asked:
            return []
        last = self._asked[-1]
        events = known_events(self._run.rows, self._run.scenario.world, last.seat, last)
        return list(news_lines(events, last, None))

    def payoff(self, seat: str) -> float:
        """Return a seat's payoff so far, from which the reinforcement-learning environments take their rewards.

        Parameters
        ----------
        seat : str
            One of the game's ``seats``.

        Returns
        -------
        float
            For Russia and Ukraine, the gains and costs that their built-in agents weigh. After an early ending, the
            days left are credited at the built-in agent's mean rate. Under model version 9 it is the model's utility.
            For a responding state, 0 until the end, and then 1 if the cease-fire lasted, -1 after direct war, and
            otherwise 0.

        Raises
        ------
        BadInput
            If the seat is not played in this game.

        Examples
        --------
        >>> Game("usa", days=1).payoff("usa")
        1.0
        """
        if seat not in self.seats:
            raise BadInput("seat", seat, listed(self.seats, "or"))
        if seat in SIDES:
            return (self._asked[-1].payoffs if self.decision else self._run.payoffs())[SIDES[seat]]
        outcomes = self.outcomes
        if outcomes is None:
            return 0.0
        war = outcomes["ending"] == "direct_war" or outcomes["war_after"]
        return -1.0 if war else float(outcomes["ending"] == "survived")

    def debrief(self, runs: int = 400, decisions: Sequence[int] | None = None) -> Debrief:
        """Compare the finished game with the built-in agents' cease-fire, and estimate what each option offered.

        Parameters
        ----------
        runs : int
            Simulated continuations for each option of each decision.
        decisions : sequence of int, optional
            Numbers of the decisions to examine, from 1. The default is all of them.

        Returns
        -------
        Debrief

        Raises
        ------
        BadInput
            If the game is not over, or an argument is out of range.

        Examples
        --------
        >>> game = Game("russia", days=5)
        >>> while game.decision:
        ...     game.choose(game.decision.options[0])
        >>> game.debrief(runs=2, decisions=[1]).decisions[0]["chosen"]
        'comply'
        """
        if self.decision is not None:
            raise BadInput("game", f"decision {self.decision.number} pending", "a game that is over")
        numbers = range(1, len(self._choices) + 1)
        if decisions is not None and (
            not isinstance(decisions, Sequence) or any(n not in numbers for n in decisions)
        ):
            raise BadInput("decisions", decisions, f"a list of numbers from 1 to {len(numbers)}")
        wanted = [n for n in numbers if decisions is None or n in decisions]
        return debrief(self.course, wanted, whole_number("runs", runs, 17, least=2))

    def copy(self) -> Game:
        """Copy the game, for example to try another option.

        Returns
        -------
        Game
            An independent game at the same decision.

        Examples
        --------
        >>> game = Game("russia", days=30)
        >>> game.copy().choose("comply")
        >>> game.choices
        ()
        """
        return self.replayed(self._choices, self._setup.orders, self._delegated)

    def replayed(
        self, choices: Sequence[str], given: Sequence[orders.Order] = (), delegated: Sequence[int] = ()
    ) -> Game:
        """Play the same cease-fire again from its start.

        Parameters
        ----------
        choices : sequence of str
            The options to choose.
        given : sequence of Order
            The standing orders, with the decisions after which they apply.
        delegated : sequence of int
            The numbers of the decisions whose `choices` were the built-in agent's.

        Returns
        -------
        Game
            An independent game after the choices.
        """
        twin, setup = type(self).__new__(type(self)), replace(self._setup, orders=tuple(given))
        twin._begin(setup, self.seed, self.replication, choices, delegated, self._run.scenario)
        return twin

    def __copy__(self) -> Game:
        return self.copy()

    def __deepcopy__(self, memo: object) -> Game:
        return self.copy()

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self).load, (self.record(),)

    def record(self) -> dict[str, Any]:
        """Return the data from which `load` replays the game.

        Returns
        -------
        dict
            The version, settings, seed, replication, standing orders and choices, with what was asked and how the
            cease-fire ended, as plain values for JSON.

        Examples
        --------
        >>> Game("russia", days=30).record()["seats"]
        ['russia']
        """
        setup = self._setup
        head = {
            "format": records.FORMAT,
            "version": setup.version,
            "model_version": records.MODELS[setup.version],
            "seed": self.seed,
            "replication": self.replication,
        }
        given = [order._asdict() for order in setup.orders]
        play = {"orders": given, "choices": self._choices, "delegated": self._delegated}
        course = records.course(self._asked, self.outcomes)
        record: dict[str, Any] = json.loads(json.dumps(head | setup.arguments | play | course))
        return record | {"checksum": records.checksum(record)}

    def save(self, path: str | Path) -> None:
        """Write the game's `record` to a JSON file. An interrupted save leaves the earlier file intact.

        Parameters
        ----------
        path : str or Path
            The file to write or replace.

        Raises
        ------
        BadInput
            If the file cannot be written.

        Examples
        --------
        >>> import tempfile
        >>> with tempfile.TemporaryDirectory() as folder:
        ...     Game("russia", days=30).save(f"{folder}/game.json")
        ...     Game.load(f"{folder}/game.json").seats
        ('russia',)
        """
        records.write_record(path, self.record())

    @classmethod
    @names_arguments
    def load(cls, source: Mapping[str, Any] | str | Path) -> Game:
        """Replay a saved game up to its next decision.

        Parameters
        ----------
        source : mapping, str or Path
            The result of `record`, or a file written by `save`.

        Returns
        -------
        Game

        Raises
        ------
        BadInput
            If the record is damaged, is of a later release, or does not replay as it was played. `describe` can still
            read it.

        Examples
        --------
        >>> Game.load(Game("russia", seed=7, days=30).record()).seed
        7
        """
        record = records.read_record(source)
        version = records.check_fields(record)
        seed, replication = (
            whole_number("seed", record["seed"], 64),
            whole_number("replication", record["replication"]),
        )
        setup = versioned_setup(version, **records.read_setup(record))
        setup = replace(setup, orders=records.read_orders(record, setup.seats))
        game = cls.__new__(cls)
        game._begin(setup, seed, replication, record["choices"], records.read_delegated(record))
        records.check_replay(record, game._asked, game.outcomes, game._run.scenario)
        return game

    @staticmethod
    def describe(source: Mapping[str, Any] | str | Path) -> str:
        """Tell a saved game from its record alone, even one that this release cannot replay.

        Parameters
        ----------
        source : mapping, str or Path
            The result of `record`, or a file written by `save`.

        Returns
        -------
        str
            The settings, each decision with its options and the choice, and the ending.

        Raises
        ------
        BadInput
            If it is not the record of a game.

        Examples
        --------
        >>> Game.describe(Game("usa", days=2).record()).splitlines()[-1]
        'The cease-fire lasted all 2 days.'
        """
        return wrapped(records.account(records.read_record(source)))

    def __repr__(self) -> str:
        status = f"decision {self.decision.number} pending" if self.decision else "over"
        return (
            f"<Game for {', '.join(self.seats)}: seed {self.seed}, replication {self.replication}, {status}>"
        )


def _check_choice(question: Question, option: object, field: str) -> None:
    if not isinstance(option, str) or option not in question.options:
        close = nearest(option, question.options) if isinstance(option, str) else None
        raise BadInput(field, option, listed(question.options, "or"), nearest=close)
