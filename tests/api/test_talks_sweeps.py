"""A setting or a quantity of the talks makes a study one of talks, which gets the general answer."""

import numpy as np
import pandas as pd
import pytest

import ceasefire
from agents.talks.negotiators import Negotiator, View
from analysis.estimation.arms import Arm
from analysis.estimation.estimators import level
from analysis.estimation.talks_quantities import TALKS_QUANTITIES
from analysis.estimation.vocabulary import vocabulary
from analysis.results.talks.experiment import UNUSED_FRAMEWORK, _framework_warnings
from analysis.talks.answer import setting_warnings
from ceasefire.api.running import configured
from environment.errors import CeasefireError, RunFailed
from environment.talks.parameters import schema
from experiments.designs.design import replay_in_python
from experiments.designs.study import parse_study
from experiments.running.progress import showing_progress
from experiments.settings.plain_names import TALKS_PREFIXES
from experiments.settings.table import all_settings
from experiments.single import outcome_types
from experiments.talks import run_cache
from experiments.talks.own_negotiator import CheckedNegotiator
from experiments.talks.setting import resolve_talks
from experiments.talks.unused import unused_because
from experiments.talks.valuations import value_packages
from experiments.versioning.probe import are_ceasefires_unchanged
from tests.support.command_line import ceasefire as command
from tests.support.negotiators import Boulware, Moody, Stubborn

SETTINGS = {
    "talks.on_the_table": "line sanctions",
    "talks.red_lines": "cost",
    "weight.russia.aims": 0,
    "talks.hypotheses": 8,
    "talks.truces": 1,
    "talks.meetings": 4,
    "worth.runs": 16,
}
STRATEGIES = ["boulware", Boulware, Moody]
RUNS, DAYS = 4, 600
TWO = {"reliability": [0.1, 0.9]}


@pytest.fixture(scope="module")
def tournament(tmp_path_factory):
    out, quiet = tmp_path_factory.mktemp("talks"), {"workers": 1, "progress": False, "figures": False}
    return ceasefire.sweep({"talks.russia": STRATEGIES}, out, SETTINGS, runs=RUNS, days=DAYS, **quiet)


def own_runs(results, point):
    return results.runs.query("arm == 'full' and point == @point").reset_index(drop=True)


@pytest.mark.parametrize(
    "fields",
    [
        {"parameters": {"talks.pressure": [0, 1]}},
        {"parameters": TWO, "settings": {"worth": {"runs": 8}}},
        {"points": [{"forecast.years": 1}, {"forecast.years": 3}]},
        {"named": {"case": {"firm": {}, "flexible": {"weight.russia.aims": 0}}}},
        {"together": {"both": {"reliability": [0, 1], "table.line": ["zone", "current"]}}},
        {"parameters": TWO, "quantity": "gain_ukraine"},
    ],
)
def test_a_setting_or_a_quantity_of_the_talks_makes_a_study_one_of_talks(fields):
    study = configured(ceasefire.Study(**fields))
    assert study.kind == "talks" and "the outcome of the talks" in study.question


def test_a_varied_horizon_is_that_of_the_talks_once_a_quantity_asks_for_them():
    study = configured(ceasefire.Study(parameters={"days": [100, 400]}), quantity="agreed")
    assert study.varied() == ("talks.horizon_days",)


def test_a_users_own_labels_do_not_make_a_study_one_of_talks():
    labels = {"agreed": {"talks. early": {"reliability": 0.9}, "table": {}}}
    assert configured(ceasefire.Study(named=labels), quantity="survival").kind == "ceasefire"


