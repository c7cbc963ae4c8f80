"""A late signature by the United States alone."""

from random import Random

import pytest

from analysis.answers.without_effect import scenario_notes
from environment.data import tables
from environment.engine.compiled_scenario import World
from environment.engine.what_ifs import first_period, periods
from environment.errors import BadInput
from environment.log import FIRST_STATE, Event
from experiments.compiled import run_to_array
from experiments.designs.study import parse_study
from experiments.settings.reduced import reduced
from experiments.settings.scenario import listed_frameworks, resolve, resolve_with_ranges
from experiments.sweep import design_of
from experiments.talks.setting import resolve_talks
from experiments.uncertainty.parameter_sets import replication_scenario

(USA,) = tables.members(("usa",))
FIELDS = (
    "reliability",
    "reliability.usa",
    "reliability.coalition",
    "state.US.reliability",
    "state.UK.reliability",
)
DAYS = (0, 10, 20, 30, 40)


def random_settings(dice):
    settings = {key: round(dice.random(), 2) for key in FIELDS if dice.random() < 0.3}
    for name, day in zip("aZc", dice.sample(DAYS, 3), strict=True):
        settings[f"schedule.{name}.day"] = day
        settings[f"schedule.{name}.public"] = dice.randrange(2)
        settings[f"schedule.{name}.{dice.choice(FIELDS)}"] = round(dice.random(), 2)
    return settings


def reliabilities(scenario, day, view="actual"):
    """Return every state's reliability in the third tier on a day, as it is or as the sides know it."""
    begun = [period for period in periods(scenario.values) if period.day <= day]
    period = [first_period(scenario.values), *begun][-1]
    return list(World(scenario.framework, getattr(period, view)).reliability[2])


@pytest.mark.slow_cases(12)
@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("seed", range(40))
def test_only_the_united_states_waits_and_then_has_the_reliability_that_it_would_otherwise_have(seed):
    dice = Random(seed)
    settings, signature = random_settings(dice), dice.choice(DAYS[1:])
    usual, delayed = resolve(settings=settings), resolve(settings=settings | {"us_signature_day": signature})
    for day in DAYS:
        for view in ("actual", "public"):
            expected = reliabilities(usual, day, view)
            if day < signature:
                expected[USA] = 0.0
            assert reliabilities(delayed, day, view) == expected
    assert (
        resolve(scenario={"name": "again", "set": delayed.canonical()["parameters"]}).digest()
        == delayed.digest()
    )


def test_each_draw_of_a_range_keeps_its_own_reliability():
    usual = resolve_with_ranges(settings={"reliability": "0.2..0.8"})
    delayed = resolve_with_ranges(settings={"reliability": "0.2..0.8", "us_signature_day": "30..90"})
    for replication in (0, 4, 8):
        expected = reliabilities(replication_scenario(usual, 1, replication), 300)
        drawn = replication_scenario(delayed, 1, replication)
        assert (reliabilities(drawn, 0)[USA], reliabilities(drawn, 300)) == (0, expected)


def test_day_zero_changes_nothing_and_conflicts_with_nothing():
    tier = {"reliability.tier_3": 0.9}
    assert resolve(settings=tier | {"us_signature_day": 0}).values == resolve(settings=tier).values


def test_all_days_share_their_baselines():
    design = design_of(parse_study({"parameters": {"us_signature_day": [0, 90, 180]}}, "test"))
    assert sorted(group.arm for group in design.groups) == ["full"] * 3 + ["observe-only", "ukraine-acts"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "framework", [name for name in listed_frameworks() if resolve(name).framework.us.participates.value]
)
def test_before_the_signature_the_united_states_never_responds(framework):
    for early in first_60_days(framework, {"us_signature_day": 60}):
        arrivals = early[early["event"] == Event.RESPONSE_ARRIVED]
        assert FIRST_STATE + USA not in arrivals["actor"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("version", "foresees"), [({}, True), ({"model_version": 13}, False)], ids=["now", "13"]
)
def test_russia_foresees_the_signature_from_model_version_14(version, foresees):
    late, never = (
        [early.tobytes() for early in first_60_days("multi-tier", version | change)]
        for change in ({"us_signature_day": 60}, {"state.USA.reliability": 0})
    )
    assert (late != never) == foresees


def first_60_days(framework, change):
    """Return the early events of some runs in which partners are often asked."""
    settings = {"reliability": 0.95, "incentive": "high", "us.initial_stance": "committed", "days": 120}
    scenario = resolve(framework, settings=settings | change)
    logs = (run_to_array(scenario, 1, replication)[0] for replication in range(8))
    return [events[events["time"] < 60 * 24 * 3_600_000] for events in logs]


@pytest.mark.parametrize(
    ("use", "settings", "words"),
    [
        (resolve, {"reliability.tier_3": 0.9}, "beside reliability.tier_3"),
        (resolve, {"rules.usa": "mine.py:Mine"}, "your own class"),
        (resolve, {"us_signature_day": -1}, "us_signature_day"),
        (resolve_talks, {}, "late signatures"),
        (reduced, {}, "late signatures"),
    ],
)
def test_what_a_schedule_cannot_express_is_refused(use, settings, words):
    with pytest.raises(BadInput, match=words):
        use(settings={"us_signature_day": 90} | settings)


def test_notes_say_when_the_day_has_no_effect_and_not_that_it_overrides_the_reliability():
    late = {"us_signature_day": 90}
    assert scenario_notes(resolve(settings=late | {"reliability.usa": 0.9})) == []
    [note] = scenario_notes(resolve(settings=late | {"state.USA.takes_part": 0}))
    assert note.endswith("has no effect, because the United States stays out.")
