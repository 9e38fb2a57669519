"""Registers accounts, devices, desks, displays and the audit trail."""

from office.accounts import desks, devices, displays, people, search, today
from office.kit.roles import ADMINISTRATOR, HANDS_ON, OFFICE, TECHNICAL
from office.kit.search.sources import ListSearch
from office.kit.slice import Area, Entry, Page, Slice

SLICE = Slice(
    pages=[
        Page("/office/people", ADMINISTRATOR, get=people.people, post=people.add),
        Page("/office/people/{person}", ADMINISTRATOR, get=people.person),
        Page("/office/people/{person}/{act}", ADMINISTRATOR, post=people.act),
        Page("/office/audit", ADMINISTRATOR, get=people.trail),
        Page("/office/devices", HANDS_ON, get=devices.every),
        Page("/office/devices/unlock", HANDS_ON, post=devices.unlock),
        Page("/office/devices/bind", HANDS_ON, post=devices.bind),
        Page("/office/desks", OFFICE, get=desks.every),
        # not for clerks: whoever prints the chair's PIN must not also say where it opens the desk
        Page("/office/desks/make", TECHNICAL, post=desks.make),
        Page("/office/desks/end", TECHNICAL, post=desks.end),
        Page("/office/displays", HANDS_ON, get=displays.displays, post=displays.type_in),
        Page("/office/displays/sign-out", HANDS_ON, post=displays.sign_out),
    ],
    entries=[
        Entry(Area.SETTINGS, "doors.people", "/office/people"),
        Entry(Area.SETTINGS, "doors.devices", "/office/devices"),
        Entry(Area.SETTINGS, "doors.desks", "/office/desks"),
        Entry(Area.SETTINGS, "doors.displays", "/office/displays"),
        Entry(Area.SETTINGS, "doors.watch", "/watch"),
        Entry(Area.SETTINGS, "doors.audit", "/office/audit"),
    ],
    search=[ListSearch("accounts.account", search.every)],
    today=today.today,
)
