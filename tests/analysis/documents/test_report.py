"""Test that ``ceasefire report`` and ``ceasefire trace`` are reproducible, match the runs and detect damage."""

from __future__ import annotations

import csv
import json
import re
import shutil
from collections import Counter
from dataclasses import replace
from pathlib import Path
from typing import Any

import duckdb
import numpy as np
import pandas as pd
import pytest
from scipy import optimize, stats

from analysis.documents.report.content import content, framework_names
from analysis.documents.report.main_table import main_tables
from analysis.documents.report.page_tables import table_files
from analysis.documents.report.replay import replay_commands, sweep_again
from analysis.documents.report.report_data import ReportContext, report_context
from analysis.documents.report.report_files import write_report
from analysis.documents.report.report_tables import columns_of, effect_tables, measured_table
from analysis.estimation.point_columns import joined
from analysis.formats.tables import Table, text_table
from analysis.results.study_results import Results
from analysis.storage.results_folder import open_unchecked
from analysis.wording.named_numbers import Selector, read_numbers, round_significant
from ceasefire.publishing.trace import trace
from environment.engine.compiler.kernel import ROOT
from experiments.designs.study import load_study, override
from experiments.storage.lock import FolderLock
from experiments.storage.manifest import read_manifest
from tests.support import small_sweep
from tests.support.command_line import ceasefire, in_a_process, printed
from tests.support.stored_sweeps import digests


@pytest.fixture
def folder(reported):
    """Return a results folder that contains a report."""
    return reported


@pytest.fixture
def numbers(folder):
    return read_numbers(folder / "report" / "numbers.json")


@pytest.fixture
def data(folder):
    return report_context(open_unchecked(folder))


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
    for stem in ("estimates", "incidence", "spread"):
        assert {f"figures/{stem}.{form}" for form in ("svg", "png", "pdf")} <= set(found)
    for stem in (
        "estimates",
        "likely",
        "gain",
        "effect",
        "cost",
        "endings",
        "effect-days-survived",
        "design",
        "single-runs",
    ):
        ends = (".csv", ".tex", "-tabular.tex", ".md", ".xlsx", ".dta")
        assert {f"tables/{stem}{end}" for end in ends} <= set(found)


VIOLENCE, DAYS = "violence - violence_residual", "days_survived - days_residual"
"""SQL expressions for the outcomes after variance reduction."""


def columns(folder: Path, arm: str, value: float | None, name: str) -> Any:
    """Read one arm's outcome for each replication with DuckDB, independently of the project's loader."""
    where = "arm = 'observe-only'" if value is None else f"arm = '{arm}' and reliability = {value}"
    rows = duckdb.sql(
        f"select {name} from '{folder}/runs/*.parquet' where {where} order by replication"
    ).fetchall()
    assert len(rows) == 40
    return np.array([row[0] for row in rows])


def reach(values: Any) -> float:
    """Return the distance from a mean to its lower confidence limit in standard errors, by Hall's transformation."""
    size, skew = len(values), float(stats.skew(values)) if np.ptp(values) > 0 else 0.0
    quantile = float(stats.t.ppf(0.975, size - 1))

    def straight(t: float) -> float:
        root = size**0.5
        return t + skew * t**2 / (3 * root) + (skew * t) ** 2 * t / (27 * size) + skew / (6 * root)

    limit = quantile + abs(skew) * (2 * quantile**2 + 1) / (6 * size**0.5)
    return min(limit, float(optimize.brentq(lambda t: straight(t) - quantile, -50.0, 50.0, xtol=1e-12)))


