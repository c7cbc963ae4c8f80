"""Any framework can be the guarantee of the talks, and no package undoes one of its clauses."""

import numpy as np
import pytest
import tomli_w

from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from environment.talks.packages import code_of, package_words
from experiments.compiled import simulate_many
from experiments.settings.scenario import resolve
from experiments.talks import engine
from experiments.talks.guarantee import TROOP_MEASURES, clauses_of
from experiments.talks.one_package import calibrated_runs
from experiments.talks.setting import resolve_talks
from experiments.talks.terms import ceasefire
from tests.support import drawn_frameworks as drawn
from tests.support.dice import Dice

NO_STRIKES = {"framework.tier_3.measures.Russia": ["sanctions", "reassurance_force_sea", "military_support"]}
ON_LINE = {"framework.deployment.on_line": True}
TROOPS_ALONE = {"framework.tier_2.measures.Russia": ["reassurance_force_land"]}
SMALL = {"talks.on_the_table": "line deployment", "talks.hypotheses": 8, "worth.runs": 4, "talks.truces": 1}
ROUTES = ("settings", "scenario", "file")


def by_route(route, clauses, folder, settings=(), start="plan"):
    """Return the talks under a framework with some clauses, which are written in one of three ways."""
    settings = dict(settings)
    if route == "settings":
        return resolve_talks(start, settings=settings | clauses)
    if route == "scenario":
        (folder / "scenario.toml").write_text(tomli_w.dumps({"set": clauses}), "utf-8")
        return resolve_talks(start, str(folder / "scenario.toml"), settings)
    file = resolve(start, settings=clauses).framework.save(folder / "draft.toml", overwrite=True)
    return resolve_talks(str(file), settings=settings)


def package(setting, **options):
    [place, *_] = np.flatnonzero(setting.space.has({issue: (option,) for issue, option in options.items()}))
    return ceasefire(setting, int(setting.space.codes[place]))


def options_of(setting, issue):
    return {package_words(code)[issue] for code in setting.space.codes.tolist()}


def random_clauses(number):
    dice = Dice(179, number)
    name = dice.pick(
        ["multi-tier", "snapback", "collective-defence", "multi-tier-europe", "forward-tripwire"]
    )
    return name, drawn.patches(drawn.changed(dice, name, 0.15), name)


@pytest.mark.parametrize("number", range(3))
def test_settings_a_scenario_and_a_file_with_the_same_clauses_have_one_digest(number, tmp_path):
    name, clauses = random_clauses(number)
    assert len({by_route(route, clauses, tmp_path, start=name).digest() for route in ROUTES}) == 1


@pytest.mark.parametrize(
    "name", ["snapback", "collective-defence", "multi-tier-europe", "two-sided", "ad-hoc"]
)
def test_a_copy_of_a_built_in_framework_gives_the_talks_of_its_name(name, tmp_path):
    assert by_route("file", {}, tmp_path, start=name).digest() == resolve_talks(name).digest()


def test_settings_that_turn_the_plan_into_another_option_give_the_talks_of_that_option():
    clauses = drawn.patches(dict(drawn.shipped_values("multi-tier-europe")), "multi-tier")
    assert resolve_talks(settings=clauses).digest() == resolve_talks("multi-tier-europe").digest()


@pytest.mark.long
@pytest.mark.parametrize("number", range(5))
def test_a_random_guarantee_gives_identical_runs_as_a_name_a_file_and_settings(number, tmp_path, monkeypatch):
    name, clauses = random_clauses(10 + number)
    settings = SMALL | {"russia_position": "flexible", "talks.horizon_days": 700}

    def runs(setting):
        monkeypatch.setattr(engine, "_WORTHS", {})
        return repr([engine.simulate(setting, 1, replication) for replication in range(4)])

    assert len({runs(by_route(route, clauses, tmp_path, settings, name)) for route in ROUTES}) == 1
    assert runs(resolve_talks(name, settings=settings)) == runs(
        by_route("file", {}, tmp_path, settings, name)
    )
    assert runs(resolve_talks(name, settings=settings)) != runs(
        resolve_talks(name, settings=settings | clauses)
    )


