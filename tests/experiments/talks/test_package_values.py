"""Test package values (R43): against known integrals, by level of trust, their additivity, and their cache."""

from __future__ import annotations

import math
from itertools import pairwise
from typing import Any

import numpy as np
import pytest
from numpy.typing import NDArray
from scipy import integrate

from agents.talks.preferences import FEATURES, RETURN, Preferences, drawn
from environment.rules.draws import uniforms
from environment.talks.packages import Space, code_of, issue_of, package_words, space
from experiments import compiled as engine
from experiments.settings.scenario import Scenario
from experiments.talks import run_cache
from experiments.talks.earlier.added_effects import AddedEffects
from experiments.talks.earlier.additive_outcomes import MONITORS, Extrapolation, summarise
from experiments.talks.run_cache import COLUMNS, simulated
from experiments.talks.setting import Setting, resolve_talks
from experiments.talks.worth import Times, promised_mean
from tests.support.package_values import ADDED_EFFECTS

type Floats = NDArray[np.float64]

RHO, YEARS, HALF = 0.08, 2.0, 180.0 / 365.0


class Known:
    """Cease-fires that end at constant yearly rates (return of the war, direct war), with yearly flows."""

    def __init__(self, back: float, war: float, violence: float, ground: float, effort: float) -> None:
        self.back, self.war = back, war
        self.flows = np.array([violence, ground, 0.0, 0.0, effort, 0.0, 0.0, 0.0])

    def runs(self, rng: np.random.Generator, size: int) -> Floats:
        """Sample a (6, size) array of runs in the engine's format."""
        until = rng.exponential(1.0 / (self.back + self.war), size)
        lived = np.minimum(until, YEARS)
        is_war = rng.random(size) < self.war / (self.back + self.war)
        ending = np.where(until > YEARS, 0, np.where(is_war, 3, np.where(rng.random(size) < 0.5, 1, 2)))
        violence, ground, _, _, effort, *_ = self.flows[:, None] * lived
        return np.array([lived, ending, violence, ground, effort, self.war * lived])

    def brings(self, rho: float, start: float = 0.0, end: float = math.inf) -> Floats:
        """Return the eight discounted outcomes between two times, by numerical integration."""
        rate = rho + self.back + self.war

        def shifted(t: float) -> float:
            return (1.0 - 0.5 ** (t / HALF)) * math.exp(-rate * t)

        years, _ = integrate.quad(lambda t: math.exp(-rate * t), start, end)
        found = (self.flows + np.array([0.0, 0.0, self.back, self.war, 0.0, 0.0, rho, rho])) * years
        found[FEATURES.index("shifted")] = self.back * integrate.quad(shifted, start, end)[0]
        return np.asarray(found)


PROMISED = Known(0.3, 0.05, 0.12, 0.2, 30.0)
BARE = Known(0.9, 0.01, 0.35, 0.5, 0.0)
CONSTANT_RATES = {"talks.consistent_expectations": 0}
"""The earlier valuation, which assumes processes like these. ``test_later_years.py`` checks the default."""


def theory(rho: float, term: float | None) -> Floats:
    """Return the exact outcomes of a guarantee for `term` years (None: no guarantee), then monitoring only."""
    if term is None:
        return BARE.brings(rho)
    left = math.exp(-(PROMISED.back + PROMISED.war - BARE.back - BARE.war) * term)
    lapsed = left * BARE.brings(rho, term)
    lapsed[FEATURES.index("guarded")] = 0.0
    return PROMISED.brings(rho, 0.0, term) + lapsed


def hook(rng: np.random.Generator, size: int) -> Any:
    def simulate(scenario: Scenario) -> Floats:
        assert scenario.values["scenario.days"] == YEARS * 365.0
        return (PROMISED if scenario.framework.tiers else BARE).runs(rng, size)

    return simulate


def setting_of(**settings: Any) -> Setting:
    given = {key.replace("__", "."): value for key, value in settings.items()}
    table = {"talks.on_the_table": "guarantee term", "table.guarantee": "observe-only|multi-tier"}
    return resolve_talks(settings=ADDED_EFFECTS | table | given)


