"""Test that ``ceasefire report`` and ``ceasefire trace`` are reproducible, match the runs and detect damage."""

from __future__ import annotations

import json
import re
import shutil
import tarfile
from collections import Counter
from pathlib import Path
from typing import Any

import duckdb
import numpy as np
import pandas as pd
import pytest

from analysis.results.study_results import Results
from analysis.storage.results_folder import open_unchecked
from analysis.wording.named_numbers import Selector, read_numbers, round_significant
from ceasefire.documents.replay import replay_commands, sweep_again
from ceasefire.documents.report.content import framework_names
from ceasefire.documents.report.report_files import write_report
from ceasefire.publishing.trace import trace
from environment.engine.compiler.kernel import ROOT
from experiments.designs.study import load_study, override
from experiments.storage.lock import FolderLock
from experiments.storage.manifest import read_manifest
from tests.support import small_sweep
from tests.support.command_line import ceasefire, in_a_process, printed
from tests.support.stored_sweeps import digests

EFFECT = "little.violence_prevented_share"
FIGURES = ["estimates", "contribution", "effect", "incidence"]


@pytest.fixture
def folder(reported):
    """Return a results folder that contains a report."""
    return reported


@pytest.fixture
def numbers(folder):
    return read_numbers(folder / "report" / "numbers.json")


@pytest.fixture
def copy(folder, tmp_path):
    """Return a copy of the results folder that a test may modify."""
    return Path(shutil.copytree(folder, tmp_path / "copy"))


@pytest.mark.long
def test_a_report_rebuilt_in_another_process_is_byte_identical(copy):
    first = digests(copy / "report")
    shutil.rmtree(copy / "report")
    assert in_a_process("report", str(copy)).returncode == 0
    assert digests(copy / "report") == first and not any((copy / ".tmp").iterdir())
    for name in first:
        written = (copy / "report" / name).read_bytes()
        assert not any(str(mark).encode() in written for mark in (copy, ROOT, "CreationDate", "/ModDate")), (
            name
        )


def test_the_manifest_names_every_file(folder):
    found = digests(folder / "report")
    found.pop("manifest.json")
    assert read_manifest(folder / "report")["files"] == found
    for stem in FIGURES:
        assert {f"figures/{stem}.{form}" for form in ("svg", "png", "pdf")} <= set(found)
    for stem in ("estimates", "contribution", "effect", "endings"):
        ends = (".csv", ".tex", "-tabular.tex", ".md", ".xlsx", ".dta")
        assert {f"tables/{stem}{end}" for end in ends} <= set(found)


VIOLENCE = "violence - violence_residual"
"""The SQL expression for the outcome after variance reduction."""


def columns(folder: Path, arm: str, value: float | None, name: str) -> Any:
    """Read one arm's outcome for each replication with DuckDB, independently of the project's loader."""
    where = "arm = 'observe-only'" if value is None else f"arm = '{arm}' and reliability = {value}"
    rows = duckdb.sql(
        f"select {name} from '{folder}/runs/*.parquet' where {where} order by replication"
    ).fetchall()
    assert len(rows) == 40
    return np.array([row[0] for row in rows])


@pytest.mark.parametrize("value", [0.0, 0.41, 1.0])
def test_numbers_match_an_independent_calculation(folder, numbers, value):
    at = f"{value:g}"
    treated, control = columns(folder, "full", value, VIOLENCE), columns(folder, "", None, VIOLENCE)
    effect = numbers[f"{EFFECT}.{at}"]
    assert effect.value == pytest.approx(1 - treated.sum() / control.sum(), rel=1e-9, abs=1e-12)
    for case, arm, reliability in ((at, "full", value), ("monitoring-only", "", None)):
        endings = ("survival", "collapse_risk", "renunciation_risk", "war_risk_to_horizon")
        shares = [numbers[f"little.{ending}.{case}"].value for ending in endings]
        assert sum(shares) == pytest.approx(1, abs=0.005) and min(shares) >= 0  # direct war is a sum of risks
        assert shares[-1] == pytest.approx(columns(folder, arm, reliability, "war_risk").mean(), abs=1e-9)
    own, alone = (numbers[f"little.survival.{case}"].value for case in (at, "ukraine-alone"))
    assert numbers[f"little.contribution.{at}"].value == pytest.approx(own - alone, abs=1e-8)


