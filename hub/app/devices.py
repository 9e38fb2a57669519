"""The connection status of a session's screens, for the technician.

The last-heard time comes only from pings, pongs and signals, never from commands: the technician
must not see who has just voted.
"""

from collections.abc import Iterable, Iterator, Mapping
from typing import TYPE_CHECKING, NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from hub.meeting.base import SECOND
from hub.meeting.sitting.names import sort_key
from hub.meeting.state.hour_state import Hours
from hub.wire import Signal

if TYPE_CHECKING:
    from hub.screens import Screen

GRACE = 3 * SECOND  # allows for a page reload
FORGET_AFTER = 3600 * SECOND
QUIET = 30 * SECOND  # the hub pings every twenty seconds, and a screen every twelve
WEAK_PERCENT = 20
FAR_MS = 300
EMPTY_SIGNAL = Signal()
STATES = ("lost", "slow", "quiet", "weak", "far", "fine")  # the worst first
RANK = {state: rank for rank, state in enumerate(STATES)}
KINDS = {"hall": 0, "desk": 1, "tablet": 2}
OVER = frozenset({"revoked"})  # a screen that signed out is not lost


class Device(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """One screen's status. Times are in microseconds, and `trip` is in milliseconds."""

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


class DeviceKey(NamedTuple):
    """Identifies a screen across reconnections."""

    kind: str
    person: str


class NameDirectory:
    """The names and sort order of people and displays."""

    def __init__(self, names: Mapping[str, str]) -> None:
        self.names = names
        listed = sorted(names, key=lambda person: sort_key(names[person]))
        self._rank = {person: rank for rank, person in enumerate(listed)}

    def in_order(self, devices: Iterable[Device]) -> list[Device]:
        """Return the devices, worst state first."""
        return sorted(merge_devices(devices), key=self._worst_first)

    def _worst_first(self, device: Device) -> tuple[int, int, int, str, str]:
        place = self._rank.get(device.person, len(self._rank))
        return (
            RANK[device.state],
            KINDS.get(device.kind, len(KINDS)),
            place,
            device.person,
            device.key,
        )


def _place(device: Device) -> DeviceKey:
    return DeviceKey(device.kind, device.person)


def merge_devices(devices: Iterable[Device]) -> list[Device]:
    """Merge the hubs' reports. A device is lost only if no hub has it, and is then listed once."""
    reported = list(devices)
    alive = [device for device in reported if device.state != "lost"]
    if len(alive) == len(reported):
        return alive
    connected = set(map(_place, alive))
    gone = (device for device in reported if _place(device) not in connected)
    earliest_last = sorted(gone, key=lambda device: (device.since, device.hub), reverse=True)
    return [*alive, *{_place(device): device for device in earliest_last}.values()]


NO_NAMES = NameDirectory({})


class Moment(NamedTuple):
    """The time by the hub's clock and the event loop's, with the session's wall-clock mapping."""

    now: int
    loop: float
    hours: Hours = Hours()


def device_status(screen: Screen, hub: str, moment: Moment, directory: NameDirectory) -> Device:
    """Return the status of a connected screen."""
    line = screen.connection
    signal = screen.health or EMPTY_SIGNAL
    heard = round(moment.now - (moment.loop - line.last_seen) * SECOND) if line.last_seen else None
    trip = signal.trip
    if trip is None and line.last_ping_rtt:
        trip = round(line.last_ping_rtt * 1000)
    return Device(
        key=screen.key,
        person=screen.person,
        kind=screen.kind,
        state=_state(screen.live, heard, moment.now, signal, trip),
        since=moment.hours.of(screen.since),
        hub=hub,
        name=directory.names.get(screen.person, ""),
        address=screen.address,
        heard=heard,
        trip=trip,
        battery=signal.battery,
        charging=signal.charging,
    )


def _state(live: bool, heard: int | None, now: int, signal: Signal, trip: int | None) -> str:
    if not live:
        return "slow"
    if heard is not None and now - heard > QUIET:
        return "quiet"
    if signal.battery is not None and signal.battery <= WEAK_PERCENT and not signal.charging:
        return "weak"
    return "far" if trip is not None and trip >= FAR_MS else "fine"


class MissingDevices:
    """The disconnected screens of one session."""

    def __init__(self) -> None:
        self._missing: dict[DeviceKey, Device] = {}

    def left(self, screen: Screen, hub: str, now: int) -> None:
        """Mark a disconnected screen as missing, unless it signed out."""
        if screen.close_reason not in OVER:
            self.mark_missing(DeviceKey(screen.kind, screen.person), screen.address, hub, now)

    def mark_missing(self, place: DeviceKey, address: str, hub: str, now: int) -> None:
        self._missing[place] = Device(
            key=f"lost-{hub}-{place.kind}-{place.person}",
            person=place.person,
            kind=place.kind,
            state="lost",
            since=now,
            hub=hub,
            address=address,
        )

    def forget_tablets(self, people: Iterable[str], address: str) -> None:
        """Stop expecting these people's tablets, if they were last seen at this address."""
        for place in (DeviceKey("tablet", person) for person in people):
            if place in self._missing and self._missing[place].address == address:
                del self._missing[place]

    def inherit(self, devices: Iterable[Device], at: int) -> None:
        """Mark as missing the screens of a hub that last reported at `at`."""
        for device in devices:
            self.mark_missing(
                _place(device),
                device.address,
                device.hub,
                device.since if device.state == "lost" else at,
            )

    def found_elsewhere(self, devices: Iterable[Device], at: int) -> None:
        """Forget screens that another hub served at `at`: that hub now tracks them."""
        for device in devices if self._missing else ():
            gone = self._missing.get(_place(device))
            if gone and gone.since < at and device.state != "lost":
                del self._missing[_place(device)]

    def prune(self, screens: Iterable[Screen], now: int) -> None:
        """Forget screens that reconnected or have been missing for too long."""
        if not self._missing:
            return
        back = {DeviceKey(screen.kind, screen.person) for screen in screens}
        self._missing = {
            place: device
            for place, device in self._missing.items()
            if place not in back and now - device.since < FORGET_AFTER
        }

    def gone(self) -> Iterable[Device]:
        """Return all missing screens, including those within the grace period."""
        return self._missing.values()

    def devices(self, now: int, directory: NameDirectory) -> Iterator[Device]:
        """Yield the screens that have been missing for longer than the grace period."""
        for device in self._missing.values():
            if now - device.since >= GRACE:
                yield replace(device, name=directory.names.get(device.person, ""))