@pytest.mark.parametrize("value", [0.0, 0.41, 1.0])
def test_numbers_match_an_independent_calculation(folder, numbers, value):
    at = f"{value:g}"
    treated, control = columns(folder, "full", value, VIOLENCE), columns(folder, "", None, VIOLENCE)
    effect = numbers[f"little.effect.{at}"]
    ratio = treated.sum() / control.sum()
    assert effect.value == pytest.approx(1 - ratio, rel=1e-9, abs=1e-12)
    by_block = (ratio * control - treated).reshape(-1, 4).mean(axis=1)
    span = reach(by_block) * stats.sem(by_block) / control.mean()
    # Over two months few pairs decide, and then there is no interval.
    assert np.isnan(effect.low) or effect.value - effect.low == pytest.approx(span, rel=1e-6, abs=1e-9)
    parts = [numbers[f"little.{part}.{at}"].value for part in ("general", "immediate", "denial")]
    assert sum(parts) == pytest.approx(effect.value, abs=1e-9)
    reviewed = columns(folder, "reviews", value, VIOLENCE)
    assert parts[2] == pytest.approx((reviewed.sum() - treated.sum()) / control.sum(), abs=1e-9)
    days = columns(folder, "full", value, DAYS) - columns(folder, "", None, DAYS)
    assert numbers[f"little.days_gained.{at}"].value == pytest.approx(days.mean(), abs=1e-9)
    for side, holds in (("", f"holds.marginally.{at}"), ("_before", "holds.marginally.observe-only")):
        endings = ("survived", "collapse", "abrogation", "direct_war")
        shares = [numbers[f"little.{ending}{side}.{at}"].value for ending in endings]
        assert sum(shares) == pytest.approx(1, abs=0.005) and min(shares) >= 0  # direct war is a sum of risks
        assert shares[0] == pytest.approx(numbers[f"little.{holds}"].value, abs=1e-6)
    war = columns(folder, "full", value, "war_risk").mean() - columns(folder, "", None, "war_risk").mean()
    assert numbers[f"little.direct_war_risk.{at}"].value == pytest.approx(war, abs=1e-9)


@pytest.mark.parametrize("every", [5, pytest.param(1, marks=pytest.mark.long)])
def test_trace_reproduces_the_numbers_from_their_runs(folder, numbers, every):
    assert len(numbers) > 60
    for number in list(numbers.values())[::every]:
        traced = trace(folder / "report", number)
        assert traced.equal and traced.in_file, number.name
        assert traced.shards and not any(shard.fault for shard in traced.shards)
        if number.name.endswith((".0.41", ".1")):
            alone = any(table in number.name for table in (".estimate-", ".likely-", ".gain-"))
            assert len(traced.shards) == len(traced.scenarios) == 4 + alone, number.name
            assert {"full", "observe-only"} <= set(traced.scenarios)


def test_every_number_is_in_a_table_under_its_name(folder, numbers):
    page = (folder / "report" / "report.html").read_text("utf-8")
    for name, number in numbers.items():
        selector = Selector.parse(number.source)
        with (folder / selector.file).open(newline="", encoding="utf-8") as opened:
            assert float(selector.find(csv.DictReader(opened))) == number.value
        shown = re.search(rf'title="{re.escape(name)}">([^<]*)<', page)[1]
        scale = 100 if number.in_percent else 1
        if bound := re.match(r"&([gl])t;([\d.]+)%", shown):  # the main table never rounds to 0% or 100%
            assert (scale * number.value > float(bound[2])) == (bound[1] == "g"), name
            shown = str(scale * number.value) + shown[bound.end() :]
        for text, value in zip(
            re.findall(r"-?[\d.]+", shown), (number.value, number.low, number.high), strict=False
        ):
            assert abs(float(text) - scale * value) <= 0.5001 * scale * 10**-number.digits, name


@pytest.mark.parametrize(
    ("stored_name", "name", "row"),
    [
        ("little.holds.0.41", "little.holds.marginally.0.41", "reliability=0,"),
        ("little.attacks_before.1", "little.attacks.marginally.observe-only", "reliability=1,"),
        ("little.runs", "little.simulated", "reliability=0,"),
    ],
)
def test_a_number_of_a_stored_report_is_traced_under_any_name(
    folder, numbers, tmp_path, stored_name, name, row
):
    copy = shutil.copytree(folder, tmp_path / "copy")
    file = copy / "report" / "numbers.json"
    entry = json.loads(file.read_text("utf-8"))[name]
    entry |= {"name": stored_name, "same_as": name, "source": entry["source"].replace("reliability=0,", row)}
    file.write_text(json.dumps({stored_name: entry}), "utf-8")
    assert printed("trace", stored_name, "--report", str(copy)).endswith(": equal\n")


def test_numbers_of_a_report_of_an_earlier_release_are_reproduced(folder, numbers, monkeypatch):
    """Earlier reports had no intervals for the parts of an effect."""
    usual = Results.primary.func  # so few pairs give no interval by themselves
    with_interval = property(lambda data: usual(data).assign(general_low=-1.0, general_high=2.0))
    monkeypatch.setattr(Results, "primary", with_interval)
    for low, high, equal in ((np.nan, np.nan, True), (-1.0, 2.0, True), (-0.5, 2.0, False)):
        part = replace(numbers["little.general.1"], low=low, high=high)
        assert trace(folder / "report", part).equal == equal, low


