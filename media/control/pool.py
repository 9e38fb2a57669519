"""One hub's control connections to all media processes of its machine, used as one."""

from __future__ import annotations

import asyncio
from functools import partial
from typing import TYPE_CHECKING

from msgspec.structs import replace

from media.control import sharding
from media.control.client import ControlClient
from media.control.confirmations import Confirmations
from media.control.messages import InForce, Kick, Publish, Subscribe
from media.engines.interface import (
    Connected,
    Disconnected,
    LeaseExpired,
    RequestError,
    TrackActivity,
)

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence
    from pathlib import Path

    from media.control.client import Notification
    from media.control.messages import Request
    from media.forwarding.policy import Policy


class PoolMember:
    """The line to one process, and what is connected there."""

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
        self.requested: set[str] = set()  # some of these may not have come yet
        self.inactive: dict[str, TrackActivity] = {}

    def on_notification(self, message: Notification) -> None:
        """Take note of who comes and goes."""
        if isinstance(message, Connected):
            self.joined.add(message.connection)
        elif isinstance(message, TrackActivity):
            self.inactive[message.connection] = message
        elif isinstance(message, Disconnected):
            self.joined.discard(message.connection)
            self.requested.discard(message.connection)
            self.inactive.pop(message.connection, None)

    def on_reachability(self, away: bool) -> None:
        """Take note that the process can be reached, or not; what it says first is all there is."""
        if away:
            self.missing.set()
            return
        self.missing.clear()
        self.joined, self.requested = set(self.client.connected), set()
        self.inactive.clear()

    async def connect(self, connection: str, build_request: Callable[[int], Request]) -> str:
        """Ask for a connection; it is known from then on, until it is refused or goes."""
        self.requested.add(connection)
        try:
            return await self.client.request(build_request)
        except RequestError:
            self.requested.discard(connection)
            raise


class ProcessPool:
    """The lines to all processes; a meeting's devices send to one, and receive from any of them.

    `heard` is told what they say unasked, `turned` when one of them can be reached or not.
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
        """What is set while a process can't be reached, for each of them."""
        return tuple(member.missing for member in self._members)

    @property
    def connected(self) -> frozenset[str]:
        """Every connection that stands, as far as is known."""
        return frozenset().union(*(member.joined for member in self._members))

    @property
    def known(self) -> frozenset[str]:
        """Every connection that stands or has been asked for."""
        return self.connected.union(*(member.requested for member in self._members))

    def blocked(self, port: int) -> None:
        """Take note that another program has the port of a process; 0: not any more."""
        self.port_taken = port
        self._on_reachability()

    async def run(self) -> None:
        """Keep the lines up until cancelled."""
        async with asyncio.TaskGroup() as tasks:
            for member in self._members:
                tasks.create_task(member.client.run())

    def order(
        self, meeting: str, number: int, policy: Policy, clock: int = 0, *, urgent: bool = True
    ) -> None:
        """Let this pass and nothing else, at all processes; one of them records."""
        home = self._home(meeting)
        for index, member in enumerate(self._members):
            here = policy if index == home else replace(policy, recorded=None)
            member.client.order(meeting, number, here, clock, urgent=urgent)

    def forget(self, meeting: str) -> None:
        """Say nothing more about a meeting."""
        self._confirmations.pop(meeting, None)
        for member in self._members:
            member.client.forget(meeting)

    async def request(self, build_request: Callable[[int], Request]) -> str:
        """Ask the process that it concerns; raise Turned where it can't be done."""
        request = build_request(0)
        if isinstance(request, Kick):  # it may send or receive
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
        """Say what is known; whoever was told that a process has turned begins anew."""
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
