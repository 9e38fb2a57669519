"""Registers the list of petitions, their import and the page of one."""

from typing import Any

from msgspec.structs import replace
from sqlalchemy import Row

from office.casework.petitions import detail_views, edit_views, list_views
from office.casework.petitions.importing.importer import IMPORTER
from office.casework.petitions.lists import EXPORTER
from office.casework.petitions.permissions import KEEP, READ
from office.casework.petitions.quotes import erase_quotes
from office.casework.petitions.store import PATH
from office.casework.petitions.tables import Petition, petitions
from office.casework.petitions.today import today
from office.kit.hooks import SUBJECTS_ERASED
from office.kit.lists.page import MAX_FORM_FIELDS
from office.kit.search.sources import Hit, TableSearch, joined
from office.kit.slice import Area, Entry, Page, Slice


def _hit(row: Row[Any]) -> Hit:
    petition = Petition.from_row(row)
    text = joined(petition.text, petition.reference, petition.body, petition.field, petition.round)
    return Hit(
        joined(petition.code, petition.place), f"{PATH}/{petition.id}", text, day=petition.received
    )


SLICE = Slice(
    pages=[
        Page(PATH, READ.allowed, list_views.list_page, list_views.save_view),
        Page(f"{PATH}/acts", KEEP.allowed, post=list_views.act, fields=MAX_FORM_FIELDS),
        replace(EXPORTER.page, post=list_views.export),
        *IMPORTER.pages,
        Page(f"{PATH}/{{id}}", READ.allowed, detail_views.petition_page),
        Page(f"{PATH}/{{id}}/edit", KEEP.allowed, edit_views.form_page, edit_views.save, 30),
        Page(f"{PATH}/{{id}}/enclosures", KEEP.allowed, post=detail_views.enclose),
        *detail_views.FILES.pages(),
    ],
    entries=[
        Entry(
            Area.VOTERS,
            "petitions.title",
            PATH,
            order=3,
            tab="petitions.all",
            keywords="petitions.keywords",
        ),
        Entry(Area.VOTERS, "petitions.import_file", f"{PATH}/import", action=True),
    ],
    jobs=list_views.JOBS,
    search=[TableSearch("petitions.title", petitions, _hit, list_views.visible)],
    today=today,
    manual="petitions",
    hooks=[SUBJECTS_ERASED.implement(erase_quotes)],
)
