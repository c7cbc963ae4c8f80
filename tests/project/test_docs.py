"""Check that the documentation's lists, links and citations match the code and the repository."""

from __future__ import annotations

import importlib
import re
import shutil

import pytest

import ceasefire
from docs._site.api import public_objects
from docs._site.examples import (
    Chart,
    Output,
    cell_source,
    is_current,
    pages_with_output,
    run_page,
    runnable,
    store_output,
)
from docs._site.listings import parameter_pages
from docs.lists import outdated_pages
from environment.engine.agenda import EventKind
from environment.engine.compiler.kernel import ROOT, RULES, rule_sources
from environment.log import Event
from environment.narration import sentences
from environment.parameters import COMBINED, schema
from environment.rules.draws import STREAMS
from environment.talks import parameters as talks
from experiments.settings.plain_names import UNDERLYING
from experiments.settings.scenario import listed_frameworks
from experiments.settings.table import spec_of
from tests.support.markdown import DOCUMENTS, rows, text, ticked


def rules() -> dict[str, list[str]]:
    for path in rule_sources():
        importlib.import_module(path.relative_to(ROOT).with_suffix("").as_posix().replace("/", "."))
    return RULES


ODD, BIBLIOGRAPHY = "docs/explanation/ODD.md", "docs/references.bib"
SUBMODELS = rows(ODD, "7 Submodels")


def test_the_description_lists_exactly_the_rules_of_the_code() -> None:
    assert [row[0] for row in SUBMODELS] == sorted(rules())
    assert set(re.findall(r"\bR\d\d\b", text(ODD))) == set(rules())


@pytest.mark.quick_cases(3)
@pytest.mark.parametrize("row", SUBMODELS, ids=lambda row: row[0])
def test_a_rule_is_listed_with_its_functions_files_and_tests(row: list[str]) -> None:
    rule_id, _, formula, functions, files, tests = row
    homes = {name.rpartition(".")[0].replace(".", "/") + ".py" for name in rules()[rule_id]}
    assert formula
    assert set(ticked(functions)) == {name.rpartition(".")[2] for name in rules()[rule_id]}
    assert set(ticked(files)) == homes
    assert ticked(tests)
    for name in ticked(tests):
        assert (ROOT / name).is_file(), name
    named = "".join(map(text, ticked(tests)))  # `test_structure.py` checks that such a test calls the rule
    assert re.search(rf"^def test_(\w+_)?{rule_id.lower()}[_(]", named, re.MULTILINE)


def test_the_description_lists_exactly_the_classes_of_events_in_order() -> None:
    listed = [
        (int(row[0]), row[1]) for row in rows(ODD, "3 Process overview and scheduling") if len(row) == 3
    ]
    assert listed == [(int(each), each.name) for each in EventKind]
    assert "(time, class, sector, case, actor, sequence)" in text(ODD)


def test_the_description_lists_exactly_the_random_streams() -> None:
    listed = {row[1]: int(row[0]) for row in rows(ODD, "4.9 Stochasticity") if row[0].isdigit()}
    assert listed == STREAMS


def test_every_event_has_a_sentence() -> None:
    assert set(sentences.DESCRIPTIONS) == {event.name.lower() for event in Event}


def test_each_term_is_defined_once_in_the_glossary() -> None:
    entries = rows("docs/explanation/glossary.md", "Glossary")
    terms = {term for term, meaning in entries if meaning}
    assert len(entries) == len(terms) >= 35
    assert {"violation", "incident", "breach", "case", "tier", "reliability", "R_k"} <= terms


def listed(page: str, heading: str) -> set[str]:
    """Return the names in the first column of a table in the reference."""
    return {name for row in rows(f"docs/reference/{page}.md", heading) for name in ticked(row[0])}


def test_the_reference_matches_the_frameworks_parameters_and_study_keys() -> None:
    assert listed("frameworks", "Frameworks") == set(listed_frameworks())
    assert (
        len(listed("parameters", "The main parameters") & {*schema(), *COMBINED, *UNDERLYING, "incentive"})
        == 14
    )
    assert listed("files", "Study files") == {*ceasefire.Study.model_fields, "frameworks"}


def test_the_main_parameters_are_listed_with_their_defaults() -> None:
    for key, shown, _ in rows("docs/reference/parameters.md", "The main parameters"):
        if key != "`incentive`":
            default = spec_of(key.strip("`")).value
            assert type(default)(shown) == default, key


