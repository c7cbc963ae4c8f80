"""A framework can be built, changed and saved in Python."""

import doctest
import pickle

import numpy as np
import pytest

import ceasefire
from ceasefire import BadInput, Framework
from environment.frameworks import framework as frameworks

PLAN = Framework.load("multi-tier")
TIER = PLAN.to_dict()["tier_2"]


def values(framework):
    return {key: leaf.value for key, leaf in frameworks.leaves(framework).items()}


def test_the_examples_run():
    found = doctest.testmod(frameworks)
    assert found.attempted > 5 and not found.failed


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("name", frameworks.shipped())
def test_a_built_in_framework_round_trips_through_a_dict_a_file_and_pickle(name, tmp_path):
    original = Framework.load(name)
    assert values(Framework(**original.to_dict())) == values(original)
    assert Framework(**frameworks.to_mapping(original)) == Framework(**dict(original)) == original
    assert Framework.load(original.save(tmp_path / "Mine.toml")) == original.replace(name="mine")
    assert pickle.loads(pickle.dumps(original)) == original


def test_replace_changes_only_what_it_names():
    changed = PLAN.replace(tier_2={"deadline_hours": np.int64(60)})
    assert changed == PLAN.replace({"tier_2.deadline_hours": 60})
    before, after = frameworks.leaves(PLAN), frameworks.leaves(changed)
    assert [key for key in before if before[key] != after[key]] == ["tier_2.deadline_hours"]
    assert (changed.name, PLAN.tier_2.deadline_hours.value) == ("multi-tier-modified", 72)
    assert changed.replace(tier_2={"name": "Europe"}).name == changed.name


def test_tiers_can_be_removed_added_and_replaced():
    assert PLAN.replace(tier_3=None).tiers == PLAN.replace(tiers=PLAN.tiers[:2]).tiers == PLAN.tiers[:2]
    assert PLAN.replace(tiers=[]).binds.value == ()
    assert Framework.load("observe-only").replace(tier_1=TIER).binds.value == ("Russia",)
    assert PLAN.replace(tier_3={"decision": "each"}).tier_3.lead is None


@pytest.mark.slow
def test_a_framework_object_runs_like_the_same_settings():
    changed = PLAN.replace(deployment={"half_life_days": 0}, breach={"materiality": 0.01})
    settings = {"framework.deployment.half_life_days": 0, "framework.breach.materiality": 0.01}
    expected = ceasefire.run(settings=settings, days=90).outcomes
    assert expected != ceasefire.run(days=90).outcomes
    assert ceasefire.run(changed, days=90).outcomes == expected
    assert (
        ceasefire.CeasefireModel(changed, days=90).run()
        == ceasefire.build(changed, days=90).run()
        == expected
    )


@pytest.mark.parametrize(
    ("make", "message"),
    [
        (lambda: PLAN.replace(tier_2={"deadline_hours": 10}), "tier_2.deadline_hours: got 10.*at least 24"),
        (lambda: PLAN.replace(tier_2={"dedline_hours": 60}), "did you mean 'tier_2.deadline_hours'"),
        (lambda: PLAN.replace(tier_2={"called": ["XXX"]}), "tier_2.called: got 'XXX'"),
        (lambda: PLAN.replace(tier_2="gone"), "tier_2: got 'gone'.*kept or none"),
        (lambda: PLAN.replace({"tier_2.opens_hours": 30}, tier_2=None), "a key of tier_1, tier_3"),
        (lambda: PLAN.replace(name="article-5"), "name: got 'article-5'"),
        (lambda: PLAN.replace("tier_2"), "changes: got"),
        (lambda: Framework("multi-tier"), r"Framework.load\('multi-tier'\)"),
        (lambda: Framework("My Plan"), "name: .*did you mean 'my-plan'"),
        (lambda: Framework("mine", tiers=TIER), "tiers: got"),
        (lambda: Framework("mine", tiers=[{"trigger": "breach"}]), "tier_1.opens_hours: got nothing"),
        (lambda: Framework.load("multitier"), "did you mean 'multi-tier'"),
    ],
)
def test_an_error_names_the_argument(make, message):
    with pytest.raises(BadInput, match=message):
        make()


def test_save_keeps_text_and_never_overwrites_unasked(tmp_path):
    own, path = Framework("mine", title='План "A" \\ 🕊', tiers=[TIER]), tmp_path / "mine.toml"
    own.save(path)
    for bad in (path, tmp_path / "mine.txt", tmp_path / "missing" / "mine.toml"):
        with pytest.raises(BadInput, match=r"^path: "):
            PLAN.save(bad)
    assert Framework.load(path) == own and [*tmp_path.iterdir()] == [path]
    assert len(Framework.load(PLAN.save(path, overwrite=True)).tiers) == 3