def test_each_number_is_in_the_line_of_its_table_that_its_source_names(folder, numbers):
    assert (folder / "report/tables/estimates.csv").read_bytes() == (folder / "answer.csv").read_bytes()
    for name, number in numbers.items():
        selector = Selector.parse(number.source)
        [(_, line)] = selector.row
        row = pd.read_csv(folder / selector.file).iloc[int(line) - 2]
        assert row["estimate"] == pytest.approx(number.shown.value), name
        assert number.what.startswith(row["quantity"])


def test_latex_tables_are_ascii_and_bare_ones_have_no_caption_or_label(folder):
    texts = {path.stem: path.read_text("utf-8") for path in (folder / "report").rglob("*.tex")}
    assert all(text.isascii() for text in texts.values())
    bare = texts["effect-tabular"]
    assert bare.splitlines()[1].startswith(r"\begin{tabular}") and bare.rstrip().endswith(r"\end{tabular}")
    assert r"\toprule" in bare and not re.search(r"caption|label|\{table\}", bare)


def test_macros_have_unique_alphabetic_names_and_the_right_values(folder, numbers):
    text = (folder / "report" / "numbers.tex").read_text("utf-8")
    defined = re.findall(r"^\\newcommand\{\\([A-Za-z]+)\}\{(.*)\}(?:% (.*))?$", text, re.MULTILINE)
    assert len({name for name, *_ in defined}) == text.count("newcommand") == text.count("gdef")
    named = {name: shown.replace(r"\ensuremath{-}", "-") for _, shown, name in defined if name}
    assert named == {name: number.text for name, number in numbers.items()}


def test_shares_have_macros_in_per_cent_that_can_be_traced(folder):
    number = read_numbers(folder / "report" / "numbers.json")["little.violence_prevented_share.1"]
    macro, text = "CfLittleViolencePreventedShareAtOnePercent", f"{100 * number.value:.0f}"
    assert f"{{\\{macro}}}{{{text}}}" in (folder / "report" / "numbers.tex").read_text("utf-8")
    for typed in (macro, f"{text}%"):
        assert (
            "little.violence_prevented_share.1 " in ceasefire("trace", typed, "--report", str(folder)).output
        )


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
@pytest.mark.parametrize("fixed", [False, True])
def test_numbers_json_has_exactly_the_rows_of_the_table_of_estimates(tmp_path, monkeypatch, fixed):
    monkeypatch.setattr("ceasefire.documents.report.report_files.has_typst", lambda: False)
    study = 'name = "tiny"\ntitle = "T"\nquestion = "Q?"\nruns = 80\ndays = 90\n[parameters]\nreliability = [0.5]\n'
    (tmp_path / "tiny.toml").write_text(study, "utf-8")
    out, flags = tmp_path / "out", ["--fixed-parameters"] * fixed
    printed("sweep", str(tmp_path / "tiny.toml"), "--out", str(out), "--workers", "1", *flags)
    built = write_report(out)
    numbers = read_numbers(out / "report" / "numbers.json")
    rows = Results(out).estimates.query("quantity == 'holds'").set_index(["framework", "baseline"])
    names = {
        ("monitoring only", ""): "survival.monitoring-only",
        ("Ukraine alone", ""): "survival.ukraine-alone",
        ("multi-tier", ""): "survival.0.5",
        ("multi-tier", "Ukraine alone"): "contribution.0.5",
    }
    for key, name in names.items():
        columns = ["estimate", *(("low", "high") if fixed else ("p05", "p95"))]
        number = numbers[f"tiny.{name}"]
        expected = [*map(round_significant, rows.loc[key, columns].to_numpy(float))]
        assert [number.value, number.low, number.high] == expected
        assert ("Monte Carlo" in number.what) == fixed
        assert [*number.replay] == ["ceasefire sweep study.toml --out DIR"]
        assert trace(built.folder, number).equal
    assert bool(load_study(out / "study.toml").fixed_parameters) == fixed
    assert rows.loc[("multi-tier", "Ukraine alone"), "estimate"] != 0


