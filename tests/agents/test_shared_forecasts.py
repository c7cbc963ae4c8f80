"""Sharing the forecasts of tiers between scenarios changes no forecast and no run."""

from contextlib import suppress
from dataclasses import replace

import pytest

from agents.reasoning import forecast, forecast_keys
from agents.reasoning.reliability import tier_probabilities
from environment.engine.compiled_scenario import RUSSIA, UKRAINE
from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from environment.parameters import schema
from experiments import compiled
from experiments.settings.scenario import resolve
from tests.support import drawn_frameworks
from tests.support.configurations import FIRST_OF_14, FIRST_OF_15, MEMBERS, configuration, scenario_of
from tests.support.dice import Dice

pytestmark = pytest.mark.slow


def forecasts_of(scenario):
    return [tier_probabilities(scenario.world, side) for side in (RUSSIA, UKRAINE)]


def keys_of(scenario):
    return set(forecast_keys.forecast_keys(scenario.world, RUSSIA, credibility=1.0))


def forecasts_and_records(scenario):
    """Return the forecasts, and the bytes of all records that a run reads."""
    copy = replace(scenario)
    records = compiled.packed(copy)
    tables = [records.world, *records.parties.values()]
    return compiled.delivery_probabilities(copy), [table.tobytes() for table in tables]


def forget():
    forecast._KNOWN.clear()
    compiled._KNOWN.clear()


def neighbours(scenario, dice):
    """Yield scenarios with other values in one group of clauses, one tier less, other troops or other parameters."""
    clauses = {key: leaf.value for key, leaf in frameworks.leaves(scenario.framework).items()}
    groups = dict.fromkeys(key.partition(".")[0] for key in clauses)
    for group in groups:
        keys = [key for key in clauses if key.partition(".")[0] == group]
        unread = [key for key in keys if key.endswith(forecast_keys.UNREAD_OF_TIER)]
        for changed in filter(None, (keys, [dice.pick(keys)], unread)):
            other = clauses | {key: drawn_frameworks._value(dice, key, clauses) for key in changed}
            try:
                text = drawn_frameworks.text(drawn_frameworks.repaired(dice, other), "neighbour")
                yield replace(scenario, framework=frameworks.from_text(text))
            except BadInput:
                continue
    with suppress(BadInput):
        shorter = resolve(scenario.framework, settings={"framework.tier_1": "none"})
        yield replace(scenario, framework=shorter.framework)
    yield replace(scenario, values={**scenario.values, "troops": dice.pick([0, 5_000, 60_000])})
    ranged = [
        key for key, spec in schema().items() if key.startswith(("response.", "cohesion.")) and spec.high
    ]
    key = dice.pick(ranged)
    yield replace(scenario, values={**scenario.values, key: type(schema()[key].value)(schema()[key].high)})


def differences(number):
    """Return how many neighbours of a random scenario share a forecast with it, and how many then differ."""
    given = configuration((FIRST_OF_15 if number % 4 else FIRST_OF_14) + number * MEMBERS)
    scenario = scenario_of(given)
    shared = wrong = 0
    forget()
    forecasts_of(scenario)
    known = dict(forecast._KNOWN)
    for neighbour in neighbours(scenario, Dice(7, number)):
        if keys_of(scenario).isdisjoint(keys_of(neighbour)):
            continue
        forget()
        fresh = forecasts_and_records(neighbour)
        forget()
        forecast._KNOWN.update(known)
        shared += 1
        wrong += forecasts_and_records(neighbour) != fresh
    forget()
    return shared, wrong


@pytest.mark.parametrize("count", [2, pytest.param(40, marks=pytest.mark.long)])
def test_a_shared_forecast_gives_the_records_of_a_fresh_one(count):
    shared, wrong = map(sum, zip(*map(differences, range(count)), strict=True))
    assert shared > count and not wrong


@pytest.mark.long
def test_the_random_scenarios_reveal_a_clause_that_the_key_lacks(monkeypatch):
    monkeypatch.setattr(forecast_keys, "UNREAD", (*forecast_keys.UNREAD, "us"))
    monkeypatch.setattr(forecast_keys, "_clause_digests", forecast_keys._clause_digests.__wrapped__)
    assert any(differences(number)[1] for number in range(40))


def test_options_that_share_their_tiers_forecast_them_once(monkeypatch):
    forget()
    forecasts_of(resolve())
    monkeypatch.setattr(forecast._Forecaster, "expected", lambda _: pytest.fail("a tier was forecast again"))
    for settings in (
        {"framework.breach.counts": "repeated"},
        {"framework.tier_2": "none"},
        {"framework.deployment.on_line": True},
    ):
        forecasts_of(resolve(settings=settings))
