"""Registers the list of all that a body owes, and the job that reminds it."""

from office.assignments import addresses, hooks, views
from office.assignments.reminders import REMIND
from office.kit.live.sockets import changes_page
from office.kit.rights import OUTSIDE
from office.kit.rights.groups import OFFICE
from office.kit.slice import Area, Entry, Page, Slice

SLICE = Slice(
    pages=[
        Page(views.PATH, OUTSIDE, views.index),
        Page(addresses.PATH, OFFICE, addresses.index),
        Page(f"{addresses.PATH}/edit", OFFICE, addresses.edit, addresses.edit),
        changes_page(
            f"{views.PATH}/changes", OUTSIDE, tables=("petition", "task", "feedback_case")
        ),
    ],
    entries=[
        Entry(Area.FOLLOW_UP, "assignments.title", views.PATH, views.count_all, outside=1, order=2),
        Entry(
            Area.SETTINGS,
            "assignments.addresses",
            addresses.PATH,
            last=True,
            parent="/office/roster",
        ),
    ],
    jobs=[REMIND],
    today=views.today,
    notice_outdated=hooks.notice_outdated,
    own_page=hooks.own_page,
    manual="doing-tasks",
)
