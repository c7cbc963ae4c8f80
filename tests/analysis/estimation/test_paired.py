"""Arithmetic on estimates carries their uncertainty along."""

import numpy as np
import pytest

from analysis.estimation.estimates import Paired


@pytest.mark.parametrize("factor", [100.0, -0.5])
def test_scaling_an_estimate_equals_scaling_its_data(factor):
    values = np.random.default_rng(1).gamma(2.0, size=200)
    scaled, direct = (factor * Paired.mean(values)).to_estimate(), Paired.mean(factor * values).to_estimate()
    assert (scaled.value, scaled.low, scaled.high) == pytest.approx((direct.value, direct.low, direct.high))
