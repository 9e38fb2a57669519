"""Registers the pages of the reception of citizens, and a delegate's own days of it."""

from collections.abc import Iterator
from typing import Any

from sqlalchemy import ColumnElement, Connection, Row, select

from hub.catalogue import text
from hub.web.access import SEAT_DOOR
from hub.web.requests import PageRequest
from office.casework.letters.permissions import KEEP, READ
from office.casework.letters.reception import (
    day_views,
    holdings,
    recording,
    register_views,
    schedule_views,
    visit_views,
)
from office.casework.letters.reception.paths import DAYS, OWN, PATH, REGISTER, SCHEDULE, VISITS
from office.casework.letters.reception.tables import ReceptionDay, ReceptionEntry, days, entries
from office.casework.letters.reception.today import today, waiting
from office.kit.calendar_entries import CALENDAR_ENTRIES, Audience, CalendarEntry, CalendarQuery
from office.kit.database.records import fetch_all
from office.kit.holdings import HOLDINGS
from office.kit.rights import actor_of, may, permitted
from office.kit.roles import DELEGATES
from office.kit.search.sources import Hit, TableSearch, joined
from office.kit.shortcuts import redirect_to
from office.kit.slice import Area, Entry, Page, Slice

READERS, KEEPERS, VISIT = READ.allowed, KEEP.allowed, f"{VISITS}/{{id}}"
YEAR = f"{REGISTER}/year/{{year}}"


def calendar_entries(connection: Connection, query: CalendarQuery) -> Iterator[CalendarEntry]:
    in_period = select(days).where(days.c.day.between(query.first, query.last))
    for reception in fetch_all(connection, ReceptionDay, in_period):
        yield CalendarEntry(
            key=f"reception-{reception.id}",
            title=text(query.language, "reception.title"),
            starts=f"{reception.day}T{reception.starts}",
            ends=f"{reception.day}T{reception.ends}",
            place=reception.place,
            chair=reception.host,
            cancelled=reception.cancelled,
            uid=reception.uid,
            sequence=reception.sequence,
            path=f"{DAYS}/{reception.id}",
            own_path=OWN,
            audience=Audience.COUNCIL,
            mine=reception.person == query.actor.person,
            readable=may(query.actor, READ, reception),
            shareable=may(query.actor, KEEP, reception),
        )


def _hit(row: Row[Any]) -> Hit:
    entry = ReceptionEntry.from_row(row)
    return Hit(
        entry.subject, f"{VISITS}/{entry.visit}", joined(entry.body, entry.host), day=entry.day
    )


def _current_entries(request: PageRequest) -> ColumnElement[bool]:
    """Return the condition for the readable entries that no correction has replaced."""
    later = entries.alias()
    replaced = select(later.c.id).where(later.c.corrects == entries.c.id).exists()
    return permitted(actor_of(request), READ, entries) & ~replaced


SLICE = Slice(
    pages=[
        Page(PATH, READERS, get=day_views.current),
        Page(f"{DAYS}/{{id}}", READERS, get=day_views.day_page),
        Page(f"{DAYS}/{{id}}/arrival", KEEPERS, visit_views.arrive, visit_views.arrive),
        Page(VISIT, READERS, get=visit_views.visit_page),
        Page(f"{VISIT}/edit", KEEPERS, visit_views.edit, visit_views.edit),
        Page(f"{VISIT}/turn", KEEPERS, post=day_views.turn),
        Page(f"{VISIT}/hearing", KEEPERS, day_views.hear, day_views.hear),
        Page(f"{VISIT}/slip", READERS, get=visit_views.slip),
        *recording.PAGES,
        # Downloaded calendar files link to this address.
        Page(SCHEDULE, READERS, get=redirect_to(f"{PATH}?year=")),
        Page(f"{SCHEDULE}/file", READERS, get=schedule_views.as_file),
        Page(f"{SCHEDULE}/new", KEEPERS, schedule_views.add, schedule_views.add),
        Page(f"{SCHEDULE}/undo", KEEPERS, post=schedule_views.undo),
        Page(f"{SCHEDULE}/{{id}}", KEEPERS, schedule_views.edit, schedule_views.edit),
        Page(REGISTER, READERS, get=register_views.page),
        Page(YEAR, READERS, get=register_views.page),
        Page(f"{YEAR}/file", READERS, get=register_views.as_file),
        Page(OWN, DELEGATES, get=schedule_views.my_schedule, doors=SEAT_DOOR),
    ],
    entries=[
        Entry(
            Area.VOTERS,
            "reception.title",
            PATH,
            waiting,
            pages=[f"{DAYS}/{{id}}"],
            order=5,
            tab="reception.tab",
        ),
        Entry(Area.VOTERS, "reception.schedule", SCHEDULE, parent=PATH, action=True),
        Entry(Area.VOTERS, "reception.register", REGISTER, pages=[YEAR], parent=PATH),
        Entry(Area.VOTERS, "reception.add_day", f"{SCHEDULE}/new", action=True),
    ],
    jobs=[recording.RECEIVE],
    search=[TableSearch("reception.title", entries, _hit, _current_entries)],
    today=today,
    manual="letters",
    hooks=[CALENDAR_ENTRIES.implement(calendar_entries), HOLDINGS.implement([holdings.HOLDING])],
)
