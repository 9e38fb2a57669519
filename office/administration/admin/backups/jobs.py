"""Jobs that back up to the chosen disk and try a restore from it."""

from datetime import timedelta

from hub.record import disks
from office.kit.jobs import Job, JobKind, Outcome

TIMEOUT = timedelta(hours=1)


def back_up(job: Job) -> Outcome | None:
    """Back up to the chosen disk. Without one, do nothing."""
    if disks.chosen_disk(job.settings) is None:
        return None
    from office.administration.admin.backups import work  # slow to load

    return work.back_up(job)


def move(job: Job) -> Outcome:
    from office.administration.admin.backups import work

    return work.back_up(job, move=True)


def try_restore(job: Job) -> Outcome:
    """Check that the newest backup could be restored, without changing anything."""
    from office.administration.admin.backups import trial

    return trial.try_restore(job)


HOURLY = JobKind("backups.hourly", back_up, every=timedelta(hours=1), timeout=TIMEOUT)
BACK_UP = JobKind("backups.backing_up", back_up, attempts=2, timeout=TIMEOUT, heavy=True)
MOVE = JobKind("backups.moving", move, attempts=2, timeout=TIMEOUT, heavy=True)
# Only release 0.5.0 queued this. Every encrypted backup now removes the unencrypted ones.
REMOVE_UNENCRYPTED = JobKind(
    "backups.removing_unencrypted", back_up, attempts=2, timeout=TIMEOUT, heavy=True
)
TRY_RESTORE = JobKind("backups.trying", try_restore, attempts=2, timeout=TIMEOUT, heavy=True)
