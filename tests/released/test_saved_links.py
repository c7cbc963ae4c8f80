"""A link that names an earlier model version gets the answer of its last release, as ``saved_links.py`` stored it."""

import json
from pathlib import Path

import pytest

from experiments.talks.earlier import shipped
from experiments.talks.earlier.added_effects import AddedEffects
from experiments.talks.setting import resolve_talks
from tests.released.saved_links import KINDS

RELEASES = {11: "1.2.0", 12: "1.3.0", 13: "1.5.0"}

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("version", RELEASES)
def test_a_server_answers_a_link_as_the_release_did(version, kind):
    file = Path(__file__).parent / f"stored-{RELEASES[version]}" / "links.json"
    assert KINDS[kind]({"model_version": version}) == json.loads(file.read_text("utf-8"))[kind]


@pytest.mark.parametrize("version", [*RELEASES, 14, 15])
def test_the_package_values_stay_precomputed(version):
    setting = resolve_talks(settings={"model_version": version})
    assert AddedEffects(setting, None, shipped.lookup(version)).origin == "precomputed"
