"""`ceasefire.design` for people who disagree: the choice, the folder, and the file as people save it."""

import json
import shlex
from pathlib import Path

import numpy as np
import pandas as pd
import pytest
import xlsxwriter
from matplotlib.figure import Figure

import ceasefire
from analysis.estimation.choice import Risk, Stage
from analysis.estimation.estimates import Paired
from analysis.estimation.regret import worst_regret
from ceasefire import BadInput
from ceasefire.api.view_files import read_views
from experiments.designs.study import parse_study
from experiments.designs.views import checked_views, views_csv
from experiments.running import shards
from tests.api.test_design import QUIET, files_of, in_this_process, invented, says  # noqa: F401
from tests.shown_numbers import invented_runs
from tests.shown_numbers.invented_runs import agreement, level, strength
from tests.support.command_line import ROOT, printed
from tests.support.outputs import box_texts, boxed_text, read_memo

pytestmark = pytest.mark.slow
EXAMPLE = ROOT / "examples" / "views.csv"
VIEWS = {
    "Hawk": {"bad_faith": 0.3, "reliability": 0.6},
    "Sceptic": {"reliability": 0.14, "arrival_hours": 168},
    "Optimist": {"reliability": 0.8},
}
FRAMEWORKS = {"framework": ["snapback", "plan"]}
STUDY = parse_study({"parameters": {**FRAMEWORKS, "troops": [9000, 30_000]}}, "test")
RELIABILITIES = {"Low": {"reliability": 0.0}, "High": {"reliability": 0.9}}


def read(source):
    return checked_views(read_views(source), STUDY)


@pytest.mark.parametrize("seed", range(5))
def test_the_least_worst_regret_within_every_limit_is_chosen(seed):
    rng = np.random.default_rng(seed)
    gains, risks = rng.random((2, 4, 9))

    def exact(values):
        return Paired.mean(np.tile(values, (20, 1)))

    by_view = [
        Stage(np.arange(9), exact(gain), [Risk(exact(risk), 0.85)])
        for gain, risk in zip(gains, risks, strict=True)
    ]
    regrets = (gains.max(axis=1, keepdims=True) - gains).max(axis=0)
    assert worst_regret(by_view).gain.value == pytest.approx(-regrets)
    assert worst_regret(by_view).best() == np.where(risks.max(axis=0) <= 0.85, regrets, np.inf).argmin()


@pytest.mark.parametrize(("limit", "choice"), [(0.06, "the plan"), (0.045, "snapback")])
def test_the_exhibit_has_the_true_levels_and_regrets(limit, choice):
    """The plan's risk is 1.7% under one view and 5.4% under the other, and snapback's at most 3.9%."""
    result = invented(FRAMEWORKS, views=RELIABILITIES, limit={"war_risk": limit}, runs=80, out="out")
    exhibit = result.displayed()
    assert exhibit.question == "What should we choose, under both views?"
    assert exhibit.results[0].endswith(f"under every view, the best of 2 options is {choice}.")
    assert exhibit.results[2] == "For Low, no option makes a clear difference."
    strengths = {
        "snapback": (2, strength(0.9, framework="snapback")),
        "the plan": (2, strength(0.9)),
        "Ukraine alone": (1, 1),
    }
    for row, (name, by_view) in zip(exhibit.rows, strengths.items(), strict=True):
        levels = np.array([level("survival", each) for each in by_view])
        regret = ([level("survival", each) for each in strengths["the plan"]] - levels).max()
        assert row[0] == (f"{name} (chosen)" if name == choice else name)
        assert [float(cell.rstrip("%")) for cell in row[1:4]] == pytest.approx(
            [*100 * levels, 100 * regret], abs=0.51
        )
    assert ("over the limit" in exhibit.rows[1][4]) == (choice == "snapback")
    assert "High: partners' reliability: 90%" in exhibit.given
    assert str(ceasefire.load("out")) == str(result)
    assert "reliability" not in Path("out/choice.toml").read_text("utf-8").partition("framework_settings")[0]
    assert [label.get_text() for label in result.plot(Figure().subplots()).get_legend().get_texts()] == [
        *RELIABILITIES
    ]


