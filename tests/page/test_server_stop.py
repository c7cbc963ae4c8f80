"""A server that is stopped answers what is pending, prints no traceback, and waits for no simulation."""

from __future__ import annotations

import json
import signal
import sys
from concurrent.futures import ThreadPoolExecutor

import pytest

from ceasefire.page.server.serving import STOPPED
from tests.support.page_server import running, stop, wait_until
from tests.support.tiers import long_except

pytestmark = pytest.mark.slow

ENDLESS = """
import pathlib, runpy, threading
from ceasefire.page.server import routes

def endless(data):
    pathlib.Path("begun").touch()
    threading.Event().wait()

routes.Model.begin = lambda model: vars(model).update(endpoints={"endless": routes.Endpoint(endless, slow=True)})
runpy.run_module("ceasefire", run_name="__main__")
"""


@pytest.mark.skipif(sys.platform == "win32", reason="sends POSIX signals")
@pytest.mark.parametrize("by", long_except([signal.SIGINT, signal.SIGTERM], signal.SIGINT))
def test_a_server_stops_quietly_during_a_simulation_that_would_never_end(tmp_path, by):
    command = (sys.executable, "-c", ENDLESS, "app", "--no-open")
    with ThreadPoolExecutor(1) as browser, running(tmp_path, command=command) as server:
        headers = f"Origin: {server.base}", f"Cookie: {server.ask().cookie}", "Content-Length: 0"
        pending = browser.submit(server.ask, "/api/endless", *headers, method="POST")
        wait_until((tmp_path / "begun").exists)
        assert stop(server.process, by) == 128 + by
    assert (pending.result().status, json.loads(pending.result().text)) == (503, {"error": STOPPED})
    assert server.errors == "ceasefire: interrupted. The web app has stopped\n"
