"""The frameworks that `ceasefire design` may propose, and their files; none of this needs pymoo."""

from __future__ import annotations

import re

import numpy as np
import pytest

from ceasefire.solvers.design import files
from ceasefire.solvers.design.space import DesignSpace, digest, plain_values, plan
from ceasefire.solvers.design.variables import data
from environment.frameworks import framework as frameworks
from environment.support.toml_files import parse_toml

SPACE = DesignSpace()


def test_durations_are_multiples_of_the_tick():
    rng = np.random.default_rng(3)
    coarse = DesignSpace(tick=48.0)
    for _ in range(20):
        said = plain_values(coarse.decode(coarse.sample(rng)))
        assert all(v % 48 == 0 for k, v in said.items() if k.endswith("_hours"))


def test_search_variables_are_documented_and_can_represent_the_plan():
    for variable in SPACE.variables:
        assert variable.unit and variable.source and variable.meaning and variable.words
        assert variable.status in ("stated", "inferred", "assumed")
        assert variable.default in variable.options and len(variable.options) > 1
    keys = {table["key"] for table in data()["general"].values() if "key" in table}
    assert keys <= set(frameworks.schema())
    point, other = SPACE.encode(plan())
    assert other == [] and SPACE.differing(point, SPACE.repaired(point)) == []


def test_the_search_proposes_no_token_force_and_no_instant_arrival():
    rng = np.random.default_rng(5)
    for _ in range(20):
        for tier in SPACE.decode(SPACE.sample(rng)).tiers:
            assert tier.required_strength.value >= 0.3
            assert tier.expected_hours.value >= tier.opens_hours.value + 24.0


def test_a_digest_leaves_out_names_and_the_order_of_lists():
    own = frameworks.load("multi-tier")
    table = frameworks.to_mapping(own)
    table["tier_3"]["measures"]["Russia"]["value"].reverse()
    assert digest(frameworks.from_mapping(table | {"name": "other"})) == digest(own)
    assert digest(frameworks.load("multi-tier", {"case.quiet_hours": 72})) != digest(own)


@pytest.mark.parametrize("name", frameworks.shipped())
def test_any_framework_can_be_written_and_read(name):
    whole = frameworks.load(name)
    assert frameworks.from_mapping(parse_toml(files.framework_toml(whole, ""), name)) == whole


def test_the_summary_of_a_proposed_framework_gives_its_deadlines():
    point, _ = SPACE.encode(plan())
    proposed = SPACE.decode(SPACE.repaired(point | {"tier_3.opens": 96.0}))
    deadlines = [float(hours) for hours in re.findall(r"by ([\d.-]+) h", proposed.summary)]
    assert deadlines == [tier.deadline_hours.value for tier in proposed.tiers] == [24, 72, 144]
