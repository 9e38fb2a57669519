"""Decides who may read which version. Lists, pages, search and exports all use these conditions."""

from collections.abc import Callable, Iterator
from datetime import date
from typing import Any

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import (
    ColumnElement,
    Connection,
    Select,
    Subquery,
    and_,
    case,
    exists,
    false,
    func,
    or_,
    select,
    true,
)

from hub.errors import UserError
from hub.meeting.people import Role
from hub.meeting.sitting.closed_business import (
    NEVER_SHUT_OUT,
    ClosedBusiness,
)
from hub.meeting.state.host_state import BodyKind, Host
from hub.web.access import InAnySession
from hub.web.requests import PageRequest
from office.kit.council.cached_sql import cached_sql
from office.kit.database.records import fetch_first
from office.kit.formats import parse_id
from office.kit.hooks import Hook
from office.kit.registry import implementations_of
from office.kit.rights.actors import post_in_force
from office.kit.rights.tables import post, unit
from office.kit.roles import ORGANIZERS
from office.kit.sessions import next_session
from office.kit.shortcuts import or_404
from office.sessions.documents.closed import closed_in_loaded, is_closed, is_stored_as_closed
from office.sessions.documents.hooks import APPRAISED_ITEMS, ASSIGNED_ITEMS
from office.sessions.documents.rules import FILE_KINDS, MAIN_TEXTS, Kind, State
from office.sessions.documents.tables import (
    VersionWithOutline,
    documents,
    paper_items,
    recipients,
    renditions,
    versions,
)
from office.sessions.session.access import missed_periods

KEEPERS = ORGANIZERS  # they see drafts and withdrawn versions, but only in the office
APPROVERS = frozenset({Role.SECRETARY, Role.PRESIDING})  # they see what is submitted to them
MEMBERS = frozenset({Role.DELEGATE, Role.PRESIDIUM, Role.PRESIDING})  # all sessions
GUESTS = frozenset({Role.INVITEE, Role.BEHALF})  # the session they are invited to
READERS = InAnySession(KEEPERS | MEMBERS | GUESTS)

# Selects `document` and `reason` of the documents whose business was withdrawn, such as a draft's.
# Their readers lose them for as long as it stays so. The office keeps them.
WITHDRAWN_BUSINESS: Hook[Select[*tuple[Any, ...]]] = Hook()
# Returns a query for `file` (a digest) and `reason` of files that were handed in and then rejected.
# An unissued version of such a file counts as withdrawn for as long as it stays so.
REJECTED_FILES: Hook[Callable[[], Select[str, str]]] = Hook()

SHELF = versions.join(documents).join(renditions)  # every condition here applies to this join
_ON_PAPER = exists().where(
    paper_items.c.session == documents.c.session, paper_items.c.item == documents.c.item
)
NOT_SECRET = and_(renditions.c.state != "erased", ~_ON_PAPER)
_SIBLING = versions.alias("own_version")
# The number of the first version that left the office; readers know of none before it.
FIRST_ISSUED = (
    select(func.min(_SIBLING.c.number))
    .where(_SIBLING.c.document == versions.c.document, _SIBLING.c.issued_at.is_not(None))
    .label("first_issued")
)
_MAIN = documents.alias("main_text")
_FROM_DRAFTING_BODY = exists().where(
    _MAIN.c.session == documents.c.session,
    _MAIN.c.item == documents.c.item,
    _MAIN.c.kind.in_(MAIN_TEXTS),
    _MAIN.c.body == documents.c.body,
    _MAIN.c.body != "",
)
# The condition on `SHELF` that a version belongs to the documents that a committee appraises.
IN_FILE = and_(
    documents.c.item != "",
    documents.c.kind.in_(FILE_KINDS)
    | (documents.c.kind.in_((Kind.LETTER, Kind.OTHER)) & _FROM_DRAFTING_BODY),
    versions.c.state != State.WITHDRAWN,
    renditions.c.state == "ready",
    # A withdrawal must not uncover the unissued versions before it.
    (versions.c.state == State.ISSUED)
    | ~exists().where(
        _SIBLING.c.document == versions.c.document,
        _SIBLING.c.number > versions.c.number,
        _SIBLING.c.state == State.WITHDRAWN,
    ),
)


