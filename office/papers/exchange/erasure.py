"""Erases a state secret from inbox and outbox. Only who sent which number is left."""

from collections.abc import Collection

from sqlalchemy import select

from hub.errors import UserError
from office.kit.changes import Change
from office.kit.jobs import enqueue
from office.kit.subjects import Subject
from office.papers.exchange.outbox import QUEUED, fault_of
from office.papers.exchange.receipts import restore_revoked
from office.papers.exchange.store import list_incoming
from office.papers.exchange.tables import InboxMessage, State, copies, enclosures, inbox, outbox
from office.sessions.documents.pipeline.erasure import FINISH_ERASING, ErasedFiles

SECRET = "exchange.secret_erased"
BLANK_TEXTS = dict.fromkeys(("subject", "content", "reason", "recall_reason"), "")


def erase_package(tx: Change, package: InboxMessage) -> None:
    """Erase a received package's text, bytes and files.

    Its duplicates are erased too, because they hold the same files in other bytes.
    """
    same = inbox.c.id == package.id
    if package.fingerprint:
        again = inbox.c.state.not_in((State.WAITING, State.ACCEPTED))
        same |= again & (inbox.c.fingerprint == package.fingerprint)
    gone = enclosures.delete().where(enclosures.c.package.in_(select(inbox.c.id).where(same)))
    digests = {*tx.connection.scalars(gone.returning(enclosures.c.file))}
    blank = (
        inbox.update()
        .where(same)
        .values(raw=None, fault=fault_of(UserError(SECRET)), **BLANK_TEXTS)
    )
    digests |= {*tx.connection.scalars(blank.returning(inbox.c.digest))}
    enqueue(tx.connection, FINISH_ERASING, ErasedFiles(tuple(sorted(digests))))


def erase_papers(tx: Change, subjects: Collection[str]) -> None:
    """Erase the packages of the incoming and outgoing papers among these subjects."""
    for subject in map(Subject.parse, subjects):
        if subject.kind == "document":
            _erase_arrived(tx, subject.id)
        elif subject.kind == "outgoing":
            _erase_sent(tx, subject.id)


def _erase_arrived(tx: Change, entry: int) -> None:
    for package in list_incoming(tx.connection, inbox.c.incoming == entry):
        erase_package(tx, package)


def _erase_sent(tx: Change, paper: int) -> None:
    """Stop an outgoing paper's queued packages, and erase the text of all its packages."""
    hold_back(tx, paper, UserError("exchange.secret"))
    blank = outbox.update().values(envelope="", files=[], last_failure=None)
    tx.connection.execute(blank.filter_by(paper=paper))
    reasons = dict.fromkeys(("reason", "recall_reason", "update_reason"), "")
    tx.connection.execute(copies.update().filter_by(paper=paper).values(reasons))


def hold_back(tx: Change, paper: int, reason: UserError) -> None:
    """End a paper's queued packages without sending them."""
    waiting = outbox.update().filter_by(paper=paper).where(QUEUED)
    tx.connection.execute(waiting.values(ended_at=tx.now, fault=fault_of(reason)))
    restore_revoked(tx, paper)
