"""Registers the pages of field visits: the office's, and those of whoever goes."""

from typing import Any

from msgspec.structs import replace
from sqlalchemy import ColumnElement, Row, false, true

from hub.catalogue import LANGUAGES
from hub.web.asking import Ask
from hub.web.pages import OWN_DOOR
from office.kit.search.sources import Hit, TableSearch, joined
from office.kit.slice import Page, Slice
from office.petitions.answering.telling import gist
from office.petitions.meetings.typing_pages import worker
from office.supervision import rights
from office.supervision.visits import pages, phone, records
from office.supervision.visits.demo import add_demo_visits
from office.supervision.visits.records import OWN, PATH, WRITERS
from office.supervision.visits.tables import entries, visits
from office.supervision.visits.today import today

ONE, MINE, READERS = f"{PATH}/{{id}}", f"{OWN}/{{id}}", rights.READ.allowed
FIELDS = 300  # a tick for each of a delegation


def _visit(row: Row[Any]) -> Hit:
    title = records.title_of(LANGUAGES[0], row)
    return Hit(title, f"{PATH}/{row.id}", joined(row.sites, row.findings), day=row.day)


def _entry(row: Row[Any]) -> Hit:
    path = f"{PATH}/{row.visit}"
    return Hit(gist(row.text) or row.site, path, joined(row.text, row.site, row.name))


def _inside(ask: Ask) -> ColumnElement[bool]:
    return true() if ask.here.may(READERS) else false()


_THEIRS = (
    Page(MINE, WRITERS, phone.page, phone.plain_save, file=True),
    Page(f"{MINE}/lines", WRITERS, phone.every, phone.save, file=True),
    Page(f"{MINE}/device", WRITERS, post=phone.device),
    Page(f"{MINE}/photos/{{file}}", WRITERS, phone.photo),
    Page(f"{MINE}/papers/{{file}}", WRITERS, phone.programme),
    Page(f"{OWN}/worker.js", WRITERS, worker),
    *(replace(page, post=None) for page in phone.FILES.pages() if page.get),
)

SLICE = Slice(
    pages=[
        Page(f"{rights.PATH}/{{id}}/visits/new", READERS, pages.plan, pages.plan, FIELDS),
        Page(ONE, READERS, pages.one),
        Page(f"{ONE}/edit", READERS, pages.plan, pages.plan, FIELDS),
        Page(f"{ONE}/record", READERS, pages.wording, pages.wording),
        Page(f"{ONE}/act", READERS, post=pages.act),
        Page(f"{ONE}/papers/{{file}}", READERS, pages.paper),
        *pages.FILES.pages(),
        *(replace(page, doors=OWN_DOOR) for page in _THEIRS),
    ],
    search=[
        TableSearch("visits.title", visits, _visit, _inside),
        TableSearch("visits.entry", entries, _entry, lambda ask: _inside(ask) & ~entries.c.removed),
    ],
    today=today,
    manual="supervision-visits",
    demo=add_demo_visits,
)
