"""Installs the backup that was confirmed on the first-run page, before the hub opens its record.

Every step can be repeated, so after a power cut the next start finishes the work.
"""

import shutil
from contextlib import suppress
from pathlib import Path

from hub.auth import keys, recovery
from hub.record import backups, disks, installations
from hub.record.restore import install_record
from hub.record.transfer import TransferError
from hub.settings import FILE, Settings
from nghitruong.cli.restore import fill_database, lock_folder
from office.administration.admin.backups import extras
from office.administration.admin.backups.restoring import (
    MOUNT_FILE,
    REPLACE_ACCOUNTS_FILE,
    is_empty,
)
from office.administration.admin.backups.trusted import restore_trusted
from office.kit.database.backup import backup_store, copy_office, has_changes

BEGUN = "begun"


def install_confirmed(settings: Settings) -> None:
    """Install the backup, unless somebody has used the installation since it was confirmed."""
    staged = settings.data_dir / recovery.CONFIRMED
    scratch = settings.data_dir / recovery.PREPARING
    with lock_folder(settings.data_dir):
        replace_accounts = (staged / REPLACE_ACCOUNTS_FILE).exists()
        if (staged / BEGUN).exists() or is_empty(settings, ignore_accounts=replace_accounts):
            _install_record(settings, staged, scratch)
            _install_rest(settings, staged)
        backups.remove(scratch)
        staged.rename(scratch)
        backups.sync_to_disk([settings.data_dir])
        backups.remove(scratch)


def _install_record(settings: Settings, staged: Path, scratch: Path) -> None:
    (staged / BEGUN).touch()
    backups.sync_to_disk([staged])
    if settings.database_url:
        _fill_database(settings, staged)
        return
    backups.remove(scratch)
    scratch.mkdir(mode=0o700)
    for file in staged.glob("*.sqlite3*"):
        backups.sync_to_disk([shutil.copyfile(file, scratch / file.name)])
    install_record(scratch, staged, settings.data_dir)


def _fill_database(settings: Settings, staged: Path) -> None:
    try:
        fill_database(settings, staged, staged)
    except TransferError as error:
        if error.why != "cli.copy_not_empty":
            raise
        # An interrupted start has committed the sessions, but perhaps not the office.
        if not has_changes(settings.data_dir, settings.database_url):
            with copy_office(backup_store(staged), settings, staged):
                pass


def _install_rest(settings: Settings, staged: Path) -> None:
    key_files = {file.name: file.read_bytes() for file in (staged / "keys").iterdir()}
    recovery.install_keys(settings.keys_dir, key_files)
    backups.sync_to_disk([settings.keys_dir])
    restore_trusted(settings, staged)
    extras.install(staged, settings)
    if (staged / FILE).exists():
        keys.write_private(settings.data_dir / FILE, (staged / FILE).read_bytes())
    mount = Path((staged / MOUNT_FILE).read_text("utf-8"))
    if mount in (disk.mount for disk in disks.detect_disks(settings)):
        with suppress(OSError):  # a write-protected disk; the health page asks for another
            name = installations.folder_name(settings, mount / disks.FOLDER)
            disks.choose_disk(settings, mount, name)
