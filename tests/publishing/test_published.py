"""Test the published documents against the committed estimates, and those against the model."""

from __future__ import annotations

import io
import re
import shutil
import tomllib
from dataclasses import replace
from pathlib import Path

import pandas as pd
import pytest
from matplotlib.figure import Figure

from ceasefire.api.sweeps import sweep
from ceasefire.commands import findings, regeneration
from ceasefire.publishing.findings import cited_numbers
from ceasefire.publishing.findings_downloads import step_files
from ceasefire.publishing.paper import committed
from ceasefire.publishing.paper.claims import HOLDS, judge, load_claims
from ceasefire.publishing.paper.committed import CommittedEstimates
from ceasefire.publishing.paper.committed_study import NotCommitted
from ceasefire.publishing.paper.figures import FIGURES, MAIN_CASE
from ceasefire.publishing.paper.finding_tables import finding_tables
from ceasefire.publishing.paper.model_inputs import SOURCED
from ceasefire.publishing.paper.plan import SOURCES, PaperResults, load_plan
from ceasefire.publishing.paper.step_keys import cited_digest
from ceasefire.publishing.paper.working_paper import build_parts
from environment.engine.sources import ROOT
from experiments.settings.scenario import listed_frameworks
from tests.project.test_recipes import needs_git, tree
from tests.support.command_line import ceasefire, python
from tests.support.stored_sweeps import rendering_nothing

FINDINGS = ROOT / "docs" / "findings"
PUBLISHED = CommittedEstimates(load_plan(), committed.FOLDER)
STORED = "run `ceasefire findings --stored --out docs/findings/index.md --readme README.md`"


@pytest.fixture(scope="module")
def paper():
    return build_parts(PUBLISHED, [*PUBLISHED.plan.studies], figures=False)


@pytest.fixture
def copied(tmp_path, monkeypatch):
    """Let the commands read a copy of the committed estimates."""
    copy = shutil.copytree(committed.FOLDER, tmp_path / "manual/findings/estimates")
    monkeypatch.setattr(committed, "FOLDER", copy)
    return replace(PUBLISHED, home=committed.FOLDER)


@pytest.mark.slow
def test_no_published_result_is_outdated():
    done = ceasefire("findings", "--check")
    assert (done.exit_code, done.stdout) == (0, "All published results are current.\n")


@pytest.mark.slow
def test_the_readme_and_the_findings_are_what_the_committed_estimates_give(paper, tmp_path):
    readme = (ROOT / "README.md").read_text("utf-8")
    emptied, parts = re.subn(r"(?s)(<!-- (\w+ figures) -->).*(<!-- end of \2 -->)", r"\1\3", readme)
    assert parts == 1
    command = findings._command(PUBLISHED)
    findings.publish(paper, PUBLISHED, command, tmp_path / "index.md", (tmp_path / "README.md", emptied))
    assert (tmp_path / "README.md").read_text("utf-8") == readme, STORED
    for name in (
        "index.md",
        "further.md",
        "estimates/numbers.csv",
        "estimates/violence-prevented.csv",
    ):
        assert (tmp_path / name).read_text("utf-8") == (FINDINGS / name).read_text("utf-8"), STORED
    written, kept = ({*map(Path.as_posix, _files(each / "estimates"))} for each in (tmp_path, FINDINGS))
    assert written == kept


@pytest.mark.slow
def test_the_validation_page_has_the_comparisons_that_the_committed_estimates_give(
    paper, copied, monkeypatch
):
    monkeypatch.setattr(findings, "_page_files", lambda *_: {})
    page = (ROOT / "docs/explanation/validation.md").read_text("utf-8")
    emptied, parts = re.subn(r"(?s)(<!-- (\w+ figures) -->).*(<!-- end of \2 -->)", r"\1\3", page)
    beside = copied.home.parents[1] / "explanation/validation.md"
    beside.parent.mkdir()
    beside.write_text(emptied, "utf-8")
    findings.publish(paper, copied, "", copied.home.with_name("index.md"), None)
    assert parts == 2 and beside.read_text("utf-8") == page, STORED