def test_the_commands_that_replay_a_number_give_its_runs(folder, numbers):
    for command, arm, value in zip(
        numbers["little.effect.0.41"].replay, ("", "full"), (None, 0.41), strict=True
    ):
        words = command.replace("--replication K", "--replication 7").split()[1:]
        found = json.loads(printed(*words, "--format", "json"))["outcomes"]["violence"]
        assert found == pytest.approx(columns(folder, arm, value, "violence")[7], rel=1e-12)


def test_latex_tables_are_ascii_and_bare_ones_have_no_caption_or_label(folder):
    texts = {path.stem: path.read_text("utf-8") for path in (folder / "report").rglob("*.tex")}
    assert all(text.isascii() for text in texts.values())
    bare = texts["effect-tabular"]
    assert bare.splitlines()[1].startswith(r"\begin{tabular}") and bare.rstrip().endswith(r"\end{tabular}")
    assert r"\toprule" in bare and not re.search(r"caption|label|\{table\}", bare)


@pytest.mark.parametrize("rows", [1, 41])
def test_a_table_with_cyrillic_letters_names_the_font_encoding_that_it_needs(rows):
    for label, needed in (("Київ", True), ("Kyiv", False)):
        files = table_files(text_table(["place"], "l", [[label]] * rows, "places"), "study")
        for ending in (".tex", "-tabular.tex"):
            assert (rb"\usepackage[T2A]{fontenc}" in files[ending].splitlines()[0]) == needed


def test_macros_have_unique_alphabetic_names_and_the_right_values(folder, numbers):
    text = (folder / "report" / "numbers.tex").read_text("utf-8")
    defined = re.findall(r"^\\newcommand\{\\([A-Za-z]+)\}\{(.*)\}(?:% (.*))?$", text, re.MULTILINE)
    assert len({name for name, *_ in defined}) == text.count("newcommand") == text.count("gdef")
    named = {name: shown.replace(r"\ensuremath{-}", "-") for _, shown, name in defined if name}
    assert named == {name: number.text for name, number in numbers.items()}


def test_shares_have_macros_in_per_cent_that_can_be_traced(folder):
    number = read_numbers(folder / "report" / "numbers.json")["little.effect.1"]
    macro, text = "CfLittleEffectAtOnePercent", f"{100 * number.value:.0f}"
    assert f"{{\\{macro}}}{{{text}}}" in (folder / "report" / "numbers.tex").read_text("utf-8")
    for typed in (macro, f"{text}%"):
        assert "little.effect.1 " in ceasefire("trace", typed, "--report", str(folder)).output


