"""Try a restore as a new PC would make it, with nothing but the disk and the recovery sheet."""

from pathlib import Path
from tempfile import TemporaryDirectory

from msgspec import structs

from db.engine import live_engine
from hub.auth import recovery
from hub.auth.audit import ActingUser
from hub.auth.backups import record_trial
from hub.clock import Clock
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR
from hub.record import backups, installations
from office.administration.admin.backups import extras, meter, restoring
from office.administration.admin.backups.operations import recovery_state
from office.administration.admin.backups.work import explain_errors, plugged_folder
from office.kit.jobs import Job, Outcome

# The errors that are the backup's fault, and not this machine's.
UNRESTORABLE = ("backups.trial_damaged", "backups.trial_locked")


def try_restore(job: Job) -> Outcome:
    """Try a restore from the chosen disk, and log the result where the backups are logged."""
    folder = plugged_folder(job.settings)
    try:
        outcome = _try_restore(job, folder)
    except UserError as error:
        if error.reason in UNRESTORABLE:
            _record(job, folder, passed=False)
        raise
    _record(job, folder, passed=True)
    return outcome


def _record(job: Job, folder: Path, *, passed: bool) -> None:
    engine = live_engine(job.settings.data_dir, job.settings.database_url)
    try:
        actor = job.owner or HUB_ACTOR
        record_trial(engine, str(folder), Clock().now(), passed=passed, actor=actor)
    finally:
        engine.dispose()


def _try_restore(job: Job, folder: Path) -> Outcome:
    """Run a restore's steps in a temporary folder, stopping before files are copied."""
    settings = job.settings
    own = [backup.path for backup in installations.own_backups(settings, folder)]
    sources = [source for source in restoring.find_sources(settings) if source.path in own]
    if not sources:
        raise UserError("backups.none_yet")
    state = recovery_state(settings)
    code = state.paper_code or state.code
    source, key_files = _unlock(sources, code)
    with (
        explain_errors(settings, "backups.trial_damaged"),
        meter.report_progress(job, meter.RESTORE),
        TemporaryDirectory(prefix="nghitruong-") as scratch,
    ):
        new_pc = structs.replace(settings, data_dir=Path(scratch))
        seals = recovery.damaged_seals(folder, code)
        hub = ActingUser(HUB_ACTOR, "")
        counts = _verify(restoring.Preparation(new_pc, source, key_files, hub, seals))
    if not key_files:
        return Outcome("backups.tried_without_keys", {**counts})
    key = "backups.tried_with_sheet" if state.paper_code else "backups.tried_unconfirmed"
    return Outcome(key, {**counts, "number": recovery.sheet_number(code)})


def _unlock(
    sources: list[restoring.Source], code: str
) -> tuple[restoring.Source, dict[str, bytes]]:
    """Return the newest backup with the keys that the sheet opens. A plain one may have none."""
    try:
        return restoring.unlock(sources[:1], code)
    except UserError as error:
        if backups.is_encrypted(sources[0].path):
            raise UserError("backups.trial_locked") from error
        return sources[0], {}


def _verify(preparation: restoring.Preparation) -> dict[str, int]:
    """Verify a backup and return its counts.

    Any damage is an error here, even where a real restore could go on.
    """
    with preparation.unpacked() as backup:
        counts = preparation.verify(backup)
        missing = extras.find_missing(backup, preparation.source.path)
    if damaged := [*preparation.newly_damaged, *missing, *preparation.repaired]:
        raise UserError("backups.trial_damaged", detail="; ".join(damaged[:3]))
    return counts
