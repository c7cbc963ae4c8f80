"""Read Russia's own valuations before it has seen any response. They need no runs, and have no Monte Carlo error."""

import numpy as np

from agents.reasoning.ladder import ATTACK
from environment.engine.compiled_scenario import RUSSIA
from environment.log import STANCES
from environment.parties import COMING, Outlook, Situation
from environment.rules.tiers import deployed_share
from experiments.compose import compose
from tests.relations.designs import NO_FORESIGHT, scenario

SECTOR = 3


def russia_in(case):
    return compose(case).parties.leaderships[RUSSIA]


def opportunity(day, value, ramp, in_force, stance):
    """Return Russia's observation at an opportunity without an open case."""
    return Situation(
        hours=24.0 * day,
        sector=SECTOR,
        level=0,
        value=value,
        clock=0.0,
        age=0.0,
        confirmed=False,
        tiers=(COMING,) * 4,
        ramp=ramp,
        in_force=in_force,
        attention=1.0,
        readiness=1.0,
        u=0.5,
        stance=stance,
    )


def gain_from_war(russia, day, ramp, in_force, stance):
    russia.weighs_war(Outlook(24.0 * day, 1.0, 0.0, ramp, in_force, 0.5, stance))
    return float(russia.record["options"][1])


def temptations(settings, stance=None):
    """Return Russia's gains from a major attack and from a new war on days 45 and 200, under a US stance."""
    case = scenario(settings | NO_FORESIGHT | {"abrogation.war_value": 45})
    russia, world = russia_in(case), case.world
    stance = STANCES.index(stance or world.p.us_initial_stance)
    gains = []
    for day in (45, 200):
        days_in_force = day - world.entry_day
        in_force = 0 <= days_in_force < world.p.entry_term_days
        ramp = deployed_share(days_in_force, world.half_life) if in_force else 0.0
        gains.append(russia.prospects(opportunity(day, 4.0, ramp, in_force, stance))[ATTACK])
        gains.append(gain_from_war(russia, day, ramp, in_force, stance))
    return np.array(gains)