@pytest.mark.slow
def test_no_name_of_the_talks_is_also_one_of_cease_fires():
    assert all(key.startswith(TALKS_PREFIXES) for key in schema())
    assert not any(row.key.startswith(TALKS_PREFIXES) for row in all_settings())
    assert TALKS_QUANTITIES.keys().isdisjoint([*vocabulary(), *outcome_types()])


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("words", "said"),
    [
        ("compare plan --quantity agreed --assumptions", "Test one assumption with --change"),
        ("compare plan --change talks.pressure=1 --assumptions", "Test one assumption with --change"),
        ("compare plan --change talks.presure=1", "did you mean 'talks.pressure'"),
        ("compare plan --quantity agreed --change army=600k", "set table.army"),
        ("compare plan --quantity agreed --precision 0.1", "use --margin"),
        ("compare plan --quantity agreed --split", "cannot be split"),
        ("run --set talks.pressure=1", "need talks or sweep"),
        ("sweep --vary talks.presure=0,1", "did you mean 'talks.pressure'"),
        ("sweep --vary talks.pressure=0,1 --quantity cost", "a quantity of the talks: agreed"),
        ("sweep --vary reliability=0,1 --quantity agred", "did you mean 'agreed'"),
        ("sweep --vary talks.guarantee=given,negotiated --framework snapback", "negotiate the guarantee"),
    ],
)
def test_what_talks_cannot_do_is_refused_before_any_work(words, said, tmp_path):
    done = command(*words.split(), cwd=tmp_path)
    assert done.exit_code == 2 and said in done.stderr and not any(tmp_path.iterdir())


def test_conditional_quantities_count_only_the_runs_that_they_concern():
    nan = np.nan
    runs = pd.DataFrame(
        [
            (1, "agreement", 0.2, 900, 900),
            (1, "agreement", 0.6, 100, 900),
            (1, "agreement", 0.4, 50, 200),  # began too late to be followed for a year
            (0, "deadline", nan, 400, 500),  # agreed at a later attempt
            (0, "breakdown", nan, nan, nan),
            (0, "exhaustion", nan, nan, nan),
        ],
        columns=["agreed", "talks_ending", "gain_ukraine", "first_truce_days", "first_truce_horizon"],
    )
    arm = Arm(runs.assign(days_survived=0.0), 1095)
    expected = {
        "agreed": 3 / 6,
        "agreed_unless_interrupted": 3 / 4,
        "ended_by_breakdown": 1 / 6,
        "gain_ukraine": 0.4,
        "agreement_survival": 2 / 3,
    }
    found = {name: level(TALKS_QUANTITIES[name], arm) for name in expected}
    assert {name: each.value for name, each in found.items()} == pytest.approx(expected)
    survival = found["agreement_survival"]
    assert survival.basis == "3 agreed cease-fires" and pd.isna(survival.low)
    larger_arm = Arm(pd.concat([arm.runs] * 4, ignore_index=True), 1095)
    survival = level(TALKS_QUANTITIES["agreement_survival"], larger_arm)
    assert (survival.low, survival.high) == pytest.approx((0.391, 0.862), abs=0.001)  # Wilson's, for 8 of 12


@pytest.mark.slow
def test_a_sweep_of_talks_answers_about_every_quantity(tournament):
    assert str(tournament).startswith("The chance of an agreement, by") and "Moody" in str(tournament)
    assert (
        tournament.tidy("agreed")["estimate"].tolist()
        == tournament.about("agreed").tidy()["estimate"].tolist()
    )
    tidy = tournament.tidy(*TALKS_QUANTITIES).set_index("quantity")["estimate"]
    assert tidy.notna().all()
    assert tidy["talks_days"].tolist() == pytest.approx(
        [own_runs(tournament, k)["talks_days"].mean() for k in range(3)]
    )
    endings = sum(tidy[name].to_numpy() for name in TALKS_QUANTITIES if name.startswith("ended_by"))
    assert endings + tidy["agreed"].to_numpy() == pytest.approx(1)
    assert str(tournament.about("survival")) == str(tournament.about("agreement_survival"))
    own = ceasefire.quantity("the time at war", "days_at_war", per="run")
    few = tournament.about([own, "rounds"], runs=2).tidy()["estimate"]
    assert few[0] == pytest.approx(own_runs(tournament, 0)["days_at_war"][:2].mean())


@pytest.mark.slow
def test_a_stored_sweep_answers_about_an_issue_alone_or_with_other_quantities(tournament):
    stored = ceasefire.load(tournament.folder)
    lines = own_runs(tournament, 0)["agreed_line"]
    expected = {f"agreed_line_{name}": lines.eq(name).mean() for name in ("current", "zone", "withdrawal")}
    expected["no_agreement"] = 1 - sum(expected.values())
    for asked in (["agreed_line"], ["agreed", "agreed_line"], ["agreed_line", "rounds"]):
        shares = stored.about(asked).tidy().groupby("quantity")["estimate"].first()
        assert shares[[*expected]].to_dict() == pytest.approx(expected)
        assert set(shares.index) - expected.keys() == set(asked) - {"agreed_line"}
    assert (
        "The agreed terms on “Line and Donbas”" in stored.about(["agreed", "agreed_line"]).answer().question
    )


