"""Registers the seating plan."""

from office.kit.roles import SET_UP
from office.kit.slice import SESSION, Area, Entry, Page, Slice
from office.session.seats import pages

plans = pages.SeatPages()

SLICE = Slice(
    manual="preparing",
    pages=[
        Page(f"{SESSION}/seats", SET_UP, get=pages.seats),
        Page(f"{SESSION}/seats/print", SET_UP, get=pages.printed),
        Page(f"{SESSION}/seats/sit", SET_UP, post=pages.sit),
        Page(f"{SESSION}/seats/generate", SET_UP, post=pages.generate),
        Page(f"{SESSION}/seats/plan", SET_UP, post=plans.hand_in, file=True),
        Page(f"{SESSION}/seats/plan/{{upload}}", SET_UP, get=plans.preview),
        Page(f"{SESSION}/seats/plan/{{upload}}/store", SET_UP, post=plans.store),
    ],
    entries=[Entry(Area.PREPARE, "office.way_seats", f"{SESSION}/seats")],
)
