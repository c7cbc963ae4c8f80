"""`ceasefire.talks` and studies of talks return results that print, tabulate and plot."""

import json
from dataclasses import replace

import pytest
from matplotlib.figure import Figure

import ceasefire
from analysis.charts.axes import title_of
from environment.log import TALKS_ENDINGS
from experiments.talks.course import Course
from experiments.versioning.identity import SEMANTICS
from tests.commands.test_talks_command import SMALL, talks, tiny
from tests.support.command_line import printed

SETTINGS = dict(pair.split("=") for pair in SMALL)


@pytest.fixture(scope="module")
def agreed():
    return ceasefire.talks(**SETTINGS)


@pytest.mark.slow
def test_the_command_prints_the_result_and_its_rounds_only_on_request(agreed):
    short, rounds, everything = (talks(*words).stdout for words in ([], ["--rounds"], ["--all"]))
    assert short.startswith(f"{agreed}\n") and "round 1" not in short
    assert len(short.splitlines()) - len(agreed.answer().given) < 36  # the test has many settings
    assert rounds == f"{agreed.rounds()}\n" and "round 1" in rounds and len(everything) > len(rounds)
    for text in (short, rounds, everything):
        assert "package values are simulated. All cease-fires use calibrated parameter sets" in " ".join(
            text.split()
        )
    said = json.loads(talks("--format", "json").stdout)
    assert said == agreed.to_dict()


@pytest.mark.slow
def test_a_negotiation_tabulates_and_plots(agreed):
    said = agreed.to_dict()
    assert agreed.summary().loc["with the plan"].to_dict() == said["acceptance_on_same_terms"]["plan"]
    assert agreed.summary().loc["all", "both"] == said["outcomes"]["zone"]
    assert len(agreed.terms) == 3 and all(option in repr(agreed) for option in agreed.terms["agreed"])
    ax = Figure().subplots()
    assert agreed.plot(ax) is ax and ax.get_title("left").startswith(
        f"{round(4 * said['outcomes']['zone'])} of 4 packages"
    )


@pytest.mark.slow
def test_without_an_agreement_the_table_shows_what_each_side_accepts(agreed):
    first = replace(agreed.course.meetings[0], outcome=TALKS_ENDINGS.index("deadline"), agreed=-1)
    failed = replace(agreed, course=Course(agreed.course.values, [first]))
    assert failed.terms.empty and "do not agree" in repr(failed)
    assert failed.answer().rows[0] == ("all", *(f"{share:.1%}" for share in failed.summary().loc["all"]))


@pytest.mark.parametrize(
    ("given", "message"),
    [
        ({"engine": "compile"}, "^engine: .*did you mean 'compiled'"),
        ({"seed": -1}, "^seed: got -1"),
        ({"talks.protocl": "mediated"}, "^talks.protocl: .*did you mean 'talks.protocol'"),
    ],
)
def test_an_error_names_the_argument(given, message):
    with pytest.raises(ceasefire.BadInput, match=message):
        ceasefire.talks(**given)


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_a_study_gives_the_same_numbers_in_python_from_its_folder_and_in_the_command(
    tmp_path, capsys, monkeypatch
):
    study, out = tiny(tmp_path), tmp_path / "out"
    results = ceasefire.sweep(study, out, workers=1)
    assert capsys.readouterr().out == "" and (results.folder, results.failed) == (out, 0)
    stored, summary = results.table, results.summary()
    for name, rows in summary.groupby("quantity"):
        assert rows["estimate"].tolist() == pytest.approx(stored[name].tolist())
        assert rows["high"].tolist() == pytest.approx(stored[f"{name}_high"].tolist())
    opened = ceasefire.TalksResults(out)
    assert opened.summary().equals(summary) and repr(opened) == repr(results)
    assert printed("sweep", str(study), "--out", str(out), "--resume", "--workers", "1").startswith(
        repr(results)
    )
    ax = results.plot(Figure().subplots())
    assert " ".join(title_of(ax).split()) == results.answer().results[0]
    assert any("first attempt" in note for note in results.answer().caveats)
    assert results.about("agreed").tidy()["estimate"].tolist() == pytest.approx(stored["agreed"].tolist())
    with pytest.raises(ceasefire.BadInput, match="missing"):
        ceasefire.TalksResults(tmp_path / "missing")
    note = f"Made by model version {SEMANTICS}"
    assert note not in repr(opened)
    monkeypatch.setattr("experiments.versioning.identity.SEMANTICS", SEMANTICS + 1)
    assert note in repr(opened) and note in opened._repr_html_()
