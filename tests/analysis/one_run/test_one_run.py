"""One cease-fire: its history from the event log, the explanation of its ending, and its summary."""

import re
from collections import Counter

import pytest

from analysis.formats.terminal import story_text
from analysis.one_run.choices import REASONS_TO_DECLINE
from analysis.one_run.explanation import (
    chance_of_holding,
    counterfactuals,
    explain_ending,
    negligible_change,
    reason,
    with_settings,
)
from analysis.one_run.history import (
    CONFIRMED,
    FALSE_REPORT,
    STRAY_FIRE,
    WRONG_PARTY,
    CeasefireHistory,
    simulate_history,
)
from analysis.one_run.shortfall import shortfall
from analysis.one_run.summary import LINES, _fitted_lines, outcome_lines
from ceasefire.api.single import run as single_run
from ceasefire.page.request import CeasefireRequest, explanation, playback
from environment.narration.choice_words import AGAINST
from environment.support.platforms import WIDEST
from experiments.compiled import run, simulate_many
from experiments.settings.scenario import resolve, without_response
from tests.support.command_line import ceasefire
from tests.support.event_logs import event
from tests.support.scripted_runs import ONE_TIER


def summary_lines(history, other=None, explanation=None):
    return story_text(_fitted_lines(history, other, explanation, "")).split("\n")


def simulated(*events, framework="multi-tier", ending="survived", **outcomes):
    known = {"ending": ending, "days_survived": 30.0, "violence_before": 1.0, "recorded_per_day": 5.0}
    return CeasefireHistory(resolve(framework), 1, 0, events, known | outcomes)


def summary_text(history):
    return " ".join(" ".join(summary_lines(history)).split())


def requested(tier):
    """The strength that a tier of the plan calls."""
    world = resolve().world
    return sum(world.weight[state] for state in world.tiers.called[0][tier - 1])


SHELLING = (
    event(10, "violation_begins", "Russia", level=2),
    event(15, "violation_escalates", "Russia", level=5),
    event(20, "case_opened", "Russia", case=1, clock=10, evidence=4),
    event(25, "violation_begins", "Ukraine", level=3, source="retaliation"),
    event(40, "halted", "Russia"),
    event(41, "violation_ends", "Ukraine"),
    event(60, "case_closed", "Russia", case=1),
    event(720, "ending", sector=None),
)


def test_a_case_has_its_violation_from_beginning_to_end_and_the_retaliation():
    found = simulated(*SHELLING)
    (case,), (attack, reply) = found.cases, found.violations
    assert (attack.start, attack.end, attack.level, attack.halted, reply.halted) == (10, 40, 5, True, False)
    assert (case.basis, case.breach, case.violations) == (CONFIRMED, 10, found.violations[:1])
    assert case.cause is attack and case.retaliation is reply


def test_cases_that_rest_on_an_error_are_recognised():
    found = simulated(
        event(5, "false_alarm", "monitors", evidence=1),
        event(6, "case_opened", "Russia", case=1, clock=1, evidence=1),
        event(100, "violation_begins", "Ukraine", sector="Kupiansk", level=1),
        event(110, "case_opened", "Russia", sector="Kupiansk", case=2, clock=10, evidence=2),
        event(200, "case_opened", "Russia", case=3, clock=10, evidence=3),
        event(720, "ending", sector=None),
    )
    assert [case.basis for case in found.cases] == [FALSE_REPORT, WRONG_PARTY, STRAY_FIRE]
    text = "\n".join(summary_lines(found))
    assert "a false report. No shot was fired." in text
    assert "Ukraine fired; the inquiry blamed Russia." in text


def test_the_summary_counts_the_states_that_respond():
    calls = *chooses(30, "France", "force"), *chooses(30, "Poland", "decline")
    arrived = arrives("France", 0.2)
    text = summary_text(simulated(*SHELLING[:3], *calls, arrived, *SHELLING[3:]))
    assert (
        "1 of 2 states responds, 1 with combat forces; 20% of the strength called arrives, 30% is required."
        in text
    )


