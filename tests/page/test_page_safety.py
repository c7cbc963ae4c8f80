"""Access control and visitor limits of the web app and the Mesa dashboard."""

from __future__ import annotations

import asyncio
import json
import os
import socket
import time
from collections.abc import Coroutine, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit
from urllib.request import url2pathname

import pytest

from ceasefire.page.server.gate import AccessRules
from ceasefire.page.server.queues import SECONDS, WAITING, Line, RequestRefused, Visitors
from ceasefire.page.server.serving import CannotListen, access_rules, listen, print_address
from environment.support.file_limits import REQUEST
from tests.support.page_server import (
    PATIENCE,
    ROOT,
    Answer,
    Served,
    ask,
    free_port,
    running,
    socket_headers,
    solara_run,
    wait_until,
)

SOCKET = "/jupyter/api/kernels/8f9c8f3a-ec25-484d-8b12-0520c9253a62/channels?session_id=x"
REFUSED, FULL = 403, 503

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def example(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Served]:
    """Serve the example of a dashboard as its docstring says, and let Solara open a browser."""
    folder, words = tmp_path_factory.mktemp("solara"), solara_run(ROOT / "examples" / "mesa_page.py")
    with running(folder, command=words, port=free_port(), env=with_own_browser(folder)) as found:
        yield found


def with_own_browser(folder: Path) -> dict[str, str]:
    """Return an environment whose home is `folder`, and whose browser notes its arguments there."""
    browser = folder / "browser"
    browser.write_text('#!/bin/sh\necho "$@" > "$HOME/opened"\n', "utf-8")
    browser.chmod(0o700)
    cache = os.environ.get("XDG_CACHE_HOME", str(Path.home() / ".cache"))
    return os.environ | {"HOME": str(folder), "XDG_CACHE_HOME": cache, "BROWSER": str(browser)}


def opened_by(server: Served) -> str:
    """Wait until a server has started the browser of `with_own_browser`, and return that browser's arguments."""
    file = server.folder / "opened"
    wait_until(lambda: file.exists() and file.stat().st_size)
    return file.read_text("utf-8").strip()


@pytest.fixture(params=["served", "example"])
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


def test_the_browser_opens_the_example_through_a_private_file(example: Served, browser: Any) -> None:
    with browser.new_page() as page:
        requested = []
        page.on("request", lambda request: requested.append(request.url))
        page.goto(opened_by(example), wait_until="commit")
        page.get_by_text("Tiers of the response").wait_for(timeout=1000 * PATIENCE)
        assert page.url == example.address
    assert {urlsplit(url).hostname for url in requested} <= {"127.0.0.1", None}


@pytest.mark.skipif(os.name != "posix", reason="needs POSIX permissions")
def test_a_new_user_opens_two_servers_and_follows_links(
    served: Served, context: Any, watched: Any, tmp_path: Path
) -> None:
    page = context.new_page()
    page.set_default_timeout(1000 * PATIENCE)

    def follow(link: str) -> None:
        page.goto("about:blank")
        page.set_content(f'<a href="{link}">link</a>')
        page.click("a")

    with running(tmp_path, "--open", env=with_own_browser(tmp_path)) as server:
        opened = opened_by(server)
        file = Path(url2pathname(urlsplit(opened).path))
        assert opened.startswith("file:") and server.token not in opened
        assert file.parent.stat().st_mode & 0o077 == 0
        page.goto(opened, wait_until="commit")
        page.wait_for_selector("html[data-ready]")
        assert page.url == server.address
        wait_until(lambda: not file.parent.exists())
        watched.requests.remove(opened)

        follow(served.address)
        page.get_by_text("This server needs its token").wait_for()
        watched.errors.clear()
        follow(f"{served.printed}#ask")
        page.wait_for_selector("html[data-ready]")
        for each in (server, served):
            follow(f"{each.address}#ask")
            page.wait_for_selector("html[data-ready]")
            page.locator("[data-share]:visible").first.click()
            assert page.input_value("#sharing input").startswith(f"{each.address}#")
            assert each.token not in page.content() + page.evaluate("document.cookie")


def test_nothing_is_served_without_the_token(server: Served) -> None:
    name = server.cookie.partition("=")[0]
    paths = [
        "/",
        "/page/",
        "/main.js",
        "/results/x/report/report.html",
        "/readyz",
        "/static/assets/style.css",
    ]
    for query, cookie in [
        ("", "a=b"),
        ("?token=", f"{name}="),
        ("?token=%C3%A9", f"{name}={server.token[:-1]}"),
    ]:
        for path in paths:
            assert ask(server.port, path + query, f"Cookie: {cookie}").status == REFUSED
        headers = socket_headers(server.base, f"Cookie: {cookie}")
        assert ask(server.port, SOCKET + query, *headers).status == REFUSED
    refusal = ask(server.port, "/api/status", f"Origin: {server.base}", "Content-Length: 0", method="POST")
    assert refusal.status == REFUSED and "token" in json.loads(refusal.text)["error"]


