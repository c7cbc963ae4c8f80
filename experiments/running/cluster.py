"""Shards simulated by the workers of a Dask scheduler; `experiments.running.runner` stores them, as it does those made here.

Dask brings each shard to a worker, gives it to another where one dies, and brings the bytes back: a worker sees no
file of the sweep. A Dask worker simulates nothing itself. It has the processes of `experiments.running.workers`, so that a run
that hangs or kills its process is the same row as on one machine.
"""

from __future__ import annotations

import importlib
import logging
import multiprocessing
import pickle
import re
import socket
import struct
import sys
import threading
import time
import warnings
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import CancelledError
from contextlib import contextmanager, suppress
from dataclasses import replace
from functools import lru_cache, partial
from importlib import metadata
from typing import Any, Self
from uuid import uuid4

from tqdm import tqdm

from environment.compiler.kernel import ROOT, files_digest
from environment.errors import BadInput, CeasefireError, RunFailed, how_to_install
from experiments.engines import ENGINES, RunResult, engine_rules_digest
from experiments.identity import LIBRARIES, SEMANTICS, SHORT
from experiments.running.runner import Hire, Later
from experiments.running.shards import Receipt, Task
from experiments.running.warmup import warm
from experiments.running.workers import Show, Stopped, Worker, Workers

# -- What must be the same on every machine that takes part in one sweep, and the words where it is not.
#
# Bytes follow from the model, from what stores its outcomes, and from the libraries below both.

FOLDERS = ("packaging_support", "environment", "agents", "experiments")
KINDS = (".py", ".toml", ".csv")

type Versions = dict[str, str]
"""A word or digest by what it is of."""


def code_digest() -> str:
    """SHA-256 over all code and data that runs are made of, as they are on disk now."""
    paths = (path for folder in FOLDERS for path in sorted((ROOT / folder).rglob("*")))
    return files_digest(path for path in paths if path.suffix in KINDS)


CODE = code_digest()
"""Of the code as it was when this process began: what is in memory does not follow the disk."""


def versions(engine: str) -> Versions:
    """What decides the bytes of a sweep in this process.

    Parameters
    ----------
    engine
        ``module:function``.
    """
    entries = {"semantics version": str(SEMANTICS), "rules digest": str(engine_rules_digest(engine))}
    if engine == ENGINES["compiled"]:
        from environment.compiler.kernel import loop_digest

        entries["loop digest"] = loop_digest()
    entries["code digest"] = CODE
    entries["Python"] = f"{sys.version_info.major}.{sys.version_info.minor}"
    return entries | {name: metadata.version(name) for name in LIBRARIES}


def difference(ours: Mapping[str, str], theirs: Mapping[str, str]) -> str:
    """In words, what differs: the value there and the value here; empty if nothing does."""
    return ", ".join(
        f"{name} {_short(theirs.get(name, 'unknown'))} there and {_short(value)} here"
        for name, value in ours.items()
        if theirs.get(name) != value
    )


def _short(value: str) -> str:
    return value[:SHORT]


# -- Shards simulated by the workers of a Dask scheduler; `experiments.running.runner` stores them, as it does those made
# here.

CONNECT_SECONDS = 10.0
CLOSE_SECONDS = 3.0
ANSWER_SECONDS = 20.0  # for the scheduler to list its workers
LATE_SECONDS = 5.0  # by which a timeout must be late to count as a pause of this process
LOOK = 1.0  # seconds between two such questions, and between checks whether the work is still needed
RETURN_SECONDS = 60.0  # for workers to come back when all that have done something are gone
AHEAD = 2  # shards for each thread of a worker, so that it never waits for us
FAULTS = 2  # workers that cannot do a shard
EXAMINED = 3  # times that a shard is done by itself, and then run by run to find those that end their workers
SAID = 3  # refused workers that an error names
ADDRESS = re.compile(r"(tcp|tls)://(\[[0-9a-fA-F:.]+\]|[^\s:/\[\]@]+):(\d{1,5})")
GREETING, LONGEST_GREETING = struct.Struct("<Q"), 2**20  # bytes
LOST = "the worker and all that watched over it were ended"
NOBODY = "no Dask scheduler could be reached at {} ({}); see that `dask scheduler` runs there"
INSTALL = f"--cluster needs Dask, which is not installed: {how_to_install('cluster')}"
NO_CERTIFICATE = (
    "--cluster tls://...: Dask has been given no certificates: set DASK_DISTRIBUTED__COMM__TLS__CA_FILE, "
    '..._TLS__CLIENT__CERT and ..._TLS__CLIENT__KEY (docs/cluster.md, "Security")'
)
STALE = f"its code, {ROOT}, has changed on disk since it started: restart it"