@pytest.mark.slow_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize("framework", ["multi-tier", "observe-only", "article-5", "two-sided"])
def test_a_summary_begins_with_the_ending_and_fits_on_a_screen(framework):
    scenario = resolve(framework, settings={"violator": "strongly"})
    for k in range(5):
        found, alone = (simulate_history(each, 1, k) for each in (scenario, without_response(scenario)))
        why = explain_ending(found)
        assert (why is None) == (found.ending == "survived")
        lines = summary_lines(found, alone, why)
        assert len(lines) <= LINES and max(map(len, lines)) <= WIDEST
        word = {"survived": "lasted", "collapse": "collapsed", "direct_war": "direct war"}
        assert word.get(found.ending, "renounced") in lines[0]
        assert any(line.startswith("Why: ") for line in lines)


def test_the_major_attacks_in_a_history_match_the_outcome_count():
    scenario = resolve("multi-tier", settings={"violator": "strongly"})
    counted = simulate_many(scenario, 1, range(3))["violations_5"].tolist()
    told = [len(simulate_history(scenario, 1, k).expanded_attacks()) for k in range(3)]
    assert told == counted != [0, 0, 0]


@pytest.mark.slow
def test_a_history_has_the_grown_and_called_off_attacks_and_the_choices_that_the_run_counts():
    scenario, seen = resolve("multi-tier", settings={"violator": "strongly"}), Counter()
    for k in range(12):
        found = simulate_history(scenario, 1, k)
        calls = [call for case in found.cases for tier in case.tiers.values() for call in tier.calls]
        choices = [
            choice for call in calls for state, choice in call.choices.items() if state not in call.sent
        ]
        told = Counter(f"choices_{choice['option']}" for choice in choices)
        told["attacks_grown"] = sum(attack.grown for attack in found.expanded_attacks())
        told["attacks_called_off"] = sum(attack.called_off for attack in found.expanded_attacks())
        assert told == Counter({name: found.outcomes[name] for name in told})
        seen += told
    assert len(seen) == 5


def chooses(hour, state, option, *reasons, tier=2):
    """The two events of a partner's answer in case 1."""
    honoured, call = "no" if option == "decline" else "yes", {"case": 1, "tier": tier}
    return (
        event(hour, "response_decided", state, honoured=honoured, **call),
        event(hour, "option_chosen", state, option=option, reasons=list(reasons), **call),
    )


GROWING = (
    event(10, "violation_begins", "Russia", level=4),
    event(20, "case_opened", "Russia", case=1, clock=10, evidence=4),
    event(34, "revalued", "Russia", level=4, value=1.5, before=1.0),
    *chooses(34, "France", "decline", "severity"),
    *chooses(34, "Italy", "support", "pledge"),
    *chooses(34, "Spain", "decline", "severity"),
    event(82, "violation_escalates", "Russia", level=5),
    event(82, "self_defence", "Ukraine", level=5, acts="yes"),
    event(82, "tier_called_again", case=1, tier=2),
    *chooses(82, "France", "force", "severity"),
    *chooses(82, "Spain", "decline", "war_risk", "fatigue"),
    *chooses(83, "United States", "support", "war_risk", tier=3),
    *chooses(83, "France", "support", "lead", tier=3),
    event(90, "response_arrived", "France", case=1, tier=2, arrived=0.25 * requested(2)),
    event(95, "tier_delivered", case=1, tier=3),
    event(106, "revalued", "Russia", level=5, value=0.7, before=1.5),
)
"""An incursion that grows into a major attack."""


def test_the_summary_describes_an_escalating_case_in_order():
    ending = event(106, "violation_ends", "Russia"), event(720, "ending", sector=None)
    counts = {"choices_decline": 3, "choices_support": 3, "choices_force": 1, "us_support": 1}
    text = summary_text(simulated(*GROWING, *ending, **counts))
    sentences = [
        "Russia launched 1 major attack; it was called off.",
        "Russia begins a local incursion, which grows into a major attack at hour 72; "
        "it goes worse than expected, and Russia calls it off at hour 96.",
        "At hour 24 the incursion, unopposed by a substantial force, gains value.",
        "Tier 2 at hour 24: 1 state responds, and no substantial force comes.",
        "Ukraine counters the attack at once, in self-defence.",
        "Tier 2 is called again for the major attack at hour 72: 2 of 3 states respond, "
        "1 with combat forces; 25% of the strength called arrives, 30% is required. "
        "The main reasons for declining were fear of direct war (1 state) and fatigue (1 state).",
        "Tier 3 at hour 73: the United States supports without combat (it fears direct war). "
        "In all, 2 of 2 states respond, none with combat forces, in the required strength at hour 85",
        "Partners' choices: 3 to decline, 3 to support without combat, 1 to send combat forces (US: 0, 1, 0).",
    ]
    assert [sentence for sentence in sentences if sentence not in text] == []
    assert sorted(sentences, key=text.index) == sentences


