"""Closed forms about the model, each shown on degenerate runs of both engines.

The registry is in `theory_thresholds.py` and `theory_loopholes.py` (no chance in them), `theory_cohesion.py`,
`theory_races.py`, `theory_rates.py` and `theory_reports.py`. Every entry is checked at the right value (it must
hold) and with an error put in, both ways (it must not). A threshold sees 2% in the short form; what is a frequency
holds within four standard errors, and `Oracle.sees` says which error of the quantity is twice that (so that it is
missed with p < 1e-4): 2% of every quantity in the form marked `verification`.

What theory has and these engines have not: T16's cascade (Ukraine's replies beget no violations, so there are no
offspring to count; the reply by itself is here), and equal weights of 30 states (T13 is shown on the twelve that
weigh the same, and on all 35 by convolution).
"""

from __future__ import annotations

import numpy as np
import pytest

from environment.log import Event, lines
from experiments import compiled as engine
from experiments.compose import compose
from tests.theory.theory_cohesion import COHESION
from tests.theory.theory_loopholes import LOOPHOLES, seen_unalike, two_deniable, two_levels
from tests.theory.theory_measures import first_choice, many
from tests.theory.theory_races import RACES
from tests.theory.theory_rates import RATES
from tests.theory.theory_reports import ALARMS, REPORTS, SUCCESS, VAGUE, reported
from tests.theory.theory_thresholds import CALCULATING, SANCTIONS, THRESHOLDS
from tests.theory.theory_worlds import BAND, ERROR, POWER, SEED, Found, Oracle, World, ladder, tier

EXACT = (*THRESHOLDS, *LOOPHOLES)
COUNTED = (*COHESION, *RACES, *RATES, *REPORTS)
ORACLES = (*EXACT, *COUNTED)
BOTH_WAYS = (1, -1)
MESA_DAYS = 60
"""Longest run of the Mesa engine here."""


def names(oracle: Oracle) -> str:
    return oracle.name


def holds(found: Found, theory: float) -> bool:
    """Whether a measurement agrees with a closed form, within its band."""
    return bool(abs(found.value / theory - 1) <= BAND * found.error)


def check(oracle: Oracle, size: int, sees: float) -> None:
    """It holds as it is, has the power to see an error, and does not hold with one in the theory."""
    found = oracle.measure(size, 0.0)
    assert POWER * found.error <= sees * 1.0001, f"{oracle.name} sees {POWER * found.error:.3f} only"
    assert holds(found, oracle.theory), (oracle.name, found, oracle.theory)
    for sign in BOTH_WAYS:
        assert not holds(found, oracle.theory * (1 + sign * sees)), f"an error of {sign * sees} is not seen"


def check_planted(oracle: Oracle, size: int, sees: float) -> None:
    """It does not hold where the engines' settings make the quantity larger or smaller than theory says."""
    for sign in BOTH_WAYS:
        found = oracle.measure(size, sign * sees)
        assert not holds(found, oracle.theory), f"an error of {sign * sees} in the engine is not seen"
        assert found.value / oracle.theory - 1 == pytest.approx(sign * sees, abs=BAND * found.error + 1e-3)


def test_the_registry_names_each_closed_form_once_and_says_it():
    assert len({oracle.name for oracle in ORACLES}) == len(ORACLES) >= 30
    for oracle in ORACLES:
        assert oracle.says.endswith("."), oracle.name
        assert oracle.sees >= ERROR, oracle.name
        assert oracle.worlds, oracle.name


@pytest.mark.slow
@pytest.mark.parametrize("oracle", ORACLES, ids=names)
def test_a_closed_form_holds_in_the_engine_and_an_error_in_it_is_seen(oracle):
    check(oracle, oracle.quick, oracle.sees)


@pytest.mark.parametrize("oracle", EXACT, ids=names)
def test_two_percent_in_the_settings_move_a_threshold_out_of_its_place(oracle):
    check_planted(oracle, oracle.quick, ERROR)


@pytest.mark.verification
@pytest.mark.parametrize("oracle", COUNTED, ids=names)
def test_a_closed_form_holds_at_full_size_and_two_percent_of_error_are_seen(oracle):
    check(oracle, oracle.full, ERROR)


@pytest.mark.verification
@pytest.mark.parametrize("oracle", [o for o in COUNTED if o.planted], ids=names)
def test_two_percent_in_the_settings_are_seen_at_full_size(oracle):
    check_planted(oracle, oracle.full, ERROR)


