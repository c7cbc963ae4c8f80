"""Read events from JSON, and check saved API replies for errors, missing pages and account restrictions."""

from __future__ import annotations

import json
import math
import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from analysis.evidence.event_columns import DATES, known_columns, read_frames, without_controls
from analysis.evidence.event_doubts import tolerated
from environment.errors import BadInput
from environment.support.file_limits import parsed

type Record = Mapping[Any, Any]

VISIBLE = re.compile(r"\S")
RECORDS = ("data", "Result", "features", "events", "results", "records", "items")
"""Keys under which a reply lists its records."""
MESSAGES = ("error_description", "error", "errors", "message", "Message", "messages", "detail")
"""Keys under which a service explains an error."""
NEXT = ("next_cursor", "NextPageUrl")
"""Keys that point to the next page in replies from ACLED and UCDP; they are empty on the last page."""
ROUND_LIMIT = 500
"""A page whose length is a multiple of this was probably cut off at the limit of the request."""
LONGEST_MESSAGE = 300


@dataclass
class Page:
    """One reply from an API.

    Parameters
    ----------
    number
        Its position in the file, from 1.
    reply
        The whole JSON object.
    records
        The events in it.
    """

    number: int
    reply: Record
    records: list[Record]

    @property
    def total(self) -> int | None:
        """The number of events that match the query on all pages, if the reply states it."""
        for key in ("TotalCount", "total_count", "count"):
            text = str(self.reply.get(key))
            if text.isdecimal() and (key != "count" or int(text) > len(self.records)):
                return int(text)
        return None

    def days(self) -> NDArray[np.int64]:
        """Return the day numbers of the events in their order, skipping dates that are not in ISO format."""
        names = list(self.records[0]) if self.records else []
        if (place := known_columns(names).get("date")) is None:
            return np.array([], np.int64)
        texts = [str(record.get(names[place]))[:10] for record in self.records]
        days = pd.to_datetime(texts, format="%Y-%m-%d", errors="coerce").dropna()
        return days.to_numpy().astype("datetime64[D]").astype(np.int64)


def read_json(text: str, where: str) -> pd.DataFrame:
    """Read API replies, records or a pandas table; several may be in a list or follow one another.

    ``attrs["notes"]`` names missing pages and restrictions. ``attrs["pages_checked"]`` says whether the
    events came in replies, whose completeness has then been checked.

    Raises
    ------
    BadInput
        If one of the replies is an error, if pages are known to be missing, or if there are no records with dates.
    """
    values = list(_flattened(parsed(lambda: list(_values(text)), where)))
    if not any(isinstance(value, dict) for value in values):
        raise _no_records("no records", where)
    pages: list[Page] = []
    records: list[Record] = []
    for number, value in enumerate(values, 1):
        rows = _listed_records(value) if isinstance(value, dict) else None
        if _is_error(value, rows):
            said = _message(value) or json.dumps(value, ensure_ascii=False)
            allowed = f"replies with events. The service said {_quoted(said)}; fetch this page again"
            raise BadInput(f"page {number}", "an error reply", allowed, where=where)
        if rows is not None:
            pages.append(Page(number, value, rows))
        elif all(isinstance(column, list | dict) for column in value.values()):
            rows = [*pd.DataFrame(value).to_dict("records")]
        records += [value] if rows is None else rows
    restrictions = list(
        dict.fromkeys(without_controls(note) for page in pages for note in _restrictions(page.reply))
    )
    if restrictions and not records:
        raise BadInput("file", "no rows", f"a reply with events; {'; '.join(restrictions)}", where=where)
    frame = pd.DataFrame(records, dtype=object)
    if records and not known_columns(list(frame.columns)):
        raise _no_records(", ".join(map(str, frame.columns)), where)
    table = read_frames([frame] if records else [], where)
    table.attrs = {"notes": [*_missing_pages(pages, where), *restrictions], "pages_checked": bool(pages)}
    return table


def _no_records(received: str, where: str) -> BadInput:
    allowed = f"records with {DATES}; otherwise save the table as CSV, or pass a data frame"
    return BadInput("file", f"JSON with {received}", allowed, where=where)


def _values(text: str) -> Iterator[Any]:
    """Yield the JSON values that follow one another in a text."""
    decoder, end = json.JSONDecoder(), 0
    while found := VISIBLE.search(text, end):
        value, end = decoder.raw_decode(text, found.start())
        yield value


def _flattened(value: Any) -> Iterator[Any]:
    if isinstance(value, list):
        for item in value:
            yield from _flattened(item)
    else:
        yield value


