"""Over random tables, no way of saving or mistyping one changes its other rows. All data are invented."""

from __future__ import annotations

import io
import json
import random
import re
from datetime import date

import pandas as pd
import pytest

from analysis.evidence.event_files import read_events_file
from analysis.evidence.events import interpret_events
from environment.errors import BadInput

PLACES = {
    "cp1251": ["Нові Млини", "Старий Орлунь", "Верхняя Теска", "Кам'яний Брід", "Варнія"],
    "cp1252": ["Vårnia", "Orlun Süd", "Téska", "Kam’ianyi Brid", "Côte d'Orlun"],
}
DAY_FIRST = ["%d.%m.%Y", "%d.%m.%y %H:%M", "%d/%m/%Y", "%a %d-%m-%Y", "%d. %m. %Y"]
MONTH_FIRST = ["%m/%d/%Y", "%a %m/%d/%y %I:%M %p", "%m.%d.%Y"]
YEAR_FIRST = ["%Y-%m-%d", "%Y%m%d", "%Y/%m/%d", "%Y-%m-%dT23:30:00-04:00"]
NUMBERS = {
    "spreadsheet": lambda days: (days - pd.Timestamp("1899-12-30")).dt.days + 0.75,
    "milliseconds": lambda days: days.dt.as_unit("ms").astype("int64"),
}
SPELLINGS = [*DAY_FIRST, *MONTH_FIRST, *YEAR_FIRST, "%d %B %Y", "%d-%b-%y", *NUMBERS]


def table(dice):
    first = pd.Timestamp("2014-01-01") + pd.Timedelta(days=dice.randrange(5000))
    days = pd.date_range(first, periods=dice.randint(30, 90))
    return pd.DataFrame({"date": days, "count": [dice.randint(1, 900) for _ in days]})


def by_day(days, counts):
    return {pd.Timestamp(day): count for day, count in zip(days, counts, strict=True)}


def observed(events):
    return by_day(events.table["day"], events.table["number"])


@pytest.fixture
def read(tmp_path):
    def read(content):
        (tmp_path / "events").write_bytes(content if isinstance(content, bytes) else content.encode())
        return interpret_events(read_events_file(tmp_path / "events"), date(2021, 7, 1))

    return read


@pytest.mark.quick_cases(2)
@pytest.mark.parametrize("seed", range(2 * len(SPELLINGS)))
def test_dates_and_names_read_back_in_any_spelling_and_encoding(seed, read):
    dice = random.Random(seed)
    rows, page, spelling = table(dice), dice.choice([*PLACES]), SPELLINGS[seed % len(SPELLINGS)]
    rows["place"] = dice.choices(dice.sample(PLACES[page], dice.randint(2, 5)), k=len(rows))
    dates = NUMBERS[spelling](rows["date"]) if spelling in NUMBERS else rows["date"].dt.strftime(spelling)
    text = rows.assign(date=dates).to_csv(index=False, sep=dice.choice(",;\t"), lineterminator="\r\n")
    for encoding in (page, dice.choice(["utf-8", "utf-8-sig", "utf-16"])):
        events = read(text.encode(encoding))
        assert observed(events) == by_day(rows["date"], rows["count"])
        assert events.regions == rows.groupby("place")["count"].sum().to_dict()


@pytest.mark.quick_cases(2)
@pytest.mark.parametrize("seed", range(36))
def test_a_mistyped_date_changes_no_other_date(seed, read):
    dice = random.Random(seed)
    spellings = [*DAY_FIRST, *MONTH_FIRST, *YEAR_FIRST]
    rows, spelling = table(dice), spellings[seed % len(spellings)]
    wrong = dice.randrange(len(rows))
    day = rows["date"][wrong]
    typo = day.strftime(spelling.replace("%m", str(dice.randint(13, 31))))
    dates = rows["date"].dt.strftime(spelling).mask(rows.index == wrong, typo)
    text = rows.assign(date=dates).to_csv(index=False)
    try:
        events = read(text)
    except BadInput as error:
        assert day.day <= 12, "only a date that fits the other order is a reason to refuse the file"
        assert error.received in typo
    else:
        others = rows.drop(wrong)
        assert observed(events) == by_day(others["date"], others["count"])
        assert repr(typo) in events.notes[0]


@pytest.mark.parametrize("spelling", ["{day:02}.{month:02}.2021", "{month}/{day}/2021"])
def test_a_mistyped_date_does_not_decide_the_order_of_day_and_month(spelling, read):
    dates = [spelling.format(day=day, month=16 if day == 5 else 6) for day in range(1, 13)]
    with pytest.raises(BadInput, match=f"got '{dates[4]}'.*mistyped"):
        read(pd.DataFrame({"date": dates, "count": 3}).to_csv(index=False))


@pytest.mark.parametrize("spelling", ["%d.%m", "%d.%m., %H:%M", "%m/%d", "%d %B"])
def test_dates_without_a_year_are_refused(spelling, read):
    with pytest.raises(BadInput, match="dates with a year"):
        read(table(random.Random(1)).to_csv(index=False, date_format=spelling))


def test_a_file_in_two_encodings_is_refused(read):
    rows = "".join(f"2021-07-01,{place}\n" for place in PLACES["cp1251"])
    with pytest.raises(BadInput, match="mixes encodings"):
        read(f"date,place\n{rows}".encode() + rows.encode("cp1251"))


