"""Registers one of a task's pages for both kinds of sign-in."""

from hub.web.access import DEPUTIES, SEAT_DOOR, WithPin
from office.casework.tasks.permissions import LEAD
from office.casework.tasks.store import OWN, WORK
from office.kit.roles import DELEGATES
from office.kit.slice import Handler, Page

WITH_PIN = WithPin(DELEGATES | DEPUTIES)


def work_pages(below: str, get: Handler) -> list[Page]:
    """Return a page below a task, both in the office and under My work.

    Its handler must call `get_visitor`, which checks the rights.
    """
    return [
        Page(f"{WORK}/{{id}}{below}", LEAD.allowed, get),
        Page(f"{OWN}/{{id}}{below}", WITH_PIN, get, doors=SEAT_DOOR),
    ]
