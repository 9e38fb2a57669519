"""Move a council to its own PC, or serve it from a backup."""

import asyncio
import os
import shutil
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from pathlib import Path

import msgspec
from msgspec.structs import replace

from hub.auth import keys, recovery
from hub.auth.keys import new_token, token_digest, write_private
from hub.clock import localtime, machine_time
from hub.errors import UserError
from hub.record import backups, disks
from hub.record.choosing import Choice, choose_backup
from hub.record.installations import owners
from hub.settings import FILE as SETTINGS_FILE
from hub.settings_file import format_settings, read_settings_file
from nghitruong.province.commands import run_command
from nghitruong.province.council import Council
from nghitruong.province.notices import Notice
from nghitruong.province.records import Prepared, State
from nghitruong.province.settings import GATEWAY_HOST
from office.administration.profile.rules import parse_name

STAGED = "data-incoming"


class Losses(msgspec.Struct, frozen=True):
    """What `restore --json` warns of. Earlier releases print none of it."""

    damaged: list[str] = []
    repaired: list[str] = []

    def notices(self, council: Council) -> list[Notice]:
        found = {
            "province.restore_damaged": self.damaged,
            "province.restore_repaired": self.repaired,
        }
        return [
            Notice(key, council=council.record.territory, names="; ".join(names))
            for key, names in found.items()
            if names
        ]


def default_folder(council: Council) -> Path:
    return council.settings.folder / "moves" / council.record.name


def folder_on_disk(council: Council, wanted: Path) -> Path:
    """Return a disk's usual place for backups in place of its top, or of a folder at its top.

    A PC hands that place to its own user when the disk is plugged in.
    """
    top = wanted if _is_other_disk(council, wanted) else wanted.parent
    if not _is_other_disk(council, top):
        return wanted
    place = top / disks.FOLDER
    if not os.access(place if place.exists() else top, os.W_OK):
        return wanted
    return place / (council.record.name if wanted in (top, place) else wanted.name)


def _is_other_disk(council: Council, path: Path) -> bool:
    return os.path.ismount(path) and path.stat().st_dev != council.settings.folder.stat().st_dev


def replaces_work(council: Council) -> bool:
    """Whether a backup would take the place of the data that the council last worked with."""
    return council.record.state is State.SUSPENDED and not council.record.must_restore


async def move_out(council: Council, target: Path) -> Notice:
    """Write all that a council has for its own PC, and stop serving it. Its folder stays."""
    if not recovery.is_printed(council.data / "keys"):
        raise UserError("province.no_sheet", council=council.record.territory)
    if target != default_folder(council) and not await asyncio.to_thread(target.parent.is_dir):
        raise UserError("province.no_folder", folder=str(target.parent))
    target = await asyncio.to_thread(folder_on_disk, council, target)
    async with council.stopped():
        token = new_token()
        if council.settings.exchange:
            _connect_from_outside(council, token)
        if council.settings.encrypt_backups:  # it may have been switched on since the last backup
            recovery.start_encrypting(council.data / "keys")
        await council.run("backup", target, "--make-folder", "--move")
        council.update(state=State.MOVED, token_digest=token_digest(token).hex())
    return Notice("province.moved_out", council=council.record.territory, folder=target)


async def issue_token(council: Council) -> Notice:
    """Let a council that works on its own PC use the exchange. Any earlier token ends."""
    token = new_token()
    council.update(state=State.MOVED, token_digest=token_digest(token).hex())
    facts = {"organ_id": council.record.organ_id, "url": council.settings.origin(GATEWAY_HOST)}
    return Notice("province.token", council=council.record.territory, token=token, **facts)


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