@pytest.mark.slow
def test_package_outcomes_match_the_integrals_of_a_known_process():
    """Thirty batches of 3,000 runs; held to four standard errors and half a per cent.

    The half per cent is what is known of the method: flows are discounted to the middle of a run (0.1%), and half an
    ending is added to a rate (0.1%).
    """
    setting = setting_of(weight__ukraine__discount=0.25, weight__us__discount=0.02, **CONSTANT_RATES)
    rng = np.random.default_rng(17)
    tables = np.stack([AddedEffects(setting, hook(rng, 3_000)).table() for _ in range(30)])
    mean, error = tables.mean(axis=0), tables.std(axis=0, ddof=1) / math.sqrt(30)
    rates = (0.08, 0.25, 0.02, 0.08)
    seen = set()
    for place, code in enumerate(setting.space.codes.tolist()):
        term = float(package_words(code)["term"]) or None
        seen.add(term)
        for party, rho in enumerate(rates):
            expected = theory(rho, term)
            miss = np.abs(mean[party, place] - expected)
            assert (miss <= 4.0 * error[party, place] + 0.005 * expected).all(), (term, rho, miss, expected)
    assert seen == {option.years or None for option in issue_of("term").options} and len(seen) >= 5


def test_a_shorter_guarantee_makes_renewed_war_more_likely():
    """The chance that the war returns falls with the term, and the order does not depend on the draws."""
    setting = setting_of(**CONSTANT_RATES)
    table = AddedEffects(setting, hook(np.random.default_rng(1), 4_000)).table()
    returns = {package_words(c)["term"]: table[0, k, 2] for k, c in enumerate(setting.space.codes.tolist())}
    assert returns["0"] > returns["5"] > returns["15"] > returns["30"] >= returns["50"]


def test_extrapolation_uses_the_rate_of_the_last_simulated_year():
    """Early failures must not raise the rate that is extrapolated."""
    lived = np.concatenate([np.full(600, 0.5), np.full(400, YEARS)])
    ending = np.concatenate([np.ones(600), np.zeros(400)])
    runs = np.array([lived, ending, 0 * lived, 0 * lived, 0 * lived, 0 * lived])
    times = Times(RHO, YEARS, HALF)
    found = Extrapolation({0: summarise(runs, times)}, False, 0.0, times).of(0, 0)
    back = 0.5 / 400.0  # half an ending in 400 years
    later = 0.4 * math.exp(-RHO * YEARS) * back / (RHO + back)
    sooner = 0.6 * math.exp(-RHO * 0.5)
    assert found[RETURN] == pytest.approx(sooner + later)
    brings = dict(zip(FEATURES, found.tolist(), strict=True))
    fading = math.log(2.0) / HALF
    unshifted = 0.4 * math.exp(-(RHO + fading) * YEARS) * back / (RHO + fading + back)
    assert brings["shifted"] == pytest.approx(sooner * (1.0 - 0.5 ** (0.5 / HALF)) + later - unshifted)
    rest = 0.4 * math.exp(-RHO * YEARS) * (RHO / (RHO + back))
    known = 0.6 * (1.0 - math.exp(-RHO * 0.5)) + 0.4 * (1.0 - math.exp(-RHO * YEARS))
    assert brings["peace"] == brings["guarded"] == pytest.approx(known + rest)


class Reliable:
    """A fake simulator whose violence is 1 minus the US reliability. It records the scenarios that it receives."""

    def __init__(self) -> None:
        self.asked: list[Scenario] = []

    def __call__(self, scenario: Scenario) -> Floats:
        self.asked.append(scenario)
        held = float(scenario.values["reliability.usa"]) if scenario.framework.tiers else 0.0
        violence = np.full(8, 1.0 - held)
        return np.array([np.full(8, YEARS), np.zeros(8), violence, 0 * violence, 0 * violence, 0 * violence])


@pytest.mark.slow
def test_values_are_interpolated_between_trust_levels():
    worth = AddedEffects(setting_of(reliability=0.8, worth__trust_step=0.25), Reliable())
    low, high, full = worth.table(0.5), worth.table(0.75), worth.table(1.0)
    assert worth.table(0.6) == pytest.approx(0.6 * low + 0.4 * high)
    assert worth.table(0.9) == pytest.approx(0.4 * high + 0.6 * full)
    assert not np.allclose(low, high) and worth.table() is full
    trusts = (0.0, 0.3, 0.5, 0.99, 1.0, 1.1, 1.25, 1.6)
    violence = [worth.table(trust)[0, worth.responds, 0].mean() for trust in trusts]
    assert all(a >= b - 1e-12 for a, b in pairwise(violence))
    assert violence[-1] == pytest.approx(violence[-2])  # no promise is kept more often than always
    bare = [worth.table(t)[:, ~worth.responds] for t in (0.0, 0.6, 1.0)]
    assert np.array_equal(bare[0], bare[2]) and np.allclose(bare[1], bare[2])


