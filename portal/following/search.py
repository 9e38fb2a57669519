"""Offers the public reports to the search.

They are too many to read again every few seconds, so their index follows the change log.
"""

from collections.abc import Collection, Iterator
from datetime import date
from threading import Lock
from weakref import WeakKeyDictionary

from sqlalchemy import Connection, func, select

from db.engine import chunked
from hub.catalogue import LANGUAGES, text
from hub.errors import UserError
from office.casework.feedback import store
from office.casework.feedback.public import PublicCase, public_cases
from office.casework.feedback.tables import FeedbackCase, answers, cases
from office.kit.database.records import fetch_all
from office.kit.database.tables import changed_rows, changes, redactions
from office.kit.search.rules import Query
from office.kit.search.sources import joined
from portal.council.entry import Entry
from portal.kit.modules import link_on
from portal.kit.portal import Portal
from portal.kit.requests import PortalRequest
from portal.kit.spelling import terms_of

KINDS = {"report": "finder.kind_report"}
WAIT_SECONDS = 10
_PUBLIC = cases.c.public & store.COUNTED
_POSITION = select(
    *(
        select(func.coalesce(func.max(table.c.id), 0)).scalar_subquery()
        for table in (changes, redactions)
    )
)


class ReportIndex:
    def __init__(self) -> None:
        self._lock = Lock()
        self._position: tuple[int, int] | None = None  # the last change and the last redaction
        self._by_id: dict[int, tuple[Entry, str]] = {}
        self._newest: list[tuple[Entry, str]] = []

    def newest_first(self, request: PortalRequest) -> list[tuple[Entry, str]]:
        """Bring the index up to date, and return every report's entry with its terms."""
        if not self._lock.acquire(timeout=WAIT_SECONDS):
            raise UserError("kit.busy")
        try:
            self._catch_up(request.db, request.today)
            return self._newest
        finally:
            self._lock.release()

    def _catch_up(self, connection: Connection, today: date) -> None:
        """Read again the reports that have changed since the index was last brought up to date."""
        change, redaction = connection.execute(_POSITION).one()
        if (change, redaction) == self._position:
            return
        if self._position is None or change < self._position[0]:  # a backup was restored
            ids = {*self._by_id, *connection.scalars(select(cases.c.id).where(_PUBLIC))}
        else:
            ids = _changed_cases(connection, *self._position)
        if ids:
            kept = {id: row for id, row in self._by_id.items() if id not in ids}
            self._by_id = kept | dict(_read(connection, ids, today))
            self._newest = sorted(self._by_id.values(), key=_day, reverse=True)
        self._position = change, redaction


def _day(row: tuple[Entry, str]) -> tuple[date | None, str]:
    return row[0].day, row[0].path


def _changed_cases(connection: Connection, change: int, redaction: int) -> set[int]:
    """Return the cases that were changed or redacted after a position in the log.

    A redaction overwrites a row in place, and logs only the changes that held its words.
    """
    redacted = select(redactions.c.change).where(redactions.c.id > redaction)
    logged = select(changed_rows.c.table_name, changed_rows.c.row_id)
    since = logged.where(changed_rows.c.change > change).union(
        logged.where(changed_rows.c.change.in_(redacted))
    )
    rows = connection.execute(since).all()
    ids = {int(id) for table, id in rows if table == cases.name}
    for some in chunked([int(id) for table, id in rows if table == answers.name]):
        ids.update(connection.scalars(select(answers.c.feedback).where(answers.c.id.in_(some))))
    return ids


def _read(
    connection: Connection, ids: Collection[int], today: date
) -> Iterator[tuple[int, tuple[Entry, str]]]:
    """Yield by id the entry and terms of those of some cases that are public."""
    for some in chunked(sorted(ids)):
        query = select(cases).where(cases.c.id.in_(some), _PUBLIC)
        rows = fetch_all(connection, FeedbackCase, query)
        for row, case in zip(rows, public_cases(connection, rows, today), strict=True):
            entry = _entry(case)
            yield row.id, (entry, terms_of(entry.title, f"{entry.about} {entry.text}"))


def _entry(case: PublicCase) -> Entry:
    kind = text(LANGUAGES[0], f"feedback.kind_{case.kind}")
    return Entry(
        "report",
        case.title or kind,
        f"/feedback/{case.code}",
        joined(kind, case.village, case.place, f"{case.received_on:%d/%m/%Y}"),
        joined(case.text, *(answer.text for answer in case.answers)),
        case.received_on,
    )


_indexes: WeakKeyDictionary[Portal, ReportIndex] = WeakKeyDictionary()


def find(request: PortalRequest, query: Query) -> Iterator[tuple[Entry, str]]:
    """Yield the matching reports with their terms, the newest first."""
    if not link_on("/feedback"):
        return
    longest = f" {max(query.phrases, key=len, default='')} "  # rules most of them out cheaply
    for row in _indexes.setdefault(request.portal, ReportIndex()).newest_first(request):
        if longest in row[1] and query.matches(row[1]):
            yield row