def test_the_command_of_a_built_in_study_repeats_its_horizon_and_its_kind_of_run():
    study = override(load_study("reliability"), "test", seed=3, runs=8)
    assert sweep_again(study) == "ceasefire sweep reliability --runs 8 --seed 3"
    changed = override(study, "test", days=30.0, fixed_parameters=True)
    assert sweep_again(changed) == f"{sweep_again(study)} --days 30 --fixed-parameters"


def test_without_the_design_no_command_is_guessed_for_a_baseline(folder, monkeypatch):
    stored = open_unchecked(folder)
    every = replay_commands(stored).runs
    monkeypatch.setattr("ceasefire.documents.replay.MOST_RESOLVED", 0)
    runs = replay_commands(stored).runs
    assert {stored.groups[group]["arm"] for group in runs} == {"opportunities", "reviews", "full"}
    assert runs.items() <= every.items()


def test_trace_checks_the_shard_of_ukraine_alone(copy):
    (shard,) = (copy / "baselines").iterdir()
    file, name = f"baselines/{shard.name}", "little.contribution.0.41"
    done = ceasefire("trace", name, "--report", str(copy))
    assert done.exit_code == 0 and file in done.output and done.output.endswith(": equal\n"), done.output
    (copy / file).write_bytes((copy / file).read_bytes()[:-9])
    done = ceasefire("trace", name, "--report", str(copy))
    assert done.exit_code == 1 and f"{file}: the file does not match its checksum" in done.output


@pytest.mark.long
@pytest.mark.usefixtures("svg_only")
def test_a_users_framework_title_appears_in_text_tables_and_figures(tmp_path):
    file = tmp_path / "my-file.toml"
    file.write_text('name = "mine"\ntitle = "Watch; wait & see"\nsummary = "Nobody acts."\n', "utf-8")
    words = ["--runs", "4", "--set", "scenario.days=20", "--workers", "1", "--out", str(tmp_path / "out")]
    printed("compare", str(file), "ad-hoc", *words)
    built = write_report(tmp_path / "out")
    assert "Watch; wait & see" in built.sections[0].exhibit.paragraph
    assert rb"Watch; wait \& see" in built.files["tables/effect.tex"]
    assert b"\nmine," in built.files["tables/effect.csv"]
    assert b"Watch; wait &amp; see" in built.files["figures/estimates.svg"]
    assert trace(built.folder, built.numbers["compare.survival.mine"]).equal


def test_the_page_has_no_script_and_every_figure_has_alt_text(folder):
    text = (folder / "report" / "report.html").read_text("utf-8")
    assert "<script" not in text and "@import" not in text and "url(" not in text
    ids = re.findall(r' id="([^"]*)"', text)
    assert len(set(ids)) == len(ids) > 0 and len(re.findall(r' alt="[^"]{61,}"', text)) == 4
    assert "Does 50% of it &amp; more_of_it help, at $0?" in text
    assert "Berkemeier" in text and "tier_2" in text and "The model is not for" in text


def test_the_crate_can_be_read_and_names_every_file_and_every_shard(folder):
    from rocrate.rocrate import ROCrate

    place = folder / "report"
    crate = ROCrate(place)
    assert crate.name == "A little study"
    output = json.loads((place / "ro-crate-metadata.json").read_text("utf-8"))["@graph"]
    by_id = {entry["@id"]: entry for entry in output}
    for name, digest in digests(place).items():
        if name not in ("manifest.json", "ro-crate-metadata.json"):
            assert by_id[name]["sha256"] == digest
            assert by_id[name]["wasDerivedFrom"] == {"@id": "#runs"}
    shards = {entry["sha256"] for entry in output if str(entry.get("name", "")).endswith(".parquet")}
    assert shards == {*digests(folder / "runs").values(), *digests(folder / "baselines").values()}
    parts = {by_id[part["@id"]]["name"]: by_id[part["@id"]]["sha256"] for part in by_id["#runs"]["hasPart"]}
    assert {*parts.values()} == shards and len(parts) == 11
    results = {entry["@id"] for entry in by_id["#report"]["result"]}
    assert {"report.html", "numbers.json", "figures/estimates.pdf"} <= results
    references = re.findall(r'\{"@id": "([^"]+)"\}', json.dumps(output))
    assert {each for each in references if not each.startswith("http")} <= set(by_id)


