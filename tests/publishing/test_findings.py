"""Test the findings page, the README's main result and the steps of ``ceasefire findings --all``."""

from __future__ import annotations

import ast
import base64
import re
from collections import defaultdict
from dataclasses import replace
from types import SimpleNamespace

import pandas as pd
import pytest

from analysis.estimation.estimate_table import UKRAINE_ALONE
from analysis.wording.named_numbers import number
from ceasefire.api.sweeps import comparison
from ceasefire.commands import paper, regeneration
from ceasefire.commands.findings import basis, remaining_steps, run_steps
from ceasefire.commands.regeneration import Step
from ceasefire.commands.step_folders import claim_folder, key_of_runs
from ceasefire.documents.briefing import shipped
from ceasefire.page import document
from ceasefire.page.article import answers
from ceasefire.publishing.anchors import anchor
from ceasefire.publishing.findings import (
    HEADLINE_BEGINS,
    HEADLINE_ENDS,
    STUDIES,
    TEXTS,
    findings_page,
    findings_pages,
    with_headline,
)
from ceasefire.publishing.paper.claims import CALL, FORMS
from ceasefire.publishing.paper.plan import VARIED_TERMS, PaperResults, load_plan
from ceasefire.publishing.paper.step_keys import step_key
from environment.engine.sources import ROOT
from environment.errors import BadInput, RunFailed
from environment.frameworks.framework import Framework
from environment.support.formatting import format_duration
from experiments.designs.study import load_study
from experiments.settings.scenario import resolve
from experiments.storage.finishing import mark_finished
from experiments.talks.whole_deals import precomputed as worth
from experiments.versioning import identity, probe
from experiments.versioning.model_record import values_of
from tests.support.command_line import ceasefire
from tests.support.made_numbers import CLAIMS, made_paper


def invented_paper(*studies: str):
    """Return a paper with invented numbers in which the plan helps, optionally for only some studies."""
    swept = {"frameworks": SimpleNamespace(study=SimpleNamespace(runs=4, seed=7))}
    made = made_paper("helps", *studies)
    tabled = defaultdict(lambda: number("in.table", 0.5), made.numbers)
    return replace(made, studies=swept, numbers=tabled)


def page(*studies: str, **figures: str) -> str:
    return findings_page(invented_paper(*studies), "ceasefire findings --runs 4 --seed 7", figures)


def headline(*studies: str) -> str:
    return with_headline(HEADLINE_BEGINS + HEADLINE_ENDS, invented_paper(*studies), "ceasefire findings")


def pages(**figures: str) -> tuple[str, str]:
    return findings_pages(invented_paper(), "ceasefire findings", ("a.md", "b.md"), figures, "## Tables")


@pytest.mark.slow
def test_the_page_opens_with_three_messages_and_one_table_and_then_its_origin():
    head, reading, *_ = page().split("\n## ")
    assert re.findall(r"(?m)^\*\*(\d)\. ", head) == ["1", "2", "3"]
    assert head.count("\n|--") == 1
    order = (
        "not a forecast",
        "more likely to last",
        "90% interval",
        "direct war",
        "\n|--",
        "which Russia knows",
    )
    assert sorted(order, key=head.index) == [*order]
    assert "`ceasefire findings --runs 4 --seed 7` with model version" in reading
    assert "add `runs=4, seed=7` to the code" in reading


def test_the_first_page_has_the_papers_findings_and_the_second_the_others():
    figures = {each["figure"]: "a.png" for each in TEXTS["findings"] if "figure" in each}
    first, second = (each.split("\n## ") for each in pages(**figures))
    main, further = first[2:-2], second[1:-1]
    in_paper = re.findall(r"(?m)^ *== (.*\?)", (ROOT / "paper/sections/findings.typ").read_text("utf-8"))
    assert [part.partition("\n")[0] for part in main] == in_paper and len(main) <= 6
    assert len(main + further) == len(TEXTS["findings"])
    for part in main + further:
        assert re.match(r".+\?\n\n\*\*.+\.\*\*\n", part), part
        assert re.search(r"</summary>\n\n```python\n(.+\n){1,7}```\n\n</details>\n$", part), part
        assert len(re.sub(r"(?m)^\|.*", "", part).split()) < 350, part
    for part in main:
        exhibits = 2 if part.startswith("Which guarantee") else 1  # its chart has the other assumptions
        assert len(re.findall(r"^(?:\|:?--|!\[)", part, re.MULTILINE)) == exhibits, part
        assert "\n**What would change it.** " in part, part


