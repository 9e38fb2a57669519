"""Wraps every POST handler, so that no form loses text, overwrites a colleague or acts twice."""

import re
from functools import partial
from typing import Annotated
from urllib.parse import urlencode

import msgspec
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from hub.web.typed_text import normalized, with_unsent
from office.kit.acts.repeats import Unfinished, handle_once, sent_elsewhere
from office.kit.doubles import CONFIRMED, AlreadyListed, unconfirmed_form
from office.kit.edit_conflicts import EditConflict, Editing, editing
from office.kit.refusal_page import nearest_page, render_refusal
from office.kit.rendering import render
from office.kit.slice import Handler

SENDING = "_sending"
_SECRET = re.compile("password|secret|^answer$")  # passwords must arrive byte for byte
_OWN_CONFLICT_CHECK = re.compile("seen|version|was:.*")


class FormMetadata(msgspec.Struct, frozen=True):
    """What `safe-forms.ts` adds to a form."""

    id: str
    opened: Annotated[int, msgspec.Meta(ge=0, le=2**62)]
    typed: list[str]  # the names of the fields that the user has changed
    page: Annotated[str, msgspec.Meta(pattern=r"^/\w")]


def handle_safely(handler: Handler, request: PageRequest) -> Response:
    """Run a POST handler with normalized input and, for a form sent by our script, all guards.

    These stop repeats and overwrites, and return the typed text with a refusal.
    """
    described = request.form.get(SENDING)
    request = _normalize(request)
    if described is None:
        return _ask_if_needed(handler, request.user.path, request)
    try:
        metadata = msgspec.json.decode(described, type=FormMetadata)
    except msgspec.DecodeError:
        raise UserError("doors.form_expired") from None
    response = _respond(
        handler, msgspec.structs.replace(request, form_opened=metadata.opened), metadata
    )
    names = dict.fromkeys(metadata.typed)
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


def _ask_if_needed(handler: Handler, page: str, request: PageRequest) -> Response:
    """Run the handler. On an edit conflict or a likely duplicate, ask the user what to do."""
    token = unconfirmed_form.set({} if CONFIRMED in request.form else request.form)
    try:
        return handler(request)
    except EditConflict as conflict:
        request = msgspec.structs.replace(request, form_opened=0)  # the user now sees both texts
        return _offer_again(request, "forms/conflict.html", page, clashes=conflict.clashes)
    except AlreadyListed as double:
        return _offer_again(request, "forms/double.html", page, typed=double.typed)
    finally:
        unconfirmed_form.reset(token)


def _respond(handler: Handler, request: PageRequest, metadata: FormMetadata) -> Response:
    """Run the handler once, watching for edit conflicts. Show a refusal that it has not caught."""
    checks_itself = any(map(_OWN_CONFLICT_CHECK.fullmatch, request.form))
    edit = Editing(metadata.opened, request.form, sent_elsewhere(request))
    token = editing.set(None if checks_itself else edit)
    try:
        return handle_once(partial(_ask_if_needed, handler, metadata.page), request, metadata.id)
    except UserError as error:
        fits_in_page = not _has_files(request) and not any(map(_SECRET.search, request.form))
        if isinstance(error, Unfinished) and fits_in_page:
            return _offer_again(request, "forms/unfinished.html", metadata.page)
        return render_refusal(request, error, metadata.page)
    finally:
        editing.reset(token)


def _has_files(request: PageRequest) -> bool:
    return any(upload.content for upload in request.uploads)


def _offer_again(request: PageRequest, template: str, page: str, **values: object) -> Response:
    return render(
        request,
        template,
        409,
        action=f"{request.user.path}?{urlencode(request.query)}".removesuffix("?"),
        fields=request.form_lists,
        origin=nearest_page(request, page),
        has_files=_has_files(request),
        **values,
    )
