"""The explainer's charts: their data come from the model, and their titles follow the data."""

from __future__ import annotations

from copy import deepcopy
from itertools import combinations

import numpy as np
import pytest

from analysis.estimates import Estimate
from environment.errors import BadInput
from page import explainer, labels
from page.design_comparison import compare_design, verdict
from page.deterrence import option_values, summarise
from page.document import served_page, stored
from page.first_section import DAYS, USUAL, YEAR
from page.negotiation import talks
from page.request import CeasefireRequest, alone


@pytest.fixture(scope="module")
def answers():
    return stored(pattern="answers")["answers"]


def opportunities(*attacks):
    """Return option values in which a major attack has the given pairs of values, without and with the plan."""
    return np.array([[[0, 1, 2, 3, 4, value] for value in pair] for pair in attacks], float)


@pytest.mark.slow
def test_only_a_response_lowers_the_value_of_a_major_attack():
    plan = CeasefireRequest.parse({"settings": {"scenario.days": 60}})
    unchanged, deterred = option_values(alone(plan), alone(plan)), option_values(plan, alone(plan))
    assert len(unchanged) and unchanged[:, 0] == pytest.approx(unchanged[:, 1])
    best = deterred[deterred[:, 0, -1].argmax()]
    assert best[1, -1] < best[0, -1]


def test_opportunities_are_selected_without_regard_to_the_plan():
    found = summarise([opportunities((10, 2), (1, 50)), opportunities((20, 30))])
    assert (found["opportunities"], found["tempting"]) == (3, 2)
    assert [found[key][-1][0] for key in ("monitors", "plan", "removed", "best")] == [15, 16, -1, 0.5]


@pytest.mark.parametrize(
    ("pairs", "words"),
    [
        ([(10, 6)] * 40, "worth 40% less"),
        ([(10, 12)] * 40, "worth 20% more"),
        ([(10, -5)] * 40, "cost more than it gains"),
        ([(10, 1), (10, 18)] * 20, "does not clearly change"),
        ([(10, 6)] * 5, "rarely a major attack"),
        ([(1, 1)] * 40, "never pays best"),
    ],
)
def test_the_title_of_the_bars_follows_the_values(pairs, words):
    assert words in explainer.options_chart(summarise([opportunities(pair) for pair in pairs]))["title"]


@pytest.mark.parametrize(("lead", "words"), [(0.2, "keeps its lead"), (0.001, "no clear lead")])
def test_the_title_of_the_curves_follows_the_lead(answers, lead, words):
    position = deepcopy(answers["grid"]["positions"][USUAL])
    position["shares"]["plan"][-1] = position["shares"]["acts"][-1] + lead
    assert words in explainer.survival_chart(position)["title"]


def test_the_title_of_the_scatter_plot_follows_survival_and_risk():
    plan = {"holds": [0.8] * 5, "war": [0.01] * 5, "more": [0] * 5}

    def title(**other):
        return explainer.frameworks_chart({"multi-tier": plan, "ad-hoc": plan | other})["title"]

    assert title(more=[0.1, 0, 0.2, -0.01, 0.2]) == "No alternative clearly outlasts the plan"
    assert title(more=[0.1] * 5) == "One alternative outlasts the plan"
    assert "4 times its risk" in title(war=[0.04] * 5)


def test_the_scatter_plot_agrees_with_the_blocks_and_its_labels_do_not_overlap(answers):
    for name, key in (("multi-tier", USUAL), ("multi-tier-europe", "open 0.41 without")):
        shares = answers["grid"]["positions"][key]["shares"]["plan"]
        assert answers["frameworks"][name]["holds"][0] == shares[DAYS.index(YEAR)]
    for layout in explainer.frameworks_chart(answers["frameworks"])["layouts"].values():
        placed = [label for _, _, label in layout["points"]]
        assert not any(first.overlaps(second) for first, second in combinations(placed, 2))
        assert all(0 <= label.x + label.width <= layout["width"] for label in placed)


def test_labels_in_a_column_keep_their_order():
    assert labels.spread([52, 50, 200]) == [50 + labels.LINE, 50, 200]


def test_a_designs_verdict_names_only_clear_differences():
    title = verdict(Estimate(0.02, low=-0.01, high=0.05), Estimate(0.02, low=0.01, high=0.03))
    assert title.endswith("survival is not clearly different and the risk of direct war is higher")


def test_an_invalid_design_is_rejected():
    with pytest.raises(BadInput):
        compare_design({"text": "name = 1"})


@pytest.mark.slow
@pytest.mark.parametrize("replication", [0, 1])
def test_both_sides_accept_a_proposal_only_when_the_talks_end_in_agreement(replication):
    found = talks({"replication": replication}, lambda done, of: None)
    *earlier, last = (len(proposal["accepted"]) == 2 for proposal in found["proposals"])
    assert not any(earlier) and last == found["agreed"] == bool(found["terms"])


def test_the_page_links_to_the_dashboard_or_says_how_to_start_it():
    assert '<a href="../">Mesa dashboard' in served_page(dashboard=True)
    assert "ceasefire app --dashboard" in served_page()