def test_trust_scales_the_reliability_of_partners_but_not_of_ukraine():
    worth = AddedEffects(setting_of(reliability=0.8), Reliable())
    for guarantee in ("multi-tier", "article-5"):
        found = worth.scenario(code_of({"guarantee": guarantee, "term": "15"}), 0.5).values
        assert [found[f"reliability.{who}"] for who in ("ukraine", "coalition", "usa")] == [0.95, 0.4, 0.4]
    high = worth.scenario(code_of({"guarantee": "multi-tier", "term": "15"}), 2.0).values
    assert high["reliability.coalition"] == 1.0


PLAN = code_of({"guarantee": "multi-tier", "term": "15"})


@pytest.mark.slow
def test_trust_is_recovered_from_the_believed_delivery_probability():
    """Recovery is exact at grid points and approximate between them."""
    worth = AddedEffects(setting_of(reliability=0.5), Reliable())

    def believed(trust: float) -> float:
        return promised_mean(worth.scenario(PLAN, trust))

    assert 0.05 < believed(1.0) < 0.95
    for tried in (0.1, 0.5, 1.3):
        assert worth.trust_of(PLAN, believed(tried)) == pytest.approx(tried)
    assert worth.trust_of(PLAN, believed(1.0)) == pytest.approx(1.0, abs=1e-12)
    for trust in (0.65, 0.85, 1.15):
        assert worth.trust_of(PLAN, believed(trust)) == pytest.approx(trust, abs=0.01)
    assert worth.trust_of(PLAN, 0.0) == 0.0
    found = [worth.trust_of(PLAN, b) for b in np.linspace(0.0, 1.0, 21)]
    assert found == sorted(found) and found[-1] <= 2.0


@pytest.mark.slow
def test_trust_is_one_where_promises_are_certain_or_nothing_is_promised():
    sure = AddedEffects(setting_of(reliability=1.0), Reliable())
    promised = promised_mean(sure.scenario(PLAN, 1.0))
    assert sure.trust_of(PLAN, 1.0) == sure.trust_of(PLAN, promised) == 1.0
    assert sure.trust_of(PLAN, 0.9 * promised) < 1.0
    assert AddedEffects(setting_of(reliability=0.0), Reliable()).trust_of(PLAN, 0.0) == 1.0
    assert sure.trust_of(MONITORS, 0.0) == 1.0


@pytest.mark.slow
@pytest.mark.parametrize("stance", ["disengaged", "conditional", "committed"])
def test_a_known_us_stance_does_not_change_trust(stance):
    """Without observations, trust is 1 under any initial stance."""
    worth = AddedEffects(setting_of(), Reliable())
    promised = promised_mean(worth.scenario(PLAN, 1.0, {"us.initial_stance": stance}))
    assert worth.trust_of(PLAN, promised, stance) == pytest.approx(1.0)
    assert (promised != promised_mean(worth.scenario(PLAN))) == (stance != "conditional")


def test_the_mediator_s_hypotheses_are_replications_that_no_sweep_reaches():
    setting = setting_of(talks__hypotheses=3, worth__seed=7, forecast__years=1.5)
    worth = AddedEffects(setting, Reliable())
    prior = worth.prior(1.0, 0.2)
    assert worth.prior(1.0, 0.2) is prior and worth.prior(1.0, 0.0) is not prior
    for h in range(3):
        values = drawn(setting.values, setting.fixed, lambda *at, r=2**32 - 1 - h: uniforms(7, 0, r, *at))
        assert values["forecast.years"] == 1.5 and values != setting.values
        gains = Preferences(setting.space, values, worth.table(), 0.2).gains(5000.0)
        for side, found in enumerate(prior.gains(5000.0)):
            assert found[:, h] == pytest.approx(gains[:, side], abs=1e-4)
    calm = worth.prior(1.0, 0.0).gains(5000.0)[1]
    assert (prior.gains(5000.0)[1] != calm).any()