def test_the_reason_names_escalation_a_second_call_and_a_lead_that_withholds_force():
    found = shortfall(simulated(*GROWING, event(202, "ending", sector=None), ending="collapse"))
    assert found.words.startswith(
        "The attack grew from a local incursion that had begun 72 hours earlier. "
        "Partners had to be called again at tier 2, 120 hours before the end. "
        "The response at tier 2 was too weak: 25% of the strength that was asked for arrived"
    )
    assert found.words.endswith(
        "The United States supported without combat (it fears direct war), so nobody sent combat forces at tier 3."
    )
    assert found.remedies[0] == "us"


def test_every_reason_to_decline_has_words():
    only_for_support = {"pledge", "neutrality", "lead", "no_combat_measures"}
    assert set(REASONS_TO_DECLINE) == set(AGAINST) - only_for_support


def test_the_list_of_outcomes_shows_choices_and_how_attacks_began_and_ended():
    outcomes = dict(run(resolve(days=1), 1, 0)[1])
    names = [name for name in outcomes if name.startswith(("choices_", "us_", "attacks_g", "attacks_c"))]
    marked = {name: 9000 + place for place, name in enumerate(names)}
    text = outcome_lines(outcomes | marked)
    assert len(names) == 8 and all(f" {number}\n" in text for number in marked.values())


def test_the_command_prints_the_summary_and_the_events_on_request():
    words = ["run", "--days", "20", "--seed", "3"]
    short, long = (ceasefire(*words, *more).stdout for more in ([], ["--events"]))
    assert short.startswith("In this simulation the cease-fire ") and "Why: " in short
    assert len(short.splitlines()) <= LINES + 2
    assert "the cease-fire takes effect" in long and "Outcome" in long


OPENED = event(110, "case_opened", "Russia", case=1, clock=10)
INQUIRY = event(105, "verification_begins", evidence=7)


def answer(state, honoured, tier=2):
    return event(150, "response_decided", state, case=1, tier=tier, honoured=honoured)


def arrives(state, share, tier=2):
    return event(155, "response_arrived", state, case=1, tier=tier, arrived=share * requested(tier))


def delivered(tier):
    return event(160, "tier_delivered", case=1, tier=tier)


def collapsed(*events, side="Russia", framework="multi-tier"):
    attack = event(100, "violation_begins", side, level=5)
    end = event(220, "ending", sector=None, ending="collapse")
    return simulated(attack, *events, end, ending="collapse", framework=framework)


