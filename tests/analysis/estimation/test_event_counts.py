"""Events are named, checked and counted as the log and the stored columns have them."""

from __future__ import annotations

import pickle

import numpy as np
import pandas as pd
import pytest

import ceasefire
from analysis.estimation.event_counts import COUNTED_COLUMNS, Count
from analysis.estimation.event_kinds import EVENTS, PERIODS
from analysis.estimation.event_rows import labelled, logged_kinds, tally
from ceasefire import BadInput, count, quantity
from environment.log import HOUR_MS, Event, Row, record
from tests.support.command_line import printed


@pytest.fixture(
    scope="module",
    params=[pytest.param(80, marks=pytest.mark.slow), pytest.param(300, marks=pytest.mark.long)],
)
def random_runs(request):
    """The log and the stored counts of runs with random configurations."""
    from experiments.compiled import run_to_array
    from tests.support.configurations import configuration, scenario_of

    logs, outcomes = [], {}
    for number in range(request.param):
        given = configuration(number)
        try:
            log, outcomes[number] = run_to_array(scenario_of(given), given.seed, given.replication)
        except BadInput:
            continue
        logs.append(pd.DataFrame(log).assign(replication=number))
    stored = pd.DataFrame.from_dict(outcomes, "index").reindex(columns=list(COUNTED_COLUMNS)).fillna(0)
    return pd.concat(logs, ignore_index=True), stored


@pytest.mark.parametrize("by", ["", "week", "actor", "tier", "sector", "level"])
def test_the_parts_of_every_count_add_up_to_its_stored_column(random_runs, by):
    log, stored = random_runs
    assert stored.any().mean() > 0.8
    for event in {each.event for each in COUNTED_COLUMNS.values() if by in ("", *PERIODS, *each.kind.fields)}:
        counts = {name: each for name, each in COUNTED_COLUMNS.items() if each.event == event}
        parts = tally(counts, by, log[log["event"].isin(logged_kinds(counts.values()))])
        totals = parts.groupby("replication").sum().reindex(stored.index, fill_value=0)
        pd.testing.assert_frame_equal(totals, stored[list(counts)], check_dtype=False)


def test_the_declared_events_have_the_fields_and_values_of_the_written_log(random_runs):
    log, _ = random_runs
    assert set(log["event"]) <= {kind.logged for kind in EVENTS.values()}
    for name, kind in EVENTS.items():
        frame = labelled(Count(name), log)
        for field in kind.fields:
            assert set(frame[field].dropna()) <= set(kind.values(field)), (name, field)
            assert frame[field].notna().all() or name in ("exchange", "reliability_changes"), (name, field)
        for index, row in frame.head(5).iterrows():
            line = record(Row(*(log.at[index, column] for column in Row._fields)))
            assert ", ".join(line.get("reasons") or ["none"]) == row.get("reasons", "none")
            for field in {"actor", "sector", "level", "tier", *kind.fields}:
                if line.get(field) is not None and (name, field) != ("violation", "level"):
                    assert row[field] == line[field], (name, field)


def log_of(*rows):
    return pd.DataFrame(rows).assign(replication=0)


def test_a_delivery_is_dated_at_its_opening_and_is_not_on_time_after_a_cancelled_deadline():
    boundary = PERIODS["week"] * HOUR_MS
    log = log_of(
        Row(0, Event.CASE_OPENED, actor=0, case=1),
        *(Row(boundary, Event.TIER_OPENED, level=4, case=1, tier=tier) for tier in (1, 2)),
        Row(boundary + 1, Event.TIER_DELIVERED, case=1, tier=1),
        Row(boundary + 2, Event.DEADLINE_CANCELLED, case=1, tier=2),
        Row(boundary + 3, Event.TIER_DELIVERED, case=1, tier=2),
    )
    counts = {name: COUNTED_COLUMNS[name] for name in ("tiers_called", "deadlines_met", "tier_2_delivered")}
    assert tally(counts, "week", log).loc[0, 0].tolist() == [2, 1, 1]
    assert labelled(count("tier_delivered"), log)[["level", "on_time"]].to_numpy().tolist() == [
        [4, "yes"],
        [4, "no"],
    ]


def test_choices_in_a_renewed_war_are_counted_apart():
    log = log_of(*(Row(0, Event.OPTION_CHOSEN, actor=3, case=case, tier=2) for case in (1, 1, -1)))
    assert [len(labelled(count(name), log)) for name in ("option_chosen", "option_chosen_in_war")] == [2, 1]


@pytest.mark.parametrize(
    ("event", "conditions", "words"),
    [
        ("tier_opend", {}, "did you mean 'tier_opened'"),
        ("option_chosen", {"state": "Poland"}, "did you mean 'actor'"),
        ("option_chosen", {"actor": "Polnd"}, "did you mean 'Poland'"),
        ("violation", {"sector": "Kherson"}, "did you mean 'Kherson and lower Dnipro'"),
        ("violation", {"actor": "Poland"}, "allowed: Russia or Ukraine"),
        ("violation", {"level": []}, "level of violation"),
        ("tier_opened", {"actor": "Poland"}, "field of tier_opened"),
        ("tier_opened", {"tier": 0}, "1, 2, 3 or 4"),
    ],
)
def test_a_wrong_event_field_or_value_is_refused_with_the_nearest_name(event, conditions, words):
    with pytest.raises(BadInput, match=words):
        count(event, **conditions)


def test_spellings_of_one_count_are_equal_and_survive_pickling_and_printing():
    usual = count("response_decided", actor="United States", tier=[2, 3], honoured="yes")
    assert count("response_decided", honoured=True, tier=np.array([3, 2]), actor="USA") == usual
    assert pickle.loads(pickle.dumps(usual)) == eval(repr(usual), {"ceasefire": ceasefire}) == usual


def test_a_quantity_that_cannot_be_estimated_is_refused_when_it_is_defined():
    with pytest.raises(BadInput, match="for a percentage"):
        quantity("the share", "cases", percent=True)
    with pytest.raises(BadInput, match="amount: got 3"):
        quantity("the share", 3)


def test_the_list_names_every_event_with_its_fields():
    text = " ".join(printed("list", "events").split())
    assert all(f"{name} {kind.title}" in text for name, kind in EVENTS.items())
    assert "option (decline/support/force)" in text


def test_survivors_are_no_share_of_the_endings():
    endings = count("ending")
    assert str(count("ending", ending="collapse") / endings) == "the share of endings by collapse"
    assert (
        str(count("ending", ending="survived") / endings) == "the ratio of endings at the horizon to endings"
    )
