"""The examples in the docstrings of the modules that word an answer give their output."""

import doctest
import importlib
import pkgutil

import pytest

from analysis import wording
from analysis.answers import words


@pytest.mark.slow
@pytest.mark.parametrize("package", [wording, words])
def test_the_examples_give_their_output(package):
    names = [each.name for each in pkgutil.iter_modules(package.__path__, f"{package.__name__}.")]
    outcomes = [doctest.testmod(importlib.import_module(name)) for name in names]
    assert sum(each.attempted for each in outcomes) and not any(each.failed for each in outcomes)
