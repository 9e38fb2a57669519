"""Back up what no council's folder holds: the settings, the councils' records and the trays.

All of it is sealed with the province's recovery code, in a folder named after that code's sheet.
"""

from contextlib import suppress
from hashlib import sha256
from pathlib import Path

from msgspec import Struct, json, structs

from hub.auth import recovery
from hub.auth.keys import write_private
from hub.clock import machine_time
from hub.meeting.base import SECOND
from hub.record.backups import sync_to_disk
from nghitruong.province import records
from nghitruong.province.records import Record, State
from nghitruong.province.settings import FILE as SETTINGS_FILE
from nghitruong.province.settings import ProvinceSettings
from office.papers.exchange.ends.folder import PACKAGE

FOLDER = "nghitruong.province-{}"  # no council's name has a dot
FILES = ("records", "records.copy")
PACKAGES = "packages"
BACKUP_MARGIN = 1800 * SECOND  # a backup that ends this much later began after the delivery


class Package(Struct, frozen=True):
    tray: str
    name: str
    modified_ns: int
    taken_at: int = 0  # when it was first missed in its tray

    @property
    def id(self) -> str:
        return sha256(ascii((self.tray, self.name, self.modified_ns)).encode()).hexdigest()[:32]


class Saved(Struct, frozen=True, kw_only=True):
    settings: bytes = b""
    councils: list[Record] = []
    removed: list[Record] = []
    packages: list[Package] = []
    at: int = 0


def folder_for(backups_dir: Path, code: str) -> Path:
    return backups_dir / FOLDER.format(recovery.sheet_number(code))


def read(backups_dir: Path, code: str) -> Saved | None:
    """Return None if there is no intact copy."""
    return next(filter(None, _read_copies(backups_dir, code)), None)


def is_damaged(backups_dir: Path, code: str) -> bool:
    """Return whether the records were saved, but no copy of them can be read."""
    folder = folder_for(backups_dir, code)
    return any((folder / name).exists() for name in FILES) and not read(backups_dir, code)


def has_damaged_copy(backups_dir: Path, code: str) -> bool:
    """Return whether any copy of the records is there but can't be read."""
    folder = folder_for(backups_dir, code)
    copies = zip(FILES, _read_copies(backups_dir, code), strict=True)
    return any(copy is None and (folder / name).exists() for name, copy in copies)


def _read_copies(backups_dir: Path, code: str) -> list[Saved | None]:
    copies: list[Saved | None] = []
    for name in FILES:
        try:
            sealed = (folder_for(backups_dir, code) / name).read_bytes()
            copies.append(json.decode(recovery.code_key(code).unseal(sealed), type=Saved))
        except FileNotFoundError, ValueError:
            copies.append(None)
    return copies


def read_package(backups_dir: Path, code: str, package: Package) -> bytes:
    """Raise OSError or ValueError if it is missing or damaged."""
    sealed = (folder_for(backups_dir, code) / PACKAGES / package.id).read_bytes()
    return recovery.code_key(code).unseal(sealed)


def save(settings: ProvinceSettings, councils: list[Record], code: str) -> None:
    """Bring the copy up to date. Nothing is written if it is."""
    folder = folder_for(settings.backups_dir, code)
    old = read(settings.backups_dir, code) or Saved()
    removed = _merge(list(records.read_all(settings.removed_dir)), old.removed)
    gone = {record.number for record in removed}
    # A council whose record here is lost or unreadable must still be restorable.
    councils = [one for one in _merge(councils, old.councils) if one.number not in gone]
    waiting = [package for package in _waiting(settings) if _copy(settings, package, code)]
    new = Saved(
        settings=(settings.folder / SETTINGS_FILE).read_bytes(),
        councils=councils,
        removed=removed,
        packages=[*waiting, *_still_needed(old.packages, waiting, councils)],
        at=old.at,
    )
    if all(copy == new for copy in _read_copies(settings.backups_dir, code)):
        return
    content = json.encode(structs.replace(new, at=machine_time()))
    for name in FILES:
        write_private(folder / name, recovery.code_key(code).seal(content))
    sync_to_disk([folder])
    needed = {package.id for package in new.packages}
    for file in folder.glob(f"{PACKAGES}/*"):
        if file.name not in needed:
            file.unlink()


def _merge(current: list[Record], earlier: list[Record]) -> list[Record]:
    by_number = {record.number: record for record in (*earlier, *current)}
    return [by_number[number] for number in sorted(by_number)]


def _waiting(settings: ProvinceSettings) -> list[Package]:
    packages = []
    for file in sorted(settings.exchange_dir.glob("[!.]*/*")):
        with suppress(FileNotFoundError):
            if PACKAGE.fullmatch(file.name) and file.is_file():
                packages.append(Package(file.parent.name, file.name, file.stat().st_mtime_ns))
    return packages


def _copy(settings: ProvinceSettings, package: Package, code: str) -> bool:
    """Return False if its recipient has just taken it."""
    target = folder_for(settings.backups_dir, code) / PACKAGES / package.id
    if not target.exists():
        try:
            content = (settings.exchange_dir / package.tray / package.name).read_bytes()
        except FileNotFoundError:
            return False
        write_private(target, recovery.code_key(code).seal(content))
    return True


def _still_needed(
    earlier: list[Package], waiting: list[Package], councils: list[Record]
) -> list[Package]:
    """Keep a delivered package until its recipient's backup holds it. An inbox ignores repeats."""
    present = {package.id for package in waiting}
    hosted = {record.organ_id: record for record in councils if record.state is not State.MOVED}
    needed = []
    for package in earlier:
        if package.id in present or not (record := hosted.get(package.tray)):
            continue
        taken_at = package.taken_at or machine_time()
        margin = BACKUP_MARGIN if record.changed else 0
        if record.backed_up_at < taken_at + margin:
            needed.append(structs.replace(package, taken_at=taken_at))
    return needed
