"""The form that corrects a petition's text and details.

Its state and its result are changed on other pages.
"""

from typing import Any

from starlette.responses import Response

from hub.web.requests import PageRequest
from office.casework.petitions import store
from office.casework.petitions.columns import LEVELS
from office.casework.petitions.directory import Directory
from office.casework.petitions.importing.forms import LONGEST
from office.casework.petitions.permissions import KEEP
from office.casework.petitions.personal_data import CheckedForm
from office.casework.petitions.rules import HAS_ANSWER, WITH_BODY, Source
from office.casework.petitions.store import get_petition
from office.casework.petitions.tables import Petition
from office.kit.acts import run_idempotent, submission_key
from office.kit.changes import Change
from office.kit.forms import ChoiceField, DateField, Form, LongTextField, TextField
from office.kit.rendering import render


class PetitionForm(CheckedForm):
    unscreened = ("round", "field", "body")  # they name a session, a policy area and an agency
    text = LongTextField("petitions.text", required=True, longest=LONGEST)
    place = TextField("petitions.place", longest=300)
    received = DateField("petitions.received", required=True)
    round = TextField("petitions.round", longest=300)
    field = TextField("petitions.field", longest=300)


class SentElsewhereForm(PetitionForm):
    """The form of an imported petition that was sent without a letter of this office.

    It also lets the clerk correct the body, the level and the deadline.
    """

    body = TextField("petitions.body", longest=300, width=6)
    level = ChoiceField("petitions.level", LEVELS)
    due = DateField("petitions.due", deadline=True)


def form_page(request: PageRequest) -> Response:
    petition = get_petition(request.db, request, KEEP)
    form = _form(request, petition)
    if request.form:
        form.accepted()
    return render(request, "petitions/form.html", form=form, row=petition)


def save(request: PageRequest) -> Response:
    def work(tx: Change) -> int | None:
        petition = get_petition(tx.connection, request, KEEP)
        form = _form(request, petition)
        if not form.accepted():
            return None
        store.amend(
            tx, petition.id, **_changed_columns(Directory(tx.connection), petition, form.data)
        )
        return petition.id

    # Leaving a field should not wait for the write lock.
    saved = None if "check" in request.form else run_idempotent(request, work)
    return (
        request.redirect(f"{store.PATH}/{saved}?done={submission_key(request)}")
        if saved
        else form_page(request)
    )


def _form(request: PageRequest, petition: Petition) -> Form:
    sent_without_letter = petition.state in (*WITH_BODY, *HAS_ANSWER) and not petition.transfer
    imported = sent_without_letter and petition.source in (Source.FILE, Source.ARCHIVE)
    return (SentElsewhereForm if imported else PetitionForm)(
        request.user.language, request.form or None, petition.as_dict()
    )


def _changed_columns(
    directory: Directory, petition: Petition, typed: dict[str, Any]
) -> dict[str, Any]:
    """Return the columns that the form changes.

    Only changed names are looked up again, since the others may have been chosen by hand.
    """
    changed = {name: value for name, value in typed.items() if value != getattr(petition, name)}
    if "place" in changed:
        changed |= directory.place(typed["place"], typed["received"])
    if "field" in changed:
        result = directory.field(typed["field"])
        changed |= result if result["committee"] else {"field": result["field"]}
    if "body" in changed and petition.source != Source.ARCHIVE:
        changed |= directory.body(typed["body"])
    return changed