@pytest.mark.long
def test_many_views_have_a_row_each_and_many_options_keep_the_best_of_each_view_as_yardstick():
    views = {f"expert {number}": {"reliability": number / 10} for number in range(1, 6)}
    hours = {"arrival_hours": [*range(8, 80, 4)]}
    result = invented(hours, views=views, limit={"war_risk": 0.0365}, runs=80, out="out")
    chosen = result.settings["arrival_hours"]
    assert level("war_risk", strength(0.5, chosen)) <= 0.0365 < level("war_risk", strength(0.5, 8))
    regret = 100 * (level("survival", strength(0.5, 8)) - level("survival", strength(0.5, chosen)))
    assert [row[0] for row in result.answer().rows] == [*views]
    numbers = pd.read_csv("out/answer.csv").query("chosen")
    assert numbers.loc[
        numbers["quantity"].str.startswith("worst regret"), "estimate"
    ].item() == pytest.approx(regret)


def test_no_option_within_the_limit_gives_no_choice():
    result = invented(FRAMEWORKS, views=RELIABILITIES, limit={"war_risk": 0.02}, runs=40)
    assert result.settings is None and says(result, "none of 2 options is shown to qualify")


def test_views_work_for_talks():
    views = {"Soft": {"talks.pressure": 0.1}, "Hard": {"talks.pressure": 0.5}}
    study = {"talks.protocol": ["mediated", "alternating"]}
    result = invented(study, views=views, quantity="max:agreed", limit={"talks_war_risk": 0.05}, runs=80)
    levels = [float(cell.rstrip("%")) / 100 for cell in result.answer().rows[0][1:3]]
    assert levels == pytest.approx([agreement(strength(0.1)), agreement(strength(0.5))])
    assert result.settings == {"talks.protocol": "mediated"}


def test_an_interrupted_choice_resumes_only_with_the_same_views(monkeypatch):
    def interrupted(task):
        if Path(task.folder).name == "finalists" and not task.name.startswith("000000"):
            raise KeyboardInterrupt
        return shards.run_shard(task)

    asked = {"views": RELIABILITIES, "runs": 40}
    invented(FRAMEWORKS, out="whole", **asked)
    with monkeypatch.context() as patch, pytest.raises(KeyboardInterrupt):
        patch.setattr(invented_runs, "run_shard", interrupted)
        invented(FRAMEWORKS, out="out", **asked)
    with pytest.raises(BadInput, match=r"views: .*as in out"):
        invented(FRAMEWORKS, out="out", resume=True, **asked | {"views": VIEWS})
    invented(FRAMEWORKS, out="out", resume=True, **asked | {"views": "out/search/views.csv"})
    whole, resumed = files_of("whole"), files_of("out")
    assert {name for name in whole if whole[name] != resumed[name]} <= {"ledger", "provenance.json"}


@pytest.mark.long
def test_three_views_and_three_frameworks_have_the_numbers_of_nine_comparisons():
    frameworks = ["plan", "snapback", "collective-defence"]
    words = ["--vary", f"framework={','.join(frameworks)}", "--views", str(EXAMPLE), "--limit", "war_risk=9%"]
    printed("design", *words, "--runs", "40", "--workers", "1", "--out", "out")
    result, numbers = ceasefire.load("out"), ["estimate", "p05", "p95", "mc_error"]
    tidy = result.tidy("survival", "war_risk", "survival_ukraine_alone").replace("multi-tier", "plan")
    for (framework, view), rows in tidy.groupby(["framework", "view"]):
        compared = ceasefire.compare(framework, settings=VIEWS[view], runs=40, **QUIET)
        np.testing.assert_array_equal(rows[numbers], compared.tidy(*rows["quantity"])[numbers])
    assert len(tidy) == 27 and json.loads(printed("verify", "out", "--format", "json"))["unchecked"] == []
    printed("report", "out")

    memo = read_memo(result.memo("memo.docx"))
    assert box_texts(memo) == [boxed_text(result.displayed())]
    annex = [each.text for each in memo.paragraphs if each.style.name == "macro"]
    for name, text in zip(("study.toml", "views.csv"), annex, strict=True):
        Path(name).write_text(text, "utf-8")
    instructions = next(each.text for each in memo.paragraphs if "ceasefire design" in each.text)
    repeat = shlex.split(instructions.partition("run: ceasefire ")[2])
    assert (
        json.loads(printed(*repeat, "--workers", "1", "--format", "json"))["tidy"] == result.to_dict()["tidy"]
    )


