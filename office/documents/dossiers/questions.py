"""What is asked first: returning a version, withdrawing it, deleting a draft."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import select
from sqlalchemy.exc import IntegrityError

from hub.errors import UserError
from office.documents.compare.tables import responses
from office.documents.dossiers import paths
from office.documents.dossiers.dossier import get_version, show_dossier
from office.documents.dossiers.tables import returns
from office.documents.notes.tables import notes
from office.documents.operations import address, move
from office.documents.pipeline.erasure import discard
from office.documents.pipeline.results import delete_pages
from office.documents.redaction.tables import public_copies
from office.documents.rules import State
from office.documents.tables import documents, openings, renditions, versions
from office.kit.acts import run_idempotent
from office.kit.confirm import MAX_REASON_LENGTH, read_remark
from office.kit.notices import notify
from office.kit.rights.departures import owner_or_clerks
from office.session.access import get_session

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.documents.dossiers.folders import Paper, Version
    from office.kit.changes import Change


class Question(NamedTuple):
    """`name` is that of its address and template. `do` returns files that may be unused now."""

    name: str
    states: tuple[State, ...]
    do: Callable[[Change, PageRequest, Paper, Version], list[str]]

    def ask(self, request: PageRequest, refusal: UserError | None = None) -> Response:
        context = get_session(request)
        with request.site.office.connect() as connection:
            paper, row = self._fitting(*get_version(connection, request, context))
        typed = {"typed": request.form, "longest": MAX_REASON_LENGTH, "refusal": refusal}
        return show_dossier(
            request, context, row.item, self.name, about=paper, version=row, **typed
        )

    def answer(self, request: PageRequest) -> Response:
        context = get_session(request)

        def work(tx: Change) -> list[str]:
            paper, row = self._fitting(*get_version(tx.connection, request, context))
            return [row.item, *self.do(tx, request, paper, row)]

        try:
            item, *unused = run_idempotent(request, work) or [""]
        except UserError as error:
            return self.ask(request, error)
        discard(request.site.office, request.site.auth.settings, unused)
        # A folder whose item has left the agenda goes with its last document.
        lasts = not item or item in context.meeting.agenda
        back = paths.item_path(context.number, item) if lasts else paths.list_path(context.number)
        return request.redirect(paths.after(back, self.name))

    def _fitting(self, paper: Paper, row: Version) -> tuple[Paper, Version]:
        if row.state not in self.states:
            raise UserError("documents.wrong_step")
        return paper, row


def _return(tx: Change, request: PageRequest, _: Paper, row: Version) -> list[str]:
    if not (reason := read_remark(request, "reason")):
        raise UserError("dossiers.return_reason_needed")
    move(tx, row.id, State.DRAFT)
    tx.insert(returns, version=row.id, reason=reason)
    if row.author != tx.by.actor:
        # Without title or reason: a notice is mailed, and the paper may be for a closed sitting.
        link = paths.item_path(row.session, row.item)
        for person in owner_or_clerks(tx, row.author):
            notify(tx.connection, person, "dossiers.returned_notice", tx.now, link=link)
    return []


def _withdraw(tx: Change, request: PageRequest, paper: Paper, row: Version) -> list[str]:
    for version in paper.versions:
        if version.id == row.id or ("every" in request.form and version.state == State.ISSUED):
            move(tx, version.id, State.WITHDRAWN, read_remark(request, "reason"))
    return []


def _delete(tx: Change, _: PageRequest, paper: Paper, row: Version) -> list[str]:
    for table in (returns, responses):
        for id in tx.connection.scalars(select(table.c.id).filter_by(version=row.id)).all():
            tx.delete(table, id)
    for table in (openings, notes):  # of a committee, which reads a draft before it is issued
        tx.connection.execute(table.delete().filter_by(version=row.id))
    try:
        tx.delete(versions, row.id)
        if tx.connection.scalar(select(versions.c.id).filter_by(document=row.document)) is None:
            address(tx, row.document, None)
            tx.delete(documents, row.document)
    except IntegrityError:
        raise UserError("parts.in_use", name=paper.latest.title) from None
    return _empty_rendition(tx.connection, row)


def _empty_rendition(connection: Connection, row: Version) -> list[str]:
    """No page leads to a deleted draft, so nobody could erase it if it proved to be secret."""
    if row.rendition_state == "working":
        raise UserError("dossiers.still_working")
    if connection.scalar(select(versions.c.id).filter_by(rendition=row.rendition)):
        return []
    pictures = delete_pages(connection, row.rendition)
    empty: dict[str, object] = {"source": None, "pdf": None, "pages": 0, "outline": []}
    connection.execute(renditions.update().filter_by(id=row.rendition).values(empty))
    own_copy = public_copies.delete().filter_by(rendition=row.rendition)
    copies = connection.scalar(own_copy.returning(public_copies.c.made)) or ()
    return sorted(filter(None, {*copies, row.source, row.pdf, *pictures}))


RETURN = Question("return", (State.SUBMITTED, State.APPROVED), _return)
WITHDRAW = Question("withdraw", (State.ISSUED,), _withdraw)
DELETE = Question("delete", (State.DRAFT,), _delete)
