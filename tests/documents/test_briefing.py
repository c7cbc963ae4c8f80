"""Test briefings and annexes on invented numbers, Shapley values, and the precomputed briefings."""

from __future__ import annotations

import html
import json
import math
import re
from collections import Counter
from collections.abc import Mapping
from typing import Any

import numpy as np
import pytest

from analysis.estimation.arms import Arm
from analysis.estimation.estimate_table import MONITORING_ONLY, UKRAINE_ALONE
from analysis.estimation.estimates import Estimate
from analysis.estimation.quantities import MAJOR_ATTACKS_PREVENTED, ONE_YEAR_SURVIVAL, QUANTITIES
from analysis.estimation.quantity_estimates import estimate, estimate_change
from ceasefire.api.briefings import loopholes
from ceasefire.api.precomputed_briefings import cited_groups, simulate
from ceasefire.documents.briefing import shipped
from ceasefire.documents.briefing.annexes import annex_studies, annex_table
from ceasefire.documents.briefing.answers import WORDS, Briefing
from ceasefire.documents.briefing.assessment_file import Assessment
from ceasefire.documents.briefing.briefing_files import briefing_files, page, with_numbers
from ceasefire.documents.briefing.cases import AGREED, CHANGES, brief_study, reliable
from ceasefire.documents.briefing.measurements import CHANGE, CONTRIBUTION_KEY, REACH, Key, Selection
from ceasefire.documents.briefing.shapley_values import coalition, coalitions, orders, shapley
from environment.parameters import VIOLATORS
from experiments.compiled import simulate_many
from experiments.designs.design import OBSERVE_ONLY
from experiments.settings.scenario import UKRAINE_ACTS, listed_frameworks, resolve
from experiments.sweep import compare_study, design_of
from experiments.uncertainty.parameter_sets import ordered_draws, over_sets
from experiments.versioning.identity import SEMANTICS
from tests.analysis.estimation.test_headline import runs_of

TYPES = tuple(VIOLATORS)
USUAL = {
    "holds": (0.9, 0.88, 0.92), "attacks": (0.4, 0.3, 0.5), "comes": (0.6, 0.55, 0.65), "calls": (12.0, 11.0, 13.0),
    "confirmed": (0.6, 0.55, 0.65), "wrong": (0.1, 0.08, 0.12), "fire": (0.5, 0.4, 0.6), "cost": (30.0, 28.0, 32.0),
    "war": (0.002, 0.001, 0.003), "gained": (0.2, 0.15, 0.25), "added": (0.1, 0.08, 0.12),
}  # fmt: skip


def row_of(value: float, low: float, high: float, p05: float = math.nan, p95: float = math.nan) -> Estimate:
    return Estimate(value, low, high, 0.01, p05=p05, p95=p95)


def briefing_of(
    framework: str = "multi-tier",
    settings: Mapping[str, Any] | None = None,
    assessment: Assessment | None = None,
    fixed_parameters: bool = False,
    **changes: Any,
) -> Briefing:
    """Return a briefing with invented numbers; `changes` replaces them by quantity, or by quantity and violator."""
    rows: dict[Key, Estimate] = {}
    for violator in TYPES:
        for name, usual in USUAL.items():
            rows[name, violator, AGREED] = row_of(
                *changes.get(f"{name}_{violator}", changes.get(name, usual))
            )
        rows["holds", violator, OBSERVE_ONLY] = row_of(0.7, 0.65, 0.75)
        rows["holds", violator, UKRAINE_ACTS] = row_of(0.8, 0.75, 0.85)
        rows[REACH, violator, "half"] = row_of(*changes.get("reach", (0.27, 0.21, 0.36)))
        for value, ends in changes.get("spared", {}).items():
            rows[MAJOR_ATTACKS_PREVENTED, violator, reliable(value)] = row_of(*ends)
        for name in ("war", "holds"):
            for case, ends in changes.get(f"{name}_changes", {}).items():
                rows[f"{CHANGE}-{name}", violator, case] = row_of(*ends)
    study = brief_study(framework, settings or {}, 400, 1, fixed_parameters)
    return Briefing(Selection(study, rows), assessment)


