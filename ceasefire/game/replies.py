"""The parties' replies to a draft, and their wording."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from agents.talks.preferences import Floats
from agents.talks.verdicts import Verdict, verdict
from ceasefire.game.decision import wrapped
from ceasefire.game.guarantees import DRAFT_ISSUES, PLACES, Draft, europe_verdict, side_verdict
from ceasefire.game.treaties import TREATIES, Treaty, treaty_space
from environment.support.formatting import listed
from environment.talks.packages import PRINCIPALS, RUSSIA

EUROPE_REASONS = {
    None: "It is willing to do what this draft asks of it.",
    "deployment": "The troops would be its own, and it prefers the same draft without them.",
    "guarantee": "It would share the risk of direct war, and prefers to promise support instead of force.",
}
WISHES = {
    "line": ("Ukraine to give up less land", "Ukraine to give up more land"),
    "deployment": ("a greater role for them", "a smaller role for them"),
    "army": ("a larger army", "a smaller army"),
    "sanctions": ("less relief", "more relief"),
    "guarantee": ("a stronger one", "a weaker one"),
}
"""What a side wants if it objects to an issue: a step towards the issue's first option, or towards its last."""
STAKES_MOVED = (
    "It would have accepted this draft in the last round, but the war has changed the stakes since."
)


@dataclass(frozen=True, repr=False)
class Reply:
    """The replies to a draft. Printing it shows them in words.

    Attributes
    ----------
    treaty : Treaty
        The draft, as a named tuple of its four options.
    verdicts : tuple of Verdict
        Russia's and Ukraine's, each with ``accepts``, the issue of its ``objection``, whether a change to that issue
        alone would do (``close``), and the issues on which the draft crosses its ``red_lines``.
    guarantee : str or None
        The draft's guarantee, if it has one.
    europe : Verdict or None
        Europe's verdict on a draft with a guarantee. It may object to ``"deployment"`` or ``"guarantee"``.
    directions : tuple of int
        For each side, the way in which it wants the issue of its objection to move: -1 towards the issue's first
        option, 1 towards its last, and 0 without an objection.
    want_stronger : tuple of str
        The sides that object to the guarantee because they want a stronger one, and not a weaker one.
    changed_mind : tuple of str
        The sides that object to the draft, but would have accepted it in the previous round.
    """

    treaty: Treaty
    verdicts: tuple[Verdict, ...]
    guarantee: str | None = None
    europe: Verdict | None = None
    directions: tuple[int, ...] = (0, 0)
    changed_mind: tuple[str, ...] = ()

    @property
    def draft(self) -> Draft | Treaty:
        """The treaty with its guarantee, or the treaty alone if none was proposed."""
        return Draft(self.treaty, self.guarantee) if self.guarantee else self.treaty

    @property
    def want_stronger(self) -> tuple[str, ...]:
        """The sides that object to the guarantee because they want a stronger one."""
        wishes = zip(self.verdicts, self.directions, strict=True)
        return tuple(said.side for said, step in wishes if said.objection == "guarantee" and step < 0)

    @property
    def all_verdicts(self) -> tuple[Verdict, ...]:
        """Both sides' verdicts, followed by Europe's if it was asked."""
        return (*self.verdicts, self.europe) if self.europe else self.verdicts

    @property
    def agreed(self) -> bool:
        """Whether both sides accept, and Europe does not object."""
        return all(each.accepts for each in self.all_verdicts)

    @property
    def words(self) -> list[str]:
        """Each verdict and its reason, as sentences."""
        return [". ".join(verdict_words(self, each)) for each in self.all_verdicts]

    def __repr__(self) -> str:
        return wrapped(self.words)


