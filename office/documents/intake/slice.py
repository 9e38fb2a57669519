"""Registers the intake."""

from office.documents.access import KEEPERS
from office.documents.intake import acts, pages, uploading
from office.documents.intake.demo.making import MAKE, add_demo_documents
from office.documents.intake.receiving import RECEIVE
from office.documents.intake.sorting import SORT
from office.kit.slice import Area, Entry, Page, Slice

PATH = uploading.intake_path("{session}")
FILE = PATH + "/files/{file}"

SLICE = Slice(
    pages=[
        Page(PATH, KEEPERS, get=pages.front),
        Page(f"{PATH}/uploads", KEEPERS, post=uploading.begin),
        Page(f"{PATH}/failures", KEEPERS, get=pages.failures, post=acts.give_up),
        Page(f"{PATH}/scans", KEEPERS, post=acts.read_scans),
        Page(FILE, KEEPERS, post=acts.decide),
        Page(f"{FILE}/picture", KEEPERS, get=pages.picture),
        Page(f"{FILE}/pdf", KEEPERS, get=pages.pdf),
    ],
    entries=[Entry(Area.DOCUMENTS, "intake.title", PATH, pages.waiting)],
    jobs=[RECEIVE, SORT, MAKE],
    today=pages.today,
    manual="intake",
    demo=add_demo_documents,
)
