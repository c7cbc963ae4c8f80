"""Access control and visitor limits of the web app and the Mesa dashboard."""

from __future__ import annotations

import asyncio
import json
import sys
import time
from collections.abc import Coroutine, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest

from ceasefire.page.server.gate import AccessRules
from ceasefire.page.server.queues import SECONDS, WAITING, Line, RequestRefused, Visitors
from ceasefire.page.server.serving import CannotListen, access_rules, listen
from tests.support.page_server import PATIENCE, ROOT, Answer, Served, free_port, running, socket_headers

SOCKET = "/jupyter/api/kernels/8f9c8f3a-ec25-484d-8b12-0520c9253a62/channels?session_id=x"
REFUSED, FULL = 403, 503

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def solara_run(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Served]:
    """Serve the dashboard with ``solara run app.py``."""
    words = [str(Path(sys.executable).parent / "solara"), "run", str(ROOT / "app.py"), "--no-open"]
    words += ["--no-check-version", "--host", "127.0.0.1"]
    with running(tmp_path_factory.mktemp("solara"), command=words, port=free_port()) as found:
        yield found


@pytest.fixture(params=["served", "solara_run"])
def server(request: pytest.FixtureRequest) -> Served:
    """Return the web app's server and the dashboard's server in turn."""
    found: Served = request.getfixturevalue(request.param)
    return found


def question(server: Served, name: str, data: Any = None, *headers: str, cookie: str = "") -> Answer:
    """Send an API request with the headers that the web app sends."""
    body = json.dumps(data or {}).encode()
    cookie = cookie or server.ask().cookie
    lines = (f"Origin: {server.base}", f"Cookie: {cookie}", f"Content-Length: {len(body)}", *headers)
    return server.ask(f"/api/{name}", *lines, method="POST", body=body)


def wait_for_model(server: Served) -> None:
    """Wait until the server has loaded the model."""
    limit = time.monotonic() + PATIENCE
    while not json.loads(question(server, "status").text)["ready"]:
        assert time.monotonic() < limit, server.errors
        time.sleep(0.2)


def test_the_page_is_served_to_this_machine(server: Served) -> None:
    for host in (f"127.0.0.1:{server.port}", f"localhost:{server.port}"):
        answer = server.ask(host=host)
        assert answer.status == 200
        assert (
            answer["x-frame-options"] == "DENY" and "default-src 'self'" in answer["content-security-policy"]
        )


@pytest.mark.parametrize("host", ["other.example", "127.0.0.1.other.example", "localhost.other.example:1"])
def test_an_unknown_host_is_refused(server: Served, host: str) -> None:
    answer = server.ask(host=host)
    assert answer.status == 400 and "<h1>" not in answer.text


@pytest.mark.parametrize("origin", ["http://other.example", "null", "http://localhost", "https://127.0.0.1"])
def test_another_origin_is_refused(server: Served, origin: str) -> None:
    assert server.ask("/", f"Origin: {origin}").status == REFUSED
    assert server.ask(SOCKET, *socket_headers(origin)).status in (REFUSED, 404)


def test_another_site_is_refused(server: Served) -> None:
    assert server.ask("/", "Sec-Fetch-Site: cross-site").status == REFUSED
    assert server.ask("/", "Sec-Fetch-Site: none").status == 200


def test_websockets_and_api_requests_need_an_origin(served: Served, solara_run: Served) -> None:
    assert solara_run.ask(SOCKET, *socket_headers(None)).status == REFUSED
    assert served.ask("/api/status", "Content-Length: 0", method="POST").status == REFUSED


@pytest.mark.parametrize(
    "path", ["/app.py", "/../server.py", "/%2e%2e/server.py", "/static/public/x", "/static/assets/../x"]
)
def test_other_files_are_not_served(served: Served, path: str) -> None:
    answer = served.ask(path)
    assert answer.status == 404 and "import" not in answer.text


def test_api_requests_need_the_session_cookie(served: Served) -> None:
    assert question(served, "status", cookie="none=1").status == REFUSED
    assert question(served, "status").status == 200


