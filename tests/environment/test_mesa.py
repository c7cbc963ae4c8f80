"""Test the Mesa interface: arguments, steps, data collection, batch runs, copies, custom agents and the examples."""

from __future__ import annotations

import copy
import itertools
import json
import pickle
import re
import runpy
from collections.abc import Callable
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from mesa import Agent, DataCollector, batch_run

from agents.coalition import State
from agents.russia import Russia
from agents.ukraine import Ukraine
from ceasefire import BadInput, CeasefireModel
from environment.engine.compiler.kernel import ROOT
from environment.log import Event
from environment.parties import Parties, Situation
from environment.rules.draws import HOUR
from experiments.compose import Composition
from experiments.settings.scenario import resolve
from experiments.uncertainty.parameter_sets import replication_scenario, set_index
from packaging_support.names import FOLDERS
from tests.support.command_line import python

DAYS = 40
EXAMPLES = sorted(path.name for path in (ROOT / "examples").glob("*.py"))
PAGES = ("mesa_page.py",)
"""Examples that need a browser; `test_mesa_page.py` opens them."""
SCRIPTS = [name for name in EXAMPLES if name not in PAGES]


class Cautious(Russia):
    """A custom Russia that never orders a violation above level 2."""

    def at_opportunity(self, situation: Situation) -> int:
        return min(2, super().at_opportunity(situation))


@pytest.fixture(scope="module")
def whole() -> CeasefireModel:
    """Return a model that has run to its end without interruption."""
    model = CeasefireModel(russia=Cautious, days=DAYS, seed=5)
    model.run()
    return model


def test_a_model_without_arguments_is_the_default_scenario() -> None:
    model = CeasefireModel()
    assert model.world.framework.name == "multi-tier"
    assert model.world.p == replication_scenario(resolve(), 1, 0).world.p != resolve().world.p
    assert CeasefireModel(fixed_parameters=True).world.p == resolve().world.p


@pytest.mark.filterwarnings("error")
def test_mesa_s_own_steps_are_cancelled_without_a_warning() -> None:
    model = CeasefireModel(days=2)
    model.run_for(5)
    assert model._default_schedule.next_scheduled_time is None and model.time == 5


def test_keys_of_the_scenario_are_arguments() -> None:
    keys = {"verification.delay_hours": 6, "framework.case.scope": "line"}
    model = CeasefireModel("article-5", "certain", 7, reliability=np.float64(0.25), days=np.int64(9), **keys)
    same = replication_scenario(resolve("article-5", "certain", {"reliability": 0.25, **keys}, days=9), 7, 0)
    assert model.world.p == same.world.p and model.world.line_scope and same.world.line_scope
    assert model.live.seed == 7


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("given", "said"),
    [
        ({"reliabilty": 0.5}, "^reliabilty: .*did you mean 'reliability'"),
        ({"verification.delay_hour": 6}, "did you mean 'verification.delay_hours'"),
        ({"framework": "multitier"}, "did you mean 'multi-tier'"),
        ({"seed": -1}, "seed: got -1"),
        ({"seed": "one"}, "seed: got 'one'"),
        ({"seed": 1.5}, "seed: got 1.5"),
        ({"russia": int}, "lacks at_opportunity"),
        ({"days": -3}, "^scenario.days: got -3"),
    ],
)
def test_the_error_names_the_invalid_argument(given: dict[str, Any], said: str) -> None:
    with pytest.raises(BadInput, match=said):
        CeasefireModel(**given)


def test_a_seed_of_none_is_random_and_mesa_s_rng_is_accepted() -> None:
    seeds = {CeasefireModel(seed=None, days=1).live.seed for _ in range(3)}
    assert len(seeds) == 3
    assert CeasefireModel(rng=4, days=1).live.seed == CeasefireModel(seed="4", days=1).live.seed == 4


def test_a_model_can_be_built_from_a_compiled_scenario_and_custom_agents(whole: CeasefireModel) -> None:
    setup = Composition(replication_scenario(resolve(days=DAYS), 5, 0), {0: Cautious})
    model = CeasefireModel(setup.world, setup.parties, 5)
    model.run()
    assert model.log == whole.log


@pytest.mark.slow
def test_custom_agents_can_override_the_decision_rule_of_the_scenario() -> None:
    def parties(model: CeasefireModel) -> Parties:
        made = Composition(resolve(days=DAYS)).parties(model)
        return made._replace(leaderships=(Russia(model, 0, "rational"), Ukraine(model, 1, "hawkish")))

    model = CeasefireModel(resolve(days=DAYS).world, parties, 5)
    same = CeasefireModel(days=DAYS, seed=5, russia="rational", ukraine="hawkish", fixed_parameters=True)
    usual = CeasefireModel(days=DAYS, seed=5, fixed_parameters=True)
    assert model.parties.leaderships[0].rule == same.parties.leaderships[0].rule
    for each in (model, same, usual):
        each.run()
    assert model.log == same.log != usual.log


