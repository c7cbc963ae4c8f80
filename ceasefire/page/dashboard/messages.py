"""Limit what a visitor's WebSocket may ask of Solara and ipyvue, as later versions of both do themselves.

The token alone is not enough, because a class or an audience shares it.
"""

from __future__ import annotations

import json
import logging
import struct
from collections.abc import Awaitable, Callable
from typing import Any

from ipywidgets import Widget
from solara.server.kernel import deserialize_binary_message

type Receive = Callable[[], Awaitable[dict[str, Any]]]

CHANNELS = ("solara.control", "jupyter.widget.control")
"""The channels that a page opens. Through another, it could create any widget (GHSA-g7x3-9vv9-4pg3)."""
COMMANDS = ("create_widget", "update_ref", "destroy_widget")
"""The requests with which ipyvue lets a page call any Python function (GHSA-6vxm-7qrf-6c5x)."""
_open_control_channel = vars(Widget)["handle_control_comm_opened"].__func__


def screened(receive: Receive) -> Receive:
    """Return an ASGI ``receive`` that drops the WebSocket messages which the dashboard's page never sends."""

    async def next_allowed() -> dict[str, Any]:
        while True:
            event = await receive()
            if event["type"] != "websocket.receive" or _is_allowed(event):
                return event
            logging.getLogger(__name__).warning("dropped a message that the dashboard does not send")

    return next_allowed


def _is_allowed(event: dict[str, Any]) -> bool:
    """Read a frame as Solara does, and return whether it may pass."""
    try:
        text = event.get("text")
        message = deserialize_binary_message(event["bytes"]) if text is None else json.loads(text)
        kind, content = message["header"]["msg_type"], message["content"]
        if kind == "comm_open":
            return content["target_name"] in CHANNELS
        if kind == "comm_msg" and content["data"].get("method") == "custom":
            return not any(command in content["data"]["content"] for command in COMMANDS)
    except (ValueError, LookupError, TypeError, AttributeError, RecursionError, struct.error):
        return False
    return True


def separate_control_channels() -> None:
    """Keep each page's control channel apart (GHSA-g7x3-9vv9-4pg3).

    ipywidgets keeps the latest one in its class, and would send it the widgets of any visitor who reconnects.
    """

    def open_own(channel: Any, message: Any) -> None:
        _open_control_channel(type("OnePage", (Widget,), {}), channel, message)

    Widget.handle_control_comm_opened = open_own
