"""Reading, measuring and comparing event data. Every event, place and actor is invented."""

from __future__ import annotations

import gzip
import html
import io
import json
import zipfile
from collections.abc import Callable
from datetime import date, timedelta
from pathlib import Path

import numpy as np
import pandas as pd
import pytest
from matplotlib.figure import Figure

from analysis.evidence.comparison import INSIDE, NO, OUTSIDE, Comparison, compare_tally
from analysis.evidence.event_columns import CHUNK, GED, GED_WIDTH
from analysis.evidence.event_files import frame_columns, read_events_file
from analysis.evidence.events import Events, interpret_events
from analysis.evidence.measures import KINDS, Tally, by_kind, levels, measures
from analysis.evidence.outlook import FEWEST_SIMILAR, standing
from analysis.evidence.simulated_events import SimulatedCeasefire
from benchmarks.events import ACLED, START, acled, published
from ceasefire import compare_events
from environment.errors import BadInput
from environment.frameworks import framework as frameworks
from tests.support.command_line import ceasefire

BEFORE, AFTER = 20, 30


def invented(rate: float = 3.0) -> Tally:
    """Return counts for 20 days before and 30 days during a cease-fire that cuts violence to a third."""
    rng = np.random.default_rng(1)
    days = np.arange(-BEFORE, AFTER)
    counts = np.maximum(rng.poisson(np.where(days < 0, 3 * rate, rate)), 1)
    day = np.repeat(days, counts)
    size = len(day)
    return Tally(day, rng.integers(0, 4, size), rng.integers(0, 5, size), np.ones(size, int), BEFORE, AFTER)


TALLY = invented()
EXPORT = acled(TALLY)
DATED = EXPORT.assign(event_date=pd.to_datetime(EXPORT["event_date"]))


def read(content: bytes | str, folder: Path, name: str = "events.csv", start: date = START) -> Events:
    path = folder / name
    path.write_bytes(content if isinstance(content, bytes) else content.encode())
    return interpret_events(read_events_file(path), start)


def redated(form: str) -> str:
    return DATED.to_csv(index=False, date_format=form)


def given(frame: pd.DataFrame | pd.Series, *countries: list[str]) -> Events:
    return interpret_events(frame_columns(frame), START, *countries)


def zipped(text: str) -> bytes:
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as packed:
        packed.writestr("folder/events.csv", text)
        packed.writestr("readme.md", "about")
    return file.getvalue()


def workbook() -> bytes:
    """Return a workbook like ACLED's regional files: upper-case headings, date cells, a title and a cover sheet."""
    file = io.BytesIO()
    frame = DATED.rename(columns=str.upper)
    with pd.ExcelWriter(file, engine="xlsxwriter") as writer:
        pd.DataFrame({"about": ["a title"]}).to_excel(writer, sheet_name="About", index=False)
        frame.to_excel(writer, sheet_name="Events", index=False, startrow=2)
    return file.getvalue()


def stata(version: int) -> bytes:
    file = io.BytesIO()
    DATED.to_stata(file, convert_dates={"event_date": "td"}, version=version)
    return file.getvalue()


