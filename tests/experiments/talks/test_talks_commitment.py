"""Compare simulated gains with closed forms of the commitment problem, for a cease-fire with a constant hazard."""

from __future__ import annotations

import math
from functools import cache
from typing import Any

import numpy as np
import pytest
from scipy import integrate

from agents.talks.preferences import PEACE, RETURN, SHIFTED, UKRAINE, Preferences
from environment.talks.packages import RUSSIA, package_words
from experiments.talks.engine import worth_of
from experiments.talks.setting import Setting, resolve_talks
from tests.support.talks_tables import GIVES_WAY

pytestmark = pytest.mark.slow

RUNS = 1_500
NOTHING: dict[str, Any] = {
    "opportunities.russia_per_day": 0.0,
    "opportunities.ukraine_per_day": 0.0,
    "background.russia_per_day": 0.0,
    "background.ukraine_per_day": 0.0,
    "false_alarm.per_year": 0.0,
    "war.per_exchange": 0.0,
    "abrogation.war_value": 0.0,
    "abrogation.grievance": 0.0,
    "abrogation.peace_ukraine": 1_000.0,
    "abrogation.precision": 1.0,
    "endings.review_days": 1.0,
    "payoff.peace_at_start": 1.0,
}
"""Settings without any violence, in which Russia renounces the cease-fire with a fixed daily probability."""


@cache
def degenerate(hazard: float, **talks: Any) -> Setting:
    """Return talks about the line only, whose cease-fire has no violence and ends at a known annual rate."""
    chance = -math.expm1(-hazard / 365.0)
    settings = NOTHING | {
        "abrogation.peace_russia": math.log(1.0 / chance - 1.0),  # logit of the chance of a day
        "talks.on_the_table": "line",
        "talks.given_framework": "observe-only",
        "talks.uncertainty": "none",
        "worth.runs": RUNS,
        **GIVES_WAY,
        "red_line.no-cession": 0.0,
        "forecast.optimism": 0.0,
        "forecast.shift": 0.5,
        "weight.ukraine.ground": 0.25,
    }
    given = {key.replace("__", "."): value for key, value in talks.items()}
    return resolve_talks(settings=settings | given)


FACTORS = {"current": 1.0, "zone": 1.2, "withdrawal": 1.5}
"""By how much each line makes a pause shift more power."""


HAZARDS = (0.05, 0.2, 0.6, 3.0)


def weights(setting, hazard, rho):
    """Return the discounted probability of renewed war, the same weighted by the power shift, and the peace share.

    The hazard h is constant in the simulated years. Of the cease-fires that last them, the parties expect a share
    1 / (1 + h t) to last t further years (R43).
    """
    years = setting.values["worth.years"]
    regrouping = math.log(2.0) / (setting.values["forecast.regrouping_days"] / 365.0)

    def ending(rate):
        """Return the mean of exp(-rate x T) over the time T at which the cease-fire ends."""
        k = rate + hazard
        early = -math.expm1(-k * years) * hazard / k
        later, _ = integrate.quad(
            lambda t: math.exp(-rate * t) * hazard / (1.0 + hazard * t) ** 2, 0, math.inf
        )
        return early + math.exp(-k * years) * later

    return ending(rho), ending(rho) - ending(rho + regrouping), 1.0 - ending(rho)


def closed_form(setting, hazard, party, line="current", stake=0.0):
    """Return the exact values of peace (excluding land) and of continued war to a party."""
    v, name = setting.values, ("russia", "ukraine")[party]
    rho = v[f"weight.{name}.discount"]
    ground = (1.0 if party == RUSSIA else -1.0) * v[f"weight.{name}.ground"] * v["forecast.tempo"] * 0.365
    ground *= math.exp(v["forecast.tempo_sigma"] ** 2 / 2.0)  # the mean of the weeks, not their median
    length = 1.0 / (rho + 1.0 / v["forecast.years"])
    war = (-1.0 + ground) * length
    worse = v["forecast.shift"] * FACTORS[line] * ((-1.0 if party == UKRAINE else 0.0) + ground) * length
    back, shifted, peace = weights(setting, hazard, rho)
    return back * war + shifted * worse + stake * peace, war


