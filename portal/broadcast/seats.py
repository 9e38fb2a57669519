"""Limits the audience of the live broadcast.

Its credit is the number of segments that it may still fetch at once.
"""

import secrets
from collections import Counter, OrderedDict
from threading import Lock

from msgspec import Struct

IDLE_SECONDS = 30.0
BURST = 30  # segments; then one a second, twice what a player needs, so a seat can't be shared out
MIN_PER_ADDRESS = 8


class Seat(Struct):
    address: str
    used: float
    credit: float = BURST
    picture: bool = False


class Seats:
    """The limited places in the audience.

    One IP address may take up to a quarter of them, because a mobile network puts many people
    behind one. Every seat has the sound. Only `pictures` seats get video, which costs ten times as
    much.
    """

    def __init__(self, most: int, pictures: int) -> None:
        self._pictures = pictures  # that are free
        self._most, self._share = most, max(MIN_PER_ADDRESS, most // 4)
        self._seats: OrderedDict[str, Seat] = OrderedDict()
        self._taken: Counter[str] = Counter()
        self._lock = Lock()

    def take(self, address: str, now: float) -> str | None:
        """Return the key of a new seat, or None if none is left for this address."""
        with self._lock:
            self._vacate(now)
            if len(self._seats) >= self._most or self._taken[address] >= self._share:
                return None
            key = secrets.token_hex(12)
            self._seats[key] = Seat(address, now)
            self._taken[address] += 1
            return key

    def use(self, key: str, now: float, segments: int = 0) -> bool:
        """Keep a seat alive, and charge it for some segments. Return whether that is allowed."""
        with self._lock:
            if (seat := self._seats.get(key)) is None:
                return False
            self._seats.move_to_end(key)
            seat.credit, seat.used = min(BURST, seat.credit + max(0, now - seat.used)), now
            if seat.credit < segments:
                return False
            seat.credit -= segments
            return True

    def lend_picture(self, key: str, now: float, *, wanted: bool) -> bool:
        """Give a seat video if it wants it and one is free. Return whether it now has it."""
        with self._lock:
            self._vacate(now)
            if (seat := self._seats.get(key)) is None:
                return False
            self._pictures += seat.picture
            seat.picture = wanted and self._pictures > 0
            self._pictures -= seat.picture
            return seat.picture

    def has_picture(self, key: str) -> bool:
        seat = self._seats.get(key)
        return seat is not None and seat.picture

    def _vacate(self, now: float) -> None:
        while self._seats and now - next(iter(self._seats.values())).used > IDLE_SECONDS:
            _, seat = self._seats.popitem(last=False)
            self._taken -= Counter([seat.address])
            self._pictures += seat.picture
