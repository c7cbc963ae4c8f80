"""``ceasefire play``: take a seat in one cease-fire, in the terminal."""

from __future__ import annotations

import sys
from collections.abc import Mapping
from contextlib import suppress
from itertools import count
from pathlib import Path
from typing import Any

import click
from click.core import ParameterSource

from environment.errors import BadInput
from environment.formatting import listed
from environment.log import write
from environment.platforms import shell_join
from environment.user_files import note_input, output_file, same_file
from game import orders, wording
from game.core import Game
from game.decision import Decision, wrapped
from game.seats import canonical_seat

HELP = (
    "Type an option's number or name. `delegate` lets the model take this decision, and `quit` stops for now."
)
WITH_RESUME = ("resume", "save", "runs", "log_file")
"""Options that can be given with --resume. The saved game fixes all others."""


def play_command(
    seats: tuple[str, ...],
    start: str | None,
    every_decision: bool,
    save: str | None,
    resume: str | None,
    runs: int,
    log_file: str | None,
    settings: Mapping[str, Any],
    standing_order: str | None = None,
    **arguments: Any,
) -> None:
    """Play a game from standard input and print its debrief; parameters as the options of ``ceasefire play``."""
    if resume is not None:
        _refuse_other_options()
        note_input(Path(resume))
        game = _resumed(resume)
    elif not seats:
        raise BadInput("--seat", "nothing", "russia, ukraine, usa, coalition or one state, such as Germany")
    elif every_decision and standing_order:
        raise BadInput("--standing-order", standing_order, "nothing with --every-decision")
    else:
        _check_input()
        names = [*map(canonical_seat, seats)]
        if standing_order:
            orders.checked_orders(standing_order, names, 0, "--standing-order")
        crisis = start == "crisis" or (start is None and names == ["usa"])  # which is rarely asked
        standing = standing_order or not every_decision
        game = Game(seats, standing_orders=standing, crisis=crisis, settings=settings, **arguments)
    path = _save_file(game, save, resume)
    if game.decision is not None or not (resume and same_file(path, Path(resume))):
        game.save(path)  # a finished game is only read, so its file may be read-only
    kept = f"The game is saved. Continue with: {shell_join(['ceasefire', 'play', '--resume', path])}"
    try:
        print(wrapped([*game.briefing.splitlines(), "", HELP]))
        while game.decision is not None:
            print(f"\n{'-' * 40}\n{game.decision}\n{_order_hint(game, game.decision.seat)}")
            if not _take_turn(game, game.decision, path):
                print(f"\n{kept}")
                return
            game.save(path)
        print(
            f"\n{'-' * 40}",
            *([wrapped(game.closing_news), ""] if game.closing_news else []),
            sep="\n",
            flush=True,
        )
        if log_file:
            write(game.rows or (), log_file)
        if game.choices:
            print(
                f"ceasefire: simulating each option {runs} times for the debrief", file=sys.stderr, flush=True
            )
        print(f"{game.debrief(runs)}\n\nThe game is saved in {path}.")
    except KeyboardInterrupt:
        game.save(path)
        raise KeyboardInterrupt(kept) from None


def _resumed(path: str) -> Game:
    """Load a saved game. If it cannot be replayed, print what its record says before the error."""
    try:
        game = Game.load(path)
    except BadInput:
        with suppress(BadInput):
            print(Game.describe(path), flush=True)
        raise
    if game.decision:
        _check_input()
    return game


def _check_input() -> None:
    if sys.stdin is None or sys.stdin.closed:
        raise _no_input()


def _no_input() -> BadInput:
    return BadInput("standard input", "closed", "a terminal, pipe or file from which to read your choices")


def _order_hint(game: Game, seat: str) -> str:
    """Return a paragraph on a seat's standing order and how to change it; empty without standing orders."""
    if not (current := game.standing_orders.get(seat)):
        return ""
    others = listed([f"`order {order}`" for order in orders.offered(seat) if order != current], "or")
    hint = f"Standing order for routine decisions: {wording.ORDERS[current]}. To change it, type {others}."
    return f"\n{wrapped([hint])}\n"


def _refuse_other_options() -> None:
    context = click.get_current_context()
    for option in context.command.params:
        name = str(option.name)
        if name not in WITH_RESUME and context.get_parameter_source(name) is ParameterSource.COMMANDLINE:
            raise BadInput(
                option.opts[0], context.params[name], "nothing with --resume: the saved game sets it"
            )


def _save_file(game: Game, save: str | None, resume: str | None) -> Path:
    """Return the file to save to. No existing file is overwritten, except the game that is resumed."""
    if resume is not None and same_file(Path(save or resume), Path(resume)):
        return Path(save or resume)
    if save is None:
        names = (f"game-{'-'.join(game.seats)}-{number}.json" for number in count(1))
        save = next(name for name in names if not Path(name).exists())
    elif Path(save).exists():
        raise BadInput("--save", save, "a new file; to continue the game in this one, use --resume")
    return output_file(save, "--save")


def _take_turn(game: Game, decision: Decision, path: Path) -> bool:
    """Ask until the answer is legal, and play it. Return False if the player stops or the input ends."""
    choices = {str(number): option for number, option in enumerate(decision.options, 1)}
    choices |= {option: option for option in decision.options}
    while True:
        try:
            answer = input(f"Your choice (1 to {len(decision.options)}): ").strip().lower().replace(" ", "_")
        except EOFError:
            return False
        except OSError:  # as under nohup, which leaves an input that cannot be read
            raise _no_input() from None
        except UnicodeDecodeError:
            answer = ""
        if answer in ("quit", "q"):
            return False
        if answer == "delegate":
            print(f"The model chooses: {game.delegate()}.")
            return True
        if answer.startswith("order_"):
            _change_order(game, answer.removeprefix("order_"), path)
            continue
        if answer in choices:
            game.choose(choices[answer])
            print(f"You choose: {choices[answer]}.")
            return True
        print(wrapped([f"That is not one of the options. {HELP}"]))


def _change_order(game: Game, order: str, path: Path) -> None:
    try:
        game.set_standing_order(order)
    except BadInput as error:
        print(wrapped([f"That order cannot be given ({error})."]))
    else:
        game.save(path)
        print(wrapped([f"After this decision, your standing order is to {wording.ORDERS[order]}."]))
