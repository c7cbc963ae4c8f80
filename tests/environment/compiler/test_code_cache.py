"""Test the cache of compiled code: its location, its invalidation, and compilation on first use."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

import ceasefire
from environment.engine.compiler.code_cache import VARIABLE, CodeStore
from environment.engine.sources import ROOT
from experiments import compiled
from experiments.compose import compose
from experiments.running import warmup
from experiments.settings.scenario import resolve
from tests.support.command_line import python


@pytest.mark.slow
def test_the_cache_folder_survives_a_reload_of_numba_settings():
    """Numba reloads its configuration when a variable changes, which discards settings made in code."""
    python(
        "-c",
        "import os\n"
        "from environment.rules.draws import exponential\n"
        "os.environ['NUMBA_NUM_THREADS'] = '1'\n"
        "from numba.core.config import reload_config\n"
        "reload_config()\n"
        "from agents.reasoning.choice import subjective\n"
        "from environment.engine.compiler.kernel import rules_store\n"
        "for rule in (exponential, subjective):\n"
        "    assert rule.stats.cache_path.startswith(str(rules_store().folder)), rule.stats.cache_path\n",
    )


CALLED = """
from environment.engine.compiler.kernel import rules_store
from environment.rules.draws import exponential
exponential(0.5)
print(sum(exponential.stats.cache_hits.values()), exponential.stats.cache_path, rules_store().folder)
"""


@pytest.mark.slow
def test_another_checkout_of_the_same_sources_uses_what_was_compiled(tmp_path):
    kept = {VARIABLE: str(tmp_path / "kept"), "PYTHONPATH": ""}
    hits, before, _ = python("-c", CALLED, **kept).stdout.split()
    assert hits == "0"
    other = tmp_path / "other"
    for name in ("packaging_support", "environment", "agents"):
        shutil.copytree(
            ROOT / name, other / name, copy_function=shutil.copyfile,  # with times of its own
            ignore=shutil.ignore_patterns("__pycache__"),
        )  # fmt: skip
    hits, after, _ = python("-c", CALLED, cwd=other, **kept).stdout.split()
    assert (hits, after) == ("1", before)


@pytest.mark.slow
def test_numbas_own_settings_do_not_move_compiled_code():
    done = python("-c", CALLED, NUMBA_CACHE_LOCATOR_CLASSES="InTreeCacheLocator", NUMBA_CACHE_DIR="elsewhere")
    _, used, folder = done.stdout.split()
    assert used.startswith(folder), done.stderr


@pytest.mark.slow
def test_a_folder_that_cannot_be_written_gives_a_notice_and_a_temporary_one(tmp_path):
    blocked = tmp_path / "a file"
    blocked.touch()
    done = python(
        "-c",
        "import subprocess, sys\n"
        "from environment.engine.compiler.code_cache import CodeStore\n"
        "from environment.engine.sources import loop_sources, rule_sources\n"
        "rules, loop = CodeStore('rules', rule_sources()), CodeStore('loop', loop_sources())\n"
        "assert rules.folder.parents[1] == loop.folder.parents[1]\n"
        "print(rules.folder, flush=True)\n"
        "again = 'from environment.engine.compiler.kernel import rules_store; print(rules_store().folder)'\n"
        "subprocess.run([sys.executable, '-c', again], check=True)\n"
        "from environment.engine.compiler.code_cache import read_only_root\n"
        "assert read_only_root().name == 'a file'\n",
        **{VARIABLE: str(blocked)},
    )
    assert done.returncode == 0, done.stderr
    first, second = done.stdout.split()
    assert first == second, "processes started by a command use its folder"
    assert not Path(first).exists(), "it is removed when the command ends"
    assert done.stderr.count("cannot write compiled code") == 1 and VARIABLE in done.stderr


def test_a_change_of_any_source_gives_another_folder(tmp_path, monkeypatch):
    monkeypatch.setenv(VARIABLE, str(tmp_path))
    monkeypatch.setattr("environment.engine.sources.ROOT", tmp_path)
    one, other = tmp_path / "one.py", tmp_path / "other.py"
    one.write_text("a = 1\n", encoding="utf-8")
    other.write_text("b = 1\n", encoding="utf-8")
    before = CodeStore("rules", [one, other])
    assert before.changed() is None
    other.write_text("b = 22\n", encoding="utf-8")
    assert before.changed() == other
    assert CodeStore("rules", [one, other]).folder != before.folder


FIRST_RUN = """
import os
from experiments.running import warmup
warmup.compile_in_background = lambda: print("compiles")
warmup.plain_until_compiled()
from environment.engine.compiler.kernel import PLAIN
print(PLAIN, "CEASEFIRE_PLAIN" in os.environ)
"""


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    "begin",
    [
        ceasefire.CeasefireModel,
        ceasefire.build,
        lambda: compose(resolve(days=2)),
        lambda: compiled.simulate_many(resolve(days=2), 1, range(1)),
    ],
    ids=["model", "build", "compose", "many"],
)
def test_the_first_use_as_a_library_compiles_with_progress(begin, monkeypatch):
    called = []
    monkeypatch.setattr(warmup, "_begun", [])
    monkeypatch.setattr(warmup, "warm", lambda: called.append("with progress"))
    begin()
    assert called


@pytest.mark.slow
def test_numba_switched_off_for_everything_runs_the_model_as_ordinary_python():
    code = f"import os; os.environ.pop('CEASEFIRE_PLAIN', None); {FIRST_RUN.strip().replace(chr(10), '; ')}"
    done = python("-c", code, NUMBA_DISABLE_JIT="1")
    assert (done.stdout.split(), done.stderr) == (["True", "False"], "")


@pytest.mark.slow
def test_the_first_run_uses_plain_python_while_the_model_compiles(tmp_path):
    before = {"CEASEFIRE_PLAIN": "0", VARIABLE: str(tmp_path)}
    assert python("-c", FIRST_RUN, **before).stdout.split() == ["False", "True"], "the user has decided"
    code = f"import os; del os.environ['CEASEFIRE_PLAIN']; {FIRST_RUN.strip().replace(chr(10), '; ')}"
    done = python("-c", code, **before)
    assert done.stdout.split() == ["compiles", "True", "False"], done.stderr
    assert "compiling the model" in done.stderr
    (mark,) = (folder / "warm" for folder in (tmp_path / "loop").iterdir())
    mark.touch()
    assert python("-c", code, **before).stdout.split() == ["False", "False"]


COMPILES = """
from experiments.running import warmup
loop, started = warmup._run_the_loop, []
warmup._run_the_loop = lambda: started.append("compiled")
for _ in range(2):
    warmup.warm(quiet=True, meanwhile=lambda: started.append("meanwhile"))
