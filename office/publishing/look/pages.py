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
from office.kit.rendering import show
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
TOLD = {"saved": "look.saved", "emblem": "look.saved_emblem"}
EMBLEM_SIDE = 96  # pixels: twice what the header shows


def save(c: Change, **values: object) -> int:
    if row := c.connection.scalar(select(looks.c.id)):
        c.update(looks, row, **values)
    return int(row or c.insert(looks, **structs.asdict(Look()) | values))


def form_page(kind: type[Form], ask: Ask) -> Response:
    if saved(ask, partial(_form, kind, ask), _save_form):
        return ask.go(f"{ask.here.path}?saved")
    with ask.site.office.connect() as connection:
        form, look = _form(kind, ask, connection), look_of(connection)
    template = "look/statement.html" if kind is StatementForm else "look/page.html"
    return show_form(ask, form, template, look=look, refusal=None, **_around(ask))


def _around(ask: Ask) -> dict[str, object]:
    told = next((key for name, key in TOLD.items() if name in ask.query), "look.public")
    return {"outcome": told, "portal": ask.site.doors.settings.portal_url}


def _stored(look: Look) -> dict[str, object]:
    return structs.asdict(look) | {"size": "commune" if look.small else "province"}


def _form(kind: type[Form], ask: Ask, connection: Connection) -> Form:
    return kind(ask.here.language, ask.form or None, _stored(look_of(connection)))


def _save_form(c: Change, form: Form) -> int:
    said = dict(form.data)
    if size := said.pop("size", ""):
        said["small"] = size == "commune"
    return save(c, **said)


def emblem(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        digest = look_of(connection).emblem
    return send_file(ask, digest, "emblem.png", inline=True) if digest else ask.go(PATH)


def change_emblem(ask: Ask) -> Response:
    try:
        digest = None if "remove" in ask.form else _kept(ask)
    except Refused as refusal:
        with ask.site.office.connect() as connection:
            look = look_of(connection)
        form, around = LookForm(ask.here.language, None, _stored(look)), _around(ask)
        return show(ask, "look/page.html", 400, form=form, look=look, refusal=refusal, **around)
    with change(ask.site.office, ask.by, ask.now) as c:
        save(c, emblem=digest)
    return ask.go(f"{PATH}?emblem")


def _kept(ask: Ask) -> str:
    png = apart(bytes, _shrunk, ask.upload.content if ask.upload else b"")
    return save_file(ask.site.office, ask.site.doors.settings, io.BytesIO(png), ask.now)


def _shrunk(content: bytes) -> bytes:
    from office.official.pictures import icon

    if png := icon(content, EMBLEM_SIDE):
        return png
    raise Refused("look.no_picture")
