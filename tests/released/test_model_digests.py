"""The setting ``model_version`` gives the scenarios, parameter sets and probe runs of the release that had it.

The last release of each version computed its digests. ``test_model_9.py`` has those of version 9.
"""

from typing import NamedTuple

import pytest

from experiments.designs.sampling import draw
from experiments.designs.study import load_study, override
from experiments.settings.scenario import resolve
from experiments.sweep import design_of
from experiments.talks.setting import resolve_talks
from experiments.uncertainty.parameter_sets import replication_scenario
from experiments.versioning import probe
from experiments.versioning.identity import SELECTABLE
from tests.released.folders import short_digest


class Digests(NamedTuple):
    """The digests of one model version. `drawn` is by name in `DRAWN`, and `studies` by built-in study."""

    scenario: str
    talks: str
    probe: str
    all_assumptions: str
    drawn: dict[str, str]
    studies: dict[str, str]


DRAWN = {
    "baseline": ("baseline", {}),
    "minsk": ("minsk", {}),
    "reduced": ("reduced", {}),
    "hardly": ("baseline", {"violator": "hardly"}),
    "beside": ("baseline", {"payoff.beside_attack": 0.5}),
}
DIGESTS = {
    10: Digests(
        scenario="93e110ab33cd1448",
        talks="f2d7546536eaad16",
        probe="921255ce9ab1b3ca",
        all_assumptions="47a4e7ac428177a3",
        drawn={
            "baseline": "f01d1cd0d5dd4f9f",
            "minsk": "cf76b02af7ea91a2",
            "hardly": "4529755c90bf07ba",
            "beside": "1c1229cc11a8c6cf",
        },
        studies={},
    ),
    11: Digests(
        scenario="5b81fa98b85a93fd",
        talks="1083dd73c3cec433",
        probe="0cf9fe7b5aabfbf8",
        all_assumptions="88ac4f8b4b2a932d",
        drawn={
            "baseline": "8017dd4a40d6d4a2",
            "minsk": "9a3191cdac414020",
            "hardly": "2aedcca5cc3196fa",
            "beside": "935f6a21ff7a9f43",
        },
        studies={
            "reliability": "a0e8a2c7db8a64f0",
            "term": "b3c020b38bceac5f",
            "two-sided": "e0d680c070815d70",
        },
    ),
    12: Digests(
        scenario="3f2d91c577dbafd3",
        talks="9d8f55d98cec4f61",
        probe="e4aaeb75a0dbc614",
        all_assumptions="88ac4f8b4b2a932d",
        drawn={
            "baseline": "6c373ae58d7e9552",
            "minsk": "e46d4d8b9312daa3",
            "reduced": "6f6d1df1c930ad45",
            "hardly": "c404bcdd972169bb",
            "beside": "7f2c03b535a0e64b",
        },
        studies={"reliability": "888fff9490748171", "pressure": "dcba8800475eca3d"},
    ),
    13: Digests(
        scenario="e76d77dd0a61bfbb",
        talks="32cb459dae602aec",
        probe="d33660b6b2711066",
        all_assumptions="88ac4f8b4b2a932d",
        drawn={
            "baseline": "8c2dd6b21a9d65e2",
            "minsk": "64d2442fb8f6d095",
            "reduced": "48e976b433f2035a",
            "hardly": "4ba18cbc99f261c6",
            "beside": "9bf2dca2f12071e1",
        },
        studies={"reliability": "090d7f8849c318a5"},
    ),
    14: Digests(
        scenario="53fd535fa1db2ab2",
        talks="8c60d427bdac6f7b",
        probe="5df08669e6b0d2f0",
        all_assumptions="9e2e1b36ee8dc814",
        drawn={
            "baseline": "e8bb1476d3d4f6eb",
            "minsk": "5ce3e384ce000f49",
            "reduced": "fc55e78a2909459c",
            "hardly": "f6d162e2252baf8f",
            "beside": "470155d7e2afcfad",
        },
        studies={"reliability": "dd6a3ddd4ccc2f55"},
    ),
    15: Digests(
        scenario="83626404fe5d736e",
        talks="0448d62f333f31e1",
        probe="db0a62a66c4af6a4",
        all_assumptions="3c486d76ae3e46a6",
        drawn={
            "baseline": "6fb2a83fa0287316",
            "minsk": "7ff69f449374e1b8",
            "reduced": "a9a87b45aa06ff54",
            "hardly": "909642f7059aac18",
            "beside": "f5412a4df562d3e0",
        },
        studies={"reliability": "d770573f8720fd31"},
    ),
}
VERSIONS = sorted({*SELECTABLE, *DIGESTS} - {9})


@pytest.mark.parametrize("version", VERSIONS)
def test_scenarios_and_talks_have_the_digests_of_the_release(version):
    settings = {"model_version": version}
    assert resolve(settings=settings).digest()[:16] == DIGESTS[version].scenario
    assert resolve_talks(settings=settings).digest()[:16] == DIGESTS[version].talks


@pytest.mark.parametrize(
    ("version", "case"), [(each, case) for each in DIGESTS for case in DIGESTS[each].drawn]
)
def test_a_run_has_its_parameter_set(version, case):
    name, settings = DRAWN[case]
    scenario = resolve(scenario=name, settings=settings | {"model_version": version})
    assert replication_scenario(scenario, 3, 9).digest()[:16] == DIGESTS[version].drawn[case]


@pytest.mark.slow
@pytest.mark.parametrize("version", VERSIONS)
def test_the_probe_has_its_digest(version):
    assert probe.outcomes_digest(probe.probe_outcomes(version), version) == DIGESTS[version].probe


@pytest.mark.slow
@pytest.mark.parametrize(
    ("version", "name"), [(each, name) for each in DIGESTS for name in DIGESTS[each].studies]
)
def test_a_built_in_study_has_its_scenarios_and_baselines(version, name):
    design = design_of(override(load_study(name), "test", settings={"model_version": version}, violators=()))
    groups = [(group.arm, group.point, group.recipe.digest) for group in design.groups]
    assert short_digest(repr(groups)) == DIGESTS[version].studies[name]


@pytest.mark.slow
@pytest.mark.parametrize("version", VERSIONS)
def test_the_study_of_all_assumptions_has_its_points(version):
    study = override(load_study("all-assumptions"), "test", settings={"model_version": version})
    assert draw(study.sample, version).digest()[:16] == DIGESTS[version].all_assumptions
