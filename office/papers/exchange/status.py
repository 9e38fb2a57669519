"""Describes how a sent paper stands, for the register and for the exchange's pages."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence

from sqlalchemy import Connection, select

from hub.catalogue import text
from hub.clock import localtime
from office.kit.database.records import fetch_all
from office.papers.exchange.edxml.statuses import StatusCode
from office.papers.exchange.organs.directory import Directory
from office.papers.exchange.receipts import COPIES, SentCopy, is_stopped
from office.papers.exchange.tables import copies
from office.papers.outgoing.hooks import DeliveryStatus, RecipientStatus
from office.papers.outgoing.recipients import Delivery
from office.papers.outgoing.tables import PaperRecipient, outgoing

SHAPES: dict[str, str] = {
    StatusCode.RECALL_ASKED: "wait",
    StatusCode.RECALL_AGREED: "stop",
    StatusCode.RECALL_REFUSED: "late",
}


def statuses_of(
    connection: Connection, lines: Mapping[int, Sequence[PaperRecipient]], language: str
) -> dict[int, DeliveryStatus]:
    """Return how each paper stands on the axis. `lines` has the recipients of each paper."""
    all_copies = fetch_all(connection, SentCopy, COPIES.where(copies.c.paper.in_(lines)))
    statuses, sent = {paper: DeliveryStatus() for paper in lines}, defaultdict(list)
    if not all_copies:
        return statuses
    for copy in all_copies:
        sent[copy.paper].append(copy)
    directory = Directory(
        connection, localtime(max(entry.queued_at for entry in all_copies)).date()
    )
    for paper, paper_copies in sent.items():
        status = statuses[paper]
        status.recalled = _recall_summary(paper_copies, language)
        if newer := max(entry.replaced_by or 0 for entry in paper_copies):
            code = connection.scalar(select(outgoing.c.notation).filter_by(id=newer))
            status.replaced = text(language, "exchange.replaced_by", code=code)
            status.replaced_by = newer
        _add_labels(status, directory, paper_copies, lines[paper], language)
        for line in lines[paper]:
            meant = [entry for entry in paper_copies if line.id in entry.lines]
            if mark := _recipient_status(line, meant, status, language):
                status.marks[line.id] = mark
    return statuses


def recipient_label(
    directory: Directory, code: str, name: str, lines: Iterable[str], language: str
) -> str:
    """Return a body's name, with those of the ended bodies in whose place it gets the paper."""
    ended = ", ".join(line for line in lines if directory.inherits(code, line))
    return text(language, "exchange.heir", name=name, ended=ended) if ended else name


def _add_labels(
    status: DeliveryStatus,
    directory: Directory,
    sent: list[SentCopy],
    lines: Sequence[PaperRecipient],
    language: str,
) -> None:
    for copy in sent:
        line_names = {line.id: line.name for line in lines if line.id in copy.lines}
        status.called[copy.organ] = recipient_label(
            directory, copy.organ, copy.name, line_names.values(), language
        )
        for id, name in line_names.items():
            heir = recipient_label(directory, copy.organ, copy.name, [name], language)
            if heir != copy.name:
                status.heirs[id] = heir


def _recall_summary(sent: list[SentCopy], language: str) -> str:
    """Return the words for how far a recall has come, or "" if there is none."""
    if asked := [copy.recall for copy in sent if copy.recall]:
        back = asked.count(StatusCode.RECALL_AGREED)
        return text(language, "exchange.tally_recalled", back=back, count=len(asked))
    return text(language, "exchange.stopped") if any(map(is_stopped, sent)) else ""


def _recipient_status(
    line: PaperRecipient, meant: list[SentCopy], paper: DeliveryStatus, language: str
) -> RecipientStatus | None:
    """Return what to show for one recipient in place of the register's own state, or None.

    `meant` are the copies of the bodies that the line stands for.
    """
    if recalled := [copy for copy in meant if copy.recall]:
        codes = {copy.recall for copy in recalled}
        kept = [copy for copy in recalled if copy.recall == StatusCode.RECALL_REFUSED]
        reason = (
            f"{copy.name}: {copy.recall_reason}" if meant[1:] else copy.recall_reason
            for copy in kept
        )
        code = StatusCode.RECALL_REFUSED if kept else min(codes)
        words = text(language, f"exchange.status_{code}")
        return RecipientStatus(
            SHAPES[code],
            _recall_summary(recalled, language) if meant[1:] else words,
            "; ".join(reason),
        )
    if line.state != Delivery.UNSENT:
        by_hand = paper.recalled and not meant and line.state != Delivery.REFUSED
        return (
            RecipientStatus("todo", text(language, "exchange.recall_by_hand")) if by_hand else None
        )
    if any(map(is_stopped, meant)):
        return RecipientStatus("stop", text(language, "exchange.stopped"))
    if any(copy.fault and not copy.status for copy in meant):
        return RecipientStatus("late", text(language, "exchange.not_sent"), line.remark)
    if any(not copy.ended_at for copy in meant):
        return RecipientStatus("wait", text(language, "exchange.view_queued"))
    return RecipientStatus("stop", text(language, "exchange.not_owed")) if paper.withdrawn else None