def answer_to(key: str, **given: Any) -> Any:
    return next(answer for answer in briefing_of(**given).answers if answer.key == key)


def page_of(assessment: Assessment | None, monkeypatch: pytest.MonkeyPatch) -> str:
    """Return the HTML of a briefing that is built without Typst."""
    monkeypatch.setattr("ceasefire.documents.briefing.briefing_files.has_typst", lambda: False)
    files = briefing_files(briefing_of(assessment=assessment, **OVER_SETS))
    assert set(files) == {"brief.html", "numbers.json", "numbers.tex", "tables/brief.csv"}
    return html.unescape(files["brief.html"].decode())


OVER_SETS = {
    "holds": (0.9, 0.88, 0.92, 0.6, 0.99), "added": (0.1, 0.08, 0.12, 0.01, 0.19),
    "war": (0.007, 0.006, 0.008, 0.001, 0.019),
}  # fmt: skip
STRONGLY = {"violator": "strongly"}


def printed_lead(briefing: Briefing) -> list[str]:
    return with_numbers(briefing.lead, briefing.measured.numbers)


@pytest.mark.slow
def test_a_page_needs_no_pdf_and_shows_one_kind_of_run(monkeypatch):
    text = page_of(Assessment(["Wait for a quiet day."]), monkeypatch)
    assert "over 100 calibrated parameter sets" in text and "90% (60 to 99)" in text
    assert "90% [88" not in text and "default parameters" not in text and "precomputed" not in text
    assert "Which loopholes are left?" in text and "Wait for a quiet day." in text
    assert "an unknown number" not in text and "[[" not in text
    assert "loopholes" not in page_of(None, monkeypatch)


def test_the_first_sentences_give_the_levels_the_contribution_and_the_risk():
    made = briefing_of(**OVER_SETS)
    achieves, added, risk, _ = printed_lead(made)
    assert "90% (60 to 99) of cease-fires last a year under the plan, compared with 80%" in achieves
    assert added.endswith("(90% interval 1 to 19 percentage points).") and risk.endswith(
        "0.7% (0.1 to 1.9) a year."
    )
    rows = with_numbers(made.best_table().rows, made.measured.numbers)
    assert [(row[0], row[1][:3]) for row in rows] == [
        ("monitoring only", "70%"), ("Ukraine alone", "80%"), ("the plan", "90%"),
    ]  # fmt: skip
    added = made.measured.row(CONTRIBUTION_KEY, made.main)
    assert (added.value, added.p05, added.p95) == (0.1, 0.01, 0.19)


def test_a_negative_contribution_keeps_its_sign():
    added = printed_lead(briefing_of(added=(-0.012, -0.02, -0.004, -0.05, 0.01)))[1]
    assert added.endswith("(90% interval -5.0 to 1.0 percentage points).")


def test_a_briefing_says_what_was_varied():
    usual, strong, fixed = (
        briefing_of(**given) for given in ({}, {"settings": STRONGLY}, {"fixed_parameters": True})
    )
    size = len(ordered_draws()[0])
    assert f"{size} calibrated parameters, including Russia's incentive" in usual.sure
    assert f"{size - 1} calibrated parameters" in strong.sure
    assert "at fixed parameters" in fixed.sure and "at fixed parameters" in fixed.lead[0]
    assert "calibrated" not in fixed.sure + str(fixed.table())
    assert (usual.table().heads[2], fixed.table().heads[2]) == ("calibrated incentive", "medium incentive")


def test_a_number_without_an_interval_over_sets_shows_its_monte_carlo_interval():
    made = briefing_of()
    assert "90% [88, 92]" in printed_lead(made)[0] and "Square brackets are" in made.basis_note
    assert not re.search(r"\bnan\b|n/a", str(printed_lead(made)))


def test_an_interval_that_was_stretched_to_reach_its_estimate_is_not_shown():
    stretched, usual = (briefing_of(fire=(0.5, 0.4, 0.6, low, 0.7)) for low in (0.5, 0.2))
    assert "a year (95% Monte Carlo interval 0.40 to 0.60)" in printed_answers(stretched)["forces"]
    assert "0.50 times a year (90% interval 0.20 to 0.70)" in printed_answers(usual)["forces"]