def _files(folder: Path) -> list[Path]:
    return [path.relative_to(folder) for path in folder.rglob("*.*") if not path.name.startswith(".")]


@pytest.mark.slow
def test_the_estimates_support_every_claim_and_have_the_numbers_of_all_its_cases(paper):
    assert {each.verdict for each in paper.verdicts.values()} == {HOLDS}
    assert {
        name for claim in load_claims(SOURCES).values() for name in claim.numbers()
    } <= paper.numbers.keys()


@pytest.mark.slow
def test_readers_can_download_every_table_and_find_the_headline_in_it(paper):
    linked = re.findall(
        r"\]\(estimates/([^)]+\.csv)\)", (ROOT / "docs/findings/further.md").read_text("utf-8")
    )
    assert {*linked} == {path.name for path in committed.FOLDER.glob("*.csv")}
    rows = pd.read_csv(committed.FOLDER / "frameworks.csv").set_index(["incentive", "framework", "quantity"])
    assert rows.index.is_unique
    name = "frameworks.posterior.holds.multi-tier"
    row, number = rows.loc["calibrated", "multi-tier", "survival"], paper.numbers[name]
    assert name in cited_numbers(paper)
    assert (row["estimate"], row["p05"], row["p95"]) == pytest.approx((number.value, number.low, number.high))
    assert sum(path.stat().st_size for path in committed.FOLDER.rglob("*.[cj]s*")) < 2_300_000


@pytest.mark.slow
def test_the_supplement_has_the_tables_that_the_paper_refers_to(paper):
    files = {path.stem: path.read_text("utf-8-sig") for path in (ROOT / "docs/findings/supplement").iterdir()}
    assert {"claims", "studies", "notes", "earlier"} <= files.keys()
    for name, table in finding_tables(paper.numbers).items():
        assert files[name] == table.csv(), STORED


def test_the_quoted_reliabilities_are_those_that_were_simulated():
    cases = tomllib.loads((SOURCES / "assumptions.toml").read_text("utf-8"))["named"]["assumption"]
    low, high = (cases[f"reliability {end}"]["reliability.coalition"] for end in ("low", "high"))
    assert (f"{low:.0%}", f"{high:.1%}") == (SOURCED["later-alliances"], SOURCED["most-reliable"])


def test_the_passage_to_quote_names_its_case_and_its_conditions():
    quotation = re.search(r"(?m)^> (.*)", (ROOT / "README.md").read_text("utf-8"))[1]
    assert "favourable case" in quotation and "signed cease-fires" in quotation
    assert "good faith" in quotation and "believes the promise" in quotation


