"""Test sweeps on a local Dask cluster: identical results, killed processes and incompatible workers."""

from __future__ import annotations

import os
import random
import shutil
import signal
import socket
import subprocess
import sys
import threading
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest

from environment.errors import BadInput, CeasefireError, RunFailed
from experiments.designs.study import Study, override
from experiments.engines import ENGINES
from experiments.running.cluster import Cluster as ClusterPool
from experiments.running.cluster import _Fatal, connected
from experiments.running.runner import ShardDeferred
from experiments.storage.integrity import inspect_folder
from packaging_support.names import OUTER, PACKAGE
from tests.support.command_line import printed
from tests.support.dask_processes import Cluster, cluster, kill
from tests.support.processes import PATIENCE, ROOT, await_that, start
from tests.support.small_sweep import STUDY, sweep
from tests.support.stored_sweeps import (
    CALIBRATED_STUDY,
    COMMAND_STUDY,
    assert_same_calibrated_results,
    count_shards,
    shards_in,
    stored,
)
from tests.support.toy_engines import BAD, poison, poison_for_all, simulate_at_once

pytestmark = pytest.mark.skipif(os.name != "posix", reason="signals to a process group")


@pytest.fixture(scope="module")
def two(tmp_path_factory, env):
    """A scheduler with two workers that no test harms."""
    with cluster(tmp_path_factory.mktemp("cluster"), env, workers=2) as found:
        yield found


@pytest.fixture(scope="module")
def whole(tmp_path_factory):
    """The small sweep on processes of this machine."""
    return stored(sweep(tmp_path_factory.mktemp("whole") / "out"))


@pytest.fixture
def nobody():
    """Host and port at which nobody listens, held for the test."""
    with socket.socket() as held:
        held.bind(("127.0.0.1", 0))
        yield f"127.0.0.1:{held.getsockname()[1]}"


def command(*words: str) -> list[str]:
    return [sys.executable, "-m", "ceasefire", *words]


def nothing_left(folder: Path) -> bool:
    return list((folder / ".tmp").iterdir()) == [] and not (folder / "lease").exists()


@pytest.mark.slow_cases(1)
@pytest.mark.parametrize(
    "engine", ["tests.support.toy_engines:simulate", "tests.support.toy_engines:simulate_many"]
)
def test_a_cluster_writes_the_same_bytes_as_local_workers(tmp_path, two, whole, engine):
    folder = sweep(tmp_path / "out", cluster=two.address, workers=None, simulate=engine)
    assert stored(folder) == whole
    assert inspect_folder(folder).complete and nothing_left(folder)


@pytest.mark.long
@pytest.mark.parametrize("engine", ["compiled", pytest.param("mesa", marks=pytest.mark.long)])
@pytest.mark.usefixtures("unrendered")
def test_the_command_gives_the_same_results_locally_and_under_a_dask_nanny(tmp_path, env, engine):
    (tmp_path / "study.toml").write_text(CALIBRATED_STUDY, "utf-8")
    words = ("sweep", str(tmp_path / "study.toml"), "--engine", engine, "--out")
    with cluster(tmp_path, env) as one:
        one.hire(nanny=True)
        far = printed(*words, str(tmp_path / "far"), "--cluster", one.address)
    assert far.replace("far", "here") == printed(*words, str(tmp_path / "here"), "--workers", "2")
    assert_same_calibrated_results(tmp_path / "far", tmp_path / "here")


@pytest.mark.long
@pytest.mark.usefixtures("unrendered")
def test_a_cluster_runs_a_class_whose_file_it_lacks(tmp_path, two):
    from tests.support.own_theory import sweep_example

    far = sweep_example(tmp_path / "far", cluster=two.address)
    assert stored(far) == stored(sweep_example(tmp_path / "here", workers=2))


