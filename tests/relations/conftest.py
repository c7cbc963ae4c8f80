"""Give each relation one random design in ``.ci/run``, and many in ``.ci/run long``."""

import zlib

import pytest

from tests.relations.designs import MANY, design


@pytest.fixture(
    params=[pytest.param("one", marks=pytest.mark.slow), pytest.param("many", marks=pytest.mark.long)]
)
def designs(request):
    """The designs on which to test a relation. A single one depends on the test's name, so that relations differ."""
    numbers = range(MANY) if request.param == "many" else [zlib.crc32(request.node.name.encode()) % MANY]
    return [design(number) for number in numbers]
