"""Loads a session's documents as the office files them, in one folder for each agenda item."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable
from datetime import date
from itertools import groupby, takewhile
from typing import Any

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import ColumnElement, Connection, Select, func, select

from hub.errors import NotFound
from hub.meeting.agenda.agenda_tree import headings
from hub.meeting.agenda.confirmations import confirmations
from hub.meeting.agenda.progress import progress
from hub.meeting.agenda.purposes import Purpose
from hub.meeting.kinds import ItemKind, ItemStage, Stage
from hub.meeting.state.meeting import Item, Meeting
from hub.meeting.votes.drafts import drafts
from hub.meeting.votes.effective_results import draft_decided
from hub.meeting.votes.votes import declared_votes
from hub.web.requests import PageRequest
from office.kit.council.cached_sql import cached_sql
from office.kit.database.records import fetch_all
from office.sessions.documents.access import (
    KEEPERS,
    SHELF,
    Reader,
    findable,
    present_state,
    reader_of,
    select_versions,
    withdrawal_reason,
)
from office.sessions.documents.dossiers.rules import (
    VersionStatus,
    compute_status,
    is_for_voters,
    missing_document,
)
from office.sessions.documents.dossiers.tables import returns
from office.sessions.documents.rules import Kind, State
from office.sessions.documents.tables import (
    VersionDetails,
    documents,
    paper_items,
    recipients,
    renditions,
    versions,
)
from office.sessions.session.access import SessionContext, known_meeting

_RETURNS = select(returns.c.reason).where(returns.c.version == versions.c.id)
RETURNED = _RETURNS.order_by(returns.c.id.desc()).limit(1).scalar_subquery().label("returned")


class DossierVersion(VersionDetails, frozen=True):
    """A version in a dossier. `returned` is the reason for its last return to its author."""

    returned: str | None


class FiledDocument(Struct, frozen=True):
    """A document with the versions that the visitor may see, the newest last."""

    versions: list[DossierVersion]
    # Only a document in a `Folder` has these two.
    for_voters: bool = False  # every delegate still needs it
    left_out: int = 0  # how many of them it is not addressed to

    @property
    def latest(self) -> DossierVersion:
        return self.versions[-1]

    @property
    def issued(self) -> DossierVersion | None:
        return next(
            (version for version in reversed(self.versions) if version.state == State.ISSUED), None
        )

    @property
    def standing(self) -> VersionStatus:
        """The newest version's status, or PARTIAL if delegates who need it were left out."""
        status = version_status(self.latest)
        is_out = self.issued and status in (VersionStatus.ISSUED, VersionStatus.WITHDRAWN)
        return VersionStatus.PARTIAL if is_out and self.left_out else status

    @property
    def is_living(self) -> bool:
        """Whether it has an issued version, or its newest one is not withdrawn."""
        return bool(self.issued) or self.latest.state != State.WITHDRAWN

    @property
    def is_sent(self) -> bool:
        """Whether all who need it can open its newest text. Nothing else counts as ready."""
        return self.is_living and self.standing in (VersionStatus.ISSUED, VersionStatus.WITHDRAWN)


class Folder(Struct, frozen=True, kw_only=True):
    """An item with its documents. The session as a whole has one too, whose `id` is empty."""

    id: str
    item: Item | None
    number: int  # on the agenda, or 0
    documents: list[FiledDocument]
    withheld: str  # "paper" for a state secret, "closed" for closed business
    missing: Kind | None

    @property
    def stray(self) -> bool:
        """Whether its item has left the agenda."""
        return bool(self.id) and not self.number


def version_status(version: DossierVersion) -> VersionStatus:
    return compute_status(version.state, version.rendition_state, returned=bool(version.returned))


@cached_sql
def _select_dossier_versions(condition: ColumnElement[bool]) -> Select[*tuple[Any, ...]]:
    query = select_versions(condition).order_by(versions.c.document, versions.c.number)
    present = {"state": present_state(), "withdrawn_because": withdrawal_reason()}
    kept = (
        present[name].label(name) if name in present else column
        for name, column in query.selected_columns.items()
        if column is not renditions.c.outline
    )
    return query.with_only_columns(*kept, RETURNED)


