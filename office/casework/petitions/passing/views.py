"""The panel on a petition's page, and the pages that pass it up or return it."""

from typing import Any

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.petitions import store
from office.casework.petitions.importing.forms import LONGEST
from office.casework.petitions.merged import merged_into, places_of, whole_text
from office.casework.petitions.passing import commune, province
from office.casework.petitions.permissions import KEEP, READ
from office.casework.petitions.store import get_petition
from office.casework.petitions.tables import Petition
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.confirm import confirm_action
from office.kit.council.profile import module_on
from office.kit.database.records import Record, fetch_first
from office.kit.forms import Form, LongTextField, TextField
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.kit.shortcuts import or_404
from office.kit.subjects import Subject
from office.papers.exchange.edxml.statuses import StatusCode
from office.papers.exchange.levels import superior_of
from office.papers.exchange.outbox import send_again
from office.papers.exchange.tables import Fault, outbox
from office.text.privacy.detection import require_confirmation


class PassForm(Form):
    """The text and the place that are sent to the province. The petition keeps its own."""

    text = LongTextField("petitions.text", required=True, longest=LONGEST)
    place = TextField("petitions.place", longest=300)


class _PackageState(Record, frozen=True):
    id: int
    queued_at: int
    ended_at: int | None
    fault: Fault | None


def panel(request: PageRequest, subject: str) -> dict[str, Any] | None:
    petition = store.load_petition(request.db, Subject.parse(subject).id)
    if not may(actor_of(request), READ, petition):
        return None
    keeps = may(actor_of(request), KEEP, petition)
    sent = commune.last_pass(request.db, petition.id)
    origin = province.origin_of(request.db, petition.id)
    offered = keeps and request.site.auth.settings.exchanges and commune.may_pass(petition)
    superior = superior_of(request.db) if offered else None
    if not (sent or origin or superior):
        return None
    return {
        "petition": petition,
        "keeps": keeps,
        "superior": superior,
        "sent": sent,
        "codes": StatusCode,
        "origin": origin,
        "package": _last_package(request.db, petition.id),
        "is_open": origin or (sent and commune.is_open(request.db, sent)),
        "may_return": keeps and origin and province.may_return(request.db, petition),
    }


def _last_package(connection: Connection, petition: int) -> _PackageState | None:
    sent = commune.last_pass(connection, petition)
    origin = province.origin_of(connection, petition)
    id = sent.package if sent else origin and origin.reply
    query = select(*outbox.c["id", "queued_at", "ended_at", "fault"]).filter_by(id=id)
    return fetch_first(connection, _PackageState, query)


def _get_petition(connection: Connection, request: PageRequest) -> Petition:
    if not module_on("petitions"):
        raise NotFound
    return get_petition(connection, request, KEEP)


def pass_up(request: PageRequest) -> Response:
    settings = request.site.auth.settings
    petition, superior = _get_petition(request.db, request), superior_of(request.db)
    merged = merged_into(request.db, [petition.id])[petition.id]
    was_passed = commune.last_pass(request.db, petition.id) is not None
    if superior is None or not settings.exchanges:
        raise UserError("passing.no_superior")
    if was_passed and not (request.form or commune.may_pass(petition)):  # as by the back key
        return request.redirect(f"{store.PATH}/{petition.id}")
    whole = {"text": whole_text(petition, merged), "place": ", ".join(places_of(petition, merged))}
    form = PassForm(request.user.language, request.form or None, None if request.form else whole)
    refusal = None

    def work(tx: Change) -> bool:
        require_confirmation(form.data.values(), request.form)
        commune.pass_up(
            tx, settings.exchange_organ_id, petition.id, form.text.data, form.place.data
        )
        return True

    try:
        if request.form and form.accepted():
            run_idempotent(request, work)
            return request.redirect(f"{store.PATH}/{petition.id}")
    except UserError as error:
        refusal = error
    if not commune.may_pass(petition):
        raise UserError("petitions.moved_on")
    values = {"form": form, "petition": petition, "superior": superior, "refusal": refusal}
    return render(request, "passing/pass_up.html", **values)


def send_back(request: PageRequest) -> Response:
    petition = _get_petition(request.db, request)
    origin = or_404(province.origin_of(request.db, petition.id))
    return confirm_action(
        request,
        "passing.send_back",
        f"{petition.code} · {origin.sender_name}",
        lambda tx, reason: province.send_back(tx, petition.id, reason),
    )


def retry(request: PageRequest) -> Response:
    def work(tx: Change) -> int:
        id = _get_petition(tx.connection, request).id
        sent = commune.last_pass(tx.connection, id)
        if sent and not commune.is_open(tx.connection, sent):
            raise UserError("petitions.moved_on")
        send_again(tx.connection, or_404(_last_package(tx.connection, id)).id)
        return id

    return request.redirect(f"{store.PATH}/{run_idempotent(request, work)}")
