"""Loads the resolutions whose stages are tracked: those of sessions, and those entered."""

from collections.abc import Collection
from datetime import date

from msgspec import Struct
from sqlalchemy import Connection, select, true

from hub.errors import NotFound
from office.decisions.record.life.rules import LIBRARY, entered_key
from office.decisions.record.life.tables import entered
from office.decisions.record.resolutions.effect import NUMBERED, Effects, IssuedResolution
from office.decisions.record.resolutions.register import TYPED, key_conditions
from office.decisions.record.resolutions.store import KEPT, subject_of
from office.decisions.record.resolutions.tables import resolutions, texts
from office.kit.rights import Policy
from office.kit.rights.groups import COMMITTEES, OFFICE
from office.papers.outgoing.operations import STANDING
from office.papers.outgoing.tables import outgoing

KEEP = Policy(all=OFFICE | COMMITTEES)
# Of a closed sitting, nothing shows before it is issued in the open.
ON_ITS_WAY = outgoing.c.state.in_(STANDING) & ~resolutions.c.closed & (texts.c.basis != "")


class Life(Struct, frozen=True):
    """A resolution or other act whose stages and relations are tracked.

    `subject` is empty for an entered one, and `issued` is None for a draft or proposal.
    """

    key: str
    id: int
    title: str
    subject: str
    issued: IssuedResolution | None

    @property
    def path(self) -> str:
        return f"{LIBRARY}/{self.key}"

    @property
    def notation(self) -> str:
        return self.issued.notation if self.issued else ""


def lives_of(
    connection: Connection, effects: Effects, keys: Collection[str] | None = None
) -> list[Life]:
    """Return the drafts, and then the issued acts from the latest.

    `keys` must be those with which `effects` was loaded. Without them, return the council's own.
    """
    which, recorded = (TYPED, true()) if keys is None else key_conditions(keys)
    rows = select(*resolutions.c["id", "session", "item"], texts.c.title, outgoing.c.title)
    shown = rows.select_from(KEPT).where(NUMBERED | ON_ITS_WAY, recorded)
    results = [
        (str(id), id, title or filed_as, subject_of(session, item))
        for id, session, item, title, filed_as, *_ in connection.execute(shown)
    ]
    results += [
        (entered_key(row.id), row.id, row.title, "")
        for row in connection.execute(select(entered).where(which))
    ]
    lives = [
        Life(*entry, effects.known.get(entry[0]))
        for entry in results
        if keys is None or entry[0] in keys
    ]
    lives.sort(key=lambda life: (life.issued.day if life.issued else date.max, life.id))
    return lives[::-1]


def life_of(connection: Connection, effects: Effects, key: str) -> Life:
    """Return the act with this key, or raise NotFound."""
    if not (lives := lives_of(connection, effects, [key])):
        raise NotFound
    return lives[0]