@pytest.mark.long
@pytest.mark.usefixtures("unrendered")
def test_a_cluster_makes_the_same_choice(tmp_path, two):
    question = ("--vary", "troops=22500,60000", "--limit", "war_risk=50%")
    words = ("design", *question, "--runs", "40", "--days", "60", "--draws", "0", "--out")
    printed(*words, str(tmp_path / "far"), "--cluster", two.address)
    printed(*words, str(tmp_path / "here"), "--workers", "1")
    for name in ("answer.csv", "choice.toml"):
        assert (tmp_path / "far" / name).read_bytes() == (tmp_path / "here" / name).read_bytes()


@pytest.mark.long
def test_the_habits_of_users_agents_give_the_same_outcomes_on_a_cluster(tmp_path, two):
    from tests.support.habits import SAMPLE, as_files, as_objects, assert_sweep_agrees

    for form in (as_objects, as_files):
        assert_sweep_agrees(tmp_path / form.__name__, form, SAMPLE, cluster=two.address)


@pytest.mark.long
@pytest.mark.usefixtures("unrendered")
def test_a_cluster_draws_the_same_values_of_a_range(tmp_path, two):
    words = (
        "compare",
        "plan",
        "--set",
        "verification.delay_hours=6..48",
        "--runs",
        "12",
        "--days",
        "20",
        "--out",
    )
    printed(*words, str(tmp_path / "far"), "--cluster", two.address)
    printed(*words, str(tmp_path / "here"), "--workers", "1")
    assert stored(tmp_path / "far") == stored(tmp_path / "here")


@pytest.mark.long
def test_a_cluster_resumes_after_an_edit_that_changes_no_run(tmp_path, two, monkeypatch):
    def under(rules: str, **choices: Any) -> Path:
        monkeypatch.setattr("experiments.sweep.engine_rules_digest", lambda engine: rules)
        return sweep(tmp_path / "out", cluster=two.address, workers=None, **choices)

    before = stored(folder := under("first"))
    max(folder.glob("runs/*")).unlink()
    assert stored(under("second", resume=True)) == before
    with pytest.raises(BadInput, match=r"rules.*third"):
        under("third", resume=True, simulate="tests.experiments.running.test_cluster:other_runs")


def other_runs(scenario: Any, seed: int, replication: int) -> dict[str, Any]:
    return simulate_at_once(scenario, seed, replication) | {"violence": 99.0}


def under_fire(
    room: Path, env: dict[str, str], study: Study, seed: int, mean: float, most: int
) -> tuple[dict[str, str], int]:
    """Run a sweep while killing and restarting workers at random; return its file digests and the kill count."""
    draw, over, kills = random.Random(seed), threading.Event(), 0

    with cluster(room, env, workers=2) as target:

        def fire() -> None:
            nonlocal kills
            await_that(lambda: list(room.glob("out/runs/*")), "nothing was stored")
            wait = 0.0  # the first falls into the work, whatever the machine; the others come as they come
            while kills < most and not over.wait(
                wait
            ):  # a slow machine needs longer to start a worker than it has
                wait = draw.expovariate(1 / mean)
                victim = target.workers.pop(draw.randrange(2))
                kill(victim)
                kills += 1
                target.hire()

        gunner = threading.Thread(target=fire)
        gunner.start()
        try:
            folder = sweep(room / "out", study=study, cluster=target.address, workers=None)
        finally:
            over.set()
            gunner.join()
    assert nothing_left(folder)
    return stored(folder), kills


@pytest.mark.long
@pytest.mark.parametrize(
    ("runs", "mean", "least", "most"),
    [(200, 3.0, 1, 6), (4000, 4.0, 6, 60)],
)
def test_workers_killed_as_a_poisson_process_change_no_byte(tmp_path, env, runs, mean, least, most):
    study = override(STUDY, "test", runs=runs)
    here = stored(sweep(tmp_path / "here", study=study))
    found, kills = under_fire(tmp_path, env, study, 1, mean, most)
    assert found == here
    assert kills >= least, "too few kills to say anything"


