"""Record backups in the audit log, so that the technician sees the latest one."""

from enum import StrEnum
from pathlib import Path

from msgspec import Struct, structs
from sqlalchemy import Engine, func, select

from db.audit import audit
from db.engine import write
from hub.auth.audit import ActingUser, AuditAction, record_audit
from hub.meeting.base import HUB_ACTOR

ACTIONS = {True: AuditAction.BACKED_UP, False: AuditAction.BACKUP_FAILED}
TRIAL_ACTIONS = {True: AuditAction.RESTORE_TRIED, False: AuditAction.RESTORE_TRIAL_FAILED}


class Backups(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The time of the last verified backup, and whether one has failed since."""

    at: int | None = None
    failed: bool = False
    trial_failed: bool = False  # the last trial of a restore since that backup


class Writer(StrEnum):
    """What has made a backup."""

    HUB = "hub"
    TIMER = "timer"
    COMMAND = "command"


class BackupFacts(Struct, frozen=True, kw_only=True):
    """What the log says of a backup. The defaults stand for an entry of an earlier version."""

    writer: Writer | None = None
    encrypted: bool = False
    readable: int | None = None  # the unencrypted backups that its folder was left with


def record_backup(
    engine: Engine,
    folder: str,
    now: int,
    *,
    proven: bool,
    facts: BackupFacts | None = None,
    actor: str = HUB_ACTOR,
) -> None:
    """Record a successful or failed backup."""
    detail = structs.asdict(facts) if facts else {}
    detail = {name: value for name, value in detail.items() if value is not None}
    with write(engine) as connection:
        record_audit(connection, ACTIONS[proven], ActingUser(actor, ""), folder, now, **detail)


def record_trial(engine: Engine, folder: str, now: int, *, passed: bool, actor: str) -> None:
    """Record whether the newest backup in a folder could be restored when it was tried."""
    with write(engine) as connection:
        record_audit(connection, TRIAL_ACTIONS[passed], ActingUser(actor, ""), folder, now)


def backed_up_folders(engine: Engine) -> list[Path]:
    """Return every folder that a hub, timer or command has backed up to."""
    query = select(audit.c.subject).filter_by(act=AuditAction.BACKED_UP).distinct()
    with engine.connect() as connection:
        return sorted(map(Path, connection.scalars(query)))


def last_backup(engine: Engine, folder: str = "") -> Backups:
    """Return the status of the backups to one folder, or to any."""
    # Order by number: the clock may have been wrong for any entry.
    actions = [*ACTIONS.values(), *TRIAL_ACTIONS.values()]
    newest = select(func.max(audit.c.number)).where(audit.c.act.in_(actions))
    if folder:
        newest = newest.where(audit.c.subject == folder)
    query = select(audit.c.act, audit.c.at).where(audit.c.number.in_(newest.group_by(audit.c.act)))
    with engine.connect() as connection:
        last = {row.act: row.at for row in connection.execute(query.order_by(audit.c.number))}
    backups = [action for action in last if action in ACTIONS.values()]
    verdicts = [action for action in last if action != AuditAction.BACKUP_FAILED]
    return Backups(
        at=last.get(AuditAction.BACKED_UP),
        failed=backups[-1:] == [AuditAction.BACKUP_FAILED],
        trial_failed=verdicts[-1:] == [AuditAction.RESTORE_TRIAL_FAILED],
    )
