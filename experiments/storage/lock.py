"""Lock a results folder, so that only one process writes to it at a time.

The operating system releases the lock if its holder dies. The text in the lock file identifies the holder.
"""

from __future__ import annotations

import errno
import os
import socket
import stat
import time
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import Self

from filelock import FileLock, Timeout, lock_descriptor

from environment.errors import BadInput, CeasefireError, FolderInUse
from environment.support.platforms import can_remove_open_files

LEASE = "lease"
MARK = "ceasefire lease"
PATIENCE = 0.5  # seconds: checking whether a folder is locked takes the lock for an instant
WITHOUT_LOCKS = {errno.ENOSYS, errno.ENOLCK, errno.ENOTSUP, errno.EOPNOTSUPP}
NO_LOCKS = (
    "{} is on a file system without locks ({}), which are needed to prevent simultaneous writes: choose a folder on "
    "another file system (--out), or have this one mounted with locks (Lustre: the option flock; NFS: its lock service)"
)


class FolderLock:
    """An exclusive write lock on a results folder, as a context manager. The folder is created if necessary.

    Raises
    ------
    FolderInUse
        If another process holds the lock. The message names that process.
    BadInput
        If an unrelated file has the lock file's name. That file is left unchanged.
    CeasefireError
        If the file system does not support locks.
    """

    def __init__(self, folder: Path) -> None:
        self._folder, self._path = folder, folder / LEASE
        self._lock = FileLock(self._path, timeout=PATIENCE, fallback_to_soft=False, on_acquired=_sign)

    def __enter__(self) -> Self:
        self._folder.mkdir(parents=True, exist_ok=True)
        check_lease(self._folder)
        try:
            self._lock.acquire()
        except Timeout:
            raise FolderInUse(describe_holder(self._folder)) from None
        except OSError as error:
            if error.errno not in WITHOUT_LOCKS:
                raise
            self._path.unlink(missing_ok=True)
            raise CeasefireError(NO_LOCKS.format(self._folder, error.strerror)) from None
        return self

    def __exit__(self, *_: object) -> None:
        if can_remove_open_files():
            self._path.unlink(missing_ok=True)  # unlink before releasing; a waiting process notices
        self._lock.release()


def _sign(lease: int) -> None:
    """Write this process's identity into the lock file, after the first byte, which Windows makes unreadable."""
    since = datetime.now(UTC).isoformat(timespec="seconds")
    os.ftruncate(lease, 0)  # a killed writer leaves its own
    os.write(lease, f" {MARK} of process {os.getpid()} on {socket.gethostname()} since {since}".encode())


def _text(folder: Path) -> str:
    with (folder / LEASE).open("rb") as file:
        file.seek(1)
        return file.read(1000).decode(errors="replace")


def lease_is_ours(folder: Path) -> bool:
    """Return whether the folder's lock file is absent or genuine, rather than a link or an unrelated file."""
    try:
        status = (folder / LEASE).lstat()
        return stat.S_ISREG(status.st_mode) and (not status.st_size or MARK in _text(folder))
    except FileNotFoundError:
        return True
    except OSError:
        return False


def check_lease(folder: Path) -> None:
    """Raise `BadInput` if an unrelated file in a folder has the lock file's name."""
    if not lease_is_ours(folder):
        allowed = f"a folder without an unrelated file named {LEASE!r} (nothing was written)"
        raise BadInput("--out", str(folder), allowed)


def is_locked(folder: Path) -> bool:
    """Return whether a running process holds the folder's write lock."""
    if (folder / LEASE).is_symlink():
        return False
    try:
        with (folder / LEASE).open("r+b") as file:
            return not lock_descriptor(file.fileno(), blocking=False)
    except OSError:
        return False


def describe_holder(folder: Path) -> str:
    """Return an error message that names the process holding a folder's write lock."""
    holder = "another process"
    with suppress(OSError):
        if not _text(folder):  # the holder locks first, then writes its identity
            time.sleep(PATIENCE)
        holder = _text(folder).partition(f"{MARK} of ")[2] or holder
    return f"{folder} is being written by {holder}: wait for it, stop it, or choose another folder (--out)"
