"""The resolutions that have a life here: those of the record, and those that were entered."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from msgspec import Struct
from sqlalchemy import select

from hub.meeting.base import Refused
from office.kit.rights import Policy
from office.outgoing.flow import STANDING
from office.outgoing.tables import outgoing
from office.petitions.rights import COMMITTEES, OFFICE
from office.record.life.rules import LIFE, entered_key
from office.record.life.tables import entered
from office.record.resolutions.effect import NUMBERED, Effects, Issued
from office.record.resolutions.records import KEPT, subject_of
from office.record.resolutions.tables import resolutions, texts

if TYPE_CHECKING:
    from sqlalchemy import Connection

KEEP = Policy(all=OFFICE | COMMITTEES)
# Of a closed sitting, nothing shows before it is issued in the open.
_ON_ITS_WAY = outgoing.c.state.in_(STANDING) & ~resolutions.c.closed & (texts.c.basis != "")


class Life(Struct, frozen=True):
    """`subject` is empty for an entered one, and `issued` is None until it has a number."""

    key: str
    id: int
    title: str
    subject: str
    issued: Issued | None

    @property
    def path(self) -> str:
        return f"{LIFE}/{self.key}"

    @property
    def notation(self) -> str:
        return self.issued.notation if self.issued else ""


def lives_of(connection: Connection, effects: Effects) -> list[Life]:
    """Return those without a number, and then the others from the latest."""
    rows = select(*resolutions.c["id", "session", "item"], texts.c.title, outgoing.c.title)
    shown = rows.select_from(KEPT).where(NUMBERED | _ON_ITS_WAY)
    found = [
        (str(id), id, title or filed_as, subject_of(session, item))
        for id, session, item, title, filed_as, *_ in connection.execute(shown)
    ]
    found += [
        (entered_key(it.id), it.id, it.title, "") for it in connection.execute(select(entered))
    ]
    lives = [Life(*one, effects.known.get(one[0])) for one in found]
    return sorted(lives, key=lambda it: (it.issued.day if it.issued else date.max, it.id))[::-1]


def life_of(connection: Connection, effects: Effects, key: str) -> Life:
    for one in lives_of(connection, effects):
        if one.key == key:
            return one
    raise Refused("doors.no_page")
