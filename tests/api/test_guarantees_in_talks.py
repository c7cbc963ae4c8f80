"""A user's own guarantee goes to the talks, and one table says whether its peace is signed and lasts."""

import re
import shutil
import sys
from functools import partial
from pathlib import Path
from zipfile import ZipFile

import pandas as pd
import pytest

import ceasefire
from analysis.talks.guarantee_notes import THREE_EFFECTS
from ceasefire.api.running import configured
from ceasefire.api.sweeps import comparison
from environment.errors import BadInput
from experiments.designs.study import load_study
from experiments.storage.old_formats import migrate_study
from tests.support.command_line import ceasefire as command
from tests.support.processes import await_that, environment, finish, kill_group, start

SMALL = {"talks.on_the_table": "line deployment sequence", "talks.hypotheses": 8, "worth.runs": 8}
FLEXIBLE = SMALL | {"russia_position": "flexible"}
QUIET = {"workers": 1, "progress": False, "figures": False}
LASTING = "lasting_agreement"


def draft():
    tier = {"measures": ["sanctions", "coordinated_strikes", "reassurance_force_land"]}
    return ceasefire.Framework.load("snapback").replace(name="ours", title="Our draft", tier_2=tier)


def words(result):
    return " ".join(str(result).split())


@pytest.fixture(scope="module")
def compared(tmp_path_factory):
    """A comparison whose framework file has been deleted."""
    folder = tmp_path_factory.mktemp("guarantees")
    file = draft().save(folder / "ours.toml")
    ceasefire.compare("plan", file, quantity=LASTING, settings=FLEXIBLE, runs=8, out=folder / "out", **QUIET)
    file.unlink()
    return ceasefire.load(folder / "out")


def test_a_comparison_of_guarantees_has_one_attempt_and_records_its_reference():
    study = configured(comparison(("plan", "snapback"), {}), quantity=LASTING)
    assert (study.kind, study.settings, study.ukraine_alone) == ("talks", {"talks.meetings": 1}, True)
    assert configured(comparison(("plan",), {"talks.meetings": 3}), quantity=LASTING).settings == {
        "talks.meetings": 3
    }


@pytest.mark.long
def test_one_attempt_gives_the_answer_of_several_and_each_resumes_the_other(tmp_path):
    sweep = partial(ceasefire.sweep, {"talks.pressure": [0, 0.4]}, settings=FLEXIBLE, runs=8, **QUIET)
    one = sweep(quantity=LASTING, out=tmp_path / "one")
    sweep(quantity="ever_agreed", out=tmp_path / "several")
    several = sweep(quantity=LASTING, out=tmp_path / "several", resume=True)
    assert one.runs["trust"].isna().all() and several.runs["trust"].notna().any()  # only later talks have it
    pd.testing.assert_frame_equal(one.tidy(LASTING), several.tidy(LASTING))
    resumed = sweep(quantity="agreed", out=tmp_path / "one", resume=True)
    pd.testing.assert_frame_equal(resumed.tidy("agreed"), several.tidy("agreed"))
    with pytest.raises(ceasefire.BadInput, match="only the first attempt"):
        sweep(quantity="ever_agreed", out=tmp_path / "one", resume=True)


def test_a_built_in_study_has_ukraine_alone_as_its_baseline():
    study = configured(load_study("commitment"))
    assert (study.ukraine_alone, study.monitoring_only) == (True, False)


def test_stored_talks_that_ignored_their_framework_are_read_as_those_of_the_plan():
    stored = {"kind": "talks", "framework": "snapback"}
    assert migrate_study(stored)["framework"] == "multi-tier"
    assert migrate_study(stored | {"ukraine_alone": True})["framework"] == "snapback"


@pytest.mark.slow
def test_one_table_compares_each_guarantee_with_ukraine_alone(compared):
    exhibit = compared.answer()
    assert exhibit.question == "Which guarantee gives a peace that is signed and lasts?"
    assert [" ".join(head.partition("(")[0].split()) for head in exhibit.heads] == [
        "guarantee", "signed", "signed and lasting", "difference, points",
        "Donetsk ceded outright", "risk of direct war",
    ]  # fmt: skip
    assert [row[0] for row in exhibit.rows] == ["Ukraine alone", "the plan", "Our draft"]
    assert exhibit.rows[0][3] == "reference"
    assert exhibit.results[0].startswith("Changing the guarantee from Ukraine alone to")
    assert THREE_EFFECTS in exhibit.rests_on and "fixed parameters" not in words(compared)
    assert "A deal without Western troops removes those of the plan or of “Our draft”." in exhibit.rests_on


