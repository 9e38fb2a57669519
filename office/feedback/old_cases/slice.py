"""Registers the import of old cases, their list, and the search for an old code."""

from functools import partial
from typing import Any

from office.feedback.old_cases import pages
from office.feedback.old_cases.demo import add_demo_cases
from office.feedback.old_cases.importer import IMPORTER, PATH
from office.feedback.old_cases.tables import origins
from office.feedback.rights import SCREEN
from office.feedback.rules import in_pairs
from office.kit.lists import change_views
from office.kit.rights import actor_of, permitted
from office.kit.search.sources import Hit, TableSearch
from office.kit.slice import Area, Entry, Page, Slice


def _hit(row: Any) -> Hit:
    path = f"{PATH}/{row.id}"
    return Hit(row.reference or row.file, path, place=in_pairs(row.code), day=row.received_on)


SLICE = Slice(
    pages=[
        Page(PATH, SCREEN.allowed, pages.every, partial(change_views, listing=pages.LISTING)),
        Page(f"{PATH}/{{origin}}", SCREEN.allowed, pages.one),
        Page(f"{PATH}/acts", SCREEN.allowed, post=pages.undo),
        pages.EXPORTER.page,
        *IMPORTER.pages,
    ],
    entries=[Entry(Area.FEEDBACK, "old_cases.title", PATH)],
    jobs=[IMPORTER.job, pages.EXPORTER.job],
    search=[
        TableSearch(
            "old_cases.reference",
            origins,
            _hit,
            lambda ask: permitted(actor_of(ask), SCREEN, origins),
        )
    ],
    today=IMPORTER.today,
    manual="feedback-import",
    demo=add_demo_cases,
)
