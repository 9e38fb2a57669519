"""Measure a data folder against its quota, for the office and for the recorder."""

import os
from contextlib import suppress
from pathlib import Path
from threading import Lock
from time import monotonic

SET_ASIDE = "before-"  # what a restore has replaced: the council can't delete it
CACHE_SECONDS = 30.0
REFUSAL_SECONDS = 5.0  # so that freed space is soon seen


class Usage:
    """A folder's size in bytes. Walking it is slow, so the result is kept for a while."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._lock = Lock()
        self._measured = self._admitted = 0
        self._measured_at = float("-inf")

    def used(self) -> int:
        with self._lock:
            self._refresh(CACHE_SECONDS)
            return self._measured

    def admit(self, size: int, quota_mb: int) -> bool:
        """Return whether `size` more bytes fit. If so, they count until the next measurement."""
        if not quota_mb:
            return True
        room = (quota_mb << 20) - size
        with self._lock:
            self._refresh(CACHE_SECONDS)
            if self._measured + self._admitted > room:
                # What was admitted may never have been written, so it is no ground for a refusal.
                self._refresh(0 if self._admitted else REFUSAL_SECONDS)
            if self._measured > room:
                return False
            self._admitted += size
            return True

    def _refresh(self, max_age: float) -> None:
        if monotonic() - self._measured_at >= max_age:
            self._measured, self._admitted = _size_of(str(self._folder), (SET_ASIDE,)), 0
            self._measured_at = monotonic()


def _size_of(folder: str, skipped: tuple[str, ...] = ()) -> int:
    try:
        with os.scandir(folder) as entries:
            counted = [entry for entry in entries if not entry.name.startswith(skipped)]
    except OSError:
        return 0
    size = 0
    for entry in counted:
        with suppress(OSError):  # deleted meanwhile
            is_folder = entry.is_dir(follow_symlinks=False)
            size += _size_of(entry.path) if is_folder else entry.stat(follow_symlinks=False).st_size
    return size