def test_steps_of_any_length_and_run_for_agree_with_an_uninterrupted_run(whole: CeasefireModel) -> None:
    stepped = CeasefireModel(russia=Cautious, days=DAYS, seed=5, hours_per_step=24)
    while stepped.running:
        stepped.step()
    pieces = CeasefireModel(russia=Cautious, days=DAYS, seed=5)
    pieces.run_for(100)
    pieces.step()
    assert pieces.time == 101.0 and pieces.steps == 101
    pieces.run_for(24 * DAYS)
    assert stepped.log == pieces.log == whole.log
    assert stepped.outcomes() == pieces.outcomes() == whole.outcomes()
    assert stepped.steps * 24 == stepped.time


def test_outcomes_of_an_unfinished_run_are_marked_ongoing(whole: CeasefireModel) -> None:
    model = CeasefireModel(russia=Cautious, days=DAYS, seed=5)
    model.run_for(60)
    found = model.outcomes()
    assert found["ending"] == "ongoing" and found["days_survived"] == 2.5
    assert found["violence_after"] == 0 and found["violence"] == found["violence_before"]
    assert whole.outcomes()["ending"] != "ongoing"


@pytest.mark.slow
@pytest.mark.parametrize(
    "copied", [copy.deepcopy, lambda model: pickle.loads(pickle.dumps(model))], ids=["deepcopy", "pickle"]
)
def test_a_copy_made_in_mid_run_continues_like_the_original(
    copied: Callable[[CeasefireModel], CeasefireModel], whole: CeasefireModel
) -> None:
    model = CeasefireModel(russia=Cautious, days=DAYS, seed=5)
    for _ in range(300):
        model.step()
    twin = copied(model)
    assert twin.parties.leaderships[0].model is twin and len(twin.agents) == len(model.agents)
    twin.run()
    assert model.time == 300.0 and len(model.log) < len(twin.log)
    model.run()
    assert twin.log == model.log == whole.log
    assert twin.outcomes() == model.outcomes() == whole.outcomes()


@pytest.mark.slow
def test_a_pickled_run_continues_in_another_process(tmp_path: Path) -> None:
    model = CeasefireModel(days=DAYS, seed=5)
    model.run_for(300)
    (tmp_path / "model").write_bytes(pickle.dumps(model))
    code = "import pickle, ceasefire; m = pickle.load(open('model', 'rb')); print(m.run()['violence'])"
    assert python("-c", code, cwd=tmp_path, PYTHONPATH=str(ROOT)).stdout.strip() == str(
        model.run()["violence"]
    )


def test_agents_are_found_by_their_type(whole: CeasefireModel) -> None:
    assert list(whole.agents_by_type[Cautious]) == [whole.parties.leaderships[0].party]
    assert len(whole.agents_by_type[State]) == len(whole.world.weight) - 2


class Collecting(CeasefireModel):
    """A subclass with its own data collector, in the style of Mesa's tutorial."""

    def __init__(self, reliability: float = 0.5, seed: int | None = None) -> None:
        super().__init__(reliability=reliability, seed=seed, days=DAYS, hours_per_step=24)
        self.datacollector = DataCollector({"cases": lambda m: m.totals.cases}, {"name": "name"})

    def step(self) -> None:
        self.datacollector.collect(self)


class Daily(CeasefireModel):
    """A model that counts the calls of its `step` method."""

    seen = 0

    def step(self) -> None:
        self.seen += 1


def test_run_for_calls_the_step_method_of_a_subclass() -> None:
    model = Daily(days=DAYS, hours_per_step=6)
    model.run_for(24)
    model.step()
    assert model.seen == model.steps == 5 and model.time == 30.0


class Counter(Agent):
    """An agent that counts the calls of its `step` method."""

    seen = 0

    def step(self) -> None:
        self.seen += 1


@pytest.mark.parametrize(("kind", "calls", "rows"), [(CeasefireModel, 4, 6), (Daily, 0, 7)])
def test_an_agent_steps_unless_the_model_has_its_own_step(kind: type, calls: int, rows: int) -> None:
    model = kind(days=DAYS, hours_per_step=6)
    model.run_for(12)
    counter = Counter(model)
    model.run_for(24)
    assert (counter.seen, model.steps, len(model.datacollector.model_vars["hours"])) == (calls, 6, rows)


