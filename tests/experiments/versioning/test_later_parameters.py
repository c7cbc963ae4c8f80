"""A rule that is added switched off changes no digest, so stored results and games still match."""

import pytest

from environment.parameters import defaults, schema
from experiments.settings.scenario import resolve
from experiments.talks.setting import resolve_talks
from experiments.versioning.earlier_versions import later_parameters

TEN = {"model_version": 10}


def test_scenarios_and_talks_have_the_digests_of_release_0_5_0():
    assert resolve(settings=TEN).digest()[:16] == "93e110ab33cd1448"
    assert resolve_talks(settings=TEN).digest()[:16] == "f2d7546536eaad16"


@pytest.mark.parametrize("key", [key for key in later_parameters(10) if key in defaults()])
def test_a_later_parameter_counts_in_the_digest_only_when_it_is_switched_on(key):
    off, spec = later_parameters(10)[key], schema()[key]
    on = next(value for value in spec.choices or (spec.max, spec.min) if value != off)
    unset, switched_off, switched_on = (resolve(settings=TEN | own) for own in ({}, {key: off}, {key: on}))
    assert unset.values[key] == off
    assert unset.digest() == switched_off.digest() != switched_on.digest()
