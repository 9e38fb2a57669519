"""The first step of restoring a province: put its settings, records and trays in place.

Each council is left marked `must_restore`, so nothing serves it until `restoring` has its data.
"""

import asyncio
import shutil
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from msgspec.structs import replace

from db.engine import LIVE_FILE
from hub.auth import recovery
from hub.auth.keys import write_private
from hub.clock import localtime, machine_time
from hub.errors import UserError
from hub.record.backups import sync_to_disk
from hub.settings_file import format_settings
from hub.web.rendering import format_timestamp
from nghitruong.province import commands, old_disk, records, records_backup, releases
from nghitruong.province import settings as province_settings
from nghitruong.province.notices import Notice
from nghitruong.province.province import Province
from nghitruong.province.records import Record, State
from nghitruong.province.records_backup import Saved
from nghitruong.province.restoring import holds_work
from nghitruong.province.settings import ProvinceSettings

# nginx is configured with them, and a running server listens by them.
ADDRESS_SETTINGS = ("domain", "scheme", "port", "sockets_at")


class Plan(NamedTuple):
    values: dict[str, object]  # of province.toml
    settings: ProvinceSettings
    code: str
    saved: Saved
    is_continued: bool  # the folder holds this province already
    unknown: list[Record]  # councils that were added here, and that the disk does not know
    notices: list[Notice]


def find_backups(disk: Path, code: str) -> Path:
    """Return the province's folder of backups, which may be up to two levels below `disk`."""
    if not disk.is_dir():
        raise UserError("province.no_folder", folder=str(disk))
    folders = [disk, *sorted(disk.glob("*/")), *sorted(disk.glob("*/*/"))]
    copies = []
    for folder in folders:
        with suppress(OSError):
            if saved := records_backup.read(folder, code):
                copies.append((saved.at, folder))
    if copies:
        return max(copies)[1]
    if older := [folder for folder in folders if old_disk.council_folders(folder, code)]:
        return older[0]
    raise UserError("province.restore_nothing", folder=str(disk), sheet=recovery.sheet_number(code))


def make_plan(folder: Path, disk: Path, code: str, *, confirmed: bool) -> Plan:
    """Read the disk and change nothing. Raise UserError if the restore must not begin."""
    backups_dir = find_backups(disk.resolve(), code)
    values = province_settings.read_values(folder)
    present = province_settings.parse(folder, values) if values else None
    added = sorted(records.read_all(folder / "councils"), key=lambda record: record.number)
    is_continued = bool(present and recovery.read_code(present.keys_dir) == code)
    in_use = [one.territory for one in added if one.report.set_up and not one.must_restore]
    if in_use and not (is_continued or confirmed):
        raise UserError("province.restore_in_use", councils=", ".join(in_use))
    if saved := records_backup.read(backups_dir, code):
        notices = [Notice("province.restore_records", time=format_timestamp(saved.at))]
        if records_backup.has_damaged_copy(backups_dir, code):
            notices.append(Notice("province.restore_records_repaired"))
        values = values if is_continued else _merge_settings(saved, values, present, notices)
    elif present:
        saved = Saved(councils=old_disk.rebuild_records(present, backups_dir, code, added))
        notices = [Notice("province.restore_old_disk")]
    elif records_backup.is_damaged(backups_dir, code):
        raise UserError("province.restore_records_damaged")
    else:
        raise UserError("province.restore_needs_init")
    if not (present and present.backups_dir.resolve() == backups_dir):
        values = values | {"backups_at": str(backups_dir)}
    settings = province_settings.parse(folder, values)
    was_restored = any(record.must_restore or record.restored_from for record in added)
    if is_continued and not (was_restored or _missing(settings, saved.councils)):
        raise UserError("province.restore_same")  # perhaps the code that `init` has just printed
    if not any(record.report.set_up for record in saved.councils):
        _refuse_other_code(backups_dir, code, saved.councils)
    unknown = [
        record
        for record in added
        if record.number
        and not any(one.is_named(record.level, record.place) for one in saved.councils)
    ]
    return Plan(
        values, settings, code, saved, is_continued, [] if is_continued else unknown, notices
    )


def is_done(plan: Plan) -> bool:
    """Return whether an earlier restore has left nothing to do."""
    settings = plan.settings
    return (
        plan.is_continued
        and plan.values == province_settings.read_values(settings.folder)
        and not _missing(settings, plan.saved.councils)
        and not any(record.must_restore for record in records.read_all(settings.councils_dir))
    )


def _refuse_other_code(backups_dir: Path, code: str, councils: list[Record]) -> None:
    """A server that was set up before restoring has left its own, empty province on the disk."""
    opened = old_disk.council_folders(backups_dir, code)
    folders = (backups_dir / record.name for record in councils)
    if other := [one.name for one in folders if one not in opened and holds_work(one)]:
        raise UserError("province.restore_other_code", councils=", ".join(other))


