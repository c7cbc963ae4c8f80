"""Measure the processor time and memory of a command, including workers that outlive it. Needs Linux.

Run as a script, this module is the parent that adopts and awaits those workers.
"""

from __future__ import annotations

import ctypes
import json
import os
import subprocess
import sys
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from platformdirs import user_cache_dir

ROOT = Path(__file__).resolve().parents[1]
SET_CHILD_SUBREAPER = 36


class Used(NamedTuple):
    """The processor seconds of all processes, and the peak memory of the largest in MB."""

    seconds: float
    megabytes: float


def _with_compiled_code(cache: Path) -> Path:
    """Return a cache folder that shares the usual compiled code, but no package values."""
    usual = Path(os.environ.get("CEASEFIRE_CACHE") or user_cache_dir("ceasefire"))
    cache.mkdir(parents=True, exist_ok=True)
    for kind in ("rules", "loop"):
        if not (cache / kind).exists():
            (usual / kind).mkdir(parents=True, exist_ok=True)
            (cache / kind).symlink_to(usual / kind)
    return cache


def measured(arguments: Sequence[str], folder: Path, checkout: Path = ROOT, typed: str = "") -> Used:
    """Run Python in a folder, on the code of a checkout and with `typed` as its input, and return what it used.

    Compiled code and fonts are cached as usual, but results are cached in the folder, so that none is known already.
    """
    paths = [str(checkout), str(folder), *filter(None, [os.environ.get("PYTHONPATH")])]
    variables = {"PYTHONPATH": os.pathsep.join(paths), "PYTHONDONTWRITEBYTECODE": "", "CEASEFIRE_PLAIN": "0"}
    variables["XDG_CACHE_HOME"] = str(folder / "cache")
    variables["CEASEFIRE_CACHE"] = str(_with_compiled_code(folder / "cache" / "ceasefire"))
    caches = {"MPLCONFIGDIR": user_cache_dir("matplotlib")}
    done = subprocess.run(
        [sys.executable, "-I", __file__, sys.executable, *arguments],
        cwd=folder,
        env=caches | dict(os.environ) | variables,
        input=typed,
        capture_output=True,
        encoding="utf-8",
        check=False,
    )
    if done.returncode:
        raise SystemExit(f"python {' '.join(arguments)[:300]} failed:\n{done.stderr[-2000:]}")
    return Used(*json.loads(done.stdout))


def _watch(command: Sequence[str]) -> int:
    import resource  # Windows lacks it

    ctypes.CDLL(None).prctl(SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    exit_code = subprocess.call(command, stdout=subprocess.DEVNULL)
    with suppress(ChildProcessError):
        while True:
            os.wait()
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    print(json.dumps([usage.ru_utime + usage.ru_stime, usage.ru_maxrss * 1024 / 1e6]))
    return exit_code


if __name__ == "__main__":
    sys.exit(_watch(sys.argv[1:]))
