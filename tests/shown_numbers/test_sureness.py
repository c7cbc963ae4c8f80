"""The numbers on how sure a comparison is, on every route, against the formula of the invented runs."""

import io
import json
import shutil
from collections import Counter
from dataclasses import replace
from pathlib import Path

import pandas as pd
import pytest

import ceasefire
from analysis.formats.answer_table import answer_table
from analysis.results.exports.single_file import answer_file
from analysis.wording.setting_words import setting_name
from environment.errors import BadInput
from experiments.designs.study import stored_study
from experiments.running.plan import REUSE_KEY
from experiments.running.shards import missing_runs
from experiments.storage.folder import read_provenance
from experiments.storage.integrity import inspect_with_changes, shards_digest
from experiments.storage.layout import CHANGED, END_FOLDERS, SET_FOLDERS, VARIED_FOLDERS
from tests.shown_numbers import invented_runs, reading
from tests.shown_numbers.invented_runs import LINES, invented_model
from tests.support.command_line import ceasefire as command

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("unrendered")]

OPTIONS = {"workers": 1, "figures": False, "progress": False}
CAP = {"changes": {"army": "600k"}, "assumptions": True, "runs": 200, "days": 365}
POINTS = 100 * LINES["survival"][1]
"""The points of survival for one unit of strength."""


@pytest.fixture(scope="module", autouse=True)
def army_matters():
    """Let 200,000 soldiers be worth half a unit of strength, and `army_exponent` units more, in every arm."""
    usual_strength = invented_runs._strength_of

    def strength(scenario):
        shortfall = (800_000 - scenario.values["army"]) / 200_000
        return usual_strength(scenario) - shortfall * (0.5 + scenario.values["army_exponent"])

    with invented_model(), pytest.MonkeyPatch.context() as patch:
        patch.setattr(invented_runs, "_strength_of", strength)
        yield


@pytest.fixture(scope="module")
def capped(army_matters, tmp_path_factory):
    return ceasefire.compare(out=tmp_path_factory.mktemp("capped") / "runs", **CAP, **OPTIONS)


@pytest.fixture
def copied(capped, tmp_path):
    return shutil.copytree(capped.folder, tmp_path / "runs")


def row_of(table, words, **case):
    rows = table[table["quantity"].str.contains(words)]
    for column, value in case.items():
        rows = rows[rows[column] == value]
    assert len(rows) == 1, rows
    return rows.iloc[0]


def test_the_numbers_over_the_assumptions_are_in_every_file(capped):
    workbook = io.BytesIO(answer_file(capped, ".xlsx"))
    tables = [
        pd.read_csv(capped.folder / "answer.csv"),
        pd.read_excel(workbook, "numbers", engine="calamine"),
        answer_table(ceasefire.load(capped.folder).answer()),
    ]
    for table in tables:
        spread = row_of(table, "over sets of assumptions")
        assert spread["unit"] == "percentage points"
        expected = [-POINTS, -1.45 * POINTS, -0.55 * POINTS]
        assert [spread["estimate"], spread["low_90"], spread["high_90"]] == pytest.approx(expected, abs=0.5)
        assert (
            row_of(table, "with a loss")["estimate"] == 100 and row_of(table, "with a gain")["estimate"] == 0
        )
        for end in (0, 1):
            row = row_of(table, "at one end", assumption="army_exponent", assumed_value=end)
            assert row["estimate"] == pytest.approx(-(0.5 + end) * POINTS, abs=0.2)
        gap = row_of(table, "high end minus", deciding=True)
        assert (gap["assumption"], gap["comparisons"]) == ("army_exponent", 4)
        assert gap["monte_carlo_low_95"] < -POINTS < gap["monte_carlo_high_95"]


def test_every_text_has_the_same_findings(capped, tmp_path, monkeypatch):
    monkeypatch.setattr("analysis.formats.word_document.WordDocument.add_chart", lambda *_, **__: None)
    low, high = (f"{100 * end.value:.0f} points" for end in capped.over_assumptions.deciding[0][1:3])
    _, memo = reading.memo_parts(capped.memo(tmp_path / "memo.docx").read_bytes())
    markdown = (capped.folder / "answer.md").read_text("utf-8").replace("\\", "")
    for text in map(reading.flat, [str(capped), str(ceasefire.load(capped.folder)), markdown, memo]):
        assert "assumptions varied, the difference averages -7 points (90% range -10 to -4)." in text
        assert (
            f"Measured to matter: {setting_name('army_exponent')} ({low} at 0" in text
            and f"; {high} at 1" in text
        )
        assert "600,000 soldiers lowers one-year survival from 58% to 51%" in text
        assert "With Ukraine alone: one-year survival, from 38% to 31%" in text
    assert "--assumptions" in memo and capped.command.endswith("--change army=600000 --assumptions")


