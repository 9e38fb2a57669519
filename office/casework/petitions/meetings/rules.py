"""A meeting's stages, its short labels, and whether a typed line needs saving.

"Untyped" means that a meeting's petitions have not been entered yet.
"""

import re
from datetime import date, timedelta
from enum import StrEnum, auto

from hub.errors import UserError


class Stage(StrEnum):
    PLANNED = auto()  # the commune has yet to confirm
    CONFIRMED = auto()
    DECLINED = auto()  # by the commune, until it is moved
    HELD = auto()  # and its petitions are typed
    CANCELLED = auto()


OPEN = (Stage.PLANNED, Stage.CONFIRMED, Stage.DECLINED)
_COMES_FROM = {
    Stage.PLANNED: (Stage.CANCELLED,),
    Stage.CONFIRMED: (Stage.PLANNED, Stage.DECLINED),
    Stage.DECLINED: (Stage.PLANNED, Stage.CONFIRMED),
    Stage.HELD: OPEN,
    Stage.CANCELLED: OPEN,
}


def check_step(now: str, then: Stage) -> None:
    if now != then and now not in _COMES_FROM[then]:
        raise UserError("meetings.moved_on")


def look_of(stage: str, day: date, today: date) -> str:
    """Return the stage to show. An open meeting whose day has passed is "untyped"."""
    return "untyped" if stage in OPEN and day < today else stage


def week_of(day: date) -> list[date]:
    return [day + timedelta(days=at - day.weekday()) for at in range(7)]


def short_hour(hour: str) -> str:
    """Return `08:00` as `8h`, and `19:30` as `19h30`."""
    return f"{int(hour[:2])}h{hour[3:].removeprefix('00')}"


def short_group(name: str) -> str:
    """Return `Tổ đại biểu số 6 - các xã …` as `Tổ 6`."""
    return re.sub(r"(?i)^(tổ) (?:đại biểu )?(?:hđnd )?(?:số )?", r"\1 ", name.split(" - ")[0])


def natural_key(name: str) -> list[str]:
    """Return a sort key that orders `Tổ 2` before `Tổ 10`."""
    return [part.zfill(9) if part.isdecimal() else part for part in re.split(r"(\d+)", name)]


def is_newer(revision: int, mark: str, last: tuple[int, str] | None) -> bool:
    """Return whether a line's revision is newer than the `last` saved revision and fingerprint.

    Raise UserError if it is not newer and yet differs.
    """
    if last is None or revision > last[0]:
        return True
    if mark != last[1]:
        raise UserError("meetings.line_overtaken")
    return False
