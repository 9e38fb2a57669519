"""Keeps a denouncer out of what is typed in the outgoing register about their letter's papers."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from sqlalchemy import select

from office.kit.jobs import enqueue
from office.letters.identity import Identities, mask_again
from office.letters.sealing import OVERWRITE
from office.letters.tables import letters, steps, writers
from office.letters.traces import mask_stored_texts
from office.outgoing.tables import deliveries, outgoing

if TYPE_CHECKING:
    from hub.settings import Settings
    from office.kit.changes import Change


def mask_changed_papers(tx: Change) -> None:
    """A change that no form makes has no key at hand, and leaves the masking to the job."""
    papers, sent = (list(tx.touched.get(table.name, ())) for table in (outgoing, deliveries))
    if not (papers or sent):
        return
    of_deliveries = select(deliveries.c.outgoing).where(deliveries.c.id.in_(sent))
    touched = steps.c.paper.in_(papers) | steps.c.paper.in_(of_deliveries)
    query = select(writers.c.id).join_from(steps, letters).join(writers)
    for writer in tx.connection.scalars(query.where(touched, writers.c.protected).distinct()).all():
        mask_again(tx.connection, writer)
        if tx.request:
            tx.follow_ups.append(partial(_mask, tx.request.site.auth.settings, writer))


def _mask(settings: Settings, id: int, tx: Change) -> None:
    identities = Identities(tx.connection, settings)
    if (writer := identities.begin_masking(id)) and (typed := mask_stored_texts(tx, id, writer)):
        identities.keep_originals(id, typed)
        identities.scrub(tx, id, "\n".join(typed))  # which logs that the name was typed
        enqueue(tx.connection, OVERWRITE)