UNTIL_2023 = EXPORT.assign(data_id=range(len(EXPORT)), iso3="VRN").drop(columns=["tags", "disorder_type"])
RECORDS = EXPORT.fillna(0).astype(str).to_dict("records")
SAVED: dict[str, Callable[[], bytes | str]] = {
    "as downloaded": lambda: EXPORT.to_csv(index=False),
    "columns until 2023": lambda: UNTIL_2023.to_csv(index=False),
    "packed by gzip": lambda: gzip.compress(EXPORT.to_csv(index=False).encode()),
    "packed by zip": lambda: zipped(EXPORT.to_csv(index=False)),
    "Excel": workbook,
    "ACLED's interface": lambda: json.dumps({"success": True, "count": len(RECORDS), "data": RECORDS}),
    "pages of UCDP's interface": lambda: json.dumps([{"Result": RECORDS[:9]}, {"Result": RECORDS[9:]}]),
    "pages in a row": lambda: "".join(
        json.dumps({"data": part}, indent=1) for part in (RECORDS[:9], RECORDS[9:])
    ),
    "GeoJSON": lambda: json.dumps({"features": [{"type": "Feature", "properties": row} for row in RECORDS]}),
    "JSON lines": lambda: EXPORT.to_json(orient="records", lines=True),
    "JSON of pandas": EXPORT.to_json,
    "Parquet": lambda: EXPORT.set_index("event_date").to_parquet(),
    "Stata 10": lambda: stata(114),
    "Stata 14": lambda: stata(118),
    "midnight in Kyiv": lambda: redated("%Y-%m-%dT00:00:00+03:00"),
    "after midnight, in French": lambda: redated("%Y-%m-%d 00h30 +0300"),
    "a time without colons": lambda: redated("%Y-%m-%d 000000+0300"),
    "a zone by name": lambda: redated("%Y-%m-%d 00:00:00 Europe/Kyiv"),
    "evening in New York": lambda: redated("%a %b %d 23:30:00 -0400 %Y"),
    "saved by Excel, short dates": lambda: redated("%d-%b-%y").replace("\n", "\r\n"),
    "the day first": lambda: redated("%d/%m/%Y"),
    "the month first": lambda: redated("%m/%d/%Y %I:%M:%S %p"),
    "ISO dates with a time": lambda: redated("%Y-%m-%dT%H:%M:%S"),
    "semicolons and decimal commas": lambda: EXPORT.to_csv(index=False, sep=";", decimal=","),
    "tabs in UTF-16": lambda: EXPORT.to_csv(index=False, sep="\t").encode("utf-16"),
    "Windows-1252": lambda: EXPORT.assign(country="Vårnia").to_csv(index=False).encode("cp1252"),
    "a byte order mark": lambda: EXPORT.to_csv(index=False).encode("utf-8-sig"),
    "through pandas, twice": lambda: EXPORT[sorted(ACLED)].reset_index().to_csv(),
    "row names without a heading": lambda: EXPORT.to_csv(index_label=False, na_rep="NA"),
    "a title above": lambda: f'"Violations, by ""us"""\n\n{EXPORT.to_csv(index=False)}',
    "a total below": lambda: f"{EXPORT.to_csv(index=False)}Total{',' * (len(ACLED) - 1)}\n",
}


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("how", SAVED)
def test_an_export_is_read_the_same_however_it_was_saved(how, tmp_path):
    found = read(SAVED[how](), tmp_path)
    tally = found.tally(START, found.last)
    assert (found.source, found.read, found.violations) == ("ACLED", len(EXPORT), len(EXPORT))
    assert (found.first, found.last) == (START - timedelta(BEFORE), START + timedelta(AFTER - 1))
    assert list(found.kinds.values()) == np.bincount(TALLY.kind).tolist()
    kept = TALLY.day >= -14
    assert (tally.before, tally.after) == (14, AFTER)
    assert np.array_equal(np.bincount(tally.day + 14), np.bincount(TALLY.day[kept] + 14))
    assert len(set(tally.place)) == 5


def test_other_events_are_listed_separately_and_duplicates_are_removed(tmp_path):
    other = EXPORT.iloc[:3].assign(
        event_type="Protests", sub_event_type="Peaceful protest", event_id_cnty=["a", "b", "c"]
    )
    mine = EXPORT.iloc[:1].assign(sub_event_type="Remote explosive/landmine/IED", event_id_cnty="d")
    changed = EXPORT.iloc[:2].assign(timestamp=1, sub_event_type="Other")  # an earlier state of two events
    found = read(pd.concat([changed, EXPORT, other, mine]).to_csv(index=False), tmp_path)
    assert (found.read, found.violations) == (len(EXPORT) + 4, len(EXPORT))
    assert found.others == {"Peaceful protest": 3, "Remote explosive/landmine/IED": 1}
    assert found.notes == ["removed 2 duplicates"]