@pytest.mark.slow
@pytest.mark.parametrize(
    ("claim", "name", "shift"),
    [
        ("quote-deterred", "frameworks.attacks.marginally.multi-tier", 0.2),
        ("quote-deterred", "frameworks.lesser.marginally.multi-tier", 10),
        ("violence-message", "violations.lesser-relative.defaults", -0.1),
        ("violence", "deterrence.attacks-relative.72.0.41", 0.2),
        ("violence", "violations.incursions-relative.defaults", -0.2),
        ("belief-message", "belief-second-seed.lasts-added.empty.any-breach.0.3", 0.04),
        ("belief-lead", "belief-second-seed.lasts-added.empty.any-breach.0.3", 0.06),
        ("belief-signal", "belief.versus.lasts.empty.any-breach.1.5", 0.1),
        ("belief-signal", "belief-second-seed.versus.lasts.underrated.any-breach.0.3", -0.1),
        ("belief-attacks-only", "belief-second-seed.lasts-added.honest.attacks-only.0.3", -0.06),
        ("belief-calls", "lesser-calls.versus.lasts.neither.attacks-only", 0.03),
        ("bluff-learning", "bluff-learning-second-seed.versus.lasts.support.1.5", 0.1),
        ("spillover", "spillover.lasts-added.empty.0.1", 0.1),
        ("abstract-risk", "joint-plan.war-added", -0.02),
        ("same-days", "violations.same-days", 0.05),
        ("whole-risk", "joint-plan.war-added", -0.001),
        ("links", "links.renounced-added.one-value.timely", 0.02),
        ("displacement", "displacement.incursions-added.none.with", 0.1),
        ("samples", "joint-plan.attacks-change", 0.06),
        ("robust-survival", "variants-second-seed.least.contribution.slow", -0.1),
        ("robust-belief", "joint-empty.mean.contribution", -0.07),
        ("robust-violence", "variants.most.lesser-relative.plan", 0.05),
        ("factorial", "factorial-second-seed.contribution.empty.frozen-timely", 0.03),
        ("factorial-endings", "factorial.collapsed-added.underrated.frozen", 0.03),
        ("spillover", "belief.lasts-added.empty.any-breach.0.3", 0.1),
        ("fragile-belief", "variants.contribution.fragile.empty", 0.05),
        ("violations-displaced", "violations.incursions-added.defaults", -0.3),
        ("treaty-line", "treaty.line-in-place-only", 0.03),
        ("deterrence-premises", "attack-premises.attacks-relative.doubted", -0.2),
        ("violations-slight", "violations.level.1", -20),
        ("patterns", "validation.forces", 0.2),
        ("allies", "validation.fire_lesser", 0.05),
        ("allies", "validation.fire_major", 0.3),
        ("enforcers-verdict", "validation.enforcers.fired", 0.5),
        ("cases", "cases.contribution.typical", 0.04),
        ("deterrence-lead", "deterrence.attacks-relative.36.0.41", 0.3),
        ("deterrence-belief", "mechanisms.attacks-relative.unexpected", -0.1),
        ("violations-lesser", "violations.incursions-added.defaults", -2),
        ("violations-lesser", "violations.strikes-added.defaults", -10),
        ("deadlines-lead", "deadlines.on-time-reliable.2", -0.2),
        ("argument", "parts.renounced-added.on-time.almost-none", -0.03),
        (
            "monitoring-survival",
            "monitoring.attacks.marginally.a-joint-commission-that-delays.no-wear-or-growth",
            0.15,
        ),
        ("parts-lead", "parts.contribution.on-time.almost-none", 0.03),
        ("firmness-lead", "help-in-war.versus.holds.with.reliable", -0.04),
        ("monitoring-lead", "monitoring.versus.holds.no-monitors.defaults", 0.05),
        ("drivers-lead", "contribution-drivers.total.reliability", 0.2),
        ("separate", "partners.versus.holds.as-one", 0.03),
        ("us-lead", "united-states.posterior.added.without", -0.02),
        ("treaty-lead", "treaty.versus.holds.more-troops", 0.1),
        ("timing-lead", "later-war.versus.holds.quarterly.us-late", 0.05),
        ("timing-lead", "later-war.us-late-or-never.weight-0", -0.02),
        ("timing-signs", "later-war.versus.holds.weight-1.line-in-place", -0.02),
        ("terms-lead", "treaty.versus.holds.few", -0.1),
        ("pressure-lead", "pressure-second-seed.firm-line.agreed.on-both-sides.change", -0.05),
        ("pressure-lead", "pressure-ends.firm-none-final.agreed.on-both-sides.change", -0.05),
        ("arming-lead", "arming.break-even", -0.3),
        ("guarantees-lead", "guarantees.bad-faith.lasting_agreement.plan.change", -0.05),
        ("guarantees-lead", "guarantees.red-lines.agreed.snapback", 0.001),
        ("guarantees-land", "guarantees.firm.agreed_line_current.snapback", 0.01),
    ],
)
def test_a_size_that_is_given_in_words_is_withdrawn_if_its_number_moves(paper, claim, name, shift):
    old = paper.numbers[name]
    moved = replace(old, value=old.value + shift, low=old.low + shift, high=old.high + shift)
    verdicts = judge({claim: load_claims(SOURCES)[claim]}, {**paper.numbers, name: moved})
    assert paper.verdicts[claim].case == 1 < verdicts[claim].case


