"""A folder of backups: what they are called, how old the newest is, and which may go.

A backup is a folder with the record's file, or one file of PostgreSQL's; beside it lie its digests.
Only what was proven has such a name: what is being written, or broke off, ends with `.part`, and
what is no more sound than the record itself ends with `.unproven`. Which is the newest stands in a
list beside them, not in their names: the clock may have been wrong.
"""

import os
import re
import shutil
import time
from collections.abc import Container, Iterable
from contextlib import suppress
from datetime import datetime, timedelta
from pathlib import Path
from typing import NamedTuple

from db.engine import LIVE_FILE
from hub.clock import Clock, localtime

DUMP, HEADS, PART, UNPROVEN = ".dump", ".heads", ".part", ".unproven"
FILES = ".files"  # lists the office's files that a copy needs
OFFICE = ".office"  # holds the head of the office's log in a copy
TRUSTED = ".trusted"  # holds the certificates of the authorities trusted for signatures
EXTRAS = ".extras"  # lists the recordings of a copy that was made for a move
RECORDINGS = ".recordings"  # lists those of an encrypted copy that includes them
INCOMPLETE = ".incomplete"  # marks a copy whose sessions are proven, but not its office
MANIFEST = ".manifest"  # names the blocks of a copy that is still whole
MANIFEST_BEGINS = b"nghitruong blocks 1 "
SHARED_FILES = "nghitruong.files"  # the office's files, and the packs of blocks
ENCRYPTED_FILES = "nghitruong.encrypted"  # the same for encrypted backups
ENCRYPTED_MANIFEST = "encrypted-{}.{}"
DUMP_BEGINS = b"PGDMP"
STAMP = "%Y%m%dT%H%M%S"
_NAME = re.compile(r"nghitruong-(\d{8}T\d{6})(?:-(\d+))?(?:\.dump)?")
ABANDONED_SECONDS = 3600.0
PRIVATE = 0o600
ORDER = "nghitruong.order"
DRIFT = timedelta(minutes=5)  # by so much two clocks may differ without one being wrong


class Backup(NamedTuple):
    """One backup whose sessions were proven when it was made."""

    at: datetime
    again: int  # of several in one second
    path: Path

    @property
    def is_complete(self) -> bool:
        return not sibling_path(self.path, INCOMPLETE).exists()

    def age(self, now: datetime) -> timedelta | None:
        """Return how old it is; nobody knows that of one whose date is still to come."""
        return None if self.at - now > DRIFT else max(now - self.at, timedelta())


def list_backups(folder: Path) -> list[Backup]:
    """Return the backups in a folder, in the order in which they were made.

    Of one that an older version made, or that was carried here, only its date is known.
    """
    dated, places = _by_date(folder), listed(folder)
    backups = [entry for entry in dated if entry.path.name in places]
    backups.sort(key=lambda entry: places[entry.path.name])
    for backup in dated:
        if backup.path.name not in places:
            later = (place for place, other in enumerate(backups) if other > backup)
            backups.insert(next(later, len(backups)), backup)
    return backups


def complete_backups(folder: Path) -> list[Backup]:
    """Return the backups whose office was proven too, in the order in which they were made."""
    return [backup for backup in list_backups(folder) if backup.is_complete]


def listed(folder: Path) -> dict[str, int]:
    """Return the place of each name in a folder's list; of one that stands twice, the last."""
    return {name: place for place, name in enumerate(index_lines(folder))}


def index_lines(folder: Path) -> list[str]:
    """Return the lines of a folder's list: names, and the notes of `hub.record.installations`."""
    file = folder / ORDER
    return file.read_text(encoding="ascii", errors="replace").split() if file.is_file() else []


def append_to_index(copy: Path) -> None:
    """Write down that a copy comes after all that its folder holds.

    The list is only added to: neither a stick pulled out nor a second backup spoils what it says.
    """
    before = [backup.path.name for backup in list_backups(copy.parent)]
    names = [copy.name] if listed(copy.parent).keys() >= set(before) else [*before, copy.name]
    with (copy.parent / ORDER).open("a", encoding="utf-8") as file:
        file.write("".join(f"\n{name}" for name in names))  # the last line may have broken off
    sync_to_disk([copy.parent / ORDER])


def _by_date(folder: Path) -> list[Backup]:
    backups = []
    for path in folder.iterdir() if folder.is_dir() else ():
        name = _NAME.fullmatch(path.name)
        at = made_at(path)
        if name and at and _has_content(path):
            backups.append(Backup(at, int(name[2] or 0), path))
    return sorted(backups)


