"""Test the parties' gains from packages, their sampled preferences, red lines and vetoes (R40-R47)."""

from __future__ import annotations

import math
import zlib
from typing import Any

import numpy as np
import pytest
from scipy import stats

from agents.talks.preferences import FEATURES, REFUSED, Preferences, admitted_by_europe, admitted_by_us, drawn
from environment.rules import draws
from environment.rules.draws import uniforms
from environment.talks.front import WEEK, Front
from environment.talks.packages import PARTIES, Space, code_of, issues, options_of, red_lines
from environment.talks.packages import space as space_of
from environment.talks.parameters import is_drawn, schema
from environment.talks.parameters import values as shipped
from experiments.talks.earlier.preferences import EarlierPreferences
from tests.support.talks_tables import GIVES_WAY, ONE_WAR

type Words = dict[str, str]

RUSSIA, UKRAINE, US, EUROPE = range(4)
KM2 = 5500.0
PACKAGES: list[Words] = [
    {},
    {"line": "zone"},
    {"guarantee": "multi-tier", "term": "15", "deployment": "rear", "army": "600", "sanctions": "phased"},
    {"line": "withdrawal", "guarantee": "article-5", "term": "50", "sequence": "comprehensive"},
]


def values(settings: dict[str, Any]) -> dict[str, Any]:
    return shipped(GIVES_WAY | ONE_WAR | {"talks.guarantee": "negotiated"} | settings)


def space_with(packages: list[Words]) -> Space:
    """A space of the packages named."""
    rows = [
        [i.place(o.name) for i, o in zip(issues(), options_of(code_of(w)), strict=True)] for w in packages
    ]
    return Space(np.array(rows, np.int8))


def worth_of(size: int, **features: float) -> np.ndarray:
    found = np.zeros((len(PARTIES), size, len(FEATURES)))
    for name, value in features.items():
        found[..., FEATURES.index(name)] = value
    return found


def gains(settings, worth, km2=KM2, shift=0.0):
    kind = Preferences if values(settings)["talks.consistent_expectations"] else EarlierPreferences
    return kind(space_with(PACKAGES), values(settings), worth, shift).gains(km2)


def by_hand(party, words, features, v, before):
    """Compute the gain from a package term by term, independently of `Preferences`."""
    name = PARTIES[party].lower()
    rho = v[f"weight.{name}.discount"]
    chosen = {issue.name: words.get(issue.name, issue.options[0].name) for issue in issues()}
    length = 1.0 / (rho + 1.0 / v["forecast.years"])
    factor = {"zone": 1.2, "withdrawal": 1.5}.get(chosen["line"], 1.0)
    factor *= {"600": 1.4, "uncapped": 0.8}.get(chosen["army"], 1.0)
    shift = (
        before + max(0.0, v["forecast.shift"] * factor - before) * features["shifted"] / features["return"]
    )
    lasting = dict.fromkeys(("line", "sequence"), 1.0)
    lasting |= dict.fromkeys(("guarantee", "term", "deployment", "binding"), features["guarded"])
    utility = sum(
        v[f"stakes.{issue}.{option}.{name}"] * lasting.get(issue, features["peace"])
        for issue, option in chosen.items()
    )
    cedes, truce_first = chosen["line"] != "current", chosen["sequence"] == "cease-fire"
    american = chosen["guarantee"] in ("ad-hoc", "multi-tier", "article-5")
    crossed = {
        "no-western-forces": party == RUSSIA and chosen["deployment"] != "none",
        "no-truce-first": party == RUSSIA and truce_first,
        "no-deal-without-donbas": party == RUSSIA and not cedes,
        "no-cession": party == UKRAINE and cedes,
        "no-quid-pro-quo": party == UKRAINE and cedes and american,
        "contingent-on-a-deal": party == US and truce_first and american,
    }
    assert set(crossed) == {line.name for line in red_lines()}
    utility -= sum(v[f"red_line.{line}"] for line, is_crossed in crossed.items() if is_crossed)
    delay = 90.0 / 365.0 if chosen["sequence"] == "comprehensive" else 0.0
    if party in (US, EUROPE):
        war = returned = -length
        utility -= v[f"weight.{name}.effort"] * features["effort"]
        utility += v["weight.us.deal"] if party == US else 0.0
    else:
        sign = 1.0 if party == RUSSIA else -1.0
        ground = sign * v[f"weight.{name}.ground"]
        tempo = v["forecast.tempo"] * math.exp(v["forecast.tempo_sigma"] ** 2 / 2.0)  # the mean of the weeks
        tempo *= math.exp(sign * v["forecast.optimism"]) * 0.365
        already = 1.0 + before if party == UKRAINE else 1.0
        war = (-already + ground * tempo * (1.0 + before)) * length
        worse = 1.0 + shift if party == UKRAINE else 1.0
        returned = (-worse + ground * tempo * (1.0 + shift)) * length
        utility += ground * features["ground"]
        area = {"current": (0.0, 0.0), "zone": (0.5, 0.6), "withdrawal": (1.0, 1.0)}[chosen["line"]]
        lost_meanwhile = v["forecast.donetsk_share"] * tempo * (1.0 + before) * delay
        remaining = KM2 / 1000.0 - (lost_meanwhile if v["talks.consistent_expectations"] else 0.0)
        utility += ground * remaining * area[party]
    utility -= features["violence"] + features["direct_war"] * v[f"weight.{name}.direct_war"]
    utility += features["return"] * returned
    return float((utility - war) * math.exp(-(rho + 1.0 / v["forecast.years"]) * delay))


