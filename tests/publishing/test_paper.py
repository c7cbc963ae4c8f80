"""Test the working paper and the findings on small simulations of all their studies."""

from __future__ import annotations

import hashlib
import io
import json
import math
import os
import re
import shutil
from functools import partial
from pathlib import Path
from pkgutil import resolve_name
from typing import Any

import pandas as pd
import pytest
from click.testing import CliRunner, Result

import ceasefire
from analysis.estimation.quantities import QUANTITIES, SURVIVAL_TO_HORIZON
from analysis.estimation.quantity_estimates import estimate_change
from analysis.formats.rendering import typeset
from analysis.storage.results_folder import open_results
from analysis.wording.named_numbers import read_numbers, registry
from ceasefire.api.in_memory import results_in_memory
from ceasefire.api.sweeps import comparison
from ceasefire.commands import findings, regeneration
from ceasefire.commands.paper import make_results, unmade
from ceasefire.documents.report.earlier_names import successor
from ceasefire.documents.report.sections import folder_result, sections_of
from ceasefire.publishing.findings import HEADLINE_BEGINS, HEADLINE_ENDS, main_claims
from ceasefire.publishing.findings import TEXTS as PAGE
from ceasefire.publishing.paper import model_inputs, working_paper
from ceasefire.publishing.paper import plan as paper_plan
from ceasefire.publishing.paper.archive import MANIFEST, MARK, write_archive, write_paper
from ceasefire.publishing.paper.claims import (
    ABSENT,
    UNSUPPORTED,
    UnsupportedClaim,
    load_claims,
    refuse_unsupported,
)
from ceasefire.publishing.paper.paper_numbers import study_numbers
from ceasefire.publishing.paper.plan import (
    PRESSURE_CHECKS,
    SOURCES,
    VARIED_ASSUMPTIONS,
    VARIED_TERMS,
    PaperResults,
    load_plan,
)
from ceasefire.publishing.paper.questions import answers_file, store_answers
from ceasefire.publishing.paper.selections import SELECTIONS, open_study, point_at
from ceasefire.publishing.paper.table_numbers import other_numbers
from ceasefire.publishing.paper.working_paper import (
    MAIN,
    NAME_PATTERNS,
    build_paper,
    read_studies,
    refuse_other_model,
)
from ceasefire.publishing.trace import CALCULATIONS
from ceasefire.solvers.learning.result import LearningResult
from environment.errors import BadInput, CeasefireError
from experiments import sweep
from experiments.designs.design import with_merged_baselines
from experiments.designs.study import NESTED, load_study, override
from experiments.storage.finishing import mark_finished
from experiments.storage.folder import store_file
from tests.publishing.findings_code import not_printed
from tests.support.small_sweep import run_here
from tests.support.stored_sweeps import rendering_nothing
from tests.support.typst_prose import Prose, prose

pytestmark = pytest.mark.long_fixtures("home")
RUNS = 4
OTHER_RESULTS = {
    "validation": "name,pattern,what,target_low,target_high,unit,ours,low,high,median,post_low,post_high,use,verdict\n"
    "recorded,P1,records a day,260,1100,records/d,644.2,635,654,640,500,800,fitted,inside\n"
    "forces,P4,rate ratio,0.28,0.54,rate ratio,0.251,0.17,0.32,0.26,0.1,0.4,held out,touches\n"
    "observers,P4,rate ratio,0.8,1,rate ratio,0.95,0.88,1.03,0.97,0.8,1.1,held out,inside\n"
    "shape,P4,shape,0.35,0.75,shape,0.7,0.6,0.8,0.7,0.6,1,held out,inside\n"
    "alive_1826,P4,alive after five years,0.09,0.36,share,0.29,0.22,0.34,,,,held out,inside\n"
    "strong,P2,first days,-0.95,-0.82,share,-0.73,-0.74,-0.72,,,,by construction,outside\n"
    "prompt_response,P7,prompt,0.21,0.445,share,0.7,0.68,0.72,,,,held out,outside\n"
    "force_major,P7,sent,0.117,0.546,share,0.7,0.66,0.77,,,,not a test,not compared\n"
    "fire_lesser,P7,lesser,0.033,0.108,share,0,0,0,,,,held out,outside\n"
    "fire_major,P7,major,0.117,0.546,share,0.4,0.3,0.5,,,,held out,inside\n",
    "signs": "name,outcome,expected,violator,difference,low,high,verdict\n"
    "one,violence,falls,marginally,-2,-3,-1,as expected\ntwo,violence,rises,strongly,-8,-12,-5,WRONG\n",
    "guarantees": "runs\n9\n",
    "all-assumptions": "quantity,mean,low,high,median,p05,p95,sets,runs\n"
    "contribution,0.1,0.08,0.12,0.03,-0.04,0.53,400,40\ngain,0.2,0.17,0.23,0.14,-0.03,0.75,400,40\n"
    "holds-monitoring-only,0.5,0.45,0.55,0.5,0.1,0.9,400,40\n"
    "war,0.011,0.009,0.013,0.005,0,0.041,400,40\nharm,0.025,0.01,0.04,,,,400,40\nhelp,0.4,0.35,0.45,,,,400,40\n",
}
"""Invented CSV results of validation and talks, which would be slow to simulate."""
OTHER_RESULTS |= dict.fromkeys(("pressure", *PRESSURE_CHECKS), OTHER_RESULTS["guarantees"])
OTHER_RESULTS["contribution-drivers"] = (
    SOURCES.parent / "docs/findings/estimates/contribution-drivers.csv"
).read_text("utf-8")
OTHER_RESULTS |= dict.fromkeys(VARIED_ASSUMPTIONS, OTHER_RESULTS["all-assumptions"])
OTHER_CEASEFIRES = (
    "name,what,unit,observed_low,observed_high,ours,low,high,verdict\n"
    "one,days until war,d,1043,1043,1450,30,inf,inside\n"
)
TEXTS = {
    path.relative_to(SOURCES).as_posix(): path.read_text(encoding="utf-8") for path in SOURCES.rglob("*.typ")
}
ASKED = "numbers", "parameters", "claims", "tables", "figures"


