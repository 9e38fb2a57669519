"""Registers the seating plan."""

from office.kit.roles import ORGANIZERS
from office.kit.slice import SESSION, Area, Entry, Page, Period, Slice
from office.sessions.session.seats import views

plans = views.SeatPages()

SLICE = Slice(
    manual="preparing",
    pages=[
        Page(f"{SESSION}/seats", ORGANIZERS, get=views.seats),
        Page(f"{SESSION}/seats/print", ORGANIZERS, get=views.printed),
        Page(f"{SESSION}/seats/sit", ORGANIZERS, post=views.sit),
        Page(f"{SESSION}/seats/generate", ORGANIZERS, post=views.generate),
        Page(f"{SESSION}/seats/plan", ORGANIZERS, post=plans.hand_in, file=True),
        Page(f"{SESSION}/seats/plan/{{upload}}", ORGANIZERS, get=plans.preview),
        Page(f"{SESSION}/seats/plan/{{upload}}/store", ORGANIZERS, post=plans.store),
    ],
    entries=[
        Entry(Area.MEETINGS, "office.way_seats", f"{SESSION}/seats", period=Period.BEFORE, order=6)
    ],
)
