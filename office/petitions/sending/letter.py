"""One letter's page: its way to signature and number, its petitions, and its links."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.catalogue import LANGUAGES, text
from hub.meeting.base import NotFound, UserError
from office.assignments.link_panel import LinkPanel, LinkTarget
from office.kit.acts import run_idempotent
from office.kit.files.content import send_file
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.tables.cells import as_date
from office.outgoing import operations as papers
from office.petitions.answering import mail
from office.petitions.answering.links import LINKS
from office.petitions.answering.notifications import locked_out, mailed_links, people_of
from office.petitions.answering.tables import declined
from office.petitions.sending import batches, operations
from office.petitions.sending.batches import PATH, Kind
from office.petitions.tables import petitions
from office.signing.issuing import load_issuing

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change


def _get_letter(connection: Connection, request: PageRequest) -> Row[Any]:
    if letter := batches.letter_of(connection, parse_id(request.path["id"])):
        return letter
    raise NotFound


def _link_target(connection: Connection, request: PageRequest) -> LinkTarget:
    letter = _get_letter(connection, request)
    return LinkTarget(
        subject=letter.id,
        body=letter.body,
        addressee=letter.addressee,
        facts={"number": letter.notation},
        is_open=(letter.state, letter.kind) == (papers.State.ISSUED, Kind.TRANSFER),
    )


LINK_PANEL = LinkPanel(LINKS, mail.OUTBOX, "answering.notice_link", _link_target)


def page(
    request: PageRequest, links: dict[str, Any] | None = None, refusal: UserError | None = None
) -> Response:
    links = links or LINK_PANEL.context(request)
    sends_mail = request.site.auth.settings.sends_mail
    with request.site.office.connect() as connection:
        letter = _get_letter(connection, request)
        rows = batches.petitions_in_letter(connection, letter.id)
        people = people_of(connection, letter.unit, request.now)
        unissued = letter.state in papers.UNISSUED
        context: dict[str, Any] = {
            "letter": letter,
            "rows": rows,
            "issuing": None,
            "unissued": unissued,
            "outdated": [row for row in rows if unissued and batches.is_outdated(letter.kind, row)],
            "accounts": len(people),
            "locked_out": locked_out(request.site.auth, people),
            "mailed": bool(rows and sends_mail and mailed_links(connection, rows)),
            "declined": _declined(connection, letter),
        }
    if letter.state in papers.STANDING and not context["outdated"]:
        context["issuing"] = load_issuing(request, letter.id)
    return render(
        request, "sending/letter.html", form=links["form"], links=links, refusal=refusal, **context
    )


def _declined(connection: Connection, letter: Row[Any]) -> dict[int, Row[Any]]:
    """Return by petition why the body handed it back after this letter."""
    if letter.day is None:
        return {}
    since = select(declined).filter_by(body=letter.body).where(declined.c.day >= letter.day)
    query = since.join(petitions).where(petitions.c.transfer.is_distinct_from(letter.id))
    return {row.petition: row for row in connection.execute(query.order_by(declined.c.id.desc()))}


def file(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        letter, format = _get_letter(connection, request), request.path["format"]
    if not (digest := {"pdf": letter.pdf, "docx": letter.docx}.get(format)):
        raise NotFound
    name = text(LANGUAGES[0], f"sending.name_{letter.kind}", body=letter.body)
    return send_file(request, digest, f"{name}.{format}")


def act(request: PageRequest) -> Response:
    try:
        if request.form.get("act") == "withdraw":
            return _withdraw(request)
        if request.form.get("act") == "deliver":
            return _note_delivery(request)
        return LINK_PANEL.handle(request, page)
    except UserError as error:
        return page(request, refusal=error)


def _note_delivery(request: PageRequest) -> Response:
    day = as_date(request.form.get("day", ""))[0]

    def work(tx: Change) -> str:
        letter = _get_letter(tx.connection, request)
        operations.note_delivery(tx, letter, day, request.today)
        return f"{PATH}/{letter.id}"

    return request.redirect(str(run_idempotent(request, work)))


def _withdraw(request: PageRequest) -> Response:
    """Take back a letter that has no number; with one, it is annulled in the register."""
    reason = text(LANGUAGES[0], "sending.withdrawn")

    def work(tx: Change) -> bool:
        papers.give_back(tx, _get_letter(tx.connection, request).id, reason)
        return True

    run_idempotent(request, work)
    return request.redirect(PATH)


def paper_page(request: PageRequest, paper: Row[Any]) -> str | None:
    """The page of an outdated letter offers only to withdraw it."""
    with request.site.office.connect() as connection:
        if not (letter := batches.letter_of(connection, paper.id)):
            return None
        rows = batches.petitions_in_letter(connection, letter.id)
    outdated = any(batches.is_outdated(letter.kind, row) for row in rows)
    return None if outdated and paper.state in papers.UNISSUED else f"{paper.link}/{paper.id}"
