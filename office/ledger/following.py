"""Copies questions and promises from the journals, so that no page has to open a session."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from typing import TYPE_CHECKING, Any

from sqlalchemy import func, or_, select

from db import journal
from db.engine import reading_engine, write
from hub.clock import hall_time
from hub.meeting.base import SECOND, Refused
from hub.meeting.state.question_state import QuestionStage
from office.documents.tables import paper_items
from office.kit.jobs import Job, JobKind
from office.ledger.articles import OPEN
from office.ledger.linking import proposed
from office.ledger.tables import promises, proposals, questions, watched
from office.petitions.tables import petitions
from office.record.drafting.floor import respondent
from office.record.reading import strictly_open_account

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator

    from sqlalchemy import Connection, Engine

    from hub.record.shapes import Export
    from hub.settings import Settings
    from office.kit.changes import Change

Values = dict[str, Any]
RECENT = 2  # sessions whose proposals follow new petitions and resolutions
UNASKED = (QuestionStage.WITHDRAWN, QuestionStage.REJECTED)
_OF_QUESTIONING = ("Question", "Promise", "Answer", "Round")
_ENDS = ("ItemFinished", "SittingClosed", "PrivacyDecided")


def follow(office: Engine, settings: Settings) -> None:
    with office.connect() as connection:
        seen = {row.id: row for row in connection.execute(select(watched))}
    live = reading_engine(settings.data_dir, settings.database_url)
    try:
        with live.connect() as journals, office.connect() as connection:
            heads = {it: journal.head(journals, it).number for it in journal.meetings(journals)}
            secrets = {it: secrets_of(connection, it) for it in heads}
            since = {it: row.number for it, row in seen.items() if row.secrets == secrets.get(it)}
            changed = {it for it in heads if _has_news(journals, connection, it, since.get(it, 0))}
    finally:
        live.dispose()
    for session, head in heads.items():
        if session in changed:
            _copy(office, settings, session, head, secrets[session])
        elif since.get(session) != head:
            with write(office) as connection:
                _note(connection, session, number=head, secrets=secrets[session])
    propose(office)


def secrets_of(connection: Connection, session: int) -> str:
    marked = select(paper_items.c.id).filter_by(session=session).order_by(paper_items.c.id)
    return " ".join(map(str, connection.scalars(marked)))


def _has_news(journals: Connection, office: Connection, session: int, after: int) -> bool:
    """A replay takes seconds, so only events that can change a question call for one."""
    event = journal.event.c
    news = [event.name.startswith(start) for start in _OF_QUESTIONING]
    if office.scalar(select(questions.c.id).filter_by(session=session).limit(1)):
        news.append(event.name.in_(_ENDS))
    new = select(event.number).where(event.meeting == session, event.number > after, or_(*news))
    return journals.scalar(new.limit(1)) is not None


def _copy(office: Engine, settings: Settings, session: int, head: int, secrets: str) -> None:
    try:
        export = strictly_open_account(settings, office, session).export
    except Refused as refused:
        if refused.reason != "record.in_a_moment":  # a record that does not fit tells nothing
            with write(office) as connection:
                _forget(connection, session)
                _note(connection, session, number=head, secrets=secrets)
        return
    asked = list(_questions(session, export))
    with write(office) as connection:
        if secrets_of(connection, session) != secrets:  # marked while the journal was read
            return
        _forget(connection, session)
        for table, rows in ((questions, asked), (promises, list(_promises(session, export)))):
            if rows:
                connection.execute(table.insert(), rows)
        _note(connection, session, number=head, secrets=secrets)


def _questions(session: int, export: Export) -> Iterator[Values]:
    names = {one.id: one.name for one in export.people}
    began = {one.request: one.started_at for one in export.speeches}
    groups = {None, *(one.id for one in export.issue_groups)}  # without those of a secret item
    for one in (it for it in export.questions if it.stage not in UNASKED and it.group in groups):
        if not (one.asked or one.form or one.due):  # a raised hand is no question yet
            continue
        spoken = next((began[turn] for turn in one.asked if turn in began), "")
        yield {
            "id": f"{session}:{one.id}",
            "session": session,
            "asker": names.get(one.person, one.person),
            "respondent": respondent(names.get(one.to, one.to), one),
            "topic": one.topic,
            "text": one.text,
            "heard": bool(one.asked),
            "day": _day(spoken or one.handed_in_on or one.handed_in_at),
            "owed_by": _day(one.due) if one.stage is QuestionStage.IN_WRITING else None,
        }


def _promises(session: int, export: Export) -> Iterator[Values]:
    for one in export.promises:
        yield {
            "id": f"{session}:{one.id}",
            "session": session,
            "question": one.question and f"{session}:{one.question}",
            "body": one.body,
            "text": one.text,
            "day": _day(one.said_at),
            "due": _day(one.due),
        }


def _day(moment: str) -> date | None:
    """Return the hall's day of a date, or of a time in UTC."""
    if moment.endswith("Z"):
        return hall_time(int(datetime.fromisoformat(moment).timestamp()) * SECOND).date()
    return date.fromisoformat(moment) if moment else None


def propose(office: Engine) -> None:
    """Work out anew the proposals of sessions whose questions, petitions or resolutions changed."""
    with office.connect() as connection:
        newest = connection.scalar(select(func.max(petitions.c.id)))
        papers = [row.paper for row in connection.execute(OPEN)]
        mark = f"{newest} {len(papers)} {sum(papers)}"
        rows = connection.execute(select(watched).order_by(watched.c.id.desc())).all()
        stale = [it for at, it in enumerate(rows) if at < RECENT or not it.proposed]
        found = {it.id: list(proposed(connection, it.id)) for it in stale if it.proposed != mark}
    for session, scored in found.items():
        with write(office) as connection:
            marking = watched.update().filter_by(id=session).values(proposed=mark)
            if not connection.execute(marking).rowcount:  # forgotten meanwhile
                continue
            connection.execute(proposals.delete().filter_by(session=session))
            for link, score in scored:
                own = proposals.insert().values(**link._asdict(), session=session, score=score)
                connection.execute(own)


def _note(connection: Connection, session: int, **values: object) -> None:
    if not connection.execute(watched.update().filter_by(id=session).values(values)).rowcount:
        connection.execute(watched.insert().values(id=session, proposed="", **values))


def _forget(connection: Connection, session: int) -> None:
    for table in (questions, promises, proposals):
        connection.execute(table.delete().filter_by(session=session))
    connection.execute(watched.delete().filter_by(id=session))


def forget_session(c: Change, session: int, items: Collection[str]) -> None:
    """Drop all of a session as an item becomes a state secret; what may stay is copied again."""
    _forget(c.connection, session)


def _follow(job: Job) -> None:
    follow(job.office, job.settings)


FOLLOW = JobKind("ledger.following", _follow)
WATCH = JobKind("ledger.watching", _follow, every=timedelta(seconds=30))
