"""Settings given as 90% ranges: their values, their runs, their baselines and their refusals."""

import pickle

import numpy as np
import pytest

import ceasefire
from ceasefire.api.sweeps import comparison
from experiments.compiled import packed, simulate_many
from experiments.settings.ranges import DRAWS, draw_scores, with_values
from experiments.settings.scenario import OF_RESPONSES, resolve, resolve_with_ranges
from experiments.settings.violators import LOSS
from experiments.sweep import design_of
from experiments.uncertainty.parameter_sets import calibrated_digest, range_draw, replication_scenario

DELAY, COVERAGE = "response.preagreed_mean_hours", "framework.monitoring.coverage_multiplier"


@pytest.mark.parametrize(
    ("key", "low", "high"), [("reliability", 0.15, 0.6), (DELAY, 24, 164), ("response.record", -2, 1)]
)
def test_five_per_cent_of_the_values_lie_beyond_each_end(key, low, high):
    setting = {key: ceasefire.between(np.float32(low), high)}
    values = np.array([with_values(setting, "", {key: score})[key] for score in draw_scores(key, 3)])
    assert ((values < low).sum(), (values > high).sum()) == (5, 5)
    assert ((values[:20] < low).sum(), (values[:20] > high).sum()) == (1, 1)


def test_draws_are_balanced_and_depend_on_the_setting_but_not_on_its_spelling():
    assert {*np.bincount([range_draw(k) for k in range(2000)])} == {2000 // DRAWS}
    assert range_draw(2017) == range_draw(17)
    assert (
        draw_scores("state.Germany.strength", 1)
        == draw_scores("state.DEU.strength", 1)
        != draw_scores(DELAY, 1)
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    "ranges",
    [
        {"reliability": "0.15..0.6", "reliability.usa": 0.9},
        {LOSS: "5..20", COVERAGE: "0.5..0.9"},
        {"state.USA.withdrawal_day": "30..200"},
    ],
)
def test_a_run_has_the_records_of_its_values_set_directly(ranges):
    """The records include what Russia expects. The last replication reuses the draw of the first."""
    ranged = pickle.loads(pickle.dumps(resolve_with_ranges(settings=ranges)))
    drawn = {k: replication_scenario(ranged, 5, k) for k in (4, 8, 400)}
    assert drawn[8].settings != drawn[4].settings == drawn[400].settings
    for replication, own in drawn.items():
        direct = replication_scenario(resolve(settings=own.settings), 5, replication)
        assert own.digest() == direct.digest()
        assert packed(own).leaders.tobytes() == packed(direct).leaders.tobytes()
        assert packed(own).world.tobytes() == packed(direct).world.tobytes()


def test_only_ranges_change_a_digest():
    given = ("0.4..0.6", "0.3..0.7", 0.5, ".40..0.6")
    narrow, wide, fixed, same = (
        calibrated_digest(resolve_with_ranges(settings={"reliability": x})) for x in given
    )
    assert len({narrow, wide, fixed}) == 3 and same == narrow
    assert fixed == calibrated_digest(resolve(settings={"reliability": 0.5}))


def test_baselines_draw_the_same_values_of_the_ranges_that_affect_them():
    study = comparison((), {"reliability": "0.2..0.6", DELAY: "24..164", COVERAGE: "0.5..0.9"})
    groups = design_of(study).groups
    assert study.runs == 2000
    assert [[*group.scenario.ranges] for group in groups] == [[COVERAGE], [*study.settings], [COVERAGE]]
    assert len({replication_scenario(group.scenario, 1, 9).settings[COVERAGE] for group in groups}) == 1


def test_the_ranges_that_ukraine_alone_drops_do_not_affect_it():
    usual = resolve("ukraine-acts", settings={"violator": "strongly"})
    halved = {key: value / 2 for key, value in usual.values.items() if key.startswith(OF_RESPONSES)}
    other = resolve("ukraine-acts", settings={**usual.settings, **halved})
    np.testing.assert_equal(*(simulate_many(each, 1, range(20)) for each in (usual, other)))


def test_a_scenario_file_may_have_ranges_which_settings_replace(tmp_path):
    file = tmp_path / "mine.toml"
    file.write_text('[set]\nreliability.usa = "0.1..0.5"\n', "utf-8")
    assert comparison((), {}, str(file)).ranges() == {0: {"reliability.usa": "0.1..0.5"}}
    ranged = resolve_with_ranges(scenario=file)
    assert len({replication_scenario(ranged, 1, k).values["reliability.usa"] for k in (0, 3, 4)}) == 2
    assert not resolve_with_ranges(scenario=file, settings={"reliability": 0.3}).ranges


@pytest.mark.quick_cases(2)
@pytest.mark.parametrize(
    ("key", "text", "message"),
    [
        ("reliability", "0.6..0.2", "the smaller one first"),
        ("reliability", "15%..60%", "two plain numbers"),
        ("reliability", "0.1...6", "two plain numbers"),
        ("reliability", "0..0.5", "above 0 and below 1"),
        ("reliabilty", "0.1..0.5", "did you mean 'reliability'"),
        ("scenario.days", "10..20", "one number"),
        ("state.DEU.takes_part", "0.2..0.8", "whole number"),
        ("framework.tier_3.expected_hours", "100..700", "got '100..700'.*all valid"),
        ("framework.tier_3.expected_hours", "74..118", "got '74..118'.*all valid"),
    ],
)
def test_a_bad_range_is_refused_before_anything_is_written(key, text, message, tmp_path):
    with pytest.raises(ceasefire.BadInput, match=message):
        ceasefire.compare(settings={key: text}, out=tmp_path / "out", runs=4, workers=1)
    assert not [*tmp_path.iterdir()]


@pytest.mark.parametrize("ends", [(2, 1), (1, 1), (0, np.inf), (np.nan, 1), ("a", 2), (False, True)])
def test_between_needs_two_ordered_numbers(ends):
    with pytest.raises(ceasefire.BadInput, match="the smaller one first"):
        ceasefire.between(*ends)


@pytest.mark.parametrize("name", ["compare", "run", "build", "CeasefireModel", "talks", "brief"])
def test_code_that_would_use_the_median_refuses_a_range(name, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    fixed = {} if name in ("talks", "brief") else {"fixed_parameters": True}
    with pytest.raises(ceasefire.BadInput, match="one number here"):
        getattr(ceasefire, name)(reliability="0.2..0.6", **fixed)
    assert not [*tmp_path.iterdir()]
