"""The printed answer of release 0.3.0, for programs that import it; use `analysis.results.Results.answer` instead."""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import TYPE_CHECKING, Any

import pandas as pd

from analysis.documents.printed_sweep import change_word, strongest_and_weakest, wrapped
from analysis.effects import study_tables
from analysis.effects.deterrence import as_improvements
from analysis.effects.reach import ATTACKS
from analysis.effects.reach_text import reach_sentence
from analysis.effects.study_tables import own_violator, rows_of_own_violator
from analysis.estimation.arms import YEAR
from analysis.estimation.estimates import CONFIDENCE
from analysis.estimation.quantities import COMMITMENTS_KEPT, HOLDS, PREVENTED, VIOLENCE
from analysis.estimation.quantity_text import TAKEN_HOLD, describe_ceasefires, describe_period
from analysis.estimation.reported import ENDS
from analysis.formats.released_keys import CONTRIBUTION_COLUMN, LEVELS, UKRAINE_ALONE_COLUMN
from analysis.formats.table_files import cell
from analysis.formats.tables import text_table
from analysis.storage.likely import Gain
from analysis.wording.labels import RELIABILITY, is_reliability, outcome_name, varies_reliability
from analysis.wording.setting_words import setting_label
from ceasefire.compat.likely import EUROPE
from ceasefire.compat.posterior import ACTS, ADDED, ALONE, GAINED
from ceasefire.compat.shown import (
    LIKELY,
    OFTEN,
    WAR,
    WITHOUT_US,
    Numbers,
    Shown,
    added_sentence,
    capital,
    from_to,
    guessed,
    instead,
    number,
    of_100,
    price_sentence,
    signed,
    whole_sentence,
)
from environment.frameworks.names import PLAN
from environment.parameters import PARTNERS, defaults
from experiments.designs.design import FULL, OBSERVE_ONLY
from experiments.settings.scenario import UKRAINE_ACTS, Scenario, is_left_to_ukraine, partner_tiers
from experiments.settings.violators import LOSS, describe_violator
from experiments.sweep import scenario_at
from experiments.uncertainty.parameter_sets import fixed_keys, ordered_draws

if TYPE_CHECKING:
    from experiments.designs.study import Study

MOST_ROWS = 12
"""The most rows in the table. Larger studies show only their best and worst design points."""
WHO = "Partners are the coalition and the United States; Ukraine keeps its own reliability."
WHO_EARLIER = "In that version of the model, reliability is that of everyone who is called, Ukraine included."
"""A note on whom ``reliability`` applied to before model version 6."""
REFERENCE = (
    "Reliability is the chance to honour a promise in a reference case; record, fatigue and fear move it."
)
FIRST_MONTH = "Taken hold: meant by both sides at first. Many cease-fires are not; see the study first-month."
SUMMED = "Violence is summed over the whole time: a cease-fire that has ended counts as open war."
PAYS = {"hardly": "hardly ever", "marginally": "sometimes", "strongly": "often"}


