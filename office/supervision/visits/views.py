"""A visit in the office: its plan, its page, its steps and its record."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec.structs import replace
from sqlalchemy import true

from hub.errors import NotFound, UserError
from office.kit.acts import get_action_summary, run_idempotent, submission_key, undo_action
from office.kit.changes import change
from office.kit.files.attachments import Attachments
from office.kit.formats import parse_id
from office.kit.forms.views import render_form
from office.kit.rendering import render
from office.kit.rights import actor_of
from office.supervision import permissions
from office.supervision.store import check_open
from office.supervision.visits import notes, notifications, papers, store
from office.supervision.visits.forms import PlanForm, RecordForm
from office.supervision.visits.overview import build_visit_views
from office.supervision.visits.rules import State
from office.supervision.visits.store import PATH
from office.supervision.visits.tables import entries, visits

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Connection, Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change


def _filed_by(request: PageRequest) -> ColumnElement[bool]:
    """Everybody inside reads the files; a form changes them, which is for its keepers."""
    if request.form:
        with request.site.office.connect() as connection:
            store.get_managed_visit(connection, request)
    return true()


FILES = Attachments(visits, PATH, permissions.READ, permissions.READ, narrow=_filed_by)


def plan(request: PageRequest) -> Response:
    """Plan a visit of the supervision in the address, or change the visit there."""
    if request.form and (saved := run_idempotent(request, lambda tx: _save_plan(tx, request))):
        return request.redirect(f"{PATH}/{saved}?done={submission_key(request)}")
    with request.site.office.connect() as connection:
        subject, row, form = _planning(connection, request)
        return render_form(request, form, "visits/plan.html", row=row, subject=subject)


def _planning(
    connection: Connection, request: PageRequest
) -> tuple[dict[str, Any], Row[Any] | None, PlanForm]:
    row = None
    if request.user.path.startswith(PATH):
        row = store.get_managed_visit(connection, request)
        store.require_open(row)
        subject = {"id": row.supervision, "title": row.title}
    else:
        subject = dict(
            permissions.get_supervision(
                connection, request, permissions.managed_by(actor_of(request))
            )
        )
        check_open(subject)
    return subject, row, PlanForm(connection, request, subject["id"], row)


def _save_plan(tx: Change, request: PageRequest) -> int | None:
    subject, row, form = _planning(tx.connection, request)
    if not form.accepted():
        return None
    if row is None:
        return int(tx.insert(visits, supervision=subject["id"], **store.BLANK, **form.columns()))
    tx.update(visits, row.id, **form.columns())
    return int(row.id)


def wording(request: PageRequest) -> Response:
    if request.form and (saved := run_idempotent(request, lambda tx: _save_wording(tx, request))):
        return request.redirect(f"{PATH}/{saved}?done={submission_key(request)}")
    with request.site.office.connect() as connection:
        row = store.get_managed_visit(connection, request)
    form = RecordForm(request.user.language, request.form or None, row._mapping)
    error = None if row.state == State.OPEN else UserError("visits.moved_on")
    return render_form(request, form, "visits/wording.html", row=row, refusal=error)


def _save_wording(tx: Change, request: PageRequest) -> int | None:
    row = store.get_managed_visit(tx.connection, request)
    form = RecordForm(request.user.language, request.form, row._mapping)
    if row.state != State.OPEN or not form.accepted():
        return None
    tx.update(visits, row.id, **form.data)
    return int(row.id)


def one(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        row = store.get_visit(connection, request)
        visit, noted = (
            build_visit_views(connection, request, [row])[0],
            notes.of_visit(connection, row.id),
        )
        keeps = store.keeps(connection, request, row.supervision)
        values: dict[str, Any] = {
            "grouped": papers.by_site(row, noted),
            "late": [entry.id for entry in noted if notes.is_late(row, entry)],
            "done": get_action_summary(connection, request, visits),
            "writes": store.writes(connection, request, row),
            "officials": visit.ahead and notifications.officials_of(connection, row, request.now),
        }
    files = FILES.panel(request, row)
    files = files if keeps else replace(files, may_change=False, may_add=False, removed=())
    return render(
        request, "visits/one.html", visit=visit, row=row, keeps=keeps, files=files, **values
    )


def act(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        row = store.get_managed_visit(connection, request)
    name = request.form.get("act", "")
    if "undo" in request.form:
        return _undo(request, row)
    if name in tuple(State):
        run_idempotent(request, lambda tx: _move(tx, row.id, State(name)))
        return request.redirect(f"{PATH}/{row.id}?done={submission_key(request)}")
    # These change nothing when they come again, and a notice cannot be taken back.
    with change(request.site.office, request.acting_user, request.now) as tx:
        if name in (notifications.GOING, notifications.HOST):
            notifications.notify_audience(tx, store.read(tx.connection, row.id), name)
            return request.redirect(f"{PATH}/{row.id}")
        return request.redirect(f"{PATH}/{row.id}#entry-{_omit(tx, request)}")


def _move(tx: Change, id: int, to: State) -> bool:
    store.move(tx, store.read(tx.connection, id), to)
    return True


def _omit(tx: Change, request: PageRequest) -> int:
    row, id = (
        store.get_visit(tx.connection, request),
        parse_id(request.form.get("omit", request.form.get("keep", ""))),
    )
    store.require_open(row)
    if not notes.of_visit(tx.connection, row.id, id=id):
        raise NotFound
    tx.update(entries, id, omitted="omit" in request.form)
    return id


def _undo(request: PageRequest, row: Row[Any]) -> Response:
    undo_action(request, visits, entries)
    try:
        with request.site.office.connect() as connection:
            store.read(connection, row.id)
    except UserError:  # it was its planning that was taken back
        return request.redirect(f"{permissions.PATH}/{row.supervision}")
    return request.redirect(f"{PATH}/{row.id}?done={submission_key(request)}")


def paper(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        row = store.get_visit(connection, request)
    return papers.as_download(request, row, papers.PROGRAMME, papers.RECORD)
