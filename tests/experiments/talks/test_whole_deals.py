"""Test the package values that whole deals give, and their precomputed runs."""

import numpy as np
import pytest

import ceasefire
from agents.talks.preferences import DIRECT_WAR, GUARDED, PEACE, RETURN
from environment.errors import BadInput
from environment.talks.packages import RUSSIA, UKRAINE, code_of
from environment.talks.parameters import FINAL_SHARE, GOOD_FAITH, WHOLE_DEALS
from experiments.designs.study import load_study
from experiments.settings.scenario import listed_frameworks
from experiments.talks import run_cache
from experiments.talks.engine import worth_of
from experiments.talks.setting import resolve_talks
from experiments.talks.terms import ceasefire as agreed_ceasefire
from experiments.talks.whole_deals import deals, precomputed, run_lists
from experiments.talks.whole_deals.run_lists import StoredRuns
from experiments.talks.whole_deals.values import Variant, WholeDeals
from experiments.talks.worth import MOST_TRUST
from experiments.versioning import identity
from tests.support import command_line
from tests.support.package_values import ADDED_EFFECTS
from tests.support.tiers import long_except
from tests.support.whole_deals import (
    ALONE,
    FLEXIBLE,
    GUARANTEES,
    NO_TROOPS,
    PLAN,
    USUAL,
    first_meeting,
    place,
    table_of,
    talks,
)

pytestmark = pytest.mark.slow

TINY = {"worth.runs": 2}
SHORT = TINY | {"worth.years": 1.5}


@pytest.fixture
def empty_cache(monkeypatch, tmp_path):
    monkeypatch.setattr(run_cache, "folder", lambda: tmp_path)
    monkeypatch.setattr(run_cache, "_MEMORY", {})


def test_model_version_15_keeps_its_valuation_and_rules():
    keys = (WHOLE_DEALS, FINAL_SHARE, GOOD_FAITH, "worth.years")
    assert [resolve_talks(settings=ADDED_EFFECTS).values[key] for key in keys] == [0, 1.0, 0, 2.0]
    assert [resolve_talks().values[key] for key in keys] == [1, 0.5, 1, 25.0]


@pytest.mark.parametrize("settings", [{FINAL_SHARE: 0.5}, {GOOD_FAITH: 1}, {"worth.years": 25}])
def test_what_needs_whole_deals_is_refused_without_them(settings):
    with pytest.raises(BadInput, match=f"unless {WHOLE_DEALS} is 1"):
        resolve_talks(settings=ADDED_EFFECTS | settings)


def test_round_reliabilities_and_those_of_the_built_in_study_are_precomputed():
    expected = {*load_study("commitment").parameters["reliability"], 0.25, 0.75, *(k / 10 for k in range(11))}
    assert expected == {0.41, *precomputed.RELIABILITIES}


@pytest.mark.usefixtures("empty_cache")
def test_a_default_negotiation_uses_only_precomputed_values(monkeypatch):
    monkeypatch.delattr(run_cache, "simulate_each")
    monkeypatch.setattr("experiments.talks.engine._WORTHS", {})
    done = command_line.ceasefire("talks", "--seed", "1")
    assert done.exit_code == 0 and "Monte Carlo error" in done.stdout
    assert "package values are precomputed" in done.stdout


def test_a_changed_model_uses_no_precomputed_run(monkeypatch):
    monkeypatch.setattr(precomputed, "are_ceasefires_unchanged", lambda: False)
    assert precomputed._why_unusable.__wrapped__() == "the model behaves differently"


def test_the_precomputed_runs_are_current():
    assert not precomputed.why_outdated(), "renew them: python -m experiments.talks.whole_deals.precomputed"
    assert worth_of(talks()).without_guarantees.origin == "precomputed"


@pytest.mark.parametrize("name", long_except(listed_frameworks(), "snapback", ALONE))
def test_every_attempt_under_a_built_in_guarantee_is_precomputed(name):
    worth = worth_of(talks(name, FLEXIBLE))
    assert worth.origin == "precomputed" and not worth.unvalued()
    assert max(worth.trusts) == MOST_TRUST
    assert all(each.is_precomputed for trust in worth.trusts for each in worth.run_lists(trust))


@pytest.mark.parametrize("settings", [{"reliability": 0.8}, {"talks.guarantee": "negotiated"}], ids=str)
def test_a_round_reliability_and_a_negotiated_guarantee_start_from_precomputed_runs(settings):
    assert worth_of(talks(PLAN, settings)).origin == "precomputed"


def test_a_new_version_of_the_talks_keeps_the_precomputed_runs(monkeypatch):
    monkeypatch.setattr(identity, "SEMANTICS", identity.SEMANTICS + 1)
    monkeypatch.setattr(identity, "TALKS_ESTIMATOR", identity.TALKS_ESTIMATOR + 1)
    assert precomputed._why_unusable.__wrapped__() == ""
    assert WholeDeals(talks(), precomputed.stored_runs()).origin == "precomputed"


