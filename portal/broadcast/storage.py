"""The folder through which the hub (the hall's server) passes the broadcast to the portal.

The hub writes the segments and a listing of them, which counts for LEASE_SECONDS. The portal
touches a file to say that somebody is watching.
"""

import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

import msgspec
from msgspec.structs import replace

from hub import atomic
from hub.locks import open_locked

MODES = ("video", "audio")
LEASE_SECONDS = 5.0
WANTED_SECONDS = 60.0
LISTED, KEPT = 10, 21  # a segment outlives the last playlist that named it (RFC 8216, 6.2.2)


class Listing(msgspec.Struct, frozen=True):
    """What the hub has on air. Without a `run` it is nothing.

    `unheard` and `unseen` say since when sound or picture is missing, if at all.
    """

    delay: int
    seconds: float  # of a segment
    run: str = ""
    count: int = 0
    unheard: int = 0
    unseen: int = 0
    written: float = 0

    def name(self, mode: str, number: int) -> str:
        return f"{self.run}-{mode}-{number}.ts"

    def last(self, most: int) -> range:
        """Return the numbers of the latest segments."""
        return range(max(0, self.count - most), self.count)

    @property
    def files(self) -> set[str]:
        """The names of the segments that are kept, in both modes."""
        return {self.name(mode, number) for mode in MODES for number in self.last(KEPT)}


class Shelf:
    """The broadcast's folder, which the hub writes and the portal reads."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._listing, self._wanted = folder / "listing.json", folder / "wanted"

    # The portal's side.

    def is_offered(self) -> bool:
        return self._listing.exists()

    def want(self) -> None:
        """Tell the hub that somebody is watching."""
        with suppress(OSError):  # then no listing comes, and the page says so
            self._wanted.touch()

    def listing(self) -> Listing | None:
        """Return the hub's listing, or None if it is missing or its lease has run out."""
        with suppress(OSError, msgspec.DecodeError):
            listing = msgspec.json.decode(self._listing.read_bytes(), type=Listing)
            return listing if abs(time.time() - listing.written) < LEASE_SECONDS else None
        return None

    def segment(self, name: str) -> bytes | None:
        """Return a segment's bytes, or None unless the current listing has it."""
        if (listing := self.listing()) and name in listing.files:
            with suppress(OSError):
                return (self._folder / name).read_bytes()
        return None

    # The hub's side.

    @contextmanager
    def locked(self) -> Iterator[None]:
        """Lock the folder for this hub. Raise BlockingIOError if another hub has it."""
        self._folder.mkdir(mode=0o700, exist_ok=True)
        with open_locked(self._folder / "lock"):
            yield

    def is_wanted(self) -> bool:
        """Return whether somebody has watched within the last `WANTED_SECONDS`."""
        with suppress(FileNotFoundError):
            return abs(time.time() - self._wanted.stat().st_mtime) < WANTED_SECONDS
        return False

    def put(self, listing: Listing, **modes: bytes) -> None:
        """Write the next segment in each of the given modes."""
        for mode, data in modes.items():
            (self._folder / listing.name(mode, listing.count)).write_bytes(data)

    def show(self, listing: Listing) -> None:
        """Publish a listing, and delete the segments that it does not name.

        Deleting comes first, because it works on a full disk.
        """
        for name in {path.name for path in self._folder.glob("*.ts")} - listing.files:
            (self._folder / name).unlink(missing_ok=True)
        draft = self._listing.with_suffix(".new")
        content = msgspec.json.encode(replace(listing, written=time.time()))
        atomic.write(self._listing, content, sync=False, temporary=draft)

    def remove(self) -> None:
        """Delete the listing and its segments, so that pages no longer offer the player."""
        with suppress(OSError):
            if self.is_offered():
                with self.locked():
                    self.show(Listing(0, 0))
                    self._listing.unlink()