def test_the_dashboards_websocket_opens_with_the_cookie(example: Served) -> None:
    assert example.ask(SOCKET, *socket_headers(example.base)).status == 101


def test_a_token_leaves_the_address_of_any_page(server: Served) -> None:
    for path in ("/", "/exercise.html", "//other.example/"):
        greeting = ask(server.port, f"{path}?token={server.token}&view=talks")
        assert (greeting.status, greeting["location"]) == (303, f"{server.base}{path}?view=talks")
    assert server.ask("/?token=of-an-earlier-start")["location"] == server.address


def test_servers_behind_forwarded_ports_keep_their_own_cookies(served: Served) -> None:
    hosts = ("localhost:1", "localhost:2")
    one, other = (ask(served.port, f"/?token={served.token}", host=host).cookie for host in hosts)
    assert one.partition("=")[0] != other.partition("=")[0]
    assert ask(served.port, "/", f"Cookie: {one}", host=hosts[0]).status == 200


def test_the_downloaded_pages_have_no_token(served: Served) -> None:
    download = served.ask("/ceasefire.html")
    assert download.status == 200 and served.token not in download.text


def test_a_connection_that_breaks_during_a_request_is_dropped_quietly(server: Served) -> None:
    path = "/page/api/status" if "solara" in server.folder.name else "/api/status"
    before, lines = (
        server.errors,
        [f"Host: 127.0.0.1:{server.port}", f"Origin: {server.base}", f"Cookie: {server.cookie}"],
    )
    with socket.create_connection(("127.0.0.1", server.port), PATIENCE) as link:
        head = [f"POST {path} HTTP/1.1", *lines, "Content-Length: 2", "Expect: 100-continue", "", ""]
        link.sendall("\r\n".join(head).encode())
        assert link.recv(100).startswith(b"HTTP/1.1 100")  # the server now waits for the body
    assert server.ask().status == 200
    assert "Traceback" not in server.errors.removeprefix(before)


@pytest.mark.parametrize("host", ["Classroom-Laptop", "localhost", "", "0.0.0.0", "::", "::1", "[::1]"])
def test_the_printed_address_names_an_allowed_host(host: str) -> None:
    rules = access_rules(host)
    printed = urlsplit(print_address(host, 8765, rules))
    assert printed.netloc.removesuffix(":8765") in rules.names and printed.query == f"token={rules.token}"
    assert printed.hostname in ("classroom-laptop", "localhost", "127.0.0.1", "::1")
    assert len(rules.token) > 40 and rules.token != access_rules(host).token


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
    for site in ("cross-site", "same-site"):
        for use, status in [("script", REFUSED), ("iframe", REFUSED), ("empty", REFUSED), ("document", 200)]:
            assert server.ask("/", f"Sec-Fetch-Site: {site}", f"Sec-Fetch-Dest: {use}").status == status
    assert server.ask("/", "Sec-Fetch-Site: none").status == 200


def test_websockets_and_api_requests_need_an_origin(served: Served, example: Served) -> None:
    assert example.ask(SOCKET, *socket_headers(None)).status == REFUSED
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
    assert question(served, "run", {"text": "x" * REQUEST}).status == 413
    nested = question(served, "run", {"a": json.loads("[" * 900 + "]" * 900)})
    assert nested.status == 400 and "50 levels" in json.loads(nested.text)["error"]
    assert "50 levels" in question(served, "check", {"text": "a = " + "[" * 100_000}).text
    assert question(served, "nothing").status == 404


def test_a_server_on_all_interfaces_warns_and_answers_to_its_allowed_names(tmp_path: Path) -> None:
    with running(tmp_path, "--host", "0.0.0.0", "--allow-host", "page.example") as server:
        assert "other machines" in server.errors
        assert ask(server.port).status == REFUSED
        assert server.ask(host=f"page.example:{server.port}").status == 200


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


def test_the_queue_promises_no_time_once_a_request_is_overdue() -> None:
    clock = Clock()
    line = Line(clock)

    async def overdue() -> dict[str, int]:
        async with line.turn("a", "answer"):
            clock.now += SECONDS + 1
            return line.wait("a")

    assert done(overdue()) == {"ahead": 0}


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
        assert access_rules("127.0.0.1", ["Page.example:80"]).names == {"127.0.0.1", "page.example"}