def test_a_conclusion_must_hold_over_the_parameter_sets_too():
    assert "it is unlikely" in answer_to("war", war=(0.007, 0.006, 0.008, 0.005, 0.009)).answer
    assert "unlikely" not in answer_to("war", **OVER_SETS).answer


def test_the_draws_in_an_assessment_are_not_shown(monkeypatch):
    draws = {
        key: {"values": [0.2, 0.5, 0.9], "error": 0.01}
        for key in (ONE_YEAR_SURVIVAL, "holds-alone", "gained")
    }
    text = page_of(Assessment.read(json.dumps({"draws": draws, "loopholes": ["One."]})), monkeypatch)
    assert "One." in text and text == page_of(Assessment(["One."]), monkeypatch)


@pytest.mark.slow
def test_a_precomputed_briefing_has_the_headline_of_compare(default_comparison):
    made, table = shipped.load("multi-tier"), default_comparison.table
    expected = {
        (ONE_YEAR_SURVIVAL, AGREED): table.row(ONE_YEAR_SURVIVAL, 0),
        (ONE_YEAR_SURVIVAL, OBSERVE_ONLY): table.row(ONE_YEAR_SURVIVAL, 0, arm=MONITORING_ONLY),
        (ONE_YEAR_SURVIVAL, UKRAINE_ACTS): table.row(ONE_YEAR_SURVIVAL, 0, arm=UKRAINE_ALONE),
        (CONTRIBUTION_KEY, AGREED): table.row(ONE_YEAR_SURVIVAL, 0, UKRAINE_ALONE),
        ("war", AGREED): table.row("war", 0),
    }
    for (key, case), row in expected.items():
        own = made.measured.row(key, made.main, case)
        assert (own.value, own.p05, own.p95) == pytest.approx((row.value, row.p05, row.p95), rel=1e-9)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["article-5", "none", "ukraine-acts"])
def test_a_briefing_has_the_three_arms_of_compare(name):
    def arms(study):
        design = design_of(study)
        return {group.arm: group.recipe.digest for group in design.groups_for(design.points[:1])}

    study = brief_study(name, {}, 400, 1).model_copy(update={"violators": ()})
    comparison = compare_study([name]).model_copy(update={"violators": ()})
    assert arms(study) == arms(comparison) and len(arms(study)) == 3


def test_an_unsolvable_scenario_has_no_list_of_loopholes():
    assert loopholes(resolve(settings={"verification.attempts": 2, "monitoring.night": 0.5})) is None


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("question", WORDS["question"], ids=lambda question: str(question["key"]))
@pytest.mark.parametrize(
    ("ends", "interval"),
    [
        ((0.7, 0.6, 0.8, 0.55, 0.9), r"90% interval (55|0\.55|0\.6)\S* to (90|0\.9)\S*"),
        ((0.7, 0.0, 0.8), r"95% Monte Carlo interval 0\S* to (80|0\.8)\S*"),
        ((0.7, math.nan, math.nan), "too few runs for an interval"),
    ],
)
def test_an_answer_begins_with_its_estimate_and_interval(question, ends, interval):
    answer = printed_answers(briefing_of(**{question["quantity"]: ends}))[question["key"]]
    assert re.search(rf" (70%|70\.0%|0\.70?) [a-z ]+ \({interval}\)\.?$", answer.split(". ")[0]), answer


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("key", "quantity", "ends", "start"),
    [
        ("respond", "comes", (0.7, 0.6, 0.8), "More often than not:"),
        ("respond", "comes", (0.3, 0.2, 0.4), "Not reliably:"),
        ("respond", "comes", (0.3, 0.2, 0.6), "Partners respond"),
        ("respond", "comes", (math.nan,) * 3, "Partners were never asked"),
        ("breach", "confirmed", (0.7, 0.6, 0.8), "Most incidents can be"),
        ("breach", "confirmed", (0.3, 0.2, 0.4), "Most incidents cannot be"),
        ("breach", "confirmed", (0.7, 0.4, 0.8), "Verification confirms"),
        ("breach", "confirmed", (math.nan,) * 3, "No incident was examined"),
        ("forces", "fire", (0.5, 0.2, 0.8), "They may fight, and that is not rare"),
        ("forces", "fire", (0.05, 0.02, 0.08), "They may fight, but rarely do"),
        ("forces", "fire", (0.05, 0.02, 0.2), "They may fight, and they exchange"),
    ],
)
def test_an_answer_has_a_verdict_only_if_its_whole_interval_supports_it(key, quantity, ends, start):
    assert answer_to(key, **{quantity: ends}).answer.startswith(start)


