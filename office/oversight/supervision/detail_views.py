"""The page of one supervision."""

from collections.abc import Sequence
from datetime import date
from functools import partial

from sqlalchemy import Connection, func, select
from starlette.responses import Response

from hub.web.requests import PageRequest
from office.casework.tasks.escalation.tables import steps
from office.casework.tasks.links import list_link
from office.casework.tasks.rules import UNDECIDED
from office.casework.tasks.store import COUNTED, HANDED_IN_ON, IS_OPEN, TASKS
from office.casework.tasks.tables import Task, extensions, tasks
from office.council.deadlines.calculator import load_deadlines
from office.kit.council.workspace import for_delegation
from office.kit.database.records import Record, fetch_all
from office.kit.files.attachments import Attachments
from office.kit.rendering import render
from office.kit.rights import actor_of
from office.oversight.supervision import replies, store
from office.oversight.supervision.actions import action_summary
from office.oversight.supervision.dossier import dossier_of
from office.oversight.supervision.permissions import (
    KEEP,
    PATH,
    READ,
    get_supervision,
    managed_by,
    matches,
    worked_on_by,
)
from office.oversight.supervision.progress import StatusText
from office.oversight.supervision.rules import (
    Kind,
    Step,
    conclusion_subject,
    outline_subject,
    paper_subject,
)
from office.oversight.supervision.tables import supervisions
from office.oversight.supervision.teams import leavers_in
from office.oversight.supervision.time_limits import replies_due
from office.oversight.supervision.visits.overview import overview
from office.oversight.supervision.year.overlaps import Plans
from office.papers.paperwork.store import last_editions

FILES = Attachments(supervisions, PATH, READ, KEEP)
SHOWN = 30  # tasks of the conclusion; their list has all


class OwedReport(Record, frozen=True):
    id: int
    body: str
    unit: int | None
    status: str
    due: date
    reported_on: date | None
    source_change: str
    handed_in: bool
    handed_in_on: date | None
    wanted: date | None  # the deadline of an undecided request for more time
    urged: int  # how many escalation steps were taken


def page(request: PageRequest) -> Response:
    supervision, actor = get_supervision(request.db, request), actor_of(request)
    id = supervision.id
    status = store.load_status(request.db, request.today, id)
    resolution = (
        store.resolutions_by_key(request.db).get(supervision.resolution)
        if supervision.resolution
        else None
    )
    is_planned = status.step in (Step.DELEGATION, Step.NOTICE) and not for_delegation()
    values = {
        "overlaps": is_planned
        and Plans(request.db, request).for_supervision(supervision, resolution),
        "progress": StatusText(request.user.language, status),
        "short_notice": store.short_notice(request.db, status, request.user.language),
        "dues": []
        if supervision.closed_on
        else replies_due(load_deadlines(request.db), status.issued),
        "addressees": replies.addressees(request.db, id),
        "dossier": dossier_of(request.db, supervision, request.today),
        "editions": last_editions(request.db, [paper_subject(id, kind) for kind in Kind]),
        "leavers": [] if supervision.closed_on else leavers_in(request.db, id, request.today),
        "resolution": resolution,
        "keeps": matches(request.db, id, managed_by(actor)),
        "works": matches(request.db, id, worked_on_by(actor)),
        "answers": _answers(request.db, id),
        "visits": overview(request, id),
        "given": _given(request.db, id),
        "done": action_summary(request),
        "reminded": "reminded" in request.query,
        "answers_link": list_link(subject=outline_subject(id)),
        "tasks_link": partial(list_link, subject=conclusion_subject(id)),
    }
    files = FILES.panel(request, supervision)
    return render(
        request,
        "supervision/one.html",
        200,
        row=supervision,
        today=request.today,
        files=files,
        **values,
    )


def _answers(connection: Connection, id: int) -> Sequence[OwedReport]:
    asking = extensions.c.task == tasks.c.id, extensions.c.state.in_(UNDECIDED)
    urged = steps.c.task == tasks.c.id, steps.c.day.is_not(None)
    query = select(
        *tasks.c["id", "body", "unit", "status", "due", "reported_on", "source_change"],
        store.HANDED_IN.label("handed_in"),
        HANDED_IN_ON,
        select(func.max(extensions.c.asked_due)).where(*asking).scalar_subquery().label("wanted"),
        select(func.count(steps.c.id)).where(*urged).scalar_subquery().label("urged"),
    )
    own = query.where(tasks.c.subject == outline_subject(id), store.ASKED)
    return fetch_all(connection, OwedReport, own.order_by(tasks.c.body_order))


def _given(connection: Connection, id: int) -> Sequence[Task]:
    """Return the first tasks that were given from the conclusion, the open ones first."""
    query = TASKS.filter_by(subject=conclusion_subject(id)).where(COUNTED)
    first = query.order_by(~IS_OPEN, tasks.c.due, tasks.c.id).limit(SHOWN)
    return fetch_all(connection, Task, first)
