"""Keep the recordings on the chosen disk, in the room that the record leaves them.

The record comes first, then sound, then video. When one of them needs room, what ranks below it is
deleted from the disk. Every encrypted backup lists all recordings, also those that it lacks, so
that a restore can name them.
"""

import errno
import logging
import shutil
import time
from contextlib import suppress
from enum import IntEnum, auto
from functools import cached_property
from pathlib import Path

from msgspec import DecodeError, Struct, json, structs

from hub.auth.keys import Key, write_private
from hub.meeting.media.clips import MADE
from hub.record import backups, disks
from hub.record.backup_writer import BackupMismatch
from hub.record.encrypted_backups import EncryptedFolder
from hub.record.packing import lock_backups
from hub.settings import Settings
from office.administration.admin.backups import extras
from office.administration.admin.backups.extras import Extra

log = logging.getLogger(__name__)

OMITTED_FILE = "backup-recordings.off"  # in the data folder
REPORT_FILE = "backup-recordings.json"
QUIET_SECONDS = 600  # a recording that changed since may still be growing
COPY_SECONDS = 1200  # the rest waits for the next backup, so that the record's is not held up
SPARE_BYTES = 1 << 30  # stays free, or a quarter of a small disk


class Rank(IntEnum):
    """Who gives way on a full disk: the lowest first."""

    DELETED = auto()  # on the server; only earlier backups list it
    VIDEO = auto()
    SOUND = auto()
    RECORD = auto()


class Report(Struct, frozen=True):
    """What became of each recording in the last backup to the chosen disk."""

    folder: str = ""
    saved: frozenset[str] = frozenset()
    no_room: frozenset[str] = frozenset()
    failed: frozenset[str] = frozenset()


def are_included(settings: Settings) -> bool:
    return not (settings.data_dir / OMITTED_FILE).exists()


def last_report(settings: Settings, folder: Path) -> Report:
    with suppress(OSError, DecodeError):
        report = json.decode((settings.data_dir / REPORT_FILE).read_bytes(), type=Report)
        if report.folder == str(folder):
            return report
    return Report()


def find_originals(settings: Settings) -> list[Extra]:
    """Return the recordings without digests, sound first and the newest first. Clips are recut."""
    found = []
    for name, file in extras.files_below(settings.recordings_dir).items():
        with suppress(FileNotFoundError):
            if MADE not in name.split("/"):
                status = file.stat()
                modified = max(status.st_mtime_ns, 0)
                found.append(Extra(f"recordings/{name}", "", status.st_size, modified))
    return sorted(found, key=lambda extra: (extras.is_video(extra.name), -extra.modified_ns))


def is_finished(recording: Extra) -> bool:
    """Return whether a recording has stopped growing. One dated in the future counts too."""
    return abs(time.time() - recording.modified_ns / 1e9) > QUIET_SECONDS


