"""Registers the pages of field visits: the office's, and those of whoever goes."""

from typing import Any

from msgspec.structs import replace
from sqlalchemy import ColumnElement, Row, select

from hub.catalogue import LANGUAGES
from hub.web.access import DEPUTIES, OWN_DOOR, WithPin
from hub.web.requests import PageRequest
from office.kit.calendar_entries import CALENDAR_ENTRIES
from office.kit.changes import CHANGED
from office.kit.responses import json_error, typing_worker
from office.kit.search.sources import Hit, TableSearch, joined
from office.kit.slice import Page, Slice
from office.kit.text import gist
from office.oversight.supervision import permissions
from office.oversight.supervision.visits import notifications, phone, store, views
from office.oversight.supervision.visits.calendar_entries import calendar_entries
from office.oversight.supervision.visits.rules import State
from office.oversight.supervision.visits.store import OWN, PATH, WRITERS
from office.oversight.supervision.visits.tables import (
    PRESENT_STATE,
    FieldVisit,
    VisitEntry,
    entries,
    visits,
)
from office.oversight.supervision.visits.today import today

ONE, MINE, READERS = f"{PATH}/{{id}}", f"{OWN}/{{id}}", permissions.READ.allowed
GOING = WithPin(WRITERS | DEPUTIES)  # each handler checks who is on the visit
FIELDS = 300  # a tick for each of a delegation


def _visit_hit(row: Row[Any]) -> Hit:
    visit = FieldVisit.from_row(row)
    title = store.title_of(LANGUAGES[0], visit)
    return Hit(title, f"{PATH}/{visit.id}", joined(visit.sites, visit.findings), day=visit.day)


def _entry_hit(row: Row[Any]) -> Hit:
    entry = VisitEntry.from_row(row)
    path = f"{PATH}/{entry.visit}"
    return Hit(gist(entry.text) or entry.site, path, joined(entry.text, entry.site, entry.name))


def _readable(request: PageRequest) -> ColumnElement[bool]:
    return visits.c.supervision.in_(permissions.readable(request))


def _findable(request: PageRequest) -> ColumnElement[bool]:
    return _readable(request) & (PRESENT_STATE != State.CANCELLED)


_MEMBER_PAGES = (
    Page(MINE, GOING, phone.page, phone.save_without_script, file=True),
    Page(f"{MINE}/lines", GOING, phone.every, phone.save, file=True, refusing=json_error),
    Page(f"{MINE}/device", GOING, post=phone.device),
    Page(f"{MINE}/photos/{{file}}", GOING, phone.photo),
    Page(f"{MINE}/papers/{{file}}", GOING, phone.programme),
    Page(f"{OWN}/worker.js", GOING, typing_worker),
    Page(f"{MINE}/files/{{file}}", GOING, phone.document),
)

SLICE = Slice(
    pages=[
        Page(f"{permissions.PATH}/{{id}}/visits/new", READERS, views.plan, views.plan, FIELDS),
        Page(ONE, READERS, views.one),
        Page(f"{ONE}/edit", READERS, views.plan, views.plan, FIELDS),
        Page(f"{ONE}/record", READERS, views.wording, views.wording),
        Page(f"{ONE}/act", READERS, post=views.act),
        Page(f"{ONE}/papers/{{file}}", READERS, views.paper),
        *views.FILES.pages(),
        *(replace(page, doors=OWN_DOOR) for page in _MEMBER_PAGES),
    ],
    search=[
        TableSearch("visits.title", visits, _visit_hit, _findable),
        TableSearch(
            "visits.entry",
            entries,
            _entry_hit,
            lambda request: (
                entries.c.visit.in_(select(visits.c.id).where(_readable(request)))
                & ~entries.c.removed
            ),
        ),
    ],
    today=today,
    hooks=[
        CALENDAR_ENTRIES.implement(calendar_entries),
        CHANGED.implement(notifications.on_change),
    ],
    manual="supervision",
)