def simulate_studies(folder, names):
    """Simulate some studies of the paper with a few runs."""
    plan = load_plan()
    with pytest.MonkeyPatch.context() as patched, rendering_nothing():
        patched.setattr(sweep, "run_rounds", run_here)
        for name in names:
            each = plan.studies[name]
            arms = NESTED if "--split" in PaperResults(plan, folder).command(name) else None
            study = with_merged_baselines(override(each.load(), "test", arms=arms))
            sweep.run_sweep(study, folder / name, runs=RUNS, progress=False)
            mark_finished(folder / name)
            store_answers(PaperResults(plan, folder), name, workers=1)


@pytest.fixture(scope="session")
def home(tmp_path_factory):
    """Simulate every study of the paper with a few runs, and return the folder of results."""
    folder, plan = tmp_path_factory.mktemp("paper-results"), load_plan()
    simulate_studies(folder, plan.studies)
    with rendering_nothing():
        ceasefire.learn(generations=0, runs=RUNS, days=30, workers=1).save(folder / "learning")
    for name, text in OTHER_RESULTS.items():
        (folder / name).mkdir()
        (folder / name / plan.other_results[name].file).write_text(text, encoding="utf-8")
    for name in filter(plan.questions_of, (*VARIED_ASSUMPTIONS, "guarantees", "pressure", *PRESSURE_CHECKS)):
        shutil.copy(SOURCES.parent / "docs/findings/estimates" / answers_file(name), folder / name)
    (folder / "validation" / "other-ceasefires.csv").write_text(OTHER_CEASEFIRES, encoding="utf-8")
    shutil.copy(SOURCES.parent / "docs/findings/estimates/enforcers.csv", folder / "validation")
    for name in (*VARIED_TERMS.values(), "choices"):
        (folder / name).mkdir()
        shutil.copy(
            SOURCES.parent / f"docs/findings/estimates/{name}.csv",
            folder / name / plan.other_results[name].file,
        )
    endings = (
        "ending,difference,low,high,median_day\ncollapse,-0.1,-0.2,0,\nrenounced_by_russia,0.3,0.2,0.4,14\n"
    )
    endings += "renounced_by_ukraine,0,0,0\ndirect_war,0.01,0,0.02\n"
    (folder / "all-assumptions" / "harm-endings.csv").write_text(endings, encoding="utf-8")
    words = 'title = "Talks"\nquestion = "Who accepts?"\nruns = 9\n'
    (folder / "guarantees" / "study.toml").write_text(words, encoding="utf-8")
    return folder


@pytest.fixture(scope="session")
def results(home):
    return PaperResults(load_plan(), home, RUNS)


@pytest.fixture(scope="session")
def built(results):
    return build_paper(results)


@pytest.fixture
def reusing(built, monkeypatch):
    """Let another build reuse the estimates and figures of `built`, and skip the checks that it has passed."""
    figures = {
        name.removeprefix("figures/"): data
        for name, data in built.files.items()
        if name.startswith("figures/")
    }
    monkeypatch.setattr(
        working_paper, "read_studies", lambda _, names: {name: built.studies[name] for name in names}
    )
    monkeypatch.setattr(working_paper, "draw_figures", lambda *_: figures)
    monkeypatch.setattr(
        working_paper, "design_of", lambda study: study.name == "reliability" and sweep.design_of(study)
    )
    monkeypatch.setattr(working_paper, "refuse_other_model", lambda *_: None)


def invoke(*words: str) -> Result:
    return CliRunner().invoke(ceasefire.main, ["paper", *words], prog_name="ceasefire")


def test_the_paper_is_built_from_a_reduced_sweep(built):
    assert built.reduced
    assert built.files["paper.pdf"].startswith(b"%PDF")
    assert b"CreationDate" not in built.files["paper.pdf"]
    shown = typeset(built.files, MAIN, "png", ppi=20)
    assert 7 <= len(shown) <= 14, "shorter is better"
    assert len(set(shown)) == len(shown), "no page is empty twice"
    figures = {name for name in built.files if name.startswith("figures/")}
    assert len(figures) == 6 * 3
    assert {name.rpartition(".")[2] for name in figures} == {"svg", "png", "pdf"}
    for table in ("validation", "validation.others", "signs", "finding-guarantees", "earlier"):
        assert built.files[f"tables/{table}.csv"].count(b"\n") > 1
    for table in ("reliability", "frameworks", "assumptions", "claims", "studies", "contrasts"):
        assert built.files[f"tables/{table}.csv"].count(b"\n") > 5
        assert rb"\toprule" in built.files[f"tables/{table}.tex"]


def test_gains_equal_the_differences_in_survival_at_every_incentive(built):
    table = pd.read_csv(io.BytesIO(built.files["tables/who-earns.csv"]), index_col=0, dtype=str)
    assert table.shape == (5, 3)
    for head, cells in table.items():
        alone, acts, plan, partners, whole = (
            int(cell.split()[0].replace("\N{MINUS SIGN}", "-")) for cell in cells
        )
        if head == "low incentive":
            continue  # with four runs, variance reduction can push survival above 100%
        assert alone < plan, head
        assert (partners, whole) == pytest.approx((plan - acts, plan - alone), abs=1), head
    guess = built.numbers["frameworks.posterior.added.multi-tier"]
    assert table.loc["partners’ contribution, points", "calibrated incentive"] == f"{100 * guess.value:.0f}"


