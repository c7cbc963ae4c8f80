"""The input files and results folders of every release keep opening.

Each folder `tests/released/VERSION` holds the inventory of a release, made from its code by
`tests/released/inventory.py`. A later version may add to it and never take away.

For a new model version N, sweep a copy of the `study.toml` of the latest archive in `tests/released/results/`. Remove
`figures/` and its lines in `ledger`, pack the folder as `semantics-N.tar.xz`, and add its effects to `EFFECTS`.
"""

from __future__ import annotations

import io
import json
import lzma
import re
import tarfile
import tomllib
from collections.abc import Callable, Iterator
from functools import cache
from pathlib import Path
from typing import Any

import pytest

from analysis.results.study_results import Results
from ceasefire import load
from environment.errors import BadInput, CeasefireError, FolderInUse
from environment.frameworks import framework as frameworks
from environment.talks import parameters as talks
from experiments.designs.study import parse_study
from experiments.settings.scenario import resolve
from experiments.storage.resume import keep_intact_files
from experiments.versioning.identity import SELECTABLE, SEMANTICS
from packaging_support.names import VERSION
from tests.released import inventory as today
from tests.support.command_line import ceasefire
from tests.support.tiers import long_except

HERE = Path(__file__).parent
RELEASES = sorted(path.parent.name for path in HERE.glob("*/inventory.json"))
STORED = sorted(path.name.removesuffix(".tar.xz") for path in (HERE / "results").glob("*.tar.xz"))


@cache
def released(version: str) -> dict[str, Any]:
    """Load the inventory of a release."""
    return json.loads((HERE / version / "inventory.json").read_text("utf-8"))


@cache
def files(version: str) -> dict[str, str]:
    """Return the text of a release's built-in frameworks, scenarios and studies, by file name."""
    data = lzma.decompress((HERE / version / "files.tar.xz").read_bytes())
    with tarfile.open(fileobj=io.BytesIO(data)) as archive:
        return {member.name: archive.extractfile(member).read().decode() for member in archive}


def refusals(values: dict[str, list[Any]], use: Callable[[str, Any], object]) -> list[str]:
    """Return an error message for each released key and value that is now rejected."""
    found = []
    for key, known in values.items():
        for value in known:
            try:
                use(key, value)
            except CeasefireError as error:
                found.append(f"{key} = {value!r}: {error}")
    return found


def without(old: Any, new: Any, place: str = "") -> Iterator[str]:
    """Yield the nested names that are in `old` but not in `new`."""
    if isinstance(old, dict):
        for name, inner in old.items():
            where = f"{place} {name}".strip()
            if name in new:
                yield from without(inner, new[name], where)
            else:
                yield where
    elif isinstance(old, list):
        yield from (f"{place} {name}" for name in old if name not in new)


def test_there_is_a_release_and_a_folder_of_each_model_version_since_the_third() -> None:
    assert VERSION in RELEASES
    assert {f"semantics-{version}" for version in range(3, SEMANTICS)} <= set(STORED)


def test_citation_and_changelog_name_the_release_with_one_date() -> None:
    citation, changes = (
        (HERE.parents[1] / name).read_text("utf-8") for name in ("CITATION.cff", "CHANGELOG.md")
    )
    cited = re.findall(r"^version: (.*)\ndate-released: (.*)$", citation, re.MULTILINE)
    assert cited == re.findall(r"^## (\S+) \((.*)\)$", changes, re.MULTILINE)[:1]
    assert cited[0][0] == VERSION


