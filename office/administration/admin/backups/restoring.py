"""Prepare a backup for an empty installation, while its hub serves the page that shows progress.

This runs in a thread, because a job would store the keys in the database that it replaces.
`nghitruong.cli.recovery` installs the result when the hub starts again.
"""

import logging
import os
from collections.abc import Sequence
from contextlib import AbstractContextManager, suppress
from dataclasses import replace
from datetime import datetime
from pathlib import Path
from threading import Lock, Thread
from typing import NamedTuple

from sqlalchemy import Connection, select

from db.accounts import account
from db.engine import live_engine, read_only_engine, write
from hub import progress
from hub.auth import keys, links, recovery
from hub.auth.audit import ActingUser, AuditAction, record_audit
from hub.auth.key_history import used_keys
from hub.auth.service import AuthService
from hub.clock import Clock
from hub.errors import UserError
from hub.meeting.people import Role
from hub.record import backups, disks
from hub.record.choosing import choose_among, open_backup
from hub.record.folder import RecordLocation, sessions
from hub.record.packing import repaired_parts, unpacked
from hub.record.restore import has_links
from hub.settings import Settings
from office.administration.admin.backups import extras, meter
from office.administration.admin.backups.damage import verify_for_restore
from office.administration.admin.backups.portable import forget_old_place, stage_settings
from office.administration.admin.backups.repeating.newer import replaced_places
from office.administration.admin.backups.repeating.staged import catch_up
from office.administration.admin.backups.trusted import restore_trusted
from office.administration.admin.backups.work import explain_errors, stage_tables
from office.kit.database.backup import backup_store, copy_files, has_changes, verify_office
from office.kit.files.store import open_store

log = logging.getLogger(__name__)

MAX_LISTED = 1000
MOUNT_FILE = "mount"
REPLACE_ACCOUNTS_FILE = "replace-accounts"


class Source(NamedTuple):
    mount: Path
    path: Path
    at: datetime

    @property
    def id(self) -> str:
        return disks.path_id(self.path)


def is_empty(settings: Settings, *, ignore_accounts: bool = False) -> bool:
    """Return whether the installation has no password, no session and no office work.

    Accounts can be ignored only in a data folder, where a restore keeps the replaced record.
    """
    replaceable = ignore_accounts and not settings.database_url
    engine = read_only_engine(settings.data_dir, settings.database_url)
    try:
        with engine.connect() as connection:
            has_password = connection.scalar(
                select(account.c.person).where(account.c.password.is_not(None))
            )
        if has_password and not replaceable:
            return False
        if sessions(RecordLocation(engine, settings.keys_dir)):
            return False
    finally:
        engine.dispose()
    return not has_changes(settings.data_dir, settings.database_url)


def find_sources(settings: Settings) -> list[Source]:
    """Return the backups on the detected disks, the newest of each folder first."""
    folders = [
        _sources_in(disk.mount, folder)
        for disk in disks.detect_disks(settings)
        for folder in disks.backup_folders(disk.mount)
    ]
    newest_first = sorted(filter(None, folders), key=lambda found: found[0].at, reverse=True)
    return [source for found in newest_first for source in found[:MAX_LISTED]]


def unreadable_folders(settings: Settings) -> list[Path]:
    """Return the folders of the detected disks that may hold backups, but are closed to the hub."""
    mounts = (disk.mount for disk in disks.detect_disks(settings))
    return [folder for mount in mounts for folder in disks.unreadable_folders(mount)]


def _sources_in(mount: Path, folder: Path) -> list[Source]:
    """Return a folder's complete backups that hold no links, the newest first."""
    with suppress(OSError):
        known = reversed(backups.complete_backups(folder))
        return [
            Source(mount, backup.path, backup.at) for backup in known if not has_links(backup.path)
        ]
    return []


def unlock(sources: list[Source], code: str) -> tuple[Source, dict[str, bytes]]:
    """Choose the backup to restore, and return it with the key files that the code decrypts.

    Of several backups, it is the newest that belongs to those keys.
    """
    by_path = {source.path: source for source in sources}
    try:
        if len(sources) == 1:
            choice = open_backup(sources[0].path, code)
        else:
            choice = choose_among(dict.fromkeys(path.parent for path in by_path), code)
    except UserError as error:
        if error.reason == "cli.restore_shared":
            raise UserError("backups.shared") from error
        raise
    if choice.path not in by_path:
        raise UserError("backups.unplugged")
    return by_path[choice.path], choice.key_files


def _administrators(connection: Connection) -> dict[str, str]:
    """Return the name and login of each open administrator's account, by person."""
    query = select(account).where(
        account.c.standing.contains(Role.ADMINISTRATOR), ~account.c.closed
    )
    rows = connection.execute(query.order_by(account.c.login))
    return {row.person: f"{row.name} ({row.login})" for row in rows}


def log_restore(connection: Connection, holder: ActingUser, backup: Path) -> None:
    action = AuditAction.ADMINISTERED
    record_audit(connection, action, holder, backup.name, Clock().now(), what="backups.restore")


