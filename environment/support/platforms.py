"""Everything that differs between Linux, macOS and Windows: shells, files, output streams and processes.

No other module asks which system it runs on. The functions here read `SYSTEM` when they are called, so that tests
can imitate another system. The macOS and Windows branches follow the documentation of those systems and have been
run only in such imitations.
"""

from __future__ import annotations

import codecs
import errno
import io
import math
import os
import re
import shlex
import shutil
import signal
import sys
import threading
import time
import unicodedata
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, contextmanager, redirect_stderr, redirect_stdout, suppress
from importlib import import_module
from pathlib import Path
from typing import TYPE_CHECKING, Any, TextIO

if TYPE_CHECKING:
    from multiprocessing.forkserver import ForkServer
    from socket import socket

WINDOWS, MACOS = "win32", "darwin"
SYSTEM: str = sys.platform


PLAIN_ON_WINDOWS = re.compile(r"[\w+=:./\\-]+")
"""An argument that needs no quotes in cmd.exe or PowerShell."""


def shell_quote(word: str | os.PathLike[str]) -> str:
    """Quote one argument so that it can be pasted into this system's shell.

    Windows gets double quotes, which cmd.exe and PowerShell both accept. Inside them, cmd.exe still expands
    ``%NAME%`` and PowerShell ``$NAME``; no escape for these works in both shells.
    """
    text = os.fspath(word)
    if SYSTEM != WINDOWS:
        return shlex.quote(text)
    if PLAIN_ON_WINDOWS.fullmatch(text):
        return text
    escaped = re.sub(r'(\\+)(?="|\Z)', r"\1\1", text)  # backslashes are special only before a quote
    return '"' + escaped.replace('"', '""') + '"'


def shell_join(words: Iterable[str | os.PathLike[str]]) -> str:
    """Join arguments into a command that can be pasted into this system's shell."""
    return " ".join(map(shell_quote, words))


def shell_split(command: str) -> list[str]:
    """Split a command into its arguments; the inverse of `shell_join`."""
    if SYSTEM != WINDOWS:
        return shlex.split(command)

    def unquote(quoted: re.Match[str]) -> str:
        return re.sub(r'(\\+)\1(?="|\Z)', r"\1", quoted[1]).replace('""', '"')

    quotes = r'"((?:[^"]|"")*)"'
    return [re.sub(quotes, unquote, word[0]) for word in re.finditer(rf'(?:{quotes}|[^\s"])+', command)]


def has_posix_shell() -> bool:
    """Return whether users can start a shell script, such as a clone's ``run``."""
    return SYSTEM != WINDOWS


def python_command() -> str:
    """Return the name by which users start Python; the usual Windows installer provides no ``python3``."""
    return "python" if SYSTEM == WINDOWS else "python3"


RETRY_SECONDS = 5.0
"""How long a denied rename is retried."""
CANNOT_FLUSH = {errno.EINVAL, errno.ENOTSUP, errno.EOPNOTSUPP, errno.ENOSYS, errno.EBADF, errno.EACCES}
"""Errors of file systems that cannot flush a folder, such as network shares and folders shared with a container."""


def move(source: Path, target: Path) -> None:
    """Rename a file atomically, replacing `target`, or rename a folder to a name that is free.

    Windows denies a rename while another program, such as a virus scanner, has the file open. Its shares do so on
    any system, so a denied rename is retried everywhere for `RETRY_SECONDS`.
    """
    deadline = time.monotonic() + RETRY_SECONDS
    while True:
        try:
            os.replace(source, target)
            return
        except PermissionError:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.05)


def flush_folder(folder: Path) -> None:
    """Make the renames in a folder survive a power cut, where the system and the file system allow it."""
    if SYSTEM == WINDOWS:  # cannot open a folder as a file
        return
    try:
        handle = os.open(folder, os.O_RDONLY)
        try:
            os.fsync(handle)
        finally:
            os.close(handle)
    except OSError as error:
        if error.errno not in CANNOT_FLUSH:
            raise


def can_remove_open_files() -> bool:
    """Return whether a file can be deleted while a process has it open."""
    return SYSTEM != WINDOWS


def check_writable(folder: Path) -> None:
    """Create and delete a file in a folder; raise OSError if that fails.

    `tempfile` is no substitute: on Windows it takes a denied access for a name in use, and keeps trying other names.
    """
    probe = folder / f".{os.getpid()}-{time.time_ns()}.tmp"
    probe.touch()
    with suppress(OSError):
        probe.unlink()


def is_writable(folder: Path) -> bool:
    """Return whether files can be created in an existing folder."""
    if SYSTEM != WINDOWS:
        return os.access(folder, os.W_OK | os.X_OK)
    try:  # os.access ignores access control lists
        check_writable(folder)
    except OSError:
        return False
    return True


def _reader_has_gone(error: OSError) -> bool:
    """Return whether a write failed because its pipe was closed, which Windows reports as an invalid argument."""
    return error.errno == errno.EPIPE or (SYSTEM == WINDOWS and error.errno == errno.EINVAL)


