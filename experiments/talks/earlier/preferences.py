"""How the parties valued packages in earlier model versions."""

from __future__ import annotations

import numpy as np

from agents.talks.preferences import Floats, Preferences
from environment.parameters import RULES_OF_15
from environment.talks.packages import CONSISTENT, RedLine


class EarlierPreferences(Preferences):
    """The preferences of model versions up to 14, or without ``talks.consistent_expectations``."""

    def losses_in_delays(self, party: int) -> Floats:
        """Return the disputed area that Russia takes during each delay. Up to version 12, it is counted as ceded."""
        losses = super().losses_in_delays(party)
        return losses if self.values[CONSISTENT] else np.zeros(len(losses))

    def _is_insisted_on(self, line: RedLine) -> bool:
        """Up to version 14, a term that the user puts into every package is like an issue that is off the table."""
        return bool(self.values.get(RULES_OF_15)) and super()._is_insisted_on(line)
