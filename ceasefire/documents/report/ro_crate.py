"""Describe a report's provenance as an RO-Crate 1.2 (Soiland-Reyes et al. 2022, Data Science 5: 97-138).

The runs lie outside the crate and are identified by checksum. All dates are the sweep's, so the file is reproducible.
"""

from __future__ import annotations

import base64
import hashlib
import json
import re
from collections.abc import Mapping, Sequence
from pathlib import PurePosixPath
from typing import Any

from analysis.storage.results_folder import ResultsFolder
from ceasefire.documents.replay import ReplayCommands
from ceasefire.documents.report.sections import Section
from ceasefire.documents.report.table_files import BARE
from environment.errors import BadInput
from experiments.running.plan import PROVENANCE, STUDY_FILE
from experiments.storage.checksums import scan_ledger
from experiments.storage.integrity import has_changes
from experiments.storage.layout import CHANGED, is_shard
from experiments.storage.old_formats import origin_of

CRATE = "ro-crate-metadata.json"
VERSION = "1.2"
SPDX = "https://spdx.org/licenses/"
ALLOWED = re.compile(r"https?://[\w.-]+(/[\w.~/+-]*)?|[A-Za-z0-9][A-Za-z0-9.+-]*")
DERIVED = {"wasDerivedFrom": "http://www.w3.org/ns/prov#wasDerivedFrom"}
SOFTWARE, SWEEP, REPORT_ACTION, STORED = "#ceasefire", "#sweep", "#report", "#runs"
FORMATS = {
    ".svg": "image/svg+xml",
    ".png": "image/png",
    ".pdf": "application/pdf",
    ".csv": "text/csv",
    ".dta": "application/x-stata-dta",
    ".xlsx": "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
    ".tex": "application/x-tex",
    ".md": "text/markdown",
    ".html": "text/html",
    ".json": "application/json",
    ".toml": "application/toml",
    ".parquet": "application/vnd.apache.parquet",
}


def crate_json(
    stored: ResultsFolder,
    commands: ReplayCommands,
    sections: Sequence[Section],
    files: Mapping[str, bytes],
    licence: str,
) -> bytes:
    """Return the contents of ``ro-crate-metadata.json``, which links the report to its runs and software.

    Parameters
    ----------
    files
        Every other file of the report, by name.
    """
    from rocrate.rocrate import ROCrate

    provenance, entries = stored.provenance, stored.entries
    crate: Any = ROCrate(version=VERSION)
    crate.metadata.extra_terms.update(DERIVED)
    crate.name = stored.study.title
    crate.description = sections[0].exhibit.question if sections else stored.study.question
    crate.root_dataset["datePublished"] = str(provenance.get("created", ""))
    if licence:  # only the user can license their results
        address = licence if "://" in licence else SPDX + licence
        _add(crate, address, "CreativeWork", name=licence)
        crate.license = {"@id": address}
    crate.root_dataset["mentions"] = [{"@id": SWEEP}, {"@id": REPORT_ACTION}]
    _add_software(crate, provenance)
    # The inputs lie outside the crate, so they are contextual entities rather than data entities.
    shards = sorted(filter(is_shard, entries))
    if has_changes(stored.folder):
        inner = scan_ledger(stored.folder / CHANGED).entries
        changed = {f"{CHANGED}/{name}": inner[name] for name in sorted(inner) if is_shard(name)}
        entries, shards = {**entries, **changed}, [*shards, *changed]
    beside = [stored.means_file] if stored.means_file else []
    sources = (STUDY_FILE, PROVENANCE, *shards, *beside)
    ids = {name: {"@id": by_content(entries[name]["sha256"])} for name in sources}
    for name, own in ids.items():
        rows = f"{entries[name]['rows']} runs" if name in shards else None
        about = {
            "name": name if name.startswith(CHANGED) else entries[name]["name"],
            "sha256": entries[name]["sha256"],
            "encodingFormat": _format(name),
        }
        _add(crate, own["@id"], "CreativeWork", **about, description=rows)
    parts = [ids[name] for name in (*shards, *beside)]
    _add(
        crate,
        STORED,
        "Collection",
        name="The stored runs",
        description=f"{sum(entries[name]['rows'] for name in shards)} runs",
        hasPart=parts,
    )
    titles = {f"figures/{section.chart.name}": section.chart.title for section in sections if section.chart}
    titles |= {f"tables/{section.name}": section.exhibit.question for section in sections}
    for name, written in sorted(files.items()):
        stem = str(PurePosixPath(name).with_suffix("")).removesuffix(BARE)
        about = {"name": titles.get(stem, name), "encodingFormat": _format(name)}
        about |= {"sha256": hashlib.sha256(written).hexdigest(), "contentSize": str(len(written))}
        crate.add_file(dest_path=name, properties=about | {"wasDerivedFrom": {"@id": STORED}})
    study, origin = ids[STUDY_FILE], ids[PROVENANCE]
    sweep = commands.sweep or origin_of(provenance).made_by
    _add(
        crate,
        SWEEP,
        "CreateAction",
        name="The sweep",
        description=sweep,
        instrument={"@id": SOFTWARE},
        startTime=provenance.get("created"),
        object=[study],
        result=[{"@id": STORED}, origin],
    )
    _add(
        crate,
        REPORT_ACTION,
        "CreateAction",
        name="The report",
        description=commands.report,
        instrument={"@id": SOFTWARE},
        object=[{"@id": STORED}, study, origin],
        result=[{"@id": name} for name in sorted(files)],
    )
    return (json.dumps(crate.metadata.generate(), indent=1, ensure_ascii=False) + "\n").encode()


def check_licence(licence: str) -> None:
    """Raise `BadInput` unless a licence has the form of an SPDX identifier or a URL."""
    if not ALLOWED.fullmatch(licence):
        raise BadInput("--licence", licence, "an SPDX licence identifier, such as CC-BY-4.0, or a URL")


def _add(crate: Any, entity: str, kind: str, **properties: Any) -> None:
    from rocrate.model.contextentity import ContextEntity

    known = {name: value for name, value in properties.items() if value not in (None, "", [])}
    crate.add(ContextEntity(crate, entity, properties={"@type": kind, **known}))


def _add_software(crate: Any, provenance: Mapping[str, Any]) -> None:
    git, versions = provenance.get("git") or {}, provenance.get("versions") or {}
    libraries = {name: version for name, version in versions.items() if name != "ceasefire" and version}
    sources = {
        "rules SHA-256": provenance.get("rules"),
        "loop SHA-256": provenance.get("loop"),
        "git commit": git.get("commit"),
    }
    _add(
        crate,
        SOFTWARE,
        "SoftwareApplication",
        name="Ceasefire",
        softwareVersion=versions.get("ceasefire"),
        license={"@id": SPDX + "MIT"},
        identifier=[f"{what}: {value}" for what, value in sources.items() if value],
        description="The code had uncommitted changes." if git.get("dirty") else None,
        softwareRequirements=[{"@id": f"#{name}"} for name in libraries],
    )
    for name, version in libraries.items():
        _add(crate, f"#{name}", "SoftwareApplication", name=name, softwareVersion=version)


def by_content(sha256: str) -> str:
    """Return the URI ``ni:///sha-256;...`` that identifies a file by its checksum (RFC 6920)."""
    return "ni:///sha-256;" + base64.urlsafe_b64encode(bytes.fromhex(sha256)).decode().rstrip("=")


def _format(name: str) -> str:
    return FORMATS[PurePosixPath(name).suffix]