class Preparation(Thread):
    """Verifies a backup, copies its files into the store, and stages the rest."""

    def __init__(
        self,
        settings: Settings,
        source: Source,
        key_files: dict[str, bytes],
        acting_user: ActingUser,
        damaged_seals: Sequence[str] = (),
    ) -> None:
        super().__init__(name="restore", daemon=True)
        self._settings = settings
        self._key_files = key_files
        self._acting_user = acting_user
        self._folder = settings.data_dir / recovery.PREPARING
        self.source = source
        self.meter = meter.Meter(meter.RESTORE_ALL)
        self.counts: dict[str, int] = {}
        self.skipped_settings: list[str] = []
        self.extras = extras.Staged()
        self.damaged: list[str] = []
        self.newly_damaged: list[str] = []
        self.repaired = [*damaged_seals]  # what was read from a second copy
        self.administrators: dict[str, str] = {}  # names by person
        self.set_up_token = ""
        self.error: UserError | None = None

    def run(self) -> None:
        """Prepare the backup. Set `counts` on success; on failure set `error` and clean up."""
        backups.remove(self._folder)
        try:
            with (
                explain_errors(self._settings, "backups.restore_damaged"),
                progress.listen(self.meter.follow),
                self.unpacked() as backup,
            ):
                counts = self.verify(backup)
                self._catch_up()
                self._bring_files(backup)
                self.counts = counts
            return
        except UserError as error:
            self.error = error
        except Exception as error:
            log.exception("the backup was not prepared")
            self.error = UserError("jobs.fault", error=type(error).__name__)
        backups.remove(self._folder)

    def issue_set_up_link(self, auth: AuthService, person: str, now: int) -> None:
        """Let an administrator of the backup choose a new password and phone after the restore."""
        if person not in self.administrators or not self._folder.exists():
            return
        engine = live_engine(self._folder)
        try:
            staged = replace(auth, engine=engine)
            self.set_up_token = links.issue(
                staged, person, links.Purpose.SET_UP, self._acting_user, now
            )
        finally:
            engine.dispose()

    def confirm(self, *, replace_accounts: bool) -> None:
        """Let the next start of the hub install the backup."""
        with suppress(FileNotFoundError):  # the button was pressed twice
            if replace_accounts:
                (self._folder / REPLACE_ACCOUNTS_FILE).touch()
                backups.sync_to_disk([self._folder])
            self._folder.rename(self._settings.data_dir / recovery.CONFIRMED)
        backups.sync_to_disk([self._settings.data_dir])

    def unpacked(self) -> AbstractContextManager[Path]:
        """Open the backup with the keys that the sheet has given, and with no others."""
        return unpacked(self.source.path, recovery.key_in(self._key_files), repair=True)

    def verify(self, backup: Path) -> dict[str, int]:
        """Stage the tables, keys and settings, and read every file. Return the backup's counts."""
        staged = Settings(data_dir=self._folder)
        session_count = stage_tables(self._settings, backup, self._folder)
        office, (self.damaged, self.newly_damaged) = verify_for_restore(backup, self._folder)
        self.repaired += repaired_parts(self.source.path, backup)
        if self._key_files:  # only a trial goes on without them
            recovery.install_keys(staged.keys_dir, self._key_files)
            self._check_and_log(keys.load_key(staged.keys_dir, {}))
        restore_trusted(staged, backup)
        self.skipped_settings = stage_settings(self._settings, backup, self._folder)
        return {"sessions": session_count, "files": len(office.needed)}

    def _catch_up(self) -> None:
        catch_up(self._folder, self.source.path, replaced_places(self._settings))
        with read_only_engine(self._folder, idle=True).connect() as connection:
            self.administrators = _administrators(connection)

    def _bring_files(self, backup: Path) -> None:
        copy_files(backup_store(backup), self._settings, self._folder)
        # The disk may have been pulled out while its files were copied.
        verify_office(open_store(self._settings), self._folder, skip_marked=True)
        source = backup if backups.is_encrypted(self.source.path) else self.source.path
        if extras.latest_move(source):
            self.skipped_settings += forget_old_place(self._folder)
        self.extras = extras.stage(source, self._settings, self._folder)
        (self._folder / MOUNT_FILE).write_bytes(bytes(self.source.mount))
        backups.sync_to_disk([*self._folder.rglob("*"), self._folder])

    def _check_and_log(self, key: keys.Key) -> None:
        """Refuse keys that do not belong to the record, and note the restore in its audit log."""
        if keys.VARIABLE in os.environ and not keys.load_key(self._folder).can_unseal(
            key.seal(b"")
        ):
            raise UserError("backups.key_fixed")
        engine = live_engine(self._folder)
        try:
            with write(engine) as connection:
                used = used_keys(connection)
                log_restore(connection, self._acting_user, self.source.path)
        finally:
            engine.dispose()
        if used and used.isdisjoint(known.fingerprint for known in key.with_fallbacks):
            raise UserError("doors.recovery_other_sheet")


_preparations: dict[Path, Preparation] = {}
_starting = Lock()


def current(settings: Settings) -> Preparation | None:
    return _preparations.get(settings.data_dir)


def start(settings: Settings, preparation: Preparation) -> None:
    """Start a preparation, unless another is running."""
    with _starting:
        earlier = current(settings)
        if earlier is None or not earlier.is_alive():
            preparation.start()
            _preparations[settings.data_dir] = preparation