def ged(first: date, last: date, violence: int = 1, precision: int = 1) -> list[str]:
    row = ["x"] * GED_WIDTH
    said = {
        "id": str((first, last, violence, precision)), "violence": violence, "region": "Orlun region", "latitude": 41.2,
        "longitude": -33.1, "country": "Varnia", "precision": precision, "date": f"{first} 00:00:00.000",
        "end": f"{last} 00:00:00.000",
    }  # fmt: skip
    for name, value in said.items():
        row[GED[name]] = str(value)
    return row


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("header", [True, False])
def test_ucdp_events_count_only_if_their_day_is_known(header, tmp_path):
    names = {
        "id": "id", "violence": "type_of_violence", "region": "adm_1", "latitude": "latitude", "longitude": "longitude",
        "country": "country", "precision": "date_prec", "date": "date_start", "end": "date_end",
    }  # fmt: skip
    columns = [
        next((names[name] for name, place in GED.items() if place == i), f"other{i}")
        for i in range(GED_WIDTH)
    ]
    days = [START + timedelta(day) for day in (-30, -12, -1, 0, 4)]
    rows = [ged(day, day) for day in days]
    rows += [ged(days[2], days[3]), ged(days[1], days[1], 3), ged(days[3], days[3] + timedelta(29), 1, 4)]
    found = read(pd.DataFrame(rows, columns=columns).to_csv(index=False, header=header), tmp_path)
    assert (found.source, found.read, found.violations) == ("UCDP", 8, 7)
    assert found.others == {"against civilians": 1}
    assert found.kinds == {}
    tally = found.tally(START, days[4])
    assert sorted(tally.day) == [-30, -12, -1, 0, 4]  # none that spans the beginning, none dated to a month


def test_daily_counts_are_added_up(tmp_path):
    days = [START + timedelta(day) for day in range(-14, 10)]
    counts = ["1,200", "several", "", "3", *["10"] * 20]
    frame = pd.DataFrame(
        {"Date": days, "No.": counts, "Description": ["Live-fire exercise", *["explosion"] * 23]}
    )
    found = read(frame.to_csv(index=False), tmp_path)
    assert (found.source, found.read, found.violations) == ("counts", 1404, 204)
    assert found.others == {"live-fire exercise": 1200}
    assert found.notes[1:] == ["took 'several' as one violation", "no count in 1 row, taken as no violation"]
    assert "'1,200' as 1200" in found.notes[0]
    series = pd.Series(10, pd.DatetimeIndex(days))
    assert interpret_events(frame_columns(series), START).violations == 240


DAYS = pd.date_range("2025-05-23", periods=40)


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    "text", ["1 200", "1\u202f200", "1\xa0200,00", "1\u2019200", "1.200", "1,200.0", "1200.000", "1,2E+03"]
)
def test_thousands_are_read_however_they_are_written(text, tmp_path):
    found = read(f"date;count\n13.05.2024;{text}\n14.05.2024;7\n", tmp_path)
    assert (found.violations, found.first) == (1207, date(2024, 5, 13))
    assert bool(found.notes) == (text == "1.200")  # the only spelling that is ambiguous


def test_a_frame_keeps_its_fractions_gaps_and_local_days():
    counts = pd.Series([2.125, None, 7], DAYS[:3].tz_localize("+03:00"))
    found = interpret_events(frame_columns(counts), START)
    assert (found.violations, found.first) == (9, date(2025, 5, 23))


@pytest.mark.quick_cases(2)
@pytest.mark.parametrize(
    "more",
    [
        {}, {"year": 2025, "who": "us"}, {"No.": range(1, 41)}, {"id": range(40)}, {"Number": range(1, 41)},
        {"No": range(2, 82, 2)}, {"lat": 48.1, "lng": 37.2}, {"type": ["mortar", "grenade"] * 20},
    ],
)  # fmt: skip
def test_the_only_column_of_numbers_holds_the_counts(more, tmp_path):
    found = read(pd.DataFrame({**more, "date": DAYS, "breaches seen": 3}).to_csv(), tmp_path)
    assert found.violations == 120
    assert found.notes == ["took the column 'breaches seen' as the number of violations"]


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    "columns", [{"events": 1, "count": 3}, {"Number": range(1, 41), "violations": 3}, {"n": 3, "killed": 1}]
)
def test_another_numeric_column_is_ignored_if_it_cannot_be_the_counts(columns):
    found = interpret_events(frame_columns(pd.DataFrame({"date": DAYS, **columns})), START)
    assert (found.violations, found.notes) == (120, [])


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("columns", [{"events": 3, "violations": 1}, {"number": 3, "shots": 1}])
def test_two_columns_that_may_be_the_counts_are_refused(columns):
    with pytest.raises(BadInput, match="rename it to 'count'"):
        given(pd.DataFrame({"date": DAYS, **columns}))


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("text", ["12 shots", "~12", "about 1 200", "12+", "10-15"])
def test_rough_counts_in_a_column_of_any_name_are_never_taken_as_one(text):
    frame = pd.DataFrame({"date": DAYS[::2].repeat(2), "place": ["a", "b"] * 20, "breaches": text})
    with pytest.raises(BadInput, match=r"breaches.*rename it to 'count'"):
        interpret_events(frame_columns(frame), START)


