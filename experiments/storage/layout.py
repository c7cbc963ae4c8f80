"""The names of the files and subfolders in a results folder."""

from __future__ import annotations

import os
import re
from pathlib import Path

from environment.frameworks.names import UKRAINE_ACTS

LEDGER = "ledger"
TABLES = (
    "points", "headline", "effect", "talks", "sensitivity", "interactions", "regions", "reversals", "over-sample",
    "alternatives", "thresholds", "uncertainty", "harm-endings", "harm-parameters", "ranges", "indices", "quantity",
)  # fmt: skip
"""Base names of the CSV files that a folder may list. All but ``points`` come from release 1."""
ASSESSMENT = "assessment.json"
"""File with the parts of a briefing that are not computed from its stored runs."""
EXPLANATION = "explanation.json"
"""File with what an explanation takes from the runs that it explains."""
LIKELY, UKRAINE_ACTS_RUNS = "likely.json", "ukraine-acts.parquet"
"""Files of release 1, with means per parameter set and with the runs of Ukraine alone."""
BESIDE = (ASSESSMENT, EXPLANATION, LIKELY, UKRAINE_ACTS_RUNS)
ANSWER_WORDS, ANSWER_NUMBERS = ANSWER_FILES = ("answer.md", "answer.csv")
"""Files with the printed answer."""
RUNS_TABLE = "runs.csv"
"""File with one row for each run. In a folder that does not list it, a file of this name is the user's own."""
CHART = "figures/estimates.png"
PRESENTED = (*ANSWER_FILES, RUNS_TABLE, CHART)
"""The files that present a folder's answer. Nothing reads them back."""
RECORDS = ("study.toml", "provenance.json", "points.csv", ASSESSMENT, EXPLANATION)
"""The files that say how the runs were made, or that the runs cannot replace."""
SHARD = r"\d+-[\w.-]+-\d+"
NAME = re.compile(
    rf"study\.toml|provenance\.json|{'|'.join(map(re.escape, (*BESIDE, *ANSWER_FILES, RUNS_TABLE)))}"
    rf"|({'|'.join(TABLES)})\.csv|(runs|baselines)/{SHARD}\.parquet|failures/{SHARD}\.txt|figures/\w[\w.-]*"
    r"|\w[\w-]*-answers\.csv"  # the working paper's estimates from replays
)
"""Matches the relative paths that a sweep may record. None of them can point outside the folder.

Any other path is that of a *further file*, which a user or a later release has added.
"""
SAFE_PART = re.compile(r"\.?\w[\w .+=-]*")


TEMPORARY, RUNS, FAILURES, QUARANTINE = ".tmp", "runs", "failures", "quarantine"
PART = r"\d+-of-\d+"
REPORT_DRAFT = ".report-"
LEFTOVER = re.compile(
    rf".+\.[0-9a-f]{{32}}\.part|{SHARD}\.parquet|{PART}|{re.escape(REPORT_DRAFT)}[0-9a-f]{{8}}"
)
"""Matches what an interrupted command leaves in ``.tmp``: a partial file, a copied shard, a merged part or a report."""
EARLIER = "earlier"
"""Subfolder that keeps existing shards while a sweep is extended with more runs or points."""
FINISHED_COPY = f"{EARLIER}/finished"
"""Subfolder with the last finished state of a folder that is being extended (`finished_copy`)."""
PARTS = "parts"
"""Subfolder for the results of a job array's parts, until they are merged."""
BASELINES = "baselines"
"""The folder with the runs of Ukraine alone.

They are kept out of ``runs/`` because scripts assume that every arm there, except observe-only, is the framework.
"""
CHANGED = "changed"
"""Subfolder with the runs of a what-if. It is a results folder of its own."""
SET_FOLDERS = ("assumption-sets-before", "assumption-sets-after")
END_FOLDERS = ("assumption-ends-before", "assumption-ends-after")
VARIED_FOLDERS = (*SET_FOLDERS, *END_FOLDERS)
"""Subfolders of `CHANGED` that repeat the what-if under other assumptions. They are results folders without tables."""
SEARCH, GOAL = "search", "goal.json"
"""Subfolder with the search of ``design`` (`search_folder`), and the file whose checksum marks it."""
SHARD_FOLDERS = (RUNS, BASELINES)
SUBFOLDERS = (TEMPORARY, *SHARD_FOLDERS, FAILURES, QUARANTINE, EARLIER, PARTS, "figures")


def shard_name(group: int, arm: str, first: int) -> str:
    """Return the name of a shard, built from its group, arm and first replication."""
    return f"{group:06d}-{arm}-{first:08d}"


def run_file(shard: str) -> str:
    """Return the path of a shard's file within a results folder."""
    return f"{BASELINES if f'-{UKRAINE_ACTS}-' in shard else RUNS}/{shard}.parquet"


def is_safe(folder: Path, name: str) -> bool:
    """Return whether a listed name is a plain relative path that stays inside its folder, even through links."""
    if not all(map(SAFE_PART.fullmatch, name.split("/"))):
        return False
    return Path(os.path.realpath(folder / name)).is_relative_to(os.path.realpath(folder))


def is_shard(name: str) -> bool:
    """Return whether a path within a results folder is that of a shard."""
    return name.partition("/")[0] in SHARD_FOLDERS


def is_derived(name: str) -> bool:
    """Return whether a file is a derived output, such as a table or figure, that is not needed to read the runs."""
    needed = name in ("study.toml", "provenance.json", UKRAINE_ACTS_RUNS) or is_shard(name)
    return not needed and NAME.fullmatch(name) is not None
