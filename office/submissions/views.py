"""The clerk's pages for erasure requests. They show nothing that a citizen typed."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import case, select

from hub.catalogue import text
from hub.meeting.base import UserError
from office.kit.changes import change
from office.kit.confirm import confirm_action
from office.kit.formats import parse_id
from office.kit.hooks import Slot
from office.kit.paging import paginate
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.submissions import erasure, subjects
from office.submissions.erasure import State
from office.submissions.tables import erasure_requests

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.requests import PageRequest

PATH = "/office/erasure"


def index(request: PageRequest, error: UserError | None = None) -> Response:
    requests = erasure_requests.c
    waiting = requests.state == State.WAITING
    # Those that wait come first, by deadline; then the decided ones, from the newest.
    query = select(erasure_requests).order_by(
        case((waiting, requests.due)).nulls_last(), case((waiting, requests.id), else_=-requests.id)
    )
    with request.site.office.connect() as connection:
        rows, paginator = paginate(connection, request, query)
        found = subjects.load_all(connection, (row.subject for row in rows))
    return render(
        request,
        "submissions/list.html",
        listed=[(row, found.get(row.subject)) for row in rows],
        paginator=paginator,
        typed=request.form.get("code", ""),
        this_day=request.today,
        refusal=error,
    )


def enter(request: PageRequest) -> Response:
    typed, settings = request.form.get("code", "")[:500], request.site.auth.settings
    try:
        with change(request.site.office, request.acting_user, request.now) as tx:
            subject = subjects.find(tx.connection, settings, typed, in_person=True)
            id = erasure.ask(tx, subject, in_person=True)
    except UserError as error:
        return index(request, error)
    return request.redirect(f"{PATH}/{id}")


def detail(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        row = erasure.get(connection, parse_id(request.path["id"]))
        subject = subjects.load(connection, row.subject)
    kept, obstacle, sections = row.kept, None, []
    if subject and row.state == State.WAITING:
        sections = load_sections(request, Slot.ERASURE, subject.name)
        try:
            kept = erasure.preview(request, subject)
        except UserError as error:
            obstacle = error
    return render(
        request,
        "submissions/request.html",
        200,  # the obstacle is only announced
        row=row,
        subject=subject,
        kept=kept,
        sections=sections,
        this_day=request.today,
        refusal=obstacle,
    )


def erase(request: PageRequest) -> Response:
    id, settings = _request_id(request), request.site.auth.settings
    return confirm_action(
        request,
        "submissions.erase",
        text(request.user.language, "submissions.request", number=id),
        lambda tx, _: erasure.carry_out(tx, settings, id),
        needs_reason=False,
    )


def refuse(request: PageRequest) -> Response:
    id, settings = _request_id(request), request.site.auth.settings
    return confirm_action(
        request,
        "submissions.refuse",
        text(request.user.language, "submissions.request", number=id),
        lambda tx, reason: erasure.refuse(tx, settings, id, reason),
    )


def _request_id(request: PageRequest) -> int:
    with request.site.office.connect() as connection:
        return int(erasure.get(connection, parse_id(request.path["id"])).id)
