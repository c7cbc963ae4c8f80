"""Tests of ``pytest --seconds-per-file``."""

import re
import sys

import pytest

from tests.support.command_line import ROOT, python

TESTS = """
import subprocess, sys, time

WORK = "import time\\nwhile time.process_time() < 0.7: pass\\nprint(flush=True)\\ninput()"
servers = []

def test_waits():
    time.sleep(0.7)

def test_leaves_a_server_running():
    servers.append(subprocess.Popen([sys.executable, "-c", WORK], stdin=subprocess.PIPE, stdout=subprocess.PIPE))
    servers[0].stdout.readline()

def test_ends_the_server():
    servers[0].communicate(b"\\n")
    time.sleep(0.2)
"""
CONFTEST = """
from tests.support import timing

timing.LONG = 0.5

def pytest_configure(config):
    config.pluginmanager.register(timing.SecondsPerFile())
"""


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="only Linux reports the time of running children")
def test_the_work_of_a_child_counts_once_and_waiting_does_not_count(tmp_path):
    (tmp_path / "test_some.py").write_text(TESTS, "utf-8")
    (tmp_path / "conftest.py").write_text(CONFTEST, "utf-8")
    words = ("-m", "pytest", "-p", "xdist", "-n", "1")
    done = python(*words, cwd=tmp_path, PYTHONPATH=str(ROOT), PYTEST_DISABLE_PLUGIN_AUTOLOAD="1")
    assert re.findall(r"\d  (test_\w+)\n", done.stdout) == ["test_leaves_a_server_running"]
    assert re.findall(r"over 0.5 s: .*::(\w+)", done.stdout) == ["test_leaves_a_server_running"]
    assert done.returncode == 0
