"""The top of the Mesa dashboard compares the opening settings with the visitor's, on the same random numbers."""

from __future__ import annotations

import re
from collections import Counter

import pytest

from agents.russia import Russia
from ceasefire.page.dashboard import pictures
from ceasefire.page.dashboard.comparison import example_heading, timelines
from ceasefire.page.dashboard.introduction import introduction
from ceasefire.page.dashboard.odds import odds
from ceasefire.page.dashboard.timeline import Attack, Response, Timeline, draw_timeline, run_to_timeline
from ceasefire.page.dashboard.visitor import KEPT_STANCE, RELIABILITY
from ceasefire.page.mesa import CONTROLS, OPENING
from environment.log import Event, record
from environment.model import CeasefireModel
from environment.narration.choice_words import reason_phrases
from tests.support.dashboard import visitor_model


def text_of(html):
    return " ".join(re.sub("<[^>]*>", " ", html).split())


def first_call_in_an_attack():
    """Return the opening model just after the partners are first asked in its first major breach, and their choices."""
    whole, model = CeasefireModel(**OPENING), CeasefireModel(**OPENING)
    attack = run_to_timeline(whole).major_attacks[0]
    choices = [record(row) for row in whole.log if row.event == Event.OPTION_CHOSEN]
    hour = next(each["t"] for each in choices if each["t"] >= attack.start)
    model.run_until(hour + 0.01)
    return model, {each["actor"]: each for each in choices if each["t"] == hour}


def test_the_commonest_reason_for_each_option_is_given_with_its_count():
    model, choices = first_call_in_an_attack()
    sentence = text_of(re.search('class="reasons">(.*?)</p>', pictures.everybody(model))[1])
    for option, verb in (
        ("decline", "declines"),
        ("support", "only supports"),
        ("force", "sends combat forces"),
    ):
        reasons = Counter(
            x for each in choices.values() if each["option"] == option for x in reason_phrases(each)
        )
        reason, count = re.search(rf"{verb} because (.*?) \((\d+) state", sentence).groups()
        assert reasons[reason] == int(count) == max(reasons.values())


def test_no_state_is_said_to_use_force():
    model, choices = first_call_in_an_attack()
    screen = text_of(pictures.everybody(model) + pictures.tiers(model) + pictures.course(model))
    assert any(each["option"] == "force" for each in choices.values())
    assert "sends combat forces" in screen and not re.search("us(e|es|ed|ing) force", screen)


def test_a_second_timeline_appears_with_other_settings_and_marks_an_averted_attack():
    model = visitor_model(OPENING)
    assert timelines(model).count('class="timeline"') == 1 and "twice" not in example_heading(model)
    model = model.after_choice(RELIABILITY, 0.6)
    assert timelines(model).count('class="timeline"') == 2 and "twice" in example_heading(model)
    assert model.own_timeline().avoided(model.opening_timeline()) and model.time == 0
    assert timelines(model).count("attack averted") == 1


def test_both_timelines_mark_the_day_that_is_played():
    model = visitor_model(OPENING)
    model = model.after_choice(RELIABILITY, 0.6)
    assert "today" not in timelines(model)
    model.run_until(73 * 24)
    assert timelines(model).count('class="today" style="left:20.00%"') == 2
    assert text_of(timelines(model)).endswith("day 73")


@pytest.mark.parametrize(
    ("framework", "steps"),
    [
        ("plan", "Ukraine acts; 35 partners each decide; the US decides"),
        ("collective-defence", "Ukraine acts; 36 partners decide together"),
        ("delegated-command", "Ukraine acts; 35 partners are committed in advance; the US decides"),
    ],
)
def test_the_introduction_says_who_decides(framework, steps):
    shown = re.findall("<b>(.*?)</b>", introduction(CeasefireModel(framework)))
    assert "; ".join(shown) == f"Russia chooses whether to attack; {steps}"


def test_the_second_timeline_is_the_run_that_is_played_and_the_first_stays():
    model = visitor_model(OPENING)
    assert model.own_timeline() == model.opening_timeline()
    model.run_until(20 * 24)
    model = model.after_choice(RELIABILITY, 0.9)
    promised = model.own_timeline()
    assert "At 41%, then 90% from day 20" in timelines(model)
    assert run_to_timeline(model) == promised != model.opening_timeline()
    assert len(promised.major_attacks) == model.outcomes()["violations_5"]
    assert model.opening_timeline() == run_to_timeline(CeasefireModel(**OPENING))


def test_a_choice_after_the_ending_shows_the_run_that_reset_starts():
    model = visitor_model(OPENING)
    model.run_to_ending()
    model = model.after_choice(RELIABILITY, 0.8)
    shown, direct = model.own_timeline(), run_to_timeline(CeasefireModel(**OPENING | {RELIABILITY: 0.8}))
    assert (shown.attacks, shown.responses) == (direct.attacks, direct.responses)
    assert "<b>At 80%</b>" in timelines(model)


def test_after_reset_both_timelines_take_the_new_random_numbers_and_the_changes_are_named():
    first = visitor_model(OPENING)
    model = type(first)(
        **OPENING | {"framework": "snapback", "violator": "high", "seed": "7", "replication": "3"}
    )
    assert model.opening_timeline() == run_to_timeline(
        CeasefireModel(**OPENING | {"seed": 7, "replication": 3})
    )
    text = text_of(timelines(model))
    assert text.startswith("At 41%, opening settings")
    assert re.search("At 41%, [^,]*napback.*incentive to attack: high", text)
    assert "picked" not in example_heading(model) and "picked" in example_heading(first)
    assert first.own_timeline() == first.opening_timeline() != model.opening_timeline()


def test_a_timeline_is_counted_and_drawn_to_scale():
    attacks = [Attack(0, 0, 5, 10.0), Attack(1, 0, 4, 20.0)]
    timeline = Timeline(100, 50, "Over.", True, attacks, [Response(10.0, 30, 15), Response(20.0, 10, 1)])
    assert timeline.summary() == "1 major attack in 50 days. Partners meet 40% of requests."
    other = Timeline(100, 100, "", attacks=[attacks[0], Attack(1, 0, 5, 21.0), Attack(2, 0, 5, 60.0)])
    assert timeline.avoided(other) == [other.attacks[1]]  # the last one came after this cease-fire had ended
    html = draw_timeline(timeline, "", 100, ())
    assert '"major" d="M100.0,22v-21.0"' in html and '"responding" d="M100.0,44v-9.5M200.0,44v-1.9"' in html
    assert 'class="war" style="left:50.00%"' in html


def test_an_agent_that_raises_ends_its_timeline_and_not_the_dashboard():
    class Faulty(Russia):
        def at_opportunity(self, situation):
            if situation.hours > 240:
                raise ValueError("<too late>")
            return 0

    model = visitor_model(OPENING | {"russia": Faulty})
    model = model.after_choice(RELIABILITY, 0.6)
    text = timelines(model)
    assert text.count("the run fails") == 2 and "&lt;too late&gt;" in text


@pytest.mark.parametrize("framework", CONTROLS["framework"]["values"])
def test_every_framework_is_introduced_and_compared(framework):
    model = visitor_model(OPENING | {"framework": framework, "days": 40})
    model = model.after_choice(KEPT_STANCE, "committed")
    assert not re.search(r"\bnan\b|None|[{}]", introduction(model) + odds(model) + timelines(model))
