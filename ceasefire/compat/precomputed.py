"""Released names from the former rules for outdated precomputed files; see `experiments.versioning.outdated`."""

from __future__ import annotations

import io
import tokenize
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from experiments.designs.study import Study
from experiments.versioning.model_record import digest_of
from experiments.versioning.outdated import current_key, describe_study
from experiments.versioning.probe import probe_outcomes


@dataclass(frozen=True)
class Contents:
    """The former contents of the file of package values."""

    rules: str
    probe: NDArray[np.float64]
    rows: dict[int, NDArray[np.float64]]


def rules() -> str:
    """Return a digest that changes with the model's version and behaviour."""
    return digest_of(current_key(None, 0))


def probe() -> NDArray[np.float64]:
    """Simulate the probe, and return the violence of each of its runs."""
    return np.concatenate([outcomes["violence"] for outcomes in probe_outcomes()])


def scenarios_digest(study: Study) -> str:
    """Return a digest of a study's scenarios. It changes with any clause, parameter, case or parameter set."""
    return current_key(describe_study(study), study.runs, probe="").scenarios


def code_of_source(source: bytes) -> str:
    """Return Python source code without its comments, docstrings, blank lines and spacing."""
    words = []
    for token in tokenize.generate_tokens(io.StringIO(source.decode()).readline):
        if token.type in (tokenize.INDENT, tokenize.DEDENT):
            words.append(tokenize.tok_name[token.type])
        elif token.type != tokenize.COMMENT and token.string.strip() and not token.string.startswith('"""'):
            words.append(token.string)
    return " ".join(words)