def test_a_sweep_resumes_locally_after_its_scheduler_is_killed(tmp_path, env, whole):
    folder = tmp_path / "out"
    with cluster(tmp_path, env, workers=1) as doomed:
        killer = threading.Thread(
            target=lambda: (await_that(lambda: shards_in(folder), "no shard"), kill(doomed.scheduler))
        )
        killer.start()
        with pytest.raises(RunFailed, match=f"the connection to the scheduler at {doomed.address} is lost"):
            sweep(folder, cluster=doomed.address, workers=None)
        killer.join()
    assert nothing_left(folder) and 0 < len(shards_in(folder)) < count_shards(whole)
    assert stored(sweep(folder, resume=True)) == whole


@pytest.mark.long
def test_an_interrupt_exits_with_130_and_prints_how_to_resume(tmp_path, env, two):
    (tmp_path / "study.toml").write_text(
        COMMAND_STUDY.replace("days = 2", "days = 365").replace("= 12", "= 50000"), "utf-8"
    )
    folder = tmp_path / "out"
    words = command("sweep", str(tmp_path / "study.toml"), "--out", str(folder))
    process = start([*words, "--cluster", two.address], env)
    await_that(lambda: list(folder.glob("runs/*.parquet")) or process.poll(), "nothing began")
    process.send_signal(signal.SIGINT)
    _, errors = process.communicate(timeout=PATIENCE)
    assert process.returncode == 130, errors
    assert f"resume with: ceasefire sweep {tmp_path}/study.toml" in errors and "--resume" in errors
    assert "Traceback" not in errors
    assert nothing_left(folder)


def other_version(room: Path) -> Path:
    """Copy the repository and modify one rule file."""
    copy = room / "copy"
    for name in (*OUTER, PACKAGE):
        shutil.copytree(ROOT / name, copy / name, ignore=shutil.ignore_patterns("__pycache__"))
    shutil.copytree(ROOT / "tests", copy / "tests", ignore=shutil.ignore_patterns("__pycache__"))
    with (copy / "environment" / "rules" / "monitoring.py").open("a", encoding="utf-8") as file:
        file.write("\n# another rule\n")
    return copy


@pytest.mark.long
def test_an_incompatible_worker_is_named_and_a_compatible_one_does_the_work(tmp_path, env, whole, capsys):
    copy = other_version(tmp_path)
    path = os.pathsep.join([str(copy), str(copy / "tests")])
    with cluster(tmp_path, env) as mixed:
        mixed.hire("--name", "stranger", path=path)
        with pytest.raises(RunFailed) as caught:
            sweep(tmp_path / "none", cluster=mixed.address, workers=None)
        said = str(caught.value)
        assert said.startswith(f"no worker at {mixed.address} can take part: tcp://127.0.0.1:")
        assert "(stranger): code digest " in said and str(copy) in said
        mixed.hire("--name", "friend")
        await_that(lambda: "friend" in names(mixed), "the worker did not join")
        capsys.readouterr()
        folder = sweep(tmp_path / "out", cluster=mixed.address, workers=None)
        assert "(stranger) gets no work: code digest" in capsys.readouterr().err
        assert stored(folder) == whole
        assert stored(sweep(tmp_path / "none", resume=True)) == whole


def names(target: Cluster) -> set[str]:
    """Names of the workers that a scheduler knows."""
    import distributed

    with distributed.Client(target.address, set_as_default=False) as client:
        return {str(info["name"]) for info in client.scheduler_info(n_workers=-1)["workers"].values()}


def may_unshare() -> bool:
    words = ["unshare", "-m", "true"]
    try:
        return subprocess.run(words, capture_output=True, check=False).returncode == 0
    except OSError:
        return False


