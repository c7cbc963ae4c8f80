"""Every kind of folder gives a report that begins with its own answer, and names each number once."""

import random
import re
import shutil
import subprocess
from dataclasses import replace
from functools import partial

import pytest

import ceasefire
from analysis.answers.number_rows import NumberRow
from analysis.estimation.reported import Estimate
from analysis.storage.results_folder import open_results
from analysis.wording.named_numbers import macros, number, read_numbers
from ceasefire.documents.report.number_names import NumberNames
from ceasefire.documents.report.report_files import write_report
from ceasefire.documents.report.sections import Section, by_name, folder_result, sections_of
from ceasefire.publishing.trace import candidates, trace
from environment.errors import CeasefireError
from experiments.designs.study import parse_study
from tests.shown_numbers import reading
from tests.shown_numbers.invented_runs import invented_model
from tests.shown_numbers.kinds import KINDS
from tests.support.tiers import long_except

MAKERS = {name: partial(kind.make, runs=kind.runs) for name, kind in KINDS.items()}
MAKERS["design"] = partial(
    ceasefire.design, {"reliability": [0.2, 0.6, 0.9]}, limit={"war_risk": "4.5%"}, runs=80, draws=0
)


def made(kind):
    with invented_model():
        return MAKERS[kind](out="runs", workers=1, figures=False, progress=False)


def latex_log(report):
    """Compile the macros and all tables of a report, and return what pdfLaTeX prints."""
    lines = [r"\documentclass{article}\usepackage{booktabs}\input{numbers}\begin{document}"]
    lines += [
        rf"\input{{tables/{path.name}}}\clearpage"
        for path in report.glob("tables/*.tex")
        if "tabular" not in path.name
    ]
    lines += [rf"\sbox0{{\input{{tables/{path.name}}}}}" for path in report.glob("tables/*-tabular.tex")]
    (report / "main.tex").write_text("\n".join([*lines, r"\end{document}"]), "utf-8")
    words = ["pdflatex", "-interaction=nonstopmode", "-draftmode", "main.tex"]
    done = subprocess.run(words, cwd=report, capture_output=True, errors="replace", check=False)
    assert done.returncode == 0, done.stdout
    return done.stdout


@pytest.mark.slow
@pytest.mark.usefixtures("no_pdf")
@pytest.mark.parametrize("kind", long_except(MAKERS, "what-if", "design"))
def test_a_report_begins_with_the_printed_answer_and_each_number_traces_as_equal(kind, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(Section, "chart", None)
    result = made(kind)
    built = write_report(result.folder)
    exhibit = result.displayed()
    assert built.sections[0].exhibit.text() == str(result)
    assert built.files["tables/estimates.csv"] == (result.folder / "answer.csv").read_bytes()
    page = built.files["report.html"].decode()
    shown = [[[*map(reading.flat, row)] for row in table] for table in reading.html_tables(page)]
    assert shown[: len(exhibit.tables)] == [
        [[*map(reading.flat, row)] for row in table] for table in exhibit.tables
    ]
    assert all(f"<dt>{part.label}</dt>" in page for part in (*exhibit.above(), *exhibit.below()))

    assert all(row.key for section in built.sections for row in section.exhibit.numbers())
    assert not any(macro.endswith("Again") for macro in macros(built.numbers).values())
    reopened = [*sections_of(folder_result(open_results(result.folder)))]  # once, instead of for each number
    monkeypatch.setattr("ceasefire.publishing.trace.sections_of", lambda _: reopened)
    monkeypatch.setattr("ceasefire.publishing.trace.folder_result", lambda _: None)
    numbers = read_numbers(built.folder / "numbers.json")
    assert numbers
    for each in numbers.values():
        traced = trace(built.folder, each)
        assert traced.equal and traced.in_file and traced.shards, each.name
    if shutil.which("pdflatex"):
        assert not re.findall(r"Overfull.*|too large.*", latex_log(built.folder))


@pytest.mark.slow
def test_wording_changes_no_name(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    folder = made("grid at fixed parameters").folder

    def described():
        stored = open_results(folder)
        [section, *_] = sections_of(folder_result(stored))
        return {each.name: each.what for each in section.numbers(stored.study)}

    before = described()
    monkeypatch.setattr(
        "analysis.estimation.vocabulary.Measure.noun", property(lambda own: f"the {own.name}!")
    )
    after = described()
    assert before.keys() == after.keys() and before != after
    assert "study.cost.reliability-0.9.arrival_hours-72.vs.reliability-0.2" in before


def test_different_cases_have_different_names_and_macros():
    rng = random.Random(1)
    labels = ["< 24 h", "> 24 h", "Київ", "Львів", "Ukraine alone", "$5 & more", "later", "Later"]
    for _ in range(30):
        parameters = {"reliability": rng.sample([0.1, 0.2, 0.25, 1.0], 2), "arrival_hours": [12, 12.5]}
        named = {"option": {label: {"troops": 1000 * k} for k, label in enumerate(rng.sample(labels, 4), 1)}}
        fields = {"parameters": dict(rng.sample([*parameters.items()], rng.randint(0, 2))), "named": named}
        study = parse_study(fields, "test")
        cases = [{"framework": "multi-tier", **row} for row in study.grid()] + [
            {"framework": "Ukraine alone"}
        ]
        rows = [NumberRow(case, "", "%", Estimate(), key="survival") for case in cases]
        rows += [row._replace(versus=start.case) for row in rows[:4] for start in rows if start != row]
        names = [*map(NumberNames(study).name, rows)]
        assert len({*names}) == len({*macros(names).values()}) == len(rows)


def test_a_name_follows_from_its_label_and_not_from_its_position():
    labels = [
        "слабка",
        "сильна",
        "план А",
        "план Б",
        "< 24 h",
        "> 24 h",
        "a b",
        "a_b",
        "弱",
        "强",
        "Ukraine alone",
    ]

    def macros_by_label(order):
        study = parse_study({"named": {"option": {label: {"troops": 1000} for label in order}}}, "test")
        rows = [NumberRow({"option": label}, "", "%", Estimate(), key="survival") for label in order]
        return dict(zip(order, macros(map(NumberNames(study).name, rows)).items(), strict=True))

    named = macros_by_label(labels)
    assert named["слабка"] == ("study.survival.slabka", "CfStudySurvivalAtSlabka")
    for seed in range(5):
        assert macros_by_label(random.Random(seed).sample(labels, len(labels))) == named


def test_a_printed_value_finds_its_number_and_a_name_never_has_two_values():
    share = number("study.survival.1", 0.7168, digits=2, in_percent=True)
    rate = number("study.major_attacks.1", 71.7, digits=0)
    numbers = by_name([share, rate, replace(share, what="in a later table")])
    assert numbers[share.name].what == ""
    for typed, found in {"71.7%": [share], "+72": [share, rate], "0.72": [share], "73%": []}.items():
        assert candidates(numbers, typed) == found
    with pytest.raises(CeasefireError, match="two numbers"):
        by_name([share, replace(share, value=0.5)])
