"""Check that the backup disk holds the recordings."""

from collections.abc import Iterator

from hub.auth import shared_recovery
from hub.record import disks
from office.administration.admin.backups import recordings
from office.administration.admin.backups.extras import Extra
from office.administration.admin.backups.status import BACKUPS_PATH
from office.administration.admin.health.findings import (
    SKIPPED,
    TRIAL,
    Finding,
    Status,
    ok,
    problem,
    warning,
)
from office.administration.admin.health.installation import Installation


def check_recordings(installation: Installation) -> Iterator[Finding]:
    settings = installation.settings
    try:
        found = recordings.find_originals(settings)
    except OSError:
        yield problem("recordings_unreadable", folder=str(settings.recordings_dir))
        return
    chosen = disks.chosen_disk(settings)
    if not found:
        yield Finding(Status.UNUSED, "recordings_none")
    elif installation.is_trial():
        yield TRIAL
    elif settings.on_province_server:  # the council has no disk to copy them to
        yield Finding(Status.UNUSED, "recordings_province")
    elif not (chosen and shared_recovery.read_state(settings, installation.live).encrypts):
        yield warning("recordings_unsaved", BACKUPS_PATH)
    elif not recordings.are_included(settings):
        yield warning("recordings_omitted", BACKUPS_PATH)
    elif not disks.find_plugged(settings, chosen):
        yield SKIPPED
    else:
        finished = [*filter(recordings.is_finished, found)]
        yield _compare(finished, recordings.last_report(settings, chosen.folder))


def _compare(finished: list[Extra], report: recordings.Report) -> Finding:
    lacking = {one.name: one.size for one in finished if one.name not in report.saved}
    if no_room := lacking.keys() & report.no_room:
        megabytes = sum(lacking[name] for name in no_room) // 10**6 + 1
        return problem("recordings_no_room", BACKUPS_PATH, count=len(no_room), megabytes=megabytes)
    if failed := lacking.keys() & report.failed:
        return problem("recordings_failed", BACKUPS_PATH, count=len(failed), first=min(failed))
    if lacking:
        return warning("recordings_waiting", BACKUPS_PATH, count=len(lacking))
    return ok("recordings_included")
