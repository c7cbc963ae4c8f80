"""How a command ends: errors as one message and an exit code, Ctrl-C, and what is kept to resume."""

from __future__ import annotations

import functools
import os
import signal
import sys
import threading
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, nullcontext
from pathlib import Path
from typing import TYPE_CHECKING, Any

import click

from commands.options import expand_home, parse_settings
from environment.platforms import shell_join, tolerant_output, wait_for_parent
from packaging_support.names import former_names

if TYPE_CHECKING:
    from socket import socket

DONE, FAILED, INTERRUPTED, TERMINATED = 0, 1, 130, 143
PART = "CEASEFIRE_PART_OF"
"""Set in the environment of a command that another one runs, which then reports an interruption itself: its
process id."""
FILES = {"file", "framework", "names", "scenario", "study"}
"""Options and arguments that may be a TOML file of the user's."""
UNDONE = "Nothing was finished; the same command starts again"
GRACE = 1.2
"""Seconds for a command to end by itself after Ctrl-C."""
SWEEP_GRACE = 20.0
"""The same for a sweep, which waits for its workers and for the shards that are being written."""


def _check_files(options: Mapping[str, Any]) -> None:
    """Read the TOML files among the options, so that one past a limit is rejected before heavy libraries load."""
    from environment.toml_files import is_toml, read_toml
    from experiments.study_toml import read_study_toml

    for name in FILES & options.keys():
        for value in options[name] if isinstance(options[name], tuple) else (options[name],):
            if isinstance(value, str) and is_toml(value) and Path(value).is_file():
                (read_study_toml if name == "study" else read_toml)(Path(value), value)


@contextmanager
def interruption_noticed() -> Iterator[None]:
    """Raise KeyboardInterrupt where Ctrl-C came out as another error or was lost, as by Numba while it compiles."""
    from environment.errors import CeasefireError

    before, interrupted = signal.getsignal(signal.SIGINT), threading.Event()
    if not callable(before) or threading.current_thread() is not threading.main_thread():
        yield
        return

    def on_interrupt(number: int, frame: Any) -> None:
        interrupted.set()
        before(number, frame)

    def lost(fault: sys.UnraisableHookArgs) -> None:
        """Python only prints what is raised in a destructor or a callback: come back to it a little later."""
        if not issubclass(fault.exc_type, KeyboardInterrupt):
            shown(fault)
            return
        timers.append(threading.Timer(0.05, signal.raise_signal, [signal.SIGINT]))
        timers[-1].daemon = True
        timers[-1].start()

    timers: list[threading.Timer] = []
    shown, sys.unraisablehook = sys.unraisablehook, lost
    signal.signal(signal.SIGINT, on_interrupt)
    try:
        yield
    except CeasefireError:
        raise
    except Exception:
        if interrupted.is_set():
            raise KeyboardInterrupt from None
        raise
    finally:
        for timer in timers:
            timer.cancel()
        signal.signal(signal.SIGINT, before)
        sys.unraisablehook = shown


@contextmanager
def _termination_interrupts(terminated: threading.Event) -> Iterator[None]:
    """Treat SIGTERM (a job's wall time, ``docker stop``) as Ctrl-C, unless the program has its own handler."""
    if (
        threading.current_thread() is not threading.main_thread()
        or signal.getsignal(signal.SIGTERM) != signal.SIG_DFL
    ):
        yield
        return
    process = os.getpid()

    def on_termination(number: int, frame: Any) -> None:
        if os.getpid() != process:  # a forked worker
            os._exit(TERMINATED)
        terminated.set()
        interrupt = signal.getsignal(signal.SIGINT)  # a job in the background ignores Ctrl-C
        (interrupt if callable(interrupt) else signal.default_int_handler)(signal.SIGINT, frame)

    signal.signal(signal.SIGTERM, on_termination)
    try:
        yield
    finally:
        signal.signal(signal.SIGTERM, signal.SIG_DFL)


def _end_with(caller: int) -> None:
    """End a `PART` when the command that runs it was killed; else it would hold the folder that is to be resumed."""
    if wait_for_parent(caller):
        os._exit(TERMINATED)


