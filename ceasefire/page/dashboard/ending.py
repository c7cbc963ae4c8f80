"""Explain in the Mesa dashboard why a cease-fire ended, and how the partners responded to the war."""

from __future__ import annotations

import math

from agents.reasoning.choice import quantal_share
from analysis.one_run.account import cause_of_ending, strength
from analysis.one_run.history import Violation
from ceasefire.page.dashboard.decisions import shown_weighing
from ceasefire.page.dashboard.model import history_of, rows_since
from ceasefire.page.dashboard.peace_or_war import Weighing, reviews_by_built_in_rule
from ceasefire.page.replay.playback import ENDINGS
from environment.engine.compiled_scenario import RUSSIA, SIDES, UKRAINE
from environment.log import Event
from environment.model import CeasefireModel
from environment.narration.responses import BLOCKED, TierResponse
from environment.support.formatting import counted, format_percent, listed, told_apart, typeset

BY_CHANCE = "Choices in the model are partly random, and the chance of this one was {chance}."


def explain_ending(model: CeasefireModel) -> str:
    """Return HTML that says how a finished run ended, why, and what followed."""
    history = history_of(model)
    headline = ENDINGS[history.ending][0].format(days=history.end / 24, side=history.renouncer)
    if history.renouncer:
        reasons = _renunciation(model, SIDES.index(history.renouncer))
    elif exchange := history.fatal_exchange:
        reasons = (
            f"{cause_of_ending(history)} Any such exchange may escalate to a war between Russia and the partners. "
            f"For this one, the chance was {format_percent(exchange['chance'])}."
        )
    elif fatal := history.fatal:
        reasons = f"{cause_of_ending(history)} {_response_to_attack(model, fatal)}"
    else:
        reasons = "Neither side renounced it, no major attack made it collapse, and no direct war broke out."
    title = "This cease-fire did not end" if history.ending == "survived" else "Why did this cease-fire end?"
    return f"""<div class="ending"><h3>{title}</h3>
        <p><b>{headline}</b> {reasons}</p><p>{_aftermath(model)}</p></div>"""


def _renunciation(model: CeasefireModel, side: int) -> str:
    if not reviews_by_built_in_rule(model, side):
        return "It follows a user-defined decision rule, whose reasons are not recorded."
    if side == UKRAINE:
        return _ukraines_reasons(model)
    sentences = []
    if not model.live.state["leaders"][RUSSIA]["means"]:
        sentences.append("It had signed in bad faith, so the peace was worth nothing to it.")
    if weighing := shown_weighing(model):
        sentences += [_russias_comparison(weighing), _value_of_war(weighing)]
    else:
        sentences.append("At a regular review, it weighed the peace against a new war and chose war.")
    return " ".join(sentences)


def _russias_comparison(weighing: Weighing) -> str:
    war, peace = told_apart(weighing.war, weighing.peace, 1, typeset)
    if weighing.war >= weighing.peace:
        return f"At a regular review, it valued a new war ({war} points) above the peace ({peace})."
    return (
        f"At a regular review, it chose a new war ({war} points) although the peace was worth more to it ({peace}). "
        + BY_CHANCE.format(chance=format_percent(weighing.probability))
    )


def _value_of_war(weighing: Weighing) -> str:
    gain, response, timing = (
        typeset(abs(each), 1) for each in (weighing.gain, weighing.response, weighing.timing)
    )
    if weighing.response:
        sentences = [
            f"It expected to gain {gain} points from war, and to lose {response} to the partners’ response."
        ]
    else:
        sentences = [f"It expected to gain {gain} points from war, and no response from partners."]
    if round(weighing.timing, 1) > 0:
        sentences.append(f"Acting before their forces were fully deployed added {timing}.")
    elif round(weighing.timing, 1) < 0:
        sentences.append(f"Not waiting for their guarantee to expire cost {timing}.")
    if round(weighing.later_war, 1) > 0:
        sentences.append(
            f"The peace was worth {typeset(weighing.later_war, 1)} points less to it, because it expected the "
            "partners to respond to a later war too."
        )
    return " ".join(sentences)


def _ukraines_reasons(model: CeasefireModel) -> str:
    ukraine = model.live.state["leaders"][UKRAINE]
    advantage = float(ukraine["omitted_if_yes"])  # as `Ukraine.gives_up` left it
    if advantage >= 0:
        return (
            "At a regular review, it valued fighting back above the peace, because of Russian violence to which no "
            "partner had responded."
        )
    chance = format_percent(quantal_share(advantage, float(ukraine["resolve"])))
    return "At a regular review, it chose war although the peace was worth more to it. " + BY_CHANCE.format(
        chance=chance
    )


def _response_to_attack(model: CeasefireModel, attack: Violation) -> str:
    """Return sentences on what the partners did about the attack that made the cease-fire collapse."""
    world, case = model.world, attack.case
    if not (world.binds[SIDES.index(attack.side)] and any(world.tiers.partners)):
        return "This framework asks no partner to respond to it."
    if not model.in_force:
        return "The partners’ guarantee was not in force."
    if case is None or case.closed < math.inf:
        return (
            f"It was not verified as a breach by {attack.side} in time, so no partner was asked to halt it."
        )
    called = {number: tier for number, tier in case.tiers.items() if tier.latest.statuses}
    sentences = []
    helping = max((number for number, tier in called.items() if tier.arrivals), default=None)
    for number, tier in sorted(called.items()):
        sentences.append(f"At tier {number}, {_result(tier)}.")
        if number == helping:
            sentences.append("Such help makes a halt more likely, but not certain.")
    return " ".join(sentences) or "No partner had yet been asked to halt it."


def _result(tier: TierResponse) -> str:
    call = tier.latest
    count = f"{len(call.responding)} of {counted(len(call.statuses), 'state')} responded"
    if blocked := call.having(BLOCKED):
        return f"{count}, and {len(blocked)} {'was' if len(blocked) == 1 else 'were'} blocked"
    return f"{count}; {strength(tier.share(), tier.terms.required, 'had')}" if call.responding else count


def _aftermath(model: CeasefireModel) -> str:
    """Return sentences on the partners' response to the war, which came after the ending and did not cause it."""
    answers, sentences = history_of(model).responses.to_war, []
    if any(row.event == Event.TRIPWIRE_HIT for row in rows_since(model, model.now)):
        sentences.append(
            "Russia’s renewed attack hits the partners’ force on the contact line, which returns fire."
        )
    if joined := [f"tier {number}" for number, tier in answers.items() if tier.joins_war]:
        sentences.append(
            f"Afterwards, new help arrives for the war at {listed(joined)}; the partners’ choices are below."
        )
    elif answers:
        sentences.append(
            "Afterwards, too little new help arrives for the war; the partners’ choices are below."
        )
    if model.totals.war_after:
        sentences.append("The fighting then becomes a direct war between Russia and the partners.")
    return " ".join(sentences)