@pytest.mark.parametrize(
    ("raised", "code"),
    [
        (BadInput("runs", 0, "more"), 2),
        (FolderInUse("busy"), 3),
        (KeyboardInterrupt(), 130),
        (OSError("full"), 1),
    ],
)
def test_a_command_ends_with_the_exit_code_of_what_stopped_it(
    raised: BaseException, code: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    def stop(*_: object, **__: object) -> None:
        raise raised

    monkeypatch.setattr("ceasefire.commands.verify.verify_command", stop)
    assert ceasefire("verify", ".").exit_code == code


@pytest.mark.slow
@pytest.mark.parametrize("version", RELEASES)
def test_keys_of_a_scenario_still_take_their_values(version: str) -> None:
    keys = released(version)["scenario_keys"]
    assert refusals(keys, lambda key, value: resolve(settings={key: value})) == []


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("version", RELEASES)
def test_keys_of_the_talks_still_take_their_values(version: str) -> None:
    keys = released(version)["talks_keys"]
    assert refusals(keys, lambda key, value: talks.values({key: value})) == []


@pytest.mark.slow
@pytest.mark.parametrize("version", RELEASES)
def test_keys_of_a_framework_still_take_their_values(version: str) -> None:
    def use(key: str, given: list[Any]) -> None:
        frameworks.from_text(files(version)[f"frameworks/{given[0]}.toml"], settings={key: given[1]})

    keys = released(version)["framework_keys"]
    assert [*without([*keys], [*frameworks.schema()])] == []
    assert refusals(keys, use) == []


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("version", RELEASES)
def test_keys_of_a_study_still_exist_with_their_choices(version: str) -> None:
    assert [*without(released(version)["study_keys"], today.study_keys())] == []


def distinct_files() -> list[tuple[str, str]]:
    """Return the release and name of each built-in file. One that several releases shipped unchanged comes once."""
    latest = {(name, text): version for version in RELEASES for name, text in files(version).items()}
    return [(version, name) for (name, _), version in latest.items()]


@pytest.mark.parametrize(("version", "name"), distinct_files())
def test_built_in_files_of_each_release_still_load(version: str, name: str, tmp_path: Path) -> None:
    """Users copy shipped files and change them."""
    text, (kind, _, file) = files(version)[name], name.partition("/")
    if kind == "frameworks":
        frameworks.from_text(text, name)
    elif kind == "scenarios":
        (tmp_path / file).write_text(text, "utf-8")
        resolve(scenario=str(tmp_path / file))
    else:
        study = parse_study(tomllib.loads(text), name)
        assert study.size() > 0


@pytest.fixture(scope="module", params=STORED)
def stored(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Unpack a results folder that an earlier model version wrote."""
    place = tmp_path_factory.mktemp("stored")
    with tarfile.open(HERE / "results" / f"{request.param}.tar.xz") as archive:
        archive.extractall(place, filter="data")
    return place / request.param


def version_pattern(folder: Path) -> str:
    """Return a regular expression for the message that names the model version of a results folder."""
    version = int(folder.name.rpartition("-")[2])
    made = rf"(?s)[Mm]ade by model version {version} \(ceasefire \S+, commit \w+\)"
    if version == SEMANTICS:
        return f"{made}, the current one."
    if version in SELECTABLE:
        words = f"whose rules the folder keeps. The current model version is {SEMANTICS}."
        return made + r",\s+" + words.replace(" ", r"\s+")
    return made + rf"\. Only that version .*; this is model version {SEMANTICS}."


def printed(*words: str) -> str:
    """Run a command that must succeed and return its standard output."""
    done = ceasefire(*words)
    assert done.exit_code == 0, done.output
    return done.stdout


EFFECTS = {
    "semantics-3": [0, 0.485, 0.542],
    "semantics-4": [0, 0.501, 0.602],
    "semantics-5": [0, 0.215, 0.489],
    "semantics-6": [0.333, 0.549, 0.602],
    "semantics-7": [0.323, 0.579, 0.608],
    "semantics-8": [0.323, 0.579, 0.608],
    "semantics-9": [0.415, 0.513, 0.542],
    "semantics-10": [0.241, 0.656, 0.672],
    "semantics-11": [0.241, 0.656, 0.672],
    "semantics-12": [0.241, 0.656, 0.672],
    "semantics-13": [0.241, 0.659, 0.666],
    "semantics-14": [0.241, 0.647, 0.66],
    "semantics-15": [0.241, 0.651, 0.66],
    "semantics-16": [0.241, 0.651, 0.66],
}
"""Effects on violence at reliability 0, .5 and 1, as the version that made each folder printed them."""


@pytest.mark.quick_cases(2)
def test_stored_results_open_whole_and_say_which_version_made_them(stored: Path) -> None:
    results = Results(stored)
    assert len(results.runs) == 200
    effect = results.effects().query("outcome == 'violence'")["effect"].round(3)
    assert [*effect] == EFFECTS[stored.name]
    texts = [printed("verify", str(stored))]
    if (
        stored.name != f"semantics-{SEMANTICS}"
    ):  # a short answer names the version only if it is an earlier one
        texts += [repr(results), printed("effects", str(stored))]
    for found in texts:
        assert re.search(version_pattern(stored), " ".join(found.split())), found[:500]


def test_resuming_leaves_the_tables_of_release_1_in_place_until_new_runs_outdate_them(tmp_path: Path) -> None:
    with tarfile.open(HERE / "results" / "semantics-13.tar.xz") as archive:
        archive.extractall(tmp_path, filter="data")
    folder = tmp_path / "semantics-13"
    shards = [path.stem for path in folder.glob("*/*.parquet")]
    keep_intact_files(folder, shards)
    assert (folder / "effect.csv").is_file() and not (folder / "quarantine").exists()
    keep_intact_files(folder, [*shards, "000099-full-00000000"])
    assert (folder / "quarantine" / "effect.csv").is_file() and not (folder / "effect.csv").exists()


@pytest.mark.slow
def test_a_stored_what_if_with_a_range_opens_whole(tmp_path: Path) -> None:
    """The numbers are those that release 0.5.0 printed."""
    with tarfile.open(HERE / "0.5.0" / "what-if.tar.xz") as archive:
        archive.extractall(tmp_path, filter="data")
    printed("verify", str(tmp_path / "what-if"))
    results = load(tmp_path / "what-if")
    survival = results.tidy("survival").set_index("case")["estimate"].round(2)
    assert survival.to_dict() == {"before": 0.85, "after": 0.76, "difference": -0.09}
    assert "between 20% and 60%" in " ".join(str(results).split())


@pytest.mark.slow
@pytest.mark.parametrize("stored", ["semantics-7"], indirect=True)
def test_version_7_results_keep_their_posterior_means_and_partners_contribution(stored: Path) -> None:
    """The numbers are those that the sweep printed and wrote."""
    results = Results(stored)
    means = {each[1:4]: each for each in results.source.means_of_other_runs()}
    survival, added = means["holds", "", ""], means["holds", "Ukraine alone", ""]
    assert (survival.point, round(survival.value, 2), round(added.value, 3)) == (1, 0.98, 0.012)
    effects = results.effects("violence")
    assert [*effects["partners"].round(3)] == [0, 0.378, 0.421]
    assert [*effects["ukraine_acts"].round(3)] == [0.323] * 3


@pytest.mark.slow
def test_stored_results_keep_the_meaning_that_reliability_had_in_their_version(stored: Path) -> None:
    version = int(stored.name.removeprefix("semantics-"))
    assert ("Ukraine included" in printed("effects", str(stored))) == (version < 6)
    if version not in (SEMANTICS, *SELECTABLE):
        with pytest.raises(CeasefireError, match="Only that version reproduces"):
            Results(stored).typical()


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
@pytest.mark.parametrize(
    "stored", long_except(STORED, "semantics-3", "semantics-9", f"semantics-{SEMANTICS}"), indirect=True
)
def test_trace_of_stored_results_gives_commands_only_for_the_versions_that_this_release_includes(
    stored: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(
        "ceasefire.documents.report.report_files.has_typst", lambda: False
    )  # needs typst; `SLOW` has the whole report
    monkeypatch.setattr("ceasefire.documents.report.report_files.crate_json", lambda *_: b"{}")
    reported = " ".join(printed("report", str(stored)).split())
    traced = printed("trace", "tiny.violence_prevented_share.0.5", "--report", str(stored))
    assert re.search(version_pattern(stored), traced), traced
    assert "calculated again from the stored runs" in traced
    assert traced.endswith(": equal\n")
    version = int(stored.name.removeprefix("semantics-"))
    is_included = version in (*SELECTABLE, SEMANTICS)
    assert ("ceasefire sweep " in traced) == is_included
    assert version == SEMANTICS or re.search(version_pattern(stored), reported), reported
    page = (stored / "report" / "report.html").read_text("utf-8")
    assert ("ceasefire sweep " in page) == is_included


@pytest.mark.slow
@pytest.mark.usefixtures("unrendered")
@pytest.mark.parametrize("stored", ["semantics-7"], indirect=True)
def test_posterior_means_of_version_7_are_exported_as_other_runs(
    stored: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("ceasefire.documents.report.report_files.has_typst", lambda: False)
    monkeypatch.setattr("ceasefire.documents.report.report_files.crate_json", lambda *_: b"{}")
    printed("report", str(stored))
    page = (stored / "report" / "report.html").read_text("utf-8")
    assert "fixed parameters" in page and "tables/other-runs.csv" in page
    means = (stored / "report" / "tables" / "other-runs.csv").read_text("utf-8")
    assert "\n1,holds,Ukraine alone,,0.01" in means
    traced = printed("trace", "tiny.contribution.0.5", "--report", str(stored))
    assert "ukraine-acts.parquet" in traced and traced.endswith(": equal\n")
