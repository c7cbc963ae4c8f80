"""Say what happens to the other main outcomes between two cases, and whether the outcomes disagree."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cached_property
from statistics import fmean
from typing import NamedTuple

from analysis.answers.asking.experiment import Experiment
from analysis.answers.exports.number_rows import Row, compared_rows, effect_rows, level_rows
from analysis.answers.words.effect_words import SLIGHT
from analysis.answers.words.statements import sentence
from analysis.effects.factorial import Effect, Factorial, Place
from analysis.estimation.reported import Estimate
from analysis.wording import phrases
from analysis.wording.notes import Note, Rank, quantity_notes
from environment.support.formatting import fixed, format_percent, listed, told_apart

VIOLENCE_NOTE = Note(
    "Violence during the cease-fire is the quantity fighting_intensity.",
    Rank.DETAIL,
)


class Outcome(NamedTuple):
    """A quantity that accompanies an answer: its name, the short words for it, and any remark that explains them."""

    name: str
    noun: str
    is_plural: bool = False
    remark: str = ""


SURVIVAL = Outcome("survival", "survival")
MAJOR_ATTACKS = Outcome("major_attacks", "major attacks", is_plural=True)
LESSER_VIOLATIONS = Outcome("lesser_violations", "lesser violations", is_plural=True)
VIOLENCE = Outcome(
    "fighting_intensity", "violence during the cease-fire", remark="which includes lesser violations"
)
RISK = Outcome("war_risk", "the risk of direct war")
DETERRED = (MAJOR_ATTACKS, LESSER_VIOLATIONS)
"""The outcomes that accompany survival, besides the `RISK`."""
WEIGHED = (SURVIVAL, MAJOR_ATTACKS)
"""The outcomes that can disagree with `VIOLENCE`."""


class Step(NamedTuple):
    """The two cases of an `effect` or, without one, a `baseline` and the design point at some `place`.

    `words` open a sentence on it. They either name it, or it `refers_back`: "over the same range".
    """

    words: str
    effect: Effect | None = None
    place: Place = ()
    baseline: str = ""
    refers_back: bool = False


class Movement(NamedTuple):
    """An outcome in both cases of a step, with its paired change."""

    outcome: Outcome
    factorial: Factorial
    step: Step
    before: float
    after: float
    change: Estimate

    @classmethod
    def of(cls, outcome: Outcome, factorial: Factorial, step: Step) -> Movement:
        """Estimate an outcome in both cases of a step, from the same runs."""

        def level(of: Factorial, places: Sequence[Place]) -> float:
            return fmean(of.estimate(place).value for place in places)

        if effect := step.effect:
            old, new = effect.points[effect.start], effect.points[effect.end]
            before, after = level(factorial, old), level(factorial, new)
            change = factorial.contrast(new, old).corrected(effect.comparisons)
        else:
            before = level(factorial.selecting(arm=step.baseline), [step.place])
            after = level(factorial, [step.place])
            change = factorial.selecting(baseline=step.baseline).estimate(step.place)
        if not factorial.measure.quantity.share:
            change = change.monte_carlo
        return cls(outcome, factorial, step, before, after, change)

    @property
    def is_better(self) -> bool:
        """Whether the change is for the better."""
        return (self.change.value > 0) == (self.factorial.measure.better == "higher")

    @property
    def clause(self) -> str:
        """What the outcome does: "major attacks fall from 1.9 to 1.3 a year"."""
        ending = "" if self.outcome.is_plural else "s"
        if not self.change.is_clear:
            return f"{self.outcome.noun} show{ending} no clear change"
        subject = f"{self.outcome.noun}, {self.outcome.remark}," if self.outcome.remark else self.outcome.noun
        return f"{subject} {'rise' if self.change.value > 0 else 'fall'}{ending} {self._size}"

    @property
    def _size(self) -> str:
        """Both levels or, if these are averages, are close or mean little to a reader, the relative change."""
        measure, effect = self.factorial.measure, self.step.effect
        average = " on average" if effect and self.factorial.is_averaged(effect) else ""
        is_slight = abs(self.change.value) < SLIGHT * self.before
        if self.before > 0 and not measure.is_survival and (average or is_slight or self.outcome == VIOLENCE):
            relative = 100 * abs(self.change.value) / self.before
            return f"by {fixed(relative, int(relative < 1))}%{average}"
        if measure.is_survival:
            old, new = told_apart(self.before, self.after)
        elif measure.kind == "share":
            old, new = told_apart(self.before, self.after, 1)
        else:
            old, new = told_apart(self.before, self.after, int(max(self.before, self.after) < 10), fixed)
        is_yearly = measure.quantity.yearly or self.outcome == RISK
        return f"from {old} to {new}{' a year' if is_yearly else ''}{average}"

    def numbers(self) -> Iterator[Row]:
        """Yield the levels of the outcome and its change."""
        if not (effect := self.step.effect):
            yield from compared_rows(self.factorial.selecting(baseline=self.step.baseline))
            return
        means = {effect.start: self.before, effect.end: self.after}
        yield from level_rows(self.factorial)
        yield from effect_rows(self.factorial, [effect._replace(means=means, change=self.change)])


class OtherOutcomes:
    """The outcomes beside the `stated` one, in the `steps` of an answer, which leads with the first."""

    def __init__(self, experiment: Experiment, stated: Outcome, steps: Sequence[Step]) -> None:
        self._experiment, self._stated, self.steps = experiment, stated, steps
        self._factorials: dict[Outcome, Factorial] = {}

    def movement(self, outcome: Outcome, step: Step) -> Movement:
        """Return what an outcome does in a step."""
        if outcome not in self._factorials:
            self._factorials[outcome] = self._experiment.factorial(outcome.name)
        return Movement.of(outcome, self._factorials[outcome], step)

    @cached_property
    def disagreement(self) -> list[Movement]:
        """In the first step that has any, the outcomes that clearly move against violence, and then violence."""
        for step in self.steps:
            if (violence := self.movement(VIOLENCE, step)).change.is_clear:
                weighed = (self.movement(outcome, step) for outcome in WEIGHED)
                if opposed := [x for x in weighed if x.change.is_clear and x.is_better != violence.is_better]:
                    return [*opposed, violence]
        return []

    @property
    def _disagrees_at_once(self) -> bool:
        return bool(self.disagreement) and self.disagreement[0].step is self.steps[0]

    @property
    def contrary_sentence(self) -> str:
        """The sentence on the `disagreement`, which does not repeat the leading effect; empty if there is none."""
        if not self.disagreement:
            return ""
        *opposed, violence = self.disagreement
        if not self._disagrees_at_once:
            return self.whole_contrary_sentence
        clauses = [each.clause for each in opposed if each.outcome != self._stated]
        if self._stated == VIOLENCE or not clauses:
            return sentence(violence.step.words, "however", listed(clauses or [violence.clause]))
        return sentence(violence.step.words, listed(clauses), f"but {violence.clause}")

    @property
    def whole_contrary_sentence(self) -> str:
        """The sentence on the `disagreement` with all its outcomes; empty if there is none."""
        if not self.disagreement:
            return ""
        *opposed, violence = self.disagreement
        return sentence(violence.step.words, listed([x.clause for x in opposed]), f"but {violence.clause}")

    @cached_property
    def deterred(self) -> list[Movement]:
        """The violations in the first step, unless its `disagreement` has them or the runs are too few to tell.

        Between two design points, lesser violations are left out unless they change clearly and more than slightly.
        """
        said = [each.outcome for each in self.disagreement] if self._disagrees_at_once else []
        if self._stated != SURVIVAL or not self.steps or MAJOR_ATTACKS in said:
            return []
        attacks, lesser = (self.movement(outcome, self.steps[0]) for outcome in DETERRED)
        if not attacks.change.low < attacks.change.high:
            return []
        if lesser.step.baseline:
            is_told = lesser.change.low < lesser.change.high
        else:
            is_told = lesser.change.is_clear and abs(lesser.change.value) >= SLIGHT * lesser.before
        return [attacks, lesser] if is_told else [attacks]

    @property
    def deterred_sentence(self) -> str:
        """The sentence on what is `deterred`; empty if there is nothing to say."""
        if not self.deterred:
            return ""
        attacks, *lesser = self.deterred
        if not (lesser or attacks.change.is_clear) and attacks.step.refers_back:
            return sentence(attacks.clause)
        if lesser and not any(each.change.is_clear for each in self.deterred):
            clause = f"neither {MAJOR_ATTACKS.noun} nor {LESSER_VIOLATIONS.noun} show a clear change"
        else:
            clause = ", while ".join(each.clause for each in self.deterred)
        return sentence("at the same time" if self._disagrees_at_once else attacks.step.words, clause)

    @cached_property
    def risk(self) -> Movement:
        """The risk of direct war in the first step."""
        return self.movement(RISK, self.steps[0])

    @property
    def risk_sentence(self) -> str:
        """The sentence on the `risk`, which a baseline lacks; empty if neither case has any."""
        wording, (_, factorial, step, before, after, change) = self._experiment.wording, self.risk
        if not (before > 0 or after > 0):
            return ""
        if step.baseline:
            point = factorial.layout.cells[step.place].point
            level = wording.yearly_risk(factorial.estimate(step.place), point)
            parties = "" if wording.over_period else " between Russia and the partners"
            scope = "at the default" if factorial.layout.factors else f"under {wording.subject(point)}"
            return sentence(scope, f"{wording.risk_name}{parties} is {level}")
        if change.is_clear or self._peak:
            old, new = told_apart(before, after, 1)
            verb = phrases.direction(change) if change.is_clear else "goes"
            return sentence(f"{wording.risk_name} {verb} from {old} to {new} a year", self._peak)
        level = f"about {format_percent((before + after) / 2, 1)} a year"
        if self.are_unchanged:
            return sentence(
                f"neither {MAJOR_ATTACKS.noun} nor {wording.risk_name} ({level}) shows a clear change"
            )
        return sentence(f"{wording.risk_name} ({level}) shows no clear change")

    @property
    def _peak(self) -> str:
        """The words for a risk within a scale that reads higher than at both its ends; otherwise nothing."""
        _, factorial, step, before, after, _ = self.risk
        if not (step.effect and (factor := factorial.layout.factors[step.effect.factor]).axis):
            return ""
        (level,), highest = max(factorial.known.items(), key=lambda item: item[1])
        if round(highest, 3) <= round(max(before, after), 3):
            return ""
        return f"but is highest ({format_percent(highest, 1)}) at {factor.labels[level]}"

    @property
    def are_unchanged(self) -> bool:
        """Whether neither what is `deterred` nor the `risk` clearly changes, so that the risk's sentence says both."""
        if len(self.deterred) != 1 or not self.steps[0].refers_back or not self.risk.after > 0:
            return False
        return not (self.deterred[0].change.is_clear or self.risk.change.is_clear or self._peak)

    @property
    def to_explain(self) -> str:
        """The name of the first outcome that moves against violence; empty if none does."""
        return self.disagreement[0].outcome.name if self.disagreement else ""

    def notes(self, states_deterred: bool = False) -> list[Note]:
        """Return what the outcomes in the `disagreement` mean, and those that are `deterred` if they are stated."""
        stated = [*(self.deterred if states_deterred else []), *self.disagreement]
        notes = [
            note
            for each in stated
            if each.outcome != VIOLENCE
            for note in quantity_notes(each.factorial.measure)
        ]
        notes = [note.with_rank(Rank.DETAIL) if note.rank == Rank.DEFINITION else note for note in notes]
        return [*notes, VIOLENCE_NOTE] if self.disagreement else notes

    def numbers(self) -> Iterator[Row]:
        """Yield the numbers behind the sentences."""
        has_risk = self._stated == SURVIVAL and self.steps and self.steps[0].effect and self.risk.after > 0
        for each in (*self.deterred, *self.disagreement, *([self.risk] if has_risk else [])):
            yield from each.numbers()
