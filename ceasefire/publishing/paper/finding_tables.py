"""Read findings.toml, and fill in its tables for both the findings page and the paper."""

from __future__ import annotations

import tomllib
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from analysis.formats.tables import Table, text_table
from analysis.wording.named_numbers import NamedEstimate
from ceasefire.publishing.paper.claims import NUMBERS, as_markdown, studies_of

TEXTS: Mapping[str, Any] = tomllib.loads((Path(__file__).parents[1] / "findings.toml").read_text("utf-8"))


def table_rows(table: Mapping[str, Any]) -> list[list[str]]:
    """Expand a table of findings.toml into rows of cell templates, each starting with the row's label."""
    return [
        [label, *(row if isinstance(row, list) else (cell.format(*row.split()) for cell in table["cells"]))]
        for label, row in table["rows"].items()
    ]


def stored_rows(table: Mapping[str, Any], numbers: Mapping[str, NamedEstimate]) -> Iterator[list[str]]:
    """Yield the rows of a table's cell templates, skipping those whose study has not been run."""
    stored = studies_of(numbers)
    for row in table_rows(table):
        if all(name.partition(".")[0] in stored for name in NUMBERS.findall(" ".join(row))):
            yield row


def filled_table(table: Mapping[str, Any], numbers: Mapping[str, NamedEstimate]) -> Table:
    """Return a table of findings.toml with its numbers."""
    rows = [[as_markdown(cell, numbers) for cell in row] for row in stored_rows(table, numbers)]
    return text_table(table["heads"], "l", rows)


def finding_tables(numbers: Mapping[str, NamedEstimate]) -> dict[str, Table]:
    """Return the tables of the findings and of the supplement, each under the name ``finding-NAME``."""
    tables = {each["name"]: each["table"] for each in TEXTS["findings"] if "table" in each}
    return {
        f"finding-{name}": filled_table(table, numbers)
        for name, table in (tables | TEXTS["supplement"]).items()
    }
