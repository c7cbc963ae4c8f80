"""Compare the built-in Russia with a subclass that overrides one decision."""

from ceasefire import CeasefireModel
from ceasefire.agents.russia import Russia
from ceasefire.environment.parties import Situation


class Wary(Russia):
    """A Russia that follows the built-in rule until two breaches are confirmed, and then complies."""

    def at_opportunity(self, situation: Situation) -> int:
        """Return the level of violation to order, or 0 to comply."""
        return 0 if self.model.totals.verified >= 2 else super().at_opportunity(situation)


for russia in ("quantal", Wary):
    outcomes = CeasefireModel(russia=russia, days=180, seed=3).run()
    print(getattr(russia, "__name__", russia), outcomes["violations_ordered"], "violations ordered")