@pytest.mark.parametrize(
    ("words", "events"),
    [
        ("not attributed to Russia in time", []),
        ("dismissed the report", [INQUIRY, event(106, "dismissed", evidence=7)]),
        ("attributed the attack to Ukraine", [INQUIRY, event(106, "verified", "Ukraine", evidence=7)]),
        (
            "It took 80 hours to verify who attacked. Partners were due within 72",
            [event(180, "case_opened", "Russia", case=1, clock=80)],
        ),
        ("Partners were not called", [OPENED]),
        ("Ukraine did not take the agreed local action", [OPENED, answer("Ukraine", "no", 1)]),
        ("None of 2 coalition states took part", [OPENED, answer("France", "no"), answer("Spain", "no")]),
        (
            "The response at tier 2 was too weak: none of the strength that was asked for arrived, and 30% was needed. "
            "This was because 1 of 2 coalition states declined, and 1 was still on the way",
            [OPENED, answer("France", "yes"), answer("Spain", "no")],
        ),
        (
            "at tier 3 was too weak: 32% of the strength that was asked for arrived, and 40% was needed. "
            "This was because 1 of 2 partners declined, and those who took part brought only some of their strength.",
            [
                OPENED,
                delivered(2),
                answer("United States", "yes", 3),
                answer("Spain", "no", 3),
                arrives("United States", 0.32, 3),
            ],
        ),
        ("The United States did not join", [OPENED, delivered(2), answer("United States", "no", 3)]),
        (
            "The United States did not join (it is fatigued), so",
            [OPENED, delivered(2), *chooses(150, "United States", "decline", "fatigue", tier=3)],
        ),
        (
            "The states that responded at tier 2 supported without combat.",
            [OPENED, *chooses(150, "Italy", "support", "pledge"), delivered(2), delivered(3)],
        ),
        (
            "Time ran out",
            [OPENED, *chooses(150, "Italy", "support", "no_combat_measures"), delivered(2), delivered(3)],
        ),
        ("not ready to counter the attack", [event(100, "self_defence", "Ukraine", acts="no"), OPENED]),
        ("Tier 3 was not called", [OPENED, delivered(2)]),
        ("did not halt the attack in the 60 hours that were left", [OPENED, delivered(2), delivered(3)]),
    ],
)
def test_the_reason_follows_the_event_log(words, events):
    assert words in reason(collapsed(*events))


def test_ukraine_is_not_said_to_have_stayed_idle_if_it_defended_itself():
    defends = event(100, "self_defence", "Ukraine", acts="yes")
    assert "Ukraine" not in reason(collapsed(defends, OPENED, answer("Ukraine", "no", 1)))


def test_the_reason_says_where_nobody_was_bound_to_respond():
    assert reason(collapsed(side="Ukraine")) == "Nobody was bound to respond to the attack by Ukraine."
    assert reason(collapsed(framework="observe-only")).startswith("Nobody was bound to respond")


def test_the_reason_names_a_missed_quorum():
    answers = answer("France", "yes", 1), answer("United States", "no", 1)
    found = reason(collapsed(OPENED, *answers, framework=ONE_TIER))
    assert found.startswith("Too few agreed to act: they had 21% of the strength, and 50% was needed.")


def test_the_reason_for_a_renunciation_counts_the_calls_that_fell_short():
    events = OPENED, answer("France", "no"), event(720, "ending", sector=None)
    found = reason(simulated(*events, ending="abrogation", abrogated_by="Russia"))
    assert found.endswith("Partners had been asked to respond once, and had fallen short once.")


def saving(*needed):
    """Return a fake engine in which a cease-fire lasts only if it has all the settings of one given group."""

    def engine(scenario, seed, replication):
        held = any(group.items() <= scenario.values.items() for group in needed)
        return [], {"ending": "survived" if held else "collapse", "days_survived": 9.0}

    return engine


RELIABLE, COMMITTED = {"reliability.coalition": 0.9}, {"us.initial_stance": "committed"}
CONCLUSIVE = {"verification.success": 1.0}


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("events", "needed", "words"),
    [
        ([], [RELIABLE, CONCLUSIVE], "It would have lasted with conclusive, undisputed inquiries."),
        (
            [OPENED, answer("France", "no"), answer("United States", "no", 3)],
            [RELIABLE, COMMITTED],
            "It would have lasted with the United States committed from the start.",
        ),
        (
            [],
            [COMMITTED | CONCLUSIVE],
            "None of the 6 changes tried would have saved it alone, but it would have lasted with two together: "
            "conclusive, undisputed inquiries and the United States",
        ),
        (
            [],
            [COMMITTED | CONCLUSIVE | RELIABLE],
            "None of the 6 changes tried would have saved it, nor would any two of them together.",
        ),
    ],
)
def test_the_remedy_supplies_what_was_missing_with_as_few_changes_as_possible(events, needed, words):
    assert explain_ending(collapsed(*events), saving(*needed)).remedy.startswith(words)


