"""`ceasefire talks` and sweeps of talks: output, bad input and replays."""

from __future__ import annotations

import json
import re
from pathlib import Path

import numpy as np
import pandas as pd
import pytest
from click.testing import Result

from analysis.estimation.point_columns import joined
from analysis.results.talks.study_results import TalksResults
from analysis.talks.negotiation import agreement_reason, open_issues
from environment.log import TALKS_ENDINGS
from environment.support.platforms import shell_split
from environment.talks.model import AGREED
from environment.talks.packages import package_words
from experiments.designs.design import build_design, replay
from experiments.designs.study import load_study
from experiments.storage.store import load
from experiments.talks.course import Meeting
from experiments.talks.outcomes import OUTCOMES
from experiments.talks.setting import resolve_talks
from tests.support.command_line import ROOT, ceasefire, in_a_process, printed

SMALL = (
    "talks.on_the_table=line guarantee",
    "table.line=current|zone",
    "table.guarantee=observe-only|multi-tier",
    "talks.russia=conceder",
    "talks.ukraine=conceder",
    "talks.truces=2",
    "talks.hypotheses=8",
    "talks.breakdown_per_year=0",
    "worth.runs=16",
    "talks.red_lines=cost",
    "weight.russia.aims=0",
    "red_line.no-cession=0",
    "abrogation.peace_russia=12",
    "forecast.shift=0",
)
"""Four packages, talks that agree soon, and truces that do not always last."""


def talks(*words: str, cwd: Path = ROOT) -> Result:
    return ceasefire("talks", *(word for pair in SMALL for word in ("--set", pair)), *words, cwd=cwd)


@pytest.mark.slow
def test_a_negotiation_is_printed_with_its_zone_and_solutions():
    done = talks("--seed", "1", "--rounds")
    assert done.exit_code == 0, done.stderr
    said = done.stdout
    for part in (
        "4 packages of 2 issues; the United States proposes a text and the parties respond; Russia conceder",
        "session 1 opens in Abu Dhabi",
        "the United States proposes (round 1)",
        "Zone of agreement when the talks begin",
        "with a response to breaches",
        "Monte Carlo error",
        "Solutions when the talks begin (gains over war in war-years: Russia, Ukraine)",
        "Kalai-Smorodinsky",
        "greatest welfare",
    ):
        assert part in said, part
    assert "\x1b" not in said and "{" not in said
    assert ("Cease-fire 1: from day" in said) == ("the parties agree in round" in said)


def test_the_issues_on_the_table_are_counted_and_not_those_that_follow_them():
    for on_the_table, count in (("guarantee", 1), ("guarantee term term", 2), ("all", 8)):
        assert open_issues(resolve_talks(settings={"talks.on_the_table": on_the_table})) == count


@pytest.mark.parametrize("ending", range(len(TALKS_ENDINGS)), ids=TALKS_ENDINGS)
def test_every_way_in_which_talks_end_has_a_reason_in_words(ending):
    mask, gains = np.ones(2, np.bool_), np.ones((2, 4))
    agreed = 0 if ending == AGREED else -1
    said = agreement_reason(Meeting(ending, 3, 0, 5, agreed, mask, gains, mask, gains))
    assert said.startswith(
        "Agreement after 3" if ending == AGREED else "No agreement although there was a zone: "
    )


@pytest.mark.slow
def test_json_says_what_was_agreed_and_both_engines_write_the_same_log(tmp_path):
    answers, logs = {}, {}
    for engine in ("compiled", "mesa"):
        log = tmp_path / f"{engine}.jsonl"
        done = talks("--seed", "1", "--format", "json", "--engine", engine, "--log", str(log), cwd=tmp_path)
        assert done.exit_code == 0, done.stderr
        answers[engine], logs[engine] = json.loads(done.stdout), log.read_bytes()
    assert logs["mesa"] == logs["compiled"] and answers["mesa"] == answers["compiled"]
    said = answers["mesa"]
    assert {"question", "answer", "notes", "tidy", "agreement", "outcomes"} <= {*said}
    assert 0.0 <= said["outcomes"]["zone"] <= 1.0
    assert (said["package"] is not None) == said["agreed"] == bool(said["outcomes"]["agreed"])
    table = resolve_talks(settings=dict(pair.split("=") for pair in SMALL)).space
    allowed = [package_words(code) for code in table.codes.tolist()]
    assert said["package"] is None or said["package"] in allowed
    events = [json.loads(line) for line in logs["mesa"].decode().splitlines()]
    assert events[0]["event"] == "talks_begin" and any(e["event"] == "talks_end" for e in events)
    assert sum(e["event"] == "ceasefire_begins" for e in events) == said["outcomes"]["truces"]


