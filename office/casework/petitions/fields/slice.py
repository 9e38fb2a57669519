"""Registers the list of fields (policy areas). Opening it first stores the built-in ones."""

from functools import partial

from msgspec.structs import replace
from starlette.responses import Response

from hub.auth.audit import ActingUser
from hub.meeting.base import HUB_ACTOR
from hub.web.requests import PageRequest
from office.casework.petitions.fields.register import FIELDS
from office.casework.petitions.usual_fields import is_untouched, store_usual_fields
from office.kit.changes import change
from office.kit.register import register_slice
from office.kit.slice import Area, Entry, Handler


def _stored_first(handler: Handler, request: PageRequest) -> Response:
    first = is_untouched(request.db)
    if first:
        with change(request.site.office, ActingUser(HUB_ACTOR, ""), request.now) as tx:
            store_usual_fields(tx)
    return handler(request)


_REGISTER = register_slice(FIELDS, Area.SETTINGS)

SLICE = replace(
    _REGISTER,
    pages=[
        replace(page, get=page.get and partial(_stored_first, page.get)) for page in _REGISTER.pages
    ],
    entries=[Entry(Area.SETTINGS, "fields.title", FIELDS.path, parent="/office/places")],
    manual="council",
)
