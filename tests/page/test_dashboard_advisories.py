"""The dashboard's server closes the advisories that Solara 1.67 and ipyvue 1.14 have fixed since our versions."""

from __future__ import annotations

import json
import os
import socket
import struct
from contextlib import contextmanager
from uuid import uuid4

import pytest
from websockets.sync.client import connect

from tests.support import browsers
from tests.support.page_server import (
    PATIENCE,
    ROOT,
    ask,
    channels,
    free_port,
    running,
    socket_headers,
    solara_run,
)

REFUSED = 403


@pytest.fixture(scope="module")
def cdn():
    """A local socket that stands in for Solara's CDN, so that no failure of a test reaches another machine."""
    with socket.create_server(("127.0.0.1", 0)) as listener:
        listener.setblocking(False)
        yield listener


@pytest.fixture(scope="module", params=["ceasefire app", pytest.param("solara run", marks=pytest.mark.long)])
def server(request, cdn, tmp_path_factory):
    folder = tmp_path_factory.mktemp("advisories")
    env = os.environ | {"SOLARA_ASSETS_CDN": f"http://127.0.0.1:{cdn.getsockname()[1]}/"}
    if request.param == "solara run":
        started = running(folder, "--no-open", command=solara_run(ROOT / "app.py"), port=free_port(), env=env)
    else:
        started = running(folder, "--dashboard", env=env)
    with started as found:
        yield found


class Session:
    """The WebSocket of a visitor who has the token."""

    def __init__(self, link):
        self.link = link

    def send(self, kind, content, version="", as_bytes=False):
        """Send a message, and return the contents of those that arrive until the server has dealt with it."""
        for each, body in ((kind, content), ("kernel_info_request", {})):
            header = {"msg_id": str(uuid4()), "msg_type": each, "session": "test"}
            parts = {"header": header, "content": body, "metadata": {"version": version}, "channel": "shell"}
            text = json.dumps(parts)
            self.link.send(struct.pack("!iI", 1, 8) + text.encode() if as_bytes else text)
        received = []
        while True:
            frame = self.link.recv(PATIENCE)
            if isinstance(frame, bytes):
                count, start, *others = struct.unpack_from("!iII", frame)
                frame = frame[start : others[0] if count > 1 else None]
            message = json.loads(frame)
            if message["header"]["msg_type"] == "kernel_info_reply":
                return received
            received.append(message["content"])

    def open(self, target, version="", data=None):
        channel = uuid4().hex
        self.send("comm_open", {"comm_id": channel, "target_name": target, "data": data or {}}, version)
        return channel

    def tell(self, channel, as_bytes=False, **data):
        return self.send("comm_msg", {"comm_id": channel, "data": data}, as_bytes=as_bytes)

    def widgets(self):
        """Show the dashboard, and return the states of its widgets by their channels."""
        colours = {"light": {}, "dark": {}}
        said = self.tell(self.open("solara.control"), method="run", args={"path": "/", "themes": colours})
        return {each["comm_id"]: each["data"]["state"] for each in said if "target_name" in each}


@contextmanager
def session(server):
    address, cookies = (
        f"ws://127.0.0.1:{server.port}{channels()}",
        f"{server.cookie}; solara-session-id={uuid4()}",
    )
    with (
        socket.create_connection(("127.0.0.1", server.port)) as own,
        connect(
            address, sock=own, origin=server.base, additional_headers={"Cookie": cookies}, max_size=None
        ) as link,
    ):
        yield Session(link)


def test_a_websocket_needs_the_token_and_our_own_origin(server):
    """GHSA-mj6p-2jwg-rx62."""
    assert server.ask(channels(), *socket_headers(server.base)).status == 101
    assert ask(server.port, channels(), *socket_headers(server.base)).status == REFUSED
    for origin in (None, "null", "http://other.example", "http://127.0.0.1:1"):
        assert server.ask(channels(), *socket_headers(origin)).status == REFUSED


def test_no_header_changes_the_addresses_in_anybodys_page(server):
    """GHSA-rrg2-23gm-m8p2. This is the server's first page, from which Solara would take them."""
    host = f"localhost:{server.port}"
    planted = server.ask("/", "Script-Name: /planted", "X-Script-Name: /planted", host=host)
    for answer in (planted, server.ask("/")):
        assert answer.status == 200 and "planted" not in answer.text and host not in answer.text


def test_no_visitor_makes_the_server_download_a_file(server, cdn):
    """GHSA-37ff-hvvm-cqrq."""
    installed = server.ask("/_solara/cdn/requirejs@2.3.6/require.js")
    assert installed.status == 200 and installed["x-content-type-options"] == "nosniff"
    for path in (
        "/_solara/cdn/other@1.0.0/page.html",
        "/_solara/%63dn/other@1.0.0/a.js",
        "/_solara/cdn/../../app.py",
    ):
        assert server.ask(path).status == 404
        assert ask(server.port, path).status == REFUSED
    with pytest.raises(BlockingIOError):
        cdn.accept()


def test_a_visitor_with_the_token_cannot_have_a_function_called(server):
    """GHSA-6vxm-7qrf-6c5x. ipyvue would import the module, which leaves a file."""
    (server.folder / "marks.py").write_text("open('marked', 'w').close()", "utf-8")
    request = {"create_widget": ["marks", "Widget"], "props": {}, "id": "own"}
    with session(server) as visitor:
        widgets = visitor.widgets()
        template = next(
            channel for channel, state in widgets.items() if state["_model_name"] == "VueTemplateModel"
        )
        for as_bytes in (False, True):
            visitor.tell(template, as_bytes, method="custom", content=request)
        assert visitor.tell(template, method="request_state")  # the session goes on
    assert not (server.folder / "marked").exists() and "Traceback" not in server.errors


def test_a_visitor_cannot_create_a_widget(server):
    """GHSA-g7x3-9vv9-4pg3."""
    base = {
        "_model_module": "@jupyter-widgets/base",
        "_model_module_version": "2.0.0",
        "_model_name": "LayoutModel",
    }
    state = base | {
        name.replace("model", "view"): value.replace("Model", "View") for name, value in base.items()
    }
    with session(server) as visitor:
        channel = visitor.open("jupyter.widget", "2.1.0", {"state": state})
        said = visitor.tell(channel, method="request_state")
        assert not [each for each in said if each.get("comm_id") == channel]


def test_visitors_who_reconnect_at_once_get_their_own_widgets(server):
    """GHSA-g7x3-9vv9-4pg3."""
    with session(server) as first, session(server) as second:
        own, other = (each.open("jupyter.widget.control", "1.0.0") for each in (first, second))
        assert own in [each.get("comm_id") for each in first.tell(own, method="request_states")]
        assert other not in [each.get("comm_id") for each in second.send("comm_info_request", {})]


@pytest.mark.long
def test_what_a_visitor_types_stays_text(server, context):
    """GHSA-w47v-m77r-8j9r concerns Solara's Markdown and chat components, which the dashboard does not use."""
    page, typed = context.new_page(), "{{6*7}}<b>x</b>"
    page.set_default_timeout(browsers.PATIENCE)
    page.set_viewport_size({"width": 1280, "height": 800})
    page.goto(server.address)
    page.get_by_label("Seed").fill(typed)
    page.get_by_role("button", name="Reset").click()
    assert typed in page.inner_text(".side-menu .refusal")
