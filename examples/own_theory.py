"""Sweep a parameter of your own Russia, and estimate an outcome of its own."""

import ceasefire
from ceasefire.agents.russia import Russia
from ceasefire.environment.parties import PERSIST, STOP, Outlook, Situation

INCURSION = 4


class Sceptic(Russia):
    """A Russia that orders incursions until partners have responded `patience` times."""

    patience = 3  # the setting "russia.patience"
    probes = 0  # the outcome "russia_probes"
    reported_outcomes = ("probes",)

    def __init__(self, *arguments):
        super().__init__(*arguments)
        self.responses = 0
        self.bar = self.random.uniform(1.5, 2.5)

    def at_opportunity(self, situation: Situation) -> int:
        """Return the level of violation to order, or 0 to comply."""
        if situation.value > self.bar and self.responses < self.patience:
            self.probes += 1
            return INCURSION
        return 0

    def at_review(self, situation: Situation) -> int:
        """Continue a violation for up to four days."""
        return STOP if self.responses >= self.patience or situation.age >= 96 else PERSIST

    def gives_up(self, outlook: Outlook) -> bool:
        """Never renounce the cease-fire."""
        return False

    def learns(self, tier: int, delivered: bool, hours: float) -> None:
        """Count the partners' responses. Tier 0 is Ukraine's own."""
        if tier > 0 and delivered:
            self.responses += 1


if __name__ == "__main__":
    study = ceasefire.Study(parameters={"russia.patience": [1, 3, 9], "reliability": [0.2, 0.8]})
    results = ceasefire.sweep(study, russia=Sceptic, runs=40, days=180)
    print(results.about("russia_probes"))