# -- both engines ----------------------------------------------------------------------------------


@pytest.mark.parametrize("oracle", ORACLES, ids=names)
def test_both_engines_tell_the_same_story_of_a_degenerate_world(oracle):
    for world in oracle.worlds:
        days = float(world.settings.get("scenario.days", 365))
        for replication in (0, 1):
            scenario = world.scenario(scenario__days=min(days, MESA_DAYS))
            model = compose(scenario, SEED, replication)
            outcomes = model.run()
            rows, found = engine.run(scenario, SEED, replication)
            assert list(lines(rows)) == list(lines(model.log))
            assert found == outcomes
            assert len(rows) > 2, "something must happen"


@pytest.mark.parametrize("oracle", [o for o in EXACT if len(o.worlds) == 2], ids=names)
def test_the_mesa_engine_turns_within_two_percent_of_a_threshold(oracle):
    choices = []
    for world in oracle.worlds:
        model = compose(world.scenario(), SEED, 0)
        model.run()
        choices.append(first_choice(model.log))
    assert choices[0] != choices[1], "2% below and 2% above he chooses alike"


# -- signs -----------------------------------------------------------------------------------------


def test_better_detection_of_what_passes_unanswered_raises_violence():
    """Baliga, Bueno de Mesquita and Wolitzky 2020: he turns to what is graver, which was always answered."""
    world = two_deniable(0.5)
    blind, keen = (
        many(world.but({"ladder.harassing_fire.detectability": d}), 200)["violence"] for d in (0.3, 0.7)
    )
    assert (keen >= blind).all()
    assert keen.mean() > 1.5 * blind.mean()


def test_better_detection_of_what_is_graver_lowers_violence():
    """The other sign: where the graver level is the one better seen, he turns to the slighter one."""
    world = seen_unalike(0.5, 0.8).but({"ladder.harassing_fire.detectability": 0.2})
    blind, keen = (
        many(world.but({"ladder.sustained_shelling.detectability": d}), 200)["violence"] for d in (0.3, 0.7)
    )
    assert (keen <= blind).all()
    assert keen.mean() < 0.75 * blind.mean()


def test_fewer_false_alarms_bring_fewer_false_responses():
    many_alarms, few = (
        many(reported(SUCCESS, VAGUE, rate, 0.0), 20)["false_responses"] for rate in (ALARMS, ALARMS / 5)
    )
    assert (few < many_alarms).all()
    assert few.sum() / many_alarms.sum() == pytest.approx(0.2, rel=0.1)


def test_salami_stays_below_the_tier_for_good():
    """T9: held back once, he holds back at every review, and a tier on expanded attacks is never called."""
    held, free = (
        many(two_levels(0.6).but({"reliability.tier_1": b, "scenario.days": 60}), 200) for b in (0.62, 0.1)
    )
    assert held["violations_4"].sum() == held["violations_ordered"].sum() > 1500
    assert held["tier_1_called"].sum() == 0
    assert free["violations_4"].sum() == 0
    assert free["tier_1_called"].sum() > 0


def test_who_is_sure_of_the_answer_is_not_worse_off_for_having_violated():
    """The ladder of R19 lets him stop just before a tier on hostilities that persist; the engine must let him too."""
    gains = ladder("gain", 0, 0.01, 0, 0, 0)
    rung = tier(1, "persist", 24, SANCTIONS, deadline_hours=48)
    world = World("article-5", CALCULATING | rung | gains | {"reliability.tier_1": 1, "scenario.days": 30})
    columns = many(world, 50)
    assert columns["violations_2"].sum() > 1000
    assert np.mean(columns["utility_russia"]) >= 0
    assert columns["tier_1_called"].sum() == 0


def test_the_log_of_a_race_has_what_the_closed_form_counts():
    """T17 by the log: war breaks out at the very moment of delivery, later than 72 h, while the attack is on."""
    world = next(o for o in RACES if o.name == "T17-72h").worlds[0]
    wars = 0
    for replication in range(60):
        rows, outcomes = engine.run(world.scenario(), SEED, replication)
        fire = [r for r in rows if r.event == Event.EXCHANGE]
        assert (outcomes["ending"] == "direct_war") == bool(fire)
        for row in fire:
            wars += 1
            assert row.time > 72 * 3_600_000
            assert [r.tier for r in rows if r.event == Event.TIER_DELIVERED and r.time == row.time] == [2]
            assert not any(r.event == Event.HALTED for r in rows)
    assert wars > 2
