"""Shows one field of a protected writer for a reason, corrects a writer, and ends a protection."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from msgspec import structs
from sqlalchemy import select

from hub.meeting.base import Refused
from office.kit.changes import change
from office.kit.rendering import show
from office.kit.rights import actor_of, require
from office.kit.written import id_in
from office.letters.discretion import hold_back, scrub_form, sent_with_held, show_filled
from office.letters.forms import CorrectionForm
from office.letters.identity import FIELDS, Identities, Writer, masked
from office.letters.records import PATH
from office.letters.rights import KEEP, has_permit
from office.letters.tables import letters
from office.letters.traces import is_denouncer, strike_writer
from office.registers.filling import saved

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change


def after_look(
    ask: Ask, letter: RowMapping, what: str, answer: Callable[[Writer], Response]
) -> Response:
    """Ask for a reason; once the look is recorded, give the `answer`."""
    if not ask.form:
        return _page(ask, letter["writer"], what)
    try:
        writer = _open(ask, letter["writer"], what)
    except Refused as refusal:
        return _page(ask, letter["writer"], what, refusal)
    return answer(writer)


def look(ask: Ask) -> Response:
    id, field = id_in(ask.path["id"]), ask.form.get("field", "")
    try:
        if field == "lifted":
            return _lift(ask, id)
        if field not in FIELDS:
            return _page(ask, id, "")
        writer = _open(ask, id, field)
    except Refused as refusal:
        return _page(ask, id, "", refusal)
    why = masked(writer, ask.form.get("reason", ""))
    return _page(ask, id, "", field=field, value=getattr(writer, field), why=why)


def _open(ask: Ask, id: int, what: str) -> Writer:
    with change(ask.site.office, ask.by, ask.now) as c:
        return _identities(ask, c.connection).open(c, id, what, ask.form.get("reason", ""))


def _lift(ask: Ask, id: int) -> Response:
    require(actor_of(ask), KEEP, id)
    with change(ask.site.office, ask.by, ask.now) as c:
        if is_denouncer(c.connection, id):
            raise Refused("letters.still_denouncer")
        _identities(ask, c.connection).lift(c, id, ask.form.get("reason", ""))
        return ask.go(_origin(c.connection, id))


def _page(ask: Ask, id: int, what: str, refusal: Refused | None = None, **seen: str) -> Response:
    with ask.site.office.connect() as connection:
        shown = _identities(ask, connection).one(id)
        values = {
            "origin": _origin(connection, id),
            "permitted": has_permit(connection, ask.session.person),
            "liftable": shown.protected and not is_denouncer(connection, id),
        }
    values |= {"shown": shown, "what": what, "fields": FIELDS, "seen": seen, "refusal": refusal}
    return show(ask, "letters/look.html", 400 if refusal else 200, **values)


def correct(ask: Ask) -> Response:
    id, refusal = id_in(ask.path["id"]), None
    with ask.site.office.connect() as connection:
        origin, form = _origin(connection, id), _form(ask, connection)
    try:
        if saved(ask, partial(_form, ask), partial(_correct, ask)):
            return ask.go(origin)
    except Refused as refused:
        refusal = refused
    if ask.form:
        form.accepted()
    protected = "reason" in form
    sealed = hold_back(ask, form) if protected and ask.form else ""
    scrub_form(ask, form, id, ("reason",))
    what = "correct_protected" if protected else "correct"
    return show_filled(ask, form, what, origin, sealed=sealed, refusal=refusal)


def _form(ask: Ask, connection: Connection) -> CorrectionForm:
    shown = _identities(ask, connection).one(id_in(ask.path["id"]))
    if not shown.protected:
        stored = structs.asdict(shown.writer or Writer())
        form = CorrectionForm(ask.here.language, ask.form or None, stored)
        del form["reason"]
        return form
    if not has_permit(connection, ask.session.person):
        raise Refused("letters.no_permit")
    return CorrectionForm(ask.here.language, sent_with_held(ask))


def _correct(ask: Ask, c: Change, form: CorrectionForm) -> int:
    id, typed = id_in(ask.path["id"]), form.data
    reason = typed.pop("reason", "")
    # A protected writer's form starts empty, so an empty field is one that stays.
    changes = {name: value for name, value in typed.items() if value or not reason}
    strike_writer(c, id, _identities(ask, c.connection).correct(c, id, changes, reason))
    return id


def _identities(ask: Ask, connection: Connection) -> Identities:
    return Identities(connection, ask.site.doors.settings)


def _origin(connection: Connection, writer: int) -> str:
    letter = connection.scalar(select(letters.c.id).filter_by(writer=writer).limit(1))
    return f"{PATH}/{letter}" if letter else PATH
