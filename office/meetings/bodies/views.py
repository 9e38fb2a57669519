"""Lists the bodies that a user organizes for, and edits their rules."""

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.auth import accounts
from hub.meeting.base import UserError
from hub.meeting.state.host_state import Body, BodyKind
from hub.web.requests import PageRequest
from office.kit.changes import Change, change
from office.kit.rendering import render
from office.meetings.bodies.forms import RulesForm, form_values
from office.meetings.operations import list_clerks
from office.meetings.permissions import may_organize, organized_bodies
from office.meetings.queries import list_bodies, representatives
from office.meetings.tables import body_rules

PATH = "/office/bodies"


def index(request: PageRequest) -> Response:
    bodies = list(organized_bodies(request).values())
    return render(request, "bodies/list.html", bodies=bodies, saved="saved" in request.query)


def edit(request: PageRequest) -> Response:
    names = accounts.names(request.site.auth)
    with request.site.office.connect() as connection:
        body, form = _load(request, connection, names)
        guests = representatives(connection, body.rules.invited, request.today)
    if request.form and form.accepted():
        with change(request.site.office, request.acting_user, request.now) as tx:
            body, form = _load(request, tx.connection, names)  # a colleague may just have saved
            if form.accepted():
                _save(tx, body, form)
                return request.redirect(f"{PATH}?saved")
    return render(request, "bodies/form.html", body=body, form=form, names=names, guests=guests)


def _load(
    request: PageRequest, connection: Connection, names: dict[str, str]
) -> tuple[Body, RulesForm]:
    bodies = list_bodies(connection, request.today)
    body = bodies.get(f"{request.path['kind']}:{request.path['id']}")
    if body is None or not may_organize(request, body):
        raise UserError("doors.no_page")
    form = RulesForm(request.user.language, request.form or None, form_values(body.rules))
    offices = (other for other in bodies.values() if other.kind is BodyKind.OFFICE)
    staff = [member for office in offices for member in office.members]
    offered = (body.rules.secretary, *list_clerks(request.site), *staff, *body.members)
    form.secretary.choices = {person: names[person] for person in offered if person in names}
    return body, form


def _save(tx: Change, body: Body, form: RulesForm) -> None:
    row_id = tx.connection.scalar(select(body_rules.c.id).filter_by(body=body.key))
    if row_id is None:
        tx.insert(body_rules, body=body.key, **form.row())
    else:
        tx.update(body_rules, row_id, **form.row())
