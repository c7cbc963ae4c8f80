"""Counts in event files are never misread silently, and anything left out is named. All data are invented."""

from __future__ import annotations

import io
import json
import struct
import zipfile
from datetime import date, timedelta
from decimal import Decimal

import numpy as np
import pandas as pd
import pytest
import xlsxwriter

from analysis.evidence.event_files import frame_columns, read_events_file
from analysis.evidence.events import interpret_events
from analysis.evidence.prediction import observe
from environment.errors import BadInput
from tests.support.command_line import ceasefire

START = date(2025, 6, 12)
DAYS = [str(START + timedelta(day)) for day in range(-20, 40)]


@pytest.fixture
def read(tmp_path):
    def read(content):
        (tmp_path / "events").write_bytes(content if isinstance(content, bytes) else content.encode())
        return interpret_events(read_events_file(tmp_path / "events"), START)

    return read


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("cells", "counts", "note"),
    [
        ("3.000 12.000", [3, 12], "'3.000' as 3, not 3000"),
        ("3,000 12,000 0", [3, 12], "'3,000' as 3, not 3000"),
        ("3.000 12.000 4.250", [3, 12, 4], "'3.000' as 3, not 3000"),
        ("3.000 4.0", [3, 4], "'3.000' as 3, not 3000"),
        ("950 1.000 870", [950, 1000, 870], "'1.000' as 1000, not 1"),
        ("1,200 1,350", [1200, 1350], "'1,200' as 1200, not 1.2"),
        ("3.000 0.000", [3], None),
        ("3.000 1,200.000", [3, 1200], None),
        ("3.000 1.200.000", [3000, 1_200_000], None),
        ("3.000 1.200,00", [3000, 1200], None),
    ],
)
def test_a_mark_before_three_digits_gets_a_note_unless_the_column_settles_it(cells, counts, note, read):
    rows = (f"{day};{cell}\n" for day, cell in zip(DAYS, cells.split(), strict=False))
    found = read("date;count\n" + "".join(rows))
    assert found.table["number"].tolist() == counts
    assert note in found.notes[0] if note else not found.notes


def test_typed_numbers_are_not_ambiguous(read):
    frame = pd.DataFrame({"date": DAYS[:2], "count": [Decimal("5.000"), Decimal("1.125")]})
    mixed = frame.assign(count=pd.Series([5, np.float32(1.125)], dtype=object))
    for found in (read(frame.to_parquet()), interpret_events(frame_columns(mixed), START)):
        assert (found.violations, found.notes) == (6, ["rounded 1 count such as 1.125"])


def test_rows_without_a_date_are_named_but_blank_rows_are_not(read):
    found = read(f"date,place,count\n{DAYS[0]},a,1\n,b,2\n,,\n{DAYS[1]},a,3\n,b,4\n")
    assert (found.violations, found.notes) == (4, ["left out 2 rows without a date"])


def test_a_precision_in_words_is_not_ignored_silently(read):
    assert "('month')" in read(f"date,count,time_precision\n{DAYS[0]},1,month\n").notes[0]


def test_a_stray_period_or_full_width_letters_do_not_make_a_new_place(read):
    places = ["Orlun", "Orlun", "Orlun.", "\uff2frlun", "."]
    assert read(pd.DataFrame({"date": DAYS[0], "place": places}).to_csv()).regions == {"Orlun": 4}


def test_other_files_in_a_zip_file_are_named(read):
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as packed:
        packed.mkdir("data")
        for name in ("data/may.csv", "data/june.tsv", "__MACOSX/._may.csv"):
            packed.writestr(name, f"date,count\n{DAYS[0]},1\n")
    assert read(file.getvalue()).notes == [
        "read 'data/may.csv' from the zip file and left out 'data/june.tsv'"
    ]


def counts(days, count=5):
    return [("date", "count"), *((day, count) for day in days)]


def workbook(hidden=(), **sheets):
    file = io.BytesIO()
    with xlsxwriter.Workbook(file, {"in_memory": True}) as book:
        for name, rows in sheets.items():
            sheet = book.add_worksheet(name)
            for number, row in enumerate(rows):
                sheet.write_row(number, 0, row)
            (sheet.hide if name in hidden else sheet.activate)()
    return file.getvalue()


def test_hidden_sheets_are_skipped_and_named(read):
    found = read(workbook(["Draft"], Draft=counts(DAYS, 1), Final=counts(DAYS), Empty=[]))
    assert (found.violations, found.notes) == (300, ["read the sheet 'Final'", "left out 'Draft' (hidden)"])
    with pytest.raises(BadInput, match=r"'Draft' \(hidden\)"):
        read(workbook(["Draft"], Draft=counts(DAYS), About=[["a title"]]))


def test_one_sheet_needs_no_note(read):
    assert read(workbook(Data=counts(DAYS), Empty=[])).notes == []


