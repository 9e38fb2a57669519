"""Reminds whoever submitted the minutes to archive the session once they are issued."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import hall_time
from office.kit.jobs.tables import ACTIVE, State, jobs
from office.kit.today import Todo
from office.outgoing import flow
from office.outgoing.series import MINUTES
from office.outgoing.tables import outgoing
from office.record.archive.packing import PACK, page_of

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.web.asking import Ask

REMINDED = timedelta(days=14)  # less than ended jobs are kept, which tell that it was made
OF_A_SESSION = outgoing.c.session.is_not(None)


def today(ask: Ask) -> Iterator[Todo]:
    own = {"series": MINUTES, "state": flow.State.ISSUED, "owner": ask.session.person}
    since = hall_time(ask.now).date() - REMINDED
    recent = select(outgoing).filter_by(**own).where(outgoing.c.day >= since, OF_A_SESSION)
    kinds, states = [one.name for one in PACK.values()], [*ACTIVE, State.DONE]
    asked = select(jobs).where(jobs.c.kind.in_(kinds), jobs.c.state.in_(states))
    with ask.site.office.connect() as connection:
        latest = {one.session: one for one in connection.execute(recent.order_by(outgoing.c.id))}
        made = connection.execute(asked).all() if latest else ()
    for session, paper in latest.items():
        own_jobs = (one for one in made if one.args["session"] == session)
        if not any(one.state in ACTIVE or one.updated_at > paper.submitted_at for one in own_jobs):
            title = text(ask.here.language, "archive.todo", notation=paper.notation)
            act = text(ask.here.language, "archive.make")
            yield Todo(title=title, path=page_of(session), act=act)
