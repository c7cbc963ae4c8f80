"""Settings for single states and scheduled changes."""

from __future__ import annotations

import copy
import pickle
import re
import warnings
from itertools import pairwise
from typing import Any

import mesa
import numpy as np
import pytest

from agents.reasoning.reliability import expected_deliveries
from analysis.evidence.closed_forms import closed_forms, reliability_threshold
from environment import log
from environment.data import tables
from environment.errors import BadInput
from environment.model import CeasefireModel
from environment.narration.sentences import every_event
from environment.parameters import SWITCHES, schema
from environment.parties import COMING, Situation
from experiments import compiled
from experiments.designs.design import build_design
from experiments.designs.study import parse_study
from experiments.settings.reduced import reduced
from experiments.settings.scenario import explain, resolve, without_partners, without_response
from experiments.talks.setting import resolve_talks
from experiments.uncertainty.parameter_sets import replication_scenario
from tests.support.absent_partners import is_left_to_ukraine

DAY = 20
BUSY = {"violator": "strongly", "reliability": 0.7, "opportunities.russia_per_day": 0.15, "scenario.days": 40}
"""A cease-fire in which the partners are called often."""
CHANGES: dict[str, tuple[dict[str, Any], dict[str, Any]]] = {
    "the United States withdraws": ({"state.USA.withdrawal_day": DAY}, {"state.USA.takes_part": 0}),
    "France withdraws": ({"state.France.withdrawal_day": DAY}, {"state.FRA.takes_part": 0}),
    "stance": (
        {"schedule.a.day": DAY, "schedule.a.us.stance": "committed"},
        {"us.initial_stance": "committed"},
    ),
    "reliability": ({"schedule.a.day": DAY, "schedule.a.reliability": 0.15}, {"reliability": 0.15}),
    "one state's reliability": (
        {"schedule.a.day": DAY, "schedule.a.state.GBR.reliability": 0.05},
        {"state.GBR.reliability": 0.05},
    ),
}
"""Scheduled changes, each with the settings that give it from the start."""
QUIET = {
    "opportunities.russia_per_day": 0.0,
    "opportunities.ukraine_per_day": 0.0,
    "rules.ukraine": "persist",
}
QUIET |= {"background.russia_per_day": 0.0, "background.ukraine_per_day": 0.0, "us.changes_per_year": 0.0}
QUIET |= {"us.returns_per_year": 0.0, "scenario.days": 30}
"""A cease-fire in which nobody learns anything."""
SCRIPTED = {"script.level": 5, "script.window_hours": 1.0, "halting.protected_hours": 200.0}
SCRIPTED |= {"endings.collapse_hours": 300.0, "rules.russia": "persist", "war.per_exchange": 0.0}
"""A major attack that begins at once and lasts until every tier has been called."""
COALITION = [state.iso3 for state in tables.states() if state.group == "coalition"]


def events(
    settings: dict[str, Any], replication: int = 0, framework: str = "multi-tier"
) -> list[dict[str, Any]]:
    rows, _ = compiled.run(resolve(framework, settings=settings), 1, replication)
    return [log.record(row) for row in rows]


def delivery(settings: dict[str, Any], framework: str = "multi-tier") -> tuple[float, ...]:
    return compiled.delivery_probabilities(resolve(framework, settings=settings))[0].full


def expectations(model: CeasefireModel, day: int) -> list[float]:
    """Return what both leaderships expect on a day, down to the value of each of Russia's options."""
    if model.time < 24 * day:
        model.run_until(24 * day)
    russia, ukraine = model.parties.leaderships
    seen = Situation(24.0 * day, 3, 0, 4.0, 0.0, 0.0, False, (COMING,) * 4, 0.6, True, 1.0, 1.0, 0.5)
    seen = seen._replace(stance=model.patron)
    found = [*russia.prospects(seen), ukraine.partners(seen.hours, 0.6, True)]
    for tier in range(3):
        found += [russia.expects(tier, seen.hours, 0.6, True, model.patron), russia.cost(tier)]
    return found


def quiet_model(settings: dict[str, Any]) -> CeasefireModel:
    return CeasefireModel(resolve(settings=QUIET | settings))


def test_unused_settings_are_not_among_the_parameters():
    assert resolve().values.keys() == {*schema(), *SWITCHES}
    assert not any(key.startswith(("state.", "schedule.")) for key in schema())


@pytest.mark.parametrize("name", ["GBR", "gbr", "United Kingdom", "united_kingdom", "UK"])
def test_a_state_is_named_by_its_code_or_its_name(name):
    assert resolve(settings={f"state.{name}.reliability": "0.2"}).values["state.GBR.reliability"] == 0.2