@pytest.mark.slow
def test_without_guarantees_there_is_nothing_with_a_response_to_agree():
    done = talks("--seed", "1", "--format", "json", "--without-guarantees")
    said = json.loads(done.stdout)
    assert not said["outcomes"]["zone_with_response"] and said["acceptance_on_same_terms"] is None
    assert said["package"] is None or said["package"]["guarantee"] == "observe-only"


def test_a_key_of_the_talks_is_explained():
    done = ceasefire("talks", "--explain", "talks.protocol")
    assert done.exit_code == 0 and "talks.protocol = mediated" in done.stdout
    assert "alternating" in done.stdout and "source:" in done.stdout
    many = ceasefire("talks", "--explain", "stakes.army")
    assert "stakes.army.600.russia" in many.stdout and "range of the evidence: 0.05 to 0.3" in many.stdout


BAD = [
    (("--explain", "talks.protocoll"), ("talks.protocoll", "did you mean 'talks.protocol'")),
    (("--set", "talks.protocol=haggling"), ("talks.protocol", "haggling", "mediated", "alternating")),
    (("--set", "talks.roounds=3"), ("talks.roounds", "did you mean 'talks.rounds'")),
    (("--set", "table.line=currrent"), ("table.line", "currrent", "did you mean 'current'")),
    (("--set", "forecast.years=-1"), ("forecast.years", "-1", "0.05 to 50")),
    (("--set", "talks.rounds=1.5"), ("talks.rounds", "1.5", "whole number")),
    (("--days", "3"), ("talks.horizon_days", "3")),
    (("--scenario", "minks"), ("scenario", "minks", "did you mean 'minsk'")),
    (("--seed", "-1"), ("-1",)),
]


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("words", "said"), BAD, ids=[" ".join(w) for w, _ in BAD])
def test_bad_input_gives_one_message_and_exit_code_2(words, said, tmp_path):
    done = ceasefire("talks", *words, cwd=tmp_path)
    assert done.exit_code == 2 and done.stdout == "" and "Traceback" not in done.stderr
    for part in said:
        assert part in done.stderr, done.stderr
    assert list(tmp_path.iterdir()) == []


STUDY = """
name = "tiny"
title = "Terms on the table"
question = "Does the term matter?"
kind = "talks"
scenario = "baseline"
runs = 12
seed = 5
arms = ["full"]
monitoring_only = true
outcomes = ["violence", "days_at_war"]

[settings]
"talks.on_the_table" = "line guarantee term"
"table.line" = "current|zone"
"table.guarantee" = "observe-only|multi-tier"
"talks.russia" = "conceder"
"talks.ukraine" = "conceder"
"talks.truces" = 2
"talks.hypotheses" = 8
"worth.runs" = 16
"abrogation.peace_russia" = 12.0

[parameters]
"table.term" = ["15", "15|50"]
"""


def tiny(folder: Path, *changes: tuple[str, str]) -> Path:
    """Write a small study file with some text replacements, and return its path."""
    text = STUDY
    for old, new in changes:
        assert old in text
        text = text.replace(old, new)
    path = folder / "tiny.toml"
    path.write_text(text, "utf-8")
    return path


@pytest.fixture(scope="module")
def swept(tmp_path_factory):
    """The results folder of the tiny study, one worker."""
    place = tmp_path_factory.mktemp("talks")
    done = ceasefire(
        "sweep", str(tiny(place)), "--out", str(place / "one"), "--workers", "1", "--all", cwd=place
    )
    assert done.exit_code == 0, done.stderr
    assert re.search(r"share that agrees(?s:.*)^a 15-year guarantee +\d", done.stdout, re.MULTILINE)
    return place / "one"


def files(folder: Path) -> dict[str, bytes]:
    """Return a results folder's files by name, except provenance, checksums and locks, which vary between runs."""
    apart = {"provenance.json", "ledger", ".lock"}
    found = {p.relative_to(folder).as_posix(): p.read_bytes() for p in folder.rglob("*") if p.is_file()}
    return {name: data for name, data in found.items() if name not in apart and not name.endswith(".lock")}


