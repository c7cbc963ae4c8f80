"""Test assignments to a running Mesa model against the scheduled settings that they stand for."""

from __future__ import annotations

import contextlib
import copy
import pickle
import random
import re

import pytest
from mesa.experimental.scenarios import Scenario

from agents.coalition import COMMITTED, State
from agents.party import ThirdParty
from agents.russia import Russia
from ceasefire import BadInput, CeasefireModel
from environment.log import Event
from environment.rules.draws import DAY, HOUR
from experiments import compose
from experiments.settings.table import all_settings

pytestmark = pytest.mark.filterwarnings("error::UserWarning")
USUAL = {"days": 90, "seed": 24, "us.changes_per_year": 0}


def new(settings=None, kind=CeasefireModel, **keywords):
    return kind(**USUAL | (settings or {}) | keywords)


def agent(model, code):
    return next(state for state in model.parties.responders if state.iso3 == code)


def finished(model):
    model.run()
    return model.log


def times(model, event=Event.RELIABILITY_CHANGES):
    return sorted({row.time for row in model.log if row.event == event})


CHANGES = {
    "schedule.a.reliability": (0.9, lambda model: setattr(model, "reliability", 0.9)),
    "schedule.a.state.DEU.reliability": (1, lambda model: setattr(agent(model, "DEU"), "reliability", 1)),
    "schedule.a.reliability.usa": (0, lambda model: setattr(agent(model, "USA"), "reliability", 0)),
    "schedule.a.us.stance": ("committed", lambda model: setattr(agent(model, "USA"), "stance", COMMITTED)),
    "state.FRA.withdrawal_day": (30, lambda model: agent(model, "FRA").remove()),
    "state.USA.withdrawal_day": (30, lambda model: agent(model, "USA").remove()),
}
AROUND = {
    "schedule.before.day": 10,
    "schedule.before.reliability.coalition": 0.7,
    "schedule.before.public": 0,
    "schedule.after.day": 50,
    "schedule.after.state.GBR.reliability": 0.1,
}


@pytest.mark.slow
@pytest.mark.parametrize(("key", "others"), [*((key, {}) for key in CHANGES), (next(iter(CHANGES)), AROUND)])
def test_an_assignment_gives_the_log_and_beliefs_of_the_scheduled_setting(key, others):
    value, assign = CHANGES[key]
    model, scheduled = new(others), new(others | {"schedule.a.day": 30, key: value})
    model.run_before(30 * DAY)
    assign(model)
    assert finished(model) == finished(scheduled) != finished(new(others))
    assert any(row.event == Event.OPTION_CHOSEN and row.time > 30 * DAY for row in model.log)
    assert (
        model.datacollector.model_vars["belief_2"][-1] == scheduled.datacollector.model_vars["belief_2"][-1]
    )
    assert model.parties.defender.partner_beliefs.prior == scheduled.parties.defender.partner_beliefs.prior


def random_schedule(rng, name, day, public):
    """Return the settings of a random change in reliability."""
    field = rng.choice(["reliability", "reliability", "state.USA.reliability", "state.DEU.reliability"])
    value = rng.choice([0, 0.6, rng.random()])  # so that it may equal a value that the sides do not know
    return {f"schedule.{name}.day": day, f"schedule.{name}.public": public, f"schedule.{name}.{field}": value}


def reliabilities(model):
    """Return what the partners would do, and what Russia expects of them."""
    expected = model.parties.leaderships[0].beliefs.promised.full
    return [agent(model, code).reliability.tolist() for code in ("USA", "DEU", "FRA")], expected


