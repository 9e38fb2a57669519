"""Reads the minutes as they stand: drafted, submitted, issued or being corrected."""

import msgspec
from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.catalogue import text
from hub.meeting.rules.time_limits import usual_days
from office.decisions.record.account import Account, Part
from office.decisions.record.drafting.minutes import draft
from office.decisions.record.drafting.wording import Wording
from office.decisions.record.minutes.checks import JournalCheck
from office.decisions.record.minutes.rules import (
    Entry,
    ManualEdit,
    apply_edits,
    of_closed_sittings,
    screened,
)
from office.decisions.record.minutes.tables import blocks, customs, editions, edits
from office.decisions.record.transcripts.queries import speech_texts
from office.kit.database.records import fetch_all
from office.papers.outgoing.operations import STANDING, State
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.papers.paperwork.secrecy import IS_WITHHELD

USUAL_DAYS = usual_days("minutes")


class MinutesSettings(Struct, frozen=True):
    """Within how many days of the closing the minutes go out, and to whom, one on each line."""

    days: int
    recipients: str


class MinutesPaper(OutgoingPaper, frozen=True):
    withheld: bool  # nobody may see its files, because they name a state secret


class PaperHistory(Struct, frozen=True):
    """Every paper that was submitted of a session's minutes, oldest first."""

    session: int
    papers: tuple[MinutesPaper, ...] = ()

    @property
    def standing(self) -> list[MinutesPaper]:
        """The minutes and their corrections that are being signed or issued.

        Corrections of annulled minutes are left out.
        """
        papers = [paper for paper in self.papers if paper.state in STANDING]
        first = next(
            (paper.id for paper in papers if paper.subject == f"minutes:{self.session}"), None
        )
        return [paper for paper in papers if first and paper.id >= first]

    @property
    def issued(self) -> list[MinutesPaper]:
        return [paper for paper in self.standing if paper.state == State.ISSUED]

    @property
    def under_way(self) -> MinutesPaper | None:
        """The paper that waits for signatures or its number. While it does, editing is locked."""
        return next((paper for paper in self.standing if paper.state != State.ISSUED), None)

    @property
    def returned(self) -> MinutesPaper | None:
        """The last paper, if it was returned or annulled."""
        last = self.papers[-1] if self.papers else None
        return last if last and last.state not in STANDING else None

    @property
    def correction(self) -> int:
        """The number of the correction that new edits go into; 0 before the minutes are issued."""
        numbered = {paper.subject for paper in self.papers if paper.number}
        return len(numbered) if self.issued else 0

    @property
    def subject(self) -> str:
        return f"minutes:{self.session}" + (f":{self.layer}" if self.correction else "")

    @property
    def layer(self) -> str:
        """The name under which new edits are stored."""
        return f"correction:{self.correction}" if self.correction else Part.OPEN


class Minutes(Struct, frozen=True):
    """One part of a session's minutes. `base` is `entries` without the pending edits."""

    account: Account
    language: str
    course: PaperHistory
    layer: str
    base: list[Entry]
    entries: list[Entry]

    @property
    def closed(self) -> bool:
        return self.account.part is Part.WHOLE

    @property
    def valid(self) -> list[Entry]:
        """The paragraphs that are in effect. A correction counts only once it is issued."""
        return self.base if self.course.issued else self.entries


def load_history(connection: Connection, session: int) -> PaperHistory:
    subject = outgoing.c.subject
    of_minutes = (subject == f"minutes:{session}") | subject.startswith(f"minutes:{session}:")
    query = select(outgoing, IS_WITHHELD.label("withheld")).join_from(outgoing, editions)
    query = query.where(outgoing.c.session == session, of_minutes).order_by(outgoing.c.id)
    return PaperHistory(session, tuple(fetch_all(connection, MinutesPaper, query)))


def minutes_of(connection: Connection, account: Account, language: str) -> Minutes:
    """Load the minutes: the issued or drafted paragraphs, with the pending edits applied.

    No paragraph states a personal reason, whatever was stored.
    """
    closed = account.part is Part.WHOLE
    course = PaperHistory(account.session) if closed else load_history(connection, account.session)
    layer = Part.WHOLE if closed else course.layer
    if course.issued:
        base = [
            replace(entry, settled=True)
            for entry in submitted_entries(connection, course.issued[-1].id)
        ]
    else:
        base = _drafted(connection, account, language)
    if course.under_way:
        entries = submitted_entries(connection, course.under_way.id)
    else:
        entries = apply_edits(base, _load_edits(connection, account, layer))
        entries = JournalCheck(account, entries).marked(entries)
    base, entries = (screened(some, account.personal_reasons) for some in (base, entries))
    return Minutes(account, language, course, layer, base, entries)


def has_edition(connection: Connection, paper: int) -> bool:
    """Return whether a paper's paragraphs are stored, which they are if it was drafted here."""
    return connection.scalar(select(editions.c.paper).filter_by(paper=paper)) is not None


def submitted_entries(connection: Connection, paper: int) -> list[Entry]:
    kept = connection.scalar(select(editions.c.entries).filter_by(paper=paper))
    return msgspec.convert(kept, list[Entry])


def _drafted(connection: Connection, account: Account, language: str) -> list[Entry]:
    """Return the paragraphs as the journal and the transcripts give them, without any edit."""
    paragraphs = draft(
        account, wording_of(connection, language), speech_texts(connection, account.session)
    )
    if account.part is Part.WHOLE:
        paragraphs = list(of_closed_sittings(account, paragraphs))
    return [Entry(paragraph, paragraph.text) for paragraph in paragraphs]


def _load_edits(connection: Connection, account: Account, layer: str) -> list[ManualEdit]:
    """Return a layer's manual edits, the oldest first, except those on secret items.

    A paragraph that was inserted below one that was taken back moves up.
    """
    query = select(edits).filter_by(session=account.session, layer=layer).order_by(edits.c.id)
    manual_edits, gone = [], dict[str, str]()
    for row in connection.execute(query):
        after = gone.get(row.after, row.after)
        if row.holds and row.item not in account.secret:
            manual_edits.append(
                replace(msgspec.convert(row, ManualEdit, from_attributes=True), after=after)
            )
        elif after:
            gone[row.key] = after
    return manual_edits


def wording_of(connection: Connection, language: str) -> Wording:
    query = select(blocks.c.name, blocks.c.text).filter_by(language=language)
    return Wording(language, {row.name: row.text for row in connection.execute(query)})


def load_settings(connection: Connection, language: str) -> MinutesSettings:
    """Return the office's settings for minutes, or the defaults if it has saved none."""
    row = connection.execute(select(customs.c.days, customs.c.recipients)).first()
    return (
        MinutesSettings(*row)
        if row
        else MinutesSettings(USUAL_DAYS, text(language, "minutes.usual_recipients"))
    )
