"""Takes a state secret out of inbox and outbox. Only who sent what number is left."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.errors import UserError
from office.documents.pipeline.erasure import FINISH_ERASING, ErasedFiles
from office.exchange.outbox import QUEUED, fault_of
from office.exchange.receipts import restore_revoked
from office.exchange.tables import State, copies, enclosures, inbox, outbox
from office.kit.jobs import enqueue

if TYPE_CHECKING:
    from collections.abc import Collection

    from sqlalchemy import Row

    from office.kit.changes import Change

SECRET = "exchange.secret_erased"
WORDS = dict.fromkeys(("subject", "content", "reason", "recall_reason"), "")


def erase_package(tx: Change, package: Row[Any]) -> None:
    """Erase its doubles too: they hold the same files in other bytes."""
    same = inbox.c.id == package.id
    if package.fingerprint:
        again = inbox.c.state.not_in((State.WAITING, State.ACCEPTED))
        same |= again & (inbox.c.fingerprint == package.fingerprint)
    gone = enclosures.delete().where(enclosures.c.package.in_(select(inbox.c.id).where(same)))
    digests = {*tx.connection.scalars(gone.returning(enclosures.c.file))}
    blank = inbox.update().where(same).values(raw=None, fault=fault_of(UserError(SECRET)), **WORDS)
    digests |= {*tx.connection.scalars(blank.returning(inbox.c.digest))}
    enqueue(tx.connection, FINISH_ERASING, ErasedFiles(tuple(sorted(digests))))


def erase_papers(tx: Change, subjects: Collection[str]) -> None:
    """Erase the packages of the incoming and outgoing papers among these subjects."""
    for subject in subjects:
        kind, _, key = subject.partition(":")
        if kind == "document":
            _erase_arrived(tx, int(key))
        elif kind == "outgoing":
            _erase_sent(tx, int(key))


def _erase_arrived(tx: Change, entry: int) -> None:
    for package in tx.connection.execute(select(inbox).filter_by(incoming=entry)).all():
        erase_package(tx, package)


def _erase_sent(tx: Change, paper: int) -> None:
    hold_back(tx, paper, UserError("exchange.secret"))
    blank = outbox.update().values(envelope="", files=[], last_failure=None)
    tx.connection.execute(blank.filter_by(paper=paper))
    reasons = dict.fromkeys(("reason", "recall_reason", "update_reason"), "")
    tx.connection.execute(copies.update().filter_by(paper=paper).values(reasons))


def hold_back(tx: Change, paper: int, reason: UserError) -> None:
    """What has not left yet never will."""
    waiting = outbox.update().filter_by(paper=paper).where(QUEUED)
    tx.connection.execute(waiting.values(ended_at=tx.now, fault=fault_of(reason)))
    restore_revoked(tx, paper)
