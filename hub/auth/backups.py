"""When the record was last backed up: noted beside it, so that the technician sees it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import Struct
from sqlalchemy import func, select

from db.audit import audit
from db.engine import write
from hub.auth.audit import Act, By, note
from hub.meeting.base import HUB_ACTOR

if TYPE_CHECKING:
    from sqlalchemy import Engine

ACTS = {True: Act.BACKED_UP, False: Act.BACKUP_FAILED}


class Backups(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The last proven copy, if there is one, and whether one has failed since."""

    at: int | None = None
    failed: bool = False


def note_backup(engine: Engine, folder: str, now: int, *, proven: bool) -> None:
    """Write down that a backup was taken, or came to nothing."""
    with write(engine) as connection:
        note(connection, ACTS[proven], By(HUB_ACTOR, ""), folder, now)


def last_backup(engine: Engine) -> Backups:
    """Return how it stands with the backups."""
    # By their numbers: the machine's clock may have been wrong at any of them.
    newest = select(func.max(audit.c.number)).where(audit.c.act.in_(ACTS.values()))
    asked = select(audit.c.act, audit.c.at).where(audit.c.number.in_(newest.group_by(audit.c.act)))
    with engine.connect() as connection:
        last = {row.act: row.at for row in connection.execute(asked.order_by(audit.c.number))}
    return Backups(at=last.get(Act.BACKED_UP), failed=[*last][-1:] == [Act.BACKUP_FAILED])
