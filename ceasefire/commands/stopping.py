"""Handle errors and interruptions of commands: print one message, set the exit code and say how to resume."""

from __future__ import annotations

import functools
import os
import signal
import sys
import threading
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, nullcontext
from pathlib import Path
from typing import TYPE_CHECKING, Any

import click

from ceasefire.commands.options import expand_home, given_arguments, parse_settings
from environment.support.formatting import for_terminal
from environment.support.platforms import shell_join, tolerant_output, wait_for_parent

if TYPE_CHECKING:
    from socket import socket

DONE, FAILED, INTERRUPTED, TERMINATED = 0, 1, 130, 143
PART = "CEASEFIRE_PART_OF"
"""Environment variable with the process id of the parent command, set when one command runs another.

The child then leaves it to the parent to report an interruption.
"""
FILES = {"file", "framework", "names", "scenario", "study"}
"""Names of the options and arguments whose value may be the path of a TOML file."""
UNDONE = "Nothing was finished; the same command starts again"
GRACE = 1.2
"""Seconds that a command is given to exit after Ctrl-C before it is terminated."""
SWEEP_GRACE = 20.0
"""Seconds that a sweep is given after Ctrl-C to stop its workers and finish writing files."""


def _check_files(options: Mapping[str, Any]) -> None:
    """Check the output files and parse the TOML files among the options, to reject bad ones before slow imports."""
    from environment.support.toml_files import is_toml, read_toml
    from environment.support.user_files import check_suffix, output_file
    from experiments.designs.study_toml import read_study_toml

    if options.get("log_file"):
        output_file(check_suffix(options["log_file"], "--log", ".jsonl", ".json"), "--log")
    if options.get("save") and options["save"] != options.get("resume"):
        check_suffix(options["save"], "--save", ".json")
    for name in FILES & options.keys():
        for value in options[name] if isinstance(options[name], tuple) else (options[name],):
            if isinstance(value, str) and is_toml(value) and Path(value).is_file():
                (read_study_toml if name == "study" else read_toml)(Path(value), value)


@contextmanager
def interruption_noticed() -> Iterator[None]:
    """Raise KeyboardInterrupt after Ctrl-C even if a library such as Numba swallows it or raises another error."""
    from environment.errors import CeasefireError

    before, interrupted = signal.getsignal(signal.SIGINT), threading.Event()
    if not callable(before) or threading.current_thread() is not threading.main_thread():
        yield
        return

    def on_interrupt(number: int, frame: Any) -> None:
        interrupted.set()
        before(number, frame)

    def lost(fault: sys.UnraisableHookArgs) -> None:
        """Resend Ctrl-C after a short delay if it arrived in a destructor or callback, where Python ignores errors."""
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
    """Exit when the parent command dies, so that this process does not keep the results folder locked."""
    if wait_for_parent(caller):
        os._exit(TERMINATED)


def guarded(command: Callable[..., None]) -> Callable[..., None]:
    """Decorate a command so that expected errors give one message and an exit code instead of a traceback."""

    @functools.wraps(command)
    @tolerant_output()
    def run(*args: Any, **kwargs: Any) -> None:
        from environment.errors import CeasefireError
        from environment.support.user_files import tracking_files

        if os.environ.get(PART, "").isdigit():
            threading.Thread(target=_end_with, args=(int(os.environ[PART]),), daemon=True).start()
        options: dict[str, Any] = {
            key: expand_home(value) if isinstance(value, str) else value for key, value in kwargs.items()
        }
        terminated = threading.Event()
        try:
            with _termination_interrupts(terminated), interruption_noticed(), tracking_files():
                _check_files(options)
                if "pairs" in options:
                    options["settings"] = parse_settings(options.pop("pairs"))
                command(*args, **options)
                print(end="", flush=True)  # a full disk is reported like any other error
        except CeasefireError as error:
            message = f"ceasefire: {getattr(error, 'for_command', None) or error}"
            click.echo(for_terminal(message) if sys.stderr.isatty() else message, err=True)
            sys.exit(error.exit_code)
        except KeyboardInterrupt as stopped:
            if PART not in os.environ:
                notes = ". ".join(getattr(stopped, "__notes__", ()))
                click.echo(f"ceasefire: interrupted. {str(stopped) or notes or UNDONE}", err=True)
            sys.exit(TERMINATED if terminated.is_set() else INTERRUPTED)
        except BrokenPipeError:  # the reader of an output file has gone, as with --log /dev/stdout
            sys.exit(DONE)
        except OSError as error:
            click.echo(f"ceasefire: {error.strerror or error}: {error.filename or ''}".rstrip(": "), err=True)
            sys.exit(FAILED)

    return run


@contextmanager
def stoppable(kept: Callable[[], str], grace: float = GRACE) -> Iterator[None]:
    """Ensure that the enclosed code, including compiled code and workers, stops soon after Ctrl-C.

    Python handles a signal only between bytecode instructions, and compiled code may run for minutes. A watchdog thread
    therefore also receives the signal, and terminates the process if the command does not stop.

    Parameters
    ----------
    kept
        Returns a message on which results are saved and how to resume.
    grace
        Seconds to wait before terminating the process.

    Raises
    ------
    KeyboardInterrupt
        After Ctrl-C, with the message from `kept`.
    """
    if threading.current_thread() is not threading.main_thread():  # only the main thread receives signals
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
        for bar in list(getattr(tqdm, "_instances", ())):  # start the message on a new line
            bar.close()
        raise KeyboardInterrupt(str(stopped) or kept()) from None
    finally:
        ended.set()
        signal.set_wakeup_fd(before)
        sender.close()


def end_children() -> None:
    """Kill all worker processes that this process has started."""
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
    """Add the command that resumes a sweep to any error or interruption that stops it.

    Raises
    ------
    KeyboardInterrupt, OSError, RunFailed
        With the original message, the location of the saved runs and the command that resumes the sweep.
    """
    from environment.errors import BadInput, FolderInUse, RunFailed

    in_program = click.get_current_context(silent=True) is None  # never terminate a caller's process
    advice = functools.partial(_resume, folder, given_arguments())  # the watchdog's thread has no context
    try:
        with nullcontext() if in_program else stoppable(advice, SWEEP_GRACE):
            yield
    except KeyboardInterrupt:
        raise KeyboardInterrupt(advice()) from None
    except (BadInput, FolderInUse):
        raise
    except OSError as error:
        if not _has_begun(folder):
            raise
        what = f"{error.strerror or error}: {error.filename or folder}"
        raise RunFailed(f"{what}. {advice()}") from None
    except RunFailed as error:
        raise RunFailed(f"{error}. {advice()}") from None


def _has_begun(folder: Path) -> bool:
    """Return whether a sweep, or the search of a design, has stored anything."""
    return any((place / "ledger").is_file() for place in (folder, folder / "search"))


def _resume(folder: Path, arguments: Sequence[str]) -> str:
    if not _has_begun(folder):
        return "Nothing was stored yet"
    from experiments.storage.kept_runs import describe_kept_runs

    words = [word for word in arguments if word != "--resume"]
    if not any(word == "--out" or word.startswith("--out=") for word in words):
        words += ["--out", str(folder)]
    return f"{describe_kept_runs(folder)}; resume with: {shell_join(['ceasefire', *words, '--resume'])}"
