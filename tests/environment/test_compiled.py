"""Test the compiled engine's buffers, threads, cache invalidation and rejection of Python agents."""

from __future__ import annotations

import shutil
from itertools import cycle, pairwise
from pathlib import Path

import pytest

from environment.engine import live
from environment.engine.compiler.kernel import ROOT
from environment.log import Event, lines
from environment.outcome_names import without_derived
from experiments import compiled as engine
from experiments.compose import compose
from experiments.settings.scenario import resolve
from tests.support.command_line import ceasefire, python
from tests.support.scripted_runs import FRAMEWORKS

PARTY = "examples/cautious_neighbour.py:CautiousNeighbour"


@pytest.mark.slow
@pytest.mark.parametrize(("framework", "seed"), [*zip(FRAMEWORKS, cycle([0, 1, 2**64 - 1]))])
def test_a_year_has_the_same_log_and_outcomes_in_both_engines(framework, seed):
    scenario = resolve(framework)
    model = compose(scenario, seed, 3)
    outcomes = model.run()
    rows, found = engine.run(scenario, seed, 3)
    assert list(lines(rows)) == list(lines(model.log))
    assert found == outcomes


def test_many_runs_equal_single_ones_on_one_thread_and_on_several():
    scenario = resolve("multi-tier", days=60)
    alone = engine.results(scenario, 5, range(10, 43))
    for threads in (2, 3, 7):
        assert (engine.results(scenario, 5, range(10, 43), threads) == alone).all()
    columns = engine.simulate_many(scenario, 5, range(10, 43))
    for n, replication in enumerate((10, 25, 42)):
        _, outcomes = engine.run(scenario, 5, replication)
        assert {name: column[(0, 15, 32)[n]] for name, column in columns.items()} == without_derived(outcomes)


def test_full_event_queue_and_log_buffers_grow_without_changing_results(monkeypatch):
    scenario = resolve("multi-tier", days=90)
    rows, outcomes = engine.run(scenario, 1, 0)
    many = engine.results(scenario, 1, range(5))
    monkeypatch.setattr(engine, "AGENDA", 8)
    monkeypatch.setattr(live, "EVENTS", 8)
    monkeypatch.setattr(live, "ROWS", 16)
    assert engine.run(scenario, 1, 0) == (rows, outcomes)
    assert (engine.results(scenario, 1, range(5)) == many).all()


def test_half_a_century_is_the_same_in_both_engines():
    scenario = resolve("observe-only", settings={"scenario.days": 18_262, "background.russia_per_day": 1.0})
    model = compose(scenario, 1, 1, keep_log=False)
    assert model.run() == engine.run(scenario, 1, 1)[1]


@pytest.mark.slow
def test_a_scripted_violation_ends_the_ongoing_violation_in_its_sector():
    """Otherwise the collapse clock of the replaced violation would keep running."""
    settings = {"script.level": 3, "script.window_hours": 2000, "opportunities.russia_per_day": 0.2}
    found = 0
    for replication in range(40):
        rows, _ = engine.run(resolve("none", "baseline", settings, days=90), 1, replication)
        going: set[tuple[int, int]] = set()
        for row in rows:
            place = (row.actor, row.sector)
            if row.event == Event.VIOLATION_BEGINS:
                assert place not in going
                going.add(place)
            elif row.event in (Event.VIOLATION_ENDS, Event.HALTED):
                going.remove(place)
        found += sum(
            one.event == Event.VIOLATION_ENDS and two.event == Event.VIOLATION_BEGINS and one.time == two.time
            for one, two in pairwise(rows)
        )
    assert found, "in none of the runs did the script meet a violation"


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("command", [["run"], ["sweep", "reliability"], ["compare", "multi-tier"]])
def test_the_compiled_engine_rejects_a_python_agent_and_names_the_setting(command, tmp_path):
    out = [] if command == ["run"] else ["--out", str(tmp_path / "out")]
    words = [*command, "--engine", "compiled", "--set", f"rules.russia={ROOT / PARTY}", *out]
    result = ceasefire(*words)
    assert result.exit_code == 2
    assert (
        "rules.russia" in result.output
        and "--engine mesa" in result.output
        and "Traceback" not in result.output
    )
    assert not (tmp_path / "out").exists()


@pytest.mark.slow
def test_scenarios_have_records_of_one_type_so_that_the_loop_is_compiled_once():
    settings = {"rules.russia": "types", "scenario.days": 3, "us.initial_stance": "disengaged"}
    scenarios = [*map(resolve, FRAMEWORKS), resolve("none", "minsk", settings)]
    packed = map(engine.packed, scenarios)
    assert (
        len({(each.world.dtype, *(table.dtype for table in each.parties.values())) for each in packed}) == 1
    )


FOLDERS = ("packaging_support", "environment", "agents", "experiments")
EDITS = (
    (
        "environment/rules/monitoring.py",
        "return posterior >= threshold",
        "return posterior > threshold + 0.2",
    ),
    ("environment/state.py", "RING = 8", "RING = 9"),
    ("agents/reasoning/decision_rules.py", '"hawkish")', '"hawkish",)'),
    ("environment/loop.py", "state.events += 1", "state.events += 2"),
)


def copied(folder: Path) -> Path:
    for name in FOLDERS:
        shutil.copytree(ROOT / name, folder / name, ignore=shutil.ignore_patterns("__pycache__"))
    return folder


def output_of(folder: Path, code: str) -> str:
    return python("-c", code, cwd=folder, PYTHONPATH=str(folder)).stdout.strip()


@pytest.mark.long
def test_editing_a_source_of_the_loop_changes_the_cache_folder(tmp_path):
    folder = copied(tmp_path)
    where = "from environment.engine.compiler.kernel import loop_store; print(loop_store().folder)"
    seen = {output_of(folder, where)}
    for file, old, new in EDITS:
        path = folder / file
        text = path.read_text(encoding="utf-8")
        assert text.count(old) == 1
        path.write_text(text.replace(old, new), encoding="utf-8")
        seen.add(output_of(folder, where))
        path.write_text(text, encoding="utf-8")
    assert len(seen) == 1 + len(EDITS)


@pytest.mark.long
def test_a_changed_rule_changes_the_results_of_both_engines_alike(tmp_path):
    script = (
        "from experiments.settings.scenario import resolve\n"
        "from experiments.compose import compose\n"
        "from experiments import compiled as engine\n"
        "s = resolve('multi-tier', days=120)\n"
        "twins = [engine.run(s, 1, k)[1] for k in range(20)]\n"  # the edited rule need not affect every run
        "assert twins == [compose(s, 1, k).run() for k in range(20)]\n"
        "print([sorted(twin.items()) for twin in twins])"
    )
    folder = copied(tmp_path)
    before = output_of(folder, script)
    file, old, new = EDITS[0]
    path = folder / file
    path.write_text(path.read_text(encoding="utf-8").replace(old, new), encoding="utf-8")
    after = output_of(folder, script)
    assert after != before
    scenario = resolve("multi-tier", days=120)
    assert before == str([sorted(engine.run(scenario, 1, k)[1].items()) for k in range(20)])
