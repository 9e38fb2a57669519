"""Says how old the newest proven copy in a folder is."""

import json
from contextlib import suppress
from datetime import timedelta
from pathlib import Path

import psycopg
from sqlalchemy.exc import DBAPIError

from hub.catalogue import text
from hub.record import backups
from hub.record.installations import backups_of, installation_of, owners
from nghitruong.cli import CommandError, load_settings, terminal_language

OLD = 1


def backups_in(data: Path, folder: Path) -> list[backups.Backup]:
    """Return the installation's backups; all of them where there is no record to compare with."""
    with suppress(DBAPIError, psycopg.Error, CommandError):
        installation = installation_of(load_settings(data))
        if installation.is_known:
            return backups_of(installation, owners(folder))
    return backups.list_backups(folder)


def newest(data: Path, folder: Path) -> str:
    """Say how old the newest good copy in a folder is."""
    known = [backup for backup in backups_in(data, folder) if backup.is_complete]
    if not known:
        return text(terminal_language(), "cli.backup_none", to=folder)
    return format_age(known[-1])


def format_age(backup: backups.Backup) -> str:
    """Say how old a copy is, in the largest units that mean something."""
    age = backup.age(backups.hour_now())
    if age is None:
        return text(terminal_language(), "cli.backup_age_unknown", copy=backup.path)
    minutes = int(age.total_seconds()) // 60
    days, hours = divmod(minutes // 60, 24)
    unit = "days" if days else "hours" if hours else "minutes"
    about = {"copy": backup.path, "days": days, "hours": hours, "minutes": minutes % 60}
    return text(terminal_language(), f"cli.backup_age_{unit}", **about)


def report_age(data: Path, folder: Path, hours: int, *, as_json: bool) -> int:
    """Say how old the newest copy is; 1 when that is too old or not known, or there is none."""
    own = backups_in(data, folder)
    known = [backup for backup in own if backup.is_complete]
    age = known[-1].age(backups.hour_now()) if known else None
    fresh = age is not None and age <= timedelta(hours=hours)
    failed = [str(backup.path) for backup in own[-1:] if not backup.is_complete]
    if as_json:
        last = known[-1] if known else None
        seconds = None if age is None else int(age.total_seconds())
        facts = {"copy": str(last.path) if last else None, "seconds": seconds, "fresh": fresh}
        print(json.dumps({**facts, "incomplete": failed[0]} if failed else facts))
    else:
        print(newest(data, folder))
        if failed:
            print(text(terminal_language(), "cli.backup_incomplete", copy=failed[0]))
    return 0 if fresh else OLD
