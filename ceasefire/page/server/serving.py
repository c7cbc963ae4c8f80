"""Run a local web server: open its socket, set its access rules, print its address and open a browser."""

from __future__ import annotations

import contextlib
import errno
import re
import secrets
import socket
import sys
import threading
import webbrowser
from collections.abc import Sequence
from typing import Any

from ceasefire.page.server.gate import AccessRules, is_loopback, url_host
from environment.errors import BadInput, CeasefireError
from environment.support.platforms import has_display as has_display
from environment.support.platforms import reserve_address

USUAL_PORT, PORTS = 8765, 20
BACKLOG = 128
CONNECTIONS = 512
NAME = re.compile(r"([A-Za-z0-9.-]{1,253}|\[[0-9A-Fa-f:.]{2,45}\])(?::[0-9]{1,5})?")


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
    """Return a server's access rules, with a new random token if other machines can reach it.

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
    allowed = set()
    for name in names:
        match = NAME.fullmatch(name)
        if match is None:
            words = "a name or an address, with or without :PORT; no * and no http://"
            raise BadInput("--allow-host", name, words)
        allowed.add(match[1].lower())
    token = "" if is_loopback(host) else secrets.token_urlsafe(32)
    return AccessRules(frozenset(allowed), token, sessions, keep)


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

    class Server(uvicorn.Server):  # type: ignore[misc]
        async def startup(self, sockets: Any = None) -> None:
            await super().startup(sockets=sockets)
            if self.started:
                address = print_address(host, listener.getsockname()[1], rules)
                if show:
                    threading.Thread(target=_open, args=[address], daemon=True).start()

    Server(uvicorn.Config(app, **(settings | more))).run(sockets=[listener])


def print_address(host: str, port: int, rules: AccessRules) -> str:
    """Print and return the server's URL, with a warning if other machines can reach it."""
    everywhere = host.strip("[]") in ("0.0.0.0", "::", "")
    address = f"http://{url_host('127.0.0.1' if everywhere else host)}:{port}/"
    if rules.token:
        address += f"?token={rules.token}"
        other = f" From another machine, put this machine's address in place of 127.0.0.1 (port {port})."
        print(
            "warning: other machines can reach this page. Anyone who has the address and its token can run models here "
            "and read the results folders. Traffic is not encrypted, so the token is visible on the network."
            + other
            * everywhere,
            file=sys.stderr,
        )
    print(address, flush=True)
    return address


def _open(address: str) -> None:
    with contextlib.suppress(webbrowser.Error):
        webbrowser.open(address)
