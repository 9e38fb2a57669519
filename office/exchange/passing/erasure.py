"""Erases the packages of a petition that has turned out to be a letter, such as a denunciation."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.errors import UserError
from office.exchange.erasure import erase_package
from office.exchange.outbox import QUEUED, fault_of
from office.exchange.passing.tables import arrivals, passes
from office.exchange.tables import InboxMessage, inbox, outbox
from office.kit.database.records import fetch_all
from office.kit.subjects import Subject

if TYPE_CHECKING:
    from collections.abc import Collection

    from office.kit.changes import Change


def erase_petitions(tx: Change, subjects: Collection[str]) -> None:
    """Erase the packages in which these petitions came or went, and stop any still queued."""
    parsed = map(Subject.parse, subjects)
    if not (ids := [subject.id for subject in parsed if subject.kind == "petition"]):
        return
    arrived = select(inbox).join_from(inbox, arrivals).where(arrivals.c.petition.in_(ids))
    for package in fetch_all(tx.connection, InboxMessage, arrived):
        erase_package(tx, package)
    sent = outbox.update().where(
        outbox.c.id.in_(select(passes.c.package).where(passes.c.petition.in_(ids)))
    )
    stopped = fault_of(UserError("passing.became_letter"))
    tx.connection.execute(sent.where(QUEUED).values(ended_at=tx.now, fault=stopped))
    tx.connection.execute(sent.values(envelope=""))
