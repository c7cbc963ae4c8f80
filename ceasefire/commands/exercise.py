"""``ceasefire play --exercise``: negotiate a treaty and live with it, in the terminal."""

from __future__ import annotations

import sys
from collections.abc import Callable, Sequence
from itertools import batched
from pathlib import Path
from typing import Any

from ceasefire.game import crises
from ceasefire.game.core import Game
from ceasefire.game.decision import wrapped
from ceasefire.game.exercise import content, precomputed
from ceasefire.game.exercise.facts import Play, draft_digits
from ceasefire.game.exercise.parts import VERSION, Exercise
from ceasefire.game.guarantees import FIRST_MODEL, GUARANTEES
from ceasefire.game.talks_game import TalksGame
from ceasefire.game.treaties import RESPONSES, RUNS, Doctrine, Regime
from environment.errors import BadInput
from environment.support.formatting import aligned, filled
from environment.support.platforms import shell_join
from experiments.versioning.identity import SEMANTICS

type Ask = Callable[[str], str | None]
"""A function that shows a prompt and returns the answer, or None if the player stops."""

NEXT_STEPS: list[content.Option] = [
    {"name": "sign", "label": "Sign this treaty"},
    {"name": "continue", "label": "Keep negotiating"},
]
EFFECT_WIDTH = 30
LABEL_WIDTH, CELL_WIDTH = 44, 20
"""Characters after which the first column of a debrief's table wraps, and the headings of its other columns."""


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
        self.has_guarantee = (
            bool(talks.replies[-1].guarantee) if talks.replies else talks.model_version >= FIRST_MODEL
        )
        is_usual = runs == RUNS and self.has_guarantee
        known = precomputed.stored_facts(model_version=talks.model_version) if is_usual else {}
        self.is_stored = bool(known)
        self.exercise = Exercise(known, runs, talks.model_version)
        self.opening: content.Opening = self._part("opening")
        self.stakes: content.Talks = self._part(f"talks/{self.russia}/{talks.seed}")
        if talks.game and not self._is_as_in_the_exercise(talks.game):
            allowed = "a game of the exercise; continue this one in Python, with ceasefire.TalksGame.load(FILE).game"
            raise BadInput("--resume", str(path), allowed)

    def _replication(self, regime: Regime) -> int:
        """Return the replication of the talks' cease-fire under a regime."""
        if self.has_guarantee:
            return self.exercise.facts.replication(Play(self.talks.seed, self.talks.ceasefire, regime))
        return crises.picked_replication(self.talks.seed, 1, self.talks.model_version)

    def _signed_regime(self) -> Regime:
        assert self.talks.doctrine
        return Regime(self.talks.replies[-1].treaty, self.talks.doctrine)

    def _is_as_in_the_exercise(self, game: Game) -> bool:
        """Return whether a game has the exercise's cease-fire, the player's own orders, and otherwise its doctrine."""
        decided = crises.crises_decided(game)
        orders = {each.place for each in decided}
        others = (each for each in game.course.asked if each.choice and each.place not in orders)
        is_picked = game.replication == self._replication(self._signed_regime())
        are_own = not any(each.delegated for each in decided)
        return is_picked and are_own and all(each.choice == each.default for each in others)

    def play(self) -> None:
        """Play to the end of the debrief, or until the player stops."""
        how_to_continue = (
            f"The game is saved. Continue with: {shell_join(['ceasefire', 'play', '--resume', self.path])}"
        )
        try:
            self._introduce()
            if not self.talks.game and self._negotiate():
                self._sign()
            self._debrief(self._live(self.talks.game) if self.talks.game else None)
        except _Stopped:
            print(f"\n{how_to_continue}")
        except KeyboardInterrupt:
            raise KeyboardInterrupt(how_to_continue) from None

    def _part(self, path: str) -> Any:
        """Return the part at a path, of the type that `game.exercise.content` gives for it."""
        if self.has_guarantee:
            path = f"{VERSION}/{path}"
        if self.exercise.is_slow(path):
            print("ceasefire: simulating the alternatives", file=sys.stderr, flush=True)
        return self.exercise.part(path)

    def _choose(self, title: str, options: Sequence[content.Option], usual: int | None = None) -> int:
        """Ask until the player names an option or its number, and return its index. Enter chooses `usual`."""
        _say(title, *(f"  {number}. {_described(option)}" for number, option in enumerate(options, 1)))
        answers = {str(index + 1): index for index in range(len(options))}
        for index, option in enumerate(options):
            for words in (option["name"], option["label"]):
                answers[words.lower().replace(" ", "_")] = index
        prompt = f"Your choice (1 to {len(options)}): "
        if usual is not None:
            answers[""] = usual
            prompt = f"Your choice (1 to {len(options)}, or Enter for {usual + 1}): "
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
        _say(opening["goal"])
        _say(
            f"{brief['title']}.",
            *(f"  {each['side']}: {' '.join(each['red_lines'])}" for each in brief["sides"]),
        )
        _say(brief["text"])
        _say(brief["guarantee"])
        _say(brief["assumptions"][self.russia])
        _say(self.stakes["warning"])
        if self.talks.model_version != SEMANTICS:
            _say(opening["earlier_model"].format(model=self.talks.model_version))
        if self.is_stored:
            _say("The estimates are precomputed, except where the game says that it is simulating.")
        _say("Type `quit` at any question to stop for now.")

    def _negotiate(self) -> bool:
        """Take drafts until the player signs one, or no round is left; return whether one is signed."""
        talks = self.talks
        while True:
            if talks.replies:
                last, now = talks.replies[-1], self.stakes["rounds"][len(talks.replies) - 1]
                reply = now["replies"][draft_digits(last.draft)]
                verdicts = [f"  {side['title']}. {side['text']}" for side in reply["sides"]]
                _say(f"{now['title']}: {last.draft.words}.", *verdicts)
                if self.has_guarantee:
                    _print_outlook(self._part(f"draft/{draft_digits(last.draft)}"), len(talks.replies) == 1)
                if not talks.rounds_left:
                    return last.agreed
                if not last.agreed:
                    _say(now["delay"])
                elif self._choose(f"{reply['title']}. {now['delay']}", NEXT_STEPS) == 0:
                    return True
            talks.propose(*self._draft())
            talks.save(self.path)

    def _draft(self) -> list[str]:
        """Ask for an option on each issue. Enter keeps that of the previous draft."""
        replies, draft = self.talks.replies, []
        _heading(f"{self.stakes['rounds'][len(replies)]['title']}: what do you propose?")
        for index, issue in enumerate(self.opening["issues"]):
            usual = int(draft_digits(replies[-1].draft)[index]) if replies else None
            chosen = self._choose(f"{issue['name']}. {issue['hint']}", issue["options"], usual)
            draft.append(issue["options"][chosen]["name"])
        return draft

    def _sign(self) -> None:
        reply = self.talks.replies[-1]
        doctrine = GUARANTEES[reply.guarantee] if reply.guarantee else self._announce()
        _say(f"The treaty is signed. {self.opening['signed']}")
        self.talks.sign(*doctrine, replication=self._replication(Regime(reply.treaty, doctrine)))
        self.talks.save(self.path)

    def _announce(self) -> Doctrine:
        """Ask for the doctrine of a treaty that was negotiated without a guarantee."""
        part: content.Doctrines = self._part(f"doctrine/{draft_digits(self.talks.replies[-1].treaty)}")
        _heading(part["title"])
        _say(part["text"])
        heads = ["Lesser violation, then major attack", part["labels"]["war_risk"], part["labels"]["cost"]]
        rows = [
            [row["label"], row["war_risk"]["text"], row["cost"]["text"]] for row in part["doctrines"].values()
        ]
        print(f"\n{aligned(heads, rows)}")
        _say(part["note"])
        return Doctrine(*map(self._response, part["questions"]))

    def _response(self, question: content.Question) -> str:
        """Ask for the promised response to one kind of violation."""
        allowed = [option for option in question["options"] if option["allowed"]]
        return allowed[self._choose(f"{question['name']}. {question['hint']}.", allowed)]["name"]

    def _live(self, game: Game) -> Play:
        """Take the player's orders until the cease-fire is over, and return the play."""
        regime, number = self._signed_regime(), self.talks.ceasefire if self.has_guarantee else 1
        while True:
            was_over = game.decision is None
            crises.run_to_crisis(game)
            if not was_over:  # a finished game is only read, so its file may be read-only
                self.talks.save(self.path)
            orders = tuple(str(each.choice) for each in crises.crises_decided(game))
            play = Play(game.seed, number, regime, orders)
            story: content.Story = self._part(f"story/{play.path}")
            _say(story["aftermath"])
            if belief := story.get("belief"):
                lines = [f"  {gauge['value']}: {gauge['label']}" for gauge in belief["gauges"]]
                _say(f"{belief['title']}:", *lines, belief["note"])
            if ending := story["ending"]:
                _heading(f"{ending['step']}, with {story['tally']}")
                _say(f"{ending['title']}. {ending['text']}")
                return play
            crisis = story["crisis"]
            assert crisis
            _heading(f"{crisis['step']}, with {story['tally']}")
            _say(*crisis["text"], *(f"  {gauge['value']}: {gauge['label']}" for gauge in crisis["gauges"]))
            if self.has_guarantee:
                print(f"\n{_effects_table(crisis['options'])}")
            _say(crisis["note"])
            game.choose(RESPONSES[self._choose(crisis["title"], crisis["options"])])
            self.talks.save(self.path)

    def _debrief(self, play: Play | None) -> None:
        _heading("Debrief" if play else "The talks end without agreement")
        if play:
            _print_debrief(self._part(f"debrief/{self.russia}/{play.path}"))
        elif any(reply.agreed for reply in self.talks.replies):
            _say_passage(self.stakes["unsigned"])
        else:
            _say_passage(self.stakes["no_deal"])
        zone, lost = self.stakes["zone"], self.stakes["rounds"][len(self.talks.replies) - 1]["lost_text"]
        _say(" ".join([f"{zone['title']}.", zone["text"], *zone["notes"], lost]))
        self._offer_other_games()

    def _offer_other_games(self) -> None:
        again, command, seed = self.opening["again"], "ceasefire play --exercise --seed", self.talks.seed
        seeds = precomputed.stakes() or [(seed + 1) % 2**64]
        other_seed = seeds[(seeds.index(seed) + 1) % len(seeds)] if seed in seeds else seeds[0]
        print(f"\nThe game is saved in {self.path}.")
        print(f"{again['stakes']}: {command} {other_seed}")
        if not self.talks.firm:
            print(f"{again['firm']}: {command} {precomputed.firm_seed()} --firm")


