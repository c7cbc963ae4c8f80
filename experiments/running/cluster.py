"""Simulate shards on the workers of a Dask cluster.

Dask sends each task to a worker, reassigns it if the worker dies, and returns the shard's bytes, so workers need no
access to the results folder. Each Dask worker delegates to the processes of `experiments.running.workers`. A run that
hangs or crashes therefore gives the same failed row as on a single machine.

Tasks are text, so the scheduler needs none of our code, and a worker of any version can report a mismatch.
"""

from __future__ import annotations

import asyncio
import importlib
import logging
import pickle
import re
import socket
import struct
import sys
import threading
import time
import warnings
from collections.abc import Iterator, Sequence
from concurrent.futures import CancelledError, ThreadPoolExecutor
from contextlib import contextmanager, suppress
from dataclasses import replace
from functools import lru_cache, partial
from typing import Any, Self
from uuid import uuid4

from tqdm import tqdm

from environment.engine.compiler.kernel import ROOT
from environment.errors import BadInput, CeasefireError, RunFailed
from environment.support.extras import how_to_install
from experiments.engines import ENGINES, RunResult
from experiments.running.runner import PoolFactory, ShardDeferred
from experiments.running.shards import Receipt, Task
from experiments.running.versions import (
    CODE,
    code_digest,
    difference,
    versions,
)
from experiments.running.warmup import warm
from experiments.running.workers import Show, Stopped, Worker, Workers

CONNECT_SECONDS = 10.0
CLOSE_SECONDS = 3.0
ANSWER_SECONDS = 20.0  # for the scheduler to list its workers
LATE_SECONDS = 5.0  # by which a timeout must be late to count as a pause of this process
POLL_SECONDS = 1.0  # seconds between polls of the scheduler, and between checks for cancellation
RETURN_SECONDS = 60.0  # time to wait for usable workers to return after all of them have left
QUEUED_PER_THREAD = 2  # shards queued per worker thread, so that workers are never idle
MOST_FAILED_WORKERS = 2  # workers that may fail on one shard before the sweep stops
MOST_DEATHS = 4  # workers that may die with one task before it is set aside, as by Dask's default
EXAMINED = 3  # attempts to isolate the runs of a shard that kill their workers
MOST_LISTED_WORKERS = 3  # rejected workers that an error message lists
ADDRESS = re.compile(r"(tcp|tls)://(\[[0-9a-fA-F:.]+\]|[^\s:/\[\]@]+):(\d{1,5})")
GREETING, LONGEST_GREETING = struct.Struct("<Q"), 2**20  # bytes
LOST = "the worker and all that watched over it were ended"
NO_SCHEDULER = "no Dask scheduler could be reached at {} ({}); check that `dask scheduler` is running there"
OTHER_DASK = (
    "the scheduler at {} answers, but cannot be used ({}). Its version of Dask is {}, and this machine's is {}: "
    "they must be the same"
)
INSTALL = f"--cluster needs Dask, which is not installed: {how_to_install('cluster')}"
NO_CERTIFICATE = (
    "--cluster tls://...: Dask has been given no certificates: set DASK_DISTRIBUTED__COMM__TLS__CA_FILE, "
    '..._TLS__CLIENT__CERT and ..._TLS__CLIENT__KEY (docs/how-to/cluster.md, "Security")'
)
STALE = f"its code, {ROOT}, has changed on disk since it started: restart it"

type Answer = tuple[str, Any]
"""A worker's reply: ``shard`` with the result of `run_shard`, or ``refused`` or ``fault`` with a reason."""


class _Fatal(Exception):
    """Raised for a task whose workers keep dying."""


