"""Declare what differs between a study of cease-fires and a study of talks.

`Study.declaration` is `CEASEFIRES` or `TALKS`. Other code reads its fields, and does not test which one it has.
The code of the talks and of the analysis is imported on demand, because it is slow to load.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from functools import partial
from types import MappingProxyType
from typing import Any, NamedTuple

from environment.errors import BadInput, CeasefireError
from environment.frameworks.names import OBSERVE_ONLY, PLAN
from environment.support.spellings import CLASS_REFERENCE, class_name
from environment.talks.packages import refuse_added
from experiments.engines import ENGINES, custom_parties
from experiments.settings import scenario as scenarios
from experiments.settings.plain_names import DAYS, TALKS_DAYS
from experiments.versioning import identity
from experiments.versioning.earlier_versions import version_number
from packaging_support.names import load_module

type Resolver = Callable[..., Any]
"""Turns a framework, a scenario, settings and days into what an engine simulates."""
type SettingsAlone = Callable[[Any, dict[str, Any]], dict[str, Any]]
"""Turns a resolved design point and its settings into the settings of its baseline of Ukraine alone."""

DEFAULT_RUNS = 400
"""Runs per design point and arm of a study that names no number: 100 parameter sets."""
HEADLINE_RUNS = 2000
"""Runs of a comparison, a briefing and the published studies: four for each of the 500 parameter sets."""
NO_REPLAY = (
    "the events of talks cannot be counted, as talks are not replayed from a folder; "
    "`ceasefire talks --all --replication N` prints those of one negotiation"
)
REFUSALS_OF_TALKS = MappingProxyType(
    {
        "why": (
            "why cannot explain talks, because its switches concern cease-fires. To see which terms change, use "
            "--quantity agreed_line or another issue. To explain a guarantee's effect on a signed cease-fire, use "
            "--why on a comparison without a quantity of the talks"
        ),
        "events": NO_REPLAY,
        "effects": (
            "this analysis concerns relative reductions in the outcomes of cease-fires. For talks, use "
            "estimate, differences or about(QUANTITY).main_effects()"
        ),
        "survival": (
            "this analysis follows one cease-fire in each run, but talks may agree on none or on several. Use "
            'about("agreement_survival") or about("lasting_agreement")'
        ),
        "--assumptions": (
            "talks would value their packages again for each set of assumptions. Test one assumption with "
            "--change, as in `ceasefire compare --change russia_position=flexible --quantity lasting_agreement`"
        ),
        "--precision": "it aims at the effect on violence. Give talks a fixed number of runs, or use --margin",
        "--split": (
            "the effect on talks cannot be split into deterrence and denial. "
            "A comparison without a quantity of the talks can split the effect on a signed cease-fire"
        ),
    }
)


class UsualChoice(NamedTuple):
    """What ``design`` improves, within which limits and with how many runs of a finalist, unless the user says."""

    quantity: str
    limits: Mapping[str, float]
    runs: int


class Versions(NamedTuple):
    """The model version that last changed a kind of run, and the version of its estimators."""

    model: int
    estimator: int


class StudyKind(ABC):
    """What the runner, the storage and the answers need to know about one kind of study."""

    name: str
    """The value of ``kind`` in a study's file."""
    noun: str
    """What is studied, as in "a study of talks"."""
    run_noun: str
    """What one run is called."""
    subject: str
    """What a study asks about if it names no quantity, as in "How does ... depend on reliability?"."""
    default_quantity: str
    """The quantity of a study that names none; empty if it gets the usual answer on survival and its price."""
    default_words: str
    """How a stored question names the `default_quantity`."""
    usual_choice: UsualChoice
    """The defaults of ``design``."""
    horizon: str
    """The setting for which ``days`` stands."""
    engines: Mapping[str, str]
    """The ``module:function`` of each engine, by the name that users give it."""
    engines_with_classes: tuple[str, ...]
    """The names of the engines that can run a user's classes."""
    needs_preparation: bool
    """Whether `prepare` must be called before the runs."""
    runs_in_threads: bool
    """Whether threads of one process can simulate runs at the same time."""
    step_runs: int | None
    """The runs in one step of a piece of work (`experiments.running.in_memory`); None if the horizon decides."""
    has_attempts: bool
    """Whether a run can have several attempts; see `experiments.designs.attempts`."""
    runs_both_baselines: bool
    """Whether a study runs Ukraine alone and monitoring only. Otherwise it runs the one that its answer uses."""
    merges_baselines: bool
    """Whether it is known which settings have no effect on a baseline; see `Study.merge_baselines`."""
    further_incentives: tuple[str, ...]
    """The levels of Russia's incentive to attack that ``--all`` adds."""
    refusals: Mapping[str, str]
    """The analyses and options that refuse this kind, each with the reason and the nearest question that works."""
    draws_parameter_sets: bool
    """Whether the runner draws the calibrated parameter sets. Talks draw them by a setting of their own."""
    reads_all_columns: bool
    """Whether results read every column of the runs at once, instead of those that each quantity needs."""
    has_packages: bool
    """Whether the terms of a package can change the cease-fire that `ceasefire_of` returns."""
    headline_runs: int
    """The default runs per case of a threshold."""
    most_runs: int
    """The runs per case at which ``--margin`` gives up, unless the user sets another limit."""
    fixed_error: str
    """A sentence on any Monte Carlo error that more runs do not reduce."""
    tolerance: float
    """How far the numbers of two runs may differ, in absolute or relative terms, if they are to count as the same."""
    without_response: Callable[[Any], Any] | None
    """Derives monitoring only from a resolved design point. With None, it is the built-in framework observe-only."""

    def allows(self, analysis: str) -> bool:
        """Return whether these runs allow an analysis: "why", "events", "effects" or "survival"."""
        return analysis not in self.refusals

    def check(self, analysis: str) -> None:
        """Raise `CeasefireError` unless these runs allow an analysis."""
        if not self.allows(analysis):
            raise CeasefireError(self.refusals[analysis])

    def check_option(self, option: str) -> None:
        """Raise `BadInput` unless this kind allows an option, such as ``--split``."""
        if not self.allows(option):
            raise BadInput(option, "given", f"a study of cease-fires, because {self.refusals[option]}")

    def check_points(self, points: Iterable[Any]) -> None:  # noqa: B027 - a kind may have nothing to check
        """Raise `BadInput` if resolved design points may not be simulated, although stored runs of them open."""

    def prepare(self, points: Iterable[Any], runs: int, threads: int) -> None:  # noqa: B027 - as above
        """Announce and do the slow work that some `runs` of resolved design points need before they start."""

    def framework_of(self, point: Any) -> Any:
        """Return the `Framework` that a resolved design point gives; None if it gives none."""
        return point.framework

    def quantity_named(self, name: str, model_version: int | None) -> str:
        """Return the name under which a study keeps a quantity; raise `BadInput` if this kind cannot have it."""
        return name

    @abstractmethod
    def versions(self) -> Versions:
        """Return the versions in the key of a published result (`experiments.versioning.outdated`)."""

    @abstractmethod
    def probe_digest(self) -> str:
        """Return the digest of the probe runs on which these results depend (`experiments.versioning.probe`)."""

    @abstractmethod
    def resolver(self, fixed_parameters: bool = True) -> Resolver:
        """Return the function that resolves and validates a design point."""

    @abstractmethod
    def ukraine_alone(self, points: Sequence[Any], own_clauses: bool) -> SettingsAlone:
        """Return the function that derives the baseline of Ukraine alone for some resolved design points.

        With `own_clauses`, each keeps its framework's monitoring and action by Ukraine. Otherwise all have the plan's.
        """

    @abstractmethod
    def ceasefire_of(self, point: Any) -> scenarios.Scenario:
        """Return the cease-fire of a resolved design point, before any package changes it."""

    def own_values(self, point: Any) -> Mapping[str, Any]:
        """Return the parameters of a resolved design point that are not those of its cease-fire."""
        return {}

    def why_unused(self, key: str, point: Any) -> str | None:
        """Return why a setting cannot affect a resolved design point, if its cease-fire does not show that."""
        return None

    @abstractmethod
    def other_outcomes(self) -> Any:
        """Return the class of the outcomes that accompany the quantity of an answer."""

    @abstractmethod
    def columns(self) -> Collection[str]:
        """Return the names of the outcomes that every run stores."""

    @abstractmethod
    def quantities(self) -> Mapping[str, Any]:
        """Return the declaration of each `analysis.estimation.quantity_types.Quantity`, by its key."""

    @abstractmethod
    def results_class(self) -> Any:
        """Return the class that opens the results folder of a sweep."""

    @abstractmethod
    def reader(self) -> Any:
        """Return the `analysis.results.reader.Reader` with which `Results` and its relatives read these runs."""

    @abstractmethod
    def replay_command(self, framework: str, scenario: str) -> list[str]:
        """Return the first words of the command that repeats one run."""

    @abstractmethod
    def replay_arguments(
        self, framework: str, scenario: str, settings: Mapping[str, Any], days: float | None, fixed: bool
    ) -> tuple[str, list[str]]:
        """Return the function that repeats one run in Python, and its arguments before the seed."""