def test_the_report_begins_with_the_answer_table_and_figure_of_the_sweep(folder, numbers, data):
    for column, quantity in (("holds_added", "contribution"), ("gained", "gain"), ("holds", "survival")):
        number, row = numbers[f"little.likely-{column}.0.41"], Results(folder).estimate(quantity, 1)
        expected = [row.value, row.p05, row.p95]
        assert [number.value, number.low, number.high] == pytest.approx(expected, nan_ok=True)
    answer, (table,) = Results(folder).answer(), main_tables(data)
    assert content(data, [], []).lead == answer.paragraph
    assert {row[1].split()[0] for row in table.body} == {row[1] for row in answer.rows}
    assert [note for note in (*answer.warnings, *answer.advice) if note not in table.note] == []


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
@pytest.mark.parametrize("fixed", [False, True])
def test_numbers_json_has_exactly_the_rows_of_the_table_of_estimates(tmp_path, monkeypatch, fixed):
    monkeypatch.setattr("analysis.documents.report.report_files.has_typst", lambda: False)
    study = 'name = "tiny"\ntitle = "T"\nquestion = "Q?"\nruns = 80\ndays = 90\n[parameters]\nreliability = [0.5]\n'
    (tmp_path / "tiny.toml").write_text(study, "utf-8")
    out, flags = tmp_path / "out", ["--fixed-parameters"] * fixed
    printed("sweep", str(tmp_path / "tiny.toml"), "--out", str(out), "--workers", "1", *flags)
    built = write_report(out)
    numbers = read_numbers(out / "report" / "numbers.json")
    rows = Results(out).estimates.query("quantity == 'holds'").set_index(["framework", "baseline"])
    names = {
        ("monitoring only", ""): ["estimate-holds_monitoring_only", "likely-holds_before.0.5"],
        ("Ukraine alone", ""): ["estimate-holds_ukraine_alone", "likely-holds_ukraine_acts.0.5"],
        ("multi-tier", ""): ["estimate-holds.0.5", "likely-holds.0.5"],
        ("multi-tier", "Ukraine alone"): ["estimate-holds_over_ukraine_alone.0.5", "likely-holds_added.0.5"],
    }
    for key, own in names.items():
        expected = rows.loc[key, ["estimate", *(("low", "high") if fixed else ("p05", "p95"))]].to_numpy(
            float
        )
        assert fixed or not np.isnan(expected).any()
        for name in own[:1] if fixed else own:
            number = numbers[f"tiny.{name}"]
            np.testing.assert_equal(
                [number.value, number.low, number.high], [*map(round_significant, expected)]
            )
            assert trace(built.folder, number).equal
    assert rows.loc[("multi-tier", "Ukraine alone"), "estimate"] != 0
    assert ("tiny.threshold" in numbers) == fixed != any(".likely-" in name for name in numbers)
    kind = "at fixed parameters" if fixed else "calibrated parameter sets"
    assert all(kind in table.caption for table in built.content.tables)
    assert all(("--fixed-parameters" in each) == fixed for each in numbers["tiny.estimate-holds.0.5"].replay)


def test_the_replay_of_ukraine_alone_gives_its_stored_run(data, numbers):
    (command,) = numbers["little.estimate-holds_ukraine_alone"].replay
    words = command.replace("--replication K", "--replication 7").split()[1:]
    found = json.loads(printed(*words, "--format", "json"))["outcomes"]["violence"]
    assert found == pytest.approx(data.baseline_runs.set_index("replication")["violence"][7], rel=1e-12)


def test_the_command_of_a_built_in_study_repeats_its_horizon_and_its_kind_of_run():
    study = override(load_study("reliability"), "test", seed=3, runs=8)
    assert sweep_again(study) == "ceasefire sweep reliability --runs 8 --seed 3"
    changed = override(study, "test", days=30.0, fixed_parameters=True)
    assert sweep_again(changed) == f"{sweep_again(study)} --days 30 --fixed-parameters"


def test_without_the_design_no_command_is_guessed_for_a_baseline(data, monkeypatch):
    monkeypatch.setattr("analysis.documents.report.replay.MOST_RESOLVED", 0)
    runs = replay_commands(data.stored).runs
    assert {data.stored.groups[group]["arm"] for group in runs} == {"opportunities", "reviews", "full"}
    assert runs.items() <= data.commands.runs.items()


def test_ukraine_acting_is_the_second_row_and_partners_add_the_rest(folder, numbers):
    rows = (folder / "report" / "tables" / "gain.md").read_text("utf-8").splitlines()[2:]
    assert [row.split("|")[1].strip() for row in rows] == [
        "monitoring only",
        "Ukraine alone",
        "0%",
        "41%",
        "100%",
    ]
    acts, added = numbers["little.gain-holds_ukraine_acts.0"], numbers["little.gain-holds_added.1"]
    assert acts.value == numbers["little.holds.marginally.0"].value
    assert added.value == pytest.approx(numbers["little.holds.marginally.1"].value - acts.value, abs=1e-8)
    assert b"Ukraine alone" in (folder / "report" / "figures" / "estimates.svg").read_bytes()


@pytest.mark.parametrize(
    "name", ["estimate-holds_over_ukraine_alone", "likely-holds_added", "gain-holds_added"]
)
def test_trace_checks_the_shard_of_ukraine_alone_and_needs_no_derived_file(copy, name):
    (shard,) = (copy / "baselines").iterdir()
    file, name = f"baselines/{shard.name}", f"little.{name}.0.41"
    done = ceasefire("trace", name, "--report", str(copy))
    assert done.exit_code == 0 and file in done.output and done.output.endswith(": equal\n"), done.output
    (copy / file).write_bytes((copy / file).read_bytes()[:-9])
    done = ceasefire("trace", name, "--report", str(copy))
    assert done.exit_code == 1 and f"{file}: the file does not match its checksum" in done.output
    assert ceasefire("trace", "little.effect.0.41", "--report", str(copy)).exit_code == 0


