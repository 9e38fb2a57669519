"""Registers one of a task's pages for both kinds of sign-in."""

from hub.web.access import DEPUTIES, SEAT_DOOR, WithPin
from office.kit.roles import DELEGATES
from office.kit.slice import Handler, Page
from office.tasks.permissions import LEAD
from office.tasks.store import OWN, WORK

WITH_PIN = WithPin(DELEGATES | DEPUTIES)


def work_pages(below: str, get: Handler) -> list[Page]:
    """Return a page below a task, in the office and under My work. Handlers must call `doer`."""
    return [
        Page(f"{WORK}/{{id}}{below}", LEAD.allowed, get),
        Page(f"{OWN}/{{id}}{below}", WITH_PIN, get, doors=SEAT_DOOR),
    ]