OTHER = {"weight.ukraine.discount": 0.3, "forecast.shift": 0.5, "forecast.years": 5.0, "forecast.tempo": 3.0}
OTHER |= {"red_line.no-cession": 2.0, "stakes.army.600.russia": 0.6, "stakes.line.zone.europe": 0.37}
EARLIER = OTHER | {"talks.consistent_expectations": 0}


@pytest.mark.parametrize("shift", [0.0, 0.2, 0.65])
@pytest.mark.parametrize("settings", [{}, OTHER, EARLIER], ids=["shipped", "other", "earlier"])
def test_gains_match_an_independent_calculation(settings, shift):
    """Cover different outcomes per party, and earlier power shifts both below and above the package's."""
    worth = np.random.default_rng(1).uniform(0, 1, (4, len(PACKAGES), len(FEATURES)))
    for (place, party), found in np.ndenumerate(gains(settings, worth, shift=shift)):
        features = dict(zip(FEATURES, worth[party, place], strict=True))
        expected = by_hand(party, PACKAGES[place], features, values(settings), shift)
        assert found == pytest.approx(expected, abs=1e-12)


def test_gains_from_territory_scale_with_the_remaining_disputed_area():
    weight = {p: float(values({})[f"weight.{PARTIES[p].lower()}.ground"]) for p in (RUSSIA, UKRAINE)}
    more, less = (gains({}, worth_of(4), km2=km2) for km2 in (5000.0, 3000.0))
    assert (more - less)[0] == pytest.approx(0.0)
    assert (more - less)[1] == pytest.approx([0.5 * 2 * weight[RUSSIA], -0.6 * 2 * weight[UKRAINE], 0.0, 0.0])


def test_by_default_only_russia_has_absolute_red_lines():
    whole = space_of()
    found = Preferences(whole, shipped({}), worth_of(whole.size + 1)).gains(KM2)
    own = {"deployment": ("none",), "sequence": ("comprehensive",), "line": ("zone", "withdrawal")}
    assert np.array_equal(found[:, RUSSIA] > REFUSED, whole.has(own))
    assert (np.delete(found, RUSSIA, axis=1) > REFUSED).all()


def test_russia_does_not_refuse_unavoidable_or_obsolete_red_lines():
    first = space_of("line guarantee")  # all have the cease-fire first
    known = Preferences(first, shipped({}), worth_of(first.size + 1))
    assert np.array_equal(known.gains(KM2)[:, RUSSIA] == REFUSED, first.has({"line": ("current",)}))
    assert (known.gains(0.0) > REFUSED).all()


