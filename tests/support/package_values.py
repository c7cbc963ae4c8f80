"""Package values for tests that must not simulate them."""

from experiments.talks import shipped
from experiments.talks.setting import resolve_talks
from experiments.talks.worth import PackageValues


def precomputed_values(settings):
    """Return the package values of some settings; using them fails if they are not precomputed."""

    def refuse(scenario):
        raise AssertionError(f"the package values of {settings} are not precomputed")

    return PackageValues(resolve_talks(settings=settings), refuse, shipped.find)
