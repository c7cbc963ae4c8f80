"""Test that sampled designs are reproducible and within bounds, and that invalid ones get a clear message."""

from __future__ import annotations

import tomllib
import warnings
from typing import Any

import numpy as np
import pandas as pd
import pytest

from analysis.results.sampled_results import SampledResults
from ceasefire.commands.sweep import sweep_command
from environment.errors import BadInput
from environment.parameters import level_names, schema
from experiments.designs import sampling
from experiments.designs.sampling import Sample, draw, signed, uncertain
from experiments.designs.study import Study, load_study, override, parse_study
from experiments.designs.toml_text import study_toml
from experiments.storage.integrity import inspect_folder
from experiments.storage.points import points_csv
from experiments.sweep import design_of
from experiments.uncertainty import posterior
from experiments.uncertainty.parameter_sets import ordered_draws

KEYS: dict[str, Any] = {
    "reliability": [0.2, 0.8],
    "verification.attempts": "evidence",
    "us.initial_stance": ["committed", "conditional", "disengaged"],
}


def study_of(sample: dict[str, Any], **more: Any) -> Study:
    raw = {"name": "s", "title": "T", "question": "Q?", "runs": 3, "arms": ["full"], "sample": sample, **more}
    return parse_study(raw, "my.toml")


@pytest.mark.parametrize(
    ("method", "size", "points", "rows"),
    [("latin-hypercube", 10, 10, 10), ("sobol", 8, 40, 8), ("morris", 5, 20, 5)],
)
def test_samples_have_the_expected_size_and_range_and_are_reproducible(method, size, points, rows):
    study = study_of({"method": method, "size": size, "keys": KEYS})
    found = study.rows()
    assert len(found) == study.size() == points
    assert all(0.2 <= row["reliability"] <= 0.8 for row in found)  # type: ignore[operator]
    assert {row["us.initial_stance"] for row in found} == {"committed", "conditional", "disengaged"}
    assert all(isinstance(row["verification.attempts"], int) for row in found)
    assert {study.first_replication(k) for k in range(points)} == {3 * row for row in range(rows)}
    sampling._drawn.cache_clear()
    assert study.rows() == found
    other = study_of({"method": method, "size": size, "keys": KEYS, "seed": 2})
    assert other.rows() != found


def test_seed_0_is_reproducible():
    """SALib treats a seed of 0 as no seed."""
    sample = Sample(method="latin-hypercube", size=5, keys={"reliability": (0.0, 1.0)}, seed=0)
    first = draw(sample).points
    sampling._drawn.cache_clear()
    assert draw(sample).points == first


def test_a_whole_number_takes_each_of_its_values_equally_often():
    sample = Sample(method="latin-hypercube", size=700, keys={"verification.attempts": (2, 8)})
    counts = np.bincount([point["verification.attempts"] for point in draw(sample).points])
    assert counts[2:].tolist() == [100] * 7


@pytest.mark.slow
def test_a_sampled_study_is_stored_and_read_back_with_its_ranges_and_the_digest_of_its_points():
    study = study_of({"method": "sobol", "size": 4, "keys": "evidence"})
    assert study.sample is not None
    assert set(study.sample.keys) == set(uncertain()) and len(study.sample.keys) > 100
    assert not any(key.startswith("script.") for key in study.sample.keys), "a draw orders no violation"
    stored = study.model_copy(update={"sample": signed(study.sample)})
    text = study_toml(stored)
    assert len(text) < 20_000  # the points themselves are not in it
    assert parse_study(tomllib.loads(text), "again") == stored


def test_other_points_than_those_of_the_stored_study_are_refused():
    study = study_of({"method": "sobol", "size": 4, "keys": KEYS, "digest": "0" * 64})
    with pytest.raises(BadInput, match=r"sample.digest.*points.csv"):
        design_of(study)


def prior_draws(size, seed):
    spans = {key: (schema()[key].low, schema()[key].high) for key in uncertain()}
    return draw(Sample(method="latin-hypercube", size=size, keys=spans, seed=seed)).points


