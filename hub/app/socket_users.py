"""Authenticate live sockets, and notify them when their sign-in ends."""

import asyncio
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from hub.auth import accounts, pairing, rights, sessions
from hub.auth.service import HOUR, AuthService
from hub.auth.sessions import ActiveSessions, Session
from hub.bus import Bus, Topic
from hub.clock import Clock
from hub.meeting.base import CommandContext
from hub.meeting.people import Role

type _Waiting = tuple[str, asyncio.Future[SocketUser | None]]

CHECK_SECONDS = 0.5
LONGEST_OVERTIME = HOUR  # of a sign-in that runs out during a vote


class SocketUser:
    """The signed-in user of one screen, as last checked."""

    def __init__(
        self, session: Session, latest: bool, roles: frozenset[Role], private: bool
    ) -> None:
        self.session = session.id
        self.person = session.person
        self.through = rights.permitted_roles(session)
        self.standing = frozenset({Role.DISPLAY}) if session.is_display else roles
        self.lapsed = frozenset[Role]()  # of those on its meeting's list
        self.private = private
        self.address = ""
        self.display_name = ""  # of a paired display
        self.signed_in = True
        self.latest = latest

    def command_context(self, now: int) -> CommandContext:
        """Return a command context with the roles that this sign-in method permits."""
        return CommandContext(
            self.person,
            now,
            self.through,
            self.standing,
            self.private,
            address=self.address,
            lapsed=self.lapsed,
        )


class GuestUser:
    """A guest of an online meeting's link. Only the journal says whether they may stay."""

    signed_in = True
    latest = True
    display_name = ""

    def __init__(self, person: str) -> None:
        self.person = person

    def command_context(self, now: int) -> CommandContext:
        return CommandContext(self.person, now, through=frozenset())


class SocketUsers:
    """The users of all open sockets. An ended sign-in closes its sockets within a second."""

    def __init__(
        self, auth: AuthService, clock: Clock, is_voting: Callable[[], bool] = bool
    ) -> None:
        self._auth = auth
        self._clock = clock
        self._is_voting = is_voting
        self._judged_at = clock.now()
        self._present: dict[SocketUser, Callable[[str], None]] = {}
        self._version: tuple[int, ...] = ()
        self._active = ActiveSessions(set(), set())
        self._checked: set[str] = set()
        self._executor = ThreadPoolExecutor(1, "admitting")
        self._waiting: list[_Waiting] = []
        self._lookup_running = False

    def listen(self, bus: Bus) -> None:
        """Subscribe to revocations. `watch` polls for any that are missed."""
        loop = asyncio.get_running_loop()

        def end(session: str) -> None:
            self._on_ended(session)
            bus.send(Topic.REVOKED, session.encode())

        def notify(session: str) -> None:
            loop.call_soon_threadsafe(end, session)

        self._auth.on_revoked(notify)
        bus.listen(Topic.REVOKED, lambda _, session: self._on_ended(session.decode()))

    async def admit(self, token: str) -> SocketUser | None:
        """Return the user of a valid session token, or None.

        Lookups are batched. When a whole hall connects, one query each would make the loop and the
        thread contend for the GIL.
        """
        future: asyncio.Future[SocketUser | None] = asyncio.get_running_loop().create_future()
        self._waiting.append((token, future))
        if not self._lookup_running:
            self._start_lookup()
        return await future

    def _start_lookup(self) -> None:
        waiting = self._waiting
        self._waiting = []
        self._lookup_running = bool(waiting)
        if waiting:
            tokens = [token for token, _ in waiting]
            lookup = asyncio.get_running_loop().run_in_executor(self._executor, self._find, tokens)
            lookup.add_done_callback(partial(self._resolve, waiting))

    def _resolve(
        self, waiting: Sequence[_Waiting], lookup: asyncio.Future[list[SocketUser | None]]
    ) -> None:
        for index, (_, future) in enumerate(waiting):
            if future.done():
                continue  # the caller was cancelled
            if lookup.cancelled():
                future.cancel()
            elif error := lookup.exception():
                future.set_exception(error)
            else:
                future.set_result(lookup.result()[index])
        self._start_lookup()

    def close(self) -> None:
        self._executor.shutdown(wait=True, cancel_futures=True)

    def _find(self, tokens: Sequence[str]) -> list[SocketUser | None]:
        now = self._clock.now()
        private = self._auth.settings.private
        with self._auth.engine.connect() as connection:
            by_token = sessions.find_in(connection, tokens, now)
            latest = sessions.latest_in(
                connection, {session.id for session in by_token.values()}, now
            )
            people = {session.person for session in by_token.values()}
            standing = accounts.standing_roles_in(connection, people)
            has_display = any(session.is_display for session in by_token.values())
            names = pairing.display_names_in(connection) if has_display else {}

        def visitor(session: Session) -> SocketUser:
            user = SocketUser(
                session, session.id in latest, standing.get(session.person, frozenset()), private
            )
            user.display_name = names.get(session.person, "")
            return user

        return [visitor(by_token[token]) if token in by_token else None for token in tokens]

    def register(self, visitor: SocketUser, notify: Callable[[str], None]) -> None:
        """Register an open socket. The callback receives `revoked` or `superseded`."""
        self._present[visitor] = notify

    def unregister(self, visitor: SocketUser) -> None:
        self._present.pop(visitor, None)

    async def watch(self) -> None:
        """Revalidate the sign-ins until cancelled."""
        while True:
            await asyncio.sleep(CHECK_SECONDS)
            await self.check()

    async def check(self) -> None:
        """Revalidate all sign-ins once, unless nothing has changed."""
        self._judged_at = self._expiry_time()
        ids = {visitor.session for visitor in self._present}
        if not ids:
            return
        before = self._active
        self._active = await asyncio.to_thread(self._read_active)
        if self._active is not before or not ids <= self._checked:
            self._update(ids, self._active)
            self._checked = ids

    def _expiry_time(self) -> int:
        """Return the time by which sign-ins run out. It stands still during a vote.

        A hall signs in within minutes, so a long day would end all its sign-ins in one vote.
        """
        now = self._clock.now()
        return min(max(self._judged_at, now - LONGEST_OVERTIME), now) if self._is_voting() else now

    def _read_active(self) -> ActiveSessions:
        now = self._judged_at
        mark = sessions.fingerprint(self._auth, now)
        if mark == self._version:
            return self._active
        self._version = mark  # what changes before the next line is found at the next check
        return sessions.active_sessions(self._auth, now)

    def _update(self, checked_ids: set[str], living: ActiveSessions) -> None:
        for visitor, notify in list(self._present.items()):
            if visitor.session not in checked_ids:
                continue  # connected during the query, so the result does not cover it
            was_latest = visitor.latest
            visitor.latest = visitor.session in living.latest
            if visitor.session not in living.all:
                self._on_ended(visitor.session)
            elif was_latest and not visitor.latest:
                notify("superseded")

    def _on_ended(self, session: str) -> None:
        for visitor, notify in list(self._present.items()):
            if visitor.session == session and visitor.signed_in:
                visitor.signed_in = False
                notify("revoked")
