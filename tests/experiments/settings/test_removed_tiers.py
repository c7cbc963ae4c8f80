"""Any tier can be removed, by a setting or by `Framework.replace`."""

from itertools import combinations

import pytest

import ceasefire
from ceasefire import BadInput, Framework, Study
from environment.frameworks import framework as frameworks
from environment.frameworks.framework import TIER_KEYS
from experiments.settings.scenario import listed_frameworks, resolve, resolve_with_ranges
from experiments.sweep import design_of

PLAN = Framework.load("plan")
NO_SECOND = {"framework.tier_2": "none"}


def clauses(framework):
    return {key: leaf.value for key, leaf in frameworks.leaves(framework).items()}


@pytest.mark.parametrize("name", listed_frameworks())
def test_a_setting_and_replace_remove_any_tiers_alike(name):
    whole = Framework.load(name)
    keys = TIER_KEYS[: len(whole.tiers)]
    for removed in (some for count in range(len(keys)) for some in combinations(keys, count + 1)):
        by_setting = resolve(name, settings={f"framework.{key}": "none" for key in removed}).framework
        by_replace = whole.replace(**dict.fromkeys(removed))
        others = tuple(tier for key, tier in zip(keys, whole.tiers, strict=True) if key not in removed)
        assert by_setting.tiers == by_replace.tiers == others
        assert clauses(by_setting) == clauses(by_replace)


def test_other_settings_use_the_original_numbers_and_ignore_the_hours_of_a_removed_tier():
    scenario = resolve(settings=NO_SECOND | {"framework.tier_3.opens_hours": 12})
    assert scenario.adjustments == ()
    assert clauses(scenario.framework) == clauses(PLAN.replace(tier_2=None, tier_3={"opens_hours": 12}))
    assert scenario.framework.tier_2.opens_hours.value == 12


def test_a_setting_for_a_removed_or_missing_tier_is_dropped_with_the_reason():
    settings = NO_SECOND | {"framework.tier_2.deadline_hours": 60, "framework.tier_4": "none"}
    scenario = resolve(settings=settings)
    reasons = [each.dropped_because for each in scenario.adjustments]
    assert reasons == ["there is no tier 2", "there is no tier 4"]
    assert scenario.digest() == resolve(settings=NO_SECOND).digest()


def test_a_kept_tier_changes_nothing():
    assert resolve(settings={"framework.tier_2": "kept"}).digest() == resolve().digest()


@pytest.mark.parametrize(
    "settings",
    [{"reliability.tier_2": 0.9}, {"reliability.tier_3": 0.9}, {"framework.tier_3.opens_hours": "60..80"}],
)
def test_a_parameter_or_a_range_of_a_renumbered_tier_is_refused(settings):
    with pytest.raises(BadInput, match=r"framework\.tier_2=none, which renumbers"):
        resolve_with_ranges(settings=NO_SECOND | settings)


def test_a_parameter_of_a_tier_that_keeps_its_number_is_accepted():
    assert resolve(settings=NO_SECOND | {"reliability.tier_1": 0.9}).values["reliability.tier_1"] == 0.9
    assert len(resolve(settings={"framework.tier_3": "none", "reliability.tier_2": 0.9}).framework.tiers) == 2


def test_drawing_a_range_removes_no_further_tier():
    settings = NO_SECOND | {"framework.tier_3.opens_hours": 48, "reliability": "0.3..0.6"}
    ranged = resolve_with_ranges(settings=settings)
    assert ranged.at_scores({"reliability": 1.0}).framework == ranged.framework
    assert len(ranged.framework.tiers) == 2


@pytest.mark.parametrize("tier", TIER_KEYS[:3])
def test_a_scenario_file_that_removes_a_tier_leaves_the_baselines_whole(tier, tmp_path):
    file = tmp_path / "fewer.toml"
    file.write_text(f'[set]\n"framework.{tier}" = "none"\n', encoding="utf-8")
    designs = (design_of(Study(frameworks=["plan"], scenario=each)) for each in (str(file), "baseline"))
    fewer, usual = ({group.arm: group.recipe.digest for group in design.groups} for design in designs)
    assert {arm for arm in usual if fewer[arm] != usual[arm]} == {"full"}


@pytest.mark.slow
def test_a_saved_game_removes_a_tier_of_a_users_framework_only_once(tmp_path):
    game = ceasefire.Game("usa", framework=PLAN.replace(name="mine"), settings=NO_SECOND, days=5)
    game.save(tmp_path / "game.json")
    assert len(ceasefire.Game.load(tmp_path / "game.json")._setup.scenario.framework.tiers) == 2