def _has_content(path: Path) -> bool:
    is_whole = path.suffix == DUMP or (path / LIVE_FILE).is_file()
    return is_whole or is_packed(path) or is_encrypted(path)


def made_at(copy: Path) -> datetime | None:
    """Return the hall's time in a backup's name; one that was renamed may have none."""
    if name := _NAME.fullmatch(copy.name):
        with suppress(ValueError):
            return datetime.strptime(name[1], STAMP)
    return None


def is_backup(path: Path) -> bool:
    """Say whether something is a backup by its name, or by what a file begins with."""
    return (
        bool(_NAME.fullmatch(path.absolute().name) and path.exists())
        or is_dump(path)
        or is_packed(path)
        or is_encrypted(path)
    )


def is_encrypted(backup: Path) -> bool:
    return any(backup.glob(ENCRYPTED_MANIFEST.format("?" * 12, "*")))


def has_store(backup: Path) -> bool:
    """Return whether the folder with a backup's blocks and files is still beside it."""
    return (backup.parent / (ENCRYPTED_FILES if is_encrypted(backup) else SHARED_FILES)).is_dir()


def manifest_path(backup: Path) -> Path:
    """Return where a packed backup has its manifest: in its folder, or in place of its dump."""
    return backup / "blocks.manifest" if backup.is_dir() else backup


def is_packed(backup: Path) -> bool:
    """Say whether a backup holds only the names of shared blocks."""
    try:
        if backup.is_dir():
            return manifest_path(backup).is_file()
        return backup.suffix != MANIFEST and _begins_with(backup, MANIFEST_BEGINS)
    except PermissionError:  # lost+found, or a backup whose blocks must not be dropped
        return made_at(backup) is not None


def is_dump(file: Path) -> bool:
    """Say whether something is a file of PostgreSQL's."""
    return _begins_with(file, DUMP_BEGINS)


def _begins_with(file: Path, start: bytes) -> bool:
    if not file.is_file():
        return False
    with file.open("rb") as opened:
        return opened.read(len(start)) == start


def hour_now() -> datetime:
    """Return what o'clock it is in the hall, in whatever zone the machine is."""
    return localtime(Clock().now()).replace(tzinfo=None)


def new_name(folder: Path, now: datetime) -> str:
    """Return a name that nothing in the folder has yet."""
    plain = f"nghitruong-{now.strftime(STAMP)}"
    taken = {path.name.split(".")[0] for path in folder.iterdir()}
    # A name that was given up is not taken again: the newest would count as the oldest.
    again = max(
        (backup.again for backup in list_backups(folder) if backup.path.name.startswith(plain)),
        default=0,
    )
    while (name := f"{plain}-{again}" if again else plain) in taken:
        again += 1
    return name


def sibling_path(path: Path, end: str) -> Path:
    """Return a backup's name with another end."""
    return path.with_name(path.name.removesuffix(DUMP) + end)


def prune_backups(
    folder: Path,
    count: int,
    taken: Path,
    spared: Container[Path] = (),
    foreign: Container[Path] = (),
) -> None:
    """Remove all but the newest; the one just taken is among them, whatever the clock says.

    The `foreign` backups of another installation are neither counted nor removed.
    """
    own = [backup for backup in list_backups(folder) if backup.path not in foreign]
    kept = 0
    for old in sorted(own, key=lambda backup: backup.path.name == taken.name)[::-1]:
        if kept < count:
            kept += old.is_complete  # failed backups must not push out good ones
        elif old.path not in spared:
            remove_backup(old.path)
    sync_to_disk([folder])  # before anything that they shared is deleted


def remove_backup(backup: Path) -> None:
    """Take its name first, so that an interrupted removal leaves no half of a backup."""
    with suppress(OSError):
        part = backup.rename(backup.with_name(backup.name + PART))
        for end in (HEADS, FILES, OFFICE, TRUSTED, EXTRAS, INCOMPLETE, MANIFEST):
            remove(sibling_path(backup, end))
        remove(part)


def clear_abandoned(folder: Path) -> None:
    """Remove what earlier backups left when they were killed, or their disk was pulled out."""
    for path in folder.glob(f"nghitruong-*{PART}"):
        within = (path, *path.glob("*"))
        with suppress(OSError):
            if time.time() - max(entry.stat().st_mtime for entry in within) > ABANDONED_SECONDS:
                remove(path)


def remove(path: Path) -> None:
    """Remove a file or a folder, if it can be."""
    if path.is_dir():
        shutil.rmtree(path, ignore_errors=True)
    else:
        with suppress(OSError):
            path.unlink()


def sync_to_disk(paths: Iterable[Path]) -> None:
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
