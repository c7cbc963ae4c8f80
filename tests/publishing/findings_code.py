"""Run the code that the findings page shows, and compare its output with the page's numbers."""

from __future__ import annotations

import contextlib
import io
import math
import re
from collections.abc import Mapping
from types import SimpleNamespace
from typing import Any

import numpy as np

from analysis.results.study_results import Results
from analysis.wording.named_numbers import NamedEstimate
from ceasefire.publishing.findings import Finding
from ceasefire.publishing.paper.claims import CALL, FORMS
from ceasefire.publishing.paper.finding_tables import table_rows
from tests.support.made_numbers import CLAIMS

INPUTS = (
    "all-assumptions.sets",
    "all-assumptions.margin",
)
"""Cited numbers that are settings, not estimates."""


def not_printed(finding: Finding, numbers: Mapping[str, NamedEstimate], **functions: Any) -> list[str]:
    """Run a finding's code with `functions` as the library, and return the cited numbers that it does not print.

    All cases of the claims are checked. Signs are ignored, because differences may be printed in either order.
    So are Monte Carlo intervals, for which `Results.tidy` gives the standard error.
    """
    with contextlib.redirect_stdout(io.StringIO()) as output:
        exec(finding["code"], {"ceasefire": SimpleNamespace(Results=Results, **functions)})
    printed = np.array(re.findall(r"\d+\.\d+(?:e[-+]\d+)?", output.getvalue()), float)
    texts = [case.say for name in finding["claims"] for case in CLAIMS[name].cases]
    texts += map(" ".join, table_rows(finding["table"])) if "table" in finding else []
    cited = {
        (form, name)
        for form, name, _ in CALL.findall(" ".join(texts))
        if form in FORMS and name not in INPUTS
    }
    assert cited
    missing = []
    for form, name in sorted(cited):
        number = numbers[name]
        ends = (number.low, number.high) if "range" in FORMS[form] else ()
        values = (abs(value) for value in (number.value, *ends) if not math.isnan(value))
        if any(np.abs(printed - value).min() > 1e-6 for value in values):
            missing.append(name)
    return missing
