"""Registers the pages of the reception of citizens, and a delegate's own days of it."""

from typing import Any

from sqlalchemy import ColumnElement, select

from hub.web.asking import Ask
from hub.web.pages import SEAT_DOOR
from office.kit.rights import actor_of, permitted
from office.kit.search.sources import Hit, TableSearch, joined
from office.kit.slice import Area, Entry, Page, Slice
from office.letters.reception import (
    day_pages,
    recording,
    register_pages,
    schedule_pages,
    visit_pages,
)
from office.letters.reception.demo import add_demo_reception
from office.letters.reception.paths import DAYS, OWN, PATH, REGISTER, SCHEDULE, VISITS
from office.letters.reception.tables import entries
from office.letters.reception.today import today, waiting
from office.letters.rights import KEEP, READ
from office.members.pages import DELEGATES

READERS, KEEPERS, VISIT = READ.allowed, KEEP.allowed, f"{VISITS}/{{id}}"


def _hit(row: Any) -> Hit:
    return Hit(row.subject, f"{VISITS}/{row.visit}", joined(row.body, row.host), day=row.day)


def _standing(ask: Ask) -> ColumnElement[bool]:
    later = entries.alias()
    replaced = select(later.c.id).where(later.c.corrects == entries.c.id).exists()
    return permitted(actor_of(ask), READ, entries) & ~replaced


SLICE = Slice(
    pages=[
        Page(PATH, READERS, get=day_pages.current),
        Page(f"{DAYS}/{{id}}", READERS, get=day_pages.one),
        Page(f"{DAYS}/{{id}}/arrival", KEEPERS, visit_pages.arrive, visit_pages.arrive),
        Page(VISIT, READERS, get=visit_pages.one),
        Page(f"{VISIT}/edit", KEEPERS, visit_pages.edit, visit_pages.edit),
        Page(f"{VISIT}/turn", KEEPERS, post=day_pages.turn),
        Page(f"{VISIT}/hearing", KEEPERS, day_pages.hear, day_pages.hear),
        Page(f"{VISIT}/slip", READERS, get=visit_pages.slip),
        *recording.PAGES,
        Page(SCHEDULE, READERS, get=schedule_pages.year),
        Page(f"{SCHEDULE}/file", READERS, get=schedule_pages.as_file),
        Page(f"{SCHEDULE}/new", KEEPERS, schedule_pages.add, schedule_pages.add),
        Page(f"{SCHEDULE}/undo", KEEPERS, post=schedule_pages.undo),
        Page(f"{SCHEDULE}/{{id}}", KEEPERS, schedule_pages.edit, schedule_pages.edit),
        Page(REGISTER, READERS, get=register_pages.page),
        Page(f"{REGISTER}/year/{{year}}", READERS, get=register_pages.page),
        Page(f"{REGISTER}/year/{{year}}/file", READERS, get=register_pages.as_file),
        Page(OWN, DELEGATES, get=schedule_pages.own, doors=SEAT_DOOR),
    ],
    entries=[
        Entry(Area.LETTERS, "reception.title", PATH, count=waiting),
        Entry(Area.LETTERS, "reception.register", REGISTER),
        Entry(Area.LETTERS, "reception.schedule", SCHEDULE),
    ],
    jobs=[recording.RECEIVE],
    search=[TableSearch("reception.title", entries, _hit, _standing)],
    today=today,
    manual="reception",
    demo=add_demo_reception,
)
