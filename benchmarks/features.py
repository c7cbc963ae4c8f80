"""Time every feature as users call it, through the command line or Python, on a small and a large input.

    python -m benchmarks.features [NAME ...] [--size small|large] [--rounds N] [--against CHECKOUT]

A name may be a pattern, such as ``"py-*"``. Each trial is a new process in a new folder, with one worker and a compiled
model, and includes its imports and files. With another checkout, the two take turns, and the ratio is the median over
the rounds of this checkout's time divided by the other's.
"""

from __future__ import annotations

import argparse
import fnmatch
import shutil
import statistics
import tempfile
from collections.abc import Sequence
from pathlib import Path

from benchmarks.common import Figures, finish, say_machine
from benchmarks.feature_cases import COMMANDS, FILES, PROGRAMS
from benchmarks.processes import ROOT, Used, measured

FEATURES = COMMANDS | PROGRAMS
SIZES = ("small", "large")
WITH_VERSION = ("run", "sweep", "compare", "design", "outlook", "talks")
"""The commands that can simulate an earlier model version."""


def arguments_of(name: str, size: str, model_version: int | None = None) -> list[str]:
    """Return the arguments of Python for a feature at a size."""
    feature = FEATURES[name]
    text = feature.text.replace("SIZE", str(getattr(feature, size)))
    if name in PROGRAMS:
        return ["-c", f"import ceasefire\n{text}"]
    words = text.split()
    if model_version and words[0] in WITH_VERSION:
        words += ["--set", f"model_version={model_version}"]
    return ["-m", "ceasefire", *words]


class Checkout:
    """Runs the features of one checkout in a scratch folder, and keeps their files for the features that read them."""

    def __init__(self, source: Path, scratch: Path, model_version: int | None) -> None:
        self._source, self._scratch, self._model_version = source.resolve(), scratch, model_version
        self._folders: dict[tuple[str, str], Path] = {}
        measured(["-m", "ceasefire", "compile"], scratch, self._source)

    def trial(self, name: str, size: str) -> Used:
        """Run a feature once, and return what it used."""
        feature = FEATURES[name]
        folder = Path(tempfile.mkdtemp(dir=self._scratch))
        if feature.needs:
            if (feature.needs, size) not in self._folders:
                self.trial(feature.needs, size)
            shutil.copytree(self._folders[feature.needs, size], folder, dirs_exist_ok=True)
        for file, text in FILES.items():
            (folder / file).write_text(text, "utf-8")
        self._folders[name, size] = folder
        return measured(arguments_of(name, size, self._model_version), folder, self._source, feature.typed)


def in_turn(checkouts: Sequence[Checkout], name: str, size: str, rounds: int) -> Figures:
    """Return the medians of a feature in the first checkout and, given a second, the ratio with its range."""
    trials: dict[Checkout, list[Used]] = {checkout: [] for checkout in checkouts}
    for number in range(rounds):
        for checkout in reversed(checkouts) if number % 2 else checkouts:
            trials[checkout].append(checkout.trial(name, size))
    ours, *others = trials.values()
    figures = {
        "seconds_cpu": statistics.median(used.seconds for used in ours),
        "mb": statistics.median(used.megabytes for used in ours),
    }
    for theirs in others:
        ratios = [one.seconds / other.seconds for one, other in zip(ours, theirs, strict=True)]
        figures |= {"ratio": statistics.median(ratios), "least": min(ratios), "most": max(ratios)}
    return figures


def benchmark(
    names: Sequence[str] = tuple(FEATURES),
    sizes: Sequence[str] = SIZES,
    rounds: int = 1,
    against: Path | None = None,
    model_version: int | None = None,
) -> Figures:
    """Print and return the figures of some features."""
    say_machine()
    found = {}
    with tempfile.TemporaryDirectory() as scratch:
        checkouts = [
            Checkout(source, Path(scratch), model_version) for source in filter(None, (ROOT, against))
        ]
        for size in sizes:
            for name in names:
                if getattr(FEATURES[name], size) is not None:
                    figures = found[f"{name}_{size}"] = in_turn(checkouts, name, size, rounds)
                    numbers = ", ".join(f"{key} {value:.3g}" for key, value in figures.items())
                    print(f"{name:16} {size:6} {numbers}", flush=True)
    return finish(found)


def main(arguments: Sequence[str] | None = None) -> None:
    """Run the benchmark with the arguments of its command line."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", default=["*"], help=", ".join(FEATURES))
    parser.add_argument("--size", choices=SIZES)
    parser.add_argument("--rounds", type=int, default=1)
    parser.add_argument("--against", type=Path, help="the folder of another checkout")
    parser.add_argument("--model-version", type=int, help=f"for the commands {', '.join(WITH_VERSION)}")
    given = parser.parse_args(arguments)
    matches = {pattern: fnmatch.filter(FEATURES, pattern) for pattern in given.names}
    if unknown := [pattern for pattern, names in matches.items() if not names]:
        parser.error(f"no feature is called {unknown[0]}; choose from {', '.join(FEATURES)}")
    if given.rounds < 1:
        parser.error("--rounds must be 1 or more")
    if given.against and not (given.against / "ceasefire" / "__main__.py").is_file():
        parser.error(f"{given.against} is not a checkout")
    names = list(dict.fromkeys(name for names in matches.values() for name in names))
    benchmark(names, [given.size] if given.size else SIZES, given.rounds, given.against, given.model_version)


if __name__ == "__main__":
    main()