class Reader(Struct, frozen=True, kw_only=True):
    person: str
    roles: frozenset[Role]
    session: int | None = None  # the one being looked at
    by_session: dict[int, frozenset[Role]] | None = None  # if None, `roles` hold in `session`
    closed: dict[int, ClosedBusiness] = {}  # of the loaded sessions that have sat in private
    deleted: frozenset[int] = frozenset()
    private: frozenset[int] = frozenset()  # the bodies' meetings, in which `roles` do not count
    appraises_in: frozenset[int] = frozenset()  # see `may_appraise`
    day: date | None = None  # on which their posts in committees count; if None, none does

    def __hash__(self) -> int:
        """Hash two fields for `cached_sql`.

        Dictionaries have no hash, but equality still compares all fields.
        """
        return hash((self.person, self.session))

    def sessions_as(self, roles: frozenset[Role]) -> list[int]:
        held = self.by_session or {self.session or 0: self.roles}
        return [number for number, held_roles in held.items() if held_roles & roles]

    def closed_in(self, session: int | None) -> ClosedBusiness:
        """Return what is closed to the reader in a loaded session."""
        return self.closed.get(session or 0, ClosedBusiness())


def reader_of(request: PageRequest) -> Reader:
    """Return the user of a request as a reader, in the session that the address names.

    Without one, it is their next session.
    """
    requested = parse_id(request.path.get("session") or request.query.get("session", ""))
    session = (
        None if requested in request.user.hidden_meetings() else requested or next_session(request)
    )
    schedule = request.site.sessions.schedule()
    by_session = request.user.roles_by_session()
    meetings = request.site.sessions.meetings()
    missed = {
        number: missed_periods(request, number, meeting)
        for number, meeting in meetings.items()
        if meeting.privacy.veils
    }
    appraises_in = (
        number
        for number in schedule.private & schedule.outlines.keys()
        if may_appraise(schedule.outlines[number].host, by_session.get(number, frozenset()))
    )
    return Reader(
        person=request.session.person,
        roles=request.user.roles,
        session=session,
        by_session=by_session,
        closed=closed_in_loaded(meetings, missed),
        deleted=frozenset(schedule.deleted),
        private=schedule.private,
        appraises_in=frozenset(appraises_in),
        day=request.today,
    )


def may_appraise(host: Host | None, roles: frozenset[Role]) -> bool:
    """Return whether these roles in a body's meeting give access to the unissued documents that the
    body appraises.
    """
    kinds = {body.kind for body in host.bodies} if host else set()
    body_appraises = bool(kinds & {BodyKind.COMMITTEE, BodyKind.STANDING})
    return body_appraises and bool(roles & (MEMBERS | KEEPERS))


def _rejected_renditions() -> list[Subquery]:
    """Return subqueries with the `id` and `reason` of the renditions of rejected files."""
    made = renditions.alias("rendition_of_rejected")
    rejected = (build().subquery() for build in implementations_of(REJECTED_FILES))
    return [
        select(made.c.id, files.c.reason).join(files, files.c.file == made.c.source).subquery()
        for files in rejected
    ]


@cached_sql
def of_rejected_file() -> ColumnElement[bool]:
    listed = (versions.c.rendition.in_(select(rows.c.id)) for rows in _rejected_renditions())
    return versions.c.state.not_in((State.ISSUED, State.WITHDRAWN)) & or_(false(), *listed)


@cached_sql
def is_withdrawn_document() -> ColumnElement[bool]:
    """Return the condition that a document's business, such as a draft, is withdrawn."""
    listed = (
        documents.c.id.in_(query.with_only_columns(query.selected_columns.document))
        for query in implementations_of(WITHDRAWN_BUSINESS)
    )
    return or_(false(), *listed)


@cached_sql
def of_withdrawn_business() -> ColumnElement[bool]:
    """Return the condition on `SHELF` that a version went with its business or its file."""
    return is_withdrawn_document() | of_rejected_file()


@cached_sql
def present_state() -> ColumnElement[str]:
    """Return a column on `SHELF` with a version's state. It is withdrawn with its business."""
    return case((of_withdrawn_business(), State.WITHDRAWN.value), else_=versions.c.state)


