"""Run deterministic cease-fires in which a test scripts who violates when, and search their event logs."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, NamedTuple

from environment.engine.agenda import EventKind
from environment.engine.compiled_scenario import RUSSIA
from environment.engine.compiler.kernel import entry_point
from environment.events.commitments import past_breaches as common_record
from environment.events.effects import denial
from environment.events.monitoring import on_false_alarm
from environment.events.violations import BY_SCRIPT, end_violation, escalate, start_violation
from environment.frameworks import framework as frameworks
from environment.log import Event, Row, lines, record
from environment.model import CeasefireModel
from environment.outcomes import Outcome, integrate_violence
from environment.rules.draws import HOUR
from environment.state import ORDERED
from experiments.compose import compose
from experiments.settings.scenario import Scenario, resolve

FRAMEWORKS = tuple(sorted(path.stem for path in (frameworks.DATA / "frameworks").glob("*.toml")))
ONE_TIER = str(frameworks.DATA / "frameworks" / "article-5.toml")
"""A framework with a single tier. It needs its path, because its name stands for collective-defence."""
LEVELS = ("harassing_fire", "sustained_shelling", "deep_strike", "local_incursion", "expanded_attack")

CERTAIN: dict[str, Any] = {
    "script.level": 0,
    "scenario.days": 30,
    "halting.protected_hours": 8760,
    "monitoring.night": 1.0,
    "monitoring.jamming_effect": 0.0,
    **{f"ladder.{level}.detectability": 1.0 for level in LEVELS},
    **{f"ladder.{level}.attributability": 1.0 for level in LEVELS},
}
"""Settings added to the scenario `certain`, so that only the script starts or halts violations.