def test_no_scenario_is_simulated_twice():
    simulate = Reliable()
    worth = AddedEffects(setting_of(talks__on_the_table="guarantee term deployment army"), simulate)
    worth.table()
    digests = [scenario.digest() for scenario in simulate.asked]
    assert (
        len(set(digests)) == len(digests) == 11
    )  # bare: 3 armies; plan: 3 places, 2 more armies; expired: 3
    worth.table()
    assert len(simulate.asked) == 11


def test_without_guarantees_nothing_with_a_response_may_be_agreed():
    on = AddedEffects(setting_of(), Reliable())
    off = AddedEffects(
        resolve_talks("observe-only", settings={"talks.on_the_table": "guarantee term"}), Reliable()
    )
    assert on.responds.any() and not off.responds.any()
    assert off.setting.space.size == 2  # monitors only, and nothing at all


def real(on_the_table, runs, **tables):
    """Return package values from the real engine, with look-ahead disabled so that all terms share their runs."""
    settings = {"talks.on_the_table": on_the_table, "worth.runs": runs, "payoff.peace_ends": 0.0}
    setting = resolve_talks(settings=settings | {f"table.{key}": value for key, value in tables.items()})
    return AddedEffects(setting, simulated(setting.values["worth.seed"], runs, 2))


def direct(worth: AddedEffects, words: dict[str, str]) -> Floats:
    """Return a package's outcomes by simulating it directly, without the additive approximation."""
    times = Times(RHO, worth.years, HALF)
    code = code_of(words)
    guaranteed = summarise(worth.simulate(worth.scenario(code)), times)
    responds = words["guarantee"] not in ("observe-only", "none")
    extrapolation = Extrapolation({code: guaranteed}, responds, float(words["term"]), times, is_frail=True)
    if not responds:
        return extrapolation.followed_by(code, guaranteed)
    without_partners = code_of(words | {"deployment": "none", "binding": "one-sided"})
    expired = summarise(worth.simulate(worth.scenario(without_partners, trust=0.0)), times)
    return extrapolation.followed_by(code, expired)


@pytest.fixture
def own_cache(tmp_path, monkeypatch):
    """Redirect the run cache to an empty temporary folder."""
    monkeypatch.setattr(run_cache, "folder", lambda: tmp_path / "worth")
    monkeypatch.setattr(run_cache, "_MEMORY", {})
    yield tmp_path / "worth"


@pytest.mark.long
def test_the_approximation_is_exact_if_one_issue_differs(own_cache):
    worth = real("guarantee term army sanctions", 24, guarantee="observe-only|multi-tier", term="5|15")
    table = worth.setting.space
    places = np.flatnonzero(table.has({"army": ("800",)}) | table.has({"sanctions": ("kept",)}))
    assert len(places) == 15
    for place in places:
        expected = direct(worth, package_words(int(table.codes[place])))
        assert worth.table()[0, place] == pytest.approx(expected, abs=1e-12)


SEVERAL = [
    "guarantee=multi-tier term=15 deployment=rear army=600 sanctions=phased",
    "guarantee=multi-tier term=50 army=uncapped reconstruction=fund line=zone",
    "guarantee=article-5 term=15 deployment=rear line=withdrawal sequence=comprehensive",
    "guarantee=multi-tier term=30 deployment=forward army=600 monitoring=us-sensors",
    "guarantee=multi-tier term=15 binding=two-sided sanctions=lifted reconstruction=assets",
    "guarantee=observe-only term=0 army=600 sanctions=phased sequence=comprehensive",
]


@pytest.mark.slow_cases(0)
@pytest.mark.parametrize(
    ("runs", "count"),
    [pytest.param(256, 2, marks=pytest.mark.slow), pytest.param(512, 6, marks=pytest.mark.long)],
)
def test_the_approximation_is_close_if_several_issues_differ(runs, count):
    """The gains of both sides miss by less than 0.25 war-years; red lines and stakes are of this size and larger."""
    errors = []
    for package in SEVERAL[:count]:
        words = dict(pair.split("=") for pair in package.split())
        worth = real(
            "all", runs, **{name: f"{issue_of(name).options[0].name}|{words[name]}" for name in words}
        )
        place = [worth.setting.space.place(code_of(words))]
        only, straight = (
            Space(worth.setting.space.choices[place]),
            direct(worth, package_words(code_of(words))),
        )
        tables = worth.table()[:, place], np.tile(straight, (4, 1, 1))
        added, whole = (Preferences(only, worth.setting.values, t).gains(5500.0)[0, :2] for t in tables)
        errors.append(added - whole)
    assert np.abs(errors).max() < 0.25 and np.sqrt(np.square(errors).mean()) < 0.12


