"""A delegate reads voters' messages, and answers them or takes them up as petitions."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import case

from hub.errors import NotFound
from office.delegate_messages import access, operations
from office.delegate_messages.forms import AnswerForm, PetitionForm
from office.delegate_messages.queries import MESSAGES
from office.delegate_messages.rules import CAN_BE_TAKEN_UP, OWED, OWN_PATH
from office.delegate_messages.tables import messages
from office.kit.acts import run_idempotent
from office.kit.council.profile import module_on
from office.kit.rendering import render
from office.privacy.forms import may_send

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change


def every(request: PageRequest) -> Response:
    """List what is owed first, the oldest at the top, and then the rest from the newest."""
    owed = messages.c.state.in_(OWED)
    position = case((owed, messages.c.id), else_=-messages.c.id)
    query = MESSAGES.where(access.own(request)).order_by(owed.desc(), position)
    with request.site.office.connect() as connection:
        values = access.page_of(connection, request, query)
    return render(
        request, "delegate_messages/own.html", protected="protected" in request.query, **values
    )


def one(request: PageRequest) -> Response:
    form = AnswerForm(request.user.language, request.form or None)

    def answer(tx: Change) -> int | None:
        row = access.get_own(tx.connection, request)
        if not may_send(form, "text", request.form, access.opened(request, row).content.reader):
            return None
        operations.answer(tx, request.site.auth.settings, row, form.data["text"])
        return int(row.id)

    if request.form and form.accepted() and (answered := run_idempotent(request, answer)):
        return request.redirect(f"{OWN_PATH}/{answered}?saved")
    with request.site.office.connect() as connection:
        row = access.get_own(connection, request)
        values = access.details(connection, request, row)
    values |= {"saved": "saved" in request.query, "can_take_up": row.state in CAN_BE_TAKEN_UP}
    return render(request, "delegate_messages/own_message.html", form=form, **values)


def petition(request: PageRequest) -> Response:
    if not module_on("petitions"):
        raise NotFound
    form, seal = PetitionForm(request.user.language, request.form or None), access.seal_of(request)

    def take_up(tx: Change) -> int:
        row = access.get_own(tx.connection, request)
        operations.take_up_as_petition(tx, request.site.auth.settings, row, **form.data)
        return int(row.id)

    if request.form and form.accepted():
        return request.redirect(f"{OWN_PATH}/{run_idempotent(request, take_up)}?saved")
    with request.site.office.connect() as connection:
        message = access.opened(request, access.get_own(connection, request))
    if not request.form:
        if message.row.state not in CAN_BE_TAKEN_UP:  # reached with the back key
            return request.redirect(f"{OWN_PATH}/{message.row.id}")
        proposed = {
            "text": operations.without_sender(seal, message.row, message.content.text),
            "place": message.content.details.get("place", ""),
        }
        form = PetitionForm(request.user.language, None, proposed)
    return render(request, "delegate_messages/petition.html", form=form, message=message)


def protect(request: PageRequest) -> Response:
    def work(tx: Change) -> bool:
        operations.protect(tx, access.get_own(tx.connection, request))
        return True

    run_idempotent(request, work)
    return request.redirect(f"{OWN_PATH}?protected")


def file(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        row = access.get_own(connection, request)
    return access.send_file(request, row)
