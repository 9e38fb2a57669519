"""Types a letter into the register, and changes its class and its other facts."""

from __future__ import annotations

from datetime import date
from functools import partial
from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.clock import localtime
from office.kit.changes import change
from office.kit.forms.views import save_form
from office.letters import sealing, store
from office.letters.form_privacy import (
    form_with_withheld_fields,
    hold_back,
    scrub_form,
    show_filled,
)
from office.letters.forms import LetterForm, NewLetterForm
from office.letters.identity import FIELDS, Identities, Writer
from office.letters.permissions import KEEP
from office.letters.rules import PROTECTED, Eligibility, State, awaits_signature
from office.letters.store import PATH, NewLetter

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change


def new(request: PageRequest) -> Response:
    if letter := save_form(request, partial(_new_form, request), partial(_receive, request)):
        return request.redirect(f"{PATH}/{letter}")
    with request.site.office.connect() as connection:
        form = _new_form(request, connection)
        if request.form:
            form.accepted()
    # Until a class is chosen, it may be a denunciation.
    secret = request.form and form.kind.data in ("", *PROTECTED)
    return show_filled(
        request, form, "new", PATH, sealed=hold_back(request, form) if secret else ""
    )


def _new_form(request: PageRequest, connection: Connection) -> NewLetterForm:
    form, today = (
        NewLetterForm(request.user.language, form_with_withheld_fields(request)),
        localtime(request.now).date(),
    )
    form.connection, form.first, form.today = connection, date(today.year - 1, 1, 1), today
    if not request.form:
        form.received.data = today
    return form


def _receive(request: PageRequest, tx: Change, form: NewLetterForm) -> int:
    values = form.data | {"earlier": form.earlier_id}
    writer = Writer(**{field: values.pop(field) for field in FIELDS})
    letter = store.receive(tx, request.site.auth.settings, NewLetter(writer=writer, **values))
    sealing.letter_entered(tx, request.site.auth.settings, letter)
    return letter


def edit(request: PageRequest) -> Response:
    if letter := save_form(request, partial(_edit_form, request), partial(_amend, request)):
        return request.redirect(f"{PATH}/{letter}")
    with request.site.office.connect() as connection:
        row, form = store.get_letter(connection, request, KEEP), _edit_form(request, connection)
        if request.form:
            form.accepted()
        elif "earlier" in request.query:
            form.earlier.data = request.query["earlier"][:30]
    scrub_form(request, form, row["writer"], ("summary", "neutral", "earlier"))
    return show_filled(request, form, "edit", f"{PATH}/{row['id']}", letter=row)


def _edit_form(request: PageRequest, connection: Connection) -> LetterForm:
    row = store.get_letter(connection, request, KEEP)
    earlier = store.read(connection, row["earlier"])["code"] if row["earlier"] else ""
    form = LetterForm(request.user.language, request.form or None, {**row, "earlier": earlier})
    # Its number belongs to its year.
    form.first = date(row["year"], 1, 1)
    form.today = min(localtime(request.now).date(), date(row["year"], 12, 31))
    form.connection, form.own = connection, row["id"]
    if Identities(connection, request.site.auth.settings).one(row["writer"]).protected:
        del form["neutral"]  # its summary is the neutral one already
        form.summary.label.text = text(form.language, "letters.neutral_shown")
    return form


def _amend(request: PageRequest, tx: Change, form: LetterForm) -> int:
    row = store.get_letter(tx.connection, request, KEEP)
    identities = Identities(tx.connection, request.site.auth.settings)
    values = form.data | {"earlier": form.earlier_id}
    neutral = values.pop("neutral", "")
    if neutral and values["kind"] in PROTECTED:
        identities.keep_originals(row["writer"], [values["summary"]])
        values["summary"] = neutral
    values["summary"] = identities.scrub(tx, row["writer"], values["summary"])
    if start := _new_start(row, values["kind"], values["received"]):
        values |= store.limit(tx.connection, values["kind"], row["state"], start)
    store.amend(tx, row["id"], **values)
    store.protect_alike(tx.connection, identities, row["id"])
    if neutral:
        sealing.letter_entered(tx, request.site.auth.settings, row["id"])
    else:
        sealing.seal_queued(tx, request.site.auth.settings)
    return int(row["id"])


def record_signature(request: PageRequest) -> Response:
    """Note that the writer of an online letter has signed it and shown who they are."""
    with change(request.site.office, request.acting_user, request.now) as tx:
        row = store.get_letter(tx.connection, request, KEEP)
        named = Identities(tx.connection, request.site.auth.settings).has_name(row["writer"])
        if awaits_signature(row) and named:
            store.amend(tx, row["id"], eligibility=Eligibility.ELIGIBLE)
    return request.redirect(f"{PATH}/{row['id']}")


def _new_start(row: RowMapping, kind: str, received: date) -> date | None:
    """Return from when the limit is counted again, if the class or its first day has changed."""
    if row["state"] == State.RECEIVED and received != row["received"]:
        return received
    return row["due_from"] if kind != row["kind"] else None
