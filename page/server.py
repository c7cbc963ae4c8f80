"""The server of the page: its files, and the model's answers to its questions, within limits for each visitor."""

from __future__ import annotations

import asyncio
import json
import logging
import math
import mimetypes
import re
import threading
import time
from collections import Counter, defaultdict, deque
from collections.abc import AsyncIterator, Callable, Mapping
from contextlib import asynccontextmanager, nullcontext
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

from environment.errors import CeasefireError
from experiments.running.warmup import compile_in_background, is_compiled, warm
from page.document import PAPER, SITE, findings_page, front_line, served_page, single_file, stored
from page.gate import AccessRules, Gate

BODY_BYTES = 1 << 18
"""Largest question; the largest that the page asks holds a framework's text."""
WAITING = 6
"""Questions of one visitor that may wait for each other."""
SECONDS = 8.0
"""What a slow question is expected to take until one of its kind has been timed."""
COOKIE = re.compile(r"[0-9a-f-]{36}")
COUNT = re.compile(r"compiled (\d+) of (\d+) functions")
DOCUMENT = (
    "default-src 'none'; style-src 'unsafe-inline'; img-src 'self' data:; font-src data:; frame-ancestors 'none'; "
    "base-uri 'none'; form-action 'none'"
)
"""Content-Security-Policy of reports and briefings: documents without scripts, whoever wrote them."""
KINDS = {".js": "text/javascript", ".css": "text/css", ".json": "application/json", ".html": "text/html"}


class RequestRefused(Exception):
    """A request that is not answered now, with its HTTP status."""

    def __init__(self, status: int, words: str) -> None:
        super().__init__(words)
        self.status = status


class Visitors:
    """Who uses the model: so many visitors at once, and each has one question answered at a time.

    Parameters
    ----------
    rules
        The limits.
    clock
        Seconds.
    """

    def __init__(self, rules: AccessRules, clock: Callable[[], float] = time.monotonic) -> None:
        self.rules, self.clock = rules, clock
        self._last: dict[str, float] = {}
        self._waiting: Counter[str] = Counter()
        self._turns: dict[str, asyncio.Lock] = {}

    @asynccontextmanager
    async def turn(self, visitor: str) -> AsyncIterator[None]:
        """Wait until this visitor's earlier questions are answered.

        Raises
        ------
        RequestRefused
            If all places are taken, or too many questions wait.
        """
        now = self.clock()
        for gone in [
            who for who, last in self._last.items() if not self._waiting[who] and now - last > self.rules.keep
        ]:
            del self._last[gone], self._turns[gone], self._waiting[gone]
        if visitor not in self._last and len(self._last) >= self.rules.sessions:
            words = f"All {self.rules.sessions} places of this server are taken. Try again in a minute."
            raise RequestRefused(503, f"{words} (`ceasefire app --sessions N` has more.)")
        if self._waiting[visitor] >= WAITING:
            raise RequestRefused(429, "Too many questions at once. Wait for an answer first.")
        self._waiting[visitor] += 1
        self._last[visitor] = now
        try:
            async with self._turns.setdefault(visitor, asyncio.Lock()):
                yield
        finally:
            self._waiting[visitor] -= 1
            self._last[visitor] = self.clock()


class Line:
    """The questions that keep all processors busy: one at a time, and each visitor can learn how long that takes.

    Parameters
    ----------
    clock
        Seconds.
    """

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self.clock, self._begun = clock, 0.0
        self._waiting: list[tuple[str, str]] = []
        self._took: defaultdict[str, deque[float]] = defaultdict(lambda: deque(maxlen=5))
        self._turn = asyncio.Lock()

    @asynccontextmanager
    async def turn(self, visitor: str, name: str) -> AsyncIterator[None]:
        """Wait until the questions before this one are answered."""
        self._waiting.append((visitor, name))
        try:
            async with self._turn:
                self._begun = self.clock()
                yield
                self._took[name].append(self.clock() - self._begun)
        finally:
            self._waiting.remove((visitor, name))

    def wait(self, visitor: str) -> dict[str, int]:
        """How many questions are ``ahead`` of a visitor's, and the ``seconds`` until its answer; empty without one."""
        ahead = next((k for k, (who, _) in enumerate(self._waiting) if who == visitor), None)
        if ahead is None:
            return {}
        first, *rest = (max(self._took[name], default=SECONDS) for _, name in self._waiting[: ahead + 1])
        return {
            "ahead": ahead,
            "seconds": math.ceil(max(1.0, first - (self.clock() - self._begun)) + sum(rest)),
        }


