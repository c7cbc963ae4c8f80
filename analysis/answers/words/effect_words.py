"""Put the levels of any quantity, and the effects of any factors on it, into sentences.

A level, or a gain over a baseline, has its 90% interval over parameter sets. A change between two cases has the Monte
Carlo interval that decides whether it is clear: in brackets, or else in the next sentence.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from itertools import takewhile
from typing import NamedTuple

from analysis.answers.words.effect_numbers import MOST_DIGITS, EffectNumbers, number_range
from analysis.answers.words.statements import MOST_WORDS, Statement, is_short, sentence
from analysis.effects.factorial import Effect, Factorial, extremes
from analysis.estimation.reported import ONE_POINT, Estimate
from analysis.estimation.vocabulary import POINTS
from analysis.wording import phrases
from analysis.wording.phrases import MONTE_CARLO, OVER_SETS
from environment.support.formatting import listed

MOST_STATED = 3
"""The number of design points whose values a sentence states if they allow no effect."""
TITLE_WORDS, WORDS_WITH_INTERVAL = 32, 46
SLIGHT, INCONCLUSIVE = 0.05, 1 / 3
"""As shares of a level: the largest change that is called slight, and the largest that "no difference" may hide."""
COMPLETE = 0.9
"""The share of a change after which a curve is said to level off."""
NOUN_WORDS = 6
"""The words of a quantity's name beyond which it is not repeated, and its scope comes before it."""
KINDS = ("number", "share", "chance", "rate", "risk", "gain", "contribution", "intensity", "outcome")
"""The words by which a sentence can refer back to a long name: "this share"."""
BETWEEN = "between {} and {}"
"""The form of a range of changes, since "rises by 4 to 15" could also mean a rise to 15."""


class Claim(NamedTuple):
    """A clause on a comparison. If that is clear in only some cases, it either names these or only counts them."""

    text: str
    names_cases: bool = False
    counts_cases: bool = False


