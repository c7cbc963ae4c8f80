"""Clean event data and determine which events are violations, with their kind, day and place."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from difflib import get_close_matches
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from analysis.evidence.event_cells import MISSING, parse_counts, parse_dates, unified_names
from analysis.evidence.event_columns import OTHER, PAGE, plain_name
from analysis.evidence.event_doubts import refuse_many, tolerated
from analysis.evidence.measures import KINDS, WEEK, Ints, Tally
from analysis.evidence.simulated_events import YEAR
from environment.data.tables import ALIKE
from environment.errors import BadInput
from environment.support.formatting import counted, listed

SMALL_ARMS, SHELLING, STRIKES, GROUND = range(len(KINDS))
UNKNOWN, NONE = -1, -2
"""Codes for a violation of unknown kind, and for an event that is not a violation."""
ACLED = {
    "armedclash": SMALL_ARMS,
    "grenade": SMALL_ARMS,
    "shellingartillerymissileattack": SHELLING,
    "airdronestrike": STRIKES,
    "governmentregainsterritory": GROUND,
    "nonstateactorovertakesterritory": GROUND,
    "battles": UNKNOWN,
    "explosionsremoteviolence": UNKNOWN,
    "violenceagainstcivilians": NONE,
    "strategicdevelopments": NONE,
    "protests": NONE,
    "riots": NONE,
    "battlenochangeofterritory": SMALL_ARMS,  # names until 2018
    "battlegovernmentregainsterritory": GROUND,
    "battlenonstateactorovertakesterritory": GROUND,
    "remoteviolence": UNKNOWN,
}
"""The kind of violation for each ACLED event type and sub-type; unlisted types are not violations."""
OTHER_ACLED = {
    "chemicalweapon", "suicidebomb", "remoteexplosivelandmineied", "sexualviolence", "attack",
    "abductionforceddisappearance", "peacefulprotest", "protestwithintervention", "excessiveforceagainstprotesters",
    "violentdemonstration", "mobviolence", "agreement", "arrests", "changetogroupactivity", "disruptedweaponsuse",
    "headquartersorbaseestablished", "lootingpropertydestruction", "nonviolenttransferofterritory", "other",
    "riotsprotests", "strategicdevelopment",
}  # fmt: skip
"""ACLED's remaining types and sub-types, which are not violations."""
UCDP = {"1": UNKNOWN}
"""UCDP's code for state-based violence, which counts as a violation of unknown kind because no weapon is recorded."""
UCDP_OTHERS = {"2": "between groups", "3": "against civilians"}
ACCUSED = {"russia": 0, "russianfederation": 0, "ukraine": 1}
UNATTRIBUTED = {"unknown", "unclear", "undetermined", "unattributed", "disputed", "neither", "both", "other"}
"""Words which say that an event is attributed to neither side."""
ONE_COLUMN = (
    "one column of counts: rename it to 'count' (if each row is one event, add a column 'count' of ones)"
)
EXERCISE = "live-fire exercise"
SEVERAL = {"several", "multiple", "numerous", "uncountable"}
"""Words that monitors use in place of a number when they could not count the shots."""
NO_COUNTS = re.compile(
    r"year|month|weekday|hour|time|рік|год|iso|index|unnamed0\d?|inter(\d|action)|.*prec(ision)?"
)
"""Pattern for the headings of numeric columns that are not counts, such as years and codes."""
DEATHS = re.compile(r".*(fatalit|death|dead|killed|wounded|injured|casualt).*|best|high|low")
"""Pattern for the headings of columns that count casualties."""
ROW_NUMBERS = {"", "no", "nr", "n", "number", "x", "row", "1"}
"""Headings of columns that may contain row numbers."""
LIKELY_COUNTS = ("number", "no", "n")
"""Headings that monitors and R use for counts, although such a column may also contain row numbers."""
ROUGH = re.compile(r"(?:[~≈<>≥]|[^\W\d]+\.? )? ?\d[\d\s,.]*(?:\+|[-\u2013]\d+)?(?: [^\W\d]+)?")
"""Pattern for approximate or annotated counts, such as ~120, about 120, 120+, 100-120 or 120 shots."""
YEARS = np.datetime64("1905"), np.datetime64("2100")
"""The range of plausible dates. Spreadsheets turn an empty date into one in 1899, 1900 or 1904."""
LONGEST_EVENT_DAYS = 7
"""Longest duration, in days, of an event that is included in the daily counts."""
HOME = "Ukraine"
"""The country that is selected if a file covers several and the user names none."""
MOST_NAMES = 8
CELL = 0.5  # degrees, as in PRIO-GRID
FEW_BEFORE = 20
BEFORE = (14, 28, 56)
"""Candidate lengths of the pre-truce period in days; the shortest with `FEW_BEFORE` violations is used."""
LARGEST_COUNT = 10_000_000
"""Largest count of violations that is accepted in one row."""