class Model:
    """The model behind the page. It is compiled once, in a process of its own; the page shows stored answers meanwhile.

    Parameters
    ----------
    root
        Folder that holds the results folders.
    """

    def __init__(self, root: Path) -> None:
        self.root, self.begun, self.done, self.of = root, False, 0, 0
        self.endpoints: Mapping[str, Endpoint] = {}

    def report_progress(self, done: int, of: int) -> None:
        """Note how far the long work is that is under way."""
        self.done, self.of = done, of

    def begin(self) -> None:
        """Get ready to answer, while the page can be read already; once, however often it is called."""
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
        warm(quiet=True)  # where the other process could not keep what it compiled
        self.report_progress(0, 0)
        endpoints = load_endpoints(self.root, self.report_progress)
        endpoints["run"].answer(
            {"settings": {"scenario.days": 1}}
        )  # loads what the first request would wait for
        self.endpoints = endpoints


class Endpoint(NamedTuple):
    """What answers a request, and whether it keeps all processors busy."""

    answer: Callable[[Mapping[str, Any]], Any]
    slow: bool = False


def load_endpoints(root: Path, progress: Callable[[int, int], None]) -> Mapping[str, Endpoint]:
    """Load the model; returns what the page may ask of it, by name."""
    from page import analysts, seat
    from page.answers import quick_answer
    from page.request import CeasefireRequest, alone, explanation, next_replication, playback

    return {
        **{name: Endpoint(handler) for name, handler in seat.ENDPOINTS.items()},
        "run": Endpoint(lambda data: playback(CeasefireRequest.parse(data))),
        "why": Endpoint(lambda data: explanation(CeasefireRequest.parse(data))),
        "next": Endpoint(
            lambda data: next_replication(CeasefireRequest.parse(data), str(data.get("ending", "")))
        ),
        "alone": Endpoint(lambda data: vars(alone(CeasefireRequest.parse(data)))),
        "log": Endpoint(analysts.log),
        "framework": Endpoint(analysts.framework_text),
        "check": Endpoint(analysts.check_framework),
        "folders": Endpoint(lambda data: analysts.folders(root)),
        "stored": Endpoint(lambda data: analysts.stored(root, data), slow=True),
        "stored-run": Endpoint(lambda data: analysts.stored_run(root, data), slow=True),
        "answer": Endpoint(quick_answer, slow=True),
        "compare": Endpoint(analysts.compare, slow=True),
        "talks": Endpoint(lambda data: analysts.talks(data, progress), slow=True),
    }


def cookie_name(scope: Any) -> str:
    """Name of the visitor's cookie; browsers do not tell the cookies of ports apart."""
    return f"ceasefire-visitor-{scope['server'][1]}"


def visitor_of(request: Request) -> str:
    """Who asks; empty without a cookie of ours."""
    cookie = request.cookies.get(cookie_name(request.scope), "")
    return cookie if COOKIE.fullmatch(cookie) else ""


