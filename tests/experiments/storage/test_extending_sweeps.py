"""A stored sweep that is given more runs or points: only what is missing is simulated."""

from __future__ import annotations

import random
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from environment.errors import BadInput
from experiments import sweep
from experiments.designs import design
from experiments.designs.study import NESTED, Study, parse_study
from experiments.storage.integrity import inspect_folder
from tests.support.small_sweep import run_here
from tests.support.toy_engines import resolve

simulated: list[tuple[Any, int]] = []


class Killed(Exception):
    """Simulates a kill between two shards."""


def simulate(scenario: Any, seed: int, replication: int) -> dict[str, Any]:
    simulated.append((scenario.digest(), replication))
    draw = random.Random(f"{seed}/{replication}")
    if draw.random() < 0.15:
        raise ArithmeticError("bad luck")
    odd = {"odd": 0.1 * replication} if replication % 3 else {}
    return {"violence": draw.random(), "days_survived": 365.0, "ending": "survived", **odd}


def study(runs: int, levels: tuple[Any, ...] = (0.2, 0.8), **more: Any) -> Study:
    return parse_study(
        {"name": "s", "runs": runs, "arms": NESTED, "parameters": {"reliability": levels}, **more}, "test"
    )


@pytest.fixture(autouse=True)
def in_this_process(monkeypatch):
    """Shards are simulated one after the other here, so that runs can be counted; `stop(n)` kills after n shards."""
    left = [10**9]

    def counted(tasks: Any) -> Iterator[Any]:
        for task in tasks:
            if left[0] == 0:
                raise Killed
            left[0] -= 1
            yield task

    def run_rounds(engine: str, rounds: Any, deliver: Any, **_: Any) -> int:
        return run_here(engine, map(counted, rounds), deliver)

    monkeypatch.setattr(sweep, "run_rounds", run_rounds)
    monkeypatch.setattr(design, "SHARD_RUNS", 8)
    simulated.clear()
    yield lambda shards: left.__setitem__(0, shards)


def run(folder: Path, given: Study, **options: Any) -> Path:
    return sweep.run_sweep(
        given, folder, seed=9, simulate=simulate, resolve=resolve, progress=False, **options
    )


def bytes_of(folder: Path) -> dict[str, bytes]:
    return {
        file.name: file.read_bytes() for room in ("runs", "failures") for file in (folder / room).glob("*")
    }


POINTS = [{"reliability": 0.2, "stance": "firm"}, {"reliability": 0.8, "stance": "firm"}]
GRID = {"reliability": [0.2, 0.5, 0.8], "stance": ["loose", "firm"]}
GROWN = {
    **{
        f"{few} to {many} runs": (study(few), study(many))
        for few, many in ((5, 11), (8, 9), (16, 24), (3, 8))
    },
    "nested arms": (study(10, arms=["full"]), study(10)),
    "runs in place of a precision": (study(10, precision=0.5), study(14)),
    "a point between": (study(10), study(10, (0.2, 0.5, 0.8))),
    "points around": (study(10, (0.5,)), study(10, (0.2, 0.5, 0.8))),
    "another order": (study(10), study(10, (0.8, 0.2, 0.5))),
    "a point beyond": (study(10), study(10, (0.2, 0.8, 1))),
    "runs, points and a parameter": (study(5, parameters={}, points=POINTS), study(12, parameters=GRID)),
}


@pytest.mark.slow_cases(6)
@pytest.mark.slow
@pytest.mark.parametrize(("small", "large"), GROWN.values(), ids=GROWN)
def test_an_extended_sweep_equals_one_that_was_run_at_once(small, large, tmp_path):
    whole = run(tmp_path / "whole", large)
    needed = set(simulated)
    simulated.clear()
    folder = run(tmp_path / "grown", small)
    first = set(simulated)
    simulated.clear()
    assert bytes_of(run(folder, large, resume=True)) == bytes_of(whole)
    assert not (folder / "earlier").exists() and inspect_folder(folder).faults == []
    assert first | set(simulated) == needed
    assert all(random.Random(f"9/{k}").random() < 0.15 for _, k in first & set(simulated)), "only failed runs"


@pytest.mark.slow
def test_growing_can_be_killed_after_any_shard(tmp_path, in_this_process):
    large = study(20, (0.2, 0.5, 0.8))
    whole = bytes_of(run(tmp_path / "whole", large))
    for shards in range(0, 12, 3):
        folder = run(tmp_path / str(shards), study(11))
        in_this_process(shards)
        with pytest.raises(Killed):
            run(folder, large, resume=True)
        in_this_process(10**9)
        assert inspect_folder(folder).complete is False
        run(folder, large, resume=True)
        assert bytes_of(folder) == whole


@pytest.mark.slow
def test_growing_can_be_killed_between_any_two_changes_of_the_folder(tmp_path, monkeypatch):
    large = study(12, (0.2, 0.5, 0.8))
    whole = bytes_of(run(tmp_path / "whole", large))
    replace, unlink = Path.replace, Path.unlink
    for last in (0, 1, 3, 6, 9, 12, 15):
        folder, left = run(tmp_path / str(last), study(10)), [last]

        def counted(change: Any, left: list[int] = left) -> Any:
            def changed(*words: Any, **more: Any) -> Any:
                if left[0] == 0:
                    raise Killed
                left[0] -= 1
                return change(*words, **more)

            return changed

        with monkeypatch.context() as patch, pytest.raises(Killed):
            patch.setattr(Path, "replace", counted(replace))
            patch.setattr(Path, "unlink", counted(unlink))
            patch.setattr("experiments.storage.folder.os.replace", counted(replace))
            run(folder, large, resume=True)
        run(folder, large, resume=True)
        assert bytes_of(folder) == whole, last


@pytest.mark.slow
def test_a_damaged_run_that_was_set_aside_is_simulated_again(tmp_path, in_this_process):
    whole = bytes_of(run(tmp_path / "whole", study(12)))
    folder = run(tmp_path / "grown", study(10))
    in_this_process(0)
    with pytest.raises(Killed):
        run(folder, study(12), resume=True)
    for file in (folder / "earlier").rglob("*"):
        if file.is_file():
            file.write_bytes(file.read_bytes()[:-1] + b"?")
    in_this_process(10**9)
    run(folder, study(12), resume=True)
    assert bytes_of(folder) == whole


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("asked", "field"),
    [
        (study(9), "runs"),
        (study(10, (0.2, 0.5)), "parameters.reliability"),
        (study(12, settings={"stance": "firm"}), "settings.stance"),
        (study(12, arms=["full"]), "arms"),
    ],
    ids=["fewer runs", "another point", "other settings", "other arms"],
)
def test_another_sweep_is_still_refused_and_nothing_is_changed(asked, field, tmp_path):
    folder = run(tmp_path / "there", study(10))
    before = bytes_of(folder)
    with pytest.raises(BadInput) as caught:
        run(folder, asked, resume=True)
    assert caught.value.field == field and caught.value.where == "--resume"
    assert bytes_of(folder) == before and inspect_folder(folder).faults == []
