"""Test ``ceasefire brief`` from end to end: its files, traceable numbers and settings."""

from __future__ import annotations

import doctest
import html
import json
import re
import tarfile
from dataclasses import replace
from pathlib import Path

import pandas as pd
import pytest

from analysis.wording.named_numbers import read_numbers
from ceasefire.api.briefings import brief
from ceasefire.api.in_memory import results_in_memory
from ceasefire.api.precomputed_briefings import simulate
from ceasefire.api.sweeps import comparison
from ceasefire.documents.briefing import result
from ceasefire.documents.briefing.annexes import ANNEXES, annex_studies
from ceasefire.documents.briefing.briefing_files import write_briefing
from ceasefire.documents.briefing.cases import brief_study
from environment.errors import BadInput
from environment.frameworks.framework import load, shipped
from experiments import sweep
from experiments.settings.scenario import partner_tiers
from experiments.storage.folder import store_file
from experiments.storage.layout import ASSESSMENT
from experiments.sweep import design_of
from tests.support.command_line import ceasefire
from tests.support.small_sweep import run_here

FRAMEWORKS = Path(__file__).parents[2] / "environment" / "data" / "frameworks"


@pytest.fixture(autouse=True)
def _solved(monkeypatch):
    """Replace the search for loopholes, which takes a minute and is tested elsewhere."""
    monkeypatch.setattr("ceasefire.api.briefings.loopholes", lambda _: ["Stay below the threshold."])


@pytest.fixture
def in_process(monkeypatch):
    """Simulate in the test's process, because worker processes take seconds to start."""
    monkeypatch.setattr(sweep, "run_rounds", run_here)


@pytest.fixture
def headline_only(monkeypatch):
    """Simulate only the framework as agreed, for a test that reads no other case."""
    for others in ("CHANGES", "RELIABLE"):
        monkeypatch.setattr(f"ceasefire.documents.briefing.cases.{others}", {})


@pytest.fixture(scope="module")
def place(tmp_path_factory):
    return tmp_path_factory.mktemp("briefing")


@pytest.mark.long
def test_a_briefing_is_written_traced_and_reused(place, monkeypatch):
    monkeypatch.chdir(place)
    first = ceasefire("brief", "--runs", "20", "--out", "out", "--format", "json")
    assert first.exit_code == 0, first.output
    assert "Simulating" in first.stderr
    (output,) = json.loads(first.stdout)
    same = brief(runs=20)
    numbers, questions = same.numbers, [answer.question for answer in same.briefing.answers]
    assert output == same.to_dict() | {"folder": str(same.folder.parent)}
    assert same.briefing.assessment.loopholes and "too few for an interval" in same.briefing.sure
    page = (place / "out" / "brief.html").read_text("utf-8")
    assert all(question in page for question in questions)
    assert (
        "http" not in page.replace("http-equiv", "").replace("http://www.w3.org", "")
        and "<script" not in page
    )
    assert (place / "out" / "brief.pdf").read_bytes().startswith(b"%PDF")
    assert set(json.loads((place / "out" / "numbers.json").read_text("utf-8"))) == set(numbers)
    assert (place / "out" / "numbers.csv").read_text("utf-8").count("\n") == len(numbers) + 1

    names = [
        name for name in numbers if name.endswith(".as-agreed") or "reach" in name or "change-war" in name
    ]
    for name in (names[0], next(each for each in names if "change" in each), names[-1]):
        traced = ceasefire("trace", name)
        assert traced.exit_code == 0 and "EQUAL" in traced.output.upper(), traced.output
        assert "NOT EQUAL" not in traced.output
    assert ceasefire("verify", output["folder"]).exit_code == 0

    earlier = {"draws": {"holds": {"values": [0.5, 0.9], "error": 0.01}}, "loopholes": ["Known before."]}
    store_file(Path(output["folder"]), ASSESSMENT, json.dumps(earlier).encode())
    short = ceasefire("brief", "--runs", "20")
    assert short.exit_code == 0 and "Simulating" not in short.stderr
    *_, survival = (row["estimate"] for row in output["tidy"] if row["quantity"] == "survival")
    assert f"{round(100 * survival)}% of cease-fires last a year" in short.stdout
    assert len(short.stdout.splitlines()) < 25 and questions[0] not in short.stdout
    again = ceasefire("brief", "--runs", "20", "--all")
    assert all(question in again.stdout for question in questions)
    assert "Known before." in again.stdout and ceasefire("verify", output["folder"]).exit_code == 0