def test_levels_of_the_ladder_keep_their_order():
    for point in prior_draws(50, 3):
        for field in ("gain", "loss", "severity"):
            keys = [f"ladder.{level}.{field}" for level in level_names()]
            values = [point[key] for key in keys if key in point]
            assert len(values) > 3 and values == sorted(values)


@pytest.mark.slow
def test_the_prior_has_every_uncertain_number_over_its_whole_range():
    points = prior_draws(200, 1)
    assert set(points[0]) == set(uncertain())
    for key in ("war.intensity", "verification.delay_hours"):
        values, spec = [point[key] for point in points], schema()[key]
        assert spec.low is not None and spec.high is not None
        step = (spec.high - spec.low) / 200
        assert min(values) < spec.low + step and max(values) > spec.high - step


@pytest.mark.parametrize(
    ("sample", "study", "field"),
    [
        ({"method": "sobl"}, {}, "sample.method"),
        ({"keys": {"reliabilty.tier_1": "evidence"}}, {}, "sample.keys.reliabilty.tier_1"),
        ({"keys": {"reliability": [0.2, 1.8]}}, {}, "reliability.coalition"),
        ({"keys": {"reliability": [0.8, 0.2]}}, {}, "sample.keys.reliability"),
        ({"keys": {"us.initial_stance": ["committed", "comitted"]}}, {}, "us.initial_stance"),
        (
            {"keys": {"ladder.local_incursion.gain": [0.3, 1.0]}},
            {},
            "sample.keys.ladder.local_incursion.gain",
        ),
        ({"keys": {"reliability": [0, 1], "reliability.usa": [0, 1]}}, {}, "sample.keys.reliability.usa"),
        ({"keys": None}, {}, "sample.keys"),
        ({"method": "posterior"}, {}, "sample.keys"),
        ({"method": "morris", "levels": 5}, {}, "sample.levels"),
        ({"sizes": 1}, {}, "sample.sizes"),
        ({}, {"precision": 0.1}, "sample"),
        ({}, {"kind": "talks"}, "sample"),
        ({}, {"points": [{"war.intensity": 1}]}, "sample"),
        ({}, {"settings": {"reliability": 0.5}}, "sample.keys.reliability"),
        ({}, {"parameters": {"reliability.tier_2": [0.5]}}, "sample.keys.reliability"),
    ],
)
def test_a_sample_that_cannot_be_drawn_or_does_not_fit_its_study_is_refused(sample, study, field):
    given = {"method": "sobol", "size": 8, "keys": KEYS} | sample
    with pytest.raises(BadInput, match=r"^my\.toml: [^\n]*\Z") as caught:
        study_of({key: value for key, value in given.items() if value}, **study)
    assert caught.value.field == field


def test_a_sobol_sample_of_any_size_is_drawn_and_one_line_says_which_sizes_are_better(capsys):
    with warnings.catch_warnings():
        warnings.simplefilter("error")
        points = design_of(study_of({"method": "sobol", "size": 6, "keys": KEYS})).points
    assert len(points) == 6 * (len(KEYS) + 2)
    (line,) = capsys.readouterr().err.splitlines()
    assert line.startswith("ceasefire: sample.size is 6: ") and "such as 4 or 8" in line


def test_an_inconsistent_sampled_point_is_named_in_the_error():
    keys = {"framework.tier_2.deadline_hours": [1, 100], "framework.tier_2.expected_hours": [1, 100]}
    study = study_of({"method": "latin-hypercube", "size": 20, "keys": keys})
    with pytest.raises(BadInput, match=r"^sampled point \d+ of s: .*tier_2"):
        design_of(study)


def test_every_point_is_crossed_with_the_grid_on_the_same_random_numbers():
    sample = {"method": "latin-hypercube", "size": 3, "keys": {"war.intensity": "evidence"}}
    study = study_of(sample, parameters={"reliability": [0.2, 0.8]})
    assert study.varied() == ("war.intensity", "reliability")
    rows = study.rows()
    assert [row["reliability"] for row in rows] == [0.2, 0.8] * 3
    assert rows[0]["war.intensity"] == rows[1]["war.intensity"] != rows[2]["war.intensity"]
    design = design_of(study)
    full = [group for group in design.groups if group.arm == "full"]
    assert [group.first for group in full] == [0, 0, 3, 3, 6, 6]
    control = [group for group in design.groups if group.arm != "full"]
    assert [group.first for group in control] == [0, 3, 6]  # reliability cannot reach it: two points share it
    names = [shard.name for shard in design.shards()]
    assert len(set(names)) == len(names) == 9 and {shard.first for shard in design.shards()} == {0, 3, 6}


