"""Registers the import of old cases, their list, and the search for an old code."""

from functools import partial

from office.casework.feedback.old_cases import views
from office.casework.feedback.old_cases.importer import IMPORTER, PATH
from office.casework.feedback.old_cases.tables import CaseOrigin, origins
from office.casework.feedback.permissions import SCREEN
from office.casework.feedback.rules import format_code
from office.kit.lists import update_saved_views
from office.kit.rights import actor_of, permitted
from office.kit.search.sources import Hit, TableSearch
from office.kit.slice import Area, Entry, Page, Slice


def _hit(origin: CaseOrigin) -> Hit:
    path, title = f"{PATH}/{origin.id}", origin.reference or origin.file
    return Hit(title, path, place=format_code(origin.code), day=origin.received_on)


SLICE = Slice(
    pages=[
        Page(
            PATH,
            SCREEN.allowed,
            views.list_page,
            partial(update_saved_views, listing=views.LISTING),
        ),
        Page(f"{PATH}/{{origin}}", SCREEN.allowed, views.redirect_to_case),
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
            lambda row: _hit(CaseOrigin.from_row(row)),
            lambda request: permitted(actor_of(request), SCREEN, origins),
        )
    ],
    today=IMPORTER.today,
    manual="feedback-setup",
)
