"""`compare`, `sweep` and `Study` from Python, and one number for one question by every route."""

from __future__ import annotations

import json
import re
from pathlib import Path

import numpy as np
import pandas as pd
import pytest
from matplotlib.figure import Figure

import ceasefire
from analysis.estimation.estimate_table import UKRAINE_ALONE
from analysis.results.study_results import Results
from ceasefire.api.in_memory import results_in_memory
from ceasefire.api.studies import as_study
from ceasefire.api.sweeps import comparison
from environment.errors import BadInput
from environment.support.platforms import shell_split
from experiments.designs.design import replay
from experiments.designs.study import load_study
from experiments.sweep import design_of
from tests.experiments.storage.test_copied_folders import released
from tests.support.command_line import printed
from tests.support.stored_sweeps import rendering_nothing, stored

RUNS, SEED, DAYS = 80, 3, 120
SIZE = ("--runs", str(RUNS), "--seed", str(SEED), "--workers", "1")


def holds(estimates: object, baseline: str = "", framework: str = "multi-tier") -> tuple[float, ...]:
    """Return survival and its uncertainty from a table of estimates."""
    rows = pd.DataFrame(estimates).query(
        "quantity == 'holds' and baseline == @baseline and framework == @framework"
    )
    return tuple(rows[["estimate", "p05", "p95", "mc_error"]].astype(float).iloc[-1])


@pytest.fixture(scope="module")
def compared(tmp_path_factory: pytest.TempPathFactory) -> Results:
    with rendering_nothing():
        out = tmp_path_factory.mktemp("compared")
        return ceasefire.compare(runs=RUNS, seed=SEED, days=DAYS, workers=1, out=out, progress=False)


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_one_question_has_one_answer_by_every_route(compared: Results, tmp_path: Path) -> None:
    expected = holds(compared.estimates)
    assert 0.5 < expected[0] < 1
    study = tmp_path / "study.toml"
    study.write_text('frameworks = ["none", "multi-tier"]\ncomparison = "shared"\n', "utf-8")
    as_json = (*SIZE, "--days", str(DAYS), "--format", "json")
    outputs = [
        printed("compare", "multi-tier", *as_json, "--out", str(tmp_path / "compare")),
        printed("sweep", str(study), *as_json, "--out", str(tmp_path / "sweep")),
        printed("effects", str(compared.folder), "--format", "json"),
    ]
    for said in map(json.loads, outputs):
        rows = pd.DataFrame(said["tidy"]).query("framework == 'multi-tier'").set_index("quantity")
        numbers = rows[["estimate", "p05", "p95", "mc_error"]].astype(float)
        assert tuple(numbers.loc["survival"]) == pytest.approx(expected, nan_ok=True)
        assert tuple(numbers.loc["contribution"]) == pytest.approx(
            holds(compared.estimates, UKRAINE_ALONE), nan_ok=True
        )
    plan = next(line for line in compared.plot(Figure().subplots()).lines if line.get_marker() == "o")
    assert plan.get_xdata()[0] == expected[0]
    assert compared.survival()["alive"].iloc[-1] == pytest.approx(expected[0])
    sentence = " ".join(compared.finding().split())
    assert sentence in " ".join(printed("effects", str(compared.folder)).split())


@pytest.mark.slow
def test_run_replays_a_stored_row_and_names_its_parameter_set(compared: Results) -> None:
    row = compared.runs.query("arm == 'full' and ending != 'survived'").iloc[-1]
    again = ceasefire.run(seed=SEED, replication=row["replication"], days=DAYS)
    assert (again.parameter_set, again.outcomes["violence"]) == (row["parameter_set"], row["violence"])
    alone = compared.without_partners.iloc[-1]
    group = next(group for group in design_of(compared.study).groups if group.points)
    words = shell_split(replay(compared.study, group, SEED))[1:]
    said = json.loads(printed(*words, "--replication", str(alone["replication"]), "--format", "json"))
    assert said["outcomes"]["violence"] == alone["violence"]


@pytest.mark.slow
def test_ukraine_alone_is_stored_and_checked_apart_from_the_runs(compared: Results) -> None:
    assert "ukraine-acts" not in set(compared.runs["arm"])
    assert len(pd.read_parquet(compared.folder / "baselines")) == RUNS
    sets = compared.runs.groupby("replication")["parameter_set"].nunique()
    assert (sets == 1).all() and compared.runs["parameter_set"].nunique() == RUNS // 4


