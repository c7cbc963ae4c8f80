"""Check that the random test configurations cover the schema and can be replayed from the command line."""

from __future__ import annotations

import shlex

import pytest

from environment.frameworks import framework as frameworks
from experiments.settings.scenario import resolve, shipped
from tests.support.configurations import (
    FIRST_OF_14,
    FIRST_OF_15,
    MEMBERS,
    PROFILES,
    WITH_REPUTATION,
    chosen_values,
    configuration,
    replay,
    scenario_of,
    wanted_values,
)

COUNT = 2000
FIRST = range(0, COUNT, MEMBERS)
"""One configuration of every scenario among the first 2,000."""


@pytest.fixture(scope="module")
def drawn():
    of_14 = [FIRST_OF_14 + number for number in FIRST]
    of_15 = [FIRST_OF_15 + number for number in FIRST]
    return [configuration(number) for number in (*FIRST, *WITH_REPUTATION[::MEMBERS], *of_14, *of_15)]


@pytest.mark.slow
def test_every_bound_default_and_choice_of_every_key_occurs(drawn):
    seen = {
        (key, value) for c in drawn for key, value in chosen_values(c).items() if not isinstance(value, list)
    }
    assert [wanted for wanted in wanted_values() if wanted not in seen] == []


@pytest.mark.slow
def test_every_built_in_framework_scenario_and_profile_occurs(drawn):
    assert {c.framework for c in drawn if c.clauses is None} == set(frameworks.shipped()) - {
        "ukraine-acts",
        "snapback",
    }
    assert {c.scenario for c in drawn} == set(shipped()) - {"no-wear-or-growth"}
    assert {name for c in drawn for name in c.profiles} == set(PROFILES)
    assert {sum(f"tier_{k}.trigger" in (c.clauses or {}) for k in range(1, 5)) for c in drawn} == {
        0,
        1,
        2,
        3,
        4,
    }
    changed = [len(c.settings) for c in drawn]
    assert min(changed) < 12 and max(changed) > 160


@pytest.mark.slow
def test_seeds_replications_and_horizons_reach_their_bounds():
    given = [configuration(number) for number in range(COUNT)]
    assert {0, 2**64 - 1} <= {c.seed for c in given}
    assert {0, 2**32 - 1} <= {c.replication for c in given}
    assert any(c.days * 24 % 1 for c in given) and any(c.days % 1 == 0 for c in given)
    assert any(c.days >= 365 for c in given) and any(c.days >= 700 for c in given)


@pytest.mark.parametrize("number", [0, 4, 8])
def test_the_replay_command_reproduces_the_configuration(number, tmp_path):
    words = shlex.split(replay(number, tmp_path))
    words.remove("--fixed-parameters")
    options = dict(zip(words[2::2], words[3::2], strict=True))
    again = resolve(options["--framework"], options["--scenario"], {}, float(options["--days"]))
    given = configuration(number)
    assert again.digest() == scenario_of(given).digest()
    assert (int(options["--seed"]), int(options["--replication"])) == (given.seed, given.replication)
