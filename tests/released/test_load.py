"""`ceasefire.load` opens the results folders of every release, and trusts only their runs."""

import io
import pickle
import re
import tarfile
from io import BytesIO
from pathlib import Path

import pandas as pd
import pytest

import ceasefire
from analysis.results.exports.answer_files import answer_files
from ceasefire.publishing.paper.step_tables import computed_tables
from tests.support.command_line import printed

HERE = Path(__file__).parent
ARCHIVES = {
    path.name.removesuffix(".tar.xz"): path
    for pattern in ("results/*.tar.xz", "stored-*/*.tar.xz")
    for path in sorted(HERE.glob(pattern))
}
KINDS = {
    "what-if": "ChangeResults",
    "copied": "ChangeResults",
    "two-frameworks": "ChangeResults",
    "coalition": "ChangeResults",
    "design": "DesignResult",
    "tried-design": "DesignResult",
    "sobol": "SampledResults",
    "pressure": "TalksResults",
    "talks": "TalksResults",
}
ESTIMATES = {
    "grid": ("cost", [16.86462, 16.86462, 22.951816, 22.951816]),
    "own-class": ("russia_probes", [6, 12]),
    "copied": ("survival", [0.8975, 0.8930]),
    "baseline": ("cost", [18.217856, 22.951816]),
    "several": ("major_attacks", [0.672334, 0.559984]),
    "talks": ("agreed", [0.25, 0.625, 0.25, 0.5, 0, 0]),
    "matched": ("survival", [0.8513, 0.8582, 0.8602, 0.8603, 0.8888, 0.9389, 0.9641, 0.9096]),
    "two-frameworks": ("survival", [0.8975, 0.8442, 0.8432, 0.8420]),
    "treaty": ("survival", [0.790676, 0.842942, 0.790739, 0.893748]),
    "coalition": ("survival", [0.844942, 0.842877]),
    "design": ("survival", [0.833002, 0.883750, 0.826136, 0.877368]),
    "pressure": ("agreed_line", [0, 0.5, 0.25, 0.166667, 0, 0, 0.75, 0.333333]),
    "shared-baselines": ("cost", [28.337058, 30.793991]),
}
"""What the release that wrote each folder answered about it."""


def unpacked(name, into):
    with tarfile.open(ARCHIVES[name]) as archive:
        archive.extractall(into, filter="data")
    return next(into.glob("*/ledger")).parent


def contents(folder):
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


@pytest.mark.slow
@pytest.mark.parametrize("name", ARCHIVES)
def test_a_stored_folder_opens_unchanged_with_the_shared_interface_and_pickles(name, tmp_path):
    folder = unpacked(name, tmp_path)
    before, results = contents(folder), ceasefire.load(folder)
    assert type(results).__name__ == KINDS.get(name, "Results")
    assert isinstance(results, ceasefire.ExperimentResults) and results.folder == folder
    assert results.runs["replication"].nunique() >= results.study.runs
    answer, summary = str(results), results.summary()
    copy = pickle.loads(pickle.dumps(results))
    assert str(copy) == answer and copy.summary().equals(summary)
    if name in ESTIMATES:
        quantity, expected = ESTIMATES[name]
        assert copy.about(quantity).tidy()["estimate"].tolist() == pytest.approx(expected, abs=1e-4)
    assert contents(folder) == before


@pytest.mark.slow
def test_a_stored_design_keeps_its_choice_and_its_runs_under_other_assumptions(tmp_path):
    folder = unpacked("design", tmp_path)
    result = ceasefire.load(folder)
    assert result.settings == {"framework.tier_2": "kept", "framework.tier_3.decision": "each"}
    assert re.match(r"Judged from 10 sets .* in about 21% of such sets", result.answer().warnings[1])
    assert ceasefire.Framework.load(folder / "best.toml").to_dict() == result.proposed.to_dict()
    assert ceasefire.Study.load(folder / "choice.toml").settings == result.settings
    assert "match their checksums" in printed("verify", str(folder))


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_the_code_of_a_folders_author_is_never_run(tmp_path, monkeypatch):
    folder = unpacked("own-class", tmp_path)
    monkeypatch.chdir(tmp_path)
    for place in (tmp_path, folder):  # the study names this file
        (place / "wary.py").write_text("import pathlib\npathlib.Path('ran').touch()\n", "utf-8")
    results = pickle.loads(pickle.dumps(ceasefire.load(folder)))
    assert "russia_probes" in results.summary() and len(results.estimates) and results.memo().exists()
    with pytest.raises(ceasefire.CeasefireError):
        results.events("violation")
    assert not Path("ran").exists()


