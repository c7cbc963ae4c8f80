"""Serving a page: the socket that is listened on, its address, who is let in, the user's browser."""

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

from environment.errors import BadInput, CeasefireError
from environment.platforms import has_display as has_display
from environment.platforms import reserve_address
from page.gate import AccessRules, is_loopback, url_host

USUAL_PORT, PORTS = 8765, 20
BACKLOG = 128
CONNECTIONS = 512
NAME = re.compile(r"([A-Za-z0-9.-]{1,253}|\[[0-9A-Fa-f:.]{2,45}\])(?::[0-9]{1,5})?")


class CannotListen(CeasefireError):
    """The address cannot be listened on."""


def listen(host: str, port: int | None) -> socket.socket:
    """Open a socket that listens.

    Parameters
    ----------
    host
        Address or name.
    port
        Port; where None, the usual one or the next that is free.

    Raises
    ------
    CannotListen
        If nothing there is free, or it is not ours to listen on.
    """
    for number in [port] if port is not None else range(USUAL_PORT, USUAL_PORT + PORTS):
        try:
            listener = _open_socket(host, number)
        except OSError as error:
            taken = error.errno in (errno.EADDRINUSE, errno.EACCES)
            if port is not None or not taken:
                reason = (error.strerror or str(error)).lower() + "; give another by --port" * taken
                raise CannotListen(f"cannot listen on {url_host(host)}:{number}: {reason}") from error
            continue
        if port is None and number != USUAL_PORT:
            print(f"port {USUAL_PORT} is in use; listening on {number}", file=sys.stderr)
        return listener
    last = USUAL_PORT + PORTS - 1
    raise CannotListen(f"ports {USUAL_PORT} to {last} are all in use; give a free one by --port")


def _open_socket(host: str, port: int) -> socket.socket:
    # The name itself would listen on one of two families, and the page may be asked for by the other.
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
    """Who is let in by a server that listens on a host: a token wherever others can reach it.

    Parameters
    ----------
    host
        Where it listens.
    names
        Further names of this server, with or without a port.
    sessions, keep
        As `AccessRules`.

    Raises
    ------
    BadInput
        If one is no name.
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
    """Serve until interrupted.

    Parameters
    ----------
    app
        The ASGI application, with its gate.
    listener
        From `bound`.
    host
        As the user gave it.
    rules
        Who is let in.
    show
        Whether to open the user's browser.
    more
        Further settings of uvicorn.
    """
    import uvicorn

    settings: dict[str, Any] = {
        "loop": "asyncio", "http": "h11", "ws": "none", "limit_concurrency": CONNECTIONS + rules.sessions,
        "timeout_graceful_shutdown": 1, "proxy_headers": False, "server_header": False, "access_log": False,
        "log_config": None, "log_level": "error",
    }  # fmt: skip

    class Server(uvicorn.Server):  # type: ignore[misc]
        async def startup(self, sockets: Any = None) -> None:
            await super().startup(sockets=sockets)
            if self.started:
                address = print_address(host, listener.getsockname()[1], rules)
                if show:
                    threading.Thread(target=_open, args=[address], daemon=True).start()

    Server(uvicorn.Config(app, **(settings | more))).run(sockets=[listener])


def print_address(host: str, port: int, rules: AccessRules) -> str:
    """Print the page's address, and what an open door means; the address."""
    everywhere = host.strip("[]") in ("0.0.0.0", "::", "")
    address = f"http://{url_host('127.0.0.1' if everywhere else host)}:{port}/"
    if rules.token:
        address += f"?token={rules.token}"
        other = f" From another machine, put this machine's address in place of 127.0.0.1 (port {port})."
        print(
            "warning: other machines can reach this page. Whoever knows the address with its token can run models here "
            "and read the results folders. It is not encrypted: whoever sees the network's traffic sees the token."
            + other
            * everywhere,
            file=sys.stderr,
        )
    print(address, flush=True)
    return address


def _open(address: str) -> None:
    with contextlib.suppress(webbrowser.Error):
        webbrowser.open(address)