@dataclass(frozen=True)
class Summary:
    """The short printed summary of a study, in the format of release 0.3.0.

    Parameters
    ----------
    study
        The study that was run.
    headline
        The table of `analysis.results.Results.headline`; not needed if `gains` covers every design point.
    effects
        The table of `analysis.effects.deterrence.effect_rows`.
    reached
        The parameter values at which major attacks are halved.
    gains
        The results over posterior draws, by design point.
    differences
        A function that returns the differences between design points.
    strongly
        The results over posterior draws with a high incentive to attack, by design point.
    further
        The scenarios of any additional rows of the table.
    """

    study: Study
    headline: pd.DataFrame = field(default_factory=pd.DataFrame)
    effects: pd.DataFrame = field(default_factory=pd.DataFrame)
    reached: pd.DataFrame = field(default_factory=pd.DataFrame)
    gains: Mapping[int, Gain] = field(default_factory=dict)
    differences: Callable[[], pd.DataFrame] = pd.DataFrame
    strongly: Mapping[int, Gain] = field(default_factory=dict)
    further: Sequence[Scenario] = ()

    @property
    def is_guessed(self) -> bool:
        """Whether every design point has posterior estimates."""
        return len(self.gains) == self.study.size()

    @cached_property
    def rows(self) -> pd.DataFrame:
        """One row per design point, with its outcomes, those with monitoring only, and the effect."""
        own = rows_of_own_violator(self.headline, self.study)
        controls = own[own["arm"] == OBSERVE_ONLY].drop_duplicates("baseline").set_index("baseline")
        full = own[own["arm"] == FULL].drop_duplicates("point").set_index("point")
        first = as_improvements(self.effects[self.effects["outcome"] == self.study.outcomes[0]]).set_index(
            "point"
        )
        merged = full.assign(**{name: first[name] for name in ("effect", "low", "high")})
        for key in LEVELS:
            for end in ENDS:
                known = controls[key + end] if key in controls else pd.Series(dtype=float)
                merged[f"{'' if key == HOLDS else key + '_'}alone{end}"] = merged["baseline"].map(known)
        return merged

    @cached_property
    def numbers(self) -> dict[int, Numbers]:
        """The estimates to display, by design point."""
        if self.is_guessed:
            return {point: guessed(gain) for point, gain in sorted(self.gains.items())}
        if self.headline.empty or HOLDS not in self.rows:
            return {}
        return {int(str(point)): _of_runs(row) for point, row in self.rows.to_dict("index").items()}

    @cached_property
    def _scenarios(self) -> dict[int, Scenario]:
        return {}

    def scenario(self, point: int) -> Scenario:
        """Return the scenario of a design point."""
        if point not in self._scenarios:
            self._scenarios[point] = scenario_at(self.study, point)
        return self._scenarios[point]

    @cached_property
    def _values(self) -> list[dict[str, Any]]:
        return self.study.rows()

    def framework(self, point: int) -> str:
        """Return the name of a design point's framework."""
        return self.study.settings_at(self._values[point])[0]

    def subject(self, point: int) -> str:
        """Return the words that name a design point's framework in a sentence."""
        name = self.framework(point)
        return "the plan" if name == PLAN else f"“{self.scenario(point).framework.title}”"

    @property
    def _of_frameworks(self) -> bool:
        return self.study.varied() == ("framework",)

    @cached_property
    def points(self) -> list[int]:
        """The design points to compare, without the two baselines."""
        references = (OBSERVE_ONLY, UKRAINE_ACTS) if self._of_frameworks else ()
        own = [point for point in self.numbers if self.framework(point) not in references]
        return own or [*self.numbers]

    @cached_property
    def named(self) -> int:
        """The design point that the answer describes: the default reliability, or else the highest survival."""
        if varies_reliability(self.study):
            usual = float(defaults()["reliability.coalition"])
            values = {point: float(self._values[point][RELIABILITY]) for point in self.points}
            return min(values, key=lambda point: (values[point] == 0, abs(values[point] - usual)))
        return max(self.points, key=self._held)

    def _held(self, point: int) -> float:
        holds = self.numbers[point][HOLDS]
        return holds.value if holds.is_known else -1.0

    @property
    def is_pair(self) -> bool:
        """Whether two frameworks are compared with each other."""
        return self._of_frameworks and len(self.points) == 2

    def period(self, point: int) -> str:
        """Return the period over which survival is measured at a design point, such as "a year"."""
        return describe_period(float(self.scenario(point).values["scenario.days"]))

    @cached_property
    def _in_table(self) -> list[Scenario]:
        """The scenarios of the rows that the table shows."""
        return [*map(self.scenario, self._strongest_and_weakest(self.points, MOST_ROWS)), *self.further]

    @property
    def _until(self) -> str:
        """The period over which the table measures survival, in words."""
        periods = {describe_period(float(each.values["scenario.days"])) for each in self._in_table}
        return periods.pop() if len(periods) == 1 else "its days, at most a year"

    def of(self, point: int) -> str:
        """Return the phrase "of 100 cease-fires", qualified by the assumptions of a design point."""
        return f" of 100 {describe_ceasefires(self.scenario(point).values)}"

    def lines(self, answer: Sequence[str] = (), table: str = "") -> list[str]:
        """Return the lines of the summary, optionally with another `answer` or `table`."""
        if not self.numbers:
            return self.answer()
        lines = [*(answer or self.answer()), "", *(table or self.table()).splitlines(), "", *self.foot()]
        return [piece for line in lines for piece in wrapped(line)]

    def answer(self) -> list[str]:
        """Return the study's answer in at most three sentences."""
        if not self.numbers:
            return ["Too few runs were completed for an answer."]
        pair = self._pair() if self.is_pair else []
        first, *rest = pair or [*self.gain(self.named, self.numbers[self.named]), *self._price(self.named)]
        return [f"In the model{'' if self.is_guessed else ' at its default parameters'}, {first}", *rest]

    def gain(self, point: int, numbers: Numbers) -> list[str]:
        """Return sentences on the partners' contribution and the total gain; the first starts in lower case."""
        scenario, subject, place = self.scenario(point), self.subject(point), self._place(point)
        of, holds = f"{self.of(point)} last {self.period(point)}", numbers[HOLDS]
        spread = self._spread(point, numbers)
        if not numbers[GAINED].is_known:
            return [f"{place}{of_100(holds.value)}{of} with {subject}{holds.doubt()}."]
        if not numbers[ADDED].is_known or not partner_tiers(scenario.framework):
            more = numbers[GAINED].more(f"{of} with {subject} than with monitors alone", LIKELY)
            return [
                f"{place}{self._at_reliability(point)}{more}: {instead(holds, numbers[HOLDS + ALONE])}{spread}."
            ]
        added = added_sentence(
            scenario, numbers, of, subject, self._partners(point, numbers), self.strongly.get(point)
        )
        return [place + added, capital(whole_sentence(numbers, subject, spread))]

    def _partners(self, point: int, numbers: Numbers) -> str:
        """Return a description of the partners for use as the subject of a sentence."""
        under = "" if self.framework(point) == PLAN else f" under {self.subject(point)}"
        if not varies_reliability(self.study):
            return f"the partners' promises{under}"
        if numbers[COMMITMENTS_KEPT].is_known:
            share = number(COMMITMENTS_KEPT, numbers[COMMITMENTS_KEPT].value)
            return f"partners who keep {share}% of their commitments{under}"
        return f"partners with a reliability of {self._labels(point)[0]}{under}"

    def _at_reliability(self, point: int) -> str:
        if not varies_reliability(self.study):
            return ""
        return f"at a reliability of {_value(RELIABILITY, self._values[point][RELIABILITY])}, "

    def _place(self, point: int) -> str:
        """Return an opening clause that identifies a design point, or an empty string if none is needed."""
        if len(self.points) == 1 or varies_reliability(self.study):
            return ""
        if self._of_frameworks:
            return f"in the best of {len(self.points)} frameworks, "
        pairs = (
            _value(key, value) if key == "framework" else f"{describe_key(key)} {_value(key, value)}"
            for key, value in self._values[point].items()
        )
        return f"at the best of {len(self.points):,} settings ({', '.join(pairs)}), "

    def _spread(self, point: int, numbers: Numbers) -> str:
        """Return a closing clause on survival at the other design points."""
        held = sorted(self._held(each) for each in self.points if self.numbers[each][HOLDS].is_known)
        if len(held) < 2 or numbers is not self.numbers[point]:
            return ""
        if self._of_frameworks:
            second = max((each for each in self.points if each != point), key=self._held)
            ahead = self.difference(point, second, HOLDS)
            return f", and not clearly more than {self.subject(second)}" if ahead.interval[0] <= 0 else ""
        if of_100(held[0]) == of_100(held[-1]):
            return ""
        keys = " and ".join(map(describe_key, self.study.varied()))
        return f"; depending on {keys}, {of_100(held[0])} to {of_100(held[-1])} hold"

    def _price(self, point: int) -> list[str]:
        """Return a list with the sentence on the risk of direct war, or an empty list if there is no risk."""
        return [capital(price_sentence(self.numbers[point]))] if self.numbers[point][WAR].value > 0 else []

    def difference(self, point: int, other: int, key: str) -> Shown:
        """Return a quantity at design point `point` minus its value at design point `other`."""
        if self.is_guessed:
            return Shown.difference(self.gains[point].full.guess(key) - self.gains[other].full.guess(key))
        for row in self._differences:
            if row["quantity"] == key and {row["point"], row["other"]} == {point, other}:
                value, low, high = (row["difference" + end] for end in ENDS)
                return Shown(value, (low, high)) if row["point"] == point else Shown(-value, (-high, -low))
        return Shown()

    @cached_property
    def _differences(self) -> list[dict[Any, Any]]:
        return self.differences().to_dict("records")

    def _pair(self) -> list[str]:
        """Return sentences that compare the second of two frameworks with the first."""
        before, after = self.points
        own, other, more = self.numbers[after], self.numbers[before], self.difference(after, before, HOLDS)
        if not more.is_known:
            return []
        change = f"with {self.subject(after)} in place of {self.subject(before)}"
        if (self.framework(before), self.framework(after)) == (PLAN, EUROPE):
            change = f"if {WITHOUT_US}"
        held = more.more(f"{self.of(after)} last {self.period(after)}", LIKELY)
        was, now = from_to(other[HOLDS].value, own[HOLDS].value)
        first = f"{change}, {held}: {now} instead of {was}"
        if {before, after} <= {*self.strongly}:
            gap = self.strongly[after].full.guess(HOLDS) - self.strongly[before].full.guess(HOLDS)
            first += OFTEN + Shown.difference(gap).more()
        attacks, war = (_change(key, self.difference(after, before, key)) for key in (ATTACKS, WAR))
        sentences = [
            f"{first}.",
            f"Attacks a year change by {attacks}, the risk of direct war a year by {war} points.",
        ]
        if own[ADDED].is_known and other[ADDED].is_known:
            sentences.append(
                f"Against Ukraine halting violations alone, {self.subject(before)} keeps {other[ADDED].more()} "
                f"and {self.subject(after)} {own[ADDED].more()}."
            )
        return sentences

    def table(self, more: Sequence[tuple[str, Numbers]] = ()) -> str:
        """Return the table as text: shared baselines, one row per design point, then the rows in `more`."""
        every, first = [self.numbers[point] for point in self.points], self.numbers[self.points[0]]
        alone, acts = (_same([each[HOLDS + end].value for each in every]) for end in (ALONE, ACTS))
        names = self._heads()
        keys = [HOLDS, *([] if alone else [HOLDS + ALONE]), ADDED, ATTACKS, WAR, PREVENTED]
        keys = [key for key in keys if key != ADDED or any(each[ADDED].is_known for each in every)]
        rows: list[tuple[list[str], Numbers]] = (
            [(["monitors alone"], _reference(first, ALONE))] if alone else []
        )
        points = [
            point for point in self.points if not self._of_frameworks or self.framework(point) != OBSERVE_ONLY
        ]
        if acts:
            same = [point for point in points[:1] if self._is_reference(point)]
            points = points[len(same) :]
            rows.append((["Ukraine acts"], self.numbers[same[0]] if same else _reference(first, ACTS)))
        shown = self._strongest_and_weakest(points, MOST_ROWS - alone)
        rows += [(self._labels(point), self.numbers[point]) for point in shown]
        rows += [([label], numbers) for label, numbers in more]
        outcome = VIOLENCE if self.is_guessed else self.study.outcomes[0]
        heads = {
            HOLDS: f"holds\n{self._until}",
            HOLDS + ALONE: "monitors\nalone",
            ADDED: "partners\nadd",
            ATTACKS: "attacks\na year",
            WAR: "direct war\na year",
            PREVENTED: f"{describe_key(outcome)}\n{change_word(outcome)}",
        }
        body = [
            [
                *labels,
                *[""] * (len(names) - len(labels)),
                *(own.get(key, Shown()).cell(key.removesuffix(ALONE)) for key in keys),
            ]
            for labels, own in rows
        ]
        text = text_table([*names, *(heads[key] for key in keys)], "l", body).text("plain")
        left_out = f"\nThe strongest and the weakest {len(shown) // 2} of {len(points)} design points."
        return text + (left_out if len(shown) < len(points) else "")

    def _is_reference(self, point: int) -> bool:
        """Return whether a design point equals the baseline in which Ukraine acts alone."""
        return self.study.varied() in ((RELIABILITY,), ("framework",)) and (
            is_left_to_ukraine(self.scenario(point))
            and (not self._of_frameworks or self.framework(point) == UKRAINE_ACTS)
        )

    def _strongest_and_weakest(self, points: list[int], most: int) -> list[int]:
        effects = pd.DataFrame({"effect": [self.numbers[point][PREVENTED].value for point in points]}, points)
        return [*strongest_and_weakest(effects, most, "design points")[0].index]

    def _heads(self) -> list[str]:
        if varies_reliability(self.study):
            return ["reliability\n(really kept)"]
        return ["\n".join(describe_key(key).rsplit(" ", 1)) for key in self.study.varied()] or ["framework"]

    def _labels(self, point: int) -> list[str]:
        labels = [_value(key, value) for key, value in self._values[point].items()] or [self.framework(point)]
        kept = self.numbers[point][COMMITMENTS_KEPT]
        if varies_reliability(self.study) and kept.is_known:
            return [f"{labels[0]} ({number(COMMITMENTS_KEPT, kept.value)}%)"]
        return labels

    def varied(self, point: int) -> str:
        """Return a note on which parameters the posterior estimates average over."""
        scenarios = self._in_table if self.is_guessed else [self.scenario(point)]
        kinds = {
            (len(own), describe_violator(each.values) if LOSS in own else "")
            for each, own in ((each, fixed_keys(each)) for each in scenarios)
        }
        (count, violator), *others = kinds
        tempted = (
            f"with a {violator} violator in all"
            if violator
            else "how much an attack tempts Russia among them"
        )
        which = f"{len(ordered_draws()[0]) - count} fitted parameters that agree with the evidence, {tempted}"
        if others:
            which = "the fitted parameters that agree with the evidence; those that a row sets stay as set"
        return (
            f"Best guess (likely range): mean (5th to 95th percentile) over {len(self.gains[point])} sets of {which}. "
            "All else stays as assumed."
        )

    def foot(self) -> list[str]:
        """Return the notes that are printed below the table."""
        named, outcome = self.named, VIOLENCE if self.is_guessed else self.study.outcomes[0]
        notes = [self.varied(named) if self.is_guessed else self._sampled()]
        if self.is_guessed and self.is_pair:
            notes[0] += f" [{CONFIDENCE:.0%} interval of sampling]."
        notes.append(
            f"To hold is to be still in force after {self._until}: there may be attacks that are halted."
        )
        if any(float(each.values["scenario.days"]) < YEAR for each in self._in_table):
            notes.append(f"Numbers a year are those of {self._until}, scaled up.")
        if varies_reliability(self.study):
            notes += [WHO, *self._alike(), REFERENCE]
        if describe_ceasefires(self.scenario(named).values) == TAKEN_HOLD:
            notes.append(FIRST_MONTH)
        if not self.numbers[named][ADDED].is_known:
            notes.append(
                f"What partners add is not known here; `{UKRAINE_ACTS}` as a further framework shows it."
            )
        return [*notes, *([SUMMED] if outcome == VIOLENCE else []), *self._half()]

    def _alike(self) -> list[str]:
        """Return a note that each row gives the coalition and the United States the same reliability."""
        if not self.is_guessed or {*PARTNERS} & {*self.study.settings}:
            return []
        usual = " and ".join(_value(RELIABILITY, defaults()[key]) for key in PARTNERS)
        return [f"A row gives both partners one reliability; the default is {usual}."]

    @property
    def _violator(self) -> str:
        types = self.headline["violator"].unique()
        return str(types[0]) if len(types) == 1 else own_violator(self.study.loss())

    def _sampled(self) -> str:
        least, most = int(self.effects["runs"].min()), int(self.effects["runs"].max())
        runs = f"{least:,}" if least == most else f"{least:,} to {most:,}"
        who = f"{self._violator.capitalize()} motivated violator: an attack {PAYS[self._violator]} pays for Russia. "
        who = "" if "violator" in self.study.varied() else who
        pairs = self.rows[study_tables.PAIRS].min() if study_tables.PAIRS in self.rows else math.nan
        fewer = f", as few as {pairs:,.0f} for what partners add" if pairs < least else ""
        return f"{who}{runs} cease-fires a row{fewer}; [{CONFIDENCE:.0%} interval] where runs suffice."

    def _half(self) -> list[str]:
        """Return sentences on the value of the swept parameter at which major attacks are halved."""
        if self.reached.empty:
            return []
        rows = self.reached[
            (self.reached["outcome"] == ATTACKS) & (self.reached["violator"] == self._violator)
        ]
        basis = "At the default parameters: " if self.is_guessed else ""
        return [basis + reach_sentence(row) for row in rows.to_dict("records")]


