"""The page of one supervision."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from sqlalchemy import func, select

from office.kit.files.attachments import Attachments
from office.kit.rendering import show
from office.kit.rights import actor_of
from office.supervision import records
from office.supervision.acts import done_in
from office.supervision.dossier import dossier_of
from office.supervision.rights import KEEP, PATH, READ, asked, holds, kept_by, worked_on_by
from office.supervision.rules import conclusion_subject, outline_subject
from office.supervision.tables import supervisions
from office.supervision.telling import Told
from office.supervision.visits.overview import overview
from office.tasks.escalation.tables import steps
from office.tasks.links import list_link
from office.tasks.records import COUNTED, IS_OPEN
from office.tasks.rules import UNDECIDED
from office.tasks.tables import extensions, tasks

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask

FILES = Attachments(supervisions, PATH, READ, KEEP)
SHOWN = 30  # tasks of the conclusion; their list has all


def page(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        row, actor = asked(connection, ask), actor_of(ask)
        id = row["id"]
        values = {
            "told": Told(ask.here.language, records.standing_of(connection, ask.today, id)),
            "dossier": dossier_of(connection, row, ask.today),
            "keeps": holds(connection, id, kept_by(actor)),
            "works": holds(connection, id, worked_on_by(actor)),
            "answers": _answers(connection, id),
            "visits": overview(connection, ask, id),
            "given": _given(connection, id),
            "done": done_in(connection, ask),
            "reminded": "reminded" in ask.query,
            "answers_link": list_link(subject=outline_subject(id)),
            "tasks_link": partial(list_link, subject=conclusion_subject(id)),
        }
    files = FILES.panel(ask, row)
    return show(ask, "supervision/one.html", 200, row=row, today=ask.today, files=files, **values)


def _answers(connection: Connection, id: int) -> Sequence[RowMapping]:
    """Return the bodies' reports, with a request for more time and the number of urgings."""
    asking = extensions.c.task == tasks.c.id, extensions.c.state.in_(UNDECIDED)
    urged = steps.c.task == tasks.c.id, steps.c.day.is_not(None)
    found = select(
        *tasks.c["id", "body", "unit", "status", "due", "reported_on"],
        records.HANDED_IN.label("handed_in"),
        select(func.max(extensions.c.asked_due)).where(*asking).scalar_subquery().label("wanted"),
        select(func.count(steps.c.id)).where(*urged).scalar_subquery().label("urged"),
    )
    own = found.where(tasks.c.subject == outline_subject(id), COUNTED)
    return connection.execute(own.order_by(tasks.c.body_order)).mappings().all()


def _given(connection: Connection, id: int) -> Sequence[RowMapping]:
    own = select(tasks).filter_by(subject=conclusion_subject(id)).where(COUNTED)
    first = own.order_by(~IS_OPEN, tasks.c.due, tasks.c.id).limit(SHOWN)
    return connection.execute(first).mappings().all()
