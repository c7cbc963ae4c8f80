"""The terminal, answer.md, a notebook, the web app and the memo show one exhibit with the same text."""

import random
import tarfile
from collections import Counter

import pytest

import ceasefire
from analysis.answers.exhibit import METHOD, Exhibit
from analysis.results.exports.answer_files import answer_files
from analysis.results.result import Result
from analysis.wording.notes import ADVICE, Note, basis
from ceasefire.page.answer import answer_words
from tests.support.command_line import ROOT
from tests.support.outputs import (
    Page,
    box_texts,
    boxed_text,
    markdown_page,
    memo_text,
    one_line,
    read_memo,
    web_text,
)
from tests.support.tiers import long_except

AWKWARD = [
    "<b>bold</b>", "<script>x</script>", "&amp;", "$5", "$6bn", "*star*", "_low_", "`tick`", "[a](b)", "|", "#", "-3",
    "+", "-", "1.", "2)", "~~x~~", "\\", "Київ", "partners'", '"quoted"', "--runs", "...", "=1+1", "![x](y)", "word",
]  # fmt: skip
COMMAND = (
    "ceasefire sweep --vary 'reliability=0.2,0.8' --runs 4000 --set a_b=1 "
    + "--quantity cost " * 4
    + "--seed 2"
)
RUN_MORE = Note(f"More runs would decide this. Run: {COMMAND}", topic=ADVICE, command=COMMAND)
HINT, DEFINITION = "Use same_days=True.", "A war-year is a year of war."
OLD_FOLDERS = [
    "stored-0.5.0/what-if",
    "results/semantics-3",
    "stored-0.5.0/beliefs",
    "stored-0.7.0/sobol",
    "stored-1.0.0/talks",
]


class Invented(Result):
    """A result whose exhibit has a random shape, and markup in every text."""

    estimate_rows = plot = print

    def __init__(self, seed):
        self.dice = random.Random(seed)
        columns = self.dice.randint(2, 5)
        heads, *rows = ([self.words(1, 2) for _ in range(columns)] for _ in range(self.dice.randint(1, 6)))
        parts = {name: self.lines(0) for name in ("warnings", "also", "rests_on", "given", "caveats")}
        self.exhibit = Exhibit(
            question=self.words(1, 20),
            results=self.lines(1),
            heads=heads,
            rows=rows,
            source=self.words(1, 30),
            advice=[RUN_MORE, HINT],
            method=[DEFINITION],
            **parts,
        )

    def words(self, least, most):
        return " ".join(self.dice.choices(AWKWARD, k=self.dice.randint(least, most)))

    def lines(self, least):
        return [self.words(1, 30) for _ in range(self.dice.randint(least, 3))]

    def answer(self):
        return self.exhibit


@pytest.fixture(autouse=True)
def _without_charts(monkeypatch):
    monkeypatch.setattr("analysis.formats.word_document.WordDocument.add_chart", lambda *_, **__: None)


def markdown_of(result):
    return answer_files(result, "")["answer.md"].decode()


def assert_same_text(result):
    expected = boxed_text(result.displayed())
    assert web_text(answer_words(result)) == expected
    assert box_texts(read_memo(result.memo_content())) == [expected]
    assert Page(result._repr_html_()).text.startswith(expected)
    assert markdown_page(markdown_of(result)).text.startswith(expected)
    words = expected.split()  # a terminal interleaves the lines of wrapped cells
    assert Counter(str(result).split()[: len(words)]) == Counter(words)


@pytest.mark.quick_cases(3)
@pytest.mark.parametrize("seed", range(30))
def test_all_outputs_have_the_same_text_and_read_none_of_it_as_markup(seed):
    assert_same_text(Invented(seed))


@pytest.mark.slow
@pytest.mark.parametrize("archive", long_except(OLD_FOLDERS, *OLD_FOLDERS[:2]))
def test_a_folder_of_an_earlier_release_has_the_same_exhibit_in_all_outputs(archive, tmp_path):
    with tarfile.open(ROOT / "tests" / "released" / f"{archive}.tar.xz") as packed:
        packed.extractall(tmp_path, filter="data")
    [folder] = tmp_path.iterdir()
    result = ceasefire.load(folder)
    assert isinstance(result.displayed(), Exhibit) and "Made by model version" in boxed_text(
        result.displayed()
    )
    assert_same_text(result)


def test_advice_follows_the_exhibit_with_its_command_as_code_and_enters_no_memo():
    result = Invented(0)
    advice = f"{boxed_text(result.exhibit)} {RUN_MORE} {HINT}"
    for page in (Page(result._repr_html_()), markdown_page(markdown_of(result))):
        assert page.text.startswith(advice) and page.code == [COMMAND]
    assert str(result).endswith(f"Run:\n  {COMMAND}\n{HINT}")
    memo = memo_text(read_memo(result.memo_content()))
    assert not any(text in memo for text in ("More runs", COMMAND, HINT))


def test_the_web_app_gets_commands_but_no_advice_about_options():
    result = Invented(0)
    assert answer_words(result)["advice"] == [
        {"words": "More runs would decide this. Run:", "command": COMMAND}
    ]
    assert answer_words(result, with_advice=False)["advice"] == []


def test_only_all_and_the_end_of_answer_md_have_the_method():
    result = Invented(0)
    assert one_line(result.exhibit.text(everything=True)).endswith(f"{HINT} {METHOD}: - {DEFINITION}")
    assert f"{HINT} {METHOD} {DEFINITION}" in markdown_page(markdown_of(result)).text
    others = [
        str(result),
        result._repr_html_(),
        answer_words(result),
        memo_text(read_memo(result.memo_content())),
    ]
    assert not any(DEFINITION in str(output) for output in others)


def test_the_method_repeats_the_assumption_that_it_says_how_to_test():
    note = basis("Russia knows the odds.", "To test this assumption, set belief.")
    exhibit = Exhibit(question="Why?", results=[]).with_notes([note, basis("It is calm.")])
    assert exhibit.rests_on == [note.brief, "It is calm."] and exhibit.method == [note]


def test_a_narrow_terminal_wraps_a_cell_afresh_instead_of_line_by_line(monkeypatch):
    monkeypatch.setenv("COLUMNS", "40")
    monkeypatch.setattr("sys.stdout.isatty", lambda: True)
    row = ["the cession of the\nrest of the oblast", "+33 (-5 to +78)", "25%", "12%"]
    lines = Exhibit(question="Why?", results=[], heads=[*"abcd"], rows=[row]).text().splitlines()
    assert [line.split("  ")[0] for line in lines[3:]] == ["the cession of", "the rest of the", "oblast"]


def test_a_notebook_reads_no_formula_between_dollar_signs():
    assert Invented(0)._repr_html_().startswith('<div class="tex2jax_ignore mathjax_ignore">')


@pytest.mark.parametrize("seed", range(10))
def test_only_a_command_is_wider_than_a_terminal_of_80_columns(seed, monkeypatch):
    monkeypatch.setenv("COLUMNS", "80")
    monkeypatch.setattr("sys.stdout.isatty", lambda: True)
    result = Invented(seed)
    wide_lines = [line for line in result.exhibit.text(everything=True).splitlines() if len(line) > 80]
    assert wide_lines == [f"  {COMMAND}"]