class RecordingCopier:
    """The recordings of one encrypted backup. No trouble with them fails that backup."""

    def __init__(self, settings: Settings, folder: Path, key: Key) -> None:
        self._settings = settings
        self._folder = folder
        self._key = key
        self._store = EncryptedFolder(folder, key).files
        chosen = disks.chosen_disk(settings)
        self._is_chosen = chosen is not None and chosen.folder.resolve() == folder.resolve()
        self.report = Report(str(chosen.folder) if chosen else "")

    def make_room(self, size: int) -> None:
        """Delete recordings from the disk until the record can write so many bytes."""
        with suppress(OSError):  # the record's own write then says what is wrong with the disk
            self._free(size, Rank.RECORD)

    def add(self, plain: Path, record_bytes: int) -> None:
        """Copy the recordings that fit beside `record_bytes`, and list all beside `plain`."""
        self.make_room(record_bytes)
        stored: dict[Extra, Extra] = {}
        if self._is_chosen and are_included(self._settings):
            self._copy_all(record_bytes)
            stored = self._stored
        listed = [stored.get(original, original) for original in self._originals]
        saved = frozenset(extra.name for extra in listed if extra.digest)
        self.report = structs.replace(self.report, saved=saved)
        if listed:
            extras.write_list(plain, backups.RECORDINGS, sorted(listed, key=lambda one: one.name))

    def save_report(self) -> None:
        """Tell the health page what the finished backup holds."""
        if self._is_chosen:
            with suppress(OSError):  # the page then says that recordings are waiting
                write_private(self._settings.data_dir / REPORT_FILE, json.encode(self.report))

    @cached_property
    def _originals(self) -> list[Extra]:
        try:
            return find_originals(self._settings)
        except OSError as error:  # the health page says so
            log.warning("the recordings can't be listed: %r", error)
            return []

    @cached_property
    def _stored(self) -> dict[Extra, Extra]:
        """The recordings on the disk, each under its entry without the digest."""
        if not (self._store.root.is_dir() and (self._folder / backups.SHARED_FILES).is_dir()):
            return {}
        with lock_backups(self._folder, shared=True):
            lists = EncryptedFolder(self._folder, self._key).versions(backups.RECORDINGS)
            listed = {extra for each in lists for extra in json.decode(each, type=list[Extra])}
        return {
            structs.replace(extra, digest=""): extra
            for extra in listed
            if extra.digest and self._store.has(extra.digest, extra.size)
        }

    def _copy_all(self, record_bytes: int) -> None:
        """Copy the finished recordings in order, and note in the report why any is left out."""
        finished = {one.name: one for one in self._originals if is_finished(one)}
        no_room: set[str] = set()
        failed: set[str] = set()
        deadline = time.monotonic() + COPY_SECONDS
        for name in extras.track({name: one.size for name, one in finished.items()}):
            if finished[name] in self._stored or time.monotonic() > deadline:
                continue
            try:
                self._copy(finished[name], record_bytes)
            except (OSError, BackupMismatch) as error:
                if isinstance(error, OSError) and error.errno in (errno.ENOSPC, errno.EFBIG):
                    no_room.add(name)
                else:
                    log.warning("%s was not backed up: %r", name, error)
                    failed.add(name)
        self.report = Report(
            self.report.folder, no_room=frozenset(no_room), failed=frozenset(failed)
        )

    def _copy(self, original: Extra, record_bytes: int) -> None:
        if not self._free(original.size + record_bytes, _rank(original)):
            raise OSError(errno.ENOSPC, original.name)
        source = self._settings.recordings_dir / original.name.partition("/")[2]
        self._stored[original] = extras.encrypt(original.name, source, self._store)

    def _free(self, size: int, rank: Rank) -> bool:
        """Delete what ranks lower until `size` and the spare are free. Return whether they are.

        A recording deletes nothing unless that makes it fit.
        """
        usage = shutil.disk_usage(self._folder)
        shortfall = size + min(SPARE_BYTES, usage.total // 4) - usage.free
        if shortfall <= 0:
            return True
        present = set(self._originals)
        ranks = {one: _rank(one) if one in present else Rank.DELETED for one in self._stored}
        # A file that was only touched or renamed is stored once, under both entries.
        best: dict[str, Rank] = {}
        for one, extra in self._stored.items():
            best[extra.digest] = max(ranks[one], best.get(extra.digest, Rank.DELETED))
        lower = [extra for extra in self._stored.values() if best[extra.digest] < rank]
        lower.sort(key=lambda extra: (best[extra.digest], extra.modified_ns))
        sizes = {extra.digest: extra.size for extra in lower}
        if rank is not Rank.RECORD and sum(sizes.values()) < shortfall:
            return False
        deleted = set()
        for digest, freed in sizes.items():
            if shortfall <= 0:
                break
            self._store.delete(digest)
            deleted.add(digest)
            shortfall -= freed
        for one in [one for one, extra in self._stored.items() if extra.digest in deleted]:
            del self._stored[one]
        return shortfall <= 0


def _rank(recording: Extra) -> Rank:
    return Rank.VIDEO if extras.is_video(recording.name) else Rank.SOUND