@pytest.mark.parametrize(
    ("settings", "words"),
    [
        ({"state.Germny.reliability": 0.2}, "'Germany'"),
        ({"state.DEU.reliabilty": 0.2}, "'state.DEU.reliability'"),
        ({"DEU.reliability": 0.2}, "'state.DEU.reliability'"),
        ({"state.DEU": 0.2}, "state.STATE.strength"),
        ({"state.Ukraine.takes_part": 0}, "reliability.ukraine"),
        ({"state.DEU.reliability": 1.2}, "from 0 to 1"),
        ({"state.DEU.withdrawal_day": 1.5}, "whole number"),
        ({"schedule.a.reliability": 0.2}, "also set schedule.a.day"),
        ({"schedule.a.day": 5, "schedule.a.stance": "committed"}, "'schedule.a.us.stance'"),
        ({"schedule.a.day": 5, "schedule.a.us.stance": "comitted"}, "'committed'"),
        ({"schedule.a.day": 5, "schedule.a.us.stance": "committed", "schedule.a.public": 0}, "always public"),
        (
            {"schedule.a.day": 5, "schedule.a.us.stance": "committed", "state.US.withdrawal_day": 3},
            "before day 3",
        ),
        (
            {
                "schedule.a.day": 5,
                "schedule.a.reliability": 0.1,
                "schedule.b.day": 5,
                "schedule.b.reliability": 0.2,
            },
            "one value of reliability",
        ),
    ],
)
def test_a_bad_setting_gets_a_message_that_says_what_to_write(settings, words):
    with pytest.raises(BadInput) as error:
        resolve(settings=settings)
    assert words in str(error.value)


def test_explain_describes_one_key_or_all_forms():
    assert "from 1 to 200 (points)" in explain("state.Germany.strength")
    assert "schedule.NAME.us.stance" in explain("schedule")


@pytest.mark.slow
def test_settings_that_repeat_the_defaults_change_nothing():
    same = {"state.DEU.reliability": 0.7, "state.DEU.strength": 25, "state.DEU.takes_part": 1}
    assert events(BUSY | same | {"state.USA.withdrawal_day": 40}) == events(BUSY)


@pytest.mark.slow
def test_setting_every_state_equals_setting_the_group():
    each = {f"state.{code}.reliability": 0.3 for code in COALITION}
    assert events(BUSY | each) == events(BUSY | {"reliability.coalition": 0.3})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("field", "less", "more", "others"),
    [("reliability", 0.05, 0.95, {"cohesion.solidarity": 0}), ("strength", 5, 60, {})],
)
def test_a_more_reliable_or_stronger_state_makes_delivery_likelier(field, less, more, others):
    """Solidarity rests on surprise, so a state that is almost sure to respond encourages the others less."""
    low, high = (delivery(others | {f"state.FRA.{field}": value})[1] for value in (less, more))
    assert low < delivery(others)[1] < high


@pytest.mark.slow
def test_a_more_reliable_state_raises_the_mean_strength_that_arrives():
    worlds = (resolve(settings={"state.FRA.reliability": value}).world for value in (0.05, 0.41, 0.6, 0.95))
    assert all(less < more for less, more in pairwise(expected_deliveries(world)[1] for world in worlds))


@pytest.mark.slow
def test_a_state_sends_the_strength_that_is_set():
    def first_arrival(points: int) -> float:
        settings = BUSY | {"state.FRA.reliability": 1.0, "state.FRA.strength": points} | SCRIPTED
        return next(
            e["strength"]
            for e in events(settings)
            if e["event"] == "response_arrived" and e["actor"] == "France"
        )

    assert first_arrival(52) == pytest.approx(2 * first_arrival(26), rel=1e-3)


def test_an_absent_state_does_not_block_unanimity():
    unanimous = {"framework.tier_2.decision": "unanimity", "reliability": 1.0, "state.DEU.takes_part": 0}
    assert delivery(unanimous)[1] > 0.9
    arrived = {e["actor"] for e in events(BUSY | SCRIPTED | unanimous) if e["event"] == "response_arrived"}
    assert "France" in arrived and "Germany" not in arrived


def test_without_any_partner_nothing_is_expected_and_nobody_is_asked():
    nobody = {f"state.{code}.takes_part": 0 for code in (*COALITION, "USA")}
    assert delivery(nobody)[1:] == (0.0, 0.0)
    found = events(BUSY | SCRIPTED | nobody)
    assert any(e["event"] == "tier_opened" and e["tier"] == 2 for e in found)
    assert {e["actor"] for e in found if e["event"] == "response_decided"} == {"Ukraine"}


