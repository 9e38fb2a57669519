"""The actions that need a confirmation: returning, withdrawing and deleting a version."""

from collections.abc import Callable
from typing import NamedTuple

from sqlalchemy import Connection, select
from sqlalchemy.exc import IntegrityError
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.confirm import MAX_REASON_LENGTH, read_remark
from office.kit.notices import notify
from office.kit.rights.departures import owner_or_clerks
from office.sessions.documents.compare.tables import responses
from office.sessions.documents.dossiers import paths
from office.sessions.documents.dossiers.dossier import get_version, show_dossier
from office.sessions.documents.dossiers.folders import DossierVersion, FiledDocument
from office.sessions.documents.dossiers.tables import returns
from office.sessions.documents.notes.tables import notes
from office.sessions.documents.operations import address, move
from office.sessions.documents.pipeline.erasure import discard
from office.sessions.documents.pipeline.results import delete_pages
from office.sessions.documents.redaction.tables import public_copies
from office.sessions.documents.rules import State
from office.sessions.documents.tables import documents, openings, renditions, versions
from office.sessions.session.access import get_session


class Confirmation(NamedTuple):
    """An action on a version that asks first, and is allowed only in some `states`.

    `name` is that of its route and template. `do` performs it, and returns the files that may be
    unused afterwards.
    """

    name: str
    states: tuple[State, ...]
    do: Callable[[Change, PageRequest, FiledDocument, DossierVersion], list[str]]

    def ask(self, request: PageRequest, refusal: UserError | None = None) -> Response:
        context = get_session(request)
        document, version = self._require_state(*get_version(request.db, request, context))
        typed = {"typed": request.form, "longest": MAX_REASON_LENGTH, "refusal": refusal}
        return show_dossier(
            request, context, version.item, self.name, about=document, version=version, **typed
        )

    def answer(self, request: PageRequest) -> Response:
        """Perform the action, delete the files that it leaves unused, and return to the dossier."""
        context = get_session(request)

        def work(tx: Change) -> list[str]:
            document, version = self._require_state(*get_version(tx.connection, request, context))
            return [version.item, *self.do(tx, request, document, version)]

        try:
            item, *unused = run_idempotent(request, work) or [""]
        except UserError as error:
            return self.ask(request, error)
        discard(request.site.office, request.site.auth.settings, unused)
        # A folder whose item has left the agenda goes with its last document.
        lasts = not item or item in context.meeting.agenda
        back = paths.item_path(context.number, item) if lasts else paths.list_path(context.number)
        return request.redirect(paths.after(back, self.name))

    def _require_state(
        self, document: FiledDocument, version: DossierVersion
    ) -> tuple[FiledDocument, DossierVersion]:
        if version.state not in self.states:
            raise UserError("documents.wrong_step")
        return document, version


def _return(
    tx: Change, request: PageRequest, _: FiledDocument, version: DossierVersion
) -> list[str]:
    if not (reason := read_remark(request, "reason")):
        raise UserError("dossiers.return_reason_needed")
    move(tx, version.id, State.DRAFT)
    tx.insert(returns, version=version.id, reason=reason)
    if version.author != tx.by.actor:
        # Without title or reason: a notice is mailed, and the document may be for a closed sitting.
        link = paths.item_path(version.session, version.item)
        for person in owner_or_clerks(tx, version.author):
            notify(tx.connection, person, "dossiers.returned_notice", tx.now, link=link)
    return []


def _withdraw(
    tx: Change, request: PageRequest, document: FiledDocument, version: DossierVersion
) -> list[str]:
    for other in document.versions:
        if other.id == version.id or ("every" in request.form and other.state == State.ISSUED):
            move(tx, other.id, State.WITHDRAWN, read_remark(request, "reason"))
    return []


def _delete(
    tx: Change, _: PageRequest, document: FiledDocument, version: DossierVersion
) -> list[str]:
    """Delete a draft, and its document if that has no other version. Return the draft's files."""
    for table in (returns, responses):
        for id in tx.connection.scalars(select(table.c.id).filter_by(version=version.id)).all():
            tx.delete(table, id)
    for table in (openings, notes):  # of a committee, which reads a draft before it is issued
        tx.connection.execute(table.delete().filter_by(version=version.id))
    try:
        tx.delete(versions, version.id)
        if tx.connection.scalar(select(versions.c.id).filter_by(document=version.document)) is None:
            address(tx, version.document, None)
            tx.delete(documents, version.document)
    except IntegrityError:
        raise UserError("parts.in_use", name=document.latest.title) from None
    return _empty_rendition(tx.connection, version)


def _empty_rendition(connection: Connection, version: DossierVersion) -> list[str]:
    """Delete the pages of a deleted draft unless another version shows them, and return its files.

    No page leads to a deleted draft, so nobody could erase it if it proved to be secret.
    """
    if version.rendition_state == "working":
        raise UserError("dossiers.still_working")
    if connection.scalar(select(versions.c.id).filter_by(rendition=version.rendition)):
        return []
    pictures = delete_pages(connection, version.rendition)
    empty: dict[str, object] = {"source": None, "pdf": None, "pages": 0, "outline": []}
    connection.execute(renditions.update().filter_by(id=version.rendition).values(empty))
    own_copy = public_copies.delete().filter_by(rendition=version.rendition)
    copies = connection.scalar(own_copy.returning(public_copies.c.made)) or ()
    return sorted(filter(None, {*copies, version.source, version.pdf, *pictures}))


RETURN = Confirmation("return", (State.SUBMITTED, State.APPROVED), _return)
WITHDRAW = Confirmation("withdraw", (State.ISSUED,), _withdraw)
DELETE = Confirmation("delete", (State.DRAFT,), _delete)
