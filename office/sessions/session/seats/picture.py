"""The hall's plan as a picture: every seat, who sits there, and what is still free."""

from collections.abc import Iterable, Sequence
from math import hypot

from msgspec import Struct

from hub.meeting.people import Person
from hub.meeting.sitting.names import given
from hub.meeting.state.meeting import Seat, SeatPlan

PITCH = 31.0  # nearest seats are drawn this far apart; a seat is 26 wide
MARGIN = 24.0


class DrawnSeat(Struct, frozen=True):
    seat: Seat
    x: float
    y: float
    person: Person | None

    @property
    def called(self) -> str:
        return given(self.person.name) if self.person else ""


class Picture(Struct, frozen=True):
    """The plan at the scale it is drawn in; the stage is at the top."""

    width: float
    height: float
    seats: tuple[DrawnSeat, ...]
    unseated: tuple[Person, ...]
    lost: tuple[Person, ...]


def picture_of(plan: SeatPlan, people: Iterable[Person]) -> Picture:
    """Return the picture; `lost` are those whose seat is not on the plan, `unseated` have none."""
    people = tuple(people)
    sits = {person.seat: person for person in people if person.seat}
    known = {seat.id for seat in plan.seats}
    scale = PITCH / nearest(plan.seats)
    left = min((seat.x for seat in plan.seats), default=0)
    top = min((seat.y for seat in plan.seats), default=0)
    seats = tuple(
        DrawnSeat(
            seat,
            round((seat.x - left) * scale + MARGIN, 1),
            round((seat.y - top) * scale + MARGIN, 1),
            sits.get(seat.id),
        )
        for seat in plan.seats
    )
    return Picture(
        width=max((seat.x for seat in seats), default=0) + MARGIN,
        height=max((seat.y for seat in seats), default=0) + MARGIN,
        seats=seats,
        unseated=tuple(person for person in people if person.mandate and not person.seat),
        lost=tuple(person for person in people if person.seat and person.seat not in known),
    )


def nearest(seats: Sequence[Seat]) -> float:
    least = PITCH
    found = False
    ordered = sorted(seats, key=lambda seat: seat.x)
    for number, seat in enumerate(ordered):
        for other in ordered[number + 1 :]:
            if found and other.x - seat.x >= least:
                break
            way = hypot(seat.x - other.x, seat.y - other.y)
            if way > 0 and (not found or way < least):
                least, found = way, True
    return least