def test_a_further_reliability_outdates_the_file_but_leaves_it_usable(monkeypatch):
    monkeypatch.setattr(precomputed, "RELIABILITIES", (*precomputed.RELIABILITIES, 0.95))
    assert precomputed.why_outdated() == "its scenarios have changed" and precomputed.stored_runs().by_key


@pytest.mark.usefixtures("empty_cache")
@pytest.mark.parametrize("guarantee", [ALONE, "collective-defence"])
def test_precomputed_runs_are_those_that_are_simulated_now(guarantee):
    setting = talks(guarantee, TINY)
    stored, fresh = worth_of(setting), WholeDeals(setting, StoredRuns(), threads=2)
    assert (stored.origin, fresh.origin) == ("precomputed", "simulated")
    for one, other in zip(stored.run_lists(), fresh.run_lists(), strict=True):
        assert one.runs(1) == pytest.approx(other.runs(2), rel=1e-5)


def test_a_damaged_file_is_outdated_and_gives_no_runs(monkeypatch, tmp_path):
    damaged = tmp_path / "runs.npz"
    damaged.write_bytes(precomputed.FILE.read_bytes()[:50_000])
    monkeypatch.setattr(precomputed, "FILE", damaged)
    for name in ("_read", "_why_unusable"):
        monkeypatch.setattr(precomputed, name, getattr(precomputed, name).__wrapped__)
    assert precomputed.stored_runs() == StoredRuns()
    assert precomputed._why_unusable() == "it has no key"


@pytest.mark.parametrize(
    "settings",
    [
        {"reliability": 0.93},
        {"worth.seed": 7},
        {"model_version": 14, WHOLE_DEALS: 1},
        {"talks.assumed_effects": 0},
    ],
)
@pytest.mark.usefixtures("empty_cache")
def test_precomputed_runs_serve_no_other_cease_fires(settings):
    assert worth_of(talks(PLAN, settings)).unvalued()


def test_a_setting_of_the_troops_needs_only_the_runs_with_troops():
    assert sum(job.runs for job in worth_of(talks(PLAN, {"troops": 61_234})).unvalued().values()) == 1000


@pytest.mark.usefixtures("empty_cache")
@pytest.mark.parametrize("calibrated", [0, 1])
def test_each_run_is_that_of_simulating_its_deal_alone(calibrated):
    worth = WholeDeals(talks(PLAN, SHORT | {"talks.parameter_sets": calibrated}), StoredRuns())
    for variant in (Variant(PLAN, deployment="forward"), Variant(PLAN, deployment="forward", trust=0.5)):
        found = worth.run_list(variant, 6).runs(1)
        for run in range(6):
            scenario = worth.scenario(code_of(variant.options | deals.deal(run)), variant.trust)
            alone = run_cache.simulate_runs(scenario, 20260203, range(run, run + 1), calibrated=calibrated)
            assert np.array_equal(found[:, run], alone[:, 0].astype(np.float32))


@pytest.mark.usefixtures("empty_cache")
def test_a_cancelled_valuation_keeps_its_finished_parts(monkeypatch):
    monkeypatch.setattr(run_lists, "PART", 4)
    setting = talks(ALONE, SHORT)

    def cancel(done, total):
        if done == 2:
            raise KeyboardInterrupt

    assert len(WholeDeals(setting, StoredRuns()).unvalued()) == 4
    with pytest.raises(KeyboardInterrupt):
        WholeDeals(setting, StoredRuns()).table(told=cancel)
    run_cache._MEMORY.clear()
    assert len(WholeDeals(setting, StoredRuns()).unvalued()) == 2


def test_a_package_has_the_same_value_whatever_else_is_on_the_table():
    whole = talks(PLAN, TINY)
    narrow = {"table.line": "zone", "table.deployment": "rear", "talks.on_the_table": "line deployment army"}
    negotiated = {"table.guarantee": "multi-tier|observe-only", "table.term": "15"}
    for settings in (narrow, negotiated):
        setting, table = talks(PLAN, TINY | settings), table_of(PLAN, TINY | settings)
        _, here, there = np.intersect1d(setting.space.codes, whole.space.codes, return_indices=True)
        assert len(here) >= 3
        assert np.array_equal(table[:, [*here, -1]], table_of(PLAN, TINY)[:, [*there, -1]])


def test_the_unsigned_cease_fire_depends_on_no_guarantee_or_partner():
    cases = [(name, TINY) for name in (*GUARANTEES, "observe-only")]
    cases += [
        (PLAN, TINY | NO_TROOPS | {"reliability": 0.9, "framework.monitoring.coverage_multiplier": 1.2})
    ]
    keys = {worth_of(talks(*case))._unsigned.key for case in cases}
    assert len(keys) == 1
    assert worth_of(talks(PLAN, TINY | {"incentive": "high"}))._unsigned.key not in keys


