"""The Mesa dashboard explains every kind of ending with the values that decided it, and changes no run."""

from __future__ import annotations

import re
from collections import Counter

import pytest

from agents.russia import Russia
from ceasefire.page.dashboard import pictures
from ceasefire.page.dashboard.chart import course
from ceasefire.page.dashboard.decisions import russias_options, shown_weighing
from ceasefire.page.dashboard.ending import explain_ending
from ceasefire.page.dashboard.model import DashboardModel
from ceasefire.page.dashboard.peace_or_war import weighing_at
from environment.log import Event, actor_name, record
from environment.model import CeasefireModel
from tests.support.corrections import CORRECTED

pytestmark = pytest.mark.slow

RENOUNCED = {"replication": 149672}
"""A run that Russia renounces on day 74."""
EARLY_ATTACK = RENOUNCED | {"model_version": 12}
"""A run with an incursion that escalates at once. Russia renounces it on day 44, because war is worth more."""
ATTACK = {
    "script.level": 5,
    "script.window_hours": 1,
    "halting.protected_hours": 23,
    "endings.collapse_hours": 24,
    "russia": "persist",
}
ALL_ARRIVE = {
    "reliability": 1, "framework.tier_2.opens_hours": 0, "framework.deployment.half_life_days": 0,
    "response.preagreed_minimum_hours": 0, "response.preagreed_mean_hours": 0, "verification.success": 1,
    "verification.quality": 1, "war.per_exchange": 0, "halting.protected_hours": 24, "response.effort_fatigue": 0,
}  # fmt: skip
TEMPTED = {"violator": "strongly"}
IN_13 = {"model_version": 13}
"""Keeps the runs that were picked for a rare ending."""
ENDINGS = [
    (EARLY_ATTACK, "Russia renounces.*new war .23.7 points. above the peace .20.2.*too little new help"),
    (
        {**IN_13, **TEMPTED, "framework": "ad-hoc", "replication": 7},
        "Russia renounces.*peace was worth more.* 1%",
    ),
    ({"bad_faith": 1, "replication": 2}, "bad faith.*help arrives for the war at tier 3"),
    ({"bad_faith": 1, "framework": "observe-only"}, "no response from partners"),
    ({"abrogation.grievance": 1000}, "Ukraine renounces.*no partner had responded"),
    ({**IN_13, "abrogation.grievance": 1000, "replication": 5}, "Ukraine renounces.*peace was worth more"),
    ({**TEMPTED, "framework": "none"}, "collapses.*Lyman began on day 77.*120 hours.*asks no partner"),
    ({**IN_13, **TEMPTED, "framework": "article-5"}, "collapses.*At tier 1, 0 of 36 states"),
    (
        {**ATTACK, "verification.attack_evident": 0, "verification.delay_hours": 500},
        "collapses.*24 hours.*not verified",
    ),
    ({**TEMPTED, "framework": "collective-defence", "replication": 5}, "direct war.*Pokrovsk.*at tier 2"),
    ({**TEMPTED, "framework": "forward-tripwire", "replication": 5}, "direct war.*stationed on the line"),
    ({**IN_13, "replication": 10}, "collapses.*At tier 2, 24 of 35 states.*68%.*not certain"),
    (
        {"bad_faith": 1, "framework": "forward-tripwire"},
        "hits the partners’ force on the contact line",
    ),
    (
        {**ATTACK, **CORRECTED, **ALL_ARRIVE, "coalition_members": "UK,France"},
        "collapses.*At tier 2, 2 of 2 states.* 100% of the requested strength",
    ),
    ({"days": 3}, "did not end.*after 3 days"),
]


def text_of(html):
    return " ".join(re.sub("<[^>]*>", " ", html).split())


@pytest.mark.parametrize(("settings", "explanation"), ENDINGS)
def test_each_ending_is_explained_and_looking_changes_no_byte_of_the_run(settings, explanation):
    watched, skipped = (DashboardModel(**settings, hours_per_step=240) for _ in range(2))
    while watched.running:
        watched.step()
        before = watched.live.states.tobytes()
        screen = pictures.everybody(watched) + pictures.tiers(watched)
        assert watched.live.states.tobytes() == before
    skipped.run_to_ending()
    assert skipped.log == watched.log and screen == pictures.everybody(skipped) + pictures.tiers(skipped)
    assert re.search(explanation, text_of(explain_ending(watched)))
    is_war, chart = watched.outcomes()["ending"] != "survived", course(watched)
    assert ("The cease-fire is over: war resumes" in screen) == is_war
    assert ("Russia: at war" in chart and "Ukraine: at war" in chart) == is_war
    assert chart.count('class="end"') == chart.count('class="axis"')
    assert not (is_war and "Complies with" in screen)


