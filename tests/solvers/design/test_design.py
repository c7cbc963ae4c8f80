"""The framework search: valid candidates, recovery of planted optima, reports, files and both evaluations."""

from __future__ import annotations

import csv
import importlib.util
import io
import itertools
import json
import re
import tomllib
from collections.abc import Iterable, Sequence
from concurrent.futures import ProcessPoolExecutor
from dataclasses import replace
from multiprocessing import get_context
from typing import Any

import numpy as np
import pytest
from click.testing import Result
from hypothesis import given
from hypothesis import settings as hypothesis_settings
from hypothesis import strategies as st
from matplotlib.figure import Figure

from ceasefire.api.design import tier_counts as counts_of
from ceasefire.solvers.design import figure, files, labels
from ceasefire.solvers.design.design_text import as_text, beaten, sentence
from ceasefire.solvers.design.evaluation import (
    COARSE,
    ExactEvaluation,
    SimulatedEvaluation,
    by_the_day,
    within_a_year,
)
from ceasefire.solvers.design.improve import Improvement, alternatives, shortened
from ceasefire.solvers.design.objectives import NAMES, Evaluations, Objectives, matrix
from ceasefire.solvers.design.pareto import ObjectiveRange, dominates, hypervolume, nondominated
from ceasefire.solvers.design.pipeline import Question, SearchResult, search_frameworks
from ceasefire.solvers.design.result import search_command as again
from ceasefire.solvers.design.robustness import ALL, POSTERIOR, RANGES, parameter_draws, shares_of_draws
from ceasefire.solvers.design.search import SearchRun, evolve, first_generation, random_search, seeds
from ceasefire.solvers.design.space import DesignSpace, digest, parse_excluded, plain_values, plan
from ceasefire.solvers.design.wording import changed_clauses, changes, describe_changes
from ceasefire.solvers.exact.iteration import iterate
from ceasefire.solvers.exact.solution import OUTCOME_TOLERANCES, solve
from environment.data import tables
from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from environment.frameworks.framework import Framework
from environment.parameters import PARTNERS
from experiments.compose import compose
from experiments.settings.reduced import reduced
from experiments.settings.scenario import listed_frameworks, resolve
from tests.solvers.design.design_problems import FRONT, WANTED, known, plain, planted
from tests.support.command_line import ceasefire

SPACE = DesignSpace()
STATES = [state.iso3 for state in tables.states()]


def quiet(*_: Any) -> Any:
    """Return a progress callback that does nothing."""
    return lambda count: None


def book(evaluate: Any) -> Evaluations:
    return Evaluations(evaluate, map)


POINTS = st.fixed_dictionaries({v.name: st.sampled_from(v.options) for v in SPACE.variables})


@hypothesis_settings(max_examples=60, deadline=None)
@given(POINTS)
def test_every_point_decodes_to_a_valid_framework_and_round_trips(point):
    framework = SPACE.decode(point)
    again = frameworks.from_mapping(frameworks.to_mapping(framework), known_states=STATES)
    assert plain_values(again) == plain_values(framework)
    back, other = SPACE.encode(framework)
    assert other == [] and back == SPACE.repaired(point) == SPACE.repaired(back)
    said = plain_values(framework)
    for key in ("entry.condition", "entry.days", "breach.counts", "breach.repeated_count", "binds"):
        assert said[key] == plain_values(plan())[key], key
    hours = [value for key, value in said.items() if key.endswith("_hours")]
    assert all(value % SPACE.tick == 0 for value in hours)
    assert all(t.opens_hours.value < t.deadline_hours.value for t in framework.tiers)
    opens = [tier.opens_hours.value for tier in framework.tiers]
    assert opens == sorted(opens)
    if not framework.us.participates.value:
        assert not any("usa" in tier.called.value for tier in framework.tiers)
    for tier in framework.tiers:
        if "ukraine" not in tier.called.value:
            assert "local_action" not in tier.measures.Russia.value
        if tier.called.value == ("ukraine",):
            assert "coordinated_strikes" not in tier.measures.Russia.value
    resolve(framework)


