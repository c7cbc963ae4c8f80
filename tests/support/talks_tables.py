"""Build negotiations over fixed tables of gains, so that tests need not simulate cease-fires."""

from __future__ import annotations

import math
from types import SimpleNamespace

import numpy as np

from agents.talks.delegations import Principal, negotiator
from environment.rules.talks import waiting
from environment.talks.front import Front
from environment.talks.model import TalksModel
from environment.talks.packages import Space, issues
from environment.talks.parameters import values
from environment.talks.parties import Table

QUIET = {"talks.breakdown_per_year": 0.0, "talks.uncertainty": "none"}
"""Settings without random breakdown or uncertainty."""
GIVES_WAY = {"talks.red_lines": "cost", "weight.russia.aims": 0.0, "talks.pressure_on_russia": 1.0}
"""Settings for a Russia that trades its red lines, so that the talks reach agreement."""
ONE_WAR = {"forecast.final_share": 1.0, "talks.good_faith": 0}
"""Settings for hand-made tables of outcomes, which have no unsigned cease-fire and need not be possible."""


def talks_keys(**settings):
    return {f"talks.{key}": value for key, value in settings.items()}


class Undelayed:
    """The part of a side's preferences that says that all of `size` packages take effect at once."""

    def __init__(self, size):
        self.space = SimpleNamespace(delays=([0.0], np.zeros(size, np.intp)))

    def losses_in_delays(self, party):
        return np.zeros(1)


class Fixed(Undelayed):
    """Constant gains for both sides, used in place of simulated preferences."""

    def __init__(self, gains, rates=(0.08, 0.08), war_years=math.inf, known=None):
        super().__init__(len(gains))
        self.made = np.column_stack([gains, np.ones_like(gains)])
        self.preferences = SimpleNamespace(
            values=known or {},
            waiting=lambda party, years: waiting(rates[party], years, war_years),
            refused_lines=lambda party, donetsk_km2: [],
        )

    def gains(self, donetsk_km2):
        return self.made

    def gains_of(self, party, donetsk_km2):
        return self.made[:, party]


class Sloped(Undelayed):
    """Preferences whose gains are straight lines in the disputed area."""

    def __init__(self, start, slope):
        super().__init__(len(start))
        self.start, self.slope = start, slope

    def gains_of(self, side, area):
        return self.start[:, side] + self.slope[:, side] * area


class Asked:
    """A scripted mediator or consulted party that records the calls that it receives."""

    def __init__(self, model, texts=(), vetoed=()):
        self.model, self.texts, self.vetoed = model, texts, vetoed
        self.heard, self.told, self.when, self.turns = [], [], [], []

    def informed(self, donetsk_km2):
        pass

    def admits(self):
        return ~np.isin(np.arange(self.model.space.size), self.vetoed)

    def tables(self, turn, text, objections, refused):
        self.told.append((text, dict(objections), refused))
        self.when.append(self.model.now)
        self.turns.append(turn)
        return self.texts[(len(self.told) - 1) % len(self.texts)] if self.texts else -1

    def hears(self, turn, side, text, accepted):
        self.heard.append((side, text, accepted))


def line_space(size):
    """Return a space of `size` arbitrary, distinct packages."""
    sizes = [len(issue.options) for issue in issues()]
    return Space(np.column_stack(np.unravel_index(np.arange(size), sizes)).astype(np.int8))


def table_of(gains, settings=None, mediator=Asked, space=None, *, guess=None, likeliest=None, **options):
    """Talks over hand-made gains between the delegations that the settings name; by default no text is tabled.

    `guess` and `likeliest` are what each side takes the other's gains and the parameters to be. Options are `vetoed`,
    `rates`, `war_years` and those of the model.
    """
    found, vetoed = values(QUIET | (settings or {})), options.pop("vetoed", ())
    patience = options.pop("rates", (0.08, 0.08)), options.pop("war_years", math.inf)
    truth = Fixed(gains, *patience, found)
    guessed = found if likeliest is None else values(QUIET | likeliest)
    known = Fixed(gains if guess is None else guess, *patience, guessed)

    def assemble(model):
        sides = tuple(Principal(model, side, truth, known, negotiator(model, side, known)) for side in (0, 1))
        return Table(sides, mediator(model), Asked(model, vetoed=vetoed))

    options.setdefault("front", Front(0.0, 5500.0))
    return TalksModel(space or line_space(len(gains)), found, assemble, **options)
