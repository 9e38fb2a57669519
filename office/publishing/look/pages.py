"""The pages on which the office gives the portal its council's look."""

from __future__ import annotations

import io
from functools import partial
from typing import TYPE_CHECKING

from msgspec import structs
from sqlalchemy import select

from hub.meeting.base import Refused
from office.kit.apart import apart
from office.kit.changes import change
from office.kit.files.content import save_file, send_file
from office.publishing.look.forms import LookForm, StatementForm
from office.publishing.look.public import Look, look_of
from office.publishing.look.tables import looks
from office.registers.filling import saved, show_form

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.kit.forms import Form

PATH = "/office/portal-look"
EMBLEM, STATEMENT = f"{PATH}/emblem", f"{PATH}/accessibility"
EMBLEM_SIDE = 96  # pixels: twice what the header shows


def save(c: Change, **values: object) -> int:
    if row := c.connection.scalar(select(looks.c.id)):
        c.update(looks, row, **values)
    return int(row or c.insert(looks, **structs.asdict(Look()) | values))


def look_page(ask: Ask) -> Response:
    try:
        chosen = _chosen_emblem(ask)
    except Refused as refusal:
        return _show(ask, LookForm, "look/page.html", refusal=refusal)
    if saved(ask, partial(_form, LookForm, ask), partial(_save_form, **chosen)):
        return ask.go(f"{PATH}?saved")
    return _show(ask, LookForm, "look/page.html", refusal=None, again=bool(chosen.get("emblem")))


def statement_page(ask: Ask) -> Response:
    if saved(ask, partial(_form, StatementForm, ask), _save_form):
        return ask.go(f"{STATEMENT}?saved")
    return _show(ask, StatementForm, "look/statement.html")


def _show(ask: Ask, kind: type[Form], template: str, **values: object) -> Response:
    with ask.site.office.connect() as connection:
        form, values["look"] = _form(kind, ask, connection), look_of(connection)
    outcome = "look.saved" if "saved" in ask.query else "look.public"
    portal = ask.site.doors.settings.portal_url
    return show_form(ask, form, template, outcome=outcome, portal=portal, **values)


def _stored(look: Look) -> dict[str, object]:
    return structs.asdict(look) | {"size": "commune" if look.small else "province"}


def _form(kind: type[Form], ask: Ask, connection: Connection) -> Form:
    return kind(ask.here.language, ask.form or None, _stored(look_of(connection)))


def _save_form(c: Change, form: Form, /, **more: object) -> int:
    said = dict(form.data) | more
    if size := said.pop("size", ""):
        said["small"] = size == "commune"
    return save(c, **said)


def emblem(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        digest = look_of(connection).emblem
    return send_file(ask, digest, "emblem.png", inline=True) if digest else ask.go(PATH)


def change_emblem(ask: Ask) -> Response:
    """The emblem by itself: no page posts here now, but programs may."""
    try:
        chosen = _chosen_emblem(ask)
    except Refused as refusal:
        return _show(ask, LookForm, "look/page.html", refusal=refusal)
    with change(ask.site.office, ask.by, ask.now) as c:
        save(c, **chosen)
    return ask.go(f"{PATH}?saved")


def _chosen_emblem(ask: Ask) -> dict[str, str | None]:
    """A file field that was left alone sends a file without a name."""
    if not (ask.upload and ask.upload.name):
        return {"emblem": None} if "remove" in ask.form else {}
    png = io.BytesIO(apart(bytes, _shrunk, ask.upload.content))
    return {"emblem": save_file(ask.site.office, ask.site.doors.settings, png, ask.now)}


def _shrunk(content: bytes) -> bytes:
    from office.official.pictures import icon

    if png := icon(content, EMBLEM_SIDE):
        return png
    raise Refused("look.no_picture")