def test_every_answer_has_a_number():
    for framework in ("multi-tier", "observe-only", "none", "article-5"):
        said = briefing_of(framework)
        assert len(said.answers) == 5 and said.framework.title == resolve(framework).framework.title
        for text in (*said.lead, *(answer.answer for answer in said.answers)):
            assert "[[" in text or "would change" in text, text


def test_a_stored_briefing_states_the_arrival_time_that_it_simulated():
    said = briefing_of(war_changes={"slow response": (0.001, 0.0005, 0.002)})
    said.measured.study.named["case"]["slow response"]["response.preagreed_mean_hours"] = 36.0
    assert "takes 42 hours on average" in said.largest_changes("war")


def test_changes_named_are_the_largest_clear_ones():
    sure = {"slow response": (0.001, 0.0005, 0.002), "half believed": (-0.004, -0.005, -0.003)}
    unsure = {"war likelier": (0.1, -0.1, 0.3)}
    text = answer_to("war", war_changes=sure | unsure).change
    assert text.index(CHANGES["half believed"].words) < text.index("takes 72 hours on average")
    assert "a year falls by" in text and "it rises by" in text and CHANGES["war likelier"].words not in text
    assert answer_to("war", war_changes=unsure).change.startswith(
        "these runs cannot tell whether any of the 12 changes tried"
    )


NONE = (math.nan,) * 3
HIGH, LOW, HALF = (0.8, 0.7, 0.9), (0.2, 0.1, 0.3), (0.5, 0.4, 0.6)


@pytest.mark.parametrize(
    ("reach", "few", "full", "expected"),
    [
        ((0.27, 0.21, 0.36), LOW, HIGH, "once the reliability of partners is at least"),
        ((0.9, 0.7, 1.0), LOW, HALF, "not certain that even full reliability is enough"),
        (NONE, HIGH, HIGH, "even if the reliability of partners is only 5%"),
        (NONE, LOW, HIGH, "cannot be estimated from these runs"),
        (NONE, LOW, LOW, "do not fall by half"),
        (NONE, LOW, HALF, "which may be more or less than half"),
        (NONE, NONE, (0.6, math.nan, math.nan), "]] (too few runs for an interval)"),
        (NONE, NONE, NONE, "too few major attacks to estimate"),
    ],
)
def test_a_reliability_is_named_only_where_it_is_reached(reach, few, full, expected):
    text = briefing_of(reach=reach, spared={0.05: few, 1.0: full}).lead[-1]
    assert expected in text
    assert (f".{REACH}." in text) == (reach is not NONE)


SAFER = {"war_changes": {"repeated breaches": (-0.003, -0.004, -0.002)}}


@pytest.mark.parametrize(
    ("given", "key", "part", "words"),
    [
        ({"framework": "observe-only"}, "respond", "answer", "No state but Ukraine is bound to respond."),
        ({"framework": "observe-only"}, "war", "answer", "no other state is drawn in"),
        (
            SAFER | {"holds_changes": {"repeated breaches": (-0.1, -0.2, -0.05)}},
            "war",
            "change",
            "one-year survival falls by",
        ),
        (
            SAFER | {"holds_changes": {"repeated breaches": (-0.1, -0.2, 0.1)}},
            "war",
            "change",
            "these runs cannot tell whether one-year survival changes",
        ),
        ({}, "breach", "facts", "A day of shelling or worse counts as a breach; harassing fire alone"),
        (
            {"settings": {"framework.breach.materiality": 0.5}},
            "breach",
            "facts",
            "A day of an incursion or worse",
        ),
        ({}, "respond", "condition", "41 times in 100 (range 22 to 75)"),
        ({"settings": {"reliability": 0.9}}, "respond", "condition", "90 times in 100 (range 22 to 75)"),
    ],
)
def test_an_answer_follows_framework_settings_and_numbers(given, key, part, words):
    assert words in str(getattr(answer_to(key, **given), part))


