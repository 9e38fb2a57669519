"""A visit in the office: its plan, its page, its steps and its record."""

from typing import Any, NamedTuple

from msgspec.structs import replace
from sqlalchemy import ColumnElement, Connection, true
from starlette.responses import Response

from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.kit.acts import get_action_summary, run_idempotent, submission_key, undo_action
from office.kit.changes import Change, change
from office.kit.files.attachments import Attachments
from office.kit.formats import parse_id
from office.kit.forms.views import render_form
from office.kit.rendering import render
from office.kit.rights import actor_of
from office.oversight.supervision import permissions
from office.oversight.supervision.store import check_open
from office.oversight.supervision.visits import notes, notifications, papers, store
from office.oversight.supervision.visits.forms import PlanForm, RecordForm
from office.oversight.supervision.visits.overview import build_visit_views
from office.oversight.supervision.visits.rules import State
from office.oversight.supervision.visits.store import PATH, Visit
from office.oversight.supervision.visits.tables import entries, visits


class _Topic(NamedTuple):
    id: int
    title: str


def _check_file_access(request: PageRequest) -> ColumnElement[bool]:
    """Let all inside read a visit's files, but only its supervision's managers change them."""
    if request.form:
        store.get_managed_visit(request.db, request)
    return true()


FILES = Attachments(visits, PATH, permissions.READ, permissions.READ, narrow=_check_file_access)


def plan(request: PageRequest) -> Response:
    if request.form and (saved := run_idempotent(request, lambda tx: _save_plan(tx, request))):
        return request.redirect(f"{PATH}/{saved}?done={submission_key(request)}")
    subject, visit, form = _planning(request.db, request)
    return render_form(request, form, "visits/plan.html", row=visit, subject=subject)


def _planning(
    connection: Connection, request: PageRequest
) -> tuple[_Topic, Visit | None, PlanForm]:
    """Return the supervision, the visit if it exists already, and the form of its plan."""
    visit = None
    if request.user.path.startswith(PATH):
        visit = store.get_managed_visit(connection, request)
        store.require_open(visit)
        subject = _Topic(visit.supervision, visit.title)
    else:
        managed = permissions.managed_by(actor_of(request))
        supervision = permissions.get_supervision(connection, request, managed)
        check_open(supervision)
        subject = _Topic(supervision.id, supervision.title)
    return subject, visit, PlanForm(connection, request, subject.id, visit)


def _save_plan(tx: Change, request: PageRequest) -> int | None:
    subject, visit, form = _planning(tx.connection, request)
    if not form.accepted():
        return None
    if visit is None:
        return int(tx.insert(visits, supervision=subject.id, **store.BLANK, **form.columns()))
    tx.update(visits, visit.id, **form.columns())
    return visit.id


def wording(request: PageRequest) -> Response:
    if request.form and (saved := run_idempotent(request, lambda tx: _save_wording(tx, request))):
        return request.redirect(f"{PATH}/{saved}?done={submission_key(request)}")
    visit = store.get_managed_visit(request.db, request)
    form = RecordForm(request.user.language, request.form or None, visit.as_dict())
    error = None if visit.state == State.OPEN else UserError("visits.moved_on")
    return render_form(request, form, "visits/wording.html", row=visit, refusal=error)


def _save_wording(tx: Change, request: PageRequest) -> int | None:
    visit = store.get_managed_visit(tx.connection, request)
    form = RecordForm(request.user.language, request.form, visit.as_dict())
    if visit.state != State.OPEN or not form.accepted():
        return None
    tx.update(visits, visit.id, **form.data)
    return visit.id


def one(request: PageRequest) -> Response:
    visit = store.get_visit(request.db, request)
    view, noted = (
        build_visit_views(request, [visit])[0],
        notes.of_visit(request.db, visit.id),
    )
    keeps = store.keeps(request.db, request, visit.supervision)
    values: dict[str, Any] = {
        "grouped": papers.by_site(visit, noted),
        "late": [entry.id for entry in noted if notes.is_late(visit, entry)],
        "done": get_action_summary(request.db, request, visits),
        "writes": store.writes(request, visit),
        "officials": view.ahead and notifications.officials_of(request.db, visit, request.now),
    }
    files = FILES.panel(request, visit)
    files = files if keeps else replace(files, may_change=False, may_add=False, removed=())
    return render(
        request, "visits/one.html", visit=view, row=visit, keeps=keeps, files=files, **values
    )


def act(request: PageRequest) -> Response:
    visit = store.get_managed_visit(request.db, request)
    name = request.form.get("act", "")
    if "undo" in request.form:
        return _undo(request, visit)
    if name in tuple(State):
        run_idempotent(request, lambda tx: _move(tx, visit.id, State(name)))
        return request.redirect(f"{PATH}/{visit.id}?done={submission_key(request)}")
    # These change nothing when they come again, and a notice cannot be taken back.
    with change(request.site.office, request.acting_user, request.now) as tx:
        if name in (notifications.GOING, notifications.HOST):
            notifications.notify_audience(tx, store.load_visit(tx.connection, visit.id), name)
            return request.redirect(f"{PATH}/{visit.id}")
        return request.redirect(f"{PATH}/{visit.id}#entry-{_omit(tx, request)}")


def _move(tx: Change, id: int, to: State) -> bool:
    store.move(tx, store.load_visit(tx.connection, id), to)
    return True


def _omit(tx: Change, request: PageRequest) -> int:
    """Leave an entry out of the record, or put it back. Return its id."""
    visit, id = (
        store.get_visit(tx.connection, request),
        parse_id(request.form.get("omit", request.form.get("keep", ""))),
    )
    store.require_open(visit)
    if not notes.of_visit(tx.connection, visit.id, id=id):
        raise NotFound
    tx.update(entries, id, omitted="omit" in request.form)
    return id


def _undo(request: PageRequest, visit: Visit) -> Response:
    """Undo the last action, and redirect to the visit, or to its supervision if it is gone."""
    undo_action(request, visits, entries, then=notifications.follow_undo)
    try:
        store.load_visit(request.db, visit.id)
    except UserError:  # it was its planning that was taken back
        return request.redirect(f"{permissions.PATH}/{visit.supervision}")
    return request.redirect(f"{PATH}/{visit.id}?done={submission_key(request)}")


def paper(request: PageRequest) -> Response:
    visit = store.get_visit(request.db, request)
    return papers.as_download(request, visit, papers.PROGRAMME, papers.RECORD)
