"""The forms that register a letter and edit its class and other facts."""

from datetime import date
from functools import partial
from typing import Any

from sqlalchemy import Connection
from starlette.responses import Response

from hub.catalogue import text
from hub.clock import localtime
from hub.web.requests import PageRequest
from office.casework.letters import sealing, store
from office.casework.letters.form_privacy import (
    form_with_withheld_fields,
    hold_back,
    scrub_form,
    show_filled,
)
from office.casework.letters.forms import LetterForm, NewLetterForm
from office.casework.letters.identity import FIELDS, Identities, Writer
from office.casework.letters.permissions import KEEP
from office.casework.letters.rules import PROTECTED, Eligibility, State, awaits_signature
from office.casework.letters.store import PATH, NewLetter
from office.casework.letters.tables import Letter
from office.kit.changes import Change, change
from office.kit.forms.views import save_form


def new(request: PageRequest) -> Response:
    if letter := save_form(request, partial(_new_form, request), partial(_receive, request)):
        return request.redirect(f"{PATH}/{letter}")
    form = _new_form(request, request.db)
    if request.form:
        form.accepted()
    # Until a class is chosen, it may be a denunciation.
    secret = request.form and form.kind.data in ("", *PROTECTED)
    return show_filled(
        request, form, "new", PATH, sealed=hold_back(request, form) if secret else ""
    )


def _new_form(request: PageRequest, connection: Connection) -> NewLetterForm:
    form = NewLetterForm(request.user.language, form_with_withheld_fields(request))
    today = localtime(request.now).date()
    form.connection, form.first, form.today = connection, date(today.year - 1, 1, 1), today
    if not request.form:
        form.received.data = today
    return form


def _receive(request: PageRequest, tx: Change, form: NewLetterForm) -> int:
    values: dict[str, Any] = form.data | {"earlier": form.earlier_id}
    writer = Writer(**{field: values.pop(field) for field in FIELDS})
    letter = store.receive(tx, request.site.auth.settings, NewLetter(writer=writer, **values))
    sealing.letter_entered(tx, request.site.auth.settings, letter)
    return letter


def edit(request: PageRequest) -> Response:
    """Show the form that edits a letter, or save it. `?earlier=` prefills a linked letter."""
    if saved_id := save_form(request, partial(_edit_form, request), partial(_amend, request)):
        return request.redirect(f"{PATH}/{saved_id}")
    letter = store.get_requested_letter(request.db, request, KEEP)
    form = _edit_form(request, request.db)
    if request.form:
        form.accepted()
    elif "earlier" in request.query:
        form.earlier.data = request.query["earlier"][:30]
    scrub_form(request, form, letter.writer, ("summary", "neutral", "earlier"))
    return show_filled(request, form, "edit", f"{PATH}/{letter.id}", letter=letter)


def _edit_form(request: PageRequest, connection: Connection) -> LetterForm:
    letter = store.get_requested_letter(connection, request, KEEP)
    earlier = store.get_letter(connection, letter.earlier).code if letter.earlier else ""
    form = LetterForm(
        request.user.language, request.form or None, letter.as_dict() | {"earlier": earlier}
    )
    # Its number belongs to its year.
    form.first = date(letter.year, 1, 1)
    form.today = min(localtime(request.now).date(), date(letter.year, 12, 31))
    form.connection, form.letter_id = connection, letter.id
    shown = Identities(connection, request.site.auth.settings).one(letter.writer)
    form.shown_writer = shown.writer
    if shown.protected:
        del form["neutral"]  # its summary is the neutral one already
        form.summary.label.text = text(form.language, "letters.neutral_shown")
    return form


def _amend(request: PageRequest, tx: Change, form: LetterForm) -> int:
    letter = store.get_requested_letter(tx.connection, request, KEEP)
    identities = Identities(tx.connection, request.site.auth.settings)
    values: dict[str, Any] = form.data | {"earlier": form.earlier_id}
    neutral = values.pop("neutral", "")
    if neutral and values["kind"] in PROTECTED:
        identities.keep_originals(letter.writer, [values["summary"]])
        values["summary"] = neutral
    values["summary"] = identities.scrub(tx, letter.writer, values["summary"])
    if start := _new_start(letter, values["kind"], values["received"]):
        values |= store.limit(tx.connection, values["kind"], letter.state, start)
    store.amend(tx, letter.id, **values)
    store.protect_family(tx.connection, identities, letter.id)
    if neutral:
        sealing.letter_entered(tx, request.site.auth.settings, letter.id)
    else:
        sealing.seal_queued(tx, request.site.auth.settings)
    return letter.id


def record_signature(request: PageRequest) -> Response:
    with change(request.site.office, request.acting_user, request.now) as tx:
        letter = store.get_requested_letter(tx.connection, request, KEEP)
        named = Identities(tx.connection, request.site.auth.settings).has_name(letter.writer)
        if awaits_signature(letter) and named:
            store.amend(tx, letter.id, eligibility=Eligibility.ELIGIBLE)
    return request.redirect(f"{PATH}/{letter.id}")


def _new_start(letter: Letter, kind: str, received: date) -> date | None:
    """Return the day from which the deadline is counted anew, or None if it stays.

    It changes with the letter's class, and with the day of receipt until the first step.
    """
    if letter.state == State.RECEIVED and received != letter.received:
        return received
    return letter.due_from if kind != letter.kind else None