NOT_SEEN = {"war": (0.0, 0.0, 0.018), "fire": (0.0, 0.0, 0.18)}
SUPPORT_ONLY = """
name = "support-only"
title = "Support only"
summary = "A warning and support; no forces."
binds = ["Russia"]

[tier_1]
name = "Support"
trigger = "breach"
opens_hours = 0
deadline_hours = 48
expected_hours = 36
called = ["coalition"]
decision = "quorum"
quorum = 0.5
preparation = "pre-agreed"
required_strength = 0.3
measures.Russia = ["formal_warning", "military_support"]
"""


def printed_answers(briefing: Briefing) -> dict[str, str]:
    return {each.key: with_numbers(each.answer, briefing.measured.numbers) for each in briefing.answers}


def test_forces_that_may_not_fight_have_no_risk_of_war(tmp_path):
    file = tmp_path / "support-only.toml"
    file.write_text(SUPPORT_ONLY, "utf-8")
    made = briefing_of(str(file), **NOT_SEEN)
    answers = printed_answers(made)
    assert answers["war"].startswith("Not in the model") and answers["forces"].startswith("They do not fight")
    assert (
        "the same for every incentive" in made.answers[-1].depends
        and "cannot lead to direct war" in made.lead[2]
    )
    assert ["risk of direct war per year", "0", "0", "0"] in made.table().rows


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("framework", "settings", "expected"),
    [
        ("multi-tier", {}, set()),
        ("multi-tier", {"war.per_exchange": 0}, {"war"}),
        ("multi-tier", {"measures.war_weight": 0}, {"fire", "war"}),
        ("observe-only", {}, {"fire", "war"}),
        ("ukraine-acts", {"framework.deployment.on_line": True}, set()),
    ],
)
def test_events_that_a_briefing_rules_out_never_occur_in_runs(framework, settings, expected):
    made = briefing_of(framework, settings | STRONGLY)
    runs = simulate_many(made.scenario, 1, range(20))
    absent = {
        name for name, column in (("fire", "exchanges"), ("war", "war_risk")) if not np.any(runs[column])
    }
    assert made.ruled_out == absent == expected
    assert printed_answers(made)["war"].startswith("Not") == ("war" in expected)
    assert "fire" in expected or "No other state exchanges fire" not in " ".join(made.lead)


def test_a_possible_event_that_no_run_had_gets_an_upper_limit():
    answers = printed_answers(briefing_of(**NOT_SEEN))
    assert "the estimate is 0% a year (95% Monte Carlo interval 0.0% to 1.8%)" in answers["war"]
    assert "no exchange of fire occurred in these runs" in answers["forces"]


def printed_part(part: str, **given: Any) -> str:
    """Return one part of the answer on direct war, with its numbers."""
    made = briefing_of(**given)
    return with_numbers(getattr(made.answers[-1], part), made.measured.numbers)


def test_an_answer_is_followed_by_the_estimates_at_the_other_incentives():
    low = "The risk of direct war a year is 0.2% [0.1, 0.3] with a low incentive"
    both = printed_part("depends", war_strongly=(0.03, 0.02, 0.04))
    assert both == f"{low} and 3.0% [2.0, 4.0] with a high incentive."
    assert printed_part("depends", war_strongly=NONE) == f"{low}."
    assert printed_part("depends", war_strongly=NONE, war_hardly=NONE).startswith(
        "Only the runs with the cal"
    )


def test_changes_without_an_interval_give_their_estimates_and_say_so():
    survival = {"holds_changes": {"repeated breaches": (-0.1, math.nan, math.nan)}}
    assert printed_part("change", **SAFER, **survival).endswith(
        "the estimated change in one-year survival is -10.0 percentage points (too few runs for an interval)."
    )
    rough = printed_part("change", war_changes={"repeated breaches": (0.003, math.nan, math.nan)}, **survival)
    assert rough.startswith("these runs are too few to show whether any of the 12 changes")
    assert rough.endswith(
        "is +0.30 percentage points, and the estimated change in one-year survival is -10.0 percentage points."
    )


