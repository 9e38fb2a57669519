"""Shows one field of a protected writer for a reason, corrects a writer, and ends a protection."""

from collections.abc import Callable
from functools import partial

from msgspec import structs
from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.letters.form_privacy import (
    form_with_withheld_fields,
    hold_back,
    scrub_form,
    show_filled,
)
from office.casework.letters.forms import CorrectionForm
from office.casework.letters.identity import FIELDS, Identities, Writer, mask_writer
from office.casework.letters.permissions import KEEP, has_permit
from office.casework.letters.store import PATH
from office.casework.letters.tables import letters
from office.casework.letters.traces import is_denouncer, strike_writer
from office.kit.changes import Change, change
from office.kit.formats import parse_id
from office.kit.forms.views import save_form
from office.kit.rendering import render
from office.kit.rights import actor_of, require


def after_look(
    request: PageRequest, writer_id: int, what: str, answer: Callable[[Writer], Response]
) -> Response:
    """Ask for the reason to see a protected writer, log the look, and then return `answer`."""
    if not request.form:
        return _page(request, writer_id, what)
    try:
        writer = _open(request, writer_id, what)
    except UserError as error:
        return _page(request, writer_id, what, error)
    return answer(writer)


def look(request: PageRequest) -> Response:
    """Show a writer's page. On POST, reveal one field or end the protection."""
    id, field = parse_id(request.path["id"]), request.form.get("field", "")
    try:
        if field == "lifted":
            return _lift(request, id)
        if field not in (*FIELDS, "email", "originals"):
            return _page(request, id, "")
        writer = _open(request, id, field)
    except UserError as error:
        return _page(request, id, "", error)
    reason = mask_writer(writer, request.form.get("reason", ""), protected=True)
    if field == "originals":
        value = "\n\n".join(_identities(request, request.db).originals(id))
    else:
        value = getattr(writer, field)
    return _page(request, id, "", field=field, value=value, why=reason)


def _open(request: PageRequest, id: int, what: str) -> Writer:
    with change(request.site.office, request.acting_user, request.now) as tx:
        return _identities(request, tx.connection).open(
            tx, id, what, request.form.get("reason", "")
        )


def _lift(request: PageRequest, id: int) -> Response:
    """End a writer's protection, unless one of their matters is still a denunciation."""
    require(actor_of(request), KEEP, id)
    with change(request.site.office, request.acting_user, request.now) as tx:
        if is_denouncer(tx.connection, id):
            raise UserError("letters.still_denouncer")
        _identities(request, tx.connection).lift(tx, id, request.form.get("reason", ""))
        return request.redirect(_origin(tx.connection, id))


def _page(
    request: PageRequest, id: int, what: str, error: UserError | None = None, **seen: str
) -> Response:
    """Render a writer's page. `what` names the file that is asked for, `seen` a revealed field."""
    identities = _identities(request, request.db)
    shown = identities.one(id)
    optional = {"email": identities.has_email(id), "originals": identities.has_originals(id)}
    fields = [*FIELDS, *filter(optional.get, optional)]
    values = {
        "origin": _origin(request.db, id),
        "permitted": has_permit(request.db, request.session.person),
        "liftable": shown.protected and not is_denouncer(request.db, id),
    }
    values |= {"shown": shown, "what": what, "fields": fields, "seen": seen, "refusal": error}
    return render(request, "letters/look.html", **values)


def correct(request: PageRequest) -> Response:
    id, error = parse_id(request.path["id"]), None
    origin, form = _origin(request.db, id), _form(request, request.db)
    try:
        if save_form(request, partial(_form, request), partial(_correct, request)):
            return request.redirect(origin)
    except UserError as refused:
        error = refused
    if request.form:
        form.accepted()
    protected = "reason" in form
    sealed = hold_back(request, form) if protected and request.form else ""
    scrub_form(request, form, id, ("reason",))
    what = "correct_protected" if protected else "correct"
    return show_filled(request, form, what, origin, sealed=sealed, refusal=error)


def _form(request: PageRequest, connection: Connection) -> CorrectionForm:
    """Return the correction form. A protected writer's needs a permit and starts empty."""
    shown = _identities(request, connection).one(parse_id(request.path["id"]))
    if not shown.protected:
        stored = structs.asdict(shown.writer or Writer())
        form = CorrectionForm(request.user.language, request.form or None, stored)
        del form["reason"]
        return form
    if not has_permit(connection, request.session.person):
        raise UserError("letters.no_permit")
    return CorrectionForm(request.user.language, form_with_withheld_fields(request))


def _correct(request: PageRequest, tx: Change, form: CorrectionForm) -> int:
    """Save a valid correction, mask the new details in stored texts, and return the writer's id."""
    id, typed = parse_id(request.path["id"]), form.data
    reason = typed.pop("reason", "")
    # A protected writer's form starts empty, so an empty field is one that stays.
    changes = {name: value for name, value in typed.items() if value or not reason}
    strike_writer(tx, id, _identities(request, tx.connection).correct(tx, id, changes, reason))
    return id


def _identities(request: PageRequest, connection: Connection) -> Identities:
    return Identities(connection, request.site.auth.settings)


def _origin(connection: Connection, writer: int) -> str:
    letter = connection.scalar(select(letters.c.id).filter_by(writer=writer).limit(1))
    return f"{PATH}/{letter}" if letter else PATH
