"""The examples in the docstrings of the modules that word an answer give their output."""

import doctest
import importlib
import pkgutil

import pytest

from analysis import wording
from analysis.answers import patterns


@pytest.mark.slow
def test_the_examples_give_their_output():
    names = [each.name for each in pkgutil.iter_modules(wording.__path__, f"{wording.__name__}.")]
    outcomes = [doctest.testmod(module) for module in (*map(importlib.import_module, names), patterns)]
    assert sum(each.attempted for each in outcomes) and not any(each.failed for each in outcomes)
