"""The calibrated parameter sets."""

from dataclasses import replace

import numpy as np
import pandas as pd
import pytest

from experiments.compiled import delivery_probabilities
from experiments.settings.scenario import resolve
from experiments.settings.violators import LOSS
from experiments.uncertainty.parameter_sets import conditional_draws, ordered_draws
from experiments.uncertainty.posterior import draws


def test_the_first_draws_span_the_incentive_to_attack_of_the_whole_posterior():
    assert sorted(map(repr, ordered_draws())) == sorted(map(repr, draws()))
    every, few = ([each[LOSS] for each in some] for some in (draws(), ordered_draws()[:32]))
    assert np.quantile(few, (0.25, 0.5, 0.75)) == pytest.approx(
        np.quantile(every, (0.25, 0.5, 0.75)), rel=0.1
    )


@pytest.mark.slow
def test_no_fitted_parameter_changes_the_delivery_of_tiers():
    usual = resolve()
    for draw in ordered_draws()[:3]:
        assert repr(delivery_probabilities(replace(usual, values={**usual.values, **draw}))) == repr(
            delivery_probabilities(usual)
        )


def test_in_version_10_setting_a_calibrated_parameter_shifts_the_correlated_ones():
    table = pd.DataFrame(ordered_draws())
    tied = table.corr("spearman")[LOSS].drop(LOSS)
    key = tied.abs().idxmax()
    low, high = (
        pd.DataFrame(conditional_draws(resolve(settings={LOSS: end, "model_version": 10})))
        for end in table[LOSS].quantile([0.1, 0.9])
    )
    assert LOSS not in low
    assert np.sign(high[key].mean() - low[key].mean()) == np.sign(tied[key])


def test_a_default_that_is_set_is_not_varied():
    usual = resolve(settings={"violator": "marginally"})
    assert LOSS not in conditional_draws(usual)[0]