@pytest.mark.long
@pytest.mark.usefixtures("svg_only")
def test_a_users_framework_title_appears_in_text_tables_and_figures(tmp_path):
    file = tmp_path / "my-file.toml"
    file.write_text('name = "mine"\ntitle = "Watch; wait & see"\nsummary = "Nobody acts."\n', "utf-8")
    words = ["--runs", "4", "--set", "scenario.days=20", "--workers", "1", "--out", str(tmp_path / "out")]
    printed("compare", str(file), "ad-hoc", *words)
    built = write_report(tmp_path / "out")
    assert "Watch; wait & see" in built.content.lead
    assert rb"Watch; wait \& see" in built.files["tables/effect.tex"]
    assert b"mine,framework,mine," in built.files["tables/effect.csv"]
    assert b"Watch; wait &amp; see" in built.files["figures/estimates.svg"]
    assert trace(built.folder, built.numbers["compare.gain-holds.mine"]).equal


def test_the_page_has_no_script_and_every_figure_has_alt_text(folder):
    text = (folder / "report" / "report.html").read_text("utf-8")
    assert "<script" not in text and "@import" not in text and "url(" not in text
    ids = re.findall(r' id="([^"]*)"', text)
    assert len(set(ids)) == len(ids) > 0 and len(re.findall(r' alt="[^"]{61,}"', text)) == 3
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
    assert output["report"] == str(out) and set(output["figures"]) == {"estimates", "incidence", "spread"}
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
    done = ceasefire("trace", "little.effect.0", "--report", str(copy))
    assert done.exit_code == 1 and path.name in done.output and "not possible" in done.output
    done = ceasefire("trace", "little.effect.1", "--report", str(copy))
    assert done.exit_code == 0, "a number whose own runs are intact can still be traced"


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
    name, as_json = "little.effect.0.41", ("--format", "json")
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
    done = ceasefire("trace", "little.efect.0.41", "--report", str(folder))
    assert done.exit_code == 2 and "did you mean 'little.effect.0.41'?" in done.output
    assert ceasefire("trace", "little.effect.1", "--report", str(tmp_path)).exit_code == 2


def test_trace_detects_an_edited_number(copy):
    path = copy / "report" / "numbers.json"
    output = json.loads(path.read_text("utf-8"))
    output["little.effect.0.41"]["value"] *= 1.02
    path.write_text(json.dumps(output), "utf-8")
    done = ceasefire("trace", "little.effect.0.41", "--report", str(copy))
    assert done.exit_code == 1 and "NOT EQUAL" in done.output and "the stored runs give" in done.output
    assert ceasefire("verify", str(copy)).exit_code == 1


@pytest.mark.usefixtures("unrendered", "no_pdf")
def test_a_report_warns_of_failed_runs_and_changed_scenarios(tmp_path):
    place = small_sweep.sweep(tmp_path / "small")
    built = write_report(place)
    failed = [table for table in built.content.tables if table.name == "failures"]
    assert failed and "luck ran out" in failed[0].csv()
    assert built.numbers["small.failed"].value == len(failed[0].frame) > 0
    assert "runs failed" in built.content.warning and "cannot be rebuilt" in built.content.warning
    assert ceasefire("verify", str(place)).exit_code == 0
    assert trace(place / "report", built.numbers["small.effect.0.5"]).equal
    assert built.numbers["small.effect.1"].value == pytest.approx(0.5, abs=1e-6)  # violence is halved at 1
    (runs,) = (table for table in built.content.tables if table.name == "single-runs")
    replays = {row[1].text: row[-1].text for row in runs.rows}
    assert "--framework multi-tier" in replays["median violence"]
    assert replays["most violence with monitoring only"] == "-", "the study does not say how to run that arm"


def test_each_design_point_has_its_own_horizon(folder):
    data = report_context(open_unchecked(folder))
    varied = {"days": None, "parameters": {"scenario.days": (30.0, 90.0)}}
    other = open_unchecked(folder)
    other.study = other.study.model_copy(update=varied)
    assert data.horizons == [60.0] * 3
    assert ReportContext(other, data.runs, data.commands).horizons == [30.0, 90.0]


