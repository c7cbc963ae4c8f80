"""Pages by Jinja and PDFs by Typst: nothing is fetched, and the same content gives the same bytes."""

from __future__ import annotations

import base64
import json
import tempfile
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from functools import cached_property
from importlib.util import find_spec
from pathlib import Path
from typing import Any, Literal

import jinja2

from analysis.figures.frame import words_in
from analysis.quantities import describe_key
from environment.errors import CeasefireError, RunFailed
from environment.extras import how_to_install

STYLE = Path(__file__).with_name("page.css")
ACCESSIBLE: Any = ["ua-1"]
"""Standard of PDF that makes headings, tables and the words for figures known to a screen reader."""


@dataclass(frozen=True)
class Drawing:
    """A figure of a document.

    Parameters
    ----------
    name
        Stem of its files.
    caption
        What the reader must know.
    files
        Bytes by name, ``NAME.svg`` and, where they are needed, ``NAME.png`` and ``NAME.pdf``.
    """

    name: str
    caption: str
    files: Mapping[str, bytes]

    @property
    def svg(self) -> bytes:
        """The figure as SVG."""
        return self.files[f"{self.name}.svg"]

    @cached_property
    def _words(self) -> tuple[str, str]:
        title, alt = words_in(self.svg)
        if alt:
            return title, alt
        missing = f"What is drawn stands in the tables. {self.caption}"  # in a figure of an earlier version
        return describe_key(self.name.replace("-", " ")).capitalize(), missing

    @property
    def title(self) -> str:
        """What it shows."""
        return self._words[0]

    @property
    def alt(self) -> str:
        """What is seen in it, in words."""
        return self._words[1]


def html_page(template: Path, filters: Mapping[str, Callable[..., Any]], **values: Any) -> str:
    """A page of HTML with its style inside."""
    environment = jinja2.Environment(
        loader=jinja2.FileSystemLoader(template.parent),
        autoescape=True,
        undefined=jinja2.StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
        keep_trailing_newline=True,
    )
    environment.filters.update({"embedded": embedded, **filters})
    return environment.get_template(template.name).render(**values, style=STYLE.read_text("utf-8"))


def embedded(figure: Drawing) -> str:
    """The SVG of a figure as an address that holds it: its ids cannot clash with those of another."""
    return f"data:image/svg+xml;base64,{base64.b64encode(figure.svg).decode()}"


def has_typst() -> bool:
    """Whether the package that sets a PDF is installed."""
    return find_spec("typst") is not None


def pdf_document(template: Path, content: Mapping[str, Any], figures: Iterable[Drawing]) -> bytes:
    """A document as a PDF that can be read aloud (PDF/UA).

    Parameters
    ----------
    template
        A file of Typst that reads its content from ``data.json`` and each figure from ``NAME.svg``.

    Raises
    ------
    CeasefireError, RunFailed
        As of `typeset`.
    """
    files = {f"{figure.name}.svg": figure.svg for figure in figures}
    files |= {"data.json": json.dumps(content).encode(), "main.typ": template.read_bytes()}
    return typeset(files, "main.typ")[0]


def typeset(
    files: Mapping[str, bytes],
    main: str,
    form: Literal["pdf", "png"] = "pdf",
    *,
    ppi: float | None = None,
    standards: Any = ACCESSIBLE,
) -> list[bytes]:
    """Set a document of Typst with its own fonts and without a date.

    Parameters
    ----------
    files
        Text, data and figures by their paths.
    main
        The file that is set.
    form
        ``pdf``: one file of all pages; ``png``: a picture of each, to look at, with `ppi` dots an inch.

    Raises
    ------
    CeasefireError
        If Typst is not installed.
    RunFailed
        If it rejects the text; says where.
    """
    try:
        import typst
    except ImportError:
        raise CeasefireError(f"PDFs need Typst; install it with  {how_to_install('report')}") from None
    with tempfile.TemporaryDirectory(prefix="ceasefire-") as place:
        for name, data in files.items():
            path = Path(place, name)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(data)
        try:
            made: Any = typst.compile(
                str(Path(place, main)), root=place, format=form, ppi=ppi, ignore_system_fonts=True,
                pdf_standards=standards if form == "pdf" else [], timestamp=0,
            )  # fmt: skip
        except typst.TypstError as error:
            reasons = "\n".join(filter(None, (str(error), *map(str, getattr(error, "hints", ())))))
            raise RunFailed(f"Typst cannot set {main}: {reasons}".replace(place, "")) from None
    return made if isinstance(made, list) else [made]
