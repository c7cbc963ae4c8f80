"""Talks simulate only the attempts and the baseline that their answer needs, and say how to add the others."""

import re
import shutil
from itertools import product

import pandas as pd
import pytest

import ceasefire
from analysis.estimation.talks_quantities import LISTED_QUANTITIES, TALKS_QUANTITIES
from ceasefire.api.running import configured, continue_study
from ceasefire.api.sweeps import comparison
from ceasefire.api.thresholds import threshold_study
from environment.errors import BadInput
from environment.support.platforms import shell_join
from experiments.designs.study import ATTEMPTS, load_study, override, parse_study, shipped_studies
from experiments.designs.toml_text import study_toml
from experiments.sweep import design_of
from tests.support.command_line import ceasefire as command

SMALL = {"talks.on_the_table": "line", "russia_position": "flexible", "worth.runs": 2, "talks.truces": 1}
QUIET = {"workers": 1, "progress": False, "figures": False}
LASTING = "lasting_agreement"
LATER = [name for name, quantity in TALKS_QUANTITIES.items() if quantity.needs_later_attempts]
GRID = {"parameters": {"reliability": [0.2, 0.8]}}


def attempts(study):
    return study.settings.get(ATTEMPTS)


def arms(study):
    return {group.arm for group in design_of(study).groups}


@pytest.fixture(scope="module")
def original(tmp_path_factory):
    out = tmp_path_factory.mktemp("needed") / "out"
    return ceasefire.compare("plan", quantity=LASTING, settings=SMALL, runs=4, out=out, **QUIET)


@pytest.fixture
def folder(original, tmp_path):
    return shutil.copytree(original.folder, tmp_path / "copy")


def follow(refusal, folder):
    """Type the command that a refusal gives in a results folder."""
    [words] = re.findall(r"run: ceasefire (.*)", str(refusal.value))
    done = command(*words.split(), "--workers", "1", cwd=folder)
    assert done.exit_code == 0, shell_join(words.split()) + done.stderr


@pytest.mark.parametrize("quantity", [LASTING, "agreed_line", *LATER])
def test_the_quantity_alone_decides_the_attempts_on_every_route(quantity):
    compared = comparison(("plan",), {})
    goal = {"quantity": quantity, "at_least": 0.5}
    studies = [
        configured(compared, quantity=quantity),
        configured(compared.model_copy(update={"question": "And roughly?"}), quantity=quantity),
        configured(compared, quantity=quantity, changes={"reliability": 0.9}),
        configured(compared, quantity="agreed", also=[quantity]),
        configured(parse_study(GRID, "test"), quantity=quantity),
        configured(parse_study(GRID | {"quantity": quantity}, "test")),
        configured(parse_study(GRID | {"kind": "talks", "quantity": quantity}, "test")),
        configured(threshold_study("reliability", goal, None, "plan")),
        configured(configured(compared, quantity="rounds"), quantity=quantity),
    ]
    assert {attempts(study) for study in studies} == {None if quantity in LATER else 1}


def test_a_reworded_question_changes_no_run():
    compared = comparison(("plan",), {})
    reworded = compared.model_copy(update={"question": "And roughly?"})
    usual, other = (configured(study, quantity=LASTING) for study in (compared, reworded))
    assert other.model_copy(update={"question": usual.question}) == usual


def test_talks_have_fewer_runs_by_default_but_keep_those_of_a_users_study():
    goal = {"quantity": LASTING, "at_least": 0.5}
    assert configured(comparison((), {}), quantity=LASTING).runs == 400
    assert threshold_study("reliability", goal, None, "plan").runs == 400
    for name in ("compare", "choice", "threshold"):
        assert (
            configured(parse_study(GRID | {"name": name, "runs": 2000}, "test"), quantity=LASTING).runs
            == 2000
        )


@pytest.mark.parametrize(
    ("setting", "target", "said"),
    [
        ("talks.pressure", {"survival": 0.5}, "a quantity of the talks with at_least"),
        ("talks.pressure", {"matches": "snapback"}, "a quantity of the talks with at_least"),
        ("talks.pressure", {"quantity": "cost", "at_most": 1}, "a quantity of the talks: agreed"),
        ("talks.pressure", {"quantity": LASTING, "at_least": 50}, "did you mean '0.5'"),
        ("talks.presure", {"quantity": LASTING, "at_least": 0.5}, "did you mean 'talks.pressure'"),
        ("talks.protocol", {"quantity": LASTING, "at_least": 0.5}, "a numeric setting"),
    ],
)
def test_a_threshold_that_talks_cannot_have_is_refused(setting, target, said, tmp_path):
    with pytest.raises(BadInput, match=said):
        ceasefire.threshold(setting, **target, out=tmp_path / "out")
    assert not any(tmp_path.iterdir())


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        (GRID | {"settings": {ATTEMPTS: 3}}, 3),
        ({"parameters": {ATTEMPTS: [1, 3]}}, None),
        ({"named": {"case": {"usual": {}, "few": {ATTEMPTS: 2}}}}, None),
        ({"frameworks": ["plan"], "changes": {ATTEMPTS: 2}}, None),
        (GRID | {"kind": "talks", "outcomes": ["days_at_war"]}, None),
    ],
)
def test_a_study_that_chooses_its_attempts_keeps_them(fields, expected):
    assert attempts(configured(parse_study(fields, "test"), quantity=LASTING)) == expected


