"""Finds the drafts whose text has changed since their committee appraised them."""

from collections.abc import Iterable
from datetime import date
from typing import NamedTuple

from sqlalchemy import Connection, select

from hub.clock import localtime
from hub.meeting.sitting.outline import Outline
from hub.web.users import Site
from office.kit.database.records import Record, fetch_all
from office.oversight.draft_board.queries import BoardDraft
from office.oversight.draft_board.rules import Duty
from office.oversight.proceedings.tables import editions
from office.papers.outgoing.tables import outgoing
from office.sessions.documents.access import SHELF
from office.sessions.documents.rules import MAIN_TEXTS, Kind
from office.sessions.documents.tables import documents, renditions, versions


class TextVersion(Record, frozen=True):
    id: int
    document: int
    number: int
    rendition: int
    added_at: int
    session: int
    item: str
    kind: str
    day: date | None
    source: str | None
    meeting: int | None  # the committee's, if the report was made there
    held_on: date | None


class Revision(NamedTuple):
    """The version of a draft that its committee read, and the different one that is current."""

    read: TextVersion
    current: TextVersion

    @property
    def is_same_document(self) -> bool:
        return self.read.document == self.current.document

    @property
    def comparison(self) -> str:
        return f"/office/documents/compare/{self.current.id}?with={self.read.number}"


_TEXTS = (
    select(*versions.c["id", "document", "number", "rendition", "added_at"])
    .add_columns(*documents.c["session", "item", "kind", "day"], renditions.c.source)
    .add_columns(outgoing.c.session.label("meeting"), editions.c.held_on)
    .select_from(SHELF)
    .outerjoin(editions, editions.c.document == documents.c.id)
    .outerjoin(outgoing, outgoing.c.id == editions.c.paper)
    .where(documents.c.kind.in_((*MAIN_TEXTS, Kind.VERIFICATION)))
    .where(renditions.c.state.in_(("working", "ready")))
    .order_by(versions.c.id)
)


def load_revisions(
    site: Site, connection: Connection, drafts: Iterable[BoardDraft]
) -> dict[int, Revision]:
    """Return the drafts that have changed since their latest appraisal, by id.

    Each comes with the version that the committee read and the current one.
    """
    appraised = {
        draft.row.id: (file, report)
        for draft in drafts
        if (file := draft.owed[Duty.FILE].version)
        and (report := draft.owed[Duty.APPRAISAL].version)
    }
    if not appraised:
        return {}
    texts = _load_texts(connection, [report.rendition for _, report in appraised.values()])
    revisions = {}
    for id, (file, report) in appraised.items():
        current = next(text for text in texts if text.id == file.id)
        read = _text_read(site, texts, report.rendition, current)
        if read.source != current.source:
            revisions[id] = Revision(read, current)
    return revisions


def text_read_for(site: Site, connection: Connection, report: int, version: int) -> int | None:
    """Return the rendition of the draft text on which an appraisal report was based.

    `report` is the report's rendition, and `version` the id of the draft's current version. That
    version's own rendition is returned if its file is the one that was read. Return None if it is
    in no session that holds the report.
    """
    texts = _load_texts(connection, [report])
    current = next((text for text in texts if text.id == version), None)
    if current is None:
        return None
    read = _text_read(site, texts, report, current)
    return current.rendition if read.source == current.source else read.rendition


def _load_texts(connection: Connection, reports: list[int]) -> list[TextVersion]:
    # A postponed draft has copies. What its committee read is in the session of the original.
    filed = select(documents.c.session).join(versions).where(versions.c.rendition.in_(reports))
    return fetch_all(
        connection, TextVersion, _TEXTS.where(documents.c.session.in_(filed.correlate(None)))
    )


def _text_read(
    site: Site, texts: list[TextVersion], report: int, current: TextVersion
) -> TextVersion:
    """Return the version of a draft that the committee had when it made the report with this
    rendition.
    """
    original = next(text for text in texts if text.rendition == report)
    place = original.session, original.item, current.kind
    same_kind = [text for text in texts if (text.session, text.item, text.kind) == place]
    meeting = site.sessions.schedule().outlines.get(original.meeting or 0)
    before = [
        text for text in same_kind if text.id <= current.id and _preceded(text, original, meeting)
    ]
    # The office may have uploaded the report before the draft.
    return before[-1] if before else next(iter(same_kind), current)


def _preceded(text: TextVersion, report: TextVersion, meeting: Outline | None) -> bool:
    """Return whether a text had been uploaded when the committee agreed on its report.

    That happens at the committee's `meeting`, which may be days before the report is filed.
    """
    ends = [sitting.closed_at for sitting in meeting.timetable] if meeting else []
    if text.id > report.id or any(end and text.added_at > end for end in ends):
        return False
    return localtime(text.added_at).date() <= (report.held_on or report.day or date.max)
