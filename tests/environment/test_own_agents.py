"""Test a user's agent in one model: its parameters, its outcomes, its random numbers and the calls that reach it."""

from __future__ import annotations

import copy
import dataclasses
import inspect
import math
import random

import numpy as np
import pytest

import ceasefire
from agents.coalition import State
from agents.russia import Russia
from agents.ukraine import Ukraine
from ceasefire import BadInput, CeasefireModel
from environment.engine.questions import QUESTIONS
from environment.errors import RunFailed
from environment.parties import Outlook

pytestmark = pytest.mark.filterwarnings("error::UserWarning")
BUSY = {"days": 90, "seed": 24}
"""A run in which the partners are asked to respond."""


class Prober(Russia):
    patience, bold, style = 3, False, "quiet"
    probes = 0
    reported_outcomes = ("probes", "days_per_probe")

    def __init__(self, *arguments):
        self.limit = self.patience
        super().__init__(*arguments)
        self.coins = self.random.random(), self.rng.random()

    @property
    def days_per_probe(self):
        return self.model.outcomes()["days_survived"] / self.probes

    def at_opportunity(self, situation):
        if self.probes >= self.limit:
            return 0
        self.probes += 1
        return 1


def russia_of(**keywords):
    (agent,) = CeasefireModel(russia=Prober, **keywords).agents_by_type[Prober]
    return agent


def test_a_setting_reaches_the_constructor_and_leaves_the_class_alone():
    outcomes = ceasefire.run(russia=Prober, days=60, settings={"russia.patience": 2}).outcomes
    assert (outcomes["russia_probes"], outcomes["russia_days_per_probe"], Prober.patience) == (2, 30, 3)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("name", "given", "expected"),
    [
        ("patience", "4", 4),
        ("patience", 4.0, 4),
        ("patience", "2.5", 2.5),
        ("bold", "yes", True),
        ("bold", 1, True),
    ],
)
def test_a_value_gets_the_type_of_its_default(name, given, expected):
    assert repr(getattr(russia_of(**{f"russia.{name}": given}), name)) == repr(expected)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("key", "value", "said"),
    [
        (
            "russia.patiense",
            1,
            r"russia.bold, russia.patience, russia.style\).*did you mean 'russia.patience'",
        ),
        ("russia.probes", 1, "a parameter of Prober"),
        ("russia.patience", "much", "a number"),
        ("russia.patience", [1, 2], "one number"),
        ("russia.patience", "1..9", "ranges"),
        ("russia.bold", 2, "true or false"),
        ("ukraine.patience", 1, "ukraine=YourClass"),
        ("usa.patience", 1, "usa=YourClass"),
    ],
)
def test_a_bad_setting_gets_one_message(key, value, said):
    with pytest.raises(BadInput, match=said):
        russia_of(**{key: value})


def test_a_constructor_may_not_overwrite_a_setting():
    class Stubborn(Prober):
        def __init__(self, *arguments):
            super().__init__(*arguments)
            self.patience = 3

    with pytest.raises(BadInput, match="does not overwrite"):
        CeasefireModel(russia=Stubborn, **{"russia.patience": 1})


def test_the_collector_has_own_outcomes_and_a_copy_counts_for_itself():
    model = CeasefireModel(russia=Prober, days=60, hours_per_step=240, heartbeat=True)
    twin = copy.deepcopy(model)
    twin.run()
    collected = twin.datacollector.model_vars
    assert collected["russia_probes"][::6] == [0, 3] and math.isnan(collected["russia_days_per_probe"][0])
    assert model.outcomes()["russia_probes"] == 0


def test_the_outcome_of_the_coalition_is_the_sum_over_its_states():
    member = type("Member", (State,), {"seats": 2, "reported_outcomes": "seats"})
    outcomes = CeasefireModel(coalition=member, usa=member, days=1).run()
    assert (outcomes["coalition_seats"], outcomes["usa_seats"]) == (70, 2)


@pytest.mark.parametrize(
    ("name", "said"),
    [
        ("style", "'quiet'"),
        ("probs", "no attribute 'probs'"),
        ("days_per_probe", r"line \d+ of test_own_agents"),
    ],
)
def test_an_outcome_that_is_no_number_is_named(name, said):
    with pytest.raises(RunFailed, match=rf"Bad\.{name} .*{said}"):
        CeasefireModel(
            russia=type("Bad", (Prober,), {"reported_outcomes": [name], "patience": 0}), days=1
        ).run()


def test_mesa_s_generators_differ_by_replication_and_start_alike_in_all_cases():
    coins = [russia_of(seed=7, replication=number).coins for number in range(4)]
    assert len(set(np.ravel(coins))) == 8
    assert coins[0] == (random.Random(7).random(), np.random.default_rng(7).random())
    assert coins[3] == russia_of(seed=7, replication=3, framework="observe-only").coins
    model = CeasefireModel(replication=3)
    model.reset_rng(7)
    assert (model.random.random(), model.rng.random()) == coins[3]


class Listening(CeasefireModel):
    """A model that notes which questions reach Python."""

    heard = frozenset()

    def answer(self, question, who, x, y):
        self.heard |= {question}
        return super().answer(question, who, x, y)


METHODS = [
    pytest.param(
        role, base, name, marks=() if name == "honours" else pytest.mark.slow
    )  # each is compiled once
    for role, base in (("russia", Russia), ("ukraine", Ukraine), ("coalition", State))
    for name in base.asked
]