def test_a_negotiated_term_has_its_own_years_under_the_guarantee():
    settings = {"worth.runs": 8, "table.guarantee": PLAN, "table.term": "5|15|50"} | NO_TROOPS
    setting, table = talks(PLAN, settings), table_of(PLAN, settings)[0]
    short, usual, long = (table[place(setting, USUAL | {"term": term})] for term in ("5", "15", "50"))
    assert short[GUARDED] <= -np.expm1(-0.08 * 5) < usual[GUARDED] < long[GUARDED]
    assert long[PEACE] - long[GUARDED] < 0.5 * (usual[PEACE] - usual[GUARDED])


def test_without_trust_the_plan_risks_no_war_and_lasts_less_long():
    worth = worth_of(talks(PLAN, {"worth.runs": 12} | NO_TROOPS))
    none, between, half, full = (worth.table(trust)[0] for trust in (0.0, 0.25, 0.5, 1.0))
    assert not none[:, DIRECT_WAR].any() and full[:, DIRECT_WAR].any()
    assert none[:-1, PEACE].mean() < full[:-1, PEACE].mean()
    assert between == pytest.approx((none + half) / 2)
    assert np.array_equal(none[-1], full[-1])


def test_each_party_discounts_at_its_own_rate_without_further_runs():
    impatient = {"weight.russia.discount": 0.3}
    table, usual = table_of(PLAN, impatient), table_of()
    assert worth_of(talks(PLAN, impatient)).origin == "precomputed"
    assert np.array_equal(table[UKRAINE:], usual[UKRAINE:])
    assert (table[RUSSIA, :, RETURN] < usual[RUSSIA, :, RETURN]).all()


def peace_errors(worth):
    """Return the jackknife's error of the share at peace, for each package and for the unsigned cease-fire."""
    return np.sqrt((worth.batches - 1) * np.var([table[0, :, PEACE] for table in worth.jackknife()], axis=0))


def test_the_correction_removes_noise_and_the_jackknife_covers_the_unsigned_cease_fire():
    setting, stored = talks(PLAN, NO_TROOPS), precomputed.stored_runs()
    rough = WholeDeals(setting, StoredRuns(stored.by_key))
    corrected, uncorrected = peace_errors(worth_of(setting)), peace_errors(rough)
    assert corrected[:-1].mean() < 0.7 * uncorrected[:-1].mean()
    assert 0.002 < corrected[-1] == uncorrected[-1] < 0.015


@pytest.mark.parametrize("guarantee", precomputed.CONTROLS)
def test_a_control_has_the_values_of_its_long_list_at_any_smaller_size(guarantee):
    fewer = table_of(guarantee, NO_TROOPS | {"worth.runs": 100})
    assert fewer[:, :-1] == pytest.approx(table_of(guarantee, NO_TROOPS)[:, :-1], abs=1e-9)


def test_a_study_includes_the_error_of_the_values_and_reopens(tmp_path):
    options = {
        "runs": 8,
        "workers": 1,
        "progress": False,
        "out": tmp_path / "talks",
    }
    results = ceasefire.compare(PLAN, quantity="lasting_agreement", **options)
    assert str(ceasefire.load(tmp_path / "talks")) == str(results)
    assert not results.runs["gain_ukraine"].equals(results.runs["revalued_gain_ukraine"])


def signed_deals(setting, count):
    """Return the indices of the first different packages that some talks sign."""
    signed = {}
    for replication in range(200):
        signed[first_meeting(setting, replication)[1].agreed] = None
        signed.pop(-1, None)
        if len(signed) == count:
            return list(signed)
    raise AssertionError(f"the talks sign only {len(signed)} different deals")


def simulated_peace(setting, package, seed, runs):
    """Return a deal's discounted share of the future at peace. After 40 years, only 4% of the future is left."""
    scenario = agreed_ceasefire(setting, int(setting.space.codes[package]), {"scenario.days": 40 * 365.0})
    lived, ending, *_ = run_cache.simulate_runs(scenario, seed, range(runs), threads=2, calibrated=True)
    return np.where(ending == run_cache.SURVIVED, 1.0, -np.expm1(-0.08 * lived)).mean()


TWENTY = [
    (guarantee, position, 2 + (number + place) % 2)
    for number, guarantee in enumerate(GUARANTEES)
    for place, position in enumerate(("firm", "flexible"))
]


@pytest.mark.parametrize(
    ("cases", "runs", "most"),
    [([(ALONE, "firm", 1)], 100, 0.1), pytest.param(TWENTY, 1000, 0.02, marks=pytest.mark.long)],
)
def test_signed_deals_have_the_share_at_peace_of_simulating_each_alone(cases, runs, most):
    """The fresh runs have their own error, of about 0.33 / sqrt(runs), which is part of the gap."""
    gaps = []
    for guarantee, position, count in cases:
        setting = talks(guarantee, {"russia_position": position})
        for package in signed_deals(setting, count):
            expected = worth_of(setting).table()[UKRAINE, package, PEACE]
            gaps.append(expected - simulated_peace(setting, package, seed=len(gaps) + 1, runs=runs))
    root_mean_square = np.sqrt(np.mean(np.square(gaps)))
    print(f"{len(gaps)} deals: root mean square {root_mean_square:.4f}, gaps {np.round(gaps, 3)}")
    assert root_mean_square <= most
