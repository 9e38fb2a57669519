"""Understands what other systems write: positions, states, kinds and personal data."""

import re
from enum import StrEnum, auto

from office.casework.feedback.intake import KINDS
from office.council.maps.shapes import Point
from office.kit.imports.statuses import Statuses
from office.kit.tabular.states import DONE, Stage
from office.kit.tabular.words import first_matching_key


class ImportedStatus(StrEnum):
    NEW = auto()
    OPEN = auto()
    CLOSED = auto()
    DECLINED = auto()
    REJECTED = auto()


STANDINGS = Statuses(
    by_stage={
        **dict.fromkeys((Stage.REJECTED, Stage.WITHDRAWN), ImportedStatus.REJECTED),
        Stage.DECLINED: ImportedStatus.DECLINED,
        **dict.fromkeys(
            (
                *(Stage.WAITING, Stage.UNANSWERED, Stage.NOT_STARTED, Stage.STUDYING),
                *(Stage.UNDER_WAY, Stage.UNFINISHED, Stage.PARTLY_DONE, Stage.UNSATISFACTORY),
            ),
            ImportedStatus.OPEN,
        ),
        **dict.fromkeys((*DONE, Stage.ANSWERED), ImportedStatus.CLOSED),
        **dict.fromkeys((Stage.SENT, Stage.CLASSIFIED, Stage.TIMED), ImportedStatus.OPEN),
        Stage.NEW: ImportedStatus.NEW,
    },
    labels={status.value: f"old_cases.standing_{status}" for status in ImportedStatus},
    ended=(ImportedStatus.CLOSED, ImportedStatus.DECLINED, ImportedStatus.REJECTED),
)
_KINDS = {
    "other": "^(lĩnh vực )?khác$|^others?$|^something else$",
    "power": "điện(?! thoại| tử)|chiếu sáng|đèn|power|(street)?light(s|ing)?",
    "waste": "rác|môi trường|ô nhiễm|vệ sinh|waste|trash|garbage|litter|pollution|dumping",
    "water": "(?<!nhà )nước|ngập|water|flood(ing)?",
    "land": "đất|xây dựng|lấn chiếm|trật tự đô thị|land|building|construction",
    "road": "giao thông|đường|cầu|cống|ổ gà|vỉa hè|roads?|streets?|potholes?|sidewalks?|traffic",
}
_DEGREES = re.compile(r"-?\d{1,3}(?:[.,]\d+)?")
_NORTH, _EAST = (6, 24), (102, 118)  # with Hoàng Sa and Trường Sa


def parse_status(raw_value: str) -> ImportedStatus | None:
    result = STANDINGS.read(raw_value).status
    return ImportedStatus(result) if result else None


def kind_in(raw_value: str) -> str | None:
    """Return the category, such as "road", that a text names, or None."""
    return raw_value if raw_value in KINDS else first_matching_key(_KINDS, raw_value)


def position_in(lat: str, lon: str) -> tuple[Point | None, str]:
    """Return the position or None, and the name of its fault or "".

    Both numbers may be in one cell. Swapped ones are put right, and those outside Vietnam refused.
    """
    numbers = [float(entry.replace(",", ".")) for entry in _DEGREES.findall(f"{lat} {lon}")]
    if len(numbers) != 2:
        return None, "position_unreadable" if lat or lon else ""
    if not all(numbers):
        return None, "position_zero"
    for (north, east), fault in ((numbers, ""), (numbers[::-1], "position_swapped")):
        if _NORTH[0] <= north <= _NORTH[1] and _EAST[0] <= east <= _EAST[1]:
            return (north, east), fault
    return None, "position_abroad"