@cached_sql
def withdrawal_reason() -> ColumnElement[str]:
    """Return a column on `SHELF` that says why a version, or else its business, was withdrawn."""
    subqueries = (query.subquery() for query in implementations_of(WITHDRAWN_BUSINESS))
    reasons = (
        select(func.max(rows.c.reason)).where(rows.c.document == documents.c.id).scalar_subquery()
        for rows in subqueries
    )
    own = case((versions.c.state == State.WITHDRAWN, versions.c.withdrawn_because))
    rejections = (
        select(func.max(rows.c.reason)).where(rows.c.id == versions.c.rendition).scalar_subquery()
        for rows in _rejected_renditions()
    )
    rejection = case((of_rejected_file(), func.coalesce(*rejections, "")))
    return func.coalesce(own, *reasons, rejection, "")


def readable(reader: Reader) -> ColumnElement[bool]:
    """Return the condition on `SHELF` that a version is issued to the reader."""
    stands = (versions.c.state == State.ISSUED) & ~is_withdrawn_document()
    return and_(stands, _addressed(reader), not_withheld(reader))


@cached_sql
def to_appraise(reader: Reader) -> ColumnElement[bool]:
    """Return the condition on `SHELF` that the reader appraises a version, issued or not.

    A document that the office has addressed only to other people is excluded.
    """
    subqueries = (query.subquery() for query in _items_to_appraise(reader))
    items = [
        exists().where(item.c.plenary == documents.c.session, item.c.draft == documents.c.item)
        for item in subqueries
    ]
    return and_(
        or_(false(), *items),
        IN_FILE,
        ~of_withdrawn_business(),
        documents.c.to_all | _is_recipient(reader),
        documents.c.session.not_in(reader.deleted),
        not_withheld(reader),
    )


def _items_to_appraise(reader: Reader) -> Iterator[Select[*tuple[Any, ...]]]:
    """Yield queries for the council's items that the reader appraises.

    An item is either on the agenda of a meeting that they attend, or assigned to a unit in which
    they hold a post.
    """
    if reader.appraises_in:
        for linked in implementations_of(APPRAISED_ITEMS):
            link = linked.selected_columns
            yield linked.where(link.opens_file, link.session.in_(reader.appraises_in))
    if reader.day:
        for assigned in implementations_of(ASSIGNED_ITEMS):
            holds_post = post.c.person == reader.person, post_in_force(reader.day)
            units = select(post.c.unit).join(unit).where(*holds_post).correlate(None)
            yield assigned.where(assigned.selected_columns.unit.in_(units))


def readable_in_meeting(reader: Reader) -> ColumnElement[bool]:
    """Return the condition on `SHELF` that the reader may read or appraise a version."""
    return readable(reader) | to_appraise(reader)


def withdrawn_from(reader: Reader) -> ColumnElement[bool]:
    """Return the condition on `SHELF` that the reader may know why a version was withdrawn."""
    with_its_business = (versions.c.state == State.ISSUED) & is_withdrawn_document()
    withdrawn = (versions.c.state == State.WITHDRAWN) | with_its_business
    return and_(withdrawn, _addressed(reader), not_withheld(reader))


@cached_sql
def findable(reader: Reader) -> ColumnElement[bool]:
    """Return the condition on `SHELF` that the reader may see a version on the office's pages.

    Organizers see versions in every state, and approvers also see those submitted to them.
    """
    is_organizer = reader.roles & KEEPERS
    if is_organizer and not reader.private:
        return not_withheld(reader)
    if not (is_organizer or reader.sessions_as(KEEPERS | APPROVERS)):
        return readable_in_meeting(reader)
    submitted = versions.c.state.in_((State.SUBMITTED, State.APPROVED))
    to_approve = submitted & documents.c.session.in_(reader.sessions_as(APPROVERS))
    organizes: ColumnElement[bool] = documents.c.session.in_(reader.sessions_as(KEEPERS))
    if is_organizer:
        organizes |= documents.c.session.not_in(reader.private)
    return or_(readable_in_meeting(reader), and_(to_approve | organizes, not_withheld(reader)))


def once_issued(reader: Reader, or_if: ColumnElement[bool]) -> ColumnElement[bool]:
    """Return the condition on `SHELF` that the reader may have read a version at some time.

    `or_if` is further proof of that. Never use this condition to show content.
    """
    issued = versions.c.state.in_([State.ISSUED, State.WITHDRAWN])
    had_access = (issued & _addressed(reader)) | to_appraise(reader) | or_if
    return had_access & (renditions.c.state != "erased")


