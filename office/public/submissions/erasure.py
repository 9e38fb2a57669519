"""Previews and carries out a citizen's request for erasure."""

from contextlib import suppress

from sqlalchemy import select

from hub.settings import Settings
from hub.web.requests import PageRequest
from office.kit.changes import Change, change
from office.kit.shortcuts import or_404
from office.public.submissions import data_requests, targets
from office.public.submissions.data_requests import Kind, State
from office.public.submissions.tables import erasure_requests, request_notes
from office.public.submissions.targets import RequestTarget


class _RollBack(Exception):
    """Raised to roll back the erasure that a preview has tried."""


def preview(request: PageRequest, target: RequestTarget) -> list[str]:
    """Return the catalogue keys that say what an erasure would remove and what would stay.

    Only the erasure itself knows that, so it is run and rolled back.
    """
    kept: list[str] = []
    with suppress(_RollBack), change(request.site.office, request.acting_user, request.now) as tx:
        kept = targets.erase(tx, request.site.auth.settings, target)
        raise _RollBack
    return kept


def carry_out(tx: Change, settings: Settings, id: int) -> None:
    """Erase what a waiting request concerns, and record the outcome on the request."""
    data_request = data_requests.get_waiting(tx.connection, id)
    target = (
        targets.load(tx.connection, data_request.subject)
        if data_request.kind is Kind.ERASURE
        else None
    )
    kept = targets.erase(tx, settings, or_404(target))
    its_requests = select(erasure_requests.c.id).filter_by(subject=data_request.subject)
    tx.connection.execute(request_notes.delete().where(request_notes.c.id.in_(its_requests)))
    data_requests.decide(tx, settings, id, State.ERASED, kept=kept)
