"""A custom Russia that commits only deniable violations and stops when a breach is confirmed.

Run it from the repository's root:

    ceasefire run --days 60 --set rules.russia=examples/cautious_neighbour.py:CautiousNeighbour

To write an agent, subclass `Russia` (or `Ukraine`, for ``rules.ukraine``) and override any of these methods:

    at_opportunity(situation)         return the level of violation to order, 1 to 5, or 0 to comply
    at_review(situation)              return STOP, PERSIST or ESCALATE
    gives_up(outlook)                 return whether to renounce the cease-fire; called every 30 days
    learns(tier, delivered, hours)    observe whether a substantial force arrived in time
    learns_delay(tier, delay, hours)  observe how many hours it took (infinite if none arrived); optional

Any other class also works if its constructor takes (model, side) and it implements the protocol in
`environment/parties.py`. That module also defines `Situation`, the information available for a decision.

Base random choices on `self.paired_random(situation)`, so that runs can be compared precisely in pairs. The
base class provides `prospects`, the expected utility of each level, and `belief`, the probability that a tier responds,
discounted for its expected delay. Custom agents run on the Mesa engine, so editing one requires no recompilation.
"""

from __future__ import annotations

from ceasefire.agents.russia import Russia
from ceasefire.environment.parties import PERSIST, STOP, Outlook, Situation

HIGHEST_LEVEL = 2  # sustained shelling, the most severe level that is hard to attribute
MARGIN = 0.5  # least gain in utility over complying at which a violation is ordered
PATIENCE = 40.0  # hours; a violation stops at the first review after this duration


class CautiousNeighbour(Russia):
    """A Russia that orders only clearly profitable, deniable violations.

    Use it to test a framework against a violator whose violations are minor and last at most two days.
    """

    def at_opportunity(self, situation: Situation) -> int:
        """Return the best deniable level of violation, or 0 if none beats complying by `MARGIN`."""
        if situation.confirmed:
            return 0
        utility = self.prospects(situation)
        best = max(range(1, HIGHEST_LEVEL + 1), key=lambda level: utility[level])
        return best if utility[best] - utility[0] > MARGIN else 0

    def at_review(self, situation: Situation) -> int:
        """Return STOP once the breach is confirmed or has lasted `PATIENCE` hours, and otherwise PERSIST."""
        return STOP if situation.confirmed or situation.age >= PATIENCE else PERSIST

    def gives_up(self, outlook: Outlook) -> bool:
        """Return False: this agent never renounces the cease-fire."""
        return False
