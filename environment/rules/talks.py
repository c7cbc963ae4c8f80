"""Rules for the negotiations: the value of continued war, long-run payoffs, trust and breakdown (R40-R47)."""

from __future__ import annotations

import math

from environment.engine.compiler.kernel import rule


@rule("R40")
def triangular(low: float, mode: float, high: float, u: float) -> float:
    """Convert a uniform number to a variate of a triangular distribution.

    Parameters
    ----------
    low, mode, high : float
        Ordered, low below high.
    u : float
        Uniform in [0, 1).
    """
    cut = (mode - low) / (high - low)
    if u < cut:
        return low + math.sqrt(u * (high - low) * (mode - low))
    return high - math.sqrt((1.0 - u) * (high - low) * (high - mode))


@rule("R41")
def annuity(discount: float, ends: float) -> float:
    """Return the expected present value of a payoff of 1 per year that ends at a constant hazard rate.

    Parameters
    ----------
    discount, ends : float
        Per year; their sum above 0.
    """
    return 1.0 / (discount + ends)


@rule("R41")
def war_value(cost: float, ground: float, tempo: float, years: float, discount: float) -> float:
    """Return a side's expected present value of continued war, from its running cost and the ground won or lost.

    Parameters
    ----------
    cost : float
        Cost of one year of war, relative to the current war (the unit is the war-year).
    ground : float
        Value of 1,000 km2 in war-years: positive for the side that gains it, negative for the other.
    tempo : float
        Forecast of the ground taken, km2 a day.
    years : float
        Expected time that the war still lasts.
    discount : float
        Per year.

    Returns
    -------
    float
        Value in war-years, relative to a peace along the present line with no other terms.
    """
    flow = -cost + ground * tempo * 365.0 / 1000.0
    return flow / (discount + 1.0 / years)


@rule("R42")
def ground_in_donetsk(taken: float, share: float, left: float) -> float:
    """Return how many of `taken` square kilometres lie in Donetsk oblast, where Ukraine still holds `left`."""
    return min(left, share * taken)


@rule("R43")
def later_weight(discount: float, collapse: float, war: float, years: float) -> float:
    """Return the discounted expected years of peace within a period, if the peace can end at constant hazard rates.

    Parameters
    ----------
    discount, collapse, war : float
        Per year: discounting, return of the war, direct war.
    years : float
        Length of the span.
    """
    rate = discount + collapse + war
    return -math.expm1(-rate * years) / rate


@rule("R43")
def later_share(discount: float, collapse: float, war: float, years: float) -> float:
    """Return the probability that the peace lasts for `years`, multiplied by the discount factor for that time."""
    return math.exp(-(discount + collapse + war) * years)


@rule("R43")
def rate_per_year(endings: float, years: float) -> float:
    """Estimate a yearly hazard rate from a count of failures and the years at risk, using the Jeffreys prior."""
    return (endings + 0.5) / max(years, 1.0)


@rule("R44")
def waiting(discount: float, years: float, war_years: float) -> float:
    """Return the factor by which a delay reduces a side's gain from an agreement over continued war.

    The costs of war during the delay cancel out. The gain shrinks through discounting, and because the war may end by
    itself in the meantime.

    Parameters
    ----------
    discount : float
        Per year.
    years : float
        Time until then.
    war_years : float
        Expected time that the war still lasts.
    """
    return math.exp(-(discount + 1.0 / war_years) * years)


@rule("R45")
def believed_delivery(strength: float, promised: float, kept: float, failed: float) -> float:
    """Return the believed probability that partners respond, updated with their record in earlier truces.

    Parameters
    ----------
    strength : float
        Weight of the prior in observations.
    promised : float
        Probability as computed at the start.
    kept, failed : float
        Remembered deliveries and failures, in observations.
    """
    return (strength * promised + kept) / (strength + kept + failed)


@rule("R46")
def breakdown_chance(rate: float, years: float) -> float:
    """Return the probability that the talks break down for external reasons within `years`."""
    return -math.expm1(-rate * years)


@rule("R47")
def regrouped(time: float, half_life: float) -> float:
    """Return the fraction of the eventual shift in military power that has occurred after a pause in fighting.

    Parameters
    ----------
    time : float
        Length of the pause.
    half_life : float
        Time in which half of it comes about, in the same unit.
    """
    return -math.expm1(-math.log(2.0) * time / half_life)
