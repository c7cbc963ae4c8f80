"""``ceasefire play``: take a seat in one cease-fire, in the terminal."""

from __future__ import annotations

import sys
from collections.abc import Mapping
from itertools import count
from pathlib import Path
from typing import Any

import click
from click.core import ParameterSource

from environment.errors import BadInput
from environment.log import write
from environment.platforms import shell_join
from environment.user_files import note_input, output_file, same_file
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
    **arguments: Any,
) -> None:
    """Play a game from standard input and print its debrief; parameters as the options of ``ceasefire play``."""
    if resume is not None:
        _refuse_other_options()
        note_input(Path(resume))
        game = Game.load(resume)
    elif not seats:
        raise BadInput("--seat", "nothing", "russia, ukraine, usa, coalition or one state, such as Germany")
    else:
        rarely_asked = [*map(canonical_seat, seats)] == ["usa"]
        crisis = start == "crisis" or (start is None and rarely_asked)
        game = Game(seats, standing_orders=not every_decision, crisis=crisis, settings=settings, **arguments)
    path = _save_file(game, save, resume)
    game.save(path)
    kept = f"The game is saved. Continue with: {shell_join(['ceasefire', 'play', '--resume', path])}"
    try:
        print(wrapped([*game.briefing.splitlines(), "", HELP]))
        while game.decision is not None:
            print(f"\n{'-' * 40}\n{game.decision}\n")
            if not _take_turn(game, game.decision):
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


def _take_turn(game: Game, decision: Decision) -> bool:
    """Ask until the answer is legal, and play it. Return False if the player stops or the input ends."""
    choices = {str(number): option for number, option in enumerate(decision.options, 1)}
    choices |= {option: option for option in decision.options}
    while True:
        try:
            answer = input(f"Your choice (1 to {len(decision.options)}): ").strip().lower().replace(" ", "_")
        except EOFError:
            return False
        except UnicodeDecodeError:
            answer = ""
        if answer in ("quit", "q"):
            return False
        if answer == "delegate":
            print(f"The model chooses: {game.delegate()}.")
            return True
        if answer in choices:
            game.choose(choices[answer])
            print(f"You choose: {choices[answer]}.")
            return True
        print(wrapped([f"That is not one of the options. {HELP}"]))
