"""Tells for a paper's history who sent, updated, recalled or replaced it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.meeting.base import HUB_ACTOR
from office.exchange.edxml.messages import Document, Purpose
from office.exchange.following import copies_of
from office.exchange.tables import HELD_BACK, outbox
from office.kit.register.history import Deed

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection, Row


def deeds_of(connection: Connection, paper: Row[Any]) -> list[Deed]:
    """Return them in the order of time."""
    if not (sent := copies_of(connection, paper.id)):
        return []
    packages = select(outbox).order_by(outbox.c.id)
    own = connection.execute(packages.filter_by(paper=paper.id)).all()
    deeds = [deed for it in own for deed in _sendings(it)]
    recalls = connection.execute(packages.filter_by(paper=None, about=None, code=paper.notation))
    erased = not own[0].envelope
    deeds += [deed for it in recalls for deed in _recalls(it, sent[0].document, erased=erased)]
    if newer := max(it.replaced_by or 0 for it in sent):
        first = connection.execute(packages.filter_by(paper=newer).limit(1)).one()
        told = [("outgoing.notation", "", first.code)]
        deeds.append(Deed(first.queued_at, first.owner, "axis_replaced", told))
    return sorted(deeds, key=lambda it: it.at)


def _sendings(package: Row[Any]) -> Iterator[Deed]:
    from office.exchange.edxml.reading import read

    verb, told = "axis_sent", []
    if package.envelope and isinstance(sent := read(package.envelope.encode()), Document):
        told = [("outgoing.to", "", "; ".join(it.name for it in sent.to))]
        if sent.business.purpose == Purpose.UPDATE:
            verb = "axis_updated"
    yield Deed(package.queued_at, package.owner, verb, told)
    if package.fault:
        verb = "axis_held" if package.fault["key"] == HELD_BACK else "axis_failed"
        yield Deed(package.ended_at, HUB_ACTOR, verb, [])


def _recalls(package: Row[Any], document: str, *, erased: bool) -> Iterator[Deed]:
    """A notation comes again each year; the identifier does not."""
    from office.exchange.edxml.reading import read

    status = read(package.envelope.encode())
    if not isinstance(status, Document) and status.about.id == document:
        told = [] if erased else [("registers.reason", "", status.description)]
        yield Deed(package.queued_at, package.owner, "axis_recalled", told)