def test_the_casualties_of_single_events_are_not_counts():
    assert given(pd.DataFrame({"date": DAYS.repeat(2), "fatalities": 3})).violations == 80


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize("more", [{"type": "mortar", "calibre": 82}, {"calibre": 82}, {"weapon": "82 mm"}])
def test_numbers_beside_repeated_rows_are_refused_unless_the_rows_are_clearly_events(more):
    frame = pd.DataFrame({"date": DAYS.repeat(2), **more})
    assert given(frame.assign(id=range(80))).violations == given(frame.assign(count=1)).violations == 80
    with pytest.raises(BadInput, match="add a column 'count' of ones"):
        given(frame)


@pytest.mark.quick_cases(2)
@pytest.mark.parametrize(
    "day", ["0025-06-01", "01 June 0025", "1970-06-01", "2015-06-01", "2052-06-01", "9999-06-01"]
)
def test_a_wrong_year_is_left_out_with_a_note(day, tmp_path):
    text = pd.DataFrame({"date": DAYS, "count": 3}).to_csv(index=False)
    found = read(f"{text}{day},3\n", tmp_path)
    assert (found.first, found.last, found.violations) == (DAYS[0].date(), DAYS[-1].date(), 120)
    assert found.notes == [f"left out 1 row whose year seems wrong ('{day}')"]


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("name", "encoding"), [("Нові Млини", "cp1251"), ("Нові Млини", "utf-8"), ("São Brção", "cp1252")]
)
def test_place_names_are_decoded_and_merged_across_capitalisation(name, encoding, tmp_path):
    places = ["Orlun"] * CHUNK + [name.upper(), name, name, f"{name} ".replace(" ", "  ")]
    found = read(pd.DataFrame({"date": "2025-06-01", "place": places}).to_csv().encode(encoding), tmp_path)
    assert found.regions == {"Orlun": CHUNK, name: 4} and found.table["place"].nunique() == 2


def test_months_without_a_row_just_before_the_cease_fire_are_refused():
    days = pd.date_range(end=START - timedelta(230), periods=20).append(
        pd.date_range(START - timedelta(20), periods=50)
    )
    events = frame_columns(pd.DataFrame({"date": days.repeat(2), "type": "mortar"}))
    with pytest.raises(BadInput, match="check the years"):
        interpret_events(events, START)
    found = interpret_events(events, days[10].date())  # a cease-fire may be that quiet
    assert any("so these days count as quiet" in note for note in found.notes)


def test_missing_days_get_a_note_and_weekly_or_monthly_counts_are_detected():
    assert given(pd.Series(3, DAYS[::7])).weekly
    assert given(pd.Series(3, DAYS.delete([5, 12]))).notes == ["no row for 2 days, taken as no violation"]
    with pytest.raises(BadInput, match="counts by the month"):
        given(pd.Series(3, pd.date_range("2025-01-01", periods=9, freq="MS")))


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(("version", "encoding"), [(114, "cp1251"), (117, "cp1251"), (118, None)])
def test_stata_files_keep_cyrillic_letters(version, encoding, tmp_path):
    file, name = io.BytesIO(), "Нові Млини"
    place = name.encode(encoding).decode("latin-1") if encoding else name
    pd.DataFrame({"date": DAYS, "count": 1, "place": place}).to_stata(file, version=version)
    assert read(file.getvalue(), tmp_path).regions == {name: 40}


def test_an_incomplete_api_reply_is_refused(tmp_path):
    with pytest.raises(BadInput, match="only 100 of 900 events"):
        read(json.dumps({"TotalCount": 900, "Result": RECORDS[:100]}), tmp_path)