def test_resuming_repairs_the_runs_and_gives_the_same_answer(capped, copied, capsys):
    next((copied / CHANGED / SET_FOLDERS[1] / "runs").iterdir()).unlink()
    shutil.rmtree(copied / CHANGED / END_FOLDERS[1])
    assert SET_FOLDERS[1] in inspect_with_changes(copied).faults[0].file
    assert ceasefire.load(copied).over_assumptions is None
    assert "--assumptions --resume" in capsys.readouterr().err
    resumed = ceasefire.compare(out=copied, resume=True, **CAP, **OPTIONS)
    data = json.loads(json.dumps(resumed.to_dict(), allow_nan=False))
    assert data["over_assumptions"] == capped.over_assumptions.to_dict()
    assert (copied / "answer.csv").read_bytes() == (capped.folder / "answer.csv").read_bytes()
    report = inspect_with_changes(copied)
    assert report.complete and not (report.faults or report.unchecked)


@pytest.mark.long
def test_more_runs_draw_new_sets_and_keep_the_old_ones_in_quarantine(copied):
    larger = ceasefire.compare(out=copied, resume=True, **CAP | {"runs": 220}, **OPTIONS)
    assert larger.over_assumptions.sets == ceasefire.load(copied).over_assumptions.sets == 44
    assert stored_study(copied / CHANGED / "quarantine" / SET_FOLDERS[0]).sample.size == 40


@pytest.mark.slow_cases(1)
@pytest.mark.parametrize(
    ("frameworks", "options", "repeats_change"),
    [
        (["plan", "snapback"], {}, True),
        (["plan"], {"quantity": "major_attacks"}, True),
        (["plan"], {"quantity": "major_attacks"}, False),
        (["plan"], {"runs": 204}, True),
        (["plan"], {"runs": 204}, False),
    ],
)
def test_a_folder_that_was_resumed_with_another_question_opens_with_that_question(
    copied, frameworks, options, repeats_change
):
    options = CAP | {"assumptions": False} | options
    if not repeats_change:
        del options["changes"]
    asked = ceasefire.compare(*frameworks, out=copied, resume=True, **options, **OPTIONS)
    opened = ceasefire.load(copied)
    assert [*opened.changes[0]] == ["army"]  # a resumed folder keeps its what-if
    answered = opened if repeats_change else opened.results
    assert answered.answer().question == asked.answer().question


def test_a_second_framework_does_not_silently_drop_a_folders_other_assumptions(copied):
    answer = (copied / "answer.csv").read_bytes()
    with pytest.raises(ceasefire.BadInput, match="one framework"):
        ceasefire.compare("plan", "snapback", out=copied, resume=True, runs=200, days=365, **OPTIONS)
    assert (copied / "answer.csv").read_bytes() == answer


def test_a_what_if_answers_before_it_varies_the_assumptions_and_the_next_copies_its_unchanged_sets(
    capped, tmp_path, monkeypatch, capsys
):
    monkeypatch.chdir(tmp_path)
    first = ceasefire.compare(**CAP | {"changes": {"army": "700k"}}, **OPTIONS | {"progress": True})
    early_answer, _, _ = capsys.readouterr().err.partition("varying the assumptions")
    assert replace(first, over_assumptions=None).displayed().paragraph in " ".join(early_answer.split())

    simulated, run_shard = Counter(), invented_runs.run_shard

    def counted(task):
        simulated[Path(task.folder).name] += len(missing_runs(task))
        return run_shard(task)

    monkeypatch.setattr(invented_runs, "run_shard", counted)
    second = ceasefire.compare(**CAP, **OPTIONS)
    assert [simulated[name] for name in SET_FOLDERS] == [0, 40 * 20]
    shutil.rmtree(first.folder)
    for name in VARIED_FOLDERS:  # a named folder has copied nothing
        assert shards_digest(second.folder / CHANGED / name) == shards_digest(capped.folder / CHANGED / name)
        assert REUSE_KEY not in read_provenance(capped.folder / CHANGED / name)
    assert ceasefire.load(second.folder).answer().paragraph == capped.answer().paragraph


