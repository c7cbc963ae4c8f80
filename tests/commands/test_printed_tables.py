"""Every printed number appears under the right heading and matches the stored tables."""

from __future__ import annotations

import re
import sys

import pandas as pd
import pytest

from analysis.results.study_results import Results
from environment.support.platforms import shell_join
from tests.support.command_line import ceasefire, printed, table_in
from tests.support.effect_tables import headline_of


def is_shown(cell, *values):
    """Whether the numbers of a cell are these values, rounded; an interval that is not known is left out."""
    if cell.startswith(">99%"):  # a share below 1 is never rounded up to 100%
        return 99.5 <= values[0] < 100 and is_shown(cell.removeprefix(">99%"), *values[1:])
    if cell.startswith("<0.1%"):  # nor is a positive risk rounded down to 0
        return 0 < values[0] < 0.05 and is_shown(cell.removeprefix("<0.1%"), *values[1:])
    texts, known = re.findall(r"-?[\d.]+", cell), [value for value in values if pd.notna(value)]
    return len(texts) == len(known) and all(
        abs(float(text) - value) <= 0.5001 * 10 ** -len(text.partition(".")[2])
        for text, value in zip(texts, known, strict=True)
    )


def ends(row, key, scale=100):
    return [scale * row[key + end] for end in ("", "_low", "_high")]


@pytest.fixture(scope="module")
def stored(stored_sweep):
    """The monitoring-only row; by reliability, the plan's rows of the section ``headline`` and of `Results.effects`."""
    headline, effect = headline_of(Results(stored_sweep)), Results(stored_sweep).effects()
    alone, plan = headline.query("arm == 'observe-only'").iloc[0], headline.query("arm == 'full'")
    assert abs(plan["holds"] - alone["holds"]).max() > 0.01, "else exchanged columns would look alike"
    return (
        alone,
        plan.set_index("reliability"),
        effect.query("outcome == 'violence'").set_index("reliability"),
    )


def test_effects_prints_each_number_under_its_heading(stored_sweep, stored):
    _, plan, effect = stored
    text = printed("effects", str(stored_sweep), "--section", "contrasts")
    table = table_in(re.sub(r"-{3,}", lambda rule: " " * len(rule[0]), text), "first")
    assert [*table] == ["0", "0.41", "1"]
    for point, row in zip(plan.index, table.values(), strict=True):
        assert is_shown(row["effect"], *effect.loc[point, ["effect", "low", "high"]])


def test_a_sweep_prints_each_number_under_its_heading(stored_sweep, stored):
    alone, plan, _ = stored
    ukraine_alone = Results(stored_sweep).estimate("survival_ukraine_alone").value
    table = table_in((stored_sweep.parent / "printed.txt").read_text("utf-8"), "partners' reliability")
    assert is_shown(table.pop("monitoring only")["60-day survival"], 100 * alone["holds"])
    assert is_shown(table.pop("Ukraine alone")["60-day survival"], 100 * ukraine_alone)
    assert [*table] == ["0%", "41% (assumed)", "100%"]
    for (_, own), row in zip(plan.iterrows(), table.values(), strict=True):
        assert is_shown(row["60-day survival"], 100 * own["holds"])
        [difference] = [cell for head, cell in row.items() if head.startswith("difference")]
        if difference not in ("reference", "about the same"):
            assert is_shown(difference.split()[0], 100 * (own["holds"] - ukraine_alone))
        assert is_shown(row["yearly risk of direct war"], 100 * own["war"])


@pytest.mark.usefixtures("unrendered")
def test_tables_show_commitments_kept_and_the_risk_of_war(tmp_path):
    study = 'runs = 16\ndays = 240\nsettings.violator = "strongly"\nparameters.reliability = [0.5, 1.0]\n'
    (tmp_path / "two.toml").write_text(study, "utf-8")
    text = printed("sweep", "two.toml", "--out", "out", "--workers", "1", cwd=tmp_path)
    results = Results(tmp_path / "out")
    runs = results.runs.query("arm == 'full'").groupby("reliability")
    kept = runs["commitments_kept"].sum() / runs["commitments_called"].sum()
    half, full = (round(100 * share) for share in kept)
    assert half != 50 and full < 100, "what is kept differs from the reliability"
    estimated = results.estimates.query("quantity == 'kept' and framework == 'multi-tier'")["estimate"]
    assert estimated.tolist() == pytest.approx(kept.tolist())
    assert "a Russia that attacks less renounces more" not in " ".join(text.split())
    assert headline_of(results)["kept"].max() == pytest.approx(kept.max())
    risks = runs["war_risk"].sum() / runs["days_survived"].sum() * 365
    for output in (text, printed("effects", "out", cwd=tmp_path)):
        table = table_in(output, "partners' reliability")
        for label, risk in zip(("50%", "100%"), risks, strict=True):
            assert risk > 1e-3 and is_shown(table[label]["yearly risk of direct war"].split()[0], 100 * risk)


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
def test_a_report_needs_no_extra_and_has_each_number_under_its_heading(
    stored_sweep, stored, tmp_path, monkeypatch
):
    for library in ("typst", "rocrate"):
        monkeypatch.setitem(sys.modules, library, None)
    words = ["report", str(stored_sweep), "--out", str(tmp_path)]
    done = ceasefire(*words)
    assert done.exit_code == 0 and f"--extra report ceasefire {shell_join(words)}" in done.stderr, done.output
    assert (tmp_path / "report.html").is_file() and (tmp_path / "tables" / "estimates.csv").is_file()
    assert not (tmp_path / "report.pdf").exists() and "report.pdf" not in done.stdout

    lines = (tmp_path / "tables" / "estimates.md").read_text("utf-8").splitlines()
    headings, _, *rows = ([cell.strip() for cell in line.strip("|").split("|")] for line in lines)
    alone, plan, _ = stored
    cases = [*(own for _, own in plan.iterrows()), alone]
    for cells, own in zip([*rows[: len(plan)], rows[-1]], cases, strict=True):
        row = dict(zip(headings, cells, strict=True))
        assert is_shown(row["60-day survival"], 100 * own["holds"])
        assert is_shown(row["major attacks a year"], own["attacks"])
        assert is_shown(row["yearly risk of direct war"], 100 * own["war"])


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
@pytest.mark.parametrize(("basis", "main_level"), [("", "calibrated"), ("fixed_parameters = true", "medium")])
def test_effects_names_the_incentive_as_the_sweep_does(basis, main_level, tmp_path):
    study = f'runs = 4\ndays = 10\nviolators = ["high"]\n{basis}\n[parameters]\nreliability = [0.1, 0.9]\n'
    (tmp_path / "study.toml").write_text(study, "utf-8")
    assert ceasefire("sweep", "study.toml", "--out", "runs", "--workers", "1", cwd=tmp_path).exit_code == 0
    for options in (["--reach", "0.5"], ["--section", "headline"]):
        lines = ceasefire("effects", "runs", *options, cwd=tmp_path).stdout.splitlines()
        first_cells = {line.partition("  ")[0] for line in lines}
        assert first_cells & {"low", "medium", "calibrated", "high"} == {main_level, "high"}