def test_representable_built_in_frameworks_are_starting_points():
    points, left_out = seeds(SPACE)
    assert set(left_out) == {"none", "observe-only", "snapback", "two-sided"}
    assert "measures.Ukraine" in left_out["two-sided"] and "no tiers" in left_out["none"]
    expressed = [name for name in listed_frameworks() if name not in left_out]
    for name, point in zip(expressed, points, strict=True):
        assert plain_values(SPACE.decode(point)) == plain_values(frameworks.load(name)), name
    assert set(left_out) | set(expressed) == set(listed_frameworks())


def test_numbers_of_tiers_can_be_limited():
    rng = np.random.default_rng(1)
    two = DesignSpace((2,))
    assert all(len(two.decode(two.sample(rng)).tiers) == 2 for _ in range(10))
    assert counts_of("1-3") == (1, 2, 3) and counts_of("2, 4") == (2, 4) and counts_of(None) == ()
    for text in ("0", "5", "3-1", "a", "", "1-9"):
        with pytest.raises(BadInput, match="--tiers"):
            counts_of(text)


@pytest.mark.parametrize("counts", [(1,), (2,), (2, 4), (4,)])
def test_starting_points_respect_the_allowed_numbers_of_tiers(counts):
    narrow = DesignSpace(counts)
    points, left_out = seeds(narrow)
    assert all(len(narrow.decode(point).tiers) in counts for point in points)
    assert len(points) + len(left_out) == len(listed_frameworks())


def test_measures_can_be_left_out_of_everything_that_is_proposed():
    without = parse_excluded("direct_intervention, coordinated_strikes")
    assert without == ("coordinated_strikes", "direct_intervention") and parse_excluded(None) == ()
    narrow, rng = DesignSpace(without=without), np.random.default_rng(1)
    named = {
        m for _ in range(20) for t in narrow.decode(narrow.sample(rng)).tiers for m in t.measures.Russia.value
    }
    assert not named & set(without) and "sanctions" in named
    mild = search_frameworks(question(without=without), book(plain), quiet)
    assert not any(name in json.dumps(plain_values(mild.best[0].framework)) for name in without)
    assert not any(
        f"adds {word}" in single.change for single in mild.singles for word in ("direct", "coordinated")
    )
    for text in ("formal_warning", "strikes"):
        with pytest.raises(BadInput, match="--without"):
            parse_excluded(text)


def test_the_pareto_front_matches_pairwise_comparison():
    rng = np.random.default_rng(4)
    for size in (1, 2, 30):
        table = rng.integers(0, 4, (size, 3)).astype(float)  # few values, so that rows tie
        slow = [not any(dominates(a, b) for a in table) for b in table]
        assert nondominated(table).tolist() == slow


def test_the_hypervolume_of_steps_is_their_area():
    measured = ObjectiveRange(("exploitability", "war"), np.zeros(2), np.array([10.0, 1.0]))
    rng = np.random.default_rng(0)
    held = book(lambda f: next(values))
    values = iter([Objectives(2, 0, 0.5, 0), Objectives(5, 0, 0.2, 0), Objectives(6, 0, 0.6, 0)])
    entries = held.evaluate_all([SPACE.decode(SPACE.sample(rng)) for _ in range(3)], "search")
    assert hypervolume(entries, measured) == pytest.approx(0.8 * 0.5 + 0.5 * 0.3)
    assert hypervolume(entries[2:], measured) == pytest.approx(0.4 * 0.4)
    assert hypervolume([], measured) == 0.0


def both(evaluate, budget, seed, names=NAMES):
    held, found, chance = book(evaluate), SearchRun("search"), SearchRun("random")
    evolve(found, SPACE, budget, seed, held, quiet(), names)
    random_search(chance, SPACE, budget, seed, held, quiet())
    return held, found, chance


@pytest.mark.parametrize("budget", [75, 3], ids=["generations", "less than one"])
def test_the_budget_is_kept_and_nothing_is_evaluated_twice(budget):
    asked: list[str] = []

    def counted(framework: Framework) -> Objectives:
        asked.append(digest(framework))
        return plain(framework)

    _, found, chance = both(counted, budget, 1)
    assert len(found.digests) == len(set(found.digests)) == budget == len(chance.digests)
    assert len(asked) == len(set(asked)) == len({*found.digests, *chance.digests})
    first = len(first_generation(SPACE, budget, 1))
    assert found.digests[:first] == chance.digests[:first]  # both begin with the same frameworks


