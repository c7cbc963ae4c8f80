"""Over random runs, the Mesa dashboard's cards, tiles, tooltips and news have one word for one fact."""

from __future__ import annotations

import re

import pytest

from ceasefire.page.dashboard import pictures
from ceasefire.page.dashboard.breach import open_breaches
from ceasefire.page.dashboard.ending import explain_ending
from ceasefire.page.dashboard.introduction import introduction
from ceasefire.page.dashboard.model import DashboardModel, fatal_violation
from environment.model import CeasefireModel

HELP = "Such help makes a halt more likely"
GOES_ON = re.compile("[Ss]o far|Waits for|Can be called|hours? left|not verified yet|prepares to|is due in")


def blocked_on_cards(model):
    cards = enumerate(pictures.tiers(model).split('<div class="tier ')[1:], 1)
    counts = {number: re.search(r"(\d+) (?:is|are) blocked", card) for number, card in cards}
    return {number: int(found[1]) for number, found in counts.items() if found}


@pytest.mark.parametrize(
    "settings", [{}, {"framework.tier_2.decision": "quorum", "framework.tier_2.quorum": 0.6}]
)
def test_tiles_tooltips_and_legend_show_every_block_of_the_cards(settings):
    blocks = 0
    for replication in range(6):
        model = DashboardModel(violator="strongly", replication=replication, hours_per_step=24, **settings)
        while model.run_to_next_attack() and not model.over:
            screen, counts = pictures.everybody(model), blocked_on_cards(model)
            legend = re.findall(r"blocked at tier (\d): (\d+)", screen)
            assert {int(number): int(count) for number, count in legend} == counts
            for number, count in counts.items():
                tiles = [
                    tile for tile in screen.split('<li class="party') if f"at tier {number}</span>" in tile
                ]
                assert len(tiles) == count
                assert all(re.search(f"Tier {number}, [^<]*</b> It is blocked", tile) for tile in tiles)
            blocks += len(counts)
    assert blocks


@pytest.mark.parametrize("replication", range(3))
def test_the_news_are_plain_and_no_card_denies_a_violation_on_the_map(replication):
    model, news, unverified = DashboardModel(replication=replication, days=60, reliability=0.9), "", 0
    while not model.over:
        news += re.search('"latest">(.*?)</p>', screen := pictures.everybody(model))[1]
        if "<circle class=" in screen.partition("map-marks")[2] and not open_breaches(model):
            assert "No verified breach" in pictures.tiers(model)
            unverified += 1
        model.run_to_next_event()
    assert unverified and re.search(r"is verified, with >?\d+% certainty", news) and "is called" in news
    assert not re.search(r"incident \d|attempt|confirmed|opens|activated|and Siversk|\b0\.\d+(?![\d%])", news)


def test_no_card_of_a_finished_run_says_that_it_goes_on():
    endings = set()
    for replication in range(40):
        model = CeasefireModel(violator="strongly", replication=replication, days=10 + 5 * replication)
        ending = model.run()["ending"]
        assert not GOES_ON.search(pictures.tiers(model) + pictures.everybody(model))
        endings |= {ending} if open_breaches(model) else set()
    assert {"collapse", "survived"} <= endings


def test_the_sentence_on_help_follows_a_tier_at_which_some_arrived():
    before_an_empty_tier = 0
    for replication in range(20):
        settings = {"violator": "strongly", "reliability": 0.1, "us.initial_stance": "disengaged"}
        model = CeasefireModel(replication=replication, **settings)
        model.run()
        before, found, after = explain_ending(model).partition(HELP)
        if found:
            assert fatal_violation(model).case.tiers[int(re.findall(r"At tier (\d)", before)[-1])].arrivals
            before_an_empty_tier += "0 of 36 states responded" in after
    assert before_an_empty_tier


@pytest.mark.parametrize("framework", ["ad-hoc", "collective-defence", "delegated-command", "snapback"])
def test_no_words_presume_the_plan(framework):
    model = DashboardModel(framework=framework, violator="strongly", days=60, hours_per_step=24)
    screens = introduction(model)
    while not model.over:
        screens += pictures.tiers(model) + pictures.everybody(model)
        model.run_to_next_event()
    assert re.search("(takes|took) local action", screens)
    assert not re.findall(r"automatically|as agreed|agreed local|\b0 h\b(?!<)|\b0 hours", screens)