def versions_where(connection: Connection, condition: ColumnElement[bool]) -> list[DossierVersion]:
    return fetch_all(connection, DossierVersion, _select_dossier_versions(condition))


@cached_sql
def _newest_states(condition: ColumnElement[bool]) -> Select[*tuple[Any, ...]]:
    newest = select(func.max(versions.c.id)).select_from(SHELF).where(condition)
    ids = newest.group_by(versions.c.document).correlate(None)
    facts = documents.c.item, present_state(), renditions.c.state
    return select(*facts, RETURNED).select_from(SHELF).where(versions.c.id.in_(ids))


def count_by_status(
    connection: Connection, condition: ColumnElement[bool]
) -> Counter[tuple[str, VersionStatus]]:
    """Count documents by item and status. It loads none, because every page shows the sum."""
    return Counter(
        (item, compute_status(state, rendition, returned=bool(returned)))
        for item, state, rendition, returned in connection.execute(_newest_states(condition))
    )


def documents_where(connection: Connection, condition: ColumnElement[bool]) -> list[FiledDocument]:
    by_document = groupby(versions_where(connection, condition), lambda row: row.document)
    filed = [FiledDocument([*group]) for _, group in by_document]
    return sorted(filed, key=lambda document: list(Kind).index(Kind(document.latest.kind)))


def recipients_by_document(
    connection: Connection, rows: Iterable[VersionDetails]
) -> dict[int, set[str]]:
    """Return the recipients of each version's document. One that is for everybody has none."""
    named: dict[int, set[str]] = defaultdict(set)
    if restricted := [row.document for row in rows if not row.to_all]:
        listed = select(*recipients.c["document", "person"])
        for row in connection.execute(listed.where(recipients.c.document.in_(restricted))):
            named[row.document].add(row.person)
    return named


def voters_left_out(meeting: Meeting, named: Collection[str]) -> int:
    """Count the delegates in office who cannot open a document that is only for `named`."""
    return sum(
        person.mandate and person.id not in named and not KEEPERS.intersection(person.roles)
        for person in meeting.people.values()
    )


def in_session(request: PageRequest, context: SessionContext) -> ColumnElement[bool]:
    return _in_session(reader_of(request), context.number)


@cached_sql
def _in_session(reader: Reader, session: int) -> ColumnElement[bool]:
    return findable(reader) & (documents.c.session == session)


def folders_of(
    connection: Connection, request: PageRequest, context: SessionContext
) -> list[Folder]:
    """Return a session's folders: the general one, the agenda's, then those of dropped items."""
    meeting, reader, filed = context.meeting, reader_of(request), defaultdict(list)
    known = known_meeting(request, context.number, meeting).items
    listed = documents_where(connection, in_session(request, context))
    named = recipients_by_document(connection, (document.latest for document in listed))
    for document in listed:
        filed[document.latest.item].append(document)
    closed = reader.closed_in(context.number)
    withheld = dict.fromkeys((*closed.on_paper, *closed.items), "closed")
    secret = connection.scalars(select(paper_items.c.item).filter_by(session=context.number))
    withheld |= dict.fromkeys(secret, "paper")
    numbers = numbers_of(meeting)
    # Whoever can't see drafts would be told that they are missing.
    checked_for_missing = numbers.keys() - withheld.keys() if context.roles & KEEPERS else set()
    folders = (
        Folder(
            id=id,
            item=known.get(id),
            number=numbers.get(id, 0),
            documents=filed[id],
            withheld=withheld.get(id, ""),
            missing=_missing_kind(meeting, id, filed[id]) if id in checked_for_missing else None,
        )
        for id in dict.fromkeys(["", *numbers, *sorted({*filed, *withheld})])
    )
    return [_with_voters(meeting, folder, named) for folder in folders]