@contextmanager
def connected(address: str) -> Iterator[PoolFactory]:
    """Connect to a Dask scheduler and yield a pool factory for `experiments.running.runner.run_rounds`.

    Parameters
    ----------
    address
        ``tcp://HOST:PORT`` or ``tls://HOST:PORT``.

    Raises
    ------
    BadInput
        If the address is malformed.
    CeasefireError
        If Dask is not installed, or the scheduler cannot be reached (`RunFailed`).
    """
    match = ADDRESS.fullmatch(address)
    if match is None or not 0 < int(match[3]) < 2**16:
        raise BadInput(
            "--cluster", address, "tcp://HOST:PORT or tls://HOST:PORT, as `dask scheduler` prints it"
        )
    distributed = _dask()
    if match[1] == "tcp":
        _greeted(address, match[2].strip("[]"), int(match[3]))
    client = _connect(distributed, address)
    try:
        yield partial(Cluster, client, address)
    finally:
        with suppress(Exception):  # closing the connection cancels outstanding tasks
            client.close(timeout=CLOSE_SECONDS)


def _greeted(address: str, host: str, port: int) -> None:
    """Check that the server at an address sends Dask's handshake, which starts with the message length.

    Dask's own client waits a long time for a silent server, and misreads other protocols as gigabyte-sized messages.
    """
    try:
        with socket.create_connection((host, port), CONNECT_SECONDS) as link:
            greeting = link.makefile("rb").read(GREETING.size)  # which may come in parts
    except OSError as error:
        raise RunFailed(NO_SCHEDULER.format(address, error.strerror or error)) from None
    if len(greeting) < GREETING.size or not 0 < GREETING.unpack(greeting)[0] < LONGEST_GREETING:
        raise RunFailed(NO_SCHEDULER.format(address, "another kind of server is listening on that port"))


def _dask() -> Any:
    try:
        return importlib.import_module("distributed")
    except ImportError:
        raise CeasefireError(INSTALL) from None


def _connect(distributed: Any, address: str) -> Any:
    logging.getLogger("distributed").setLevel(logging.CRITICAL)  # this module reports what matters
    warnings.filterwarnings("ignore", module="distributed")
    try:
        security = distributed.Security()
        if address.startswith("tls:") and security.get_connection_args("client")["ssl_context"] is None:
            raise CeasefireError(NO_CERTIFICATE)
        return distributed.Client(
            address, timeout=CONNECT_SECONDS, set_as_default=False, name="ceasefire", security=security
        )
    except (OSError, ValueError, TypeError, RuntimeError) as error:
        reason = str(error).splitlines()[0] if str(error) else type(error).__name__
        if not isinstance(error, OSError):
            _check_version(distributed, address, reason)
        raise RunFailed(NO_SCHEDULER.format(address, reason)) from None


def _check_version(distributed: Any, address: str, reason: str) -> None:
    """Raise `RunFailed` with both versions of Dask if a scheduler that a client cannot use states its own."""

    async def ask() -> Any:
        arguments = distributed.Security().get_connection_args("client")
        async with distributed.rpc(address, connection_args=arguments) as scheduler:
            return await asyncio.wait_for(scheduler.versions(), CONNECT_SECONDS)

    try:
        with ThreadPoolExecutor(1) as thread:  # a notebook's own thread already runs an event loop
            theirs = thread.submit(asyncio.run, ask()).result()["packages"]["distributed"]
    except Exception:  # noqa: BLE001 - whatever the server answers, the caller reports the first error
        return
    raise RunFailed(OTHER_DASK.format(address, reason, theirs, distributed.__version__))