@pytest.mark.slow
def test_questions_that_need_a_replay_get_one_refusal(tournament):
    for ask in (
        lambda: tournament.about("agreed", by="month"),
        lambda: tournament.about(ceasefire.count("violation")),
        lambda: tournament.events("violation"),
    ):
        with pytest.raises(CeasefireError, match="events of talks cannot be counted"):
            ask()
    done = command("effects", str(tournament.folder), "--why")
    assert done.exit_code and done.stdout == "" and done.stderr.count("why cannot explain talks") == 1


@pytest.mark.slow
def test_a_copy_of_a_built_in_strategy_gives_its_runs_and_another_does_not(tournament):
    built_in, copied, moody = (own_runs(tournament, k).loc[:, "command":] for k in range(3))
    assert copied.equals(built_in) and not moody.equals(built_in)


@pytest.mark.slow
@pytest.mark.parametrize("replication", [0, RUNS - 1])
def test_one_negotiation_with_an_own_class_equals_that_run_of_a_sweep(tournament, replication):
    study = tournament.study
    call = replay_in_python(study, *study.settings_at(study.grid()[2]), replication)
    one, stored = eval(call), own_runs(tournament, 2).iloc[replication]
    assert stored[[*one.outcomes]].equals(pd.Series(one.outcomes))
    assert "Russia Moody" in one.rounds() and "your negotiator only answers the mediator" in str(one)
    first = one.course.truces[0]
    assert (stored["first_truce_days"], stored["first_truce_ending"]) == (
        first.days,
        first.outcomes["ending"],
    )
    assert stored["talks_days"] + stored["first_truce_horizon"] <= DAYS + 1e-9


@pytest.mark.slow
def test_an_own_negotiator_makes_the_offers_under_alternating_offers():
    settings = SETTINGS | {
        "talks.protocol": "alternating",
        "talks.ukraine": Stubborn,
        "talks.russia": Stubborn,
    }
    stubborn = ceasefire.talks(settings=settings, days=200, progress=False)
    yielding = ceasefire.talks(settings=settings | {"talks.russia": "conceder"}, days=200, progress=False)
    assert yielding.outcomes["rounds"] < stubborn.outcomes["rounds"]


class Unfinished(Negotiator):
    pass


class Outsider:
    pass


class Demanding(Stubborn):
    def __init__(self, share):
        self.share = share


@pytest.mark.slow
@pytest.mark.parametrize(
    ("settings", "said"),
    [
        ({"talks.russia": Unfinished}, "the method insists"),
        ({"talks.russia": Demanding}, "needs no arguments"),
        ({"talks.ukraine": Outsider}, "derives from ceasefire.Negotiator"),
        ({"talks.ukraine": "missing.py:Mine"}, "a file that exists"),
        ({"russia": Stubborn}, "talks.russia or talks.ukraine"),
    ],
)
def test_an_unusable_negotiator_is_refused(settings, said):
    with pytest.raises(ceasefire.BadInput, match=said):
        ceasefire.talks(settings=settings)


@pytest.mark.parametrize(
    ("method", "decide", "error", "said"),
    [
        ("propose", lambda *_: 1, ceasefire.BadInput, "view.admissible"),
        ("propose", lambda *_: 3, ceasefire.BadInput, "view.admissible"),
        ("propose", lambda *_: None, ceasefire.BadInput, "view.admissible"),
        ("accepts", lambda *_: None, ceasefire.BadInput, "True or False"),
        ("accepts", lambda *_: True, ceasefire.BadInput, "view.admissible"),
        ("accepts", lambda *_: 1 / 0, RunFailed, "talks.russia: Mine: accepts raised ZeroDivisionError"),
    ],
)
def test_an_invalid_decision_names_the_method(method, decide, error, said):
    view = View(np.array([1.0, 2.0, -1.0]), np.zeros(3), np.array([True, False, True]), 0.0, 5, 1.0, 1.0)
    checked = CheckedNegotiator(type("Mine", (Stubborn,), {method: decide}), "talks.russia", "")
    with pytest.raises(error, match=said):
        checked.propose(view) if method == "propose" else checked.accepts(view, 2)


