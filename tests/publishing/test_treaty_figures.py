"""The charts of the treaty's terms and of pressure plot the numbers that their labels name."""

from __future__ import annotations

import tomllib
from types import SimpleNamespace

import numpy as np
import pytest
from matplotlib.figure import Figure

from analysis.answers.varied_assumptions import varied_rows
from analysis.estimation.over_assumptions import OverAssumptions
from analysis.estimation.vocabulary import Measure
from analysis.formats.answer_table import answer_table
from analysis.formats.table_files import signed_csv
from analysis.wording.named_numbers import number, registry
from ceasefire.publishing.paper.plan import SOURCES, VARIED_TERMS, PaperResults, load_plan
from ceasefire.publishing.paper.terms_chart import TERMS, plot_worth, terms_finding
from ceasefire.publishing.paper.treaty_figures import charts_of, plot_concessions
from ceasefire.publishing.paper.varied_terms import varied_term_numbers

OPTIONS = ("agreed_line_withdrawal", "agreed_line_zone", "agreed_line_current", "no_agreement")
SHARES = {
    "firm": {"none": (0, 10, 0, 90), "on-kyiv-only": (20, 30, 0, 50), "on-both-sides": (5, 50, 0, 45)},
    "flexible": {"none": (2, 8, 50, 40), "on-kyiv-only": (4, 26, 35, 35), "on-both-sides": (1, 9, 60, 30)},
}


def invented(values):
    return registry(number(name, x, low=x - 0.01, high=x + 0.01) for name, x in values.items())


def term_numbers(**changes_and_losses):
    """Return the numbers of the chart of terms. A term that is not given has no effect, and no consistent sign."""
    values = {"treaty.holds.marginally.plan": 0.75, "treaty.war.marginally.plan": 0.004}
    ends = []
    for place, term in enumerate(TERMS):
        change, losses = changes_and_losses.get(term.case.replace("-", "_"), (0.0, 0.5))
        step = VARIED_TERMS[term.case]
        values |= {f"treaty.versus.holds.{term.case}": change, f"{step}.range": 2 * change}
        values |= {f"treaty.war.marginally.{term.case}": place / 100}
        values |= {f"{step}.losses": losses, f"{step}.gains": 1 - losses}
        key = "army_exponent" if term.case == "army" else ""
        ends += [
            number(f"{step}.deciding.{end}", x, what=key) for end, x in (("low", -0.02), ("high", -0.08))
        ]
    return invented(values) | registry(ends)


def test_each_term_has_one_row_and_the_largest_loss_comes_first():
    numbers = term_numbers(army=(-0.02, 0.8), us_late=(-0.07, 0.95), more_troops=(0.03, 0.6))
    plot, table = Figure().subplots(1, 2)
    list(plot_worth([plot, table], numbers))
    labels = [label.get_text() for label in plot.get_yticklabels()]
    assert len(labels) == len(TERMS) and labels[0].startswith("The US signs")
    cells = [[text.get_text() for text in table.texts if text.get_position()[1] == row] for row in range(5)]
    assert cells[0] == ["about 95%", "2.0%", "none stands out"]
    assert cells[1][:2] == ["about 80%", "0.0%"] and cells[1][2].split()[-3:] == ["−2.0", "to", "−8.0"]
    assert cells[4][0] == "about 40%", "the share of gains, since the default change is one"
    assert plot.lines[0].get_xydata()[0] == pytest.approx([-7, 0])
    assert plot.collections[0].get_segments()[0][:, 0] == pytest.approx([-15, -13])


@pytest.mark.parametrize("losses", [0.1, 0.5, 0.95])
def test_the_title_gives_the_sizes_however_often_the_signs_are_kept(losses):
    numbers = term_numbers(few=(-0.05, losses), army=(-0.02, 1 - losses), more_troops=(0.02, losses))
    assert terms_finding(numbers).endswith("by −5.0 to +2.0 points")


def test_without_the_runs_over_assumptions_the_chart_says_that_they_were_not_tried():
    numbers = {name: each for name, each in term_numbers().items() if name.startswith("treaty.")}
    plot, table = Figure().subplots(1, 2)
    list(plot_worth([plot, table], numbers))
    assert len(plot.collections) == len(TERMS), "only the lines of simulation error"
    assert "other assumptions not tried" in [text.get_text() for text in table.texts]


def test_the_labels_of_the_terms_state_the_values_that_were_simulated():
    cases = tomllib.loads((SOURCES / "treaty.toml").read_text("utf-8"))["named"]["case"]
    labels = {term.case: term.label for term in TERMS}
    assert labels.keys() == VARIED_TERMS.keys()
    for case, setting in (("more-troops", "troops"), ("army", "army"), ("us-late", "us_signature_day")):
        assert f"{cases[case][setting]:,}" in labels[case].partition("not ")[0]


@pytest.mark.slow
@pytest.mark.parametrize("decides", [True, False])
def test_the_numbers_of_a_term_are_those_of_its_answer(decides, tmp_path):
    rng = np.random.default_rng(1)
    sets = rng.normal(-0.03, 0.02, (40, 1)) + rng.normal(0, 0.01, (40, 20))
    means = {"war.per_exchange": (-0.03, -0.03), "army_exponent": (-0.02, -0.08 if decides else -0.02)}
    noise = rng.normal(0, 0.01, 50)
    ends = {key: np.add.outer(pair, noise) for key, pair in means.items()}
    varied = OverAssumptions(9, sets, ends, dict.fromkeys(ends, (0, 1)))
    results = PaperResults(load_plan(), tmp_path)
    rows = varied_rows(varied, {"case": "difference"}, Measure.named("survival"))
    results.folder("varied-army").mkdir()
    results.file("varied-army").write_bytes(signed_csv(answer_table(SimpleNamespace(numbers=lambda: rows))))
    numbers = registry(varied_term_numbers(results, "varied-army"))
    spread, high_end = numbers["varied-army.range"], numbers["varied-army.deciding.high"]
    assert (spread.low, spread.high) == pytest.approx((varied.effect.p05, varied.effect.p95))
    assert numbers["varied-army.losses"].value == pytest.approx(varied.share(-1).value)
    assert high_end.what == ("army_exponent" if decides else "")
    assert high_end.value == pytest.approx(-0.08 + noise.mean() if decides else np.nan, nan_ok=True)


def test_the_options_of_each_case_are_stacked_to_all_talks():
    shares = {
        f"pressure.{stance}-line.{option}.{case}": percent / 100
        for stance, cases in SHARES.items()
        for case, percents in cases.items()
        for option, percent in zip(OPTIONS, percents, strict=True)
    }
    line = Figure().subplots()
    list(plot_concessions([line], invented(shares)))
    bars = {stack.get_label(): stack for stack in line.containers}
    row = [label.get_text() for label in line.get_yticklabels()].index("pressure on Kyiv")
    assert (bars["ceded"][row].get_x(), bars["ceded"][row].get_width()) == pytest.approx((0, 0.2))
    assert bars["demilitarised"][row].get_x() == pytest.approx(0.2)
    assert [bar.get_width() for bar in bars["kept by Ukraine"]] == pytest.approx([0, 0, 0, 0.5, 0.35, 0.6])
    assert [bar.get_x() + bar.get_width() for bar in bars["no deal"]] == pytest.approx([1] * 6)


def test_a_chart_needs_its_step():
    assert charts_of(invented({"guarantee-years.pairs": 4})) == []
    stored = invented({"treaty.pairs": 4})
    assert [chart.name for chart in charts_of(stored)] == ["treaty"]