def select_versions(condition: ColumnElement[bool]) -> Select[Any]:
    """Select the versions that meet a condition, as `VersionDetails` or `VersionWithOutline`."""
    of_document = documents.c[
        "session", "item", "kind", "day", "title", "body", "to_all", "offline"
    ]
    of_rendition = renditions.c["name", "source", "pdf", "pages", "outline", "remarks"]
    labelled = (
        documents.c.number.label("document_number"),
        renditions.c.state.label("rendition_state"),
    )
    return (
        select(versions, *of_document, *of_rendition, *labelled, FIRST_ISSUED)
        .select_from(SHELF)
        .where(condition)
    )


def version_for(
    connection: Connection, raw_value: str, condition: ColumnElement[bool]
) -> VersionWithOutline:
    """Return the version with the id in `raw_value`. Raise NotFound if it fails the condition."""
    query = select_versions(condition & (versions.c.id == parse_id(raw_value)))
    return or_404(fetch_first(connection, VersionWithOutline, query))


def version_in_office(connection: Connection, raw_value: str, reader: Reader) -> VersionWithOutline:
    """Return the version with the id in `raw_value` for an office page, or raise NotFound.

    A reader from whom it was withdrawn gets a UserError with the reason instead.
    """
    lost = withdrawn_from(reader) & ~findable(reader) & (versions.c.id == parse_id(raw_value))
    query = select_versions(lost).add_columns(withdrawal_reason().label("because"))
    if withdrawn := connection.execute(query).first():
        raise UserError(
            "documents.was_withdrawn",
            because=withdrawn.because,
            title=withdrawn.title,
            number=withdrawn.number,
        )
    return version_for(connection, raw_value, findable(reader))


def _addressed(reader: Reader) -> ColumnElement[bool]:
    """Return the condition that a document is addressed to the reader.

    In a body's meeting only their roles in that meeting count.
    """
    by_roles = _addressed_by_roles(reader)
    if not reader.private:
        return by_roles
    in_own_meetings = _addressed_by_roles(replace(reader, roles=frozenset()))
    return (by_roles & documents.c.session.not_in(reader.private)) | in_own_meetings


def _addressed_by_roles(reader: Reader) -> ColumnElement[bool]:
    """Return the condition that a document is for the reader, given their roles on the council.

    Organizers get all documents. Members get those for everybody and those that name them. Others
    get the same in the sessions that they attend, and guests also any that name them.
    """
    if reader.roles & KEEPERS:
        return true()
    is_recipient = _is_recipient(reader)
    addressed = or_(documents.c.to_all, is_recipient)
    if not reader.roles & MEMBERS:
        addressed &= documents.c.session.in_(reader.sessions_as(MEMBERS | GUESTS))
        if reader.roles & GUESTS:
            addressed |= is_recipient
    if organized_sessions := reader.sessions_as(KEEPERS):
        addressed |= documents.c.session.in_(organized_sessions)
    if reader.deleted:
        addressed &= documents.c.session.not_in(reader.deleted)
    return addressed


def _is_recipient(reader: Reader) -> ColumnElement[bool]:
    return exists().where(
        recipients.c.document == documents.c.id, recipients.c.person == reader.person
    )


@cached_sql
def not_withheld(reader: Reader) -> ColumnElement[bool]:
    """Return the condition on `SHELF` that neither secrecy nor a closed sitting withholds it."""
    session = documents.c.session
    stored = is_stored_as_closed(reader.person)
    stored &= session.not_in(sorted({*reader.closed, *reader.sessions_as(NEVER_SHUT_OUT)}))
    if reader.roles & NEVER_SHUT_OUT:
        stored &= session.in_(sorted(reader.private))
    loaded = (is_closed(number, closed) for number, closed in reader.closed.items())
    return NOT_SECRET & ~or_(stored, *loaded)


def secret_items_marker(connection: Connection, session: int) -> str:
    """Return a string that changes whenever a session's set of secret items does."""
    marked = select(paper_items.c.id).filter_by(session=session).order_by(paper_items.c.id)
    return " ".join(map(str, connection.scalars(marked)))