Every violation is detected and attributed correctly: levels 1 to 4 after 1 ms, and level 5 at once.
"""

NO_BACKGROUND: dict[str, Any] = {"background.russia_per_day": 0.0, "background.ukraine_per_day": 0.0}


START, ESCALATES, CEASES, FALSE_REPORT, SETTLES, DENIAL, RECORD = range(7)
HALTED = int(Event.HALTED)


@entry_point
def _act(
    world: Any, states: Any, what: int, side: int, sector: int, level: int, source: int, number: int
) -> float:
    w, s = world[0], states[0]
    if what == START:
        start_violation(w, s, side, sector, level, 1.0, source, number)
    elif what == ESCALATES:
        escalate(w, s, side, sector)
    elif what == CEASES:
        end_violation(w, s, side, sector, HALTED)
    elif what == FALSE_REPORT:
        on_false_alarm(w, s, sector, number)
    elif what == SETTLES:
        integrate_violence(w, s)
    elif what == DENIAL:
        return denial(w, s, side, sector)
    else:
        return common_record(w, s, side)
    return 0.0


def intervene(
    run: CeasefireModel,
    what: int,
    side: int = 0,
    sector: int = 0,
    level: int = 0,
    source: int = 0,
    number: int = 0,
) -> float:
    """Apply an action such as `START` to a running model, or read its denial rate or record of breaches."""
    return float(_act(run.live.world, run.live.states, what, side, sector, level, source, number))


def state_of(run: CeasefireModel) -> Any:
    """The state of a run, which a test may change: ``state_of(run)["v_level"][0] = 1``."""
    return run.live.state


class Act(NamedTuple):
    """One scripted action and the time at which it is applied."""

    ms: int
    kind: EventKind  # its place among events of the same instant
    do: Callable[[CeasefireModel, int], object]  # given the model and the number of the act
    sector: int = -1


def _at(hour: float) -> int:
    return round(hour * HOUR)


def begins(hour: float, level: int = 5, sector: int = 0, side: int = RUSSIA, source: int = ORDERED) -> Act:
    """Script the start of a violation."""

    def do(run: CeasefireModel, number: int) -> None:
        intervene(run, START, side, sector, level, source, number * 4 + BY_SCRIPT)

    return Act(_at(hour), EventKind.OPPORTUNITY, do, sector)


def escalates(hour: float, sector: int = 0, side: int = RUSSIA) -> Act:
    """Script the escalation of a violation by one level."""
    return Act(
        _at(hour), EventKind.OPPORTUNITY, lambda run, _: intervene(run, ESCALATES, side, sector), sector
    )


def ceases(hour: float, sector: int = 0, side: int = RUSSIA) -> Act:
    """Script the end of a violation, as if it had been halted."""
    return Act(_at(hour), EventKind.HALT, lambda run, _: intervene(run, CEASES, side, sector), sector)


def falsely_reported(hour: float, sector: int = 0) -> Act:
    """Script a report of a violation that did not happen."""

    def do(run: CeasefireModel, number: int) -> None:
        intervene(run, FALSE_REPORT, sector=sector, number=number)

    return Act(_at(hour), EventKind.FALSE_ALARM, do, sector)


def sees(hour: float, look: Callable[[CeasefireModel], None], kind: EventKind = EventKind.COLLAPSE) -> Act:
    """Script a call of `look` with the model, by default after all other events at that time."""
    return Act(_at(hour), kind, lambda run, _: look(run))


@dataclass
class FinishedRun:
    """A run that has ended, and its log."""

    model: CeasefireModel
    outcomes: Mapping[str, Outcome]
    rows: list[Row] = field(default_factory=list)

    def find(self, event: Event, **fields: int) -> list[Row]:
        """Return the log rows of an event type whose fields have the given values."""
        return [
            r for r in self.rows if r.event == event and all(getattr(r, k) == v for k, v in fields.items())
        ]

    def clocks(self, event: Event, **fields: int) -> list[int]:
        """Return the case clock, in ms, of each matching log row."""
        return [r.clock for r in self.find(event, **fields)]

    def times(self, event: Event, **fields: int) -> list[int]:
        """Return the time of each matching log row, in ms since the cease-fire began."""
        return [r.time for r in self.find(event, **fields)]

    @property
    def log(self) -> list[dict[str, Any]]:
        """The log as dictionaries."""
        return [record(row) for row in self.rows]

    @property
    def text(self) -> list[str]:
        """The log as lines of the file."""
        return list(lines(self.rows))


def build_model(
    framework: str = "multi-tier",
    settings: Mapping[str, Any] | None = None,
    scenario: str = "baseline",
    seed: int = 1,
    replication: int = 0,
) -> CeasefireModel:
    return compose(scenario_of(framework, settings, scenario), seed, replication)


def scenario_of(
    framework: str = "multi-tier", settings: Mapping[str, Any] | None = None, scenario: str = "baseline"
) -> Scenario:
    return resolve(framework, scenario, settings)


def run_to_end(model: CeasefireModel) -> FinishedRun:
    """Run a model to its end."""
    outcomes = model.run()
    return FinishedRun(model, outcomes, model.log)


def simulate(
    framework: str = "multi-tier",
    settings: Mapping[str, Any] | None = None,
    scenario: str = "baseline",
    seed: int = 1,
    replication: int = 0,
) -> FinishedRun:
    """Run a scenario."""
    return run_to_end(build_model(framework, settings, scenario, seed, replication))


def play(*acts: Act, framework: str = "multi-tier", seed: int = 1, **settings: Any) -> FinishedRun:
    """Run a script of actions in an otherwise deterministic cease-fire.

    Settings are keywords with two underscores for a dot: ``framework__case__quiet_hours=24``.
    """
    given = CERTAIN | {k.replace("__", "."): v for k, v in settings.items()}
    model = build_model(framework, given, "certain", seed)
    for number, act in sorted(enumerate(acts), key=lambda item: (*item[1][:2], item[1].sector, item[0])):
        model.run_before(act.ms, (int(act.kind) << 7 | (act.sector + 1)) << 50)
        if not model.over and act.ms <= model.world.horizon:
            state_of(model)["now"] = act.ms
            act.do(model, number)
    return run_to_end(model)


def hours(*numbers: float) -> list[int]:
    """Convert hours to milliseconds, the unit of the event log."""
    return [_at(h) for h in numbers]


OWN = '''
from agents.russia import Russia
from agents.ukraine import Ukraine


class Striker(Russia):
    """Violates at LEVEL at every opportunity and goes on for DAYS days."""

    def at_opportunity(self, situation):
        return LEVEL

    def at_review(self, situation):
        return 0 if situation.age >= 24 * DAYS else 1

    def gives_up(self, outlook):
        return False


class Raider(Ukraine):
    """The same on the other side."""

    def at_opportunity(self, situation):
        return LEVEL

    def at_review(self, situation):
        return 0 if situation.age >= 24 * DAYS else 1

    def replies(self, reply):
        return False

    def gives_up(self, outlook):
        return False
'''


def own_parties(folder: Path, level: int, days: int) -> Path:
    """A file with a `Striker` and a `Raider`, who violate at a level for some days whatever they believe."""
    path = folder / f"own_{level}_{days}.py"
    path.write_text(OWN.replace("LEVEL", str(level)).replace("DAYS", str(days)), encoding="utf-8")
    return path
