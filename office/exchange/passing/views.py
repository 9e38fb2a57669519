"""The panel on a petition's page, and the pages that pass it up or return it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.errors import NotFound, UserError
from office.exchange.levels import superior_of
from office.exchange.outbox import send_again
from office.exchange.passing import commune, province
from office.exchange.tables import outbox
from office.kit.acts import run_idempotent
from office.kit.confirm import confirm_action
from office.kit.council.profile import module_on
from office.kit.forms import Form, LongTextField, TextField
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.kit.shortcuts import or_404
from office.petitions import store
from office.petitions.importing.forms import LONGEST
from office.petitions.permissions import KEEP, READ
from office.petitions.store import get_petition
from office.privacy.detection import require_confirmation

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row, RowMapping
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change


class PassForm(Form):
    """What leaves the commune. The petition itself keeps its words."""

    text = LongTextField("petitions.text", required=True, longest=LONGEST)
    place = TextField("petitions.place", longest=300)


def panel(request: PageRequest, subject: str) -> dict[str, Any] | None:
    with request.site.office.connect() as connection:
        row = store.read(connection, int(subject.removeprefix("petition:")))
        if not may(actor_of(request), READ, row):
            return None
        keeps = may(actor_of(request), KEEP, row)
        sent = commune.last_pass(connection, row["id"])
        arrival = province.arrival_of(connection, row["id"])
        offered = keeps and request.site.auth.settings.exchanges and commune.may_pass(row)
        superior = superior_of(connection) if offered else None
        if not (sent or arrival or superior):
            return None
        return {
            "row": row,
            "keeps": keeps,
            "superior": superior,
            "sent": sent,
            "arrival": arrival,
            "package": _last_package(connection, row["id"]),
            "is_open": arrival or (sent and commune.is_open(connection, sent)),
            "may_return": keeps and arrival and province.may_return(connection, row),
        }


def _last_package(connection: Connection, petition: int) -> Row[Any] | None:
    """Return what this council has last sent about a petition."""
    sent = commune.last_pass(connection, petition)
    arrival = province.arrival_of(connection, petition)
    id = sent.package if sent else arrival and arrival.reply
    query = select(*outbox.c["id", "queued_at", "ended_at", "fault"]).filter_by(id=id)
    return connection.execute(query).first()


def _get_petition(connection: Connection, request: PageRequest) -> RowMapping:
    if not module_on("petitions"):
        raise NotFound
    return get_petition(connection, request, KEEP)


def pass_up(request: PageRequest) -> Response:
    settings = request.site.auth.settings
    with request.site.office.connect() as connection:
        row, superior = _get_petition(connection, request), superior_of(connection)
        was_passed = commune.last_pass(connection, row["id"]) is not None
    if superior is None or not settings.exchanges:
        raise UserError("passing.no_superior")
    if was_passed and not (request.form or commune.may_pass(row)):  # as by the back key
        return request.redirect(f"{store.PATH}/{row['id']}")
    form = PassForm(request.user.language, request.form or None, None if request.form else row)
    refusal = None

    def work(tx: Change) -> bool:
        require_confirmation(form.data.values(), request.form)
        commune.pass_up(tx, settings.exchange_organ_id, row["id"], form.text.data, form.place.data)
        return True

    try:
        if request.form and form.accepted():
            run_idempotent(request, work)
            return request.redirect(f"{store.PATH}/{row['id']}")
    except UserError as error:
        refusal = error
    if not commune.may_pass(row):
        raise UserError("petitions.moved_on")
    values = {"form": form, "row": row, "superior": superior, "refusal": refusal}
    return render(request, "passing/pass_up.html", **values)


def send_back(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        row = _get_petition(connection, request)
        arrival = or_404(province.arrival_of(connection, row["id"]))
    return confirm_action(
        request,
        "passing.send_back",
        f"{row['code']} · {arrival.sender_name}",
        lambda tx, reason: province.send_back(tx, row["id"], reason),
    )


def retry(request: PageRequest) -> Response:
    def work(tx: Change) -> int:
        id = int(_get_petition(tx.connection, request)["id"])
        sent = commune.last_pass(tx.connection, id)
        if sent and not commune.is_open(tx.connection, sent):
            raise UserError("petitions.moved_on")
        send_again(tx.connection, or_404(_last_package(tx.connection, id)).id)
        return id

    return request.redirect(f"{store.PATH}/{run_idempotent(request, work)}")
