"""A request that a visitor has left gives up its place in the server's queues."""

from __future__ import annotations

import json
import socket
import threading

import pytest
import uvicorn

from ceasefire.page.server import routes
from ceasefire.page.server.queues import WAITING
from ceasefire.page.server.serving import access_rules, listen
from tests.support.page_server import PATIENCE, ask, wait_until

pytestmark = pytest.mark.slow


def test_abandoned_requests_are_neither_counted_nor_run(tmp_path, monkeypatch):
    started, release, visitors = [], threading.Event(), []

    def slow(data):
        started.append(data["link"])
        return release.wait(PATIENCE)

    class Observed(routes.Visitors):
        def __init__(self, rules):
            super().__init__(rules)
            visitors.append(self)

    monkeypatch.setattr(routes, "Visitors", Observed)
    monkeypatch.setattr(routes.Model, "begin", lambda model: vars(model).update(endpoints=endpoints))
    endpoints = {"slow": routes.Endpoint(slow, slow=True)}
    rules = access_rules("127.0.0.1")
    application = routes.application(tmp_path, rules)
    server = uvicorn.Server(uvicorn.Config(application, log_config=None, ws="none"))
    with listen("127.0.0.1", 0) as listener:
        port = listener.getsockname()[1]
        thread = threading.Thread(target=server.run, args=([listener],))
        thread.start()
        try:
            wait_until(lambda: server.started)
            cookie = ask(port, f"/?token={rules.token}").cookie
            cookie += "; " + ask(port, "/", f"Cookie: {cookie}").cookie

            def send(link, pending):
                body = json.dumps({"link": link})
                connection = socket.create_connection(("127.0.0.1", port), timeout=PATIENCE)
                connection.sendall(
                    f"POST /api/slow HTTP/1.1\r\nHost: 127.0.0.1:{port}\r\nOrigin: http://127.0.0.1:{port}\r\n"
                    f"Cookie: {cookie}\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode()
                )
                wait_until(lambda: visitors[0]._waiting.total() == pending)
                return connection

            with send("first", pending=1):
                wait_until(lambda: started)
            for number in range(2 * WAITING):
                send(number, pending=2).close()
                wait_until(lambda: visitors[0]._waiting.total() == 1)
            with send("last", pending=2) as connection:
                release.set()
                assert connection.recv(100).startswith(b"HTTP/1.1 200")
        finally:
            release.set()
            server.should_exit = True
            thread.join()
    assert started == ["first", "last"]
