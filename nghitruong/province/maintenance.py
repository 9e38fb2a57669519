"""What the technician does to one council: prepare, suspend, upgrade or remove it."""

import asyncio
from pathlib import Path

import msgspec
from msgspec.structs import replace

from hub.clock import machine_time
from hub.errors import UserError
from hub.record.installations import own_backups
from hub.settings import Settings
from nghitruong.province.commands import CommandFailed, run_command
from nghitruong.province.council import FAILURES, Council
from nghitruong.province.records import Prepared, State
from nghitruong.province.releases import Release, version_key


async def prepare(council: Council) -> None:
    """Make a new council's databases, and a set-up link unless it has an administrator."""
    record = council.record
    output = await council.run("council", "prepare", "--name", record.title, "--link")
    prepared = msgspec.json.decode(output, type=Prepared)
    council.set_up_link = prepared.set_up_link
    if record.state is State.NEW:
        council.update(state=State.ACTIVE, report=prepared.report, work_ended_at=machine_time())
        council.start()
    elif prepared.report.set_up:
        council.update(report=replace(council.record.report, set_up=True))
        raise UserError("province.already_set_up", council=record.territory)


async def suspend(council: Council) -> None:
    async with council.stopped():
        council.update(state=State.SUSPENDED)


async def resume(council: Council) -> None:
    if not council.has_data():  # it had moved out before the server was lost
        raise UserError("province.cannot_backup", council=council.record.territory)
    if council.record.must_roll_back:
        await roll_back(council)
    council.update(state=State.ACTIVE)
    council.start()


async def back_up(council: Council) -> None:
    if not await council.back_up():
        raise CommandFailed("no backup was made")


async def upgrade(council: Council, release: Release) -> None:
    """Back up, migrate and verify. If that fails, the council goes on as it was."""
    old = council.record
    if version_key(release.version) < version_key(old.version):
        raise UserError("province.older_release", council=old.territory, version=old.version)
    new = replace(old, release=release.folder, version=release.version)
    async with council.stopped():
        await back_up(council)
        council.update(must_roll_back=True)
        try:
            await run_command(council.settings, new, "council", "prepare")
            await run_command(council.settings, new, "verify")
        except FAILURES:
            await roll_back(council)
            raise
        council.update(release=new.release, version=new.version, must_roll_back=False)


async def roll_back(council: Council) -> None:
    """Restore the backup from before an upgrade. Nobody has been served since."""
    own = await asyncio.to_thread(_newest_own, council)
    await council.run("restore", own, "--replace")
    council.update(must_roll_back=False)
    council.start()


def _newest_own(council: Council) -> Path:
    own = own_backups(Settings(data_dir=council.data), council.backups)
    return own[-1].path if own else council.backups


async def remove(council: Council) -> None:
    """Set aside the folders of a council that nobody has set up, such as one with a wrong name."""
    async with council.stopped():
        if council.data.exists():  # its clerk may have opened the link a moment ago
            output = await council.run("council", "prepare")
            if msgspec.json.decode(output, type=Prepared).report.set_up:
                raise UserError("province.cannot_remove", council=council.record.territory)
        name = f"{council.record.name}.{council.record.number}"
        if council.backups.exists():  # a later council of this name needs an empty folder
            council.backups.rename(council.backups.with_name(name))
        council.settings.removed_dir.mkdir(exist_ok=True)
        council.data.parent.rename(council.settings.removed_dir / name)
        council.record = replace(council.record, state=State.SUSPENDED, changed=False)
    await council.stop()