def test_counts_of_zero_and_one_are_worded_grammatically():
    frame = pd.DataFrame({"date": DAYS, "subtype": "Armed clash", "count": [9] * 25 + [0] + [9] * 14})
    text = compare_events(frame, START, runs=2, draws=0).details()
    assert "none in the 14 days before" in text and " 1 day " in text


TWO = pd.concat([EXPORT.assign(country="Ostrel", event_id_cnty=range(len(EXPORT))), EXPORT])


@pytest.mark.slow
def test_countries_are_chosen():
    with pytest.raises(BadInput, match=r"Ostrel 2.*Varnia 2.*--country"):
        given(TWO)
    found = given(TWO, ["varnia"])
    assert (found.country, found.violations) == ("Varnia", len(EXPORT))
    assert found.notes == ["left out 1 other country"]
    assert given(TWO.replace({"country": {"Varnia": "Ukraine"}})).country == "Ukraine"


@pytest.mark.slow
def test_a_country_matches_without_the_former_name_that_ucdp_adds():
    events = TWO.replace({"country": {"Varnia": "Russia (Soviet Union)"}})
    for names in (["Russia"], ["russia", "Russia (Soviet Union)"]):
        found = given(events, names)
        assert (found.country, found.violations) == ("Russia (Soviet Union)", len(EXPORT))
    with pytest.raises(BadInput, match="a country with violations") as caught:
        given(events, ["Austria"])
    assert caught.value.nearest is None


FAULTY = {
    "nothing": ("", "column of dates"),
    "no dates": ("place,count\na,1\n", "event_date"),
    "words for dates": ("date,count\n" + "soon,1\n" * 9, "soon"),
    "dates that can be read both ways": (
        "date,count\n05/06/2025,1\n06/06/2025,3\n",
        "day and month is ambiguous",
    ),
    "less than nothing": ("date,count\n2025-06-01,-3\n2025-06-13,3\n", "-3"),
    "no violation": (
        EXPORT.assign(event_type="Protests", sub_event_type="").to_csv(index=False),
        "none a violation",
    ),
    "a count that is no number": ("date,count\n2025-06-01,3\n2025-06-02,12O\n", "2025-06-02: got '12O'"),
    "a word for a day's count": ("date,count\n2025-06-01,several\n", "several"),
    "two columns of numbers": ("date,shots,blasts\n2025-06-01,3,4\n", "shots, blasts.*rename it to 'count'"),
    "days without numbers": ("date,level\n" + "".join(f"2025-06-1{i},high\n" for i in range(9)), "rename"),
    "an empty answer": ('{"success": true, "data": []}', "no rows"),
    "headings alone": ("date,count\n", "no rows"),
    "JSON of another shape": ('{"rows": [["2025-06-01", 3]]}', "JSON with rows.*save the table as CSV"),
    "half an answer": ('{"data": [{"date": ', "can be read"),
    "half a Stata file": (b"<stata_dta><header><release>118</release>", "can be read"),
    "half a Parquet file": (b"PAR1 and nothing else", "can be read"),
    "R's own format": (gzip.compress(b"X\n\0\0\0\3"), "save it as CSV"),
    "no workbook": (b"PK\x03\x04 and nothing else", "can be read"),
    "rows of other lengths": ("date,count\n2025-06-01,3\n2025-06-02,3,400\n", "3 fields: 2025-06-02"),
}


@pytest.mark.parametrize("fault", FAULTY)
def test_unreadable_data_are_rejected_with_one_message(fault, tmp_path):
    content, named = FAULTY[fault]
    with pytest.raises(BadInput, match=named):
        read(content, tmp_path)


