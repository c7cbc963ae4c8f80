"""From a study to the ordered list of what is to be run.

Every design point is run on the same random numbers under the framework in full (A3) and under two baselines:
monitoring only (observe-only, A0) and Ukraine alone. A study may ask for the nested arms between A0 and A3: the ladder
weighed at opportunities only (A1), or at reviews as well (A2). Points with the same baseline share its runs. Shards,
the pieces of work that are stored whole, follow from the design alone, never from the number of workers or the engine.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from itertools import chain
from typing import TYPE_CHECKING, Any

from environment.errors import CeasefireError
from environment.platforms import shell_join
from experiments import what_ifs
from experiments.parameter_sets import calibrated_digest
from experiments.running.progress import if_long
from experiments.sampling import OVER_SETS, check_digest
from experiments.storage.folder import UKRAINE_ALONE
from experiments.study import NESTED, Study, Value
from experiments.study_model import named

if TYPE_CHECKING:
    from experiments.scenario import Scenario

SHARD_RUNS = 2000  # most runs in one file; part of what is promised about bytes, like the next
FIRST_ROUND = 200  # replications in the first round of a sweep that stops by precision
MOST_KEPT = 400  # design points whose scenarios stay in memory, at some 65 kB each
MOST_WITH_UKRAINE_ALONE = 400  # points of a grid up to which the baseline of Ukraine alone is run
OBSERVE_ONLY, FULL = "observe-only", "full"
"""Names of the arms A0 and A3."""
OWN_ARMS = (OBSERVE_ONLY, *NESTED, UKRAINE_ALONE)
"""The arms that are run with the study's own type of violator. Its answer rests on them, so they are run first."""
FRAMEWORK = "framework."  # begins the keys of the framework itself

type Resolver = Callable[..., Scenario]
type Stripper = Callable[[Scenario], Scenario]


class Recipe:
    """A checked scenario and its digest. A scenario that is not kept is resolved again whenever it is needed.

    Parameters
    ----------
    calibrated
        Whether its runs draw calibrated parameter sets. The digest then covers the sets too.
    """

    __slots__ = ("_kept", "_make", "calibrated", "digest")

    def __init__(self, make: Callable[[], Scenario], keep: bool, calibrated: bool = False) -> None:
        scenario = make()
        self.calibrated = calibrated and _is_ours(scenario)
        self._make, self._kept, self.digest = make, scenario if keep else None, self._digest(scenario)

    def scenario(self) -> Scenario:
        """Return the scenario; fail if a file that it is made of has changed since it was checked."""
        if self._kept is not None:
            return self._kept
        scenario = self._make()
        if self._digest(scenario) != self.digest:
            raise CeasefireError("a framework or scenario file has changed since the study was checked")
        return scenario

    def _digest(self, scenario: Scenario) -> str:
        return calibrated_digest(scenario) if self.calibrated else scenario.digest()


def _is_ours(scenario: object) -> bool:
    """Return whether a scenario is of this model. A caller's own `resolve` may return any other kind."""
    return hasattr(scenario, "parameter_set")


@dataclass(frozen=True)
class Point:
    """One design point: what is varied, the full arm's scenario and the A0 arm for comparison."""

    index: int
    values: dict[str, Value]
    recipe: Recipe
    baseline: int

    @property
    def scenario(self) -> Scenario:
        """The scenario of the full arm."""
        return self.recipe.scenario()


@dataclass(frozen=True, eq=False)
class Group:
    """All replications of one scenario: one arm of one point (or of several, for observe-only).

    Parameters
    ----------
    point
        Index of the design point; None for observe-only, which points may share.
    baseline
        Number of the observe-only group that these runs are paired with.
    values
        The parameters that this scenario was given; observe-only lacks the framework's own.
    framework, settings
        What the scenario was resolved from: a name or file, and all keys set.
    first
        Number of its first replication; above 0 in a sampled study alone, whose rows share no draws.
    points
        For the baseline of Ukraine alone, all design points that are compared with it; `point` is the first of them.
    """

    index: int
    arm: str
    point: int | None
    baseline: int
    values: dict[str, Value]
    framework: str
    settings: dict[str, Any]
    recipe: Recipe
    first: int = 0
    points: tuple[int, ...] = ()

    @property
    def scenario(self) -> Scenario:
        """The scenario of its runs."""
        return self.recipe.scenario()

    def serves(self, points: Sequence[Point]) -> bool:
        """Whether the estimates of any of these points rest on its runs."""
        if self.arm.startswith(OBSERVE_ONLY):
            return any(point.baseline == self.baseline for point in points)
        return any(point.index in (self.point, *self.points) for point in points)


