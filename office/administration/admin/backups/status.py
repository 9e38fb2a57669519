"""The state of the backup disk and the recovery sheet. Reading it changes nothing."""

from contextlib import suppress

from msgspec import Struct
from sqlalchemy import Engine

from hub.auth import first_run, recovery, shared_recovery
from hub.auth.backups import Backups, last_backup
from hub.record import backups, disks
from hub.settings import Settings

BACKUPS_PATH = first_run.BACKUPS
RECOVERY_PATH = "/office/admin/recovery"


class BackupStatus(Struct, frozen=True, kw_only=True):
    disk: disks.ChosenDisk | None
    plugged: bool
    free: int  # bytes
    last: Backups  # on the chosen disk; without one, anywhere
    printed: bool
    keys_saved: bool  # the sheet is printed, and opens the current keys on the plugged-in disk
    encrypted: bool = False  # new backups are
    emptied: bool = False  # the plugged-in disk has lost its backups, or the folder of their data

    @property
    def confirmed(self) -> bool:
        """Whether the current sheet needs nothing more: it is on paper, and encryption is on."""
        return self.printed and self.encrypted


def backup_status(settings: Settings, live: Engine) -> BackupStatus:
    chosen = disks.chosen_disk(settings)
    plugged = disks.find_plugged(settings, chosen) if chosen else None
    state = shared_recovery.read_state(settings, live)
    saved = bool(chosen and plugged and recovery.are_saved(settings.keys_dir, chosen.folder, state))
    on_disk = []
    with suppress(OSError):
        on_disk = backups.list_backups(chosen.folder) if chosen and plugged else []
    last = last_backup(live, str(chosen.folder) if chosen else "")
    is_there = on_disk and backups.has_store(on_disk[-1].path)
    return BackupStatus(
        disk=chosen,
        plugged=plugged is not None,
        free=plugged.free if plugged else 0,
        last=last,
        printed=state.is_printed,
        keys_saved=state.is_printed and saved,
        encrypted=state.encrypts,
        emptied=bool(plugged and last.at and not is_there),
    )