def test_the_search_is_reproducible_and_depends_on_the_seed():
    for seed in (0, 2**64 - 1):
        assert both(plain, 60, seed)[1].digests == both(plain, 60, seed)[1].digests
    assert both(plain, 60, 5)[1].digests != both(plain, 60, 6)[1].digests


@pytest.mark.long
def test_the_genetic_search_beats_random_search_on_a_known_front():
    """It must reach 90% of the true front's hypervolume."""
    names = ("exploitability", "violence")
    measured = ObjectiveRange(names, np.zeros(2), np.array([2.0, 2.0]))
    true = sum(1 / 6 / 2 * (1 + x) / 2 for x in FRONT[:-1]) + 1 / 2  # steps of width 1/6, then the last one's
    for seed in (1, 2):
        held, found, chance = both(known, 500, seed, names)
        got, luck = (hypervolume(run.entries(held), measured) for run in (found, chance))
        assert luck < got <= true + 1e-9
        assert got > 0.9 * true, (seed, got / true)


def question(**changed: Any) -> Question:
    return replace(Question(NAMES, (), 40, 0, 1, {}), **changed)


@pytest.fixture(scope="module")
def found():
    return search_frameworks(question(), book(planted), quiet)


def test_the_sentence_names_the_clause_that_was_planted(found):
    said = sentence(found)
    assert said.startswith("1 change would make the plan better in exploitability, and leave violence,")
    assert "72 h rather than 48 h. That changes exploitability from 20.0 to 10.0" in said
    assert found.improvement is not None and [c.clause for c in found.improvement.changes] == ["case"]
    (clause,) = changed_clauses(found.own.framework, found.improvement.entry.framework)
    assert clause[0] == "case" and "48 quiet hours" in clause[1] and "72 quiet hours" in clause[2]
    assert found.best[0].digest == found.improvement.entry.digest
    assert found.best[1] == "the lowest exploitability of those that beat the plan"


def best_is_plan(framework, settings=None):
    worse = float(plain_values(framework) != plain_values(plan()))
    return Objectives(1 + worse, 1 + worse, 0.1, 1 + worse)


def test_where_nothing_beats_the_plan_the_sentence_says_so():
    alone = search_frameworks(question(), book(best_is_plan), quiet)
    assert alone.improvement is None and "none is at least as good as the plan" in sentence(alone)
    assert "no eligible framework beats" in alone.best[1] and alone.best[0].digest != alone.own.digest
    assert [each.entry.framework.name for each in alone.positions if each.on_front] == ["multi-tier"]


def test_the_sentence_does_not_speak_for_frameworks_that_cannot_be_proposed():
    """Monitoring only dominates the plan here, but has no tiers and so cannot be proposed."""
    watching = book(lambda each, *_: best_is_plan(each) if each.tiers else Objectives(0.0, 0.0, 0.0, 0.0))
    alone = search_frameworks(question(names=("war", "cost")), watching, quiet)
    assert not next(p for p in alone.positions if p.entry.framework.name == "multi-tier").on_front
    assert "Among those that the search can propose, none is at least as good" in sentence(alone)


def test_single_changes_cover_every_kind_of_clause(found):
    point, _ = SPACE.encode(plan())
    tried = alternatives(SPACE, point)
    moved = {name.rpartition(".")[2] if name[:4] == "tier" else name for name, _ in tried}
    assert {"quiet", "clock", "scope", "opens", "length", "materiality", "posterior", "sanctions"} <= moved
    assert all(other != point for _, other in tried) and len(found.singles) == len(tried)
    own = found.own.objectives.exploitability
    better = [single.change for single in found.singles if single.entry.objectives.exploitability < own]
    assert better == ["quiet time that closes a case: 72 h rather than 48 h"]


