"""The web app's ASGI application: static files, documents, and a JSON API that runs the model."""

from __future__ import annotations

import logging
import mimetypes
import re
import threading
from collections.abc import AsyncIterator, Callable, Mapping
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path
from typing import Any, NamedTuple
from uuid import uuid4

from starlette.applications import Starlette
from starlette.concurrency import run_in_threadpool
from starlette.middleware import Middleware
from starlette.middleware.gzip import GZipMiddleware
from starlette.requests import Request
from starlette.responses import FileResponse, HTMLResponse, JSONResponse, PlainTextResponse, Response
from starlette.routing import Mount, Route
from starlette.staticfiles import StaticFiles

from ceasefire.page.document import (
    PAPER,
    SITE,
    TALKS_ANSWERS,
    exercise_page,
    findings_page,
    front_line,
    served_page,
    single_file,
    stored,
)
from ceasefire.page.server.gate import AccessRules, Gate, cookie_name
from ceasefire.page.server.queues import Line, RequestRefused, Visitors, while_connected
from ceasefire.page.theme import style_sheet
from ceasefire.page.tools import folder_list
from environment.errors import CeasefireError
from environment.support.file_limits import REQUEST, parse_json
from experiments.running.warmup import compile_in_background, is_compiled, warm

COOKIE = re.compile(r"[0-9a-f-]{36}")
COUNT = re.compile(r"compiled (\d+) of (\d+) functions")
DOCUMENT = (
    "default-src 'none'; style-src 'unsafe-inline'; img-src 'self' data:; font-src data:; frame-ancestors 'none'; "
    "base-uri 'none'; form-action 'none'"
)
"""Content-Security-Policy for reports and briefings, which blocks all scripts in them."""
KINDS = {".js": "text/javascript", ".css": "text/css", ".json": "application/json", ".html": "text/html"}


class Model:
    """Load the simulation in the background, compiling it if necessary, while precomputed results are served.

    Parameters
    ----------
    root
        Folder that holds the results folders.
    """

    def __init__(self, root: Path) -> None:
        self.root, self.begun, self.done, self.of = root, False, 0, 0
        self.endpoints: Mapping[str, Endpoint] = {}

    def report_progress(self, done: int, of: int) -> None:
        """Record the progress of a long task for the ``status`` endpoint."""
        self.done, self.of = done, of

    def begin(self) -> None:
        """Start loading the model in a background thread. Further calls do nothing."""
        if not self.begun:
            self.begun = True
            threading.Thread(target=self._prepare, name="preparation", daemon=True).start()

    def _prepare(self) -> None:
        process = None if is_compiled() else compile_in_background(reports=True)
        if process is not None and process.stderr is not None:
            for line in process.stderr:
                if count := COUNT.search(line):
                    self.report_progress(int(count[1]), int(count[2]))
            process.wait()
        warm(quiet=True)  # compiles here if the other process could not write its cache
        self.report_progress(0, 0)
        endpoints = load_endpoints(self.root, self.report_progress)
        endpoints["run"].answer({"settings": {"scenario.days": 1}})  # warms caches for the first visitor
        self.endpoints = endpoints


class Endpoint(NamedTuple):
    """An API handler, and whether it is slow enough to go through the shared queue."""

    answer: Callable[[Mapping[str, Any]], Any]
    slow: bool = False


def load_endpoints(root: Path, progress: Callable[[int, int], None]) -> Mapping[str, Endpoint]:
    """Import the model and return the API endpoints by name."""
    from ceasefire.page.ask import more as ask_more
    from ceasefire.page.ask.talks import ask_talks
    from ceasefire.page.exercise import Parts
    from ceasefire.page.request import (
        CeasefireRequest,
        described_playback,
        explanation,
        next_replication,
    )
    from ceasefire.page.tools import analysts, folders, negotiation, seat
    from ceasefire.page.tools.design_comparison import next_piece

    parts = Parts(progress)
    return {
        **{name: Endpoint(handler) for name, handler in seat.ENDPOINTS.items()},
        "exercise": Endpoint(parts.quick),
        "exercise-estimates": Endpoint(parts.simulated, slow=True),
        "run": Endpoint(lambda data: described_playback(CeasefireRequest.parse(data))),
        "why": Endpoint(lambda data: explanation(CeasefireRequest.parse(data))),
        "next": Endpoint(
            lambda data: next_replication(CeasefireRequest.parse(data), str(data.get("ending", "")))
        ),
        "log": Endpoint(analysts.log),
        "framework": Endpoint(analysts.framework_text),
        "check": Endpoint(analysts.check_framework),
        "folder-list": Endpoint(
            lambda data: [(name, date.isoformat()) for name, date in folder_list.dated_folders(root).items()]
        ),
        "folder-state": Endpoint(lambda data: folders.folder_state(root, data)),
        "stored-question": Endpoint(lambda data: folders.stored_question(root, data), slow=True),
        "stored": Endpoint(lambda data: folders.stored_answer(root, data), slow=True),
        "stored-run": Endpoint(lambda data: folders.stored_run(root, data), slow=True),
        "ask": Endpoint(ask_more.ask, slow=True),
        "ask-talks": Endpoint(ask_talks, slow=True),
        "design": Endpoint(next_piece, slow=True),
        "design-talks": Endpoint(ask_talks, slow=True),
        "talks": Endpoint(lambda data: negotiation.talks(data, progress), slow=True),
    }