@dataclass(frozen=True)
class Shard:
    """Consecutive replications of one group, stored as one file."""

    group: Group
    first: int
    count: int

    @property
    def name(self) -> str:
        """Name of the shard; names sort in the order of the design."""
        return shard_name(self.group.index, self.group.arm, self.first)


@dataclass(frozen=True)
class _Scenarios(Sequence["Scenario"]):
    points: list[Point]

    def __len__(self) -> int:
        return len(self.points)

    def __getitem__(self, at: int | slice) -> Any:
        return _Scenarios(self.points[at]) if isinstance(at, slice) else self.points[at].scenario


@dataclass(frozen=True)
class Design:
    """A study resolved into scenarios."""

    study: Study
    points: list[Point]
    groups: list[Group]

    @property
    def scenarios(self) -> Sequence[Scenario]:
        """The scenario of each design point, prepared when it is asked for."""
        return _Scenarios(self.points)

    def rounds(self) -> Iterator[Iterator[Shard]]:
        """The shards, round by round; after each round a sweep may stop.

        There is one round, group by group, unless the study stops by precision: then every round gives
        every group as many replications, the first shard of every group first.
        """
        groups = sorted(self.groups, key=lambda group: group.arm not in OWN_ARMS)
        for bounds in round_bounds(self.study):
            if self.study.precision is None:
                yield (
                    Shard(group, group.first + first, count)
                    for group in groups
                    for first, count in pieces(*bounds)
                )
            else:
                yield (Shard(group, *piece) for piece in pieces(*bounds) for group in groups)

    def shards(self) -> Iterator[Shard]:
        """All shards in order."""
        return chain.from_iterable(self.rounds())

    def size(self) -> int:
        """Number of runs in all (at most, where the study stops by precision)."""
        return len(self.groups) * self.study.runs


def shard_name(group: int, arm: str, first: int) -> str:
    """Name of a shard, from its group and first replication."""
    return f"{group:06d}-{arm}-{first:08d}"


def round_bounds(study: Study) -> Iterator[tuple[int, int]]:
    """First and last (excluded) replication of every round: all at once, or growing rounds where precision decides.

    These end at 200, 300, 400, 600, 800, 1200, ... replications. The number of runs only cuts the last one short, so
    that a sweep can grow without another division into shards.
    """
    if study.precision is None:
        yield 0, study.runs
        return
    first, last, share = 0, FIRST_ROUND, 2
    while first < study.runs:
        yield first, min(last, study.runs)
        first, last, share = last, last + last // share, 5 - share


def pieces(first: int, last: int) -> list[tuple[int, int]]:
    """First replication and number of runs of the shards of a round."""
    return [(start, min(SHARD_RUNS, last - start)) for start in range(first, last, SHARD_RUNS)]


def build_design(study: Study, resolve: Resolver, without_response: Stripper | None = None) -> Design:
    """Resolve every scenario of a study, in the order in which they are run.

    Parameters
    ----------
    resolve
        `experiments.scenario.resolve`, or what stands for it.
    without_response
        `experiments.scenario.without_response`: makes the comparison arm of a point's scenario,
        with the same monitoring and nobody bound. Without it, or where the study says so, the
        comparison arm is the framework observe-only as it is shipped.

    Raises
    ------
    BadInput
        From `resolve`, for the first setting or value that cannot be used; for a sample whose points
        are no longer those that the study was run with.
    """
    if study.sample:
        check_digest(study.sample)
    resolve = from_files(study, resolve)
    own_clauses = study.comparison == "same-monitoring" or without_response is None or _agree(study, resolve)
    strip = None if study.comparison == OBSERVE_ONLY else without_response
    if strip and not own_clauses:
        strip = partial(_with_monitoring_of_plan, strip)
    controls = _Controls(study, resolve, strip)
    points: list[Point] = []
    groups: list[Group] = []
    baselines: dict[tuple[str, int], int] = {}
    for index, values in enumerate(if_long(study.rows(), "checking design points", "point")):
        framework, settings = study.settings_at(values)
        first = study.first_replication(index)
        with named(study, index, values):
            control, own_settings = controls.for_framework(framework, settings)
            arms = [
                (arm, settings if arm == "full" else {**settings, "ladder.arm": arm})
                for arm in _ladder(study)
            ]
            scenarios = [_recipe(study, resolve, framework, own) for _, own in arms]
        name = control.digest, first
        number = baselines.get(name)
        if number is None:
            number = baselines[name] = len(baselines)
            shared = {key: value for key, value in values.items() if own_settings.get(key) == value}
            place = len(groups)
            groups.append(
                Group(place, OBSERVE_ONLY, None, number, shared, OBSERVE_ONLY, own_settings, control, first)
            )
        for (arm, own), scenario in zip(arms, scenarios, strict=True):
            groups.append(Group(len(groups), arm, index, number, values, framework, own, scenario, first))
        points.append(Point(index, values, groups[-1].recipe, number))
    for violator in study.further_violators():
        groups += _of_violator(study, violator, points, controls, resolve, len(groups))
    if without_response and has_ukraine_alone(study) and _is_ours(points[0].scenario):
        groups += _of_ukraine_alone(study, points, resolve, own_clauses, len(groups))
    return Design(study, points, groups)


