"""The ``ceasefire app`` command: serve the web app and the Mesa dashboard, or export the web app."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Any

from ceasefire.commands.options import check_installed
from environment.errors import BadInput
from environment.support.platforms import has_display

if TYPE_CHECKING:
    from ceasefire.page.server.gate import AccessRules

LIBRARIES = ("solara", "ipyvuetify", "starlette", "uvicorn", "websockets")


def app_command(
    host: str,
    port: int | None,
    results: str,
    show: bool | None,
    names: tuple[str, ...],
    sessions: int,
    keep: float,
    panels: tuple[str, ...] = (),
    export: str | None = None,
    url: str | None = None,
    dashboard: bool = False,
) -> None:
    """Serve the web app until Ctrl-C, or export it. The arguments are the options of ``ceasefire app``."""
    if export is not None:
        if dashboard:
            raise BadInput("--export", export, "only without --dashboard, which needs a server")
        from ceasefire.commands.options import check_out
        from ceasefire.page.export import write_page

        check_out(export, option="--export")
        print(f"Page: {write_page(export, url or '') / 'index.html'}")
        return
    if url is not None:
        raise BadInput("--url", url, "only together with --export")
    from ceasefire.page.server.routes import application
    from ceasefire.page.server.serving import access_rules, listen, serve

    show = has_display() if show is None else show
    rules = access_rules(host, names, sessions, keep)
    app, more = (
        _dashboard(panels, Path(results), rules)
        if panels or dashboard
        else (application(Path(results), rules), {})
    )
    try:
        with listen(host, port) as listener:
            serve(app, listener, host, rules, show, **more)
    except KeyboardInterrupt:
        raise KeyboardInterrupt("The web app has stopped") from None


def _dashboard(panels: tuple[str, ...], results: Path, rules: AccessRules) -> tuple[Any, dict[str, Any]]:
    """Return the Mesa dashboard's ASGI application with the user's panels, and its settings for uvicorn."""
    check_installed("the Mesa dashboard needs further libraries", "app", *LIBRARIES)
    from ceasefire.page.dashboard.solara_server import SERVING, application
    from ceasefire.page.mesa import load_panels

    load_panels(panels)
    return application(results, rules), SERVING