class _Output(io.FileIO):
    """A file descriptor that discards what is written once its reader has gone."""

    def write(self, data: Any, /) -> int:
        try:
            return super().write(data)
        except OSError as error:
            if not _reader_has_gone(error):
                raise
        with open(os.devnull, "wb") as nowhere:  # also for libraries that write to the descriptor
            os.dup2(nowhere.fileno(), self.fileno())
        return super().write(data)


WIDEST, NARROWEST = 100, 40
"""Bounds on the width in characters at which printed text wraps."""
ASCII_SIGNS = {
    "±": "+/-", "−": "-", "–": "-", "—": "--", "×": "x", "≥": ">=", "≤": "<=", "≈": "~", "→": "->", "·": "-",
    "‘": "'", "’": "'", "“": '"', "”": '"',
}  # fmt: skip
SPELL_OUT = "ceasefire-spell-out"
"""Name of the codec error handler that replaces the characters which an encoding lacks."""


def _spell_out(error: UnicodeError) -> tuple[str, int]:
    """Replace a sign by its ASCII spelling and a letter by the one without accents; escape any other character."""
    assert isinstance(error, UnicodeEncodeError)
    character = error.object[error.start]
    bare = "".join(
        part for part in unicodedata.normalize("NFKD", character) if not unicodedata.combining(part)
    )
    escaped = character.encode("ascii", "backslashreplace").decode()
    return ASCII_SIGNS.get(character, bare if bare.isascii() else escaped), error.start + 1


codecs.register_error(SPELL_OUT, _spell_out)


def printable(text: str) -> str:
    """Return text as a command's standard output will show it, so that it can be measured before it is laid out."""
    if text.isascii() or getattr(sys.stdout, "errors", None) != SPELL_OUT:
        return text
    return text.encode(sys.stdout.encoding, SPELL_OUT).decode(sys.stdout.encoding)


def prints_unicode() -> bool:
    """Return whether standard output can encode every character. If not, JSON must use its own escapes."""
    return (getattr(sys.stdout, "encoding", None) or "utf").lower().startswith("utf")


def terminal_width() -> int | None:
    """Return the number of columns of the terminal that standard output goes to, or None if it goes elsewhere."""
    with suppress(AttributeError, ValueError):  # standard output may be missing or closed
        if sys.stdout.isatty():
            return max(shutil.get_terminal_size((WIDEST, 0)).columns, NARROWEST)
    return None


def text_width() -> int:
    """Return the width at which printed text wraps: `WIDEST`, or that of a narrower terminal."""
    return min(terminal_width() or WIDEST, WIDEST)


@contextmanager
def tolerant_output() -> Iterator[None]:
    """Prevent encoding errors and closed pipes from stopping a command that prints.

    Characters that the encoding lacks are spelled out, as ``+/-`` for the plus-minus sign, or else escaped.
    If the reader of a pipe exits early, as ``head`` does, further
    output is discarded and the command finishes its work. On Windows, redirected output is UTF-8 rather than the
    legacy code page, unless ``PYTHONIOENCODING`` is set.
    """
    streams = (sys.stdout, sys.__stdout__, redirect_stdout), (sys.stderr, sys.__stderr__, redirect_stderr)
    with ExitStack() as stack:
        for stream, original, redirect in streams:
            if isinstance(stream, io.TextIOWrapper):
                stream.reconfigure(errors=SPELL_OUT)
                if stream is original and not stream.isatty():
                    stack.enter_context(redirect(stack.enter_context(_reopened(stream))))
        yield


@contextmanager
def _reopened(stream: io.TextIOWrapper) -> Iterator[TextIO]:
    """Open the descriptor of a redirected standard stream again as an `_Output`, and flush it at the end."""
    legacy = SYSTEM == WINDOWS and not os.environ.get("PYTHONIOENCODING")
    reopened = io.TextIOWrapper(
        io.BufferedWriter(_Output(stream.fileno(), "w", closefd=False)),
        encoding="utf-8" if legacy else stream.encoding,
        errors=stream.errors,
        line_buffering=stream.line_buffering or stream.write_through,
    )
    try:
        yield reopened
    finally:
        with suppress(OSError):
            reopened.flush()


OWN_STATUS = Path("/proc/self/status")
OWN_GROUPS, GROUPS = Path("/proc/self/cgroup"), Path("/sys/fs/cgroup")
LARGEST_WINDOWS_POOL = 61


def processors() -> int:
    """Return the number of processors that this process may use, given its affinity and its container's quota."""
    bound = os.cpu_count()
    if sys.version_info >= (3, 13):
        bound = os.process_cpu_count()
    elif hasattr(os, "sched_getaffinity"):
        bound = len(os.sched_getaffinity(0))
    return max(1, min([bound or 1, *_quotas()]))


