"""Start the web app's server in a separate process and send it raw HTTP requests."""

from __future__ import annotations

import re
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Any
from uuid import uuid4

ROOT = Path(__file__).resolve().parents[2]
PATIENCE = 120.0  # seconds that anything may take; a cold machine compiles first
COMMAND = (sys.executable, "-m", "ceasefire", "app", "--no-open")
RUNNING: list[Served] = []
"""The servers whose cookies `tests.support.browsers.launched` gives to a page that visits them."""


@dataclass
class Served:
    """A running server.

    Parameters
    ----------
    process
        Its process.
    printed
        The page's address as it was printed, with its token.
    folder
        A folder of its own, with ``out``, ``err`` and ``results`` in it.
    """

    process: subprocess.Popen[bytes]
    printed: str
    folder: Path

    @property
    def address(self) -> str:
        """The page's address as a link has it, without the token."""
        return self.printed.partition("?")[0]

    @property
    def token(self) -> str:
        """The secret in the printed address."""
        return self.printed.partition("?token=")[2]

    @cached_property
    def cookie(self) -> str:
        """The cookie that a visit to the printed address leaves."""
        return ask(self.port, f"/?token={self.token}").cookie

    @property
    def port(self) -> int:
        """The port it listens on."""
        return int(re.findall(r":(\d+)/", self.address)[0])

    @property
    def base(self) -> str:
        """The page's origin."""
        return f"http://127.0.0.1:{self.port}"

    @property
    def errors(self) -> str:
        """The server's standard error output so far."""
        return (self.folder / "err").read_text(encoding="utf-8")

    def ask(self, path: str = "/", *headers: str, **options: Any) -> Answer:
        """Send a raw request to this server, with the token's cookie beside any others."""
        cookies = [line.removeprefix("Cookie: ") for line in headers if line.startswith("Cookie: ")]
        others = [line for line in headers if not line.startswith("Cookie: ")]
        return ask(self.port, path, *others, f"Cookie: {'; '.join([self.cookie, *cookies])}", **options)


def solara_run(page: Path) -> list[str]:
    """Return the command with which Solara's own server shows a page."""
    return [
        str(Path(sys.executable).parent / "solara"),
        "run",
        str(page),
        "--no-check-version",
        "--host",
        "127.0.0.1",
    ]


@contextmanager
def running(
    folder: Path,
    *words: str,
    command: Sequence[str] = COMMAND,
    port: int | None = 0,
    env: dict[str, str] | None = None,
) -> Iterator[Served]:
    """Start a server, wait until it listens, and stop it on exit.

    Parameters
    ----------
    folder
        A folder of its own.
    words
        Further options.
    command
        What is started.
    port
        After ``--port``; 0 for a free one.
    env
        Its environment.
    """
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "results").mkdir(exist_ok=True)
    whole = [*command, *(["--port", str(port)] if port is not None else []), *words]
    if list(command) == list(COMMAND):
        whole += ["--results", str(folder / "results")]
    with (folder / "out").open("wb") as out, (folder / "err").open("wb") as err:
        process = subprocess.Popen(whole, stdout=out, stderr=err, cwd=folder, env=env, start_new_session=True)
    with ExitStack() as ending:
        ending.callback(stop, process)
        server = Served(process, _address(process, folder), folder)
        RUNNING.append(server)
        ending.callback(RUNNING.remove, server)
        yield server


def _address(process: subprocess.Popen[bytes], folder: Path) -> str:
    limit = time.monotonic() + PATIENCE
    while time.monotonic() < limit:
        found = re.findall(r"http://\S+:\d+/\?token=\S+", (folder / "out").read_text(encoding="utf-8"))
        said = found[0] if found else ""
        if said and _answers(int(re.findall(r":(\d+)", said)[0])):
            return said
        assert process.poll() is None, f"the server ended: {(folder / 'err').read_text(encoding='utf-8')}"
        time.sleep(0.05)
    raise AssertionError("the server did not begin to listen")


def wait_until(condition: Callable[[], object]) -> None:
    """Wait until a condition holds, and fail if it never does."""
    limit = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < limit
        time.sleep(0.02)


def _answers(port: int) -> bool:
    with suppress(OSError), socket.create_connection(("127.0.0.1", port), timeout=1):
        return True
    return False


def stop(process: subprocess.Popen[bytes], by: int = signal.SIGTERM) -> int:
    """Stop a server and return its exit code."""
    if process.poll() is None:
        process.send_signal(by)
        try:
            process.wait(timeout=20)
        except subprocess.TimeoutExpired:
            process.kill()
    return process.wait(timeout=20)


def free_port() -> int:
    """A port that was free a moment ago, for programs that cannot be told to find one."""
    with socket.socket() as found:
        found.bind(("127.0.0.1", 0))
        return int(found.getsockname()[1])


@dataclass(frozen=True)
class Answer:
    """A raw HTTP response."""

    status: int
    headers: list[tuple[str, str]]
    text: str

    def __getitem__(self, name: str) -> str:
        found = [value for key, value in self.headers if key == name]
        return found[0] if len(found) == 1 else ""

    @property
    def cookie(self) -> str:
        """The cookie that it sets, as a browser gives it back."""
        return self["set-cookie"].split(";")[0]


def ask(
    port: int,
    path: str = "/",
    *headers: str,
    method: str = "GET",
    host: str | None = "",
    body: bytes = b"",
    to: str = "127.0.0.1",
) -> Answer:
    """Send an HTTP request with exactly the given headers, including ones that client libraries refuse.

    Parameters
    ----------
    port
        Port on this machine.
    path
        As it stands in the request.
    headers
        Whole lines.
    method
        Method.
    host
        Value of Host; the right one where empty, none at all where None.
    body
        Sent as it is; its length must be among the headers.
    to
        Address to connect to.
    """
    lines = [f"{method} {path} HTTP/1.1"]
    lines += [] if host is None else [f"Host: {host or f'127.0.0.1:{port}'}"]
    lines += [*headers] if _upgrades(headers) else [*headers, "Connection: close"]
    with socket.create_connection((to, port), timeout=30) as link:
        link.sendall("\r\n".join([*lines, "", ""]).encode("latin-1") + body)
        return _read(link, _upgrades(headers))


def _upgrades(headers: Sequence[str]) -> bool:
    return any(line.lower().startswith("upgrade:") for line in headers)


def _read(link: socket.socket, head_only: bool) -> Answer:
    data = b""
    while True:
        try:
            more = link.recv(65536)
        except ConnectionResetError:
            more = b""
        data += more
        if not more or (head_only and b"\r\n\r\n" in data):
            break
    head, _, body = data.partition(b"\r\n\r\n")
    first, *rest = head.decode("latin-1").split("\r\n")
    status = int(first.split()[1]) if first else 0
    pairs = [(name.lower(), value.strip()) for name, _, value in (line.partition(":") for line in rest)]
    return Answer(status, pairs, body.decode("utf-8", "replace"))


def socket_headers(origin: str | None, *more: str) -> list[str]:
    """Lines of a WebSocket's handshake, with an Origin or without."""
    return [
        "Upgrade: websocket",
        "Connection: Upgrade",
        "Sec-WebSocket-Version: 13",
        "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==",
        *([] if origin is None else [f"Origin: {origin}"]),
        *more,
    ]


def channels(kernel: str | None = None, page: str | None = None) -> str:
    """The path of a session's socket."""
    return f"/jupyter/api/kernels/{kernel or uuid4()}/channels?session_id={page or uuid4()}"
