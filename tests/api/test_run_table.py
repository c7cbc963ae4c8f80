"""Check runs.csv: its rows and names, that it gives the printed numbers, and that it replaces no file of a user."""

from __future__ import annotations

import shutil
import tarfile
from pathlib import Path

import pandas as pd
import pytest

import ceasefire
from analysis.results.exports import runs_file
from experiments.storage.checksums import ledger_text, scan_ledger
from experiments.storage.finishing import mark_finished
from tests.support.command_line import ROOT, printed
from tests.support.folder_checks import assert_has_runs_and_key
from tests.support.markdown import fences

pytestmark = pytest.mark.slow
SMALL = {"runs": 8, "days": 60, "workers": 1, "progress": False, "figures": False}
TWO = {"reliability": [0.2, 0.8]}
ARCHIVES = [*ROOT.glob("tests/released/results/*.tar.xz"), *ROOT.glob("tests/released/stored-*/*.tar.xz")]


@pytest.fixture(scope="module")
def swept(tmp_path_factory) -> Path:
    return ceasefire.sweep(TWO, out=tmp_path_factory.mktemp("swept"), **SMALL).folder


@pytest.fixture
def folder(swept, tmp_path) -> Path:
    return shutil.copytree(swept, tmp_path / "copy")


def stored_run_count(folder: Path) -> int:
    """Count the runs of a folder and of its what-if, from the files themselves."""
    patterns = [f"{stage}{part}/*.parquet" for stage in ("", "changed/") for part in ("runs", "baselines")]
    files = [path for pattern in patterns for path in folder.glob(pattern)]
    if not (folder / "baselines").is_dir():
        files += folder.glob("ukraine-acts.parquet")
    return sum(len(pd.read_parquet(path, columns=["replication"])) for path in files)