def _listed_records(reply: Record) -> list[Record] | None:
    """Return the records that an object lists, or None if it is a record or a table of columns itself."""
    rows = next((reply[key] for key in RECORDS if isinstance(reply.get(key), list)), None)
    if rows is None or not all(isinstance(row, list | dict) for row in rows[:1]):
        return None
    return [
        row.get("properties") or row  # GeoJSON
        if isinstance(row, dict)
        else dict(zip(reply.get("columns", ()), row, strict=False))
        for row in rows
        if isinstance(row, list | dict)
    ]


def _is_error(value: Any, rows: Sequence[Record] | None) -> bool:
    """Return whether a value reports a failed request. An event may have fields named like those of an error."""
    if not isinstance(value, dict):
        return True
    status = str(value.get("status"))
    failed = (
        str(value.get("success")).lower() in ("false", "0")
        or bool(value.get("error") or value.get("errors"))
        or (status.isdecimal() and int(status) >= 400)
    )
    if rows is not None:
        return failed
    return (failed or any(key in value for key in MESSAGES)) and not known_columns(list(value))


def _message(value: Any) -> str:
    """Return the text of a service's message, however it is nested."""
    if isinstance(value, dict):
        return next(filter(None, (_message(value.get(key)) for key in MESSAGES)), "")
    if isinstance(value, list):
        return "; ".join(filter(None, map(_message, value)))
    return value if isinstance(value, str) else ""


def _quoted(text: str) -> str:
    return repr(text if len(text) <= LONGEST_MESSAGE else f"{text[:LONGEST_MESSAGE]}...")


def _restrictions(reply: Record) -> Iterator[str]:
    """Yield a note on each limit that ACLED puts on the account, and on any message from the service."""
    limits = reply.get("data_query_restrictions") or {}
    for name, limit in limits.items() if isinstance(limits, dict) else [("access", limits)]:
        if name == "date_recency" and isinstance(limit, dict) and limit.get("date"):
            yield f"this ACLED account sees no events after {limit['date']} (embargo on recent data)"
        elif limit:
            yield f"this ACLED account is restricted by {name}: {_quoted(json.dumps(limit, ensure_ascii=False))}"
    if said := _message(reply):
        yield f"the service said {_quoted(said)}"


def _missing_pages(pages: Sequence[Page], where: str) -> Iterator[str]:
    """Yield notes on missing events, judged by the stated totals or else by where the pages end.

    Raises
    ------
    BadInput
        If the totals show that more than a few events are missing.
    """
    distinct: list[Page] = []
    for page in pages:
        if not page.records or all(page.records != earlier.records for earlier in distinct):
            distinct.append(page)
    received: Counter[int] = Counter()  # events by their query, which is known only by its total
    unchecked, total = [], None
    for page, following in zip(distinct, [*distinct[1:], None], strict=False):
        if page.total is not None or (total and received[total] >= total):
            total = page.total  # otherwise this continues a query that stated its total only once
        if total:
            received[total] += len(page.records)
        elif page.records:
            unchecked.append((page, following))
    missing = sum(max(1, math.ceil(count / total)) * total - count for total, count in received.items())
    if missing:
        present = sum(len(page.records) for page in distinct)
        share = f"only {present:,} of {present + missing:,} events"
        if missing > tolerated(present + missing):
            raise BadInput("file", share, "all events of the query; fetch the other pages", where=where)
        yield f"the file has {share}: fetch the other pages"
    for page, following in unchecked:
        if not _may_continue(page):
            continue
        if following is None:
            yield f"the last page ({page.number}) is full or points to another: more may follow"
        elif gap := _gap(page, following):
            yield f"a page may be missing after page {page.number}: {gap}"


def _may_continue(page: Page) -> bool:
    """Return whether a page points to another one or, if it does not say, looks full."""
    pointers = [page.reply[key] for key in NEXT if key in page.reply]
    return any(pointers) if pointers else len(page.records) % ROUND_LIMIT == 0


def _gap(page: Page, following: Page) -> str:
    """Describe a break in the dates between a page that is sorted by date and the next page, if there is one."""
    days, later = page.days(), following.days()
    steps = np.diff(days)
    if not len(later) or not steps.any() or steps.min() < 0 < steps.max():
        return ""
    step = (later[0] - days[-1]) * np.sign(steps.sum())
    if 0 <= step <= np.abs(steps).max():
        return ""
    last, first = (np.datetime64(int(day), "D") for day in (days[-1], later[0]))
    return f"it ends on {last} and page {following.number} begins on {first}"