@pytest.mark.quick_cases(2)
@pytest.mark.parametrize("name", CHANGES)
def test_r39_the_log_before_a_change_equals_that_without_it(name):
    usual, changed = events(BUSY), events(BUSY | CHANGES[name][0])
    before = [e for e in usual if e["t"] < 24 * DAY]
    assert changed[: len(before)] == before
    assert changed[len(before)]["t"] == 24 * DAY
    assert changed[len(before)]["event"] in ("state_withdraws", "stance_fixed", "reliability_changes")


@pytest.mark.quick_cases(2)
@pytest.mark.parametrize("name", CHANGES)
def test_r39_expectations_after_a_change_equal_those_with_it_from_the_start(name):
    scheduled, from_start, usual = map(quiet_model, (*CHANGES[name], {}))
    assert expectations(scheduled, DAY - 1) == expectations(usual, DAY - 1)
    assert expectations(scheduled, DAY) == expectations(from_start, DAY) != expectations(usual, DAY)


@pytest.mark.parametrize("by_measure", [0, 1])
def test_r39_what_was_learned_before_a_change_is_kept(by_measure):
    """Trust also depends on what was due before the change, so only a Beta belief equals that of the other model."""
    rule = {"response.by_measure": by_measure}
    scheduled, from_start = (quiet_model(settings | rule) for settings in CHANGES["reliability"])
    for model in (scheduled, from_start):
        model.run_until(24)
        model.parties.leaderships[0].learns(1, True, 24.0)
    untaught = quiet_model(CHANGES["reliability"][1] | rule)
    assert by_measure or expectations(scheduled, DAY) == pytest.approx(
        expectations(from_start, DAY), rel=1e-12
    )
    assert expectations(scheduled, DAY) != pytest.approx(expectations(untaught, DAY), rel=1e-3)


def test_r39_a_hidden_change_alters_the_states_but_not_what_is_expected():
    hidden, usual = quiet_model(CHANGES["reliability"][0] | {"schedule.a.public": False}), quiet_model({})
    assert expectations(hidden, DAY) == expectations(usual, DAY)
    assert hidden.parties.responders[0].reliability[1] == 0.15
    assert "changes to 15%, unknown to Russia and Ukraine" in "\n".join(
        line for _, line in every_event(hidden.log)
    )


def test_r39_several_changes_add_up_in_the_order_of_their_days():
    later = {"schedule.a.day": 12, "schedule.a.reliability": 0.9, "schedule.a.state.DEU.reliability": 0.1}
    earlier = {"schedule.b.day": 4, "schedule.b.reliability": 0.2, "state.FRA.withdrawal_day": 8}
    final = {"reliability": 0.9, "state.DEU.reliability": 0.1, "state.FRA.takes_part": 0}
    assert expectations(quiet_model(later | earlier), 12) == expectations(quiet_model(final), 12)


def test_r39_a_state_that_withdraws_is_not_asked_and_what_it_has_sent_does_not_arrive():
    slow = BUSY | SCRIPTED | {"reliability": 1.0, "response.preagreed_minimum_hours": 72.0}

    def of_france(settings: dict[str, Any]) -> list[tuple[str, int]]:
        found = events(slow | settings)
        return [(e["event"], e["tier"]) for e in found if e["actor"] == "France" and "response" in e["event"]]

    assert {("response_arrived", 2), ("response_decided", 3)} <= set(of_france({}))
    assert of_france({"state.FRA.withdrawal_day": 3}) == [("response_decided", 2)]


def test_r39_nobody_responds_at_a_tier_whose_lead_has_withdrawn():
    def tiers_answered(settings: dict[str, Any]) -> set[int]:
        found = events(BUSY | SCRIPTED | {"reliability": 1.0} | settings)
        return {e["tier"] for e in found if e["event"] == "response_arrived"}

    assert tiers_answered({}) == {1, 2, 3}
    assert tiers_answered({"state.USA.withdrawal_day": 1}) == {1, 2}


def test_r39_a_scheduled_stance_lasts():
    restless = {"us.changes_per_year": 50.0, "us.returns_per_year": 50.0, "scenario.days": 60}
    changed = [e for e in events(QUIET | restless | CHANGES["stance"][0]) if e["event"] == "stance_changes"]
    assert any(e["t"] > 24 * DAY for e in events(QUIET | restless) if e["event"] == "stance_changes")
    assert changed[-1]["stance"] == "committed" and changed[-1]["t"] <= 24 * DAY


