"""Check that a single run has the printed names of its outcomes, on every route."""

from __future__ import annotations

import pickle

import mesa
import pytest

import ceasefire
from environment.outcome_names import DERIVED_NAMES
from experiments.settings.scenario import resolve
from experiments.single import outcome_types, simulate

VIOLENT = {"incentive": "high", "reliability": 0.1}


def counted_from_log(run) -> dict[str, int]:
    """Count Russia's violations at their highest level, from their starts and escalations."""
    rows = run.log.query("actor == 'Russia'")
    starts = rows.query("event == 'violation_begins'")
    attacks = len(rows.query("event in ('violation_begins', 'violation_escalates') and level == 5"))
    return {"major_attacks": attacks, "lesser_violations": len(starts) - attacks}


@pytest.mark.slow
def test_the_names_agree_with_the_event_log():
    runs = [ceasefire.run(replication=number, **VIOLENT) for number in range(4)]
    for run in runs:
        assert run.outcomes.items() >= counted_from_log(run).items()
        assert run.outcomes["lasted"] is (run.outcomes["days_survived"] == 365)
    assert {run.outcomes["lasted"] for run in runs} == {True, False}
    assert any(run.outcomes["major_attacks"] for run in runs)


def test_the_model_its_collector_and_batch_run_have_the_names():
    expected = {name: ceasefire.run(**VIOLENT).outcomes[name] for name in DERIVED_NAMES}
    model = ceasefire.CeasefireModel(**VIOLENT)
    assert model.outcomes()["lasted"] is False
    at_end = model.run()
    collected = model.datacollector.get_model_vars_dataframe().iloc[-1]
    batch = mesa.batch_run(
        ceasefire.CeasefireModel, VIOLENT | {"hours_per_step": 24}, rng=[1], display_progress=False
    )
    for outcomes in (at_end, collected, batch[-1]):
        assert {name: outcomes[name] for name in DERIVED_NAMES} == expected


def test_a_sweep_does_not_store_the_names():
    assert {*simulate(resolve(days=2), 1, 0), *outcome_types()}.isdisjoint(DERIVED_NAMES)


def test_an_unknown_name_suggests_the_nearest_and_is_still_a_key_error():
    outcomes = ceasefire.run(days=2).outcomes
    for each in (outcomes, pickle.loads(pickle.dumps(outcomes)), ceasefire.CeasefireModel(days=2).run()):
        with pytest.raises(KeyError, match=r"^outcome: .*did you mean 'major_attacks'\?$"):
            each["major attacks"]
        assert each.get("major attacks") is None
