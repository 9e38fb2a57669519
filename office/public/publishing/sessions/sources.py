"""Asks what still holds of published sessions: their results, papers, speeches and promises."""

from collections.abc import Iterator, Sequence

from msgspec import UNSET
from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.clock import localtime
from office.kit.fingerprints import fingerprint_of
from office.papers.outgoing.tables import outgoing
from office.public.publishing import papers
from office.public.publishing.editions import Edition
from office.public.publishing.papers import Correction, FiledVersion
from office.public.publishing.reading import Reading
from office.public.publishing.sessions.corrected_speeches import CorrectedSpeeches
from office.public.publishing.sessions.journal_notes import (
    WITHDRAWN,
    annulled_results,
    promise_wordings,
    questions_taken_back,
)
from office.public.publishing.sessions.parted import key_changes, with_key_changes
from office.public.publishing.sessions.removals import without_overturned
from office.public.publishing.sessions.shapes import PublishedDocument, Session
from office.sessions.documents.tables import documents, versions
from office.text.privacy.private_details import mask_private


def check(reading: Reading, stored: Sequence[Edition[Session]]) -> Iterator[Session]:
    """Yield each session as it may be shown now. Delegates have their present keys."""
    connection = reading.connection
    results, wordings = annulled_results(connection), promise_wordings(connection)
    ids = [edition.content.id for edition in stored]
    dossiers, speeches = _Dossiers(connection, ids), CorrectedSpeeches(connection, ids)
    changes, withdrawn = key_changes(connection), questions_taken_back(connection)
    for edition in stored:
        session = _with_masked_reasons(speeches.applied_to(edition))
        if session.minutes and not session.minutes.screened:
            session = replace(session, minutes=None)
        session = without_overturned(session, results.get(session.id, ()))
        session = _with_present_promises(dossiers.applied_to(session), wordings)
        quoted = session.minutes.questions if session.minutes else ()
        if any((session.id, question) in withdrawn for question in quoted):
            session = _without_draft_minutes(session)
        session = with_key_changes(session, edition.day, changes)
        yield replace(session, version=edition.version, published=localtime(edition.shows_at))


def _with_masked_reasons(session: Session) -> Session:
    """Mask the reasons for repeated votes, which earlier releases stored as they were typed."""
    if not any(vote.repeat_reason for vote in session.votes):
        return session
    votes = (
        replace(vote, repeat_reason=mask_private(vote.repeat_reason)) for vote in session.votes
    )
    return replace(session, votes=tuple(votes))


def _with_present_promises(session: Session, wordings: dict[tuple[int, str], str]) -> Session:
    """Drop the withdrawn promises and mark the reworded ones."""
    promises = []
    for promise in session.promises if wordings else ():
        wording = wordings.get((session.id, promise.id))
        is_same = wording is None or wording == fingerprint_of(promise.text)
        if wording != WITHDRAWN:
            promises.append(replace(promise, reworded=UNSET if is_same else True))
    if not wordings or tuple(promises) == session.promises:
        return session
    return _without_draft_minutes(replace(session, promises=tuple(promises)))


def _without_draft_minutes(session: Session) -> Session:
    """Hide minutes that quote what was taken back. Signed ones never change."""
    if session.minutes is None or session.minutes.signed:
        return session
    return replace(session, minutes=None, outdated=True)


class _Dossiers:
    """What has happened to the documents of some sessions. Most are in none of its lists."""

    def __init__(self, connection: Connection, sessions: Sequence[int]) -> None:
        own = documents.c.session.in_(sessions)
        taken_back = select(versions.c.id, papers.is_wrong_scan()).join(documents)
        rows = connection.execute(taken_back.where(own, papers.IS_TAKEN_BACK)).all()
        self._gone = {id for id, _ in rows}
        self._wrong_scans = {id for id, is_wrong_scan in rows if is_wrong_scan}
        copied = papers.filed_versions(connection, own, papers.HAS_COPY)
        self._copies = {paper.id: paper for paper in copied}
        self._gone |= _uncovering(connection, copied)
        self._corrections = _corrections(connection)
        closed = select(versions.c.id).join(documents).where(own, papers.IS_CLOSED)
        self._closed = set(connection.scalars(closed))

    def applied_to(self, session: Session) -> Session:
        """Return a session with the documents that the public may read now."""
        shown, awaited = [], []
        for document in session.documents:
            if document.id in self._closed and not document.disclosed:
                continue
            if document.id in self._wrong_scans:
                awaited.append(document)
            elif document.id not in self._gone and (current := self._current(document)):
                shown.append(current)
            elif document.id not in self._gone:
                awaited.append(document)
        return replace(session, documents=tuple(shown), awaited=tuple(awaited))

    def _current(self, document: PublishedDocument) -> PublishedDocument | None:
        """Return a document with its correction and its present file, or None without a file."""
        if correction := self._corrections.get(document.id):
            document = replace(document, correction=correction)
        copy = self._copies.get(document.id)
        if copy is None or (file := copy.in_place_of(document.file)) == document.file:
            return document
        return replace(document, file=file, size=copy.size) if file else None


def _uncovering(connection: Connection, copied: Sequence[FiledVersion]) -> set[int]:
    """Return the versions without bars that may show what a later one blacks out."""
    barred = [paper for paper in copied if paper.bars]
    if not (last := {paper.document: paper.number for paper in barred}):
        return set()
    query = select(*versions.c["id", "document", "number"]).where(versions.c.document.in_(last))
    earlier = {row.id for row in connection.execute(query) if row.number < last[row.document]}
    return earlier - {paper.id for paper in barred}


def _corrections(connection: Connection) -> dict[int, Correction]:
    """Return by version the number and day of the paper that corrects it."""
    if not (letters := papers.corrections(connection)):
        return {}
    signed = connection.execute(papers.SIGNED_VERSIONS.where(outgoing.c.id.in_(letters)))
    return {row.id: replace(letters[row.paper], pdf="") for row in signed}
