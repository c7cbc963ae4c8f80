"""The charts of the treaty's terms and of pressure plot the numbers that their labels name."""

from __future__ import annotations

import tomllib

import pytest
from matplotlib.figure import Figure

from analysis.formats.named_numbers import number, registry
from ceasefire.publishing.paper.plan import SOURCES
from ceasefire.publishing.paper.treaty_figures import TERMS, charts_of, plot_concessions, plot_worth

OPTIONS = {
    "line": ("agreed_line_withdrawal", "agreed_line_zone", "agreed_line_current", "no_agreement"),
    "army": ("agreed_army_600", "agreed_army_800", "agreed_army_uncapped", "no_agreement"),
}
SHARES = {
    "firm": {"none": (0, 10, 0, 90), "on-kyiv-only": (20, 30, 0, 50), "on-both-sides": (5, 50, 0, 45)},
    "flexible": {"none": (2, 8, 50, 40), "on-kyiv-only": (4, 26, 35, 35), "on-both-sides": (1, 9, 60, 30)},
}


def invented(values):
    return registry(number(name, x, low=x - 0.01, high=x + 0.01) for name, x in values.items())


def plotted(plot, values):
    panels = Figure().subplots(1, 2)
    list(plot(panels, invented(values)))
    return panels


def test_each_term_is_plotted_in_its_own_row_and_each_term_of_years_at_its_tick():
    changes = {term.number: (row - 5.5) / 100 for row, term in enumerate(TERMS)}
    lasting = {
        f"guarantee-years.lasts.{years}.{speed}": share + years / 1000
        for years in (5, 15, 50)
        for speed, share in (("fast", 0.2), ("slow", 0.1))
    }
    first_year, twenty_years = plotted(plot_worth, changes | lasting)
    labels = [label.get_text() for label in first_year.get_yticklabels()]
    shown = {labels[text.xy[1]]: text.get_text() for text in first_year.texts}
    assert shown["51% reliability instead of 41%"] == "−5.5"
    assert shown["a guarantee signed on day 180"] == "+4.5"
    assert [label.get_text() for label in twenty_years.get_xticklabels()] == ["5", "15", "50"]
    fast, slow = (line.get_ydata() for line in twenty_years.lines)
    assert [*fast, *slow] == pytest.approx([0.205, 0.215, 0.25, 0.105, 0.115, 0.15])


def test_the_labels_of_the_terms_state_the_values_that_were_simulated():
    cases = tomllib.loads((SOURCES / "treaty.toml").read_text("utf-8"))["named"]["case"]
    labels = {term.number.rpartition(".")[2]: term.label for term in TERMS}
    assert labels.keys() <= cases.keys()
    assert labels["reliable"].startswith(f"{cases['reliable']['reliability']:.0%} ")
    for case, setting in (("more-troops", "troops"), ("fewer-troops", "troops"), ("army", "army")):
        assert f"{cases[case][setting]:,}" in labels[case].partition("instead")[0]
    assert labels["late"].endswith(f"day {cases['late']['signature_day']}")


def test_the_options_of_each_case_are_stacked_to_all_talks():
    shares = {
        f"pressure.{stance}-{issue}.{option}.{case}": percent / 100
        for issue, options in OPTIONS.items()
        for stance, cases in SHARES.items()
        for case, percents in cases.items()
        for option, percent in zip(options, percents, strict=True)
    }
    line, _ = plotted(plot_concessions, shares)
    bars = {stack.get_label(): stack for stack in line.containers}
    row = [label.get_text() for label in line.get_yticklabels()].index("pressure on Kyiv")
    assert (bars["ceded"][row].get_x(), bars["ceded"][row].get_width()) == pytest.approx((0, 0.2))
    assert bars["demilitarised"][row].get_x() == pytest.approx(0.2)
    assert [bar.get_width() for bar in bars["kept"]] == pytest.approx([0, 0, 0, 0.5, 0.35, 0.6])
    assert [bar.get_x() + bar.get_width() for bar in bars["no deal"]] == pytest.approx([1] * 6)


def test_a_chart_needs_all_of_its_steps():
    assert charts_of(invented({"treaty.pairs": 4})) == []
    stored = invented({"treaty.pairs": 4, "guarantee-years.pairs": 4})
    assert [chart.name for chart in charts_of(stored)] == ["treaty"]