def test_the_pdf_is_tagged_and_has_its_fonts_inside(folder):
    data = (folder / "report" / "report.pdf").read_bytes()
    assert data.startswith(b"%PDF-") and data.rstrip().endswith(b"%%EOF")
    assert b"pdfuaid" in data and b"/Lang" in data


@pytest.mark.long
def test_out_writes_the_same_report_and_never_replaces_user_files(folder, tmp_path):
    out = tmp_path / "elsewhere"
    done = ceasefire("report", str(folder), "--out", str(out), "--format", "json")
    assert done.exit_code == 0, done.output
    output = json.loads(done.stdout)
    assert output["report"] == str(out) and output["figures"] == FIGURES
    assert set(output["files"]) == set(digests(out)) == set(digests(folder / "report"))
    assert digests(out) == digests(folder / "report")
    (out / "chapter.tex").write_text("mine", "utf-8")
    done = ceasefire("report", str(folder), "--out", str(out))
    assert done.exit_code == 2 and "chapter.tex" in done.output
    assert (out / "chapter.tex").read_text("utf-8") == "mine"


def test_verify_accepts_a_report_and_detects_changes_to_it(copy):
    printed("verify", str(copy))
    page = copy / "report" / "report.html"
    page.write_bytes(page.read_bytes().replace(b"little", b"Little", 1))
    (copy / "report" / "notes.txt").write_text("mine", "utf-8")
    (copy / "report" / "numbers.tex").unlink()
    done = ceasefire("verify", str(copy))
    assert done.exit_code == 1 and "ceasefire report" in done.output
    assert "report/report.html: differs from the report's manifest" in done.output
    assert "not checked: report/notes.txt" in done.output
    assert "report/numbers.tex: is missing" in done.output


@pytest.mark.usefixtures("unrendered", "no_pdf")
def test_a_report_replaces_a_changed_one_and_has_the_users_licence_or_none(copy):
    def licence() -> object:
        output = json.loads((copy / "report" / "ro-crate-metadata.json").read_text("utf-8"))["@graph"]
        return next(entry for entry in output if entry["@id"] == "./").get("license")

    assert licence() is None
    (copy / "report" / "notes.txt").write_text("mine", "utf-8")
    (copy / "report" / "numbers.tex").unlink()
    assert ceasefire("report", str(copy), "--licence", "CC BY").exit_code == 2
    assert f"Report: {copy / 'report'}" in printed("report", str(copy), "--licence", "CC-BY-4.0")
    assert licence() == {"@id": "https://spdx.org/licenses/CC-BY-4.0"}
    assert "--licence CC-BY-4.0" in (copy / "report" / "report.html").read_text("utf-8")
    with FolderLock(copy):  # the report has released its lock
        pass
    printed("verify", str(copy))


def shard_of(copy: Path, part: str) -> Path:
    return next(path for path in sorted((copy / "runs").iterdir()) if part in path.name)


