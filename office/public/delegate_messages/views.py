"""The Office tracks messages to delegates, and steps in where a delegate cannot answer.

Only a clerk with the permit to see denouncers may give it back to a delegate.
"""

from functools import partial

from sqlalchemy import Connection
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.letters.permissions import has_permit
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.forms.views import render_form, save_form
from office.kit.rendering import render
from office.public.delegate_messages import access, operations, queries
from office.public.delegate_messages.forms import AnswerForm, SwitchForm
from office.public.delegate_messages.rules import OPEN, OWED, PATH, State
from office.public.delegate_messages.tables import messages
from office.text.privacy.forms import may_send


def list_page(request: PageRequest) -> Response:
    departed = queries.departed_with_messages(request.db, request.now)
    views = {
        "open": messages.c.state.in_(OPEN),
        "overdue": queries.overdue(request.today),
        "office": queries.for_office(departed),
        "done": messages.c.state.not_in(OPEN),
    }
    view = request.query["view"] if request.query.get("view") in views else "open"
    order = messages.c.id.desc() if view == "done" else messages.c.id
    query = queries.MESSAGES.where(views[view]).order_by(order)
    form = _switch_form(request, request.db)
    values = access.page_of(request, query) | {
        "counts": {name: queries.count(request.db, where) for name, where in views.items()},
        "saved": "saved" in request.query,
        "takes": queries.takes_messages(request.db),
        "has_recipients": bool(queries.recipients(request.db, request.now)),
    }
    return render_form(
        request, form, "delegate_messages/list.html", view=view, departed=departed, **values
    )


def message_page(request: PageRequest) -> Response:
    form = AnswerForm(request.user.language, request.form or None)

    def answer(tx: Change) -> int | None:
        message = access.get_any(tx.connection, request)
        if not may_send(
            form, "text", request.form, access.open_message(request, message).content.reader
        ):
            return None
        operations.answer_for_office(tx, request.site.auth.settings, message, form.data["text"])
        return message.id

    if request.form and form.accepted() and (answered := run_idempotent(request, answer)):
        return request.redirect(f"{PATH}/{answered}?saved")
    message = access.get_any(request.db, request)
    protected = message.state == State.PROTECTED
    may_return = protected and has_permit(request.db, request.session.person)
    values = access.details(request, message) | {
        "departed": queries.departed(request.db, request.now, {message.delegate}),
        "recipients": queries.recipients(request.db, request.now),
        "may_deliver": message.state in OWED or may_return,
        "may_protect": message.state in operations.CAN_BE_PROTECTED and not message.erased_at,
        "merged": queries.merged_into_petition(request.db, message.id),
        "owed": message.state in OWED,
        "saved": "saved" in request.query,
    }
    return render(request, "delegate_messages/message.html", form=form, **values)


def deliver(request: PageRequest) -> Response:
    """Give an open message to another delegate. A protected one needs the permit."""

    def work(tx: Change) -> int:
        message = access.get_any(tx.connection, request)
        if message.state not in OPEN:
            raise UserError("delegate_messages.moved_on")
        if message.state == State.PROTECTED and not has_permit(
            tx.connection, request.session.person
        ):
            raise UserError("delegate_messages.needs_permit")
        operations.deliver(tx, message.id, request.form.get("delegate", ""))
        return message.id

    return request.redirect(f"{PATH}/{run_idempotent(request, work)}?saved")


def protect(request: PageRequest) -> Response:
    def work(tx: Change) -> int:
        message = access.get_any(tx.connection, request)
        operations.protect(tx, message)
        return message.id

    return request.redirect(f"{PATH}/{run_idempotent(request, work)}")


def download(request: PageRequest) -> Response:
    message = access.get_any(request.db, request)
    return access.send_file(request, message)


def save_settings(request: PageRequest) -> Response:
    saved = save_form(request, partial(_switch_form, request), _save_switches)
    return request.redirect(f"{PATH}?saved") if saved else list_page(request)


def _switch_form(request: PageRequest, connection: Connection) -> SwitchForm:
    switches = queries.read_switches(connection)
    stored = {"takes": "yes" if switches.takes_messages else "no", "days": switches.answer_days}
    return SwitchForm(request.user.language, request.form or None, stored)


def _save_switches(tx: Change, form: SwitchForm) -> bool:
    operations.save_switches(tx, queries.Switches(form.takes.data == "yes", form.days.data))
    return True
