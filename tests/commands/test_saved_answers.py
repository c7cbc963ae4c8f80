"""Several quantities on the command line, and an answer saved as a single file."""

import json
import shlex
from pathlib import Path

import pandas as pd
import pytest

import ceasefire as library
from analysis.results.exports.single_file import RENDERERS
from analysis.wording.notes import ADJUSTED
from ceasefire.commands.output import print_place
from tests.support.command_line import ceasefire, printed
from tests.support.stored_sweeps import rendering_nothing
from tests.support.toy_designs import with_outcomes

pytestmark = pytest.mark.slow
SMALL = ("--runs", "8", "--days", "30", "--workers", "1", "--fixed-parameters")
BOTH = ("--quantity", "cost", "--quantity", "war_risk")


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    place = tmp_path_factory.mktemp("saved") / "runs"
    with rendering_nothing():
        printed("sweep", "--vary", "reliability=0.2,0.8", *SMALL, "--out", str(place))
    return str(place)


def test_a_study_answers_about_every_quantity_that_is_given(tmp_path, unrendered):
    text = printed("compare", "--change", "reliability=0.9", *BOTH, *SMALL, "--out", str(tmp_path / "runs"))
    results = library.load(tmp_path / "runs")
    assert (results.study.quantity, results.study.answer.also) == ("cost", ("war_risk",))
    assert str(results) in text and " ".join(BOTH) in results.command and "--change" in results.command
    quantities = pd.read_csv(tmp_path / "runs" / "answer.csv")["quantity"]
    assert quantities.str.contains("cost").any() and quantities.str.contains("direct war").any()


def test_a_study_and_a_folder_both_state_a_result_for_each_quantity(tmp_path, unrendered):
    printed("sweep", "--vary", "reliability=0.2,0.8", *BOTH, *SMALL, "--out", str(tmp_path / "runs"))
    results = library.load(tmp_path / "runs")
    for answer in (results.answer(), results.about(["cost", "war_risk"]).answer()):
        assert "cost" in answer.results[0] and "risk of direct war" in " ".join(answer.results[1:])


def test_a_folder_answers_about_every_quantity_that_is_given(folder, tmp_path):
    text = printed("effects", folder, *BOTH, "--save", str(tmp_path / "both.csv"))
    assert str(library.load(folder).about(["cost", "war_risk"])) in text
    quantities = pd.read_csv(tmp_path / "both.csv")["quantity"]
    assert quantities.str.contains("cost").any() and quantities.str.contains("direct war").any()


def test_save_writes_only_the_answer_in_the_format_of_each_suffix(folder, tmp_path):
    names = [f"answer{suffix}" for suffix in RENDERERS]
    printed("effects", folder, *(word for name in names for word in ("--save", name)), cwd=tmp_path)
    assert sorted(path.name for path in tmp_path.iterdir()) == sorted(names)
    content = {path.suffix: path.read_bytes() for path in tmp_path.iterdir()}
    starts = {
        ".png": b"\x89PNG",
        ".pdf": b"%PDF",
        ".svg": b"<?xml",
        ".docx": b"PK",
        ".md": b"# ",
        ".tex": b"\\begin",
    }
    assert all(content[suffix].startswith(start) for suffix, start in starts.items())
    results = library.load(folder)
    assert content[".csv"] == (results.folder / "answer.csv").read_bytes()
    assert json.loads(content[".json"])["answer"] == results.displayed().paragraph
    assert ADJUSTED in " ".join(content[".txt"].decode().split())


def test_a_workbook_opens_with_the_result_and_one_row_for_each_case(folder, tmp_path):
    printed("effects", folder, "--quantity", "cost", "--save", str(tmp_path / "cost.XLSX"))
    sheets = pd.read_excel(
        tmp_path / "cost.XLSX", None, header=None, engine="calamine", keep_default_na=False
    )
    rows, cost = [*sheets["answer"].itertuples(index=False, name=None)], library.load(folder).about("cost")
    top = next(number for number, row in enumerate(rows) if row[1])
    answer = cost.displayed()
    assert " ".join(row[0] for row in rows[:top]).startswith(f"{answer.question} Result: {answer.results[0]}")
    assert f"Source: {answer.source}" in " ".join(row[0] for row in rows[top:])
    assert rows[top][1:3] == ("partners' reliability, %", "cost of all responses (deliveries a year)")
    assert [row[1] for row in rows[top + 1 : top + 3]] == [20, 80]
    assert [row[2] for row in rows[top + 1 : top + 3]] == pytest.approx(cost.tidy()["estimate"].tolist())
    assert [*sheets] == ["answer", "numbers"] and "compared_with" in sheets["numbers"].iloc[0].tolist()


@pytest.mark.parametrize(
    ("words", "named"),
    [
        (["--save", "chart.jpg"], ".png"),
        (["--save", "chart"], ".xlsx"),
        (["--save", "a.csv", "--save", "missing/a.png"], "a folder that exists"),
        (["--save", "a.csv", "--out", "export"], "no --out"),
        (["--save", "a.csv", "--quantity", "deaths"], "casualties"),
        ([*BOTH, "--why"], "a single quantity"),
    ],
)
def test_bad_input_gets_one_message_and_writes_nothing(folder, tmp_path, words, named):
    done = ceasefire("effects", folder, *words, cwd=tmp_path)
    assert done.exit_code == 2 and named in done.stderr and not [*tmp_path.iterdir()]


def test_save_never_replaces_a_file_of_the_results(folder):
    done = ceasefire("effects", folder, "--quantity", "cost", "--save", f"{folder}/answer.csv")
    assert done.exit_code == 2 and "results folder" in done.stderr


def test_only_all_prints_the_method(tmp_path, unrendered):
    words = ("compare", *SMALL, "--out", str(tmp_path / "runs"), "--resume")
    assert ADJUSTED not in " ".join(printed(*words).split())
    assert ADJUSTED in " ".join(printed(*words, "--all").split())


def empty_results_folder(place):
    place.mkdir(parents=True)
    (place / "ledger").touch()
    return place


@pytest.mark.parametrize(
    ("place", "options"),
    [("results/plan", []), ("mine", ["--results", "."]), ("my runs/plan", ["--results", "my runs"])],
)
def test_the_last_line_gives_the_command_that_shows_the_folder_in_a_browser(
    place, options, capsys, tmp_path, monkeypatch
):
    monkeypatch.chdir(tmp_path)
    results = with_outcomes({"parameters": {"arrival_hours": [18, 72]}}, lambda x: (0.7, 1, 0.05))
    print_place(empty_results_folder(Path(place)), results, everything=False)
    last_line = capsys.readouterr().out.splitlines()[-1]
    assert shlex.split(last_line.partition("run: ")[2]) == ["ceasefire", "app", *options]


@pytest.mark.parametrize("violence", [0.04, 0.06])
def test_the_last_lines_offer_why_if_outcomes_disagree(violence, tmp_path, capsys):
    design = {"parameters": {"arrival_hours": [18, 72]}}
    results = with_outcomes(
        design, lambda x: (0.8, 1, violence) if x["arrival_hours"] == 72 else (0.7, 1, 0.05)
    )
    print_place(empty_results_folder(tmp_path / "my runs"), results, everything=False)
    offered = [line for line in capsys.readouterr().out.splitlines() if "--why" in line]
    assert len(offered) == (violence > 0.05)
    assert all(
        shlex.split(line.partition("run: ")[2])[-3:] == ["--quantity", "survival", "--why"]
        for line in offered
    )
