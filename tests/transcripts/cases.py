"""The cases in the transcripts. Each generator yields the headings and the answers of one file.

A heading says what the answer must convey, so that a reviewer can judge new wording. The runs are few or invented:
cite none of these numbers. Avoid invented numbers that lie halfway between two rounded values.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from matplotlib.figure import Figure

import ceasefire
from analysis.answers.reproduction import Reproduction
from analysis.answers.without_effect import scenario_notes, study_notes
from analysis.estimation.estimates import Estimate
from analysis.estimation.quantity_text import describe_ceasefires
from analysis.evidence.signs import RIGHT, UNCLEAR, WRONG
from analysis.results.sections.effect_sections import build_sections
from analysis.results.study_results import Results
from analysis.wording import phrases
from analysis.wording.setting_words import describe_settings
from ceasefire.api.in_memory import results_in_memory
from ceasefire.api.running import configured
from ceasefire.api.sweeps import comparison
from ceasefire.solvers.learning.result import LearningResult
from environment.engine.compiler.kernel import ROOT
from experiments.designs.study import load_study
from experiments.settings.scenario import resolve, resolve_with_ranges
from experiments.sweep import compare_study
from tests.analysis.answers.test_without_effect import UNUSED
from tests.analysis.estimation.test_estimate_table import RISING, synthetic
from tests.analysis.evidence.test_events import incomparable
from tests.analysis.results.test_reproduction import variant
from tests.analysis.sensitivity.test_all_assumptions import synthetic as all_assumptions
from tests.api.test_validation_results import directions, three_patterns
from tests.support.invented_results import (
    RANGED_KEYS,
    exact_sweep,
    invented,
    planted,
    ranked,
    simulated,
    with_target,
)
from tests.support.toy_designs import toy_results
from tests.transcripts.recording import Entries

QUIET = {"workers": 1, "progress": False}
FRAMEWORKS = ("multi-tier", "collective-defence", "ad-hoc")
TIES = {"a clear difference below one point": (24, 0), "level": (23, 20), "an unclear difference": (324, 300)}
"""The kinds of tie, each with the numbers of runs in 4,000 that a case saves and loses."""


def compared(*frameworks: str, runs: int, days: int, **settings: Any) -> Results:
    return results_in_memory(configured(comparison(frameworks, settings), runs=runs, days=days))


def comparisons() -> Entries:
    yield "The default comparison", compared(runs=80, days=365)
    three = compared("ukraine-acts", "plan", "snapback", reliability=1, runs=100, days=730)
    yield "Two years: the leader, its risk, and a runner-up whose risk is zero by assumption", three
    yield "Survival curves, which assume good faith", three.plot_survival(Figure().subplots())
    yield "Equal frameworks have no leader", compared("plan", "snapback", reliability=0, runs=8, days=30)
    doubtful = compared(bad_faith=0.3, runs=8, days=30)
    yield (
        "With bad faith, no chart assumes good faith",
        [doubtful, doubtful.plot_survival(Figure().subplots())],
    )


def sweeps() -> Entries:
    for name in ("reliability", "first-month"):
        yield (
            f"The built-in study {name}",
            results_in_memory(
                load_study(name).model_copy(update={"runs": 40, "violators": (), "fixed_parameters": True})
            ),
        )
    yield "One factor, with rough intervals from some of the parameter sets", synthetic(RISING, runs=400)
    yield "One factor, with all parameter sets", synthetic(RISING).answer()
    for heading, gains in {
        "A fall": {0.0: 0.2, 1.0: 0.0},
        "A peak is no trend": {0.0: 0.0, 0.5: 0.25, 1.0: 0.1},
        "Level": {0.0: 0.1, 1.0: 0.1},
    }.items():
        yield heading, [*synthetic(gains).answer().results]
    yield (
        "A swept chance of bad faith is noted",
        simulated(parameters={"bad_faith": [0.3]}, runs=4, days=10).answer(),
    )
    yield "A clause of the framework", simulated(parameters={"framework.tier_2.deadline_hours": [48, 72]})
    options = {"eFP at $5bn": {"reliability": 0.9}, "our draft": {"bad_faith": 0.6}}
    yield "A user's own labels", simulated(named={"option": options})
    two = {"arrival_hours": [18, 19], "bad_faith": [0, 0.4, 0.8]}
    yield "Two factors, of which only the second matters", simulated(parameters=two, runs=60)
    grid = simulated(
        frameworks=["plan", "none"], parameters={"incentive": ["medium", "high"]}, runs=8, days=30
    )
    yield "Frameworks and incentives", grid
    yield "A design point in a sentence", grid.facts.at(1)
    three = {"reliability": [0.1, 0.9], "arrival_hours": [12, 72], "bad_faith": [0, 0.6]}
    yield "Three factors", simulated(parameters=three)


def quantities() -> Entries:
    def peaked(values: dict[str, Any]) -> float:
        return {0.1: 20, 0.5: 30, 0.9: 16}[values["reliability"]] * (1 + values.get("bad_faith", 0))

    one = {"reliability": [0.1, 0.5, 0.9]}
    yield "A peak between the ends", toy_results({"parameters": one}, peaked).about("outages")
    two = toy_results({"parameters": one | {"bad_faith": [0, 0.8]}}, peaked, seed=1)
    yield "An interaction", two.about("incursions")
    yield "The difference that the partners make", two.about("incursions", "Ukraine alone").answer()
    yield "The forms for a paper", [two.about("cost").caption(paired=True), two.about("cost").to_markdown()]
    unused = toy_results({"parameters": {"state.USA.withdrawal_day": [500, 600]}}, lambda _: 20, noise=0)
    yield "An unused factor is no finding", unused.about("cost")
    yield "No factor", toy_results({"frameworks": ["plan"]}, lambda _: 12).about("violations").answer()


def what_ifs() -> Entries:
    questions = {
        "Two changes and a setting": (
            {"state.Germany.takes_part": 0, "reliability": 0.1},
            {"incentive": "high", "runs": 80, "days": 40},
        ),
        "A clear loss": ({"bad_faith": 0.6}, {"runs": 40, "days": 60, "fixed_parameters": True}),
        "A setting that holds only before the change": ({"incentive": "calibrated"}, {"incentive": "high"}),
        "A change after the last day changes nothing": ({"state.USA.withdrawal_day": 300}, {}),
        "Without intervals, nothing is said to include the range": ({"reliability": "0.5..0.9"}, {"runs": 4}),
    }
    for number, (heading, (changes, options)) in enumerate(questions.items()):
        options = {"runs": 8, "days": 30, "out": f"what-if-{number}", **QUIET, **options}
        yield heading, ceasefire.compare(changes=changes, **options)
    yield "A what-if that is opened as a comparison", Results("what-if-0").what_if_note
    both = ceasefire.compare(
        "plan",
        "ad-hoc",
        changes={"verification.success": 0.9},
        runs=40,
        days=60,
        fixed_parameters=True,
        **QUIET,
    )
    yield "Two frameworks, and the limit on monitoring", both


def settings() -> Entries:
    for values in (
        {"reliability": 0.6},
        {"verification.delay_hours": "1"},
        {"violator": "strongly"},
        {"model_version": 9},
        {"framework.tier_2.called": "USA,GBR"},
        {"whose {plan}": "Anna's $5 plan"},
        {"state.Germany.takes_part": "no", "state.USA.withdrawal_day": 180, "state.PL.takes_part": 0},
        {"schedule.vote.day": 30, "schedule.vote.reliability.coalition": 0.2, "schedule.vote.public": 0},
    ):
        yield f"As a clause: {values}", describe_settings(values)
    for shares in ([0.0], [1.0], [0.45], [0.0, 1.0]):
        yield (
            f"Chances of bad faith: {shares}",
            describe_ceasefires(*({"truce.unmeant": each} for each in shares)),
        )
    reproduction = Reproduction.of_new_runs()
    reproduction.framework(variant())
    yield (
        "A variant with a new deadline, and without tier 3 and the United States",
        [*reproduction.frameworks],
    )
    reproduction = Reproduction.of_new_runs()
    reproduction.set_command("run", {}, {"rules.russia": "folder/mine.py:Mine"})
    yield "Reproducing a run needs the author's agent", reproduction.instructions()
    yield from _without_effect()


def _without_effect() -> Entries:
    late = {"framework.entry.condition": "signature", "framework.entry.days": 40, "entry.signature_day": 20}
    for framework, values in (
        *UNUSED,
        ("plan", {"state.USA.withdrawal_day": "300..400"}),
        ("plan", {"state.DEU.takes_part": 0, "state.DEU.strength": 50}),
        ("plan", late),
    ):
        notes = scenario_notes(resolve_with_ranges(framework, settings=values, days=60))
        yield f"No effect in 60 days under {getattr(framework, 'name', framework)}: {values}", notes
    study = ceasefire.Study(parameters={"state.USA.withdrawal_day": [90, 400, 540]})
    yield "Two of three swept values have no effect", study_notes(study)
    study = compare_study(["multi-tier", "observe-only"], {"reliability": 0.9})
    yield "No effect under one of two frameworks", study_notes(study)
    changes = {"reliability": "0.6", "state.DEU.takes_part": 1, "verification.delay_hours": 6}
    study = compare_study(["multi-tier"], {"reliability": 0.6})
    yield "Two of three changes are to the present value", study_notes(study, changes)
    scenarios = [
        resolve("ukraine-acts", settings={"reliability": x, "arrival_hours": 36}) for x in (0.2, 0.8)
    ]
    yield "Neither a varied nor a fixed setting has an effect", scenario_notes(*scenarios)


def rankings() -> Entries:
    gains = {"small": (16, 0, 1.0), "dear": (80, 0, 50.0), "noisy": (150, 126, 2.0), "cheap": (40, 0, 35.0)}
    yield "The largest gain, and the cheapest that is worthwhile", ranked("gains", gains)
    counts = {"as agreed": 20, "Russia has a veto": 30, "drones patrol": 17.2, "the commander acts": 14.3}
    named = {"option": {label: {"reliability": k / 10} for k, label in enumerate(counts)}}
    levers = toy_results(
        {"named": named, "figure": {"ranking": "gains"}}, lambda case: counts[case["option"]]
    )
    yield "Another quantity: the best case first, although a harm is larger", levers.about("outages")
    loss = {"Netherlands": (38, 62, 30.0)}
    yield "One clear loss", ranked("losses", loss)
    others = {f"state {k}": (20, 20, 30.0) for k in range(20)}
    yield (
        "The same loss is unclear among many cases",
        ranked("losses", others | loss).answer(),
    )
    design = {"parameters": {"reliability": [0.2, 0.5, 0.8]}, "figure": {"ranking": "losses"}}
    yield (
        "Tied losses are compared by their risk",
        invented(design, (0, 0, 0.004), (0, 400, 0.004), (0, 403, 0.012)),
    )


def thresholds() -> Entries:
    swept = simulated(parameters={"bad_faith": [1, 0, 0.5]}, runs=80, days=30)
    yield "A target that is met below a threshold", with_target(swept, survival=0.75)
    yield "A ceiling that is always met", with_target(swept, war_risk=0.9)
    yield "A floor for another quantity", with_target(swept, quantity="days_in_force", at_least=25)
    yield "A floor that is never met", with_target(swept, contribution=0.9)
    relabelled = swept.study.model_copy(update={"parameters": {"bad_faith": (1, 0.5, 0)}})
    yield (
        "A target that is met only in the middle",
        with_target(Results.from_runs(relabelled, swept.runs), survival=0.75),
    )
    yield (
        "A target that is met above a threshold",
        with_target(synthetic(RISING, runs=400), contribution=0.15),
    )
    rival = {"parameters": {"bad_faith": [0.5, 1]}, "target": {"matches": "plan"}}
    yield "A rival that is never matched", simulated(framework="snapback", days=30, **rival)


def ranges() -> Entries:
    results = compared(runs=4, days=5, **dict(zip(RANGED_KEYS, ("0.15..0.6", "6..48"), strict=True)))
    yield "A comparison names its ranges", results.answer()
    yield "Too few runs to rank the ranges", results.what_matters().answer()
    sizes = {"One range matters most": (0.3, 0.1), "Two are tied": (0.2, -0.2), "Neither matters": (0, 0)}
    for heading, (own, shared) in sizes.items():
        ranking = results.what_matters()
        ranking.effects = planted(own, shared)
        yield f"{heading} (invented effects)", ranking


def effects() -> Entries:
    swept = simulated(parameters={"reliability": [0, 0.5, 1]}, settings={"incentive": "high"}, days=120)
    outcomes = {
        "The effects of a sweep": "violence",
        "An outcome of which more is better": "days_survived",
        "A total per run, with its yearly rate": "violations_4",
        "A baseline of zero": "responder_cost",
    }
    for heading, outcome in outcomes.items():
        yield heading, build_sections(swept, ["contrasts"], outcome)[0].text().splitlines()
    yield "The caption of the figure", swept.caption()


def outlooks() -> Entries:
    yield "No major attack so far", ceasefire.outlook(day=45, major_attacks=0, days=40, runs=240, **QUIET)
    yield "A period too short for a renunciation", ceasefire.outlook(day=2, days=3, runs=120, **QUIET)


def evidence() -> Entries:
    yield "Patterns inside the target, outside it and unknown", three_patterns()
    yield "A failed directional test", directions([RIGHT, RIGHT, UNCLEAR, WRONG]).answer()
    for reason, events in incomparable().items():
        yield f"No verdict on event data: {reason}", events.answer().results[0]
    yield "All assumptions: high fear does harm through early renunciations", all_assumptions(0.1)[0].answer()
    learned = LearningResult.load(ROOT / "docs/findings/estimates")
    yield "Learning: the weights explain a spread beyond its error", [*learned.answer().results]
    noisy = replace(learned, estimates=learned.estimates.assign(low=0.0, high=1.0))
    yield "Learning: a spread within its error", [*noisy.answer().results]


def ties() -> Entries:
    for heading, difference in {
        "A clear difference below one point": Estimate(0.006, 0.002, 0.008, runs=4000),
        "Level": Estimate(0.001, -0.002, 0.004, runs=4000),
        "An unclear difference": Estimate(0.02, -0.01, 0.05, runs=400),
        "No interval, despite many runs": Estimate(0.001, runs=400),
        "A large difference in too few runs": Estimate(0.24, runs=12),
    }.items():
        change = phrases.change("survival", 0.5, 0.5 + difference.value, difference)
        yield heading, [phrases.tie(difference, "A", "B"), f"A and B{phrases.qualifier(difference)}", change]
    reference, worst = (0, 0, 0.004), (0, 400, 0.004)
    for kind, runs in {"a substantial lead": (48, 0), **TIES}.items():
        cases = [reference, (*runs, 0.012), worst]
        for count in (2, 3):
            results = invented({"frameworks": FRAMEWORKS[:count]}, *cases[:count])
            yield f"{count} frameworks with different risks: {kind}", _claims(results)
        yield (
            f"A sweep: {kind}",
            _claims(invented({"parameters": {"reliability": [0.2, 0.8]}}, reference, (*runs, 0.004))),
        )
    results = invented({"frameworks": FRAMEWORKS}, reference, (48, 0, 0.004), (600, 601, 0.004))
    yield "The first framework leads the second, but not the third", _claims(results)
    for chances in (
        (0.96, 0.98),
        (0.996, 0.998),
        (0.9712, 0.9708),
        (0.997, 0.999, 0.996),
        (0.999991, 0.999999),
    ):
        yield (
            f"No change is claimed between numbers that read the same: {chances}",
            exact_sweep(*chances).finding(),
        )


def _claims(results: Results) -> list[str]:
    """Return the result of an answer and its other outcomes, without the cost of drawing its chart."""
    exhibit = results.answer()
    return [*exhibit.results, *exhibit.also]


TRANSCRIPTS = {
    entries.__name__.replace("_", "-"): entries
    for entries in (
        comparisons,
        sweeps,
        quantities,
        what_ifs,
        settings,
        rankings,
        thresholds,
        ranges,
        effects,
        outlooks,
        evidence,
        ties,
    )
}
