"""Follows a sent paper at each body, and keeps the outgoing register in step.

Its `status` is the last code that the body has reported, and `recall` how our request to have the
paper back stands.
"""

from collections.abc import Collection, Sequence

from sqlalchemy import Connection, case, func, select

from hub.catalogue import text
from hub.clock import localtime
from office.kit.changes import Change
from office.kit.confirm import MAX_REASON_LENGTH
from office.kit.database.records import fetch_all
from office.papers.exchange.edxml.messages import DocumentReference, Status
from office.papers.exchange.edxml.statuses import RECALLS, StatusCode, moves_forward
from office.papers.exchange.tables import HELD_BACK, Fault, PaperCopy, copies, outbox
from office.papers.outgoing.recipients import Delivery, note_delivery, recipients_of
from office.papers.outgoing.tables import outgoing

UNKNOWN = "exchange.unknown_body"
_FAULT = func.coalesce(copies.c.hindrance, outbox.c.fault).label("fault")
COPIES = (
    select(copies, _FAULT, *outbox.c["queued_at", "ended_at", "tried"])
    .join_from(copies, outbox)
    .order_by(copies.c.id)
)


class SentCopy(PaperCopy, frozen=True):
    """A paper's copy for one body, with the state of the package that carries it."""

    fault: Fault | None  # why it did not leave, for this body or at all
    queued_at: int
    ended_at: int | None
    tried: bool


def copies_of(connection: Connection, paper: int) -> list[SentCopy]:
    return fetch_all(connection, SentCopy, COPIES.where(copies.c.paper == paper))


def is_stopped(copy: SentCopy) -> bool:
    """Return whether a recall stopped the copy before the axis could have it."""
    return bool(copy.fault and copy.fault["key"] == HELD_BACK and not copy.tried)


def is_unknown(copy: SentCopy) -> bool:
    """Return whether the copy never left, because the axis lacks its body's identifier."""
    return bool(copy.fault and not copy.status and copy.fault["key"] == UNKNOWN)


def holders_among(sent: Sequence[SentCopy]) -> list[SentCopy]:
    """Return the copies that have arrived or are on their way, and were not recalled."""
    return [copy for copy in sent if not has_failed(copy) and not copy.recall]


def has_failed(copy: SentCopy) -> bool:
    """Return whether the copy did not leave or was refused, and so is worth sending again."""
    stuck = copy.fault and not copy.status
    return bool(stuck or copy.status == StatusCode.REFUSED) and not copy.recall


def is_recallable(copy: SentCopy) -> bool:
    """Return whether the body may have the paper, and no recall for it has left or is queued."""
    if copy.recall:
        return bool(copy.recall == StatusCode.RECALL_ASKED and copy.hindrance)
    return not is_unknown(copy) and copy.status != StatusCode.REFUSED


def restore_revoked(tx: Change, paper: int) -> None:
    """Undo the recall of the earlier paper at each body for which this one did not leave."""
    unsent = [
        copy.organ for copy in copies_of(tx.connection, paper) if copy.fault and not copy.status
    ]
    asked = copies.update().filter_by(revoked_by=paper, recall=StatusCode.RECALL_ASKED)
    before = case((copies.c.recall_reason != "", StatusCode.RECALL_REFUSED.value), else_="")
    restored = asked.where(copies.c.organ.in_(unsent)).values(recall=before, revoked_by=None)
    tx.connection.execute(restored)


def is_accepted(copy: SentCopy) -> bool:
    """Return whether the body has accepted the paper, or reported any later stage."""
    return copy.status >= StatusCode.ACCEPTED


def paper_cited(connection: Connection, cited: DocumentReference) -> int | None:
    """Return the id of our paper that a reference means, or None.

    Some systems cite a paper only by its number and date.
    """
    by_id = select(copies.c.paper).filter_by(document=cited.id)
    numbered = select(outgoing.c.id).where(outgoing.c.day.is_not(None))
    by_number = numbered.filter_by(notation=cited.code, day=cited.issued)
    paper_id: int | None = connection.scalar(by_id.limit(1))
    return paper_id or connection.scalar(by_number.limit(1))


