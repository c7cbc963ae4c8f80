"""What the web app needs from Starlette and uvicorn; `.ci/run` repeats these tests with their lowest versions."""

from __future__ import annotations

import asyncio
from concurrent.futures import ThreadPoolExecutor

import pytest
import uvicorn
from starlette.responses import PlainTextResponse

from ceasefire.page.server.gate import AccessRules, Gate


@pytest.mark.parametrize(("host", "status"), [(b"[::1]:8765", 200), (b"[::2]:8765", 400)])
def test_an_ipv6_host_header_is_understood(host, status):
    sent = []

    async def send(message):
        sent.append(message)

    request = {
        "type": "http",
        "method": "GET",
        "path": "/",
        "query_string": b"",
        "headers": [(b"host", host), (b"cookie", b"ceasefire-token-8765=secret")],
        "server": ("::1", 8765),
    }
    with ThreadPoolExecutor(1) as thread:  # after a browser test, the main thread has an event loop
        thread.submit(
            asyncio.run, Gate(PlainTextResponse("ok"), AccessRules(token="secret"))(request, None, send)
        ).result()
    assert sent[0]["status"] == status


@pytest.mark.slow
def test_uvicorn_has_the_websocket_protocol_of_the_mesa_dashboard():
    pytest.importorskip("solara")
    from ceasefire.page.dashboard.solara_server import SERVING

    config = uvicorn.Config(PlainTextResponse("ok"), log_config=None, **SERVING)
    config.load()
    assert config.ws_protocol_class
