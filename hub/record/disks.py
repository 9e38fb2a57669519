"""The disks that are mounted for backups, and the one that the administrator has chosen."""

import os
import re
import shutil
from contextlib import suppress
from hashlib import sha256
from pathlib import Path

from msgspec import DecodeError, Struct, json

from hub.auth.keys import write_private
from hub.settings import Settings

CHOICE_FILE = "backup-disk.json"
FOLDER = "nghitruong-backups"
SERVER_BACKUPS = Path("/var/backups")  # where the timer and an upgrade write
UPGRADE_FOLDER = "nghitruong-upgrade"  # in it, for going back to the earlier release
MAX_DEPTH = 2  # as in /media/USER/LABEL
_SYSTEM_FOLDER = re.compile(r"lost\+found|System Volume Information|[.$].*")
_ESCAPE = re.compile(r"\\([0-7]{3})")


class Disk(Struct, frozen=True):
    """A mounted disk, with its sizes in bytes."""

    mount: Path
    free: int
    total: int

    @property
    def id(self) -> str:
        return path_id(self.mount)

    @property
    def is_writable(self) -> bool:
        folder = self.mount / FOLDER
        return os.access(folder if os.access(folder, os.F_OK) else self.mount, os.W_OK)


class ChosenDisk(Struct, frozen=True):
    """Each installation has a folder of its own, so that it never prunes another's backups."""

    mount: str
    installation: str

    @property
    def name(self) -> str:
        return Path(self.mount).name

    @property
    def folder(self) -> Path:
        return Path(self.mount, FOLDER, self.installation)


def path_id(path: Path) -> str:
    """Return what a form sends in place of a path."""
    return sha256(bytes(path)).hexdigest()[:16]


def detect_disks(settings: Settings) -> list[Disk]:
    """Return the disks mounted under `backup_mounts`, but not the system's or the data's own."""
    if settings.on_province_server:  # its disks hold other councils' backups
        return []
    roots = {Path(root) for root in settings.backup_mounts}
    own = _devices(Path("/"), settings.data_dir)
    disks = []
    for mount in _mount_points():
        if roots.isdisjoint([mount, *mount.parents[:MAX_DEPTH]]):
            continue
        with suppress(OSError):
            device = mount.stat().st_dev
            usage = shutil.disk_usage(mount)
            if device not in own and usage.total and mount.is_dir() and _is_attached(device):
                disks.append(Disk(mount, usage.free, usage.total))
    return disks


def is_on_server(settings: Settings, folder: Path) -> bool:
    """Return whether a folder is on one of the server's own disks, and so is not carried away."""
    return folder.stat().st_dev in _devices(Path("/"), settings.data_dir, SERVER_BACKUPS)


def _devices(*paths: Path) -> set[int]:
    return {path.stat().st_dev for path in paths if path.exists()}


def backup_folders(top: Path) -> list[Path]:
    """Return the folders of a disk in which backups are looked for."""
    return [top, *_folders_in(top), *_folders_in(top / FOLDER)]


def unreadable_folders(top: Path) -> list[Path]:
    """Return those that this user may not open, as when another machine's user wrote them."""
    return [
        folder
        for folder in backup_folders(top)
        if not (_SYSTEM_FOLDER.fullmatch(folder.name) or os.access(folder, os.R_OK | os.X_OK))
    ]


def _folders_in(parent: Path) -> list[Path]:
    with suppress(OSError):
        return sorted(parent.glob("*/"))
    return []


def _mount_points() -> list[Path]:
    lines = Path("/proc/self/mounts").read_text("utf-8", "replace").split("\n")
    escaped = {line.split(" ")[1] for line in lines if line}
    return sorted(Path(_ESCAPE.sub(lambda code: chr(int(code[1], 8)), name)) for name in escaped)


def _is_attached(device: int) -> bool:
    """A stick that was pulled out may stay mounted."""
    devices = Path("/sys/dev/block")
    if not os.major(device) or not devices.is_dir():
        return True
    return (devices / f"{os.major(device)}:{os.minor(device)}").exists()


def chosen_disk(settings: Settings) -> ChosenDisk | None:
    if settings.on_province_server:
        return None
    try:
        return json.decode((settings.data_dir / CHOICE_FILE).read_bytes(), type=ChosenDisk)
    except FileNotFoundError, DecodeError:
        return None


def choose_disk(settings: Settings, mount: Path, installation: str) -> None:
    """Create the installation's folder on a disk, and remember it."""
    chosen = ChosenDisk(str(mount), installation)
    chosen.folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    write_private(settings.data_dir / CHOICE_FILE, json.encode(chosen))


def forget_disk(settings: Settings) -> None:
    (settings.data_dir / CHOICE_FILE).unlink(missing_ok=True)


def find_plugged(settings: Settings, chosen: ChosenDisk) -> Disk | None:
    """Return the chosen disk, unless it is unplugged or another one is mounted in its place."""
    if not os.access(chosen.folder, os.F_OK):
        return None
    return next((disk for disk in detect_disks(settings) if str(disk.mount) == chosen.mount), None)