def test_the_first_page_leads_to_each_finding_of_the_second():
    first, _ = pages()
    for finding in (each for each in TEXTS["findings"] if each.get("further")):
        assert f"\n- [{finding['asks']}](b.md#{anchor(finding['asks'])})\n" in first


def test_every_link_between_findings_leads_to_the_page_that_has_its_heading():
    texts = dict(zip(("a.md", "b.md"), pages(), strict=True))
    for name, text in texts.items():
        links = re.findall(r"\]\(([ab]\.md|)#(.+?)\)", text)
        assert {address for address, _ in links} >= texts.keys() - {name}
        for address, target in links:
            assert target in map(anchor, re.findall(r"(?m)^#+ (.+)", texts[address or name])), target


def test_no_sentence_prints_a_monte_carlo_interval():
    """The record of past enforcers has intervals of its own, which describe data."""
    said = [case.say for claim in CLAIMS.values() for case in claim.cases]
    for form, name, _ in CALL.findall(" ".join(said)):
        assert "interval}" not in FORMS.get(form, "") or name.endswith(".observed"), name


def test_the_code_of_the_findings_uses_only_the_public_interface():
    reference = (ROOT / "docs/reference/api.md").read_text("utf-8")
    of_pandas, in_docstrings = {"query", "to_string", "drop_duplicates", "to_dict"}, {"folder"}
    public = {*re.findall(r"`(?:ceasefire\.)?(\w+)`", reference), *of_pandas, *in_docstrings}
    for finding in TEXTS["findings"]:
        nodes = ast.walk(ast.parse(finding["code"]))
        assert {node.attr for node in nodes if isinstance(node, ast.Attribute)} <= public, finding["name"]
        assert "import" not in finding["code"]


def test_every_finding_begins_with_one_sentence_without_a_bracket_whatever_the_numbers():
    for finding in TEXTS["findings"]:
        for case in CLAIMS[f"{finding['name']}-lead"].cases:
            assert re.fullmatch(r"[^.#([]+\.", case.say), case.say


@pytest.mark.slow
def test_findings_and_figures_without_results_are_left_out():
    text = page("frameworks", "reliability")
    assert "Does better monitoring help" not in text and "red lines" not in text
    assert "\n## How reliable do the partners need to be?\n" in text
    assert "**1. The partners" in text and "**3. " not in text and "numerical assumptions vary" not in text
    assert "numerical assumptions vary" in page()
    short, whole = (re.search(r"(?m)^> .*", each)[0] for each in (headline(*STUDIES), headline()))
    assert short == whole.replace(f" {invented_paper().text('quote-range')}", "") != whole
    assert "signs in bad faith |" in re.sub(" +", " ", page(*STUDIES))
    assert "Partners take a week" not in page(*STUDIES)
    assert "![" not in page() and "](findings/parts.png)" in page(parts="findings/parts.png")


@pytest.mark.slow
def test_the_web_app_embeds_the_csv_files_as_downloads(tmp_path, monkeypatch):
    (tmp_path / "estimates").mkdir()
    (tmp_path / "estimates" / "talks.csv").write_bytes(b"a,b\n1,2\n")
    (tmp_path / "index.md").write_text("# Findings", "utf-8")
    (tmp_path / "further.md").write_text("[talks.csv](estimates/talks.csv)", "utf-8")
    monkeypatch.setattr(document, "FINDINGS", tmp_path)
    link = re.search(
        r'download="talks.csv" href="data:text/csv;base64,([^"]+)"', document.findings_page.__wrapped__()
    )
    assert base64.b64decode(link[1]) == b"a,b\n1,2\n"


