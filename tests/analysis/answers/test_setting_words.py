"""Settings are put into words from their descriptions."""

from __future__ import annotations

import re

from analysis.answers.setting_words import describe_settings, setting_name
from environment import frameworks
from experiments.settings.keys import schema


def test_no_settings_need_no_words():
    assert describe_settings({}) == ""


def test_a_users_own_words_are_kept():
    factor, value = "whose {plan}", "Anna's $5 plan"
    clause = describe_settings({factor: value})
    assert factor in clause and value in clause


def test_no_setting_is_described_by_its_key():
    values = {key: spec.value for key, spec in schema().items()}
    values |= {f"framework.{key}": (*leaf.choices, 1)[0] for key, leaf in frameworks.schema().items()}
    for key, value in values.items():
        words = describe_settings({key: value})
        assert key not in words and not re.search(r"[{}=]", words), words
        assert setting_name(key) != key.replace("_", " ").replace(".", " ")
