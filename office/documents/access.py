"""Who may read which version. Lists, pages, search and exports all ask here."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import and_, exists, false, func, or_, select, true

from hub.meeting.base import Refused
from hub.meeting.people import Role
from office.documents.rules import State, item_behind_closed_doors
from office.documents.tables import documents, paper_items, recipients, renditions, versions
from office.kit.roles import SET_UP
from office.kit.written import id_in

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Connection, Row, Select

    from hub.web.asking import Ask

KEEPERS = SET_UP  # they see drafts and withdrawn versions, but only in the office
APPROVERS = frozenset({Role.SECRETARY, Role.PRESIDING})  # they see what is submitted to them
MEMBERS = frozenset({Role.DELEGATE, Role.PRESIDIUM, Role.PRESIDING})  # all sessions
GUESTS = frozenset({Role.INVITEE, Role.BEHALF})  # the session they are invited to
READERS = KEEPERS | MEMBERS | GUESTS

SHELF = versions.join(documents).join(renditions)
_OWN = versions.alias("own_version")
# The number of the first version that left the office; readers know of none before it.
FIRST_ISSUED = (
    select(func.min(_OWN.c.number))
    .where(_OWN.c.document == versions.c.document, _OWN.c.issued_at.is_not(None))
    .label("first_issued")
)


class Reader(Struct, frozen=True, kw_only=True):
    """A person with their roles in the current session, and what that session holds back."""

    person: str
    roles: frozenset[Role]
    session: int | None = None
    closed_item: str | None = None


def reader_of(ask: Ask) -> Reader:
    """Return who asks for a page."""
    return Reader(
        person=ask.session.person,
        roles=ask.here.roles,
        session=ask.site.sessions.current(),
        closed_item=item_behind_closed_doors(ask.site.at_hand()),
    )


def readable(reader: Reader) -> ColumnElement[bool]:
    """Return the condition on `SHELF` that a version is issued to the reader."""
    return and_(versions.c.state == State.ISSUED, _addressed(reader), in_the_open(reader))


def withdrawn_from(reader: Reader) -> ColumnElement[bool]:
    """Return the condition on `SHELF` that the reader may know why a version was withdrawn."""
    return and_(versions.c.state == State.WITHDRAWN, _addressed(reader), in_the_open(reader))


def findable(reader: Reader) -> ColumnElement[bool]:
    """Return the condition on `SHELF` for the office's pages: its keepers see every state."""
    if reader.roles & KEEPERS:
        return in_the_open(reader)
    if not reader.roles & APPROVERS:
        return readable(reader)
    submitted = versions.c.state.in_((State.SUBMITTED, State.APPROVED))
    own = documents.c.session == reader.session
    return or_(readable(reader), and_(submitted, own, in_the_open(reader)))


def once_issued(reader: Reader, or_if: ColumnElement[bool]) -> ColumnElement[bool]:
    """Return the condition on `SHELF` that the reader may have read a version. It shows nothing."""
    issued = versions.c.state.in_([State.ISSUED, State.WITHDRAWN])
    return and_(issued, _addressed(reader) | or_if, renditions.c.state != "erased")


def shelved(condition: ColumnElement[bool]) -> Select[Any]:
    """Return the versions that meet a condition, with the facts of document and rendition."""
    facts = documents.c["session", "item", "kind", "day", "title", "body", "to_all", "offline"]
    made = renditions.c["name", "source", "pdf", "pages", "outline", "remarks"]
    named = documents.c.number.label("document_number"), renditions.c.state.label("rendition_state")
    return select(versions, *facts, *made, *named, FIRST_ISSUED).select_from(SHELF).where(condition)


def version_for(connection: Connection, typed: str, condition: ColumnElement[bool]) -> Row[Any]:
    """Return the version that an address names. One that is not allowed looks like none."""
    found = connection.execute(shelved(condition & (versions.c.id == id_in(typed)))).first()
    if found is None:
        raise Refused("doors.no_page")
    return found


def version_in_office(connection: Connection, typed: str, reader: Reader) -> Row[Any]:
    """Return the version for a page of the office; whoever has lost it is told why."""
    lost = withdrawn_from(reader) & ~findable(reader) & (versions.c.id == id_in(typed))
    if gone := connection.execute(shelved(lost)).first():
        named = {"title": gone.title, "number": gone.number}
        raise Refused("documents.was_withdrawn", because=gone.withdrawn_because, **named)
    return version_for(connection, typed, findable(reader))


def _addressed(reader: Reader) -> ColumnElement[bool]:
    if reader.roles & KEEPERS:
        return true()
    if not reader.roles & READERS:
        return false()
    named = exists().where(recipients.c.document == documents.c.id)
    own = true() if reader.roles & MEMBERS else documents.c.session == reader.session
    return or_(documents.c.to_all & own, named.where(recipients.c.person == reader.person))


def in_the_open(reader: Reader) -> ColumnElement[bool]:
    """Return the condition on `SHELF` that neither secrecy nor a closed sitting withholds it."""
    on_paper = exists().where(
        paper_items.c.session == documents.c.session, paper_items.c.item == documents.c.item
    )
    closed: ColumnElement[bool] = false()
    if reader.closed_item:
        closed = (documents.c.session == reader.session) & (documents.c.item == reader.closed_item)
    return and_(renditions.c.state != "erased", ~on_paper, ~closed)
