"""Let the invented runs depend on one assumption, and on the number of troops."""

from environment.parameters import defaults, schema
from tests.shown_numbers import invented_runs

KEY = "war.per_exchange"
LOW, HIGH, USUAL = schema()[KEY].low, schema()[KEY].high, defaults()[KEY]


def risk_factor(per_exchange):
    return per_exchange / USUAL


def depend_on_assumptions(monkeypatch):
    """Make the risk of direct war proportional to `KEY`. No other assumption matters, and troops add reliability."""
    ceasefires, strength_of = invented_runs._ceasefires, invented_runs._strength_of

    def own_strength(scenario):
        if scenario.framework.name != "multi-tier":
            return strength_of(scenario) if scenario.framework.name != "snapback" else 3.0
        reliability = scenario.settings.get("reliability", scenario.settings.get("troops", 41_000) / 100_000)
        return invented_runs.strength(reliability, scenario.settings.get("arrival_hours", 36))

    def engine(scenario, seed, replications):
        runs = ceasefires(scenario, seed, replications)
        return runs | {"war_risk": runs["war_risk"] * risk_factor(scenario.values[KEY])}

    monkeypatch.setattr(invented_runs, "_strength_of", own_strength)
    monkeypatch.setattr(invented_runs, "_ceasefires", engine)