def _quotas() -> Iterator[int]:
    """Yield the CPU quotas, in whole processors, of the Linux control groups that contain this process."""
    try:
        groups = [line.split(":", 2)[1:] for line in os.fsdecode(OWN_GROUPS.read_bytes()).splitlines()]
    except OSError:  # not Linux
        return
    for kinds, name in groups:
        if kinds and "cpu" not in kinds.split(","):
            continue
        inner = Path(name.lstrip("/"))
        for place in (inner, *inner.parents):
            try:
                if kinds:  # cgroup v1
                    files = (GROUPS / "cpu" / place / f"cpu.cfs_{part}_us" for part in ("quota", "period"))
                    texts = [file.read_bytes() for file in files]
                else:
                    texts = (GROUPS / place / "cpu.max").read_bytes().split()
                quota, period = map(int, texts)
            except (OSError, ValueError):  # not visible from here, or unlimited
                continue
            if quota > 0:
                yield math.ceil(quota / period)


def pool_size(wanted: int) -> int:
    """Return `wanted`, reduced to the most processes that a `ProcessPoolExecutor` accepts on this system."""
    return min(wanted, LARGEST_WINDOWS_POOL) if SYSTEM == WINDOWS else wanted


def limit_memory(extra: int) -> None:
    """Limit this process to `extra` bytes beyond its present use; do nothing where that is not possible.

    Only Linux reports the present use and enforces the limit. The limit applies to data rather than to address
    space, because libraries reserve many addresses that they never use.
    """
    with suppress(ImportError, OSError, ValueError, OverflowError):
        import resource

        used = re.search(rb"^VmData:\s+(\d+) kB", OWN_STATUS.read_bytes(), re.MULTILINE)
        if used:
            limits = resource.getrlimit(resource.RLIMIT_DATA)
            existing = [limit for limit in limits if limit != resource.RLIM_INFINITY]
            resource.setrlimit(
                resource.RLIMIT_DATA, (min([int(used[1]) * 1024 + extra, *existing]), limits[1])
            )


CREATE_NEW_PROCESS_GROUP, CREATE_NO_WINDOW = 0x200, 0x8000000


def start_fork_server(preload: list[str]) -> ForkServer | None:
    """Start a server from which workers are forked, if possible, and return it.

    It is not Python's shared server, from which the user's own pools would inherit its environment and signal mask.

    Parameters
    ----------
    preload
        Modules that the server imports, so that workers start with them.

    Returns
    -------
    ForkServer or None
        None where there can be no server: Windows cannot fork, the system libraries of macOS may crash in a forked
        process, and the server's socket cannot be created in a ``TMPDIR`` with a long path.
    """
    if SYSTEM in (WINDOWS, MACOS):
        return None
    from multiprocessing import forkserver

    server = forkserver.ForkServer()
    server.set_forkserver_preload(preload)
    try:
        with interrupts_blocked():
            server.ensure_running()
    except OSError:
        return None
    return server


@contextmanager
def forking_from(server: ForkServer | None) -> Iterator[None]:
    """Make this thread's ``forkserver`` processes come from a given server. `multiprocessing` has no such option."""
    if server is None:
        yield
        return
    forkserver: Any = import_module("multiprocessing.forkserver")
    shared, thread = forkserver.connect_to_new_process, threading.get_ident()

    def connect(descriptors: list[int]) -> Any:
        if threading.get_ident() == thread:
            return server.connect_to_new_process(descriptors)
        return shared(descriptors)

    forkserver.connect_to_new_process = connect
    try:
        yield
    finally:
        forkserver.connect_to_new_process = shared


@contextmanager
def interrupts_blocked() -> Iterator[None]:
    """Block Ctrl-C while children are started: they inherit this, so none prints a traceback while it loads."""
    if SYSTEM == WINDOWS:
        ignore = import_module("ctypes").windll.kernel32.SetConsoleCtrlHandler
        ignore(None, True)
        try:
            yield
        finally:
            ignore(None, False)
        return
    from multiprocessing import resource_tracker

    resource_tracker.ensure_running()  # else it is started with the first child, which unblocks Ctrl-C
    before = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT})
    try:
        yield
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, before)


def detached() -> dict[str, Any]:
    """Return the options of `subprocess.Popen` for a child that survives Ctrl-C and the closing of the terminal."""
    if SYSTEM == WINDOWS:
        return {"creationflags": CREATE_NEW_PROCESS_GROUP | CREATE_NO_WINDOW}
    return {"start_new_session": True}


def wait_for_parent(pid: int) -> bool:
    """Block until the process that started this one has ended; return False at once if it cannot be watched."""
    if SYSTEM != WINDOWS:
        while os.getppid() == pid:
            time.sleep(0.2)
        return True
    api = import_module("_winapi")  # an orphan keeps its parent's id there
    try:
        api.WaitForSingleObject(api.OpenProcess(api.SYNCHRONIZE, False, pid), api.INFINITE)
    except OSError:
        return False
    return True


def reserve_address(listener: socket) -> None:
    """Let a socket bind a port that was just released, but never one on which another program listens."""
    sockets = import_module("socket")
    option = sockets.SO_EXCLUSIVEADDRUSE if SYSTEM == WINDOWS else sockets.SO_REUSEADDR
    listener.setsockopt(sockets.SOL_SOCKET, option, 1)


def has_display() -> bool:
    """Return whether a browser window can be shown."""
    return SYSTEM in (WINDOWS, MACOS) or any(map(os.environ.get, ("DISPLAY", "WAYLAND_DISPLAY")))