def application(results: Path, rules: AccessRules) -> Starlette:
    """The page with the model behind it.

    Parameters
    ----------
    results
        Folder that holds the results folders.
    rules
        Who is let in, and how many.
    """
    for ending, kind in KINDS.items():
        mimetypes.add_type(kind, ending)  # some systems say otherwise, and `nosniff` would stop the page
    root = results.resolve()
    visitors, model, line = Visitors(rules), Model(root), Line()

    async def answer(name: str, request: Request) -> Any:
        visitor, data = visitor_of(request), await _body(request)
        if not visitor:
            raise RequestRefused(403, "Open the page first.")
        model.begin()  # beside Mesa's page nobody has asked for it before
        if name == "status":
            return {"ready": bool(model.endpoints), "done": model.done, "of": model.of, **line.wait(visitor)}
        if not model.endpoints:
            raise RequestRefused(503, "The model is being prepared.")
        if name not in model.endpoints:
            raise RequestRefused(404, "There is no such question.")
        endpoint = model.endpoints[name]
        async with visitors.turn(visitor), line.turn(visitor, name) if endpoint.slow else nullcontext():
            return await run_in_threadpool(endpoint.answer, data)

    async def api(request: Request) -> Response:
        try:
            return JSONResponse(await answer(request.path_params["name"], request))
        except RequestRefused as refusal:
            return JSONResponse({"error": str(refusal)}, refusal.status)
        except CeasefireError as fault:
            return JSONResponse({"error": str(fault)}, 400)
        except (TypeError, ValueError, KeyError, AttributeError, OverflowError):
            logging.getLogger(__name__).debug("a question that cannot be read", exc_info=True)
            return JSONResponse({"error": "This question cannot be read."}, 400)

    def index(request: Request) -> Response:
        """Whoever opens the page gets a cookie, without which the model answers nobody."""
        answer = HTMLResponse(served_page())
        if not visitor_of(request):
            answer.set_cookie(cookie_name(request.scope), str(uuid4()), httponly=True, samesite="strict")
        return answer

    async def briefing(request: Request) -> Response:
        from page.analysts import briefing as briefing_page

        try:
            async with line.turn("", "briefing"):
                text = await run_in_threadpool(briefing_page, request.path_params["name"])
        except CeasefireError as fault:
            return PlainTextResponse(str(fault), 404)
        return HTMLResponse(text, headers={"content-security-policy": DOCUMENT})

    async def report(request: Request) -> Response:
        from page.analysts import folder_of

        try:
            folder = await run_in_threadpool(folder_of, root, request.path_params["folder"])
        except CeasefireError as fault:
            return PlainTextResponse(str(fault), 404)
        files = StaticFiles(directory=folder / "report", check_dir=False)
        answer = await files.get_response(request.path_params["file"], request.scope)
        answer.headers["content-security-policy"] = DOCUMENT
        return answer

    @asynccontextmanager
    async def begun(app: Starlette) -> AsyncIterator[None]:
        model.begin()
        yield

    return Starlette(
        routes=[
            Route("/api/{name}", api, methods=["POST"]),
            Route("/", index),
            Route("/index.html", index),
            Route("/ceasefire.html", _download),
            Route("/findings.html", _findings),
            Route("/paper.pdf", lambda request: FileResponse(PAPER, filename="ceasefire-paper.pdf")),
            Route("/data/front.json", lambda request: JSONResponse(front_line())),
            Route("/data/settings.json", lambda request: JSONResponse(_settings())),
            Route("/briefing/{name}.html", briefing),
            Route("/results/{folder}/report/{file:path}", report),
            Mount("/", StaticFiles(directory=SITE)),
        ],
        middleware=[Middleware(Gate, rules=rules), Middleware(GZipMiddleware, minimum_size=1000)],
        lifespan=begun,
    )


def _settings() -> dict[str, Any]:
    from page.analysts import settings  # the page is shown before the model is loaded

    return settings()


def _download(request: Request) -> Response:
    """The page as one file, to be sent to somebody."""
    text = single_file(stored() | {"settings": _settings()})
    return HTMLResponse(text, headers={"content-disposition": "attachment"})


def _findings(request: Request) -> Response:
    return HTMLResponse(findings_page(), headers={"content-security-policy": DOCUMENT})


async def _body(request: Request) -> dict[str, Any]:
    body = b""
    async for part in request.stream():
        body += part
        if len(body) > BODY_BYTES:
            raise RequestRefused(413, "This question is too long.")
    data = json.loads(body or b"{}")
    if not isinstance(data, dict):
        raise RequestRefused(400, "This question cannot be read.")
    return data