@pytest.mark.slow
def test_the_table_is_the_mean_of_runs_csv_and_is_in_answer_csv(compared):
    runs = pd.read_csv(compared.folder / "runs.csv", encoding="utf-8-sig")
    runs = runs.assign(ceded=runs["agreed_line"] == "withdrawal").groupby("case")
    assert set(runs.groups) == {"Ukraine alone", "the plan", "Our draft"}
    for case, signed, lasting, _, ceded, _ in compared.answer().rows:
        means = runs[["agreed", LASTING, "ceded"]].mean().loc[case]
        assert [float(cell.rstrip("%")) for cell in (signed, lasting, ceded)] == pytest.approx(
            100 * means, abs=0.5
        )
    assert 0 < runs[LASTING].sum().sum() <= runs["agreed"].sum().sum()
    keys = {row.key for row in compared.answer().numbers()}
    assert {"agreed", LASTING, "leaves_donetsk", "talks_war_risk"} <= keys
    assert {"cedes_donetsk", "expected_gain_ukraine"} <= keys


@pytest.mark.slow
def test_a_guarantee_has_its_name_and_never_its_path_in_a_report_and_in_tables(compared, tmp_path):
    [path] = compared.study.files
    folder = shutil.copytree(compared.folder, tmp_path / "copy")
    assert command("report", str(folder)).exit_code == 0
    names = [
        "answer.csv",
        "runs.csv",
        "report/numbers.tex",
        "report/numbers.json",
        "report/tables/estimates.csv",
    ]
    texts = [(folder / name).read_text("utf-8") for name in names]
    texts += [table.to_csv() for table in (compared.tidy(), compared.summary(), compared.differences())]
    assert not [text for text in texts if Path(path).name in text]
    assert '"compare.agreed.ours"' in texts[3]
    agreed = compared.run_table().groupby("case")["agreed_guarantee"].first()
    assert agreed[["the plan", "Our draft"]].tolist() == ["multi-tier", "ours"]


@pytest.mark.slow
def test_a_reopened_folder_estimates_a_difference_and_all_adds_the_expected_gain(compared):
    reopened = ceasefire.load(compared.folder)
    runs = reopened.run_table("gain_ukraine").fillna({"gain_ukraine": 0})
    means = runs.groupby("case")[[LASTING, "gain_ukraine"]].mean()
    difference = reopened.estimate(LASTING, "Our draft", versus="the plan")
    assert difference.value == pytest.approx(means[LASTING]["Our draft"] - means[LASTING]["the plan"])
    assert difference.error > 0
    printed = command("effects", str(compared.folder), "--all").stdout
    table = printed.partition("counting no deal as zero")[2]
    for case, gain in means["gain_ukraine"].items():
        assert float(re.search(rf"{case} +([\d.]+)", table)[1]) == pytest.approx(gain, abs=0.006)


@pytest.mark.slow
def test_the_folder_verifies_resumes_and_gives_a_memo_without_the_framework_file(compared, tmp_path):
    folder = shutil.copytree(compared.folder, tmp_path / "copy")
    assert command("verify", str(folder)).exit_code == 0
    resumed = command(
        "sweep", "study.toml", "--out", ".", "--resume", "--runs", "12", "--workers", "1", cwd=folder
    )
    assert (
        resumed.exit_code == 0
        and "Our draft" in resumed.stdout
        and "(12 runs" in " ".join(resumed.stdout.split())
    )
    assert command("effects", str(folder), "--save", str(tmp_path / "memo.docx")).exit_code == 0
    assert "Our draft" in ZipFile(tmp_path / "memo.docx").read("word/document.xml").decode()