@pytest.fixture
def counted(own_cache, monkeypatch):
    """Replace the engine with a fast fake, and return the list of scenario digests that it receives."""
    asked: list[str] = []

    def results(scenario: Scenario, seed: int, replications: range, threads: int) -> dict[str, Any]:
        asked.append(scenario.digest())
        column = np.arange(len(replications)) + float(scenario.values["reliability.coalition"]) + seed
        names = ("now", "ending", "t_violence", "t_ground", "t_responder_cost", "t_war_risk")
        return {name: column * (k + 1) for k, name in enumerate(names)}

    monkeypatch.setattr(engine, "results", results)
    return asked


def fetched(reliability=0.5, seed=1, runs=6):
    """Return a scenario's runs with the in-memory cache cleared, as in a new process."""
    run_cache._MEMORY.clear()
    return simulated(seed, runs, 1)(
        AddedEffects(setting_of(reliability=reliability), Reliable()).scenario(PLAN)
    )


def test_what_was_simulated_is_read_from_disk_the_second_time(counted, own_cache):
    first = fetched()
    assert first.shape == (len(COLUMNS), 6) and len(counted) == 1
    assert first[2] == pytest.approx((np.arange(6) + 1.5) * 3 / 365)
    assert np.array_equal(first, fetched()) and len(counted) == 1
    (file,) = own_cache.rglob("*.npy")
    assert not list(own_cache.rglob("*.tmp")) and np.array_equal(np.load(file), first)


def test_runs_are_cached_by_scenario_seed_and_count(counted, own_cache):
    for scenario, seed, runs in ((0.5, 1, 6), (0.6, 1, 6), (0.5, 2, 6), (0.5, 1, 7), (0.5, 1, 6)):
        found = fetched(scenario, seed, runs)
        assert found[1, 0] == pytest.approx(2 * (scenario + seed)) and found.shape[1] == runs
    assert len(counted) == 4 == len(list(own_cache.rglob("*.npy")))


def _flip(data: bytes, at: int, bit: int) -> bytes:
    return data[:at] + bytes([data[at] ^ bit]) + data[at + 1 :]


DAMAGES = {
    "empty": lambda d: b"",
    "cut": lambda d: d[: len(d) // 2],
    "header alone": lambda d: d[:128],
    "rubbish": lambda d: b"rubbish" * 40,
    "an archive": lambda d: b"PK\x03\x04" + d[4:],
    "another shape": lambda d: d.replace(b"(6, 6)", b"(6, 5)"),
    "another type": lambda d: d.replace(b"<f8", b"<i8"),
    "header": lambda d: _flip(d, 20, 4),
    "transposed": lambda d: d.replace(b"False", b"True "),
    "one bit": lambda d: _flip(d, 200, 1),
}


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("damage", list(DAMAGES))
def test_a_damaged_file_is_simulated_again(damage, counted, own_cache):
    first = fetched()
    (file,) = own_cache.rglob("*.npy")
    whole = file.read_bytes()
    file.write_bytes(DAMAGES[damage](whole))
    assert file.read_bytes() != whole
    assert np.array_equal(fetched(), first)
    assert len(counted) == 2 and file.read_bytes() == whole


def test_an_unwritable_cache_does_not_change_results(counted, own_cache):
    own_cache.parent.mkdir(exist_ok=True)
    own_cache.write_text("a file where the folder would be", "utf-8")
    first = fetched()
    assert np.array_equal(fetched(), first) and len(counted) == 2


@pytest.mark.slow
def test_a_negotiated_guarantee_needs_about_180_scenarios():
    simulate = Reliable()
    worth = AddedEffects(resolve_talks(settings={"talks.guarantee": "negotiated"}), simulate)
    assert worth.table().shape == (4, space().size, len(FEATURES))
    assert 170 <= len(simulate.asked) <= 190
