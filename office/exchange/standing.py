"""How a sent paper stands. The register and the exchange's pages both read it here."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import select

from hub.catalogue import text
from hub.clock import hall_time
from office.exchange.following import COPIES, is_stopped
from office.exchange.organs.directory import Directory
from office.exchange.tables import copies
from office.outgoing.sending import Delivery
from office.outgoing.tables import outgoing

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence

    from sqlalchemy import Connection, Row

SHAPES = {"13": "wait", "15": "stop", "16": "late"}


class Mark(Struct, frozen=True):
    shape: str
    words: str
    remark: str = ""


class Standing(Struct):
    """Only what the register's own rows do not say."""

    recalled: str = ""
    replaced: str = ""
    replaced_by: int | None = None
    marks: dict[int, Mark] = {}  # by the id of a recipient in the register
    heirs: dict[int, str] = {}  # likewise: the successor who got it, in words
    called: dict[str, str] = {}  # by a body's identifier

    @property
    def withdrawn(self) -> str:
        return "; ".join(filter(None, (self.recalled, self.replaced)))


def standings(
    connection: Connection, lines: Mapping[int, Sequence[Row[Any]]], language: str
) -> dict[int, Standing]:
    """`lines` has the register's recipients of each paper."""
    rows = connection.execute(COPIES.where(copies.c.paper.in_(lines))).all()
    found, sent = {paper: Standing() for paper in lines}, defaultdict(list)
    if not rows:
        return found
    for one in rows:
        sent[one.paper].append(one)
    directory = Directory(connection, hall_time(max(it.queued_at for it in rows)).date())
    for paper, own in sent.items():
        standing = found[paper]
        standing.recalled = _recalled(own, language)
        if newer := max(it.replaced_by or 0 for it in own):
            code = connection.scalar(select(outgoing.c.notation).filter_by(id=newer))
            standing.replaced = text(language, "exchange.replaced_by", code=code)
            standing.replaced_by = newer
        _name(standing, directory, own, lines[paper], language)
        for line in lines[paper]:
            meant = [it for it in own if line.id in it.lines]
            if mark := _mark(line, meant, standing, language):
                standing.marks[line.id] = mark
    return found


def called(directory: Directory, code: str, name: str, lines: Iterable[str], language: str) -> str:
    """Name a body, and the ended ones in whose place it gets the paper."""
    ended = ", ".join(it for it in lines if directory.inherits(code, it))
    return text(language, "exchange.heir", name=name, ended=ended) if ended else name


def _name(
    standing: Standing,
    directory: Directory,
    sent: list[Row[Any]],
    lines: Sequence[Row[Any]],
    language: str,
) -> None:
    for one in sent:
        own = {it.id: it.name for it in lines if it.id in one.lines}
        standing.called[one.organ] = called(directory, one.organ, one.name, own.values(), language)
        for id, name in own.items():
            if (heir := called(directory, one.organ, one.name, [name], language)) != one.name:
                standing.heirs[id] = heir


def _recalled(sent: list[Row[Any]], language: str) -> str:
    if asked := [it.recall for it in sent if it.recall]:
        back = asked.count("15")
        return text(language, "exchange.tally_recalled", back=back, count=len(asked))
    return text(language, "exchange.stopped") if any(map(is_stopped, sent)) else ""


def _mark(line: Row[Any], meant: list[Row[Any]], paper: Standing, language: str) -> Mark | None:
    if asked := [it for it in meant if it.recall]:
        codes = {it.recall for it in asked}
        kept = [it for it in asked if it.recall == "16"]
        why = (f"{it.name}: {it.recall_reason}" if meant[1:] else it.recall_reason for it in kept)
        code = "16" if kept else min(codes)
        words = text(language, f"exchange.status_{code}")
        return Mark(
            SHAPES[code], _recalled(asked, language) if meant[1:] else words, "; ".join(why)
        )
    if line.state != Delivery.UNSENT:
        by_hand = paper.recalled and not meant and line.state != Delivery.REFUSED
        return Mark("todo", text(language, "exchange.recall_by_hand")) if by_hand else None
    if any(map(is_stopped, meant)):
        return Mark("stop", text(language, "exchange.stopped"))
    if any(it.fault and not it.status for it in meant):
        return Mark("late", text(language, "exchange.not_sent"), line.remark)
    if any(not it.ended_at for it in meant):
        return Mark("wait", text(language, "exchange.view_queued"))
    return Mark("stop", text(language, "exchange.not_owed")) if paper.withdrawn else None