def test_unnecessary_changes_are_removed_from_an_improvement():
    def only_quiet(framework: Framework) -> Objectives:
        return Objectives(abs(framework.case.quiet_hours.value - WANTED), 1.0, 0.1, 1.0)

    point, _ = SPACE.encode(plan())
    needless = {"scope": "line", "tier_2.opens": 48.0, "tier_2.measure.sanctions": True, "tiers": 2}
    far = SPACE.repaired(point | needless | {"quiet": WANTED})
    held = book(only_quiet)
    own, other = held.evaluate_all([plan(), SPACE.decode(far)], "search")
    first = Improvement(other, tuple(changes(SPACE, point, far)))
    assert len(first.changes) == 5
    measured = ObjectiveRange(NAMES, np.zeros(4), np.array([24.0, 1.0, 1.0, 1.0]))
    short = shortened(SPACE, point, own, first, held, measured, most=60)
    assert [change.names for change in short.changes] == [("quiet",)]
    assert shortened(SPACE, point, own, first, held, measured, most=0) == first


def test_the_reason_for_a_proposal_names_its_first_objective():
    def harmless(framework, settings=None):
        return replace(planted(framework), war=0.1 + 0.1 * (framework.case.quiet_hours.value != WANTED))

    named = search_frameworks(question(names=("war", "cost")), book(harmless), quiet)
    assert named.best[1] == "the lowest risk of direct war of those that beat the plan"


MEASURES = {"sanctions": True, "military_support": False, "direct_intervention": True}
WORDS = {
    "tier 3 opens at 96 h rather than 72 and falls due at 144 h rather than 120": {"tier_3.opens": 96.0},
    "tier 3 is left out": {"tiers": 2},
    "the United States takes part: no rather than yes; tier 3, responders: the coalition "
    "rather than the United States": ({"us": False, "tier_3.called": "coalition", "tier_3.decision": "each"}),
    "tier 2 leaves out military support; tier 2 adds sanctions and direct intervention": (
        {f"tier_2.measure.{name}": taken for name, taken in MEASURES.items()}
    ),
    "tier 4 is added (the European states, breach, from 168 h)": (
        {"tiers": 4, "tier_4.called": "europe", "tier_4.opens": 168.0}
    ),
}


def test_changes_are_described_in_english():
    point, _ = SPACE.encode(plan())
    for words, changed in WORDS.items():
        assert describe_changes(changes(SPACE, point, SPACE.repaired(point | changed))).startswith(words)


def test_the_report_says_whether_random_search_was_beaten(found):
    better, worse = (SearchRun("search", [each.digest]) for each in (found.best[0], found.own))

    def said(search: SearchRun, random: SearchRun) -> str:
        return beaten(SearchResult(found.question, found.book, found.space, search, random))

    assert "search beat a random search with the same budget" in said(better, worse)
    assert "did NOT beat a random search" in said(worse, better)
    assert "did NOT beat a random search" in said(better, better)


KEY = "choice.precision_russia"


def by_draw(framework, settings=None):
    """Return objectives that always beat the plan in cost, and in exploitability if `KEY` is below its median."""
    ours = plain_values(framework) == plain_values(plan())
    return Objectives(1.0 if ours else settings[KEY] / MIDDLE, 1.0, 0.1, 2.0 - (not ours))


MIDDLE = float(np.median([draw[KEY] for draw in parameter_draws(25, 1, {})[RANGES]]))


def test_the_sentence_reports_robustness_across_parameter_sets():
    held = search_frameworks(question(draws=3), book(planted), quiet)
    assert "3 of 3 draws from the ranges of the evidence and 3 of 3 draws of the posterior" in sentence(held)
    assert "3.00" not in as_text(held, "") and "1.00 [0.44, 1.00]" in as_text(held, "By a stand-in.")


