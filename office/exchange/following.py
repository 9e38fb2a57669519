"""Follows a sent paper at each body, and keeps the outgoing register in step."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from hub.catalogue import text
from hub.clock import hall_time
from office.exchange.edxml.statuses import RECALLS, StatusCode, moves_forward
from office.exchange.tables import HELD_BACK, copies, outbox
from office.outgoing.sending import Delivery, deliveries_of, note_delivery
from office.outgoing.tables import outgoing
from office.registers.asking import LONGEST_REASON

if TYPE_CHECKING:
    from collections.abc import Collection, Sequence

    from sqlalchemy import Connection, Row

    from office.exchange.edxml.messages import Cited, Status
    from office.kit.changes import Change

UNKNOWN = "exchange.unknown_body"
_FAULT = func.coalesce(copies.c.hindrance, outbox.c.fault).label("fault")
COPIES = (
    select(copies, _FAULT, *outbox.c["queued_at", "ended_at", "tried"])
    .join_from(copies, outbox)
    .order_by(copies.c.id)
)


def copies_of(connection: Connection, paper: int) -> Sequence[Row[Any]]:
    return connection.execute(COPIES.where(copies.c.paper == paper)).all()


def is_stopped(copy: Row[Any]) -> bool:
    """Say whether a recall caught it before the axis could have it."""
    return bool(copy.fault) and copy.fault["key"] == HELD_BACK and not copy.tried


def is_unknown(copy: Row[Any]) -> bool:
    """Say that the paper never left for this body, since the axis lacks its identifier."""
    return bool(copy.fault and not copy.status and copy.fault["key"] == UNKNOWN)


def holders_among(sent: Sequence[Row[Any]]) -> list[Row[Any]]:
    """Return the copies that have reached their body, or are on their way, and stand."""
    return [it for it in sent if not has_failed(it) and not it.recall]


def has_failed(copy: Row[Any]) -> bool:
    """Say that it is worth sending again."""
    stuck = copy.fault and not copy.status
    return bool(stuck or copy.status == StatusCode.REFUSED) and not copy.recall


def is_accepted(copy: Row[Any]) -> bool:
    return bool(copy.status >= StatusCode.ACCEPTED)


def paper_cited(connection: Connection, cited: Cited) -> int | None:
    """Some systems cite a paper only by its number and date."""
    by_id = select(copies.c.paper).filter_by(document=cited.id)
    numbered = select(outgoing.c.id).where(outgoing.c.day.is_not(None))
    by_number = numbered.filter_by(notation=cited.code, day=cited.issued)
    return connection.scalar(by_id.limit(1)) or connection.scalar(by_number.limit(1))


def hear(c: Change, status: Status, codes: Collection[str]) -> bool:
    """Note a status from the body with these identifiers; False if it is no news."""
    theirs = select(copies).filter_by(paper=paper_cited(c.connection, status.about))
    copy = c.connection.execute(theirs.where(copies.c.organ.in_(codes))).first()
    if copy is None or not (news := _news(copy, status)):
        return False
    c.connection.execute(copies.update().filter_by(id=copy.id).values(heard_at=c.now, **news))
    fill_register(c, copy.paper, copy.lines)
    return True


def _news(copy: Row[Any], status: Status) -> dict[str, str]:
    why, at = status.description[:LONGEST_REASON], str(status.at or "")
    if status.code in RECALLS:
        return _answer(copy, status.code, why)
    if not moves_forward(StatusCode(copy.status) if copy.status else None, status.code):
        return {}
    if status.code is not StatusCode.REFUSED:
        return {"status": status.code}
    if at and at <= copy.refused_at:
        return {}
    why = why or text("vi", "exchange.no_reason")
    return {"status": status.code, "reason": why, "refused_at": at}


def _answer(copy: Row[Any], code: StatusCode, why: str) -> dict[str, str]:
    """15 and 16 answer both a recall and an update. Where both are open, the last one counts."""
    open = copy.updated == StatusCode.RECALL_ASKED
    if copy.recall == StatusCode.RECALL_ASKED:
        return {"recall": code, "recall_reason": why}
    if open and copy.recall:
        return {"recall": code, "recall_reason": why, "updated": ""}
    return {"updated": code, "update_reason": why} if open else {}


def fill_register(c: Change, paper: int, lines: Collection[int]) -> None:
    """A line that means many bodies is received once all of them have accepted."""
    sent, today = copies_of(c.connection, paper), hall_time(c.now).date()
    for line in deliveries_of(c.connection, [paper])[paper]:
        if line.id in lines and line.state != Delivery.RECEIVED:
            state, remark = _fate([it for it in sent if line.id in it.lines])
            if (state, remark) != (line.state, line.remark):
                note_delivery(c, line, state, max(today, line.sent_on or today), remark)


def _fate(meant: list[Row[Any]]) -> tuple[Delivery, str]:
    if refused := [it for it in meant if it.status == StatusCode.REFUSED]:
        reasons = (f"{it.name}: {it.reason}" if meant[1:] else it.reason for it in refused)
        return Delivery.REFUSED, "; ".join(reasons)[:LONGEST_REASON] or "…"
    if unknown := "; ".join(it.name for it in meant if is_unknown(it)):
        remark = text("vi", "exchange.unknown_bodies", names=unknown)
        return Delivery.UNSENT, remark[:LONGEST_REASON]
    if not all(it.status or (it.ended_at and not it.fault) for it in meant):
        return Delivery.UNSENT, ""
    state = Delivery.RECEIVED if all(map(is_accepted, meant)) else Delivery.SENT
    return state, text("vi", "exchange.by_axis")
