"""Reads the minutes as they stand: drafted, submitted, issued or being corrected."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

import msgspec
from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import Row, select

from hub.catalogue import text
from hub.meeting.rules.time_limits import usual_days
from office.outgoing.operations import STANDING, State
from office.outgoing.tables import outgoing
from office.paperwork.secrecy import IS_WITHHELD
from office.record.account import Account, Part
from office.record.drafting import Wording, draft
from office.record.minutes.rules import Entry, ManualEdit, of_closed_sittings, with_hands
from office.record.minutes.tables import blocks, customs, editions, edits
from office.record.transcripts.queries import speech_texts

if TYPE_CHECKING:
    from sqlalchemy import Connection

USUAL_DAYS = usual_days("minutes")


class Customs(Struct, frozen=True):
    """Within how many days of the closing the minutes go out, and to whom, one a line."""

    days: int
    recipients: str


class Course(Struct, frozen=True):
    """Every paper that was submitted of a session's minutes, oldest first."""

    session: int
    papers: tuple[Row[Any], ...] = ()

    @property
    def standing(self) -> list[Row[Any]]:
        """The minutes and their corrections. Those of annulled minutes fall with them."""
        rows = [paper for paper in self.papers if paper.state in STANDING]
        first = next((row.id for row in rows if row.subject == f"minutes:{self.session}"), None)
        return [row for row in rows if first and row.id >= first]

    @property
    def issued(self) -> list[Row[Any]]:
        return [row for row in self.standing if row.state == State.ISSUED]

    @property
    def under_way(self) -> Row[Any] | None:
        """The paper that waits for signatures or its number. While it does, nothing is changed."""
        return next((row for row in self.standing if row.state != State.ISSUED), None)

    @property
    def returned(self) -> Row[Any] | None:
        last = self.papers[-1] if self.papers else None
        return last if last and last.state not in STANDING else None

    @property
    def correction(self) -> int:
        """Which correction changes go into; 0 before the minutes are issued."""
        numbered = {paper.subject for paper in self.papers if paper.number}
        return len(numbered) if self.issued else 0

    @property
    def subject(self) -> str:
        return f"minutes:{self.session}" + (f":{self.layer}" if self.correction else "")

    @property
    def layer(self) -> str:
        return f"correction:{self.correction}" if self.correction else Part.OPEN


class Minutes(Struct, frozen=True):
    """One part of a session's minutes; `base` is without the changes that can be taken back."""

    account: Account
    language: str
    course: Course
    layer: str
    base: list[Entry]
    entries: list[Entry]

    @property
    def closed(self) -> bool:
        return self.account.part is Part.WHOLE

    @property
    def valid(self) -> list[Entry]:
        """The lines that hold: a correction counts only once it is issued."""
        return self.base if self.course.issued else self.entries


def course_of(connection: Connection, session: int) -> Course:
    subject = outgoing.c.subject
    own = (subject == f"minutes:{session}") | subject.startswith(f"minutes:{session}:")
    query = select(outgoing, IS_WITHHELD.label("withheld")).join_from(outgoing, editions)
    query = query.where(outgoing.c.session == session, own).order_by(outgoing.c.id)
    return Course(session, tuple(connection.execute(query)))


def minutes_of(connection: Connection, account: Account, language: str) -> Minutes:
    closed = account.part is Part.WHOLE
    course = Course(account.session) if closed else course_of(connection, account.session)
    layer = Part.WHOLE if closed else course.layer
    if course.issued:
        base = [replace(entry, settled=True) for entry in edition(connection, course.issued[-1].id)]
    else:
        base = _drafted(connection, account, language)
    if course.under_way:
        entries = edition(connection, course.under_way.id)
    else:
        entries = with_hands(base, _hands(connection, account, layer))
    return Minutes(account, language, course, layer, base, entries)


def has_edition(connection: Connection, paper: int) -> bool:
    """Return whether a paper's lines are stored, which they are if it was drafted here."""
    return connection.scalar(select(editions.c.paper).filter_by(paper=paper)) is not None


def edition(connection: Connection, paper: int) -> list[Entry]:
    kept = connection.scalar(select(editions.c.entries).filter_by(paper=paper))
    return msgspec.convert(kept, list[Entry])


def _drafted(connection: Connection, account: Account, language: str) -> list[Entry]:
    lines = draft(
        account, wording_of(connection, language), speech_texts(connection, account.session)
    )
    if account.part is Part.WHOLE:
        lines = list(of_closed_sittings(account, lines))
    return [Entry(line, line.text) for line in lines]


def _hands(connection: Connection, account: Account, layer: str) -> list[ManualEdit]:
    """A new line below one that was taken back moves up."""
    query = select(edits).filter_by(session=account.session, layer=layer).order_by(edits.c.id)
    hands, gone = [], dict[str, str]()
    for row in connection.execute(query):
        after = gone.get(row.after, row.after)
        if row.holds and row.item not in account.secret:
            hands.append(
                replace(msgspec.convert(row, ManualEdit, from_attributes=True), after=after)
            )
        elif after:
            gone[row.key] = after
    return hands


def wording_of(connection: Connection, language: str) -> Wording:
    query = select(blocks.c.name, blocks.c.text).filter_by(language=language)
    return Wording(language, {row.name: row.text for row in connection.execute(query)})


def customs_of(connection: Connection, language: str) -> Customs:
    row = connection.execute(select(customs.c.days, customs.c.recipients)).first()
    return Customs(*row) if row else Customs(USUAL_DAYS, text(language, "minutes.usual_recipients"))
