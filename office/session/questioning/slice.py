"""Registers questioning and its report."""

from office.kit.roles import QUESTIONING
from office.kit.slice import SESSION, Area, Entry, Page, Slice
from office.session.questioning import pages, today

SLICE = Slice(
    manual="questioning",
    pages=[
        Page(f"{SESSION}/questioning", QUESTIONING, get=pages.front),
        Page(f"{SESSION}/questioning/report", QUESTIONING, get=pages.one),
        Page(f"{SESSION}/questioning/report/pdf", QUESTIONING, get=pages.pdf),
        Page(
            f"{SESSION}/questioning/act/{{act}}",
            QUESTIONING,
            post=pages.change,
            fields=pages.FIELDS,
        ),
    ],
    entries=[Entry(Area.PREPARE, "office.way_questioning", f"{SESSION}/questioning")],
    today=today.today,
)
