"""A folder of backups: what they are called, how old the newest is, and which may go.

A backup is a folder with the record's file, or one file of PostgreSQL's; beside it lie its digests.
Only what was proven has such a name: what is being written, or broke off, ends with `.part`, and
what is no more sound than the record itself ends with `.unproven`. Which is the newest stands in a
list beside them, not in their names: the clock may have been wrong.
"""

from __future__ import annotations

import os
import re
import shutil
import time
from contextlib import suppress
from datetime import datetime, timedelta
from typing import TYPE_CHECKING, NamedTuple

from db.engine import LIVE_FILE
from hub.clock import Clock, hall_time

if TYPE_CHECKING:
    from collections.abc import Container, Iterable
    from pathlib import Path

DUMP, HEADS, PART, UNPROVEN = ".dump", ".heads", ".part", ".unproven"
FILES = ".files"  # lists the office's files that a copy needs
OFFICE = ".office"  # holds the head of the office's log in a copy
TRUSTED = ".trusted"  # holds the certificates of the authorities trusted for signatures
DUMP_BEGINS = b"PGDMP"
STAMP = "%Y%m%dT%H%M%S"
_NAME = re.compile(r"nghitruong-(\d{8}T\d{6})(?:-(\d+))?(?:\.dump)?")
ABANDONED_SECONDS = 3600.0
PRIVATE = 0o600
ORDER = "nghitruong.order"
DRIFT = timedelta(minutes=5)  # by so much two clocks may differ without one being wrong


class Backup(NamedTuple):
    """One backup that was proven when it was made."""

    at: datetime
    again: int  # of several in one second
    path: Path

    def age(self, now: datetime) -> timedelta | None:
        """Return how old it is; nobody knows that of one whose date is still to come."""
        return None if self.at - now > DRIFT else max(now - self.at, timedelta())


def known(folder: Path) -> list[Backup]:
    """Return the backups in a folder, in the order in which they were made.

    Of one that an older version made, or that was carried here, only its date is known.
    """
    dated, places = _by_date(folder), listed(folder)
    found = [one for one in dated if one.path.name in places]
    found.sort(key=lambda one: places[one.path.name])
    for one in dated:
        if one.path.name not in places:
            later = (place for place, other in enumerate(found) if other > one)
            found.insert(next(later, len(found)), one)
    return found


def listed(folder: Path) -> dict[str, int]:
    """Return the place of each name in a folder's list; of one that stands twice, the last."""
    file = folder / ORDER
    names = file.read_text(encoding="ascii", errors="replace").split() if file.is_file() else ()
    return {name: place for place, name in enumerate(names)}


def enlist(copy: Path) -> None:
    """Write down that a copy comes after all that its folder holds.

    The list is only added to: neither a stick pulled out nor a second backup spoils what it says.
    """
    before = [one.path.name for one in known(copy.parent)]
    names = [copy.name] if listed(copy.parent).keys() >= set(before) else [*before, copy.name]
    with (copy.parent / ORDER).open("a", encoding="utf-8") as file:
        file.write("".join(f"\n{name}" for name in names))  # the last line may have broken off
    settle([copy.parent / ORDER])


def _by_date(folder: Path) -> list[Backup]:
    found = []
    for path in folder.iterdir() if folder.is_dir() else ():
        name = _NAME.fullmatch(path.name)
        at = made_at(path)
        if name and at and (path.suffix == DUMP or (path / LIVE_FILE).is_file()):
            found.append(Backup(at, int(name[2] or 0), path))
    return sorted(found)


def made_at(copy: Path) -> datetime | None:
    """Return the hall's time in a backup's name; one that was renamed may have none."""
    if name := _NAME.fullmatch(copy.name):
        with suppress(ValueError):
            return datetime.strptime(name[1], STAMP)
    return None


def is_backup(path: Path) -> bool:
    """Say whether something is a backup by its name, or by what a file begins with."""
    return bool(_NAME.fullmatch(path.absolute().name) and path.exists()) or is_dump(path)


def is_dump(file: Path) -> bool:
    """Say whether something is a file of PostgreSQL's."""
    if not file.is_file():
        return False
    with file.open("rb") as opened:
        return opened.read(len(DUMP_BEGINS)) == DUMP_BEGINS


def hour_now() -> datetime:
    """Return what o'clock it is in the hall, in whatever zone the machine is."""
    return hall_time(Clock().now()).replace(tzinfo=None)


def new_name(folder: Path, now: datetime) -> str:
    """Return a name that nothing in the folder has yet."""
    plain = f"nghitruong-{now.strftime(STAMP)}"
    taken = {path.name.split(".")[0] for path in folder.iterdir()}
    # A name that was given up is not taken again: the newest would count as the oldest.
    again = max((one.again for one in known(folder) if one.path.name.startswith(plain)), default=0)
    while (name := f"{plain}-{again}" if again else plain) in taken:
        again += 1
    return name


def beside(path: Path, end: str) -> Path:
    """Return a backup's name with another end."""
    return path.with_name(path.name.removesuffix(DUMP) + end)


def keep(folder: Path, count: int, taken: Path, spared: Container[Path] = ()) -> None:
    """Remove all but the newest; the one just taken is among them, whatever the clock says."""
    for old in sorted(known(folder), key=lambda one: one.path.name == taken.name)[:-count]:
        if old.path not in spared:
            remove(old.path)
            for end in (HEADS, FILES, OFFICE, TRUSTED):
                remove(beside(old.path, end))


def forget_unproven(folder: Path) -> None:
    """Remove what was kept for want of anything better."""
    for path in folder.glob(f"nghitruong-*{UNPROVEN}"):
        remove(path)


def clear_abandoned(folder: Path) -> None:
    """Remove what earlier backups left when they were killed, or their disk was pulled out."""
    for path in folder.glob(f"nghitruong-*{PART}"):
        within = (path, *path.glob("*"))
        with suppress(OSError):
            if time.time() - max(one.stat().st_mtime for one in within) > ABANDONED_SECONDS:
                remove(path)


def remove(path: Path) -> None:
    """Remove a file or a folder, if it can be."""
    if path.is_dir():
        shutil.rmtree(path, ignore_errors=True)
    else:
        with suppress(OSError):
            path.unlink()


def settle(paths: Iterable[Path]) -> None:
    """Bring files and folders to the disk, and let what is read next come from there."""
    for path in paths:
        handle = os.open(path, os.O_RDONLY)
        try:
            _settle(handle, folder=path.is_dir())
        finally:
            os.close(handle)


def _settle(handle: int, *, folder: bool) -> None:
    if folder:
        with suppress(OSError):  # not every kind of disk can do it for a folder
            os.fsync(handle)
        return
    with suppress(PermissionError):  # where the disk knows of rights, only the owner may read
        os.fchmod(handle, PRIVATE)
    os.fsync(handle)
    os.posix_fadvise(handle, 0, 0, os.POSIX_FADV_DONTNEED)