def test_the_api_reference_lists_every_exported_name() -> None:
    exported = {f"ceasefire.{name}" for name in ceasefire.__all__}
    exported |= {f"ceasefire.game.{name}" for name in ceasefire.game.__all__ if name not in ceasefire.__all__}
    assert exported <= set(public_objects(text("docs/reference/api.md")))


@pytest.mark.slow
def test_the_generated_lists_are_current() -> None:
    assert not [path.name for path in outdated_pages()], "run `python -m docs.lists`"


@pytest.mark.slow
def test_an_edited_missing_or_obsolete_list_is_noticed_in_any_terminal(tmp_path, monkeypatch) -> None:
    monkeypatch.setenv("COLUMNS", "50")
    reference = shutil.copytree(ROOT / "docs/reference", tmp_path / "reference")
    edited, missing = reference / "parameters.md", reference / "generated/command-run.md"
    obsolete = reference / "generated/command-walk.md"
    originals = {path: path.read_text("utf-8") for path in (edited, missing)}
    edited.write_text(originals[edited].replace("| [Partners](", "| [Partner]("), "utf-8")
    missing.rename(obsolete)
    assert outdated_pages(reference) == originals | {obsolete: None}


def test_every_parameter_is_on_exactly_one_page() -> None:
    blocks = [block for page in parameter_pages() for block in page.blocks]
    keys = [found[1] for block in blocks if (found := re.match(r"`(\S+) = ", block))]
    assert sorted(keys) == sorted([*schema(), *talks.schema()])


def test_refreshing_a_page_replaces_its_output_and_nothing_else(tmp_path) -> None:
    page, source = tmp_path / "page.md", "# Title\n\n```python\nprint(x)\n```\n\n```sh\nls\n```\n\nText.\n"
    page.write_text(source, "utf-8")
    charts = [Output("new", [Chart(title, b"picture")]) for title in ("Attacks fall", "Attacks rise")]
    for output in (*charts, Output("old"), Output("new"), Output("")):
        assert not is_current(page.read_text("utf-8"), [output])
        store_output(page, [output])
        assert is_current(page.read_text("utf-8"), [output])
        assert (tmp_path / "page-1.png").exists() == bool(output.figures)
    assert page.read_text("utf-8") == source


@pytest.mark.slow
def test_the_alternative_text_of_a_chart_is_its_title_or_else_its_axes() -> None:
    pytest.importorskip("nbclient")
    code = (
        "from matplotlib import pyplot\n"
        "pyplot.figure().gca().set_title('Attacks\\nfall', loc='left')\n"
        "pyplot.figure().gca().set(xlabel='Hours', ylabel='Attacks')\n"
    )
    (output,) = run_page(f"```python\n{code}```\n")
    assert [chart.title for chart in output.figures] == ["Attacks fall", "“Attacks” against “Hours”"]


@pytest.mark.slow
@pytest.mark.parametrize("page", pages_with_output(ROOT / "docs/tutorials"), ids=lambda page: page.stem)
def test_a_tutorials_notebook_has_its_code_and_prose_but_no_stored_output_or_broken_link(page) -> None:
    nbformat = pytest.importorskip("nbformat")
    from docs._site.notebooks import notebook_of

    source = page.read_text("utf-8")
    notebook = nbformat.reads(notebook_of(source), as_version=4)
    nbformat.validate(notebook)
    code = [cell.source for cell in notebook.cells if cell.cell_type == "code"]
    prose = "\n".join(cell.source for cell in notebook.cells if cell.cell_type == "markdown")
    assert code == [block.strip() for block in re.findall(r"(?s)```python\n(.*?)```", source)]
    assert re.findall(r"(?m)^#+ .*", prose) == re.findall(r"(?m)^#+ .*", source)
    assert not re.findall(r"<!--|```text|\]\((?!https:)", prose)


@pytest.mark.slow
def test_one_command_writes_every_notebook_and_replaces_none(tmp_path) -> None:
    pytest.importorskip("nbformat")
    from docs.notebooks import main

    edited = tmp_path / "own-agent.ipynb"
    edited.write_text("my notes", "utf-8")
    main([str(tmp_path)], standalone_mode=False)
    tutorials = {page.stem for page in (ROOT / "docs/tutorials").glob("*.md")} - {"index"}
    assert {file.stem for file in tmp_path.glob("*.ipynb")} == tutorials
    assert edited.read_text("utf-8") == "my notes"