@pytest.mark.slow
def test_a_study_of_talks_stores_its_answer_and_one_chart(swept):
    found = files(swept)
    presented = {name for name in found if name.endswith((".csv", ".png", ".svg", ".pdf"))}
    assert presented == {"answer.csv", "runs.csv", "figures/estimates.png"}
    table = TalksResults(swept).table
    assert joined(table)["value"].tolist() == ["15", "15|50"] and table["runs"].tolist() == [12, 12]
    assert table["agreed"].between(0, 1).all() and (table["agreed_low"] <= table["agreed_high"]).all()
    assert found["figures/estimates.png"].startswith(b"\x89PNG")
    verdict = ceasefire("verify", str(swept))
    assert verdict.exit_code == 0 and "match their checksums" in verdict.stdout
    runs = load(swept)
    assert set(OUTCOMES) <= set(runs.columns) and (runs["status"] == "done").all()
    shares = runs[runs["arm"] == "full"].groupby("point")["agreed"].mean()
    assert table["agreed"].tolist() == pytest.approx(shares.tolist())
    control = runs[runs["arm"] == "observe-only"]
    assert len(control) and not (control["agreed_guarantee"].astype(str) == "multi-tier").any()
    assert control["zone_with_response"].isna().all()


@pytest.mark.long
def test_bytes_do_not_depend_on_workers_and_a_shard_that_is_lost_is_made_again(swept, tmp_path):
    study, out = tiny(tmp_path), tmp_path / "two"
    words = ("sweep", str(study), "--out", str(out), "--workers", "2")
    done = in_a_process(*words, cwd=tmp_path)
    assert done.returncode == 0, done.stderr
    assert files(out) == files(swept)
    next(iter(sorted(out.glob("runs/*full*.parquet")))).unlink()
    assert ceasefire("verify", str(out)).exit_code == 1
    again = ceasefire("sweep", str(study), "--out", str(out), "--workers", "1", "--resume", cwd=tmp_path)
    assert again.exit_code == 0, again.stderr
    assert files(out) == files(swept)


@pytest.mark.slow
def test_the_replay_command_reproduces_a_stored_negotiation(swept):
    runs = pd.concat([load(swept), load(swept, within="baselines")])
    study = load_study(swept / "study.toml")
    assert study.kind == "talks" and study.varied() == ("table.term",) and study.seed == 5
    design = build_design(study, resolve_talks)
    assert len(design.groups) == 5
    for group in design.groups:
        mine = runs[(runs["arm"] == group.arm) & (runs["baseline"] == group.baseline)]
        mine = mine[mine["point"] == group.point] if group.point is not None else mine
        row = mine.sort_values("truces").to_dict("records")[-1]
        words = shell_split(replay(design.study, group, 5))
        assert words[:2] == ["ceasefire", "talks"]
        said = printed(*words[1:], "--replication", str(row["replication"]), "--format", "json")
        for name, value in json.loads(said)["outcomes"].items():
            assert pd.isna(row[name]) if value is None else row[name] == value, name


@pytest.mark.parametrize(
    ("change", "words", "said"),
    [
        (('arms = ["full"]', 'arms = ["reviews", "full"]'), (), ("arms", "talks have no other")),
        (('"days_at_war"]', '"days_at_wra"]'), (), ("days_at_wra", "did you mean 'days_at_war'")),
        (("runs = 12", "runs = 12"), ("--precision", "0.1"), ("--precision", "fixed number of runs")),
        (('kind = "talks"', 'kind = "talk"'), (), ("kind", "talk")),
        (('"15|50"]', '"15|55"]'), (), ("table.term", "55")),
        (('"talks.truces" = 2', '"talks.truces" = 0'), (), ("talks.truces", "1 to 20")),
    ],
)
def test_a_study_that_cannot_be_run_is_refused(change, words, said, tmp_path):
    study = tiny(tmp_path, change)
    done = ceasefire("sweep", str(study), "--out", str(tmp_path / "out"), *words, cwd=tmp_path)
    assert done.exit_code == 2 and "Traceback" not in done.stderr and done.stdout == ""
    for part in said:
        assert part in done.stderr, done.stderr
    assert not (tmp_path / "out").exists()


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    "name", ["commitment", "red-lines", "term", "conditionality", "two-sided", "pressure"]
)
def test_the_built_in_studies_of_talks_resolve(name):
    study = load_study(name)
    assert study.kind == "talks" and set(study.outcomes) <= set(OUTCOMES) and study.arms == ("full",)
    design = build_design(study, resolve_talks)
    assert all(point.scenario.space.size > 50 for point in design.points)
