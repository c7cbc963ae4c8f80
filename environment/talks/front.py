"""The war outside cease-fires, in which Russia takes territory week by week (R42)."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass

from environment.parameters import Value
from environment.rules import draws
from environment.rules.draws import DAY, normal
from environment.rules.incidents import ground_tempo
from environment.rules.talks import ground_in_donetsk

WEEK = 7 * DAY


@dataclass
class Front:
    """The state of the war: territory taken and disputed area remaining, in km2, and the shift of power.

    `taken` excludes land that is ceded by agreement.
    """

    taken: float
    donetsk: float
    shift: float = 0.0  # shift of power against Ukraine during earlier cease-fires

    def loses(self, ground: float, share: float) -> None:
        """Record a loss of territory, of which `share` lies in Donetsk oblast while Ukraine holds any of it."""
        self.taken += ground
        self.donetsk -= ground_in_donetsk(ground, share, self.donetsk)

    def advance(
        self,
        values: Mapping[str, Value],
        start: int,
        end: int,
        draw: Callable[[int, int, int], tuple[float, float]],
    ) -> float:
        """Move the front between two times within one week, at that week's random rate of advance.

        Parameters
        ----------
        values
            Parameters of the talks.
        start, end
            Times in milliseconds since the run began.
        draw
            Function that returns two uniform numbers for a stream, actor and index.

        Returns
        -------
        float
            Ground taken, km2.
        """
        u, _ = draw(draws.FRONT, 0, start // WEEK)
        median = float(values["forecast.tempo"]) * (1.0 + self.shift)
        tempo = ground_tempo(median, float(values["forecast.tempo_sigma"]), normal(u))
        ground = tempo * (end - start) / DAY
        self.loses(ground, float(values["forecast.donetsk_share"]))
        return float(ground)
