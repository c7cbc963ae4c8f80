"""Rankings order their cases, mark noise and name the cheapest worthwhile change."""

import numpy as np
import pytest
from matplotlib.figure import Figure

from analysis.estimation.estimates import Estimate
from analysis.wording.notes import COST_NOTE
from ceasefire.documents.briefing.cases import CHANGES
from environment.data import tables
from experiments.designs.study import load_study
from tests.support.command_line import ROOT, printed
from tests.support.invented_results import ranked
from tests.support.toy_designs import toy_results


@pytest.mark.slow
def test_the_cheapest_change_must_be_clear_and_gain_five_points():
    cases = {"small": (16, 0, 1.0), "dear": (80, 0, 50.0), "noisy": (150, 126, 2.0), "cheap": (40, 0, 35.0)}
    results = ranked("gains", cases)
    table = results.summary()
    assert [*table.index] == ["as agreed", "dear", "cheap", "noisy", "small"]
    assert [*table["change"]] == pytest.approx([0, 0.2, 0.1, 0.06, 0.04])
    assert [*table["clear"]] == [False, True, True, False, True]
    assert [row[0] for row in results.answer().rows if row[2].endswith("unclear")] == ["noisy"]
    assert (results.facts.cases.ranked[0], results.facts.worthwhile) == (2, [4, 2])
    assert "Cheapest clear gain of at least 5 points: “cheap”." in results.answer().caveats
    assert table.loc["cheap", "cost"] == pytest.approx(35)
    drawn = {line.get_label(): line.get_xdata()[0] for line in results.plot(Figure().subplots()).lines}
    assert [drawn[case] for case in cases] == [*table["change"][[*cases]]]


def test_a_ranking_shows_what_each_case_costs():
    exhibit = ranked("gains", {"dear": (80, 0, 50.0)}).answer()
    assert exhibit.heads[-1].startswith("cost") and [row[-1] for row in exhibit.rows[:2]] == ["30", "50"]
    assert COST_NOTE in exhibit.caveats


@pytest.mark.slow
def test_a_loss_that_is_clear_alone_is_noise_among_many_cases():
    loss = {"Netherlands": (38, 62, 30.0)}  # 2.4 standard errors
    assert ranked("losses", loss).summary().loc["Netherlands", "clear"]
    many = ranked("losses", {f"state {k}": (20, 20, 30.0) for k in range(20)} | loss)
    assert not many.summary()["clear"].any() and many.summary().index[1] == "Netherlands"
    assert many.answer().rows[1][0] == "without the Netherlands" and "no clear difference" in many.finding()


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
def test_a_change_has_the_same_interval_and_verdict_in_the_ranking_and_in_about(seed):
    random = np.random.default_rng(seed)
    most_changed = random.choice([4, 8, 40], 13)
    cases = {f"case {k}": (*random.integers(most, size=2), 30.0) for k, most in enumerate(most_changed)}
    results = ranked("gains", cases | {"five runs": (5, 0, 30.0)})
    ranking = results.summary().drop("as agreed")
    for answer in (results.about("survival"), results.about("survival", "monitoring only")):
        effects = answer.main_effects(by_case=True).set_index("end").loc[ranking.index]
        assert [*effects["clear"]] == [*ranking["clear"]]
        assert [*effects["low"]] == pytest.approx([*ranking["change_low"]])
        assert [*effects["high"]] == pytest.approx([*ranking["change_high"]])


def test_the_study_and_the_reference_page_list_every_partner():
    partners = [state for state in tables.states() if state.group != "ukraine"]
    absent = {state.name: {f"state.{state.iso3}.takes_part": 0} for state in partners}
    assert load_study("states").named["without"] == {"nobody": {}} | absent
    page = (ROOT / "docs" / "reference" / "generated" / "states.md").read_text("utf-8")
    for state in partners:
        fights = "no" if state.neutral or state.rules_out_troops else "yes"
        assert (
            f"{state.name} | {state.iso3} | {state.weight} | {state.will:.2f} | {fights} | {state.pledge}"
            in page
        )


def test_levers_that_the_briefing_simulates_have_its_settings():
    shared = (
        "United States committed",
        "slow response",
        "verification 9 in 10",
        "repeated breaches",
        "forces in place",
    )
    assert all(CHANGES[name].settings in load_study("levers").named["change"].values() for name in shared)


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_the_numbers_of_a_ranking_are_reported_and_traced(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("ceasefire.documents.report.report_files.has_typst", lambda: False)
    study = 'figure.ranking = "gains"\nparameters.reliability = [0.1, 0.5, 1.0]\n'
    (tmp_path / "own.toml").write_text(study, "utf-8")
    printed("sweep", "own.toml", "--runs", "40", "--days", "90", "--workers", "1", "--out", "out")
    printed("report", "out")
    for name in ("survival.1.vs.0.1", "cost.1"):
        assert printed("trace", f"own.{name}", "--report", "out/report").endswith(": equal\n")


def test_a_change_of_less_than_three_runs_is_noise_whatever_its_interval(monkeypatch):
    ranking = ranked("gains", {"tiny": (0, 0, 30.0)}).facts
    for runs, clear in ((400, False), (4000, True)):
        monkeypatch.setattr(
            ranking.table, "get", lambda *_, runs=runs: Estimate(0.002, 0.001, 0.003, runs=runs)
        )
        assert ranking.change(1).is_clear is clear


COUNTS = {"as agreed": 20, "Russia has a veto": 30, "drones patrol": 17, "the commander acts": 14}
"""The yearly count of everything in each case."""


def counted_cases(order, counts=COUNTS, **options):
    named = {"option": {label: {"reliability": k / 10} for k, label in enumerate(counts)}}
    design = {"named": named, "figure": {"ranking": order}}
    return toy_results(design, lambda values: counts[values["option"]], **options)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("order", "rows"),
    [
        ("gains", ["as agreed", "the commander acts", "drones patrol", "Russia has a veto"]),
        (
            "losses",
            ["unchanged", "without Russia has a veto", "without drones patrol", "without the commander acts"],
        ),
    ],
)
def test_a_ranking_of_another_quantity_leads_with_its_first_case(order, rows):
    outages = counted_cases(order).about("outages")
    assert outages.finding().startswith(f"Changing the case from “{rows[0]}” to “{rows[1]}”")
    assert [row[0] for row in outages.answer().rows[:4]] == rows


def test_the_best_case_has_the_most_of_a_quantity_of_which_more_is_better():
    results = ranked("gains", {"war is likelier": (0, 150, 1.0), "it helps": (40, 0, 1.0)})
    assert "to “it helps” raises one-year survival from 50% to 60%" in results.finding()


def test_no_change_is_better_than_the_reference_if_only_a_harm_is_clear():
    counts = {"as agreed": 20, "Russia has a veto": 30, "drones patrol": 20}
    best, worst = counted_cases("gains", counts).about("outages").answer().results[:2]
    assert "“drones patrol”" in best and "lowers" not in best
    assert "“Russia has a veto” raises" in worst


def test_several_quantities_share_the_order_of_the_first():
    rows = counted_cases("gains").about(["outages", "cost"]).answer().rows
    labels = [row[1] for row in rows if row[1] in COUNTS]
    assert labels == ["as agreed", "the commander acts", "drones patrol", "Russia has a veto"] * 2


def test_ranking_a_quantity_keeps_its_exported_rows_in_the_order_of_the_study():
    outages = counted_cases("gains").about("outages")
    assert outages.tidy()["option"].tolist() == [*COUNTS]
    assert outages.main_effects()["end"].tolist() == ["Russia has a veto"]
