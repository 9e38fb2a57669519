"""The page that follows up a submitted letter: its petitions, links and day of receipt."""

from collections.abc import Iterator, Sequence
from functools import partial
from typing import Any

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.assignments.link_panel import LinkPanel, LinkTarget
from office.casework.petitions.answering import mail
from office.casework.petitions.answering.links import LINKS
from office.casework.petitions.answering.notifications import locked_out, mailed_links, people_of
from office.casework.petitions.answering.tables import DeclinedPetition, declined
from office.casework.petitions.sending import batches, operations
from office.casework.petitions.sending.batches import PATH, Kind, ListedPetition, SubmittedLetter
from office.casework.petitions.tables import petitions
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.tabular.cells import as_date
from office.papers.outgoing import operations as papers


def _get_letter(connection: Connection, request: PageRequest) -> SubmittedLetter:
    if letter := batches.find_letter(connection, parse_id(request.path["id"])):
        return letter
    raise NotFound


def _link_target(connection: Connection, request: PageRequest) -> LinkTarget:
    """Describe the letter to the panel of links. Only an issued transfer can have links."""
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
    letter = _get_letter(request.db, request)
    rows = batches.petitions_in_letter(request.db, letter.id)
    people = people_of(request.db, letter.unit, request.now)
    context: dict[str, Any] = {
        "letter": letter,
        "rows": rows,
        "unissued": letter.state in papers.UNISSUED,
        "outdated": outdated_petitions(letter, rows),
        "warnings": list(warnings_about(request, letter, rows)),
        "accounts": len(people),
        "locked_out": locked_out(request.site.auth, people),
        "declined": _declined(request.db, letter),
    }
    return render(
        request, "sending/letter.html", form=links["form"], links=links, refusal=refusal, **context
    )


def outdated_petitions(
    letter: SubmittedLetter, rows: Sequence[ListedPetition]
) -> list[ListedPetition]:
    waits = letter.state in papers.UNISSUED
    return [row for row in rows if waits and batches.is_outdated(letter.kind, row)]


def warnings_about(
    request: PageRequest,
    letter: SubmittedLetter,
    rows: Sequence[ListedPetition],
) -> Iterator[str]:
    t, auth = partial(text, request.user.language), request.site.auth
    if letter.state not in (*papers.UNISSUED, papers.State.ISSUED):
        return
    if outdated := outdated_petitions(letter, rows):
        yield t("sending.outdated", codes=", ".join(row.code for row in outdated[:10]))
    people = people_of(request.db, letter.unit, request.now)
    is_locked_out = locked_out(auth, people)
    if letter.kind == Kind.TRANSFER:
        if is_locked_out and not LINKS.active(request.db, LINKS.subject == letter.id):
            yield t("sending.locked_out", name=letter.body)
    elif is_locked_out or not people:
        gets_mail = rows and auth.settings.sends_mail and mailed_links(request.db, rows)
        if not gets_mail:
            yield t("sending.unreached", name=letter.addressee)


def _declined(connection: Connection, letter: SubmittedLetter) -> dict[int, DeclinedPetition]:
    """Return by petition why the body handed it back after this letter."""
    if letter.day is None:
        return {}
    since = select(declined).filter_by(body=letter.body).where(declined.c.day >= letter.day)
    query = since.join(petitions).where(petitions.c.transfer.is_distinct_from(letter.id))
    rows = fetch_all(connection, DeclinedPetition, query.order_by(declined.c.id.desc()))
    return {row.petition: row for row in rows}


def act(request: PageRequest) -> Response:
    try:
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
