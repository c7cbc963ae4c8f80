"""Test the check of a Dask scheduler's greeting, which does not need Dask."""

from __future__ import annotations

import socket
import threading
import time

import pytest

from environment.errors import RunFailed
from experiments.running.cluster import GREETING, _greeted


def greet_with(*parts: bytes) -> None:
    """Check the greeting of a local server that sends the given parts and then closes the connection."""
    with socket.create_server(("127.0.0.1", 0)) as server:

        def greet() -> None:
            link, _ = server.accept()
            with link:
                link.sendall(parts[0])
                for part in parts[1:]:
                    time.sleep(0.2)
                    link.sendall(part)

        threading.Thread(target=greet, daemon=True).start()
        port = server.getsockname()[1]
        _greeted(f"tcp://127.0.0.1:{port}", "127.0.0.1", port)


def test_a_greeting_that_arrives_in_two_parts_is_read_whole():
    greet_with(GREETING.pack(200)[:3], GREETING.pack(200)[3:])


@pytest.mark.parametrize(
    "greeting", [b"HTTP/1.1 400 Bad Request\r\n", GREETING.pack(0), GREETING.pack(200)[:3]]
)
def test_a_foreign_or_incomplete_greeting_is_refused(greeting):
    with pytest.raises(RunFailed, match="another kind of server"):
        greet_with(greeting)
