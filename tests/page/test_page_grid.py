"""The web app's squares are simulated cease-fires whose counts equal the estimates of ``ceasefire compare``."""

from __future__ import annotations

import re
import shlex
from html import unescape

import numpy as np
import pytest

from analysis.estimation.arms import Arm
from analysis.estimation.estimates import Paired
from ceasefire.api.in_memory import results_in_memory
from ceasefire.api.running import configured
from ceasefire.api.sweeps import comparison
from ceasefire.page.article import grid
from ceasefire.page.article.first_section import DAYS, USUAL, YEAR, headline, verdict
from ceasefire.page.document import findings_page, served_page, single_file, stored
from ceasefire.page.request import CeasefireRequest, playback
from environment.log import ENDINGS
from experiments.settings.plain_names import stored_framework, stored_settings
from experiments.uncertainty.parameter_sets import set_index


@pytest.fixture(scope="module")
def positions():
    return stored(pattern="answers")["answers"]["grid"]["positions"]


def test_square_counts_match_survival_for_all_assumptions_and_times(positions):
    assert list(positions) == list(grid.positions())
    for name, position in positions.items():
        assert len({square[1] for square in position["squares"]}) == 100
        for k, day in enumerate(DAYS):
            said = headline(position, day)
            for arm, shares in position["shares"].items():
                rare = arm == "plan" and day < YEAR  # too few end so early to meet every count
                assert abs(said[arm] - round(100 * shares[k])) <= rare, (name, day, arm)


def test_a_gain_is_the_estimate_and_never_a_difference_of_rounded_counts(positions):
    for position in positions.values():
        said, year = (
            headline(position),
            {arm: shares[DAYS.index(YEAR)] for arm, shares in position["shares"].items()},
        )
        for gain, baseline in (("added", "acts"), ("gained", "monitors")):
            assert float(said[gain].split()[0]) == pytest.approx(
                100 * abs(year["plan"] - year[baseline]), abs=0.5
            )


def test_the_page_names_the_command_of_each_position(positions):
    for name, request in grid.positions().items():
        _, _, framework, *flags = shlex.split(headline(positions[name])["command"])
        assert stored_framework(framework) == request.framework
        typed = stored_settings(dict(flag.split("=") for flag in flags[1::2]))
        assert typed == {key: str(value) for key, value in request.settings.items()}


@pytest.mark.slow
@pytest.mark.parametrize("name", [USUAL, "strongly 0.9 without"])
def test_a_square_ends_as_stored_when_it_is_watched(positions, name):
    """This also fails if the squares were precomputed with another model."""
    position = positions[name]
    for index, replication, *ends in [each for each in position["squares"] if each[2] < 2 * YEAR][:3]:
        for arm, day, ending in zip(grid.ARMS, ends[::2], ends[1::2], strict=True):
            asked = position["asked"][arm]
            settings = asked["settings"] | {"scenario.days": min(day + 1, DAYS[-1])}
            run = playback(
                CeasefireRequest.parse({**asked, "settings": settings, "replication": replication})
            )
            assert run["parameter_set"] == index == set_index(1, replication)
            assert day <= run["days"] <= day + 1 and run["ending"] == ENDINGS[ending]


@pytest.mark.slow
def test_a_position_has_the_survival_of_compare_at_one_year_and_at_five():
    request = grid.positions()["strongly 0.2 agreed"]
    position = grid.position_data(request, 8, {})
    table = results_in_memory(configured(comparison((), request.settings), runs=8, days=DAYS[-1])).table
    for name, arm in grid.ARMS.items():
        shares = [position["shares"][name][DAYS.index(day)] for day in (YEAR, DAYS[-1])]
        assert shares == pytest.approx(
            [table.row(key, 0, arm=arm).value for key in ("holds", "lasts")], abs=1e-6
        )
    assert len(position["squares"]) == 100
    assert [(each["runs"], each["clear"]) for each in grid.versions(2, [2, 3])] == [(3, 0), (3, 0)]


def test_survival_at_other_times_follows_the_endings():
    year, last = (Paired(share, np.zeros(5)) for share in (0.6, 0.3))
    durations = np.array([10.0, 200.0, 400.0, 800.0, 1825.0])
    found = [grid.survival_to(day, durations, year, last).value for day in (5, 30, 365, 730, 1825)]
    assert found == pytest.approx([1, 0.8, 0.6, 0.45, 0.3])


def test_pick_meets_the_higher_weighted_of_two_conflicting_targets():
    first = np.arange(200) < 120
    picked = grid.pick(np.array([first, first]), np.array([30.0, 50.0]), np.array([1.0, 2.0]))
    assert (len(set(picked)), first[picked].sum()) == (100, 50)


def test_the_sentence_on_parameter_sets_gives_ranges_and_counts_no_votes():
    words = verdict([{"plan": 0.6 + k / 5, "monitors": 0.5 + k / 10} for k in (1, 1, 0, -1)])
    assert re.findall(r"\d+", words) == ["4", "40", "60", "100", "40", "80"]


def test_clear_sign_is_zero_for_an_insignificant_gain():
    def arm(held):
        days = np.where(np.arange(200) < held, 365.0, 9.0)
        return Arm({"days_survived": days, "ending": ["collapse"] * 200, "replication": np.arange(200)})

    assert [grid.clear_sign(arm(held), arm(100), 2) for held in (109, 103, 100, 91)] == [1, 0, 0, -1]


@pytest.mark.slow
def test_the_html_contains_the_numbers_and_squares(positions):
    page, said = served_page(), headline(positions[USUAL])
    title = re.sub("<.*?>", "", re.search(r'id="answer-title".*?>(.*?)</h2>', page)[1])
    assert re.findall(r"\d+", title) == [str(n) for n in (said["plan"], 100)]
    blocks = re.findall(r'data-arm="(\w+)"(.*?)</figure>', page, re.S)
    assert {arm: block.count('"lasts"') for arm, block in blocks} == {arm: said[arm] for arm in grid.ARMS}
    for section in ("answer", "options", "survival", "frameworks"):
        assert "Precomputed" in page.partition(f'<section id="{section}"')[2].partition("</section>")[0]
    assert re.findall(r"(\d+) hours", re.search(r'class="steps">(.*?)</ol>', page, re.S)[1]) == ["24", "72"]
    assert "Financial Times" in page and "Paris Declaration: Robust" in unescape(page)


@pytest.mark.slow
def test_text_in_the_data_stays_text():
    page = single_file(stored(pattern="answers") | {"runs": ["</script><b>"]})
    assert "</script><b>" not in page


@pytest.mark.slow
def test_the_findings_have_their_figures_and_no_link_into_the_repository():
    page = findings_page()
    assert "<table>" in page and 'src="data:image/png' in page
    assert not re.findall(r'(?:href|src)="(?!data:|https:|#|index\.html)[^"]*', page)
    targets = re.findall(r' id="([^"]+)"', page)
    assert len(targets) == len({*targets}) and {*re.findall(r'href="#([^"]+)"', page)} <= {*targets}
    assert '<h2 id="does-bluffing-pay">' in page, "the second page is included"