@pytest.mark.slow
def test_an_estimate_that_was_not_committed_is_an_error(paper):
    with pytest.raises(NotCommitted, match=r"doubts lack .* `ceasefire findings --all`"):
        paper.studies["doubts"].table.row("cost", 0)


@pytest.mark.slow
def test_a_table_that_was_edited_is_outdated_but_other_line_ends_do_not_matter(copied, monkeypatch):
    file = copied.file("bluff")
    file.write_bytes(file.read_bytes().replace(b"\n", b"\r\n"))
    with monkeypatch.context() as patch:
        patch.setattr("experiments.versioning.probe.ceasefire_probe_digest", str)
        assert copied.why_outdated("bluff") == "the model behaves differently"
        assert copied.why_outdated("bluff", probes=False) == ""
    assert copied.why_outdated("bluff") == ""
    assert copied.open("bluff").table.known == PUBLISHED.open("bluff").table.known
    file.write_bytes(file.read_bytes().replace(b",0.6", b",0.9", 1))
    assert copied.why_outdated("bluff") == "bluff.csv is missing or has been edited"
    (copied.home / "provenance" / "frameworks.json").write_text("{", "utf-8")
    done = ceasefire("findings", "--stored")
    assert done.exit_code and "estimates of frameworks are outdated" in done.stderr and not done.stdout


def test_reworded_reasons_reach_the_published_table(tmp_path, monkeypatch):
    file = Path(shutil.copy(committed.PROSE_SOURCES["signs.csv"], tmp_path))
    edit(file, 'reason = "', 'reason = "In short, ')
    monkeypatch.setitem(committed.PROSE_SOURCES, "signs.csv", file)
    files = PUBLISHED.files("signs")
    assert (
        files["signs.csv"].replace(b"In short, ", b"").count(b"\n") > 100
        and b"In short, " in files["signs.csv"]
    )
    assert committed.checksum(files["signs.csv"]).encode() in files["provenance/signs.json"]


@pytest.mark.slow
def test_a_new_quantity_outdates_its_study_but_a_reworded_contrast_does_not():
    plan, name = PUBLISHED.plan, "frameworks.argued"
    studies = plan.studies | {"doubts": plan.studies["doubts"].model_copy(update={"quantities": ("kept",)})}
    contrasts = plan.contrasts | {name: plan.contrasts[name].model_copy(update={"what": "other words"})}
    edited = replace(PUBLISHED, plan=plan.model_copy(update={"studies": studies, "contrasts": contrasts}))
    assert "requests other estimates" in edited.why_outdated("doubts") and not edited.why_outdated(
        "frameworks"
    )


@pytest.mark.parametrize(
    ("change", "is_outdated"), [({"what": "other words"}, False), ({"by": "year"}, True)]
)
@pytest.mark.parametrize("name", ["violations.same-days", "all-assumptions.attacks-change"])
def test_a_changed_question_outdates_its_step_but_a_reworded_one_does_not(name, change, is_outdated):
    plan, step = PUBLISHED.plan, name.partition(".")[0]
    questions = plan.questions | {name: plan.questions[name].model_copy(update=change)}
    edited = replace(PUBLISHED, plan=plan.model_copy(update={"questions": questions}))
    assert (cited_digest(edited, step) != PUBLISHED.provenance(step)["cited"]) == is_outdated


@pytest.mark.slow
def test_the_charts_main_case_and_the_replays_agree_with_the_default_runs(paper):
    def value(name):
        return paper.numbers[name].value

    charted = value("deterrence.attacks-relative.{arrival_hours}.{reliability}".format_map(MAIN_CASE))
    assert charted == value("violations.attacks-relative.defaults")
    replayed = sum(value(f"violations.level.{level}") for level in (1, 2, 3, 4))
    assert replayed == pytest.approx(value("violations.lesser.defaults"))


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    "words",
    [
        "--stored --all",
        "--stored --runs 8",
        "--stored --seed 2",
        "--stored --results r",
        "--check --out a.md",
    ],
)
def test_options_that_would_have_no_effect_are_refused(words, tmp_path):
    done = ceasefire("findings", *words.split(), cwd=tmp_path)
    assert done.exit_code == 2 and all(option in done.stderr for option in words.split()[:2])
    assert not [*tmp_path.iterdir()]