type Answer = tuple[str, Any]
"""``shard`` and what `run_shard` gives; ``refused`` or ``fault`` with its reason."""


@contextmanager
def connected(address: str) -> Iterator[Hire]:
    """A connection to a scheduler: gives what `experiments.running.runner.run_rounds` takes as `hire`.

    Parameters
    ----------
    address
        ``tcp://HOST:PORT`` or ``tls://HOST:PORT``.

    Raises
    ------
    BadInput
        For an address that is none.
    CeasefireError
        Where Dask is not installed, and (RunFailed) where nobody answers.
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
        with suppress(Exception):  # what is outstanding is forgotten with the connection
            client.close(timeout=CLOSE_SECONDS)


def _greeted(address: str, host: str, port: int) -> None:
    """Check that a Dask scheduler listens: it sends first, beginning with the length of its message.

    Dask's own client waits long for one that is silent, and takes other words for the length of gigabytes.
    """
    try:
        with socket.create_connection((host, port), CONNECT_SECONDS) as link:
            greeting = link.makefile("rb").read(GREETING.size)  # which may come in parts
    except OSError as error:
        raise RunFailed(NOBODY.format(address, error.strerror or error)) from None
    if len(greeting) < GREETING.size or not 0 < GREETING.unpack(greeting)[0] < LONGEST_GREETING:
        raise RunFailed(NOBODY.format(address, "what listens there is something else"))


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
        raise RunFailed(NOBODY.format(address, reason)) from None


class Cluster:
    """The workers of a scheduler as a crew of `experiments.running.runner`.

    Every worker gets work. One that cannot take part returns the reason, is reported, and gets no more.

    Parameters
    ----------
    client, address
        A connected Dask client, and where.
    engine, run_timeout, memory
        As for `experiments.running.workers.Workers`.
    """

    def __init__(self, client: Any, address: str, engine: str, run_timeout: float, memory: int) -> None:
        self._client, self._address, self._executor = client, address, client.get_executor(pure=False)
        self._order = versions(engine), (engine, run_timeout, memory)
        self._threads: dict[str, int] = {}  # of the workers that may take part, by address
        self._refused: dict[str, str] = {}  # why others may not
        self._looked = self._worked = float("-inf")
        self._lock = threading.Lock()
        self._stopped, self._said = False, ""

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._stopped = True

    def room(self) -> int:
        """Number of shards that may be given at once; where nobody is there, waits a moment.

        Raises
        ------
        RunFailed
            If the scheduler is lost, or no worker may take part.
        """
        with self._lock:
            if time.monotonic() > self._looked + LOOK:
                threads = self._ask_scheduler()
                self._refused = {each: why for each, why in self._refused.items() if each in threads}
                self._threads = {each: size for each, size in threads.items() if each not in self._refused}
                self._looked = time.monotonic()
            if self._threads:
                return AHEAD * sum(self._threads.values())
            refused = [f"{each}{why}" for each, why in self._refused.items()]
            if refused and time.monotonic() > self._worked + RETURN_SECONDS:
                more = f"; and {len(refused) - SAID} more" if len(refused) > SAID else ""
                raise RunFailed(
                    f"no worker at {self._address} can take part: {'; '.join(refused[:SAID])}{more}"
                )
            if not refused:
                self._report(f"waiting for workers at {self._address} ...")
        time.sleep(LOOK)
        return 0

    def simulated(self, task: Task, show: Show = lambda runs: None) -> tuple[Receipt, bytes]:
        """A shard as `run_shard` gives it; errors as for `room`."""
        from distributed import KilledWorker

        try:
            return self._done(task)
        except KilledWorker:
            raise Later(partial(self._examined, task)) from None

    def _done(self, task: Task, known: Sequence[RunResult] = ()) -> tuple[Receipt, bytes]:
        """A shard from the first worker that may do it; Dask gives it to another where one dies."""
        work, faults = pickle.dumps((task, known)), 0
        while True:
            kind, payload = self._call_worker(work)
            if kind == "shard":
                self._worked = time.monotonic()
                shard: tuple[Receipt, bytes] = payload
                return shard
            faults += kind == "fault"
            if faults == FAULTS:
                raise RunFailed(f"{FAULTS} workers could not do the same work; the last said: {payload}")

    def _call_worker(self, work: bytes) -> Answer:
        """The answer of a worker to a task; ``nobody`` if no eligible worker is left."""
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
                address, name, kind, payload = answer.result(LOOK)
                break
            except (TimeoutError, CancelledError):
                if self._stopped:
                    raise Stopped from None
                self.room()  # raises if the scheduler has gone
                if answer.cancelled() or (where and not self._threads.keys() & where):
                    answer.cancel()
                    return "nobody", None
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

    def _examined(self, task: Task) -> tuple[Receipt, bytes]:
        """A shard that ended its workers time and again, now that nothing else is being done."""
        from distributed import KilledWorker

        deadly: list[RunResult] = []
        for _ in range(EXAMINED):
            with suppress(KilledWorker):
                return self._done(task, deadly)
            deadly = []
            for run in range(task.first, task.first + task.count):
                try:
                    self._done(replace(task, first=run, count=1))
                except KilledWorker:
                    deadly.append(RunResult(run, None, LOST, LOST))
        raise RunFailed(f"workers keep dying on shard {task.name}, with no run to blame")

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


# -- what a worker does ------------------------------------------------------------------------------

CALL = "exec(program, room) or room['answer']"
PROGRAM = """
from importlib import import_module
from distributed import get_worker
try:
    said = import_module("ceasefire.experiments.running.cluster").answer(message)