def test_one_attempt_that_the_user_sets_stays_for_any_quantity():
    implied = configured(parse_study(GRID, "test"), quantity=LASTING)
    assert (
        attempts(configured(override(implied, "--set", settings={ATTEMPTS: 1}), quantity="ever_agreed")) == 1
    )


@pytest.mark.parametrize(("stored_attempts", "quantity"), [*product([None, 1, 3], [LASTING, "ever_agreed"])])
def test_a_stored_folder_resumes_with_its_own_attempts(stored_attempts, quantity, tmp_path):
    settings = {ATTEMPTS: stored_attempts} if stored_attempts else {}
    stored = parse_study(GRID | {"kind": "talks", "quantity": quantity, "settings": settings}, "test")
    (tmp_path / "study.toml").write_text(study_toml(stored), encoding="utf-8")
    requested = configured(parse_study(GRID, "test"), quantity=quantity)
    resumed = continue_study(tmp_path, requested, limited=True)
    assert resumed.settings == settings and arms(resumed) == arms(stored) == {"full", "observe-only"}


@pytest.mark.long
def test_exactly_the_declared_quantities_change_with_later_attempts(tmp_path):
    settings = SMALL | {"talks.truces": 2, "talks.on_the_table": "line sanctions"}
    results = ceasefire.sweep({ATTEMPTS: [1, 4]}, tmp_path, settings, runs=40, **QUIET)
    levels = results.tidy(*LISTED_QUANTITIES).groupby("quantity")["estimate"]
    assert {name for name, pair in levels if pair.nunique() > 1} == {*LATER}


@pytest.mark.slow
@pytest.mark.parametrize("quantity", LATER)
def test_a_folder_with_one_attempt_refuses_what_counts_all_attempts(original, quantity):
    results = ceasefire.load(original.folder)
    for ask in (results.about, results.tidy, results.estimate):
        with pytest.raises(BadInput, match=f"only the first was simulated.*--quantity {quantity}"):
            ask(quantity)
    assert quantity not in {*results.estimates["quantity"]}


@pytest.mark.slow
def test_the_refusal_gives_the_command_that_simulates_all_attempts(folder):
    with pytest.raises(BadInput) as refusal:
        ceasefire.load(folder).about("ever_agreed")
    follow(refusal, folder)
    answered = ceasefire.load(folder.parent / "all-attempts")
    assert answered.study.quantity == "ever_agreed" and attempts(answered.study) is None
    again = command("sweep", "study.toml", "--out", ".", "--resume", "--quantity", "ever_agreed", cwd=folder)
    assert again.exit_code == 2 and "only the first attempt" in again.stderr


def test_monitoring_only_is_simulated_only_for_an_answer_that_uses_it():
    study = parse_study(GRID, "test")
    assert arms(configured(study, quantity=LASTING)) == {"full", "ukraine-acts"}
    assert "observe-only" in arms(configured(study, quantity=LASTING, baseline="monitoring-only"))
    without_other = parse_study(GRID | {"ukraine_alone": False}, "test")
    assert arms(configured(without_other, quantity=LASTING)) == {"full", "observe-only"}
    with pytest.raises(BadInput, match="every study of cease-fires"):
        parse_study(GRID | {"monitoring_only": False}, "test")


def test_the_built_in_and_published_talks_keep_their_attempts():
    for name in (*shipped_studies(), "paper/guarantees.toml", "paper/pressure-halved.toml"):
        if (study := load_study(name)).kind == "talks":
            run = configured(study)
            assert run.settings == study.settings, name


@pytest.mark.slow
def test_the_refusal_gives_the_command_that_adds_monitoring_only(original, folder):
    with pytest.raises(BadInput) as refusal:
        ceasefire.load(folder).about(LASTING, baseline="monitoring-only")
    follow(refusal, folder)
    upgraded = ceasefire.load(folder)
    for baseline in ("monitoring-only", "ukraine-alone"):
        assert upgraded.about("talks_war_risk", baseline=baseline).tidy()["estimate"].notna().all()
    pd.testing.assert_frame_equal(upgraded.tidy(LASTING), original.tidy(LASTING))
