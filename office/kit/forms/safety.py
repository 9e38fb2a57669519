"""Wraps every POST handler, so that no form loses text, overwrites a colleague or acts twice."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Annotated
from urllib.parse import urlencode

import msgspec

from hub.meeting.base import UserError
from hub.web.sessions import SessionLoading
from hub.web.typed_text import normalized, with_unsent
from office.kit.acts.repeats import handle_once
from office.kit.edit_conflicts import EditConflict, Editing, editing
from office.kit.rendering import render

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.slice import Handler

SENDING = "_sending"
_SECRET = re.compile("password|secret|^answer$")  # passwords must arrive byte for byte
_OWN_CONFLICT_CHECK = re.compile("seen|version|was:.*")


class Sending(msgspec.Struct, frozen=True):
    """What `safe-forms.ts` adds to a form."""

    id: str
    opened: Annotated[int, msgspec.Meta(ge=0, le=2**62)]
    typed: list[str]  # the names of the fields that the user has changed
    page: Annotated[str, msgspec.Meta(pattern=r"^/\w")]


def handle_safely(handler: Handler, request: PageRequest) -> Response:
    described = request.form.get(SENDING)
    request = _normalize(request)
    if described is None:
        return handler(request)
    try:
        sending = msgspec.json.decode(described, type=Sending)
    except msgspec.DecodeError:
        raise UserError("doors.form_expired") from None
    response = _respond(
        handler, msgspec.structs.replace(request, form_opened=sending.opened), sending
    )
    names = dict.fromkeys(sending.typed)
    typed = (value for name in names for value in request.form_lists.get(name, ()))
    return with_unsent(response, request.user.language, typed)


def _normalize(request: PageRequest) -> PageRequest:
    lists = {
        name: values if _SECRET.search(name) else [normalized(value) for value in values]
        for name, values in request.form_lists.items()
        if name != SENDING
    }
    form = {name: values[-1] for name, values in lists.items()}
    return msgspec.structs.replace(request, form=form, form_lists=lists)


def _respond(handler: Handler, request: PageRequest, sending: Sending) -> Response:
    checks_itself = any(map(_OWN_CONFLICT_CHECK.fullmatch, request.form))
    token = editing.set(None if checks_itself else Editing(sending.opened, request.form))
    try:
        return handle_once(handler, request, sending.id)
    except EditConflict as conflict:
        return render(
            msgspec.structs.replace(request, form_opened=0),  # the user now sees the other text
            "forms/conflict.html",
            409,
            action=f"{request.user.path}?{urlencode(request.query)}".removesuffix("?"),
            fields=request.form_lists,
            clashes=conflict.clashes,
            has_files=any(upload.content for upload in request.uploads),
            origin=sending.page,
        )
    except UserError as error:
        status = 503 if isinstance(error, SessionLoading) else 400
        return request.render("refused.html", status, refusal=error)
    finally:
        editing.reset(token)