@pytest.mark.parametrize("engine", ["copy", "pickle"])
def test_r39_a_model_that_is_stepped_and_copied_has_the_log_of_the_compiled_engine(engine):
    scenario = resolve(settings=BUSY | CHANGES["the United States withdraws"][0] | CHANGES["reliability"][0])
    model = CeasefireModel(scenario)
    for hour in (24 * DAY - 1, 24 * DAY):
        model.run_until(hour)
        model = copy.deepcopy(model) if engine == "copy" else pickle.loads(pickle.dumps(model))
    model.run()
    assert model.log == compiled.run(scenario, 1, 0)[0]


def test_r39_every_run_of_a_batch_starts_before_the_change_with_its_own_parameter_set():
    scenario = resolve(settings=BUSY | CHANGES["the United States withdraws"][0] | CHANGES["reliability"][0])
    for block in (range(4), range(4, 8)):
        drawn = replication_scenario(scenario, 1, block.start)
        together = compiled.results(drawn, 1, block, threads=2)
        fresh = pickle.loads(pickle.dumps(drawn))  # shares no set-up with other parameter sets
        alone = [compiled.results(fresh, 1, range(k, k + 1)) for k in block]
        assert together.tobytes() == b"".join(each.tobytes() for each in alone)
        assert np.array_equal(compiled.packed(drawn).changes, compiled.packed(fresh).changes)


def test_r39_a_scheduled_stance_is_logged_on_its_day_in_every_run():
    settings = QUIET | {"schedule.a.day": 2, "schedule.a.us.stance": "committed", "scenario.days": 4}
    found = [(e["t"], e["event"], e["stance"]) for e in events(settings, 0, "observe-only") if "stance" in e]
    assert found == [(48, "stance_fixed", "committed"), (48, "stance_changes", "committed")]
    assert [*compiled.results(resolve("observe-only", settings=settings), 1, range(2))["t_stance"]] == [2, 2]


@pytest.mark.slow_cases(1)
@pytest.mark.parametrize(
    ("earlier", "later"),
    [
        ({"state.USA.withdrawal_day": 30}, {"state.USA.withdrawal_day": 330}),
        (
            {"schedule.a.day": 30, "schedule.a.reliability": 0.0},
            {"schedule.a.day": 330, "schedule.a.reliability": 0.0},
        ),
    ],
)
@pytest.mark.slow
def test_r39_cease_fires_are_shorter_if_support_ends_earlier(earlier, later):
    def days(settings: dict[str, Any]) -> np.ndarray:
        scenario = resolve(settings={"violator": "strongly", "reliability": 0.75} | settings)
        return np.asarray(compiled.simulate_many(scenario, 1, range(400))["days_survived"])

    gained = days(later) - days(earlier)
    assert gained.mean() > 3 * gained.std(ddof=1) / np.sqrt(len(gained))


def test_solvers_and_talks_refuse_what_ifs(tmp_path):
    settings = {"state.Germany.reliability": 0.1}
    file = tmp_path / "own.toml"
    file.write_text("[set]\nstate.USA.withdrawal_day = 180\n", encoding="utf-8")
    for call in (
        lambda: reduced(settings=settings),
        lambda: reliability_threshold(resolve(settings=settings)),
        lambda: resolve_talks(settings=settings),
        lambda: resolve_talks(scenario=str(file)),
    ):
        with pytest.raises(BadInput, match="run, compare and sweep accept them"):
            call()


def test_a_sweep_of_reliability_with_what_ifs_states_no_closed_form():
    study = parse_study(
        {"parameters": {"reliability": [0.2, 0.6]}, "settings": {"state.DEU.takes_part": 0}}, "a test"
    )
    found = closed_forms(study, build_design(study, resolve, without_response).scenarios)
    assert found.threshold is None and "there is none" in found.sentence


def test_a_sample_draws_whole_days():
    sample = {"method": "latin-hypercube", "size": 6, "keys": {"state.USA.withdrawal_day": [0, 365]}}
    days = [row["state.USA.withdrawal_day"] for row in parse_study({"sample": sample}, "a test").rows()]
    assert len(set(days)) == 6 and all(isinstance(day, int) for day in days)


def agent(model: CeasefireModel, code: str) -> Any:
    return next(each for each in model.parties.responders if each.iso3 == code)


