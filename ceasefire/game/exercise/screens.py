"""The content of the exercise's screens up to the signing, as plain data for JSON."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from functools import partial
from typing import Any

from agents.talks.preferences import REFUSED, Floats
from agents.talks.verdicts import Verdict
from analysis.wording.phrases import capital
from ceasefire.game.crises import MOST_CRISES
from ceasefire.game.exercise import content
from ceasefire.game.exercise.facts import Facts, draft_digits, response_digits
from ceasefire.game.exercise.figures import COST, LABELS, estimate_cells, runs_note, with_rounds
from ceasefire.game.guarantees import DRAFT_ISSUES, DRAFTS, Draft, guarantee_words
from ceasefire.game.replies import Reply, reply_in_round, reply_with_guarantee, verdict_words
from ceasefire.game.talks_game import ROUNDS, WEEKS_APART
from ceasefire.game.treaties import TREATIES, Term, Treaty, treaty_space
from environment.support.formatting import counted, format_points, listed
from environment.talks.packages import PARTIES, PRINCIPALS, red_lines

type Part = Mapping[str, Any]
"""Any part of the exercise. `game.exercise.content` names their fields."""

ACTS = {
    "Talks": "Find terms, and a guarantee, that Russia, Ukraine and Europe accept.",
    "Three years": "Keep your word, or break it.",
    "Debrief": "See what else was possible.",
}
FLEXIBLE_RUSSIA = (
    "This play assumes a flexible Russia, which crosses its red lines at a price and does not regard the rest of "
    "Donetsk oblast as its due."
)
FIRM_RUSSIA = (
    "This play assumes a firm Russia, which never crosses its red lines and regards most of the rest of Donetsk oblast "
    "as its due."
)
ASSUMPTIONS = {
    "flexible": f"{FLEXIBLE_RUSSIA} Its public position is firmer.",
    "firm": FIRM_RUSSIA,
}
RULES = (
    "Each side signs only if it prefers your draft to more war. What each term is worth to it is hidden. You have "
    f"{ROUNDS} rounds, {WEEKS_APART} weeks apart, and the war goes on meanwhile."
)
GUARANTEE_TEXTS = {
    "force": "Support, and also strikes against a major attack",
    "support": "Arms, intelligence and sanctions",
    "decline": "No guarantee",
}
UNSIGNED: content.Passage = {
    "title": "A deal was on the table, and it lapsed",
    "text": ["Both sides preferred one of your drafts to more war, but it was not signed."],
}


def stated_red_lines(party: str) -> list[str]:
    """Return a party's public red lines that some drafts cross and others do not, as sentences."""
    lines = [line for line in red_lines() if line.party == party and not line.only_if_negotiated]
    at_stake = [line.said for line in lines if 0 < treaty_space().has(line.when).sum() < len(TREATIES)]
    return [f"{capital(said)}." for said in at_stake]


def opening() -> content.Opening:
    """Return what every play shows: the introduction, the goal, the brief and the issues."""
    return {
        "title": "Sign it, then live with it",
        "lead": "You lead the United States and its partners. Mediate a cease-fire between Russia and Ukraine, then "
        "guarantee it for three years.",
        "goal": "Your goal is a treaty that is signed, and lasts, at a risk that you can defend: the risk of direct "
        "war between Russia and the West.",
        "acts": [{"name": name, "text": text} for name, text in ACTS.items()],
        "note": "This exercise is about a real war. It has no score and no winner. Its events are simulated, and its "
        "numbers hold only for the model and its assumptions.",
        "earlier_model": "This game continues under model version {model}, with which it began. A new game uses the "
        "current version, whose replies and estimates may differ.",
        "rounds": ROUNDS,
        "brief": {
            "title": "Both sides have stated red lines",
            "sides": [
                {"side": PARTIES[side], "red_lines": stated_red_lines(PARTIES[side])} for side in PRINCIPALS
            ],
            "text": f"{RULES} Each reply shows how often your draft would last, and its risk.",
            "guarantee": "Your guarantee is part of the draft, and both sides assume that you will keep it. A stronger "
            "one can win Ukraine's signature and lose Russia's. Europe can block Western troops or a promise of force.",
            "assumptions": ASSUMPTIONS,
        },
        "issues": [
            {
                "key": key,
                "name": issue.name,
                "hint": issue.hint,
                "options": [_option(key, term) for term in issue.options],
            }
            for key, issue in DRAFT_ISSUES.items()
        ],
        "signed": "Your promise is now carried out for you, as long as Ukraine largely complies too. You give an order "
        f"only when monitors report that a major attack goes on, and at most {MOST_CRISES} times.",
        "again": {
            "stakes": "Play a new seed, with other hidden stakes",
            "talks": "Try these talks again",
            "doctrine": "Try another doctrine",
            "ceasefire": "Live through another cease-fire under this treaty",
            "firm": "Play against a firm Russia",
        },
    }


def _option(issue: str, term: Term) -> content.Option:
    option: content.Option = {"name": term.name, "label": term.label, "short": term.short}
    if issue == "guarantee":
        option["text"] = GUARANTEE_TEXTS[term.name]
    return option


