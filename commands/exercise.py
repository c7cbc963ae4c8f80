"""``ceasefire play --exercise``: negotiate a treaty and live with it, in the terminal."""

from __future__ import annotations

import sys
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any

from environment.errors import BadInput
from environment.formatting import aligned, counted, filled
from environment.platforms import shell_join
from experiments.identity import SEMANTICS
from game import crises
from game.core import Game
from game.decision import wrapped
from game.exercise import precomputed
from game.exercise.facts import Play, draft_digits
from game.exercise.parts import Exercise
from game.talks_game import TalksGame
from game.treaties import RESPONSES, RUNS, Doctrine, Regime

type Ask = Callable[[str], str | None]
"""A function that shows a prompt and returns the answer, or None if the player stops."""


class _Stopped(Exception):
    """The player has stopped for now."""


class Sitting:
    """One player's way through the exercise, which is saved after every choice.

    Parameters
    ----------
    talks
        New or resumed talks.
    path
        The file to save to.
    runs
        Cease-fires behind each estimate.
    """

    def __init__(self, talks: TalksGame, path: Path, runs: int, ask: Ask) -> None:
        self.talks, self.path, self._ask = talks, path, ask
        self.russia = "firm" if talks.firm else "flexible"
        is_usual = runs == RUNS and talks.seed in precomputed.stakes()
        known = precomputed.known(model_version=talks.model_version) if is_usual else {}
        self.is_stored = bool(known)
        self.exercise = Exercise(known, runs, talks.model_version)
        self.opening = self._part("opening")
        self.stakes = self._part(f"talks/{self.russia}/{talks.seed}")
        if talks.game and not self._is_as_in_the_exercise(talks.game):
            allowed = "a game of the exercise; continue this one in Python, with ceasefire.TalksGame.load(FILE).game"
            raise BadInput("--resume", str(path), allowed)

    def _is_as_in_the_exercise(self, game: Game) -> bool:
        """Return whether a game has the exercise's cease-fire, and follows its doctrine outside the crises."""
        orders = {each.place for each in crises.crises_decided(game)}
        others = (each for each in game.course.asked if each.choice and each.place not in orders)
        is_picked = game.replication == self.exercise.facts.replication(game.seed, 1)
        return is_picked and all(each.choice == each.default for each in others)

    def play(self) -> None:
        """Play to the end of the debrief, or until the player stops."""
        kept = f"The game is saved. Continue with: {shell_join(['ceasefire', 'play', '--resume', self.path])}"
        try:
            self._introduce()
            if not self.talks.game and self._negotiate():
                self._announce()
            self._debrief(self._live(self.talks.game) if self.talks.game else None)
        except _Stopped:
            print(f"\n{kept}")
        except KeyboardInterrupt:
            raise KeyboardInterrupt(kept) from None

    def _part(self, path: str) -> dict[str, Any]:
        if self.exercise.is_slow(path):
            print("ceasefire: simulating the alternatives", file=sys.stderr, flush=True)
        return self.exercise.part(path)

    def _choose(self, title: str, options: Sequence[Mapping[str, Any]], usual: int | None = None) -> int:
        """Ask until the player names an option or its number, and return its index. Enter chooses `usual`."""
        lines = (
            f"  {n}. {': '.join(filter(None, [each['label'], each.get('text')]))}"
            for n, each in enumerate(options, 1)
        )
        _say(title, *lines)
        answers = {str(n): n - 1 for n in range(1, len(options) + 1)}
        answers |= {
            str(each[key]).lower().replace(" ", "_"): k
            for k, each in enumerate(options)
            for key in ("name", "label")
        }
        answers |= {} if usual is None else {"": usual}
        prompt = (
            f"Your choice (1 to {len(options)}{'' if usual is None else f', or Enter for {usual + 1}'}): "
        )
        while (answer := self._answer(prompt)) not in answers:
            print("That is not one of the options. Type a number, or `quit` to stop for now.")
        return answers[answer]

    def _answer(self, prompt: str) -> str:
        if (answer := self._ask(prompt)) is None:
            raise _Stopped
        return answer

    def _introduce(self) -> None:
        opening, brief = self.opening, self.opening["brief"]
        _heading(opening["title"])
        _say(f"{opening['lead']} {opening['note']}")
        _say(
            f"{brief['title']}.",
            *(f"  {each['side']}: {' '.join(each['red_lines'])}" for each in brief["sides"]),
        )
        _say(brief["text"])
        _say(brief["assumptions"][self.russia])
        if self.talks.model_version != SEMANTICS:
            _say(opening["earlier_model"].format(model=self.talks.model_version))
        _say(
            "Type `quit` at any question to stop for now."
            + " The estimates are precomputed." * self.is_stored
        )

    def _negotiate(self) -> bool:
        """Take drafts until the player signs one, or no round is left; return whether one is signed."""
        talks, rounds = self.talks, self.stakes["rounds"]
        while True:
            if talks.replies:
                last, now = talks.replies[-1], rounds[len(talks.replies) - 1]
                reply = now["replies"][draft_digits(last.treaty)]
                _say(
                    f"{now['title']}: {last.treaty.words}.",
                    *(f"  {e['title']}. {e['text']}" for e in reply["sides"]),
                )
                if not talks.rounds_left:
                    return last.agreed
                steps = [
                    {"name": "sign", "label": "Sign this treaty"},
                    {"name": "continue", "label": "Keep negotiating"},
                ]
                if not last.agreed:
                    _say(now["delay"])
                elif self._choose(f"{reply['title']}. {now['delay']}", steps) == 0:
                    return True
            _heading(f"{rounds[len(talks.replies)]['title']}: what do you propose?")
            earlier = [*map(int, draft_digits(talks.replies[-1].treaty))] if talks.replies else [None] * 4
            draft = [
                issue["options"][self._choose(f"{issue['name']}. {issue['hint']}", issue["options"], usual)][
                    "name"
                ]
                for issue, usual in zip(self.opening["issues"], earlier, strict=True)
            ]
            talks.propose(*draft)
            talks.save(self.path)

    def _announce(self) -> None:
        part = self._part(f"doctrine/{draft_digits(self.talks.replies[-1].treaty)}")
        _heading(part["title"])
        _say(part["text"])
        shown = ("war_risk", "cost")
        rows = [
            [each["label"], *(each[name]["text"] for name in shown)] for each in part["doctrines"].values()
        ]
        print(
            f"\n{aligned(['Lesser violation, then major attack', *(part['labels'][name] for name in shown)], rows)}"
        )
        _say(part["note"])
        responses = [
            RESPONSES[
                self._choose(f"{each['name']}. {each['hint']}.", [o for o in each["options"] if o["allowed"]])
            ]
            for each in part["questions"]
        ]
        self.talks.sign(
            *Doctrine(*responses), replication=self.exercise.facts.replication(self.talks.seed, 1)
        )
        self.talks.save(self.path)
        _say(self.opening["guess"]["note"])

    def _live(self, game: Game) -> Play:
        """Take the player's orders until the cease-fire is over, and return the play."""
        assert self.talks.doctrine
        regime = Regime(self.talks.replies[-1].treaty, self.talks.doctrine)
        while True:
            was_over = game.decision is None
            crises.run_to_crisis(game)
            if not was_over:  # a finished game is only read, so its file may be read-only
                self.talks.save(self.path)
            play = Play(game.seed, 1, regime, tuple(str(each.choice) for each in crises.crises_decided(game)))
            story = self._part(f"story/{play.path}")
            _say(story["aftermath"])
            now = story["crisis"] or story["ending"]
            _heading(f"{now['step']}, after {counted(len(story['attacks']), 'major attack')} so far")
            if not story["crisis"]:
                _say(f"{now['title']}. {now['text']}")
                return play
            _say(*now["text"], *(f"  {gauge['value']}: {gauge['label']}" for gauge in now["gauges"]))
            options = [
                each | {"text": each["text"] + " (as promised)" * each["promised"]} for each in now["options"]
            ]
            game.choose(RESPONSES[self._choose(f"{now['title']} {now['note']}", options)])
            self.talks.save(self.path)

    def _debrief(self, play: Play | None) -> None:
        zone, seed = self.stakes["zone"], self.talks.seed
        no_deal = self.stakes["unsigned" if any(each.agreed for each in self.talks.replies) else "no_deal"]
        _heading("Debrief" if play else "The talks end without agreement")
        lost = self.stakes["rounds"][len(self.talks.replies) - 1]["lost_text"]
        _say(" ".join([f"{zone['title']}.", zone["text"], *zone["notes"], lost]))
        if play is None:
            _say(" ".join([f"{no_deal['title']}.", *no_deal["text"]]))
        else:
            part = self._part(f"debrief/{self.russia}/{play.path}")
            for section in part["sections"]:
                _say(" ".join([f"{section['title']}.", *section["text"]]))
                rows = [
                    [
                        filled(row["label"] + " (yours)" * row["mine"], 44),
                        *(cell["text"] for cell in row["cells"]),
                    ]
                    for row in section["rows"]
                ]
                if rows:
                    print(
                        f"\n{aligned([filled(head, 20 if k else 44) for k, head in enumerate(section['heads'])], rows)}"
                    )
                _say(section["note"])
            _heading("What this game shows")
            for lesson in part["lessons"]:
                _say(f"{lesson['title']}. {lesson['text']}")
            _say(part["note"])
        again, command = self.opening["again"], "ceasefire play --exercise --seed"
        other = next((each for each in precomputed.stakes() if each > seed), seed + 1) % 2**64
        russia = (
            f"{again['flexible']}: {command} {seed}"
            if self.talks.firm
            else f"{again['firm']}: {command} {seed} --firm"
        )
        print(f"\nThe game is saved in {self.path}.\n{russia}\n{again['stakes']}: {command} {other}")


def _heading(title: str) -> None:
    print(f"\n{'-' * 40}\n{wrapped([title])}")


def _say(*lines: str) -> None:
    if any(lines):
        print(f"\n{wrapped(lines)}")
