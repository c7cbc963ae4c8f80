"""An event file is read rightly or refused, unless only a few of its rows are in doubt. All data are invented."""

from __future__ import annotations

import io
import random
import zipfile
from datetime import date, timedelta

import pandas as pd
import pytest
import xlsxwriter

from analysis.evidence.event_files import frame_columns, read_events_file
from analysis.evidence.events import interpret_events
from environment.errors import BadInput

START = date(2025, 6, 12)
DAYS = [str(START + timedelta(day)) for day in range(-20, 40)]
COUNTS = pd.DataFrame({"date": DAYS, "count": "5"})
EVENTS = pd.DataFrame({"date": DAYS, "id": [f"E{number}" for number in range(60)], "type": "Battles"})


@pytest.fixture
def read(tmp_path):
    def read(content):
        (tmp_path / "events").write_bytes(content)
        return interpret_events(read_events_file(tmp_path / "events"), START)

    return read


def given(frame):
    return interpret_events(frame_columns(frame), START)


def workbook(fill, **sheets):
    """Return a workbook whose first sheet a function fills, and whose other sheets hold data frames."""
    file = io.BytesIO()
    with xlsxwriter.Workbook(file, {"in_memory": True}) as book:
        fill(book.add_worksheet())
        for name, frame in sheets.items():
            write(book.add_worksheet(name), frame)
    return file.getvalue()


def write(sheet, frame):
    for number, row in enumerate([frame.columns, *frame.to_numpy()]):
        sheet.write_row(number, 0, row)


@pytest.mark.quick_cases(2)
@pytest.mark.parametrize(
    ("table", "column", "cell"),
    [
        (COUNTS, "date", ""),
        (COUNTS, "count", ""),
        (COUNTS, "count", "NA"),
        (COUNTS, "count", "0.4"),
        (EVENTS, "date", "1899-12-30"),
        (COUNTS.assign(description="shots"), "count", "several"),
        (EVENTS, "id", "E0"),
        (EVENTS, "type", "shelling"),
        (EVENTS, "type", ""),
        (EVENTS.assign(subtype="Armed clash"), "subtype", "Armed clsh"),
        (EVENTS.assign(type_of_violence="1"), "type_of_violence", "state-based"),
        (EVENTS.assign(country="Ukraine"), "country", ""),
        (EVENTS.assign(time_precision="1"), "time_precision", "month"),
        (EVENTS.assign(accused="unknown"), "accused", "RF"),
    ],
)
def test_two_doubtful_rows_are_tolerated_and_three_are_refused(table, column, cell):
    rows = random.Random(column + cell).sample(range(1, 59), 3)
    table = table.copy()
    table.loc[rows[:2], column] = cell
    assert given(table).violations > 0
    table.loc[rows[2], column] = cell
    with pytest.raises(BadInput, match=column.removeprefix("time_").removeprefix("sub")):
        given(table)


def test_blank_lines_do_not_raise_the_number_of_tolerated_rows():
    table = pd.concat([EVENTS, EVENTS.head(3).assign(date=""), pd.DataFrame("", range(900), EVENTS.columns)])
    with pytest.raises(BadInput, match="3 of 63 rows"):
        given(table)


def test_days_without_a_row_are_quiet_among_events_but_unknown_among_counts():
    later = START + timedelta(50)
    assert (
        given(EVENTS.drop(range(30, 40))).tally(START, later).number.sum() == 20 + 30
    )  # with 20 days before the truce
    with pytest.raises(BadInput, match=f"no row for 10 days, such as {DAYS[30]}"):
        given(COUNTS.drop(range(30, 40)))
    with pytest.raises(BadInput, match="a day that the counts cover"):
        given(COUNTS).tally(START, later)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("seed", range(6))
def test_merged_cells_are_read_as_a_spreadsheet_shows_them(seed, read):
    dice, has_counts = random.Random(seed), seed % 2
    top, left = dice.randrange(3), dice.randrange(3)
    rows = {day: dice.randint(1, 4) for day in DAYS}

    def fill(sheet):
        sheet.write_row(top, left, ["date", "country", "place", *["count"] * has_counts])
        sheet.merge_range(top + 1, left + 1, top + sum(rows.values()), left + 1, "Ukraine")
        row = top + 1
        for day, number in rows.items():
            sheet.write_column(row, left + 2, ["a village"] * number)
            for column, value in [(left, day), *[(left + 3, 7 * number)] * has_counts]:
                if number > 1:
                    sheet.merge_range(row, column, row + number - 1, column, value)
                sheet.write(row, column, value)
            row += number

    table = read(workbook(fill)).table
    found = table.groupby(table["day"].astype(str))["number"].sum().to_dict()
    assert found == {day: number * (7 if has_counts else 1) for day, number in rows.items()}


def test_a_count_that_is_merged_over_several_days_is_refused(read):
    def fill(sheet):
        write(sheet, COUNTS.assign(count=[""] * 7 + [5] * 53))
        sheet.merge_range(1, 1, 7, 1, 35)

    with pytest.raises(BadInput, match="a count in every row"):
        read(workbook(fill))


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("result", ["", 0, 5])
def test_formulas_are_read_only_if_they_were_calculated(result, read):
    def fill(sheet):
        write(sheet, COUNTS)
        sheet.write_formula("B9", "=2+3", None, result)

    if result:
        assert read(workbook(fill)).violations == 300
    else:
        with pytest.raises(BadInput, match=r"cell B9.*recalculate it and save it"):
            read(workbook(fill))


def test_a_second_table_is_not_left_out_unless_it_is_a_copy(read):
    north, south = COUNTS.assign(place="North"), COUNTS.assign(place="South")

    def packed(name, table):
        file = io.BytesIO()
        with zipfile.ZipFile(file, "w") as archive:
            archive.writestr("north.csv", north.to_csv())
            archive.writestr(name, table.to_csv())
            archive.writestr("readme.txt", "date: the day\ncount: the violations")
        return file.getvalue()

    def sheets(table):
        return workbook(lambda sheet: write(sheet, north), Other=table)

    assert read(sheets(north)).violations == read(packed("north.txt", north)).violations == 300
    for content in (sheets(south), sheets(EVENTS), packed("south.txt", south)):
        with pytest.raises(BadInput, match="one table"):
            read(content)
