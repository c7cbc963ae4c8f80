"""Check the paths that users give, and write files without destroying an input or another output.

While a command runs (`tracking_files`), readers report their files to `note_input`, and outputs are announced to
`output_file` or `output_folder` before the work starts. Whichever comes second raises the error, so a command need not
know which files a study or an agent refers to.
"""

from __future__ import annotations

import os
import shutil
import threading
import time
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from dataclasses import dataclass, field
from itertools import count
from pathlib import Path
from typing import BinaryIO

from environment.errors import BadInput
from environment.support.platforms import flush_folder, is_writable, move


@dataclass
class _Files:
    """The files that a command reads, and those that it will write, each with the argument that named it."""

    inputs: set[Path] = field(default_factory=set)
    outputs: dict[Path, str] = field(default_factory=dict)
    by_real_path: dict[Path, list[Path]] = field(default_factory=dict)


_TRACKED: ContextVar[_Files] = ContextVar("files")
STANDARD_OUTPUT = 1
FORMATS = {
    ".csv", ".tsv", ".xlsx", ".xls", ".ods", ".dta", ".rds", ".parquet", ".feather", ".json", ".yaml", ".yml", ".xml",
    ".docx", ".doc", ".odt", ".rtf", ".pptx", ".pdf", ".html", ".htm", ".tex", ".png", ".jpg", ".jpeg", ".svg",
    ".zip", ".gz", ".tgz", ".bz2", ".xz", ".tar", ".7z",
}  # fmt: skip
"""Suffixes from which people and programs infer a file's format. Others, such as ``.txt``, promise nothing."""


@contextmanager
def tracking_files() -> Iterator[None]:
    """Refuse, within the block, any output that is also an input or another output."""
    token = _TRACKED.set(_Files())
    try:
        yield
    finally:
        _TRACKED.reset(token)


def user_path(text: object, argument: str = "path") -> Path:
    """Convert user input to a path, expanding ``~``; raise `BadInput`, naming `argument`, if it cannot be a path."""
    if not isinstance(text, str | os.PathLike):
        raise BadInput(argument, text, "a path, as a string or a pathlib.Path")
    text = os.fsdecode(text)
    if "\0" in text:
        raise BadInput(argument, text, "a path that can be read or written (this one has a null character)")
    path = Path(text)
    with suppress(RuntimeError):  # ~name with an unknown user
        path = path.expanduser()
    try:
        path.exists()
    except OSError as error:
        raise BadInput(argument, text, f"a path that can be used ({error.strerror})") from None
    return path


def same_file(first: Path, second: Path) -> bool:
    """Return whether two paths lead to one file, which need not exist yet. Links of both kinds are followed."""
    try:
        return first.samefile(second)
    except (OSError, ValueError):
        return _real(first) == _real(second)


def note_input(path: Path) -> None:
    """Record that a file is read; raise `BadInput` if the running command is going to write it."""
    files = _TRACKED.get(None)
    if files is not None and path not in files.inputs:
        for output, argument in files.outputs.items():
            refuse_overwriting(output, argument, [path])
        files.inputs.add(path)


def refuse_overwriting(output: Path, argument: str, inputs: Iterable[Path]) -> None:
    """Raise `BadInput`, naming `argument`, if an output is one of the input files."""
    for path in inputs if output.is_file() else ():
        if same_file(output, path):
            allowed = f"a path that does not overwrite the input {path} (nothing was written)"
            raise BadInput(argument, str(output), allowed)


def output_file(given: object, argument: str = "path") -> Path:
    """Check that a file can be written, reserve it for `argument`, and return its path. Nothing is created.

    Raises
    ------
    BadInput
        If the path is a folder, its folder is missing or read-only, or the running command reads or writes it already.
    """
    path = user_path(given, argument)
    if not (path.exists() or _real(path).parent.is_dir()):
        raise BadInput(argument, str(path), "a file in a folder that exists")
    if not (path.exists() or is_writable(_real(path).parent)):
        raise BadInput(argument, str(path), "a file in a writable folder")
    _check_target(path, argument)
    _reserve(path, argument)
    return path


def check_suffix(given: object, argument: str, *suffixes: str) -> Path:
    """Return the path of an output whose format has one of `suffixes`; raise `BadInput` if it names another format."""
    path = user_path(given, argument)
    if path.suffix.lower() in FORMATS.difference(suffixes):
        allowed = f"a file name that ends in {' or '.join(suffixes)} ({path.suffix} is another format)"
        raise BadInput(argument, str(path), allowed)
    return path


def output_folder(given: object, argument: str = "folder", names: Iterable[str] = ()) -> Path:
    """Check that a folder can be written to, reserve it for `argument`, and return its path. Nothing is created.

    Parameters
    ----------
    names
        The relative paths of the files that will be written, which are checked and reserved too.

    Raises
    ------
    BadInput
        If the path is a file or is read-only, or the running command reads or writes one of the files already.
    """
    folder = user_path(given, argument)
    _check_folder(folder, argument)
    _reserve(folder, argument)
    for name in names:
        _check_target(folder / name, argument)
        _reserve(folder / name, argument)
    return folder


def write_file(given: object, content: str | bytes, argument: str = "path") -> Path:
    """Write or replace a file atomically and return its path; raise `BadInput`, naming `argument`, if that fails.

    Text is written in UTF-8 with Unix line ends. The file may be one that was read, as when a saved game is updated.
    """
    with tracking_files():
        path = output_file(given, argument)
    try:
        _replace(path, content)
    except OSError as error:
        raise BadInput(argument, str(path), f"a file that can be written ({error.strerror})") from None
    return path


