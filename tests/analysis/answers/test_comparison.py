"""Over random designs, every result line has a pattern, and agrees with its table and with answer.csv."""

import random
import re
from dataclasses import replace

import numpy as np
import pytest
from matplotlib.figure import Figure
from matplotlib.text import Text

import ceasefire
from analysis.answers.exhibit_table import REFERENCE, SAME, UNCLEAR
from analysis.answers.patterns import Pattern
from analysis.estimation.over_assumptions import OverAssumptions
from analysis.estimation.quantities import RELATIVE_QUANTITIES
from analysis.estimation.vocabulary import vocabulary
from analysis.formats.answer_table import answer_table
from analysis.results.changes import ChangeResults
from analysis.wording.notes import SCALED_RISKS
from environment.errors import BadInput
from experiments.designs.study import parse_study
from experiments.settings.scenario import resolve
from tests.support.exhibits import NUMBER, number_in, statements
from tests.support.fixed_runs import fixed_sweep
from tests.support.invented_results import exact_sweep, invented
from tests.support.small_sweep import run_here
from tests.support.toy_designs import toy_results, with_outcomes

FACTORS = {
    "framework": ["multi-tier", "snapback", "ad-hoc"],
    "reliability": [0.0, 0.41, 0.9],
    "arrival_hours": [12, 36, 144],
    "rules.russia": ["rational", "prospect", "hawkish"],
    "state.USA.withdrawal_day": [30, 90, 9000],
    "state.TUR.takes_part": [0, 1],
}
CHANGES = (Pattern.RAISES, Pattern.LOWERS, Pattern.SAME, Pattern.UNCLEAR)
WORDS = {Pattern.SAME: SAME, Pattern.UNCLEAR: UNCLEAR}
SEEDS = [
    *range(3),
    *(
        pytest.param(seed, marks=pytest.mark.slow if seed < 40 else pytest.mark.long)
        for seed in range(3, 200)
    ),
]
SCALE = {"parameters": {"reliability": [0.2, 0.8]}}


def drawn(seed):
    """Return the answer about a random quantity, for up to three factors with no, weak, strong or joint effects."""
    rng = random.Random(seed)
    keys = rng.sample([*FACTORS], rng.choice([0, 1, 1, 1, 2, 2, 3]))
    steps = {key: {value: rng.choice([0, 0, 0.2, -2, 4]) for value in FACTORS[key]} for key in keys}
    crossing = rng.choice([0, 0.4, -0.4])

    def mean(point):
        own = [steps[key][point[key]] for key in keys] or [0]
        return 18 + sum(own) + crossing * own[0] * own[-1]

    values = {key: rng.sample(FACTORS[key], rng.randint(2, len(FACTORS[key]))) for key in keys}
    design = {"parameters": values or {"framework": ["multi-tier"]}}
    if len(keys) == 1 and rng.random() < 0.2:
        design["figure"] = {"ranking": rng.choice(["gains", "losses"])}
    options = {"runs": 80, "calibrated": rng.random() < 0.3, "survival": rng.choice([0.8, 1])}
    results = toy_results(design, mean, seed=seed, **options)
    names = [name for name, selection in vocabulary().items() if not selection.arm]
    rng.shuffle(names)
    known = next(name for name in names if results.tidy(name)["estimate"].notna().all())
    if set(keys) <= {"framework"} and "figure" not in design and rng.random() < 0.5:
        after = toy_results(design, lambda point: mean(point) + rng.choice([0, 3]), seed=seed, **options)
        results = ChangeResults(results, after.table, [{"reliability": 0.9}])
    name, baseline = rng.choice([known, known, "cost", "survival"]), rng.choice(["", "", "", "Ukraine alone"])
    try:
        return results.about(name, baseline)
    except BadInput as refusal:
        assert "with Ukraine alone" in str(refusal)  # a share of the partners' responses
        return results.about(name)


def shown(text):
    """Return the number with which a gap or a cell begins, as it is printed."""
    return re.match(NUMBER, text)[0]


