"""How far a visit is, and what the office can know of the notes in a device."""

from datetime import date
from enum import StrEnum, auto

from hub.errors import UserError
from office.kit.formats import parse_list

EARLIEST_DAYS = 30  # a device that dates a note earlier before the visit has a wrong clock


class State(StrEnum):
    OPEN = auto()
    CANCELLED = auto()
    CLOSED = auto()  # the record is fixed, and out to be signed
    SIGNED = auto()


class DeviceState(StrEnum):
    """What a device's last report means, the most pressing first."""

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
    """Refuse a change of state that is not allowed, or closing a visit before its day."""
    if to not in STEPS[State(state)]:
        raise UserError("visits.moved_on")
    if to is State.CLOSED and day > today:
        raise UserError("visits.not_yet_made")


def device_state(
    waiting: int, seen: date, day: date, today: date, *, finished: bool
) -> DeviceState:
    """Return what a device's last report means. It was made on `seen`, with `waiting` notes.

    A device without a network reports nothing, so only a report after the visit clears it.
    """
    if waiting:
        return DeviceState.HOLDS
    if today < day:
        return DeviceState.READY
    if seen > day or (finished and seen == day):
        return DeviceState.CLEAR
    return DeviceState.UNHEARD


def status_of(state: str, day: date, today: date, *, awaited: bool) -> str:
    """Return the word for a visit's status. `awaited` says that a device may still hold notes."""
    if state != State.OPEN:
        return state
    if day >= today:
        return "coming" if day > today else "today"
    return "awaited" if awaited else "drafting"


def is_credible(written: date, day: date) -> bool:
    """Return whether a device's date for a note can be right for a visit on `day`."""
    return (day - written).days <= EARLIEST_DAYS


def sites_in(raw_value: str) -> list[str]:
    return parse_list(raw_value.splitlines())
