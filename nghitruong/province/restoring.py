"""The second step of restoring a province: bring back one council's data."""

import asyncio
from contextlib import suppress
from datetime import datetime
from pathlib import Path

from msgspec.structs import replace

from hub.auth import recovery
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.meeting.rules.day_count import HALL_ZONE
from hub.record import backups
from hub.record.installations import backups_of, note_owners, owners
from nghitruong.province import moving
from nghitruong.province.commands import CommandFailed
from nghitruong.province.council import Council
from nghitruong.province.notices import Notice
from nghitruong.province.records import Report, State

MAX_TRIES = 3  # backups of one council, if the newest are damaged
NO_BACKUP = ("cli.restore_none", "doors.recovery_other_sheet", "doors.recovery_no_keys")


async def restore(council: Council) -> list[Notice]:
    """Restore the newest sound backup. The council is served as soon as it has its data."""
    record = council.record
    if not await asyncio.to_thread(council.settings.has_backup_disk):
        raise UserError("province.no_backup_disk", folder=str(council.settings.backups_dir))
    try:
        notices = await _restore_data(council)
    except UserError as error:
        if error.reason not in NO_BACKUP:
            raise
        # Beginning anew would set aside the backups of whoever has used this folder.
        was_used = record.report.set_up or await asyncio.to_thread(holds_work, council.backups)
        if was_used and record.state is not State.MOVED:
            facts = {"council": record.territory, "folder": str(council.backups)}
            raise UserError("province.restore_no_backup", **facts) from error
        await _begin_anew(council)
        return []
    council.start()
    return notices


async def _restore_data(council: Council) -> list[Notice]:
    """Return what the technician must know of the backup that was used."""
    code = recovery.read_code(council.settings.keys_dir)
    newest = await asyncio.to_thread(newest_backups, council.backups, code)
    for skipped, backup in enumerate(newest):
        with suppress(CommandFailed):
            async with moving.staged(council, backup, code) as (prepared, losses):
                moving.install(council)
            made_at = backups.made_at(backup)
            council.update(
                must_restore=False,
                restored_from=made_at,
                backed_up_at=_microseconds(made_at) if made_at else 0,
                report=replace(prepared.report, wake_at=0),
                state=State.ACTIVE if council.record.state is State.NEW else council.record.state,
                changed=True,
            )
            older = Notice("province.restore_older", council=council.record.territory)
            return [*([older] if skipped else []), *losses.notices(council)]
    raise CommandFailed("no backup could be restored")


def holds_work(folder: Path) -> bool:
    """Return whether a folder has backups of a council that was in use."""
    return any(owner.in_use for owner in owners(folder).values())


def _microseconds(hall_time: datetime) -> int:
    return int(hall_time.replace(tzinfo=HALL_ZONE).timestamp()) * SECOND


def newest_backups(folder: Path, code: str) -> list[Path]:
    """Return the backups to try, the newest first. Raise UserError if the code opens none."""
    found = owners(folder)
    # Those of an earlier release must be read to tell whose they are, so do that only once.
    note_owners(folder, {backup.path.name: owner for backup, owner in found.items()})
    choice = moving.find_backup(folder, code)
    own = [backup.path for backup in backups_of(choice.installation, found) if backup.is_complete]
    return own[::-1][:MAX_TRIES] or [choice.path]


async def _begin_anew(council: Council) -> None:
    """It was never backed up because nobody had used it, or its data is on its own PC."""
    record = council.record
    if record.state is not State.MOVED:
        await council.run("council", "prepare", "--name", record.title)
        await asyncio.to_thread(council.free_backup_folder)
    state = State.ACTIVE if record.state is State.NEW else record.state
    council.update(must_restore=False, state=state, report=Report(), backed_up_at=0, changed=False)
    council.start()