def word_of(cell):
    return next((word for word in (SAME, UNCLEAR) if cell.endswith(word)), "")


@pytest.mark.parametrize("seed", SEEDS)
def test_every_result_line_has_a_pattern_and_agrees_with_the_table(seed):
    result = drawn(seed)
    exhibit = result.answer()
    assert 1 <= len(exhibit.results) <= 4 and len(exhibit.heads) <= 5 and len(exhibit.also) <= 3
    assert exhibit.results[0] == result.finding()
    levels = [shown(row[1]) for row in exhibit.rows if row[1] != "-"]
    for pattern, gaps in (statement for line in exhibit.results for statement in statements(line)):
        stated = [shown(gaps[name]) for name in ("before", "after", "level") if name in gaps]
        if "averaged" not in (gaps["others"] if pattern in CHANGES else " ".join(exhibit.results)):
            assert set(stated) <= set(levels), exhibit.text()
        if pattern in (Pattern.RAISES, Pattern.LOWERS):
            assert stated[0] != stated[1], exhibit.text()
            rise = number_in(stated[1]) - number_in(stated[0])
            assert rise >= 0 if pattern is Pattern.RAISES else rise <= 0, exhibit.text()
        if pattern in CHANGES and not gaps["others"]:
            rows = {re.sub(r"( \(assumed\))?(, \d+ runs)?$", "", row[0]): row for row in exhibit.rows}
            [reference] = [label for label, row in rows.items() if row[2] == REFERENCE]
            cell = rows[gaps["end"].strip("“”")][2]
            assert reference.startswith(gaps["start"].strip("“”")), exhibit.text()
            assert word_of(cell) == WORDS.get(pattern, ""), exhibit.text()
            assert word_of(cell) or cell.startswith("+" if pattern is Pattern.RAISES else "-"), exhibit.text()


@pytest.mark.parametrize("seed", SEEDS)
def test_every_verdict_follows_from_an_interval_in_answer_csv(seed):
    result = drawn(seed)
    exhibit, comparison = result.answer(), result.comparison
    rows = answer_table(exhibit).query("compared_with != ''")
    numbers = (
        rows[["estimate", "monte_carlo_low_95", "monte_carlo_high_95"]].to_numpy() / comparison.numbers.scale
    )

    def is_listed(change):
        wanted = [change.value, change.low, change.high]
        return np.isclose(numbers, wanted, rtol=1e-9, atol=1e-12, equal_nan=True).all(axis=1).any()

    for effect in comparison.effects:
        assert is_listed(effect.change.exported), exhibit.text()
    for row, cells in zip(comparison.table.cases, exhibit.rows, strict=True):
        if row.difference and row.difference.estimate.is_known:
            change, small = row.difference
            assert is_listed(change.exported), f"{row.label} in\n{exhibit.text()}"
            is_small = -small.size <= change.low and change.high <= small.size
            is_clear = change.low > 0 or change.high < 0
            assert word_of(cells[2]) == (SAME if is_small else "" if is_clear else UNCLEAR)


@pytest.mark.slow
def test_every_quantity_that_needs_a_baseline_has_an_exhibit_for_a_single_case():
    results = toy_results(
        {"parameters": {"framework": ["multi-tier"]}}, lambda point: 18, runs=80, survival=0.8
    )
    names = [name for name in RELATIVE_QUANTITIES if results.tidy(name)["estimate"].notna().all()]
    assert {"halted", "deterred"} <= {*names}
    for name in names:
        assert statements(results.about(name).answer().results[0])


@pytest.mark.slow
def test_the_random_designs_reach_every_pattern_of_a_comparison():
    lines = [line for seed in range(40) for line in drawn(seed).answer().results]
    patterns = {statement.pattern for line in lines for statement in statements(line)}
    assert patterns >= {*CHANGES, Pattern.BASELINE}


