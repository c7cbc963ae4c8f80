"""Saved talks and exercises survive the next model version, which is imitated in a copy of the source."""

from __future__ import annotations

import re
import shutil
from pathlib import Path

import pytest

from ceasefire import TalksGame
from ceasefire.game import records
from environment.parameters import DATA
from experiments.uncertainty.parameter_sets import ordered_draws, set_index
from experiments.uncertainty.posterior import POSTERIOR, draws
from experiments.versioning import earlier_versions, identity
from packaging_support.names import OUTER, PACKAGE
from tests.support.command_line import ROOT, python

NOW, NEXT = identity.SEMANTICS, identity.SEMANTICS + 1
NEW_DEFAULTS = {
    "parameters.toml": {"reliability.coalition": 0.7, "doctrine.credibility": 0.4},
    "talks.toml": {"worth.runs": 8, "forecast.donetsk_km2": 5000.0},
}
DRAFT = ("zone", "rear", "uncapped", "phased")
COMPARE = """
import ceasefire
from ceasefire.game.treaties import package_values
old, new = ceasefire.TalksGame.load("talks.json"), ceasefire.TalksGame(26)
then, now = old.model_version, new.model_version
print(then, now, (package_values(then) == package_values(now)).all())
"""


def make_next_release(into: Path) -> None:
    """Copy the source, keep the current model as an earlier version, and change the defaults and the posterior."""

    def copy_of(path: str | Path) -> Path:
        return into / Path(path).relative_to(ROOT)

    def substitute(path: str | Path, pattern: str, new: str) -> None:
        text, count = re.subn(pattern, new, copy_of(path).read_text("utf-8"), flags=re.MULTILINE)
        assert count == 1, pattern
        copy_of(path).write_text(text, "utf-8")

    for name in (*OUTER, PACKAGE, "tests"):
        shutil.copytree(ROOT / name, into / name, ignore=shutil.ignore_patterns("__pycache__"))
    shutil.copy(ROOT / "pyproject.toml", into)

    versions, posterior = copy_of(earlier_versions.FOLDER), draws()
    shutil.copy(POSTERIOR, versions / f"{NOW}.csv")
    order = [posterior.index(draw) for draw in ordered_draws()]
    later = "".join(f'"{key}" = {value!r}\n' for key, value in earlier_versions.later_parameters(NOW).items())
    tables = f"[later]\n{later}[violators]\n[calibrated]\n[ranges]\n[scenarios]\n"
    (versions / f"{NOW}.toml").write_text(
        f"first_set = {set_index(1, 0)}\norder = {order}\n{tables}", "utf-8"
    )

    substitute(identity.__file__, r"^SEMANTICS = .*", f"SEMANTICS = {NEXT}")
    substitute(identity.__file__, r"^SELECTABLE = .*", f"SELECTABLE = {(*identity.SELECTABLE, NOW)}")
    substitute(records.__file__, r"^MODELS = .*", f"MODELS = {records.MODELS | {records.VERSION + 1: NEXT}}")
    for name, defaults in NEW_DEFAULTS.items():
        for key, value in defaults.items():
            substitute(DATA / name, rf"^\[{key}\]\nvalue = .*", f"[{key}]\nvalue = {value}")
    copy_of(POSTERIOR).write_text("\n".join(POSTERIOR.read_text("utf-8").splitlines()[:200]), "utf-8")


@pytest.mark.long
def test_saved_talks_and_exercises_keep_their_numbers_under_the_next_model(tmp_path):
    make_next_release(tmp_path)
    talks = TalksGame(26)
    talks.propose(*DRAFT)
    talks.save(tmp_path / "talks.json")
    assert python("-c", COMPARE, cwd=tmp_path).stdout.split() == [str(NOW), str(NEXT), "False"]
    files = [f"tests/released/{name}.py" for name in ("test_saved_games", "test_stored_by_0_5_0")]
    python("-m", "pytest", "-n", "0", "-m", "", "-k", "talks or exercise", *files, cwd=tmp_path)
