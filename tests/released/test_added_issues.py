"""Frozen model versions keep their packages, codes, digests and runs when issues and options are added."""

import importlib.util
import json
import shutil
import sys

import numpy as np
import pytest

from environment.errors import BadInput
from environment.parameters import DATA
from environment.talks import packages
from environment.talks.parameters import added_keys, schema
from experiments.versioning.earlier_versions import FOLDER
from experiments.versioning.model_record import recorded
from packaging_support.names import OUTER, PACKAGE
from tests.support.command_line import ROOT, python

FROZEN = sorted(int(file.stem) for file in FOLDER.glob("*.toml"))
NEXT = max(FROZEN) + 1
SOURCED = 'label = "a test"\nstatus = "assumed"\nsource = "a test"\n'
ADDITIONS = f"""
[line.options.lease]
{SOURCED}area_russia = 0.7
area_ukraine = 0.4
[guarantee.options.snapback]
{SOURCED}framework = "snapback"
[monitoring.options.drones]
{SOURCED}set = {{ "framework.monitoring.coverage_multiplier" = 2.0, "reliability.coalition" = 0.9 }}
worth = {{ Russia = [0.1, 0.2, 0.3] }}

[prisoners]
title = "Prisoners"
meaning = "whether prisoners are exchanged"
lasts = "for good"
[prisoners.options.held]
{SOURCED}
[prisoners.options.exchanged]
{SOURCED}worth = {{ Russia = [0.1, 0.2, 0.3], Ukraine = [0.2, 0.3, 0.4] }}
"""
GIVEN = (("guarantee", "collective-defence"), ("term", "15"))


def append(file, text):
    file.write_text(file.read_text("utf-8") + text, "utf-8")


@pytest.fixture
def data(tmp_path):
    """Return a folder with the data of the issues, and the `ADDITIONS`."""
    for name in ("issues.toml", "frozen_issues.toml"):
        shutil.copy(DATA / name, tmp_path)
    append(tmp_path / "issues.toml", ADDITIONS)
    return tmp_path


@pytest.fixture
def load(data, monkeypatch):
    """Return a function that loads a separate copy of the module `packages`, which reads the `data`."""

    def loaded():
        spec = importlib.util.spec_from_file_location("extended_packages", packages.__file__)
        module = importlib.util.module_from_spec(spec)
        monkeypatch.setitem(sys.modules, spec.name, module)
        spec.loader.exec_module(module)
        module.DATA = data
        return module

    return loaded


@pytest.mark.parametrize("version", FROZEN)
def test_a_frozen_version_has_the_issues_and_options_of_its_record(version):
    """After freezing a version, list it in ``frozen_issues.toml``."""

    def of_issues(keys):
        return {key for key in keys if key.startswith(("table.", "stakes."))}

    assert version <= max(packages._frozen_options())
    assert of_issues(schema()) - added_keys(version) == of_issues(recorded(version).defaults)


def test_a_frozen_version_keeps_its_packages_and_codes(load):
    extended, before = load(), packages.space("all", GIVEN, 14)
    after = extended.space("all", GIVEN, 14)
    assert after.size == 2916 and np.array_equal(after.codes, before.codes)
    for code in before.codes[::97].tolist():
        assert extended.package_words(code) == packages.package_words(code) | {"prisoners": "held"}


@pytest.mark.slow
def test_the_next_version_has_the_additions_and_keeps_its_codes_in_turn(load, data):
    extended = load()
    whole = extended.space("all", GIVEN, NEXT)
    assert len({*whole.codes.tolist()}) == whole.size == 2916 * 2 * 4 * 4 // 9
    assert all(extended.code_of(extended.package_words(code)) == code for code in whole.codes[::37].tolist())

    rows = (f"{issue.name} = {[option.name for option in issue.options]}\n" for issue in extended.issues())
    append(data / "frozen_issues.toml", f"[{NEXT}]\n{''.join(rows)}")
    append(data / "issues.toml", f"[line.options.swap]\n{SOURCED}[prisoners.options.some]\n{SOURCED}")
    assert np.array_equal(load().space("all", GIVEN, NEXT).codes, whole.codes)