def test_the_plan_has_the_survival_of_compare_in_every_study(built):
    compared = results_in_memory(override(comparison((), {}), "test", runs=RUNS))
    names = (
        "frameworks.posterior.holds.multi-tier", "united-states.posterior.holds.agreed",
        "frameworks.holds.marginally.multi-tier",
        "assumptions.holds.marginally.as-assumed", "guarantee-years.holds.marginally.50.fast",
    )  # fmt: skip
    for name in names:
        assert built.numbers[name].value == pytest.approx(compared.table.row("holds", 0).value), name


def test_the_contribution_at_a_high_incentive_is_the_same_in_every_study(built):
    names = (
        "united-states.posterior.added.strongly.agreed",
        "frameworks.posterior.added.strongly.multi-tier",
    )
    expected = built.numbers["frameworks.partners-add.strongly"].value
    assert [built.numbers[name].value for name in names] == pytest.approx([expected] * 2) and expected > 0


def test_the_first_table_compares_the_plan_with_its_baselines():
    order = re.findall(r'#include "([^"]+)"', TEXTS["paper.typ"])
    text = "".join(TEXTS[name] for name in order)
    assert text[re.search(r"#tab|table\(", text).start() :].startswith('#tabled("finding-cases"')
    assert len([label for label in PAGE["supplement"]["cases"]["rows"] if "survival" in label]) == 3


@pytest.mark.parametrize("name", ["deterrence", "parts"])
def test_figures_show_ukraine_acting_alone(built, name):
    described = re.search(r"<desc[^>]*>([^<]*)", built.files[f"figures/{name}.svg"].decode())
    assert re.search(r"Ukraine alone[^;]*: [+-]?[\d.]+(%| percentage points)", described[1])


def test_a_figure_is_redrawn_to_the_same_bytes(built, results):
    files = working_paper.draw_figures(read_studies(results, ["parts"]))
    assert len(files) == 3 and all(data == built.files[f"figures/{name}"] for name, data in files.items())


@pytest.mark.parametrize("from_runs", [False, pytest.param(True, marks=pytest.mark.long)])
def test_outputs_that_are_deleted_are_rebuilt_to_the_same_bytes(from_runs, built, home, tmp_path, request):
    if not from_runs:
        request.getfixturevalue("reusing")
    out = tmp_path / "paper"
    write_paper(built.files, out)
    before = {
        path.relative_to(out).as_posix(): path.read_bytes() for path in out.rglob("*") if path.is_file()
    }
    assert before == built.files
    shutil.rmtree(out)
    done = invoke("--results", str(home), "--runs", str(RUNS), "--out", str(out))
    assert done.exit_code == 0, done.output
    after = {path.relative_to(out).as_posix(): path.read_bytes() for path in out.rglob("*") if path.is_file()}
    assert after.keys() == before.keys()
    assert [name for name in after if after[name] != before[name]] == []


def test_the_archive_has_every_run_that_the_numbers_rest_on(built, results, tmp_path):
    write_archive(results, tmp_path / "all.zip")
    shutil.unpack_archive(tmp_path / "all.zip", tmp_path / "results")
    unpacked = PaperResults(results.plan, tmp_path / "results", RUNS)
    again = {
        each.name: each.value
        for each in study_numbers(read_studies(unpacked, ["doubts"])["doubts"], unpacked)
    }
    name = "doubts.posterior.added.sharing-0"
    assert again[name] == built.numbers[name].value


def test_results_of_other_commands_are_read(built):
    text = {name: each.text for name, each in built.numbers.items()}
    assert (text["validation.rows"], text["validation.inside"], text["validation.held-out-inside"]) == (
        "9",
        "5",
        "4",
    )
    assert (text["validation.recorded"], text["validation.strong"]) == ("644", "-0.73")
    assert [text[f"signs.{name}"] for name in ("tests", "right", "wrong")] == ["2", "1", "1"]
    assert text["validation.others-inside"] == "1"
    assert '"1,043 d","1,450 [30, later]",met' in built.files["tables/validation.others.csv"].decode()
    patterns = built.files["tables/validation.csv"].decode().splitlines()
    assert (
        patterns[1] == "P1,recorded violations per day with monitoring only,"
        '"260 to 1,100 records/d","644 [635, 654]","640 [500, 800]",fitted,met'
    )
    assert patterns[6].endswith(",by construction,missed")
    assert built.verdicts["guarantees-lead"].case == 1, "the published answers of the talks are read"


def test_the_result_with_all_assumptions_varied_stands_beside_the_calibrated_one(built):
    assert "10 points on average (90% interval −4 to 53)" in built.text("whole")
    assert "yearly risk of direct war is 1.1% (0.0 to 4.1)." in built.text("whole")
    assert "under some they do harm" in built.text("whole-lead")
    assert (
        built.files["tables/all-assumptions.csv"].decode().splitlines()[3].endswith(",1.1 (0.0 to 4.1),0.5")
    )


def test_deterrence_and_halting_add_up_to_the_partners_contribution(built):
    parts = [built.numbers[f"frameworks.{part}.multi-tier"].value for part in ("deterred", "halted")]
    assert sum(parts) == pytest.approx(built.numbers["frameworks.partners-add.marginally"].value)


def test_the_hazard_ratio_of_ukraine_alone_is_one(built):
    ratios = [
        built.numbers[f"frameworks.hazard-ratio.{name}"].value for name in ("ukraine-acts", "multi-tier")
    ]
    assert ratios[0] == pytest.approx(1) and 0 <= ratios[1] < 1


