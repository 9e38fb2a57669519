"""How far a visit is, and what the office can know of the notes in a device."""

from __future__ import annotations

from enum import StrEnum, auto
from typing import TYPE_CHECKING

from hub.errors import UserError
from office.kit.formats import parse_list

if TYPE_CHECKING:
    from datetime import date

EARLIEST_DAYS = 30  # a device that dates a note earlier before the visit has a wrong clock


class State(StrEnum):
    """What the office has decided."""

    OPEN = auto()
    CANCELLED = auto()
    CLOSED = auto()  # the record is fixed, and out to be signed
    SIGNED = auto()


class Hold(StrEnum):
    """What a device's last word means, the most pressing first."""

    HOLDS = auto()
    UNHEARD = auto()  # it took the page along, and has not said since that it is done
    READY = auto()
    CLEAR = auto()


STEPS = {
    State.OPEN: (State.CANCELLED, State.CLOSED),
    State.CANCELLED: (State.OPEN,),
    State.CLOSED: (State.OPEN, State.SIGNED),
    State.SIGNED: (State.CLOSED,),
}


def require_step(state: str, to: State, day: date, today: date) -> None:
    if to not in STEPS[State(state)]:
        raise UserError("visits.moved_on")
    if to is State.CLOSED and day > today:
        raise UserError("visits.not_yet_made")


def hold_of(waiting: int, seen: date, day: date, today: date, *, finished: bool) -> Hold:
    """A device without a network says nothing, so only a word after the visit clears it."""
    if waiting:
        return Hold.HOLDS
    if today < day:
        return Hold.READY
    if seen > day or (finished and seen == day):
        return Hold.CLEAR
    return Hold.UNHEARD


def look_of(state: str, day: date, today: date, *, awaited: bool) -> str:
    """Return the word for a visit's state; `awaited`: a device holds notes, or may."""
    if state != State.OPEN:
        return state
    if day >= today:
        return "coming" if day > today else "today"
    return "awaited" if awaited else "drafting"


def is_credible(written: date, day: date) -> bool:
    return (day - written).days <= EARLIEST_DAYS


def sites_in(raw_value: str) -> list[str]:
    return parse_list(raw_value.splitlines())
