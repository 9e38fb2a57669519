"""The folder in which a sitting's clips are built: one builder at a time, with atomic writes."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import msgspec

from hub import atomic
from hub.locks import open_locked
from hub.meeting.media.clips import MADE, PROGRESS, Made, Progress

LOCK, UNFINISHED = ".lock", ".unfinished-"
MAX_ATTEMPTS = 3  # a clip that crashed the builder this often is skipped


class Busy(Exception):
    """Another process is building this sitting's clips."""


class Workspace:
    """The folder `made` of one sitting; used only while `locked`."""

    def __init__(self, folder: Path) -> None:
        self.recorded = folder
        self.folder = folder / MADE

    @contextmanager
    def locked(self) -> Iterator[None]:
        """Lock the folder, or raise Busy. Delete what a crashed builder left."""
        self.folder.mkdir(mode=0o700, exist_ok=True)
        try:
            held = open_locked(self.folder / LOCK)
        except BlockingIOError as taken:
            raise Busy from taken
        with held:
            self._tidy()
            try:
                yield
            finally:
                self._tidy()

    def _tidy(self) -> None:
        for left in self.folder.glob(f"{UNFINISHED}*"):
            left.unlink()

    def is_busy(self) -> bool:
        """Return whether another process holds the lock."""
        try:
            open_locked(self.folder / LOCK).close()
        except FileNotFoundError:
            return False
        except OSError:
            return True
        return False

    def unfinished(self, name: str) -> Path:
        """Return where a file lies until it is whole."""
        return self.folder / f"{UNFINISHED}{name}"

    def finish(self, *names: str) -> None:
        """Put files that are whole in their place."""
        for name in names:
            self.unfinished(name).chmod(0o600)
            self.unfinished(name).replace(self.folder / name)

    def write(self, name: str, value: object) -> None:
        """Write a value as JSON, atomically."""
        content = msgspec.json.encode(value)
        atomic.write(self.folder / name, content, mode=0o600, temporary=self.unfinished(name))

    def write_progress(self, progress: Progress) -> None:
        """Store the build's progress."""
        self.write(PROGRESS, progress)

    def read_progress(self) -> Progress | None:
        """Return the stored progress."""
        return read(self.folder / PROGRESS, Progress)

    def made(self, clip: str) -> Made | None:
        """Return what is known of a clip that was made before."""
        return read(self.folder / f"{clip}.json", Made)

    def count_attempt(self, clip: str) -> bool:
        """Count an attempt at a clip; False if it has crashed the builder too often."""
        file = self.folder / f".tries-{clip}"
        tries = read(file, int) or 0
        if tries < MAX_ATTEMPTS:
            file.write_text(str(tries + 1), encoding="ascii")
        return tries < MAX_ATTEMPTS

    def reset_attempts(self, clip: str) -> None:
        """Forget the tries at a clip."""
        (self.folder / f".tries-{clip}").unlink(missing_ok=True)


def read[Kind](file: Path, kind: type[Kind]) -> Kind | None:
    """Return a stored JSON value, or None if it is missing or unreadable."""
    try:
        return msgspec.json.decode(file.read_bytes(), type=kind)
    except OSError, msgspec.MsgspecError:
        return None