def _merge_settings(
    saved: Saved, given: dict[str, object], present: ProvinceSettings | None, notices: list[Notice]
) -> dict[str, object]:
    """What the technician has set on this server wins, except for who the province is."""
    with TemporaryDirectory() as scratch:
        Path(scratch, province_settings.FILE).write_bytes(saved.settings)
        old = province_settings.read_values(Path(scratch))
    if present is None:
        return old
    if present.domain != old.get("domain"):
        notices.append(Notice("province.restore_domain", old=old.get("domain"), new=present.domain))
    kept = {name: old[name] for name in old if name not in ADDRESS_SETTINGS}
    return kept | given | {name: old[name] for name in ("name", "organ_id") if name in old}


async def take_over(province: Province, disk: Path, code: str, *, confirmed: bool) -> None:
    """Begin or continue a restore in a running server."""
    async with province.saving:  # its own records must not be saved over those on the disk
        folder = province.settings.folder
        plan = await asyncio.to_thread(make_plan, folder, disk, code, confirmed=confirmed)
        waiting = all(one.must_restore for one in _missing(plan.settings, plan.saved.councils))
        if plan.is_continued and waiting and plan.values == province_settings.read_values(folder):
            province.restore_waiting()  # without stopping the councils that are back
            return
        for council in province.councils.values():
            if council.hub.running and council.is_sitting():
                raise UserError("province.in_sitting", council=council.record.territory)
        await province.stop()
        try:
            province.notices.extend(await asyncio.to_thread(apply_plan, plan))
        finally:
            province.load(province_settings.load(folder))
            province.start()


def apply_plan(plan: Plan) -> list[Notice]:
    """Nothing may serve the folder meanwhile. The code is stored last, and marks the end."""
    settings = plan.settings
    notices = [] if plan.is_continued else [*plan.notices, *_set_aside(settings)]
    if not (plan.is_continued and settings.exchange_dir.exists()):
        notices += _restore_trays(plan)
    for record in plan.saved.removed:
        records.save(settings.removed_dir, record, f"{record.name}.{record.number}")
    release = next(iter(releases.installed(settings)), releases.own_release())
    for record in _missing(settings, plan.saved.councils):
        # Data that has only lost its record is newer than any backup.
        has_data = (commands.data_dir(settings, record) / LIVE_FILE).exists()
        waiting = replace(
            record,
            release=release.folder,
            version=release.version,
            failures=frozenset(),
            must_roll_back=False,
            must_restore=not has_data,
            restored_from=None,
        )
        records.save(settings.councils_dir, waiting)
    _add_again(settings, plan.unknown)
    if province_settings.read_values(settings.folder) != plan.values:
        write_private(settings.folder / province_settings.FILE, format_settings(plan.values))
    sync_to_disk([*settings.councils_dir.glob("*/"), *settings.folder.glob("*/"), settings.folder])
    write_private(settings.keys_dir / recovery.CODE_FILE, plan.code.encode())
    return notices


def _missing(settings: ProvinceSettings, councils: list[Record]) -> list[Record]:
    """A council that has its record and its data here is never replaced."""
    here = {record.name: record for record in records.read_all(settings.councils_dir)}
    removed = {record.number for record in records.read_all(settings.removed_dir)}

    def is_whole(record: Record) -> bool:
        has_data = (commands.data_dir(settings, record) / LIVE_FILE).exists()
        return has_data or record.state is State.MOVED

    return [
        here.get(record.name, record)
        for record in councils
        if record.number not in removed
        and not (record.name in here and is_whole(here[record.name]))
    ]


def _add_again(settings: ProvinceSettings, unknown: list[Record]) -> None:
    """Their numbers and identifiers may belong to restored councils."""
    province = Province(settings)
    for record in unknown:
        taken = {council.record.organ_id for council in province.councils.values()}
        organ_id = "" if record.organ_id in taken else record.organ_id
        province.register(record.level, record.place, organ_id).update(must_restore=True)


def _set_aside(settings: ProvinceSettings) -> list[Notice]:
    """Keep what `init` and `add` have made."""
    aside = settings.folder / f"before-restore-{localtime(machine_time()):%Y%m%dT%H%M%S%f}"
    folders = (
        settings.keys_dir,
        settings.councils_dir,
        settings.removed_dir,
        settings.exchange_dir,
    )
    if not (present := [folder for folder in folders if folder.exists()]):
        return []
    aside.mkdir(mode=0o700)
    with suppress(FileNotFoundError):
        shutil.copy(settings.folder / province_settings.FILE, aside)
    for folder in present:
        folder.rename(aside / folder.name)
    return [Notice("province.restore_aside", folder=aside)]


def _restore_trays(plan: Plan) -> list[Notice]:
    settings, notices = plan.settings, []
    settings.exchange_dir.mkdir(exist_ok=True)
    for package in plan.saved.packages:
        try:
            content = records_backup.read_package(settings.backups_dir, plan.code, package)
        except OSError, ValueError:
            notices.append(Notice("province.restore_package", name=package.name, to=package.tray))
        else:
            write_private(settings.exchange_dir / package.tray / package.name, content)
    if restored := len(plan.saved.packages) - len(notices):
        notices.append(Notice("province.restore_trays", count=restored))
    return notices
