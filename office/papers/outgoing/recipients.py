"""The recipients of an issued paper: when it was sent to each, and received or refused."""

import re
from collections.abc import Collection, Iterable
from datetime import date
from enum import StrEnum, auto

from sqlalchemy import ColumnElement, Connection, select

from hub.errors import UserError
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.doubles import wording
from office.kit.formats import parse_list
from office.kit.registry import implementations_of
from office.kit.tabular.cells import format_value, tidy
from office.kit.tabular.words import normalize_text
from office.papers.outgoing.errata import NEEDLESS_ERRATA
from office.papers.outgoing.hooks import CORRECTED_PAPERS, delivery_channel
from office.papers.outgoing.tables import PaperRecipient, deliveries, outgoing

MOST_RECIPIENTS = 300
_KEPT = re.compile(r"lưu\s*(?::|\s(?=VT\b))\s*(.*)", re.IGNORECASE)


class Delivery(StrEnum):
    UNSENT = auto()
    SENT = auto()
    RECEIVED = auto()
    REFUSED = auto()


def addressees(lines: Iterable[str]) -> tuple[list[str], str]:
    """Split "Nơi nhận" into the recipients' names and who files it ("Lưu: VT, KTNS")."""
    names = parse_list(map(tidy, lines))
    kept = [match[1] for name in names if (match := _KEPT.fullmatch(name))]
    return [name for name in names if not _KEPT.fullmatch(name)], ", ".join(kept)


def comparable(name: str) -> str:
    """Return a recipient's name in lower case, abbreviated, and without its "(để báo cáo)"."""
    words = normalize_text(re.sub(r"\(để [^)]*\)", "", name))
    return words.replace("uy ban nhan dan", "ubnd").replace("hoi dong nhan dan", "hdnd")


def add_recipients(tx: Change, paper: int, names: Iterable[str]) -> None:
    """Add the names that the paper does not have yet, whatever their case and placing of tones."""
    existing = recipients_of(tx.connection, paper)
    known = {wording(recipient.name) for recipient in existing}
    new = []
    for name in names:
        if wording(name) not in known:
            known.add(wording(name))
            new.append(name)
    if len(existing) + len(new) > MOST_RECIPIENTS:
        raise UserError("outgoing.too_many_recipients", limit=MOST_RECIPIENTS)
    for name in new:
        tx.insert(deliveries, outgoing=paper, name=name, state=Delivery.UNSENT, remark="")


def recipients_of(connection: Connection, paper: int) -> list[PaperRecipient]:
    return deliveries_of(connection, [paper])[paper]


def deliveries_of(
    connection: Connection, papers: Collection[int]
) -> dict[int, list[PaperRecipient]]:
    by_paper: dict[int, list[PaperRecipient]] = {paper: [] for paper in papers}
    query = select(deliveries).where(deliveries.c.outgoing.in_(papers)).order_by(deliveries.c.id)
    for recipient in fetch_all(connection, PaperRecipient, query):
        by_paper[recipient.outgoing].append(recipient)
    return by_paper


def note_delivery(
    tx: Change, recipient: PaperRecipient, state: Delivery, day: date, remark: str
) -> None:
    """Record that a recipient's copy is unsent, sent, received or refused.

    Sending it again clears the day of the answer.
    """
    if state is Delivery.REFUSED and not remark:
        raise UserError("outgoing.reason_needed")
    if state is Delivery.UNSENT:
        sent, answered = None, None
    elif state is Delivery.SENT:
        sent, answered = day, None
    else:
        sent, answered = recipient.sent_on or day, day
    if sent and day < sent:
        raise UserError("outgoing.before_sending", name=recipient.name, day=format_value(sent))
    tx.update(
        deliveries, recipient.id, state=state, sent_on=sent, answered_on=answered, remark=remark
    )


def with_delivery(state: Delivery) -> ColumnElement[bool]:
    """Match the issued papers that have a recipient in this state.

    Papers that were corrected, recalled or made needless are left out.
    """
    having = select(deliveries.c.outgoing).filter_by(state=state)
    condition = (outgoing.c.state == "issued") & outgoing.c.id.in_(having)
    for corrected in (*implementations_of(CORRECTED_PAPERS), NEEDLESS_ERRATA):
        condition &= outgoing.c.id.not_in(corrected)
    if channel := delivery_channel():
        condition &= outgoing.c.id.not_in(channel.withdrawn)
    return condition
