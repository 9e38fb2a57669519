"""Take a backup and tidy its folder, for the command and for the administrator's jobs."""

import errno
import math
import os
from collections.abc import Callable, Sequence
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from sqlalchemy.exc import DBAPIError

from db.engine import read_only_engine
from hub import progress
from hub.auth import keys, recovery, shared_recovery
from hub.auth.backups import BackupFacts, Writer
from hub.auth.key_history import used_keys
from hub.errors import UserError
from hub.record import backups, disks, encrypted_backups, installations
from hub.record.backup_writer import (
    BackupMismatch,
    Heads,
    copy_database,
    copy_file,
    take_backup,
)
from hub.record.blocks import MissingBlock
from hub.record.failures import ReadFailure, classify_failure
from hub.record.folder import RecordLocation
from hub.record.integrity import NotReadable
from hub.record.packing import lock_backups, pack_backups
from hub.record.replay import VerificationError
from hub.settings import Settings
from office.administration.admin.backups import extras
from office.administration.admin.backups.readable import readable_backups
from office.administration.admin.backups.recordings import RecordingCopier
from office.administration.admin.backups.trusted import back_up_trusted
from office.kit.database.backup import (
    RECHECK_SECONDS,
    add_to_backup,
    backup_has_more_changes,
    prune_files,
    write_sidecar,
)
from office.kit.database.backup_files import FileCopier, TablesOutdated, write_errors
from office.kit.database.verify import VerifiedOffice


class TidyResult(NamedTuple):
    spared: list[Path]  # they hold office work that the record lacks
    damaged: list[Path]
    error: OSError | None = None  # why they were not packed
    locked: Sequence[Path] = ()  # they are encrypted with a key that no known sheet opens


class CannotEncrypt(UserError):
    """The installation encrypts its backups, and this writer lacks what that takes."""


def recovery_state(settings: Settings) -> recovery.RecoveryState:
    """Return the installation's recovery sheets, and whether it encrypts its backups.

    If the database is damaged, read them from the keys folder instead.
    """
    engine = read_only_engine(settings.data_dir, settings.database_url)
    try:
        return shared_recovery.read_state(settings, engine)
    except DBAPIError as error:
        damage = (ReadFailure.DAMAGED, ReadFailure.FOREIGN)
        if classify_failure(error, settings.data_dir) not in damage:
            raise
        return recovery.read_state(settings.keys_dir)
    finally:
        engine.dispose()


def _encryption_key(settings: Settings) -> keys.Key:
    """Return the installation's key, or raise CannotEncrypt. Never make a new one."""
    key = None
    with suppress(keys.BadKey):
        key = keys.read_key(settings.keys_dir)
    if key is None or (settings.database_url and not _is_clusters_key(settings, key)):
        raise CannotEncrypt("backups.cannot_encrypt_key", keys=str(settings.keys_dir))
    return keys.load_key(settings.keys_dir)  # it brings a deleted file back from its spare


def _is_clusters_key(settings: Settings, key: keys.Key) -> bool:
    """Return whether the cluster's hubs use this key, or have used none yet.

    A script that lacks the hubs' environment variable would have another.
    """
    engine = read_only_engine(settings.data_dir, settings.database_url)
    try:
        with engine.connect() as connection:
            used = used_keys(connection)
    finally:
        engine.dispose()
    return not used or any(known.fingerprint in used for known in key.with_fallbacks)