def test_api_requests_with_file_paths_or_bad_values_are_rejected(served: Served, tmp_path: Path) -> None:
    (tmp_path / "party.py").write_text("raise SystemExit(7)", "utf-8")
    wait_for_model(served)
    file = tmp_path / "party.py"
    for data in (
        {"settings": {"rules.russia": f"{file}:Party"}},
        {"framework": str(file)},
        {"scenario": str(file)},
        {"settings": {"scenario.days": 1e6}},
        {"replication": "-1"},
        {"version": 10_000},
        {"text": "name = 1"},
        {"settings": []},
    ):
        answer = question(served, "run", data)
        assert answer.status == 400 and json.loads(answer.text)["error"], data
    assert question(served, "stored", {"folder": "../.."}).status == 400
    assert question(served, "run", {"text": "x" * (1 << 19)}).status == 413
    assert question(served, "nothing").status == 404


def test_a_server_on_all_interfaces_needs_the_token(tmp_path: Path) -> None:
    with running(tmp_path, "--host", "0.0.0.0", "--allow-host", "page.example") as server:
        assert "other machines" in server.errors and "token=" in server.address
        assert server.ask().status == REFUSED
        assert server.ask("/?token=wrong").status == REFUSED
        greeting = server.ask("/" + server.address.rpartition("/")[2])
        assert greeting.status == 303 and greeting["location"] == "/"
        assert server.ask("/?view=talks").status == REFUSED
        assert server.ask(f"/{server.address.rpartition('/')[2]}&view=talks")["location"] == "/?view=talks"
        assert server.ask("/", f"Cookie: {greeting.cookie}", host="page.example").status == 200


class Clock:
    """A clock that the test advances by hand."""

    now = 0.0

    def __call__(self) -> float:
        return self.now


def done(work: Coroutine[Any, Any, Any]) -> Any:
    """Run a coroutine in a new thread, because Playwright may have an event loop in this one."""
    with ThreadPoolExecutor(1) as aside:
        return aside.submit(asyncio.run, work).result()


def test_visitors_and_their_pending_requests_are_limited() -> None:
    clock = Clock()
    visitors = Visitors(AccessRules(sessions=2, keep=60), clock)

    async def ask(*who: str) -> None:
        for each in who:
            async with visitors.turn(each):
                pass

    async def many() -> list[BaseException | None]:
        async def wait() -> None:
            async with visitors.turn("a"):
                await asyncio.sleep(0.01)

        return await asyncio.gather(*(wait() for _ in range(WAITING + 1)), return_exceptions=True)

    done(ask("a", "b", "a"))
    with pytest.raises(RequestRefused, match="limit of 2 visitors"):
        done(ask("c"))
    clock.now = 61
    done(ask("c"))
    assert [type(each) for each in done(many())].count(RequestRefused) == 1


def test_the_queue_estimates_waiting_times() -> None:
    clock = Clock()
    line = Line(clock)

    async def ask(who: str) -> list[dict[str, int]]:
        async with line.turn(who, "answer"):
            await asyncio.sleep(0.01)
            clock.now += 1
            waits = [line.wait(each) for each in "abc"]
            clock.now += 2
            return waits

    async def three() -> Any:
        return await asyncio.gather(*map(ask, "abc"))

    untimed, timed, _ = done(three())
    assert untimed[2] == {"ahead": 2, "seconds": 3 * SECONDS - 1}
    assert timed == [{}, {"ahead": 0, "seconds": 2}, {"ahead": 1, "seconds": 5}]


def test_a_port_in_use_is_named() -> None:
    with listen("127.0.0.1", 0) as taken:
        port = taken.getsockname()[1]
        with pytest.raises(CannotListen, match=f"{port}.*--port"):
            listen("127.0.0.1", port)


@pytest.mark.parametrize("name", ["*", "http://page.example", "a b", ""])
def test_an_invalid_allowed_host_is_rejected(name: str) -> None:
    with pytest.raises(Exception, match="--allow-host"):
        access_rules("127.0.0.1", [name])
    with suppress(ValueError):
        assert access_rules("127.0.0.1", ["Page.example:80"]).names == {"page.example"}
