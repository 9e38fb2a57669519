"""What both engines do alike: admit connections within limits, and report on them."""

import logging
import time
from abc import ABC, abstractmethod
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Set
from contextlib import contextmanager
from typing import Any

from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from media.engines.interface import (
    MAX_SLOTS,
    Connected,
    Disconnected,
    EngineEvent,
    LeaseExpired,
    PublishRequest,
    RequestError,
    SubscribeRequest,
    TrackActivity,
)
from media.engines.router import Router
from media.forwarding.policy import SourceKey
from media.transport import sdp

log = logging.getLogger("media")
MAX_CONNECTIONS = 1000
MAX_SUBSCRIBERS_PER_PERSON, MAX_SUBSCRIBERS_PER_ROOM = 8, 64
ANSWER_SECONDS = 30.0  # for the answer to our offer
INACTIVE_SECONDS = 3.0  # without a packet, a track counts as stopped
CAMERA_TRACKS = frozenset({Track.THUMBNAIL, Track.FULL})


class BaseEngine[R: Router[Any, Any]](ABC):
    """The routers of all meetings, and which meeting each connection belongs to."""

    def __init__(self, new_router: Callable[[], R], on_event: Callable[[EngineEvent], None]):
        self._on_event = on_event
        self._routers: defaultdict[str, R] = defaultdict(new_router)
        self._meetings: dict[str, str] = {}  # by connection
        self._activity: dict[str, tuple[bool, bool]] = {}  # audio and video, as last reported

    def levels(self, meeting: str) -> Mapping[Party, int]:
        return self._routers[meeting].levels(time.monotonic())

    @abstractmethod
    def _close(self, connection: str, router: R) -> None:
        """Remove a peer from its router, and start to close its transport."""

    def _check_new(self, connection: str) -> None:
        if connection in self._meetings:
            raise RequestError("connection_taken")
        if len(self._meetings) >= MAX_CONNECTIONS:
            raise RequestError("full")

    def _check_new_subscriber(self, request: SubscribeRequest) -> None:
        self._check_new(request.connection)
        if not 0 < len(request.slots) <= MAX_SLOTS:
            raise RequestError("too_many_slots")

    def _admit_publisher(self, request: PublishRequest) -> None:
        """Register a new publisher. It replaces the party's previous one."""
        self._admit(request, self._routers[request.meeting].publishers, 1)

    def _admit_subscriber(self, request: SubscribeRequest) -> None:
        """Register a new subscriber. At the party's limit, it replaces the oldest."""
        limit = MAX_SUBSCRIBERS_PER_PERSON if request.party.person else MAX_SUBSCRIBERS_PER_ROOM
        self._admit(request, self._routers[request.meeting].subscribers, limit)

    def _admit(
        self, request: PublishRequest | SubscribeRequest, peers: Mapping[str, Any], limit: int
    ) -> None:
        own = [connection for connection, peer in peers.items() if peer.party == request.party]
        if len(own) >= limit:
            self._disconnect(own[0], "replaced")
        self._meetings[request.connection] = request.meeting

    def _subscriber_router(self, connection: str) -> R:
        """Return the router in which this connection subscribes, or raise RequestError."""
        router = self._routers.get(self._meetings.get(connection, ""))
        if router is None or connection not in router.subscribers:
            raise RequestError("unknown_connection")
        return router

    def _select(self, connection: str, slot: int, source_key: SourceKey | None) -> R:
        """Choose a slot's source. Return the router, which must then reconcile."""
        router = self._subscriber_router(connection)
        slots = router.subscribers[connection].slots
        if not 0 <= slot < len(slots):
            raise RequestError("no_such_slot")
        if source_key is not None and sdp.kind_of(source_key[1]) != slots[slot].kind:
            raise RequestError("no_such_slot")
        slots[slot].selected = source_key
        return router

    def _disconnect(self, connection: str, reason: str) -> None:
        """End a connection, if it still exists, and report why."""
        meeting = self._meetings.pop(connection, None)
        if meeting is not None:
            self._activity.pop(connection, None)
            self._close(connection, self._routers[meeting])
            self._on_event(Disconnected(meeting, connection, reason))

    def _disconnect_all(self) -> None:
        for connection in list(self._meetings):
            self._disconnect(connection, "stopped")

    def _report_connected(self, connection: str) -> None:
        if connection in self._meetings:  # it may have ended while a request waited
            self._on_event(Connected(self._meetings[connection], connection))

    def _report_activity(self, connection: str, active: Set[Track]) -> None:
        """Report whether a publisher's audio and camera arrive, if that has changed."""
        activity = Track.VOICE in active, not active.isdisjoint(CAMERA_TRACKS)
        if activity != self._activity.get(connection, (True, True)):
            self._activity[connection] = activity
            self._on_event(TrackActivity(self._meetings[connection], connection, *activity))

    def _report_expired(self, meeting: str) -> None:
        log.warning("lease lapsed", extra={"meeting": meeting})
        self._on_event(LeaseExpired(meeting))


@contextmanager
def refusing_bad_sdp() -> Iterator[None]:
    """Turn BadDescription into the error that the hub understands."""
    try:
        yield
    except sdp.BadDescription as error:
        raise RequestError("bad_description") from error


def parse_sdp(text: str) -> sdp.Description:
    """Parse a peer's offer or answer, or raise RequestError."""
    with refusing_bad_sdp():
        return sdp.parse(text)
