"""Ranges, labels and arguments as people write them work, or the message shows the right form."""

import io
from pathlib import Path

import pandas as pd
import pytest

import ceasefire
from analysis.formats.table_files import csv_text
from experiments.running import progress
from tests.support.command_line import printed

SMALL = {"runs": 4, "days": 5, "workers": 1, "progress": False}
LABELS = ["the plan", "France, Italy stay out", "10,000 troops"]


@pytest.mark.parametrize(
    "value",
    [
        "0.15-0.6",
        "0.15 to 0.6",
        "0.15\N{EN DASH}0.6",
        "0.15\N{HORIZONTAL ELLIPSIS}0.6",
        "0.15...0.6",
        "Between 0.15 and 0.6",
        "15-60%",
        "15%..60%",
        "0,15 - 0,6",
        "[0.6, .15]",
        (0.15, 0.6),
    ],
)
def test_a_range_in_another_notation_is_shown_in_the_right_one(value):
    with pytest.raises(ceasefire.BadInput, match=r"LOW\.\.HIGH") as refused:
        ceasefire.run(days=1, reliability=value)
    assert refused.value.nearest == "0.15..0.6"


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    "call",
    [
        lambda settings: ceasefire.compare(settings=settings, **SMALL),
        lambda settings: ceasefire.compare(changes=settings, **SMALL),
        lambda settings: ceasefire.sweep({key: [value] for key, value in settings.items()}, **SMALL),
        lambda settings: ceasefire.outlook(day=1, settings=settings),
    ],
)
@pytest.mark.parametrize("key", ["framework.tier_2.deadline_hours", "state.Germany.withdrawal_day"])
def test_every_function_that_takes_ranges_shows_their_form(call, key, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with pytest.raises(ceasefire.BadInput, match=r"did you mean '80\.\.90'"):
        call({key: "80-90"})
    assert not list(Path().iterdir())


def test_numbers_and_decimal_commas_are_not_taken_for_ranges():
    assert ceasefire.run(days=1, reliability="1e-3").scenario.values["reliability.usa"] == 0.001
    with pytest.raises(ceasefire.BadInput, match=r"did you mean '0\.22'"):
        ceasefire.run(days=1, reliability="0,22")


def test_text_with_commas_and_quotes_comes_back_from_csv():
    texts = [*LABELS, "GBR,FRA", '"a", b', "a\nb, c", ", "]
    assert pd.read_csv(io.StringIO(csv_text(pd.DataFrame({"a, b": texts}))))["a, b"].tolist() == texts


@pytest.mark.slow
@pytest.mark.usefixtures("svg_only")
def test_a_label_with_a_comma_stays_whole_in_results_files_and_figures(tmp_path):
    options = {label: {"reliability": 0.2 * number} for number, label in enumerate(LABELS, 1)}
    path = ceasefire.Study(named={"option": options}).save(tmp_path / "study.toml")
    folder = ceasefire.sweep(path, tmp_path / "out", **SMALL).folder
    results, stored = ceasefire.Results(folder), pd.read_csv(folder / "answer.csv")
    assert results.tidy("survival")["option"].tolist() == LABELS
    assert [*stored["option"].dropna().unique()] == LABELS
    for text in (
        str(results),
        printed("effects", str(folder)),
        results.figure_files(["svg"]).popitem()[1].decode(),
    ):
        assert LABELS[1] in text and f'"{LABELS[1]}' not in text


@pytest.mark.slow
@pytest.mark.parametrize(
    "call",
    [
        lambda **more: ceasefire.outlook(day=1, days=1, runs=120, workers=1, **more),
        lambda **more: ceasefire.compare_events(
            pd.Series([40] * 14 + [10] * 14, pd.date_range("2025-06-01", periods=28)),
            "2025-06-15",
            runs=20,
            draws=0,
            **more,
        ),
    ],
)
def test_progress_can_be_hidden(call, capsys, monkeypatch):
    monkeypatch.setattr(progress, "SOON", 0.0)
    call()
    assert "100%" in capsys.readouterr().err
    call(progress=False)
    assert capsys.readouterr().err == ""
