"""Registers the list of fields. The usual ones become its rows when it is first opened."""

from functools import partial

from msgspec.structs import replace
from starlette.responses import Response

from hub.auth.audit import By
from hub.meeting.base import HUB_ACTOR
from hub.web.asking import Ask
from office.kit.changes import change
from office.kit.register import register_slice
from office.kit.slice import Area, Handler
from office.petitions.fields.register import FIELDS
from office.petitions.usual_fields import store_usual_fields, untouched


def _stored_first(handler: Handler, ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        first = untouched(connection)
    if first:
        with change(ask.site.office, By(HUB_ACTOR, ""), ask.now) as c:
            store_usual_fields(c)
    return handler(ask)


_REGISTER = register_slice(FIELDS, Area.SETTINGS)

SLICE = replace(
    _REGISTER,
    pages=[replace(it, get=it.get and partial(_stored_first, it.get)) for it in _REGISTER.pages],
    manual="deadlines",
)
