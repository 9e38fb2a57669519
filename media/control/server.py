"""The control socket: a local socket on which hubs steer the media process."""

from __future__ import annotations

import asyncio
import logging
import time
from typing import TYPE_CHECKING, assert_never

from msgspec import DecodeError

from media.control import messages
from media.control.messages import Done, Hello, InForce, Levels, Refused
from media.control.tap import Tee
from media.engines.interface import Comes, Gone, Joined, Turned
from media.forwarding.policy import Passing
from media.transport.unix import listening

if TYPE_CHECKING:
    from collections.abc import Callable, Coroutine
    from pathlib import Path

    from media.control.messages import Asked, Said
    from media.engines.interface import Engine, Happening
    from media.recording.recorder import Recordings

log = logging.getLogger("media")
MOST_UNREAD = 1 << 20  # a hub that lies so far behind is cut off; it asks anew when it comes back
MOST_AT_WORK = 64
LEVELS = 0.2
DESERTED = 60.0


class Control:
    """The hubs that are connected, and what they ask of the engine."""

    def __init__(
        self, addresses: Callable[[], tuple[tuple[str, int], ...]], recordings: Recordings
    ) -> None:
        self._addresses = addresses  # where devices reach us just now
        self._recordings = recordings
        self._hubs: set[asyncio.StreamWriter] = set()
        self._work: set[asyncio.Task[None]] = set()
        self._meetings: dict[str, Tee] = {}
        self._joined: dict[str, Comes | None] = {}  # and what is lacking of each

    async def serve(self, engine: Engine, path: Path) -> None:
        """Listen on the socket until cancelled; nobody but the owner of the process may open it."""
        server = await asyncio.start_unix_server(
            lambda reader, writer: self._serve_hub(engine, reader, writer),
            sock=listening(path),
            limit=messages.LONGEST,
        )
        async with server:
            await self._tell_levels(engine)

    async def deserted(self) -> None:
        """Return when no hub has been there for a minute."""
        since = time.monotonic()
        while time.monotonic() - since < DESERTED:
            await asyncio.sleep(1)
            since = time.monotonic() if self._hubs else since

    def happened(self, happening: Happening) -> None:
        """Tell every hub what has happened to a connection or a meeting."""
        if isinstance(happening, Joined):
            self._joined.setdefault(happening.connection)
        elif isinstance(happening, Gone):
            self._joined.pop(happening.connection, None)
        elif isinstance(happening, Comes) and happening.connection in self._joined:
            whole = happening.voice and happening.picture
            self._joined[happening.connection] = None if whole else happening
        self._tell(happening)

    async def _serve_hub(
        self, engine: Engine, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        self._hubs.add(writer)
        try:
            lacking = tuple(entry for entry in self._joined.values() if entry is not None)
            hello = Hello(self._addresses(), tuple(self._joined), lacking)
            writer.write(messages.line(hello))
            while text := await reader.readline():
                await self._take(engine, messages.asked(text), writer)
        except (DecodeError, ValueError, ConnectionError) as wrong:
            log.warning("hub cut off", extra={"reason": type(wrong).__name__})
        except asyncio.CancelledError:
            pass  # we stop; Python 3.11 would print the cancelling of a connection as an error
        finally:
            self._hubs.discard(writer)
            writer.close()

    async def _take(self, engine: Engine, asked: Asked, writer: asyncio.StreamWriter) -> None:
        """Carry out orders at once and in their order; whatever may take time beside them."""
        if isinstance(asked, messages.Order):
            await self._obey(engine, asked)
            return
        if isinstance(asked, messages.Tap):
            if tee := self._meetings.get(asked.meeting):
                tee.tap(asked, lambda packet: self._say(writer, packet))
            return
        if len(self._work) >= MOST_AT_WORK:
            self._say(writer, Refused(asked.id, "busy"))
            return
        task = asyncio.create_task(self._answer(asked.id, _doing(engine, asked), writer))
        self._work.add(task)
        task.add_done_callback(self._work.discard)

    async def _obey(self, engine: Engine, frame: messages.Order) -> None:
        meeting, number = frame.meeting, frame.number
        passing = Passing(frame.open, frame.listening, frame.recorded)
        tee = self._meetings.setdefault(meeting, Tee(engine, meeting))
        tee.orders.take(number, passing, time.monotonic())
        if await engine.order(meeting, number, passing):
            await self._recordings.order(tee, meeting, number, passing, frame.clock)
            self._tell(InForce(meeting, number, *self._recordings.standing(meeting)))
            await tee.attach()

    async def _answer(
        self, number: int, doing: Coroutine[object, object, str | None], to: asyncio.StreamWriter
    ) -> None:
        try:
            self._say(to, Done(number, await doing or ""))
        except Turned as turned:
            self._say(to, Refused(number, turned.reason))

    async def _tell_levels(self, engine: Engine) -> None:
        silent: dict[str, bool] = {}
        while True:
            await asyncio.sleep(LEVELS)
            self._recordings.lapse()
            for meeting in self._meetings:
                levels = engine.levels(meeting)
                if levels or not silent.get(meeting, True):
                    self._tell(Levels(meeting, tuple(levels.items())))
                silent[meeting] = not levels

    def _tell(self, said: Said) -> None:
        for hub in list(self._hubs):
            self._say(hub, said)

    def _say(self, hub: asyncio.StreamWriter, said: Said | messages.Tapped) -> None:
        if hub.is_closing():
            return
        hub.write(messages.line(said))
        if hub.transport.get_write_buffer_size() > MOST_UNREAD:
            hub.transport.abort()


def _doing(engine: Engine, asked: messages.Question) -> Coroutine[object, object, str | None]:
    match asked:
        case messages.Publish():
            return engine.publish(asked.asked)
        case messages.Subscribe():
            return engine.subscribe(asked.asked)
        case messages.Answered():
            return engine.answered(asked.connection, asked.answer)
        case messages.Switch():
            shown = (asked.party, asked.track) if asked.party is not None else None
            return engine.switch(asked.connection, asked.place, shown)
        case messages.Kick():
            return engine.kick(asked.connection)
        case _:
            assert_never(asked)
