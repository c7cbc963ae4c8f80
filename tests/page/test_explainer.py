"""The explainer's charts: their data come from the model, and support their headings."""

from __future__ import annotations

import random
import re
from itertools import combinations, pairwise, product

import pandas as pd
import pytest

from ceasefire.page.article import explainer, labels
from ceasefire.page.article.findings import GUARANTEES, CommittedTable, findings
from ceasefire.page.article.first_section import DAYS, USUAL, YEAR
from ceasefire.page.article.sweeps import assumptions, deterrence_curves, reliability_curve
from ceasefire.page.document import ESTIMATES, served_page, stored
from ceasefire.page.tools.design_comparison import changes_from_plan, compare_design
from ceasefire.page.tools.negotiation import talks
from environment.errors import BadInput
from environment.parameters import DATA
from experiments.settings.scenario import resolve


@pytest.fixture(scope="module")
def answers():
    return stored(pattern="answers")["answers"]


def test_both_sweeps_pass_through_the_headline(answers):
    assumed, best = assumptions(), answers["questions"]["plan"]["best"]
    survival = reliability_curve(ESTIMATES)["survival"][assumed["reliability"]]
    assert survival.value == pytest.approx(best["plan"]["holds"][0], abs=1e-6)
    attacks = findings(ESTIMATES)["violations"]["attacks"]
    fall = deterrence_curves(ESTIMATES)["falls"][assumed["reliability"]][assumed["hours"]]
    assert fall.value == pytest.approx(1 - attacks["plan"].value / attacks["alone"].value)


def test_the_committed_estimates_support_the_titles_of_the_sweeps():
    survival = [each.value for each in reliability_curve(ESTIMATES)["survival"].values()]
    assert survival == sorted(survival)
    for falls in deterrence_curves(ESTIMATES)["falls"].values():
        fastest, *_, slowest = falls.values()
        assert 0 < slowest.value < slowest.high < fastest.low / 2
        assert all(sooner.value > later.high for sooner, later in pairwise(falls.values()))


def test_the_committed_estimates_support_the_articles_words(answers):
    found = findings(ESTIMATES)
    attacks, lesser, incursions, *_ = found["violations"].values()
    assert attacks["added"].high < 0 < incursions["added"].low
    assert attacks["plan"].value / attacks["alone"].value == pytest.approx(0.7, abs=0.03)
    assert lesser["plan"].value == pytest.approx(lesser["alone"].value, rel=0.02)
    whole, *parts = found["parts"].values()
    assert whole.value == pytest.approx(answers["questions"]["plan"]["best"]["added"][0], abs=1e-6)
    assert [part.value / whole.value for part in parts] == pytest.approx([0.6, 0.4], abs=0.05)
    for with_help, without in (found["slow"], found["committed"]):
        assert 0 < without.value < with_help.value / 2
    better, absent = found["monitoring"]
    assert better.high < 0 < absent.low
    better, absent = (each["change"] for each in found["monitored_survival"])
    assert better.high < 0 < absent.low
    arming = found["arming"]
    assert arming["below"] < arming["above"] and arming["alone"].high < arming["plan"].low


def test_the_committed_estimates_support_the_section_on_the_talks():
    table = CommittedTable(ESTIMATES / "guarantees-answers.csv")
    assert table.answer("guarantees.red-lines", "agreed.plan").value == 0
    assert table.answer("guarantees.firm", "lasting_agreement.plan.change").low > 0
    for guarantee in GUARANTEES:
        assert table.answer("guarantees.firm", f"agreed_line_current.{guarantee}").value == 0
    _, *guaranteed = (each["lasting"].value for each in findings(ESTIMATES)["talks"]["firm"].values())
    assert max(guaranteed) - min(guaranteed) < 0.02


@pytest.mark.slow
def test_the_section_on_the_talks_has_the_numbers_of_the_finding():
    section = served_page().partition('<section id="signed"')[2].partition("</section>")[0]
    shown = re.findall(r"(\d+) last a year</tspan>, of (\d+) signed; (\d+) cede", section)
    page = (ESTIMATES.parent / "index.md").read_text("utf-8")
    rows = re.findall(r"(?m)^\| Firm: .*?\| (\d+)% +\| (\d+)% .*?\| \d+% +\| (\d+)%", page)
    assert shown == [(lasting, signed, ceded) for signed, lasting, ceded in rows[:4]] and len(shown) == 4


def test_nearly_all_the_gain_from_troops_in_place_assumes_that_a_new_war_would_hit_them():
    treaty = CommittedTable(ESTIMATES / "treaty.csv")
    hit, spared = (
        treaty.estimate("holds", is_versus=True, case=case, minus_point="0")
        for case in ("line-in-place", "line-in-place-only")
    )
    assert 0 < spared.high < hit.low / 5


def test_varied_assumptions_lower_the_average_gain_and_raise_the_risk(answers):
    varied, usual = findings(ESTIMATES)["varied"], answers["frameworks"]
    assert varied["contribution"].high < -usual["ukraine-acts"]["more"][-1]
    assert varied["war"].low > usual["multi-tier"]["war"][-1]
    assert varied["attacks"].high < 0


def test_about_half_of_lesser_violations_are_harassing_fire_and_most_missed_deadlines_are_ukraines():
    levels = pd.read_csv(ESTIMATES / "violations-answers.csv").query("question == 'violations.level'")
    lesser = levels.set_index("part")["estimate"].drop(5)
    assert lesser[1] / lesser.sum() == pytest.approx(0.5, abs=0.05)
    tiers = pd.read_csv(ESTIMATES / "deadlines-answers.csv").set_index(["question", "part"])["estimate"]
    missed = tiers["deadlines.openings"] * (1 - tiers["deadlines.on-time"])
    assert missed[1] > missed.sum() / 2


