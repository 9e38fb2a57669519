"""Looks at a data folder: what keeps this user from working in it, and what may go wrong there."""

import errno
import os
from collections.abc import Iterator
from pathlib import Path

from db.engine import LIVE_FILE
from hub.auth.keys import FILE as KEY_FILE
from hub.catalogue.errors import login_name
from nghitruong.cli import CommandError


def folder_problem(data: Path) -> CommandError | None:
    """Return what has to be put right before a hub can keep its record here."""
    if not data.exists():
        return None  # it is made; whoever may not make it is told then
    if not data.is_dir():
        return _refused(data, errno.ENOTDIR)
    for place, wanted in _places(data):
        if not os.access(place, wanted, effective_ids=True):
            return _closed(place, data)
    record = data / LIVE_FILE
    if record.exists() and record.stat().st_size == 0 and (data / "keys" / KEY_FILE).exists():
        return CommandError("cli.record_empty", place=record)
    return None


def _places(data: Path) -> Iterator[tuple[Path, int]]:
    """Yield the folder and what lies in it, each with what a hub has to do there."""
    yield data, os.R_OK | os.W_OK | os.X_OK
    yield from ((file, os.R_OK | os.W_OK) for file in sorted(data.glob(f"{LIVE_FILE}*")))
    keys = data / "keys"
    if keys.exists():
        yield keys, os.R_OK | os.W_OK | os.X_OK
        yield from ((file, os.R_OK) for file in sorted(keys.iterdir()))


def _closed(place: Path, data: Path) -> CommandError:
    """Say whose it is, or that the disk takes nothing from anybody."""
    if os.statvfs(place).f_flag & os.ST_RDONLY:
        return _refused(place, errno.EROFS)
    owner, ours = login_name(place.stat().st_uid), login_name()
    key = "cli.not_allowed" if owner == ours else "cli.not_ours"
    return CommandError(key, place=place, data=data, owner=owner, user=ours)


def _refused(place: Path, number: int) -> CommandError:
    return CommandError("cli.refused_place", place=place, reason=OSError(number, ""))
