"""The adopted resolutions on a session's checklist."""

from collections.abc import Iterator
from functools import partial

from sqlalchemy import select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.decisions.record.resolutions.store import KEPT, READERS, list_path
from office.decisions.record.resolutions.tables import resolutions, texts
from office.kit.roles import CLOSED_RECORD_READERS
from office.papers.outgoing.operations import STANDING
from office.papers.outgoing.tables import outgoing
from office.sessions.session.access import SessionContext
from office.sessions.session.start.hooks import ChecklistItem, Phase


def checklist(request: PageRequest, context: SessionContext) -> Iterator[ChecklistItem]:
    t = partial(text, request.user.language)
    query = select(outgoing.c.state).select_from(KEPT)
    query = query.where(resolutions.c.session == context.number, texts.c.basis != "")
    if not context.roles & CLOSED_RECORD_READERS:
        query = query.where(~resolutions.c.closed)
    states = request.db.scalars(query).all()
    submitted = sum(state in STANDING for state in states)
    if states and context.roles & READERS:
        yield ChecklistItem(
            phase=Phase.RECORD,
            title=t("resolutions.title"),
            detail=t("resolutions.step_submitted", count=submitted, total=len(states)),
            act=t("resolutions.todo_act"),
            path=list_path(context.number),
            done=submitted == len(states),
            progress=(submitted, len(states)),
        )
