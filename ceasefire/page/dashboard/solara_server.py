"""Serve the Mesa dashboard through Solara, with access checks and without telemetry (extra ``app``)."""

from __future__ import annotations

import os
import warnings
import webbrowser
from pathlib import Path
from typing import Any

from solara.server import app as solara_app
from solara.server import kernel_context, reload, server, settings, starlette
from starlette.applications import Starlette
from starlette.responses import PlainTextResponse
from starlette.routing import Mount
from starlette.staticfiles import StaticFiles

from ceasefire.page.dashboard.messages import screened, separate_control_channels
from ceasefire.page.server.gate import AccessRules, Gate
from ceasefire.page.server.routes import application as pages
from ceasefire.page.server.serving import access_rules, open_browser, print_address

POLICY = (
    "default-src 'self' 'unsafe-inline' 'unsafe-eval'; img-src 'self' data: blob:; font-src 'self' data:; "
    "object-src 'none'; frame-src 'none'; frame-ancestors 'none'; base-uri 'self'; form-action 'none'"
)
"""The dashboard's Content-Security-Policy. Vue needs ``eval`` for its templates, and Solara uses inline scripts."""
SERVING = {"ws": "websockets-sansio", "ws_max_size": 1 << 20, "lifespan": "on"}
"""The uvicorn options that Solara needs."""


class SolaraWithPage:
    """ASGI application that serves the Mesa dashboard and the web app, and limits the number of visitors.

    It serves only Solara's installed assets. Solara itself would download missing ones and expose nearby folders.

    Parameters
    ----------
    app
        Solara's ASGI application.
    page
        The web app, which is served under ``/page/``.
    places
        Maximum number of dashboard sessions. Further visitors are refused.
    """

    def __init__(self, app: Any, page: Starlette, places: int) -> None:
        self.app, self.places = app, places
        installed = {
            "/_solara/cdn": Path(settings.assets.proxy_cache_dir),
            "/static/assets": Path(server.solara_static).parent / "assets",
        }
        files = [
            Mount(path, StaticFiles(directory=at, follow_symlink=True)) for path, at in installed.items()
        ]
        self.others = Starlette(routes=[Mount("/page", page), *files])

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        """Route a request to the web app, the static files or Solara, or refuse it if the server is full."""
        path, app = scope.get("path", ""), self.app
        if path.startswith(("/page/", "/_solara/cdn/", "/static/assets/", "/static/public/")):
            app = self.others
        elif self._opens(path) and len(kernel_context.contexts) >= self.places:
            words = f"This server is at its limit of {self.places} visitors. Try again when someone has left."
            app = PlainTextResponse(words, 503)
        await app(scope, screened(receive), send)

    def _opens(self, path: str) -> bool:
        """Return whether a request for this path would start a new dashboard session."""
        return path == "/" or (
            path.endswith("/channels") and path.split("/")[-2] not in kernel_context.contexts
        )


def configure(keep: float) -> None:
    """Override Solara's settings so that it contacts no other host and does not reload code.

    Parameters
    ----------
    keep
        Seconds for which a session is kept after its WebSocket disconnects.
    """
    import solara.settings

    settings.telemetry.mixpanel_enable = False  # telemetry would also look up this machine's public address
    settings.main.mode = "production"  # development mode embeds a frame from Solara's website
    settings.main.root_path = ""  # otherwise the first request would set it
    settings.main.base_url = "/"
    settings.theme.title = "Ceasefire"
    settings.theme.loader = "plain"
    settings.theme.show_banner = False
    settings.session.http_only = True
    settings.kernel.cull_timeout = f"{keep:g}s"
    settings.ssg.enabled = settings.search.enabled = False
    settings.assets.extra_locations = []
    settings.assets.fontawesome_enabled = False
    solara.settings.assets.proxy = True  # browsers load assets from this server instead of a CDN
    warnings.filterwarnings("ignore", message="Cookies with samesite=none")
    reload.reloader.watcher.close()
    reload.reloader.watcher = reload.WatcherDummy([], reload.reloader._on_change)


def _install(results: Path, rules: AccessRules) -> Any:
    """Add the Host, Origin and token checks to Solara's application and return it.

    Solara builds its middleware stack at startup, before it loads ``app.py``, so middleware cannot be added in the
    usual way. The finished stack is wrapped instead. No request is accepted before startup completes.
    """
    application: Any = starlette.app
    configure(rules.keep)
    separate_control_channels()
    inner = application.middleware_stack or application.build_middleware_stack()
    application.middleware_stack = Gate(
        SolaraWithPage(inner, pages(results, rules), rules.sessions), rules, POLICY
    )
    return application


def protect() -> None:
    """Give the page that ``solara run`` serves the dashboard's token and checks, and print its address.

    Call it at the top level of the page's file. Repeated calls change nothing.
    """
    if isinstance(starlette.app.middleware_stack, Gate):
        return
    host, port = os.environ.get("SERVER_NAME", "localhost"), int(os.environ.get("SERVER_PORT", "0"))
    rules = access_rules(host)
    _install(Path("results"), rules)
    address, usual = print_address(host, port, rules), webbrowser.open

    def open_with_token(url: str, new: int = 0, autoraise: bool = True) -> bool:
        if url != f"http://{host}:{port}":
            return usual(url, new, autoraise)
        open_browser(address, rules)
        return True

    webbrowser.open = open_with_token  # Solara is about to open its own address, which lacks the token


def application(results: Path, rules: AccessRules) -> Any:
    """Return the ASGI application of the Mesa dashboard, for `page.server.serving.serve`."""
    solara_app.apps["__default__"] = solara_app.AppScript("ceasefire.page.mesa")
    return _install(results, rules)