def workbook(rows, errors=(), column=0):
    file = io.BytesIO()
    with pd.ExcelWriter(file, engine="xlsxwriter") as writer:
        rows.to_excel(writer, index=False)
        for row, error in dict(errors).items():
            writer.sheets["Sheet1"].write_formula(row + 1, column, f"={error}", None, error)
    return file.getvalue()


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("error", ["#REF!", "#DIV/0!", "#VALUE!", "#NAME?", "#N/A"])
@pytest.mark.parametrize(("heading", "column"), [("count", 1), ("breaches", 1), ("count", 0)])
def test_error_cells_of_a_workbook_are_not_quiet_days(heading, column, error, read):
    dice = random.Random(error)
    rows = table(dice).rename(columns={"count": heading})
    broken = dice.sample(range(1, len(rows) - 1), 1 if column else 3)  # two unreadable dates are tolerated
    with pytest.raises(BadInput, match=re.escape(f"the error {error}")):
        read(workbook(rows, dict.fromkeys(broken, error), column))


def test_undated_totals_of_a_workbook_are_left_out(read):
    rows = table(random.Random(1))
    totals = pd.DataFrame({"count": 99}, [6.5, 1000])
    events = read(workbook(pd.concat([rows, totals]).sort_index()))
    assert observed(events) == by_day(rows["date"], rows["count"])
    assert events.notes == ["left out 2 rows without a date"]


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("seed", range(4))
def test_blank_counts_of_a_workbook_read_as_in_a_csv_file(seed, read):
    dice = random.Random(seed)
    rows = table(dice).astype({"count": "Int64"})
    rows.loc[dice.sample(range(len(rows)), 2), "count"] = None
    filled, events, clean = rows.dropna(), read(workbook(rows)), read(rows.to_csv(index=False))
    assert observed(events) == by_day(filled["date"], filled["count"])
    assert events.notes == clean.notes == ["no count in 2 rows, taken as no violation"]


def test_error_cells_are_neither_places_nor_equal_ids(read):
    rows = table(random.Random(1)).assign(place="Orlun", id=lambda rows: rows.index)
    for column, lost in ((2, rows["count"][:3].sum()), (3, 0)):
        events = read(workbook(rows, dict.fromkeys(range(3), "#REF!"), column))
        assert observed(events) == by_day(rows["date"], rows["count"])
        assert events.regions == {"Orlun": rows["count"].sum() - lost}


def half_converted(rows, spelling):
    """Return a table as a spreadsheet opens it that expects the other order of day and month."""
    dates = [
        day.replace(month=day.day, day=day.month) if day.day <= 12 else day.strftime(spelling)
        for day in rows["date"]
    ]
    return rows.assign(date=pd.Series(dates, rows.index, object))


@pytest.mark.quick_cases(2)
@pytest.mark.parametrize("seed", range(18))
def test_dates_that_a_spreadsheet_has_half_converted_are_refused(seed, read):
    dice = random.Random(seed)
    rows = table(dice).sample(frac=dice.choice([0.6, 1]), random_state=seed)
    opened = half_converted(rows, ["%d/%m/%Y", "%m/%d/%Y", "%d.%m.%y"][seed % 3])
    for content in (workbook(opened), opened.to_csv(index=False)):
        with pytest.raises(BadInput, match="converted only the days up to the 12th"):
            read(content)


@pytest.mark.quick_cases(2)
@pytest.mark.parametrize("seed", range(12))
def test_a_workbook_that_mixes_dates_and_text_at_random_is_read(seed, read):
    dice = random.Random(seed)
    rows, share = table(dice), dice.choice([0.02, 0.5, 0.9])
    dates = [day if dice.random() < share else day.strftime("%d/%m/%Y") for day in rows["date"]]
    events = read(workbook(rows.assign(date=pd.Series(dates, dtype=object))))
    assert observed(events) == by_day(rows["date"], rows["count"])


@pytest.mark.quick_cases(2)
@pytest.mark.parametrize("seed", range(12))
def test_a_short_year_in_front_is_refused_as_ambiguous(seed, read):
    dice = random.Random(seed)
    rows = table(dice).head(dice.choice([9, 90]))
    spelling = ["%y-%m-%d", "%y/%m/%d", "%y.%m.%d %H:%M"][seed % 3]
    with pytest.raises(BadInput, match="whether a year of two digits comes first or last"):
        read(rows.to_csv(index=False, date_format=spelling))


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("code", "shown"), [("\x1b[31m", r"\x1b[31m"), ("\x9b2J", r"\x9b2J"), ("\u202e", r"\u202e"), ("\r", " ")]
)
def test_control_codes_in_an_event_file_stay_text(code, shown, read):
    name, plain = f"Or{code}lun", f"Or{shown}lun"
    rows = [
        {"event_date": "2021-07-01", "event_type": kind, "country": name, "admin1": name}
        for kind in ("Battles", name)
    ]
    events = read(json.dumps({"data": rows, "data_query_restrictions": {name: 1}}))
    assert (events.country, events.regions, events.others) == (plain, {plain: 1}, {plain: 1})
    assert f"restricted by {plain}" in events.notes[0]


def test_control_codes_in_a_refusal_stay_text(read):
    with pytest.raises(BadInput, match=re.escape(r"count of 2021-07-01 10:00 (\x1b[2J)")):
        read("date,count\n2021-07-01 10:00 (\x1b[2J),many\n")
    assert str(BadInput("key\x1b[31m", 1, "a known key")).startswith(r"key\x1b[31m: got 1")
