"""The tables and figures of `Results`, and the command `ceasefire effects` that prints them."""

from __future__ import annotations

import json
import math
import re
import shutil
import zipfile
from typing import Any

import numpy as np
import pandas as pd
import pytest
from click.testing import Result

from analysis.estimation.paired_runs import relative_fall
from analysis.estimation.point_columns import with_parameters
from analysis.formats.table_files import csv_text
from analysis.results.study_figures import FIGURES
from analysis.results.study_results import Results
from environment.errors import BadInput, CeasefireError
from experiments.compiled import simulate_many
from experiments.designs.study import parse_study
from experiments.settings.scenario import resolve, without_response
from experiments.storage.finishing import mark_finished
from experiments.storage.store import OpenedFiles
from experiments.sweep import run_sweep
from tests.support.command_line import ceasefire
from tests.support.effect_tables import estimate_effects
from tests.support.stored_sweeps import GRID, digests

TABLES = (".csv", ".xlsx", ".dta")


@pytest.fixture(scope="module")
def folder(stored_grid):
    """A small sweep over two parameters by the compiled engine."""
    return stored_grid


@pytest.fixture(scope="module")
def results(folder):
    return Results(folder)


def invoke(*words: str) -> Result:
    return ceasefire("effects", *words)


@pytest.fixture(scope="module")
def pictures(results):
    """Every figure, drawn once."""
    return {name: results.figure(name) for name in FIGURES}


@pytest.fixture(scope="module")
def exported(folder, tmp_path_factory):
    """Return the output of `ceasefire effects --out` and the folder with its tables and figures."""
    out = tmp_path_factory.mktemp("exported") / "a"
    done = invoke(str(folder), "--out", str(out))
    assert done.exit_code == 0, done.output
    return done.output, out


def test_frames_are_tidy_and_agree_with_the_runs(results):
    assert not results.runs.duplicated(["arm", "point", "baseline", "replication"]).any()
    again = estimate_effects(results.runs, results.parameters, results.outcomes)
    assert results.effects()["effect"].to_numpy() == pytest.approx(again["effect"].to_numpy(), nan_ok=True)
    assert len(results.contrasts()) == 4 and len(results.contrasts("pairs")) == 6
    assert len(results.precision(0.1)) == len(results.front()) == 4 and len(results.interactions()) == 1
    assert set(results.slopes()["parameter"]) == {"reliability", "verification.delay_hours"}
    endings = ["collapse", "abrogation", "direct_war"]
    total = results.survival()[["alive", *endings]].sum(axis=1)
    # Verification delay makes two comparison arms. Direct war is a sum of risks, so one drawn war can be missing.
    assert total.tolist() == pytest.approx([1] * (2 + 4), abs=1 / 40)
    assert results.horizon == 60 and set(results.incidence()["ending"]) == set(endings)
    assert (results.contrasts(outcome="cases")["outcome"] == "cases").all()


def test_no_response_is_no_effect_in_every_frame(results):
    table = results.contrasts()
    none = table[table["first"].str.startswith("0,")]
    assert (none[["effect", "difference"]] == 0).all(axis=None) and none["p"].isna().all()


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_every_table_has_a_numeric_column_for_each_parameter(results, tmp_path):
    keys = ["reliability", "verification.delay_hours"]
    grid = {(r, hours) for r in (0.0, 0.5) for hours in (6.0, 24.0)}
    for name in ("effects", "contrasts", "precision", "front", "survival", "hazards"):
        frame = getattr(results, name)()
        assert {*frame[keys].dropna().astype(float).itertuples(index=False, name=None)} == grid
    pairs = results.contrasts("pairs")
    assert (pairs["other.reliability"] >= pairs["reliability"]).all()
    assert invoke(str(results.folder), "--out", str(tmp_path)).exit_code == 0
    with zipfile.ZipFile(tmp_path / "effects.xlsx") as book:
        names = re.findall(r'sheet name="([^"]+)"', book.read("xl/workbook.xml").decode())
        assert names[:4] == ["answer", "numbers", "about", "headline"] and "contrasts" in names
        assert "<v>0.5</v>" in book.read("xl/worksheets/sheet4.xml").decode()


def test_old_columns_of_a_file_stay_and_new_ones_follow():
    both = {"reliability.coalition": [0.1, 0.3], "reliability.usa": [0, 1]}
    study = parse_study(GRID | {"parameters": {}, "together": {"both": both}}, "test")
    rows = {"parameter": ["both", "both", ""], "value": ["0.1", "0.3", ""], "effect": [0.25, None, 1]}
    head, *lines = csv_text(with_parameters(pd.DataFrame(rows), study)).splitlines()
    assert head == "parameter,value,effect,both,reliability.coalition,reliability.usa"
    assert lines == ["both,0.1,0.25,0.1,0.1,0", "both,0.3,,0.3,0.3,1", ",,1,,,"]


