"""Call the adapters in compat/ by their released names."""

from __future__ import annotations

import shutil
from importlib import import_module

import numpy as np
import pandas as pd
import pytest

from analysis.closed_forms import closed_forms
from analysis.results import Results
from environment import loop
from environment.errors import BadInput
from environment.parties import CALLED, CAME, COMING, WILL_NOT
from environment.state import DELIVERED, OPENED, WAITING
from experiments import compiled
from experiments.designs.study import parse_study
from experiments.settings.scenario import resolve
from experiments.sweep import design_of
from tests.support.command_line import ROOT


def test_work_simulates_the_same_runs_with_its_released_arguments():
    records = compiled.packed(resolve(days=20))
    room, out = loop.room(records, 1024), np.zeros((2, loop.WORDS), np.int64)
    blank, both = room.raw[0].copy(), np.arange(2)
    loop.work(
        loop.RUN_MANY, records.world, room.states, room.raw, blank, room.heap, room.later, room.days,
        np.zeros(0, loop.ROW), 1, 0, both, both, out, int(records.world[0]["horizon"]) + 1, 0,
    )  # fmt: skip
    assert out.tobytes() == compiled.results_of(records, 1, range(2)).tobytes()


def test_outlook_reads_a_tiers_status_from_the_state_alone():
    state = compiled.live_run(resolve(days=2), 1, 0).state
    state["c_status"][0, :4], state["c_failed"][0, :4] = (
        (DELIVERED, OPENED, OPENED, WAITING),
        (True, True, False, False),
    )
    outlook = import_module("environment.questions").outlook
    assert [outlook(state, 0, k) for k in range(4)] == [CAME, WILL_NOT, CALLED, COMING]


def test_parties_in_python_are_found_in_a_compiled_scenario():
    packing, rule = (
        import_module("agents.packing"),
        f"{ROOT / 'examples' / 'cautious_neighbour.py'}:CautiousNeighbour",
    )
    world = resolve(settings={"rules.russia": rule}).world
    assert packing.custom_parties(world) == {"rules_russia": rule}
    with pytest.raises(BadInput, match=r"rules\.russia"):
        packing.refuse_custom(world)


def test_a_standalone_russia_expects_nothing_before_entry_into_force():
    russia = import_module("analysis.effects.theory").StandaloneRussia(resolve(days=2))
    assert russia.expects(1, 0.0, 1.0, False) == 0 < russia.expects(1, 0.0, 1.0, True)


def test_copies_are_written_beside_a_table(tmp_path):
    (tmp_path / "effect.csv").write_text("effect\n0.5\n", "utf-8")
    import_module("analysis.documents.tables").write_copies([tmp_path / "effect.csv"])
    assert pd.read_stata(tmp_path / "effect.dta")["effect"].tolist() == [0.5]
    assert pd.read_excel(tmp_path / "effect.xlsx", engine="calamine")["effect"].tolist() == [0.5]


def test_paired_estimates_keep_their_arguments():
    estimates, old = import_module("analysis.estimates"), import_module("analysis.effects.estimates")
    values = np.arange(1.0, 61.0)
    ratio, influence = estimates.ratio_of_means(values, np.full(60, 2.0))
    assert ratio == pytest.approx(15.25) and influence == pytest.approx((values - 30.5) / 2)
    wide, narrow = (estimates.influence_estimate(ratio, influence, level) for level in (0.99, 0.8))
    assert wide.low < narrow.low < ratio < narrow.high < wide.high
    assert old.share_of(3 * values, 2 * values, 4 * values, 0.9).value == pytest.approx(0.25)


def test_number_formats_of_the_printed_answer():
    shown = import_module("analysis.documents.shown")
    assert [shown.of_100(x) for x in (0.001, 0.5, 0.999)] == ["fewer than 1", "50", "more than 99"]
    assert (shown.from_to(0.5, 0.6), shown.from_to(0.5, 0.51)) == (("50", "60"), ("50.0", "51.0"))
    assert (shown.between_ends("war", 0.001, 0.02), shown.capital("the US")) == ("0.1 to 2.0", "The US")
    table = import_module("analysis.documents.findings").folded_table(
        "One", [{"a": "x|y"}], {"A": lambda r: r["a"]}
    )
    assert "<summary>One" in table and r"x\|y" in table