@pytest.mark.slow
@pytest.mark.parametrize("number", range(30))
def test_a_package_changes_only_the_clauses_of_its_own_terms_and_has_troops_only_if_it_says_so(
    number, tmp_path
):
    dice = Dice(179, 100 + number)
    (tmp_path / "drawn.toml").write_text(drawn.text(drawn.generated(dice, 0.3), "drawn"), "utf-8")
    setting = resolve_talks(str(tmp_path / "drawn.toml"))
    own, plan = (clauses_of(each) for each in (setting.guarantee.framework, frameworks.load("plan")))
    monitors = clauses_of(frameworks.load("observe-only"))
    for _ in range(6):
        code = int(dice.pick(setting.space.codes.tolist()))
        words, signed = package_words(code), ceasefire(setting, code).framework
        measures = {measure for tier in signed.tiers for measure in tier.measures.Russia.value}
        allowed = {key for key in own if key.startswith(("monitoring", "attribution"))}
        allowed = {key for key in allowed if own[key] in (plan[key], monitors[key])}
        if words["deployment"] == "none":
            assert not measures & TROOP_MEASURES and not signed.deployment.on_line.value
            tiers = setting.guarantee.framework.tiers
            assert (
                measures == {each for tier in tiers for each in tier.measures.Russia.value} - TROOP_MEASURES
            )
            allowed |= {key for key in own if key.startswith(("tier_", "binds", "deployment.on_line"))}
        else:
            assert signed.deployment.on_line.value == (words["deployment"] == "forward")
            allowed |= set() if own["deployment.on_line"] else {"deployment.on_line"}
        if "Ukraine" not in own["binds"] and words["binding"] == "two-sided":
            allowed |= {key for key in own if key.endswith(("binds", "measures.Ukraine"))}
        assert {key for key, value in own.items() if clauses_of(signed).get(key) != value} <= allowed


@pytest.mark.slow
@pytest.mark.parametrize("route", ROUTES)
def test_forbidden_strikes_stay_forbidden_in_a_package_without_troops(route, tmp_path):
    def risk(setting):
        return simulate_many(package(setting, deployment="none"), 1, range(40))["war_risk"].sum()

    assert risk(resolve_talks()) > 0
    assert risk(by_route(route, NO_STRIKES, tmp_path)) == 0


def test_a_scenarios_clauses_apply_to_every_option_of_a_negotiated_guarantee(tmp_path):
    setting = by_route("scenario", NO_STRIKES, tmp_path, {"talks.guarantee": "negotiated"})
    for guarantee in ("multi-tier", "ad-hoc"):
        signed = package(setting, guarantee=guarantee, deployment="none").framework
        assert signed.tier_3.measures.Russia.value == ("sanctions", "military_support")


@pytest.mark.parametrize("route", ROUTES)
def test_troops_on_the_line_are_forward_or_removed(route, tmp_path):
    setting = by_route(route, ON_LINE, tmp_path)
    assert options_of(setting, "deployment") == {"none", "forward"}
    for deployment in ("none", "forward"):
        assert (
            package(setting, deployment=deployment).digest()
            == package(resolve_talks(), deployment=deployment).digest()
        )
    with pytest.raises(BadInput, match=r"none or forward, because .* has its troops on the line"):
        by_route(route, ON_LINE, tmp_path, {"table.deployment": "rear"})


def test_a_guarantee_that_binds_ukraine_keeps_its_own_measures_in_every_package():
    setting = resolve_talks("two-sided", settings={"framework.tier_3.measures.Ukraine": ["formal_warning"]})
    assert options_of(setting, "binding") == {"two-sided"}
    assert package(setting).framework.tier_3.measures.Ukraine.value == ("formal_warning",)


def test_a_guarantee_without_troops_puts_none_on_the_table():
    assert options_of(resolve_talks("snapback"), "deployment") == {"none"}


def test_a_removed_tier_is_removed_once():
    for deployment in ("none", "rear"):
        assert (
            len(
                package(
                    resolve_talks(settings={"framework.tier_2": "none"}), deployment=deployment
                ).framework.tiers
            )
            == 2
        )


