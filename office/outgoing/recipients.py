"""The recipients of an issued paper: when it was sent to each, and received or refused."""

from __future__ import annotations

import re
from enum import StrEnum, auto
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.errors import UserError
from office.kit.doubles import wording
from office.kit.formats import parse_list
from office.kit.registry import corrected_papers, delivery_channel
from office.kit.tables.cells import format_value, tidy
from office.kit.tables.words import normalize_text
from office.outgoing.errata import NEEDLESS_ERRATA
from office.outgoing.tables import deliveries, outgoing

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable
    from datetime import date

    from sqlalchemy import ColumnElement, Connection, Row

    from office.kit.changes import Change

MOST_RECIPIENTS = 300
_KEPT = re.compile(r"lưu\s*(?::|\s(?=VT\b))\s*(.*)", re.IGNORECASE)


class Delivery(StrEnum):
    UNSENT = auto()
    SENT = auto()
    RECEIVED = auto()
    REFUSED = auto()


def addressees(lines: Iterable[str]) -> tuple[list[str], str]:
    """Return the names under "Nơi nhận", and what its line "Lưu: VT, KTNS" says."""
    names = parse_list(map(tidy, lines))
    kept = [match[1] for name in names if (match := _KEPT.fullmatch(name))]
    return [name for name in names if not _KEPT.fullmatch(name)], ", ".join(kept)


def comparable(name: str) -> str:
    """Return a recipient's name in lower case, abbreviated, and without its "(để báo cáo)"."""
    words = normalize_text(re.sub(r"\(để [^)]*\)", "", name))
    return words.replace("uy ban nhan dan", "ubnd").replace("hoi dong nhan dan", "hdnd")


def add_recipients(tx: Change, paper: int, names: Iterable[str]) -> None:
    """Add the names that the paper does not have yet, whatever their case and placing of tones."""
    rows = deliveries_of(tx.connection, [paper])[paper]
    known = {wording(row.name) for row in rows}
    new = []
    for name in names:
        if wording(name) not in known:
            known.add(wording(name))
            new.append(name)
    if len(rows) + len(new) > MOST_RECIPIENTS:
        raise UserError("outgoing.too_many_recipients", limit=MOST_RECIPIENTS)
    for name in new:
        tx.insert(deliveries, outgoing=paper, name=name, state=Delivery.UNSENT, remark="")


def deliveries_of(connection: Connection, papers: Collection[int]) -> dict[int, list[Row[Any]]]:
    result: dict[int, list[Row[Any]]] = {paper: [] for paper in papers}
    rows = select(deliveries).where(deliveries.c.outgoing.in_(papers)).order_by(deliveries.c.id)
    for row in connection.execute(rows):
        result[row.outgoing].append(row)
    return result


def note_delivery(tx: Change, row: Row[Any], state: Delivery, day: date, remark: str) -> None:
    """Record what became of one copy. Sending it again clears the answer."""
    if state is Delivery.REFUSED and not remark:
        raise UserError("outgoing.reason_needed")
    if state is Delivery.UNSENT:
        sent, answered = None, None
    elif state is Delivery.SENT:
        sent, answered = day, None
    else:
        sent, answered = row.sent_on or day, day
    if sent and day < sent:
        raise UserError("outgoing.before_sending", name=row.name, day=format_value(sent))
    tx.update(deliveries, row.id, state=state, sent_on=sent, answered_on=answered, remark=remark)


def with_delivery(state: Delivery) -> ColumnElement[bool]:
    """Say of a paper that it stands and has a recipient in this state."""
    having = select(deliveries.c.outgoing).filter_by(state=state)
    condition = (outgoing.c.state == "issued") & outgoing.c.id.in_(having)
    for corrected in (*corrected_papers(), NEEDLESS_ERRATA):
        condition &= outgoing.c.id.not_in(corrected)
    if channel := delivery_channel():
        condition &= outgoing.c.id.not_in(channel.withdrawn)
    return condition
