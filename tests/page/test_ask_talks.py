"""The answers of Ask and of the plan designer on the talks are those of the terminal."""

import contextlib
import json
import re

import pytest

from ceasefire.page.answer import answer_tables, answer_words
from ceasefire.page.article.first_section import Control, Option
from ceasefire.page.ask import talks, talks_answers, talks_question, talks_runs
from ceasefire.page.ask.labels import Refusal
from ceasefire.page.ask.talks_controls import SEARCHED, TALKS_CONTROLS
from ceasefire.page.ask.talks_question import TalksQuestion
from ceasefire.page.tools.analysts import framework_text
from environment.talks.parameters import schema
from experiments.running import in_memory
from experiments.talks import run_cache
from experiments.talks.worth import Job
from tests.support.asked_talks import RUNS, answered, few_negotiations, in_terminal
from tests.support.outputs import web_text
from tests.support.tiers import long_except

pytestmark = pytest.mark.slow

STORED = json.loads(talks_answers.FILE.read_text("utf-8"))["answers"]
DEFAULT = "all firm 0.1 0.41"
PLAN_TEXT = framework_text({})["text"]
OWN_PLAN = {"offered": "plan", "text": PLAN_TEXT.partition("[tier_3]")[0]}


def levels(row):
    """Return a table's numbers for one guarantee, without the interval, which depends on the number of guarantees."""
    return [*row[1:3], *row[4:]]


@pytest.fixture
def few():
    with few_negotiations():
        yield


def test_the_main_guarantees_are_precomputed_and_current():
    assert not talks_answers.why_outdated()
    assert STORED.keys() == talks_answers.questions().keys() and len(STORED) == 4 * 2 * 3
    heads, *rows = STORED[DEFAULT]["tables"][0]
    assert [row[0] for row in rows] == ["Ukraine alone", "the plan", "snapback", "collective defence"]
    assert "signed and lasting" in " ".join(" ".join(heads).split()) and "Donetsk" in " ".join(heads)
    assert all("precomputed" in each["origin"] for each in STORED.values())
    assert all("--runs 400" in each["advice"][0]["command"] for each in STORED.values())


def test_the_pressures_have_the_words_of_their_values():
    usual = schema()["talks.pressure"].value
    assert [float(option.value) for option in TALKS_CONTROLS["pressure"].options] == [0, usual, 4 * usual]


@pytest.mark.parametrize("name", long_except(STORED, DEFAULT))
def test_a_precomputed_answer_has_the_current_words_for_its_runs(name):
    question, known = TalksQuestion.parse(talks_answers.questions()[name]), {}
    talks_runs.recall(question.design, known)
    assert not in_memory.missing_runs(question.design, known)
    now = web_text(answer_words(question.result(known)))
    assert web_text(STORED[name]) == now, "run `python -m ceasefire.page.ask.talks_answers`"


def test_stored_runs_give_the_numbers_of_new_ones(few):
    question = {"offered": "snapback", "pressure": "0"}
    simulated = TalksQuestion.parse(question).result({})
    assert answered(question)["numbers"] == answer_tables(simulated)["numbers"]


@pytest.mark.long
def test_stored_runs_give_the_numbers_of_the_terminal(few, tmp_path):
    question = {"offered": "snapback", "russia": "flexible", "pressure": "0.4"}
    forecast = talks.ask_talks(question | {"forecast": True})
    assert forecast["done"] == forecast["of"] == 2 * RUNS
    answer = answered(question)
    assert answer["numbers"] == in_terminal(answer, tmp_path)


def test_another_question_shares_the_stored_baseline(few):
    status = talks.ask_talks({"offered": "plan", "reliability": "0.9", "forecast": True})["status"]
    assert status == "This answer is not precomputed. It takes about 10 seconds, for 6 negotiations."


def test_an_unchanged_plan_from_the_designer_has_the_precomputed_numbers_of_ask():
    answer = answered({"offered": "plan", "text": PLAN_TEXT})
    _, alone, plan, own = answer["tables"][0]
    _, *in_ask = STORED["plan firm 0.1 0.41"]["tables"][0]
    assert [levels(alone), levels(plan)] == [*map(levels, in_ask)] and levels(own) == levels(plan)
    assert "was precomputed" in answer["origin"]


