"""Solara, which serves Mesa's page, made quiet and put behind the gate (extra ``app``)."""

from __future__ import annotations

import os
import warnings
from pathlib import Path
from typing import Any

from solara.server import app as solara_app
from solara.server import kernel_context, reload, server, settings, starlette
from starlette.applications import Starlette
from starlette.responses import PlainTextResponse
from starlette.routing import Mount
from starlette.staticfiles import StaticFiles

from packaging_support.names import PREFIX
from page.gate import AccessRules, Gate, is_loopback
from page.server import application as pages
from page.serving import access_rules, print_address

POLICY = (
    "default-src 'self' 'unsafe-inline' 'unsafe-eval'; img-src 'self' data: blob:; font-src 'self' data:; "
    "object-src 'none'; frame-src 'none'; frame-ancestors 'none'; base-uri 'self'; form-action 'none'"
)
"""Content-Security-Policy: Vue compiles templates in the browser, and Solara's page has scripts of its own in it."""
SERVING = {"ws": "websockets-sansio", "ws_max_size": 1 << 20, "lifespan": "on"}
"""What uvicorn needs for it."""


class SolaraWithPage:
    """Solara with so many visitors at once, with the files of its installation alone, and with our page beside it.

    By itself it would download what it lacks, and serve folders beside ours.

    Parameters
    ----------
    app
        Solara's application.
    page
        Ours, which is served under ``/page/``.
    places
        How many visitors; those who are in stay.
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
        """Answer, or pass on."""
        path, app = scope.get("path", ""), self.app
        if path.startswith(("/page/", "/_solara/cdn/", "/static/assets/", "/static/public/")):
            app = self.others
        elif self._opens(path) and len(kernel_context.contexts) >= self.places:
            words = f"All {self.places} places of this server are taken. Try again when one was left."
            app = PlainTextResponse(words, 503)
        await app(scope, receive, send)

    def _opens(self, path: str) -> bool:
        """Whether a path opens the page, or a session that is not there yet."""
        return path == "/" or (
            path.endswith("/channels") and path.split("/")[-2] not in kernel_context.contexts
        )


def configure(keep: float) -> None:
    """Set what Solara would take from the environment or from its defaults.

    Parameters
    ----------
    keep
        Seconds that a session is kept after its socket broke.
    """
    import solara.settings

    settings.telemetry.mixpanel_enable = False  # else it reports to its maker and asks a site for our address
    settings.main.mode = "production"  # else the page embeds a frame of its maker's site
    settings.main.root_path = ""  # else the first request decides
    settings.main.base_url = "/"
    settings.theme.title = "Ceasefire"
    settings.theme.loader = "plain"
    settings.theme.show_banner = False
    settings.session.http_only = True
    settings.kernel.cull_timeout = f"{keep:g}s"
    settings.ssg.enabled = settings.search.enabled = False
    settings.assets.extra_locations = []
    settings.assets.fontawesome_enabled = False
    solara.settings.assets.proxy = True  # the page's addresses point here
    warnings.filterwarnings("ignore", message="Cookies with samesite=none")
    reload.reloader.watcher.close()
    reload.reloader.watcher = reload.WatcherDummy([], reload.reloader._on_change)


def install(rules: AccessRules | None = None, results: Path = Path("results")) -> Any:
    """Put the gate in front of Solara's application; once, however often it is called; the application.

    Solara builds its stack of middleware when its lifespan begins, and loads `app.py` during it: a middleware that is
    added then comes too late. The stack is an attribute that every request looks up, so it is wrapped; requests are
    accepted only after the lifespan has begun, so there is no moment without the gate.

    Parameters
    ----------
    rules
        Who is let in; by default what ``solara run`` says of where it listens.
    results
        Folder that holds the results folders.
    """
    application: Any = starlette.app
    if isinstance(application.middleware_stack, Gate):
        return application
    rules = rules or _rules_of_solara_run()
    configure(rules.keep)
    inner = application.middleware_stack or application.build_middleware_stack()
    application.middleware_stack = Gate(
        SolaraWithPage(inner, pages(results, rules), rules.sessions), rules, POLICY
    )
    return application


def _rules_of_solara_run() -> AccessRules:
    """AccessRules for a server that was not started by us: a token wherever it is open to other machines."""
    host = os.environ.get("SERVER_NAME", "localhost")
    rules = access_rules(host)
    if not is_loopback(host):
        print_address(host, int(os.environ.get("SERVER_PORT") or 0), rules)
    return rules


def application(results: Path, rules: AccessRules) -> Any:
    """Mesa's page, for `page.serving.serve`."""
    solara_app.apps["__default__"] = solara_app.AppScript(f"{PREFIX}page.mesa")
    return install(rules, results)