def test_results_display_as_text_and_html(results):
    for shown in (repr(results), results._repr_html_()):
        assert "Does it read back?" in shown and "reliability" in shown
    table, _ = results._repr_html_().split("</table>")
    assert table.count("<tr>") == 1 + 4 + 2 and "direct war" in table  # with both baselines


@pytest.mark.long
@pytest.mark.parametrize("name", FIGURES)
def test_figures_are_the_same_bytes_every_time(pictures, exported, name, tmp_path):
    first = pictures[name]
    written = {path.name: path.read_bytes() for path in exported[1].glob(f"{name}.*")}
    assert first.files == {file: data for file, data in written.items() if not file.endswith(TABLES)}
    if first.files:
        assert (first._repr_png_() or b"").startswith(b"\x89PNG")
        assert {path.suffix for path in first.save(tmp_path)} == {".svg", ".pdf", ".png"}


def test_bad_folders_and_arguments_are_refused(results, tmp_path):
    with pytest.raises(BadInput, match="results folder"):
        Results(tmp_path)
    assert invoke(str(tmp_path)).exit_code == 2
    with pytest.raises(BadInput, match="kind"):
        results.contrasts("paris")
    with pytest.raises(BadInput, match="figure"):
        results.figure("fronts")
    with pytest.raises(BadInput, match="outcome"):
        results.contrasts(outcome="violense")


def test_an_edited_study_file_is_refused(folder, tmp_path):
    forged = shutil.copytree(folder, tmp_path / "forged")
    text = (forged / "study.toml").read_text("utf-8")
    (forged / "study.toml").write_text(text.replace("A little study", "A great study"), "utf-8")
    with pytest.raises(CeasefireError, match=r"study\.toml is damaged"):
        Results(forged)
    (forged / "ledger").unlink()
    with pytest.raises(CeasefireError):
        Results(forged)


def test_an_unfinished_sweep_is_refused_with_advice_to_resume(folder, tmp_path):
    part = shutil.copytree(folder, tmp_path / "part")
    lines = (part / "ledger").read_bytes().splitlines(True)
    shard = next(line for line in reversed(lines) if b"runs/" in line)
    (part / "ledger").write_bytes(b"".join(line for line in lines if line != shard))
    (part / json.loads(shard)["name"]).unlink()
    with pytest.raises(CeasefireError, match=r"incomplete.*--resume") as refused:
        Results(part)
    assert "--partial" not in str(refused.value)  # there is no such option here
    assert "--resume" in invoke(str(part)).output


@pytest.mark.slow
@pytest.mark.parametrize("method", ["sobol", "latin-hypercube"])
def test_sampled_points_get_their_answer_and_no_tables_of_a_grid(tmp_path, method):
    sample = {"method": method, "size": 4, "keys": {"reliability": [0.0, 1.0], "war.intensity": "evidence"}}
    kept = {key: value for key, value in GRID.items() if key != "parameters"}
    study = parse_study(kept | {"sample": sample, "runs": 2, "days": 10.0}, "test")
    run_sweep(study, tmp_path / "s", workers=1, simulate="compiled", progress=False)
    mark_finished(tmp_path / "s")
    assert invoke(str(tmp_path / "s")).exit_code == 0
    done = invoke(str(tmp_path / "s"), "--outcome", "violence")
    assert done.exit_code == 2 and "Traceback" not in done.output
    assert "ceasefire report" in done.output


@pytest.mark.slow
@pytest.mark.parametrize("name", ["status", "seed", "reliability", "violense"])
def test_columns_that_are_not_outcomes_are_refused(folder, name):
    done = invoke(str(folder), "--outcome", name)
    assert done.exit_code == 2 and "a numeric column of the runs" in done.output


@pytest.mark.slow
def test_the_command_prints_every_section_and_writes_reproducible_files(
    folder, pictures, exported, tmp_path, monkeypatch
):
    _, first = exported
    output = invoke(str(folder), "--all").output
    for title in ("WITH MONITORING ONLY", "PAIRWISE", "ALONG EACH", "RUNS NEEDED", "HOW CEASE-FIRES END"):
        assert title in output
    # The second time its figures are those that were drawn apart from it.
    monkeypatch.setattr(Results, "figure", lambda found, name, outcome=None: pictures[name])
    assert invoke(str(folder), "--out", str(tmp_path / "b")).exit_code == 0
    written = sorted(path.name for path in first.iterdir())
    assert {"contrasts.csv", "front.csv", "survival.csv", "front.svg"} <= set(written)
    for name in written:
        assert (first / name).read_bytes() == (tmp_path / "b" / name).read_bytes(), name
    table = pd.read_csv(first / "contrasts.csv")
    assert table["effect"].to_numpy() == pytest.approx(Results(folder).contrasts()["effect"].to_numpy())


