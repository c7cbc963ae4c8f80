"""Relations of automatic tiers, whose states have delegated the answer to a breach (R13)."""

import numpy as np

from environment.data import tables
from environment.log import FIRST_STATE, Event
from experiments.compiled import run_to_array
from tests.relations.designs import FIXED_STANCE, scenario
from tests.relations.pairs import SOLIDARITY
from tests.relations.test_mended_rules import SEED, deciding, differing_runs
from tests.relations.test_never_weaker import TOLERANCE
from tests.relations.valuations import temptations

ROUNDING = 1e-6


def all_automatic(design):
    """Return the settings in which every tier is automatic and pre-agreed."""
    settings = deciding(design, "automatic")
    for number in range(1, int(design.last[-2]) + 1):
        tier = f"framework.tier_{number}."
        settings |= {tier + "decision": "automatic", tier + "preparation": "pre-agreed"}
    return settings


def test_automatic_tiers_ignore_the_evidence_that_states_would_ask_for(designs):
    for each in designs:
        settings = all_automatic(each) | {"response.doubt": 0}
        credulous, strict = (settings | {"response.posterior_to_act": least} for least in (0, 0.99))
        assert differing_runs(credulous, strict) == 0, each.number


def test_no_circumstance_makes_a_state_less_than_reliable_at_an_automatic_tier(designs):
    discouraged = {"response.war_fear": 20, "response.doubt": 8, "us.initial_stance": "disengaged"}
    coalition = np.add(tables.members(("coalition",)), FIRST_STATE)
    for each in designs:
        case = scenario(all_automatic(each) | discouraged | SOLIDARITY.off)
        log = np.concatenate([run_to_array(case, SEED, replication)[0] for replication in range(8)])
        choices = log[(log["event"] == Event.OPTION_CHOSEN) & np.isin(log["actor"], coalition)]
        chances = choices["y"][choices["case"] > 0]
        assert chances.min() >= each.settings["reliability"] - ROUNDING, each.number


def test_the_reliability_of_a_disengaged_us_does_not_matter_to_automatic_tiers(designs):
    without_us = FIXED_STANCE | {"us.initial_stance": "disengaged", "response.to_war": 0}
    for each in designs:
        settings = all_automatic(each) | without_us | SOLIDARITY.off
        assert differing_runs(settings | {"reliability.usa": 0}, settings | {"reliability.usa": 1}) == 0, (
            each.number
        )


def test_with_an_engaged_us_an_automatic_tier_deters_no_less_than_one_where_each_decides(designs):
    for each in designs:
        for stance in ("conditional", "committed"):
            automatic, own = (temptations(deciding(each, rule), stance) for rule in ("automatic", "each"))
            assert np.max(automatic - own) <= TOLERANCE, each.number
