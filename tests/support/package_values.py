"""Package values for tests that must not simulate them."""

from experiments.talks.earlier import shipped
from experiments.talks.earlier.added_effects import AddedEffects
from experiments.talks.setting import resolve_talks

ADDED_EFFECTS = {"model_version": 15}
"""Selects the last model version that adds up the effects of single terms."""


def precomputed_values(settings):
    """Return the added effects of some settings; using them fails if they are not precomputed."""

    def refuse(scenario):
        raise AssertionError(f"the package values of {settings} are not precomputed")

    setting = resolve_talks(settings=ADDED_EFFECTS | settings)
    return AddedEffects(setting, refuse, shipped.lookup(setting.model_version))