class Cluster:
    """A worker pool that is backed by a Dask scheduler.

    An incompatible worker returns the reason instead of a result. It is reported and receives no further tasks.

    Parameters
    ----------
    client, address
        A connected Dask client and the scheduler's address.
    engine, run_timeout, memory
        As for `experiments.running.workers.Workers`.
    """

    def __init__(self, client: Any, address: str, engine: str, run_timeout: float, memory: int) -> None:
        self._client, self._address, self._executor = client, address, client.get_executor(pure=False)
        self._order = versions(engine), (engine, run_timeout, memory)
        self._threads: dict[str, int] = {}  # thread counts of the usable workers, by address
        self._refused: dict[str, str] = {}  # reasons for rejecting the other workers
        self._looked = self._worked = float("-inf")
        self._lock = threading.Lock()
        self._stopped, self._said = False, ""

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._stopped = True

    def room(self) -> int:
        """Return the number of shards that may be in progress at once. Without workers, wait briefly and return 0.

        Raises
        ------
        RunFailed
            If the connection is lost, or all workers are incompatible.
        """
        with self._lock:
            if time.monotonic() > self._looked + POLL_SECONDS:
                threads = self._ask_scheduler()
                if self._threads.keys() - threads.keys():  # a usable worker has left, and may be restarted
                    self._worked = time.monotonic()
                self._refused = {each: why for each, why in self._refused.items() if each in threads}
                self._threads = {each: size for each, size in threads.items() if each not in self._refused}
                self._looked = time.monotonic()
            if self._threads:
                return QUEUED_PER_THREAD * sum(self._threads.values())
            refused = [f"{each}{why}" for each, why in self._refused.items()]
            if refused and time.monotonic() > self._worked + RETURN_SECONDS:
                more = (
                    f"; and {len(refused) - MOST_LISTED_WORKERS} more"
                    if len(refused) > MOST_LISTED_WORKERS
                    else ""
                )
                raise RunFailed(
                    f"no worker at {self._address} can take part: {'; '.join(refused[:MOST_LISTED_WORKERS])}{more}"
                )
            if not refused:
                self._report(f"waiting for workers at {self._address} ...")
        time.sleep(POLL_SECONDS)
        return 0

    def simulated(self, task: Task, show: Show = lambda runs: None) -> tuple[Receipt, bytes]:
        """Simulate a shard on the cluster and return its receipt and bytes; defer it if it keeps killing workers."""
        try:
            return self._submit(task)
        except _Fatal:
            raise ShardDeferred(partial(self._isolate_fatal_runs, task)) from None

    def _submit(self, task: Task, known: Sequence[RunResult] = ()) -> tuple[Receipt, bytes]:
        """Submit a shard until a compatible worker completes it, and return its receipt and bytes."""
        work, faults, deaths = pickle.dumps((task, known)), 0, 0
        while True:
            kind, payload = self._call_worker(work)
            if kind == "shard":
                self._worked = time.monotonic()
                shard: tuple[Receipt, bytes] = payload
                return shard
            deaths += payload if kind == "nobody" else 0  # Dask counts anew whenever a task is submitted
            if deaths >= MOST_DEATHS:
                raise _Fatal
            faults += kind == "fault"
            if faults == MOST_FAILED_WORKERS:
                raise RunFailed(
                    f"{MOST_FAILED_WORKERS} workers failed on the same task; the last error was: {payload}"
                )

    def _call_worker(self, work: bytes) -> Answer:
        """Submit a task and return the worker's reply, or ``nobody`` and the number of eligible workers that left."""
        from distributed import KilledWorker

        while not self.room():
            if self._stopped:
                raise Stopped
        key = f"ceasefire-{uuid4().hex}"
        with self._lock:  # without a list Dask may take any worker
            where = list(self._threads) if self._refused else None
        room = {"program": PROGRAM, "room": {"message": pickle.dumps((key, self._order, work))}}
        answer = self._executor.submit(eval, CALL, room, key=key, workers=where)
        while True:
            try:
                address, name, kind, payload = answer.result(POLL_SECONDS)
                break
            except KilledWorker:
                raise _Fatal from None
            except (TimeoutError, CancelledError):
                if self._stopped:
                    raise Stopped from None
                self.room()  # raises if the scheduler has gone
                if answer.cancelled() or (where and not self._threads.keys() & where):
                    answer.cancel()
                    return "nobody", len(set(where or ()) - self._refused.keys() - self._threads.keys())
        if kind != "shard":
            self._refuse(address, "" if name == address else f" ({name})", payload)
        return kind, payload

    def _refuse(self, address: str, name: str, why: str) -> None:
        """Give a worker no more work, and report it."""
        with self._lock:
            self._threads.pop(address, None)
            if address not in self._refused:
                self._refused[address] = f"{name}: {why}"
                self._report(f"worker {address}{name} gets no work: {why}")

    def _isolate_fatal_runs(self, task: Task) -> tuple[Receipt, bytes]:
        """Retry a shard that repeatedly killed workers, isolating the responsible runs and marking them as failed."""

        def kills_workers(run: int) -> bool:
            try:
                self._submit(replace(task, first=run, count=1))
            except _Fatal:
                return True
            return False

        def without(runs: Sequence[int]) -> tuple[Receipt, bytes]:
            return self._submit(task, [RunResult(run, None, LOST, LOST) for run in runs])

        suspects: list[int] = []
        for _ in range(EXAMINED):
            with suppress(_Fatal):
                shard = without(suspects)
                # Workers may have died for another reason. Now that they survive, each suspect gets a second try.
                fatal = [*filter(kills_workers, suspects)]
                return shard if fatal == suspects else without(fatal)
            suspects = [*filter(kills_workers, range(task.first, task.first + task.count))]
        raise RunFailed(f"workers keep dying on shard {task.name}, and no single run is the cause")

    def _ask_scheduler(self) -> dict[str, int]:
        """Return the threads of all workers, by address; ask again if this process was suspended meanwhile."""
        asked = time.monotonic()
        try:
            if self._client.status == "running":
                threads = self._client.sync(self._client.scheduler.ncores, callback_timeout=ANSWER_SECONDS)
                return dict(threads)
        except Exception as error:  # any error of a dead connection
            if isinstance(error, TimeoutError) and time.monotonic() > asked + ANSWER_SECONDS + LATE_SECONDS:
                return self._ask_scheduler()
            raise RunFailed(f"the connection to the scheduler at {self._address} is lost") from error
        raise RunFailed(f"the connection to the scheduler at {self._address} is lost")

    def _report(self, message: str) -> None:
        if message != self._said:
            tqdm.write(f"ceasefire: {message}", file=sys.stderr)
        self._said = message