def test_shares_over_draws_are_counted_with_their_intervals():
    draws = parameter_draws(25, 1, {})
    assert len(draws[RANGES]) == len(draws[POSTERIOR]) == 25 and draws == parameter_draws(25, 1, {})
    got = shares_of_draws(frameworks.load("ad-hoc"), plan(), draws, book(by_draw), NAMES)
    told_of = {(each.source, each.name): each for each in got}
    below = sum(draw[KEY] < MIDDLE for draw in draws[RANGES])
    assert told_of[RANGES, "exploitability"].better == told_of[RANGES, ALL].better - 1 == below == 12
    assert told_of[RANGES, "violence"].better == 0 and told_of[RANGES, "violence"].equal == 25
    cost = told_of[POSTERIOR, "cost"]
    # Wilson's interval of 25 in 25: from n / (n + z^2) to 1
    assert (cost.share, cost.low, cost.high) == pytest.approx((1.0, 25 / (25 + 1.959964**2), 1.0))


def test_parameters_set_by_the_user_are_not_sampled():
    draws = parameter_draws(3, 1, {KEY: "2", "reliability": "0.5"})
    for every in draws.values():
        assert all(not {KEY, *PARTNERS} & draw.keys() for draw in every)
    assert all({KEY, *PARTNERS} <= draw.keys() for draw in parameter_draws(3, 1, {})[RANGES])
    assert len(parameter_draws(600, 1, {})[POSTERIOR]) == 500


def test_the_proposed_framework_file_loads_and_cites_the_search(found, tmp_path):
    path = tmp_path / "best.toml"
    path.write_text(files.framework_toml(found.proposed, "A comment.\nOf two lines."), encoding="utf-8")
    read = frameworks.load(path, known_states=STATES)
    assert plain_values(read) == plain_values(found.best[0].framework) and read.name == found.proposed.name
    assert read.case.quiet_hours.status == "assumed"
    assert read.case.quiet_hours.source == "found by ceasefire design, seed 1, budget 40"
    assert read.entry.condition == plan().entry.condition  # what was not searched keeps its source
    said = ceasefire("frameworks", "check", str(path))
    assert said.exit_code == 0 and "closes after 72 quiet" in said.output


def test_csv_and_json_say_the_same(found):
    rows = list(csv.DictReader(io.StringIO(files.front_csv(found))))
    summary = files.summary(found, "by a stand-in")
    assert len(rows) == summary["evaluated"] == len(found.everyone)
    on_front = {row["digest"] for row in rows if row["on_front"] == "yes"}
    assert on_front == {each["digest"] for each in summary["front"]}
    table = {row["digest"]: np.array([float(row[name]) for name in NAMES]) for row in rows}
    for name, mine in table.items():
        assert (name in on_front) == (not any(dominates(other, mine) for other in table.values()))
    assert set(summary) >= {
        "seed", "budget", "evaluated", "objectives", "front", "plan", "shipped", "best", "sentence", "robustness",
        "hypervolume",
    }  # fmt: skip
    assert summary["improvement"]["differences"] == [
        f"case.quiet_hours is 48 h in multi-tier and 72 h in {found.best[0].framework.name}."
    ]
    assert json.loads(json.dumps(summary)) == json.loads(json.dumps(files.summary(found, "by a stand-in")))
    changed = list(csv.DictReader(io.StringIO(files.changes_csv(found))))
    assert min(changed, key=lambda row: float(row["exploitability"]))["clause"] == "case"


def test_the_figure_is_reproducible_in_all_three_formats(found):
    drawings = figure.draw(found, "Evaluated by a stand-in.")
    assert set(drawings) == {"front.svg", "front.png", "front.pdf"}
    assert drawings == figure.draw(found, "Evaluated by a stand-in.")
    drawn_as = drawings["front.svg"].decode()
    assert all(f'id="name-{name}"' in drawn_as for name in (*listed_frameworks(), "proposed"))


def test_marker_labels_do_not_overlap():
    drawing = Figure(figsize=(7, 5))
    axes = drawing.subplots()
    axes.set_xlim(0, 1)
    axes.set_ylim(0, 1)
    names = list(frameworks.shipped())
    places = np.array([[0.5, 0.5 + 0.004 * k] for k in range(len(names))])
    boxes = labels.place_labels(drawing, axes, places, names, places)
    assert len(boxes) == len(axes.texts) == len(names)
    assert not any(one.fully_overlaps(other) for one, other in itertools.combinations(boxes, 2))