def test_the_answer_replaces_the_text_between_the_marks():
    old = f"before\n{HEADLINE_BEGINS}\nold\n{HEADLINE_ENDS}\nafter\n"
    found = with_headline(old, made_paper("helps"), "ceasefire findings")
    assert found.startswith(f"before\n{HEADLINE_BEGINS}\n> **In the model’s favourable case, the partners")
    assert found.endswith(f"{HEADLINE_ENDS}\nafter\n") and "\nold\n" not in found
    assert re.search(r"risk of direct war .*%, or .*% on average if the assumptions vary", found)
    assert "in eight cases" in found and len(TEXTS["main"]["cases"]["rows"]) == 8
    assert with_headline(found, made_paper("helps"), "ceasefire findings") == found


def test_bad_readme_and_output_paths_are_refused_before_simulating(tmp_path):
    (tmp_path / "README.md").write_text("nothing", "utf-8")
    for words, said in ((("--readme", "README.md"), "headline figures"), (("--out", "."), "findings.md")):
        done = ceasefire("findings", *words, cwd=tmp_path)
        assert done.exit_code == 2 and said in done.output
    assert (tmp_path / "README.md").read_text("utf-8") == "nothing"


def test_a_waiting_time_is_rounded_up():
    assert [format_duration(s) for s in (3, 41, 95, 3700, 7300)] == [
        "10 seconds", "50 seconds", "2 minutes", "62 minutes", "3 hours",
    ]  # fmt: skip


STUDY = 'title = "Speed"\nquestion = "Does speed matter?"\nruns = 500\n'


@pytest.fixture
def results(tmp_path, monkeypatch):
    """Return an empty folder of results, and treat all precomputed files as up to date."""
    for stored in (shipped, answers):
        monkeypatch.setattr(stored, "stale", list)
    monkeypatch.setattr(worth, "why_outdated", str)
    monkeypatch.setattr("ceasefire.game.exercise.precomputed.why_outdated", str)
    monkeypatch.setattr("ceasefire.page.dashboard.precomputed.why_outdated", str)
    monkeypatch.setattr("ceasefire.page.ask.estimates.why_outdated", str)
    monkeypatch.setattr("ceasefire.page.ask.talks_answers.why_outdated", str)
    return PaperResults(load_plan(), tmp_path)


@pytest.mark.slow
def test_stored_results_are_not_simulated_again(results, tmp_path, monkeypatch):
    def left() -> list[str]:
        return [step.command for step in remaining_steps(results, None)]

    every = left()
    assert (
        len(every)
        == len(set(every))
        == len({*results.plan.studies, *results.plan.other_results} - {*STUDIES})
    )
    for name, file in (("signs", "signs.csv"), ("bluff", "ledger")):
        (tmp_path / name).mkdir()
        (tmp_path / name / file).touch()
    mark_finished(tmp_path / "bluff")
    assert {*every} - {*left()} == {results.command("signs"), results.command("bluff")}
    monkeypatch.setattr(shipped, "stale", lambda: ["none", "ad-hoc"])
    assert left()[0] == f"python -m {shipped.__name__} none ad-hoc"
    monkeypatch.setattr("ceasefire.page.dashboard.precomputed.why_outdated", lambda: "it has no key")
    assert left()[1] == "python -m ceasefire.page.dashboard.precomputed"


def test_outdated_package_values_are_regenerated_before_the_studies(results, monkeypatch):
    renewed = []
    monkeypatch.setattr(worth, "why_outdated", lambda: "it has no key")
    monkeypatch.setattr(worth, "renew", renewed.append)
    first = next(remaining_steps(results, 3))
    first.do()
    assert first.command == f"python -m {worth.__name__}" and renewed == [3]


