"""Build and change studies in Python."""

from __future__ import annotations

import os
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ceasefire.api.errors import names_arguments
from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from environment.frameworks.framework import Framework
from environment.support.plain_values import plain
from environment.support.user_files import check_suffix, refuse_overwriting, write_file
from experiments.designs import study_model
from experiments.designs.study import load_study, parse_study
from experiments.designs.study_checks import check_lengths, check_names
from experiments.designs.study_files import files_of, with_files
from experiments.settings.scenario import listed_frameworks

DESIGN_KEYS = {"parameters", "points", "frameworks", "named", "together", "sample"}
"""A dictionary with one of these keys describes a whole study; any other is a grid of values."""
WHERE = "study"


class Study(study_model.Study):
    """A research question with the parameter values and frameworks to simulate. `ceasefire.sweep` runs it.

    Parameters
    ----------
    **fields
        The keys of a study file, such as ``parameters``, ``frameworks``, ``settings``, ``runs``, ``days``, ``seed``,
        ``quantity`` and ``fixed_parameters``. Only the design is required. A framework may be a name, a path or a
        `Framework`. A value of ``russia``, ``ukraine``, ``coalition`` or ``usa`` may be an agent class.

    Raises
    ------
    BadInput
        If a field is unknown or its value is not allowed.

    Examples
    --------
    >>> import ceasefire
    >>> study = ceasefire.Study(parameters={"reliability": [0.2, 0.8]}, days=90)
    >>> study.size(), study.runs, study.replace(runs=100).runs
    (2, 400, 100)
    >>> ceasefire.Study.load("reliability").varied()
    ('reliability',)
    """

    @names_arguments
    def __init__(self, **fields: Any) -> None:
        super().__init__(**dict(study_from_fields(fields)))

    @classmethod
    @names_arguments
    def load(cls, source: str | Path) -> Study:
        """Load a built-in study or a study file.

        Parameters
        ----------
        source : str or Path
            A name from ``ceasefire list studies``, or the path of a TOML file.

        Returns
        -------
        Study
            The study, including the contents of the framework and scenario files that it names.

        Raises
        ------
        BadInput
            If the name is unknown, or the file is unreadable or invalid.

        Examples
        --------
        >>> ceasefire.Study.load("reliability").framework
        'multi-tier'
        """
        if not isinstance(source, str | os.PathLike):
            raise BadInput("source", source, "the name of a built-in study, or the path of a TOML file")
        return cls(**_fields(load_study(source)))

    def replace(self, **changes: Any) -> Study:
        """Return a copy of the study with some fields replaced.

        Parameters
        ----------
        **changes
            New values by field. ``parameters``, ``points`` or ``frameworks`` replaces the whole design, and
            ``runs`` removes a target precision.

        Returns
        -------
        Study
            The changed copy.

        Raises
        ------
        BadInput
            If a field is unknown or its value is not allowed.

        Examples
        --------
        >>> ceasefire.Study.load("reliability").replace(parameters={"reliability": [0.3, 0.6]}).size()
        2
        """
        return type(self)(**replaced_fields(self, changes))

    def save(self, path: str | Path) -> Path:
        """Write the study as a TOML file that ``ceasefire sweep`` reads.

        Parameters
        ----------
        path : str or Path
            The file to write. An existing file is overwritten.

        Returns
        -------
        pathlib.Path
            The path of the file.

        Raises
        ------
        BadInput
            If the file cannot be written, has the suffix of another format, or is a framework, scenario or agent file
            of this study.

        Examples
        --------
        >>> import tempfile
        >>> study = ceasefire.Study(parameters={"reliability": [0.2, 0.8]}, runs=100)
        >>> path = study.save(f"{tempfile.mkdtemp()}/mine.toml")
        >>> ceasefire.Study.load(path).runs
        100
        """
        from experiments.designs.toml_text import study_toml

        target = check_suffix(path, "path", ".toml")
        refuse_overwriting(target, "path", files_of(self))
        return write_file(target, study_toml(self))

    def __repr__(self) -> str:
        usual = {name: field.default for name, field in type(self).model_fields.items()} | {
            "files": self.files
        }
        shown = (
            f"{name}={value!r}" for name, value in _fields(self).items() if getattr(self, name) != usual[name]
        )
        return f"Study({', '.join(shown)})"

    __str__ = __repr__


