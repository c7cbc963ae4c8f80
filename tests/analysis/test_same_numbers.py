"""Files, data frames, printed tables, figures and the web app show the same numbers for one study."""

from __future__ import annotations

import io
import json
from pathlib import Path

import numpy as np
import pandas as pd
import pytest
from matplotlib.figure import Figure

from analysis.documents.printed_sweep import percent
from analysis.effects.reach_text import reach_sentence
from analysis.estimation.quantities import HEADLINE
from analysis.figures import sweep as drawing
from analysis.results import Results
from ceasefire.page.tools.folders import stored_answer as stored
from environment.support.formatting import format_percent
from tests.support.command_line import printed, table_in

pytestmark = pytest.mark.slow
POINTS = (0.0, 0.5, 1.0)
STUDY = f"""
runs = 60
days = 150
violators = ["hardly", "strongly"]
outcomes = ["violence"]
parameters.reliability = {list(POINTS)}
"""


class Swept:
    """A study that was run once, what the command printed, and the figure that it drew."""

    def __init__(self, place: Path, patched: pytest.MonkeyPatch) -> None:
        (place / "same.toml").write_text(STUDY, "utf-8")
        self.folder, self.figures = place / "results", list[Figure]()

        def watched(figure: Figure, *given: str) -> dict[str, bytes]:
            self.figures.append(figure)
            return {}

        patched.setattr(drawing, "rendered", watched)
        words = ("--out", str(self.folder), "--workers", "1", "--all")
        self.printed = printed("sweep", str(place / "same.toml"), *words)
        self.results = Results(self.folder)
        own = self.results.headline()
        self.own = own[(own["violator"] == "marginally") & (own["arm"] == "full")].set_index("reliability")


@pytest.fixture(scope="module")
def swept(tmp_path_factory):
    with pytest.MonkeyPatch.context() as patched:
        return Swept(tmp_path_factory.mktemp("same"), patched)


@pytest.mark.usefixtures("svg_only")
def test_frames_and_the_report_hold_the_same_numbers(swept):
    effect = swept.results.effects().set_index("reliability")
    first = swept.results.headline()
    first = first[(first["violator"] == "marginally") & (first["arm"] == "full")].set_index("reliability")
    printed("report", str(swept.folder))
    numbers = json.loads((swept.folder / "report" / "numbers.json").read_text("utf-8"))
    for point in POINTS:
        same = [effect.loc[point, ["effect", "low", "high"]].to_numpy(float)]
        reported = numbers[f"same.effect.{point:g}"]
        same.append([np.nan if reported[end] is None else reported[end] for end in ("value", "low", "high")])
        for row in same[1:]:
            np.testing.assert_allclose(np.asarray(row, float), same[0], rtol=1e-8)
        for quantity in HEADLINE:
            value = swept.own.loc[point, quantity.key]
            assert first.loc[point, quantity.key] == pytest.approx(value, rel=1e-8)
            assert numbers[f"same.{quantity.key}.{point:g}"]["value"] == pytest.approx(value, rel=1e-8)


def test_printed_tables_show_the_main_incentive_to_attack(swept):
    effect = swept.results.effects().set_index("reliability")
    _, _, *first = table_in(swept.printed, "partners' reliability").values()
    summary = table_in(printed("effects", str(swept.folder)), "partners' reliability").values()
    for point, in_sweep, in_effects in zip(POINTS, first, summary, strict=True):
        holds, low, high = swept.own.loc[point, ["holds", "holds_low", "holds_high"]]
        assert in_sweep["150-day survival"] == format_percent(holds)
        assert (
            in_effects["150-day survival"] == f"{format_percent(holds)} [{100 * low:.0f}, {100 * high:.0f}]"
        )
        assert in_effects["violence prevented"] == percent(*effect.loc[point, ["effect", "low", "high"]])


def test_sweep_and_effects_print_the_same_threshold(swept):
    table = swept.results.reach(0.5)
    row = table[(table["outcome"] == "attacks") & (table["violator"] == "marginally")].iloc[0].to_dict()
    sentence = reach_sentence(row)
    assert sentence in " ".join(swept.printed.split())
    assert sentence in " ".join(printed("effects", str(swept.folder), "--section", "reach").split())


def test_the_figure_shows_the_same_effects(swept):
    effect = swept.results.effects().sort_values("reliability")["effect"].to_numpy(float)
    lines = [
        line
        for axes in swept.figures[0].axes
        for line in axes.get_lines()
        if len(line.get_xdata()) == len(POINTS)
    ]
    assert any(np.allclose(np.asarray(line.get_ydata(), float), 100 * effect) for line in lines)


def test_the_page_has_the_same_numbers(swept):
    shown = stored(swept.folder.parent, {"folder": swept.folder.name})
    assert shown["rows"] == swept.results.answer().rows
    survival = pd.read_csv(io.StringIO(shown["csv"])).query("quantity == 'survival'")
    assert survival["estimate"].tolist() == pytest.approx(swept.own["holds"].tolist(), abs=1e-5)