def test_every_number_of_every_case_of_every_claim_exists(built):
    """The full results may choose other cases than these few runs do."""
    names = {name for claim in load_claims(SOURCES).values() for name in claim.numbers()}
    assert names - built.numbers.keys() == set()


def test_the_paper_does_not_show_article_5(built):
    shown = {
        name: data
        for name, data in built.files.items()
        if name.startswith(("tables/", "figures/", "numbers"))
    }
    assert [name for name, data in shown.items() if b"article-5" in data] == []


def test_the_manifest_lists_every_file_with_its_digest(built, results):
    manifest = json.loads(built.files[MANIFEST])
    assert manifest["what"] == MARK
    listed = {
        name: hashlib.sha256(data).hexdigest() for name, data in built.files.items() if name != MANIFEST
    }
    assert manifest["files"] == listed
    assert set(manifest["results"]) == {
        *results.plan.studies,
        *OTHER_RESULTS,
        *VARIED_TERMS.values(),
        "choices",
        "learning",
    }


def test_numbers_are_listed_with_their_source_and_command(built):
    data = json.loads(built.files["numbers.json"])
    assert set(data) == set(built.numbers)
    one = data["reliability.effect.0.41"]
    assert one["runs"] == RUNS
    assert "reliability=0.41" in one["source"]
    assert one["replay"][0].startswith("ceasefire sweep reliability --runs 4 ")
    assert rb"\CfReliabilityEffectAtZeroPointFourOne" in built.files["numbers.tex"]


@pytest.mark.parametrize("study", ["reliability", "frameworks", "first-month"])
def test_a_number_has_the_same_value_in_the_paper_and_in_the_report_of_its_study(built, results, study):
    stored = open_results(results.folder(study))
    sections = sections_of(folder_result(stored))
    reported = [number for section in sections for number in section.numbers(stored.study)]
    # The paper's effect is on a study's first outcome, and a report's is always on violence.
    third = "effect" if stored.study.outcomes[0] == "violence" else "lasts"
    cited = (f"{study}.holds.marginally.", f"{study}.attacks.marginally.", f"{study}.{third}.")
    numbers = [
        each for name, each in built.numbers.items() if name.startswith(cited) and "observe" not in name
    ]
    assert len(numbers) > 10
    assert [each.name for each in numbers if each.is_known and not successor(each, reported)] == []


def test_numbers_of_every_kind_of_step_can_be_traced(built, home, tmp_path):
    assert (built.numbers["reliability.pairs"].value, built.numbers["guarantees.pairs"].value) == (RUNS, 9)
    for name in ("violations", "guarantees", "doubts"):
        shutil.copytree(home / name, tmp_path / name)
    write_paper(built.files, tmp_path / "paper")
    for name in (
        "violations.pairs",
        "violations.level.1",
        "violations.holds.marginally.defaults",
        "guarantees.firm.lasting_agreement.plan",
        "doubts.posterior.added.sharing-0",
    ):
        done = CliRunner().invoke(ceasefire.main, ["trace", name, "--report", str(tmp_path / "paper")])
        assert done.exit_code == 0 and done.output.endswith(": equal\n"), done.output


def dummy_paper(text: str, *others: str) -> dict[str, bytes]:
    """Return the files and manifest of a dummy paper in which every file contains `text`."""
    files = dict.fromkeys(("paper.pdf", *others), text.encode())
    checksums = dict.fromkeys(files, hashlib.sha256(text.encode()).hexdigest())
    return files | {MANIFEST: json.dumps({"what": MARK, "files": checksums}).encode()}


OTHERS: tuple[Any, ...] = (
    {"files": {"own.txt": "0" * 64}},
    {"what": "ceasefire report", "files": {"own.txt": "0" * 64}},
    {"what": MARK, "files": ["own.txt"]},
    {"what": MARK, "files": "own.txt"},
    {"what": MARK, "files": {"own.txt": 1}},
    {"what": MARK, "files": {"../own.txt": "0" * 64}},
    {"what": MARK, "files": {"paper.pdf": "0" * 64}},
    [],
)


@pytest.mark.parametrize("manifest", OTHERS, ids=range(len(OTHERS)))
def test_files_in_other_manifests_are_not_replaced(manifest, tmp_path):
    (tmp_path / "own.txt").write_text("mine", encoding="utf-8")
    (tmp_path / MANIFEST).write_text(json.dumps(manifest), encoding="utf-8")
    with pytest.raises(BadInput, match="--out"):
        write_paper(dummy_paper("new"), tmp_path)
    assert sorted(path.name for path in tmp_path.iterdir()) == [MANIFEST, "own.txt"]


def test_a_link_in_the_folder_of_a_paper_is_not_followed(tmp_path):
    out, elsewhere = tmp_path / "paper", tmp_path / "elsewhere.pdf"
    write_paper(dummy_paper("old"), out)
    elsewhere.write_text("mine", encoding="utf-8")
    (out / "paper.pdf").unlink()
    (out / "paper.pdf").symlink_to(elsewhere)
    with pytest.raises(BadInput, match="link"):
        write_paper(dummy_paper("new"), out)
    assert elsewhere.read_text(encoding="utf-8") == "mine"
    (tmp_path / "way").symlink_to(out)
    with pytest.raises(BadInput, match="link"):
        write_paper(dummy_paper("new"), tmp_path / "way")