def reply_to(treaty: Treaty, gains: Floats) -> Reply:
    """Return the replies to a draft, given the parties' gains from the `TREATIES` with shape (81, parties)."""
    place = TREATIES.index(treaty)
    verdicts = tuple(verdict(treaty_space(), gains[:, side], place, side) for side in PRINCIPALS)
    directions = tuple(_direction(treaty, gains, side, verdicts[side]) for side in PRINCIPALS)
    return Reply(treaty, verdicts, directions=directions)


def reply_with_guarantee(draft: Draft, gains: Floats) -> Reply:
    """Return the replies to a draft, given the parties' gains from the `DRAFTS` with shape (243, parties)."""
    verdicts = tuple(side_verdict(draft, gains, side) for side in PRINCIPALS)
    directions = tuple(_direction(draft, gains, side, verdicts[side]) for side in PRINCIPALS)
    return Reply(draft.treaty, verdicts, draft.guarantee, europe_verdict(draft, gains), directions)


def _place(draft: Draft | Treaty) -> int:
    return PLACES[draft] if isinstance(draft, Draft) else TREATIES.index(draft)


def _direction(draft: Draft | Treaty, gains: Floats, side: int, said: Verdict) -> int:
    """Return a side's entry in `Reply.directions`.

    It points to the nearest option that would win the signature, or else to the one that helps most. If another red
    line leaves all options refused, it points to the side's own end of the issue.
    """
    if said.objection is None:
        return 0
    issue, names = said.objection, [term.name for term in DRAFT_ISSUES[said.objection].options]
    own = names.index(draft.terms[issue])
    others = {
        k: gains[_place(draft.with_term(issue, name)), side] for k, name in enumerate(names) if k != own
    }
    enough = [k for k, gain in others.items() if gain >= 0.0]
    own_end = 1 if side == RUSSIA else -1
    best = max(others, key=lambda k: (others[k], own_end * k))
    wanted = min(enough, key=lambda k: (abs(k - own), others[k]), default=best)
    return 1 if wanted > own else -1


def reply_in_round[D: Draft | Treaty](
    reply_at: Callable[[D, Floats], Reply], draft: D, rounds: Sequence[tuple[float, Floats]], index: int
) -> Reply:
    """Return the replies to a draft in one of the `rounds`, given `reply_to` or `reply_with_guarantee`."""
    reply = reply_at(draft, rounds[index][1])
    if index == 0:
        return reply
    earlier_gains = rounds[index - 1][1][_place(draft)]
    changed_mind = tuple(
        said.side
        for side, said in zip(PRINCIPALS, reply.verdicts, strict=True)
        if not said.accepts and earlier_gains[side] >= 0.0
    )
    return replace(reply, changed_mind=changed_mind)


def verdict_words(reply: Reply, said: Verdict) -> tuple[str, str]:
    """Return one of a reply's verdicts as a title without a full stop, and its reason."""
    if said == reply.europe:
        title = f"objects to {DRAFT_ISSUES[said.objection].topic}" if said.objection else "accepts"
        return f"Europe {title}", EUROPE_REASONS[said.objection]
    if said.accepts or said.objection is None:
        reason = "It prefers this draft to more war."
        if said.red_lines:
            noun = "red lines" if len(said.red_lines) > 1 else "red line"
            topics = listed([DRAFT_ISSUES[issue].topic for issue in said.red_lines])
            reason = f"It prefers this draft to more war, despite its {noun} on {topics}."
        return f"{said.side} accepts", reason
    if said.close:
        reason = "A change on this issue alone would win its signature."
    else:
        reason = "No single change would be enough."
    if said.side in reply.changed_mind:
        reason = f"{STAKES_MOVED} {reason}"
    wish = f"It wants {WISHES[said.objection][reply.directions[reply.verdicts.index(said)] > 0]}."
    if said.objection == "guarantee":
        return f"{said.side} objects to the guarantee", f"{wish} {reason}"
    if said.objection in said.red_lines:
        wish = f"This crosses its red line. {wish}"
    return f"{said.side} objects to the term on {DRAFT_ISSUES[said.objection].topic}", f"{wish} {reason}"
