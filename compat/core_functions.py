"""Released constants and aliases of the agents' decisions that the model itself does not use."""

from __future__ import annotations

from agents.coalition import State
from agents.leadership import Leadership
from agents.russia import Russia
from agents.ukraine import Ukraine

RULES_OF = ("rules_russia", "rules_ukraine")
CUSTOM = ("rules.russia", "rules.ukraine")
SIDES = {"rules.russia": 0, "rules.ukraine": 1}
CONTRACT = Russia.asked, Ukraine.asked

leader_begins, leader_learns = Leadership.begins.compiled, Leadership.learns.compiled
leader_at_opportunity, leader_at_review = Leadership.at_opportunity.compiled, Leadership.at_review.compiled
russia_gives_up, ukraine_gives_up = Russia.gives_up.compiled, Ukraine.gives_up.compiled
ukraine_replies, ukraine_watches = Ukraine.replies.compiled, Ukraine.watches.compiled
state_honours, state_effort = State.honours.compiled, State.effort.compiled
state_tires, state_mood_changes = State.tires.compiled, State.mood_changes.compiled
