"""The `Game` class: a simulated cease-fire that pauses whenever a player has to decide."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from api.errors import names_arguments
from environment.errors import BadInput, nearest
from environment.formatting import listed
from environment.log import Row
from environment.outcomes import Outcome
from environment.plain_values import plain_arguments, whole_number
from environment.platforms import move
from environment.toml_files import user_path
from experiments.identity import SEMANTICS
from game import orders, wording
from game.debrief import Debrief, debrief
from game.decision import Decision
from game.news import known_events, news_lines
from game.seated_run import Checkpoint, SeatedRun
from game.seats import SIDES, Question
from game.setup import FORMAT, Setup, make_setup, read_record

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
    standing_orders : bool
        Leave routine decisions to the built-in agent.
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
        standing_orders: bool = False,
        crisis: bool = False,
        **settings: Any,
    ) -> None:
        setup = make_setup(seats, standing_orders=standing_orders, crisis=crisis, **settings)
        self._search(setup, seed, replication, SEARCHED if crisis else 0)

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
            self._begin(setup, seed, number % 2**32, ())
            if self.decision or not tries:
                return
        what = "faces a crisis" if setup.crisis else "is asked to decide"
        raise BadInput(
            "seats", list(setup.seats), f"a seat that {what}; none does in {tries} such cease-fires"
        )

    def _begin(self, setup: Setup, seed: int, replication: int, choices: Sequence[str]) -> None:
        self._setup, self.seats, self.seed, self.replication = setup, setup.seats, seed, replication
        self._run = SeatedRun(setup.scenario_of(seed, replication), seed, replication, setup.seats)
        self._checkpoint: tuple[Checkpoint, int] = self._run.save(), 0
        self._asked: list[Question] = []
        self._play(tuple(choices))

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
        self._play((*self._choices, str(option)))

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
        """
        option = self._pending(None).default
        self.choose(option)
        return option

    def _pending(self, option: object) -> Question:
        if self.decision is None:
            raise BadInput("option", option, "none, because the cease-fire is over")
        return self._asked[-1]

    def _play(self, choices: tuple[str, ...]) -> None:
        """Replay from the checkpoint with `choices`, and run on to the first question that they do not answer.

        The game changes only at the end, so an error or an interruption loses nothing.
        """
        run, checkpoint = self._run, self._checkpoint
        asked = self._asked[: checkpoint[1]]

        def decide(question: Question) -> str | None:
            if len(asked) > len(choices) or not self._is_asked(question, asked):
                return None
            asked.append(question)
            if len(asked) >= len(choices):
                run.pause()
            if len(asked) > len(choices):
                return None  # a look ahead, which the next choice replaces
            _check_choice(question, choices[len(asked) - 1], f"choice {len(asked)}")
            question.choice = choices[len(asked) - 1]
            return question.choice

        run.restore(checkpoint[0])
        while run.advance(decide) and len(asked) <= len(choices):
            checkpoint = run.save(), len(asked)
        if len(asked) < len(choices):
            raise BadInput(
                "choices", len(choices), f"at most {len(asked)}, after which the cease-fire is over"
            )
        decision = None
        if len(asked) > len(choices):
            now = asked[-1]
            last = next(
                (asked[k] for k in range(len(choices) - 1, -1, -1) if asked[k].seat == now.seat), None
            )
            rows = run.rows[last.place if last else 0 : now.place].copy()
            decision = Decision(len(asked), now, last, rows, run.scenario.world)
        self._checkpoint, self._asked, self._choices, self.decision = checkpoint, asked, choices, decision

    def _is_asked(self, question: Question, asked: Sequence[Question]) -> bool:
        setup = self._setup
        if setup.crisis and not asked:
            return orders.is_crisis(question)
        if not setup.standing_orders:
            return True
        own = [earlier for earlier in asked if earlier.seat == question.seat]
        return orders.is_asked(question, own, setup.scenario.world.horizon)

    @property
    def briefing(self) -> str:
        """What the players are told at the start: their role, the framework and the parameter set."""
        setup = self._setup
        return wording.briefing(self.seats, self._run.scenario, setup.standing_orders, setup.crisis)

    @property
    def choices(self) -> tuple[str, ...]:
        """The options chosen so far."""
        return self._choices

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
        return list(news_lines(known_events(self._run.rows[last.place :], last.seat, last), last, None))

    def payoff(self, seat: str) -> float:
        """Return a seat's payoff so far, from which the reinforcement-learning environments take their rewards.

        Parameters
        ----------
        seat : str
            One of the game's ``seats``.

        Returns
        -------
        float
            For Russia and Ukraine, the model's utility. For a responding state, 0 until the end, and then 1 if the
            cease-fire lasted, -1 after direct war, and otherwise 0.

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
        state = self._run.record
        if seat in SIDES:
            return float((self._asked[-1].utility if self.decision else state["t_utility"])[SIDES[seat]])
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
        played = list(zip(self._asked, self._choices, strict=True))
        numbers = range(1, len(played) + 1)
        if decisions is not None and (
            not isinstance(decisions, Sequence) or any(n not in numbers for n in decisions)
        ):
            raise BadInput("decisions", decisions, f"a list of numbers from 1 to {len(played)}")
        wanted = [n for n in numbers if decisions is None or n in decisions]
        return debrief(self._run, self._setup, played, wanted, whole_number("runs", runs, 17, least=2))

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
        twin = type(self).__new__(type(self))
        twin._begin(self._setup, self.seed, self.replication, self._choices)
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
            The settings, seed, replication and choices, as plain values for JSON.

        Examples
        --------
        >>> Game("russia", days=30).record()["seats"]
        ['russia']
        """
        head = {
            "format": FORMAT,
            "model_version": SEMANTICS,
            "seed": self.seed,
            "replication": self.replication,
        }
        tail = {"choices": self._choices, "checksum": self._checksum()}
        record: dict[str, Any] = json.loads(json.dumps(head | self._setup.arguments | tail))
        return record

    def _checksum(self) -> str:
        course = [(question.seat, question.kind, question.time) for question in self._asked]
        text = json.dumps([self._run.scenario.digest(), self.seed, self.replication, course, self._choices])
        return hashlib.sha256(text.encode()).hexdigest()[:16]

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
        target = user_path(str(path))
        partial = target.with_name(f"{target.name}.partial")
        try:
            partial.write_text(json.dumps(self.record()) + "\n", encoding="utf-8", newline="\n")
            move(partial, target)
        except OSError as error:
            raise BadInput("file", str(path), f"a file that can be written ({error.strerror})") from None
        finally:
            if partial.is_file():
                partial.unlink()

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
            If the record is damaged, is of another model version, or does not replay as it was played.

        Examples
        --------
        >>> Game.load(Game("russia", seed=7, days=30).record()).seed
        7
        """
        record = read_record(source)
        seed = whole_number("seed", record.pop("seed"), 64)
        replication = whole_number("replication", record.pop("replication"))
        choices, checksum = record.pop("choices"), record.pop("checksum")
        game = cls.__new__(cls)
        game._begin(make_setup(**record), seed, replication, choices)
        if game._checksum() != checksum:
            allowed = "that of the replay; the record was edited, or was made with other parameters or rules"
            raise BadInput("checksum", checksum, allowed, where="record")
        return game

    def __repr__(self) -> str:
        status = f"decision {self.decision.number} pending" if self.decision else "over"
        return (
            f"<Game for {', '.join(self.seats)}: seed {self.seed}, replication {self.replication}, {status}>"
        )


def _check_choice(question: Question, option: object, field: str) -> None:
    if not isinstance(option, str) or option not in question.options:
        close = nearest(option, question.options) if isinstance(option, str) else None
        raise BadInput(field, option, listed(question.options, "or"), nearest=close)
