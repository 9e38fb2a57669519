"""What the dossiers and the outgoing register say now of the papers that editions name."""

from collections.abc import Iterable, Mapping
from datetime import date
from typing import Any

from msgspec import Struct
from sqlalchemy import ColumnElement, Connection, exists, or_, select

from hub.catalogue import text
from office.decisions.record.life.draft_items import WITHDRAWN_DRAFTS_PAPERS
from office.decisions.record.minutes.earlier_papers import VERSIONS_WITH_REASONS
from office.decisions.record.resolutions.tables import resolutions
from office.kit.database.records import Record, fetch_all
from office.kit.files.tables import files
from office.kit.formats import parse_id
from office.kit.jobs import enqueue
from office.kit.jobs.args import RenditionArgs
from office.kit.subjects import Subject
from office.papers.outgoing.errata import ERRATUM
from office.papers.outgoing.operations import CORRECTION
from office.papers.outgoing.operations import State as PaperState
from office.papers.outgoing.tables import outgoing
from office.public.publishing.editions import State as EditionState
from office.public.publishing.tables import edition_files, editions
from office.sessions.documents.access import SHELF
from office.sessions.documents.closed import is_stored_as_closed
from office.sessions.documents.redaction.copies import MAKE_COPY
from office.sessions.documents.redaction.tables import public_copies
from office.sessions.documents.rules import State
from office.sessions.documents.tables import documents, paper_items, renditions, versions

# The versions that are the signed file of an outgoing paper, with that paper's id.
SIGNED_VERSIONS = (
    select(versions.c.id, outgoing.c.id.label("paper"))
    .select_from(SHELF.join(outgoing, outgoing.c.pdf == renditions.c.source))
    .where(outgoing.c.notation == documents.c.number)
    .correlate(None)
)
_ANNULLED = SIGNED_VERSIONS.with_only_columns(versions.c.id).where(
    outgoing.c.state == PaperState.ANNULLED
)
_SECRET = select(documents.c.id).join(
    paper_items,
    (paper_items.c.session == documents.c.session) & (paper_items.c.item == documents.c.item),
)
_OF_DRAFTS = WITHDRAWN_DRAFTS_PAPERS.with_only_columns(
    WITHDRAWN_DRAFTS_PAPERS.selected_columns.document
)
# The condition on a version and its document that the public may no longer read it.
IS_TAKEN_BACK = or_(
    versions.c.state == State.WITHDRAWN,
    ~documents.c.to_all,
    versions.c.id.in_(_ANNULLED),
    versions.c.id.in_(VERSIONS_WITH_REASONS),
    documents.c.id.in_(_OF_DRAFTS),
    documents.c.id.in_(_SECRET.correlate(None)),
)
# The same for a version that rests on closed business, which is public only if a clerk has said so.
IS_CLOSED = is_stored_as_closed() | exists().where(
    resolutions.c.document == documents.c.id, resolutions.c.closed
)
_PUBLISHED_FILES = (
    select(edition_files.c.file).join(editions).where(editions.c.state == EditionState.PUBLISHED)
)
_FILED = (
    select(*versions.c["id", "document", "number"], *renditions.c["source", "pdf"])
    .add_columns(*public_copies.c["file", "bars", "former"], files.c.size)
    .add_columns(IS_TAKEN_BACK.label("is_taken_back"))
    .select_from(SHELF.outerjoin(public_copies))
    .outerjoin(files, files.c.digest == public_copies.c.file)
    .order_by(versions.c.id)
)
HAS_COPY = public_copies.c.rendition.is_not(None)
_ISSUED = select(*outgoing.c["id", "subject", "notation", "day", "pdf"]).filter_by(
    state=PaperState.ISSUED
)
# A session's minutes and the papers of a body's meeting name their corrections in their own way.
_CORRECTS_MINUTES, _REPLACES = ":correction:", ":replaces-"
_LETTERS = _ISSUED.where(
    or_(
        *(outgoing.c.subject.startswith(f"{kind}:") for kind in (ERRATUM, CORRECTION)),
        *(outgoing.c.subject.contains(part) for part in (_CORRECTS_MINUTES, _REPLACES)),
    )
).order_by(outgoing.c.id)


