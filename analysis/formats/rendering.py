"""Render HTML with Jinja and PDF with Typst, offline and reproducibly.

Typst's 20 MB wheel includes fonts, supports PDF/UA-1 and gives the same bytes everywhere. TeX takes gigabytes and dates
its output, and browsers' PDFs vary by version. The paper's names are checked first, because Typst would not suggest
corrections. HTML pages are self-contained, and their content security policy forbids scripts and requests.
"""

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

from analysis.charts.frame import words_in
from environment.errors import CeasefireError, RunFailed
from environment.support.extras import how_to_install

STYLE = Path(__file__).with_name("page.css")
ACCESSIBLE: Any = ["ua-1"]
"""The PDF/UA standard, which tags headings, tables and alternative text for screen readers."""


@dataclass(frozen=True)
class Drawing:
    """A rendered figure with its caption.

    Attributes
    ----------
    name
        The file name without its extension.
    files
        The contents of ``NAME.svg``, and optionally of ``NAME.png`` and ``NAME.pdf``.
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
        missing = f"The tables list the plotted values. {self.caption}"  # old figures have no description
        return self.name.replace("-", " ").replace("_", " ").capitalize(), missing

    @property
    def title(self) -> str:
        """The figure's title, read from its SVG."""
        return self._words[0]

    @property
    def alt(self) -> str:
        """The figure's alternative text for screen readers."""
        return self._words[1]


def html_page(template: Path, filters: Mapping[str, Callable[..., Any]], **values: Any) -> str:
    """Render a Jinja template and return a self-contained HTML page with an inline style sheet."""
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
    """Return a figure's SVG as a data URL, which keeps its element ids separate from those of other figures."""
    return f"data:image/svg+xml;base64,{base64.b64encode(figure.svg).decode()}"


def has_typst() -> bool:
    """Return whether Typst, which typesets the PDFs, is installed."""
    return find_spec("typst") is not None


def pdf_document(template: Path, content: Mapping[str, Any], figures: Iterable[Drawing]) -> bytes:
    """Typeset a template and return an accessible PDF (PDF/UA).

    Parameters
    ----------
    template
        A Typst file that reads its content from ``data.json`` and each figure from ``NAME.svg``.

    Raises
    ------
    CeasefireError, RunFailed
        If Typst is not installed, or rejects the document.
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
    """Compile a Typst document reproducibly, and return a list with the PDF or with one PNG per page.

    Parameters
    ----------
    files
        The source, data and figure files, by relative path.
    main
        The path of the file to compile.
    ppi
        The resolution of PNG output, in pixels per inch.

    Raises
    ------
    CeasefireError
        If Typst is not installed.
    RunFailed
        If Typst rejects the document.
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
                str(Path(place, main)),
                root=place,
                format=form,
                ppi=ppi,
                ignore_system_fonts=True,
                pdf_standards=standards if form == "pdf" else [],
                timestamp=0,
            )
        except typst.TypstError as error:
            reasons = "\n".join(filter(None, (str(error), *map(str, getattr(error, "hints", ())))))
            raise RunFailed(f"Typst cannot compile {main}: {reasons}".replace(place, "")) from None
    return made if isinstance(made, list) else [made]