class BackupRun:
    """One backup of record and office. The sittings are copied whatever state the office is in.

    One for a `move` gets its name only when the keys and the extras are beside it. An encrypted one
    is written and verified in `TMPDIR`, so that nothing readable ever reaches the backup disk.
    Where it must be encrypted and can't be, CannotEncrypt is raised.
    """

    def __init__(
        self,
        settings: Settings,
        folder: Path,
        recheck_seconds: float = RECHECK_SECONDS,
        *,
        move: bool = False,
    ) -> None:
        self._move = move
        self._settings = settings
        self._key = None
        self._encrypted = None
        self._recordings = None
        self._recovery = recovery_state(settings)
        if self._recovery.encrypts:
            self._key = _encryption_key(settings)
            self._encrypted = encrypted_backups.EncryptedFolder(folder, self._key)
            self._recordings = RecordingCopier(settings, folder, self._key)
        elif self._must_wait_for_sheet(folder):
            raise CannotEncrypt("backups.cannot_encrypt_sheet")
        seconds = math.inf if move else recheck_seconds
        self._files = FileCopier(
            settings,
            folder,
            seconds,
            self._encrypted.files if self._encrypted else None,
            self._recordings.make_room if self._recordings else None,
        )
        end = backups.DUMP if settings.database_url and not self._encrypted else ""
        self.path = folder / (backups.new_name(folder, backups.hour_now()) + end)
        self._plain = self.path  # where it is written and verified
        self.office = VerifiedOffice()
        self.office_misfit: VerificationError | None = None
        self._installation = installations.Installation()

    def take(self, describe: Callable[[Heads, VerifiedOffice], str]) -> Heads:
        """Write and verify the backup. `describe` returns the digests to keep beside it.

        Raise ForeignFolder, and change nothing, if the folder is another installation's.
        """
        settings, folder = self._settings, self.path.parent
        self._installation = installations.claim_folder(settings, folder)
        if self._recordings:
            self._recordings.make_room(0)  # something else may have filled the disk
        engine = read_only_engine(settings.data_dir, settings.database_url)
        record = RecordLocation(engine, settings.keys_dir)
        backups.clear_abandoned(folder)

        def take_plain() -> Heads:
            return take_backup(
                record, self._plain, self._write, lambda heads: describe(heads, self.office)
            )

        try:
            heads = self._take_encrypted(take_plain) if self._encrypted else take_plain()
        finally:
            self._files.remove_unlisted()
            extras.prune(folder)  # a failed move must not leave the disk full
        installations.note_owners(folder, {self.path.name: self._installation})
        if self._recordings and not (self._move or self.office_misfit):
            self._recordings.save_report()
        return heads

    @property
    def recordings_left_out(self) -> int:
        """How many recordings did not fit or could not be copied."""
        report = self._recordings.report if self._recordings else None
        return len(report.no_room | report.failed) if report else 0

    def own_backups(self) -> list[backups.Backup]:
        found = installations.owners(self.path.parent)
        own = installations.backups_of(self._installation, found)
        return [backup for backup in found if backup in own or backup.path == self.path]

    def facts(self, writer: Writer) -> BackupFacts:
        readable = None
        with suppress(OSError):
            readable = len(readable_backups(self._installation, self.path.parent))
        return BackupFacts(writer=writer, encrypted=bool(self._encrypted), readable=readable)

    def tidy(self, keep: int | None, *, remove_unencrypted: bool = False) -> TidyResult:
        """Pack the earlier backups and, if this one is complete, keep only the newest.

        A complete encrypted backup replaces the unencrypted ones. Those from before an upgrade are
        the way back to the earlier release, so they go only with `remove_unencrypted`.
        """
        folder = self.path.parent
        key = self._folder_key()
        paths = [backup.path for backup in self.own_backups()]
        encrypted = filter(backups.is_encrypted, paths)
        locked = [path for path in encrypted if not encrypted_backups.folder_of(path, key)]
        spared = [path for path in paths if self._has_more_changes(path, key)]
        try:
            (folder / backups.SHARED_FILES).mkdir(mode=0o700, exist_ok=True)
            with lock_backups(folder):
                replaces = remove_unencrypted or folder.resolve().name != disks.UPGRADE_FOLDER
                if replaces and self._encrypted and not self.office_misfit:
                    self._remove_unencrypted(spared)
                    keep = keep or len(self.own_backups())
                keep = None if self.office_misfit else keep
                damaged = self._prune_and_pack(keep, [*spared, *locked], key)
                return TidyResult(spared, damaged, locked=locked)
        except MissingBlock:
            return TidyResult(spared, [], OSError(errno.EIO, os.strerror(errno.EIO)))
        except OSError as error:
            return TidyResult(spared, [], error)

    def _must_wait_for_sheet(self, folder: Path) -> bool:
        """Return whether a readable backup of a new installation would leave the server.

        On a province's server, the province's settings decide what its disk holds.
        """
        settings = self._settings
        if not self._recovery.will_encrypt or settings.on_province_server:
            return False
        with write_errors(folder):
            return self._move or not disks.is_on_server(settings, folder)

    def _folder_key(self) -> keys.Key | None:
        """Return the key, joined with spare keys that only the backup folder still has."""
        if self._key is None:
            return None
        in_folder = recovery.key_in(recovery.own_keys_in(self.path.parent, self._recovery))
        return self._key.joined(in_folder) if in_folder else self._key

    def _has_more_changes(self, backup: Path, key: keys.Key | None) -> bool:
        if not backups.is_encrypted(backup):
            return backup_has_more_changes(backup, self.office)
        source = encrypted_backups.folder_of(backup, key)
        manifest = source.manifest(backup) if source else None
        return manifest is not None and manifest.office_head not in ("", *self.office.digests)

    def _remove_unencrypted(self, spared: list[Path]) -> None:
        for backup in self.own_backups():
            if not backups.is_encrypted(backup.path) and backup.path not in spared:
                backups.remove_backup(backup.path)

    def _take_encrypted(self, take_plain: Callable[[], Heads]) -> Heads:
        """Write and verify a plain backup in a temporary folder, then encrypt it onto the disk."""
        folder = self.path.parent
        part = backups.sibling_path(self.path, backups.PART)
        with write_errors(folder):
            (folder / backups.SHARED_FILES).mkdir(mode=0o700, exist_ok=True)  # for the lock
            part.mkdir(mode=0o700)  # first, so that no other run prunes the files being copied
        try:
            with TemporaryDirectory(prefix="nghitruong-") as scratch:
                end = backups.DUMP if self._settings.database_url else ""
                self._plain = Path(scratch, self.path.name + end)
                try:
                    heads = take_plain()
                except VerificationError:
                    unproven = backups.sibling_path(self.path, backups.UNPROVEN)
                    self._encrypt(Path(scratch, unproven.name), part, unproven)
                    raise
                self._encrypt(self._plain, part, self.path)
                return heads
        finally:
            backups.remove(part)

    def _encrypt(self, plain: Path, part: Path, target: Path) -> None:
        assert self._key is not None
        folder = target.parent
        with write_errors(folder), lock_backups(folder):
            try:
                encrypted_backups.EncryptedFolder(folder, self._key).write(plain, part)
            except MissingBlock as error:
                raise BackupMismatch(folder) from error
            if target == self.path:
                if self.office_misfit:
                    write_sidecar(target, backups.INCOMPLETE, self.office_misfit.what)
                backups.append_to_index(target)
            part.rename(target)
            backups.sync_to_disk([folder])

    def _prune_and_pack(
        self, keep: int | None, spared: list[Path], key: keys.Key | None
    ) -> list[Path]:
        """Delete all but `keep` backups and pack the earlier ones.

        Return those that are damaged.
        """
        if not self.path.exists():  # pruned by a simultaneous run, whose backup must stay
            return []
        foreign = {other.path for other in backups.list_backups(self.path.parent)}
        foreign -= {backup.path for backup in self.own_backups()}
        if keep:
            backups.prune_backups(self.path.parent, keep, self.path, spared, foreign)
            extras.prune(self.path.parent)
        packed = pack_backups(self.path, foreign)
        if keep and not packed.damaged:
            prune_files(self.path.parent, packed.files)
        known = key.with_fallbacks if key else ()
        stores = [encrypted_backups.EncryptedFolder(self.path.parent, each) for each in known]
        return [*packed.damaged, *(path for store in stores for path in store.drop_unused())]

    def _write(self, part: Path) -> None:
        while True:  # the file copier limits the attempts
            try:
                return self._attempt(part)
            except TablesOutdated:
                backups.remove(part)

    def _attempt(self, part: Path) -> None:
        settings = self._settings
        with progress.step("cli.backup_step_tables"):
            if settings.database_url:
                copy_database(settings.database_url, part)
            else:
                copy_file(settings.data_dir, part)
        back_up_trusted(settings, self._plain)
        self._add_keys()
        self._add_office(part)
        if self.office_misfit is None:  # a first attempt may have left the mark
            backups.remove(backups.sibling_path(self._plain, backups.INCOMPLETE))
        else:
            write_sidecar(self._plain, backups.INCOMPLETE, self.office_misfit.what)
        self._add_extras(part)

    def _add_keys(self) -> None:
        """Seal the keys beside the backup, and stop if it needs them and no sheet opens them."""
        settings, folder, state = self._settings, self.path.parent, self._recovery
        with write_errors(folder):
            recovery.save_keys(settings.keys_dir, folder, state=state)
        # A province's server adds the keys itself, sealed with its own code.
        needs_keys = self._move or (self._encrypted and not settings.on_province_server)
        if needs_keys and not recovery.are_saved(settings.keys_dir, folder, state):
            if self._encrypted and not state.paper_code:
                raise CannotEncrypt("backups.cannot_encrypt_sheet")
            raise BackupMismatch(folder)

    def _add_extras(self, part: Path) -> None:
        """Add a move's extras, or the recordings that fit. An incomplete backup gets neither."""
        settings = self._settings
        if self._encrypted and self._recordings:
            # Its databases are stored twice: whole, and in blocks.
            needed = 2 * sum(file.stat().st_size for file in (part, *part.glob("*")))
            with write_errors(self.path.parent):
                if self.office_misfit:
                    self._recordings.make_room(needed)
                elif self._move:
                    extras.back_up_encrypted(settings, self._plain, self._encrypted.files)
                else:
                    self._recordings.add(self._plain, needed)
        elif self._move and not self.office_misfit:
            extras.back_up(settings, self.path)

    def _add_office(self, part: Path) -> None:
        """Add the office's tables and files. A failure is kept in `office_misfit`, not raised."""
        self.office = VerifiedOffice()
        self.office_misfit = None
        try:
            self.office = add_to_backup(self._settings, part, self._plain, self._files)
        except VerificationError as misfit:
            self.office_misfit = misfit
        except NotReadable:
            self.office_misfit = VerificationError(0, "office_newer")
