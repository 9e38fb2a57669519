"""The resolutions on "Việc hôm nay". Signing and numbering have todos of their own."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.catalogue import text
from office.kit.today import Todo
from office.outgoing.flow import STANDING, State
from office.outgoing.tables import outgoing
from office.record.minutes.visiting import BEHIND_DOORS
from office.record.resolutions.records import KEPT, WRITERS, list_path, path_of
from office.record.resolutions.tables import resolutions, texts

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.web.asking import Ask


def today(ask: Ask) -> Iterator[Todo]:
    if not ask.here.roles & WRITERS:
        return
    say, session = partial(text, ask.here.language), ask.site.sessions.current()
    facts = *resolutions.c["session", "item", "submitted_on"], *texts.c["basis", "title"]
    fallen = outgoing.c.state.in_(STANDING) & (resolutions.c.submitted_on != texts.c.basis)
    concerning = (resolutions.c.session == session) | (outgoing.c.state == State.RETURNED) | fallen
    every = select(*facts, *outgoing.c["state", "reason"]).select_from(KEPT).where(concerning)
    entitled = session if ask.here.roles & BEHIND_DOORS else None
    every = every.where(~resolutions.c.closed | (resolutions.c.session == entitled))
    with ask.site.office.connect() as connection:
        rows = connection.execute(every).all()
    waiting, act = 0, say("resolutions.todo_act")
    for row in rows:
        own = partial(Todo, path=path_of(row.session, row.item), act=act)
        if row.state in STANDING and row.submitted_on != row.basis:
            yield own(title=say("resolutions.fell"), detail=row.title, urgent=True)
        elif row.basis and row.state in (State.RETURNED, State.ANNULLED):
            title = say(f"resolutions.todo_{row.state}", title=row.title)
            yield own(title=title, detail=row.reason)
        elif row.basis and row.state not in STANDING:
            waiting += 1
    if waiting and session:
        yield Todo(title=say("resolutions.todo", count=waiting), path=list_path(session), act=act)