@pytest.mark.long
def test_a_killed_comparison_resumes_to_the_same_runs(tmp_path):
    file = draft().save(tmp_path / "ours.toml")
    options = [word for key, value in FLEXIBLE.items() for word in ("--set", f"{key}={value}")]
    compare = [
        sys.executable,
        "-m",
        "ceasefire",
        "compare",
        "plan",
        str(file),
        "--quantity",
        LASTING,
        *options,
    ]
    compare += ["--runs", "24", "--workers", "1", "--out"]
    env, killed, whole = environment(tmp_path / "cache"), tmp_path / "killed", tmp_path / "whole"
    process = start([*compare, str(killed)], env)
    await_that(lambda: any((killed / "runs").glob("*.parquet")), "the first shard")
    kill_group(process)
    assert not (killed / "answer.csv").exists()
    assert finish([*compare, str(killed), "--resume"], env).returncode == 0
    assert finish([*compare, str(whole)], env).returncode == 0
    for name in ("answer.csv", "runs.csv"):
        assert (killed / name).read_bytes() == (whole / name).read_bytes()


@pytest.mark.slow
def test_a_sweep_names_its_guarantee_its_cases_and_the_red_line_within_100_columns(tmp_path):
    grid = {"russia_position": ["firm", "flexible"], "talks.protocol": ["mediated", "alternating"]}
    settings = SMALL | {"talks.meetings": 1}
    results = ceasefire.sweep(grid, tmp_path, settings, framework=draft(), quantity=LASTING, runs=4, **QUIET)
    exhibit = results.answer()
    assert exhibit.rows[0][0].startswith("firm Russia, ") and "“Our draft”" in exhibit.source
    assert (
        "A firm Russia refuses Western troops, so no deal with it has the troops of “Our draft”."
        in exhibit.rests_on
    )
    assert max(len(line) for line in str(results).splitlines() if "ceasefire " not in line) <= 100


@pytest.mark.slow
def test_a_guarantee_of_only_troops_leaves_ukraine_alone_in_a_package_without_them():
    only_troops = draft().replace(tier_2={"measures": ["reassurance_force_land"]})
    own, alone = (
        ceasefire.evaluate_package("deployment=none", settings=SMALL, framework=each, runs=40, progress=False)
        for each in (only_troops, "ukraine-acts")
    )
    assert own.survival.value == pytest.approx(alone.survival.value) and own.war_risk.value == 0
    assert "Without troops, no partner responds under “Our draft”." in own.answer().warnings


@pytest.mark.slow
def test_a_short_horizon_leaves_the_lasting_chance_unavailable_and_keeps_the_runs(tmp_path):
    options = [word for key, value in FLEXIBLE.items() for word in ("--set", f"{key}={value}")]
    done = command(
        "compare",
        "--quantity",
        LASTING,
        "--days",
        "300",
        "--runs",
        "8",
        "--workers",
        "1",
        *options,
        "--out",
        str(tmp_path),
    )
    assert "simulate more days" in " ".join((done.stdout + done.stderr).split())
    assert "signed and lasting" not in words(ceasefire.load(tmp_path).about("agreed"))
    with pytest.raises(BadInput, match="simulate more days"):
        ceasefire.load(tmp_path).about(LASTING)


@pytest.mark.slow
def test_talks_in_which_nobody_signs_say_so(tmp_path):
    hopeless = SMALL | {"talks.red_lines": "absolute"}
    exhibit = ceasefire.compare(
        "plan", quantity=LASTING, settings=hopeless, runs=4, out=tmp_path, **QUIET
    ).answer()
    assert [row[:3] for row in exhibit.rows] == [["Ukraine alone", "0%", "0%"], ["the plan", "0%", "0%"]]


@pytest.mark.slow
def test_a_package_without_troops_says_that_their_number_has_no_effect():
    text = words(ceasefire.evaluate_package("", settings=SMALL, troops="60k", runs=8, progress=False))
    assert "The number of troops has no effect" in text and "60,000" not in text and "±" not in text


@pytest.mark.long
def test_reliable_partners_make_a_lasting_deal_likelier(tmp_path):
    """With seed 1 and 400 runs. The figures are rounded, so an error of one point fails."""
    settings = {"talks.meetings": 1, "model_version": 14}
    results = ceasefire.sweep(
        {"reliability": [0, 0.41, 1]}, tmp_path, settings, quantity=LASTING, figures=False
    )
    table = results.about(LASTING).tidy()
    assert table["estimate"].tolist() == pytest.approx([0.26, 0.40, 0.485], abs=0.0051)
    assert table.loc[1, ["low", "high"]].tolist() == pytest.approx([0.325, 0.48], abs=0.0051)