def test_sheets_for_different_periods_are_joined(read):
    later = [row[::-1] for row in counts(DAYS[39:])]
    found = read(workbook(June=counts(DAYS[:39]), July=later))
    assert (found.violations, found.notes) == (300, ["read the sheets 'June' and 'July'"])


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("rows", "reason"),
    [
        (counts(["12 June 2025"]), "repeats days of an earlier sheet"),
        ([("week", "count"), ("2025-08-02", 35)], "different columns"),
        ([("date", "day of the event"), ("count", "violations")], "no readable dates"),
        (counts([]), "no rows with dates"),
    ],
)
def test_a_sheet_that_does_not_continue_the_table_is_named(rows, reason, read):
    sheets = {"Data": counts(DAYS), "Other": rows}
    found = read(workbook(**dict(sorted(sheets.items(), reverse=reason.startswith("no ")))))
    assert (found.violations, found.notes) == (300, ["read the sheet 'Data'", f"left out 'Other' ({reason})"])


def test_sheets_of_events_are_joined_unless_they_repeat_ids(read):
    north, south = ([("id", "date"), (f"{name}1", DAYS[0]), (f"{name}2", DAYS[1])] for name in "NS")
    found = read(workbook(North=north, South=south, Copy=north))
    assert found.violations == 4 and "'Copy' (repeats IDs" in found.notes[1]


def events(first, last):
    """Return a slice of 1,200 events, 20 a day, newest first."""
    return [
        {"event_id_cnty": f"VAR{i}", "event_date": DAYS[-1 - i // 20 % 60], "sub_event_type": "Armed clash"}
        for i in range(first, last)
    ]


def page(first, last, **more):
    return {"status": 200, "success": True, "count": last - first, "data": events(first, last), **more}


def saved(*replies):
    return "\n".join(map(json.dumps, replies))


@pytest.mark.parametrize(
    "error",
    [
        {"success": False, "error": {"status": 403, "message": "Access denied"}},
        {"status": 403, "error": [{"message": "Access denied"}], "data": []},
        {"success": False, "messages": ["Access denied"], "data": []},
        {"error": "invalid_grant", "error_description": "Access denied"},
        {"message": "Access denied"},
        "Access denied",
    ],
)
def test_an_error_reply_is_refused_with_the_message_of_the_service(error, read):
    with pytest.raises(BadInput, match=r"page 2: .*Access denied"):
        read(saved(page(0, 5), error, page(10, 12)))
    if isinstance(error, dict):
        with pytest.raises(BadInput, match=r"page 1: .*Access denied"):
            read(saved(error))


def test_an_event_with_fields_named_like_an_error_is_an_event(read):
    assert read(saved(*(row | {"success": 0, "message": "shots"} for row in events(0, 3)))).violations == 3


def test_pages_saved_as_nested_lists_are_all_read(read):
    assert read(json.dumps([*events(0, 2), events(2, 5)])).violations == 5


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("pages", "note"),
    [
        ([page(0, 99, total_count=100)], "only 99 of 100 events"),
        ([page(0, 500), page(500, 1000)], "more may follow"),
        ([page(0, 10, next_cursor=10)], "more may follow"),
        ([page(0, 10, total_count=10), page(10, 510)], "more may follow"),
        ([page(0, 500), page(1000, 1200)], "missing after page 1: it ends on 2025-06-27"),
        ([page(500, 1000), page(0, 10)], "missing after page 1"),
    ],
)
def test_missing_pages_are_named(pages, note, read):
    assert note in read(saved(*pages)).notes[0]


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("pages", "share"),
    [
        ([page(0, 10, total_count=10), page(10, 60, total_count=90)], "only 60 of 100 events"),
        ([page(0, 10, total_count=25), page(20, 25, total_count=25)], "only 15 of 25 events"),
        ([page(0, 10, total_count=20), page(0, 10, total_count=20)], "only 10 of 20 events"),
        ([page(0, 20, total_count=20), page(20, 30, total_count=20)], "only 30 of 40 events"),
        ([page(0, 0, total_count=20), page(20, 30, total_count=10)], "only 10 of 30 events"),
    ],
)
def test_a_file_that_lacks_pages_for_certain_is_refused(pages, share, read):
    with pytest.raises(BadInput, match=f"{share}.*fetch the other pages"):
        read(saved(*pages))


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    "pages",
    [
        [page(0, 500), page(500, 1000), page(1000, 1200)],
        [page(0, 5000), page(0, 0)],
        [page(0, 500, next_cursor=None)],
        [page(0, 500, total_count=1000), page(500, 1000)],
        [page(0, 10, total_count=10), page(0, 0, total_count=10), page(10, 30, total_count=20)],
    ],
)
def test_complete_replies_get_no_note(pages, read):
    assert read(saved(*pages)).notes == []


@pytest.mark.slow
def test_a_table_of_whole_acled_pages_gets_a_note(read):
    frame = pd.DataFrame(events(0, 5000))
    assert "more may follow" in read(frame.to_csv()).notes[0]
    assert "more may follow" in interpret_events(frame_columns(frame), START).notes[0]
    assert read(frame[1:].to_csv()).notes == []


