"""Says which failed mails to a body's links still matter, and to whom."""

from collections.abc import Collection
from typing import Any

from sqlalchemy import ColumnElement, Select, select

from hub.web.requests import PageRequest
from office.casework.assignments.links import Action, Links
from office.casework.assignments.tables import events
from office.kit.notices.failures import FAILED, select_failed
from office.kit.notices.sender import RETRY_PERIOD


def failed_links(
    request: PageRequest,
    links: Links,
    *,
    about: ColumnElement[str],
    is_owed: ColumnElement[bool],
    is_users: ColumnElement[bool],
    endings: Collection[str],
) -> Select[*tuple[Any, ...]]:
    """Select the failed mails to links whose work `is_owed`. The caller joins the work's table.

    They concern whoever sent the link, and those for whom the work `is_users`. `endings` are the
    keys of mails that call work off, which matter for a month although nothing is owed.
    """
    table = links.table
    sent = select(events.c.link).filter_by(kind=links.kind, action=Action.GRANTED)
    is_sender = table.c.id.in_(sent.filter_by(actor=request.session.person))
    waits = table.c.revoked_at.is_(None) & links.valid & links.has_part & is_owed
    calls_off = FAILED.key.in_(endings) & (FAILED.at > request.now - RETRY_PERIOD) & ~waits
    query = select_failed(links.subject, about, table.c.body + " (" + table.c.address + ")")
    return query.join(table, table.c.id == FAILED.link).where(
        waits | calls_off, is_users | is_sender
    )