def _of_runs(row: Mapping[Any, Any]) -> Numbers:
    """Convert a row of `Summary.rows` into estimates for display."""
    columns = {key: key for key in (*LEVELS, COMMITMENTS_KEPT)} | {
        key + ALONE: f"{key}_alone" for key in LEVELS
    }
    columns |= {key + ACTS: key + UKRAINE_ALONE_COLUMN for key in LEVELS}
    columns |= {HOLDS + ALONE: "alone", ADDED: HOLDS + CONTRIBUTION_COLUMN}
    ends = {key: [row.get(column + end, math.nan) for end in ENDS] for key, column in columns.items()}
    return {key: Shown(value, (low, high)) for key, (value, low, high) in ends.items()} | {
        GAINED: Shown(row[HOLDS] - row["alone"]),
        PREVENTED: Shown(row["effect"], (row["low"], row["high"])),
        WAR + ACTS: Shown(0.0, (0.0, 0.0)),  # only those who respond can be drawn into war
    }


def _reference(numbers: Numbers, end: str) -> Numbers:
    """Return the estimates of the baseline whose keys have the suffix `end`."""
    return {key: numbers[key + end] for key in (*LEVELS, PREVENTED) if key + end in numbers}


def _same(values: Sequence[float]) -> bool:
    return all(value == values[0] for value in values)


def _change(key: str, shown: Shown) -> str:
    if not shown.is_known:
        return "an unknown number"
    return signed(key, shown.value) + shown.doubt(key, finer=True)


def _value(key: str, value: object) -> str:
    """Format a parameter value, giving reliability as a percentage."""
    if is_reliability(key) and isinstance(value, int | float):
        return format_parameter(key, value)
    return cell(value)


def describe_key(key: str) -> str:
    """Return the label of a setting, or the name of an outcome."""
    return outcome_name(key) if key.startswith("violations_") else setting_label(key)


def format_parameter(key: str, value: float, percent: str = ".3g", plain: str = ".3g") -> str:
    """Format a parameter value: a reliability in per cent with the format `percent`, any other with `plain`."""
    return f"{100 * value:{percent}}%" if is_reliability(key) else f"{value:{plain}}"
