"""Read the committed estimates, from which the README, the findings and the paper are written without the engine.

Each step has its CSV tables, which readers download from the findings page, and ``provenance/STEP.json``, which holds
the step's key and the checksums of its tables.
"""

from __future__ import annotations

import io
import json
from collections.abc import Mapping
from dataclasses import dataclass
from hashlib import sha256
from pathlib import Path
from typing import Any

import pandas as pd

from analysis.evidence import other_ceasefires, patterns, signs
from analysis.formats.table_files import csv_text
from ceasefire.publishing.paper.committed_study import CommittedStudy
from ceasefire.publishing.paper.plan import (
    CONTRIBUTION_DRIVERS,
    GUARANTEES,
    PRESSURE,
    PRESSURE_CHECKS,
    VARIED_ASSUMPTIONS,
    VARIED_TERMS,
    PaperResults,
)
from ceasefire.publishing.paper.step_keys import cited_digest, step_key
from environment.engine.sources import ROOT
from environment.support.toml_files import read_toml
from experiments.designs.option_studies import CHOICES
from experiments.versioning.outdated import PROSE

FOLDER = ROOT / "docs" / "findings" / "estimates"
"""The estimates behind the published documents."""
PROSE_SOURCES = {
    "patterns.csv": patterns.FILE,
    "other-ceasefires.csv": other_ceasefires.FILE,
    "signs.csv": signs.FILE,
}
"""The tables that quote prose from a data file, each with that file."""


def provenance_file(name: str) -> str:
    """Return the path of a step's provenance, relative to the folder of estimates."""
    return f"provenance/{name}.json"


def checksum(table: bytes) -> str:
    """Return the SHA-256 checksum of a CSV file, whatever its line ends."""
    return sha256(table.replace(b"\r\n", b"\n")).hexdigest()


def with_provenance(
    name: str, tables: Mapping[str, bytes], provenance: Mapping[str, Any]
) -> dict[str, bytes]:
    """Return a step's tables and its provenance, which gains their checksums, by relative path."""
    fields = {**provenance, "tables": {file: checksum(table) for file, table in tables.items()}}
    lines = ",\n".join(f" {json.dumps(field)}: {json.dumps(value)}" for field, value in fields.items())
    return {**tables, provenance_file(name): f"{{\n{lines}\n}}\n".encode()}


def with_current_prose(file: str, table: bytes) -> bytes:
    """Return a table with the descriptions and sources that its data file gives now, if it quotes any."""
    if file not in PROSE_SOURCES:
        return table
    rows, entries = (
        pd.read_csv(io.BytesIO(table), dtype=str, keep_default_na=False),
        read_toml(PROSE_SOURCES[file]),
    )
    for column in PROSE & {*rows.columns}:
        current = {name: entry.get(column, "") for name, entry in entries.items()}
        rows[column] = rows["name"].map(current).fillna(rows[column])
    return csv_text(rows).encode()


@dataclass(frozen=True)
class CommittedEstimates(PaperResults):
    """The paper's results as small tables in one folder, `home`. It can replace the results folders in any document."""

    def folder(self, name: str) -> Path:
        """Return the folder that has a step's tables."""
        return self.home

    def file(self, name: str) -> Path:
        """Return the path of a step's main table."""
        is_named_after_step = name in self.plan.studies or name in (
            *VARIED_ASSUMPTIONS,
            CHOICES,
            CONTRIBUTION_DRIVERS,
            GUARANTEES,
            PRESSURE,
            *PRESSURE_CHECKS,
            *VARIED_TERMS.values(),
        )
        return self.home / f"{name}.csv" if is_named_after_step else super().file(name)

    def is_stored(self, name: str) -> bool:
        """Return whether a step's main table exists."""
        return name in self.plan.steps and self.file(name).is_file()

    def open(self, name: str) -> CommittedStudy:
        """Return the estimates of a sweep."""
        return CommittedStudy.from_table(self.file(name).read_bytes(), self.provenance(name))

    def provenance(self, name: str) -> Mapping[str, Any]:
        """Return a step's key, checksums and design; nothing if they are missing or unreadable."""
        try:
            provenance = json.loads((self.home / provenance_file(name)).read_bytes())
        except (OSError, ValueError):
            return {}
        return provenance if isinstance(provenance, dict) and "tables" in provenance else {}

    def checksum(self, name: str) -> str:
        """Return the checksum of the runs, or of the stored table, from which a step's estimates were made."""
        return str(self.provenance(name)["results"])

    def files(self, name: str) -> dict[str, bytes]:
        """Return the contents of a step's tables and provenance, by relative path."""
        provenance = self.provenance(name)
        tables = {
            file: (self.home / file).read_bytes().replace(b"\r\n", b"\n") for file in provenance["tables"]
        }
        current = {file: with_current_prose(file, table) for file, table in tables.items()}
        return with_provenance(name, current, provenance)

    def why_outdated(self, name: str, probes: bool = True) -> str:
        """Return why a step's estimates are outdated; an empty string if they are current.

        Parameters
        ----------
        probes
            Whether the probe is simulated, which needs the engine.
        """
        provenance = self.provenance(name)
        if reason := step_key(self, name, probes).why_outdated(provenance.get("key")):
            return reason
        if provenance["cited"] != cited_digest(self, name):
            return "paper.toml requests other estimates from it"
        for table, expected in provenance["tables"].items():
            if not (self.home / table).is_file() or checksum((self.home / table).read_bytes()) != expected:
                return f"{table} is missing or has been edited"
        return ""
