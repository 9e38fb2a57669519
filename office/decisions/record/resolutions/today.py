"""The to-dos for resolutions on Today. Signing and numbering have their own."""

from collections.abc import Iterator
from functools import partial

from sqlalchemy import select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.decisions.record.resolutions.store import KEPT, WRITERS, list_path, path_of
from office.decisions.record.resolutions.tables import resolutions, texts
from office.kit.roles import CLOSED_RECORD_READERS
from office.kit.today import Todo
from office.papers.outgoing.operations import STANDING, State
from office.papers.outgoing.tables import outgoing


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield a to-do for each fallen or returned resolution, and one for those not yet submitted."""
    t, session = partial(text, request.user.language), request.site.sessions.schedule().last_held()
    if not request.user.may(WRITERS, session or 0):
        return
    facts = *resolutions.c["session", "item", "submitted_on"], *texts.c["basis", "title"]
    fallen = outgoing.c.state.in_(STANDING) & (resolutions.c.submitted_on != texts.c.basis)
    concerning = (resolutions.c.session == session) | (outgoing.c.state == State.RETURNED) | fallen
    query = select(*facts, *outgoing.c["state", "reason"]).select_from(KEPT).where(concerning)
    session_with_closed_access = (
        session if request.user.roles_in(session) & CLOSED_RECORD_READERS else None
    )
    query = query.where(
        ~resolutions.c.closed | (resolutions.c.session == session_with_closed_access)
    )
    rows = request.db.execute(query).all()
    waiting, action = 0, t("resolutions.todo_act")
    for row in rows:
        todo = partial(Todo, path=path_of(row.session, row.item), act=action)
        if row.state in STANDING and row.submitted_on != row.basis:
            yield todo(title=t("resolutions.fell"), detail=row.title, urgent=True)
        elif row.basis and row.state in (State.RETURNED, State.ANNULLED):
            title = t(f"resolutions.todo_{row.state}", title=row.title)
            yield todo(title=title, detail=row.reason)
        elif row.basis and row.state not in STANDING:
            waiting += 1
    if waiting and session:
        yield Todo(title=t("resolutions.todo", count=waiting), path=list_path(session), act=action)
