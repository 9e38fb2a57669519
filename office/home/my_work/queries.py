"""A delegate's to-dos, next events and unread documents."""

from datetime import date, time
from functools import partial
from typing import Any, NamedTuple

from sqlalchemy import Connection, Select, select

from hub.clock import localtime
from hub.meeting.sitting.schedule import Timing
from hub.web.access import TABLET
from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.casework.tasks.doing.lists import todos as task_todos
from office.kit.calendar_entries import CalendarEntry
from office.kit.database.records import fetch_all
from office.kit.notices.today import todos as failed_mail_todos
from office.kit.registry import active_slices
from office.kit.slice import MY
from office.kit.today import Todo
from office.papers.incoming.today import today as incoming_todos
from office.papers.registers.books import IN
from office.papers.signing.papers import PATH as SIGNING
from office.papers.signing.today import today as signing_todos
from office.planning.calendars import store
from office.planning.calendars.rules import YEAR
from office.sessions.documents.access import (
    SHELF,
    readable,
    reader_of,
    select_versions,
    to_appraise,
)
from office.sessions.documents.appraised import appraised_items
from office.sessions.documents.compare.summary import changes_of
from office.sessions.documents.tables import VersionDetails, documents, openings, versions

EVENTS_SHOWN = 4


class UnreadDocument(NamedTuple):
    version: VersionDetails
    meeting: str
    revised: bool
    changes: dict[str, int] | None  # see `changes_of`


def todos(request: PageRequest) -> list[Todo]:
    """Return the to-dos that lead to own pages that the user may open, the earliest first."""
    may_open = partial(may_see, request.site, request.user)
    of_user = (
        item
        for slice_ in active_slices()
        if slice_.today and any(page.path.startswith(MY) for page in slice_.pages)
        for item in slice_.today(request)
        if isinstance(item, Todo) and item.path.startswith(MY) and may_open(item.path)
    )
    # Whoever leads a body's meeting signs its papers with the same sign-in.
    to_sign = signing_todos(request) if may_open(SIGNING) else ()
    assigned = incoming_todos(request, only_own=True) if may_open(f"{IN}/{{id}}") else ()
    return sorted(
        (*of_user, *task_todos(request), *to_sign, *assigned, *failed_mail_todos(request, MY)),
        key=lambda todo: (not todo.urgent, todo.due or date.max, todo.hour or time.max),
    )


def next_events(request: PageRequest) -> list[CalendarEntry]:
    """Return the next few events, and each coming session once, at its next sitting."""
    now = f"{localtime(request.now):%Y-%m-%dT%H:%M}"
    sessions: dict[str, CalendarEntry] = {}
    others = []
    for entry in store.own_entries(store.query_for(request, request.today, request.today + YEAR)):
        if entry.ends < now[: len(entry.ends)]:
            continue
        if entry.key.startswith("session-"):
            sessions.setdefault(entry.path, entry)
        else:
            others.append(entry)
    others.sort(key=lambda entry: entry.cancelled)  # a cancelled one only fills a free place
    return sorted([*sessions.values(), *others[:EVENTS_SHOWN]], key=lambda entry: entry.starts)


def files_to_appraise(request: PageRequest) -> list[VersionDetails]:
    timing = request.site.sessions.schedule().timing
    ahead = [number for number in timing if timing[number] is not Timing.CLOSED]
    query = select_versions(to_appraise(reader_of(request)) & documents.c.session.in_(ahead))
    newest = _newest_versions(request.db, query)
    return [row for row in newest if row.issued_at is None]


def meetings_with_documents(request: PageRequest) -> dict[int, str]:
    """Name the coming meetings in which the user has a document to read or a draft to appraise."""
    ahead = _coming_meetings(request)
    query = select(documents.c.session).select_from(SHELF).distinct()
    issued = readable(reader_of(request)) & documents.c.session.in_(ahead)
    filled = set(request.db.scalars(query.where(issued)))
    schedule = request.site.sessions.schedule()
    return {
        number: schedule.names[number]
        for number in ahead
        if number in filled or (number in schedule.private and appraised_items(request.db, number))
    }


def _coming_meetings(request: PageRequest) -> list[int]:
    """Return the numbers of the running and upcoming meetings that the user attends."""
    schedule = request.site.sessions.schedule()
    return [
        number
        for number in schedule.order
        if schedule.timing[number] <= Timing.UPCOMING and request.user.roles_in(number) & TABLET
    ]


def unread_documents(request: PageRequest) -> list[UnreadDocument]:
    """Return the coming meetings' documents whose newest version is unread, revised ones first."""
    schedule, ahead = request.site.sessions.schedule(), _coming_meetings(request)
    issued = select_versions(readable(reader_of(request)) & documents.c.session.in_(ahead))
    newest = _newest_versions(request.db, issued)
    of_user = select(openings.c.version).filter_by(person=request.session.person)
    opened = set(request.db.scalars(of_user))
    rows = [row for row in newest if row.id not in opened]
    changes = changes_of(request.db, [row.id for row in rows])
    unread = (
        UnreadDocument(
            version=row,
            meeting=schedule.names[row.session],
            revised=_is_revised(row),
            changes=changes.get(row.id),
        )
        for row in rows
    )
    return sorted(unread, key=lambda item: (not item.revised, ahead.index(item.version.session)))


def _newest_versions(connection: Connection, query: Select[Any]) -> list[VersionDetails]:
    ordered = fetch_all(connection, VersionDetails, query.order_by(versions.c.id))
    return list({version.document: version for version in ordered}.values())


def _is_revised(version: VersionDetails) -> bool:
    assert version.first_issued is not None  # at the latest this one
    return version.number > version.first_issued
