"""Work out a province's councils from their backups, where the disk lacks its own records."""

import logging
from contextlib import suppress
from itertools import count
from pathlib import Path
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.exc import SQLAlchemyError

from db.engine import OFFICE_FILE, read_only_engine
from hub import progress
from hub.auth import recovery
from hub.errors import UserError
from hub.record.backup_writer import BackupWriteError
from hub.record.choosing import open_backup
from hub.record.packing import unpacked
from hub.record.replay import VerificationError
from nghitruong.province import records
from nghitruong.province.records import Record, Report, State
from nghitruong.province.restoring import newest_backups
from nghitruong.province.settings import ProvinceSettings
from office.administration.profile.rules import parse_name
from office.kit.council.profile import CouncilLevel
from office.kit.council.tables import looks
from office.papers.exchange.tables import listed

log = logging.getLogger(__name__)

FIRST_GUESS = 901  # above all that `add` gives out, so that none was another commune's
UNREADABLE = (VerificationError, BackupWriteError, SQLAlchemyError, OSError)


class Listed(NamedTuple):
    """A body in a council's copy of the exchange's directory."""

    code: str
    name: str
    portal: str


class Found(NamedTuple):
    title: str
    directory: list[Listed]


def council_folders(backups_dir: Path, code: str) -> list[Path]:
    """Return the folders with keys that the province's code has sealed, but no removed one's."""
    sealed = recovery.SEALED_FILE.format(f"*-{recovery.sheet_number(code)}")
    folders = {file.parent for file in backups_dir.glob(f"*/{sealed}")}
    return sorted(folder for folder in folders if "." not in folder.name)


def rebuild_records(
    settings: ProvinceSettings, backups_dir: Path, code: str, added: list[Record]
) -> list[Record]:
    """Return a record for each folder. Only its release is left for the caller to set.

    An identifier comes from the provincial council's directory, any commune's, or else the councils
    that the technician has `added`. The first also shows who has moved out: it has no portal here.
    """
    folders = progress.track("province.reading_disk", council_folders(backups_dir, code))
    found = {folder.name: _read(folder, code) for folder in folders}
    usual = records.host_name(CouncilLevel.PROVINCE, parse_name(settings.name)[1], ())
    own = next((name for name in found if _is_province(found[name].title)), usual)
    had_data = set(found)
    if not (own in found and found[own].title):
        found[own] = Found(settings.name, [])
    directory = found[own].directory
    communes_directory = [body for backup in found.values() for body in backup.directory]
    taken = {settings.organ_id, *(body.code for body in directory)}
    first_guess = FIRST_GUESS if len(found) > 2 else 1  # a lone commune has none to swap with
    numbers = count(1)
    councils = []
    for name, backup in found.items():
        level, place = parse_name(backup.title)
        namesake = next((one for one in added if one.is_named(level, place)), None)
        if not place and (namesake := next((one for one in added if one.name == name), None)):
            level, place = namesake.level, namesake.place
        body = _find(directory, settings.origin(name), backup.title)
        known = _find(communes_directory, settings.origin(name), backup.title)
        if name == own:
            organ_id = settings.organ_id
        elif body:
            organ_id = body.code
        elif known and known.code not in taken:
            organ_id = known.code
        elif namesake and namesake.organ_id not in taken:
            organ_id = namesake.organ_id
        else:
            reserved = taken | {one.organ_id for one in added}
            generated = (f"{settings.organ_id}.{number:03d}" for number in count(first_guess))
            organ_id = next(one for one in generated if one not in reserved)
        taken.add(organ_id)
        has_moved = name != own and body is not None and not body.portal
        record = Record(
            name=name,
            number=0 if name == own else next(numbers),
            level=level or CouncilLevel.COMMUNE,
            place=place or name,
            organ_id=organ_id,
            release="",
            version="",
            quota_mb=namesake.quota_mb if namesake else settings.quota_mb,
            state=State.MOVED if has_moved else State.ACTIVE,
            report=Report(set_up=name in had_data),  # until its backup says otherwise
        )
        councils.append(record)
    return councils


def _is_province(title: str) -> bool:
    return parse_name(title)[0] in (CouncilLevel.PROVINCE, CouncilLevel.CITY)


def _find(directory: list[Listed], portal: str, title: str) -> Listed | None:
    by_portal = (body for body in directory if body.portal.rstrip("/") == portal)
    by_name = (body for body in directory if parse_name(body.name) == parse_name(title))
    return next(by_portal, None) or next(by_name, None)


def _read(folder: Path, code: str) -> Found:
    """An unreadable folder still gets a record, so that the restore names it."""
    with suppress(UserError, OSError):
        for backup in newest_backups(folder, code):
            with suppress(*UNREADABLE):
                return _read_backup(backup, code)
    log.warning("%s holds no readable backup", folder)
    return Found("", [])


def _read_backup(backup: Path, code: str) -> Found:
    key = recovery.key_in(open_backup(backup, code).key_files)
    with (
        unpacked(backup, key) as whole,
        read_only_engine(whole, name=OFFICE_FILE).connect() as office,
    ):
        bodies = office.execute(select(listed.c.code, listed.c.name, listed.c.portal))
        directory = [Listed(*body) for body in bodies]
        return Found(office.scalar(select(looks.c.name)) or "", directory)
