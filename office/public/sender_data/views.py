"""The page on which a clerk reads a sender's data and grants their request.

It answers only a POST, because opening it can be a logged look.

A sender may request a copy or a correction of their personal data, or object to its use.
"""

from functools import partial

from msgspec import structs
from sqlalchemy import Connection
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.letters.identity import mask_writer
from office.kit.changes import Change, change
from office.kit.confirm import MAX_REASON_LENGTH
from office.kit.download import download
from office.kit.files import viruses
from office.kit.formats import parse_id
from office.kit.forms import (
    CheckboxesField,
    EmailField,
    Form,
    LongTextField,
    PhoneField,
    TextField,
    with_ticks,
)
from office.kit.forms.views import save_form
from office.kit.rendering import render
from office.kit.shortcuts import or_404
from office.public.sender_data import operations, queries
from office.public.sender_data.operations import STOPS
from office.public.sender_data.queries import Sender
from office.public.submissions import data_requests, store, targets
from office.public.submissions.data_requests import PATH, DataRequest, Kind, State, get_request

FIELDS = {Kind.COPY: (), Kind.CORRECTION: store.CONTACT, Kind.OBJECTION: ("measures",)}


class GrantForm(Form):
    """The fields of all kinds of request. A page removes those that its kind does not have."""

    name = TextField("sender_data.name")
    address = TextField("sender_data.address")
    phone = PhoneField("sender_data.phone")
    email = EmailField("sender_data.email")
    measures = CheckboxesField("sender_data.measures")
    answer = LongTextField("sender_data.answer", longest=MAX_REASON_LENGTH)


def back_to_request(request: PageRequest) -> Response:
    return request.redirect(f"{PATH}/{get_request(request).id}")


def data(request: PageRequest) -> Response:
    """Show the sender's data, or send the `file` that the form names."""
    return _show(request, is_sent=False)


def grant(request: PageRequest) -> Response:
    """Grant the request as the form says, or show the page again with its errors."""
    try:
        if save_form(request, partial(_form, request, is_sent=True), partial(_grant, request)):
            return back_to_request(request)
    except UserError as error:
        return _show(request, is_sent=True, error=error)
    return _show(request, is_sent=True)


def _load(request: PageRequest, connection: Connection) -> tuple[DataRequest, Sender]:
    """Return a waiting request with its sender. No other request opens their data."""
    data_request = data_requests.get_waiting(connection, parse_id(request.path["id"]))
    target = or_404(
        targets.load(connection, data_request.subject) if data_request.kind in FIELDS else None
    )
    return data_request, queries.find_sender(connection, request.site.auth.settings, target)


def _form(request: PageRequest, connection: Connection, *, is_sent: bool) -> GrantForm:
    data_request, sender = _load(request, connection)
    contact = queries.contact_of(connection, request.site.auth.settings, sender)
    sent = with_ticks(request, "measures") if is_sent else None
    form = GrantForm(request.user.language, sent, structs.asdict(contact))
    stops = STOPS if operations.can_stop_publishing(connection, sender) else ["messages"]
    form.measures.choices = {
        name: text(form.language, f"sender_data.stop_{name}") for name in stops
    }
    shown = {*FIELDS[data_request.kind], "answer"}
    if not (sender.writer or sender.submission):
        shown.discard("address")  # a report has none
    for name in form.fields.keys() - shown:
        del form[name]
    return form


def _show(request: PageRequest, *, is_sent: bool, error: UserError | None = None) -> Response:
    """Log the look, then show the sender's data or send one of their files."""
    settings = request.site.auth.settings
    with change(request.site.office, request.acting_user, request.now) as tx:
        data_request, sender = _load(request, tx.connection)
        operations.log_look(tx, settings, sender)
    copy = queries.copy_of(request.db, settings, sender)
    note = data_requests.read_note(request.db, settings, data_request.id)
    form = _form(request, request.db, is_sent=is_sent)
    target = targets.load(request.db, data_request.subject)
    if name := request.form.get("file"):
        content = viruses.scan_on_opening(settings, copy.file(name).read(settings))
        response = download(request, content, name)
    else:
        if is_sent:
            form.accepted()
        status = 400 if (error or form.errors) and "check" not in request.form else 200
        values = {
            "row": data_request,
            "target": target,
            "sender": sender,
            "copy": copy,
            "said": note,
        }
        response = render(
            request, "sender_data/page.html", status, form=form, refusal=error, **values
        )
    response.headers["cache-control"] = "no-store"
    return response


def _grant(request: PageRequest, tx: Change, form: GrantForm) -> int:
    """Apply the form's corrections and measures, and grant the request. Return its id."""
    settings = request.site.auth.settings
    data_request, sender = _load(request, tx.connection)
    operations.log_look(tx, settings, sender)
    before = queries.contact_of(tx.connection, settings, sender)
    typed = {name: form.data[name] for name in store.CONTACT if name in form}
    changes = {name: value for name, value in typed.items() if value != getattr(before, name)}
    done = [f"sender_data.corrected_{name}" for name in changes]
    if changes:
        operations.correct(tx, settings, sender, changes)
    for name in form.data.get("measures", ()):
        STOPS[name](tx, settings, sender)
        done.append(f"sender_data.stopped_{name}")
    answer = form.data["answer"]
    if data_request.kind is not Kind.COPY and not (done or answer):
        raise UserError("sender_data.nothing_done")
    for writer in (before, structs.replace(before, **changes)):  # the log keeps the answer for good
        answer = mask_writer(writer, answer, protected=bool(sender.protected_writers))
    data_requests.decide(tx, settings, data_request.id, State.GRANTED, reason=answer, kept=done)
    return data_request.id