def guarded(command: Callable[..., None]) -> Callable[..., None]:
    """Turn the project's errors into one message and an exit code; never a traceback for bad input."""

    @functools.wraps(command)
    @tolerant_output()
    def run(*args: Any, **kwargs: Any) -> None:
        from environment.errors import CeasefireError

        if os.environ.get(PART, "").isdigit():
            threading.Thread(target=_end_with, args=(int(os.environ[PART]),), daemon=True).start()
        options: dict[str, Any] = {
            key: expand_home(value) if isinstance(value, str) else value for key, value in kwargs.items()
        }
        terminated = threading.Event()
        try:
            with _termination_interrupts(terminated), interruption_noticed():
                _check_files(options)
                if "pairs" in options:
                    options["settings"] = parse_settings(options.pop("pairs"))
                command(*args, **options)
                print(end="", flush=True)  # a full disk is reported like any other error
        except CeasefireError as error:
            click.echo(f"ceasefire: {getattr(error, 'for_command', None) or error}", err=True)
            sys.exit(error.exit_code)
        except KeyboardInterrupt as stopped:
            if PART not in os.environ:
                click.echo(f"ceasefire: interrupted. {str(stopped) or UNDONE}", err=True)
            sys.exit(TERMINATED if terminated.is_set() else INTERRUPTED)
        except BrokenPipeError:  # of a pipe that was named as a file, as in --log /dev/stdout
            sys.exit(DONE)
        except OSError as error:
            click.echo(f"ceasefire: {error.strerror or error}: {error.filename or ''}".rstrip(": "), err=True)
            sys.exit(FAILED)

    return run


@contextmanager
def stoppable(kept: Callable[[], str], grace: float = GRACE) -> Iterator[None]:
    """End what runs inside soon after Ctrl-C, compiled code and workers included.

    Python reacts to a signal only between two of its own instructions, and compiled code may take minutes. So a
    thread of its own hears of the signal as well, and ends the process where the command does not.

    Parameters
    ----------
    kept
        Says what is kept and how to resume.
    grace
        Seconds for the command to end by itself.

    Raises
    ------
    KeyboardInterrupt
        With that sentence.
    """
    if threading.current_thread() is not threading.main_thread():  # signals reach the main thread alone
        yield
        return
    from socket import socketpair

    from tqdm import tqdm

    ended = threading.Event()
    receiver, sender = socketpair()
    sender.setblocking(False)
    before = signal.set_wakeup_fd(sender.fileno(), warn_on_full_buffer=False)
    threading.Thread(target=_watch, args=(receiver, ended, kept, grace), daemon=True).start()
    try:
        with interruption_noticed():
            yield
    except KeyboardInterrupt as stopped:
        end_children()
        for bar in list(getattr(tqdm, "_instances", ())):  # so that the message stands in a line of its own
            bar.close()
        raise KeyboardInterrupt(str(stopped) or kept()) from None
    finally:
        ended.set()
        signal.set_wakeup_fd(before)
        sender.close()


def end_children() -> None:
    """End every process that this one has started to share its work."""
    from multiprocessing import active_children

    for child in active_children():
        child.kill()


def _watch(receiver: socket, ended: threading.Event, kept: Callable[[], str], grace: float) -> None:
    from multiprocessing.util import _run_finalizers  # type: ignore[attr-defined]

    with receiver:
        while signals := receiver.recv(64):
            if {signal.SIGINT, signal.SIGTERM} & {*signals} and not ended.wait(grace):
                end_children()
                _run_finalizers(0)  # else Python reports semaphores of the workers as leaked
                print(f"\nceasefire: interrupted. {kept()}", file=sys.stderr, flush=True)
                os._exit(TERMINATED if signal.SIGTERM in signals else INTERRUPTED)


@contextmanager
def resumable(folder: Path) -> Iterator[None]:
    """Add to what cuts a sweep short which runs are kept, and the command that resumes it.

    Raises
    ------
    KeyboardInterrupt, OSError, RunFailed
        As they come, with that sentence.
    """
    from environment.errors import BadInput, FolderInUse, RunFailed

    in_program = click.get_current_context(silent=True) is None  # whose process is not ours to end
    try:
        with nullcontext() if in_program else stoppable(lambda: _resume(folder), SWEEP_GRACE):
            yield
    except KeyboardInterrupt:
        raise KeyboardInterrupt(_resume(folder)) from None
    except (BadInput, FolderInUse):
        raise
    except OSError as error:
        if not (folder / "ledger").is_file():
            raise
        what = f"{error.strerror or error}: {error.filename or folder}"
        raise RunFailed(f"{what}. {_resume(folder)}") from None
    except RunFailed as error:
        raise RunFailed(f"{error}. {_resume(folder)}") from None


def sweep_and_conclude[Found](
    run: Callable[..., Path], folder: Path, conclusion: Callable[[Path], Found]
) -> Found:
    """Run a sweep and conclude it while its folder is held; an interruption names the command that resumes it."""
    conclusions: list[Found] = []
    with resumable(folder):
        run(finish=lambda folder: conclusions.append(conclusion(folder)))
    return conclusions[0]


if not TYPE_CHECKING:
    __getattr__ = former_names(__name__)


def _resume(folder: Path) -> str:
    if not (folder / "ledger").is_file():
        return "Nothing was stored yet"
    words = [word for word in sys.argv[1:] if word != "--resume"]
    if not any(word == "--out" or word.startswith("--out=") for word in words):
        words += ["--out", str(folder)]
    return (
        f"What was finished is kept in {folder}; go on with: {shell_join(['ceasefire', *words, '--resume'])}"
    )
