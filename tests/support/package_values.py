"""Package values for tests that must not simulate them."""

from experiments.talks.earlier import shipped
from experiments.talks.earlier.added_effects import AddedEffects
from experiments.talks.setting import resolve_talks


def precomputed_values(settings):
    """Return the package values of some settings; using them fails if they are not precomputed."""

    def refuse(scenario):
        raise AssertionError(f"the package values of {settings} are not precomputed")

    return AddedEffects(resolve_talks(settings=settings), refuse, shipped.find)
