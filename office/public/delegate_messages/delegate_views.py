"""A delegate reads voters' messages, and answers them or takes them up as petitions."""

from functools import partial

from sqlalchemy import case
from starlette.responses import Response

from hub.errors import NotFound
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.council.profile import module_on
from office.kit.rendering import render
from office.public.delegate_messages import access, operations
from office.public.delegate_messages.forms import AnswerForm, PetitionForm
from office.public.delegate_messages.queries import MESSAGES
from office.public.delegate_messages.rules import CAN_BE_TAKEN_UP, OWED, OWN_PATH
from office.public.delegate_messages.tables import messages
from office.text.privacy.forms import may_send


def list_page(request: PageRequest) -> Response:
    owed = messages.c.state.in_(OWED)
    position = case((owed, messages.c.id), else_=-messages.c.id)
    query = MESSAGES.where(access.readable_by_delegate(request)).order_by(owed.desc(), position)
    values = access.page_of(request, query)
    return render(
        request, "delegate_messages/own.html", protected="protected" in request.query, **values
    )


def message_page(request: PageRequest) -> Response:
    form = AnswerForm(request.user.language, request.form or None)

    def answer(tx: Change) -> int | None:
        message = access.get_own(tx.connection, request)
        if not may_send(
            form, "text", request.form, access.open_message(request, message).content.reader
        ):
            return None
        operations.answer(tx, request.site.auth.settings, message, form.data["text"])
        return message.id

    if request.form and form.accepted() and (answered := run_idempotent(request, answer)):
        return request.redirect(f"{OWN_PATH}/{answered}?saved")
    message = access.get_own(request.db, request)
    values = access.details(request, message)
    values |= {"saved": "saved" in request.query, "can_take_up": message.state in CAN_BE_TAKEN_UP}
    return render(request, "delegate_messages/own_message.html", form=form, **values)


def petition(request: PageRequest) -> Response:
    if not module_on("petitions"):
        raise NotFound
    form, seal = PetitionForm(request.user.language, request.form or None), access.seal_of(request)

    def take_up(tx: Change) -> int:
        current = access.get_own(tx.connection, request)
        operations.take_up_as_petition(tx, request.site.auth.settings, current, **form.data)
        return current.id

    message = access.open_message(request, access.get_own(request.db, request))
    if request.form:
        form.mask(partial(operations.without_sender, seal, message.stored))
    if request.form and form.accepted():
        return request.redirect(f"{OWN_PATH}/{run_idempotent(request, take_up)}?saved")
    if not request.form:
        if message.stored.state not in CAN_BE_TAKEN_UP:  # reached with the back key
            return request.redirect(f"{OWN_PATH}/{message.stored.id}")
        proposed = {
            "text": operations.without_sender(seal, message.stored, message.content.text),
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


def download(request: PageRequest) -> Response:
    message = access.get_own(request.db, request)
    return access.send_file(request, message)