@pytest.mark.slow_cases(2)
@pytest.mark.slow
@pytest.mark.parametrize("seed", range(16))
def test_assignments_equal_their_schedule_beside_a_late_us_signature_and_other_schedules(seed):
    rng = random.Random(seed)
    days = rng.sample(range(1, 8), 4)
    around = {"days": 10, "us_signature_day": rng.choice([0, 5, 7, 7, 12]), "fixed_parameters": True}
    around |= {"reliability": 0.6, **rng.choice([{}, {"believed_reliability": 0.2}])}
    for name, day in zip("cd", days[2:], strict=True):
        around |= random_schedule(rng, name, day, public=0 if name == "d" else rng.randint(0, 1))
    changes = {day: random_schedule(rng, name, day, public=1) for name, day in zip("ab", days, strict=False)}
    model, scheduled = new(around), new(around | changes[days[0]] | changes[days[1]])
    for day in range(1, 9):
        model.run_before(day * DAY)
        if day in changes:
            *_, (key, value) = changes[day].items()
            target = agent(model, key.split(".")[3]) if ".state." in key else model
            target.reliability = value
        for each in (model, scheduled):
            each.run_before(day * DAY + HOUR)
        assert reliabilities(model) == reliabilities(scheduled)
    assert model.run() == scheduled.run()


@pytest.mark.slow
@pytest.mark.parametrize(
    "unknown",
    [
        {"reliability": 0.6, "believed_reliability": 0.2},
        {"schedule.b.day": 0, "schedule.b.reliability": 0.6, "schedule.b.public": 0},
    ],
)
def test_assigning_a_reliability_that_the_sides_do_not_know_announces_it(unknown):
    model = new(unknown, days=5)
    model.run_before(2 * DAY)
    model.reliability = 0.6
    scheduled = new(unknown | {"schedule.a.day": 2, "schedule.a.reliability": 0.6}, days=5)
    assert finished(model) == finished(scheduled) and 2 * DAY in times(model)


@pytest.mark.slow
def test_an_assignment_before_the_us_signature_gives_the_log_of_the_schedule_and_is_made_once():
    late = {"us_signature_day": 40, "days": 50}
    model = new(late)
    for day in range(30, 35):
        model.run_before(day * DAY)
        model.reliability = 0.9
        assert agent(model, "USA").reliability.max() == 0
    assert finished(model) == finished(new(late | {"schedule.a.day": 30, "schedule.a.reliability": 0.9}))


def test_assigning_any_other_setting_is_refused():
    model, accepted = new(), []
    for name in {setting.key for setting in all_settings()} - {"reliability"}:
        for spelling in {name} if name.startswith("schedule.") else {name, name.replace(".", "_")}:
            for value in (77.5, ["GBR"]):
                with contextlib.suppress(BadInput):
                    setattr(model, spelling, value)
                    accepted.append(spelling)
    assert sorted(accepted) == []
    assert finished(model) == finished(new())


def test_assigning_any_field_of_an_agent_is_refused():
    model, accepted = new(), []
    for party in (*model.parties.leaderships, agent(model, "DEU"), agent(model, "USA")):
        for name in set(party.record.dtype.names) - {"reliability"}:
            with contextlib.suppress(BadInput):
                setattr(party, name, 77.5)
                accepted.append(name)
    assert accepted == []


def test_a_model_may_store_its_arguments_and_its_agents_but_not_replace_them():
    class Storing(CeasefireModel):
        def __init__(self, days, **settings):
            self.days, self.russia = days, None
            super().__init__(days=days, **settings)
            self.days, self.russia = days, self.parties.leaderships[0]
            self.coalition = self.agents.select(agent_type=State)

    model = new(kind=Storing)
    assert model.days == USUAL["days"] and model.russia.name == "Russia"
    with pytest.raises(BadInput, match=re.escape("CeasefireModel(russia=...)")):
        model.russia = Russia(model)


def test_assigning_the_present_value_of_a_field_does_not_hide_later_ones():
    model = new()
    germany = agent(model, "DEU")
    germany.mood = 0.0
    model.run()
    assert germany.mood == germany.record["mood"] != 0.0