def test_posterior_draws_are_crossed_with_a_grid_that_overrides_them(tmp_path, monkeypatch):
    file = tmp_path / "posterior.csv"
    file.write_text(
        "reliability.tier_2,war.intensity,truce.restraint\n0.3,1.5,0.4\n0.6,2.5,0.5\n0.4,2.0,0.6\n", "utf-8"
    )
    monkeypatch.setattr(posterior, "POSTERIOR", file)
    sampling._drawn.cache_clear()
    study = override(load_study("reliability"), "--posterior", sample={"method": "posterior", "size": 2})
    assert study.varied() == ("war.intensity", "truce.restraint", "reliability")
    assert study.size() == 2 * 10 and study.rows()[10]["war.intensity"] == 2.5
    with pytest.raises(BadInput, match="1 to 3 draws"):
        posterior.draws(4)
    with pytest.raises(BadInput, match="a readable file"):
        posterior.draws(1, tmp_path / "none.csv")
    file.write_text("war.intensty\n1\n", "utf-8")
    with pytest.raises(BadInput, match=r"did you mean 'war\.intensity'"):
        posterior.draws()
    sampling._drawn.cache_clear()


def test_the_points_are_stored_and_read_without_drawing_them(tmp_path):
    study = study_of({"method": "morris", "size": 2, "keys": KEYS})
    (tmp_path / "points.csv").write_text(points_csv(study), "utf-8")
    placed = [*pd.read_csv(tmp_path / "points.csv").itertuples()]
    assert [each.row for each in placed] == [0] * 4 + [1] * 4
    assert placed[0].moved == "start" and {each.moved[1:] for each in placed[1:4]} == set(KEYS)
    before, after = study.rows()[0], study.rows()[1]
    key = placed[1].moved[1:]
    assert [k for k in before if before[k] != after[k]] in ([key], [])


@pytest.mark.usefixtures("unrendered")
@pytest.mark.long
def test_a_study_can_be_crossed_with_the_posterior_from_the_command_line(tmp_path, monkeypatch, capsys):
    file = tmp_path / "posterior.csv"
    file.write_text(
        "reliability.tier_2,war.intensity\n" + "".join(f"0.3,{1 + k / 10}\n" for k in range(8)), "utf-8"
    )
    ordered_draws()  # cached now, so that the answer and later tests get the built-in draws
    ordered_draws(None)  # the cache keeps this call apart
    monkeypatch.setattr(posterior, "POSTERIOR", file)
    sampling._drawn.cache_clear()
    out = tmp_path / "out"
    short = {"scenario.days": 60.0}
    sweep_command("us-backing", posterior=6, runs=4, out=out, workers=1, settings=short, everything=True)
    said = capsys.readouterr().out
    result = " ".join(said.split("\n\n")[1].split())
    assert result.count("Changing") == result.count("makes no clear difference") == 3
    assert "too few runs to judge" in result and "90% range" not in said.partition("\nSource")[0]
    assert "(24 runs, seed 1)" in " ".join(said.split())
    assert "OVER ALL DRAWS, WHICH COUNT AS CLUSTERS" in said
    tables = SampledResults(out).tables()
    effect, over = tables["effect"], tables["over-sample"]
    assert len(over) == 12 and set(over["draws"]) <= {0, 1, 2, 3, 4, 5, 6} and set(effect["runs"]) == {24}
    assert set(effect["parameter"]) == {"us.initial_stance;reliability.coalition"}
    assert inspect_folder(out).complete
    with pytest.raises(BadInput, match=r"--posterior"):
        sweep_command("drivers", posterior=6)
    with pytest.raises(BadInput, match=r"sample.*posterior"):
        sweep_command("commitment", posterior=6)
    sampling._drawn.cache_clear()
