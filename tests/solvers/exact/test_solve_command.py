"""The files that ``ceasefire solve`` writes, its behaviour when interrupted, and its input checks."""

from __future__ import annotations

import json
from typing import Any

import pytest
from click.testing import Result

from agents.reasoning.policy import load
from ceasefire.solvers.exact import pipeline
from ceasefire.solvers.exact.result import COMPARISON
from environment.frameworks.framework import DATA
from experiments.storage.export_folder import ExportKind, export_to
from tests.support.command_line import ceasefire

SMALL = (
    "--set", "opportunities.value_points=1", "--set", "readiness.wear=0", "--set", "readiness.initial=1",
    "--set", "cohesion.fatigue_highest=0", "--runs", "0",
)  # fmt: skip


def invoke(*words: str) -> Result:
    return ceasefire("solve", *SMALL, *words)


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_solve_writes_the_policy_without_simulating(tmp_path):
    done = invoke("--framework", "snapback", "--game", "--out", str(tmp_path))
    assert done.exit_code == 0, done.output
    assert len(load(str(tmp_path / "snapback.npz")).values) == 2
    assert (tmp_path / "snapback-game.efg").read_text("utf-8").startswith("EFG 2 R ")


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_interrupted_solve_keeps_finished_frameworks(tmp_path, monkeypatch):
    real = pipeline.solve_framework

    def stopped(full: Any, *others: Any) -> Any:
        if full.framework.name == "snapback":
            raise KeyboardInterrupt
        return real(full, *others)

    monkeypatch.setattr(pipeline, "solve_framework", stopped)
    export_to(tmp_path, {"figures/exploitability.svg": "outdated"}, kind=COMPARISON)
    for name in ("observe-only", "ad-hoc"):
        files = dict.fromkeys([f"{name}.npz", f"{name}-game.efg"], "earlier")
        export_to(tmp_path, files, kind=ExportKind(f"solution of {name}"))
    done = invoke("--framework", "observe-only", "--framework", "snapback", "--out", str(tmp_path))
    assert done.exit_code == 130
    assert not (tmp_path / "figures/exploitability.svg").exists()
    assert not (tmp_path / "observe-only-game.efg").exists()
    assert (tmp_path / "ad-hoc.npz").exists()
    assert json.loads((tmp_path / "observe-only.json").read_text("utf-8"))["framework"] == "observe-only"
    assert (tmp_path / "observe-only.npz").exists() and (
        tmp_path / "figures/observe-only-policy.svg"
    ).exists()


@pytest.mark.slow
def test_solve_rejects_settings_in_which_no_violation_pays():
    done = invoke("--framework", "article-5", "--set", "opportunities.russia_per_day=0")
    assert done.exit_code == 2 and "--set" in done.output
    assert "none does, even under observe-only" in done.output


@pytest.mark.slow
def test_all_frameworks_are_validated_before_any_is_solved(tmp_path):
    text = (DATA / "frameworks" / "article-5.toml").read_text("utf-8").replace('"article-5"', '"mine"', 1)
    files = [tmp_path / "one.toml", tmp_path / "two.toml"]
    for file in files:
        file.write_text(text, encoding="utf-8")
    for second, said in ((str(files[1]), "each name once"), ("artcle-5", "did you mean 'article-5'")):
        done = invoke("--framework", str(files[0]), "--framework", second, "--out", str(tmp_path / "out"))
        assert done.exit_code == 2 and said in done.output and "utility" not in done.output
    assert not (tmp_path / "out").exists()
