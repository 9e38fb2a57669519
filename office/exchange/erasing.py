"""Takes a state secret out of inbox and outbox. Only who sent what number is left."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.meeting.base import Refused
from office.documents.pipeline.erasing import FINISH_ERASING
from office.exchange.queueing import QUEUED, fault_of
from office.exchange.tables import State, copies, enclosures, inbox, outbox
from office.kit.jobs import enqueue

if TYPE_CHECKING:
    from sqlalchemy import Row

    from office.kit.changes import Change

SECRET = "exchange.secret_erased"
WORDS = dict.fromkeys(("subject", "content", "reason", "recall_reason"), "")


def erase_package(c: Change, package: Row[Any]) -> None:
    """Erase its doubles too: they hold the same files in other bytes."""
    same = inbox.c.id == package.id
    if package.fingerprint:
        again = inbox.c.state.not_in((State.WAITING, State.ACCEPTED))
        same |= again & (inbox.c.fingerprint == package.fingerprint)
    gone = enclosures.delete().where(enclosures.c.package.in_(select(inbox.c.id).where(same)))
    digests = {*c.connection.scalars(gone.returning(enclosures.c.file))}
    blank = inbox.update().where(same).values(raw=None, fault=fault_of(Refused(SECRET)), **WORDS)
    digests |= {*c.connection.scalars(blank.returning(inbox.c.digest))}
    enqueue(c.connection, FINISH_ERASING, {"whole": sorted(digests), "pictures": []})


def erase_arrived(c: Change, entry: int) -> None:
    for package in c.connection.execute(select(inbox).filter_by(incoming=entry)).all():
        erase_package(c, package)


def erase_sent(c: Change, paper: int) -> None:
    hold_back(c, paper, Refused("exchange.secret"))
    c.connection.execute(outbox.update().filter_by(paper=paper).values(envelope="", files=[]))
    reasons = dict.fromkeys(("reason", "recall_reason", "update_reason"), "")
    c.connection.execute(copies.update().filter_by(paper=paper).values(reasons))


def hold_back(c: Change, paper: int, why: Refused) -> None:
    """What has not left yet never will."""
    waiting = outbox.update().filter_by(paper=paper).where(QUEUED)
    c.connection.execute(waiting.values(ended_at=c.now, fault=fault_of(why)))