def invoke(*words: str) -> Result:
    return ceasefire("design", *words)


SMALL = ("--simulated", "--budget", "8", "--runs", "2", "--workers", "1", "--set", "scenario.days=30")


@pytest.fixture
def unlabelled(monkeypatch):
    """Skip the slow placement of labels, which has its own tests."""
    monkeypatch.setattr(figure, "place_labels", lambda *_: [])


@pytest.mark.long
@pytest.mark.usefixtures("svg_only", "unlabelled")
def test_the_command_prints_a_report_and_writes_reproducible_files(tmp_path):
    told_of = [
        invoke(*SMALL, "--all", "--draws", "2", "--out", str(tmp_path / name)) for name in ("one", "two")
    ]
    assert told_of[0].exit_code == 0, told_of[0].output
    for words in (
        "Pareto front",
        "multi-tier",
        "Effect of single changes to the plan",
        "Proposed",
        "random search",
    ):
        assert words in told_of[0].output
    names = sorted(path.relative_to(tmp_path / "one").as_posix() for path in (tmp_path / "one").rglob("*.*"))
    assert names == [
        ".ceasefire-exported", "best.toml", "changes.csv", "changes.dta", "changes.xlsx", "design.json",
        "figures/front.pdf", "figures/front.png", "figures/front.svg", "front.csv", "front.dta", "front.xlsx",
    ]  # fmt: skip
    for name in names:
        assert (tmp_path / "one" / name).read_bytes() == (tmp_path / "two" / name).read_bytes(), name
    stored = json.loads((tmp_path / "one" / "design.json").read_text("utf-8"))
    assert stored["robustness"]["best"] and stored["settings"] == {"scenario.days": "30"}
    assert tomllib.loads((tmp_path / "one" / "best.toml").read_text("utf-8"))["name"].startswith("found-")


def test_the_proposed_framework_names_the_whole_command_that_finds_it():
    assert again(question(), ExactEvaluation().options()) == "ceasefire design --budget 40 --seed 1"
    asked = question(
        names=("war", "cost"), counts=(1, 3), without=("sanctions",), fixed={"rules.russia": "a b.py:C"}
    )
    assert again(asked, SimulatedEvaluation(9, 1, "minsk").options()) == (
        "ceasefire design --budget 40 --seed 1 --tiers 1,3 --objectives war,cost --without sanctions "
        "--set 'rules.russia=a b.py:C' --simulated --runs 9 --scenario minsk"
    )


@pytest.mark.long
def test_the_command_prints_json(tmp_path):
    search = ("--draws", "0", "--tiers", "1-2", "--objectives", "war,exploitability")
    said = invoke(*SMALL, *search, "--format", "json", "--out", str(tmp_path))
    assert said.exit_code == 0, said.output
    assert {row["quantity"] for row in json.loads(said.stdout)["tidy"]} == {"exploitability", "war"}
    told_of = json.loads((tmp_path / "design.json").read_text("utf-8"))
    assert [name for name, each in told_of["objectives"].items() if each["chosen"]] == [
        "exploitability",
        "war",
    ]
    searched = [each for each in told_of["front"] if each["found_by"] in ("search", "random")]
    assert all("tier_3.trigger" not in each["framework"] for each in searched)
    assert told_of["robustness"] == {} and told_of["best"]["chosen_as"]


REFUSED = {
    "--objectives violense,war": "did you mean 'violence'",
    "--objectives war": "at least 2",
    "--tiers 7": "numbers from 1 to 4",
    "--set framework.us.participates=false": "the search chooses the framework",
    "--set no.such.key=1": "no.such.key",
    "--scenario minsk": "--simulated",
    "--set readiness.initial=0.5": r"readiness.initial.*sets it to 1 \(or add --simulated\)",
    "--set payoff.discount_per_year=0": "payoff.discount_per_year.*a rate above 0",
    "--set verification.delay_hours=30": "verification.delay_hours.*at most 24 h",
    "--simulated --set rules.russia=examples/cautious_neighbour.py:CautiousNeighbour": "cannot run an agent",
}