class Ceasefires(StudyKind):
    """A study in which each run is one cease-fire."""

    name = "ceasefire"
    noun = "cease-fires"
    run_noun = "cease-fire"
    subject = "cease-fire survival"
    default_quantity = default_words = ""
    usual_choice = UsualChoice("survival", {"war_risk": 0.01}, runs=2000)
    horizon = DAYS
    engines = ENGINES
    engines_with_classes = ("mesa",)
    needs_preparation = False
    runs_in_threads = True  # the compiled engine releases the interpreter's lock
    step_runs = None
    has_attempts = False
    runs_both_baselines = True
    merges_baselines = True
    further_incentives = ("hardly", "strongly")
    refusals = MappingProxyType({})
    draws_parameter_sets = True
    reads_all_columns = False
    has_packages = False
    headline_runs, most_runs = HEADLINE_RUNS, 100_000
    fixed_error = ""
    tolerance = 0.0
    without_response = staticmethod(scenarios.without_response)

    def versions(self) -> Versions:
        """Return the versions of cease-fires, which no change to the talks affects."""
        return Versions(identity.CEASEFIRE_SEMANTICS, identity.CEASEFIRE_ESTIMATOR)

    def probe_digest(self) -> str:
        """Return the digest for the probe's cease-fires."""
        return str(load_module("experiments.versioning.probe").ceasefire_probe_digest())

    def resolver(self, fixed_parameters: bool = True) -> Resolver:
        """Return the resolver of scenarios. Settings may be ranges unless the parameters are fixed."""
        return scenarios.resolve if fixed_parameters else scenarios.resolve_with_ranges

    def ukraine_alone(self, points: Sequence[Any], own_clauses: bool) -> SettingsAlone:
        """Return the function that removes the partners from a cease-fire."""
        return partial(scenarios.settings_without_partners, own_clauses=own_clauses)

    def ceasefire_of(self, point: Any) -> scenarios.Scenario:
        """Return the design point itself."""
        scenario: scenarios.Scenario = point
        return scenario

    def other_outcomes(self) -> Any:
        """Return `OtherOutcomes`."""
        return load_module("analysis.answers.other_outcomes").OtherOutcomes

    def columns(self) -> Collection[str]:
        """Return the outcomes of a cease-fire. This takes a second, because it loads the compiled rules."""
        names: Collection[str] = load_module("experiments.single").outcome_names()
        return names

    def quantities(self) -> Mapping[str, Any]:
        """Return the quantities of cease-fires."""
        return dict(load_module("analysis.estimation.quantities").QUANTITIES)

    def results_class(self) -> Any:
        """Return `Results`."""
        return load_module("analysis.results.study_results").Results

    def reader(self) -> Any:
        """Return the reader of cease-fires."""
        return load_module("analysis.results.reader").Reader()

    def replay_command(self, framework: str, scenario: str) -> list[str]:
        """Return the first words of ``ceasefire run``."""
        return ["ceasefire", "run", "--framework", framework, "--scenario", scenario]

    def replay_arguments(
        self, framework: str, scenario: str, settings: Mapping[str, Any], days: float | None, fixed: bool
    ) -> tuple[str, list[str]]:
        """Return `ceasefire.run` and its arguments."""
        objects = _class_objects(settings)
        optional = {
            "settings": {key: value for key, value in settings.items() if key not in objects},
            "days": days,
            "fixed_parameters": fixed,
        }
        words = [repr(framework), f"scenario={scenario!r}"]
        words += [f"{key.removeprefix('rules.')}={name}" for key, name in objects.items()]
        words += [f"{name}={value!r}" for name, value in optional.items() if value]
        return "ceasefire.run", words


