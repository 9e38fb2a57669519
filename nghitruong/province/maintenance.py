"""What the technician does to one council: prepare, suspend, upgrade and move it."""

from __future__ import annotations

import asyncio
import shutil
from typing import TYPE_CHECKING

import msgspec
from msgspec.structs import replace

from hub.auth import recovery
from hub.auth.keys import new_token, token_digest, write_private
from hub.clock import localtime, machine_time
from hub.meeting.base import UserError
from hub.settings import FILE as SETTINGS_FILE
from hub.settings_file import format_settings, read_settings_file
from nghitruong.province.commands import CommandFailed, run_command
from nghitruong.province.council import FAILURES
from nghitruong.province.records import Prepared, State
from nghitruong.province.releases import version_key
from nghitruong.province.settings import GATEWAY_HOST

if TYPE_CHECKING:
    from pathlib import Path

    from nghitruong.province.council import Council
    from nghitruong.province.releases import Release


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
    await council.run("restore", council.backups, "--replace")
    council.update(must_roll_back=False)
    council.start()


async def move_out(council: Council, target: Path) -> None:
    """Write all that a council has for its own PC, and stop serving it. Its folder stays."""
    if not recovery.is_printed(council.data / "keys"):
        raise UserError("province.no_sheet", council=council.record.territory)
    async with council.stopped():
        token = new_token()
        if council.settings.exchange:
            _connect_from_outside(council, token)
        await council.run("backup", target, "--make-folder", "--move")
        council.update(state=State.MOVED, token_digest=token_digest(token).hex())


def _connect_from_outside(council: Council, token: str) -> None:
    """The backup carries these settings to the PC. Here, the environment overrides them."""
    file = council.data / SETTINGS_FILE
    values = {name: setting.value for name, setting in read_settings_file(file, {}).items()} | {
        "exchange_organ_id": council.record.organ_id,
        "exchange_protocol": "simple",
        "exchange_url": council.settings.origin(GATEWAY_HOST),
        "exchange_allow_http": council.settings.scheme == "http",
        "exchange_token": token,
    }
    write_private(file, format_settings(values))


async def move_in(council: Council, source: Path, code: str) -> None:
    """Restore a backup beside the council's folder, and serve it once it is verified."""
    record = council.record
    staged = council.data.with_name("data-incoming")
    await asyncio.to_thread(shutil.rmtree, staged, ignore_errors=True)
    await run_command(
        council.settings, record, "restore", source, "--keys", data=staged, secret=code
    )
    output = await run_command(council.settings, record, "council", "prepare", data=staged)
    report = msgspec.json.decode(output, type=Prepared).report
    async with council.stopped():
        if council.data.exists():
            aside = f"data-before-{localtime(machine_time()):%Y%m%dT%H%M%S}"
            council.data.rename(council.data.with_name(aside))
        staged.rename(council.data)
        council.set_up_link = ""
        council.update(
            state=State.ACTIVE,
            report=replace(report, wake_at=0),
            token_digest="",
            changed=True,
            must_roll_back=False,
        )
