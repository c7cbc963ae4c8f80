"""What a class needs for one seed: a role card for each party, and the teacher's answer key."""

from __future__ import annotations

from pathlib import Path

from agents.talks.preferences import Floats
from ceasefire.game.exercise import content
from ceasefire.game.exercise.debrief import signable_drafts
from ceasefire.game.exercise.facts import Facts
from ceasefire.game.exercise.lessons import GUARANTEE_NAMES
from ceasefire.game.exercise.screens import FIRM_RUSSIA, FLEXIBLE_RUSSIA, stated_red_lines
from ceasefire.game.guarantees import DRAFT_ISSUES, DRAFTS, GUARANTEES, europe_objections
from ceasefire.game.order_effects import CEASEFIRES, seeks_decisive
from ceasefire.game.talks_game import ROUNDS, WEEKS_APART
from ceasefire.game.treaties import TREATIES
from environment.support.formatting import listed
from environment.support.toml_files import read_toml
from environment.talks.packages import EUROPE, PARTIES, PRINCIPALS, RUSSIA, UKRAINE

ROLES = Path(__file__).with_name("roles.toml")
HEADINGS = {
    "interests": "Your interests",
    "constituency": "Whom you answer to",
    "arguments": "Arguments that you can use",
    "red_lines": "Your red lines",
    "decisions": "What you decide",
}
WEIGHTS = {0.5: "Very much", 0.2: "Much", 0.05: "A little", 0.0: "Hardly"}
"""How much an issue matters, by the least gap in war-years between its best and its worst option."""


def cards(facts: Facts, seed: int, firm: bool) -> content.Cards:
    """Return a card for each party. Its ranking and its private advice come from the seed's first round."""
    roles, (_, gains) = read_toml(ROLES), facts.rounds(seed, firm)[0]
    found: list[content.Card] = []
    for party, name in enumerate(PARTIES):
        role = dict(roles[name])
        role["red_lines"] = [*stated_red_lines(name), *role["red_lines"]]
        role["decisions"] = [*role["decisions"], *_advice(gains, party)]
        found.append(
            {
                "party": role["title"],
                "passages": [{"title": title, "text": role[key]} for key, title in HEADINGS.items()],
                "ranking": _ranking(gains[:, party]),
            }
        )
    return {
        "cards": found,
        "rules": f"There are {ROUNDS} rounds, each {WEEKS_APART} weeks of war apart. Keep this card to yourself; you "
        f"may say anything about it. {FIRM_RUSSIA if firm else FLEXIBLE_RUSSIA}",
        "heads": ["Issue", "It matters", "Best", "Second", "Worst"],
        "note": "The ranking is the model's for this seed, averaged over all drafts, and includes what each term does "
        "to the cease-fire. The rest is written for role-play: it quotes no government, and endorses no argument.",
    }


def _ranking(gains: Floats) -> list[list[str]]:
    """Return a row for each issue, the weightiest first: its name, how much it matters, and its options by rank."""
    rows = []
    for key, issue in DRAFT_ISSUES.items():
        means = {
            term.label: gains[[draft.terms[key] == term.name for draft in DRAFTS]].mean()
            for term in issue.options
        }
        gap = max(means.values()) - min(means.values())
        weight = next(words for least, words in WEIGHTS.items() if gap >= least)
        name = "Guarantee" if key == "guarantee" else issue.name
        rows.append((gap, [name, weight, *sorted(means, key=means.__getitem__, reverse=True)]))
    return [row for _, row in sorted(rows, reverse=True)]


def _accepted(gains: Floats, side: int) -> str:
    """Say how many combinations of the other terms a side accepts under each guarantee."""
    counts = (gains[:, side] >= 0.0).reshape(len(TREATIES), -1).sum(axis=0)
    return listed(
        [f"{count} with {GUARANTEE_NAMES[name]}" for name, count in zip(GUARANTEES, counts, strict=True)]
    )


def _advice(gains: Floats, party: int) -> list[str]:
    """Tell a delegate how much room the government at home leaves."""
    if party in PRINCIPALS:
        return [
            f"Of the {len(TREATIES)} combinations of the other four terms, your government accepts "
            f"{_accepted(gains, party)}."
        ]
    if party != EUROPE:
        return []
    asked = {
        "troops on the line": ("deployment", "forward"),
        "troops behind it": ("deployment", "rear"),
        "a promise of force": ("guarantee", "force"),
    }
    stances = []
    for words, (issue, option) in asked.items():
        vetoes = [
            issue in europe_objections(draft, gains) for draft in DRAFTS if draft.terms[issue] == option
        ]
        stances.append(f"{words} in {sum(vetoes) or 'none'} of {len(vetoes)} drafts")
    return [f"Your governments block {listed(stances)}."]


def answer_key(facts: Facts, seed: int, firm: bool) -> content.AnswerKey:
    """Return what could be signed under a seed, what the guarantee does to consent, and the decisive cease-fires."""
    signable, (_, gains) = facts.signable(seed, firm), facts.rounds(seed, firm)[0]
    text = [
        f"Of the {len(TREATIES)} combinations of the other terms, Ukraine accepts {_accepted(gains, UKRAINE)} in "
        f"round 1. Russia accepts {_accepted(gains, RUSSIA)}."
    ]
    if not any(draft.guarantee == "force" for draft in signable):
        text.append("No draft with force can be signed.")
    return {
        "text": text,
        "drafts": signable_drafts(facts, seed, firm) if signable else None,
        "decisive": [number for number in CEASEFIRES if seeks_decisive(seed, number)],
    }