def test_measures_match_a_worked_example():
    """There are ten violations a day before the truce, none for ten days, two for ten days, then ten again."""
    counts = np.array([10] * 14 + [0] * 10 + [2] * 10 + [10] * 20)
    day = np.flatnonzero(counts) - 14
    place = np.where(day < 0, np.arange(len(day)) % 2, 0)
    tally = Tally(day, np.where(day < 0, 1, day % 2), place, counts[counts > 0], 14, 40)
    found = measures(tally)
    assert found["a_day"] == pytest.approx(220 / 40)
    assert found["start"] == pytest.approx(8 / 140)
    assert found["later"] == pytest.approx((12 + 200) / 26 / 10)
    assert (found["back"], found["quiet"]) == (25, 10)  # a week with 6 days of ten and one of two has 89%
    assert found["places"] == pytest.approx(139 / 140 / 2, rel=0.02)
    assert by_kind(tally)["shelling"] == pytest.approx(4 / 140)
    assert np.isnan(by_kind(tally)["small arms"])
    assert levels(tally)[[0, 16, 39]] == pytest.approx([0, 0.2, 1])


def course(after: float, lasted: float, batch: int, rng: np.random.Generator) -> SimulatedCeasefire:
    days = np.arange(-14, 28)
    counts = rng.poisson(np.where(days < 0, 20.0, 20.0 * after))
    same = np.zeros(len(days), int)
    return SimulatedCeasefire(Tally(days, same, same, counts, 14, 28), lasted, batch)


def test_survival_is_estimated_from_similar_simulated_cease_fires():
    rng = np.random.default_rng(3)
    quiet = [course(0.1, 400.0 if i % 5 else 200.0, i % 10, rng) for i in range(100)]
    loud = [course(0.9, 40.0, i % 10, rng) for i in range(100)]
    found, stands, band = compare_tally(course(0.1, 0.0, 0, rng).tally, quiet + loud)
    assert found.set_index("name").loc["start", "verdict"] == INSIDE
    assert 80 < stands.alike <= 100 == stands.of / 2
    quarter, year = stands.held
    assert quarter.chance > 0.98 and quarter.anyhow == 0.5
    assert year.chance == pytest.approx(0.8, abs=0.03) and year.low < year.chance < year.high
    assert band["observed"].between(band["low"], band["high"]).mean() > 0.9
    few = standing(np.full(28, 5.0), np.ones((100, 28)), np.full(100, 400.0), np.arange(100))
    assert (few.alike, few.held) == (0, []) and FEWEST_SIMILAR == 20


@pytest.mark.slow
@pytest.mark.usefixtures("svg_only")
def test_the_command_answers_first_and_writes_the_figure(tmp_path):
    file, out = tmp_path / "events.csv", tmp_path / "out"
    EXPORT.to_csv(file, index=False)
    words = (
        f"validate --events {file} --from {START} --runs 80 --draws 4 --workers 1 --format json --out {out}"
    )
    done = ceasefire(*words.split())
    assert done.exit_code == 0, done.output
    said = json.loads(done.stdout)
    assert said["events"]["read"] == said["events"]["violations"] == len(EXPORT)
    assert (said["events"]["first"], said["events"]["last"]) == ("2025-05-23", "2025-07-11")
    found = compare_events(EXPORT, START, runs=80, draws=4)
    verdicts = dict(zip(found.table["name"], found.table["verdict"], strict=True))
    assert set(verdicts) == {"a_day", "start", "later", "back", "quiet", "places", *KINDS}
    assert verdicts["a_day"] == NO and verdicts["start"] != NO
    assert said["standing"]["day"] == AFTER
    assert len(pd.read_csv(out / "course.csv")) == AFTER
    assert found.to_dict() == said
    lines = found.details().splitlines()
    assert found.verdict == ("outside" if "outside" in verdicts.values() else INSIDE)
    assert lines[0] == f"{found.finding}." and ("outside" in lines[0]) == (found.verdict == "outside")
    assert f"<desc>{found.finding}. After 30 days" in html.unescape((out / "course.svg").read_text("utf-8"))
    assert any(
        line.startswith(f"Read {len(EXPORT)} events (ACLED), 23 May 2025 to 11 July 2025") for line in lines
    )


@pytest.mark.slow
def test_the_library_takes_a_framework_object_and_keywords_and_plots_its_result():
    sizes = {"runs": 50, "draws": 0}
    found = compare_events(EXPORT, START, None, frameworks.load("multi-tier"), reliability=0.9, **sizes)
    named = compare_events(EXPORT, START, None, "multi-tier", settings={"reliability": 0.9}, **sizes)
    assert found.to_dict() == named.to_dict() and found.model["settings"] == {"reliability": 0.9}
    assert [row[-1] for row in found.answer().rows] == list(found.summary()["verdict"]) != []
    axes = Figure().subplots()
    assert found.plot(axes) is axes and " ".join(axes.get_title("left").split()) == found.finding
    assert list(axes.lines[1].get_ydata()) == list(found.course["observed"])