def _recipe(study: Study, resolve: Resolver, framework: str, settings: dict[str, Any]) -> Recipe:
    make = partial(resolve, framework, study.scenario, settings, study.days)
    return Recipe(make, study.size() <= MOST_KEPT, calibrated=not study.fixed_parameters)


def has_ukraine_alone(study: Study) -> bool:
    """Return whether a study is run with the baseline of Ukraine alone. Sensitivity designs and huge grids are not."""
    over_sets = study.sample is None or study.sample.method in OVER_SETS
    return study.kind == "ceasefire" and over_sets and len(study.grid()) <= MOST_WITH_UKRAINE_ALONE


def _agree(study: Study, resolve: Resolver) -> bool:
    """Return whether the frameworks of a study all have tiers, and the same monitoring and action by Ukraine."""
    from experiments.scenario import has_same_baselines

    first: dict[str, Scenario] = {}
    for values in study.grid():
        framework, settings = study.settings_at(values)
        if framework not in first:
            with named(study, 0, values):
                first[framework] = resolve(framework, study.scenario, settings, study.days)
    return not all(map(_is_ours, first.values())) or has_same_baselines([*first.values()])


def _with_monitoring_of_plan(strip: Stripper, scenario: Scenario) -> Scenario:
    from experiments.scenario import without_partners

    return strip(replace(scenario, framework=without_partners(scenario, own_clauses=False).framework))


def _of_ukraine_alone(
    study: Study, points: list[Point], resolve: Resolver, own_clauses: bool, place: int
) -> list[Group]:
    """Return the groups in which Ukraine acts and no partner is bound. Points with the same scenario share one."""
    from experiments.scenario import settings_without_partners

    groups: dict[tuple[str, int], Group] = {}
    for point in if_long(points, "checking design points (Ukraine alone)", "point"):
        given = study.settings_at(point.values)[1]
        settings = settings_without_partners(point.scenario, given, own_clauses)
        recipe, first = _recipe(study, resolve, UKRAINE_ALONE, settings), study.first_replication(point.index)
        shared = {key: value for key, value in point.values.items() if settings.get(key) == value}
        group = groups.get((recipe.digest, first)) or Group(
            place + len(groups), UKRAINE_ALONE, point.index, point.baseline, shared, UKRAINE_ALONE, settings, recipe,
            first,
        )  # fmt: skip
        groups[recipe.digest, first] = replace(group, points=(*group.points, point.index))
    return [*groups.values()]


def from_files(study: Study, resolve: Resolver) -> Resolver:
    """`resolve` with what the files hold that the study names, which may have been moved since."""
    if not study.files:
        return resolve

    def resolved(framework: str, scenario: str, settings: dict[str, Any], days: float | None) -> Scenario:
        law, patch = (study.files.get(name, name) for name in (framework, scenario))
        return resolve(framework=law, scenario=patch, settings=settings, days=days)

    return resolved


def typed_arm(arm: str, violator: str) -> str:
    """Name of an arm that is run for a further type of violator, e.g. ``full-strongly``."""
    return f"{arm}-{violator}"


