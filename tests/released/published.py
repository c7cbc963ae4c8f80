"""Record what a release publishes, so that readers' citations and links keep working.

Usage: ``python -m tests.released.published tests/released/VERSION``
"""

from __future__ import annotations

import json
import lzma
import re
import sys
from pathlib import Path

import pandas as pd

from ceasefire.publishing.anchors import anchor
from ceasefire.publishing.paper import committed
from ceasefire.publishing.paper.exhibits import paper_tables
from ceasefire.publishing.paper.plan import load_plan
from ceasefire.publishing.paper.working_paper import build_parts
from environment.engine.sources import ROOT
from experiments.versioning.identity import SEMANTICS

FILE = "findings.json.xz"
CODE_COMMENT = "the-charts-other-columns-ceasefire-compare-plan---change-army600k---assumptions"
"""A comment in a block of code, which the record of 1.4.0 lists as a heading. It never was an anchor."""
RECORDED_RELEASES = sorted(path.parent.name for path in Path(__file__).parent.glob(f"*/{FILE}"))


def published_now(estimates, paper):
    """Return the findings' anchors, files and cited values, and the names of the paper's numbers and tables."""
    page = re.sub(r"(?s)```.*?```", "", (ROOT / "docs/findings.md").read_text("utf-8"))
    further = (ROOT / "docs/findings-further.md").read_text("utf-8")
    return {
        "model": SEMANTICS,
        "anchors": [*map(anchor, re.findall(r"(?m)^#+ (.*)", page)), *re.findall(r'<a id="([^"]+)"', page)],
        "files": sorted({*re.findall(r"\]\(([^):]+\.(?:csv|png))\)", page + further)}),
        "cited": pd.read_csv(committed.FOLDER / "numbers.csv", index_col="name")["estimate"].to_dict(),
        "numbers": [*paper.numbers],
        "tables": sorted({"claims", "studies", *paper_tables(estimates, paper.studies, paper.numbers)}),
    }


def published_by(release):
    """Return the record in the folder of a release."""
    record = json.loads(lzma.decompress((ROOT / "tests/released" / release / FILE).read_bytes()))
    return record | {"anchors": [each for each in record["anchors"] if each != CODE_COMMENT]}


def main(folder):
    """Write the record of this checkout to a folder."""
    estimates = committed.CommittedEstimates(load_plan(), committed.FOLDER)
    paper = build_parts(estimates, [*estimates.plan.studies], figures=False)
    (folder / FILE).write_bytes(lzma.compress(json.dumps(published_now(estimates, paper)).encode()))


if __name__ == "__main__":
    main(Path(sys.argv[1]))