@pytest.mark.slow
def test_the_default_results_folder_changes_with_the_model(monkeypatch):
    before = basis(load_plan())
    assert basis(load_plan()) == before and len(before) == 8
    monkeypatch.setattr(probe, "probe_digest", lambda: "0" * 16)
    changed = basis(load_plan())
    monkeypatch.setattr(identity, "SEMANTICS", 0)
    assert len({before, changed, basis(load_plan())}) == 3


@pytest.mark.slow
def test_runs_of_a_model_that_behaves_differently_are_refused_or_moved_aside(results, monkeypatch):
    claim_folder(results, "arming")
    results.folder("arming").mkdir()
    (results.folder("arming") / "notes.txt").write_text("mine", "utf-8")
    claim_folder(results, "arming")
    monkeypatch.setattr(probe, "ceasefire_probe_digest", lambda: "0" * 16)
    with pytest.raises(BadInput, match=r"behaves differently.*move this folder away"):
        claim_folder(results, "arming")
    claim_folder(results, "arming", movable=True)
    assert (results.home / "arming-outdated-1" / "notes.txt").read_text("utf-8") == "mine"
    assert not results.is_stored("arming") and key_of_runs(results, "arming")["probe"] == "0" * 16


@pytest.mark.slow
def test_new_estimators_keep_the_runs_of_a_sweep_but_not_a_finished_table(results, monkeypatch):
    for name in ("arming", "learning"):
        claim_folder(results, name)
        results.folder(name).mkdir()
    monkeypatch.setattr(identity, "CEASEFIRE_ESTIMATOR", 99)
    claim_folder(results, "arming")
    assert key_of_runs(results, "arming")["estimator"] == 99
    with pytest.raises(BadInput, match="estimators have changed"):
        claim_folder(results, "learning")


@pytest.mark.slow
def test_a_folder_of_unknown_origin_gets_no_key(results):
    results.folder("signs").mkdir()
    claim_folder(results, "signs")
    assert key_of_runs(results, "signs") is None


def test_each_step_prints_how_long_the_rest_takes(monkeypatch, capsys):
    done: list[str] = []
    clock = iter([0.0, 1800.0, 1800.0, 1900.0])
    monkeypatch.setattr(regeneration, "slowness", lambda usual: 2.0)
    monkeypatch.setattr(regeneration.time, "monotonic", lambda: next(clock))
    run_steps(
        [Step("one", 540, lambda: done.append("one")), Step("two", 600, lambda: done.append("two"))], 1.0, 2
    )
    assert done == ["one", "two"]
    first, second = (line for line in capsys.readouterr().err.splitlines() if line)
    assert first == "1 of 2, about 19 minutes left: one"
    assert second == "2 of 2, about 31 minutes left: two", "the first took three times as long as planned"


def test_every_study_of_the_paper_has_the_runs_of_the_headline():
    headline = comparison((), {})
    exceptions = {"large-sample": (10 * headline.runs, headline.seed), "treaty-five-years": (1000, 2)}
    exceptions |= dict.fromkeys(("lesser-calls", "bluff-learning", "spillover"), (1000, headline.seed))
    second_seeds = {"belief": 2, "bluff-learning": 2, "cases": 3, "variants": 3, "factorial": 3}
    exceptions |= {f"{name}-second-seed": (1000, seed) for name, seed in second_seeds.items()}
    for name, each in load_plan().studies.items():
        study = load_study(ROOT / each.source if each.study.endswith(".toml") else each.study)
        runs, seed = exceptions.get(name, (headline.runs, headline.seed))
        assert (study.name, each.runs, study.runs) == (name, runs, runs)
        assert (study.seed, study.precision, study.fixed_parameters) == (seed, None, False)


@pytest.mark.slow
def test_a_study_is_simulated_with_the_seed_of_its_file_and_keeps_it_in_its_key(tmp_path):
    results = PaperResults(load_plan(), tmp_path, seed=7)
    seeds = [step_key(results, name, probes=False).seed for name in ("doubts", "treaty", "treaty-five-years")]
    assert seeds == [7, 1, 2]


