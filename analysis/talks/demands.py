"""Explain the replies in one negotiation by each side's demand. Figures, the web app and the dashboard share this."""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import dataclass

from agents.talks.delegations import Reply
from agents.talks.preferences import REFUSED
from analysis.talks.answer import REASONS, concessions, first_agreement, obstacle, standalone_label
from environment.log import TALKS_ENDINGS
from environment.parameters import Value
from environment.support.formatting import counted, fixed, listed
from environment.talks.model import AGREED
from environment.talks.packages import PARTIES, PRINCIPALS, Space, issue_of, package_words
from environment.talks.sentences import package_sentence
from experiments.engines import NEGOTIATORS
from experiments.talks.course import Course, Meeting
from experiments.talks.setting import CONCEDING

UNIT_NOTE = (
    "A war-year is what a year of war costs that side, so the two scales differ. The stakes are assumed."
)


def crosses_red_line(reply: Reply) -> bool:
    """Return whether a side refuses a proposal at any price, so that it has no gain to show."""
    return reply.gain <= REFUSED / 2


def states_demand(reply: Reply) -> bool:
    """Return whether a reply has a demand."""
    return not math.isnan(reply.demand)


@dataclass(frozen=True)
class Demands:
    """The proposals of one attempt at talks, with each side's gain and demand on their day.

    The attempt may be unfinished. `values` are the parameters of the talks, and `attempt` counts from 1.
    """

    space: Space
    meeting: Meeting
    values: Mapping[str, Value]
    attempt: int = 1

    @classmethod
    def of(cls, space: Space, course: Course) -> Demands:
        """Return those of the first attempt that agrees, or else of the first attempt."""
        meeting = first_agreement(course) or course.meetings[0]
        attempt = next(number for number, each in enumerate(course.meetings, 1) if each is meeting)
        return cls(space, meeting, course.values, attempt)

    @property
    def is_agreed(self) -> bool:
        """Whether both sides have accepted the last proposal."""
        return self.meeting.outcome == AGREED

    def replies(self, side: int) -> list[Reply]:
        """Return a side's replies. They have no demands if its negotiator states none."""
        replies = [both[side] for both in self.meeting.replies]
        if any(states_demand(reply) for reply in replies if not reply.is_final):
            return replies
        return [reply._replace(demand=math.nan) for reply in replies]

    @property
    def _latest(self) -> dict[int, Reply]:
        """The replies to the latest proposal by side, without that of a side that made it."""
        replies = {side: self.replies(side)[-1] for side in PRINCIPALS}
        return {side: reply for side, reply in replies.items() if not reply.is_own_offer}

    @property
    def first_refusal(self) -> int | None:
        """The first round in which the agreed terms were proposed and refused; None if there is none."""
        earlier = (russia for russia, _ in self.meeting.replies[:-1])
        return next((reply.round for reply in earlier if reply.package == self.meeting.agreed), None)

    @property
    def rounds_of_deal(self) -> list[int]:
        """The rounds that a picture circles: any `first_refusal`, and that of the agreement."""
        return list(filter(None, [self.first_refusal, self.meeting.rounds])) if self.is_agreed else []

    def finding(self) -> str:
        """Return how the attempt ends and why or, while it goes on, its latest replies."""
        meeting = self.meeting
        if self.is_agreed:
            return self._acceptance()
        if meeting.outcome >= 0:
            reason = obstacle(meeting) or REASONS[TALKS_ENDINGS[meeting.outcome]]
            return f"There is no deal after {counted(meeting.rounds, 'round')}: {reason}"
        if not meeting.replies:
            return "No proposal has been made yet"
        answers = [
            f"{PARTIES[side]} {'accepts' if x.accepts else 'refuses'}" for side, x in self._latest.items()
        ]
        return f"In round {meeting.rounds}, {listed(answers)}"

    def _acceptance(self) -> str:
        """Return why the last proposal was accepted."""
        replies = self._latest
        when = f"round {self.meeting.rounds}"
        if any(reply.is_final for reply in replies.values()):
            if any(reply.gain < 0 for reply in replies.values()):
                return f"Both sides accept the final proposal, in {when}, to avoid more war and a US penalty"
            return f"Both sides accept the final proposal, in {when}, because it is better for both than more war"
        terms = (
            f"terms that were refused in round {self.first_refusal}"
            if self.first_refusal
            else "the circled terms"
        )
        who = listed([PARTIES[side] for side in replies])
        verb = "accepts" if len(replies) == 1 else "accept"
        if not all(map(states_demand, replies.values())):
            return f"In {when}, {who} {verb} {terms}"
        if self._concede_with_time and self.meeting.rounds > 1:
            return (
                f"Both sides lower their demands as the deadline nears, until in {when} {who} {verb} {terms}"
            )
        return f"In {when}, {who} {verb} {terms}, because no demand is above their value"

    @property
    def _concede_with_time(self) -> bool:
        return all(self.values[key] in CONCEDING for key in NEGOTIATORS)

    def summary(self, side: int) -> str:
        """Return how a side's demand has moved and, after an agreement, its costliest concession."""
        name = PARTIES[side]
        demands = [reply.demand for reply in self.replies(side) if states_demand(reply)]
        sentences = []
        if demands:
            first, last = fixed(demands[0], 2), fixed(demands[-1], 2)
            verb = "falls" if demands[-1] < demands[0] else "rises"
            course = f"is {last}" if first == last else f"{verb} from {first} to {last}"
            sentences.append(f"{name}'s demand {course} war-years.")
        if self.is_agreed and (given_up := concessions(self.space, self.meeting, side)):
            costliest = given_up[0]
            issue = issue_of(costliest.issue)
            labels = {option.name: standalone_label(option) for option in issue.options}
            sentences.append(
                f"{name} concedes most on “{issue.title}”: it wanted “{labels[costliest.wanted]}”, "
                f"and accepts “{labels[costliest.agreed]}”."
            )
        return " ".join(sentences)

    def latest_proposal(self) -> str:
        """Return the terms of the latest proposal in words; empty if there is none."""
        if not self.meeting.replies:
            return ""
        reply, _ = self.meeting.replies[-1]
        return package_sentence(
            package_words(int(self.space.codes[reply.package])), self.space.guarantee_title
        )

    def notes(self) -> list[str]:
        """Return the sentences that explain the marks and the unit of a picture."""
        replies = [reply for side in PRINCIPALS for reply in self.replies(side)]
        if any(reply.is_own_offer for reply in replies):
            notes = [
                "Each dot is an offer by the other side, valued on its day. Small squares are a side's own offers."
            ]
        else:
            notes = [
                "Each dot is a US proposal, valued on its day. A deal needs both sides to accept the same one."
            ]
        notes.append("Values drift as the front moves.")
        if self._concede_with_time:
            notes.append(
                f"Demands fall at an assumed pace until the deadline, in round {self.meeting.rounds_in_all}."
            )
        if any(reply.demand < 0 for reply in replies):
            notes.append(
                "A demand below zero is due to US pressure, which makes failed talks cost more than war alone."
            )
        if self.attempt > 1:
            notes.append(f"This is attempt {self.attempt} at talks; the earlier ones failed.")
        return [*notes, UNIT_NOTE]