def test_a_tier_of_troops_goes_with_them_and_later_tiers_keep_their_settings():
    setting = resolve_talks(settings=TROOPS_ALONE | {"reliability.tier_2": 0.1, "reliability.tier_3": 0.9})
    signed = package(setting, deployment="none")
    assert [tier.trigger.value for tier in signed.framework.tiers] == ["breach", "expanded"]
    assert signed.values["reliability.tier_2"] == 0.9


@pytest.mark.parametrize(
    ("framework", "clauses", "option"),
    [
        ("snapback", {}, "multi-tier"),
        ("snapback", {"framework.tier_2.called": ["coalition"]}, "multi-tier-europe"),
        ("collective-defence", {"framework.tier_2.required_strength": 0.2}, "collective-defence"),
        ("ukraine-acts", {}, "observe-only"),
    ],
)
def test_the_direct_stakes_follow_what_a_guarantee_promises(framework, clauses, option):
    assert options_of(resolve_talks(framework, settings=clauses), "guarantee") == {option}


@pytest.mark.parametrize(
    ("framework", "settings", "message"),
    [
        ("snapback", {"talks.guarantee": "negotiated"}, "these talks negotiate the guarantee"),
        ("plan", {"table.term": "50"} | NO_STRIKES, "these talks negotiate the guarantee"),
        ("snapback", {"talks.given_framework": "ad-hoc"}, "beside a framework"),
        ("plan", {"talks.given_framework": "snapback"}, "--framework snapback"),
        ("plan", {"russia_position": "flexible", "talks.red_lines": "absolute"}, "the first sets the second"),
    ],
)
def test_settings_that_contradict_each_other_are_refused(framework, settings, message):
    with pytest.raises(BadInput, match=message):
        resolve_talks(framework, settings=settings)


@pytest.mark.slow
def test_the_number_of_troops_changes_no_run_of_a_package_without_them():
    usual = package(resolve_talks(), deployment="none")
    assert package(resolve_talks(settings={"troops": "60k"}), deployment="none").digest() == usual.digest()
    larger = resolve(usual.framework, settings={"troops": "60k", "entry.term_days": 5479.0})
    before, after = (simulate_many(each, 1, range(60)) for each in (usual, larger))
    assert all(
        np.array_equal(before[name], after[name]) for name in ("days_survived", "violence", "war_risk")
    )


@pytest.mark.long
def test_a_package_with_troops_in_the_rear_gives_the_runs_of_the_guarantees_own_cease_fire():
    """The clauses are of the kind that a design chooses. No run of 2,000 may differ."""
    choice = {"framework.tier_3.decision": "each", "framework.tier_2": "none", "troops": 60000}
    choice |= {"framework.deployment.half_life_days": 0}
    setting = resolve_talks(settings=choice)
    code = code_of({"guarantee": "multi-tier", "term": "15", "deployment": "rear"})
    signed, own = ceasefire(setting, code, {"scenario.days": 365.0}), resolve(settings=choice)
    assert np.array_equal(*(calibrated_runs(each, 1, 2000)["days_survived"] for each in (signed, own)))


def test_without_assumed_effects_the_three_terms_leave_the_cease_fire_unchanged():
    terms = {"sequence": "comprehensive", "sanctions": "phased", "monitoring": "joint"}
    off = resolve_talks(settings={"talks.assumed_effects": 0})
    assert package(off, **terms).digest() == package(off).digest()
    assert package(off, army="600").digest() != package(off).digest()
    for issue, option in terms.items():
        assert package(resolve_talks(), **{issue: option}).digest() != package(off).digest()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("position", "settings"),
    [("firm", {}), ("flexible", {"talks.red_lines": "cost", "weight.russia.aims": 0})],
)
def test_russias_position_gives_the_runs_of_the_settings_for_which_it_stands(position, settings):
    small = SMALL | {"talks.meetings": 1, "talks.horizon_days": 200}
    plain, spelled_out = (
        resolve_talks(settings=small | each) for each in ({"russia_position": position}, settings)
    )
    assert repr(engine.simulate(plain, 1, 0)) == repr(engine.simulate(spelled_out, 1, 0))