@pytest.mark.slow
def test_the_checks_of_the_treaty_repeat_its_cases():
    plan = load_plan()
    treaty, longer = (plan.studies[name].load() for name in ("treaty", "treaty-five-years"))
    assert all(treaty.named["case"][case] == own for case, own in longer.named["case"].items())
    for case, step in VARIED_TERMS.items():
        key, value = re.search(r"--change (\S+)=(\S+)", plan.other_results[step].command).groups()
        framework, settings = treaty.settings_at({"case": case})
        changed, expected = resolve(settings={key: value}), resolve(framework, settings=settings)
        assert values_of(changed) == values_of(expected) != values_of(resolve()), case


@pytest.mark.parametrize("name", ["belief", "bluff-learning", "cases", "variants", "factorial"])
def test_a_second_seed_repeats_every_case_of_its_study(name):
    first, second = (load_plan().studies[each].load() for each in (name, f"{name}-second-seed"))
    rows = [row for row in first.rows() if row.get("case") != "by-tier"]  # no claim has its second seed
    assert rows == second.rows()
    assert all(first.settings_at(row) == second.settings_at(row) for row in rows)


@pytest.mark.parametrize("name", ["joint-fast", "fast-partners", "fast-partners-same-motives"])
def test_the_fast_partners_among_varied_assumptions_have_the_default_speed(name):
    settings = load_study(ROOT / "paper" / f"{name}.toml").settings
    assert values_of(resolve(settings=settings)) == values_of(resolve())


def test_the_plan_without_its_second_tier_differs_in_nothing_else():
    plan = Framework.load("multi-tier").to_dict()
    short = Framework.load(ROOT / "paper/frameworks/no-second-tier.toml").to_dict()
    plan["tier_2"] = plan.pop("tier_3")
    assert {key for key in plan | short if plan.get(key) != short.get(key)} == {"name", "title", "summary"}


def test_halved_pressure_differs_from_the_built_in_study_only_in_the_penalty():
    halved, whole = load_study(ROOT / "paper" / "pressure-halved.toml"), load_study("pressure")
    assert len(halved.rows()) == 4
    for row in halved.rows():
        framework, settings = whole.settings_at(row)
        settings["talks.pressure"] /= 2
        assert halved.settings_at(row) == (framework, settings)


@pytest.mark.slow
def test_the_guarantee_called_the_choice_has_the_terms_that_the_published_search_chose():
    options = load_study("choices")
    rows = pd.read_csv(ROOT / "docs/findings/estimates/choices.csv")
    [chosen] = rows.loc[rows["chosen"], "option"].unique()
    terms = {label: settings for factor in options.named.values() for label, settings in factor.items()}
    expected = {key: value for label in chosen.split("; ") for key, value in terms[label].items()}
    assert load_study(ROOT / "paper" / "guarantees.toml").named["guarantee"]["choice"] == expected


def test_a_failed_step_raises_an_error_with_its_command(results, monkeypatch):
    monkeypatch.setattr(paper, "run_part", lambda words, workers: 1)
    with pytest.raises(RunFailed, match=r"ceasefire sweep paper/bluff.toml .* ended with exit code 1"):
        paper.make_results(results, "bluff", None)


@pytest.mark.slow
def test_the_published_headline_is_what_compare_prints(default_comparison):
    results = default_comparison
    plan, alone, _ = (row[1] for row in results.answer().rows)
    added = results.table.row("holds", 0, UKRAINE_ALONE)
    mean, low, high = (round(100 * value) for value in (added.value, added.p05, added.p95))
    readme, text = (
        " ".join((ROOT / name).read_text("utf-8").split()) for name in ("README.md", "docs/findings/index.md")
    )
    assert f"from {alone} with Ukraine alone to {plan}." in readme
    assert f"{alone} of cease-fires last a year if Ukraine acts alone, and {plan} under the plan" in text
    assert f"the partners add {mean} points ({low} to {high})" in text
    rows = results.answer().rows
    assert all(f"| {cell} (" in text for cell in (*(row[1] for row in rows), rows[0][-1]))
