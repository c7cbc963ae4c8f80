"""Run a local web server: open its socket, set its access rules, print its address and open a browser."""

from __future__ import annotations

import asyncio
import contextlib
import errno
import html
import os
import re
import socket
import sys
import tempfile
import threading
import webbrowser
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from starlette.responses import JSONResponse

from ceasefire.page.server.gate import AccessRules, is_loopback, url_host
from environment.errors import BadInput, CeasefireError
from environment.support.platforms import reserve_address

USUAL_PORT, PORTS = 8765, 20
BACKLOG = 128
CONNECTIONS = 512
NAME = re.compile(r"([A-Za-z0-9_.-]{1,253}|\[[0-9A-Fa-f:.]{2,45}\])(?::[0-9]{1,5})?")
EVERYWHERE = {"": "127.0.0.1", "0.0.0.0": "127.0.0.1", "::": "::1"}
"""The hosts that stand for all of a machine's addresses, each with the address that reaches it from this machine."""
BROWSER_SECONDS = 120
"""How long the private file waits for a browser."""
STOPPED = (
    "The server has stopped. Start `ceasefire app` again, open the address that it prints, "
    "and come back to this tab."
)


class CannotListen(CeasefireError):
    """The server cannot bind to the requested host and port."""


def listen(host: str, port: int | None) -> socket.socket:
    """Return a listening socket.

    Parameters
    ----------
    host
        IP address or host name.
    port
        Port number. None selects 8765 or the next free port.

    Raises
    ------
    CannotListen
        If the port is in use or the address cannot be bound.
    """
    for number in [port] if port is not None else range(USUAL_PORT, USUAL_PORT + PORTS):
        try:
            listener = _open_socket(host, number)
        except OSError as error:
            taken = error.errno in (errno.EADDRINUSE, errno.EACCES)
            if port is not None or not taken:
                reason = (error.strerror or str(error)).lower()
                if taken:
                    reason += "; choose another with --port"
                raise CannotListen(f"cannot listen on {url_host(host)}:{number}: {reason}") from error
            continue
        if port is None and number != USUAL_PORT:
            print(f"port {USUAL_PORT} is in use; listening on {number}", file=sys.stderr)
        return listener
    last = USUAL_PORT + PORTS - 1
    raise CannotListen(f"ports {USUAL_PORT} to {last} are all in use; choose a free one with --port")


def _open_socket(host: str, port: int) -> socket.socket:
    # "localhost" could resolve to IPv6 here while the browser connects over IPv4.
    name = "127.0.0.1" if host == "localhost" else host.strip("[]")
    family, kind, protocol, _, address = socket.getaddrinfo(
        name, port, type=socket.SOCK_STREAM, flags=socket.AI_PASSIVE
    )[0]
    opened = socket.socket(family, kind, protocol)
    try:
        reserve_address(opened)
        opened.bind(address)
        opened.listen(BACKLOG)
    except OSError:
        opened.close()
        raise
    return opened


def access_rules(host: str, names: Sequence[str] = (), sessions: int = 32, keep: float = 60.0) -> AccessRules:
    """Return a server's access rules, with a new random token.

    Parameters
    ----------
    host
        Address that the server listens on.
    names
        Additional host names, with or without a port.
    sessions, keep
        As in `AccessRules`.

    Raises
    ------
    BadInput
        If one of `names` is not a valid host name.
    """
    allowed = {_own_name(host)}
    for name in names:
        match = NAME.fullmatch(name)
        if match is None:
            words = "a name or an address, with or without :PORT; no * and no http://"
            raise BadInput("--allow-host", name, words)
        allowed.add(match[1].lower())
    return AccessRules(frozenset(allowed), sessions, keep)


def _own_name(host: str) -> str:
    """Return the name under which this machine's browser finds a server that listens on a host."""
    name = url_host(EVERYWHERE.get(host.strip("[]"), host)).lower()
    if NAME.fullmatch(name) is None:
        raise BadInput("--host", host, "a name or an address, without a port; no * and no http://")
    return name