@pytest.mark.slow
def test_a_damaged_baseline_is_refused_and_resuming_restores_its_bytes(
    compared: Results, tmp_path: Path
) -> None:
    import shutil

    folder = Path(shutil.copytree(compared.folder, tmp_path / "copy"))
    [shard] = (folder / "baselines").iterdir()
    whole = shard.read_bytes()
    shard.write_bytes(whole[:-9] + b"x" + whole[-8:])
    with pytest.raises(ceasefire.CeasefireError, match="baselines/"):
        Results(folder)
    with rendering_nothing():
        ceasefire.sweep(folder / "study.toml", folder, resume=True, workers=1, progress=False)
    assert shard.read_bytes() == whole
    for name in ("runs.csv", "answer.csv"):
        assert (folder / name).read_bytes() == (compared.folder / name).read_bytes()


@pytest.mark.slow
def test_mesas_batch_run_over_seeds_agrees_with_compare(compared: Results) -> None:
    import mesa

    rows = mesa.batch_run(
        ceasefire.CeasefireModel, {"days": DAYS, "hours_per_step": 24.0 * DAYS, "keep_log": False},
        rng=range(200), display_progress=False,
    )  # fmt: skip
    lasted = np.array([row["ending"] == "survived" for row in rows])
    estimate, *_, error = holds(compared.estimates)
    assert len(lasted) == 200 and not lasted.all()
    assert abs(lasted.mean() - estimate) < 2.5 * np.hypot(error, lasted.std() / np.sqrt(len(lasted)))


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_a_calibrated_folder_grows_and_is_joined_from_parts_to_the_same_bytes(tmp_path: Path) -> None:
    def swept(out: str, levels: list[float], runs: int, *more: str) -> Path:
        (tmp_path / "study.toml").write_text(
            f"days = 30\nruns = {runs}\nparameters.reliability = {levels}\n", "utf-8"
        )
        printed("sweep", "study.toml", "--workers", "1", "--out", out, *more, cwd=tmp_path)
        return tmp_path / out

    whole = stored(swept("whole", [0.2, 0.9], 10))
    swept("grown", [0.9], 6)  # it ends in the middle of a block
    assert stored(swept("grown", [0.2, 0.9], 10, "--resume")) == whole
    assert any((swept("parts", [0.2, 0.9], 10, "--part", "2/2") / "parts/2-of-2/baselines").iterdir())
    assert stored(swept("parts", [0.2, 0.9], 10, "--resume")) == whole
    for out in ("grown", "parts"):
        printed("verify", out, cwd=tmp_path)


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_a_precision_gives_the_baselines_as_many_runs_as_the_framework(tmp_path: Path) -> None:
    results = ceasefire.sweep(
        {"reliability": [0.9]}, tmp_path, precision=1e-4, runs=220, days=20, workers=1, progress=False
    )
    assert set(results.estimates["runs"]) == {220}
    assert len([*(tmp_path / "baselines").iterdir()]) == 2, "one shard for each round"


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
@pytest.mark.parametrize("method", ["latin-hypercube", "morris", "posterior"])
def test_a_sampled_study_prints_summarises_and_plots_the_same_numbers(method: str, tmp_path: Path) -> None:
    keys = {} if method == "posterior" else {"keys": {"reliability": [0.0, 1.0], "war.intensity": "evidence"}}
    grid = {"parameters": {"reliability": [0.0, 0.9]}} if method == "posterior" else {}
    study = {"sample": {"method": method, "size": 4, **keys}, **grid}
    results = ceasefire.sweep(study, tmp_path, runs=4, days=120, workers=1, progress=False)
    first = results.summary().iloc[:, 0]
    assert first.notna().all() and len(first) == len(results.answer().rows)
    percent = ">99%" if 0.995 <= first.iloc[-1] < 1.0 else f"{first.iloc[-1]:.0%}"
    levels = {row[1].partition(" (")[0] for row in results.answer().rows}  # an interval may follow
    assert {f"{first.iloc[-1]:.2f}", percent} & levels
    if method == "morris":
        expected = [f"{value:.2f} ({low:.2f} to {high:.2f})" for value, low, high in results.summary().values]
        assert [row[1] for row in results.answer().rows] == expected
    drawn = [np.ravel(line.get_data()) for line in results.plot(Figure().subplots()).lines]
    assert first.iloc[-1] in np.concatenate(drawn)
    if method == "posterior":
        assert results.summary().loc[0.0, "contribution"] == 0
        assert set(results.pooled.estimates["runs"]) == {16}


