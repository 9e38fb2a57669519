"""Finds the issued drafts and annexes that a vote is on."""

from collections.abc import Sequence

from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.meeting.agenda.purposes import plain, same_draft
from hub.meeting.sitting.closed_business import heard_now
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote, VoteText
from hub.meeting.votes.texts import text_items, texts_are_fixed
from office.kit.database.records import Record, fetch_all
from office.sessions.documents.access import KEEPERS, NOT_SECRET, SHELF
from office.sessions.documents.rules import Kind, State
from office.sessions.documents.tables import documents, openings, recipients, versions

KINDS = Kind.DRAFT_RESOLUTION, Kind.ANNEX
_EVER_ISSUED = (
    select(*versions.c["id", "document", "number", "state", "issued_at"])
    .add_columns(*documents.c["item", "kind", "title", "to_all"])
    .select_from(SHELF)
    .where(versions.c.issued_at.is_not(None), NOT_SECRET)
    .order_by(versions.c.document, versions.c.number)
)


class _IssuedVersion(Record, frozen=True):
    """A version that was issued at some time. It may have been withdrawn since."""

    id: int
    document: int
    number: int
    state: str
    issued_at: int
    item: str
    kind: str
    title: str
    to_all: bool


def find_texts(
    connection: Connection, session: int, meeting: Meeting, vote: Vote
) -> tuple[VoteText, ...]:
    """Return the versions that a vote is on, and whether each is withdrawn or has a newer one.

    Once the vote's texts are fixed, only their status is updated. The result is for the command
    `RecordVoteTexts`.
    """
    ever_issued = fetch_all(
        connection, _IssuedVersion, _EVER_ISSUED.where(documents.c.session == session)
    )
    texts = vote.texts
    if not texts_are_fixed(vote):
        texts = tuple(
            VoteText(
                item=item,
                document=version.document,
                version=version.id,
                number=version.number,
                annex=version.kind == Kind.ANNEX,
                unopened=_is_unopened(connection, meeting, version),
            )
            for item in text_items(meeting, vote)
            for version in _versions_voted_on(ever_issued, meeting, vote, item)
        )
    return tuple(_with_status(connection, meeting, ever_issued, text) for text in texts)


def dossiers_of(meeting: Meeting, item: str) -> list[str]:
    """Return an item's id, followed by those of other items that present the same draft."""
    wanted = meeting.items[item]
    if plain(wanted.title).endswith("nghi quyet") and not wanted.resolution:  # it names no topic
        return [item]
    others = (
        entry.id
        for entry in meeting.items.values()
        if entry is not wanted and same_draft(wanted, entry)
    )
    return [item, *others]


def _versions_voted_on(
    ever_issued: Sequence[_IssuedVersion], meeting: Meeting, vote: Vote, item: str
) -> list[_IssuedVersion]:
    """Return the newest issued draft resolutions and annexes of an item.

    Versions issued after the vote opened do not count.
    """
    issued = [
        version
        for version in ever_issued
        if version.state == State.ISSUED and version.kind in KINDS
    ]
    if vote.opened_at is not None:
        issued = [
            version for version in issued if version.issued_at <= meeting.hours.of(vote.opened_at)
        ]
    newest = {version.document: version for version in issued}.values()
    for dossier in dossiers_of(meeting, item):
        in_dossier = [version for version in newest if version.item == dossier]
        if drafts := [version for version in in_dossier if version.kind == Kind.DRAFT_RESOLUTION]:
            # One item may hold several drafts that are put to the vote one by one.
            named = [
                version
                for version in drafts
                if plain(vote.title).endswith(_draft_topic(version.title))
            ]
            return (named or drafts) + [
                version for version in in_dossier if version.kind == Kind.ANNEX
            ]
    return []


def _draft_topic(title: str) -> str:
    return plain(title).removeprefix("du thao ")


def _is_unopened(connection: Connection, meeting: Meeting, version: _IssuedVersion) -> bool:
    if version.item in heard_now(meeting):  # it is read on paper
        return False
    opened = connection.scalars(select(openings.c.person).filter_by(version=version.id)).all()
    return not any(meeting.people[entry].mandate for entry in opened if entry in meeting.people)


def _with_status(
    connection: Connection, meeting: Meeting, ever_issued: Sequence[_IssuedVersion], text: VoteText
) -> VoteText:
    """Return a vote's text with its current state: withdrawn, superseded, and who may read it.

    Nobody may read one that has become a state secret.
    """
    by_number = {
        version.number: version for version in ever_issued if version.document == text.document
    }
    if (version := by_number.get(text.number)) is None:  # it has become a state secret
        return replace(text, readers=())
    later = (n for n, entry in by_number.items() if n > text.number and entry.state == State.ISSUED)
    return replace(
        text,
        newer=max(later, default=None),
        withdrawn=version.state == State.WITHDRAWN,
        readers=None if version.to_all else _readers(connection, meeting, text.document),
    )


def _readers(connection: Connection, meeting: Meeting, document: int) -> tuple[str, ...]:
    named = set(connection.scalars(select(recipients.c.person).filter_by(document=document)))
    people = meeting.people.values()
    return tuple(
        person.id for person in people if person.id in named or KEEPERS.intersection(person.roles)
    )
