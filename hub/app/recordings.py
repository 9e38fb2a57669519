"""Cut the recordings of closed sittings into clips, in a child process."""

import asyncio
import logging
import sys
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

import msgspec

from hub.app.media_process import stop_process
from hub.meeting.kinds import Stage
from hub.meeting.media.clips import ASKED, MADE, Progress, Step, folder_name
from hub.meeting.state.meeting import Meeting
from hub.settings import Settings
from media.clips.workspace import Busy, Workspace

log = logging.getLogger(__name__)

POLL_SECONDS = 3.0
QUIET_SECONDS = 3.0  # a file modified more recently may still be open
LONGEST_SECONDS = 12 * 3600.0
TRIES = 3


class Job(NamedTuple):
    """A sitting that waits to be cut."""

    meeting: int
    sitting: str
    folder: Path


class RecordingCutter:
    """Cuts this machine's recordings one at a time.

    `meetings` returns the loaded sessions. Those in `waiting` must stay loaded.
    """

    def __init__(self, settings: Settings, meetings: Callable[[], Mapping[int, Meeting]]) -> None:
        self._settings = settings
        self._meetings = meetings
        self._failed: dict[Path, int] = {}
        self.waiting: frozenset[int] = frozenset()

    async def run(self) -> None:
        while True:
            job = await asyncio.to_thread(self._next_job)
            if job is not None:
                await self._process(job)
            await asyncio.sleep(POLL_SECONDS)

    def left(self) -> list[int]:
        """Return the sessions that may have uncut recordings."""
        folders = self._settings.recordings_dir.glob("*/*/")
        pending = (
            path for path in folders if path.parent.name.isdecimal() and self._needs_cutting(path)
        )
        return sorted({int(path.parent.name) for path in pending}, reverse=True)

    def _next_job(self) -> Job | None:
        jobs = [job for job in self._jobs() if self._needs_cutting(job.folder)]
        self.waiting = frozenset(job.meeting for job in jobs)
        return jobs[0] if jobs else None

    def _jobs(self) -> Iterator[Job]:
        """Yield the recorded sittings that are over, the latest session first."""
        for number, meeting in sorted(self._meetings().items(), reverse=True):
            for sitting in meeting.sittings.values():
                folder = self._settings.recordings_dir / str(number) / folder_name(sitting.id)
                if sitting.stage is Stage.CLOSED and folder.is_dir():
                    yield Job(number, sitting.id, folder)

    def _needs_cutting(self, folder: Path) -> bool:
        """Return whether a recording is uncut, was interrupted or was requested again."""
        if (folder / MADE / ASKED).exists():
            self._failed.pop(folder, None)
            return True
        desk = Workspace(folder)
        progress = desk.read_progress()
        waiting = progress is None or not progress.over
        tried = self._failed.get(folder, 0)
        return waiting and tried < TRIES and is_quiet(folder) and not desk.is_busy()

    async def _process(self, job: Job) -> None:
        await asyncio.to_thread((job.folder / MADE / ASKED).unlink, missing_ok=True)
        status = await self._cut(job)
        if status == 0:
            self._failed.pop(job.folder, None)
            return
        log.warning("a recording was not cut", extra={"status": status})
        self._failed[job.folder] = self._failed.get(job.folder, 0) + 1
        if self._failed[job.folder] >= TRIES:
            await asyncio.to_thread(mark_failed, job.folder)

    async def _cut(self, job: Job) -> int:
        """Run the command and return its exit status. Cancellation stops the child."""
        process = await asyncio.create_subprocess_exec(
            *(sys.executable, "-m", "nghitruong", "recordings", "make", "--json"),
            *("--data", str(self._settings.data_dir)),
            *("--session", str(job.meeting), "--sitting", job.sitting),
            stdin=asyncio.subprocess.DEVNULL,
            stdout=asyncio.subprocess.DEVNULL,
            start_new_session=True,  # as the media process: Ctrl-C is for the hub
        )
        try:
            async with asyncio.timeout(LONGEST_SECONDS):
                return await process.wait()
        except TimeoutError:
            return -1
        finally:
            if process.returncode is None:
                await stop_process(process)


def is_quiet(folder: Path) -> bool:
    """Return whether the recorder has stopped writing."""
    changed = max((path.stat().st_mtime for path in folder.iterdir() if path.is_file()), default=0)
    return abs(time.time() - changed) > QUIET_SECONDS  # the clock may have been set back


def mark_failed(folder: Path) -> None:
    """Mark the recording as failed until someone requests it again."""
    desk = Workspace(folder)
    progress = desk.read_progress() or Progress(step=Step.FAILED)
    with suppress(OSError, Busy), desk.locked():
        desk.write_progress(msgspec.structs.replace(progress, step=Step.FAILED))
