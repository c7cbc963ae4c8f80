"""Relations of what Russia foresees of a late US signature (R37)."""

import pytest

from environment.log import STANCES
from environment.rules.draws import DAY
from experiments.compose import compose
from tests.relations.designs import FIXED_STANCE, NO_FORESIGHT, scenario
from tests.relations.test_belief_and_conduct import dice_of
from tests.relations.test_mended_rules import LATE_US, differing_runs, events_before, gain_on_day_45
from tests.relations.valuations import gain_from_war

NEVER = {"reliability.usa": 0}
COMMITTED = {"us.initial_stance": "committed"}
QUIET = {
    f"{source}.{side}_per_day": 0
    for source in ("opportunities", "background")
    for side in ("russia", "ukraine")
} | {"false_alarm.per_year": 0}
LATER_AND_AT_ONCE = (
    ({"state.GBR.withdrawal_day": 10}, {"state.GBR.takes_part": 0}),
    ({"state.USA.withdrawal_day": 10}, {"state.USA.takes_part": 0}),
    ({"schedule.a.day": 10, "schedule.a.reliability": 0.15}, {"reliability": 0.15}),
    ({"schedule.a.day": 10, "schedule.a.reliability.usa": 1}, {"reliability.usa": 1}),
    ({"schedule.a.day": 10, "schedule.a.public": 0, "schedule.a.reliability": 0.15}, {}),
)


def test_without_a_window_to_foresee_a_coming_signature_changes_nothing_before_its_day(designs):
    for each in designs:
        settings = each.settings | dice_of(each).pick([NO_FORESIGHT, {"response.to_war": 0}])
        for replication in range(3):
            coming, never = (events_before(120, settings | us, replication) for us in (LATE_US, NEVER))
            assert coming == never, each.number


def test_a_signature_after_the_guarantee_has_expired_is_none(designs):
    for each in designs:
        settings = each.settings | {"guarantee_years": 0.25}
        assert differing_runs(settings | LATE_US, settings | NEVER) == 0, each.number


def test_a_us_signature_one_day_after_the_others_is_nearly_one_with_them(designs):
    """The two are valued by different formulas. A day may matter a tenth as much as a month."""
    for each in designs:
        settings = each.asking(each.states) | COMMITTED | {"signature_day": 90}
        together, next_day, next_month = (
            gain_on_day_45(settings | {"us_signature_day": day}) for day in (90, 91, 120)
        )
        assert 0.0 <= together - next_day <= 0.1 * (together - next_month), each.number


def test_russia_applies_a_coming_signature_to_what_has_become_public(designs):
    for each in designs:
        later, at_once = dice_of(each).pick(LATER_AND_AT_ONCE)
        settings = each.asking(each.states) | LATE_US | QUIET | FIXED_STANCE | COMMITTED
        gains = []
        for change in (later, at_once):
            model = compose(scenario(settings | change | {"abrogation.war_value": 45}), 1, 0)
            model.run_before(11 * DAY)
            stance = STANCES.index(model.assignments.stance())
            gains.append(gain_from_war(model.parties.leaderships[0], 45, 0.5, True, stance))
        assert gains[0] == pytest.approx(gains[1]), each.number