@pytest.mark.long
@pytest.mark.usefixtures("unrendered")
def test_a_small_study_is_simulated_again_with_the_committed_estimates(tmp_path):
    """Detect estimators that have changed although their version in `experiments.versioning.identity` has not."""
    results = PaperResults(PUBLISHED.plan, tmp_path)
    sweep(results.study("first-month"), results.folder("first-month"), workers=1, progress=False)
    again = pd.read_csv(io.BytesIO(step_files(results, "first-month", None)["first-month.csv"]))
    pd.testing.assert_frame_equal(again, pd.read_csv(PUBLISHED.file("first-month")), rtol=1e-6, atol=1e-9)


@pytest.mark.long
def test_findings_all_simulates_only_the_outdated_step(copied, tmp_path, monkeypatch):
    def simulate(results, name, workers):
        simulated.append(name)
        with rendering_nothing():
            sweep(results.study(name), results.folder(name), workers=1, progress=False)

    simulated: list[str] = []
    monkeypatch.setattr(regeneration, "make_results", simulate)
    copied.file("first-month").unlink()
    done = ceasefire("findings", "--check")
    assert done.exit_code == 1 and done.stdout.startswith("first-month: first-month.csv is missing or has")
    assert "\n1 outdated." in done.stdout
    for _ in range(2):  # the second time, the estimates beside the page are current
        done = ceasefire("findings", "--all", "--out", "docs/findings/index.md", cwd=tmp_path)
        assert done.exit_code == 0, done.output
        shutil.rmtree(tmp_path / "results")
    assert simulated == ["first-month"]
    assert (tmp_path / "docs/findings/index.md").read_text("utf-8") == (
        ROOT / "docs/findings/index.md"
    ).read_text("utf-8")


WITHOUT_ENGINE = """
import ceasefire
from environment import loop
from experiments.running import warmup
for name in ("run_task", "run_many", "allocate_workspace"):
    assert hasattr(loop, name), name
    setattr(loop, name, None)
warmup.warm = None
ceasefire.main(["findings", "--stored", "--out", "docs/findings/index.md", "--readme", "README.md"])
"""


@needs_git
@pytest.mark.long
def test_a_fresh_clone_without_the_engine_rebuilds_the_documents_with_the_same_text(tmp_path):
    import pypdf

    clone, cache = tree(tmp_path / "clone"), tmp_path / "cache"
    for name in (
        "index.md",
        "further.md",
        "paper.pdf",
        "reliability.png",
        "estimates/numbers.csv",
        "estimates/parts.png",
        "supplement/notes.csv",
    ):
        (clone / "docs/findings" / name).unlink()
    python("-c", WITHOUT_ENGINE, cwd=clone, CEASEFIRE_CACHE=str(cache))
    assert not [*cache.rglob("*.nb[ic]")], "nothing was compiled"
    for name in (
        "README.md",
        "docs/findings/index.md",
        "docs/findings/further.md",
        *(f"docs/findings/estimates/{each}" for each in _files(committed.FOLDER)),
        *(f"docs/findings/supplement/{each}" for each in _files(ROOT / "docs/findings/supplement")),
    ):
        assert name.endswith(".png") or (clone / name).read_bytes() == (ROOT / name).read_bytes(), name
    ours, theirs = (
        [page.extract_text() for page in pypdf.PdfReader(folder / "docs/findings/paper.pdf").pages]
        for folder in (clone, ROOT)
    )
    assert ours == theirs and 6 < len(ours) <= 15, STORED


def edit(file: Path, old: str, new: str) -> None:
    text = file.read_text("utf-8")
    assert old in text
    file.write_text(text.replace(old, new, 1), "utf-8")