@pytest.mark.usefixtures("in_process", "no_pdf")
def test_a_simulation_that_stores_nothing_gives_the_same_numbers(place, monkeypatch):
    monkeypatch.chdir(place)
    numbers = {name: number.as_json() for name, number in brief("observe-only", runs=20).numbers.items()}
    made = simulate(brief_study("observe-only", {}, 20, 1)).numbers
    simulated = {name: number.as_json() for name, number in made.items()}
    assert simulated == {name: numbers[name] | {"replay": []} for name in simulated}
    assert all(
        ".change-" in name and ".marginally." not in name for name in numbers.keys() - simulated.keys()
    )


@pytest.mark.slow_cases(1)
@pytest.mark.parametrize(("runs", "fixed"), [(80, False), (20, True)])
@pytest.mark.usefixtures("in_process", "headline_only", "no_pdf")
def test_the_headline_equals_that_of_compare(runs, fixed, place, monkeypatch):
    monkeypatch.chdir(place)
    words = f"--runs {runs} --seed 3 --set violator=strongly".split() + ["--fixed-parameters"] * fixed
    (output,) = json.loads(ceasefire("brief", *words, "--format", "json").stdout)
    ours = brief(runs=runs, seed=3, violator="strongly", fixed_parameters=fixed)
    study = comparison(("multi-tier",), {"violator": "strongly"})
    theirs = results_in_memory(study.model_copy(update={"runs": runs, "seed": 3, "fixed_parameters": fixed}))

    expected = theirs.summary()
    assert ours.summary()[expected.columns].set_axis(expected.index).equals(expected)
    briefed, compared = ours.answer().rows[::-1], theirs.answer().rows
    assert [row[1].split()[0] for row in briefed] == [row[1] for row in compared]
    assert briefed[0][2].split()[0] == compared[0][2].split()[0]  # the partners' contribution
    assert Path(output["folder"]) == ours.folder.parent

    if fixed:
        return
    traced = ceasefire(
        "trace", "brief-multi-tier.posterior-added.strongly.as-agreed", "--report", output["folder"]
    )
    assert traced.output.endswith(": equal\n"), traced.output


@pytest.mark.usefixtures("in_process", "no_pdf")
def test_the_docstring_examples_of_briefings_run(place, monkeypatch):
    monkeypatch.chdir(place)
    (example,) = doctest.DocTestFinder().find(brief, globs={})
    assert doctest.DocTestRunner().run(example, clear_globs=False) == (0, 3)
    assert doctest.testmod(result, extraglobs=example.globs) == (0, 8)


def test_the_library_names_a_wrong_argument():
    with pytest.raises(BadInput, match="runs"):
        brief(runs=5)
    with pytest.raises(BadInput, match="a year") as raised:
        brief(settings={"scenario.days": 30})
    assert "--set" not in str(raised.value)


def test_a_briefing_of_model_version_7_opens_with_its_numbers(tmp_path):
    with tarfile.open(Path(__file__).parents[1] / "released" / "0.3.0" / "briefing.tar.xz") as archive:
        archive.extractall(tmp_path, filter="data")
    folder = tmp_path / "briefing"
    before = read_numbers(folder / "report" / "numbers.json")
    traced = ceasefire("trace", "brief-ukraine-acts.holds.marginally.as-agreed", "--report", str(folder))
    assert traced.output.endswith(": equal\n"), traced.output
    skewed = ceasefire("trace", "brief-ukraine-acts.intensity.hardly.as-agreed", "--report", str(folder))
    assert skewed.exit_code == 0 and "equal, apart from the interval" in skewed.output

    # That release gave the risk of war per year to the horizon, and not in force. Only the plan has such a risk.
    plan_runs = pd.read_parquet(folder / "runs").query("case == 'the agreed plan'")
    for incentive, arm in (("marginally", "full"), ("strongly", "full-strongly")):
        name = f"brief-ukraine-acts.change-war.{incentive}.the-agreed-plan"
        years_in_force = plan_runs.loc[plan_runs["arm"] == arm, "days_survived"].mean() / 365
        before[name] = replace(before[name], value=before[name].value / years_in_force)

    written = write_briefing(folder, {})
    for name, old in before.items():
        new = written.numbers[name]
        assert new.value == pytest.approx(old.value, nan_ok=True), name
        is_difference = name.split(".")[1].startswith(("gained", "added", "spared", "prevented", "change-"))
        if is_difference and not old.low < old.high:  # it may have gained an interval
            assert not (new.low > new.value or new.high < new.value), name
            continue
        # The long side of a skewed interval may have become shorter. A difference's short side now reaches Student's.
        reach = max(old.high - old.value, old.value - old.low)
        lowest, highest = (old.value - reach, old.value + reach) if is_difference else (old.low, old.high)
        assert new.low == pytest.approx(old.low, nan_ok=True) or lowest < new.low < new.value, name
        assert new.high == pytest.approx(old.high, nan_ok=True) or new.value < new.high < highest, name
    page = written.files["brief.html"].decode()
    assert "at fixed parameters" in page and "model version 7" in page and "calibrated" not in page