def as_study(study: object) -> study_model.Study:
    """Return the study that a name, a path, a dictionary or a `Study` stands for."""
    if isinstance(study, study_model.Study):
        return study_from_fields(_fields(study))
    given = plain(study)
    if isinstance(given, str):
        return load_study(given)
    if isinstance(given, list) and given and all(isinstance(row, dict) for row in given):
        return study_from_fields({"points": given})
    if isinstance(given, dict) and given:
        return study_from_fields(given if DESIGN_KEYS & given.keys() else {"parameters": given})
    allowed = (
        "a built-in name, a TOML file, a Study, or values by parameter such as {'reliability': [0, 0.5, 1]}"
    )
    raise BadInput("study", study, allowed)


def under(
    study: study_model.Study, framework: str | Path | Framework | None, scenario: str | Path | None
) -> study_model.Study:
    """Return a study under another framework or scenario; None keeps its own."""
    if framework is not None and "framework" in study.varied():
        raise BadInput("framework", framework, "none, because the study varies the framework")
    given = {"framework": framework, "scenario": scenario}
    changes = {field: value for field, value in given.items() if value is not None}
    return study_from_fields(replaced_fields(study, changes)) if changes else study


def replaced_fields(study: study_model.Study, changes: Mapping[str, Any]) -> dict[str, Any]:
    """Return the fields of a study with some of them replaced."""
    fields = _fields(study)
    if changes.keys() & {"parameters", "points", "frameworks"}:
        outdated = {"parameters", "points", "named", "together", "question", "answer", "figure"}
        outdated |= {"framework"} if "frameworks" in changes else set()
        fields = {name: value for name, value in fields.items() if name not in outdated}
        if study.baseline:  # like the quantity, it suits any design
            fields["answer"] = {"baseline": study.baseline}
    if "days" in changes and "settings" not in changes:
        fields["settings"].pop(study.declaration.horizon, None)
    if "runs" in changes:
        fields.pop("precision", None)
        fields.pop("incentive_runs", None)
    return {name: value for name, value in (fields | dict(changes)).items() if value is not None}


def study_from_fields(fields: Mapping[str, Any]) -> study_model.Study:
    """Check the fields of a study. `Framework` objects among them are stored with it, as framework files are."""
    files: dict[str, Any] = dict(fields.get("files") or {})
    taken: dict[str, type] = {}

    def named(value: Any) -> Any:
        if isinstance(value, Framework):
            return add_framework(value, files)
        if isinstance(value, type):
            from experiments.settings.own_classes import reference_to

            return reference_to(value, taken)
        if isinstance(value, Mapping):
            return {key: named(item) for key, item in value.items()}
        return [*map(named, value)] if isinstance(value, list | tuple) else value

    raw = plain({key: value for key, value in fields.items() if key != "files"})
    check_lengths(raw, WHERE)
    study = parse_study(named(raw) | {"files": files}, WHERE)
    check_names(study, WHERE)
    return with_files(study, Path())


def add_framework(framework: Framework, files: dict[str, Any]) -> str:
    """Enter a framework into the files of a study and return the name by which the study refers to it.

    A built-in framework keeps its name. A changed one that still has the name of another is renamed.
    """
    table, name = frameworks.to_mapping(framework), framework.name
    if name in listed_frameworks() and table == frameworks.to_mapping(frameworks.load(name)):
        return name
    number = 1
    while name in frameworks.shipped() or files.get(f"{name}.toml", table | {"name": name}) != table | {
        "name": name
    }:
        number += 1
        name = f"{framework.name}-{number}"
    files[f"{name}.toml"] = table | {"name": name}
    return f"{name}.toml"


def _fields(study: study_model.Study) -> dict[str, Any]:
    return study.model_dump(exclude_none=True, mode="json")
