"""Test the forecast of a sweep's remaining time, on an invented clock."""

from types import SimpleNamespace

import pytest

from experiments.running import progress
from experiments.running.activity import Activity
from experiments.running.runner import Progress


@pytest.fixture
def clock(monkeypatch):
    clock = SimpleNamespace(now=0.0, lines=[])
    monkeypatch.setattr(progress, "time", SimpleNamespace(monotonic=lambda: clock.now))
    monkeypatch.setattr(progress, "say", clock.lines.append)
    return clock


def forecasts(clock, durations):
    forecast = progress.Forecast(len(durations))
    for seconds in durations:
        clock.now += seconds
        forecast.count(1)
    return clock.lines


def test_a_slow_start_does_not_enter_the_forecast(clock):
    durations = [20.0] + [1.0] * 5 + [0.25] * 475
    assert forecasts(clock, durations) == ["the remaining 400 runs will take about 100 seconds"]


def test_slow_runs_are_forecast_after_a_minute(clock):
    assert forecasts(clock, [5.0] * 133) == ["the remaining 120 runs will take about 10 minutes"]


def test_a_short_sweep_has_no_forecast(clock):
    assert forecasts(clock, [0.125] * 160) == []


def test_the_forecast_is_corrected_when_later_cases_cost_more(clock):
    first, *_, last = forecasts(clock, [0.125] * 161 + [0.5] * 1200)
    assert first == "the remaining 1,280 runs will take about 160 seconds"
    _, _, runs, *_, minutes, unit = last.replace(",", "").split()
    assert unit == "minutes" and 60 * int(minutes) == pytest.approx(0.5 * int(runs), rel=0.25)


def test_a_valuation_is_shown_on_the_bar_and_left_out_of_the_forecast(clock, capsys):
    state = Progress(progress.bar(482), print, forecast=progress.Forecast(482))
    for run in range(1, 483):
        if run == 70:
            clock.now += 120
            state._show_activity("shard", Activity("valuing", 3, 27))
        clock.now += 0.25
        state._show("shard", run)
    assert clock.lines == ["the remaining 400 runs will take about 100 seconds"]
    during, after, *_ = capsys.readouterr().err.splitlines()
    assert "69/482" in during and "valuing: 3 of 27" in during and "valuing" not in after