@pytest.mark.parametrize(("owner", "step", "name"), [(Path, "open", "paper.pdf"), (os, "replace", "new")])
def test_an_interrupted_write_keeps_the_last_paper(owner, step, name, tmp_path, monkeypatch):
    out, usual = tmp_path / "paper", getattr(owner, step)
    write_paper(dummy_paper("old"), out)

    def interrupted(path, *words, **named):
        if path.name == name:
            raise KeyboardInterrupt
        return usual(path, *words, **named)

    with monkeypatch.context() as patched, pytest.raises(KeyboardInterrupt):
        patched.setattr(owner, step, interrupted)
        write_paper({"a.txt": b"a", **dummy_paper("new")}, out)
    assert {path.name: path.read_bytes() for path in out.iterdir()} == dummy_paper("old")
    assert [path.name for path in tmp_path.iterdir()] == ["paper"]
    write_paper(dummy_paper("new"), out)
    assert (out / "paper.pdf").read_bytes() == b"new"


def test_an_unusable_output_folder_is_refused_before_building(home, tmp_path):
    (tmp_path / "own.txt").write_text("mine", encoding="utf-8")
    for out in (tmp_path, tmp_path / "own.txt", home / "reliability" / "paper"):
        done = invoke("--results", str(tmp_path / "none"), "--runs", str(RUNS), "--out", str(out))
        assert done.exit_code == 2 and "--out" in done.output and "Traceback" not in done.output


def test_an_edited_file_of_a_paper_is_kept_through_later_builds(tmp_path):
    write_paper(dummy_paper("first", "tables/main.tex"), tmp_path)
    (tmp_path / "tables" / "main.tex").write_bytes(b"edited")
    for text in ("second", "third"):
        write_paper(dummy_paper(text, "tables/main.tex"), tmp_path)
    assert (tmp_path / "tables" / "main.tex").read_bytes() == b"third"
    assert [path.read_bytes() for path in (tmp_path / "quarantine").rglob("*.*")] == [b"edited"]


def test_files_of_an_earlier_paper_are_removed(tmp_path):
    write_paper(dummy_paper("old", "tables/old.csv"), tmp_path)
    write_paper(dummy_paper("new"), tmp_path)
    assert sorted(p.name for p in tmp_path.rglob("*") if p.is_file()) == [MANIFEST, "paper.pdf"]


@pytest.fixture
def without_doubts(home, tmp_path, monkeypatch):
    """Return a copy of the results without the study "doubts", which `findings` then simulates without figures."""
    monkeypatch.setattr(sweep, "run_rounds", run_here)
    monkeypatch.setattr(regeneration, "sweep", rendering_nothing()(regeneration.sweep))
    return shutil.copytree(home, tmp_path / "results", ignore=shutil.ignore_patterns("doubts"))


@pytest.mark.long
def test_findings_all_writes_the_page_with_its_files_the_readme_and_the_paper(
    built, without_doubts, tmp_path, monkeypatch
):
    readme, docs = tmp_path / "README.md", tmp_path / "docs"
    readme.write_text(f"a\n{HEADLINE_BEGINS}\n{HEADLINE_ENDS}\nz\n", encoding="utf-8")
    monkeypatch.setattr(findings, "remaining_steps", lambda *_: [])  # tested in test_findings.py
    words = [
        "findings",
        "--all",
        "--runs",
        str(RUNS),
        "--results",
        str(without_doubts),
        "--readme",
        str(readme),
    ]
    done = CliRunner().invoke(ceasefire.main, [*words, "--out", str(docs / "page.md")])
    assert done.exit_code == 0, done.output
    page = "".join((docs / name).read_text("utf-8") for name in ("page.md", "page-further.md"))
    shown = re.findall(r"!\[[^]]+\]\(([^)]+)\)", page)
    assert shown == [
        "page/deterrence.png",
        "page/parts.png",
        "page/guarantees.png",
        "page/treaty.png",
        "reliability.png",
        "page/states.png",
        "page/pressure.png",
    ]
    assert all((docs / name).stat().st_size > 10_000 for name in (*shown, "page/response.png", "paper.pdf"))
    assert all(finding["asks"] in page for finding in PAGE["findings"])
    answer = readme.read_text("utf-8").split(HEADLINE_BEGINS)[1].split("<!--")[0].strip()
    headline, _, signed = answer.split("\n\n")
    assert headline.startswith("> **In the model’s favourable case, ")
    assert signed in page and "| Partners never respond" in page

    tables = {Path(name).stem: pd.read_csv(docs / name) for name in re.findall(r"\]\(([^)]+\.csv)\)", page)}
    answers = {f"{name.partition('.')[0]}-answers" for name in load_plan().questions}
    assert tables.keys() == {*built.studies, *PAGE["downloads"], *answers, "numbers", "violence-prevented"}
    name = "frameworks.posterior.holds.multi-tier"
    plan = tables["frameworks"].set_index(["framework", "incentive", "quantity"])["estimate"]
    listed = [
        plan["multi-tier", "calibrated", "survival"],
        tables["numbers"].set_index("name")["estimate"][name],
    ]
    assert listed == pytest.approx([built.numbers[name].value] * 2, abs=1e-5)

    # The paper was written from those tables, and `built` from the runs.
    from_tables = without_doubts / "paper"
    for name in (name for name in built.files if name.startswith("tables/")):
        assert (from_tables / name).read_bytes() == built.files[name], name
    numbers = read_numbers(from_tables / "numbers.json")
    assert [*numbers] == [*built.numbers]
    for name, number in built.numbers.items():
        ours, theirs = ((each.value, each.low, each.high) for each in (numbers[name], number))
        assert ours == pytest.approx(theirs, abs=1e-8, nan_ok=True), name
        assert (numbers[name].what, numbers[name].replay) == (number.what, number.replay), name
    assert {*tables["us-withdrawal"]["case"]} == {*built.studies["us-withdrawal"].study.parameters["case"]}