@dataclass
class Events:
    """Cleaned event data: the violations, their source, and notes on how the file was read.

    Parameters
    ----------
    source
        ACLED, UCDP, or a table of counts or events.
    read
        Number of events in the data, without duplicates.
    first, last
        Dates of the first and the last event.
    table
        One row per violation or group of violations: `day`, `length` in days, `kind`, `place`, `number`
        and the side that is `accused` (0 Russia, 1 Ukraine, -1 none).
    country
        The selected countries; empty if the data name none.
    regions, others
        Counts of violations by region, and of other events by type, largest first.
    weekly
        Whether the counts are weekly rather than daily.
    lists_every_day
        Whether the data are counts by day. A day without a row is then unknown, whereas a list of events omits it.
    notes
        Assumptions made and rows left out while reading the data.
    """

    source: str = "events"
    read: int = 0
    first: date = date.min
    last: date = date.max
    table: pd.DataFrame = field(default_factory=pd.DataFrame, repr=False)
    country: str = ""
    regions: Mapping[str, int] = field(default_factory=dict)
    others: Mapping[str, int] = field(default_factory=dict)
    weekly: bool = False
    lists_every_day: bool = False
    notes: list[str] = field(default_factory=list)

    @property
    def violations(self) -> int:
        """The total number of violations in the data."""
        return int(self.table["number"].sum())

    @property
    def kinds(self) -> dict[str, int]:
        """The number of violations of each kind; empty if the data do not distinguish kinds."""
        counts = self.table.groupby("kind")["number"].sum()
        if counts.index.max() < 0:
            return {}
        return {name: int(counts.get(kind, 0)) for kind, name in enumerate(KINDS)}

    def tally(self, start: date, end: date) -> Tally:
        """Return the counts of violations from `start` to `end`, together with those of the pre-truce period.

        Raises
        ------
        BadInput
            If the data do not cover the first day, or the last one is before it or well beyond the daily counts.
        """
        if not self.first <= start <= max(self.last, end):
            allowed = f"a day that the data cover ({self.first} to {self.last})"
            raise BadInput("first day", start, with_notes(allowed, self.notes))
        if end < start:
            raise BadInput("last day", end, f"a day from {start} on")
        if self.lists_every_day and (end - self.last).days > tolerated((end - self.first).days):
            raise BadInput("last day", end, f"a day that the counts cover ({self.first} to {self.last})")
        day = (self.table["day"].to_numpy() - np.datetime64(start)).astype("timedelta64[D]").astype(np.int64)
        length, number = self.table["length"].to_numpy(), self.table["number"].to_numpy()
        known = (start - self.first).days
        sound = (length <= LONGEST_EVENT_DAYS) & ((day >= 0) | (day + length <= 0))
        enough = (
            n for n in BEFORE if n >= known or number[sound & (day >= -n) & (day < 0)].sum() >= FEW_BEFORE
        )
        before = min(next(enough, BEFORE[-1]), known)
        if before < WEEK or self.weekly:
            before = 0
        after = (end - start).days + 1
        inside = sound & (day >= -before) & (day < after)
        kind, place = (self.table[name].to_numpy(np.int64)[inside] for name in ("kind", "place"))
        return Tally(day[inside], kind, place, number[inside], before, after)