@pytest.mark.slow
def test_the_article_gives_the_readmes_range_for_the_gain():
    readme = (ESTIMATES.parents[2] / "README.md").read_text("utf-8")
    [ends] = re.findall(r"the gain averages \d+ points \(90% interval (\S+ to \S+)\)", readme)
    assert f"{ends}</span> more if nearly all assumptions vary" in served_page()


@pytest.mark.slow
def test_the_precomputed_answers_support_the_headings_of_the_curves_and_the_scatter_plot(answers):
    position = answers["grid"]["positions"][USUAL]
    plan, alone = (position["shares"][arm][-1] for arm in ("plan", "acts"))
    assert plan - alone > 0.01 + position["chance_added"][-1] / 100 and 0.46 < 1 - plan < 0.54
    chart = explainer.frameworks_chart(answers["frameworks"])
    assert all(dot["more"][-1] < 0.02 for dot in chart["dots"])
    assert chart["riskiest"]["war"][-2] > 5 * chart["plan"]["war"][-1]
    assert chart["riskiest"]["name"] == "forward-tripwire"  # the next paragraph is about its troops


@pytest.mark.slow
def test_no_heading_of_a_finding_is_assembled_from_numbers():
    article = served_page().partition('id="reliability-title"')[2].partition('id="stage"')[0]
    headings = [re.sub("<.*?>", "", each) for each in re.findall("<h2.*?</h2>", article)]
    assert len(headings) > 5 and not [each for each in headings if re.search(r"\d", each)]


@pytest.mark.slow
def test_the_scatter_plot_agrees_with_the_blocks_and_its_labels_do_not_overlap(answers):
    for name, key in (("multi-tier", USUAL), ("multi-tier-europe", "open 0.41 without")):
        shares = answers["grid"]["positions"][key]["shares"]["plan"]
        assert answers["frameworks"][name]["holds"][0] == shares[DAYS.index(YEAR)]
    for layout in explainer.frameworks_chart(answers["frameworks"])["layouts"].values():
        placed = [label for _, _, label in layout["points"]]
        assert not any(first.overlaps(second) for first, second in combinations(placed, 2))
        heights = [label.y for _, _, label in sorted(layout["points"], key=lambda each: -each[0]["holds"][0])]
        assert heights == sorted(heights)
        assert all(0 <= label.x + label.width <= layout["width"] for label in placed)


def test_labels_in_a_column_keep_their_order():
    assert labels.spread([52, 50, 200]) == [50 + labels.LINE, 50, 200]


def test_a_design_is_described_by_exactly_the_clauses_that_it_changes():
    choices = {
        "framework.clock.starts": "verification",
        "framework.deployment.on_line": True,
        "framework.us.participates": False,
        "framework.tier_1.trigger": "persist",
        "framework.tier_2.called": ("GBR", "FRA"),
        "framework.tier_2.measures.Russia": ("sanctions",),
        "framework.tier_3": "none",
    }
    for count in range(len(choices) + 1):
        changes = dict(random.Random(count).sample([*choices.items()], count))
        assert changes_from_plan(resolve("multi-tier", "baseline", changes).framework) == changes


@pytest.mark.slow
def test_a_design_keeps_the_united_states_in_its_label_if_only_the_other_plan_lacks_it(monkeypatch):
    monkeypatch.setattr("ceasefire.page.tools.design_comparison.RUNS", 8)
    text = (DATA / "frameworks" / "multi-tier.toml").read_text("utf-8").replace('"multi-tier"', '"mine"')
    settings = {"reliability": 0.9, "scenario.days": 10}
    found = compare_design({"framework": "multi-tier-europe", "text": text, "settings": settings})
    own, other = (plan["changes"] for plan in found["plans"])
    assert own == "the reported plan, unchanged" and "United States provides no" in other
    assert "90%" in found["assumed"]


def test_an_invalid_design_is_rejected():
    with pytest.raises(BadInput):
        compare_design({"text": "name = 1"})


@pytest.mark.slow
@pytest.mark.parametrize("replication", [0, 1])
def test_both_sides_accept_a_proposal_only_when_the_talks_end_in_agreement(replication):
    found = talks({"replication": replication}, lambda done, of: None)
    *earlier, last = (len(proposal["accepted"]) == 2 for proposal in found["proposals"])
    assert not any(earlier) and last == found["agreed"] == bool(found["terms"])
    for proposal, side in product(found["proposals"], ("Russia", "Ukraine")):
        meets_demand = proposal[side] is not None and proposal[side] >= proposal[f"demand_{side}"]
        assert meets_demand == (side in proposal["accepted"])
    published = pd.read_csv(ESTIMATES / "guarantees.csv").query("value == 'plan;firm'")
    assert f"{published['agreed'].item():.0%} of first attempts" in found["usual"]
    _, note = found["notes"]
    assert "red lines rule out" in note and "talks.red_lines" not in note


@pytest.mark.slow
def test_the_page_links_to_the_dashboard_or_says_how_to_start_it():
    assert '<a href="../">Mesa dashboard' in served_page(dashboard=True)
    assert "ceasefire app --dashboard" in served_page()


@pytest.mark.slow
def test_the_article_opens_with_who_chose_its_assumptions_and_whose_count_the_coalition_is():
    opening, _, article = served_page().partition("</header>")
    assert "language model chose" in opening and "no expert has reviewed" in opening
    assert opening.count("35 states") == opening.count("35 states, which is our own count") == 1
    assert "41% chance of responding" in opening and "start from a signed cease-fire" in opening
    assert "survival rises without monitors (+1.9 points;" in article