except Exception as error:
    said = "refused", f"it has no Ceasefire of this version ({type(error).__name__}: {error})"
answer = get_worker().address, str(get_worker().name), *said
"""
"""Travels as text, so that a scheduler needs no code of ours and a worker of another version can answer."""


def answer(message: bytes) -> Answer:
    """Simulate a shard on this Dask worker.

    Parameters
    ----------
    message
        Pickled: Dask's name for the task; versions of the coordinator; engine, seconds and bytes for a run; and the
        task with what is known of some of its runs, pickled once more so that any version can read the rest.

    Returns
    -------
    tuple
        ``shard`` and what `run_shard` gives; ``refused`` or ``fault``, and the reason.
    """
    from distributed import get_worker

    key, (expected, settings), work = pickle.loads(message)
    problem = _obstacle(tuple(expected.items()), settings[0])
    if problem:
        return "refused", problem
    # Nannies start workers as daemons, which multiprocessing lets have no children; ours end with us.
    vars(multiprocessing.current_process())["_config"]["daemon"] = False
    state = get_worker().state

    def is_needed() -> bool:
        return key in state.tasks and state.tasks[key].state != "cancelled"

    task, known = pickle.loads(work)
    try:
        return "shard", _workers(*settings, state.nthreads).simulated(task, known=known, is_needed=is_needed)
    except CeasefireError as error:
        return "fault", f"it could not do its work: {error}"


@lru_cache(maxsize=8)
def _obstacle(expected: tuple[tuple[str, str], ...], engine: str) -> str | None:
    """Why this worker may not take part; None, with the engine compiled, if it may."""
    if code_digest() != CODE:
        return STALE
    differs = difference(dict(expected), versions(engine))
    if differs:
        return f"{differs} (its code: {ROOT})"
    if engine in ENGINES.values():
        warm(quiet=True)
    return None


class _Workers(Workers):
    """Processes that load the code as it is now, which must be the code that was compared."""

    def _hired(self) -> Worker:
        if code_digest() != CODE:
            raise CeasefireError(STALE)
        return super()._hired()


@lru_cache(maxsize=8)
def _workers(engine: str, run_timeout: float, memory: int, size: int) -> Workers:
    """The processes of this Dask worker, one for each of its threads."""
    return _Workers(engine, run_timeout, memory, size)