def test_a_flipped_byte_in_a_shard_is_reported(copy):
    path = shard_of(copy, "full")  # of the first point, reliability 0
    data = bytearray(path.read_bytes())
    data[len(data) // 2] ^= 1
    path.write_bytes(data)
    done = ceasefire("report", str(copy))
    assert done.exit_code == 1 and path.name in done.output and "damaged" in done.output
    done = ceasefire("trace", "little.violence_prevented_share.0", "--report", str(copy))
    assert done.exit_code == 1 and path.name in done.output and "not possible" in done.output


@pytest.mark.usefixtures("unrendered", "no_pdf")
def test_an_incomplete_folder_is_refused_unless_partial(copy):
    path = shard_of(copy, "000009")
    lines = (copy / "ledger").read_text("utf-8").splitlines(keepends=True)
    (copy / "ledger").write_text("".join(line for line in lines if path.name not in line), "utf-8")
    path.unlink()
    done = ceasefire("report", str(copy))
    assert done.exit_code == 1 and "10 of 11 shards" in done.output and "--partial" in done.output
    done = ceasefire("report", str(copy), "--partial")
    assert done.exit_code == 0, done.output
    assert "10 of 11 shards" in (copy / "report" / "report.html").read_text("utf-8")
    assert read_manifest(copy / "report") != read_manifest(copy)


@pytest.mark.usefixtures("unrendered", "no_pdf")
def test_a_killed_sweep_gives_a_partial_report_without_its_unlisted_shards(copy):
    lines = (copy / "ledger").read_text("utf-8").splitlines(keepends=True)
    kept = [line for line in lines if re.search("study.toml|provenance|observe-only", line)]
    (copy / "ledger").write_text("".join(kept), "utf-8")
    for name in ("answer.md", "answer.csv"):
        (copy / name).unlink()
    assert "Too few runs" in printed("report", str(copy), "--partial")


def test_a_folder_that_a_sweep_is_writing_is_in_use(copy):
    before = digests(copy / "report")
    with FolderLock(copy):
        assert ceasefire("report", str(copy)).exit_code == 3
    assert digests(copy / "report") == before


def test_invalid_input_and_output_folders_are_refused_unchanged(folder, copy, tmp_path):
    mine, empty = tmp_path / "mine", tmp_path / "empty"
    mine.mkdir()
    empty.mkdir()
    (mine / "thesis.tex").write_text("x", "utf-8")
    before = digests(tmp_path)
    for place in (mine, empty, tmp_path / "nowhere"):
        assert ceasefire("report", str(place)).exit_code == 2, place
    for out in (mine, mine / "thesis.tex", copy / "runs", copy, tmp_path / "no" / "where"):
        assert ceasefire("report", str(copy), "--out", str(out)).exit_code == 2, out
    for out in (copy / "report", copy / "new"):  # of another results folder
        done = ceasefire("report", str(folder), "--out", str(out))
        assert done.exit_code == 2 and "is a results folder" in done.output
    assert digests(tmp_path) == before


def test_a_number_is_found_by_name_by_macro_and_by_what_is_printed(folder, numbers):
    name, as_json = "little.violence_prevented_share.0.41", ("--format", "json")
    output = json.loads(printed("trace", name, "--report", str(folder), *as_json))
    assert (
        output["equal"]
        and output["cell_equal"]
        and output["value"] == output["recomputed"] == numbers[name].value
    )
    assert all(shard["matches"] and len(shard["sha256"]) == 64 for shard in output["shards"])
    for macro in (output["macro"], "\\" + output["macro"], output["macro"] + "Interval"):
        assert json.loads(printed("trace", macro, "--report", f"{folder}/report", *as_json)) == output
    [(text, _)] = Counter(number.text for number in numbers.values()).most_common(1)
    alike = [name for name, number in numbers.items() if number.text == text]
    listed = printed("trace", text, "--report", str(folder))
    assert len(alike) > 1 and all(f"  {name} " in listed for name in alike)
    assert "calculated again from the stored runs" in printed("trace", name, cwd=folder.parent)


def test_a_typing_error_is_answered_with_the_nearest_name(folder, tmp_path):
    done = ceasefire("trace", "little.violence_prevnted_share.0.41", "--report", str(folder))
    assert done.exit_code == 2 and "did you mean 'little.violence_prevented_share.0.41'?" in done.output
    assert ceasefire("trace", "little.violence_prevented_share.1", "--report", str(tmp_path)).exit_code == 2


def test_trace_detects_an_edited_number(copy):
    path = copy / "report" / "numbers.json"
    output = json.loads(path.read_text("utf-8"))
    output["little.violence_prevented_share.0.41"]["value"] *= 1.02
    path.write_text(json.dumps(output), "utf-8")
    done = ceasefire("trace", "little.violence_prevented_share.0.41", "--report", str(copy))
    assert done.exit_code == 1 and "NOT EQUAL" in done.output and "the stored runs give" in done.output
    assert ceasefire("verify", str(copy)).exit_code == 1


@pytest.mark.usefixtures("unrendered", "no_pdf")
def test_a_report_warns_of_failed_runs_and_changed_scenarios(tmp_path):
    place = small_sweep.sweep(tmp_path / "small")
    built = write_report(place)
    failed = pd.read_csv(built.folder / "tables" / "failures.csv")
    assert len(failed) and failed["error"].str.contains("luck ran out").all()
    assert f"{len(failed)} failed runs" in built.files["report.html"].decode()
    assert "cannot be rebuilt" in built.content.warning
    assert ceasefire("verify", str(place)).exit_code == 0
    effect = built.numbers["small.violence_prevented_share.1"]
    assert trace(place / "report", effect).equal
    assert effect.value == pytest.approx(0.5, abs=1e-6)  # violence is halved at 1


def test_frameworks_in_named_cases_are_listed(folder):
    plans = {"ours": {"framework": "article-5"}, "theirs": {"reliability": 0.5}}
    varied = {"parameters": {"plan": tuple(plans)}, "named": {"plan": plans}}
    assert framework_names(open_unchecked(folder).study.model_copy(update=varied)) == [
        "article-5",
        "multi-tier",
    ]


def test_trace_asks_for_a_report_if_a_name_is_in_several(copy, monkeypatch, tmp_path):
    (tmp_path / "results").mkdir()
    for name in ("one", "other"):
        (tmp_path / "results" / name).symlink_to(copy)
    monkeypatch.chdir(tmp_path)
    listed = ceasefire("trace", "little.violence_prevented_share.0.41").output
    assert "appears in 2 reports; choose one with --report" in listed and "by its name" not in listed


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.usefixtures("svg_only")
@pytest.mark.parametrize("seed", [2**64 - 1, 2**53 + 1])
def test_a_report_has_every_digit_of_the_seed(seed, tmp_path, monkeypatch):
    monkeypatch.setattr("ceasefire.documents.report.report_files.has_typst", lambda: False)
    printed(
        "compare", "plan", *f"--runs 4 --days 5 --workers 1 --seed {seed} --out runs".split(), cwd=tmp_path
    )
    built = write_report(tmp_path / "runs")
    for name in ("tables/estimates.tex", "report.html"):
        assert re.search(rf"seed {seed}\W", built.files[name].decode()), name
    assert {each.seed for each in read_numbers(built.folder / "numbers.json").values()} == {seed}
    assert f"seed {seed}\n" in printed("trace", "compare.survival.multi-tier", "--report", str(built.folder))


def test_a_report_of_release_2_is_verified_and_its_numbers_get_their_new_names(tmp_path):
    with tarfile.open(ROOT / "tests" / "released" / "stored-2.0.0" / "sweep-with-report.tar.xz") as archive:
        archive.extractall(tmp_path, filter="data")
    [file] = tmp_path.rglob("numbers.json")
    report = str(file.parent)
    for old, new in {
        "estimate-holds.0.8": "survival.0.8",
        "holds.marginally.observe-only": "survival.monitoring-only",
        "likely-holds_added.0.2": "contribution.0.2",
        "effect.0.8": "violence_prevented_share.0.8",
        "direct_war_before.0.2": "war_risk_to_horizon.monitoring-only",
        "failed": None,
    }.items():
        traced = json.loads(printed("trace", f"study.{old}", "--report", report, "--format", "json"))
        assert traced["new_name"] == (new and f"study.{new}") and traced["equal"] == bool(new)
    assert "new name        study.survival.0.8\n" in printed(
        "trace", "study.survived.0.8", "--report", report
    )
    next((file.parent.parent / "runs").iterdir()).write_bytes(b"damaged")
    assert ceasefire("trace", "study.failed", "--report", report).exit_code == 1
