"""Check the backups that really exist: whether they keep coming, and who can open them.

The audit log names every folder that was backed up to, by whichever hub, timer or command.
"""

import os
from collections.abc import Iterator
from itertools import combinations
from pathlib import Path
from typing import NamedTuple

from msgspec import json
from sqlalchemy import ColumnElement, func, select

from db.audit import audit
from hub.auth import recovery, shared_recovery
from hub.auth.audit import AuditAction
from hub.auth.backups import BackupFacts, Writer
from hub.auth.service import MINUTE
from hub.clock import localtime
from hub.record import backups, disks, installations
from office.administration.admin.backups.readable import readable_backups
from office.administration.admin.backups.status import BACKUPS_PATH
from office.administration.admin.health.findings import TRIAL, Finding, Status, ok, warning
from office.administration.admin.health.installation import Installation

HOUR = 60 * MINUTE
MAX_BACKUP_AGE = 26 * HOUR  # a daily backup passes too
MAX_PROVINCE_BACKUP_AGE = 50 * HOUR  # an idle council is backed up only about daily
MIN_INTERVAL = 20 * MINUTE  # somebody who tries the command a few times is no timer
JITTER = 5 * MINUTE  # between a timer's runs, which are logged when they end
RUNS_COMPARED = 12
_BACKED_UP = audit.c.act == AuditAction.BACKED_UP


class Run(NamedTuple):
    number: int
    at: int
    folder: Path
    facts: BackupFacts


