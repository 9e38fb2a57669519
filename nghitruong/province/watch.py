"""What the server does unasked for the whole province: back up its records, and mail failures."""

import asyncio
from contextlib import suppress

from hub.auth import recovery
from hub.catalogue.errors import describe_os_error
from hub.clock import machine_time
from hub.errors import UserError
from hub.record.backups import complete_backups
from hub.web.rendering import error_message
from nghitruong.province import records_backup
from nghitruong.province.alerts import Alerts
from nghitruong.province.council import POLL_SECONDS
from nghitruong.province.province import Province
from nghitruong.province.records import Record
from nghitruong.province.settings import ProvinceSettings
from nghitruong.province.status import failures_of

SAVE_SECONDS = 10.0  # for which a command or the server's end waits


async def keep_records_saved(province: Province) -> None:
    while True:
        await _save_records(province)
        await asyncio.sleep(POLL_SECONDS)


async def save_records(province: Province) -> None:
    """Save the records now, unless the disk hangs."""
    with suppress(TimeoutError):
        await asyncio.wait_for(asyncio.shield(_save_records(province)), SAVE_SECONDS)


async def _save_records(province: Province) -> None:
    async with province.saving:
        councils = [council.record for council in province.councils.values()]
        problem = await asyncio.to_thread(_save, province.settings, councils)
    province.limits.has_backup_disk = not (problem and problem.reason == "province.no_backup_disk")
    _set_problem(province, "records", problem)
    with suppress(OSError):
        await _notice_new_disk(province)


async def _notice_new_disk(province: Province) -> None:
    limits, folder = province.limits, await asyncio.to_thread(province.settings.backups_dir.stat)
    before, limits.backup_disk = limits.backup_disk, (folder.st_dev, folder.st_ino)
    if before in (None, limits.backup_disk):
        return
    for council in list(province.councils.values()):
        found = await asyncio.to_thread(complete_backups, council.backups)
        council.note_new_disk(found[-1].path if found else None)


def _save(settings: ProvinceSettings, councils: list[Record]) -> UserError | None:
    folder = str(settings.backups_dir)
    try:
        if not settings.has_backup_disk():
            return UserError("province.no_backup_disk", folder=folder)
        if not (code := recovery.read_code(settings.keys_dir)):
            return UserError("province.no_code", file=str(settings.keys_dir / recovery.CODE_FILE))
        records_backup.save(settings, councils, code)
    except OSError as error:
        cause = describe_os_error(settings.language, error)
        return UserError("province.records_not_saved", folder=folder, cause=cause)
    return None


async def mail_failures(province: Province) -> None:
    alerts = Alerts(province.settings)
    while True:
        await asyncio.sleep(POLL_SECONDS)
        settings = province.settings
        failures = [
            f"{council.record.name}: {failure}"
            for council in province.councils.values()
            for failure in failures_of(council, settings.language)
        ]
        if problem := province.problems.get("records"):
            failures.insert(0, error_message(settings.language, problem))
        await asyncio.to_thread(alerts.report, settings, failures, machine_time())
        cause = alerts.error and error_message(settings.language, alerts.error)
        _set_problem(
            province, "mail", UserError("province.mail_not_sent", cause=cause) if cause else None
        )


def _set_problem(province: Province, name: str, problem: UserError | None) -> None:
    if problem:
        province.problems[name] = problem
    else:
        province.problems.pop(name, None)