class Stoppable:
    """ASGI middleware that answers its pending HTTP requests with a refusal when the server stops.

    Left to itself, uvicorn cancels them, prints a traceback for each, and reports an internal error to the browser.
    """

    def __init__(self, app: Any) -> None:
        self.app, self.has_ended_requests = app, False
        self._unanswered: set[asyncio.Timeout] = set()

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        """Pass a request to the application, and give up waiting for its response on `stop`."""
        if scope["type"] != "http":
            await self.app(scope, receive, send)
            return
        deadline = asyncio.timeout(None)

        async def answer(message: Any) -> None:
            self._unanswered.discard(deadline)
            await send(message)

        try:
            async with deadline:
                self._unanswered.add(deadline)
                await self.app(scope, receive, answer)
        except TimeoutError:
            if not deadline.expired():
                raise
            await JSONResponse({"error": STOPPED}, 503)(scope, receive, send)
        finally:
            self._unanswered.discard(deadline)

    def stop(self) -> None:
        """End every request whose response has not begun."""
        self.has_ended_requests = bool(self._unanswered)
        while self._unanswered:
            self._unanswered.pop().reschedule(0)


def serve(app: Any, listener: socket.socket, host: str, rules: AccessRules, show: bool, **more: Any) -> None:
    """Run an ASGI application with uvicorn until interrupted.

    Parameters
    ----------
    app
        The application, already wrapped in `page.server.gate.Gate`.
    listener
        The socket from `listen`.
    host
        The host to print in the address.
    rules
        Access restrictions and visitor limits.
    show
        Whether to open the user's browser.
    **more
        Further settings of uvicorn.
    """
    import uvicorn

    settings: dict[str, Any] = {
        "loop": "asyncio",
        "http": "h11",
        "ws": "none",
        "limit_concurrency": CONNECTIONS + rules.sessions,
        "timeout_graceful_shutdown": 1,
        "proxy_headers": False,
        "server_header": False,
        "access_log": False,
        "log_config": None,
        "log_level": "error",
    }

    stoppable, signals = Stoppable(app), list[int]()

    class Server(uvicorn.Server):  # type: ignore[misc]
        async def startup(self, sockets: Any = None) -> None:
            await super().startup(sockets=sockets)
            if self.started:
                address = print_address(host, listener.getsockname()[1], rules)
                if show:
                    open_browser(address, rules)

        async def shutdown(self, sockets: Any = None) -> None:
            stoppable.stop()
            await super().shutdown(sockets=sockets)

        def handle_exit(self, sig: int, frame: Any) -> None:
            signals.append(sig)
            if not self.should_exit:  # a second Ctrl-C would cut the shutdown short, with a traceback
                super().handle_exit(sig, frame)

    try:
        Server(uvicorn.Config(stoppable, **(settings | more))).run(sockets=[listener])
    finally:
        if signals and stoppable.has_ended_requests:
            # Python would wait for the threads of their simulations, which store nothing.
            print("ceasefire: interrupted. The web app has stopped", file=sys.stderr, flush=True)
            os._exit(128 + signals[0])


def print_address(host: str, port: int, rules: AccessRules) -> str:
    """Print and return the server's URL with its token, with a warning if other machines can reach it."""
    address = f"http://{_own_name(host)}:{port}/?token={rules.token}"
    if not is_loopback(host):
        warning = (
            "warning: other machines can reach this page. Anyone who has the address and its token can run models here "
            "and read the results folders. Traffic is not encrypted, so the token is visible on the network."
        )
        if host.strip("[]") in EVERYWHERE:
            warning += f" From another machine, put this machine's address in place of {_own_name(host)}."
        print(warning, file=sys.stderr)
    print(address, flush=True)
    return address


def open_browser(address: str, rules: AccessRules) -> None:
    """Open an address through a private file that redirects to it, since all users can see a browser's arguments.

    The file is deleted once the token has been presented. It is in the home folder, because a browser that is
    installed as a snap, as on Ubuntu, can read neither the temporary folder nor hidden ones.
    """

    def offer() -> None:
        with (
            contextlib.suppress(OSError),  # the printed address still opens
            tempfile.TemporaryDirectory(prefix="ceasefire-", dir=Path.home()) as private,
        ):
            link, file = html.escape(address), Path(private, "open.html")
            page = f'<meta http-equiv="refresh" content="0; url={link}"><a href="{link}">Open Ceasefire</a>'
            file.write_bytes(page.encode())
            # Some browsers return only when they are closed.
            threading.Thread(target=webbrowser.open, args=[file.as_uri()], daemon=True).start()
            rules.presented.wait(BROWSER_SECONDS)

    threading.Thread(target=offer, daemon=True).start()
