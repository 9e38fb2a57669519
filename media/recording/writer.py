"""Writes recordings in a thread of its own, so that a slow disk never holds up who speaks."""

import errno
import logging
import os
import time
from collections import deque
from collections.abc import Callable
from pathlib import Path
from threading import Event, Thread
from typing import TYPE_CHECKING, NamedTuple

from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from media.recording.files import Folder, write_errors
from media.recording.sitting import SittingFiles
from media.rtp.retransmission import ForwardedPacket

if TYPE_CHECKING:
    from av import FFmpegError


log = logging.getLogger("media")
MAX_QUEUED = 20_000  # packets: five seconds of a full council, while the disk stalls
POLL_SECONDS = 0.1
DISK_CHECK_SECONDS = 1.0
RETRY_SECONDS = 5.0  # seconds until a folder that could not be written is tried again
RESUME_FACTOR = 1.1  # of the minimum free space, before recording resumes
FULL, FAILED = "full", "failed"
NO_SPACE = frozenset({errno.ENOSPC, errno.EDQUOT})


class QueuedPacket(NamedTuple):
    """A packet that has passed its gate."""

    meeting: str
    party: Party
    track: Track
    packet: ForwardedPacket
    at: float


class StartRecording(NamedTuple):
    """From now on a meeting is recorded into this folder."""

    meeting: str
    path: Path
    clock: int


class OpenVoices(NamedTuple):
    """The voices whose gates are open, from now on."""

    meeting: str
    voices: frozenset[Party]


class StopRecording(NamedTuple):
    """From now on a meeting is not recorded any more."""

    meeting: str


class Writer(Thread):
    """The writer thread. `trouble` holds each recorded meeting's fault, or an empty string."""

    def __init__(self, root: Path, min_free_bytes: int, over_quota: Callable[[], bool]) -> None:
        super().__init__(name="recorder", daemon=True)
        self.trouble: dict[str, str] = {}
        self.needs_key_frame: frozenset[str] = frozenset()
        self._root, self._min_free_bytes, self._over_quota = root, min_free_bytes, over_quota
        self._queue: deque[QueuedPacket | StartRecording | OpenVoices | StopRecording] = deque()
        self._wake, self._stopped = Event(), False
        self._recordings: dict[str, StartRecording] = {}
        self._files: dict[str, SittingFiles] = {}
        self._retry_at: dict[str, float] = {}
        self._full, self._disk_checked_at = False, float("-inf")

    # Called by the forwarding loop.

    def put_packet(self, packet: QueuedPacket) -> bool:
        """Queue a packet. Return False if the queue is full."""
        if len(self._queue) >= MAX_QUEUED:
            return False
        self._queue.append(packet)
        return True

    def put_command(self, item: StartRecording | OpenVoices | StopRecording) -> None:
        """Queue a command. These are rare, so they are never dropped."""
        self._queue.append(item)
        self._wake.set()

    def stop(self, seconds: float) -> None:
        """End all files and the thread."""
        self._stopped = True
        self._wake.set()
        if self.is_alive():
            self.join(seconds)

    # The thread.

    def run(self) -> None:
        try:
            while not self._stopped:
                self._wake.wait(POLL_SECONDS if self._recordings else None)
                self._wake.clear()
                self._work()
            self._work()
        except Exception:
            log.exception("recording has ended")
            self.trouble = dict.fromkeys(self._recordings, FAILED)
        finally:
            for files in self._files.values():
                files.close_quietly()

    def _work(self) -> None:
        while self._queue:
            self._process(self._queue.popleft())
        now = time.monotonic()
        if now - self._disk_checked_at >= DISK_CHECK_SECONDS and self._recordings:
            self._disk_checked_at = now
            self._check_disk()
        for meeting in list(self._recordings):
            self._flush_or_open(meeting, now)
        self.needs_key_frame = frozenset(
            value for value, files in self._files.items() if files.needs_key_frame
        )

    def _process(self, item: QueuedPacket | StartRecording | OpenVoices | StopRecording) -> None:
        files = self._files.get(item.meeting)
        try:
            match item:
                case QueuedPacket() if files is not None:
                    files.receive(item.party, item.track, item.packet, item.at)
                case OpenVoices() if files is not None:
                    files.keep_voices(item.voices)
                case StartRecording():
                    self._end(item.meeting)
                    self._recordings[item.meeting] = item
                    self._disk_checked_at = float("-inf")
                case StopRecording():
                    self._end(item.meeting)
        except write_errors() as error:
            self._fail(item.meeting, error)

    def _end(self, meeting: str) -> None:
        self._recordings.pop(meeting, None)
        self._retry_at.pop(meeting, None)
        files = self._files.pop(meeting, None)
        self.trouble.pop(meeting, None)
        if files is None:
            return
        try:
            files.close()
        except write_errors() as error:
            self._fail(meeting, error)
            files.close_quietly()

    def _flush_or_open(self, meeting: str, now: float) -> None:
        """Write what is due; begin where it could not be written until now."""
        files = self._files.get(meeting)
        try:
            if files is not None:
                files.write(now)
            elif not self._full and now >= self._retry_at.get(meeting, now):
                begin = self._recordings[meeting]
                self._files[meeting] = SittingFiles(Folder(begin.path, begin.clock))
                self.trouble[meeting] = ""
        except write_errors() as error:
            self._fail(meeting, error)

    def _fail(self, meeting: str, error: OSError | FFmpegError) -> None:
        """Close files that can't be written, and retry later."""
        log.error("recording can't be written", extra={"meeting": meeting, "reason": str(error)})
        files = self._files.pop(meeting, None)
        if files is not None:
            files.close_quietly()
        if meeting in self._recordings:
            self._retry_at[meeting] = time.monotonic() + RETRY_SECONDS
            self.trouble[meeting] = FULL if error.errno in NO_SPACE else FAILED

    # The disk.

    def _check_disk(self) -> None:
        """Stop while there is still room for everything else on this disk."""
        try:
            self._root.mkdir(mode=0o700, parents=True, exist_ok=True)
            result = os.statvfs(self._root)
        except OSError as error:
            for meeting in list(self._recordings):
                self._fail(meeting, error)
            return
        free = result.f_bavail * result.f_frsize
        is_low = free < self._min_free_bytes * (RESUME_FACTOR if self._full else 1)
        was, self._full = self._full, is_low or self._over_quota()
        if self._full:
            for meeting in self._recordings:
                self._stop_for_space(meeting)
        if was != self._full:
            log.warning("space for recordings: %s", "none" if self._full else "again")

    def _stop_for_space(self, meeting: str) -> None:
        files = self._files.pop(meeting, None)
        if files is not None:
            files.close_quietly()
        self.trouble[meeting] = FULL