def test_a_scale_has_its_ends_the_assumed_value_and_ukraine_alone():
    design = {"parameters": {"reliability": [0, 0.41, 1]}}
    results = with_outcomes(design, lambda case: (0.55 + case["reliability"] / 3, 1, 0.05))
    exhibit = results.answer()
    none, assumed, full, alone, _ = (row[1] for row in exhibit.rows)
    assert exhibit.results[0].endswith(
        f"reliability from 0% to 100% raises one-year survival from {none} to {full}."
    )
    assert exhibit.results[1] == f"At 41%, as assumed, it is {assumed}. With Ukraine alone, it is {alone}."
    assert [row[0] for row in exhibit.rows] == [
        "0%",
        "41% (assumed)",
        "100%",
        "Ukraine alone",
        "monitoring only",
    ]
    assert exhibit == results.about("survival").answer()


@pytest.mark.parametrize(
    ("middle", "sentence"),
    [(30, "It peaks at 50%, with 29 deliveries a year."), (10, "It dips at 50%, with 9 deliveries a year.")],
)
def test_a_turn_within_a_scale_is_stated(middle, sentence):
    design = {"parameters": {"reliability": [0, 0.5, 1]}}
    results = toy_results(design, lambda case: middle if case["reliability"] == 0.5 else 20)
    assert sentence in results.about("cost").answer().results[1]


def test_a_turn_in_a_grid_follows_the_line_on_its_case():
    design = {"parameters": {"reliability": [0, 0.5, 1], "framework": ["multi-tier", "snapback"]}}
    results = toy_results(
        design, lambda case: 20 + 10 * (case["reliability"] == 0.5) + case["reliability"] * 4
    )
    lines = results.about("cost").answer().results
    patterns = [statement.pattern for line in lines for statement in statements(line)]
    assert patterns[:4] == [Pattern.RAISES, Pattern.PEAKS] * 2 and len(statements(lines[0])) == 1


def test_of_many_frameworks_the_best_is_compared_with_the_plan_and_the_runner_up():
    design = {"frameworks": ["snapback", "multi-tier", "ad-hoc", "collective-defence"]}
    exhibit = invented(design, (100, 0, 0.004), (0, 0, 0.004), (0, 400, 0.004), (800, 0, 0.004)).answer()
    assert exhibit.results == [
        "Changing the framework from the plan to collective defence raises one-year survival from 50% to 70%.",
        "Changing the framework from snapback to collective defence raises one-year survival from 52% to 70%.",
    ]
    assert "Under snapback, the risk of direct war is zero by assumption." in exhibit.caveats


@pytest.mark.slow
def test_frameworks_are_compared_within_each_case_that_moves_ukraine_alone(tmp_path, monkeypatch):
    monkeypatch.setattr("experiments.sweep.run_rounds", run_here)
    experts = {"Hawk": {"bad_faith": 0.6}, "Dove": {"reliability": 0.9}}
    small = {"runs": 40, "days": 120, "workers": 1, "progress": False, "figures": False}
    study = ceasefire.Study(frameworks=["plan", "snapback"], named={"expert": experts})
    results = ceasefire.sweep(study, out=tmp_path / "both", **small)
    rows, numbers = {row[0]: row for row in results.answer().rows}, answer_table(results.answer())
    for expert, settings in experts.items():
        alone = ceasefire.sweep(
            {"framework": ["plan", "snapback"]}, tmp_path / expert, settings=settings, **small
        )
        survival = 100 * alone.tidy("survival", "survival_ukraine_alone")["estimate"].to_numpy()
        assert rows[f"the plan, {expert}"][2] == REFERENCE
        assert number_in(rows[f"Ukraine alone (the plan, {expert})"][1]) == pytest.approx(
            survival[1], abs=0.51
        )
        gap = survival[2] - survival[0]
        cell = rows[f"snapback, {expert}"][2]
        assert (0 if cell == SAME else number_in(cell)) == pytest.approx(gap, abs=0.51)
        listed = numbers[(numbers["framework"] == "snapback") & (numbers["expert"] == expert)]
        assert np.isclose(listed["estimate"], gap).any()


