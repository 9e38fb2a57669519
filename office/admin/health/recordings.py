"""Say that hourly backups hold no recordings, and warn until they are copied to the disk."""

import shlex
from collections.abc import Iterator
from pathlib import Path

from hub.auth import shared_recovery
from hub.meeting.media.clips import MADE
from hub.record import disks
from office.admin.backups import extras
from office.admin.backups.status import BACKUPS_PATH
from office.admin.health.findings import Finding, Status, ok, warning
from office.admin.health.installation import Installation


def check_recordings(installation: Installation) -> Iterator[Finding]:
    """Check that the recordings are in the encrypted backups, or copied to the backup disk."""
    settings = installation.settings
    folder = settings.recordings_dir
    found = (file.relative_to(folder) for file in folder.rglob("*") if file.is_file())
    names = [name for name in found if MADE not in name.parts]  # clips are cut again
    chosen = disks.chosen_disk(settings)
    if not names:
        yield Finding(Status.UNUSED, "recordings_none")
    elif installation.is_trial():
        yield Finding(Status.UNUSED, "trial")
    elif settings.on_province_server:  # the council has no disk to copy them to
        yield Finding(Status.UNUSED, "recordings_province")
    elif shared_recovery.read_state(settings, installation.live).encrypts:  # so no plain copy
        waiting = set(extras.finished_recordings(settings))
        waiting -= {extra.name for extra in extras.last_included(settings)}
        is_saved = chosen and extras.are_included(settings) and not waiting
        yield ok("recordings_included") if is_saved else warning("recordings_omitted", BACKUPS_PATH)
    elif chosen and all(_is_copied(folder, name, Path(chosen.mount)) for name in names):
        yield ok("recordings_copied", disk=chosen.name)
    else:
        command = shlex.join(
            ["cp", "-rpu", str(folder.absolute()), chosen.mount if chosen else "/media/usb"]
        )
        yield Finding(Status.WARNING, "recordings_unsaved", command=f"sudo {command}")


def _is_copied(folder: Path, name: Path, mount: Path) -> bool:
    try:
        return (mount / folder.name / name).stat().st_size == (folder / name).stat().st_size
    except OSError:
        return False