@pytest.mark.slow
@pytest.mark.parametrize(("role", "base", "name"), METHODS)
def test_only_an_overridden_method_reaches_python_and_the_log_stays(role, base, name):
    own = type("Own", (base,), {name: lambda self, *seen: getattr(base, name)(self, *seen)})
    settings = BUSY | {"framework": "two-sided", "days": 365}
    model, usual = Listening(**settings, **{role: own}), Listening(**settings)
    assert model.run() == usual.run() and model.log == usual.log
    assert model.heard == {QUESTIONS[name]} and not usual.heard


def test_a_method_that_is_replaced_during_a_run_is_called():
    asked = []

    class Fickle(Russia):
        def at_opportunity(self, situation):
            self.gives_up = lambda outlook: asked.append(outlook.hours) or True
            return 0

    assert CeasefireModel(russia=Fickle, **BUSY).run()["days_survived"] == pytest.approx(asked[0] / 24)


@pytest.mark.slow
def test_a_built_in_decision_sees_the_observation_that_it_is_given():
    """The loop's own observation is not copied again, unless another has replaced it or its decision is over."""
    kept = []

    class Doubtful(Russia):
        def at_opportunity(self, situation):
            with self.unchanged():
                usual = self.prospects(situation)
                assert self.prospects(situation._replace(value=2 * situation.value)) != usual
            with self.unchanged():
                assert self.prospects(situation) == usual
            return super().at_opportunity(situation)

        def at_review(self, situation):
            kept.append(situation)
            return super().at_review(situation)

    model = CeasefireModel(russia=Doubtful, **BUSY)
    model.run_for(48)
    twin = copy.deepcopy(model)
    assert twin.run() == model.run() == CeasefireModel(**BUSY).run()
    model.parties.leaderships[0].review_values(kept[-1])
    assert model.live.state["situation"][0]["hours"] == kept[-1].hours


def test_a_compiled_decision_writes_to_the_record_of_its_own_agent():
    """This fails if Numba no longer reads a `RawRecord` as the record itself."""
    first, second = CeasefireModel().parties.responders[:2]
    second.tires(1.0, 5.0)
    assert (first.tired_at, second.tired_at) == (0, 5)


@pytest.mark.slow
def test_paired_numbers_are_uniform_independent_and_the_same_in_all_cases():
    """With 2,000 numbers, this detects a correlation of 0.15 or an error of 0.06 in a probability."""
    model = CeasefireModel()
    russia, first, second = model.parties.leaderships[0], *model.parties.responders[:2]
    built_in = np.random.default_rng(1).random(2000)

    def numbers(agent, purpose="veto", hours=0.0):
        return [agent.paired_random(Outlook(hours, 1, 0, 1, True, u), purpose) for u in built_in]

    own = numbers(russia)
    assert own == numbers(russia_of(reliability=0.9), hours=5.0)
    assert np.mean(np.less(own, 0.3)) == pytest.approx(0.3, abs=0.03)
    others = map(numbers, (first, second, russia_of(replication=1), russia_of(seed=2)))
    correlations = np.corrcoef([built_in, own, numbers(russia, "election"), *others])
    assert np.abs(np.triu(correlations, 1)).max() < 0.08
    assert russia.paired_random(3) == russia.paired_random(np.float64(3))
    with pytest.raises(BadInput, match="the argument of a decision"):
        russia.paired_random("veto")


@pytest.mark.slow
def test_a_built_in_decision_takes_keywords_and_has_help():
    russia, outlook = russia_of(), Outlook(0.0, 1.0, 0.0, 1.0, True, 0.5)
    assert russia.gives_up(outlook=outlook) == russia.gives_up(seen=outlook) == russia.gives_up(outlook)
    state = russia.model.parties.responders[0]
    state.tires(hours=5.0, amount=1.0)
    assert state.tired_at == 5
    assert [*inspect.signature(state.tires).parameters] == ["amount", "hours"]
    assert "fatigue" in inspect.getdoc(state.tires)


@pytest.mark.parametrize(
    ("role", "base", "name", "advice"),
    [
        ("coalition", State, "honors", "Did you mean honours"),
        ("ukraine", Ukraine, "give_up", "Did you mean gives_up"),
        ("russia", Russia, "belief", "Override at_opportunity"),
        ("russia", Russia, "each_day", "scheduled event"),
    ],
)
def test_a_method_gets_a_warning_unless_something_calls_it(role, base, name, advice):
    own = type("Own", (base,), {name: lambda self: 0})
    with pytest.warns(UserWarning, match=advice):
        CeasefireModel(**{role: own})
    CeasefireModel(**{role: type("Calling", (own,), {"step": eval(f"lambda self: self.{name}()")})})


class AsInMesa:
    def __init__(self, model, patience=3):
        super().__init__(model)


@dataclasses.dataclass
class Fields:
    patience: int = 3


class WithoutSuper:
    def __init__(self, *arguments):
        self.patience = 3


@pytest.mark.parametrize("form", [AsInMesa, Fields, WithoutSuper])
@pytest.mark.parametrize(("role", "base"), [("russia", Russia), ("coalition", State)])
def test_a_constructor_that_does_not_fit_gets_the_form_that_works(role, base, form):
    with pytest.raises(RunFailed, match=r"def __init__\(self, \*arguments\)"):
        CeasefireModel(**{role: type("Own", (form, base), {})})


def test_a_default_that_an_argument_of_the_model_replaces_gets_a_warning():
    class Misread(Russia):
        def __init__(self, model, patience=3, *others):
            super().__init__(model)

    with pytest.warns(UserWarning, match="'side' as its 'patience'"):
        CeasefireModel(russia=Misread)


def test_a_leadership_expects_nothing_of_a_tier_that_the_framework_lacks():
    russia = russia_of(framework="observe-only")
    assert russia.belief(1, 100.0) == russia.expects(2, 100.0, 1.0, True) == 0 < russia_of().belief(1, 100.0)
