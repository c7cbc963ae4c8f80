"""Access control for the web app and the Mesa dashboard: Host, Origin and token checks on every request.

The dashboard needs them too, because Solara accepts WebSockets from any Origin and Host.
"""

from __future__ import annotations

import hmac
import ipaddress
import secrets
import threading
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from starlette.datastructures import MutableHeaders
from starlette.middleware.trustedhost import TrustedHostMiddleware
from starlette.requests import ClientDisconnect, HTTPConnection
from starlette.responses import JSONResponse, PlainTextResponse, RedirectResponse, Response

READING = ("GET", "HEAD")
OWN_SITES = ("same-origin", "none")
"""Values of Sec-Fetch-Site for the page's own requests and for an address that the user typed."""
COOKIE_SECONDS = 30 * 24 * 3600
NO_TOKEN = (
    "This server needs its token, which changes at every start. "
    "Open the full address that it printed in the terminal, then try again."
)
UNUSED = (
    "accelerometer",
    "camera",
    "display-capture",
    "geolocation",
    "gyroscope",
    "hid",
    "microphone",
    "midi",
    "payment",
    "serial",
    "usb",
    "xr-spatial-tracking",
)
"""Browser features that the Permissions-Policy header turns off."""
HEADERS = {
    "x-content-type-options": "nosniff",
    "x-frame-options": "DENY",
    "referrer-policy": "no-referrer",
    "cross-origin-opener-policy": "same-origin",
    "cross-origin-resource-policy": "same-origin",
    "permissions-policy": ", ".join(f"{name}=()" for name in UNUSED),
}
POLICY = (
    "default-src 'self'; img-src 'self' data: blob:; object-src 'none'; frame-src 'none'; worker-src 'none'; "
    "frame-ancestors 'none'; base-uri 'self'; form-action 'none'"
)
"""Content-Security-Policy that allows only the server's own script and style files, and no inline code."""


@dataclass(frozen=True)
class AccessRules:
    """Access restrictions and visitor limits of a server.

    Parameters
    ----------
    names
        Host names of the server, in addition to the address that it listens on.
    sessions
        Maximum number of visitors who use the model at once.
    keep
        Seconds after a visitor's last request during which the visitor counts towards that limit.
    token
        Secret that every visitor must present.
    presented
        Set once a visitor has presented the token.
    """

    names: frozenset[str] = frozenset()
    sessions: int = 32
    keep: float = 60.0
    token: str = field(default_factory=lambda: secrets.token_urlsafe(32), repr=False)
    presented: threading.Event = field(default_factory=threading.Event)


def is_loopback(host: str) -> bool:
    """Return whether a host name or IP address can be reached only from this machine."""
    if host == "localhost":
        return True
    try:
        return ipaddress.ip_address(host.strip("[]")).is_loopback
    except ValueError:
        return False


def url_host(host: str) -> str:
    """Return a host as written in a URL, with brackets around an IPv6 address."""
    return f"[{host}]" if ":" in host and not host.startswith("[") else host


class Gate:
    """ASGI middleware that rejects unknown hosts, cross-site requests and missing tokens, and adds security headers.

    Parameters
    ----------
    app
        The ASGI application to protect.
    rules
        The allowed host names and the token.
    policy
        Content-Security-Policy for responses that do not set their own.
    """

    def __init__(self, app: Any, rules: AccessRules, policy: str = POLICY) -> None:
        self.app, self.rules, self.policy = app, rules, policy

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        """Check a request, then reject it or pass it to the application."""
        if scope["type"] not in ("http", "websocket"):
            await self.app(scope, receive, send)
            return

        async def guarded(message: Any) -> None:
            if message["type"].endswith("http.response.start"):
                headers = MutableHeaders(raw=list(message["headers"]))
                headers.update(HEADERS)
                headers.setdefault("content-security-policy", self.policy)
                headers.setdefault("cache-control", "no-store")
                message = {**message, "headers": headers.raw}
            await send(message)

        address = (scope.get("server") or ("", None))[0] or ""
        # DNS rebinding cannot affect a literal IP address, so the server's own address is always allowed.
        hosts = {url_host(address), *self.rules.names}
        hosts |= {"127.0.0.1", "localhost", "[::1]"} if is_loopback(address) else set()
        known = TrustedHostMiddleware(self._authorise, sorted(hosts), www_redirect=False)
        with suppress(ClientDisconnect):
            await known(scope, receive, guarded)

    async def _authorise(self, scope: Any, receive: Any, send: Any) -> None:
        """Check the origin and token of a request whose Host header has been accepted."""
        connection = HTTPConnection(scope)
        answer = _check_origin(connection) or self._check_token(connection)
        await (answer or self.app)(scope, receive, send)

    def _check_token(self, connection: HTTPConnection) -> Response | None:
        """Return a 403 response, a redirect that moves the token from the address to a cookie, or None."""
        token, name = self.rules.token, cookie_name("token", connection)
        in_address = connection.query_params.get("token") if _is_reading(connection) else None
        if not (_same(token, in_address or "") or _same(token, connection.cookies.get(name, ""))):
            return _refusal(connection, NO_TOKEN)
        if in_address is None:
            return None
        self.rules.presented.set()
        redirect = RedirectResponse(connection.url.remove_query_params("token"), 303)
        # A browser withholds a strict cookie after a link or a redirect from another page, such as our private file.
        redirect.set_cookie(name, token, COOKIE_SECONDS, httponly=True, samesite="lax")
        return redirect


def cookie_name(purpose: str, connection: HTTPConnection) -> str:
    """Return a cookie's name, with the port that the browser sees, since the ports of a host share their cookies."""
    return f"ceasefire-{purpose}-{connection.url.port or 80}"


def _check_origin(connection: HTTPConnection) -> Response | None:
    """Return a 403 response if a request lacks a required Origin, or if another site sent it other than as a link."""
    headers = connection.headers
    own = f"http://{headers['host'].lower()}"
    if _is_reading(connection):
        is_link = headers.get("sec-fetch-dest") == "document"
        has_own_origin = headers.getlist("origin") in ([], [own])
    else:
        is_link = False
        has_own_origin = headers.getlist("origin") == [own]
    if has_own_origin and (is_link or headers.get("sec-fetch-site", "none") in OWN_SITES):
        return None
    return _refusal(connection, "Requests from other websites are not allowed.")


def _is_reading(connection: HTTPConnection) -> bool:
    return connection.scope.get("method") in READING


def _refusal(connection: HTTPConnection, words: str) -> Response:
    """Return a 403 response, as text for a person or in the form in which the web app shows errors."""
    return PlainTextResponse(words, 403) if _is_reading(connection) else JSONResponse({"error": words}, 403)


def _same(token: str, other: str) -> bool:
    """Compare two tokens in constant time."""
    return hmac.compare_digest(token.encode(), other.encode("utf-8", "replace"))
