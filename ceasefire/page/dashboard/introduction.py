"""Render the Mesa dashboard's question, and who decides when under the running framework."""

from __future__ import annotations

from html import escape

from environment.data import tables
from environment.engine.compiled_scenario import World
from environment.frameworks.framework import Tier, caveats
from environment.frameworks.triggers import AT_LEAST, MAJOR_ATTACK
from environment.model import CeasefireModel
from environment.support.formatting import counted

QUESTION = "Does a reliable response deter Russia?"
RUSSIAS_CHOICE = "Russia chooses whether to attack"


def introduction(model: CeasefireModel, title: str = QUESTION) -> str:
    """Return HTML with a title, a strip with Russia's choice and each tier, and the framework's caveats."""
    framework = model.world.framework
    steps = [f'<li class="russia"><b>{RUSSIAS_CHOICE}</b></li>']
    for tier in framework.tiers:
        is_ukraines = tables.members(tier.called.value) == (model.world.ukraine_state,)
        party = "ukraine" if is_ukraines else "partners"
        steps.append(f'<li class="{party}">{_occasion(tier)} <b>{_decision(tier, model.world)}</b></li>')
    notes = caveats([framework.name])
    if not framework.tiers:
        notes = [framework.summary, *notes]
    paragraphs = "".join(f"<p>{escape(note)}</p>" for note in notes)
    return f'<h1>{title}</h1><ul class="steps">{"".join(steps)}</ul>{paragraphs}'


def _occasion(tier: Tier) -> str:
    """Return when a tier responds, such as "From 72 hours, in a major attack"."""
    if tier.opens_hours.value:
        time = f"From {counted(tier.opens_hours.value, 'hour', spec='g')}"
    else:
        time = f"Within {counted(tier.deadline_hours.value, 'hour', spec='g')}"
    conditions = [time]
    if tier.responds_from in AT_LEAST:
        conditions.append(f"in {AT_LEAST[tier.responds_from]}")
    if tier.trigger_type.needs_repetition and tier.responds_from < MAJOR_ATTACK:
        conditions.append("after repeated breaches or in a major attack")
    return ", ".join(conditions)


def _decision(tier: Tier, world: World) -> str:
    """Return who decides on a tier's response, such as "35 partners each decide"."""
    rule = tier.decision.value
    deciders = (tier.lead.value,) if rule == "lead" and tier.lead else tier.called.value
    states = [index for index in tables.members(deciders) if world.weight[index] > 0]
    if not states:
        return "nobody responds"
    if len(states) == 1:
        name = "the US" if states == [world.usa] else tables.states()[states[0]].name
        if rule != "automatic":
            return f"{name} decides"
        return f"{name} acts" if states == [world.ukraine_state] else f"{name} is committed in advance"
    subject = counted(len(states), "state" if world.ukraine_state in states else "partner")
    if rule == "automatic":
        return f"{subject} are committed in advance"  # each may still decline
    if rule == "quorum":
        return f"{subject} decide together"
    return f"{subject} each decide"