async def move_in(council: Council, source: Path, code: str, *, confirmed: bool) -> list[Notice]:
    """Restore a backup beside the council's folder, and serve it once it is verified."""
    backup = (await asyncio.to_thread(_find_moved, council, source, code)).path
    made_at = backups.made_at(backup)
    facts = {
        "council": council.record.territory,
        "backup": f"{made_at:%H:%M:%S %d/%m/%Y}" if made_at else backup.name,
    }
    replaces = replaces_work(council)
    if replaces and not confirmed:
        raise UserError("province.confirm_replace", **facts)
    async with staged(council, backup, code) as (prepared, losses), council.stopped():
        await _refuse_if_set_up(council)
        aside = install(council)
        council.set_up_link = ""
        council.update(
            state=State.ACTIVE,
            report=replace(prepared.report, wake_at=0),
            token_digest="",
            changed=True,
            must_roll_back=False,
            must_restore=False,
            failures=council.record.failures - {"backup"},
        )
        with suppress(OSError):  # the next backup reports it
            await asyncio.to_thread(council.free_backup_folder)
    done = Notice("province.restored" if replaces else "province.moved_in", folder=aside, **facts)
    return [done, *losses.notices(council)]


def _find_moved(council: Council, source: Path, code: str) -> Choice:
    return find_backup(source if source.exists() else folder_on_disk(council, source), code)


def find_backup(source: Path, code: str) -> Choice:
    """Return the newest backup that belongs to the code's keys.

    An empty council's is refused beside another's work, unless it is named itself.
    """
    choice = choose_backup(source, code)
    if not (choice.installation.in_use or backups.is_backup(source)):
        others = owners(choice.path.parent).values()
        if any(owner.in_use and not owner.is_same(choice.installation) for owner in others):
            raise UserError("doors.recovery_other_sheet")
    return choice


async def _refuse_if_set_up(council: Council) -> None:
    """Its clerk may have opened the set-up link a moment ago."""
    if (
        council.record.state is State.ACTIVE
        and council.has_data()
        and not council.record.must_restore
    ):
        output = await council.run("council", "prepare")
        if msgspec.json.decode(output, type=Prepared).report.set_up:
            raise UserError("province.cannot_move_in", council=council.record.territory)


@asynccontextmanager
async def staged(
    council: Council, backup: Path, code: str
) -> AsyncIterator[tuple[Prepared, Losses]]:
    """Restore a backup for `install`. The province's code opens any council's, so check whose."""
    settings, record, folder = council.settings, council.record, council.data.with_name(STAGED)
    try:
        await asyncio.to_thread(shutil.rmtree, folder, ignore_errors=True)
        arguments = ("restore", backup, "--keys", "--json")
        output = await run_command(settings, record, *arguments, data=folder, secret=code)
        losses = msgspec.json.decode(output, type=Losses)
        output = await run_command(settings, record, "council", "prepare", data=folder)
        prepared = msgspec.json.decode(output, type=Prepared)
        is_ours = record.is_named(*parse_name(prepared.title)) or _has_same_key(
            council.data, folder
        )
        # A council may have changed its name. In a restore, the folder's name says whose it is.
        is_own_folder = record.must_restore and backup.parent == council.backups
        if prepared.title and not (is_ours or is_own_folder):
            raise UserError(
                "province.other_council", council=record.territory, other=prepared.title
            )
        yield prepared, losses
    finally:
        await asyncio.to_thread(shutil.rmtree, folder, ignore_errors=True)


def install(council: Council) -> Path:
    """Put the staged data in place, and return where any earlier data is kept."""
    aside = council.data.with_name(f"data-before-{localtime(machine_time()):%Y%m%dT%H%M%S}")
    if council.data.exists():
        council.data.rename(aside)
    council.data.with_name(STAGED).rename(council.data)
    backups.sync_to_disk([council.data.parent])
    return aside


def _has_same_key(data: Path, other: Path) -> bool:
    """A council that has changed its name still has its key."""
    ours, theirs = (folder / "keys" / keys.FILE for folder in (data, other))
    return ours.exists() and ours.read_bytes() == theirs.read_bytes()