@pytest.mark.slow
def test_assignments_read_back_keep_earlier_rows_and_are_repacked_once(monkeypatch):
    model, repacked, promised_during = new(), [], compose.promised_during

    def counted(*arguments):
        repacked.append(arguments)
        return promised_during(*arguments)

    monkeypatch.setattr(compose, "promised_during", counted)
    model.run_for(720)
    earlier = list(model.log)
    with pytest.raises(BadInput, match="Ukraine's forces are not a partner"):
        agent(model, "UKR").reliability = 0
    model.agents.select(lambda each: isinstance(each, State) and each.iso3 != "UKR").set("reliability", 0)
    assert (
        model.reliability == agent(model, "DEU").reliability.max() == 0 < agent(model, "UKR").reliability[0]
    )
    assert finished(model)[: len(earlier)] == earlier and len(repacked) == 1
    assert {row.x for row in model.log[len(earlier) :] if row.event == Event.OPTION_CHOSEN} == {0}


class Election(CeasefireModel):
    def step(self):
        if self.time >= 720:
            self.reliability = 0.9


@pytest.mark.slow
def test_an_event_a_step_and_a_copy_make_the_same_change():
    original, by_event, by_step = new(), new(), new(kind=Election, hours_per_step=24)

    def election():
        by_event.reliability = 0.9

    by_event.schedule_event(election, at=720)
    original.run_for(720)
    twin = copy.deepcopy(original)
    twin.reliability = 0.9
    others = [by_event, copy.deepcopy(by_step), by_step, pickle.loads(pickle.dumps(twin))]
    assert [finished(each) for each in others] == [finished(twin)] * 4
    assert times(twin) == [720 * HOUR + 1] and finished(original) == finished(new())


@pytest.mark.slow
def test_an_assignment_in_a_decision_acts_right_after_that_event():
    class Spoiler(ThirdParty):
        def each_day(self, world, state):
            if state.now >= 3 * DAY:
                self.model.reliability = 0

    model = new()
    Spoiler(model)
    model.run()
    assert times(model) == [3 * DAY] and model.over


@pytest.mark.slow
def test_assignments_may_come_on_more_days_than_a_schedule_allows():
    model = new(reliability=0.8)
    for _ in range(26):
        agent(model, "DEU").reliability *= 0.5
        model.run_for(24)
    assert len(times(model)) == 26 and agent(model, "DEU").record["reliability"][1] == 0.8 * 0.5**26


@pytest.mark.slow
def test_assigning_the_current_value_does_nothing():
    class Storing(CeasefireModel):
        def __init__(self, reliability, **settings):
            self.reliability = reliability
            super().__init__(reliability=self.reliability, **settings)
            self.reliability = reliability

    settings = {"reliability": 0.6, "state.DEU.reliability": 0.1}
    model = new(settings, Storing)
    usa = agent(model, "USA")
    model.reliability, usa.reliability, usa.stance = model.reliability, usa.reliability, usa.stance
    for value in (0.9, 0.1):
        agent(model, "DEU").reliability = value
    assert finished(model) == finished(new(settings))


@pytest.mark.slow
def test_a_withdrawal_is_final():
    model = new({"schedule.a.day": 5, "schedule.a.us.stance": "committed", "state.USA.withdrawal_day": 9})
    usa = agent(model, "USA")
    usa.remove()
    with pytest.raises(BadInput, match="withdrawal is final"):
        usa.stance = "committed"
    assert usa.stance == "disengaged" and finished(model) == finished(new({"state.USA.withdrawal_day": 0}))


@pytest.mark.slow
def test_a_new_seed_before_the_run_keeps_the_assignments():
    model = new(seed=1)
    agent(model, "USA").remove()
    assert times(model, Event.STATE_WITHDRAWS) == [0]
    model.reset_rng(USUAL["seed"])
    assert len(model.agents) == 38 and finished(model) == finished(new({"state.USA.withdrawal_day": 0}))


@pytest.mark.parametrize(
    ("name", "value", "said"),
    [
        ("reliability", 41, "from 0 to 1"),
        ("reliability", None, "from 0 to 1"),
        ("reliability", [0.1, 0.2, 0.3, 0.4], "one number"),
        ("stance", "comitted", "did you mean 'committed'"),
    ],
)
def test_a_bad_value_is_refused_at_once(name, value, said):
    with pytest.raises(BadInput, match=f"^{name}: .*{said}"):
        setattr(agent(new(), "USA"), name, value)