print(*started)
"""


def test_the_meanwhile_callback_runs_only_if_compilation_is_needed(tmp_path):
    assert python("-c", COMPILES, **{VARIABLE: str(tmp_path)}).stdout.split() == ["meanwhile", "compiled"]


WAITS = """
import threading
from environment.engine.compiler.kernel import loop_store
from experiments.running import warmup
store, seen = loop_store(), []
def compile():
    threading.Timer(0.5, seen.append, ["compiled"]).start()
    threading.Event().wait(0.6)
def wait():
    other = threading.Thread(target=lambda: (warmup.wait_until_compiled(), seen.append("ready")))
    other.start()
    waiting.append(other)
waiting = []
warmup._run_the_loop = compile
warmup.warm(quiet=True, meanwhile=wait)
waiting[0].join()
(store.folder / warmup.MARK).unlink()
try:
    warmup.wait_until_compiled()
except Exception as error:
    seen.append(type(error).__name__)
print(*seen)
"""


@pytest.mark.slow
def test_workers_wait_for_the_process_that_compiles(tmp_path):
    done = python("-c", WAITS, **{VARIABLE: str(tmp_path)})
    assert done.stdout.split() == ["compiled", "ready", "CeasefireError"], done.stderr


@pytest.mark.slow
def test_precompiled_decisions_need_no_compilation_when_called_from_python():
    python(
        "-c",
        "from experiments.running import warmup\n"
        "warmup.compile_decisions()\n"
        "from numba.core import event\n"
        "from ceasefire import CeasefireModel\n"
        "from environment.parties import Situation\n"
        "seen = Situation(0.0, 3, 0, 1.0, 0.0, 0.0, False, (0, 0, 0, 0), 1.0, True, 1.0, 1.0, 0.5)\n"
        "model = CeasefireModel(days=30)\n"
        "with event.install_recorder('numba:compile') as compiled:\n"
        "    for leader in model.parties.leaderships:\n"
        "        assert len(leader.prospects(seen)) == 6\n"
        "        leader.at_review(seen)\n"
        "    model.parties.responders[0].fatigue_at(1.0)\n"
        "assert not compiled.buffer, compiled.buffer\n",
    )


READ_ONLY = """
import os, pathlib, stat, sys
from environment.engine import sources
from environment.engine.compiler import code_cache
shared, check = pathlib.Path(os.environ[code_cache.VARIABLE]), code_cache.check_writable
def check_even_for_root(folder):
    if not folder.stat().st_mode & stat.S_IWUSR:
        raise PermissionError(13, "Permission denied")
    check(folder)
code_cache.check_writable = check_even_for_root
rules = code_cache.CodeStore("rules", sources.rule_sources())
loop = code_cache.CodeStore("loop", sources.loop_sources())
for path in (rules.place / "agents" / "code", loop.place / sys.argv[1]):
    path.parent.mkdir(parents=True)
    path.touch()
for path in shared.rglob("*"):
    path.chmod(0o555)
copies = rules.folder.parents[1]
assert all(path.stat().st_mode & stat.S_IWUSR for path in copies.rglob("*"))
for path in shared.rglob("*"):
    path.chmod(0o755)
print(*sorted(path.name for path in copies.rglob("*") if path.is_file()))
"""


@pytest.mark.slow
@pytest.mark.parametrize(("file", "is_silent"), [("warm", True), ("half", False)])
def test_a_read_only_cache_is_used_and_mentioned_only_if_incomplete(file, is_silent, tmp_path):
    done = python("-c", READ_ONLY, file, **{VARIABLE: str(tmp_path)})
    assert done.stdout.split() == ["code", file]
    assert (done.stderr == "") is is_silent
