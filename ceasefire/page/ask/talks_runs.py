"""The stored negotiations behind the precomputed answers of *Ask* on the talks.

With them, the answers can be worded again without simulating, and a visitor's own question shares their baseline.
"""

from __future__ import annotations

import json
from dataclasses import replace
from functools import cache, partial
from itertools import product
from pathlib import Path

import pyarrow as pa
import pyarrow.compute as pc
import pyarrow.parquet as pq

from ceasefire.page.ask.talks_controls import TALKS_CONTROLS
from ceasefire.page.ask.talks_question import RUNS, TalksQuestion
from ceasefire.page.estimates import Known
from environment.support.user_files import replacing
from experiments.designs.design import Design, Group
from experiments.designs.kinds import TALKS
from experiments.running.in_memory import adopt_runs, runs_of_groups
from experiments.running.shards import read_shard
from experiments.versioning.outdated import Key, current_key, describe_study

FILE = Path(__file__).with_name("talks_runs.parquet")
CASE = "case"
"""The column that numbers the `_cases`."""
VARIED = ("russia", "pressure")
"""The controls for which every value is precomputed."""


def situations() -> list[dict[str, str]]:
    """Return every combination of the values of the `VARIED` controls."""
    values = ([option.value for option in TALKS_CONTROLS[name].options] for name in VARIED)
    return [dict(zip(VARIED, chosen, strict=True)) for chosen in product(*values)]


@cache
def _designs() -> list[Design]:
    return [replace(TalksQuestion.parse(situation), runs=RUNS).design for situation in situations()]


def _cases() -> list[tuple[Design, Group]]:
    """Return each main guarantee, and Ukraine alone, in each situation."""
    return [(design, group) for design in _designs() for group in design.groups]


@cache
def key() -> Key:
    """Return the current key of the runs and of their answers."""
    return current_key(TALKS, [describe_study(design.study) for design in _designs()], RUNS)


def why_outdated() -> str:
    """Return why the stored runs are outdated; an empty string if they are current."""
    stored = json.loads(pq.read_schema(FILE).metadata[b"key"]) if FILE.is_file() else None
    return key().why_outdated(stored, ignored=("estimator",))  # no estimator has touched them


def _stored_groups(design: Design) -> dict[Group, int]:
    """Return the groups of a design whose runs are stored and current, with the numbers of their cases."""
    numbers = {group.recipe.digest: number for number, (_, group) in enumerate(_cases())}
    shared = {
        group: numbers[group.recipe.digest] for group in design.groups if group.recipe.digest in numbers
    }
    return shared if shared and not why_outdated() else {}


def has_all(design: Design) -> bool:
    """Return whether all runs of a design are stored, as for an unchanged plan from the designer."""
    return len(_stored_groups(design)) == len(design.groups)


def recall(design: Design, known: Known) -> None:
    """Add the stored runs that a design shares to `known`, unless they are outdated."""
    for group, number in _stored_groups(design).items():
        adopt_runs(design, group, partial(_runs_of_case, number), known)


def _runs_of_case(number: int) -> pa.Table:
    return read_shard(FILE).filter(pc.field(CASE) == number).drop_columns(CASE)


def store(known: Known) -> None:
    """Replace the file with the runs of all cases, simulating those that `known` lacks."""
    tables = []
    for number, (design, group) in enumerate(_cases()):
        runs = runs_of_groups(design, [group], known)
        tables.append(runs.append_column(CASE, pa.repeat(number, len(runs))))
    table = pa.concat_tables(tables, promote_options="permissive")
    table = table.replace_schema_metadata({"key": json.dumps(key()._asdict())})
    with replacing(FILE) as file:
        pq.write_table(table, file, compression="zstd", compression_level=19, use_dictionary=False)