def interpret_events(columns: pd.DataFrame, start: date, countries: Sequence[str] = ()) -> Events:
    """Parse, de-duplicate and classify the rows of an event table, and return its violations.

    Parameters
    ----------
    columns
        Text under the names of `event_columns.NAMES`.
    start
        The day on which the cease-fire began.
    countries
        The countries to count. By default Ukraine, or the only country in the data.

    Raises
    ------
    BadInput
        If the data are unreadable, contain no violations, or need a choice between countries.
    """
    try:
        return _interpret(columns, start, countries)
    except BadInput as error:  # a sheet or page that was left out may be the cause
        if not (notes := columns.attrs.get("notes")):
            raise
        allowed = with_notes(error.allowed, notes)
        raise BadInput(error.field, error.received, allowed, nearest=error.nearest) from None


def with_notes(message: str, notes: Sequence[str]) -> str:
    """Append the notes on how the data were read to an error message."""
    return f"{message}. Note: {'; '.join(notes)}" if notes else message


def _interpret(columns: pd.DataFrame, start: date, countries: Sequence[str]) -> Events:
    weekly = "date" not in columns
    events = Events(notes=list(columns.attrs.get("notes", ())))
    columns = columns.rename(columns={"week": "date"}) if weekly else columns
    day = _dates(columns["date"])
    usable = _dated(columns, day, events.notes)
    full_pages = usable.sum() % PAGE == 0 and not columns.attrs.get("pages_checked")
    columns, day = _with_counts(columns[usable], day[usable], events.notes), day[usable]
    usable = _plausible_dates(columns["date"], day, start, events.notes)
    usable[usable] = weekly or _without_duplicates(columns[usable], day[usable], events.notes)
    columns, day = columns[usable], day[usable]
    number = _numbers(columns, events.notes)
    events.weekly = weekly or ("number" in columns and _is_weekly(day, events.notes))
    if "number" in columns and not events.weekly:
        is_log = _lists_events(columns) or "remark" in columns or bool((number == 1).all())
        events.lists_every_day = not is_log
        _check_absent_days(day, start, events)
    length = np.full(len(day), WEEK) if events.weekly else _lengths(columns, day)
    events.read, events.first = int(number.sum()), day.min().item()
    end = day + (length - 1).astype("timedelta64[D]")
    events.last = np.where(end > day.max() + np.timedelta64(YEAR, "D"), day, end).max().item()  # a wrong year
    length = np.where(_vague(columns, events.notes), LONGEST_EVENT_DAYS + 1, length)
    if (length > LONGEST_EVENT_DAYS).any():
        long = counted(int((length > LONGEST_EVENT_DAYS).sum()), "event")
        events.notes.append(f"the daily counts omit {long} lasting over a week or dated only to the month")
    events.source, kind, label = _kinds(columns)
    if full_pages and events.source == "ACLED":
        events.notes.append(
            f"the rows exactly fill pages of {PAGE:,} events from ACLED's API: more may follow"
        )
    events.country, inside = _country(columns, kind != NONE, countries, events.notes)
    events.others = _counted(label, number, inside & (kind == NONE))
    counts = inside & (kind != NONE) & (number > 0)
    if not counts.any():
        raise BadInput(
            "events", f"{events.read:,} events, none a violation", "data with battles, shelling or strikes"
        )
    events.regions = _counted(_region(columns), number, counts)
    table = {"day": day, "length": length, "kind": kind, "place": _places(columns), "number": number}
    table["accused"] = _accused(columns, events.notes)
    events.table = pd.DataFrame({name: column[counts] for name, column in table.items()})
    return events


