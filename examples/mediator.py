"""Add a new kind of agent: a mediator who reduces tension along the contact line.

CONTRIBUTING.md shows how to compile the same class into every run.
"""

from statistics import mean, stdev
from typing import Any

from ceasefire import CeasefireModel
from ceasefire.agents.party import ThirdParty
from ceasefire.environment.parameters import Spec


class Mediator(ThirdParty):
    """A third party that tries once a day to bring tension back to normal."""

    parameters = (
        Spec("mediator.success", 0.3, "1/d", "assumed", "an example", "chance to end tension", min=0, max=1),
    )
    fields = ("successes",)
    draws = ("luck",)

    def each_day(self, world: Any, state: Any) -> None:
        """Reset tension, which multiplies the rate of unauthorised fire, to 1 with probability `success`."""
        if state.tension > 1.0 and self.luck < self.success:
            state.tension = 1.0
            self.successes += 1


def recorded(replication: int, success: float) -> float:
    """Return the mean number of violations recorded per day in one cease-fire with a mediator."""
    model = CeasefireModel(days=90, replication=replication, keep_log=False)
    Mediator(model, success=success)
    return float(model.run()["recorded_per_day"])


if __name__ == "__main__":
    fewer = [recorded(n, 0.0) - recorded(n, 0.3) for n in range(30)]  # the same cease-fires twice
    print(
        f"{mean(fewer):.1f} fewer violations recorded per day (standard error {stdev(fewer) / 30**0.5:.1f})"
    )
