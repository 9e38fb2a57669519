"""Turn the steps of a backup or restore into one percentage that never goes back."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from threading import Event, Thread

from hub import progress
from office.kit.jobs import Job
from office.kit.jobs.kinds import Interrupted

TICK_SECONDS = 1.0
JOIN_SECONDS = 30.0

Stages = Mapping[str, tuple[int, int]]  # the percentages at which a step begins and ends

BACKUP: Stages = {
    "cli.backup_step_tables": (5, 20),
    "cli.backup_step_recheck": (20, 40),
    "cli.backup_step_files": (40, 55),
    "cli.backup_step_extras": (55, 80),
    "cli.backup_step_blocks": (80, 90),
    "cli.backup_step_pack": (90, 99),
}
RESTORE: Stages = {
    "cli.backup_step_blocks": (0, 10),
    "cli.backup_step_tables": (15, 30),
    "progress.files": (30, 70),
    "cli.backup_step_files": (70, 99),
}
MOVE: Stages = {
    "cli.backup_step_tables": (2, 10),
    "cli.backup_step_recheck": (10, 20),
    "cli.backup_step_files": (20, 30),
    "cli.backup_step_extras": (30, 90),
    "cli.backup_step_blocks": (90, 95),
    "cli.backup_step_pack": (95, 99),
}
RESTORE_ALL: Stages = {
    **RESTORE,
    "progress.files": (30, 50),
    "cli.backup_step_files": (50, 75),
    "cli.backup_step_extras": (75, 99),
}


class Meter:
    """Tracks a percentage. The working thread reports its steps, and another thread reads it."""

    def __init__(self, stages: Stages) -> None:
        self._stages = stages
        self._step: progress.Step | None = None
        self._percent = 0
        self.cancelled = False

    def follow(self, step: progress.Step | None) -> None:
        """Note the current step, or raise `Interrupted` if the job was cancelled."""
        if step is None or step.key not in self._stages:
            return
        if self.cancelled:
            raise Interrupted
        self._step = step

    def percent(self) -> int:
        if step := self._step:
            start, end = self._stages[step.key]
            gained = (end - start) * step.done // step.total if step.total else 0
            self._percent = max(self._percent, min(end, start + gained))
        return self._percent


@contextmanager
def report_progress(job: Job, stages: Stages) -> Iterator[None]:
    """Report this thread's steps as the job's progress. A cancelled job ends at its next step."""
    meter = Meter(stages)
    finished = Event()

    def report() -> None:
        reported = 0
        with suppress(Interrupted):
            while not finished.wait(TICK_SECONDS):
                if meter.percent() > reported:  # so that a hanging disk times out
                    reported = meter.percent()
                    job.progress(reported, 100)
        meter.cancelled = True

    job.progress(0, 100)
    reporter = Thread(target=report, name="backup-progress", daemon=True)
    reporter.start()
    try:
        with progress.listen(meter.follow):
            yield
    finally:
        finished.set()
        reporter.join(JOIN_SECONDS)