class Correction(Struct, frozen=True):
    """The issued paper that corrects another. `pdf` is empty until a clerk has published it."""

    notation: str
    day: date
    pdf: str = ""


class FiledVersion(Record, frozen=True):
    """A document's version with its public copy. The copy's fields are None if it has none."""

    id: int
    document: int
    number: int
    source: str | None
    pdf: str | None
    file: str | None
    bars: list[list[Any]] | None
    former: dict[str, list[list[Any]]] | None
    size: int | None  # of `file`
    is_taken_back: bool

    def has_had(self, file: str) -> bool:
        """Return whether a file is this version's, or one of its public copies."""
        return file in (self.source, self.pdf, self.file, *(self.former or ()))

    def in_place_of(self, published: str) -> str | None:
        """Return the file to serve for a published one, or None if none may be served just now.

        A copy that hides more takes its place. One that shows more waits for a new edition.
        """
        is_whole = published in (self.source, self.pdf)
        if published == self.file:
            return published
        if not self.bars:
            return self.file if is_whole and self.file not in (None, self.source) else published
        before = [] if is_whole else (self.former or {}).get(published)
        if before is None:
            return None
        if all(bar in before for bar in self.bars):
            return published
        return self.file if all(bar in self.bars for bar in before) else None


def filed_versions(connection: Connection, *where: ColumnElement[bool]) -> list[FiledVersion]:
    """Return the versions that meet some conditions on `SHELF`, the oldest first."""
    return fetch_all(connection, FiledVersion, _FILED.where(*where))


def is_wrong_scan() -> ColumnElement[bool]:
    """Return the condition that a version was withdrawn because its scan was replaced."""
    return versions.c.withdrawn_because == text("vi", "outgoing.scan_replaced")


def corrections(connection: Connection) -> dict[int, Correction]:
    """Return by outgoing paper its last issued correction, which may correct an earlier one."""
    last: dict[int, Correction] = {}
    letters = connection.execute(_LETTERS).all()
    issued = _ISSUED.where(outgoing.c.subject.startswith("minutes:"))
    minutes = {row.subject: row.id for row in connection.execute(issued)} if letters else {}
    for row in reversed(letters):
        own = Correction(row.notation, row.day, row.pdf or "")
        last.setdefault(_corrected_by(row.subject, minutes), last.get(row.id, own))
    return last


def _corrected_by(subject: str, minutes: Mapping[str, int]) -> int:
    """Return the id of the paper that a correction with this subject corrects, or 0."""
    if _CORRECTS_MINUTES in subject:
        return minutes.get(subject.partition(_CORRECTS_MINUTES)[0], 0)
    if _REPLACES in subject:
        return parse_id(subject.rpartition(_REPLACES)[2])
    return Subject.parse(subject).id


def unmade_copies(connection: Connection, among: Iterable[int | str] | None = None) -> list[int]:
    """Return the renditions that are on the portal and whose public copy is still to be made."""
    query = select(*renditions.c["id", "source", "pdf"], public_copies.c.made).join(public_copies)
    query = query.where(public_copies.c.file.is_(None))
    query = query if among is None else query.where(renditions.c.id.in_(list(among)))
    return [
        row.id
        for row in connection.execute(query).all()
        if connection.scalar(
            _PUBLISHED_FILES.where(
                edition_files.c.file.in_([row.source, row.pdf, *row.made])
            ).limit(1)
        )
    ]


def queue_copies(connection: Connection, changed: Iterable[int | str]) -> None:
    """Have the copies made for which the portal waits, after these renditions' bars changed."""
    for rendition in unmade_copies(connection, changed):
        enqueue(connection, MAKE_COPY, RenditionArgs(rendition))
