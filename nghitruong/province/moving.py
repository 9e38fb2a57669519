"""Move a council to its own PC, or serve it from a backup."""

from __future__ import annotations

import asyncio
import shutil
from typing import TYPE_CHECKING

import msgspec
from msgspec.structs import replace

from hub.auth import keys, recovery
from hub.auth.keys import new_token, token_digest, write_private
from hub.clock import localtime, machine_time
from hub.meeting.base import UserError
from hub.record import backups
from hub.record.restore import find_backup, find_on_disk
from hub.settings import FILE as SETTINGS_FILE
from hub.settings_file import format_settings, read_settings_file
from nghitruong.province.commands import run_command
from nghitruong.province.notices import Notice
from nghitruong.province.records import Prepared, State
from nghitruong.province.settings import GATEWAY_HOST
from office.profile.rules import parse_name

if TYPE_CHECKING:
    from pathlib import Path

    from nghitruong.province.council import Council


def default_folder(council: Council) -> Path:
    return council.settings.folder / "moves" / council.record.name


def replaces_work(council: Council) -> bool:
    """Whether a backup would take the place of the data that the council last worked with."""
    return council.record.state is State.SUSPENDED


async def move_out(council: Council, target: Path) -> Notice:
    """Write all that a council has for its own PC, and stop serving it. Its folder stays."""
    if not recovery.is_printed(council.data / "keys"):
        raise UserError("province.no_sheet", council=council.record.territory)
    if target != default_folder(council) and not await asyncio.to_thread(target.parent.is_dir):
        raise UserError("province.no_folder", folder=str(target.parent))
    async with council.stopped():
        token = new_token()
        if council.settings.exchange:
            _connect_from_outside(council, token)
        await council.run("backup", target, "--make-folder", "--move")
        council.update(state=State.MOVED, token_digest=token_digest(token).hex())
    return Notice("province.moved_out", council=council.record.territory, folder=target)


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


async def move_in(council: Council, source: Path, code: str, *, confirmed: bool) -> Notice:
    """Restore a backup beside the council's folder, and serve it once it is verified."""
    backup = await asyncio.to_thread(_find_backup, source, code)
    made_at = backups.made_at(backup)
    facts = {
        "council": council.record.territory,
        "backup": f"{made_at:%H:%M:%S %d/%m/%Y}" if made_at else backup.name,
    }
    replaces = replaces_work(council)
    if replaces and not confirmed:
        raise UserError("province.confirm_replace", **facts)
    staged = council.data.with_name("data-incoming")
    aside = council.data.with_name(f"data-before-{localtime(machine_time()):%Y%m%dT%H%M%S}")
    try:
        prepared = await _stage(council, backup, code, staged)
        async with council.stopped():
            if council.data.exists():
                council.data.rename(aside)
            staged.rename(council.data)
            council.set_up_link = ""
            council.update(
                state=State.ACTIVE,
                report=replace(prepared.report, wake_at=0),
                token_digest="",
                changed=True,
                must_roll_back=False,
            )
    finally:
        await asyncio.to_thread(shutil.rmtree, staged, ignore_errors=True)
    return Notice("province.restored" if replaces else "province.moved_in", folder=aside, **facts)


def _find_backup(source: Path, code: str) -> Path:
    """Return the newest backup in a folder or on a disk whose keys the code opens."""
    found = find_backup(source)
    candidates = [found] if found else find_on_disk(source)
    if not candidates:
        raise UserError("cli.restore_none", source=str(source))
    return recovery.open_first(candidates, code)[0]


async def _stage(council: Council, backup: Path, code: str, staged: Path) -> Prepared:
    """The province's code opens every council's backups, so check whose this one is."""
    settings, record = council.settings, council.record
    await asyncio.to_thread(shutil.rmtree, staged, ignore_errors=True)
    await run_command(settings, record, "restore", backup, "--keys", data=staged, secret=code)
    output = await run_command(settings, record, "council", "prepare", data=staged)
    prepared = msgspec.json.decode(output, type=Prepared)
    is_ours = record.is_named(*parse_name(prepared.title)) or _has_same_key(council.data, staged)
    if prepared.title and not is_ours:
        raise UserError("province.other_council", council=record.territory, other=prepared.title)
    return prepared


def _has_same_key(data: Path, other: Path) -> bool:
    """A council that has changed its name still has its key."""
    ours, theirs = (folder / "keys" / keys.FILE for folder in (data, other))
    return ours.exists() and ours.read_bytes() == theirs.read_bytes()