@pytest.mark.usefixtures("in_process", "headline_only", "no_pdf")
def test_another_setting_gives_another_answer(place, monkeypatch):
    monkeypatch.chdir(place)
    words = ("--runs", "20", "--fixed-parameters", "--all", "--set")
    kept = ceasefire("brief", *words, "reliability=0.95").stdout
    broken = ceasefire("brief", *words, "reliability=0.1").stdout
    assert "More often than not: partners respond in" in kept
    assert "Not reliably: partners respond in" in broken
    assert "at fixed parameters (20 runs each" in " ".join(kept.split())


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        (("multi-teir",), "multi-tier"),
        (("--set", "reliabilty=0.5"), "reliability"),
        (("--set", "scenario.days=30"), "a year"),
        (("--runs", "5"), "20"),
        ((".",), "`ceasefire report` reads a results folder"),
    ],
)
def test_bad_input_fails_with_one_sentence_before_anything_runs(words, expected, place, monkeypatch):
    monkeypatch.chdir(place)
    done = ceasefire("brief", *words)
    assert done.exit_code == 2 and expected in done.output and "Simulating" not in done.output


@pytest.mark.slow_cases(3)
@pytest.mark.parametrize("name", [name for name in shipped() if partner_tiers(load(name))])
def test_annexes_of_every_framework_can_be_simulated(name):
    studies = annex_studies(name, {"reliability": 0.6}, 100, 1)
    assert list(studies) == [*ANNEXES]
    for key in ("parts", "variants"):
        least = 3 if (name, key) == ("snapback", "variants") else 6  # it has no force to vary
        assert len(design_of(studies[key]).points) == len(studies[key].named["case"]) >= least


@pytest.mark.long
@pytest.mark.usefixtures("in_process", "headline_only")
def test_a_full_briefing_has_annexes_whose_numbers_trace(place, monkeypatch):
    monkeypatch.chdir(place)
    done = ceasefire(
        "brief", "collective-defence", "--full", "--runs", "20", "--out", "full", "--format", "json"
    )
    assert done.exit_code == 0, done.output
    assert "the same command resumes" in done.stderr
    full = brief("collective-defence", full=True, runs=20)
    numbers = full.numbers
    assert [table.key for table in full.annexes] == [*ANNEXES]
    page = (place / "full" / "brief.html").read_text("utf-8")
    assert "an unknown number" not in page + done.stdout
    assert all(table.title in html.unescape(page) for table in full.annexes)
    names = [
        name
        for name in numbers
        if name.startswith(("brief-collective-defence-term", "brief-collective-defence-shares"))
    ]
    for name in (names[0], names[-1]):
        traced = ceasefire("trace", name)
        assert traced.exit_code == 0 and "NOT EQUAL" not in traced.output.upper(), traced.output


@pytest.mark.usefixtures("in_process", "headline_only")
def test_text_of_a_users_file_stays_text(place, monkeypatch):
    monkeypatch.chdir(place)
    title = "<script>alert(1)</script> #strong[x] {holds} $x$"
    source = (FRAMEWORKS / "observe-only.toml").read_text("utf-8")
    source = re.sub(
        "(?m)^title = .*$", lambda _: f'title = "{title}"', source.replace('"observe-only"', '"mine"', 1)
    )
    (place / "mine.toml").write_text(source, "utf-8")
    done = ceasefire("brief", "mine.toml", "--runs", "20", "--out", "mine")
    assert done.exit_code == 0 and done.stdout.startswith(title), done.output
    page = (place / "mine" / "brief.html").read_text("utf-8")
    assert "&lt;script&gt;" in page and "<script" not in page