def test_frameworks_in_named_cases_are_listed(data):
    plans = {"ours": {"framework": "article-5"}, "theirs": {"reliability": 0.5}}
    varied = {"parameters": {"plan": tuple(plans)}, "named": {"plan": plans}}
    assert framework_names(data.stored.study.model_copy(update=varied)) == ["article-5", "multi-tier"]


def effect_table(data: ReportContext, rows: pd.DataFrame) -> Table:
    """Return a report table with only the column of effects."""
    return measured_table(data, rows, columns_of("effect")[:1], name="effect", title="", caption="")


def test_values_that_differ_only_in_punctuation_get_distinct_names(folder):
    data = report_context(open_unchecked(folder))
    names = ("< 24 h", "> 24 h", "later")
    study = data.stored.study.model_copy(update={"parameters": {"delay": names}})
    rows = joined(data.results.primary).assign(parameter="delay", value=names)
    stored = open_unchecked(data.stored.folder)
    stored.study = study
    other = ReportContext(stored, data.runs, data.commands)
    table = effect_table(other, rows)
    assert [each.name.split(".", 2)[2] for each in table.numbers] == ["24-h-1", "24-h-2", "later"]


def test_the_command_of_a_trace_can_be_pasted_into_a_shell(data):
    rows = joined(data.results.primary).assign(value=["a", "b", "15|50"])
    table = effect_table(data, rows)
    assert "ceasefire trace 'little.effect.15|50'" in dict(content(data, [table], []).again).values()


def test_shares_of_endings_use_the_sample_size_of_their_own_arm(folder):
    data = report_context(open_unchecked(folder))
    lost = (data.runs["arm"] == "full") & (data.runs["replication"] < 10)
    (table,) = (
        each
        for each in effect_tables(ReportContext(data.stored, data.runs[~lost], data.commands))
        if each.name == "endings"
    )
    assert {number.runs for number in table.numbers if "_before" in number.name} == {40}
    assert {number.runs for number in table.numbers if "_before" not in number.name} == {30}


def test_trace_asks_for_a_report_if_a_name_is_in_several(copy, monkeypatch, tmp_path):
    (tmp_path / "results").mkdir()
    for name in ("one", "other"):
        (tmp_path / "results" / name).symlink_to(copy)
    monkeypatch.chdir(tmp_path)
    listed = ceasefire("trace", "little.effect.0.41").output
    assert "appears in 2 reports; choose one with --report" in listed and "by its name" not in listed


@pytest.mark.slow_cases(2)
@pytest.mark.slow
@pytest.mark.usefixtures("svg_only")
@pytest.mark.parametrize("seed", [20270105113017, 2**64 - 1, 2**53 + 1, 7])
def test_every_file_of_a_report_has_every_digit_of_the_seed(seed, tmp_path, monkeypatch):
    monkeypatch.setattr("analysis.documents.report.report_files.report_pdf", lambda _: b"")
    monkeypatch.setattr("analysis.documents.report.figures._single_points", lambda _: ())
    printed(
        "compare", "plan", *f"--runs 4 --days 5 --workers 1 --seed {seed} --out runs".split(), cwd=tmp_path
    )
    built = write_report(tmp_path / "runs")
    tables = built.folder / "tables"
    for frame in (
        pd.read_csv(tables / "design.csv", dtype=str),
        pd.read_excel(tables / "design.xlsx", dtype=str, engine="calamine"),
        pd.read_excel(built.folder / "tables.xlsx", "design", dtype=str, engine="calamine"),
        pd.read_stata(tables / "design.dta"),
    ):
        assert frame.set_index("name").loc["seed", "value"] == str(seed)
    for name in ("tables/design.md", "tables/design.tex"):
        assert re.search(rf"seed\W+{seed}\W", built.files[name].decode()), name
    assert f"\\CfCompareSeed}}{{{seed}}}" in built.files["numbers.tex"].decode()
    stored = read_numbers(built.folder / "numbers.json")["compare.seed"]
    assert stored.value == stored.seed == seed
    traced = printed("trace", "compare.seed", "--report", str(built.folder))
    assert traced.startswith(f"compare.seed = {seed}\n") and traced.endswith(f"{seed}: equal\n")
    assert "the file agrees" in traced