def write_new_file(name: str, content: str | bytes, argument: str = "path") -> Path:
    """Write a file under a default name and return its path. An existing file is never replaced.

    If ``memo.docx`` is taken, the file is called ``memo-2.docx``, then ``memo-3.docx``, and so on.
    """
    path = claim_file(numbered(Path(name).stem, Path(name).suffix, Path(name).parent), argument)
    try:
        return write_file(path, content, argument)
    except BaseException:
        path.unlink(missing_ok=True)
        raise


def numbered(stem: str, suffix: str = "", folder: Path = Path()) -> Iterator[Path]:
    """Yield a default path and then its alternatives, numbered from 2."""
    yield folder / f"{stem}{suffix}"
    for number in count(2):
        yield folder / f"{stem}-{number}{suffix}"


def claim_file(paths: Iterable[Path], argument: str = "path") -> Path:
    """Create an empty file at the first unused path and return it. Simultaneous calls get different paths."""
    for path in paths:
        if os.path.lexists(path):
            continue
        output_file(path, argument)
        with suppress(FileExistsError):
            path.touch(exist_ok=False)
            return path
    raise BadInput(argument, "nothing", "a file name, because all default names are taken")


def check_files(given: object, names: Iterable[str], argument: str = "folder") -> Path:
    """Check, as `output_folder` does, files that may have been reserved already, and return their folder."""
    inputs = _TRACKED.get(_Files()).inputs
    with tracking_files():
        _TRACKED.get().inputs = inputs
        return output_folder(given, argument, names)


def write_files(given: object, files: Mapping[str, str | bytes], argument: str = "folder") -> Path:
    """Write files, given by relative path, into a folder and return its path. The folder is created if necessary.

    All names are checked before the first file is written, and each file is replaced atomically. For a folder that may
    hold a user's files, use `experiments.storage.export_folder.export_to`.
    """
    folder = check_files(given, files, argument)
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        _replace(folder / name, content)
    return folder


@contextmanager
def replacing(target: Path, staging: Path | None = None) -> Iterator[BinaryIO]:
    """Yield a new file that replaces `target` atomically when the block ends, and keeps its permissions.

    The file is flushed to disk before it is renamed, so even a power cut leaves either the old or the new content.
    If several processes write one file, the last wins.

    Parameters
    ----------
    staging
        The folder of the unfinished file, on the same file system; by default, that of `target`.
    """
    aside = (staging or target.parent) / f".{os.getpid()}-{threading.get_ident()}.{time.time_ns():032x}.part"
    try:
        with aside.open("xb") as file:
            yield file
            file.flush()
            os.fsync(file.fileno())
        with suppress(OSError):
            shutil.copymode(target, aside)
        move(aside, target)
    finally:
        with suppress(OSError):
            aside.unlink()
    flush_folder(target.parent)


def _real(path: Path) -> Path:
    return Path(os.path.realpath(path))  # unlike Path.resolve, this accepts a loop of links


def _is_device(path: Path) -> bool:
    """Return whether a path is a device or a pipe, such as ``/dev/stdout``, which stores nothing."""
    return path.exists() and not (path.is_file() or path.is_dir())


def _check_folder(folder: Path, argument: str) -> None:
    if folder.is_symlink() and not folder.exists():
        raise BadInput(argument, str(folder), "a folder (this is a broken link)")
    nearest = next(path for path in (folder, *folder.absolute().parents) if path.exists())
    if not nearest.is_dir():
        raise BadInput(argument, str(folder), f"a folder ({nearest} is a file)")
    if not is_writable(nearest):
        raise BadInput(argument, str(folder), f"a writable folder ({nearest} is not writable)")


def _check_target(path: Path, argument: str) -> None:
    if path.is_dir():
        raise BadInput(argument, str(path), "a file (this is a folder)")
    if path.parent.is_file():
        raise BadInput(argument, str(path), f"a file in a folder ({path.parent} is a file)")
    if path.parent.is_symlink() and not path.parent.exists():
        raise BadInput(argument, str(path), f"a file in a folder ({path.parent} is a broken link)")
    if path.is_file() and not os.access(path, os.W_OK):
        raise BadInput(argument, str(path), "a file that can be written (this one is read-only)")


def _reserve(path: Path, argument: str) -> None:
    files = _TRACKED.get(None)
    if files is None or _is_device(path):
        return
    refuse_overwriting(path, argument, files.inputs)
    aliases = files.by_real_path.setdefault(_real(path), [])
    for other in files.outputs if path.exists() else aliases:  # only an existing file can have hard links
        owner = files.outputs[other]
        if (other, owner) != (path, argument) and same_file(path, other):
            allowed = f"a separate path for each output ({owner} writes {other}; nothing was written)"
            raise BadInput(argument, str(path), allowed)
    with suppress(OSError):
        if path.is_file() and os.path.samestat(path.stat(), os.fstat(STANDARD_OUTPUT)):
            raise BadInput(argument, str(path), "a file other than the one that standard output goes to")
    files.outputs[path] = argument
    aliases.append(path)


def _replace(path: Path, content: str | bytes) -> None:
    """Write a user's file atomically where its place allows that, keeping any symbolic link to it."""
    data = content.encode() if isinstance(content, str) else content
    target = _real(path)
    if _is_device(path) or not is_writable(target.parent):  # nothing can be renamed there
        path.write_bytes(data)
        return
    try:
        with replacing(target) as file:
            file.write(data)
    except OSError as error:
        error.filename = str(path)
        raise