@pytest.mark.slow
def test_tables_that_were_sorted_or_removed_do_not_change_a_sampled_study(tmp_path, capsys):
    folder = unpacked("sobol", tmp_path)
    untouched = ceasefire.load(folder).sensitivity
    (folder / "sensitivity.csv").unlink()
    pd.read_csv(folder / "points.csv").sort_values("reliability").to_csv(folder / "points.csv", index=False)
    results = ceasefire.load(folder)
    assert "points.csv" in capsys.readouterr().err
    assert results.summary()["estimate"].tolist() == pytest.approx([0.92, 0.003], abs=0.005)
    assert untouched["total"].notna().any()
    pd.testing.assert_frame_equal(results.sensitivity, untouched)
    with pytest.raises(ceasefire.BadInput, match="sobol"):
        results.events("violation")
    printed("report", str(folder), "--tidy", str(tmp_path / "tidy.csv"))
    assert {*pd.read_csv(tmp_path / "tidy.csv")["parameter"]} == {"reliability", "arrival_hours"}


@pytest.mark.slow
@pytest.mark.parametrize("file", ["study.toml", "runs/*.parquet"])
def test_a_damaged_folder_is_refused_with_advice(file, tmp_path):
    folder = unpacked("sobol", tmp_path)
    next(folder.glob(file)).write_bytes(b"\xff")
    with pytest.raises(ceasefire.CeasefireError, match=r"is damaged.*What to do"):
        ceasefire.load(folder)


def test_anything_but_a_results_folder_is_refused(tmp_path):
    for wrong in (tmp_path, tmp_path / "absent", ARCHIVES["grid"], None, 3):
        with pytest.raises(ceasefire.BadInput, match="folder"):
            ceasefire.load(wrong)


@pytest.mark.slow
def test_earlier_talks_keep_their_rows_and_answer_what_their_columns_allow(tmp_path):
    folder = unpacked("talks", tmp_path)
    results, released = ceasefire.load(folder), pd.read_csv(folder / "answer.csv")
    now = pd.read_csv(io.BytesIO(answer_files(results, "")["answer.csv"]))
    now = now.head(len(released))[released.columns]
    uncertainty = low, high, _ = ["monte_carlo_low_95", "monte_carlo_high_95", "monte_carlo_error"]
    was_exact = released[low] == released[high]  # only because eight runs were alike
    assert was_exact.any() and not (now[low] == now[high]).any()
    is_gain = released["quantity"] == "Change due to guarantees"  # it has no interval below ten talks
    assert is_gain.any() and now.loc[is_gain, [low, high]].isna().all(axis=None)
    is_mean = released["quantity"].str.startswith("Packages") & ~was_exact  # now corrected for skewness
    ends = [low, high]
    assert now.loc[is_mean, ends].to_numpy() == pytest.approx(released.loc[is_mean, ends].to_numpy(), abs=3)
    is_unchanged = ~was_exact & ~is_gain & ~is_mean
    pd.testing.assert_frame_equal(now[is_unchanged], released[is_unchanged])
    pd.testing.assert_frame_equal(now.drop(columns=uncertainty), released.drop(columns=uncertainty))
    gains = results.about("gain_ukraine").tidy()["estimate"]
    assert gains.tolist() == pytest.approx(results.table["gain_ukraine"].tolist(), nan_ok=True)
    with pytest.raises(ceasefire.BadInput, match="no column first_truce_days"):
        results.about("agreement_survival")


@pytest.mark.long
def test_earlier_talks_resume_with_their_own_columns(tmp_path):
    folder = unpacked("talks", tmp_path)
    opened = ceasefire.load(folder)
    before = ceasefire.load(folder).runs
    more = ceasefire.sweep(folder / "study.toml", folder, runs=9, resume=True, workers=1, figures=False)
    assert more.runs.columns.equals(before.columns) and len(more.runs) == 9 * 12
    pd.testing.assert_frame_equal(more.runs.query("replication < 8").reset_index(drop=True), before)
    pd.testing.assert_frame_equal(opened.runs, before)
    printed("verify", str(folder))


@pytest.mark.slow
def test_a_stored_explanation_keeps_its_question_and_its_numbers(tmp_path):
    results = ceasefire.load(unpacked("why", tmp_path))
    answer = results.displayed()
    assert answer.question.startswith("Why does the number of major attacks under the plan fall")
    assert "run `ceasefire effects sweep --why --quantity major_attacks --runs 8`." in answer.advice[0]
    assert results.quantity_answer.tidy()["estimate"].head(2).tolist() == pytest.approx(
        [1.64, 1.55], abs=0.005
    )


@pytest.mark.slow
@pytest.mark.parametrize(("name", "file"), [("sobol", "indices.csv"), ("pressure", "talks.csv")])
def test_the_paper_computes_the_tables_that_release_1_stored(tmp_path, name, file):
    folder = unpacked(name, tmp_path)
    computed, stored = pd.read_csv(BytesIO(computed_tables(folder)[file])), pd.read_csv(folder / file)
    main = "estimate" if name == "sobol" else "agreed"
    assert {*stored} <= {*computed}
    assert computed[main].tolist() == pytest.approx(stored[main].clip(upper=1).tolist(), abs=1e-6)