def workbook(rows, merged="", formula=""):
    with xlsxwriter.Workbook("views.xlsx") as book:
        book.add_worksheet().write(0, 0, "Read me first")
        sheet = book.add_worksheet()
        if merged:
            sheet.merge_range(merged, "")
        for number, row in enumerate(rows):
            sheet.write_row(number, 0, row)
        if formula:
            sheet.write_formula("B2", formula, None, "")
    return "views.xlsx"


def saved(text, encoding="utf-8"):
    Path("views.csv").write_bytes(text.encode(encoding))
    return "views.csv"


PERCENTAGES = (
    "Our experts\r\n\r\n;;Hawk;Sceptic;Optimist\r\n"
    ";bad_faith;30%;;\r\n;reliability ;0,6;14 %;0,80\r\n;arrival_hours;;168\r\n"
)
ROWS = [
    [None, *VIEWS],
    ["bad_faith", 0.3],
    [],
    ["reliability", 0.6, "0.14", 0.8],
    ["arrival_hours", None, 168.0],
]
SOURCES = {
    "the example": lambda: EXAMPLE,
    "as stored": lambda: saved(views_csv(VIEWS), "utf-8-sig"),
    "from a German Excel": lambda: saved(PERCENTAGES, "cp1252"),
    "Unicode text": lambda: saved(views_csv(VIEWS).replace(",", "\t"), "utf-16"),
    "with the settings last": lambda: saved(
        "Hawk,Sceptic,Optimist,\n0.3,,,bad_faith\n0.6,0.14,0.8,reliability\n,168,,arrival_hours"
    ),
    "a workbook": lambda: workbook(ROWS),
    "a mapping": lambda: VIEWS,
    "a data frame": lambda: pd.DataFrame(VIEWS),
    "a data frame that was read": lambda: pd.read_csv(EXAMPLE),
}


@pytest.mark.parametrize("form", SOURCES)
def test_views_are_the_same_in_every_form(form):
    assert read(SOURCES[form]()) == VIEWS


def test_a_value_that_is_merged_across_views_belongs_to_each():
    assert read(workbook(ROWS, merged="B2:C2"))["Sceptic"]["bad_faith"] == 0.3


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (",A,B\nreliabilty,0.5,\nbad_faith,,0.2", "cell A2: .*did you mean 'reliability'"),
        (",A,B\nreliability,0.5,60", "cell C2: reliability: got .*60"),
        (',A,B\narrival_hours,"1,500",', "cell B2: arrival_hours"),
        (",A,B\nreliability,0.5,\nreliability,0.4,", "cell A3: .*each setting once"),
        (",A,A\nreliability,0.5,0.6", "cell C1: .*a name of its own"),
        (",A,\nreliability,0.5,0.6", "cell C1: .*a name of its own"),
        (",A,B\ntroops,5000,", "cell A2: .*the options do not vary"),
        (",A,B\nframework,plan,", "cell A2: .*a belief"),
        (",A,B\ndays,30,", "cell A2: .*a belief"),
        (",A\nreliability,0.5", "at least two views"),
        ("view,reliability,bad_faith\nA,0.5,0.1\nB,0.6,0.2", "cell B1: .*a row for each setting"),
        ("reliability,0.5,0.6\nbad_faith,0.1,0.2", "cell A1: .*a row for each setting"),
        (";A;B\narrival_hours;1.680;", "cell B2: .*1680 or 1.68"),
        (",A,B\n,0.5,\nreliability,,0.2", "cell A2: .*a setting in every row"),
        ("key,A,B", "at least one value"),
        (",A,B\narmy,600,", "cell B2: army"),
        ("", "empty"),
    ],
)
def test_a_fault_is_refused_with_its_cell(text, message):
    with pytest.raises(BadInput, match=message):
        read(saved(text))


def test_a_formula_without_a_result_and_a_missing_file_are_refused_before_anything_runs():
    with pytest.raises(BadInput, match=r"cell B2: .*recalculate"):
        ceasefire.design(FRAMEWORKS, views=workbook(ROWS, formula="=0.1*3"))
    with pytest.raises(BadInput, match=r"^views: got 'none\.csv'"):
        ceasefire.design(FRAMEWORKS, views="none.csv")
    assert [path.name for path in Path().iterdir()] == ["views.xlsx"]