@pytest.mark.slow
def test_resuming_a_folder_of_an_earlier_model_version_names_the_version(tmp_path: Path) -> None:
    folder = released("semantics-7", tmp_path)
    study = load_study(folder / "study.toml").model_copy(update={"fixed_parameters": False})
    with pytest.raises(BadInput, match=r"^semantics: .* written by another version of the model"):
        ceasefire.sweep(study, folder, resume=True, progress=False)


def in_memory(**fields: object) -> Results:
    return results_in_memory(as_study({"frameworks": ["multi-tier"], "runs": 12, **fields}))


@pytest.mark.slow
def test_another_seed_gives_other_numbers_and_a_longer_run_the_same_one_year_survival() -> None:
    usual = holds(in_memory().estimates)[0]
    assert holds(in_memory(seed=2).estimates)[0] != usual
    longer = in_memory(days=500).estimates
    assert holds(longer)[0] == usual
    assert longer.query("quantity == 'lasts' and framework == 'multi-tier'")["days"].iloc[0] == 500


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_sweep_takes_a_dictionary_numpy_values_keywords_and_a_framework_object(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    mine = ceasefire.Framework.load("multi-tier").replace(**{"tier_2.deadline_hours": 60})
    results = ceasefire.sweep(
        {"reliability": np.array([0.2, 0.9])}, tmp_path, framework=mine, runs=np.int64(4), days=10, workers=1,
        fixed_parameters=True, progress=False, **{"verification.delay_hours": np.int64(6)},
    )  # fmt: skip
    assert capsys.readouterr().out == ""
    assert results.summary().index.tolist() == ["monitoring only", "Ukraine alone", 0.2, 0.9]
    assert results.basis == "fixed" and "parameter_set" not in results.runs
    assert results.study.settings == {"verification.delay_hours": 6}
    assert design_of(Results(tmp_path).study).scenarios[0].framework.tiers[1].deadline_hours.value == 60


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_a_change_is_the_difference_between_two_comparisons(compared: Results, tmp_path: Path) -> None:
    size = {"runs": RUNS, "seed": SEED, "days": DAYS}
    changed = ceasefire.compare(changes={"reliability": 0.9}, workers=1, out=tmp_path, progress=False, **size)
    direct = in_memory(settings={"reliability": 0.9}, **size)
    before, after = (holds(each.estimates, UKRAINE_ALONE)[0] for each in (compared, direct))
    assert changed.summary()["estimate"].tolist() == [pytest.approx(after - before)]
    assert "reliability from 41% to 90%" in changed.finding()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("call", "message"),
    [
        (lambda: ceasefire.compare(reliabilty=0.5), "reliabilty: got 0.5.*did you mean 'reliability'"),
        (lambda: ceasefire.compare(runs=0), "^runs: got 0"),
        (lambda: ceasefire.compare(days=-1), "^days: got -1"),
        (lambda: ceasefire.compare(engine="fast"), "^engine: got 'fast'"),
        (lambda: ceasefire.compare(3), "^frameworks: got 3"),
        (lambda: ceasefire.compare(out=__file__), "^out: got"),
        (lambda: ceasefire.compare(changes={"reliability": 7}), "reliability: got 7"),
        (lambda: ceasefire.sweep({"reliability": [0, 7]}), "parameters.reliability: got 7"),
        (lambda: ceasefire.sweep(5), "^study: got 5"),
        (lambda: ceasefire.sweep("commitment", split=True), "^split: got"),
        (lambda: ceasefire.Study(parameters={"reliability": [0]}, run=4), "did you mean 'runs'"),
    ],
)
def test_errors_name_the_argument_and_write_nothing(
    call: object, message: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    with pytest.raises(BadInput, match=message) as raised:
        call()
    assert not re.search(r"--[a-z]|command line", str(raised.value))
    assert not [*tmp_path.iterdir()]


def test_a_study_can_be_built_changed_saved_and_loaded(tmp_path: Path) -> None:
    study = ceasefire.Study.load("reliability").replace(
        parameters={"verification.delay_hours": [6, 24]}, runs=40
    )
    assert (study.varied(), study.runs, study.figure.marks) == (("verification.delay_hours",), 40, ())
    assert "verification.delay_hours" in study.question
    assert load_study(study.save(tmp_path / "mine.toml")) == as_study(study)


def test_changed_frameworks_with_one_name_are_told_apart() -> None:
    plan = ceasefire.Framework.load("multi-tier")
    slower = [plan.replace(**{"tier_2.deadline_hours": hours}) for hours in (60, 70)]
    design = design_of(comparison((plan, *slower), {}))
    assert len({scenario.framework.name for scenario in design.scenarios}) == 3
    assert [scenario.framework.tiers[1].deadline_hours.value for scenario in design.scenarios[1:]] == [60, 70]
