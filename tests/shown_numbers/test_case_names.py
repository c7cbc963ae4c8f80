"""A case's name stays text on every route, even if it reads as a number, a missing value or a formula."""

import io
import random
import re

import pandas as pd
import pytest

import ceasefire
from analysis.estimation.panel import numeric_values
from analysis.formats.table_files import csv_text, read_table, with_copies
from experiments.designs.study import parse_study
from tests.shown_numbers.invented_runs import invented_model
from tests.support.command_line import ROOT, printed

NUMBERS = ("1.1", "1.10", "007", "1e3", "-5")
OTHERS = ("NA", "None", "nan", "true", "", "-5%", "=a", "'quoted'", "a, b")


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("seed", range(10))
def test_names_come_back_from_a_table_and_its_copies_as_they_were_written(seed):
    rng = random.Random(seed)
    names = rng.sample(rng.choice([NUMBERS, OTHERS, NUMBERS + OTHERS]), 3)
    text = csv_text(pd.DataFrame({"name": names, "effect": [0.5, None, 2.0]}))
    copies = with_copies({"table.csv": text})
    stata = pd.read_stata(io.BytesIO(copies["table.dta"]))
    for table in (read_table(text.encode()), stata):
        assert table["name"].tolist() == names
        assert table["effect"].sum() == 2.5


def drafts(names, **fields):
    cases = {name: {"arrival_hours": 12 + 24 * place} for place, name in enumerate(names)}
    return {"name": "drafts", "question": "Do the drafts differ?", "named": {"draft": cases}, **fields}


@pytest.mark.parametrize("names", [("1.1", "1.10"), ("007", "1e3"), ("1", "2")])
def test_named_cases_get_no_slope(names):
    study = parse_study(drafts(names, parameters={"reliability": [0.2, 0.8]}), "test")
    values = pd.DataFrame(study.rows())
    assert values.apply(numeric_values).notna().all().to_dict() == {"draft": False, "reliability": True}


@pytest.mark.slow
def test_every_documented_way_to_read_a_table_keeps_cases_that_pandas_calls_missing(tmp_path):
    names = ["None", "NA", "N/A", "null", "NULL", "nan", "NaN", "<NA>"]
    ceasefire.sweep(drafts(names), runs=4, days=10, out=tmp_path, workers=1, figures=False, progress=False)
    pages = [ROOT / "README.md", *(ROOT / "docs").rglob("*.md"), *(ROOT / "examples").glob("*.py")]
    calls = [
        found for page in pages for found in re.findall(r"read_csv\([^,)]*(.*?)\)", page.read_text("utf-8"))
    ]
    assert calls
    for options in calls:
        for file, column in (("runs.csv", "case"), ("runs.csv", "draft"), ("answer.csv", "draft")):
            table = eval(f"pd.read_csv(path{options})", {"pd": pd, "path": tmp_path / file})
            assert {*names} <= {*table[column]}, (file, column)
            assert table.iloc[:, -1].dtype != object
    assert {*names} <= {*ceasefire.load(tmp_path).tidy("survival")["draft"]}


@pytest.mark.long
def test_a_sweep_treats_names_that_read_as_numbers_like_any_others(tmp_path):
    outputs, fields = [], {"parameters": {"reliability": [0.2, 0.8]}}
    for number, own_names in enumerate([("1.1", "1.10"), ("first", "second")]):
        runs, export = tmp_path / f"runs-{number}", tmp_path / f"export-{number}"
        with invented_model():
            results = ceasefire.sweep(
                drafts(own_names, **fields), runs=40, out=runs, workers=1, progress=False
            )
        printed("effects", str(runs), "--all", "--out", str(export))
        assert set(results.tidy("survival")["draft"].dropna()) == set(own_names)
        [chart] = results.figure_files(["svg"]).values()
        assert all(name in chart.decode() for name in own_names)
        row_counts = {file.name: len(pd.read_csv(file)) for file in export.glob("*.csv")}
        outputs.append((row_counts, sorted(file.name for file in (runs / "figures").iterdir())))
    assert outputs[0] == outputs[1]