def _each(column: pd.Series[Any], function: Callable[[list[str]], Any], dtype: Any) -> NDArray[Any]:
    """Apply a vectorised function to a column's distinct strings, and return the result for every row."""
    codes, texts = pd.factorize(column, use_na_sentinel=False)
    return np.asarray(function([str(text) for text in texts.tolist()]), dtype)[codes]


def _dates(column: pd.Series[Any]) -> NDArray[Any]:
    return _each(column, parse_dates, "datetime64[s]").astype("datetime64[D]")


def _mapped(column: pd.Series[Any], function: Callable[[str], Any], dtype: Any) -> NDArray[Any]:
    """Apply a scalar function to a column's distinct strings, and return the result for every row."""
    return _each(column, lambda texts: [function(text) for text in texts], dtype)


def _missing(column: pd.Series[Any]) -> NDArray[np.bool_]:
    return _mapped(column, lambda text: text.strip().casefold() in MISSING, bool)


def _dated(columns: pd.DataFrame, day: NDArray[Any], notes: list[str]) -> NDArray[np.bool_]:
    """Return a mask of the rows with a readable date; raise `BadInput` if more than a few others have content."""
    is_dated, is_missing = ~np.isnat(day), _missing(columns["date"])
    unreadable = columns["date"][~is_dated & ~is_missing]
    has_content = np.any([~_missing(columns[name][is_missing]) for name in columns.columns], axis=0)
    undated = int(has_content.sum())
    allowed = "dates with a year, like 2021-07-05 or 5 July 2021"
    if not is_dated.any():
        raise BadInput("date", next(iter(unreadable), "no row with a date"), allowed)
    lost = len(unreadable) + undated
    rows = int(is_dated.sum()) + lost
    if undated > len(unreadable):
        refuse_many(
            lost, rows, "date", "", "a date in every row; fill them in, and delete any rows of totals"
        )
    elif lost:
        refuse_many(lost, rows, "date", unreadable.iloc[0], allowed)
    if len(unreadable):
        notes.append(
            f"left out {counted(len(unreadable), 'row')} whose date cannot be read ({unreadable.iloc[0]!r})"
        )
    if undated:
        notes.append(f"left out {counted(undated, 'row')} without a date")
    return is_dated


def _floats(column: pd.Series[Any]) -> NDArray[np.float64]:
    """Parse a column of numbers with decimal points or commas; other text gives NaN."""

    def parse(texts: list[str]) -> Any:
        return pd.to_numeric(
            pd.Series(texts, dtype="str").str.replace({",": ".", "\N{MINUS SIGN}": "-"}), errors="coerce"
        )

    return _each(column, parse, float)


def _without_duplicates(columns: pd.DataFrame, day: NDArray[Any], notes: list[str]) -> NDArray[np.bool_]:
    """Return a mask that keeps the latest version of each event ID, since exports can repeat events."""
    if "id" not in columns:
        notes.extend(
            [] if "number" in columns else ["the events have no IDs, so duplicates cannot be detected"]
        )
        return np.ones(len(columns), bool)
    stamp = _floats(columns["stamp"]) if "stamp" in columns else np.zeros(len(columns))
    order = np.argsort(np.nan_to_num(stamp), kind="stable")
    doubled = np.empty(len(columns), bool)
    ids = columns["id"].rank(method="dense").to_numpy()  # sorting takes less memory than hashing the texts
    doubled[order] = pd.Index(ids[order]).duplicated(keep="last")
    doubled[doubled] = ~_missing(columns["id"][doubled])
    if doubled.any():
        versions = pd.DataFrame({"id": ids, "day": day, "number": columns.get("number", 1)})
        is_unlike = ~versions.iloc[order[::-1]].duplicated().sort_index().to_numpy() & doubled
        if is_unlike.any():
            allowed = "one ID for each event, but its rows differ in date or count; rename the column if it has no IDs"
            refuse_many(int(is_unlike.sum()), len(columns), "id", columns["id"][is_unlike].iloc[0], allowed)
        notes.append(f"removed {counted(int(doubled.sum()), 'duplicate')}")
    return ~doubled


