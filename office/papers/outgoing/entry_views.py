"""Types a paper or its correction into the register, and edits an entry."""

from collections.abc import Callable
from functools import partial
from typing import cast

from sqlalchemy import Connection
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.kit.changes import Change
from office.kit.formats import parse_id
from office.kit.forms.views import render_form, save_form
from office.papers.outgoing import operations
from office.papers.outgoing.forms import PaperForm
from office.papers.outgoing.issuers import issuer_names
from office.papers.outgoing.operations import CORRECTION, State
from office.papers.outgoing.queries import correction_of, get_paper, is_entered, is_typed
from office.papers.outgoing.series import body_of, series_of, type_of
from office.papers.outgoing.tables import OutgoingPaper
from office.papers.registers.books import OUT
from office.papers.registers.forms import NOT_SECRET

FIXED_BY_NUMBER = ("type", "body", "drafter", "recipients")
FIXED_BY_SIGNERS = ("title", "signer", "secrecy")


def form(request: PageRequest) -> Response:
    if paper_id := save_form(request, partial(_entry_form, request), partial(_save, request)):
        return request.redirect(f"{OUT}/{paper_id}")
    if "id" in request.path:
        return _render(request, partial(_entry_form, request), "registers.edit", "parts.fill_in")
    return _render(request, partial(_entry_form, request), "outgoing.enter", "outgoing.enter_how")


def correct(request: PageRequest) -> Response:
    def build_form(connection: Connection) -> PaperForm:
        paper = get_paper(connection, request)
        if not is_typed(paper):
            raise NotFound
        if paper.state != State.ISSUED or correction_of(connection, paper.id):
            raise UserError("outgoing.moved_on")
        return _build_form(request, connection, paper)

    def save(tx: Change, filled: PaperForm) -> int:
        subject = f"{CORRECTION}:{parse_id(request.path['id'])}"
        return operations.enter(
            tx, {**_columns_from(filled), "subject": subject}, request.session.person
        )

    if paper_id := save_form(request, build_form, save):
        return request.redirect(f"{OUT}/{paper_id}")
    return _render(request, build_form, "outgoing.correct", "outgoing.correct_how")


def _render(
    request: PageRequest, build_form: Callable[[Connection], PaperForm], heading: str, what: str
) -> Response:
    """Show a paper's form. `heading` and `what` are the keys of its title and its explanation."""
    t = partial(text, request.user.language)
    return render_form(
        request,
        build_form(request.db),
        "registers/form.html",
        heading=t(heading),
        what=t(what),
        act=t("parts.save"),
        origin=request.user.path.rpartition("/")[0],
    )


def _build_form(
    request: PageRequest, connection: Connection, paper: OutgoingPaper | None
) -> PaperForm:
    issuers, stored = issuer_names(connection, request.user.language, request.today), None
    if paper:
        series = {"type": type_of(paper.series), "body": body_of(paper.series)}
        stored = {**paper.as_dict(), **series, "secrecy": NOT_SECRET}
    return PaperForm(request.user.language, request.form or None, stored, issuers=issuers)


def _entry_form(request: PageRequest, connection: Connection) -> PaperForm:
    if "id" not in request.path:
        return _build_form(request, connection, None)
    paper = get_paper(connection, request)
    paper_form = _build_form(request, connection, paper)
    for name in _fixed_fields(paper):
        del paper_form[name]
    return paper_form


def _fixed_fields(paper: OutgoingPaper) -> tuple[str, ...]:
    """Return the fields that can no longer be edited, because the paper is numbered or signed."""
    if paper.state == State.ENTERED and is_typed(paper):
        return ()
    return FIXED_BY_NUMBER if is_entered(paper) else FIXED_BY_NUMBER + FIXED_BY_SIGNERS


def _columns_from(filled: PaperForm) -> operations.EnteredPaper:
    """Return the columns that a form sets. Its body and type together make the series."""
    values = {name: value for name, value in filled.data.items() if name != "secrecy"}
    if "type" in values:
        values["series"] = series_of(values.pop("body"), values.pop("type"))
    return cast(operations.EnteredPaper, values)


def _save(request: PageRequest, tx: Change, filled: PaperForm) -> int:
    values = _columns_from(filled)
    if "id" not in request.path:
        return operations.enter(tx, values, request.session.person)
    paper = get_paper(tx.connection, request)
    operations.amend(tx, paper, **values)
    return paper.id