def test_the_guides_lines_give_the_printed_survival_and_rate(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (block,) = (each for each in fences("docs/how-to/results-folders.md") if "runs.csv" in each.body)
    names: dict = {}
    exec(block.body.replace("runs=200", "runs=24, workers=1, figures=False"), names)
    table, results = names["table"], ceasefire.load("results/mine")
    assert {*table.index} == {row[0].removesuffix(" (assumed)") for row in results.answer().rows}
    assert table["lasted_adjusted"].tolist() == pytest.approx(
        results.summary()["survival"].tolist(), abs=1e-5
    )
    rates = results.tidy("major_attacks")["estimate"].tolist()
    assert table["rate"].iloc[2:].tolist() == pytest.approx(rates, abs=1e-5)
    assert table["lasted"].iloc[2:].tolist() == pytest.approx(results.tidy("held")["estimate"].tolist())


def test_every_row_is_the_single_run_that_it_names(tmp_path):
    grid = {"reliability": [0.1, 0.9], "bad_faith": [0.0, 0.9]}
    results = ceasefire.sweep(grid, out=tmp_path, **SMALL | {"runs": 4, "days": 120})
    table = results.run_table()
    assert_has_runs_and_key(tmp_path, results)
    assert table.groupby("case").size().tolist() == [4] * 8
    assert {"lasted", "renunciation by Russia"} <= {*table["ending"]}
    for row in table.query("replication == 3").itertuples():
        baseline = {"monitoring only": "observe-only", "Ukraine alone": "ukraine-acts"}.get(
            row.case.split(",")[0]
        )
        settings = {"bad_faith": row.bad_faith} | ({} if baseline else {"reliability": row.reliability})
        run = ceasefire.run(baseline or "plan", settings=settings, days=120, replication=3)
        for name in ("lasted", "major_attacks", "lesser_violations"):
            assert getattr(row, name) == run.outcomes[name], row
        assert row.parameter_set == run.parameter_set


@pytest.mark.slow_cases(8)
@pytest.mark.parametrize(
    "archive", ARCHIVES, ids=lambda path: f"{path.parent.name}-{path.name.split('.')[0]}"
)
def test_results_of_earlier_releases_have_a_row_for_each_run(archive, tmp_path):
    with tarfile.open(archive) as packed:
        packed.extractall(tmp_path, filter="data")
    folder = min(tmp_path.rglob("ledger"), key=lambda path: len(path.parts)).parent
    results = ceasefire.load(folder)
    table = results.run_table()
    assert len(table) == stored_run_count(folder)
    outcomes = ["agreed"] if results.study.kind == "talks" else ["lasted", "days", "major_attacks"]
    assert table[["case", "ending", *outcomes]].notna().all(axis=None)
    assert results.study.sample or not table.duplicated(["case", "replication"]).any()


class Faulty(ceasefire.Russia):
    fails = False

    def at_opportunity(self, situation):
        if self.fails:
            raise ValueError("a mistake")
        return 0


def test_a_failed_run_is_marked_and_keeps_its_case(tmp_path):
    with pytest.raises(ceasefire.CeasefireError, match="runs failed"):
        ceasefire.sweep({"russia.fails": [False, True]}, russia=Faulty, out=tmp_path, **SMALL | {"runs": 2})
    table = pd.read_csv(tmp_path / "runs.csv")
    failed = table[table["ending"] == "simulation error"]
    assert len(table) == 12 and failed["case"].nunique() == 3
    assert failed.index.equals(table.index[table["russia.fails"]])
    assert failed.loc[:, "lasted":].drop(columns="ending").isna().all(axis=None)


def test_a_label_stays_text_and_takes_no_column_of_the_table(tmp_path):
    cases = {
        "=1+1": {"reliability": 0.2},
        "Ukraine alone": {"reliability": 0.8},
        "Київ,b": {"reliability": 1},
    }
    ceasefire.sweep({"named": {"case": cases}}, out=tmp_path, **SMALL)
    table = pd.read_csv(tmp_path / "runs.csv")
    assert table["case_value"].dropna().unique().tolist() == ["'=1+1", "Ukraine alone", "Київ,b"]
    assert table.groupby("case").size().tolist() == [8] * 5


@pytest.mark.usefixtures("unrendered")
def test_a_folder_without_the_file_verifies_and_the_users_own_is_kept(folder, swept, tmp_path):
    entries = scan_ledger(folder).entries
    del entries["runs.csv"]
    (folder / "ledger").write_bytes(ledger_text(entries.values()))
    mark_finished(folder)
    (tmp_path / "export").mkdir()
    for place in (folder, tmp_path / "export"):
        (place / "runs.csv").write_text("mine", "utf-8")
    printed("verify", str(folder))
    printed("effects", str(folder), "--out", str(tmp_path / "export"))
    ceasefire.sweep(TWO, out=folder, resume=True, **SMALL)
    for place in (folder, tmp_path / "export"):
        assert (place / "quarantine" / "runs.csv").read_text("utf-8") == "mine"
        assert (place / "runs.csv").read_bytes() == (swept / "runs.csv").read_bytes()


@pytest.mark.usefixtures("unrendered")
def test_a_table_that_excel_cannot_open_is_left_out_and_the_answer_says_how_to_get_it(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(runs_file, "MOST_RUNS", 24)
    options = {name: value for name, value in SMALL.items() if name != "figures"}
    fitting = ceasefire.compare(**options)
    assert len(pd.read_csv(fitting.source.folder / "runs.csv")) == 24
    what_if = ceasefire.compare(changes={"reliability": 0.9}, **options)
    assert not (what_if.folder / "runs.csv").exists()
    assert "run_table()" in (what_if.folder / "answer.md").read_text("utf-8")
    assert len(what_if.run_table()) == 48
    printed("verify", str(what_if.folder))
    assert "run_table()" in printed("effects", str(what_if.folder), "--out", "export")
    assert not Path("export/runs.csv").exists()


@pytest.mark.usefixtures("unrendered")
@pytest.mark.parametrize("name", ["power_outage_hours", "shelling"])
def test_the_table_has_the_rate_that_an_export_is_about(folder, tmp_path, name):
    printed("effects", str(folder), "--quantity", name, "--out", str(tmp_path / "export"))
    case = pd.read_csv(tmp_path / "export" / "runs.csv").query("reliability == 0.8")
    estimate = ceasefire.load(folder).estimate(name, 1).value
    assert 365 * case[name].sum() / case["days"].sum() == pytest.approx(estimate, rel=1e-3)


def test_a_what_if_stores_the_columns_of_its_own_quantity(tmp_path):
    changes = {"framework.tier_3": None}
    results = ceasefire.compare(
        changes=changes, quantity="tiers_on_time_share", out=tmp_path / "out", **SMALL
    )
    table = pd.read_csv(tmp_path / "out" / "runs.csv")
    assert table[["deadlines_met", "tiers_called"]].notna().all(axis=None)
    assert results.changes == [{"framework.tier_3": "none"}]
