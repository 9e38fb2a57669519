"""Counts the measures that concern documents, resolutions and explanation sessions."""

from collections.abc import Iterator, Sequence
from datetime import date
from functools import partial
from typing import NamedTuple

from sqlalchemy import Connection, exists, func, select

from hub.catalogue import text
from hub.clock import localtime
from office.casework.tasks.kpi.rules import Period, in_time
from office.casework.tasks.kpi.tables import KpiEntry, entries
from office.council.deadlines.calculator import load_deadlines
from office.decisions.record.life.publication import publication_due
from office.decisions.record.life.queries import lives_of
from office.decisions.record.life.rules import Stage
from office.decisions.record.life.tables import stages
from office.decisions.record.resolutions.effect import Effects
from office.kit.database.records import Record, fetch_all
from office.kit.tabular.cells import format_value
from office.sessions.documents.access import of_withdrawn_business
from office.sessions.documents.dossiers.paths import item_path, list_path
from office.sessions.documents.rules import Kind, State
from office.sessions.documents.tables import documents, paper_items, versions

_SECRET = exists().where(
    paper_items.c.session == documents.c.session, paper_items.c.item == documents.c.item
)


class DatedSession(Record, frozen=True):
    """A `CountedSession` that has a day, and so has its counts."""

    id: int
    name: str
    day: date
    closed: bool
    counts: dict[str, list[int]]


class PaperRow(NamedTuple):
    day: date  # which puts it into a period
    label: str
    part: int
    whole: int
    note: str = ""
    path: str = ""


def load_entries(connection: Connection, measure: str, period: Period) -> Sequence[KpiEntry]:
    """Return what the office has entered by hand for a measure in a period."""
    query = select(entries).filter_by(measure=measure).where(entries.c.day.between(*period.days))
    return fetch_all(connection, KpiEntry, query.order_by(entries.c.day, entries.c.id))


class Papers:
    """Counts the measures of papers. `sessions` are those of the year."""

    def __init__(
        self, connection: Connection, today: date, language: str, sessions: Sequence[DatedSession]
    ) -> None:
        self.connection, self.today, self.say = connection, today, partial(text, language)
        self.sessions = {session.id: session for session in sessions}

    def of(self, measure: str, period: Period) -> list[PaperRow]:
        """Return the rows of a period, the missed ones first."""
        count = {
            "digital": self._digital,
            "published": self._published,
            "verified": self._verified,
            "hearings": self._hearings,
        }[measure]
        first, last = period.days
        papers = (paper for paper in count(period) if paper.whole and first <= paper.day <= last)
        return sorted(papers, key=lambda paper: (paper.part == paper.whole, paper.day))

    def _digital(self, period: Period) -> Iterator[PaperRow]:
        """Yield each session's digitally issued documents, and those sent only on paper."""
        sent = select(documents.c.session, func.count(documents.c.id.distinct())).join(versions)
        sent = sent.where(documents.c.session.in_(self.sessions), versions.c.state == State.ISSUED)
        for id, count in self.connection.execute(
            sent.where(~_SECRET, ~of_withdrawn_business()).group_by(documents.c.session)
        ):
            yield PaperRow(
                self.sessions[id].day, self.sessions[id].name, count, count, path=list_path(id)
            )
        for row in load_entries(self.connection, "digital", period):
            yield PaperRow(
                row.day, row.title, 0, 1, f"{format_value(row.day)}, {self.say('kpi.by_hand')}"
            )

    def _published(self, period: Period) -> Iterator[PaperRow]:
        """Yield a row for each of the year's resolutions, met if it was published in time."""
        query = select(stages.c.resolution, stages.c.day).filter_by(stage=Stage.PUBLISHED)
        days = {row.resolution: row.day for row in self.connection.execute(query)}
        deadlines = load_deadlines(self.connection)
        for life in lives_of(self.connection, Effects(self.connection)):
            issued, done = life.issued, days.get(life.key)
            if not (issued and issued.day.year == period.year and (life.subject or done)):
                continue
            if due := publication_due(self.connection, deadlines, life):
                label = f"{life.notation} {life.title}"
                yield PaperRow(
                    issued.day, label, *self._judged("published", due.day, done), life.path
                )

    def _verified(self, period: Period) -> Iterator[PaperRow]:
        """Yield a row for each verification report, which counts if it was issued in time.

        The row has no title, because a closed sitting may be withholding it.
        """
        facts = documents.c["id", "session", "item", "number", "body"]
        reports = select(*facts, func.min(versions.c.issued_at).label("sent")).join(versions)
        reports = reports.where(documents.c.session.in_(self.sessions), ~_SECRET)
        reports = reports.where(documents.c.kind == Kind.VERIFICATION).group_by(*facts)
        condition = func.count().filter(versions.c.state != State.WITHDRAWN) > 0
        deadlines = load_deadlines(self.connection)
        for row in self.connection.execute(reports.having(condition).order_by(documents.c.id)):
            day = self.sessions[row.session].day
            due = deadlines.as_on(day).before("verification_report", day).day
            judged = self._judged("verified", due, localtime(row.sent).date() if row.sent else None)
            label = " ".join((self.say("documents.kind_verification"), row.number, row.body))
            yield PaperRow(day, label.strip(), *judged, item_path(row.session, row.item))

    def _hearings(self, period: Period) -> Iterator[PaperRow]:
        """Yield one row that says whether an explanation session was held in the period.

        Only a year that is over, and of which sessions are recorded, has failed to hold one.
        """
        rows = load_entries(self.connection, "hearings", period)
        owed = bool(self.sessions) and not period.quarter and period.year < self.today.year
        named = [f"{format_value(row.day)} {row.title}" for row in rows]
        note = f"{'; '.join(named)} ({self.say('kpi.by_hand')})" if rows else ""
        label = self.say("kpi.year", year=period.year)
        yield PaperRow(period.days[0], label, int(bool(rows)), int(bool(rows) or owed), note)

    def _judged(self, measure: str, due: date, done: date | None) -> tuple[int, int, str]:
        """Return the part, the whole and the note for something that was due on a day."""
        key = f"kpi.{measure}_{'on' if done else 'never'}"
        return *in_time(due, done, self.today), self.say(
            key, due=format_value(due), day=format_value(done)
        )