def _plausible_dates(
    texts: pd.Series[Any], day: NDArray[Any], start: date, notes: list[str]
) -> NDArray[np.bool_]:
    """Return a mask that drops impossible dates and a few outliers more than a year away from the other rows."""
    right: NDArray[np.bool_] = (day >= YEARS[0]) & (day < YEARS[1])
    if right.mean() < 0.5 or (~right).sum() > tolerated(len(day)):
        raise BadInput("date", texts[~right].iloc[0], f"dates from {YEARS[0]} to {YEARS[1]}")
    days, rows = np.unique(day[right], return_counts=True)
    first, few = np.datetime64(start), min(tolerated(len(day)), len(day) // 10)
    gaps, earlier = np.diff(days).astype(np.int64), np.cumsum(rows)
    for place in np.flatnonzero(gaps > YEAR // 2):
        before, after = days[place : place + 2]
        if gaps[place] > YEAR and after <= first and earlier[place] <= few:
            right &= day >= after
        elif gaps[place] > YEAR and before >= first and earlier[-1] - earlier[place] <= few:
            right &= day <= before
        elif after > first - np.timedelta64(BEFORE[-1], "D") and before < first + np.timedelta64(YEAR, "D"):
            gap = f"no row between {before} and {after}"
            if after <= first and earlier[place] > few:  # a war has no such pause just before its cease-fire
                raise BadInput(
                    "date", gap, "data without such a gap; check the years, or delete the earlier rows"
                )
            notes.append(f"{gap}, so these days count as quiet: check the years")
    if not right.all():
        notes.append(
            f"left out {counted(int((~right).sum()), 'row')} whose year seems wrong ({texts[~right].iloc[0]!r})"
        )
    return right


def _with_counts(columns: pd.DataFrame, day: NDArray[Any], notes: list[str]) -> pd.DataFrame:
    """Return the recognised columns, adding an unrecognised numeric column as the counts if it clearly is one."""
    others = {name.removeprefix(OTHER): columns[name] for name in columns.columns if name.startswith(OTHER)}
    if not others:
        return columns
    known = columns.drop(columns=[OTHER + name for name in others])
    numeric = [name for name, column in others.items() if _may_count(plain_name(name), column)]
    likely = [name for heading in LIKELY_COUNTS for name in numeric if plain_name(name) == heading]
    if likely and "number" not in known:
        known = known.assign(number=others[likely[0]])
        numeric.remove(likely[0])
    if "number" in known:
        rivals = [name for name in numeric if not DEATHS.fullmatch(plain_name(name))]
        if rivals and "remark" not in known:
            raise BadInput("columns", f"{_quoted(rivals)} beside the counts", ONE_COLUMN)
        return known
    keys = known.filter(["type", "subtype", "region", "country"]).assign(day=day)
    repeated, described = keys.duplicated().any(), _lists_events(known)
    daily = len(day) > WEEK and bool((np.diff(np.sort(day)).astype(np.int64) == 1).all())
    if described or not pd.Index(day).is_unique:
        numeric = [name for name in numeric if not DEATHS.fullmatch(plain_name(name))]
    possible = numeric or [name for name, column in others.items() if _is_rough(plain_name(name), column)]
    names = _quoted(possible)
    if repeated and possible and "id" in known:
        notes.append(
            f"each row counts as one event, ignoring {names} (to use a column as counts, name it 'count')"
        )
    elif len(numeric) == 1 and not repeated:
        notes.append(f"took the column {names} as the number of violations")
        return known.assign(number=others[numeric[0]])
    elif possible or (daily and not described):
        raise BadInput("columns", ", ".join(possible or others), ONE_COLUMN)
    return known


def _lists_events(columns: pd.DataFrame) -> bool:
    """Return whether a table has columns that describe single events."""
    return bool({"id", "type", "subtype", "latitude"} & set(columns))


def _may_count(name: str, column: pd.Series[Any]) -> bool:
    """Return whether a column could contain counts: it is mostly numeric, and is not years, codes or row numbers."""
    if NO_COUNTS.fullmatch(name):
        return False
    numbers = _each(column[~_missing(column)].head(1000), parse_counts, float)
    serial = len(numbers) > 2 and (np.diff(np.sort(numbers)) == 1).all()
    rising = len(numbers) > WEEK and (np.diff(numbers) > 0).all()  # as in a filtered table
    return bool(
        2 * np.isfinite(numbers).sum() > len(numbers) and not (name in ROW_NUMBERS and (serial or rising))
    )


def _is_rough(name: str, column: pd.Series[Any]) -> bool:
    """Return whether a column consists mostly of approximate counts such as "~120", which cannot be parsed."""
    if NO_COUNTS.fullmatch(name) or DEATHS.fullmatch(name) or name in ROW_NUMBERS:
        return False
    rough = _mapped(
        column[~_missing(column)].head(1000), lambda text: bool(ROUGH.fullmatch(text.strip())), bool
    )
    return bool(2 * rough.sum() > len(rough))


def _numbers(columns: pd.DataFrame, notes: list[str]) -> Ints:
    """Return the number of events in each row. An unreadable count is an error, lest it pass for a quiet day."""
    if "number" not in columns:
        return np.ones(len(columns), np.int64)
    texts = columns["number"]
    number, missing = _each(texts, lambda cells: parse_counts(cells, notes), float), _missing(texts)
    several = _mapped(texts, lambda text: plain_name(text) in SEVERAL, bool)
    if "remark" in columns and several.any():  # a monitors' log, with one row per observation
        refuse_many(int(several.sum()), len(texts), "count", texts[several].iloc[0], "a number of events")
        notes.append(f"took {texts[several].iloc[0]!r} as one violation")
        number[several] = 1.0
    if missing.any():
        field = f"count of {columns['date'][missing].iloc[0]}"
        allowed = "a count in every row; write 0 if there was no violation"
        refuse_many(int(missing.sum()), len(texts), field, texts[missing].iloc[0], allowed)
        notes.append(f"no count in {counted(int(missing.sum()), 'row')}, taken as no violation")
        number[missing] = 0.0
    wrong = ~((number >= 0) & (number <= LARGEST_COUNT))
    if wrong.any():
        more = f" ({wrong.sum():,} rows have an invalid count)" if wrong.sum() > 1 else ""
        allowed = f"a number of events from 0 to {LARGEST_COUNT:,}{more}"
        raise BadInput(f"count of {columns['date'][wrong].iloc[0]}", texts[wrong].iloc[0], allowed)
    if (fractions := number[number % 1 > 0]).size:
        refuse_many(len(fractions), len(texts), "count", f"{fractions[0]:g}", "whole numbers of events")
        notes.append(f"rounded {counted(len(fractions), 'count')} such as {fractions[0]:g}")
    return number.round().astype(np.int64)


def _is_weekly(day: NDArray[Any], notes: list[str]) -> bool:
    """Return whether the counts are weekly; raise `BadInput` if they are monthly."""
    days = np.unique(day)
    steps = np.diff(days).astype(np.int64)
    if len(steps) > 1 and steps.min() >= 4 * WEEK:
        raise BadInput(
            "date", f"counts by the month ({days[0]}, {days[1]}, ...)", "a row for each day or event"
        )
    if len(steps) > 2 and not (steps % WEEK).any():
        notes.append("the dates lie whole weeks apart, so these are weekly counts")
        return True
    return False


def _check_absent_days(day: NDArray[Any], start: date, events: Events) -> None:
    """Note the days without a row; raise `BadInput` if counts by day lack more than a few that may be compared."""
    calendar = np.arange(day.min(), day.max() + np.timedelta64(1, "D"))
    offsets = (calendar - np.datetime64(start)).astype(np.int64)
    is_compared, is_absent = (offsets >= -BEFORE[-1]) & (offsets < YEAR), ~np.isin(calendar, day)
    unknown = calendar[is_compared & is_absent]
    if events.lists_every_day and len(unknown) > tolerated(int(is_compared.sum())):
        received = f"no row for {counted(len(unknown), 'day')}, such as {unknown[0]}"
        raise BadInput("date", received, "a row for every day; write 0 if there was no violation")
    if is_absent.any():
        events.notes.append(f"no row for {counted(int(is_absent.sum()), 'day')}, taken as no violation")


def _lengths(columns: pd.DataFrame, day: NDArray[Any]) -> Ints:
    """Return the duration of each event in days."""
    if "end" not in columns:
        return np.ones(len(columns), np.int64)
    end = _dates(columns["end"])
    return np.where(np.isnat(end), 1, np.maximum((end - day).astype(np.int64) + 1, 1))


def _vague(columns: pd.DataFrame, notes: list[str]) -> NDArray[np.bool_]:
    """Return a mask of the events that are dated only to the month or year."""
    if "precision" not in columns:
        return np.zeros(len(columns), bool)
    precision = _floats(columns["precision"])
    if len(unread := columns["precision"][np.isnan(precision) & ~_missing(columns["precision"])]):
        refuse_many(len(unread), len(columns), "precision", unread.iloc[0], "the numeric codes of the source")
        notes.append(
            f"took the date of {counted(len(unread), 'event')} as exact, "
            f"because the precision is not a numeric code ({unread.iloc[0]!r})"
        )
    week = 3 if "violence" in columns else 2
    if week in precision:
        notes.append(f"{counted(int((precision == week).sum()), 'event')} dated to the week only")
    return precision > week


def _kinds(columns: pd.DataFrame) -> tuple[str, Ints, NDArray[Any]]:
    """Return the name of the data source, and each event's kind of violation and original label."""
    kind, label = np.full(len(columns), UNKNOWN), np.full(len(columns), "", object)
    if "violence" in columns:
        is_coded = _mapped(columns["violence"], lambda text: text[:1] in UCDP | UCDP_OTHERS, bool)
        _check_known(columns["violence"], is_coded, "type_of_violence", "UCDP's codes 1, 2 and 3")
        kind = _mapped(columns["violence"], lambda text: UCDP.get(text[:1], NONE), np.int64)
        return (
            "UCDP",
            kind,
            _mapped(columns["violence"], lambda text: UCDP_OTHERS.get(text[:1], text), object),
        )
    if "remark" in columns and "number" in columns:
        exercise = _mapped(columns["remark"], lambda text: EXERCISE in text.casefold(), bool)
        return "counts", np.where(exercise, NONE, kind), np.where(exercise, EXERCISE, label)
    names = [name for name in ("type", "subtype") if name in columns]
    types = {plain_name(text) for name in names for text in columns[name].unique()}
    if not types & ACLED.keys() - {"grenade"}:  # users' own tables may contain this word too
        return "counts" if "number" in columns else "events", kind, label
    for name in names:  # the sub-type counts if an event has one
        known = ~_missing(columns[name])
        kind = np.where(
            known, _mapped(columns[name], lambda text: ACLED.get(plain_name(text), NONE), np.int64), kind
        )
        label = np.where(known, unified_names(columns[name]), label)
    labels, listed_types = pd.Series(label), ACLED.keys() | OTHER_ACLED
    is_known = _mapped(labels, lambda text: plain_name(text) in listed_types, bool)
    is_known |= _mapped(columns[names[0]], lambda text: ACLED.get(plain_name(text)) == NONE, bool)
    _check_known(
        labels,
        is_known,
        "type",
        "ACLED's types, as in the other rows; delete the column to count every event",
    )
    return "ACLED", kind, label


def _check_known(texts: pd.Series[Any], is_known: NDArray[np.bool_], field: str, allowed: str) -> None:
    """Raise `BadInput` unless nearly all cells of a column are known."""
    if len(unknown := texts[~is_known]):
        refuse_many(len(unknown), len(texts), field, unknown.iloc[0], allowed)


def _country(
    columns: pd.DataFrame, violation: NDArray[np.bool_], chosen: Sequence[str], notes: list[str]
) -> tuple[str, NDArray[np.bool_]]:
    """Return the names of the selected countries and a mask of the events in them."""
    if "country" not in columns:
        if chosen:
            raise BadInput("country", chosen[0], "no selection, because the data have no country column")
        return "", np.ones(len(columns), bool)
    names = pd.Series(unified_names(columns["country"]), dtype=object)
    if names.any():
        _check_known(names, (names != "").to_numpy() | ~violation, "country", "a country in every row")
    counts = names[violation].value_counts()
    # UCDP adds a former name in brackets, as in "Russia (Soviet Union)".
    known = {
        plain_name(part): name for name in counts.index for part in re.split("[()]", name) if part.strip()
    }
    known |= {plain_name(name): name for name in counts.index}
    for name in chosen:
        if plain_name(name) not in known:
            near = get_close_matches(plain_name(name), known, n=1, cutoff=ALIKE)
            allowed = "a country with violations in the data: " + ", ".join(counts.index[:MOST_NAMES])
            raise BadInput("country", name, allowed, nearest=known[near[0]] if near else None)
    home = [known[plain_name(HOME)]] if plain_name(HOME) in known else [*counts.index]
    included = [*dict.fromkeys(known[plain_name(name)] for name in chosen)] or home
    if len(included) > 1 and not chosen:
        several = ", ".join(f"{name} {count:,}" for name, count in counts.iloc[:MOST_NAMES].items())
        raise BadInput("country", f"several ({several})", "one or more of them, e.g. --country NAME")
    if len(counts) > len(included):
        notes.append(f"left out {counted(len(counts) - len(included), 'other country', 'other countries')}")
    return listed(included), names.isin(included).to_numpy()


def _region(columns: pd.DataFrame) -> NDArray[Any]:
    """Return the name of each event's region or location, with spelling variants merged."""
    if "region" not in columns:
        return np.full(len(columns), "", object)
    return unified_names(columns["region"])


def _places(columns: pd.DataFrame) -> Ints:
    """Return an index for each event's grid cell, or for its region if there are no coordinates; -1 if unknown."""
    if {"latitude", "longitude"} <= set(columns):
        north, east = (np.floor(_floats(columns[name]) / CELL) for name in ("latitude", "longitude"))
        return pd.factorize(north * 1000 + east)[0]
    regions = _region(columns)
    return np.where(regions == "", -1, pd.factorize(regions)[0])


def _accused(columns: pd.DataFrame, notes: list[str]) -> Ints:
    """Return the side to which each event is attributed: 0 for Russia, 1 for Ukraine and -1 for neither."""
    if "accused" not in columns:
        return np.full(len(columns), -1)
    side = _mapped(columns["accused"], lambda text: ACCUSED.get(plain_name(text), -1), np.int64)
    if len(unread := columns["accused"][(side < 0) & ~_missing(columns["accused"])]):
        is_known = _mapped(unread, lambda text: plain_name(text) in UNATTRIBUTED, bool)
        if len(unknown := unread[~is_known]):
            attributed = len(unread) + int((side >= 0).sum())
            refuse_many(len(unknown), attributed, "accused", unknown.iloc[0], "Russia, Ukraine or unknown")
        notes.append(
            f"{counted(len(unread), 'row')} accusing neither Russia nor Ukraine ({unread.iloc[0]!r})"
        )
    return side


def _counted(names: NDArray[Any], number: Ints, rows: NDArray[np.bool_]) -> dict[str, int]:
    """Return the total number of events for each name among the selected rows, largest first."""
    totals = (
        pd.Series(number[rows])
        .groupby(pd.Series(names[rows], dtype=object))
        .sum()
        .sort_values(ascending=False)
    )
    return {str(name): int(amount) for name, amount in totals.items() if name}


def _quoted(names: Sequence[str]) -> str:
    return listed([repr(name) for name in names[:MOST_NAMES]])