CALL = "exec(program, room) or room['answer']"
PROGRAM = """
from importlib import import_module
from distributed import get_worker
try:
    said = import_module("ceasefire.experiments.running.cluster").answer(message)
except Exception as error:
    said = "refused", f"this version of Ceasefire is not installed on it ({type(error).__name__}: {error})"
answer = get_worker().address, str(get_worker().name), *said
"""
"""Sent as source text, so that the scheduler needs no Ceasefire and a worker with another version can reply."""


def answer(message: bytes) -> Answer:
    """Simulate a shard on this Dask worker.

    Parameters
    ----------
    message
        A pickle of the Dask key, the coordinator's versions, the engine and its limits, and the task with any known
        results. The task is pickled separately, so that a worker of any version can read the rest.

    Returns
    -------
    tuple
        ``shard`` and the result of `run_shard`; or ``refused`` or ``fault`` and the reason.
    """
    from distributed import get_worker

    key, (expected, settings), work = pickle.loads(message)
    problem = _obstacle(tuple(expected.items()), settings[0])
    if problem:
        return "refused", problem
    state = get_worker().state

    def is_needed() -> bool:
        return key in state.tasks and state.tasks[key].state != "cancelled"

    task, known = pickle.loads(work)
    try:
        return "shard", _workers(*settings, state.nthreads).simulated(task, known=known, is_needed=is_needed)
    except CeasefireError as error:
        return "fault", f"it could not complete its task: {error}"


@lru_cache(maxsize=8)
def _obstacle(expected: tuple[tuple[str, str], ...], engine: str) -> str | None:
    """Return why this worker is incompatible with the sweep. If it is compatible, compile and return None."""
    if code_digest() != CODE:
        return STALE
    differs = difference(dict(expected), versions(engine))
    if differs:
        return f"{differs} (its code: {ROOT})"
    if engine in ENGINES.values():
        warm(quiet=True)
    return None


class _Workers(Workers):
    """A process pool that refuses to start processes once the code on disk differs from the verified version."""

    def _start_worker(self) -> Worker:
        if code_digest() != CODE:
            raise CeasefireError(STALE)
        return super()._start_worker()


@lru_cache(maxsize=8)
def _workers(engine: str, run_timeout: float, memory: int, size: int) -> Workers:
    """Return this Dask worker's process pool, which has one process per thread."""
    return _Workers(engine, run_timeout, memory, size)
