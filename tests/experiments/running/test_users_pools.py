"""A sweep runs inside the user's own pool, however that was started, and leaves later pools as they were."""

from __future__ import annotations

import multiprocessing
import pickle
import sys

import pytest

from experiments.running.workers import starting_children
from tests.support.processes import finish

SCRIPT = """
import multiprocessing, sys
from concurrent.futures import ProcessPoolExecutor, ThreadPoolExecutor
import ceasefire
from experiments.running.pool import worker_map

class Own(ceasefire.Russia):
    def gives_up(self, outlook):
        return False

def attempt(own):
    options = {"figures": False, "progress": False} | ({"russia": Own} if own else {})
    results = ceasefire.sweep({"reliability": [0.2]}, runs=4, days=9, workers=1, **options)
    with worker_map(2) as mapped:
        return len(results.run_table()), list(mapped(abs, [-1]))

def mapped_by(kind, method):
    if kind == "joblib":
        import joblib
        return joblib.Parallel(2, backend=method)([joblib.delayed(attempt)(True)])
    if kind == "threads":
        with ThreadPoolExecutor(3) as pool:
            return list(pool.map(attempt, [False, True, True]))
    context = multiprocessing.get_context(method)
    with context.Pool(1) if kind == "pool" else ProcessPoolExecutor(1, context) as pool:
        return list(pool.map(attempt, [False]))

if __name__ == "__main__":
    kind, method = sys.argv[1:]
    before = [attempt(False)] if method == "fork" else []  # the child inherits a fork server that it cannot use
    found = before + mapped_by(kind, method)
    assert found == [(12, [1])] * len(found), found
"""
LONG = [("pool", "spawn"), ("pool", "forkserver"), ("executor", "fork"), ("threads", ""), ("joblib", "loky")]


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="forks")
@pytest.mark.parametrize(
    ("kind", "method"), [("pool", "fork"), *(pytest.param(*each, marks=pytest.mark.long) for each in LONG)]
)
def test_a_sweep_runs_inside_a_users_pool(tmp_path, env, kind, method):
    if kind == "joblib":
        pytest.importorskip("joblib")
    (tmp_path / "script.py").write_text(SCRIPT, "utf-8")
    ended = finish([sys.executable, "script.py", kind, method], env, cwd=tmp_path)
    assert ended.returncode == 0, ended.stderr


def test_other_threads_find_the_scripts_names_while_a_worker_starts(monkeypatch):
    own = type("Own", (), {"__module__": "__main__"})
    monkeypatch.setattr(sys.modules["__main__"], "Own", own, raising=False)
    before = sys.modules["__main__"], multiprocessing.get_start_method(allow_none=True)
    with starting_children():
        assert pickle.loads(pickle.dumps(own)) is own
        assert sys.modules["__main__"].__file__ is None
    assert (sys.modules["__main__"], multiprocessing.get_start_method(allow_none=True)) == before


LATER_POOL = """
import multiprocessing, os, signal, sys
from concurrent.futures import ProcessPoolExecutor

def inherited():
    variables = {name: value for name, value in os.environ.items() if name.startswith("PYTHON")}
    return signal.pthread_sigmask(signal.SIG_BLOCK, []), variables, sys.flags.safe_path, "colorsys" in sys.modules

if __name__ == "__main__":
    from experiments.running.workers import Worker

    blocked, variables, safe_path, _ = inherited()
    multiprocessing.set_forkserver_preload(["colorsys"])
    for _ in range(2):  # before and after the user's own server has started
        worker = Worker("math:sqrt", 2**30)
        assert worker.receive(120, lambda: True) is None
        worker.end()
        with ProcessPoolExecutor(1, multiprocessing.get_context("forkserver")) as pool:
            assert pool.submit(inherited).result() == (blocked, variables, safe_path, True)
"""


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="forks")
def test_the_users_later_pool_inherits_nothing_from_our_workers(tmp_path, env):
    (tmp_path / "script.py").write_text(LATER_POOL, "utf-8")
    ended = finish([sys.executable, "script.py"], env, cwd=tmp_path)
    assert ended.returncode == 0, ended.stderr