@pytest.mark.parametrize("words", REFUSED)
def test_invalid_options_are_refused_before_the_search(words):
    done = invoke("--budget", "2", "--draws", "0", "--workers", "2", *words.split())
    assert done.exit_code == 2 and re.search(REFUSED[words], done.output), done.output


def test_without_its_library_design_says_how_to_get_it(monkeypatch):
    real = importlib.util.find_spec
    monkeypatch.setattr(importlib.util, "find_spec", lambda name: None if name == "pymoo" else real(name))
    said = invoke()
    assert said.exit_code == 2 and "--extra design" in said.output and "Traceback" not in said.output


class Interrupted:
    """An evaluation function that raises KeyboardInterrupt after `most` calls."""

    def __init__(self, most: int) -> None:
        self.left = most

    def __call__(self, framework: Framework, settings: Any = None) -> Objectives:
        self.left -= 1
        if self.left < 0:
            raise KeyboardInterrupt
        return plain(framework)


@pytest.mark.long
@pytest.mark.usefixtures("unrendered", "unlabelled")
def test_an_interruption_keeps_what_was_found():
    shipped = len(listed_frameworks())
    early = search_frameworks(question(budget=60), book(Interrupted(shipped + 30)), quiet)
    assert early.interrupted == "search" and len(early.everyone) == shipped + 30
    assert "Interrupted during: search" in as_text(early, "By a stand-in.")
    assert "was interrupted before all changes" in sentence(early) and early.front and early.proposed
    assert files.summary(early, "")["interrupted"] == "search" and figure.draw(early, "")
    half = search_frameworks(question(budget=60), book(Interrupted(shipped + 70)), quiet)
    assert len(half.search.digests) == len(half.random.digests) == 60 and half.interrupted == "search"
    # The random search has the shared first generation, and the evaluations that the search left over.
    random = len(first_generation(SPACE, 60, 1)) + 70 - (60 - len(seeds(SPACE)[0]))
    assert f"(60 and {random} frameworks, seed 1)" in beaten(half) and "cannot be compared" in beaten(half)
    late = search_frameworks(question(budget=60), book(Interrupted(shipped + 125)), quiet)
    assert late.interrupted == "changes of the plan" and len(late.search.entries(late.book)) == 60
    with pytest.raises(KeyboardInterrupt):
        search_frameworks(question(), book(Interrupted(3)), quiet)


@pytest.mark.usefixtures("unrendered", "unlabelled")
def test_an_interrupted_command_leaves_its_files_and_ends_with_130(tmp_path, monkeypatch):
    stopping = Interrupted(25)
    monkeypatch.setattr("experiments.storage.journal.unfinished", lambda: tmp_path.parent / "unfinished")
    monkeypatch.setattr(SimulatedEvaluation, "__call__", lambda self, *given: stopping(*given))
    done = invoke(*SMALL, "--draws", "2", "--out", str(tmp_path))
    assert done.exit_code == 130 and "25 frameworks had been evaluated" in done.output
    assert json.loads((tmp_path / "design.json").read_text("utf-8"))["evaluated"] == 25
    assert frameworks.load(tmp_path / "best.toml")


def over(pool: ProcessPoolExecutor) -> Any:
    def mapped(function: Any, tasks: Sequence[Any]) -> Iterable[Any]:
        return pool.map(function, tasks)

    return mapped


@pytest.mark.long
def test_the_result_does_not_depend_on_the_number_of_processes():
    with ProcessPoolExecutor(2, mp_context=get_context("spawn")) as pool:
        many = search_frameworks(question(draws=2), Evaluations(plain, over(pool)), quiet)
    one = search_frameworks(question(draws=2), book(plain), quiet)
    assert files.summary(many, "") == files.summary(one, "")
    assert files.front_csv(many) == files.front_csv(one)


@pytest.mark.long
def test_the_exact_objectives_are_those_of_the_solution():
    one = frameworks.load("article-5")
    found, again = ExactEvaluation()(one), ExactEvaluation()(one)
    small = reduced(one, COARSE)
    solution = solve(small.world, compose(small, keep_log=False).parties.responders, alone=True)
    low, high = solution.bound
    assert found == again
    assert low * 0.99 <= found.exploitability <= high * 1.01
    assert ExactEvaluation()(frameworks.load("observe-only")).exploitability > found.exploitability
    assert found.violence > 0.0 and 0.0 <= found.war <= 1.0


