"""Has a child recognise the last seconds of the recording, again and again, for the captions."""

from __future__ import annotations

import asyncio
import fcntl
import logging
from typing import TYPE_CHECKING

from msgspec import json
from sqlalchemy import select

from hub.app.caption_child import Heard, Window
from hub.app.media_process import stopped
from hub.media_frames import Caption
from hub.meeting.base import SECOND
from office.documents.tables import paper_items
from office.record.transcripts.model import child_command, child_environment, lack
from office.session.recordings.shelf import Shelf

if TYPE_CHECKING:
    from asyncio.subprocess import Process
    from collections.abc import Callable
    from io import BufferedWriter

    from sqlalchemy import Engine

    from hub.app.captions import Turn
    from hub.app.live import LiveMeeting
    from hub.settings import Settings

log = logging.getLogger(__name__)

LOOK_SECONDS, AGAIN_SECONDS, PATIENCE_SECONDS = 0.5, 10.0, 120.0
UNWRITTEN = 3 * SECOND // 2  # the recorder holds the newest sound back
SHORTEST, LONGEST = 4 * SECOND, 12 * SECOND  # a machine that is too slow skips what lies before


class Captioning:
    """This hub's part in making captions; of the hubs of one machine, one makes them."""

    def __init__(
        self, settings: Settings, office: Engine, current: Callable[[], LiveMeeting | None]
    ) -> None:
        self._settings, self._office, self._current = settings, office, current
        self._upto = 0  # where the last caption ended, on the journal's clock

    async def run(self) -> None:
        """Make captions until cancelled, if the settings ask for them."""
        if not self._settings.speech_captions:
            return
        if lacking := await asyncio.to_thread(lack, self._settings):
            log.warning("no captions: speech recognition lacks its %s", lacking)
            return
        while True:
            if lock := await asyncio.to_thread(self._lock):
                with lock:
                    await self._with_child()
            await asyncio.sleep(AGAIN_SECONDS)

    def _lock(self) -> BufferedWriter | None:
        folder, file = self._settings.recordings_dir, None
        try:
            folder.mkdir(mode=0o700, exist_ok=True)
            file = (folder / "captions.lock").open("ab")
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except OSError:
            if file:
                file.close()
            return None
        return file

    async def _with_child(self) -> None:
        child = await asyncio.create_subprocess_exec(
            *child_command(Window.__module__, self._settings),
            stdin=asyncio.subprocess.PIPE,
            stdout=asyncio.subprocess.PIPE,
            env=child_environment(),
            start_new_session=True,
        )
        try:
            while child.returncode is None:
                await self._look(child)
                await asyncio.sleep(LOOK_SECONDS)
        except (TimeoutError, ConnectionError, asyncio.IncompleteReadError):
            pass
        finally:
            await stopped(child)
        log.warning("the captions' process has ended", extra={"status": child.returncode})

    async def _look(self, child: Process) -> None:
        live = self._current()
        if live is None or live.captions.turn is None:
            return
        turn, since, now = live.captions.turn, live.captions.since, live.keeper.clock.now
        until = now() - UNWRITTEN
        began = max(since, self._upto, until - LONGEST)
        if not await self._may_show(live, turn) or until - began < SHORTEST:
            return
        folder = Shelf.of(self._settings, live.keeper.number, turn.sitting).folder
        heard = await _ask(child, Window(str(folder), turn.voices, began, until))
        self._upto = heard.upto
        if heard.text and await self._may_show(live, turn) and live.captions.since == since:
            speaker = live.keeper.meeting.people.get(turn.person)
            delay = round((now() - began) / SECOND)
            live.captions.say(
                Caption(heard.text, turn.speech, delay, speaker.name if speaker else "")
            )

    async def _may_show(self, live: LiveMeeting, turn: Turn) -> bool:
        if not await asyncio.to_thread(self._is_secret, live.keeper.number, turn):
            return True
        self._upto = live.keeper.clock.now()
        if live.captions.shown:
            live.captions.say(Caption())
        return False

    def _is_secret(self, session: int, turn: Turn) -> bool:
        with self._office.connect() as connection:
            marked = connection.scalars(select(paper_items.c.item).filter_by(session=session))
            return not turn.items.isdisjoint(marked.all())


async def _ask(child: Process, window: Window) -> Heard:
    assert child.stdin
    assert child.stdout
    async with asyncio.timeout(PATIENCE_SECONDS):
        child.stdin.write(json.encode(window) + b"\n")
        await child.stdin.drain()
        return json.decode(await child.stdout.readuntil(), type=Heard)
