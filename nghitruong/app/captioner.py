"""Generate live captions by sending the latest seconds of the recording to a child process."""

import asyncio
import logging
from asyncio.subprocess import Process
from collections.abc import Callable
from pathlib import Path
from typing import BinaryIO

from msgspec import json
from sqlalchemy import Engine, select

from hub.app.media_process import stop_process
from hub.locks import open_locked
from hub.media_frames import Caption
from hub.meeting.base import SECOND
from hub.settings import Settings
from nghitruong.app.caption_child import Transcription, Window
from nghitruong.app.captions import Turn
from nghitruong.app.live import LiveMeeting
from office.decisions.record.recordings.storage import RecordingFolder
from office.decisions.record.transcripts.hints import TERMS
from office.decisions.record.transcripts.model import (
    child_command,
    child_environment,
    missing_requirement,
)
from office.sessions.documents.tables import paper_items
from office.text.ml_models.store import model_folder

log = logging.getLogger(__name__)

POLL_SECONDS = 0.5
RETRY_SECONDS = 10.0
TIMEOUT_SECONDS = 120.0
UNWRITTEN = 3 * SECOND // 2  # the recorder holds the newest sound back
# A machine that is too slow skips audio older than the longest window.
SHORTEST = 4 * SECOND
LONGEST = 12 * SECOND


class Captioner:
    """Generates captions. A lock ensures that only one hub on a machine does so."""

    def __init__(
        self, settings: Settings, office: Engine, current: Callable[[], LiveMeeting | None]
    ) -> None:
        self._settings = settings
        self._office = office
        self._current = current
        self._upto = 0  # where the last caption ended, on the journal's clock

    async def run(self) -> None:
        """Make captions until cancelled, if the settings ask for them."""
        if not self._settings.speech_captions:
            return
        if lacking := await asyncio.to_thread(missing_requirement, self._settings):
            log.warning("no captions yet: speech recognition lacks its %s", lacking)
        while True:
            lacking = await asyncio.to_thread(missing_requirement, self._settings)
            if not lacking and (lock := await asyncio.to_thread(self._lock)):
                with lock:
                    await self._with_child()
            await asyncio.sleep(RETRY_SECONDS)

    def _lock(self) -> BinaryIO | None:
        folder = self._settings.recordings_dir
        try:
            folder.mkdir(mode=0o700, exist_ok=True)
            return open_locked(folder / "captions.lock")
        except OSError:
            return None

    async def _model(self) -> Path | None:
        return await asyncio.to_thread(model_folder, self._settings, "speech")

    async def _with_child(self) -> None:
        """Make captions until the child ends, or its model is replaced or removed."""
        model = await self._model()
        child = await asyncio.create_subprocess_exec(
            *await asyncio.to_thread(child_command, Window.__module__, self._settings),
            stdin=asyncio.subprocess.PIPE,
            stdout=asyncio.subprocess.PIPE,
            env=child_environment(),
            start_new_session=True,
        )
        try:
            while child.returncode is None and await self._model() == model:
                await self._caption_next(child)
                await asyncio.sleep(POLL_SECONDS)
        except TimeoutError, ConnectionError, asyncio.IncompleteReadError:
            pass
        finally:
            await stop_process(child)
        log.warning("the captions' process has ended", extra={"status": child.returncode})

    async def _caption_next(self, child: Process) -> None:
        live = self._current()
        if live is None or live.captions.turn is None:
            return
        turn = live.captions.turn
        since = live.captions.since
        now = live.processor.clock.now
        until = now() - UNWRITTEN
        began = max(since, self._upto, until - LONGEST)
        if not await self._may_show(live, turn) or until - began < SHORTEST:
            return
        folder = RecordingFolder.of(self._settings, live.processor.number, turn.sitting).folder
        speaker = live.processor.meeting.people.get(turn.person)
        hints = (speaker.name, *TERMS) if speaker else TERMS
        result = await _transcribe(child, Window(str(folder), turn.voices, began, until, hints))
        self._upto = result.upto
        if result.text and await self._may_show(live, turn) and live.captions.since == since:
            delay = round((now() - began) / SECOND)
            live.captions.publish(
                Caption(result.text, turn.speech, delay, speaker.name if speaker else "")
            )

    async def _may_show(self, live: LiveMeeting, turn: Turn) -> bool:
        if not await asyncio.to_thread(self._is_secret, live.processor.number, turn):
            return True
        self._upto = live.processor.clock.now()
        if live.captions.shown:
            live.captions.publish(Caption())
        return False

    def _is_secret(self, session: int, turn: Turn) -> bool:
        with self._office.connect() as connection:
            marked = connection.scalars(select(paper_items.c.item).filter_by(session=session))
            return not turn.items.isdisjoint(marked.all())


async def _transcribe(child: Process, window: Window) -> Transcription:
    assert child.stdin
    assert child.stdout
    async with asyncio.timeout(TIMEOUT_SECONDS):
        child.stdin.write(json.encode(window) + b"\n")
        await child.stdin.drain()
        return json.decode(await child.stdout.readuntil(), type=Transcription)
