"""Registers the list of petitions, their import and the page of one."""

from typing import Any

from msgspec.structs import replace

from office.kit.lists.page import FIELDS
from office.kit.search.sources import Hit, TableSearch, joined
from office.kit.slice import Area, Entry, Page, Slice
from office.petitions import correcting, detail, list_pages
from office.petitions.demo import add_demo_petitions
from office.petitions.importing.importer import IMPORTER
from office.petitions.listing import EXPORTER
from office.petitions.records import PATH
from office.petitions.rights import KEEP, READ
from office.petitions.tables import petitions


def _hit(row: Any) -> Hit:
    said = joined(row.text, row.reference, row.body, row.field, row.round)
    return Hit(joined(row.code, row.place), f"{PATH}/{row.id}", said, day=row.received)


SLICE = Slice(
    pages=[
        Page(PATH, READ.allowed, list_pages.every, list_pages.save_view),
        Page(f"{PATH}/acts", KEEP.allowed, post=list_pages.act, fields=FIELDS),
        replace(EXPORTER.page, post=list_pages.export),
        *IMPORTER.pages,
        Page(f"{PATH}/{{id}}", READ.allowed, detail.one),
        Page(f"{PATH}/{{id}}/edit", KEEP.allowed, correcting.form_page, correcting.save, 30),
        *detail.FILES.pages(),
    ],
    entries=[Entry(Area.PETITIONS, "petitions.all", PATH)],
    jobs=list_pages.JOBS,
    search=[TableSearch("petitions.title", petitions, _hit, list_pages.visible)],
    today=IMPORTER.today,
    manual="petitions",
    demo=add_demo_petitions,
)