@pytest.mark.parametrize(
    ("who", "name", "route"),
    [
        ("Germany", "fatigue", "in a subclass"),
        ("Germany", "strength", "'state.DEU.strength': 77"),
        ("Germany", "cohesion_will", "'cohesion.will': 77"),
        ("Russia", "precision", "in a subclass"),
        ("model", "days", "days=77"),
        ("model", "us_stance", "stance of the UnitedStates agent"),
    ],
)
def test_any_other_assignment_is_refused_and_does_not_read_back(who, name, route):
    model = new()
    target = next((each for each in model.agents if each.name == who), model)
    with pytest.raises(BadInput, match=re.escape(route)):
        setattr(target, name, 77)
    assert getattr(target, name, None) != 77


def test_setting_the_reliability_of_one_tier_is_refused():
    germany = agent(new(), "DEU")
    with pytest.raises(BadInput, match=r"reliability\.tier_2"):
        germany.reliability[1] = 0
    assert germany.reliability[1] > 0


def test_a_subclass_is_told_to_rename_an_attribute_that_would_hide_a_field():
    class Moody(State):
        def __init__(self, model, index):
            super().__init__(model, index)
            self.mood = "calm"

    with pytest.raises(BadInput, match=r"^mood: got 'calm'.*give it another name"):
        new(coalition=Moody)


def assigning(base, name, place):
    """Return a subclass that assigns 77 to an attribute in one place."""

    class Assigning(base):
        def __init__(self, *arguments, **keywords):
            self.assign_if("before")
            super().__init__(*arguments, **keywords)
            self.assign_if("after")

        def step(self):
            self.assign_if("helper")
            if place == "step":
                setattr(self, name, 77)

        def assign_if(self, now):
            if now == place:
                setattr(self, name, 77)

    if place == "body":
        setattr(Assigning, name, 77)
    return Assigning


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("place", ["body", "before", "after", "helper", "step"])
@pytest.mark.parametrize(
    ("role", "name", "route"),
    [
        ("russia", "war_value", "self.record['war_value']"),
        ("russia", "incentive", "CeasefireModel(incentive="),
        ("russia", "abrogation_war_value", "'abrogation.war_value'"),
        ("usa", "fatigue", "self.record['fatigue']"),
        ("usa", "strength", "'state.USA.strength'"),
        ("kind", "us_stance", "stance of the UnitedStates agent"),
        ("kind", "days", "CeasefireModel(days="),
        ("kind", "arrival_hours", "CeasefireModel(arrival_hours="),
        ("kind", "tier_2_deadline_hours", "'framework.tier_2.deadline_hours'"),
        ("kind", "state_DEU_takes_part", "'state.DEU.takes_part'"),
    ],
)
def test_an_ignored_assignment_is_refused_under_any_name_and_from_any_method(role, name, route, place):
    base = {"russia": Russia, "usa": State, "kind": CeasefireModel}[role]
    with pytest.raises(BadInput, match=re.escape(route)):
        new(**{role: assigning(base, name, place)}).step()


def test_the_record_that_a_refusal_names_changes_the_run():
    class Exhausted(State):
        def tires(self, amount, hours):
            self.record["fatigue"], self.record["tired_at"] = 100, hours

    class Hawk(Russia):
        def __init__(self, *arguments):
            super().__init__(*arguments)
            self.record["war_value"] = 1e6

    usual = new().run()
    assert new(coalition=Exhausted).run()["commitments_kept"] < usual["commitments_kept"]
    assert new(russia=Hawk).run()["days_survived"] < usual["days_survived"]


def test_a_changed_mesa_scenario_warns_once():
    scenario = Scenario(reliability=0.3, days=2)
    model = CeasefireModel(scenario=scenario)
    pickle.loads(pickle.dumps(model)).step()
    scenario.reliability = 0.9
    with pytest.warns(UserWarning, match="Create a new model"):
        model.step()
    model.step()
    assert model.reliability == 0.3
