"""The paragraph of an answer has one form, and is short enough for a memo. The runs are invented."""

import random
import re
from dataclasses import replace
from functools import cache
from statistics import median

import pytest

from analysis.answers.changes import ChangeResults
from analysis.wording.notes import RESTS_ON_GOOD_FAITH, Rank
from tests.support.assumptions import assumption
from tests.support.invented_results import invented
from tests.support.toy_designs import with_outcomes

SETTINGS = {
    "reliability": [0.1, 0.22, 0.41, 0.745, 0.9],
    "arrival_hours": [6, 18, 36, 72],
    "bad_faith": [0, 0.2, 0.5],
    "incentive": ["low", "medium", "high"],
    "troops": [10_000, 25_000, 60_000],
    "army": [400_000, 600_000, 1_000_000],
    "signature_day": [0, 30, 90, 180],
    "us_signature_day": [0, 90, 180],
    "state.USA.withdrawal_day": [30, 180, 400],
    "state.DEU.takes_part": [0, 1],
    "us.initial_stance": ["committed", "conditional", "disengaged"],
    "verification.delay_hours": [2, 6, 48],
    "framework.tier_2.decision": ["each", "quorum", "unanimity"],
    "framework.tier_2.deadline_hours": [24, 72, 168],
}
FRAMEWORKS = ["multi-tier", "collective-defence", "forward-tripwire", "ad-hoc", "snapback"]
QUESTIONS = 50
PLAN = {"frameworks": ["multi-tier"]}


@cache
def random_answer(seed):
    """Return the answer of a sweep, a what-if or a comparison, whose cases may or may not differ in any outcome."""
    draw = random.Random(seed)
    spread = draw.choice([0, 0.2, 0.2])

    def outcomes(_):
        return 0.65 + spread * draw.random(), 1 + 2 * spread * draw.random(), 0.05

    kind = draw.choice(["sweep", "sweep", "grid", "what-if", "what-if", "comparison"])
    keys = draw.sample(sorted(SETTINGS), 2 if kind == "grid" else 1)
    if kind == "what-if":
        before, after = (with_outcomes(PLAN, outcomes, seed=seed) for _ in range(2))
        results = ChangeResults(
            before, after.table, [{keys[0]: SETTINGS[keys[0]][0] or SETTINGS[keys[0]][1]}]
        )
    elif kind == "comparison":
        results = with_outcomes(
            {"frameworks": draw.sample(FRAMEWORKS, draw.randint(1, 4))}, outcomes, seed=seed
        )
    else:
        values = {key: draw.sample(SETTINGS[key], draw.randint(2, len(SETTINGS[key]))) for key in keys}
        results = with_outcomes({"parameters": values}, outcomes, seed=seed)
    quantity = draw.choice(["", "", "", "major_attacks"])
    return (results.about(quantity) if quantity else results).answer()


def word_count(*texts):
    return len(" ".join(texts).split())


def paragraph_words(answer):
    warnings = [note.brief for note in answer.notes if note.rank == Rank.WARNING]
    return word_count(answer.paragraph) - word_count(*warnings)


@pytest.mark.slow
def test_paragraphs_and_notes_are_short():
    answers = [*map(random_answer, range(QUESTIONS))]
    assert max(map(paragraph_words, answers)) <= 90
    assert median(map(paragraph_words, answers)) <= 70
    assert median(word_count(*answer.footnotes()) for answer in answers) <= 50


@pytest.mark.slow
def test_a_paragraph_has_no_method_and_the_notes_do_not_repeat_it():
    for answer in map(random_answer, range(QUESTIONS)):
        sentences = " ".join(answer.sentences)
        assert not re.search(r"Monte Carlo|\bruns\b|interval|tier \d|\w[._]\w+_\w", sentences), sentences
        if "Ukraine alone" not in sentences and not any(note.rank == Rank.WARNING for note in answer.notes):
            [comparator] = [note for note in answer.footnotes() if note.startswith("With Ukraine alone")]
            assert replace(answer, sentences=[*answer.sentences, comparator]).is_long
        bases = [note for note in answer.notes if note.rank == Rank.BASIS]
        assert [note for note in bases if note.brief in answer.paragraph] == bases[:1]
        notes = " ".join(answer.footnotes())
        assert not any(sentence in notes for sentence in re.split(r"(?<=\.) ", answer.paragraph))


@pytest.mark.slow
def test_good_faith_is_the_basis_only_if_nothing_is_more_specific():
    for parameters, basis in (
        ({"arrival_hours": [6, 36]}, RESTS_ON_GOOD_FAITH),
        ({"reliability": SETTINGS["reliability"][:2]}, assumption("known_reliability").brief),
    ):
        answer = with_outcomes({"parameters": parameters}, lambda _: (0.7, 1, 0.05)).answer()
        assert answer.paragraph.endswith(basis) and answer.text().count("good faith") == 1


@pytest.mark.slow
def test_what_a_long_paragraph_gives_up_is_still_printed():
    design = {"parameters": {"reliability": [0.2, 0.8]}}
    cases = (0, 0, 0.001), (400, 0, 0.009)
    short = invented(design, *cases).answer()
    settings = {"verification.delay_hours": 48, "bad_faith": 0.2, "arrival_hours": 72, "troops": 60_000}
    long = invented(design | {"settings": settings}, *cases).answer()
    assert "direct war" in short.sentences[-1] and assumption("known_reliability").brief in short.paragraph
    assert short.sentences[-1] in " ".join([long.paragraph, *long.footnotes()]) and not long.is_long
    assert len(long.paragraph.removesuffix(long.settings + ".")) < len(short.paragraph) + len(
        " These results assume that "
    )
    assert assumption("known_reliability").brief in " ".join([long.paragraph, *long.footnotes()])


@pytest.mark.slow
def test_an_effect_is_given_for_each_named_case_and_is_not_averaged():
    russias = {"knows": {}, "trusts": {"believed_reliability": 0.41}, "learns": {"beliefs.spillover": 1}}
    slopes = {"knows": 0.4, "trusts": 0.1, "learns": 0.25}
    design = {"named": {"russia": russias}, "parameters": {"reliability": [0, 0.5, 1]}}
    results = with_outcomes(
        design, lambda x: (0.5 + slopes[x["russia"]] * x["reliability"], 1, 0.05), runs=1000
    )
    rows = results.answer().sentences
    survival = results.tidy("survival").sort_values("reliability")
    for name in russias:
        [row] = [row for row in rows if f"“{name}”" in row]
        levels = re.findall(r"\b(\d+)%(?! of the time| with Ukraine)", row)
        low, middle, high = (f"{100 * x:.0f}" for x in survival.query("russia == @name")["estimate"])
        assert levels == ([low, middle, high] if name == "knows" else [low, high])
        assert ("the same change raises the share" in row) == (name != "knows")
