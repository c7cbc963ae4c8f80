"""The risk of direct war is per year in force, and ``war_risk_to_horizon`` is the chance within the period."""

import numpy as np
import pytest

from analysis.estimation.arms import YEAR, Arm
from analysis.estimation.estimators import level
from analysis.estimation.quantities import WAR, WAR_RISK_TO_HORIZON


@pytest.mark.parametrize("seed", range(5))
def test_a_constant_hazard_is_the_yearly_risk_whatever_the_horizon_and_the_collapses(seed):
    random = np.random.default_rng(seed)
    hazard, horizon = random.uniform(0.002, 0.03), random.choice([0.25, 1, 5, 10])
    years = np.minimum(random.exponential(random.uniform(0.5, 3), 4000), horizon)
    chance_per_exchange = 0.005
    risks = chance_per_exchange * random.poisson(hazard * years / chance_per_exchange)
    arm = Arm({"days_survived": YEAR * years, "war_risk": risks}, YEAR * horizon)
    yearly = level(WAR, arm)
    assert yearly.value == pytest.approx(hazard, abs=3 * yearly.error) and yearly.error < 0.05 * hazard
    assert level(WAR_RISK_TO_HORIZON, arm).value == pytest.approx(yearly.value * years.mean())