@pytest.mark.parametrize(
    "settings",
    [{}, {"entry.term_days": 90, "us.initial_stance": "disengaged"}, {"doctrine.major": "decline"}],
)
def test_the_bars_are_what_russia_weighed_before_it_saw_the_response_to_its_war(settings):
    model, spied = (CeasefireModel(**RENOUNCED, **settings) for _ in range(2))
    russia, advantages = spied.parties.leaderships[0], []

    def gives_up(outlook):
        shown = weighing_at(spied, spied.now)
        russia.weighs_war(outlook)
        advantages.append(float(russia.options[1]))
        assert shown.war - shown.peace == pytest.approx(advantages[-1])
        assert shown.gain == pytest.approx(russia.war_value * russia.gain_scale * outlook.readiness)
        renounces = Russia.gives_up(russia, outlook)
        assert shown.response == pytest.approx(russia.omitted_if_yes - advantages[-1])
        assert renounces == (outlook.u < shown.probability)
        return renounces

    russia.gives_up = gives_up
    assert model.run()["ending"] == spied.run()["ending"] == "abrogation"
    weighing = shown_weighing(model)
    assert weighing.war - weighing.peace == pytest.approx(advantages[-1])
    assert re.findall(r">([\w ]+) ✓", russias_options(model)) == ["Renounce it"]


def test_the_click_that_saves_a_cease_fire_turns_the_bars_from_war_to_peace():
    untouched, committed = (CeasefireModel(**EARLY_ATTACK) for _ in range(2))
    committed.parties.responders[committed.world.usa].stance = "committed"
    for model, favours_war, ending in ((untouched, True, "abrogation"), (committed, False, "survived")):
        model.step()
        weighing = shown_weighing(model)
        assert (weighing.war > weighing.peace) == favours_war and model.run()["ending"] == ending


@pytest.mark.parametrize("settings", [{}, {"entry.term_days": 30}, {"entry.term_days": 90}])
def test_without_new_fighting_the_bars_are_what_russia_weighs_at_its_next_review(settings):
    quiet = {"opportunities.russia_per_day": 0, "opportunities.ukraine_per_day": 0, "readiness.initial": 1}
    model = CeasefireModel(**RENOUNCED, **quiet, **settings)
    russia, advantages = model.parties.leaderships[0], []
    model.step()
    shown = shown_weighing(model)

    def gives_up(outlook):
        russia.weighs_war(outlook)
        advantages.append(float(russia.options[1]))
        return True

    russia.gives_up = gives_up
    model.run()
    assert advantages == [pytest.approx(shown.war - shown.peace)]


def test_a_changed_reliability_moves_the_bars_at_the_next_step():
    model = CeasefireModel(**RENOUNCED)
    model.run_until(40 * 24)
    before = shown_weighing(model)
    model.reliability = 0.9
    assert shown_weighing(model) == before
    model.step()
    assert shown_weighing(model).response > 2 * before.response


def test_the_bars_are_hidden_only_if_russia_has_its_own_rule_for_renouncing():
    class Complying(Russia):
        def at_opportunity(self, situation):
            return 0

    class Renouncing(Russia):
        def gives_up(self, outlook):
            return True

    models = [CeasefireModel(russia=rule) for rule in (Complying, "persist", Renouncing)]
    assert ["Keep the peace" in russias_options(each) for each in models] == [True, False, False]
    models[-1].run()
    screen = text_of(pictures.everybody(models[-1]))
    assert (
        "Russia renounces the cease-fire. It follows a user-defined" in screen
        and "Keep the peace" not in screen
    )


def test_the_tiles_show_the_choices_about_the_war_and_name_each_only_once():
    model = CeasefireModel(**RENOUNCED)
    model.run()
    choices = [row for row in model.log if row.event == Event.OPTION_CHOSEN and row.time == model.now]
    screen, counts = text_of(pictures.everybody(model)).replace("*", ""), Counter(row.x for row in choices)
    assert len(choices) == 36 and "not asked: 0" in screen and f"sends combat forces: {counts[2]}" in screen
    for row in choices:
        choice = ("declines", "supports", "sends forces")[int(row.x)]
        assert f"{actor_name(row.actor)} {choice}" in screen
    assert "open war. It declines" in screen and "declines. It declines" not in screen


def test_the_age_of_an_escalated_violation_belongs_to_the_level_at_which_it_began():
    model = CeasefireModel(**EARLY_ATTACK)
    model.run_until(24)
    assert "A local incursion at Pokrovsk; began 20 hours ago." in text_of(pictures.everybody(model))
    model.run_until(76)
    screen = text_of(pictures.everybody(model))
    escalation = next(row for row in model.log if row.event == Event.VIOLATION_ESCALATES and row.level == 5)
    hours = round(76 - record(escalation)["t"])
    assert f"A major attack at Pokrovsk for {hours} hours; began as a local incursion 72 hours ago." in screen
