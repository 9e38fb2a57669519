"""Who reads and handles letters. No role shows a denouncer: that takes a permit of its own.

`KEEP` is the right to register and handle letters, `GRANT` to give permits, and `REVIEW` to read
the log of their use.
"""

from datetime import date, timedelta
from typing import NamedTuple

from sqlalchemy import Connection, select

from hub.clock import localtime, machine_time
from office.casework.letters.tables import permits
from office.kit.rights import Policy
from office.kit.rights.groups import DELEGATION_STAFF, LEADERS, OFFICE
from office.kit.rights.tables import post, unit
from office.kit.roles import ADMINISTRATOR

READ = Policy(all=OFFICE | LEADERS, delegation=DELEGATION_STAFF)
KEEP = Policy(all=OFFICE, delegation=OFFICE)
GRANT = Policy(all=ADMINISTRATOR)
REVIEW = Policy(all=ADMINISTRATOR | LEADERS)
_GIVES_ACCESS = unit.c.kind.in_(("office", "standing", "delegation"))
_DAY = timedelta(days=1)


class _Tenure(NamedTuple):
    unit: int
    first_day: date
    last_day: date


def is_granted(connection: Connection, person: str) -> bool:
    """Return whether a permit is stored for somebody, even one that has lapsed."""
    return connection.scalar(select(permits.c.id).filter_by(id=person)) is not None


def has_permit(connection: Connection, person: str, day: date | None = None) -> bool:
    """Return whether a permit holds on a day, by default today.

    It lapses for good when its holder leaves the Office, the Standing Committee or the delegation.
    """
    granted_at = connection.scalar(select(permits.c.at).filter_by(id=person))
    if granted_at is None:
        return False
    day = day or localtime(machine_time()).date()
    query = (
        select(post, unit.c.last_day.label("unit_ends")).join_from(post, unit).where(_GIVES_ACCESS)
    )
    held = [
        _Tenure(row.unit, row.first_day, min(row.last_day or date.max, row.unit_ends or date.max))
        for row in connection.execute(query.where(post.c.person == person))
    ]
    granted_on = localtime(granted_at).date()
    ended_since = (tenure for tenure in held if granted_on <= tenure.last_day < day)
    return all(_is_continued(tenure, held) for tenure in ended_since)


def _is_continued(ended: _Tenure, held: list[_Tenure]) -> bool:
    next_day = ended.last_day + _DAY
    return any(
        other.unit == ended.unit and other.first_day <= next_day <= other.last_day for other in held
    )


def permit_units(connection: Connection) -> set[int]:
    return set(connection.scalars(select(unit.c.id).where(_GIVES_ACCESS)))