def test_a_second_factor_is_averaged_unless_it_interacts():
    design = {"parameters": {"reliability": [0, 1], "arrival_hours": [18, 72]}}

    def others(mean):
        lines = toy_results(design, mean).about("cost").answer().results
        changes = [gaps for line in lines for pattern, gaps in statements(line) if pattern in CHANGES]
        return {gaps["others"].rpartition(": ")[2] for gaps in changes}

    assert others(lambda case: 20 + 9 * case["reliability"] + case["arrival_hours"] / 9) == {"averaged)"}
    assert others(lambda case: 20 + case["reliability"] * case["arrival_hours"]) == {
        "18 hours)", "72 hours)", "0%)", "100%)",
    }  # fmt: skip


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("exact", "ending"),
    [
        ([96, 98], "raises 30-day survival from 96% to 98%."),
        ([97.4, 97.6], "leaves 30-day survival about the same (97%)."),
    ],
)
def test_a_precise_change_is_stated_only_if_it_is_not_small(exact, ending):
    assert exact_sweep(*(percent / 100 for percent in exact)).finding().endswith(ending)


def test_a_large_grid_keeps_the_rows_that_the_result_names():
    values = [step / 50 for step in range(50)]
    results = toy_results(
        {"parameters": {"reliability": values}}, lambda case: 20 + case["reliability"], runs=8
    )
    exhibit = results.about("cost").answer()
    labels = [row[0] for row in exhibit.rows]
    assert len(labels) == 40 + 2 and labels[0] == "0%" and labels[-3] == "98%"
    assert "The table has 40 of 50 cases; answer.csv has all." in exhibit.caveats


def test_the_period_and_the_settings_are_given():
    design = SCALE | {"days": 730, "settings": {"army": 600_000}}
    exhibit = toy_results(design, lambda _: 20).about("cost", where={"reliability": 0.8}).answer()
    assert exhibit.given[:2] == ["period: two years", "size of Ukraine's army: 600,000 soldiers"]
    assert exhibit.given[2].endswith("reliability: 80%")


def test_a_parameter_with_one_value_is_given_and_a_replaced_setting_is_not():
    assert toy_results({"parameters": {"army": [600_000]}}, lambda _: 20).answer().given == [
        "size of Ukraine's army: 600,000 soldiers"
    ]
    changed = what_if({"incentive": "low"}, settings={"violator": "strongly"}).answer()
    assert "from high to low" in changed.results[0] and not changed.given


def test_only_a_unit_that_two_amounts_share_is_left_out():
    named = {
        "named": {
            "option": {"20 troops, kept": {"reliability": 0.2}, "60 troops, kept": {"reliability": 0.8}}
        }
    }
    exhibit = with_outcomes(named, lambda _: (0.6, 1, 0.05)).answer()
    assert "from “20 troops, kept” to “60 troops, kept”" in exhibit.results[0]


@pytest.mark.parametrize("quantity", ["survival", "major_attacks", "war_risk"])
@pytest.mark.parametrize("days", [30, 365])
def test_only_a_short_period_says_that_yearly_numbers_are_scaled_up(quantity, days):
    exhibit = fixed_sweep(12, float(days)).about(quantity).answer()
    assert (SCALED_RISKS in exhibit.caveats) == (days < 365)


def what_if(changes, after=0.9, **fields):
    design = {"frameworks": ["multi-tier"], **fields}
    before, changed = (
        with_outcomes(design, lambda _, level=level: (level, 1, 0.05)) for level in (0.6, after)
    )
    return ChangeResults(before, changed.table, [changes])