def _described(option: content.Option) -> str:
    """Return an option's label with its explanation, if it has one."""
    if option.get("promised"):
        return f"{option['label']}: {option['text']} (as promised)"
    return f"{option['label']}: {option['text']}" if "text" in option else option["label"]


def _print_outlook(outlook: content.Outlook, with_note: bool) -> None:
    """Print a draft's survival as 100 dots, and its estimates."""
    dots = ("o" * round(100 * outlook["share"])).ljust(100, ".")
    cells = {"survival": outlook["survival"], "war_risk": outlook["war_risk"], "cost": outlook["cost"]}
    _say(
        f"{outlook['title']} (o):",
        *(f"  {' '.join(row)}" for row in batched(dots, 25)),
        *(f"  {outlook['labels'][name]}: {cell['text']}" for name, cell in cells.items()),
    )
    if with_note:
        _say(outlook["note"])


def _effects_table(orders: Sequence[content.Option]) -> str:
    def cell(effect: content.Effect) -> str:
        return f"{effect['value']}\n{filled(effect['change'], EFFECT_WIDTH)}".rstrip()

    heads = ["On average", *(effect["label"] for effect in orders[0]["effects"])]
    return aligned(heads, [[order["label"], *map(cell, order["effects"])] for order in orders])


def _print_debrief(debrief: content.Debrief) -> None:
    for section in sorted(debrief["sections"], key=lambda section: section["key"] != "orders"):
        _say_passage(section)
        if section["rows"]:
            print(f"\n{_table(section)}")
        _say(section["note"])
    _heading("What this game shows")
    for lesson in debrief["lessons"]:
        _say(f"{lesson['title']}. {lesson['text']}")
    _say(debrief["note"])


def _table(section: content.Section) -> str:
    first, *others = section["heads"]
    heads = [filled(first, LABEL_WIDTH), *(filled(head, CELL_WIDTH) for head in others)]
    rows = []
    for row in section["rows"]:
        label = f"{row['label']} (yours)" if row["mine"] else row["label"]
        rows.append([filled(label, LABEL_WIDTH), *(cell["text"] for cell in row["cells"])])
    return aligned(heads, rows)


def _say_passage(passage: content.Passage) -> None:
    title = passage["title"]
    _say(title if title.endswith("?") else f"{title}.", *passage["text"])


def _heading(title: str) -> None:
    print(f"\n{'-' * 40}\n{wrapped([title])}")


def _say(*lines: str) -> None:
    if any(lines):
        print(f"\n{wrapped(lines)}")