def test_a_shell_block_runs_only_if_it_has_output() -> None:
    source = "```sh\nslow\n```\n\n```sh\nquick\n```\n\n<!-- output -->\n<!-- end of output -->\n"
    assert [cell_source(block).split()[-1] for block in runnable(source)] == ["quick"]


def test_every_guide_has_output_and_every_page_of_the_gallery_a_picture() -> None:
    folders = [ROOT / "docs" / name for name in ("gallery", "tutorials", "how-to")]
    pages = {page for folder in folders for page in folder.glob("*.md") if page.stem != "index"}
    # These need a scheduler, the reader's data or a browser, and have tests of their own.
    pages -= {ROOT / "docs/how-to" / f"{name}.md" for name in ("cluster", "event-data", "web-app")}
    assert pages <= set(pages_with_output(ROOT / "docs"))
    gallery = [page.read_text("utf-8") for page in pages if page.parent.name == "gallery"]
    assert len(gallery) == 8 and all("\n![" in each for each in gallery)
    assert text("docs/gallery/index.md").count("[![") == 13  # tutorials and guides answer the other five


def anchors(name: str) -> set[str]:
    heads = re.findall(r"^#+ (.*)$", text(name), re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", head.lower()).replace(" ", "-") for head in heads}


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("name", DOCUMENTS)
def test_relative_links_and_anchors_exist(name: str) -> None:
    for link in re.findall(r"\]\(([^)\s]+)\)", text(name)):
        if re.match(r"[a-z]+:", link):
            continue
        file, _, anchor = link.partition("#")
        target = (ROOT / name).parent / file if file else ROOT / name
        assert target.exists(), link
        if anchor and target.suffix == ".md":
            assert anchor in anchors(target.resolve().relative_to(ROOT).as_posix()), link


@pytest.mark.parametrize("name", [ODD, "CONTRIBUTING.md", "docs/explanation/DESIGN.md"])
def test_files_that_are_named_exist(name: str) -> None:
    prose = re.sub(r"```.*?```|- Write `[^`]+`", "", text(name), flags=re.DOTALL)
    folders = (
        "environment|agents|experiments|analysis|ceasefire|packaging_support|commands|page|tests|examples"
    )
    named = re.findall(rf"`((?:{folders})/[\w./-]*)`", prose)
    assert len(named) > 10
    for path in named:
        assert (ROOT / path).exists(), path


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("name", [*DOCUMENTS, BIBLIOGRAPHY])
def test_a_document_names_no_download_host_and_no_path_of_a_machine(name: str) -> None:
    hosts = r"py[p]i\.org|py[t]honhosted|astral\.sh|anaconda\.|raw\.githubusercontent|/releases/download|--index-url"
    paths = r"(?<![\w.:/])/(?!tmp/\$USER)(?:home|root|tmp|work|Users|mnt|opt)/|\b[A-Z]:\\"
    assert not re.findall(f"{hosts}|{paths}", text(name))


def test_the_works_that_the_description_cites_are_in_the_bibliography() -> None:
    entries = re.split(r"\n(?=@)", text(BIBLIOGRAPHY))[1:]
    keys = [re.match(r"@\w+\{(\w+),", entry) for entry in entries]
    assert all(keys)
    assert len({key[1] for key in keys if key}) == len(entries) >= 30
    known = {_surname(entry) + _year(entry) for entry in entries}
    name = r"[A-ZÀ-Ý][\wÀ-ÿ-]+"
    pattern = rf"({name})(?:,? (?:and |de )?{name})*(?: et al\.)? (\d{{4}})"
    cited = {first + year for first, year in re.findall(pattern, _paragraphs(text(ODD)))}
    assert len(cited) > 15
    assert cited <= known, cited - known


def _paragraphs(markdown: str) -> str:
    """Return a document on one line, with citations such as ``Fortna 2003, 2004`` split in two."""
    flat = re.sub(r"\s+", " ", markdown)
    return re.sub(r"([A-Z][a-z]+) (\d{4}), (\d{4})", r"\1 \2; \1 \3", flat)


def _surname(entry: str) -> str:
    author = re.search(r"author = \{+([^,}]+)", entry.replace('{\\"u}', "ü"))
    assert author, entry
    return author[1].split()[0]


def _year(entry: str) -> str:
    year = re.search(r"year = \{(\d{4})\}", entry)
    assert year, entry
    return year[1]