def outdated_in(clone: Path) -> dict[str, str]:
    done = python("-m", "ceasefire", "findings", "--check", cwd=clone, check=False)
    lines = done.stdout.partition("\n\n")[0].splitlines() if done.returncode else []
    assert done.returncode == bool(lines), done.stderr
    return dict(line.split(": ", 1) for line in lines)


NEW_PARAMETER = """[line.unused]
value = 0.0
unit = "share"
min = 0.0
max = 1.0
status = "assumed"
source = "a test"
meaning = "a mechanism that is switched off"

[line.openings]"""
EVERYTHING = len(PUBLISHED.plan.steps) + len(listed_frameworks()) + 6
"""The number of steps: the paper's, the briefings, web answers, Ask, the dashboard, two valuations and the exercise."""


@needs_git
@pytest.mark.long
def test_only_the_edited_study_is_outdated_by_a_comment_a_new_parameter_and_an_edited_study(tmp_path):
    clone = tree(tmp_path)
    edit(clone / "agents/talks/mediation.py", "\nfrom ", "\n# A comment.\nfrom ")
    edit(clone / "environment/data/parameters.toml", "[line.openings]", NEW_PARAMETER)
    edit(clone / "analysis/evidence/signs.toml", 'reason = "', 'reason = "In short, ')
    edit(clone / "paper/bluff.toml", 'title = "', 'title = "On ')
    edit(clone / "paper/doubts.toml", "= 0.35", "= 0.3")
    assert outdated_in(clone) == {"doubts": "its scenarios have changed"}


@needs_git
@pytest.mark.long
@pytest.mark.parametrize(
    ("new", "count"), [("  # a comment", 0), (" / 2.0", EVERYTHING)], ids=["a comment", "a halved payoff"]
)
def test_a_changed_payoff_in_the_source_outdates_everything_and_a_comment_nothing(new, count, tmp_path):
    old = "return float(good_faith * consolidation * patience(leader.peace_ends, leader.discount))"
    edit(tree(tmp_path) / "agents/reasoning/weighing.py", old, old + new)
    assert [*outdated_in(tmp_path).values()] == ["the model behaves differently"] * count


@pytest.mark.slow
def test_the_chart_of_deterrence_labels_its_lines_with_the_setting():
    (chart,) = (each for each in FIGURES if each.name == "deterrence")
    axes = Figure().subplots()
    list(chart.draw([axes], PUBLISHED.open("deterrence")))
    labels = [text.get_text() for text in axes.texts]
    assert labels == ["22% reliability", "41% reliability", "75% reliability", "favourable case"]


@pytest.mark.slow
def test_the_chart_of_deterrence_marks_the_stored_estimates_for_other_waits(paper):
    (chart,) = (each for each in FIGURES if each.name == "deterrence")
    axes = Figure().subplots()
    list(chart.draw([axes], *map(PUBLISHED.open, (chart.study, *chart.further))))
    marks = {text.get_text(): text.xy for text in axes.texts if "waits" in text.get_text()}
    short, long = (
        -paper.numbers[f"mechanisms.attacks-relative.{case}-wait"].value for case in ("short", "long")
    )
    assert marks == {"if Russia waits 24 hours": (72, short), "if Russia waits 96 hours": (72, long)}


@pytest.mark.slow
def test_the_abstract_has_at_most_seven_numbers():
    pypdf = pytest.importorskip("pypdf")
    first_page = pypdf.PdfReader(ROOT / "docs/findings/paper.pdf").pages[0].extract_text()
    abstract = re.search(r"(?s)Abstract(.+)Keywords", first_page)[1]
    assert 0 < len(re.findall(r"\d[\d.,]*", abstract)) <= 7


@pytest.mark.parametrize(
    "name", ["README.md", "docs/findings/index.md", "ceasefire/page/templates/index.html.j2"]
)
def test_no_reliability_is_quoted_as_the_share_of_requests_honoured(name):
    assert not re.search(r"honour[^%\n]{0,50}% of (\w+ )?requests", (ROOT / name).read_text("utf-8"))