def test_with_monitoring_only_partners_change_only_together_with_the_plan():
    found = explain_ending(collapsed(framework="observe-only"), saving(COMMITTED))
    assert [rerun.change.key for rerun in found.reruns] == ["plan", "proof", "speed", "ukraine"]
    assert found.pair.change.key == "plan+us"
    assert found.pair.change.applied(resolve("observe-only")).framework.tiers


def test_no_counterfactual_commits_absent_partners_weakens_reliable_ones_or_changes_nothing():
    scenario = resolve("multi-tier-europe", settings={"reliability.coalition": 0.95})
    assert not {"us", "coalition"} & {each.key for each in counterfactuals(scenario)}
    scenario = resolve(settings=COMMITTED)
    assert "us" not in {each.key for each in counterfactuals(scenario)}
    assert with_settings(scenario, negligible_change(scenario)).digest() != scenario.digest()


def replications(scenario, *endings):
    """Replications with one of some endings."""
    found = simulate_many(scenario, 1, range(80))["ending"]
    return (k for k, ending in enumerate(found) if ending in endings)


@pytest.mark.slow
def test_each_rerun_is_a_clause_without_padding():
    result = single_run(replication=188)
    lines = summary_lines(result.history, result.comparison, result.explanation)
    rows = [line for line in lines if line.startswith("  if ")]
    assert len(rows) == len(result.explanation.reruns) > 1
    assert all(
        row.startswith(f"  if {each.change.words}, it ")
        for row, each in zip(rows, result.explanation.reruns, strict=True)
    )


@pytest.mark.slow
def test_reruns_change_one_thing_on_the_same_random_numbers():
    scenario = resolve("multi-tier")
    k = next(replications(scenario, "collapse", "abrogation", "direct_war"))
    reruns = explain_ending(simulate_history(scenario, 1, k)).reruns
    assert [rerun.change for rerun in reruns] == counterfactuals(scenario)
    for rerun in reruns:
        alone = simulate_many(resolve("multi-tier", settings=rerun.change.settings), 1, range(k, k + 1))
        assert (rerun.ending, rerun.days) == (alone["ending"][0], alone["days_survived"][0])
        assert rerun.fate


@pytest.mark.slow
def test_the_command_and_the_page_give_the_chance_over_many_cease_fires():
    settings = {"violator": "strongly", "scenario.days": 60}
    alone, plan = (resolve(name, settings=settings) for name in ("observe-only", "multi-tier"))
    k = next(k for k in replications(alone, "collapse") if run(plan, 1, k)[1]["ending"] == "survived")
    why = explanation(
        CeasefireRequest.parse(
            {"framework": "observe-only", "settings": settings, "replication": k, "fixed_parameters": True}
        )
    )
    assert why["saved"] == "plan" and why["remedy"].startswith("It would have lasted with the agreed plan.")
    held = [simulate_many(each, 1, range(200))["ending"].count("survived") / 2 for each in (alone, plan)]
    assert [float(share) for share in re.findall(r"([\d.]+)% \[", why["chance"])] == pytest.approx(
        held, abs=0.51
    )
    words = f"run --framework observe-only --set violator=strongly --days 60 --replication {k}"
    words += " --fixed-parameters"
    printed = " ".join(ceasefire(*words.split()).stdout.split())
    assert (
        printed.index(f"Why: {why['reason']}") < printed.index(why["remedy"]) < printed.index(why["chance"])
    )


@pytest.mark.slow
def test_a_long_horizon_skips_the_survival_estimate():
    ended = collapsed()
    found = explain_ending(ended, saving())
    ended.scenario = resolve(days=15 * 365)
    assert chance_of_holding(ended, found) == ""


def test_plain_python_skips_pairs_of_changes_and_the_survival_estimate(monkeypatch):
    monkeypatch.setattr("analysis.one_run.explanation.PLAIN", True)
    found = explain_ending(collapsed(), saving(COMMITTED | CONCLUSIVE))
    assert (found.remedy, chance_of_holding(collapsed(), found)) == (
        "None of the 6 changes tried would have saved it.",
        "",
    )


@pytest.mark.slow
def test_the_page_names_both_changes_of_a_pair():
    request = CeasefireRequest.parse({"settings": COMMITTED | RELIABLE})
    assert "90% reliable and the United States had been committed" in playback(request)["changed"]