def engine_gains(setting):
    """Gains by line and party, and their Monte-Carlo error from ten batches of the runs left out in turn."""
    assert [package_words(code)["line"] for code in setting.space.codes.tolist()] == list(FACTORS)
    worth, batch = worth_of(setting, 2), np.arange(RUNS) % 10
    tables = [worth.table(), *(worth.without(np.flatnonzero(batch != k)) for k in range(10))]
    km2 = setting.values["forecast.donetsk_km2"]
    gains, *parts = (Preferences(setting.space, setting.values, table).gains(km2) for table in tables)
    return gains, np.sqrt(9.0 * np.var(parts, axis=0))


def theory(peace, war, error):
    """Return the exact gain, with a tolerance of four Monte Carlo errors plus 0.5% of the value of peace."""
    return pytest.approx(peace - war, abs=4.0 * error + 0.005 * abs(peace))


@pytest.mark.long
@pytest.mark.parametrize("hazard", HAZARDS)
def test_gains_on_each_line_match_the_closed_form(hazard):
    """Ceding fortified ground makes renewed war worse, beyond the value of the land."""
    setting = degenerate(hazard, forecast__donetsk_km2=0.0)
    gains, error = engine_gains(setting)
    for party in (RUSSIA, UKRAINE):
        for place, line in enumerate(FACTORS):
            peace, war = closed_form(setting, hazard, party, line)
            assert gains[place, party] == theory(peace, war, error[place, party])
        assert error[0, party] < 0.08 * abs(war)
    current, zone, withdrawal = gains[:, UKRAINE]
    assert current >= zone >= withdrawal and current - withdrawal > 0.4 * error[0, UKRAINE]
    found = worth_of(setting).table()[UKRAINE, 0, [RETURN, SHIFTED, PEACE]]
    assert found == pytest.approx(weights(setting, hazard, 0.08), abs=0.06)


@pytest.mark.long
@pytest.mark.parametrize("hazard", [0.2, 1.5])
def test_a_stake_that_ends_with_the_peace_matches_the_closed_form(hazard):
    """Each side keeps the share of the future that is at peace, at its own discount rate."""
    stakes = {f"stakes__guarantee__observe-only__{name}": 0.8 for name in ("russia", "ukraine")}
    setting = degenerate(hazard, weight__ukraine__discount=0.3, **stakes)
    gains, error = engine_gains(setting)
    without, _ = engine_gains(degenerate(hazard, weight__ukraine__discount=0.3))
    for party, rho in ((RUSSIA, 0.08), (UKRAINE, 0.3)):
        assert gains[0, party] == theory(*closed_form(setting, hazard, party, stake=0.8), error[0, party])
        *_, peace = weights(setting, hazard, rho)
        assert (gains - without)[:, party] == pytest.approx(0.8 * peace, abs=0.05)


@pytest.mark.long
def test_ukraine_cedes_less_land_for_a_less_durable_cease_fire():
    """The effect reverses once cease-fires are so short that little power shifts."""
    kept, expected, accepted = [], [], []
    for hazard in HAZARDS:
        setting = degenerate(hazard)
        gains, error = (each[:, UKRAINE] for each in engine_gains(setting))
        area = 0.25 * setting.values["forecast.donetsk_km2"] / 1000.0
        peace, war = np.array([closed_form(setting, hazard, UKRAINE, line) for line in FACTORS]).T
        for place, share_ceded in enumerate([0.0, 0.6, 1.0]):
            assert gains[place] + share_ceded * area == theory(peace[place], war[place], error[place])
        kept.append(-gains[2] / area)  # the share of the disputed area that it must keep to prefer peace
        expected.append(war[2] - peace[2])
        accepted.append((gains >= 0.0).sum())
    assert np.array_equal(np.argsort(kept), np.argsort(expected))
    assert kept[0] < kept[1] < kept[2] and kept[2] - kept[0] > 0.5 and kept[3] < kept[2]
    assert accepted == sorted(accepted, reverse=True) and accepted[0] > accepted[-1]
