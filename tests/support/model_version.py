"""Compare the model with the record of its version, and write that record."""

from __future__ import annotations

import json
from pathlib import Path

from environment.talks.parameters import added_keys
from experiments.versioning import identity, model_record, probe
from experiments.versioning.earlier_versions import later_parameters


def changed_behaviour() -> str:
    """Return a message if the model differs from the record of its version, and otherwise an empty string."""
    record, defaults = model_record.recorded(), model_record.current_defaults()
    changes = [
        f"the default of {key} was {then!r} and is {defaults[key]!r}"
        for key, then in record.defaults.items()
        if defaults.get(key, then) != then
    ]
    if record.probe and not changes and probe.outcomes_digest(probe.probe_outcomes()) != record.probe:
        changes.append("the probe's runs have other outcomes")
    if not changes:
        return ""
    return (
        f"Model version {identity.SEMANTICS} has changed: {'; '.join(changes)}. If that is intended, increment "
        "SEMANTICS in experiments/versioning/identity.py, then run `python -m tests.support.regolden`."
    )


def unlisted_parameters() -> str:
    """Return a message if a new parameter is missing from the ``[later]`` tables, and otherwise an empty string."""
    latest = max(int(file.stem) for file in model_record.FOLDER.glob("*.toml"))
    known = {*model_record.recorded(latest).defaults, *later_parameters(latest), *added_keys(latest)}
    unlisted = sorted(model_record.current_defaults().keys() - known)
    if not unlisted:
        return ""
    return (
        f"The table [later] in experiments/model_versions/{latest}.toml lacks {', '.join(unlisted)}, which changes "
        "the digests of scenarios. List each new parameter there, with the value that switches it off."
    )


def write_record() -> Path:
    """Record the current model version. An existing record only gains the defaults of new parameters."""
    record, file = model_record.recorded(), model_record.record_file()
    if file.with_suffix(".toml").exists():  # the version is frozen, and lists new parameters there
        return file
    if not record.probe:
        outcomes = probe.probe_outcomes()
        names = sorted({name for scenario in outcomes for name in scenario})
        ceasefires = probe.outcomes_digest(probe.ceasefire_outcomes())
        record = model_record.ModelRecord(
            probe.outcomes_digest(outcomes), tuple(names), ceasefires=ceasefires
        )
    defaults = dict(sorted({**model_record.current_defaults(), **record.defaults}.items()))
    file.parent.mkdir(exist_ok=True)
    text = json.dumps(record._replace(defaults=defaults)._asdict(), indent=1)
    file.write_text(text + "\n", encoding="utf-8", newline="\n")
    return file
