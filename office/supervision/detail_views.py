"""The page of one supervision."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from sqlalchemy import func, select

from office.deadlines.calculator import Deadlines
from office.kit.council.workspace import for_delegation
from office.kit.files.attachments import Attachments
from office.kit.rendering import render
from office.kit.rights import actor_of
from office.paperwork.store import last_editions
from office.supervision import replies, store
from office.supervision.actions import action_summary
from office.supervision.dossier import dossier_of
from office.supervision.permissions import (
    KEEP,
    PATH,
    READ,
    get_supervision,
    holds,
    managed_by,
    worked_on_by,
)
from office.supervision.progress import StatusText
from office.supervision.rules import Kind, Step, conclusion_subject, outline_subject, paper_subject
from office.supervision.tables import supervisions
from office.supervision.teams import leavers_in
from office.supervision.time_limits import replies_due
from office.supervision.visits.overview import overview
from office.supervision.year.overlaps import Plans
from office.tasks.escalation.tables import steps
from office.tasks.links import list_link
from office.tasks.rules import UNDECIDED
from office.tasks.store import COUNTED, IS_OPEN
from office.tasks.tables import extensions, tasks

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.requests import PageRequest

FILES = Attachments(supervisions, PATH, READ, KEEP)
SHOWN = 30  # tasks of the conclusion; their list has all


def page(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        row, actor = get_supervision(connection, request), actor_of(request)
        id = row["id"]
        status = store.load_status(connection, request.today, id)
        resolution = row["resolution"] and store.resolutions_by_key(connection).get(
            row["resolution"]
        )
        is_planned = status.step in (Step.DELEGATION, Step.NOTICE) and not for_delegation()
        values = {
            "overlaps": is_planned and Plans(connection, request).for_supervision(row, resolution),
            "told": StatusText(request.user.language, status),
            "short_notice": store.short_notice(connection, status, request.user.language),
            "dues": [] if row["closed_on"] else replies_due(Deadlines(connection), status.issued),
            "addressees": replies.addressees(connection, id),
            "dossier": dossier_of(connection, row, request.today),
            "editions": last_editions(connection, [paper_subject(id, kind) for kind in Kind]),
            "leavers": [] if row["closed_on"] else leavers_in(connection, id, request.today),
            "resolution": resolution,
            "keeps": holds(connection, id, managed_by(actor)),
            "works": holds(connection, id, worked_on_by(actor)),
            "answers": _answers(connection, id),
            "visits": overview(connection, request, id),
            "given": _given(connection, id),
            "done": action_summary(connection, request),
            "reminded": "reminded" in request.query,
            "answers_link": list_link(subject=outline_subject(id)),
            "tasks_link": partial(list_link, subject=conclusion_subject(id)),
        }
    files = FILES.panel(request, row)
    return render(
        request, "supervision/one.html", 200, row=row, today=request.today, files=files, **values
    )


def _answers(connection: Connection, id: int) -> Sequence[RowMapping]:
    """Return the bodies' reports, with a request for more time and the number of urgings."""
    asking = extensions.c.task == tasks.c.id, extensions.c.state.in_(UNDECIDED)
    urged = steps.c.task == tasks.c.id, steps.c.day.is_not(None)
    query = select(
        *tasks.c["id", "body", "unit", "status", "due", "reported_on", "source_change"],
        store.HANDED_IN.label("handed_in"),
        select(func.max(extensions.c.asked_due)).where(*asking).scalar_subquery().label("wanted"),
        select(func.count(steps.c.id)).where(*urged).scalar_subquery().label("urged"),
    )
    own = query.where(tasks.c.subject == outline_subject(id), store.ASKED)
    return connection.execute(own.order_by(tasks.c.body_order)).mappings().all()


def _given(connection: Connection, id: int) -> Sequence[RowMapping]:
    query = select(tasks).filter_by(subject=conclusion_subject(id)).where(COUNTED)
    first = query.order_by(~IS_OPEN, tasks.c.due, tasks.c.id).limit(SHOWN)
    return connection.execute(first).mappings().all()