@pytest.mark.parametrize(
    ("on_the_table", "narrowed", "named"),
    [
        ("line prisoners", (), "the issue prisoners"),
        ("all", (("prisoners", "exchanged"),), "the issue prisoners"),
        ("all", (("line", "zone|lease"),), "the option line=lease"),
    ],
)
@pytest.mark.quick_cases(1)
def test_a_frozen_version_refuses_an_addition(load, on_the_table, narrowed, named):
    with pytest.raises(BadInput, match=f"model version 14; {named} needs a later model version"):
        load().space(on_the_table, narrowed, 14)


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("[line.options.zone]", f"[line.options.swap]\n{SOURCED}[line.options.zone]", "before any additions"),
        ("[prisoners.options.held]", "[prisoners.options.held]\nshift = 1.1", "without effect or worth"),
    ],
    ids=["an option in the middle", "a first option with an effect"],
)
def test_an_addition_that_would_change_a_frozen_version_is_refused(load, data, old, new, message):
    file = data / "issues.toml"
    file.write_text(file.read_text("utf-8").replace(old, new), "utf-8")
    with pytest.raises(BadInput, match=message):
        load().issues_in(14)


DESCRIBE = f"""
import json, zlib
from experiments.talks.engine import simulate
from experiments.talks.setting import refuse_package_settings, resolve_talks

CASES = [
    ("plan", {{}}),
    ("collective-defence", {{}}),
    ("snapback", {{}}),
    ("plan", {{"talks.guarantee": "negotiated", "talks.uncertainty": "none"}}),
    ("plan", {{"framework.attribution.by": "parties", "reliability.coalition": 0.5}}),
]
found = {{}}
for version in {FROZEN}:
    for number, (framework, settings) in enumerate(CASES):
        setting = resolve_talks(framework, settings=settings | {{"model_version": version}})
        found[f"{{version}}, case {{number}}"] = [setting.digest(), zlib.crc32(setting.space.codes)]
refuse_package_settings(resolve_talks(settings={{"reliability.coalition": 0.5, "model_version": 14}}))
STRATEGIES = [{{}}, {{}}]
for name in ("boulware", "tit-for-tat", "bayesian", "best-response"):
    STRATEGIES.append({{"talks.protocol": "alternating", "talks.russia": name, "talks.ukraine": name}})
for version in (12, 15):
    for number, strategy in enumerate(STRATEGIES):
        flexible = {{"talks.red_lines": "cost", "weight.russia.aims": 0.0}}
        settings = strategy | flexible | {{"model_version": version, "talks.truces": 1}}
        run = simulate(resolve_talks(settings=settings), 1, number)
        found[f"{{version}}, run {{number}}"] = {{key: str(run[key]) for key in run if "prisoners" not in key}}
print(json.dumps(found))
"""
NAME_ADDITIONS = """
import ceasefire
from environment.errors import BadInput

for settings in (
    {"table.prisoners": "all"},
    {"stakes.line.lease.russia": 0.1},
    {"table.guarantee": "snapback"},
    {"talks.on_the_table": "prisoners"},
):
    try:
        ceasefire.talks(settings=settings | {"model_version": 14})
    except BadInput as error:
        print(error)
try:
    ceasefire.evaluate_package("line=lease", model_version=14)
except BadInput as error:
    print(error)
try:
    ceasefire.sweep({"talks.pressure": [0, 1]}, settings={"model_version": 14}, quantity="agreed_prisoners")
except BadInput as error:
    print(error)
package = ceasefire.evaluate_package("line=zone", model_version=14, runs=4)
assert "prisoners" not in package.package and "Prisoners" not in str(package)
"""


@pytest.mark.long
def test_frozen_versions_keep_their_digests_and_runs_in_a_copy_with_additions(tmp_path):
    for name in (*OUTER, PACKAGE):
        shutil.copytree(ROOT / name, tmp_path / name, ignore=shutil.ignore_patterns("__pycache__"))
    append(tmp_path / DATA.relative_to(ROOT) / "issues.toml", ADDITIONS)
    before = json.loads(python("-c", DESCRIBE).stdout)
    after = json.loads(python("-c", DESCRIBE, cwd=tmp_path).stdout)
    assert [case for case in before if after[case] != before[case]] == []
    assert any(found["agreed"] == "1.0" for case, found in before.items() if "run" in case)
    assert python("-c", NAME_ADDITIONS, cwd=tmp_path).stdout.count("needs a later model version") == 6
