"""Registers accounts, devices, desks, displays and the audit trail."""

from datetime import timedelta

from office.accounts import account_views, desk_views, device_views, display_views, search, today
from office.kit.jobs import JobKind
from office.kit.rights.closed_accounts import refresh_closed_accounts
from office.kit.roles import ADMINISTRATOR, OFFICE, OPERATORS, TECHNICAL
from office.kit.search.sources import ListSearch
from office.kit.slice import Area, Entry, Page, Slice

SLICE = Slice(
    pages=[
        Page("/office/people", ADMINISTRATOR, get=account_views.people, post=account_views.add),
        Page("/office/people/{person}", ADMINISTRATOR, get=account_views.person),
        Page("/office/people/{person}/{act}", ADMINISTRATOR, post=account_views.act),
        Page("/office/audit", ADMINISTRATOR, get=account_views.trail),
        Page("/office/devices", OPERATORS, get=device_views.every),
        Page("/office/devices/unlock", OPERATORS, post=device_views.unlock),
        Page("/office/devices/bind", OPERATORS, post=device_views.bind),
        Page("/office/desks", OFFICE, get=desk_views.every),
        # not for clerks: whoever prints the chair's PIN must not also say where it opens the desk
        Page("/office/desks/make", TECHNICAL, post=desk_views.make),
        Page("/office/desks/end", TECHNICAL, post=desk_views.end),
        Page("/office/displays", OPERATORS, get=display_views.displays, post=display_views.type_in),
        Page("/office/displays/sign-out", OPERATORS, post=display_views.sign_out),
    ],
    entries=[
        Entry(Area.SETTINGS, "doors.people", "/office/people", parent="/office/roster"),
        Entry(Area.SETTINGS, "menu.devices", "/office/devices", order=6, tab="doors.devices"),
        Entry(Area.SETTINGS, "doors.desks", "/office/desks", parent="/office/devices"),
        Entry(Area.SETTINGS, "doors.displays", "/office/displays", parent="/office/devices"),
        Entry(Area.SETTINGS, "doors.watch", "/watch", parent="/office/devices"),
        Entry(Area.SETTINGS, "doors.audit", "/office/audit", parent="/office/admin"),
    ],
    jobs=[
        JobKind(
            "accounts.copying_closed",
            lambda job: refresh_closed_accounts(job.office, job.settings),
            every=timedelta(minutes=15),
        )
    ],
    search=[ListSearch("accounts.account", search.every)],
    today=today.today,
    manual="staff-accounts",
)