@pytest.mark.parametrize(
    ("name", "value"), [("start", "June"), ("end", "2025-06-01"), ("runs", 0), ("framework", 3)]
)
def test_errors_of_the_library_name_the_argument(name, value):
    with pytest.raises(BadInput, match=f"^{name}: "):
        compare_events(EXPORT, **{"start": START, name: value})


@pytest.mark.slow
@pytest.mark.usefixtures("svg_only")
def test_text_and_figure_name_the_one_measure_that_lies_outside():
    rng = np.random.default_rng(3)
    tally = course(0.5, 0.0, 0, rng).tally
    table, stands, band = compare_tally(tally, [course(0.5, 400.0, i % 10, rng) for i in range(100)])
    table.loc[table["verdict"] == OUTSIDE, "verdict"] = INSIDE
    table.loc[table["name"] == "start", ["observed", "low", "high", "verdict"]] = [0.199, 0.201, 0.9, OUTSIDE]
    model = {"framework": "observe-only", "scenario": "baseline", "settings": {}}
    model |= {"runs": 100, "draws": 0, "seed": 1}
    found = Comparison(given(EXPORT), START, START + timedelta(27), tally, table, stands, band, model)
    verdict = "This cease-fire lies outside the model's range, with less violence at first."
    figure = html.unescape(found.figure()["course.svg"].decode())
    assert (
        found.answer().results[0] == verdict
        and found.details().startswith(verdict)
        and f"<desc>{verdict}" in figure
    )
    assert "Outside the range: level in the first 14 days: just under 20% (model: 20% to 90%)." in figure


def incomparable():
    """Return comparisons that allow no verdict, by the reason that their answer must give."""
    weeks = pd.DataFrame({"WEEK": pd.date_range("2025-05-03", periods=9, freq="7D"), "EVENTS": 10})
    late = pd.Series([0] * 20 + [5] * 30, pd.date_range("2025-05-13", periods=50))
    inputs = {
        "weekly counts": (weeks, START),
        "20 days without a violation": (late, "2025-06-02"),
        "too few days before the start": (EXPORT[EXPORT["event_date"].str.contains("June")], "2025-06-02"),
        "too few runs": (EXPORT, START),
    }
    return {
        reason: compare_events(frame, start, runs=2, draws=0) for reason, (frame, start) in inputs.items()
    }


@pytest.mark.slow
def test_weekly_counts_late_beginnings_and_too_few_runs_give_no_verdict():
    for found in incomparable().values():
        assert found.summary().empty and not found.answer().rows
        assert set(found.table["verdict"]) == {NO}


@pytest.mark.quick_cases(1)
@pytest.mark.parametrize(
    ("words", "named"),
    [
        ("--from 2025-06-12", "--events"),
        ("--events events.csv", "--from"),
        ("--events events.csv --from June", "2021-07-05"),
        ("--events nowhere.csv --from 2025-06-12", "nowhere.csv"),
        ("--events events.csv --from 2021-06-12", "2025-05-23"),
        ("--events events.csv --from 2025-06-12 --to 2025-06-01", "last day"),
        ("--events events.csv --from 2025-06-12 --framework multi-teir", "multi-tier"),
        ("--events events.csv --from 2025-06-12 --framework none --workers 1", "monitors"),
    ],
)
def test_invalid_options_of_event_data_are_rejected(words, named, tmp_path):
    EXPORT.to_csv(tmp_path / "events.csv", index=False)
    done = ceasefire("validate", *words.split(), cwd=tmp_path)
    assert done.exit_code == 2 and named in done.stderr


def test_publishing_replaces_only_the_named_section():
    page = "# Page\n\n## Truces\n\nold\n\n## More\n\nkept\n"
    assert published(page, "Truces", "new") == page.replace("old", "new")
    assert published(page, "More", "new") == page.replace("kept", "new")
    assert published(page, "Another", "new") == f"{page}\n## Another\n\nnew\n"