@pytest.mark.usefixtures("unrendered")
def test_findings_all_with_few_runs_leaves_out_the_results_that_are_no_sweeps(home, tmp_path, monkeypatch):
    class Built(Exception):
        pass

    def build(estimates):
        raise Built(estimates.stored())

    results = tmp_path / "results"
    for name in load_plan().studies:
        shutil.copytree(home / name, results / name)
    monkeypatch.setattr(findings, "remaining_steps", lambda *_: [])
    monkeypatch.setattr(findings, "step_files", lambda folders, name, key: {f"{name}.csv": b""})
    monkeypatch.setattr(findings, "build_paper", build)
    with pytest.raises(Built) as built:
        findings.findings_command(None, None, str(results), True, RUNS, 1, 1)
    assert built.value.args[0] == [*load_plan().studies]


@pytest.mark.long
@pytest.mark.usefixtures("unrendered")
def test_stored_runs_reproduce_the_findings_even_if_a_study_was_retitled(
    built, without_doubts, tmp_path, monkeypatch
):
    def open_changed(folder, quantities):
        return (
            open_study(folder, quantities)
            if folder.name in ("doubts", "united-states")
            else built.studies[folder.name]
        )

    monkeypatch.setattr(paper_plan, "open_study", open_changed)
    study = (without_doubts / "united-states" / "study.toml").read_bytes()
    store_file(
        without_doubts / "united-states", "study.toml", study.replace(b'title = "', b'title = "Outdated ', 1)
    )
    words = ["findings", "--runs", str(RUNS), "--workers", "1", "--results", str(without_doubts)]
    first = CliRunner().invoke(ceasefire.main, [*words, "--out", str(tmp_path / "page.md")])
    assert first.exit_code == 0 and "Simulating" in first.stderr, first.output
    again = CliRunner().invoke(ceasefire.main, words)
    assert again.exit_code == 0 and "Simulating" not in again.stderr
    page = "\n".join((tmp_path / name).read_text("utf-8") for name in ("page.md", "page-further.md"))
    page = re.sub(r"!\[[^\n]*\n\n|## Further results\n\n(- .+\n)+\n|page(-further)?\.md", "", page)
    assert page.partition("\n## Tables")[0] == again.stdout
    provenance = (tmp_path / "page/provenance/united-states.json").read_text("utf-8")
    assert load_study(SOURCES / "united-states.toml").title in provenance and "Outdated" not in provenance
    other_seed = CliRunner().invoke(ceasefire.main, [*words, "--seed", "2"])
    assert other_seed.exit_code == 2 and "seed" in other_seed.output


FINDINGS = {finding["name"]: finding for finding in PAGE["findings"]}
SMALL_STUDIES = {
    "whole": ["all-assumptions", "fast-partners"],
    "guarantees": ["guarantees"],
    "pressure": ["pressure", "pressure-ends"],
    "drivers": ["contribution-drivers"],
}
"""The findings whose results are invented in `home`, each with the studies that a test simulates instead."""


@pytest.mark.usefixtures("unrendered")
@pytest.mark.parametrize("name", [name for name in FINDINGS if name not in (*SMALL_STUDIES, "choice")])
def test_the_code_of_a_finding_prints_its_numbers(name, built, results, tmp_path, monkeypatch):
    monkeypatch.setattr(sweep, "run_rounds", run_here)
    folders = {each.source: results.folder(study) for study, each in results.plan.studies.items()}
    library = {
        "compare": partial(ceasefire.compare, runs=RUNS, out=tmp_path / "out", workers=1, progress=False),
        "sweep": lambda study: ceasefire.Results(folders[study]),
        "threshold": lambda setting, **given: ceasefire.threshold(
            setting, runs=RUNS, out=tmp_path / given["framework"], workers=1, progress=False, **given
        ),
        "count": ceasefire.count,
        "learn": lambda generations: LearningResult.load(results.folder("learning")),
    }
    assert not_printed(FINDINGS[name], built.numbers, **library) == []


@pytest.mark.long
@pytest.mark.usefixtures("unrendered")
@pytest.mark.parametrize(("name", "stored"), SMALL_STUDIES.items())
def test_the_code_for_sampled_studies_and_for_talks_prints_their_numbers(name, stored, tmp_path, monkeypatch):
    monkeypatch.setattr(sweep, "run_rounds", run_here)
    monkeypatch.chdir(SOURCES.parent)
    results = PaperResults(load_plan(), tmp_path)
    swept = dict(small_sweep(results, step) for step in stored)
    assert not_printed(FINDINGS[name], registry(other_numbers(results)), sweep=swept.get) == []


@pytest.mark.long
def test_the_code_for_the_choice_prints_its_numbers(tmp_path):
    results = PaperResults(load_plan(), tmp_path)
    options = {"troops": [22_500, 60_000], "framework.deployment.on_line": [False, True]}
    chosen = ceasefire.design(
        options, runs=200, draws=20, limit={"war_risk": 0.5}, out=results.folder("choices"), workers=1
    )
    assert chosen.settings is not None
    numbers = registry(other_numbers(results))
    assert not_printed(FINDINGS["choice"], numbers, design={"choices": chosen}.get) == []


def small_sweep(results, stored):
    """Simulate a small form of a sampled study or of talks, and return its source and its results."""
    source = results.command(stored).split()[2]
    study = load_study(source)
    assert study.runs == results.runs_of(stored)
    if study.sample:
        smaller = {"sample": study.sample.model_copy(update={"size": 8}), "days": 365.0}
    else:
        settings = {"talks.on_the_table": "line army", "talks.hypotheses": 8, "worth.runs": 8}
        smaller = {"settings": study.settings | settings}
        if "reliability" in study.parameters:
            smaller["parameters"] = study.parameters | {"reliability": (0.0, 0.41, 1.0)}
    swept = ceasefire.sweep(
        study.model_copy(update=smaller),
        results.folder(stored),
        runs=2,
        workers=1,
        progress=False,
        resume=True,
    )
    return source, swept


