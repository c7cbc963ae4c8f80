"""Write one or several results as a Word memo: a page for each, and once their limits, citation and commands."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

from analysis.answers.exhibit import Exhibit
from analysis.answers.reproduction import Reproduction
from analysis.formats.word_document import BODY, GAP, HEADING, ITEM, TITLE, WordDocument, text_height
from analysis.wording.figure_notes import below_exhibit
from environment.errors import BadInput
from environment.support.formatting import listed
from environment.support.user_files import user_path, write_file, write_new_file
from experiments.storage.old_formats import origin_of

if TYPE_CHECKING:
    from matplotlib.axes import Axes

LIMITS = (
    "These numbers come from a simulation. Do not use them as real odds of war, for military planning, or as evidence "
    "that a commitment is safe. {own} The model leaves out casualties and nuclear escalation. "
    "An AI language model chose most of its assumptions, without expert review."
)
"""The limits that apply to every result. ``{own}`` stands for those of its kind."""
AUTHORS = "The Ceasefire authors"
SOFTWARE = "Ceasefire: a laboratory for multi-tier responses to cease-fire violations"
CLOSING = "About these results"
ANNEX = "Annex: the files that reproduce these results"
STORY = "The story of this run"


class MemoEntry(NamedTuple):
    """What a memo takes from one result. `limits` has the sentences on the limits of its kind."""

    answer: Exhibit
    plot: Callable[[Axes], object]
    reproduction: Reproduction
    limits: str


class _Statement(NamedTuple):
    """A paragraph after the last chart."""

    label: str
    text: str
    command: str = ""


def memo_content(entries: Sequence[MemoEntry], title: str = "") -> bytes:
    """Return the Word file of some results. Several are numbered, and may have a common `title`."""
    document = WordDocument(title or entries[0].answer.question)
    statements = [*_statements(entries)]
    has_several = len(entries) > 1
    if title:
        document.add_text(title, TITLE)
    for number, entry in enumerate(entries, start=1):
        if has_several:
            document.add_text(f"Exhibit {number}", BODY, new_page=number > 1)
        document.add_box(entry.answer)
        if entry.answer.rows:
            closing_height = sum(text_height(" ".join(each)) + GAP for each in statements)
            with below_exhibit(entry.answer.boxed_lines):
                document.add_chart(entry.plot, reserved=0 if has_several else closing_height)
        else:
            document.add_text("")
        if has_several:
            _add_story(document, entry.answer.story)

    closing = [document.add_text(CLOSING, HEADING)] if has_several else []
    closing += [document.add_text(text, label=label, command=command) for label, text, command in statements]
    for paragraph in closing[:-1]:
        paragraph.paragraph_format.keep_with_next = True
    if not has_several:
        _add_story(document, entries[0].answer.story)
    _add_annex(document, [entry.reproduction for entry in entries])
    return document.content()


def write_memo(content: Callable[[], bytes], path: object) -> Path:
    """Check the name of a memo, write its `content`, and return its path. None gives a name that no file has."""
    if path is None:
        return write_new_file("memo.docx", content())
    return write_file(memo_path(path), content())


def memo_path(path: object, argument: str = "path") -> Path:
    """Return the path of a memo, or raise `BadInput` if Word would not recognise its name."""
    target = user_path(path, argument)
    if target.suffix.lower() != ".docx":
        raise BadInput(argument, str(path), "a file name that ends in .docx")
    return target


def _statements(entries: Sequence[MemoEntry]) -> Iterator[_Statement]:
    """Yield what follows the last chart. Each statement stands once, and names its exhibits unless it concerns all."""
    reproductions = [entry.reproduction for entry in entries]
    texts_by_label = {
        "Framework": [each.frameworks for each in reproductions],
        "Agents": [[each.describe_classes()] if each.classes else [] for each in reproductions],
        "Assumed": [[each.assumed] for each in reproductions],
    }
    for label, texts in texts_by_label.items():
        for text, exhibits in _distinct(texts).items():
            yield _Statement(_with_exhibits(label, exhibits), text)

    own_limits = _distinct([[entry.limits] for entry in entries])
    limits = [f"In {exhibits}: {text}" if exhibits else text for text, exhibits in own_limits.items()]
    yield _Statement("Limits", LIMITS.format(own=" ".join(limits)))

    versions = _distinct([[_versions(each.provenance)] for each in reproductions])
    days = sorted({_day(each.provenance) for each in reproductions} - {""})
    citation = [AUTHORS, SOFTWARE, *(_with_exhibits(text, exhibits) for text, exhibits in versions.items())]
    if days:
        citation.append(f"Simulated on {listed(days)}")
    yield _Statement("Cite as", f"{'. '.join(citation)}.")

    # Equal commands can read files that differ.
    recipes = _distinct(
        [[(each.instructions(), each.command, *each.files.values())] for each in reproductions]
    )
    for (instructions, command, *_), exhibits in recipes.items():
        label = f"To reproduce {exhibits}" if exhibits else "To reproduce"
        if command and instructions.endswith(command):
            yield _Statement(label, instructions.removesuffix(command), command)
        else:
            yield _Statement(label, instructions)


def _distinct[T: Hashable](items_by_exhibit: Sequence[Iterable[T]]) -> dict[T, str]:
    """Return the items that are not empty, each with words such as "exhibits 1 and 3", or none if all have it."""
    numbers_by_item: dict[T, list[str]] = {}
    for number, items in enumerate(items_by_exhibit, start=1):
        for item in filter(None, items):
            numbers_by_item.setdefault(item, []).append(str(number))
    words = {}
    for item, numbers in numbers_by_item.items():
        noun = "exhibit" if len(numbers) == 1 else "exhibits"
        words[item] = "" if len(numbers) == len(items_by_exhibit) else f"{noun} {listed(numbers)}"
    return words


def _with_exhibits(text: str, exhibits: str) -> str:
    return f"{text} ({exhibits})" if exhibits else text


def _versions(provenance: Mapping[str, Any]) -> str:
    if not provenance:
        return ""
    release = (provenance.get("versions") or {}).get("ceasefire", "unknown")
    return f"Software release {release}, model version {origin_of(provenance).model_version}"


def _day(provenance: Mapping[str, Any]) -> str:
    return str(provenance.get("created", ""))[: len("YYYY-MM-DD")]


def _add_story(document: WordDocument, lines: Sequence[str]) -> None:
    """Add any account of one run on a new page, with its indented lines as bullet points."""
    if lines:
        document.add_text(STORY, HEADING, new_page=True)
    for line in filter(None, lines):
        document.add_text(line, ITEM if line.startswith(" ") else BODY)


def _add_annex(document: WordDocument, reproductions: Sequence[Reproduction]) -> None:
    """Add the files that the commands read, on a new page."""
    files = _distinct(
        [each.files.items() if origin_of(each.provenance).is_repeatable else () for each in reproductions]
    )
    if files:
        document.add_text(ANNEX, HEADING, new_page=True)
    if len({name for name, _ in files}) < len(files):
        document.add_text("Some files have the same name, so use a separate folder for each exhibit.")
    for (name, text), exhibits in files.items():
        document.add_file(_with_exhibits(name, exhibits), text)
