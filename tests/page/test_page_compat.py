"""Released functions of the web app that now live in `compat.web_app`."""

from __future__ import annotations

import numpy as np
import pytest

from analysis.storage.likely import PosteriorEstimate
from ceasefire.compat.likely import Simulator
from ceasefire.page.article import answers, first_section, grid
from ceasefire.page.article.first_section import USUAL
from ceasefire.page.document import stored
from experiments.compiled import simulate_many
from experiments.settings.scenario import resolve


def test_arms_run_the_parameters_that_they_are_given():
    scenario = resolve(days=20)
    arms = answers.arms(scenario, 4)
    assert [*arms["plan"].runs["violence"]] == [*simulate_many(scenario, 1, range(4))["violence"]]
    measured = answers.measure(arms, arms)
    assert [*measured] == ["plan", "acts", "monitors"] and measured["plan"]["more"][0] == 0


def test_kinds_of_squares_add_up_to_the_headline():
    for position in stored(pattern="answers")["answers"]["grid"]["positions"].values():
        counts = first_section.scene(position)
        assert sum(counts[kind] for kind in first_section.KINDS) == 100
        assert counts["monitors"] == counts["anyway"] + counts["dotted"]
        assert counts["acts"] == counts["anyway"] + counts["ukraine"] + counts["worse"]
        assert counts["plan"] == counts["anyway"] + counts["ukraine"] + counts["partners"]


def test_lasting_extends_one_year_survival():
    year = PosteriorEstimate.mean(np.full((2, 4), 0.6))
    days = np.array([[10.0], [200.0], [400.0], [1825.0]])
    assert [grid.lasting(year, days, day)[0] for day in (5, 30, 365, 730)] == pytest.approx(
        [1, 0.8, 0.6, 0.3]
    )


@pytest.mark.slow
def test_functions_that_take_a_simulator_or_its_gain(monkeypatch):
    request, simulator, known = grid.positions()[USUAL], Simulator(2, 2, progress=lambda done, of: None), {}
    gain = simulator.gain(resolve(days=20))
    assert answers.best_guesses(gain, gain)["plan"]["holds"][0] == pytest.approx(
        gain.draws().best("holds"), abs=1e-6
    )
    assert {*grid.likely_ranges(gain)} == {"plan", "acts", "monitors", "added", "gained"}
    assert grid.follow(resolve(), 2, 1)["replication"].tolist() == [[0], [4]]
    monkeypatch.setattr(grid, "positions", lambda: {USUAL: request})
    assert grid.grid(simulator, 8, known)["positions"] == {USUAL: grid.position(request, simulator, known)}
