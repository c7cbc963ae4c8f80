"""``ceasefire play``: take a seat in one cease-fire, in the terminal."""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from itertools import count
from pathlib import Path
from typing import Any

import click
from click.core import ParameterSource

from ceasefire.game import orders, records, wording
from ceasefire.game.core import Game
from ceasefire.game.decision import Decision, wrapped
from ceasefire.game.seats import canonical_seat
from environment.errors import BadInput
from environment.log import write
from environment.support.formatting import listed
from environment.support.platforms import shell_join
from environment.support.user_files import claim_file, note_input, output_file, same_file

HELP = (
    "Type an option's number or name. `delegate` lets the model take this decision, and `quit` stops for now."
)
WITH_RESUME = ("resume", "save", "runs", "log_file")
"""Options that can be given with --resume. The saved game fixes all others."""
WITH_EXERCISE = ("exercise", "firm", "seed", "save", "runs", "log_file")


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
    exercise: bool = False,
    firm: bool = False,
    **arguments: Any,
) -> None:
    """Play a game from standard input and print its debrief; parameters as the options of ``ceasefire play``."""
    if resume is not None:
        _refuse_other_options((*WITH_RESUME, "exercise"), "nothing with --resume: the saved game sets it")
        note_input(Path(resume))
        exercise = records.read_record(resume, *records.OPENERS)["format"] == records.TALKS_FORMAT
    elif exercise:
        _refuse_other_options(WITH_EXERCISE, "nothing with --exercise, in which your treaty sets it")
    elif firm:
        raise BadInput("--firm", "given", "--firm only with --exercise")
    if exercise:
        _play_exercise(arguments["seed"], firm, save, resume, runs, log_file)
        return
    if resume is not None:
        game = _resumed(resume)
    elif not seats:
        allowed = "russia, ukraine, usa, coalition or one state, such as Germany; or --exercise to begin at the talks"
        raise BadInput("--seat", "nothing", allowed)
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
    path = _save_file("-".join(game.seats), save, resume)
    if game.decision is not None or not (resume and same_file(path, Path(resume))):
        game.save(path)  # a finished game is only read, so its file may be read-only
    how_to_continue = (
        f"The game is saved. Continue with: {shell_join(['ceasefire', 'play', '--resume', path])}"
    )
    try:
        print(wrapped([*game.briefing.splitlines(), "", HELP]))
        while game.decision is not None:
            print(f"\n{'-' * 40}\n{game.decision}\n{_order_hint(game, game.decision.seat)}")
            if not _take_turn(game, game.decision, path):
                print(f"\n{how_to_continue}")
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
        raise KeyboardInterrupt(how_to_continue) from None


def _play_exercise(
    seed: int, firm: bool, save: str | None, resume: str | None, runs: int, log_file: str | None
) -> None:
    """Play or resume the exercise. Without ``--seed``, it has a precomputed seed that allows a deal."""
    from ceasefire.commands.exercise import Sitting
    from ceasefire.game.exercise.precomputed import firm_seed, lone_ceasefire, stakes
    from ceasefire.game.talks_game import TalksGame

    if runs < 8:
        raise BadInput("--runs", runs, "at least 8 in the exercise")
    if resume is None:
        _check_input()
        if not _is_given("seed"):
            seed = firm_seed() if firm else next(iter(stakes()), seed)
        talks = TalksGame(seed, firm=firm, ceasefire=lone_ceasefire(seed))
    else:
        with _described_if_refused(resume, TalksGame.describe):
            talks = TalksGame.load(resume)
    path = _save_file("exercise", save, resume)
    sitting = Sitting(talks, path, runs, _ask)
    if not (resume and same_file(path, Path(resume))):
        talks.save(path)
    sitting.play()
    if log_file and talks.game and talks.game.rows:
        write(talks.game.rows, log_file)


@contextmanager
def _described_if_refused(path: str, describe: Callable[[str], str]) -> Iterator[None]:
    """If a saved game cannot be replayed, print what its record says before the error."""
    try:
        yield
    except BadInput:
        with suppress(BadInput):
            print(describe(path), flush=True)
        raise


def _resumed(path: str) -> Game:
    with _described_if_refused(path, Game.describe):
        game = Game.load(path)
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


def _is_given(name: str) -> bool:
    return click.get_current_context().get_parameter_source(name) is ParameterSource.COMMANDLINE


def _refuse_other_options(accepted: tuple[str, ...], allowed: str) -> None:
    context = click.get_current_context()
    for option in context.command.params:
        name = str(option.name)
        if name not in accepted and _is_given(name):
            raise BadInput(option.opts[0], context.params[name], allowed)


def _save_file(name: str, save: str | None, resume: str | None) -> Path:
    """Return the file to save to. No existing file is overwritten, except the game that is resumed."""
    if resume is not None and same_file(Path(save or resume), Path(resume)):
        return Path(save or resume)
    if save is None:
        return claim_file((Path(f"game-{name}-{number}.json") for number in count(1)), "--save")
    if Path(save).exists():
        raise BadInput("--save", save, "a new file; to continue the game in this one, use --resume")
    return output_file(save, "--save")


def _ask(prompt: str) -> str | None:
    """Return the player's answer in lower case, with underscores for spaces; None if they stop or the input ends."""
    _check_input()
    try:
        answer = input(prompt).strip().lower().replace(" ", "_")
    except EOFError:
        return None
    except OSError:  # as under nohup, which leaves an input that cannot be read
        raise _no_input() from None
    except UnicodeDecodeError:
        return "?"
    return None if answer in ("quit", "q") else answer


def _take_turn(game: Game, decision: Decision, path: Path) -> bool:
    """Ask until the answer is legal, and play it. Return False if the player stops or the input ends."""
    choices = {str(number): option for number, option in enumerate(decision.options, 1)}
    choices |= {option: option for option in decision.options}
    while True:
        if (answer := _ask(f"Your choice (1 to {len(decision.options)}): ")) is None:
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