@pytest.mark.parametrize(
    ("change", "words"),
    [
        ((0.009, 0.002, 0.016), "rises by 0.9 percentage points [0.2, 1.6]."),
        ((-0.009, -0.016, -0.002), "falls by 0.9 percentage points [0.2, 1.6]."),
        ((0.005, 0.002, 0.008), "changes by less than one percentage point."),
    ],
)
def test_survival_changes_by_less_than_a_point_only_if_its_whole_interval_does(change, words):
    assert printed_part("change", **SAFER, holds_changes={"repeated breaches": change}).endswith(words)


def test_sentences_stay_true_for_missing_tiny_and_negative_numbers():
    made = briefing_of(
        confirmed=(0.0, 0.0, 0.1),
        wrong=NONE,
        war=(1e-5, 1e-6, 1e-3),
        reach=NONE,
        spared={1.0: (-0.2, -0.3, -0.1)},
    )
    answers = printed_answers(made)
    assert answers["breach"].endswith("are confirmed (95% Monte Carlo interval 0% to 10%).")
    assert "the risk of direct war is less than 0.1%" in answers["war"]
    assert with_numbers(made.lead[-1], made.measured.numbers).endswith("attacks rose by 20% [10, 30].")


def test_fire_is_exchanged_only_where_a_tier_is_triggered():
    first = answer_to("forces").facts[0]
    assert "coordinated strikes" in first and "in response to a major attack:" in first


def test_every_placeholder_in_the_templates_is_defined():
    text = str(WORDS | {"page": "", "sure": ""})
    names = {name.partition(":")[0] for name in re.findall(r"\{([a-z][a-z.: -]*)\}", text)}
    known = {"reach-kept", "model", "subject", "added", "times", "reach", "spared", "strength", "build-up"}
    assert names <= {*QUANTITIES, *known}


def test_a_briefing_tries_and_names_only_what_its_framework_has():
    plan, *others = (brief_study(name, {}, 50, 1) for name in ("multi-tier", "observe-only", "ukraine-acts"))
    assert plan.size() == 1 + 7 + 12 and plan.named["case"][AGREED] == {}
    assert [study.size() for study in others] == [1 + 3] * 2
    assert "no other state is bound to respond" in briefing_of("observe-only").lead[0]
    assert not any(
        "Ukraine defends itself as" in each.condition for each in briefing_of("ukraine-acts").answers
    )


def test_quantities_agree_with_a_calculation_by_hand():
    runs = runs_of(("full",), exchanges=2.0, tier_2_called=4.0, tier_2_delivered=3.0, tier_1_called=9.0)
    part = Arm(runs, 365.0, [2])
    years = (2 * 365 + 73 + 146) / 365
    assert estimate(QUANTITIES["fire"], part).value == pytest.approx(8 / years)
    assert estimate(QUANTITIES["comes"], part).value == pytest.approx(0.75)
    assert math.isnan(estimate(QUANTITIES["comes"], Arm(runs, 365.0, [])).value)
    assert estimate_change(QUANTITIES["comes"], part, part) == Estimate(0.0, 0.0, 0.0, 0.0)


def test_simultaneous_intervals_are_wider_than_single_ones():
    fire = np.random.default_rng(1).poisson(3.0, (2, 200))
    after, before = (
        Arm({"replication": np.arange(200), "exchanges": each, "days_survived": np.full(200, 365.0)})
        for each in fire
    )
    one, many = (estimate_change(QUANTITIES["fire"], after, before, size) for size in (1, 20))
    assert one.value == many.value == pytest.approx(fire[0].mean() - fire[1].mean())
    assert many.low < one.low < one.high < many.high


NO_INTERVAL = (0.01, math.nan, math.nan)