@pytest.mark.slow
def test_tables_of_a_study_equal_those_of_its_results(stored_sweep):
    results, tables = Results(stored_sweep), import_module("analysis.effects.study_tables")
    study, runs = results.study, results.runs
    pd.testing.assert_frame_equal(tables.StudyTables(study, runs).effects, results.all_effects)
    pd.testing.assert_frame_equal(
        import_module("commands.sweep_results").Estimates(stored_sweep).headline, results.levels
    )
    assert [*tables.study_headline(runs, study)["holds"]] == [*results.headline()["holds"]]
    assert tables.has_own_clauses(study, [resolve()])
    alone = tables.runs_without_partners(study, runs[runs["replication"] < 2])
    assert [*alone["violence"]] == [*results.without_partners.query("replication < 2")["violence"]]
    text = import_module("analysis.documents.tables").csv_with_parameters(
        "parameter,value\nreliability,0.41\n", study
    )
    assert "reliability" in text.splitlines()[0].split(",")


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_a_conclusion_prints_the_answer_and_writes_the_tables(stored_sweep, tmp_path, capsys):
    printing, folder = (
        import_module("commands.sweep_results"),
        shutil.copytree(stored_sweep, tmp_path / "copy"),
    )
    (folder / "effect.csv").unlink()
    study, table, failed = printing.Conclusion(lambda: None, None, True).finish(folder)
    assert (folder / "effect.csv").read_bytes() == (stored_sweep / "effect.csv").read_bytes() and not failed
    assert capsys.readouterr().out == f"{Results(stored_sweep)}\n"
    printing.print_more(study.model_copy(update={"precision": 0.5}), table, folder)
    assert capsys.readouterr().out.startswith("40 paired replications per row.")


@pytest.mark.slow
def test_posterior_means_of_a_scenario_and_their_sentences():
    likely, shown = import_module("analysis.likely"), import_module("analysis.documents.shown")
    scenario = resolve(days=5)
    arms = likely.three_arms(scenario)
    assert len({likely.arm_name(arm) for arm in arms}) == 3 and not arms[2].framework.tiers
    gain, numbers = likely.stored_gain(scenario), shown.shown_draws(likely.stored_draws(scenario))
    assert numbers["holds"].value == shown.guessed(gain)["holds"].value > 0.9
    assert "partners make" in shown.added_sentence(scenario, numbers, " of 100", "the plan", "partners")
    assert f": {shown.of_100(numbers['holds'].value)} instead of" in shown.whole_sentence(numbers, "the plan")
    assert numbers["war"].cell("war") in shown.price_sentence(numbers)
    draws = import_module("analysis.documents.briefing.measurements").posterior_draws(scenario)
    assert shown.shown_draws(draws)["holds"].value == numbers["holds"].value
    assert likely.renew_stale() is None

    changes = import_module("analysis.documents.printed_changes")
    study = parse_study(
        {"name": "n", "title": "T", "question": "Q?", "days": 5, "frameworks": ["multi-tier"]}, "test"
    )
    summary = import_module("analysis.documents.printed_sweep").Summary(study, gains={0: gain})
    change = changes.Change({"measures.denial": 3.0}, {0: (gain.full, gain.acts)})
    assert "measures.denial" in " ".join(changes.change_lines(summary, change, {0: gain}))
    assert "moves it most: at 3, by 0.0" in " ".join(changes.assumption_lines(summary, [change]))


@pytest.mark.slow
def test_arms_of_the_web_app_are_simulated_with_their_parameters_as_given():
    scenario = resolve(days=5)
    (arm,) = import_module("page.answers").simulate_arms([scenario], 2, 7)
    assert [*arm.runs["violence"]] == [*compiled.simulate_many(scenario, 7, range(2))["violence"]]


def test_sections_on_drivers_and_patterns_list_the_rows_of_their_files(tmp_path):
    files = {
        "study.toml": "runs = 4\n",
        "sensitivity.csv": "at,outcome,rank,parameter,variance,noise,total,total_low,total_high,first,first_low,"
        "first_high\n,effect,1,measures.denial,1,0,0.5,0.4,0.6,0.3,0.2,0.4\n",
        "patterns.csv": "what,target_low,target_high,unit,ours,low,high,median,post_low,post_high,use,verdict\n"
        "first breach,1,3,days,2,1,4,5,4,inf,fitted,met\n",
        "other-ceasefires.csv": "what,observed_low,observed_high,unit,ours,low,high,verdict\nA,7,7,days,8,6,9,met\n",
    }
    for name, text in files.items():
        (tmp_path / name).write_text(text, "utf-8")
    findings = import_module("analysis.documents.findings")
    assert "0.50 [0.40, 0.60]" in findings.drivers_section(tmp_path)
    patterns = findings.patterns_section(tmp_path)
    assert all(text in patterns for text in ("1 to 3 days", "later]", "| 7 days"))


@pytest.mark.slow
def test_the_second_tier_is_more_likely_with_reliable_partners(stored_sweep):
    study = Results(stored_sweep).study
    theory = closed_forms(study, design_of(study).scenarios, stored_sweep)
    reliabilities, chances = zip(
        *import_module("analysis.effects.theory").second_tier(study, theory), strict=True
    )
    assert reliabilities == (0, 0.41, 1) and chances[0] < chances[1] < chances[2]
