"""Registers the import of old cases, their list, and the search for an old code."""

from functools import partial
from typing import Any

from office.feedback.old_cases import views
from office.feedback.old_cases.importer import IMPORTER, PATH
from office.feedback.old_cases.tables import origins
from office.feedback.permissions import SCREEN
from office.feedback.rules import format_code
from office.kit.lists import update_saved_views
from office.kit.rights import actor_of, permitted
from office.kit.search.sources import Hit, TableSearch
from office.kit.slice import Area, Entry, Page, Slice


def _hit(row: Any) -> Hit:
    path = f"{PATH}/{row.id}"
    return Hit(row.reference or row.file, path, place=format_code(row.code), day=row.received_on)


SLICE = Slice(
    pages=[
        Page(PATH, SCREEN.allowed, views.every, partial(update_saved_views, listing=views.LISTING)),
        Page(f"{PATH}/{{origin}}", SCREEN.allowed, views.one),
        Page(f"{PATH}/acts", SCREEN.allowed, post=views.undo),
        views.EXPORTER.page,
        *IMPORTER.pages,
    ],
    entries=[Entry(Area.VOTERS, "old_cases.title", PATH, action=True)],
    jobs=[IMPORTER.job, views.EXPORTER.job],
    search=[
        TableSearch(
            "old_cases.reference",
            origins,
            _hit,
            lambda request: permitted(actor_of(request), SCREEN, origins),
        )
    ],
    today=IMPORTER.today,
    manual="feedback-setup",
)