def test_the_heartbeat_fills_a_data_collector_of_the_user_once_a_step() -> None:
    plain = CeasefireModel(days=DAYS, hours_per_step=24, heartbeat=True)
    plain.datacollector = DataCollector({"cases": lambda m: m.totals.cases})
    for model in (plain, Collecting(seed=1)):
        model.run_for(240)
        assert len(model.datacollector.model_vars["cases"]) == 10


@pytest.mark.slow
@pytest.mark.filterwarnings("error::UserWarning")
def test_batch_run_warns_only_if_its_limit_cuts_a_run_short(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("multiprocessing.set_start_method", lambda *_, **__: None)
    with pytest.warns(UserWarning, match="after 42 of 43 days.*max_steps=1032.*hours_per_step=24"):
        batch_run(CeasefireModel, {"days": 43}, rng=[5], display_progress=False)
    with pytest.warns(UserWarning, match="after 3 of 43 days.*limit of 3 steps.*max_steps=43"):
        batch_run(
            CeasefireModel, {"days": 43, "hours_per_step": 24}, rng=[5], max_steps=3, display_progress=False
        )
    (row,) = batch_run(CeasefireModel, {"days": 43}, rng=[5], max_steps=1032, display_progress=False)
    assert row["ending"] == "survived"


class Interrupted(CeasefireModel):
    """A model with an event of Mesa's, which counts the calls of its ``step``."""

    calls = 0

    def __init__(self, **settings: Any) -> None:
        super().__init__(**settings)
        self.schedule_event(self.weaken, at=30.5)

    def weaken(self) -> None:
        self.reliability = 0.05

    def _check_scenario(self) -> None:
        Interrupted.calls += 1


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore:batch_run stopped")
@pytest.mark.parametrize(("hours", "limit"), [(1, 1000), (7, 1000), (24, 4), (2.5, 1000)])
def test_batch_run_skips_the_steps_that_it_discards_and_gives_the_same_rows(
    monkeypatch: pytest.MonkeyPatch, hours: float, limit: int
) -> None:
    monkeypatch.setattr("multiprocessing.set_start_method", lambda *_, **__: None)
    keys = {"days": 20, "hours_per_step": hours, "bad_faith": 0.7, "incentive": "high"}
    options = {"rng": range(8), "max_steps": limit, "display_progress": False}
    every = batch_run(Interrupted, keys, data_collection_period=1, **options)
    monkeypatch.setattr(Interrupted, "calls", 0)
    last = batch_run(Interrupted, keys, **options)
    assert last == list({row["RunId"]: row for row in every}.values())
    assert limit == 4 or len({row["ending"] for row in last}) > 1
    assert Interrupted.calls <= 2 * len(last) or hours % 1


def test_the_data_collector_has_every_outcome_at_each_step() -> None:
    model = CeasefireModel(days=DAYS, seed=5, hours_per_step=24)
    looked_at = CeasefireModel(days=DAYS, seed=5, hours_per_step=24)
    rows = [looked_at.outcomes()]
    for _ in range(DAYS):
        model.step()
        looked_at.step()
        rows.append(model.outcomes())
    table = model.datacollector.get_model_vars_dataframe()
    assert list(table.index) == list(table["hours"]) == [24.0 * day for day in range(DAYS + 1)]
    assert table[list(rows[0])].to_dict("records") == rows
    assert table["belief_2"].iloc[-1] == model.parties.leaderships[0].beliefs.mean(1, model.time)
    assert looked_at.datacollector.get_model_vars_dataframe().equals(table)


@pytest.mark.parametrize("replication", ["abc", "", -1, 2**32, 1.5, None, True])
def test_a_bad_replication_gets_one_message(replication: Any) -> None:
    with pytest.raises(BadInput, match=r"replication.*a whole number from 0 to 2\*\*32 - 1"):
        CeasefireModel(replication=replication)


def test_a_replication_may_come_from_a_text_field() -> None:
    assert CeasefireModel(replication="7", days=DAYS).run() == CeasefireModel(replication=7, days=DAYS).run()


def test_reset_rng_before_the_run_gives_the_run_of_that_seed(whole: CeasefireModel) -> None:
    model = CeasefireModel(russia=Cautious, days=DAYS, seed=1)
    assert model.outcomes()["ending"] == "ongoing"  # looking at it begins it
    assert len(model.datacollector.get_model_vars_dataframe()) == 1
    model.reset_rng(5)
    model.run()
    assert model.log == whole.log and model.outcomes() == whole.outcomes()
    last = model.datacollector.get_model_vars_dataframe().iloc[-1].to_dict()
    assert whole.outcomes().items() <= last.items()


def test_reset_rng_in_mid_run_changes_what_is_drawn_from_then_on(whole: CeasefireModel) -> None:
    futures = []
    for seed in (None, 6, 6):
        model = CeasefireModel(russia=Cautious, days=DAYS, seed=5)
        model.run_for(300)
        past = len(model.log)
        model.reset_rng(seed)
        model.run()
        assert model.log[:past] == whole.log[:past]
        futures.append(model.log)
    assert futures[0] == whole.log != futures[1] == futures[2]


@pytest.mark.slow
def test_reset_rng_in_mid_run_keeps_the_rate_of_opportunities() -> None:
    """About 370 opportunities with and without new seeds detect a fall by a third in their rate."""
    counts = {False: 0, True: 0}
    for seed, resets in itertools.product(range(20), counts):
        model = CeasefireModel(
            seed=seed, days=40, fixed_parameters=True, **{"ladder.expanded_attack.gain": 0}
        )
        for day in range(1, 41, 4):
            model.run_until(24 * day)
            model.reset_rng(1000 * day + seed if resets else None)
        counts[resets] += sum(row.event == Event.OPPORTUNITY for row in model.log)
    assert counts[False] > 300 and counts[True] == pytest.approx(counts[False], rel=0.2)


BATCH = """
import json, sys
from mesa import batch_run
from ceasefire import CeasefireModel
from tests.environment.test_mesa import Collecting
keys = {"reliability": [0.1, 0.9], "verification.delay_hours": 6, "days": 3, "hours_per_step": 24}
every = batch_run(CeasefireModel, keys, rng=[1, 2], data_collection_period=1, display_progress=False)
last = batch_run(CeasefireModel, keys, rng=[1, 2], display_progress=False)
own = batch_run(Collecting, {"reliability": 0.1}, rng=[1], data_collection_period=10, display_progress=False)
print(json.dumps([len(every), last, len(own)]))
"""


@pytest.mark.slow  # in a process of its own, since batch_run changes how the whole process starts others
def test_batch_run_gives_every_row() -> None:
    every, last, own = json.loads(python("-c", BATCH).stdout)
    assert every == 2 * 2 * (3 + 1)
    for row in last:
        settings = {"reliability": row["reliability"], "verification.delay_hours": 6}
        alone = CeasefireModel(seed=row["seed"], days=3, **settings).run()
        assert {name: row[name] for name in alone} == alone
        assert row["parameter_set"] == set_index(row["seed"], 0)
    assert own == len(CeasefireModel().agents) * DAYS // 10


@pytest.mark.parametrize("name", EXAMPLES)
def test_examples_import_only_through_the_ceasefire_package(name: str) -> None:
    text = (ROOT / "examples" / name).read_text("utf-8")
    assert not re.search(rf"^\s*(from|import) ({'|'.join(FOLDERS)})\b", text, re.MULTILINE)


@pytest.mark.slow_cases(3)
@pytest.mark.slow
@pytest.mark.parametrize("name", SCRIPTS)
def test_an_example_runs(name: str, monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    """Run the example in this process, which has already loaded the libraries and the compiled model."""
    monkeypatch.setattr(
        "multiprocessing.set_start_method", lambda *_, **__: None
    )  # Mesa's batch runner sets it
    monkeypatch.chdir(tmp_path)
    runpy.run_path(str(ROOT / "examples" / name), run_name="__main__")


@pytest.mark.long
@pytest.mark.parametrize("name", SCRIPTS)
def test_an_example_runs_in_a_fresh_process(name: str, tmp_path: Path) -> None:
    python(ROOT / "examples" / name, cwd=tmp_path)


@pytest.mark.slow
def test_the_collector_counts_a_major_attack_from_its_start():
    attacks = 0
    for replication in range(4):
        model = CeasefireModel(violator="strongly", replication=replication, hours_per_step=24)
        while model.running:
            model.step()
        rises = (row for row in model.log if row.event in (Event.VIOLATION_BEGINS, Event.VIOLATION_ESCALATES))
        starts = [row.time / HOUR for row in rises if (row.actor, row.level) == (0, 5)]
        counts = model.datacollector.get_model_vars_dataframe()["major_attacks"]
        assert counts.tolist() == [sum(start <= hour for start in starts) for hour in counts.index]
        if starts:
            again = CeasefireModel(violator="strongly", replication=replication)
            again.run_until(starts[0])
            assert again.outcomes()["major_attacks"] == 1
        attacks += len(starts)
    assert attacks