def record_status(tx: Change, status: Status, codes: Collection[str]) -> bool:
    """Record a status from the body with these identifiers. Return False if it is nothing new."""
    if (paper := paper_cited(tx.connection, status.about)) is None:
        return False
    meant = copies.c.paper == paper
    if status.code in RECALLS:  # the answer to a revocation may cite either paper
        meant |= copies.c.revoked_by == paper
    theirs = select(copies).where(meant, copies.c.organ.in_(codes))
    for copy in fetch_all(tx.connection, PaperCopy, theirs.order_by(copies.c.id.desc())):
        if news := _changed_columns(copy, status):
            heard = copies.update().filter_by(id=copy.id).values(heard_at=tx.now, **news)
            tx.connection.execute(heard)
            update_register(tx, copy.paper, copy.lines)
            if copy.revoked_by and "recall" in news:
                _note_arrival(tx, copy.revoked_by, codes)
            return True
    return False


def _note_arrival(tx: Change, paper: int, codes: Collection[str]) -> None:
    """Mark a revoking paper as arrived at a body that has answered the revocation.

    That body has the paper, but may send no status for it.
    """
    unheard = copies.update().filter_by(paper=paper, status="").where(copies.c.organ.in_(codes))
    tx.connection.execute(unheard.values(status=StatusCode.ARRIVED, heard_at=tx.now))


def _changed_columns(copy: PaperCopy, status: Status) -> dict[str, str]:
    """Return the columns of a copy that a status changes; none if it is old or repeated."""
    reason, at = status.description[:MAX_REASON_LENGTH], str(status.at or "")
    if status.code in RECALLS:
        return _recall_answer_columns(copy, status.code, reason)
    if not moves_forward(StatusCode(copy.status) if copy.status else None, status.code):
        return {}
    if status.code is not StatusCode.REFUSED:
        return {"status": status.code}
    if at and at <= copy.refused_at:
        return {}
    reason = reason or text("vi", "exchange.no_reason")
    return {"status": status.code, "reason": reason, "refused_at": at}


def _recall_answer_columns(copy: PaperCopy, code: StatusCode, reason: str) -> dict[str, str]:
    """Return the columns that the status 15 (agreed) or 16 (refused) changes.

    Both answer a recall as well as an update. If both are open, the last answer counts.
    """
    update_is_open = copy.updated == StatusCode.RECALL_ASKED
    if copy.recall == StatusCode.RECALL_ASKED:
        return {"recall": code, "recall_reason": reason}
    if update_is_open and copy.recall:
        return {"recall": code, "recall_reason": reason, "updated": ""}
    return {"updated": code, "update_reason": reason} if update_is_open else {}


def update_register(tx: Change, paper: int, lines: Collection[int]) -> None:
    """Update these recipients in the outgoing register from the copies that they stand for.

    A line that means several bodies is received once all of them have accepted.
    """
    sent, today = copies_of(tx.connection, paper), localtime(tx.now).date()
    for line in recipients_of(tx.connection, paper):
        if line.id in lines and line.state != Delivery.RECEIVED:
            state, remark = _delivery_state([copy for copy in sent if line.id in copy.lines])
            if (state, remark) != (line.state, line.remark):
                note_delivery(tx, line, state, max(today, line.sent_on or today), remark)


def _delivery_state(meant: list[SentCopy]) -> tuple[Delivery, str]:
    if refused := [copy for copy in meant if copy.status == StatusCode.REFUSED]:
        reasons = (f"{copy.name}: {copy.reason}" if meant[1:] else copy.reason for copy in refused)
        return Delivery.REFUSED, "; ".join(reasons)[:MAX_REASON_LENGTH] or "…"
    if unknown := "; ".join(copy.name for copy in meant if is_unknown(copy)):
        remark = text("vi", "exchange.unknown_bodies", names=unknown)
        return Delivery.UNSENT, remark[:MAX_REASON_LENGTH]
    if not all(copy.status or (copy.ended_at and not copy.fault) for copy in meant):
        return Delivery.UNSENT, ""
    state = Delivery.RECEIVED if all(map(is_accepted, meant)) else Delivery.SENT
    return state, text("vi", "exchange.by_axis")
