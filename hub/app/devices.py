"""Every screen of a session and how it fares, for whoever looks after them: what is wrong first.

When a screen was last heard is told by its clockwork alone (pings, pongs, signals), never by an
act: the technician must not see who has just voted.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from hub.meeting.base import SECOND
from hub.meeting.sitting.names import sort_key
from hub.meeting.state.hour_state import Hours
from hub.wire import Signal

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Mapping

    from hub.gallery import Screen

GRACE = 3 * SECOND  # a page that loads itself anew is away for a moment
FORGOTTEN = 3600 * SECOND
QUIET = 30 * SECOND  # a screen is asked every twenty seconds, and pings every ten
WEAK_PERCENT, FAR_MS = 20, 300
NOTHING_TOLD = Signal()
STATES = ("lost", "slow", "quiet", "weak", "far", "fine")  # the worst first
RANK = {state: rank for rank, state in enumerate(STATES)}
KINDS = {"hall": 0, "desk": 1, "tablet": 2}
OVER = frozenset({"revoked"})  # whoever signed out is not lost


class Device(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """One screen; what nobody knows is left out. Times in microseconds, `trip` in milliseconds."""

    key: str
    person: str
    kind: str
    state: str
    since: int
    hub: str
    name: str = ""
    address: str = ""
    heard: int | None = None
    trip: int | None = None
    battery: int | None = None
    charging: bool | None = None


class Place(NamedTuple):
    """Whose screen of which kind: what is looked for when a screen is gone."""

    kind: str
    person: str


class Roll:
    """What people and displays are called, and in which order they are listed."""

    def __init__(self, names: Mapping[str, str]) -> None:
        self.names = names
        listed = sorted(names, key=lambda who: sort_key(names[who]))
        self._rank = {who: rank for rank, who in enumerate(listed)}

    def in_order(self, devices: Iterable[Device]) -> list[Device]:
        """Return all devices, the wrong first."""
        return sorted(agreed(devices), key=self._worst_first)

    def _worst_first(self, one: Device) -> tuple[int, int, int, str, str]:
        place = self._rank.get(one.person, len(self._rank))
        return RANK[one.state], KINDS.get(one.kind, len(KINDS)), place, one.person, one.key


def _place(one: Device) -> Place:
    return Place(one.kind, one.person)


def agreed(devices: Iterable[Device]) -> list[Device]:
    """Return what all hubs say together: alive at one is not lost, lost by several is lost once."""
    known = list(devices)
    alive = [one for one in known if one.state != "lost"]
    if len(alive) == len(known):
        return alive
    there = set(map(_place, alive))
    gone = (one for one in known if _place(one) not in there)
    earliest_last = sorted(gone, key=lambda one: (one.since, one.hub), reverse=True)
    return [*alive, *{_place(one): one for one in earliest_last}.values()]


NOBODY = Roll({})


class Moment(NamedTuple):
    """When it is looked: by the hub's clock, and by the loop's; `hours` are the session's."""

    now: int
    loop: float
    hours: Hours = Hours()


def device(screen: Screen, hub: str, moment: Moment, roll: Roll) -> Device:
    """Return how a connected screen fares just now."""
    line, told = screen.line, screen.told or NOTHING_TOLD
    heard = round(moment.now - (moment.loop - line.heard) * SECOND) if line.heard else None
    trip = told.trip
    if trip is None and line.last_ping_rtt:
        trip = round(line.last_ping_rtt * 1000)
    return Device(
        key=screen.key,
        person=screen.person,
        kind=screen.kind,
        state=_state(screen.live, heard, moment.now, told, trip),
        since=moment.hours.of(screen.since),
        hub=hub,
        name=roll.names.get(screen.person, ""),
        address=screen.address,
        heard=heard,
        trip=trip,
        battery=told.battery,
        charging=told.charging,
    )


def _state(live: bool, heard: int | None, now: int, told: Signal, trip: int | None) -> str:
    if not live:
        return "slow"
    if heard is not None and now - heard > QUIET:
        return "quiet"
    if told.battery is not None and told.battery <= WEAK_PERCENT and not told.charging:
        return "weak"
    return "far" if trip is not None and trip >= FAR_MS else "fine"


class Missing:
    """The screens of one session that were there and are gone."""

    def __init__(self) -> None:
        self._gone: dict[Place, Device] = {}

    def left(self, screen: Screen, hub: str, now: int) -> None:
        """Remember a screen whose socket has closed, unless that was meant."""
        if screen.gone not in OVER:
            self.miss(Place(screen.kind, screen.person), screen.address, hub, now)

    def miss(self, place: Place, address: str, hub: str, now: int) -> None:
        """Remember that a screen is not there from now on."""
        self._gone[place] = Device(
            key=f"lost-{hub}-{place.kind}-{place.person}",
            person=place.person,
            kind=place.kind,
            state="lost",
            since=now,
            hub=hub,
            address=address,
        )

    def inherit(self, devices: Iterable[Device], at: int) -> None:
        """Miss the screens of a hub that was last heard at this time."""
        for one in devices:
            self.miss(_place(one), one.address, one.hub, one.since if one.state == "lost" else at)

    def found(self, devices: Iterable[Device], at: int) -> None:
        """Forget those that another hub had before it at this time: they are its to miss."""
        for one in devices if self._gone else ():
            gone = self._gone.get(_place(one))
            if gone and gone.since < at and one.state != "lost":
                del self._gone[_place(one)]

    def look(self, screens: Iterable[Screen], now: int) -> None:
        """Forget those that are back, and those gone for too long."""
        if not self._gone:
            return
        back = {Place(screen.kind, screen.person) for screen in screens}
        self._gone = {
            place: one
            for place, one in self._gone.items()
            if place not in back and now - one.since < FORGOTTEN
        }

    def gone(self) -> Iterable[Device]:
        """Return all that are gone, however briefly."""
        return self._gone.values()

    def devices(self, now: int, roll: Roll) -> Iterator[Device]:
        """Return those that are gone for more than a moment."""
        for one in self._gone.values():
            if now - one.since >= GRACE:
                yield replace(one, name=roll.names.get(one.person, ""))