def test_the_territorial_claim_lowers_russian_gains_while_the_area_is_disputed():
    modest, demanding = ({"weight.russia.aims": share} for share in (0.0, 1.0))
    less = gains(modest, worth_of(4)) - gains(demanding, worth_of(4))
    assert less[0, RUSSIA] == pytest.approx(values({})["weight.russia.ground"] * KM2 / 1000.0)
    assert (less[:, RUSSIA] > 0.0).all() and not np.delete(less, RUSSIA, axis=1).any()
    assert np.array_equal(gains(modest, worth_of(4), km2=0.0), gains(demanding, worth_of(4), km2=0.0))


def test_a_red_line_is_a_cost_or_a_refusal():
    cost, absolute = gains({}, worth_of(4)), gains({"talks.red_lines": "absolute"}, worth_of(4))
    free = gains({f"red_line.{line.name}": 0.0 for line in red_lines()}, worth_of(4))
    crossed = {(1, UKRAINE), (2, RUSSIA), (2, US), (3, UKRAINE)}
    for place in range(4):
        for party in range(4):
            if (place, party) in {(0, RUSSIA), (1, RUSSIA)}:  # what crosses these is priced by its stakes
                assert absolute[place, party] == REFUSED and cost[place, party] == free[place, party]
            elif (place, party) in crossed:
                assert absolute[place, party] == REFUSED and cost[place, party] < free[place, party]
            else:
                assert absolute[place, party] == cost[place, party] == free[place, party]


def test_a_shift_of_power_affects_only_the_value_of_renewed_war():
    calm = [gains({"forecast.shift": s}, worth_of(4, violence=0.3, direct_war=0.1)) for s in (0.0, 0.5)]
    assert np.array_equal(*calm)
    brings = worth_of(4, **{"return": 0.6, "shifted": 0.4})
    before, after = (gains({"forecast.shift": shift}, brings) for shift in (0.0, 0.5))
    assert (after[:, UKRAINE] < before[:, UKRAINE]).all() and (after[:, RUSSIA] > before[:, RUSSIA]).all()
    assert np.array_equal(after[:, [US, EUROPE]], before[:, [US, EUROPE]])


def test_delay_is_discounted_by_time_and_by_the_possible_end_of_the_war():
    settings = {"weight.russia.discount": 0.4, "forecast.years": 5.0}
    known = Preferences(space_with(PACKAGES), values(settings), worth_of(4))
    assert known.waiting(RUSSIA, 0.7) == pytest.approx(math.exp(-(0.4 + 0.2) * 0.7))
    assert known.waiting(UKRAINE, 0.7) == pytest.approx(math.exp(-(0.08 + 0.2) * 0.7))