def _with_voters(meeting: Meeting, folder: Folder, named: dict[int, set[str]]) -> Folder:
    """Return the folder with `for_voters` and `left_out` set on papers that all delegates need.

    It is unchanged once its item has been voted on or heard, or the session has closed.
    """
    if not folder.documents or folder.stray or meeting.session.stage is Stage.CLOSED:
        return folder
    item, voted_on = folder.item, is_voted_on(meeting, folder)
    is_heard = item is not None and item.stage is ItemStage.FINISHED
    is_dealt_with = is_decided(meeting, folder) if voted_on else is_heard
    if is_dealt_with:
        return folder

    def marked(document: FiledDocument) -> FiledDocument:
        latest = document.latest
        if not is_for_voters(latest.kind, item.kind if item else None, voted_on=voted_on):
            return document
        left_out = 0 if latest.to_all else voters_left_out(meeting, named[latest.document])
        return replace(document, for_voters=True, left_out=left_out)

    return replace(folder, documents=[marked(document) for document in folder.documents])


def folder_of(
    connection: Connection, request: PageRequest, context: SessionContext, item: str
) -> Folder:
    for folder in folders_of(connection, request, context):
        if folder.id == item:
            return folder
    raise NotFound


def documents_in(folders: Iterable[Folder]) -> list[FiledDocument]:
    return [document for folder in folders for document in folder.documents]


def partly_sent(filed: Iterable[FiledDocument]) -> list[int]:
    partial = (document for document in filed if document.standing is VersionStatus.PARTIAL)
    return [document.issued.id for document in partial if document.issued]


def numbers_of(meeting: Meeting) -> dict[str, int]:
    """Return each agenda item's number. A dropped item is left out, and leaves a gap."""
    numbered = enumerate(meeting.agenda, 1)
    return {id: at for at, id in numbered if meeting.items[id].stage is not ItemStage.DROPPED}


def day_of(meeting: Meeting, item: str) -> date | None:
    sitting = meeting.sittings.get(meeting.items[item].sitting)
    return date.fromisoformat(sitting.starts[:10]) if sitting and sitting.starts else None


def voting_item(meeting: Meeting, item: str) -> str:
    """Return the item in which the council votes on this one, as a rule itself."""
    return progress(meeting).voted_under.get(item, item)


def is_decided(meeting: Meeting, folder: Folder) -> bool:
    item = folder.id
    declared = declared_votes(meeting)
    # A vote with a `sheet` is a ballot on persons.
    balloted = any(vote.sheet and vote.item == item for vote in declared)
    elects = any(election.item == item for election in meeting.elections.values())
    if not (_has_draft(folder) and (elects or balloted)):
        return item in progress(meeting).decided or draft_decided(meeting, item)
    confirming = [
        confirmation
        for confirmation in confirmations(meeting)
        if meeting.elections[confirmation.election].item == item
    ]
    if confirming:
        return all(confirmation.vote for confirmation in confirming)
    later = takewhile(lambda vote: not (vote.sheet and vote.item == item), reversed(declared))
    return balloted and any(vote.result and item in drafts(meeting, vote) for vote in later)


def _has_draft(folder: Folder) -> bool:
    return any(document.latest.kind == Kind.DRAFT_RESOLUTION for document in folder.documents)


def is_voted_on(meeting: Meeting, folder: Folder) -> bool:
    agenda_progress = progress(meeting)
    planned = folder.id in agenda_progress.purposes or folder.id in agenda_progress.voted_under
    return bool(folder.number) and (_has_draft(folder) or planned)


def awaits_vote(meeting: Meeting, folder: Folder) -> bool:
    is_open = meeting.session.stage is not Stage.CLOSED
    return is_open and is_voted_on(meeting, folder) and not is_decided(meeting, folder)


def _missing_kind(meeting: Meeting, item: str, listed: list[FiledDocument]) -> Kind | None:
    if item in headings(meeting.items):
        return None
    kind = meeting.items[item].kind
    drafted = progress(meeting).purposes.get(item) is Purpose.DRAFT
    filed = [document.latest.kind for document in listed if document.is_living]
    return missing_document(kind, filed, resolves=drafted or kind is ItemKind.DRAFT_RESOLUTION)