class EffectWords(EffectNumbers):
    """The words for the estimates of a `Factorial`.

    `scope` follows the quantity in the first sentence: "under the plan". Levels are quoted only if they are
    `in_table`, and are not averages.
    """

    def __init__(
        self, factorial: Factorial, scope: str = "", most_digits: int = MOST_DIGITS, in_table: bool = True
    ) -> None:
        super().__init__(factorial, most_digits)
        self._factors, self._in_table = factorial.layout.factors, in_table
        self._scope = f" {scope}" if scope else ""
        self._is_share = self._measure.quantity.share and not self._measure.is_relative
        self._short_unit = " points" if self._measure.scale > 1 else self._measure.unit

    @property
    def noun(self) -> str:
        """The quantity as the subject of its `verb`."""
        return self._measure.noun

    @property
    def short_noun(self) -> str:
        """What the quantity is called once it has been named."""
        kinds = (f"this {word}" for word in self.noun.split()[:3] if word in KINDS)
        return self.noun if is_short(self.noun, NOUN_WORDS) else next(kinds, self.noun)

    def _scoped(self, noun: str) -> str:
        """Return a subject with the scope. After a long subject, that would seem to belong to its last words."""
        if is_short(noun, NOUN_WORDS) or not self._scope:
            return noun + self._scope
        return f"{self._scope.lstrip()}, {noun}"

    def span(self, effect: Effect) -> str:
        """Return the two levels of a factor that an effect compares: "6 to 48 hours"."""
        factor = self._factors[effect.factor]
        first, last = factor.quoted(effect.start), factor.quoted(effect.end)
        number, _, unit = first.partition(" ")
        return f"{number if factor.axis and unit == last.partition(' ')[2] else first} to {last}"

    def course(self, effect: Effect) -> str:
        """Return the words for what is varied: "as partners' reliability goes from 20% to 80%"."""
        factor = self._factors[effect.factor]
        if factor.has_reference or (factor.has_clauses and effect.start == factor.reported):
            return factor.phrases[effect.end]
        if factor.axis:
            return f"as {factor.noun} goes from {self.span(effect)}"
        first, last = factor.quoted(effect.start), factor.quoted(effect.end)
        if factor.key == "framework":
            return f"with {last} in place of {first}"
        return f"if {factor.noun} is {last} rather than {first}"

    def _at(self, number: int, level: int) -> str:
        return self._factors[number].condition(level)

    def case(self, effect: Effect) -> str:
        """Return the words for where an effect applies: "under the plan and at 20% reliability"."""
        return listed([self._at(*each) for each in effect.within.items()])

    def _cases(self, effects: Sequence[Effect], link: str) -> str:
        """Return the words for where several effects apply. Levels of one factor share its name."""
        (number, *others), cases = effects[0].within, [*map(self.case, effects)]
        factor = self._factors[number]
        levels = [factor.quoted(each.within[number]) for each in effects]
        if others or factor.has_reference or factor.has_clauses:
            return listed(cases, link)
        return min(listed(cases, link), f"if {factor.noun} is {listed(levels, 'or')}", key=len)

    def _average(self, effect: Effect) -> str:
        return " on average" if self._factorial.is_averaged(effect) else ""

    def verb(self, effects: Sequence[Effect]) -> str:
        """Return what the quantity does in some clear effects that have one direction."""
        return phrases.direction(effects[0].change)

    def _has_levels(self, effect: Effect) -> bool:
        """Return whether an effect's levels can be quoted. They disagree with it if only some runs are paired."""
        old, new = effect.means[effect.start], effect.means[effect.end]
        agrees = math.isclose(new - old, effect.change.value, rel_tol=0.1)
        return self._in_table and agrees and not self._average(effect) and self.level(old) != self.level(new)

    def _is_slight(self, effect: Effect) -> bool:
        """Return whether a change is a very small part of its level or, for a share of runs, below one point."""
        if self._is_share:
            return not effect.change.is_substantial
        return abs(effect.change.value) < SLIGHT * abs(effect.means[effect.start])

    def _levels(self, effect: Effect) -> str:
        old, new = effect.means[effect.start], effect.means[effect.end]
        return f"{self.level(old)} to {self.level(new, with_unit=True)}"

    def _example(self, effect: Effect) -> list[str]:
        """Return a sentence on the levels in the case nearest to a clear average, in a list that may be empty."""
        if not (self._in_table and self._average(effect) and effect.change.is_clear):
            return []
        known, pairs = (
            self._factorial.known,
            zip(effect.points[effect.start], effect.points[effect.end], strict=True),
        )
        old, new = min(pairs, key=lambda pair: abs(known[pair[1]] - known[pair[0]] - effect.change.value))
        case = listed(
            [self._at(number, level) for number, level in enumerate(old) if number != effect.factor]
        )
        levels = f"{self.short_noun} moves from {self.level(known[old])} to {self.level(known[new], with_unit=True)}"
        example = sentence("for example", case, levels)
        return [example] if is_short(example) and self.level(known[old]) != self.level(known[new]) else []

    def _size(self, effects: Sequence[Effect], in_title: bool = False) -> str:
        """Return the range of the sizes of some clear effects, in per cent if all allow it: "22 to 44%"."""
        if rough := self.rough_size(effects):
            return rough
        if all(percentages := [self.percentage(each).removesuffix("%") for each in effects]):
            return number_range(percentages, "{} to {}" if in_title else "between {}% and {}") + "%"
        sizes = [self._rounded(each.change)[0].lstrip("+-") for each in effects]
        return number_range(sizes, BETWEEN) + self._change_unit

    def _extreme(self, is_highest: bool) -> str:
        return "highest" if is_highest else "lowest"

    def _plateau(self, effect: Effect) -> str:
        """Return the level in the first half of a single scale from which a clear change stays complete, if any."""
        factor = self._factors[effect.factor]
        if not (factor.axis and effect.change.is_clear and effect.turn is None and len(self._factors) == 1):
            return ""
        if effect.end < effect.start:
            return ""
        middle = (factor.values[effect.start] + factor.values[effect.end]) / 2

        def is_complete(level: int) -> bool:
            return (effect.means[level] - effect.means[effect.start]) / effect.change.value > COMPLETE

        early = [
            level
            for level in takewhile(is_complete, sorted(effect.means, reverse=True))
            if factor.values[level] < middle
            and any(each.end == level for each in self._clear_changes(effect))
        ]
        return factor.labels[min(early)] if early else ""

    def _peak(self, effects: Sequence[Effect]) -> str:
        """Return the words for a turn that some effects share; empty if there is none."""
        first, turn = effects[0], effects[0].turn
        if turn is None or any(each.turn != turn for each in effects):
            return ""
        extreme, *others = {self._extreme(x.means[turn] > x.means[x.start]) for x in effects}
        level = f" ({self.level(first.means[turn])})" if len(effects) == 1 and self._has_levels(first) else ""
        link = ", but is" if len(effects) == 1 else "; it is"
        return "" if others else f"{link} {extreme}{level} at {self._factors[first.factor].labels[turn]}"

    def predicate(self, effect: Effect, where: str = "") -> str:
        """Return what the quantity does in one effect. `where` says what is varied."""
        change, has_levels = effect.change, self._has_levels(effect)
        rest = f"{self._average(effect)} {where}".rstrip()
        if len({*effect.means.values()}) == 1:
            if self._in_table and not self._average(effect):
                return (
                    f"stays at {self.level(effect.means[effect.start], with_unit=True)} in these runs{rest}"
                )
            return f"does not change in these runs{rest}"
        if has_levels and effect.turn is not None:
            return f"moves from {self._levels(effect)}{rest}"
        if not change.is_clear:
            if has_levels and not change.low <= 0 <= change.high:
                return f"moves from {self._levels(effect)}{rest}, with {phrases.NO_CLEAR_DIFFERENCE} in so few runs"
            return (phrases.trend(change) if self._is_share else phrases.amount_trend(change)) + rest
        verb = self.verb([effect])
        if self._is_slight(effect) and not has_levels:
            return f"{verb} by only {self._size([effect])}{rest}"
        if not has_levels:
            return f"{verb} by {self._size([effect])}{rest}"
        if self._is_slight(effect):
            return f"{verb} only from {self._levels(effect)}{rest}"
        if where and self.percentage(effect) and self._gives_percentage(effect, self._digits):
            return f"{verb} by {self.percentage(effect)}, from {self._levels(effect)},{rest}"
        return f"{verb} from {self._levels(effect)}{rest}"

    def _interval(self, change: Estimate) -> str:
        """Return the Monte Carlo interval of a change with its name, or why there is none."""
        if math.isnan(change.low):
            return f"{'too few runs' if phrases.lacks_runs(change) else phrases.FEW_DIFFER} for an interval"
        if change.monte_carlo.is_clear and not change.is_clear:
            return f"{phrases.FEW_DIFFER} for a clear result"
        _, low, high = self._rounded(change)
        return f"{MONTE_CARLO} {low} to {high}"

    def _around_size(self, change: Estimate) -> str:
        """Return the interval of a change whose direction and size a sentence has given."""
        _, low, high = self._rounded(_magnitude(change), signed=False)
        return f" ({MONTE_CARLO} {low} to {high})"

    def brackets(self, effect: Effect) -> str:
        """Return the interval that follows a `predicate`, with the change unless that repeats or contradicts it."""
        change, has_levels = effect.change, self._has_levels(effect)
        value, low, high = self._rounded(change)
        is_decided = change.is_clear or change.low <= 0 <= change.high
        if len({*effect.means.values()}) == 1 or (has_levels and not is_decided):
            return ""
        points = " points" if self._measure.scale > 1 else ""
        if has_levels and (change.is_clear or effect.turn is not None):
            unit = " point" if points and value in ("+1", "-1") else points
            return f" ({self._about(effect)}{value}{unit}; {self._interval(change)})"
        if has_levels and self._factors[effect.factor].has_reference and change.low < change.high:
            old, new = (self.level(effect.means[level]) for level in (effect.start, effect.end))
            return f" ({new} against {old}; {MONTE_CARLO} of the change: {low} to {high}{points})"
        if change.is_clear and not self.percentage(effect):
            return self._around_size(change)
        return f" ({value}{points or self._change_unit}; {self._interval(change)})"

    def _evidence(self, effect: Effect) -> str:
        """Return the `brackets` of an effect as a sentence of their own."""
        change = effect.change
        if change.is_clear and not (self._has_levels(effect) or self.percentage(effect)):
            _, low, high = self._rounded(_magnitude(change), signed=False)
            return f"The size of this change has a {MONTE_CARLO} of {low} to {high}{self._change_unit}."
        kind = "average" if self._average(effect) else "estimated"
        return f"The {kind} change is {self._about(effect)}{self._signed(change)} ({self._interval(change)})."

    def _about(self, effect: Effect) -> str:
        """Return the word that precedes a change that its rounded levels do not give; otherwise nothing."""
        return "about " if self._has_levels(effect) and not self._gives_change(effect) else ""

    def _detail(self, effect: Effect, is_rough: bool) -> str:
        """Return a sentence on one case of a range, without levels whose rounding would contradict that range."""
        words = self
        if not (is_rough or self._gives_percentage(effect, self._digits, tolerance=1)):
            words = type(self)(self._factorial, most_digits=self._most_digits, in_table=False)
        clause = f"{self.short_noun} {words.predicate(effect)}{words.brackets(effect)}{self._peak([effect])}"
        full = sentence(self.case(effect), clause)
        return full if is_short(full) else sentence("in one case", clause)

    def _claims(
        self, effects: Sequence[Effect], subject: str, course: str, brackets: str, in_title: bool = False
    ) -> list[Claim]:
        """Return clauses that sum up a comparison over its cases, the fullest first."""
        first, average = effects[0], self._average(effects[0])
        if len(effects) == 1:
            claim = (
                f"{subject} {self._in_both_cases(first, course) or self.predicate(first, course)}{brackets}"
            )
            return [Claim(f"{self.case(first)}, {claim}" if first.within else claim)]
        varied = listed([self._factors[k].noun for k in first.within if not self._factors[k].has_reference])
        subject = " ".join(
            [subject, *(self._at(k, 0) for k in first.within if self._factors[k].has_reference)]
        )
        clear, link = [each for each in effects if each.change.is_clear], "depending on"
        if not clear:
            trend, link = phrases.amount_trend(max(effects, key=Effect.strength).change), "regardless of"
        elif len({each.change.value > 0 for each in clear}) > 1:
            sizes = number_range([self._rounded(each.change)[0] for each in effects], BETWEEN)
            trend = f"changes by {sizes}{self._change_unit}{average}"
        else:
            trend = f"{self.verb(clear)} by {self._size(clear, in_title)}{average}"
            if len(clear) < len(effects):
                return self._in_some_cases(effects, f"{subject} {trend}", course, brackets)
            is_one_size = self._size(clear) == self._size(clear[:1]) or len({*self.multiples(clear)}) == 1
            if is_one_size or self.are_alike(clear):
                link = "regardless of"
        claim = f"{subject} {trend} {course}"
        return [Claim(f"{claim}, {link} {varied}{brackets}"), Claim(claim + brackets)]

    def _in_both_cases(self, effect: Effect, course: str) -> str:
        """Return a predicate that says what happens in each case, if the factor's labels do; otherwise nothing."""
        factor = self._factors[effect.factor]
        if not (
            factor.has_clauses
            and effect.change.is_clear
            and self._has_levels(effect)
            and course == self.course(effect)
        ):
            return ""
        old, new = (
            self.level(effect.means[effect.start], with_unit=True),
            self.level(effect.means[effect.end]),
        )
        return f"is {old} {factor.phrases[effect.start]}, and {new} {factor.phrases[effect.end]}"

    def _in_some_cases(
        self, effects: Sequence[Effect], trend: str, course: str, brackets: str
    ) -> list[Claim]:
        """Return the `_claims` for a trend that is clear in only some cases."""
        clear = [each for each in effects if each.change.is_clear]
        others = [each for each in effects if not each.change.is_clear]
        where, elsewhere = self._cases(clear, "and"), self._cases(others, "or")
        lacks_runs = all(math.isnan(each.change.low) and each.change.value for each in others)
        doubt = "but the runs are too few" if lacks_runs else "but not clearly"
        count = f"at least {len(clear)}" if lacks_runs else len(clear)
        return [
            Claim(f"{course}, {trend} {where}{brackets}, {doubt} {elsewhere}", names_cases=True),
            Claim(f"{course}, {trend} {where}{brackets}, {doubt} otherwise", names_cases=True),
            Claim(f"{trend} {course}{brackets}, {doubt} {elsewhere}"),
            Claim(f"{trend} in {count} of {len(effects)} cases {course}{brackets}", counts_cases=True),
        ]

    def _in_brackets(self, effects: Sequence[Effect]) -> str:
        """Return the one interval that decides the wording of a comparison in all its cases."""
        if len(effects) == 1:
            return self.brackets(effects[0])
        clear = [each for each in effects if each.change.is_clear]
        if len(clear) == 1 and not self.percentage(clear[0]):
            return self._around_size(clear[0].change)
        name, change = "largest change", max(effects, key=Effect.strength).change
        if len({each.change.value > 0 for each in clear}) == 1:
            smallest = "smallest change" if len(clear) == len(effects) else "smallest clear change"
            name = smallest if clear[1:] else "change"
            change = min(clear, key=Effect.strength).change
            if not all(map(self.percentage, clear)):  # the sentence gives the sizes
                _, low, high = self._rounded(_magnitude(change), signed=False)
                return f" ({MONTE_CARLO} of the {name}: {low} to {high}{self._short_unit})"
        unit = self._change_unit if clear and all(map(self.percentage, clear)) else ""
        if self._measure.scale > 1:
            unit = " points"
        return f" ({name} {self._rounded(change)[0]}{unit}; {self._interval(change)})"

    def statement(
        self, effects: Sequence[Effect], subjects: Sequence[str], opening: str = "", course: str = ""
    ) -> Statement:
        """Return the ways to state a comparison, each with the first of some `subjects` that keeps it short."""
        course, peak, brackets = (
            course or self.course(effects[0]),
            self._peak(effects),
            self._in_brackets(effects),
        )

        def worded(interval: str) -> Claim:
            by_fullness = zip(
                *(self._claims(effects, each, course, interval) for each in subjects), strict=True
            )
            return _first_short(
                [x._replace(text=sentence(opening, x.text + peak)) for own in by_fullness for x in own]
            )

        (joined, _, hides_cases), (alone, names_cases, _) = worded(brackets), worded("")
        if len(effects) == 1:
            form = (
                [joined]
                if is_short(joined, WORDS_WITH_INTERVAL) or not brackets
                else [alone, self._evidence(effects[0])]
            )
            if opening and (level := self._plateau(effects[0])):
                return [form, [*form, f"The curve levels off at about {level}."]]
            return [form, [*form, *self._example(effects[0])]] if opening else [form]
        if both := self._in_two_cases(effects, subjects[0], course):
            return [[sentence(opening, both)]]
        clear = [each for each in effects if each.change.is_clear]
        details = [self._detail(each, bool(self.rough_size(clear))) for each in _telling(effects)]
        if len(clear) == 1 and not self._has_levels(clear[0]) and names_cases:
            details[0] = self._evidence(clear[0])
        forms = [[alone, details[0]], [alone, *details]]
        return [[joined], *forms] if is_short(joined) and not (opening or hides_cases) else forms

    def _in_two_cases(self, effects: Sequence[Effect], subject: str, course: str) -> str:
        """Return a clause with the levels of survival in two cases that clearly change alike; otherwise nothing.

        The table of effects has their intervals.
        """
        are_plain = all(x.change.is_clear and x.turn is None and self._has_levels(x) for x in effects)
        if not (self._measure.is_survival and len(effects) == 2 and are_plain):
            return ""
        if self.verb(effects[:1]) != self.verb(effects[1:]) or self._factors[effects[0].factor].has_reference:
            return ""
        first, second = (f"from {self._levels(each)} {self.case(each)}" for each in effects)
        return f"{course}, {subject} {self.verb(effects)} {first}, and {second}"

    def _is_unclear(self, effects: Sequence[Effect]) -> bool:
        """Return whether a varied factor makes no clear difference in any case, although there are enough runs."""
        has_reference = any(self._factors[k].has_reference for k in (effects[0].factor, *effects[0].within))
        return not (has_reference or self._factors[effects[0].factor].has_clauses) and all(
            map(self._may_be_zero, effects)
        )

    def _may_be_zero(self, effect: Effect) -> bool:
        """Return whether a change is unclear, and either small or with an interval through zero."""
        change, level = effect.change, max(map(abs, effect.means.values()))
        is_small = abs(change.value) <= max(SLIGHT * level, ONE_POINT if self._is_share else 0)
        if change.is_clear or effect.turn is not None or phrases.lacks_runs(change):
            return False
        return change.low <= 0 <= change.high or is_small

    def _clear_changes(self, effect: Effect) -> list[Effect]:
        """Return the clear changes that an effect's factor makes between any listed levels."""
        return [x for x in self._factorial.listed if x.factor == effect.factor and x.change.is_clear]

    def covers_all_levels(self, effect: Effect) -> bool:
        """Return whether an unclear effect is the largest among the levels of an unordered factor."""
        return (
            len(effect.means) > 2
            and not self._factors[effect.factor].axis
            and not self._clear_changes(effect)
        )

    def _no_difference(self, effects: Sequence[Effect], noun: str = "") -> str:
        """Return a clause that a factor makes little or no clear difference, to a quantity if its `noun` is given."""
        first, factor = effects[0], self._factors[effects[0].factor]
        cause = (
            factor.noun
            if self.covers_all_levels(first) or factor.has_clauses
            else f"changing {factor.noun} from {self.span(first)}"
        )
        target = f" to {noun}" if noun else ""
        if _are_constant(effects):
            return f"{cause} makes no difference{target} in these runs"
        if any(each.change.is_clear for each in effects):
            return f"{cause} makes little difference{target}"
        margin = max(max(each.change.high, -each.change.low) for each in effects)
        levels = [abs(x.value) for x in self._factorial.estimates.values() if x.monte_carlo.is_clear]
        if margin > INCONCLUSIVE * max(levels, default=math.inf):
            return f"these runs cannot tell whether {cause} affects {noun or self.short_noun}"
        return f"{cause} makes {phrases.NO_CLEAR_DIFFERENCE}{target}"

    def _exception(self, effect: Effect) -> Effect | None:
        """Return the largest clear change within a scale whose ends do not clearly differ; None if there is none."""
        inner = (
            self._clear_changes(effect)
            if self._factors[effect.factor].axis and not effect.change.is_clear
            else []
        )
        return max(inner, key=Effect.strength, default=None)

    def _unclear_statement(self, effects: Sequence[Effect], noun: str = "", opening: str = "") -> Statement:
        """Return the ways to say that a factor makes no clear difference, with the largest estimate of it."""
        clause, largest = self._no_difference(effects, noun), max(effects, key=Effect.strength)
        if _are_constant(effects):
            return [[sentence(opening, clause)]]
        factor = self._factors[largest.factor]
        if self.covers_all_levels(largest):
            name = f"largest change from {factor.quoted(largest.start)}"
        elif len(effects) > 1:
            name = "largest change"
        else:
            name = "average change" if self._average(largest) else "estimated change"
        size, interval = self._signed(largest.change), self._interval(largest.change)
        alone, joined = sentence(opening, clause), sentence(opening, f"{clause} ({name}: {size}; {interval})")
        apart = [alone, f"The {name} is {size} ({interval})."]
        if inner := self._exception(largest):
            change = f"{self._signed(inner.change)} ({self._interval(inner.change)})"
            exception = f"From {self.span(inner)}, however, there is a change of {change}."
            return [[alone, exception], [*apart, exception]]
        if not is_short(joined):
            return [[alone], apart]  # the table has the interval too
        return [[joined], apart] if opening else [[joined]]

    def _signed(self, change: Estimate) -> str:
        """Return a change with its sign and its unit."""
        value = self._rounded(change)[0]
        is_one_point = self._change_unit == POINTS and value in ("+1", "-1")
        return f"{value} percentage point" if is_one_point else value + self._change_unit

    def _overall(self) -> str:
        """Return a sentence on the range of the levels over all design points."""
        values = self._factorial.known.values()
        low, high = self.level(min(values)), self.level(max(values), with_unit=True)
        if low == self.level(max(values)):
            return sentence(f"{self.short_noun} is about {high} in every case")
        if len(self._factors) == 1 and len(values) <= MOST_STATED:
            return sentence(self._values(self.short_noun))
        return sentence(f"across the {len(values):,} cases", f"{self.short_noun} ranges from {low} to {high}")

    def leading(self, opening: str = "", previous: str = "") -> Statement:
        """Return the first statement on the quantity. It does not repeat the `course` of a `previous` one."""
        subject = self._scoped(self.noun)
        if not self._factorial.stated:
            return self._without_effects(subject, opening)
        effects, course = self._factorial.stated[0], ""
        if self.leading_course == previous:
            factor = self._factors[effects[0].factor]
            course = "over the same range" if factor.axis else "with the same change"
            if len(self._factors) > 1 and not factor.has_reference:
                course = f"{course} of {factor.noun}"
        elif self._is_unclear(effects):
            forms = self._unclear_statement(effects, self.noun + self._scope, opening)
            return [forms[0], *([*form, self._overall()] for form in forms)] if self._in_table else forms
        return self.statement(effects, [subject], opening, course)

    @property
    def leading_effect(self) -> Effect:
        """The strongest case of the first comparison or, if its ends do not clearly differ, a clear change between."""
        effect = max(self._factorial.stated[0], key=Effect.strength)
        return self._exception(effect) or effect

    @property
    def leading_course(self) -> str:
        """The `course` of the leading effect; empty if there is none."""
        return next((self.course(own[0]) for own in self._factorial.stated), "")

    def further(self, effects: Sequence[Effect], is_only_quantity: bool = True) -> Statement:
        """Return a statement on another comparison than the `leading` one."""
        if self._is_unclear(effects) or self._factorial.is_negligible(effects[0].factor):
            return self._unclear_statement(effects, "" if is_only_quantity else self.noun)
        return self.statement(effects, [self.short_noun, "it"] if is_only_quantity else [self.noun])

    def finding(self, with_interval: bool = False) -> str:
        """Return the leading effect over all its cases as a clause, or else the values that there are."""
        subject = self._scoped(self.noun)
        if not self._factorial.stated:
            return self._values(subject)
        effects = self._factorial.stated[0]
        change = effects[0].change
        is_level = self._is_share and len(effects) == 1 and change.is_level and change.low <= 0 <= change.high
        if self._is_unclear(effects) and not (with_interval or is_level):
            if not (inner := self._exception(effects[0])):
                return self._no_difference(effects, self.noun + self._scope)
            factor = self._factors[inner.factor]
            further = factor.labels[effects[0].end]
            return f"{subject} {self.predicate(inner, self.course(inner))}, but not clearly at {further}"
        brackets = self._in_brackets(effects) if with_interval else ""
        claims = self._claims(effects, subject, self.leading_course, brackets, in_title=True)
        claim = _first_short(claims, TITLE_WORDS).text + self._peak(effects)
        level = self._plateau(effects[0])
        return f"{claim}, and levels off at about {level}" if level else claim

    def _level_interval(self, level: Estimate) -> str:
        low, high = level.bounds(over_sets := level.p05 < level.p95)
        name = OVER_SETS if over_sets else MONTE_CARLO
        return f" ({name} {self._number(low)} to {self._number(high)})" if low < high else ""

    def _values(self, subject: str, with_interval: bool = False) -> str:
        """Return a clause on the levels of a design that allows no effect."""
        known = self._factorial.known
        used = {number: factor for number, factor in enumerate(self._factors) if not factor.why_unused}
        values = {
            " ".join([self.level(value, with_unit=True), *(used[k].phrases[place[k]] for k in used)]): None
            for place, value in known.items()
        }
        level = f"{subject} is {listed([*values][:MOST_STATED])}"
        if with_interval and len(values) == 1:
            level += self._level_interval(self._factorial.estimates[next(iter(known))])
        if self._factors or not (baselines := self._factorial.baselines):
            return level
        others = [f"{self.level(own[()].value)} with {arm}" for arm, own in baselines.items()]
        return f"{level}, compared with {listed(others)}"

    def _without_effects(self, subject: str, opening: str) -> Statement:
        """Return the levels and, if nothing is varied, the difference from the nearest baseline."""
        levels, gain = sentence(opening, self._values(subject, with_interval=True)), self._factorial.gain
        if not gain.is_known:
            return [[levels]]
        is_clear = (gain if self._measure.quantity.share else gain.monte_carlo).is_clear
        size = f"{self._rounded(gain)[0]}{self._change_unit}{self._level_interval(gain)}"
        baseline, own = next(iter(self._factorial.baselines.items()))
        effect = Effect(0, {}, {0: own[()].value, 1: self._factorial.known[()]}, 0, 1, gain, 1)
        difference = sentence(
            "" if self._gives_change(effect) else "before rounding",
            f"the difference from {baseline} is {size}",
            "" if is_clear else "which may be simulation error",
        )
        return [[levels], [levels, difference]]

    def interaction(self) -> list[str]:
        """Return a sentence on the largest clear interaction, in a list that is empty if there is none."""
        if not (found := self._factorial.interaction):
            return []
        factor, other = self._factors[found.factor].noun, self._factors[found.other].noun
        size, low, high = self._rounded(_magnitude(found.difference), signed=False)
        clause = f"the effect of {factor} varies with {other} by {size}{self._change_unit}"
        clause += f" ({MONTE_CARLO} {low} to {high})"
        return [
            sentence(
                clause, "although the relative changes may be equal" if found.may_be_proportional else ""
            )
        ]


def _first_short(claims: Sequence[Claim], most: int = MOST_WORDS) -> Claim:
    """Return the first claim that is short enough, or else the shortest."""
    shortest = min(claims, key=lambda claim: len(claim.text.split()))
    return next((claim for claim in claims if is_short(claim.text, most)), shortest)


def _are_constant(effects: Sequence[Effect]) -> bool:
    return all(len({*each.means.values()}) == 1 for each in effects)


def _magnitude(change: Estimate) -> Estimate:
    return change.times(math.copysign(1, change.value))


def _telling(effects: Sequence[Effect]) -> list[Effect]:
    """Return the cases at the ends of a range of effects: first a clear one, and of two clear ones the smaller."""
    clear = [each for each in effects if each.change.is_clear]
    if not clear:
        return sorted(extremes(effects), key=Effect.strength, reverse=True)
    ends = extremes(clear) if len(clear) > 1 else [*clear, *(x for x in extremes(effects) if x not in clear)]
    return sorted(ends, key=lambda each: (not each.change.is_clear, abs(each.change.value)))[:2]