def embargoed(first, last, day):
    limits = {"countries": [], "date_recency": {"quantity": 12, "unit": "Months", "date": day}}
    return saved(page(first, last, data_query_restrictions=limits))


def test_an_embargo_is_named_in_notes_and_in_the_errors_that_it_causes(read):
    with pytest.raises(BadInput, match="sees no events after 2025-05-01"):
        read(embargoed(0, 0, "2025-05-01"))
    before = read(embargoed(1000, 1200, "2025-06-01"))
    assert before.notes == ["this ACLED account sees no events after 2025-06-01 (embargo on recent data)"]
    with pytest.raises(BadInput, match="sees no events after 2025-06-01"):
        before.tally(START, before.last)
    with pytest.raises(BadInput, match="sees no events after 2025-06-16"):
        observe(read(embargoed(700, 1200, "2025-06-16")), START)


def test_other_restrictions_and_messages_are_named(read):
    reply = page(0, 5, messages=["Quota reached"], data_query_restrictions={"event_types": ["Protests"]})
    assert [("Protests" in note, "Quota" in note) for note in read(saved(reply)).notes] == [
        (True, False),
        (False, True),
    ]
    reply["data"] = [row | {"sub_event_type": "Protests"} for row in reply["data"]]
    with pytest.raises(BadInput, match=r"none a violation.*restricted by event_types"):
        read(saved(reply))


def test_the_command_prints_what_was_left_out(tmp_path):
    (tmp_path / "events.xlsx").write_bytes(workbook(["Draft"], Draft=counts(DAYS, 1), Final=counts(DAYS, 50)))
    done = ceasefire("predict", "--events", str(tmp_path / "events.xlsx"), "--from", str(START))
    assert "3,000 violations" in done.output and "left out 'Draft' (hidden)" in done.output


def stata(labels, **columns):
    file = io.BytesIO()
    frame = pd.DataFrame({"date": DAYS[:3], **columns})
    frame.to_stata(file, version=118, write_index=False, value_labels=labels)
    return file.getvalue()


@pytest.mark.parametrize("name", ["count", "breaches"])
def test_labelled_counts_are_read_by_code(name, read):
    found = read(
        stata({name: {0: "no violations", 1: "1 incident", 99: "not observed"}}, **{name: [0, 1, 7]})
    )
    assert found.violations == 8 and "0 = 'no violations'" in found.notes[0]


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("code", "label"),
    [(99, "not observed"), (0, "not observed"), (0, "немає даних"), (999, "monitors withdrawn"), (2, "6-10")],
)
def test_a_labelled_code_that_is_not_a_count_is_refused(code, label, read):
    with pytest.raises(BadInput, match=f"{DAYS[1]}.*{label}"):
        read(stata({"count": {code: label}}, count=[3, code, 7]))


def test_a_labelled_missing_value_is_refused(read):
    placeholder, dot_a = 123456789, 2147483622  # pandas cannot write Stata's .a
    content = stata({"count": {placeholder: "not observed"}}, count=np.array([3, placeholder, 7], np.int32))
    with pytest.raises(BadInput, match=r"\.a \(not observed\)"):
        read(content.replace(struct.pack("<i", placeholder), struct.pack("<i", dot_a)))


def test_counts_encoded_from_text_are_read_by_label(read):
    assert read(stata({"count": {1: "10", 2: "12", 3: "3"}}, count=[1, 2, 3])).violations == 25
    with pytest.raises(BadInput, match="several"):
        read(stata({"count": {1: "10", 2: "12", 3: "several"}}, count=[1, 2, 3]))


def test_precision_is_read_by_code_and_names_by_label(read):
    labels = {
        "time_precision": {1: "day", 3: "month"},
        "admin1": {1: "Orlun", 2: "Orlun", 3: "Teska"},
        "sub_event_type": {1: "Armed clash", 2: "Peaceful protest"},
        "inter1": {1: "other", 2: "other"},
    }
    columns = {
        "time_precision": [1, 3, 1],
        "admin1": [1, 2, 3],
        "sub_event_type": [1, 1, 2],
        "inter1": [1, 2, 2],
    }
    found = read(stata(labels, id=[1, 2, 3], **columns))
    assert (found.regions, found.others) == ({"Orlun": 2}, {"Peaceful protest": 1})
    assert "omit 1 event lasting over a week" in found.notes[0]


@pytest.mark.parametrize(
    ("labels", "codes"),
    [({1: "government", 3: "civilians"}, [1, 1, 3]), ({2: "one-sided", 3: "state-based"}, [3, 3, 2])],
)
def test_a_labelled_type_of_violence_keeps_its_meaning(labels, codes, read):
    found = read(stata({"type_of_violence": labels}, type_of_violence=codes))
    assert (found.violations, found.others) == (2, {"against civilians": 1})


def test_a_labelled_category_is_not_taken_for_counts(read):
    assert read(stata({"weapon": {5: "mortar", 6: "rifle"}}, weapon=[5, 6, 6])).violations == 3
