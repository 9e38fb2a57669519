"""One hub's control connections to all media processes of its machine, used as one."""

import asyncio
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path

from msgspec.structs import replace

from media.control import sharding
from media.control.client import ControlClient, Notification
from media.control.confirmations import Confirmations
from media.control.messages import InForce, Kick, Publish, Request, Subscribe
from media.engines.interface import (
    Connected,
    Disconnected,
    LeaseExpired,
    RequestError,
    TrackActivity,
)
from media.forwarding.policy import Policy


class PoolMember:
    """The client of one process, and the connections that the process has."""

    def __init__(
        self,
        path: Path,
        on_notification: Callable[[Notification], None],
        on_reachability: Callable[[bool], None],
    ) -> None:
        self.client = ControlClient(path, on_notification, on_reachability)
        self.missing = asyncio.Event()
        self.missing.set()
        self.joined: set[str] = set()
        self.requested: set[str] = set()  # some may not have connected yet
        self.inactive: dict[str, TrackActivity] = {}

    def on_notification(self, message: Notification) -> None:
        """Track which connections exist, and which are inactive."""
        if isinstance(message, Connected):
            self.joined.add(message.connection)
        elif isinstance(message, TrackActivity):
            self.inactive[message.connection] = message
        elif isinstance(message, Disconnected):
            self.joined.discard(message.connection)
            self.requested.discard(message.connection)
            self.inactive.pop(message.connection, None)

    def on_reachability(self, away: bool) -> None:
        """Note whether the process is reachable. Its `hello` replaces all earlier state."""
        if away:
            self.missing.set()
            return
        self.missing.clear()
        self.joined, self.requested = set(self.client.connected), set()
        self.inactive.clear()

    async def connect(self, connection: str, build_request: Callable[[int], Request]) -> str:
        """Request a connection. It counts as known until it is refused or ends."""
        self.requested.add(connection)
        try:
            return await self.client.request(build_request)
        except RequestError:
            self.requested.discard(connection)
            raise


class ProcessPool:
    """Clients of all processes. A meeting's publishers use one process, its subscribers any.

    `on_notification` gets their notifications. `on_reachability` is called when a process becomes
    reachable or unreachable.
    """

    def __init__(
        self,
        paths: Sequence[Path],
        on_notification: Callable[[Notification], None],
        on_reachability: Callable[[], None],
    ) -> None:
        self._on_notification, self._on_reachability = on_notification, on_reachability
        self._members = tuple(
            PoolMember(
                path,
                partial(self._handle_notification, index),
                partial(self._handle_reachability, index),
            )
            for index, path in enumerate(paths)
        )
        self._confirmations: dict[str, Confirmations] = {}
        self.port_taken = 0

    @property
    def missing(self) -> tuple[asyncio.Event, ...]:
        """For each process, an event that is set while it is unreachable."""
        return tuple(member.missing for member in self._members)

    @property
    def connected(self) -> frozenset[str]:
        """The established connections."""
        return frozenset().union(*(member.joined for member in self._members))

    @property
    def known(self) -> frozenset[str]:
        """The established and the requested connections."""
        return self.connected.union(*(member.requested for member in self._members))

    def blocked(self, port: int) -> None:
        """Note the port that another program holds, or 0 once it is free."""
        self.port_taken = port
        self._on_reachability()

    async def run(self) -> None:
        """Stay connected until cancelled."""
        async with asyncio.TaskGroup() as tasks:
            for member in self._members:
                tasks.create_task(member.client.run())

    def order(
        self, meeting: str, number: int, policy: Policy, clock: int = 0, *, urgent: bool = True
    ) -> None:
        """Send a meeting's policy to all processes. Only one of them records."""
        home = self._home(meeting)
        for index, member in enumerate(self._members):
            here = policy if index == home else replace(policy, recorded=None)
            member.client.order(meeting, number, here, clock, urgent=urgent)

    def forget(self, meeting: str) -> None:
        """Stop renewing a meeting's order."""
        self._confirmations.pop(meeting, None)
        for member in self._members:
            member.client.forget(meeting)

    async def request(self, build_request: Callable[[int], Request]) -> str:
        """Send a request to the process that it concerns, or raise RequestError."""
        request = build_request(0)
        if isinstance(request, Kick):  # it may be a publisher or a subscriber
            await asyncio.gather(
                *(member.client.request(build_request) for member in self._members)
            )
            return ""
        if isinstance(request, Publish):
            member = self._members[self._home(request.request.meeting)]
            return await member.connect(request.request.connection, build_request)
        if isinstance(request, Subscribe):
            connection = request.request.connection
            return await self._member_for(connection).connect(connection, build_request)
        return await self._member_for(request.connection).client.request(build_request)

    def _home(self, meeting: str) -> int:
        return sharding.meeting_shard(meeting, len(self._members))

    def _member_for(self, connection: str) -> PoolMember:
        return self._members[sharding.subscriber_shard(connection, len(self._members))]

    def _handle_notification(self, index: int, message: Notification) -> None:
        self._members[index].on_notification(message)
        if isinstance(message, InForce):
            confirmed = self._confirmations_of(message.meeting).on_confirmed(index, message)
            if confirmed is not None:
                self._on_notification(confirmed)
            return
        if isinstance(message, LeaseExpired):
            self._confirmations_of(message.meeting).on_expired(index)
        self._on_notification(message)

    def _handle_reachability(self, index: int, away: bool) -> None:
        self._members[index].on_reachability(away)
        for confirmations in self._confirmations.values():
            if away:
                confirmations.on_disconnected(index)
        self._on_reachability()
        self._replay_state()

    def _replay_state(self) -> None:
        """Repeat the current state, which listeners reset when reachability changes."""
        for member in self._members:
            for entry in member.inactive.values():
                self._on_notification(entry)
        for confirmations in self._confirmations.values():
            if confirmations.in_force is not None:
                self._on_notification(confirmations.in_force)

    def _confirmations_of(self, meeting: str) -> Confirmations:
        if meeting not in self._confirmations:
            self._confirmations[meeting] = Confirmations(len(self._members), self._home(meeting))
        return self._confirmations[meeting]