def visitor_of(request: Request) -> str:
    """Return the visitor's session id, or an empty string if the request has no valid session cookie."""
    cookie = request.cookies.get(cookie_name("visitor", request), "")
    return cookie if COOKIE.fullmatch(cookie) else ""


def application(results: Path, rules: AccessRules) -> Starlette:
    """Build the web app's ASGI application.

    Parameters
    ----------
    results
        Folder that contains the results folders.
    rules
        Access restrictions and visitor limits.
    """
    for ending, kind in KINDS.items():
        mimetypes.add_type(kind, ending)  # some systems have wrong types, which `nosniff` would block
    root = results.resolve()
    visitors, model, line = Visitors(rules), Model(root), Line()

    async def answer(name: str, request: Request) -> Any:
        visitor, data = visitor_of(request), await _body(request)
        if not visitor:
            raise RequestRefused(
                403, "The session cookie is missing. Reload the web app, with cookies allowed."
            )
        model.begin()  # mounted under the Mesa dashboard, this app gets no start-up event
        if name == "status":
            return {"ready": bool(model.endpoints), "done": model.done, "of": model.of, **line.wait(visitor)}
        if not model.endpoints:
            raise RequestRefused(503, "The model is still loading. Try again in a moment.")
        if name not in model.endpoints:
            raise RequestRefused(404, "The web app has no such API endpoint.")
        endpoint = model.endpoints[name]
        async with AsyncExitStack() as turns:
            async with while_connected(request):
                await turns.enter_async_context(visitors.turn(visitor))
                if endpoint.slow:
                    await turns.enter_async_context(line.turn(visitor, name))
            return await run_in_threadpool(endpoint.answer, data)

    async def api(request: Request) -> Response:
        try:
            return JSONResponse(await answer(request.path_params["name"], request))
        except RequestRefused as refusal:
            return JSONResponse({"error": str(refusal)}, refusal.status)
        except CeasefireError as fault:
            return JSONResponse({"error": str(fault)}, 400)
        except (TypeError, ValueError, KeyError, AttributeError, OverflowError):
            logging.getLogger(__name__).debug("malformed request", exc_info=True)
            return JSONResponse({"error": "The request is malformed."}, 400)

    def index(request: Request) -> Response:
        page = served_page(bool(request.scope.get("root_path")), folder_list.has_folders(root))
        return _with_session(request, page)

    async def briefing(request: Request) -> Response:
        from ceasefire.page.tools.analysts import briefing as briefing_page

        try:
            async with line.turn("", "briefing"):
                text = await run_in_threadpool(briefing_page, request.path_params["name"])
        except CeasefireError as fault:
            return PlainTextResponse(str(fault), 404)
        return HTMLResponse(text, headers={"content-security-policy": DOCUMENT})

    async def report(request: Request) -> Response:
        try:
            folder = await run_in_threadpool(folder_list.folder_of, root, request.path_params["folder"])
        except CeasefireError as fault:
            return PlainTextResponse(str(fault), 404)
        files = StaticFiles(directory=folder / "report", check_dir=False)
        answer = await files.get_response(request.path_params["file"], request.scope)
        answer.headers["content-security-policy"] = DOCUMENT
        return answer

    @asynccontextmanager
    async def lifespan(app: Starlette) -> AsyncIterator[None]:
        model.begin()
        yield

    return Starlette(
        routes=[
            Route("/api/{name}", api, methods=["POST"], max_body_size=REQUEST),
            Route("/", index),
            Route("/index.html", index),
            Route("/ceasefire.html", _download),
            Route("/exercise.html", lambda request: _with_session(request, exercise_page())),
            Route("/ceasefire-exercise.html", _download_exercise),
            Route("/findings.html", _findings),
            Route("/paper.pdf", lambda request: FileResponse(PAPER, filename="ceasefire-paper.pdf")),
            Route("/colours.css", lambda request: Response(style_sheet(), media_type="text/css")),
            Route("/data/ask-talks.json", lambda request: FileResponse(TALKS_ANSWERS)),
            Route("/data/front.json", lambda request: JSONResponse(front_line())),
            Route("/data/settings.json", lambda request: JSONResponse(_settings())),
            Route("/briefing/{name}.html", briefing),
            Route("/results/{folder}/report/{file:path}", report),
            Mount("/", StaticFiles(directory=SITE)),
        ],
        middleware=[Middleware(Gate, rules=rules), Middleware(GZipMiddleware, minimum_size=1000)],
        lifespan=lifespan,
    )


def _with_session(request: Request, page: str) -> Response:
    """Serve a page, and set the session cookie that the API requires."""
    answer = HTMLResponse(page)
    if not visitor_of(request):
        answer.set_cookie(cookie_name("visitor", request), str(uuid4()), httponly=True, samesite="lax")
    return answer


def _settings() -> dict[str, Any]:
    from ceasefire.page.tools.setting_list import settings  # the page is shown before the model is loaded

    return settings()


def _download(request: Request) -> Response:
    """Serve the web app as one self-contained file to download."""
    text = single_file(stored() | {"settings": _settings()})
    return HTMLResponse(text, headers={"content-disposition": "attachment"})


def _download_exercise(request: Request) -> Response:
    return HTMLResponse(exercise_page(files=True), headers={"content-disposition": "attachment"})


def _findings(request: Request) -> Response:
    return HTMLResponse(findings_page(), headers={"content-security-policy": DOCUMENT})


async def _body(request: Request) -> dict[str, Any]:
    data = parse_json(await request.body() or b"{}", "the request")
    if not isinstance(data, dict):
        raise RequestRefused(400, "The request is malformed.")
    return data
