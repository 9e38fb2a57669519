"""Lists the bodies that a user organizes for, and edits their rules."""

from msgspec.structs import replace
from sqlalchemy import Connection
from starlette.responses import Response

from hub.auth import accounts
from hub.errors import NotFound, UserError
from hub.meeting.state.host_state import Body, BodyKind
from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.kit.changes import Change
from office.kit.forms.views import render_form, save_form
from office.kit.rendering import render
from office.sessions.meetings.bodies.forms import RulesForm, form_values
from office.sessions.meetings.operations import list_clerks
from office.sessions.meetings.permissions import may_organize, organized_bodies
from office.sessions.meetings.queries import list_bodies, representatives
from office.sessions.meetings.tables import body_rules
from office.sessions.session.settings.rule_set import RuleSet
from office.sessions.session.settings.rules import parse_settings_form, setting_rows
from office.sessions.session.settings.store import BODY_DEFAULTS, body_settings, save_rules

PATH = "/office/bodies"


def index(request: PageRequest) -> Response:
    # Anybody can head a supervision team, but not every role opens a body's rules.
    may_edit = may_see(request.site, request.user, f"{PATH}/{{kind}}/{{id}}")
    bodies = list(organized_bodies(request).values()) if may_edit else []
    return render(request, "bodies/list.html", bodies=bodies, saved="saved" in request.query)


def edit(request: PageRequest) -> Response:
    names = accounts.names(request.site.auth)
    schedule = request.site.sessions.schedule()
    parsed = parse_settings_form(request.form, request.user.language)
    body, form = _load(request, request.db, names)
    guests = representatives(request.db, body.rules.invited, request.today)
    settings = body_settings(request.db, body.key)

    def save(tx: Change, form: RulesForm) -> int:
        old = body_settings(tx.connection, body.key)
        save_rules(tx, schedule, body.key, RuleSet(old), RuleSet(replace(old, **parsed.changes)))
        tx.update_or_insert(body_rules, {"body": body.key}, **form.row())
        return body.unit

    refusal = None
    if parsed.wrong:
        refusal = UserError("office.settings_wrong", count=len(parsed.wrong))
    elif save_form(request, lambda connection: _load(request, connection, names)[1], save):
        return request.redirect(f"{PATH}?saved")
    return render_form(
        request,
        form,
        "bodies/form.html",
        body=body,
        names=names,
        guests=guests,
        refusal=refusal,
        groups=setting_rows(settings, BODY_DEFAULTS, parsed.wrong),
        posted=request.form,
    )


def _load(
    request: PageRequest, connection: Connection, names: dict[str, str]
) -> tuple[Body, RulesForm]:
    """Return the body in the path and its form. Raise NotFound unless the user organizes it."""
    bodies = list_bodies(connection, request.today)
    body = bodies.get(f"{request.path['kind']}:{request.path['id']}")
    if body is None or not may_organize(request, body):
        raise NotFound
    form = RulesForm(request.user.language, request.form or None, form_values(body.rules))
    offices = (other for other in bodies.values() if other.kind is BodyKind.OFFICE)
    staff = [member for office in offices for member in office.members]
    offered = (body.rules.secretary, *list_clerks(request.site), *staff, *body.members)
    form.secretary.choices = {person: names[person] for person in offered if person in names}
    return body, form