@pytest.mark.long
@pytest.mark.skipif(not may_unshare(), reason="needs a mount namespace of its own")
def test_a_worker_needs_no_file_of_the_sweep(tmp_path, env, whole):
    hidden = tmp_path / "hidden"
    hidden.mkdir()
    script = f'mount -t tmpfs -o ro tmpfs {hidden} && exec "$@"'
    with cluster(tmp_path, env) as apart:
        apart.hire(before=["unshare", "-m", "sh", "-c", script, "sh"])
        assert stored(sweep(hidden / "out", cluster=apart.address, workers=None)) == whole


FEW = STUDY.model_copy(update={"runs": 20, "parameters": {"reliability": (0.5,)}})


def rows_of(folder: Path) -> Any:
    from experiments.storage.store import load

    return load(folder, ("status", "error", "replication", "arm", "violence"))


@pytest.mark.long
def test_a_crashing_run_gives_the_same_row_locally_and_on_a_cluster(tmp_path, two):
    far = sweep(tmp_path / "far", study=FEW, simulate=poison, cluster=two.address, workers=None, bare=True)
    here = sweep(tmp_path / "here", study=FEW, simulate=poison, bare=True)
    rows = rows_of(far)
    bad = rows[rows["status"] == "failed"]
    assert set(bad["replication"]) == {BAD} and set(bad["arm"]) == {"reviews"} and len(bad) > 0
    assert set(bad["error"]) == {"the worker process was ended by SIGKILL"}
    for path in sorted((here / "runs").iterdir()):
        assert path.read_bytes() == (far / "runs" / path.name).read_bytes()


@pytest.mark.long
def test_a_run_is_not_blamed_for_workers_that_die_for_another_reason(tmp_path, two, monkeypatch):
    """Random kills seldom fall in this order: on a shard, on its second attempt, and on its first run alone."""
    submit, deaths = ClusterPool._submit, []

    def unlucky(self, task, known=()):
        with self._lock:
            if len(deaths) < 3 and (not deaths or task.name == deaths[0].name):
                deaths.append(task)
                raise _Fatal
        return submit(self, task, known)

    monkeypatch.setattr(ClusterPool, "_submit", unlucky)
    folder = sweep(tmp_path / "out", study=FEW, cluster=two.address, workers=None)
    assert [task.count for task in deaths] == [FEW.runs, FEW.runs, 1]
    assert {*rows_of(folder)["status"]} == {"done"}


@pytest.mark.long
@pytest.mark.skipif(sys.platform != "linux", reason="looks at who watches")
def test_a_run_that_kills_its_dask_worker_fails_alone(tmp_path, env):
    """Dask gives up at the first death, since each further one costs the start of a worker."""
    over = threading.Event()
    with cluster(tmp_path, env | {"DASK_DISTRIBUTED__SCHEDULER__ALLOWED_FAILURES": "0"}, 1) as target:

        def supervise() -> None:
            while not over.wait(0.2):
                if target.workers[-1].poll() is not None:
                    target.hire()

        keeper = threading.Thread(target=supervise)
        keeper.start()
        try:
            far = {"cluster": target.address, "workers": None}
            folder = sweep(tmp_path / "out", study=FEW, simulate=poison_for_all, bare=True, **far)
        finally:
            over.set()
            keeper.join()
    rows = rows_of(folder)
    bad = rows[rows["status"] == "failed"]
    assert list(bad["replication"]) == [BAD] and list(bad["arm"]) == ["reviews"]
    assert list(bad["error"]) == ["the worker and all that watched over it were ended"]
    assert nothing_left(folder)


REFUSES_OR_DIES = """
import os
from distributed import get_worker
worker = get_worker()
if worker.name != "stranger":
    os._exit(1)
answer = worker.address, worker.name, "refused", "another version"
"""


