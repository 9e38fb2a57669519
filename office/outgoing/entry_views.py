"""Types a paper or its correction into the register, and edits an entry."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from hub.catalogue import text
from hub.errors import NotFound, UserError
from office.kit.formats import parse_id
from office.kit.forms.views import render_form, save_form
from office.outgoing import operations
from office.outgoing.forms import PaperForm
from office.outgoing.issuers import issuer_names
from office.outgoing.operations import CORRECTION, State
from office.outgoing.queries import correction_of, get_paper, is_entered, is_typed
from office.outgoing.series import body_of, series_of, type_of
from office.registers.books import OUT
from office.registers.forms import NOT_SECRET

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change

FIXED_BY_NUMBER = ("type", "body", "drafter", "recipients")
FIXED_BY_SIGNERS = ("title", "signer", "secrecy")


def form(request: PageRequest) -> Response:
    if paper := save_form(request, partial(_form, request), partial(_save, request)):
        return request.redirect(f"{OUT}/{paper}")
    if "id" in request.path:
        return _render(request, partial(_form, request), "registers.edit", "parts.fill_in")
    return _render(request, partial(_form, request), "outgoing.enter", "outgoing.enter_how")


def correct(request: PageRequest) -> Response:
    """Type in the paper that replaces an issued one, starting from that one's entry."""

    def build_form(connection: Connection) -> PaperForm:
        row = get_paper(connection, request)
        if not is_typed(row):
            raise NotFound
        if row.state != State.ISSUED or correction_of(connection, row.id):
            raise UserError("outgoing.moved_on")
        return _filled(request, connection, row)

    def save(tx: Change, filled: PaperForm) -> int:
        subject = f"{CORRECTION}:{parse_id(request.path['id'])}"
        return operations.enter(tx, _values(filled) | {"subject": subject}, request.session.person)

    if paper := save_form(request, build_form, save):
        return request.redirect(f"{OUT}/{paper}")
    return _render(request, build_form, "outgoing.correct", "outgoing.correct_how")


def _render(
    request: PageRequest, build_form: Callable[[Connection], PaperForm], heading: str, what: str
) -> Response:
    t = partial(text, request.user.language)
    with request.site.office.connect() as connection:
        return render_form(
            request,
            build_form(connection),
            "registers/form.html",
            heading=t(heading),
            what=t(what),
            act=t("parts.save"),
            origin=request.user.path.rpartition("/")[0],
        )


def _filled(request: PageRequest, connection: Connection, row: Row[Any] | None) -> PaperForm:
    issuers, stored = issuer_names(connection, request.user.language, request.today), None
    if row:
        series = {"type": type_of(row.series), "body": body_of(row.series)}
        stored = {**row._mapping, **series, "secrecy": NOT_SECRET}
    return PaperForm(request.user.language, request.form or None, stored, issuers=issuers)


def _form(request: PageRequest, connection: Connection) -> PaperForm:
    if "id" not in request.path:
        return _filled(request, connection, None)
    row = get_paper(connection, request)
    paper_form = _filled(request, connection, row)
    for name in _fixed(row):
        del paper_form[name]
    return paper_form


def _fixed(row: Row[Any]) -> tuple[str, ...]:
    if row.state == State.ENTERED and is_typed(row):
        return ()
    return FIXED_BY_NUMBER if is_entered(row) else FIXED_BY_NUMBER + FIXED_BY_SIGNERS


def _values(filled: PaperForm) -> dict[str, Any]:
    values = {name: value for name, value in filled.data.items() if name != "secrecy"}
    if "type" in values:
        values["series"] = series_of(values.pop("body"), values.pop("type"))
    return values


def _save(request: PageRequest, tx: Change, filled: PaperForm) -> int:
    values = _values(filled)
    if "id" not in request.path:
        return operations.enter(tx, values, request.session.person)
    row = get_paper(tx.connection, request)
    operations.amend(tx, row, **values)
    return int(row.id)