def printed_annex(held: dict[str, Any], war: dict[str, Any]) -> tuple[str, dict[str, list[str]]]:
    """Return the first sentence and the cells of the annex "parts", given changes in survival and risk."""
    rows = {(name, "marginally", AGREED): row_of(0.5, 0.4, 0.6) for name in ("holds", "war")}
    for name, changes in (("holds", held), ("war", war)):
        for case, ends in changes.items():
            rows[f"{CHANGE}-{name}", "marginally", case] = row_of(*ends)
    measured = Selection(annex_studies("multi-tier", {}, 100, 1)["parts"], rows)
    printed = with_numbers(vars(annex_table("parts", measured)), measured.numbers)
    cells = {
        name: [cell.replace("\N{NO-BREAK SPACE}", " ") for cell in cells] for name, *cells in printed["rows"]
    }
    return printed["texts"][0], cells


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("framework", "version", "has_note"),
    [("multi-tier", 12, True), ("ad-hoc", 12, False), ("multi-tier", 13, False)],
)
def test_the_variants_say_how_the_earlier_rule_measures_europes_response(framework, version, has_note):
    rows = {("holds", "marginally", AGREED): row_of(0.5, 0.4, 0.6)}
    measured = Selection(annex_studies(framework, {"model_version": version}, 100, 1)["variants"], rows)
    assert ("the coalition's own strength" in " ".join(annex_table("variants", measured).texts)) == has_note


def test_changes_show_their_sign_and_unknown_ones_a_dash():
    held = {"without tier 1": (0.05, 0.02, 0.08), "without tier 2": (-0.1, -0.2, -0.05)}
    _, cells = printed_annex(held | {"without tier 3": NO_INTERVAL}, {})
    assert cells["as agreed"][0] == "50% [40, 60]"
    assert cells["without tier 1"][0] == "+5.0 [2.0, 8.0]"
    assert cells["without tier 2"][0] == "-10.0 [-20.0, -5.0]"
    assert cells["without tier 3"][0] == cells["without sanctions"][0] == "-"


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("held", "war", "expected"),
    [
        (
            (-0.1, -0.2, -0.05),
            NO_INTERVAL,
            "survival falls by 10.0 percentage points [5.0, 20.0]. These runs cannot tell",
        ),
        (
            (0.1, 0.05, 0.2),
            (-0.01, -0.02, -0.005),
            "is 1.00 percentage points [0.50, 2.00], in the case “without tier 2”",
        ),
        ((-0.1, -0.2, 0.1), (-0.01, -0.02, -0.005), "cannot tell whether one-year survival changes"),
        ((-0.1, -0.2, 0.1), NO_INTERVAL, "cannot tell whether any change affects one-year survival"),
    ],
)
def test_the_first_sentence_of_an_annex_follows_its_numbers(held, war, expected):
    assert expected in printed_annex({"without tier 2": held}, {"without tier 2": war})[0]


def game(worth, measures, noise=0.0):
    """Return outcomes for each subset of measures: 10 minus the subset's value, plus noise that all subsets share."""
    shared_noise = np.random.default_rng(1).normal(0, noise, 400)
    groups = [order[:size] for order in orders(measures) for size in range(measures + 1)]
    return {coalition(members, measures): 10 - worth(frozenset(members)) + shared_noise for members in groups}


def test_inactive_measures_are_set_to_zero():
    cases = coalitions(["sanctions", "military_support"], ["denial"])
    assert cases[AGREED] == {}
    assert cases["measures 00"] == {"measures.sanctions.denial": 0.0, "measures.military_support.denial": 0.0}
    assert cases["measures 10"] == {"measures.military_support.denial": 0.0}


def test_shares_of_independent_measures_are_what_each_prevents():
    worth = {0: 1.0, 1: 2.0, 2: 0.0}
    found = list(shapley(game(lambda members: sum(worth[each] for each in members), 3), 3, relative=True))
    assert [each.value for each in found] == pytest.approx([0.1, 0.2, 0.0])


def test_shares_add_up_to_the_effect_of_all_measures():
    def worth(members):
        return len(members) ** 2 / 4 + (2.0 if {0, 3} <= members else 0.0)

    for relative, total in ((True, 0.6), (False, -6.0)):
        found = list(shapley(game(worth, 4, noise=1.0), 4, relative))
        assert sum(each.value for each in found) == pytest.approx(total, rel=0.02)
        assert all(each.low <= each.value <= each.high for each in found)


def test_two_measures_that_work_only_together_share_equally_within_the_error_of_orders():
    found = list(shapley(game(lambda members: 4.0 if {0, 1} <= members else 0.0, 5), 5, relative=True))
    assert found[0].low <= 0.2 <= found[0].high and found[1].low <= 0.2 <= found[1].high
    assert found[0].value + found[1].value == pytest.approx(0.4)
    assert found[2].value == 0


