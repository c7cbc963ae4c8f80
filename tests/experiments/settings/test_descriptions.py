"""Test that every setting has its own description, and that the examples in docstrings work."""

from __future__ import annotations

import doctest
from collections import Counter
from importlib import import_module

import pytest

from environment.talks import parameters as talks
from environment.talks.packages import code_of, package_words
from environment.talks.sentences import package_sentence
from experiments.settings.explaining import clauses, meanings_of
from experiments.settings.keys import schema
from experiments.settings.scenario import explain
from experiments.settings.what_ifs import PATTERNS


def test_no_two_settings_share_a_description():
    descriptions = meanings_of({**schema(), **talks.schema(), **PATTERNS}) | dict(clauses())
    counts = Counter(descriptions.values())
    assert [key for key, text in descriptions.items() if counts[text] > 1 or not text] == []


def test_explain_describes_the_framework_key_that_was_asked_for():
    assert "the response of tier 2 is due" in explain("framework.tier_2.deadline_hours")
    assert all(text in explain(key) for key, text in clauses())


def test_a_package_description_names_the_issue_of_each_option():
    package = package_words(code_of({"army": "600", "sanctions": "lifted"}))
    assert package_sentence(package).endswith("size of Ukraine's forces: 600,000; sanctions lifted at once")


@pytest.mark.parametrize(
    "module",
    [
        "environment.errors",
        "environment.support.formatting",
        "environment.support.spellings",
        "experiments.settings.keywords",
        "experiments.uncertainty.parameter_sets",
        "experiments.settings.coalition_members",
        "experiments.settings.what_if_checks",
    ],
)
def test_docstring_examples_run(module):
    failed, attempted = doctest.testmod(import_module(module))
    assert attempted and not failed