def test_one_step_alone_is_neither_opened_nor_run(copied):
    step = copied / CHANGED / END_FOLDERS[0]
    with pytest.raises(BadInput, match="the whole what-if"):
        ceasefire.load(step)
    done = command("sweep", str(step / "study.toml"), "--out", str(step), "--resume")
    assert done.exit_code == 2 and "repeat the what-if" in done.output


def test_a_setting_that_moves_ukraine_alone_is_said_to(tmp_path):
    """With 600,000 soldiers Ukraine alone has a strength of 0 instead of 1, whatever the reliability."""
    grid = {"army": [600_000, 800_000], "reliability": [0.2, 0.9]}
    results = ceasefire.sweep(grid, out=tmp_path / "army", runs=80, **OPTIONS)
    for quantity, levels in (("survival", "from 38% to 31%"), ("major_attacks", "from 8.4 to 9.3")):
        [alone] = [note for note in results.about(quantity).answer().also if "Ukraine alone" in note]
        assert levels in alone and "size of Ukraine's army: 600,000 soldiers" in alone
    by_army = answer_table(results.answer()).dropna(subset="army")
    moved = row_of(by_army, "change in one-year survival with Ukraine alone")
    assert moved["estimate"] == pytest.approx(-POINTS)
    unmoved = results.about("survival", where={"army": 600_000})
    assert unmoved.answer().paragraph.count("Ukraine alone") == 1
    assert "With Ukraine alone, it is 31%." in unmoved.answer().paragraph


def test_with_ranges_a_change_has_the_interval_that_covers_them(tmp_path):
    """From a reliability of 20 to 80% to one of 90%, the strength rises by 0.5 to 3.5."""
    settings = {"reliability": "0.2..0.8"}
    results = ceasefire.compare(
        changes={"reliability": 0.9}, settings=settings, out=tmp_path / "runs", runs=400, **OPTIONS
    )
    answer = results.answer()
    row = row_of(answer_table(answer), "^change in one-year survival$")
    assert (row["low_90"], row["high_90"]) == pytest.approx((0.5 * POINTS, 3.5 * POINTS), abs=1.5)
    assert answer.rows[1][2].endswith(f"({row['low_90']:.0f} to {row['high_90']:.0f})")
    assert any("the given ranges" in note for note in answer.caveats)


@pytest.mark.slow_cases(1)
@pytest.mark.parametrize("kind", ["sweep", "what-if", "comparison", "ranking", "threshold"])
def test_over_several_years_the_risk_of_direct_war_is_printed_for_the_whole_period(
    kind, tmp_path, monkeypatch
):
    """At a reliability of 90%, the risk is 5.395% for 20 years in force. Runs last 90% of that time on average."""
    one_year = invented_runs._ceasefires

    def twenty_years(*arguments):
        runs = one_year(*arguments)
        return runs | {"days_survived": 20 * runs["days_survived"]}

    monkeypatch.setattr(invented_runs, "_ceasefires", twenty_years)
    options = {"out": tmp_path / "runs", "runs": 80, "days": 7300, **OPTIONS}
    scale = {"parameters": {"reliability": [0.2, 0.9]}}
    ranking = {
        "named": {"option": {"usual": {}, "firm": {"reliability": 0.9}}},
        "figure": {"ranking": "gains"},
    }
    studies = {"sweep": scale, "ranking": ranking, "threshold": scale | {"target": {"survival": 0.6}}}
    if kind in studies:
        results = ceasefire.sweep(studies[kind], **options)
    elif kind == "what-if":
        results = ceasefire.compare(changes={"reliability": 0.9}, **options)
    else:
        results = ceasefire.compare("plan", "snapback", reliability=0.9, **options)
    answer = results.answer()
    [column] = [number for number, head in enumerate(answer.heads) if "direct war" in reading.flat(head)]
    assert reading.flat(answer.heads[column]).endswith("within 20 years")
    assert any(row[column].startswith("4.9%") for row in answer.rows)
    assert "% a year" not in answer.paragraph
    levels = answer_table(answer).query("compared_with == ''").groupby("quantity")["estimate"].max()
    assert levels["risk of direct war within 20 years"] == pytest.approx(0.9 * 5.395)
    assert levels["yearly risk of direct war"] == pytest.approx(5.395 / 20)
    assert "per year in force" in " ".join(results.about("war_risk").answer().notes)