@pytest.mark.long
def test_the_exact_evaluation_rounds_sampled_durations_to_days():
    drawn = {
        "endings.collapse_hours": 131.0,
        "verification.delay_hours": 30.0,
        "background.russia_per_day": 9.0,
    }
    assert by_the_day(drawn)["endings.collapse_hours"] == 120.0
    assert ExactEvaluation()(frameworks.load("article-5"), drawn).exploitability > 0.0


@pytest.mark.long
def test_the_exact_evaluation_meets_its_stated_precision():
    one = frameworks.load("ad-hoc")
    small = reduced(one, COARSE)
    solution = solve(small.world, compose(small, keep_log=False).parties.responders, coarse=True, alone=True)
    found, finer = ExactEvaluation()(one), iterate(solution.joint, 1e-5, solution.result.policy, 2)
    width = 2.0 * OUTCOME_TOLERANCES["war"]
    assert f"{width:g} in the risk of direct war" in ExactEvaluation().describe()
    assert abs(found.war - within_a_year(finer.value, solution.rate)) < 1.05 * width


@pytest.mark.long
def test_the_risk_of_war_is_annual_at_any_discount_rate():
    """At a constant hazard h the chance before a time drawn at rate d is h / (h + d); within a year 1 - exp(-h)."""
    for hazard, rate in itertools.product((0.0, 0.03, 2.0), (0.25, 1.0, 4.0)):
        said = within_a_year(hazard / (hazard + rate), rate)
        assert said == pytest.approx(-np.expm1(-hazard), abs=1e-12)
    low, high = (ExactEvaluation({"payoff.discount_per_year": rate})(plan()).war for rate in ("0.8", "1.25"))
    assert low == pytest.approx(high, rel=0.2), "the discount changes the policy, not the unit"


@pytest.mark.long
def test_the_exact_evaluation_accepts_every_sampled_parameter_set():
    for draws in parameter_draws(4, 1, {}).values():
        for draw in draws:
            assert ExactEvaluation()(frameworks.load("article-5"), draw).exploitability > 0.0


@pytest.mark.long
def test_the_optimal_violator_is_not_moved_by_deadlines_or_required_strengths():
    lax = {"tier_1.deadline_hours": 216, "tier_1.expected_hours": 0, "tier_1.required_strength": 0.05}
    evaluate = ExactEvaluation()
    assert evaluate(frameworks.load("article-5", lax)) == evaluate(frameworks.load("article-5"))


def test_simulated_objectives_do_not_reward_token_forces_or_lax_deadlines():
    evaluate, (point, _) = SimulatedEvaluation(8, 1), SPACE.encode(plan())
    token = {f"tier_{k}.required_strength": 0.05 for k in (1, 2, 3)}
    assert evaluate(frameworks.load("multi-tier", token)) == evaluate(plan())
    lax = SPACE.decode(point | {"tier_2.length": 144.0, "tier_3.length": 144.0})
    promised, late = (compose(resolve(each)).parties.leaderships[0] for each in (plan(), lax))
    assert all(late.belief(k, 0.0) < promised.belief(k, 0.0) for k in (1, 2))


def test_simulated_objectives_are_annualised_means():
    nobody = SimulatedEvaluation(8, 1)(frameworks.load("observe-only"))
    assert nobody.war == 0.0 and nobody.cost == 0.0 and nobody.violence > 0.0
    own = SimulatedEvaluation(8, 1)
    assert own(plan()) == own(plan()) != SimulatedEvaluation(8, 2)(plan())
    half = SimulatedEvaluation(8, 1, fixed={"scenario.days": 182.5})(plan())
    whole = own(plan(), {"scenario.days": 182.5})
    assert half == whole  # settings of a draw and of the user say the same
    assert matrix([own(plan(), {"reliability": 0.0, "reliability.ukraine": 0.0})])[0, 3] == 0.0