def test_errors_of_shares_are_clustered_by_block():
    gain = np.repeat(np.random.default_rng(1).normal(1.0, 0.5, 100), 4)  # the same within a block
    outcomes = game(lambda members: gain * (0 in members), 2)
    independent, clustered, few = (
        next(shapley(outcomes, 2, False, blocks))
        for blocks in (None, np.arange(400) // 4, np.arange(400) // 80)
    )
    assert clustered.value == independent.value
    assert clustered.error == pytest.approx(2 * independent.error, rel=0.01)
    assert math.isnan(few.low)


@pytest.mark.slow
@pytest.mark.parametrize("name", listed_frameworks())
def test_every_built_in_framework_has_a_current_precomputed_briefing(name):
    again = f"`python -m ceasefire.documents.briefing.shipped {name}` simulates it again"
    made = shipped.load(name)
    assert made is not None, again
    data = json.loads((shipped.FOLDER / f"{name}.json").read_text("utf-8"))
    assert not shipped.why_outdated(name), again
    texts = str(with_numbers([*made.lead, made.sure, *map(vars, made.answers)], made.measured.numbers))
    assert len(made.answers) == 5 and "unknown number" not in texts and "[[" not in texts
    assert not re.search("(?<![Tt]hese runs )cannot tell|cannot be estimated|to tell|not estimated", texts)
    assert (data["runs"], data["seed"]) == (2000, 1) and "precomputed" in made.sure


@pytest.mark.usefixtures("unrendered")
def test_a_precomputed_page_says_so():
    assert "This briefing is precomputed, from 2,000 runs" in page(shipped.load("none"))


def test_monitoring_only_is_not_compared_with_itself():
    assert "compared with" not in shipped.load("observe-only").lead[0]
    assert "compared with" in shipped.load("none").lead[0]


def test_a_precomputed_briefing_simulates_only_the_arms_that_it_cites():
    arms = Counter(group.arm for group in cited_groups(design_of(brief_study("none", {}, 20, 1))))
    further = {f"{arm}-{kind}": 1 for arm in ("full", OBSERVE_ONLY) for kind in ("hardly", "strongly")}
    assert arms == {"full": 4, OBSERVE_ONLY: 1, UKRAINE_ACTS: 1, **further}


def test_a_briefing_has_the_numbers_of_its_runs():
    measured = simulate(brief_study("observe-only", {}, 8, 1))
    runs = over_sets(simulate_many, resolve("observe-only"), 1, range(8))
    expected = estimate(QUANTITIES[ONE_YEAR_SURVIVAL], Arm({**runs, "replication": np.arange(8)}))
    assert measured.get(ONE_YEAR_SURVIVAL, "marginally", AGREED).value == pytest.approx(expected.value)


@pytest.mark.usefixtures("unrendered")
def test_the_figure_of_a_briefing_names_the_reliability_that_halves_attacks(monkeypatch):
    monkeypatch.setattr("ceasefire.documents.briefing.briefing_files.has_typst", lambda: False)
    titles = []
    monkeypatch.setattr("matplotlib.axes.Axes.set_title", lambda _, title: titles.append(title))
    for reach in ((0.27, 0.21, 0.36), NONE):
        briefing_files(briefing_of(reach=reach, spared={0.05: LOW, 1.0: HIGH}))
    assert "reliability of 27% prevent half" in titles[0] and "prevent 80% of the attacks" in titles[1]


def test_precomputed_briefings_are_small():
    files = list(shipped.FOLDER.iterdir())
    assert {path.stem for path in files} == set(listed_frameworks())
    assert sum(path.stat().st_size for path in files) < 300_000


@pytest.mark.long
def test_a_precomputed_briefing_survives_a_round_trip():
    assert shipped.text_of(shipped.load("none")) == (shipped.FOLDER / "none.json").read_text("utf-8")


def test_a_precomputed_briefing_of_another_model_version_is_ignored(monkeypatch):
    monkeypatch.setattr(shipped, "CEASEFIRE_SEMANTICS", SEMANTICS + 1)
    assert shipped.load("multi-tier") is None
    assert shipped.load("../data/multi-tier") is None