@pytest.mark.long
@pytest.mark.usefixtures("unrendered")
def test_an_archived_study_without_runs_or_answers_is_completed(tmp_path, monkeypatch):
    def resume(words, workers):
        small_sweep(results, step)
        return 0

    monkeypatch.setattr(sweep, "run_rounds", run_here)
    monkeypatch.setattr("ceasefire.commands.paper.run_part", resume)
    results, step = PaperResults(load_plan(), tmp_path), "all-assumptions"
    small_sweep(results, step)
    table = results.table(step).read()
    results.file(step).write_bytes(table)  # as in an archive
    (results.folder(step) / "ledger").unlink()
    for name in ("runs", "baselines"):
        shutil.rmtree(results.folder(step) / name)
    assert step in unmade(results)
    make_results(results, step, workers=1)
    assert step not in unmade(results) and results.file(step).read_bytes() == table


def test_missing_results_are_listed_with_their_commands(tmp_path):
    done = invoke("--results", str(tmp_path), "--runs", "20")
    assert done.exit_code == 2
    assert "ceasefire paper --runs 20" in done.output
    for name in load_plan().studies:
        assert f"--runs 20 --out {(tmp_path / name).as_posix()} --resume" in done.output
    assert "Traceback" not in done.output


@pytest.mark.usefixtures("reusing")
def test_the_paper_in_full_is_not_built_from_reduced_results(home):
    with pytest.raises(BadInput, match=f"{RUNS} runs per design point"):
        build_paper(PaperResults(load_plan(), home))


def test_results_of_another_model_are_refused(results, tmp_path):
    plan = results.plan.model_copy(update={"studies": {"deadlines": results.plan.studies["deadlines"]}})
    shutil.copytree(results.folder("deadlines"), tmp_path / "deadlines")
    file = tmp_path / "deadlines" / "provenance.json"
    data = json.loads(file.read_text(encoding="utf-8"))
    data["scenarios"][3]["digest"] = "0" * 64
    store_file(
        tmp_path / "deadlines", file.name, json.dumps(data).encode()
    )  # with a valid checksum, so that it does not count as damage
    with pytest.raises(BadInput, match=r"deadlines: got '1 of \d+ scenarios"):
        build_paper(PaperResults(plan, tmp_path, RUNS))


@pytest.mark.parametrize(
    ("name", "found"), [("frequent-reviews", "at fixed parameters"), ("bluff", "runs of frequent-reviews")]
)
def test_runs_at_fixed_parameters_and_runs_of_another_study_are_refused(name, found, tmp_path, monkeypatch):
    monkeypatch.setattr(sweep, "run_rounds", run_here)
    study = load_study(SOURCES / "frequent-reviews.toml")
    study = override(study, "test", days=35, fixed_parameters=name == study.name)
    sweep.run_sweep(study, tmp_path / name, runs=2, progress=False)
    mark_finished(tmp_path / name)
    with pytest.raises(BadInput, match=found):
        read_studies(PaperResults(load_plan(), tmp_path, 2), [name])


def test_stored_talks_of_another_model_version_are_refused(results, tmp_path):
    own = PaperResults(results.plan, tmp_path, RUNS)
    own.folder("guarantees").mkdir()
    shutil.copy(results.folder("deadlines") / "provenance.json", own.folder("guarantees"))
    refuse_other_model(own, "guarantees")
    file = own.folder("guarantees") / "provenance.json"
    data = json.loads(file.read_text(encoding="utf-8"))
    file.write_text(json.dumps(data | {"rules": "0" * 64}), encoding="utf-8")  # as after editing a comment
    refuse_other_model(own, "guarantees")
    file.write_text(json.dumps(data | {"semantics": 1}), encoding="utf-8")
    with pytest.raises(
        BadInput, match=r"guarantees: got 'runs from another model version'.*sweep paper/guarantees"
    ):
        refuse_other_model(own, "guarantees")


def test_a_paper_does_not_overwrite_the_results_of_a_study(home):
    done = invoke("--results", str(home), "--runs", str(RUNS), "--out", str(home / "deadlines"))
    assert done.exit_code == 2
    assert "a separate folder" in done.output


def test_there_is_no_digit_in_the_prose():
    texts = {name: Prose(text) for name, text in TEXTS.items()}
    assert sum(len(text.said) for text in texts.values()) > 5000
    for name, text in texts.items():
        assert name == "lib.typ" or re.findall(r".{0,30}\d.{0,10}", text.said) == [], name
        for formula in text.mathematics:
            # Indices, and the 0 and 1 of probabilities and geometry, are part of the notation.
            assert re.findall(r"(?<![_(])\b[2-9]\d*|\d\.\d", formula) == [], formula


def test_there_is_no_digit_in_title_contrasts_or_claims():
    plan = load_plan()
    texts = [plan.title, plan.subtitle, *(contrast.what for contrast in plan.contrasts.values())]
    for claim in load_claims(SOURCES).values():
        texts += [claim.about, *(prose(case.say) for case in claim.cases)]
    assert [each for each in texts if re.search(r"\d", each)] == []


def test_every_name_in_the_text_exists(built):
    data = json.loads(built.files["text/data.json"])
    for kind in ASKED:
        used = [name for text in TEXTS.values() for name in NAME_PATTERNS[kind].findall(text)]
        assert used, f"the text asks for no {kind}"
        absent = {name for name in used if name.split(".")[0] not in data["there"] and name not in data[kind]}
        assert {name.split(".")[0] for name in absent} <= {
            "validation",
            "guarantees",
            "signs",
        }