def test_a_what_if_names_the_old_and_the_new_value():
    assert "army from 800,000 to 600,000 soldiers raises" in what_if({"army": 600_000}).finding()
    assert "from never to day 30 raises" in what_if({"state.USA.withdrawal_day": 30}).finding()
    several = what_if({"army": 600_000, "reliability": 0.9, "troops": 10_000}).answer()
    for text in (several.results[0], several.rows[1][0]):
        assert all(value in text for value in ("600,000", "90% instead of 41%", "10,000"))
    assert "values" not in several.results[0] and several.rows[0][0] == "unchanged"
    assert several.given[0] == "size of Ukraine's army, new value: 600,000 soldiers (old: 800,000 soldiers)"


@pytest.mark.slow
def test_the_chart_and_the_caption_of_several_changes_give_their_values():
    changed = what_if({"army": 600_000, "reliability": 0.9, "state.Poland.takes_part": 0})
    drawn = " ".join(text.get_text() for text in changed.plot(Figure().subplots()).figure.findobj(Text))
    for text in (" ".join(drawn.split()), changed.caption()):
        assert all(words in text for words in ("600,000", "is 90%", "Poland stays out"))


def test_a_what_if_under_other_assumptions_has_their_mean_and_the_deciding_one():
    generator = np.random.default_rng(0)
    set_effects = generator.normal(0.3, 0.05, (100, 1)) + generator.normal(0, 0.01, (100, 4))
    ends = {"war.per_exchange": np.array([[0.1], [0.4]]) + generator.normal(0, 0.001, (2, 100))}
    varied = OverAssumptions(9, set_effects, ends, {"war.per_exchange": (0.01, 0.1)})
    exhibit = replace(what_if({"army": 600_000}), over_assumptions=varied).answer()
    [(pattern, gaps)] = statements(exhibit.results[1])
    assert (pattern, gaps["count"], gaps["difference"]) == (Pattern.ASSUMPTIONS, "9", "+30 points")
    assert gaps["span"] == f"{100 * varied.effect.p05:.0f} to {100 * varied.effect.p95:.0f}"
    assert exhibit.rows[2][0] == "with all assumptions varied" and exhibit.rows[2][2].startswith("+30 (")
    assert re.fullmatch(
        r"Measured to matter: .+ \(\+10 points at 1%; \+40 points at 10%\)\.", exhibit.rests_on[0]
    )
    assert any("only 100 sets" in warning for warning in exhibit.warnings)


@pytest.mark.parametrize(("lost", "is_listed"), [(400, True), (0, False)])
def test_a_lower_risk_is_listed_only_as_the_other_side_of_a_loss(lost, is_listed):
    exhibit = invented(SCALE, (0, 0, 0.02), (400 - lost, lost, 0.004)).answer()
    assert exhibit.also == ["Better: yearly risk of direct war, from 2.0% to 0.4% (at 80%)."] * is_listed


def test_an_accompanying_outcome_allows_for_as_many_comparisons_as_the_result():
    design = {"frameworks": ["multi-tier", "snapback", "ad-hoc"]}
    comparison = invented(design, (0, 0, 0.004), (400, 0, 0.02), (0, 400, 0.004)).about("survival").comparison
    [(_, risk)] = comparison.others.listed
    assert risk.difference.estimate.comparisons == comparison.effects[0].comparisons == 3


def test_none_removes_a_tier_wherever_a_setting_is_given():
    def studies(value):
        setting = {"framework.tier_3": value}
        designs = [
            {"frameworks": ["plan"], "settings": setting},
            {"parameters": {"framework.tier_3": ["kept", value]}},
            {"named": {"option": {"all": {}, "fewer": setting}}},
            {"points": [{"framework.tier_3": "kept"}, setting]},
        ]
        return [*(parse_study(design, "test") for design in designs), resolve(settings=setting).framework]

    assert studies(None) == studies("none")


def test_a_listed_case_says_what_is_kept():
    points = [{"troops": 20_000, "framework.tier_3": "none"}, {"troops": 60_000, "framework.tier_3": "kept"}]
    exhibit = with_outcomes({"points": points}, lambda _: (0.6, 1, 0.05)).answer()
    assert (
        "from “20,000 troops, US-led response: removed” to “60,000 troops, US-led response: kept”"
        in exhibit.results[0]
    )
