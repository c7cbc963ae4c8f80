"""The figure of one negotiation agrees with its Pareto front, zone of agreement and offers."""

from __future__ import annotations

from dataclasses import replace

import numpy as np
import pytest
from matplotlib.figure import Figure
from matplotlib.text import Text

from agents.talks.bargaining import pareto_front, zone
from agents.talks.preferences import REFUSED
from analysis.charts.heading import NOTES
from analysis.talks.negotiation import zone_error
from analysis.talks.space_chart import Offer, TalksSpace, draw_talks_space, plot_talks_space, talks_space
from environment.log import Event
from environment.talks.model import AGREED, DEADLINE
from environment.talks.packages import PRINCIPALS
from experiments.talks.course import Course, Meeting
from experiments.talks.engine import course, prepare
from experiments.talks.outcomes import zone_outcomes
from experiments.talks.setting import resolve_talks
from tests.commands.test_talks_command import SMALL, talks

FILES = {"space.svg", "space.png", "space.pdf"}


@pytest.fixture(scope="module", params=["mediated", "alternating"])
def negotiated(request):
    settings = dict(pair.split("=", 1) for pair in SMALL) | {"talks.protocol": request.param}
    setting = resolve_talks(settings=settings)
    worth = prepare(setting)
    return setting, worth, course(setting, 1, 0, "compiled")


@pytest.mark.slow
def test_the_front_is_that_of_the_open_packages(negotiated):
    seen, meeting = talks_space(negotiated[0], negotiated[2]), negotiated[2].meetings[0]
    gains = meeting.gains[:, PRINCIPALS]
    places = np.flatnonzero(meeting.open)
    assert seen.front.tolist() == places[pareto_front(gains[places])].tolist()
    for place in np.flatnonzero(seen.open & seen.drawn):
        better = (gains[seen.front] >= gains[place]).all(axis=1)
        assert better.any(), "every open package is on the front or under it"


@pytest.mark.slow
def test_the_zone_is_the_one_that_is_measured(negotiated):
    setting, worth, found = negotiated
    seen = talks_space(setting, found)
    outcomes = zone_outcomes(found.meetings[0], worth.responds)
    assert seen.zone.mean() == outcomes["zone"]
    assert seen.zone[worth.responds].mean() == outcomes["zone_with_response"]
    assert (zone(seen.gains[seen.zone])).all() and seen.open[seen.zone].all()


@pytest.mark.slow
def test_the_offers_are_those_of_the_first_talks_in_the_log(negotiated):
    setting, _, found = negotiated
    seen = talks_space(setting, found)
    begun = [k for k, row in enumerate(found.rows) if row.event == Event.TALKS_BEGIN]
    rows = found.rows[: begun[1]] if len(begun) > 1 else found.rows
    first = [row for row in rows if row.event in (Event.OFFER, Event.TEXT_TABLED)]
    assert first and [offer.round for offer in seen.offers] == [int(row.y) for row in first]
    assert [int(setting.space.codes[offer.place]) for offer in seen.offers] == [int(row.x) for row in first]
    if found.meetings[0].outcome == AGREED:
        assert seen.agreed == seen.offers[-1].place == found.meetings[0].agreed


@pytest.mark.slow
@pytest.mark.parametrize("negotiated", ["mediated"], indirect=True)
def test_the_same_talks_give_the_same_bytes_and_thousands_of_packages_no_large_file(negotiated):
    seen, angle = talks_space(negotiated[0], negotiated[2]), np.linspace(0.0, 6.28, 30_000)
    gains = np.stack([np.cos(angle), np.sin(angle * 7.0)], axis=1)
    many = replace(seen, gains=gains, open=gains[:, 0] < 0.9, zone=zone(gains) & (gains[:, 0] < 0.9))
    drawn = draw_talks_space(many, "what to know")
    assert drawn == draw_talks_space(many, "what to know") and set(drawn) == FILES
    assert len(drawn["space.svg"]) < 1_000_000


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_the_command_writes_the_figure_and_refuses_a_file(tmp_path):
    done = talks("--out", str(tmp_path / "drawn"))
    written = {path.name for path in (tmp_path / "drawn").glob("[!.]*")}
    assert done.exit_code == 0 and written == FILES | {"demands.pdf", "demands.png", "demands.svg"}
    (tmp_path / "file").touch()
    refused = talks("--out", str(tmp_path / "file"))
    assert refused.exit_code == 2 and "--out" in refused.stderr


@pytest.mark.slow
@pytest.mark.usefixtures("svg_only")
def test_refused_packages_are_not_plotted_and_an_empty_zone_can_be_plotted():
    gains, nothing = np.array([[0.5, 0.5], [REFUSED, 1.0], [0.2, -0.1]]), np.zeros(3, np.bool_)
    offers = (Offer(1, 1, "Ukraine"), Offer(2, 0, "Russia"))
    seen = TalksSpace(gains, nothing, nothing, np.empty(0, np.int64), offers, -1, {})
    assert seen.drawn.tolist() == [True, False, True]
    svg = draw_talks_space(seen, "")["space.svg"].decode()
    assert "offered by Russia" in svg and "offered by Ukraine" not in svg


def test_talks_in_which_every_package_is_vetoed_have_no_solutions():
    setting = resolve_talks(settings=dict(pair.split("=", 1) for pair in SMALL))
    size = setting.space.size
    gains, nothing = np.full((size, 4), -1.0), np.zeros(size, np.bool_)
    seen = talks_space(
        setting, Course(meetings=[Meeting(DEADLINE, 0, 0, 5, -1, nothing, gains, nothing, gains)])
    )
    assert set(seen.solutions.values()) == {None} and not seen.zone.any() and seen.front.size == 0


@pytest.mark.slow
def test_the_error_of_the_zone_is_small(negotiated):
    """Of four packages one may lie on the edge of the zone, so the mean over several negotiations counts."""
    setting, worth, _ = negotiated
    errors = [zone_error(setting, worth, course(setting, 1, k, "compiled").values) for k in range(8)]
    assert 0.0 <= np.mean(errors) < 0.2


@pytest.mark.slow
@pytest.mark.parametrize("last", [0, 1])
def test_labels_of_rounds_do_not_overlap_and_the_zone_stands_out_among_refused_packages(last):
    gains = np.array([[0.5, 0.5], [0.501, 0.499], [-0.2, 1.0], *[[REFUSED, 0.0]] * 3000])
    offers = (Offer(2, 0, "Russia"), Offer(45, last, "Ukraine"))
    seen = TalksSpace(gains, np.ones(len(gains), bool), zone(gains), np.arange(3), offers, -1, {})
    axes = plot_talks_space(Figure().subplots(), seen)
    axes.figure.draw_without_rendering()
    labels = [text for text in axes.texts if text.get_gid() != NOTES]
    first, second = map(Text.get_window_extent, labels)
    assert not first.overlaps(second)
    assert [text.get_text() for text in labels] == ["round 2", "round 45"]
    assert axes.collections[1].get_sizes()[0] > 10