def test_the_appendix_names_the_assumed_values_of_a_clause():
    clauses = model_inputs.frameworks()["multi-tier"]["clauses"]
    assert clauses["deployment"]["assumed"] == ["time to deploy half of the partners' forces"]
    assert clauses["clock"]["assumed"] == []


def test_the_supplement_discusses_tables_that_it_has(built):
    notes = built.files["tables/notes.md"].decode()
    for table, note in PAGE["notes"].items():
        assert f"tables/{table}.csv" in built.files
        assert note["context"][:30] in notes


def test_every_claim_is_made_in_the_paper_its_supplement_or_on_the_findings_page():
    made = {name for text in TEXTS.values() for name in NAME_PATTERNS["claims"].findall(text)}
    for finding in PAGE["findings"]:
        made |= {f"{finding['name']}-lead", *finding["claims"], *finding.get("change", ())}
    made |= {name for note in PAGE["notes"].values() for name in note["claims"]}
    made |= {name for part in PAGE["validation"].values() for name in part["claims"]}
    assert made | set(main_claims()) == set(load_claims(SOURCES))


def own_sources(folder: Path, **texts: str) -> Path:
    """Copy the paper's sources to a folder, append text to the named files, and return the folder."""
    shutil.copytree(SOURCES, folder)
    for name, text in texts.items():
        file = folder / ("claims.toml" if name == "claims" else f"sections/{name}.typ")
        file.write_text(file.read_text(encoding="utf-8") + text, encoding="utf-8")
    return folder


@pytest.mark.long
@pytest.mark.usefixtures("reusing")
def test_an_unknown_name_stops_the_build_with_the_nearest(results, tmp_path):
    sources = own_sources(tmp_path / "paper", limits='\n#n("reliability.efect.0.41")\n')
    with pytest.raises(BadInput, match=r"did you mean 'reliability\.effect\.0\.41'"):
        build_paper(results, sources)


def test_calculations_name_modules_and_functions_that_exist():
    texts = CALCULATIONS.values()
    assert [*map(resolve_name, re.findall(r"\banalysis(?:\.\w+)+", " ".join(texts)))]


BROKEN = """
[broken]
about = "what is not so"
[[broken.cases]]
when = 'low("reliability.effect.0.41") > 2'
say = 'The plan prevents more than there is: #ci("reliability.effect.0.41").'
"""


@pytest.mark.usefixtures("reusing")
def test_an_unsupported_claim_fails_a_full_paper_and_is_marked_in_a_reduced_one(results, built, tmp_path):
    sources = own_sources(tmp_path / "paper", claims=BROKEN, limits='\n#claim("broken")\n')
    alone = tmp_path / "studies alone"
    alone.mkdir()
    for name in results.plan.studies:
        (alone / name).symlink_to(results.folder(name), target_is_directory=True)
    made = build_paper(PaperResults(results.plan, alone, RUNS), sources)
    assert made.verdicts["guarantees-lead"].verdict == ABSENT
    assert made.verdicts.keys() - built.verdicts.keys() == {"broken"}
    assert made.verdicts["broken"].verdict == UNSUPPORTED
    assert b'"broken"' not in built.files["text/data.json"]
    assert "broken" in json.loads(made.files["text/data.json"])["unsupported"]
    with pytest.raises(UnsupportedClaim, match=r"broken: low\(\"reliability.effect.0.41\"\) > 2"):
        refuse_unsupported(made.verdicts, made.numbers)


@pytest.fixture(scope="session")
def main_study(tmp_path_factory):
    """The small form of `results`, with only the reliability study."""
    folder = tmp_path_factory.mktemp("main-study")
    simulate_studies(folder, ["reliability"])
    return PaperResults(load_plan(), folder, RUNS)


@pytest.fixture(scope="session")
def reliability(main_study):
    """Return the reliability study with the columns of every quantity that the paper can select."""
    return open_study(main_study.folder("reliability"), [*SELECTIONS])


def test_damaged_and_unfinished_studies_are_refused(main_study, tmp_path):
    forged, part = tmp_path / "forged", tmp_path / "part"
    for copy in (forged, part):
        shutil.copytree(main_study.folder("reliability"), copy)
    texts = (forged / "study.toml").read_text("utf-8")
    (forged / "study.toml").write_text(texts.replace('title = "', 'title = "Not '), "utf-8")
    with pytest.raises(CeasefireError, match=r"study\.toml is damaged"):
        open_study(forged, ["effect"])
    kept = [line for line in (part / "ledger").read_bytes().splitlines(True) if b"(finished)" not in line]
    (part / "ledger").write_bytes(b"".join(kept))
    with pytest.raises(CeasefireError, match=r"incomplete.*--resume"):
        open_study(part, ["effect"])


def test_a_difference_between_points_is_paired(built):
    table = built.studies["reliability"].table
    expected = estimate_change(
        QUANTITIES[SURVIVAL_TO_HORIZON], *(table.points[point].arms[""] for point in (9, 2))
    )
    assert built.numbers["reliability.rest.marginally"].value == pytest.approx(expected.value)


def test_every_quantity_can_be_estimated(reliability):
    for key, *cases in SELECTIONS.values():
        estimate = reliability.table.row(key, 4, *cases)
        if not math.isfinite(estimate.value):  # a few runs may lack the events that a ratio divides by
            assert re.search("is 0|denominator of 0", reliability.table.why_unknown(key, 4, *cases))


def test_an_unknown_design_point_is_refused(reliability):
    with pytest.raises(BadInput, match=r"did you mean 'reliability=0\.41'"):
        point_at(reliability, {"reliabilty": 0.41}, "test")
    with pytest.raises(BadInput, match=r"reliability=0\.41"):
        point_at(reliability, {"reliability": 0.42}, "test")
