"""What is asked first: returning a version, withdrawing it, deleting a draft."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import select
from sqlalchemy.exc import IntegrityError

from hub.meeting.base import Refused
from office.documents.compare.tables import responses
from office.documents.dossiers import paths
from office.documents.dossiers.dossier import asked_version, show_dossier
from office.documents.dossiers.tables import returns
from office.documents.filing import address, move
from office.documents.page_tiles import delete_tiles
from office.documents.pipeline.erasing import discard
from office.documents.redaction.tables import public_copies
from office.documents.rules import State
from office.documents.tables import documents, pages, renditions, versions
from office.kit.acts import act_once
from office.kit.notices import notify
from office.kit.search.index import index
from office.kit.tables.cells import tidy
from office.session.visiting import held

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.documents.dossiers.folders import Paper, Version
    from office.kit.changes import Change

LONGEST_REASON = 500


class Question(NamedTuple):
    """`name` is that of its address and template. `do` returns files that may be unused now."""

    name: str
    states: tuple[State, ...]
    do: Callable[[Change, Ask, Paper, Version], list[str]]

    def ask(self, ask: Ask, refusal: Refused | None = None) -> Response:
        found = held(ask)
        with ask.site.office.connect() as connection:
            paper, row = self._fitting(*asked_version(connection, ask, found))
        typed = {"typed": ask.form, "longest": LONGEST_REASON, "refusal": refusal}
        return show_dossier(ask, found, row.item, self.name, about=paper, version=row, **typed)

    def answer(self, ask: Ask) -> Response:
        found = held(ask)

        def work(c: Change) -> list[str]:
            paper, row = self._fitting(*asked_version(c.connection, ask, found))
            return [row.item, *self.do(c, ask, paper, row)]

        try:
            item, *unused = act_once(ask, work) or [""]
        except Refused as refusal:
            return self.ask(ask, refusal)
        discard(ask.site.office, ask.site.doors.settings, unused)
        # A folder whose item has left the agenda goes with its last document.
        lasts = not item or item in found.meeting.agenda
        back = paths.item_path(found.number, item) if lasts else paths.list_path(found.number)
        return ask.go(paths.after(back, self.name))

    def _fitting(self, paper: Paper, row: Version) -> tuple[Paper, Version]:
        if row.state not in self.states:
            raise Refused("documents.wrong_step")
        return paper, row


def _reason(ask: Ask) -> str:
    reason = tidy(ask.form.get("reason", ""))
    if len(reason) > LONGEST_REASON:
        raise Refused("parts.too_long", count=len(reason), limit=LONGEST_REASON)
    return reason


def _return(c: Change, ask: Ask, _: Paper, row: Version) -> list[str]:
    if not (reason := _reason(ask)):
        raise Refused("dossiers.return_reason_needed")
    move(c, row.id, State.DRAFT)
    c.insert(returns, version=row.id, reason=reason)
    if row.author != c.by.actor:
        # Without title or reason: a notice is mailed, and the paper may be for a closed sitting.
        link = paths.item_path(row.session, row.item)
        notify(c.connection, row.author, "dossiers.returned_notice", c.now, link=link)
    return []


def _withdraw(c: Change, ask: Ask, paper: Paper, row: Version) -> list[str]:
    for one in paper.versions:
        if one.id == row.id or ("every" in ask.form and one.state == State.ISSUED):
            move(c, one.id, State.WITHDRAWN, _reason(ask))
    return []


def _delete(c: Change, _: Ask, paper: Paper, row: Version) -> list[str]:
    for table in (returns, responses):
        for id in c.connection.scalars(select(table.c.id).filter_by(version=row.id)).all():
            c.delete(table, id)
    try:
        c.delete(versions, row.id)
        if c.connection.scalar(select(versions.c.id).filter_by(document=row.document)) is None:
            address(c, row.document, None)
            c.delete(documents, row.document)
    except IntegrityError:
        raise Refused("parts.in_use", name=paper.latest.title) from None
    return _empty_rendition(c.connection, row)


def _empty_rendition(connection: Connection, row: Version) -> list[str]:
    """No page leads to a deleted draft, so nobody could erase it if it proved to be secret."""
    if row.rendition_state == "working":
        raise Refused("dossiers.still_working")
    if connection.scalar(select(versions.c.id).filter_by(rendition=row.rendition)):
        return []
    own = pages.delete().filter_by(rendition=row.rendition)
    gone = connection.execute(own.returning(*pages.c["id", "picture", "thumbnail"])).all()
    for page in gone:
        index(connection, pages, page.id)
    empty: dict[str, object] = {"source": None, "pdf": None, "pages": 0, "outline": []}
    connection.execute(renditions.update().filter_by(id=row.rendition).values(empty))
    pictures = (digest for page in gone for digest in (page.picture, page.thumbnail))
    tiles = delete_tiles(connection, row.rendition)
    own_copy = public_copies.delete().filter_by(rendition=row.rendition)
    copies = connection.scalar(own_copy.returning(public_copies.c.made)) or ()
    return sorted(filter(None, {*copies, row.source, row.pdf, *pictures, *tiles}))


RETURN = Question("return", (State.SUBMITTED, State.APPROVED), _return)
WITHDRAW = Question("withdraw", (State.ISSUED,), _withdraw)
DELETE = Question("delete", (State.DRAFT,), _delete)