def outlook(facts: Facts, draft: Draft) -> content.Outlook:
    """Return what a draft would bring if it were signed and its guarantee kept."""
    cells = estimate_cells(facts, draft.regime)
    share = round(100 * cells["survival"]["value"]) / 100
    return {
        **cells,
        "title": f"Under this draft, about {format_points(share)} of 100 cease-fires last three years",
        "share": share,
        "doctrine": response_digits(draft.regime.doctrine),
        "words": guarantee_words(draft.guarantee),
        "labels": LABELS,
        "note": f"{runs_note(facts)} Every promise is kept. {COST}",
    }


def talks(facts: Facts, seed: int, firm: bool) -> content.Talks:
    """Return the replies to every draft in every round, and what the debrief reveals about the stakes."""
    return talks_over(
        DRAFTS, reply_with_guarantee, facts.rounds(seed, firm), partial(facts.signable, seed), firm
    )


def talks_over[D: Draft | Treaty](
    drafts: Sequence[D],
    reply_to: Callable[[D, Floats], Reply],
    rounds: list[tuple[int, Floats]],
    signable_if_firm: Callable[[bool], Collection[D]],
    firm: bool,
) -> content.Talks:
    """Return the part ``talks`` for drafts with or without a guarantee, given each round's km2 lost and gains."""
    signable: Collection[D] = signable_if_firm(firm)
    found: list[content.Round] = []
    for number, (lost, gains) in enumerate(rounds, 1):
        delay = (
            f"Another round means {WEEKS_APART} more weeks of war, in which Ukraine would lose "
            f"{rounds[number][0] - lost:,} km². An acceptance lapses if you go on."
            if number < ROUNDS
            else ""
        )
        weeks = (number - 1) * WEEKS_APART
        lost_text = f"The war went on for {weeks} weeks during the talks, and Ukraine lost {lost:,} km²."
        found.append(
            {
                "title": f"Round {number} of {ROUNDS}",
                "lost": lost,
                "lost_text": lost_text if number > 1 else "",
                "delay": delay,
                "replies": {
                    draft_digits(draft): _reply(reply_in_round(reply_to, draft, rounds, number - 1), own)
                    for draft, own in zip(drafts, gains, strict=True)
                },
            }
        )
    accepted_in = {
        draft.words: [k for k, each in enumerate(found, 1) if each["replies"][draft_digits(draft)]["agreed"]]
        for draft in signable
    }
    notes = []
    if any(len(numbers) < ROUNDS for numbers in accepted_in.values()):
        notes.append(
            "Some drafts were acceptable in certain rounds only, because the stakes change as the front moves."
        )
    if firm:
        notes.append("A firm Russia refuses any draft that crosses its red lines, whatever it gains.")
    zone: content.Zone = {
        "title": f"The parties would have signed {len(signable) or 'none'} of the {len(drafts)} drafts",
        "text": "Each side weighed every draft against more war. Its stakes were drawn at random from assumed ranges.",
        "notes": notes,
        "drafts": [*map(draft_digits, signable)],
    }
    return {
        "rounds": found,
        "zone": zone,
        "warning": "" if signable else "In these talks no deal exists: every draft will be refused.",
        "no_deal": _no_deal(accepted_in, signable_if_firm, firm),
        "unsigned": UNSIGNED,
    }


def _reply(reply: Reply, gains: Floats) -> content.DraftReply:
    refusing = [each.side for each in reply.all_verdicts if not each.accepts]
    if refusing:
        title = f"{listed(refusing)} {'refuse' if len(refusing) > 1 else 'refuses'}"
    else:
        title = "Russia, Ukraine and Europe accept" if reply.europe else "Both sides accept"
    return {
        "title": title,
        "agreed": reply.agreed,
        "gains": [None if gains[side] <= REFUSED else float(gains[side]) for side in PRINCIPALS],
        "sides": [_side_reply(reply, each) for each in reply.all_verdicts],
    }


def _side_reply(reply: Reply, verdict: Verdict) -> content.SideReply:
    title, text = verdict_words(reply, verdict)
    return {
        "side": verdict.side,
        "accepts": verdict.accepts,
        "issue": verdict.objection,
        "title": title,
        "text": text,
    }


def _no_deal(
    accepted_in: Mapping[str, Sequence[int]],
    signable_if_firm: Callable[[bool], Collection[Draft | Treaty]],
    firm: bool,
) -> content.Passage:
    """Return the lesson of talks that end without a treaty, given the rounds of each signable draft by its words."""
    if accepted_in:
        most = max(map(len, accepted_in.values()))
        steadiest = [
            with_rounds(words, rounds) for words, rounds in accepted_in.items() if len(rounds) == most
        ]
        text = f"Both sides would have preferred these terms to more war: {steadiest[len(steadiest) // 2]}."
        return {"title": "A deal existed, but hidden stakes made it hard to find", "text": [text]}
    text = "With these stakes, at least one party refused every draft."
    if firm and (flexible := signable_if_firm(False)):
        other = f"With a flexible Russia and the same stakes, both would have signed {counted(len(flexible), 'draft')}."
        return {
            "title": "Russia's firmness left no deal to find",
            "text": [text, other, "With other stakes, even a firm Russia may sign."],
        }
    return {"title": "No mediator could have found a deal", "text": [text]}