def _of_violator(
    study: Study, violator: str, points: list[Point], controls: _Controls, resolve: Resolver, place: int
) -> Iterator[Group]:
    """The framework in full at every point, and observe-only before it, with another type of violator.

    Observe-only belongs to the first point compared with it, so that every run has a point and a baseline.
    """
    shared: set[str] = set()
    for point in if_long(points, f"checking design points ({violator} motivated)", "point"):
        framework, settings = study.settings_at(point.values)
        own = {**settings, "violator": violator}
        control, own_settings = controls.for_framework(framework, own)
        arms = [(typed_arm("full", violator), framework, own, _recipe(study, resolve, framework, own))]
        if control.digest not in shared:
            shared.add(control.digest)
            arms.insert(0, (typed_arm(OBSERVE_ONLY, violator), OBSERVE_ONLY, own_settings, control))
        for arm, law, set_to, scenario in arms:
            yield Group(place, arm, point.index, point.baseline, point.values, law, set_to, scenario)
            place += 1


class _Controls:
    """Comparison arms, each with the settings that lead to it from observe-only as shipped."""

    def __init__(self, study: Study, resolve: Resolver, strip: Stripper | None) -> None:
        self._study, self._resolve, self._strip = study, resolve, strip
        self._known: dict[str, tuple[Recipe, dict[str, Any]]] = {}
        self._laws: dict[str, dict[str, Any]] = {}

    def for_framework(self, framework: str, settings: dict[str, Any]) -> tuple[Recipe, dict[str, Any]]:
        """The comparison arm of a framework with these settings, and its own settings."""
        shared = {
            key: value for key, value in what_ifs.for_baseline(settings).items() if not self._dropped(key)
        }
        name = repr((framework if self._strip else "", shared))
        if name not in self._known:
            self._known[name] = self._make(framework, shared)
        return self._known[name]

    def _make(self, framework: str, shared: dict[str, Any]) -> tuple[Recipe, dict[str, Any]]:
        plain = {key: value for key, value in shared.items() if not key.startswith(FRAMEWORK)}
        if self._strip is None:
            return self._control(plain)
        name = repr((framework, [pair for pair in shared.items() if pair[0] not in plain]))
        if name in self._laws:  # a law follows from the framework's own keys alone
            law = self._laws[name]
            return self._control(plain | law)
        control = self._at(OBSERVE_ONLY, plain)
        expected = self._strip(self._at(framework, shared))
        here, target = control.canonical()["framework"], expected.canonical()["framework"]
        law = {
            FRAMEWORK + key: target[key] for key in target if key != "name" and target[key] != here.get(key)
        }
        control = self._at(OBSERVE_ONLY, {**plain, **law})
        if control.digest() != expected.digest():
            raise CeasefireError(f"the comparison arm of {framework!r} cannot be made by settings alone")
        self._laws[name] = law
        return self._control(plain | law)

    def _control(self, settings: dict[str, Any]) -> tuple[Recipe, dict[str, Any]]:
        return _recipe(self._study, self._resolve, OBSERVE_ONLY, settings), settings

    def _at(self, framework: str, settings: dict[str, Any]) -> Scenario:
        study = self._study
        return self._resolve(framework=framework, scenario=study.scenario, settings=settings, days=study.days)

    def _dropped(self, key: str) -> bool:
        names = (name.rstrip(".") for name in self._study.framework_settings)
        return any(key == name or key.startswith(name + ".") for name in names)


def replay(study: Study, group: Group, seed: int) -> str:
    """The command that runs a group's scenario again, on its own and with its log.

    ``--replication K`` has to follow.
    """
    return run_again(study, group.framework, group.settings, seed)


def run_again(study: Study, framework: str, settings: Mapping[str, Any], seed: int) -> str:
    """The command of `replay` for a framework and settings, of which nothing is read or checked."""
    if study.kind == "talks":
        parts = ["ceasefire", "talks", "--scenario", study.scenario]
        parts += ["--without-guarantees"] if framework == OBSERVE_ONLY else []
    else:
        parts = ["ceasefire", "run", "--framework", framework, "--scenario", study.scenario]
    if study.days is not None:
        parts += ["--days", repr(study.days).removesuffix(".0")]
    for key, value in settings.items():
        parts += ["--set", f"{key}={_format_value(value)}"]
    if study.fixed_parameters and study.kind != "talks":
        parts.append("--fixed-parameters")
    return shell_join([*parts, "--seed", str(seed)])


def _ladder(study: Study) -> list[str]:
    """The framework's arms in nested order, the full one last."""
    return [arm for arm in NESTED if arm in study.arms]


def _format_value(value: Any) -> str:
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, list | tuple):
        return "[" + ",".join(_format_value(item) for item in value) + "]"
    return value if isinstance(value, str) else repr(value)