def test_a_state_that_has_withdrawn_says_so():
    model = CeasefireModel(resolve(settings=QUIET | CHANGES["France withdraws"][0]))
    model.run_until(24 * DAY)
    assert agent(model, "FRA").doing().why == f"It withdrew on day {DAY}."


@pytest.mark.parametrize(
    ("name", "value", "words"),
    [
        ("reliability_usa", 0.9, "**{'reliability.usa': 0.9}"),
        ("reliability_usa", 0.9, "set the reliability of the model or of a partner"),
        ("verification_delay_hours", 6, "**{'verification.delay_hours': 6}"),
        ("state.DEU.strength", 5, "**{'state.DEU.strength': 5}"),
        ("scenario", "minsk", "CeasefireModel(scenario='minsk')"),
        ("seed", 3, "reset_rng(3)"),
    ],
)
def test_assigning_to_a_setting_is_refused_with_its_keyword(name, value, words):
    with pytest.raises(BadInput, match=re.escape(words)):
        setattr(CeasefireModel(days=2), name, value)


def test_removing_the_sides_warns_once_and_names_the_setting():
    model = CeasefireModel(days=2)
    with pytest.warns(UserWarning, match=re.escape("'reliability.ukraine': 0")) as caught:
        agent(model, "UKR").remove()
        model.parties.defender.remove()
    assert [warning.filename for warning in caught] == [__file__]
    assert len(model.agents) == 37 and model.run() == CeasefireModel(days=2).run()


def test_removing_all_agents_warns_only_if_the_run_goes_on():
    model = CeasefireModel(days=2)
    with warnings.catch_warnings(action="error"):
        model.remove_all_agents()
    with pytest.warns(UserWarning, match="takes_part"):
        model.step()


class Labelled(CeasefireModel):
    """A subclass that stores its arguments and its agents under the names of settings."""

    def __init__(self, reliability: float = 0.5, rng: Any = 1) -> None:
        super().__init__(reliability=reliability, days=1, rng=rng)
        self.reliability, self.days, self.russia = reliability, 1, self.parties.leaderships[0]

    def step(self) -> None:
        self.elapsed = self.time / 24


@pytest.mark.slow
def test_ordinary_use_of_a_model_gives_no_warning():
    with warnings.catch_warnings(action="error", category=UserWarning):
        model = Labelled()
        model.reset_rng(2)  # another parameter set, whose parties replace the old ones
        model.step()
        model.reliability, model.notes, model.running = 0.6, "mine", True
        mesa.Agent(model).remove()
        copy.deepcopy(model).run()
        model.run()
        agent(model, "DEU").remove()
        assert mesa.batch_run(Labelled, {"reliability": [0.2]}, rng=[1], max_steps=24, display_progress=False)


def groups(parameters: dict[str, Any], settings: dict[str, Any]) -> dict[str, list[Any]]:
    study = parse_study({"parameters": parameters, "settings": settings, "runs": 4}, "a test")
    found: dict[str, list[Any]] = {}
    for group in build_design(study, resolve, without_response).groups:
        found.setdefault(group.arm, []).append(group.scenario)
    return found


def test_points_that_differ_only_in_the_partners_share_their_baselines():
    arms = groups(
        {"schedule.a.day": [10, 20], "state.Germany.strength": [5, 25]}, {"schedule.a.reliability": 0.1}
    )
    assert {arm: len(each) for arm, each in arms.items()} == {"observe-only": 1, "full": 4, "ukraine-acts": 1}
    assert arms["observe-only"][0].digest() == without_response(resolve()).digest()
    assert arms["ukraine-acts"][0].digest() == without_partners(resolve()).digest()


def test_a_withdrawal_of_the_united_states_takes_its_monitoring_from_every_arm():
    arms = groups({"state.USA.withdrawal_day": [10, 20]}, {})
    for scenarios in arms.values():
        assert [each.values["state.USA.withdrawal_day"] for each in scenarios] == [10, 20]

    def recorded(settings: dict[str, Any]) -> int:
        found = events({"us.changes_per_year": 0.0, "scenario.days": 30} | settings, framework="observe-only")
        return sum(e["recorded"] for e in found if e["event"] == "background" and e["t"] > 24 * 10)

    assert recorded({"state.USA.withdrawal_day": 10}) < 0.8 * recorded({})


def test_one_reliable_state_means_that_ukraine_is_not_alone():
    assert is_left_to_ukraine(resolve(settings={"reliability": 0.0}))
    assert not is_left_to_ukraine(resolve(settings={"reliability": 0.0, "state.FRA.reliability": 0.9}))
