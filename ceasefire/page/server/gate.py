"""Access control for the web app and the Mesa dashboard: Host, Origin and token checks on every request.

The dashboard needs them too, because Solara accepts WebSockets from any Origin and Host.
"""

from __future__ import annotations

import hmac
import ipaddress
from dataclasses import dataclass
from typing import Any

from starlette.datastructures import MutableHeaders
from starlette.middleware.trustedhost import TrustedHostMiddleware
from starlette.requests import HTTPConnection
from starlette.responses import PlainTextResponse, RedirectResponse, Response

READING = ("GET", "HEAD")
OWN_SITES = ("same-origin", "none")
"""Values of Sec-Fetch-Site for the page's own requests and for an address that the user typed."""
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
    token
        Secret that visitors must present; empty if only local connections are accepted.
    sessions
        Maximum number of visitors who use the model at once.
    keep
        Seconds after a visitor's last request during which the visitor counts towards that limit.
    """

    names: frozenset[str] = frozenset()
    token: str = ""
    sessions: int = 32
    keep: float = 60.0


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
        await known(scope, receive, guarded)

    async def _authorise(self, scope: Any, receive: Any, send: Any) -> None:
        """Check the origin and token of a request whose Host header has been accepted."""
        connection = HTTPConnection(scope)
        answer = _check_origin(connection) or self._check_token(connection)
        await (answer or self.app)(scope, receive, send)

    def _check_token(self, connection: HTTPConnection) -> Response | None:
        """Return a 403 response, a redirect that stores a valid token in a cookie, or None to let the request pass."""
        address, port = connection.scope.get("server") or ("", 0)
        token, name = self.rules.token, f"ceasefire-token-{port}"  # cookies are shared across ports
        if not token:
            words = "This server accepts only local connections. To allow others, use `ceasefire app --host`."
            return None if is_loopback(address) else PlainTextResponse(words, 403)
        tokens = connection.query_params.getlist("token")
        if tokens and connection.url.path == "/" and len(tokens) == 1 and _same(token, tokens[0]):
            query = connection.url.remove_query_params("token").query
            redirect = RedirectResponse(f"/?{query}" if query else "/", 303)
            redirect.set_cookie(name, token, httponly=True, samesite="strict")
            return redirect
        if not tokens and _same(token, connection.cookies.get(name, "")):
            return None
        return PlainTextResponse(
            "Access needs a token. Open the full address that `ceasefire app` printed.", 403
        )


def _check_origin(connection: HTTPConnection) -> Response | None:
    """Return a 403 response if a request comes from another site or lacks a required Origin, otherwise None."""
    headers, scope = connection.headers, connection.scope
    origins, sites = headers.getlist("origin"), headers.getlist("sec-fetch-site")
    must = scope["type"] == "websocket" or scope["method"] not in READING
    own = f"http://{headers['host'].lower()}"
    if len(origins) > 1 or (must and not origins) or (origins and origins[0] != own):
        return PlainTextResponse("Requests from other websites are not allowed.", 403)
    if len(sites) > 1 or (sites and sites[0] not in OWN_SITES):
        words = "Links from other websites are blocked. Type this page's address into the address bar."
        return PlainTextResponse(words, 403)
    return None


def _same(token: str, other: str) -> bool:
    """Compare two tokens in constant time."""
    return hmac.compare_digest(token.encode(), other.encode("utf-8", "replace"))