def check_schedule(installation: Installation) -> Iterator[Finding]:
    """Check that some folder is backed up to automatically, and has a recent backup."""
    if installation.is_trial():
        yield TRIAL
        return
    last_runs = _last_runs(installation)
    folders = [run.folder for run in last_runs if _is_scheduled(installation, run)]
    if not last_runs:
        yield Finding(Status.UNUSED, "backup_nothing_yet", link=BACKUPS_PATH)
    elif not folders:
        yield warning("backup_not_automatic", BACKUPS_PATH)
    elif filled := [folder for folder in folders if _has_recent_backup(installation, folder)]:
        yield ok("backup_automatic", folders=_names(filled), hours=_max_age(installation) // HOUR)
    elif installation.settings.database_url and not any(map(_is_present, folders)):
        yield Finding(Status.SKIPPED, "backup_elsewhere", {"folders": _names(folders)})
    else:
        yield warning("backup_gone", BACKUPS_PATH, folders=_names(folders))


def check_encryption(installation: Installation) -> Iterator[Finding]:
    """Check that no folder that was backed up to holds a readable backup.

    If one is unplugged and may hold any, the check is reported as skipped.
    """
    if installation.is_trial():
        yield TRIAL
        return
    settings = installation.settings
    if not shared_recovery.read_state(settings, installation.live).encrypts:
        yield Finding(Status.UNUSED, "backup_encryption_off", link=BACKUPS_PATH)
        return
    runs = {run.folder: run for run in _last_runs(installation)}
    chosen = disks.chosen_disk(settings)
    folders = {*runs, *_failed_folders(installation), *([chosen.folder] if chosen else [])}
    present = sorted(filter(_is_present, folders))
    own = installations.installation_of(settings)
    readable = {folder: found for folder in present if (found := readable_backups(own, folder))}
    away = [folder for folder in runs if folder not in present]
    count = sum(len(installations.own_backups(settings, folder)) for folder in present)
    if readable:
        count = sum(map(len, readable.values()))
        yield warning(
            "backup_some_readable", BACKUPS_PATH, count=count, folders=_names([*readable])
        )
    elif copy := _copied_recordings(installation):
        yield warning("backup_recordings_readable", BACKUPS_PATH, folder=str(copy))
    elif unsure := [folder for folder in away if runs[folder].facts.readable != 0]:
        yield Finding(Status.SKIPPED, "backup_readable_away", {"folders": _names(unsure)})
    elif count:
        yield ok("backup_encrypted", count=count, folders=_names(present))
    elif away:
        yield Finding(Status.SKIPPED, "backup_elsewhere", {"folders": _names(away)})
    else:
        yield Finding(Status.UNUSED, "backup_nothing_yet", link=BACKUPS_PATH)


def check_sheet(installation: Installation) -> Iterator[Finding]:
    """Try the confirmed sheet's code on the keys in every folder that holds backups."""
    if installation.is_trial():
        yield TRIAL
        return
    settings = installation.settings
    state = shared_recovery.read_state(settings, installation.live)
    folders = sorted(run.folder for run in _last_runs(installation))
    away = [folder for folder in folders if not _is_present(folder)]
    used = [
        folder
        for folder in folders
        if folder not in away and installations.own_backups(settings, folder)
    ]
    if not state.paper_code or not (used or away):
        yield Finding(Status.UNUSED, "backup_sheet_unused", link=BACKUPS_PATH)
    elif shut := [folder for folder in used if not recovery.opens_keys(folder, state.paper_code)]:
        yield warning("backup_sheet_fails", BACKUPS_PATH, folders=_names(shut))
    elif away and (not used or len(state.sheets) > 1):
        yield Finding(Status.SKIPPED, "backup_sheet_away", {"folders": _names(away)})
    else:
        yield ok("backup_sheet_opens", folders=_names(used))


def _copied_recordings(installation: Installation) -> Path | None:
    """Return the chosen disk's plain copy of the recordings, which `recordings.py` once advised."""
    chosen = disks.chosen_disk(installation.settings)
    if chosen is None:
        return None
    original = installation.settings.recordings_dir
    copy = Path(chosen.mount, original.name)
    is_copy = copy.resolve() != original.resolve() and os.access(copy, os.F_OK)
    return copy if is_copy and any(map(os.path.isfile, copy.rglob("*"))) else None


def _is_scheduled(installation: Installation, last: Run) -> bool:
    """Return whether a folder is backed up to automatically: by the hub, a timer or cron."""
    settings = installation.settings
    chosen = disks.chosen_disk(settings)
    if settings.on_province_server or (chosen and chosen.folder == last.folder):
        return True
    if last.facts.writer is Writer.HUB:  # in a cluster, another hub may have chosen the disk
        is_recent = _is_on_time(installation.now - last.at, HOUR)
        return bool(settings.database_url) and is_recent and not _was_stopped(installation, last)
    runs = _runs(installation, audit.c.subject == str(last.folder), RUNS_COMPARED)
    by_timer = (run.at for run in runs if run.facts.writer is Writer.TIMER)
    if any(_is_on_time(installation.now - at, HOUR) for at in by_timer):
        return True
    # Nothing marks cron's runs, except that they come at even intervals.
    times = [run.at for run in runs if run.facts.writer in (Writer.COMMAND, Writer.TIMER)]
    return any(
        MIN_INTERVAL <= third - second <= MAX_BACKUP_AGE
        and abs((third - second) - (second - first)) <= JITTER
        and _is_on_time(installation.now - third, third - second)
        for first, second, third in combinations(sorted(times), 3)
    )


def _is_on_time(waited: int, interval: int) -> bool:
    """Return whether the next run is not yet overdue, allowing half an hour."""
    return -JITTER <= waited <= interval + HOUR // 2


def _was_stopped(installation: Installation, last: Run) -> bool:
    """Return whether an administrator has given up the backup disk since this run."""
    stopped = audit.c.detail.contains('"what":"backups.forget"')
    query = select(audit.c.number).where(audit.c.number > last.number, stopped)
    return bool(installation.audit_rows(query.limit(1)))


def _has_recent_backup(installation: Installation, folder: Path) -> bool:
    """Return whether a folder holds a recent backup of this installation, with its files."""
    settings = installation.settings
    own = installations.own_backups(settings, folder) if _is_present(folder) else []
    if not (own and backups.has_store(own[-1].path)):
        return False
    age = own[-1].age(localtime(installation.now).replace(tzinfo=None))
    limit = _max_age(installation)
    return age is not None and age.total_seconds() <= limit / 1e6


def _max_age(installation: Installation) -> int:
    return MAX_PROVINCE_BACKUP_AGE if installation.settings.on_province_server else MAX_BACKUP_AGE


def _is_present(folder: Path) -> bool:
    """Return whether a folder can be read and is not just the empty place of an unmounted disk."""
    return os.access(folder, os.R_OK | os.X_OK) and any(folder.glob("nghitruong[.-]*"))


def _last_runs(installation: Installation) -> list[Run]:
    newest = select(func.max(audit.c.number)).where(_BACKED_UP).group_by(audit.c.subject)
    return _runs(installation, audit.c.number.in_(newest))


def _runs(
    installation: Installation, wanted: ColumnElement[bool], limit: int | None = None
) -> list[Run]:
    """Return the logged backups that meet a condition, the newest first."""
    query = select(audit).where(_BACKED_UP, wanted).order_by(audit.c.number.desc()).limit(limit)
    return [
        Run(row.number, row.at, Path(row.subject), json.decode(row.detail, type=BackupFacts))
        for row in installation.audit_rows(query)
    ]


def _failed_folders(installation: Installation) -> list[Path]:
    query = select(audit.c.subject).filter_by(act=AuditAction.BACKUP_FAILED).distinct()
    return [Path(folder) for (folder,) in installation.audit_rows(query)]


def _names(folders: list[Path]) -> str:
    return ", ".join(map(str, folders))
