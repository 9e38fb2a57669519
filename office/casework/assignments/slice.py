"""Registers the list of all that a body owes, and the job that reminds it."""

from office.casework.assignments import addresses, holdings, hooks, lists
from office.casework.assignments.reminders import REMIND
from office.kit.holdings import HOLDINGS
from office.kit.hooks import OWN_PAGE, SECTIONS, Section, Slot
from office.kit.live.sockets import changes_page
from office.kit.notices.hooks import NOTICE_OUTDATED
from office.kit.rights import OUTSIDE
from office.kit.rights.groups import OFFICE
from office.kit.slice import Area, Entry, Page, Slice

SLICE = Slice(
    pages=[
        Page(lists.PATH, OUTSIDE, lists.index),
        Page(f"{addresses.PATH}/edit", OFFICE, addresses.edit, addresses.edit),
        changes_page(
            f"{lists.PATH}/changes", OUTSIDE, tables=("petition", "task", "feedback_case")
        ),
    ],
    entries=[
        Entry(
            Area.FOLLOW_UP,
            "assignments.title",
            lists.PATH,
            tab="assignments.all",
            outside=1,
            order=2,
        ),
    ],
    jobs=[REMIND, holdings.REVOKE_LEFT],
    today=lists.today,
    manual="doing-tasks",
    hooks=[
        SECTIONS.implement(
            [
                Section(
                    Slot.UNIT_ROWS,
                    "assignments/addresses.html",
                    "address_cell",
                    addresses.address_book,
                ),
                Section(
                    Slot.UNITS, "assignments/addresses.html", "other_bodies", addresses.other_bodies
                ),
                Section(
                    Slot.UNIT, "assignments/addresses.html", "address_form", addresses.unit_section
                ),
            ]
        ),
        NOTICE_OUTDATED.implement(hooks.notice_outdated),
        OWN_PAGE.implement(hooks.own_page),
        HOLDINGS.implement(holdings.HOLDINGS),
    ],
)