@pytest.mark.slow
def test_the_command_gives_json(folder, results):
    done = invoke(str(folder), "--format", "json", "--contrast", "observe-only", "--outcome", "outage_hours")
    assert done.exit_code == 0, done.output
    found = json.loads(done.stdout)
    sections = found.pop("sections")
    assert found == results.to_dict() | {"folder": str(folder)} and [*sections] == ["contrasts"]
    right = results.contrasts(outcome="outage_hours")["effect"].tolist()
    assert [row["effect"] for row in sections["contrasts"]] == pytest.approx(right)


@pytest.mark.slow
def test_failed_runs_are_reported_and_too_many_give_one_error(folder, monkeypatch):
    def failing(least: int) -> None:
        def read(*words: Any, **more: Any) -> pd.DataFrame:
            runs = OpenedFiles.load(*words, **more)
            lost = (runs["arm"] == "full") & (runs["point"] == 1) & (runs["replication"] >= least)
            return runs.assign(status=np.where(lost, "failed", runs["status"].astype(str)))

        monkeypatch.setattr("analysis.storage.results_folder.ResultsFolder.load", read)

    failing(38)
    assert "leave out 2 failed runs" in invoke(str(folder)).output
    failing(0)
    assert "leave out 40 failed runs" in invoke(str(folder)).output
    done = invoke(str(folder), "--section", "contrasts")
    assert done.exit_code == 1 and "40 of" in done.output and "no replication is complete" in done.output


@pytest.mark.slow
def test_no_results_folder_is_written_into(folder, tmp_path):
    other, before = shutil.copytree(folder, tmp_path / "other"), digests(folder)
    for out in (folder, folder / "report", folder / "runs/new/deep", other / "tables"):
        done = invoke(str(folder), "--out", str(out))
        assert done.exit_code == 2 and "outside the results" in done.output and "AGAINST" not in done.output
    assert digests(folder) == before and not (other / "tables").exists()


@pytest.mark.parametrize("command", ["effects", "calibrate", "validate"])
def test_an_unusable_out_folder_is_refused_before_any_work(folder, tmp_path, command):
    (tmp_path / "file").write_text("mine", "utf-8")
    (tmp_path / "link").symlink_to(tmp_path / "nothing")
    for out in ("file", "file/below", "link"):
        words = [command, *([str(folder)] if command == "effects" else []), "--out", str(tmp_path / out)]
        done = ceasefire(*words)
        assert done.exit_code == 2 and "--out" in done.output and "AGAINST" not in done.output, done.output
    assert (tmp_path / "file").read_text("utf-8") == "mine"


def test_headings_and_cells_of_a_csv_file_are_quoted():
    frame = pd.DataFrame([[0.1 + 0.2, "b, c", math.nan]], columns=["a, or b", 'say "x"', "y"])
    text = csv_text(frame)
    assert text == '"a, or b","say ""x""",y\n0.3,"b, c",\n'


@pytest.mark.parametrize(
    ("pairs", "size", "reliability", "least"),
    [
        pytest.param(1500, 50, 0.1, 0.95 - 3 * math.sqrt(0.95 * 0.05 / 30), marks=pytest.mark.slow),
        *(pytest.param(20_000, 100, each, 0.90, marks=pytest.mark.verification) for each in (0.1, 0.41)),
    ],
)
def test_intervals_from_subsamples_cover_the_effect_in_the_full_sample(pairs, size, reliability, least):
    scenario = resolve("multi-tier", settings={"reliability": reliability})
    arms = (scenario, without_response(scenario))
    treated, control = (np.asarray(simulate_many(each, 11, range(pairs))["violence"], float) for each in arms)
    truth = relative_fall(treated, control)
    blocks = map(relative_fall, treated.reshape(-1, size), control.reshape(-1, size))
    assert truth.error < 0.03 and np.mean([each.low <= truth.value <= each.high for each in blocks]) >= least


def test_rows_of_a_framework_from_a_file_have_their_other_parameters():
    study = parse_study(
        {"parameters": {"framework": ["article-5", "ours.toml"], "reliability": [0.2]}}, "test"
    )
    study = study.model_copy(update={"files": {"ours.toml": {"name": "mine"}}})
    rows = pd.DataFrame({"parameter": "framework;reliability", "value": ["article-5;0.2", "mine;0.2"]})
    assert with_parameters(rows, study)["reliability"].tolist() == [0.2, 0.2]


@pytest.mark.slow
def test_reach_takes_the_name_of_a_quantity(results):
    by_default = results.reach(0.3).query("outcome == 'attacks'").reset_index(drop=True)
    pd.testing.assert_frame_equal(
        results.reach(0.3, "major_attacks"), by_default.assign(outcome="major_attacks")
    )
    with pytest.raises(BadInput, match="target"):
        results.reach("incursions")


@pytest.mark.slow
def test_the_front_labels_its_points_with_units(results):
    assert "50%, 24 hours" in results.figure("front").files["front.svg"].decode()