class Talks(StudyKind):
    """A study in which each run is a sequence of talks and of the cease-fires that follow them."""

    name = "talks"
    noun = "talks"
    run_noun = "negotiation"
    subject = "the outcome of the talks"
    default_quantity, default_words = "agreed", "agreement"
    usual_choice = UsualChoice("lasting_agreement", {"talks_war_risk": 0.01}, runs=400)
    horizon = TALKS_DAYS
    engines = MappingProxyType(
        {"compiled": "experiments.talks.engine:simulate", "mesa": "experiments.talks.engine:simulate_mesa"}
    )
    engines_with_classes = ("compiled", "mesa")
    needs_preparation = True
    runs_in_threads = False
    step_runs = 10
    has_attempts = True
    runs_both_baselines = False
    merges_baselines = False
    further_incentives = ()
    refusals = REFUSALS_OF_TALKS
    draws_parameter_sets = False
    reads_all_columns = True
    has_packages = True
    headline_runs, most_runs = DEFAULT_RUNS, HEADLINE_RUNS
    fixed_error = "More runs do not reduce the error of the package values, but a larger worth.runs does."
    tolerance = 1e-10  # the last bit of a package value can depend on the machine that simulated it
    without_response = None

    def versions(self) -> Versions:
        """Return the versions of talks. Every model version changes them, because talks contain cease-fires."""
        return Versions(identity.SEMANTICS, identity.TALKS_ESTIMATOR)

    def probe_digest(self) -> str:
        """Return the digest of the whole probe."""
        return str(load_module("experiments.versioning.probe").probe_digest())

    def check_points(self, points: Iterable[Any]) -> None:
        """Raise `BadInput` if a package would override one of the user's settings."""
        from experiments.talks.setting import refuse_package_settings

        for setting in points:
            refuse_package_settings(setting)

    def prepare(self, points: Iterable[Any], runs: int, threads: int) -> None:
        """Say how many valuations and negotiations are needed, and simulate the missing package values."""
        load_module("experiments.talks.valuations").value_packages([*points], runs, threads)

    def framework_of(self, point: Any) -> Any:
        """Return the guarantee that is settled before the talks; None if it is negotiated, or if there is none."""
        return point.guarantee and point.guarantee.framework

    def quantity_named(self, name: str, model_version: int | None) -> str:
        """Return the key of a quantity of the talks, for which "survival" may stand."""
        declared = load_module("analysis.estimation.talks_quantities")
        key: str = declared.talks_quantity(name)
        if key in declared.ISSUES:
            refuse_added(version_number(model_version), "quantity", declared.ISSUES[key].name)
        return key

    def resolver(self, fixed_parameters: bool = True) -> Resolver:
        """Return the resolver of talks."""
        from experiments.talks.setting import resolve_talks

        return resolve_talks

    def ukraine_alone(self, points: Sequence[Any], own_clauses: bool) -> SettingsAlone:
        """Return the function that removes the partners from talks. Guarantees that agree keep their own clauses."""
        from experiments.talks.baseline import share_ukraine_alone, talks_without_partners

        return partial(talks_without_partners, own_clauses=own_clauses or share_ukraine_alone(points))

    def ceasefire_of(self, point: Any) -> scenarios.Scenario:
        """Return the cease-fire under the given guarantee, under the plan if that is negotiated, or under none."""
        if point.guarantees or point.guarantee:
            scenario: scenarios.Scenario = point.guaranteed
            return scenario
        return scenarios.resolve(OBSERVE_ONLY, point.scenario, point.settings)

    def own_values(self, point: Any) -> Mapping[str, Any]:
        """Return the parameters of the talks. One that each run samples has the value None."""
        from environment.talks.parameters import is_drawn, schema

        sampled = {key for key in schema().keys() - point.fixed if is_drawn(key)}
        return {key: None if key in sampled else point.values.get(key) for key in schema()}

    def why_unused(self, key: str, point: Any) -> str | None:
        """Return why a setting cannot affect some talks, as a clause."""
        from experiments.talks.unused import unused_because

        return unused_because(key, point)

    def other_outcomes(self) -> Any:
        """Return `TalksOutcomes`."""
        return load_module("analysis.answers.talks_outcomes").TalksOutcomes

    def columns(self) -> Collection[str]:
        """Return the outcomes of a run of talks."""
        from experiments.talks.outcomes import OUTCOMES

        return OUTCOMES

    def quantities(self) -> Mapping[str, Any]:
        """Return the quantities of talks."""
        return dict(load_module("analysis.estimation.talks_quantities").TALKS_QUANTITIES)

    def results_class(self) -> Any:
        """Return `TalksResults`."""
        return load_module("analysis.results.talks.study_results").TalksResults

    def reader(self) -> Any:
        """Return the reader of talks."""
        return load_module("analysis.results.talks.reader").TalksReader()

    def replay_command(self, framework: str, scenario: str) -> list[str]:
        """Return the first words of ``ceasefire talks``."""
        usual = {PLAN: [], OBSERVE_ONLY: ["--without-guarantees"]}
        return [
            "ceasefire",
            "talks",
            "--scenario",
            scenario,
            *usual.get(framework, ["--framework", framework]),
        ]

    def replay_arguments(
        self, framework: str, scenario: str, settings: Mapping[str, Any], days: float | None, fixed: bool
    ) -> tuple[str, list[str]]:
        """Return `ceasefire.talks` and its arguments."""
        objects = _class_objects(settings)
        pairs = ", ".join(f"{key!r}: {objects.get(key) or repr(value)}" for key, value in settings.items())
        return "ceasefire.talks", [repr(scenario), f"{{{pairs}}}", f"days={days}", f"framework={framework!r}"]


def _class_objects(settings: Mapping[str, Any]) -> dict[str, str]:
    """Return the name of each class that a setting refers to as an object, and not by its file."""
    rules = custom_parties(settings)
    return {key: str(class_name(rule)) for key, rule in rules.items() if CLASS_REFERENCE.fullmatch(rule)}


CEASEFIRES, TALKS = Ceasefires(), Talks()
KINDS: Mapping[str, StudyKind] = {kind.name: kind for kind in (CEASEFIRES, TALKS)}


def kind_named(name: object) -> StudyKind:
    """Return the declaration for the unchecked ``kind`` of a study's file. Validation refuses an unknown one later."""
    return KINDS.get(str(name), CEASEFIRES)
