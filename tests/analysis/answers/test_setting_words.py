"""Settings are put into words from their descriptions."""

from __future__ import annotations

import re

import pytest

from analysis.answers.setting_words import describe_settings, setting_name
from environment import frameworks
from experiments.settings.keys import schema


@pytest.mark.parametrize(
    ("settings", "words"),
    [
        ({}, ""),
        ({"reliability": 0.6}, "partners' reliability is 60%"),
        ({"verification.delay_hours": "1"}, "the mean time to verify an incident is 1 hour"),
        ({"violator": "strongly"}, "Russia's incentive to attack is high"),
        ({"model_version": 9}, "the runs use model version 9"),
        (
            {"framework.tier_2.called": "USA,GBR"},
            "tier 2 asks the United States and the United Kingdom to respond",
        ),
        ({"whose {plan}": "Anna's $5 plan"}, "whose {plan} is Anna's $5 plan"),
        (
            {"state.Germany.takes_part": "no", "state.USA.withdrawal_day": 180, "state.PL.takes_part": 0},
            "Germany and Poland stay out, and the United States withdraws on day 180",
        ),
        (
            {"schedule.vote.day": 30, "schedule.vote.reliability.coalition": 0.2, "schedule.vote.public": 0},
            "the coalition's reliability is 20% from day 30 without notice",
        ),
    ],
)
def test_settings_read_as_clauses(settings, words):
    assert describe_settings(settings) == words


def test_no_setting_is_described_by_its_key():
    values = {key: spec.value for key, spec in schema().items()}
    values |= {f"framework.{key}": (*leaf.choices, 1)[0] for key, leaf in frameworks.schema().items()}
    for key, value in values.items():
        words = describe_settings({key: value})
        assert key not in words and not re.search(r"[{}=]", words), words
        assert setting_name(key) != key.replace("_", " ").replace(".", " ")
