"""Does the work of the backup jobs, and turns failures into messages for an administrator."""

import math
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from threading import Lock

from db.engine import live_engine
from hub import progress
from hub.auth.backups import BackupFacts, Writer, record_backup
from hub.catalogue import LANGUAGES, text
from hub.clock import Clock
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR
from hub.record import disks, installations
from hub.record.backup_writer import BackupMismatch, BackupWriteError, Heads
from hub.record.dump import NoTool, ToolFailed
from hub.record.failures import ReadFailure, classify_failure
from hub.record.integrity import NotReadable
from hub.record.replay import VerificationError
from hub.record.restore import stage
from hub.settings import Settings
from office.administration.admin.backups import meter
from office.administration.admin.backups.operations import BackupRun
from office.kit.database.backup import RECHECK_SECONDS, extract
from office.kit.database.verify import VerifiedOffice
from office.kit.files.store import require_disk_space
from office.kit.jobs import Job, Outcome, Retry
from office.kit.jobs.display import in_language

KEEP = 14 * 24
WAIT_SECONDS = 1800
# The failed verifications that do not mean damage, each with the key of its message.
NO_DAMAGE = {
    "office_no_room": "backups.disk_full",
    "office_newer": "backups.newer",
    "office_busy": "backups.busy",
    "office_store_away": "backups.store_away",
}
_backing_up = Lock()  # the worker's two threads would choose the same name


def back_up(job: Job, *, move: bool = False) -> Outcome:
    """Back up to the chosen disk, one job at a time, and log a failure in the audit log."""
    folder = plugged_folder(job.settings)
    if not _backing_up.acquire(timeout=WAIT_SECONDS):
        raise Retry("backups.disk_failed")
    try:
        with (
            explain_errors(job.settings, "backups.record_damaged"),
            meter.report_progress(job, meter.MOVE if move else meter.BACKUP),
        ):
            return _back_up(job, folder, move=move)
    except Exception:
        _record(job, folder, proven=False)
        raise
    finally:
        _backing_up.release()


def _back_up(job: Job, folder: Path, *, move: bool) -> Outcome:
    copy = BackupRun(job.settings, folder, math.inf if job.owner else RECHECK_SECONDS, move=move)
    copy.take(_format_heads)
    tidied = copy.tidy(KEEP)
    if failure := copy.office_misfit or tidied.error:
        raise failure
    _record(job, folder, proven=True, facts=copy.facts(Writer.HUB))
    if move:
        return Outcome("backups.moved")
    if tidied.damaged:
        return Outcome("backups.done_damaged", {"count": len(tidied.damaged)})
    if lost := copy.office.damaged & copy.office.needed:  # they fail no backup
        return Outcome("backups.done_without", {"count": len(lost)})
    if left_out := copy.recordings_left_out:
        return Outcome("backups.done_without_recordings", {"count": left_out})
    return Outcome("backups.done")


def stage_tables(settings: Settings, backup: Path, folder: Path) -> int:
    """Write a backup's tables into an empty folder, and verify and count its sessions."""
    size = sum(file.stat().st_size for file in (backup, *backup.glob("*")))
    require_disk_space(settings, folder, 2 * size)
    with progress.step("cli.backup_step_tables"):
        sessions = stage(backup, folder)
        extract(backup, folder)
    return len(sessions)


@contextmanager
def explain_errors(settings: Settings, damaged: str) -> Iterator[None]:
    """Raise UserError for the known failures. `damaged` is the key for a failed verification."""
    try:
        yield
    except VerificationError as misfit:
        if misfit.what in NO_DAMAGE:
            raise UserError(NO_DAMAGE[misfit.what]) from misfit
        key = f"cli.misfit.{misfit.what}"
        details = {f"detail:{name}": text(name, key, **misfit.values) for name in LANGUAGES}
        raise UserError(damaged, **in_language(details, settings.language)) from misfit
    except installations.ForeignFolder as error:
        raise UserError("backups.foreign_folder") from error
    except NotReadable as error:
        raise UserError(
            "backups.newer" if error.why == "newer" else "backups.disk_failed"
        ) from error
    except (NoTool, ToolFailed) as error:
        raise UserError("backups.tool_failed", detail=str(error)) from error
    except (BackupWriteError, BackupMismatch, OSError) as error:
        cause = error.cause if isinstance(error, BackupWriteError) else error
        full = classify_failure(cause, settings.data_dir) is ReadFailure.FULL
        raise UserError("backups.disk_full" if full else "backups.disk_failed") from error


def plugged_folder(settings: Settings) -> Path:
    """Return this installation's folder on the chosen disk, or raise UserError."""
    chosen = disks.chosen_disk(settings)
    if chosen is None or disks.find_plugged(settings, chosen) is None:
        raise UserError("backups.unplugged")
    return chosen.folder


def _format_heads(sessions: Heads, office: VerifiedOffice) -> str:
    """Return the last digest of each session and of the office, one on each line."""
    lines = [f"{number} {session.head.digest.hex()}\n" for number, session in sessions.items()]
    return "".join(lines + [f"office {digest}\n" for digest in office.digests[-1:]])


def _record(job: Job, folder: Path, *, proven: bool, facts: BackupFacts | None = None) -> None:
    settings, actor = job.settings, job.owner or HUB_ACTOR
    engine = live_engine(settings.data_dir, settings.database_url)
    try:
        record_backup(engine, str(folder), Clock().now(), proven=proven, facts=facts, actor=actor)
    finally:
        engine.dispose()
