"""Moves an incoming paper that is really a citizen's letter to the register of letters.

Leaders read the incoming register, and it seals nobody. Its entry keeps its serial and its day, and
looks the same afterwards whether the letter was a complaint or a denunciation.
"""

from functools import partial
from typing import Any

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.catalogue import LANGUAGES, text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.letters import scans, store
from office.casework.letters.forms import MoveForm
from office.casework.letters.identity import Identities, Writer
from office.casework.letters.rules import Source, first_eligibility
from office.casework.letters.sealing import OVERWRITE, letter_entered
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.files.tables import attachments
from office.kit.jobs import enqueue
from office.kit.notices.withdrawal import delete_notices
from office.kit.redaction import redact_rows
from office.kit.rendering import render
from office.papers.incoming import book
from office.papers.incoming.paper import erase_secret
from office.papers.incoming.tables import IncomingPaper, incoming
from office.papers.registers.books import IN
from office.sessions.documents.pipeline.traces import NO_NAME
from office.text.privacy.reporters import writer_in
from office.text.privacy.summaries import points_at

_TEXTS = ("sender", "notation", "title", "note", "instruction", "outcome")


def to_letters(request: PageRequest) -> Response:
    form = MoveForm(request.user.language, request.form or None)
    if request.form and form.accepted():
        letter = run_idempotent(request, partial(_move, request, form.data))
        return request.redirect(f"{store.PATH}/{letter}")
    paper = _get_paper(request.db, request)
    if not request.form:  # no kind is proposed, so that a second Enter moves nothing
        writer = writer_in(f"{paper.title}\nNgười gửi: {paper.sender}")
        stored = {"summary": paper.title, "name": writer.name, "address": writer.address}
        form = MoveForm(request.user.language, None, stored)
    return render(request, "letters/from_incoming.html", form=form, paper=paper)


def _get_paper(connection: Connection, request: PageRequest) -> IncomingPaper:
    """Return the paper in the URL. Refuse one that was moved or erased."""
    paper = book.get_paper(connection, request)
    if paper.title == NO_NAME:
        raise UserError("letters.incoming_gone")
    return paper


def _move(request: PageRequest, data: dict[str, Any], tx: Change) -> int:
    paper, settings = _get_paper(tx.connection, request), request.site.auth.settings
    writer = Writer(name=data["name"], address=data["address"], phone=data["phone"])
    source = Source.FORWARDED if paper.notation else Source.POST
    new = store.NewLetter(
        writer=writer,
        kind=data["kind"],
        summary=data["summary"],
        neutral=data["neutral"],
        received=paper.arrived,
        source=source,
        eligibility=first_eligibility(source, writer.name),
    )
    letter = store.receive(tx, settings, new)
    entry = "\n".join(filter(None, (getattr(paper, name) for name in _TEXTS)))
    sealed = store.get_letter(tx.connection, letter).writer
    Identities(tx.connection, settings).keep_originals(sealed, [entry])
    files = select(attachments).filter_by(table_name=incoming.name, row_id=str(paper.id))
    for file in tx.connection.execute(files.order_by(attachments.c.id)).all():
        if not file.removed_at:
            scans.take_over(tx, settings, letter, file.file, file.name)
    if not paper.notation or points_at(writer, paper.sender):  # no body has forwarded it
        redact_rows(tx, incoming.c.id, [paper.id], sender=NO_NAME)
    erase_secret(tx, paper.id)
    delete_notices(tx.connection, f"{IN}/{paper.id}")
    moved = text(LANGUAGES[0], "letters.incoming_moved")
    book.amend(tx, book.read_paper(tx.connection, paper.id), outcome=moved)
    enqueue(tx.connection, OVERWRITE)
    letter_entered(tx, settings, letter)
    return letter