def test_the_front_moves_week_by_week_and_takes_donetsk_while_it_is_there():
    def draw(stream: int, actor: int, index: int) -> tuple[float, float]:
        return uniforms(5, 0, 0, stream, actor, index)

    v = values({"forecast.tempo_sigma": 0.5})
    whole, parts = Front(0.0, 5500.0), Front(0.0, 5500.0)
    for week in range(200):
        whole.advance(v, week * WEEK, (week + 1) * WEEK, draw)
        parts.advance(v, week * WEEK, week * WEEK + WEEK // 3, draw)
        parts.advance(v, week * WEEK + WEEK // 3, (week + 1) * WEEK, draw)
    assert whole.taken == pytest.approx(parts.taken) and whole.donetsk == pytest.approx(parts.donetsk)
    mean = 7.0 * math.exp(0.5**2 / 2) * 1400
    sd = 7.0 * 7 * math.sqrt((math.exp(0.25) - 1) * math.exp(0.25) * 200)
    assert abs(whole.taken - mean) < 4 * sd
    assert whole.donetsk == pytest.approx(max(0.0, 5500.0 - 0.6 * whole.taken))
    faster, same = Front(0.0, 5500.0, shift=0.3), Front(0.0, 5500.0)
    assert faster.advance(v, 0, WEEK, draw) == pytest.approx(1.3 * same.advance(v, 0, WEEK, draw))


def drawn_with(seed: int, replication: int, settings: dict[str, Any] | None = None) -> dict[str, Any]:
    given = settings or {}
    return drawn(values(given), frozenset(given), lambda *at: uniforms(seed, 0, replication, *at))


@pytest.mark.slow
def test_drawn_values_lie_in_their_ranges_and_follow_their_distribution_independently():
    """A mean is held to four standard errors, a distribution to p > 1e-4 (fixed seed)."""
    found = [drawn_with(11, replication) for replication in range(400)]
    for key, spec in schema().items():
        sample = {row[key] for row in found}
        if not is_drawn(key):
            assert sample == {values({})[key]}
            continue
        low, high = float(spec.low or 0.0), float(spec.high or 0.0)
        assert len(sample) == 400 and low <= min(sample) and max(sample) <= high
        theory = stats.triang((float(spec.value) - low) / (high - low), loc=low, scale=high - low)
        assert abs(np.mean(list(sample)) - theory.mean()) < 4 * theory.std() / math.sqrt(400)
        assert stats.kstest(list(sample), theory.cdf).pvalue > 1e-4, key
    table = np.array([[row[key] for row in found] for key in schema() if is_drawn(key)])
    assert np.abs(np.corrcoef(table) - np.eye(len(table))).max() < 5.0 / math.sqrt(400)
    for key in ("weight.us.direct_war", "stakes.army.600.russia", "red_line.no-cession", "forecast.years"):
        assert is_drawn(key)
    drawn_forecast = {key for key in schema() if key.startswith("forecast.") and is_drawn(key)}
    assert drawn_forecast == {f"forecast.{name}" for name in ("years", "tempo", "shift", "optimism")}


def test_preference_draws_are_indexed_by_parameter_key():
    asked = []
    drawn(values({}), frozenset(), lambda *at: asked.append(at) or (0.5, 0.5))
    keys = [key for key in schema() if is_drawn(key)]
    assert asked == [(draws.PREFERENCE, 0, zlib.crc32(key.encode())) for key in keys]
    assert len(set(asked)) == len(keys)


def test_an_explicit_setting_is_not_sampled_and_changes_no_other_draw():
    free, fixed = drawn_with(3, 4), drawn_with(3, 4, {"forecast.years": 1.5, "red_line.no-cession": 0.9})
    changed = {key for key in free if free[key] != fixed[key]}
    assert changed == {"forecast.years", "red_line.no-cession"}
    assert fixed["forecast.years"] == 1.5 and fixed["red_line.no-cession"] == 0.9


VETOED = space_of("line guarantee term deployment monitoring")


def names(mask: np.ndarray, issue: str) -> set[str]:
    number = [i.name for i in issues()].index(issue)
    return {issues()[number].options[k].name for k in np.unique(VETOED.choices[mask, number])}


def test_europe_withholds_its_forces_and_nothing_else():
    worse, better = np.full(VETOED.size, -0.01), np.zeros(VETOED.size)
    assert admitted_by_europe(VETOED, better).all()
    left = admitted_by_europe(VETOED, worse)
    assert names(left, "guarantee") == {"observe-only", "none"} and names(left, "deployment") == {"none"}
    assert left.sum() == VETOED.has({"guarantee": ("observe-only", "none")}).sum()


def test_the_united_states_withholds_its_part_and_may_tie_it_to_donbas():
    worse, better = np.full(VETOED.size, -0.01), np.zeros(VETOED.size)
    assert admitted_by_us(VETOED, better, "none").all()
    left = admitted_by_us(VETOED, worse, "none")
    assert names(left, "guarantee") == {"observe-only", "none", "multi-tier-europe"}
    assert names(left, "monitoring") == {"observers", "joint"} and names(left, "line") == names(~left, "line")
    tied = admitted_by_us(VETOED, better, "donbas")
    ruled_out = VETOED.has(
        {"line": ("current",), "guarantee": ("ad-hoc", "multi-tier", "collective-defence")}
    )
    assert np.array_equal(~tied, ruled_out)
    assert not (admitted_by_us(VETOED, worse, "donbas") & ~left).any()


def test_every_issue_states_how_long_its_value_lasts():
    lasts = {issue.name: issue.lasts for issue in issues()}
    assert {name for name, how in lasts.items() if how == "for good"} == {"line", "sequence"}
    guarded = {name for name, how in lasts.items() if how == "guarantee"}
    assert guarded == {"guarantee", "term", "deployment", "binding"}
    assert set(lasts.values()) == {"for good", "peace", "guarantee"}