@pytest.fixture
def rough_values(few, monkeypatch, tmp_path):
    """Value packages by a few cease-fires, none of which is cached."""
    control = Control("Russia’s position", "firm", (Option("firm", "firm", {"worth.runs": 8}),))
    monkeypatch.setitem(TALKS_CONTROLS, "russia", control)
    monkeypatch.setattr(talks, "recall", lambda design, known: None)
    monkeypatch.setattr(talks, "has_all", lambda design: False)
    monkeypatch.setattr(run_cache, "folder", lambda: tmp_path / "cache")
    monkeypatch.setattr(run_cache, "_MEMORY", {})


def test_each_piece_values_a_part_of_the_packages_and_says_what_is_left(few, monkeypatch):
    jobs = []
    jobs += [Job(250, 60, jobs.pop)] * 2
    monkeypatch.setattr(talks, "_valuations", lambda design: jobs)
    assert [talks.ask_talks(OWN_PLAN)["status"] for _ in range(2)] == [
        "Valuing the possible deals: 250 cease-fires to go. About 70 seconds left …",
        "Simulating the talks: 6 negotiations to go. About 10 seconds left …",
    ]


@pytest.mark.long
def test_an_own_plan_is_valued_and_negotiated_piece_by_piece_as_in_the_terminal(rough_values, tmp_path):
    assert "cease-fires to value" in talks.ask_talks(OWN_PLAN | {"forecast": True})["status"]
    stages = []
    while "answer" not in (reply := talks.ask_talks(OWN_PLAN)):
        stages.append(reply["status"].partition(":")[0])
    assert [*dict.fromkeys(stages)] == ["Valuing the possible deals", "Simulating the talks"]

    answer = reply["answer"]
    assert "simulated on request" in answer["origin"]
    (tmp_path / "my-multi-tier.toml").write_text(OWN_PLAN["text"], "utf-8")
    assert answer["numbers"] == in_terminal(answer, tmp_path)


@pytest.mark.long
def test_the_python_code_gives_the_same_table(rough_values, tmp_path):
    answer, names = answered(OWN_PLAN), {}
    with contextlib.chdir(tmp_path):
        exec(answer["code"], names)
    assert answer_words(names["results"])["tables"] == answer["tables"]


@pytest.mark.parametrize(
    ("question", "words"),
    [
        ({"russia": "soft"}, "“Russia’s position”, which cannot be soft. Allowed: firm, flexible."),
        ({"offered": "mine.toml"}, "“framework”, which cannot be mine.toml"),
        ({"settings": {"worth.runs": 10**7}}, "a setting of a cease-fire"),
    ],
)
def test_a_bad_question_is_refused(question, words):
    with pytest.raises(Refusal, match=words):
        talks.ask_talks(question)


def test_everyday_words_concern_the_talks():
    queries = ["signed", "deal", "talks", "negotiate", "peace agreement", "land", "donetsk", "treaty"]
    assert all(re.search(SEARCHED["pattern"], query) for query in queries)
    assert not any(re.search(SEARCHED["pattern"], query) for query in ["signal", "poland", "peacekeepers"])


@pytest.mark.long
def test_answers_are_worded_again_without_simulating_unless_their_runs_are_outdated(tmp_path, monkeypatch):
    for module in (talks_runs, talks_question):
        monkeypatch.setattr(module, "RUNS", 4)
    for module in (talks_runs, talks_answers):
        monkeypatch.setattr(module, "FILE", tmp_path / module.FILE.name)
    for name in ("key", "_designs"):
        monkeypatch.setattr(talks_runs, name, getattr(talks_runs, name).__wrapped__)  # without their caches
    monkeypatch.setattr(talks_runs, "situations", lambda: [{"russia": "flexible", "pressure": "0"}])
    assert talks_answers.why_outdated() == "it has no key"
    talks_answers.renew()
    first = talks_answers.FILE.read_bytes()
    talks_answers.FILE.unlink()
    assert talks_answers.why_outdated() and not talks_runs.why_outdated()

    monkeypatch.setattr("experiments.talks.engine.unfold", None)  # any further negotiation would fail
    talks_answers.renew()
    assert talks_answers.FILE.read_bytes() == first and not talks_answers.why_outdated()
    monkeypatch.setattr(talks_runs, "situations", lambda: [{"russia": "firm", "pressure": "0"}])
    assert talks_answers.why_outdated() == "its scenarios have changed"