@pytest.mark.parametrize(
    ("key", "without_effect", "with_effect"),
    [
        ("red_line.no-western-forces", {}, {"talks.red_lines": "cost"}),
        ("talks.pressure_on_russia", {"talks.pressure": 0}, {}),
        ("talks.pressure", {"talks.protocol": "alternating"}, {}),
        (
            "talks.pressure_on_russia",
            {"talks.protocol": "alternating"},
            {"talks.protocol": "alternating", "talks.pressure_from": "start"},
        ),
        ("talks.pressure_from", {"talks.pressure": 0}, {}),
        ("talks.conceder", {}, {"talks.ukraine": "conceder"}),
        ("stakes.line.zone.russia", {"table.line": "current|withdrawal"}, {}),
        ("reliability", {"talks.given_framework": "observe-only"}, {}),
    ],
)
def test_a_setting_is_unused_only_where_nothing_reads_it(key, without_effect, with_effect):
    assert unused_because(key, resolve_talks(settings=without_effect))
    assert unused_because(key, resolve_talks(settings=with_effect)) is None


@pytest.mark.slow
def test_an_unused_setting_is_explained_instead_of_listed_as_an_assumption(tournament):
    unused = {"talks.pressure": 0, "talks.pressure_on_russia": 2}
    one = ceasefire.talks(settings=SETTINGS | unused, days=60, progress=False).answer()
    swept = ceasefire.TalksResults(tournament.folder)
    swept.study = swept.study.model_copy(update={"settings": swept.study.settings | unused})
    exhibit = swept.answer()
    for answer in (one, exhibit):
        given, notes = " ".join(answer.given), " ".join(answer.notes)
        assert "pressure on Russia" not in given and "no effect, because the pressure on Russia" in notes
        assert "ith only 16 runs" in notes
    assert "how often talks agree" in one.advice[-1]
    assert setting_warnings(resolve_talks().values) == []


def test_stored_talks_that_varied_a_framework_without_reading_it_are_flagged():
    stored = parse_study({"kind": "talks", "frameworks": ["plan", "snapback"]}, "study.toml")
    assert _framework_warnings(stored) == [UNUSED_FRAMEWORK]
    assert _framework_warnings(configured(stored)) == []


@pytest.mark.slow
def test_the_whole_job_is_announced_without_the_valuations_that_are_cached(capsys, tmp_path, monkeypatch):
    monkeypatch.setattr(run_cache, "folder", lambda: tmp_path)
    monkeypatch.setattr(run_cache, "_MEMORY", {})
    small = {"talks.on_the_table": "deployment", "table.deployment": "none", "worth.runs": 2}
    cases = [{"reliability": 0.11}, {"reliability": 0.91}, {"reliability": 0.91, "talks.pressure": 1}]
    settings = [resolve_talks(settings=small | case) for case in cases]
    value_packages(settings, 1200, threads=1)
    said, simulated = capsys.readouterr().err.splitlines()[0], 8 * len([*tmp_path.rglob("*.npy")])
    assert (
        f"2 valuations of the packages ({simulated} simulated" in said and "then 1,200 negotiations" in said
    )
    value_packages(settings, 1200, threads=1)
    announcement = capsys.readouterr().err
    assert "valuation" not in announcement and "package values are partly precomputed" in announcement


@pytest.mark.slow
def test_a_sweep_of_round_reliabilities_announces_precomputed_values(capsys):
    value_packages([resolve_talks(settings={"reliability": 0.1})], 100, threads=1)
    announcement = capsys.readouterr().err
    assert "valuation" not in announcement and "package values are precomputed" in announcement


@pytest.mark.parametrize(("is_probed", "progress"), [(False, True), (True, True), (False, False)])
def test_the_check_of_the_precomputed_values_is_announced_when_it_takes_time(
    is_probed, progress, capsys, monkeypatch
):
    monkeypatch.setattr("experiments.versioning.probe.is_probed", lambda _: is_probed)
    monkeypatch.setattr("experiments.versioning.probe.ceasefire_probe_digest", str)
    with showing_progress(progress):
        are_ceasefires_unchanged.__wrapped__()
    assert ("checking once" in capsys.readouterr().err) == (progress and not is_probed)