@pytest.mark.long
def test_a_fatal_shard_is_set_aside_although_a_worker_was_refused(tmp_path, env, monkeypatch):
    """Tasks then name their workers, so Dask cannot count the deaths. No shard has succeeded before the first."""
    monkeypatch.setattr("experiments.running.cluster.PROGRAM", REFUSES_OR_DIES)
    monkeypatch.setattr("experiments.running.cluster.MOST_DEATHS", 2)
    with cluster(tmp_path, env) as mixed, connected(mixed.address) as pool_of:
        mixed.hire("--name", "stranger")
        with pool_of(ENGINES["compiled"], 60.0, 2**32) as pool:
            with pytest.raises(RunFailed, match="another version"):
                pool.simulated(None)
            mixed.hire("--name", "friend", nanny=True)
            await_that(lambda: "friend" in names(mixed), "the worker did not join")
            with pytest.raises(ShardDeferred):
                pool.simulated(None)


def test_a_scheduler_that_the_client_cannot_use_is_named_with_its_version():
    """Before 2025, a scheduler's ``identity`` took no arguments."""
    import distributed

    with distributed.LocalCluster(
        n_workers=0, host="127.0.0.1", protocol="tcp://", dashboard_address="127.0.0.1:0"
    ) as old:
        old.scheduler.handlers["identity"] = lambda: old.scheduler.identity()
        old.scheduler.handlers["versions"] = lambda: {"packages": {"distributed": "2024.8.0"}}
        said = f"version of Dask is 2024.8.0, and this machine's is {distributed.__version__}"
        with pytest.raises(RunFailed, match=said), connected(old.scheduler_address):
            pass


@pytest.mark.parametrize(
    "address", ["here", "http://here:1", "tcp://here", "tcp://:8786", "tcp://here:0", "tcp://here:70000", ""]
)
def test_a_malformed_address_is_rejected(tmp_path, address):
    with pytest.raises(BadInput, match=r"--cluster: got .*; allowed: tcp://HOST:PORT or tls://HOST:PORT"):
        sweep(tmp_path / "out", cluster=address, workers=None)
    assert not (tmp_path / "out").exists()


def test_workers_and_cluster_are_mutually_exclusive(tmp_path, nobody):
    with pytest.raises(BadInput, match="--workers: got 3"):
        sweep(tmp_path / "out", cluster=f"tcp://{nobody}", workers=3)


def test_an_unreachable_scheduler_fails_before_anything_is_written(tmp_path, nobody, monkeypatch):
    monkeypatch.setattr("experiments.running.cluster.CONNECT_SECONDS", 1.0)
    with pytest.raises(RunFailed, match=rf"no Dask scheduler could be reached at tcp://{nobody} \("):
        sweep(tmp_path / "out", cluster=f"tcp://{nobody}", workers=None)
    assert not (tmp_path / "out").exists()


def test_without_dask_the_message_says_how_to_install_it(tmp_path, nobody, monkeypatch):
    monkeypatch.setitem(sys.modules, "distributed", None)
    with pytest.raises(CeasefireError, match="--extra cluster"), connected(f"tcp://{nobody}"):
        pass


def test_tls_without_certificates_says_what_to_set(tmp_path, nobody):
    with pytest.raises(CeasefireError, match="TLS__CA_FILE"):
        sweep(tmp_path / "out", cluster=f"tls://{nobody}", workers=None)
    assert not (tmp_path / "out").exists()


@pytest.mark.parametrize("said", [b"", b"SSH-2.0-OpenSSH_9.6\r\n", b"HTTP/1.1 400 Bad Request\r\n\r\n"])
def test_another_kind_of_server_is_not_mistaken_for_a_scheduler(said, monkeypatch):
    monkeypatch.setattr("experiments.running.cluster.CONNECT_SECONDS", 1.0)
    with socket.create_server(("127.0.0.1", 0)) as server:

        def answer() -> None:
            link, _ = server.accept()
            with link, suppress(OSError):  # who asked may be gone
                link.sendall(said)
                link.recv(1)

        threading.Thread(target=answer, daemon=True).start()
        address = f"tcp://127.0.0.1:{server.getsockname()[1]}"
        why = "another kind of server is listening" if said else "timed out"
        with pytest.raises(RunFailed, match=f"no Dask scheduler could be reached.*{why}"), connected(address):
            pass
