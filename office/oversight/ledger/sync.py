"""Copies questions and promises from the journals, so that no page has to open a session.

`watched` notes how far each was copied. A proposal is a suggested link from a question to a
petition, or from a promise to a resolution's article.
"""

from collections.abc import Iterator
from datetime import date, datetime, timedelta

from sqlalchemy import Connection, Engine, func, or_, select

from db import journal
from db.engine import write
from hub.clock import localtime, machine_time
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.meeting.questioning.promises import withdrawn_in_private
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.question_state import QuestionStage
from hub.record.shapes import Export
from hub.record.sketch import council_journals
from hub.settings import Settings
from office.casework.petitions.tables import petitions
from office.decisions.record.drafting.floor import respondent
from office.decisions.record.loader import strictly_open_account
from office.decisions.record.resolutions.articles import OPEN
from office.decisions.record.resolutions.store import HUB
from office.kit.changes import Change, change
from office.kit.database.live import read_live
from office.kit.database.rows import Values
from office.kit.jobs import Job, JobKind, enqueue
from office.oversight.ledger.suggestions import propose_links
from office.oversight.ledger.tables import FROM_HEARING, promises, proposals, questions, watched
from office.sessions.documents.access import secret_items_marker

RECENT = 2  # sessions whose proposals follow new petitions and resolutions
FILTER_VERSION = 2  # raise it when the public record changes, so that sessions are read again
UNASKED = (QuestionStage.WITHDRAWN, QuestionStage.REJECTED)
_OF_QUESTIONING = ("Question", "Promise", "Answer", "Round")
_ENDS = ("ItemFinished", "SittingClosed", "PrivacyDecided")


def follow(office: Engine, settings: Settings) -> set[int]:
    """Bring the copy up to date, and return the sessions that it covers.

    The meetings of the council's bodies are not among them.
    """
    with office.connect() as connection:
        seen = {row.id: row for row in connection.execute(select(watched))}
    with read_live(settings) as journals, office.connect() as connection:
        heads = {
            meeting: journal.head(journals, meeting).number
            for meeting in council_journals(journals)
        }
        secrets = {value: _filter_key(connection, value) for value in heads}
        since = {
            entry: row.number for entry, row in seen.items() if row.secrets == secrets.get(entry)
        }
        changed = {
            value for value in heads if _has_news(journals, connection, value, since.get(value, 0))
        }
    for session, head in heads.items():
        if session in changed:
            _copy(office, settings, session, head, secrets[session])
        elif since.get(session) != head:
            with write(office) as connection:
                _save_progress(connection, session, number=head, secrets=secrets[session])
    propose(office)
    return set(heads)


def _filter_key(connection: Connection, session: int) -> str:
    """Return a key that changes whenever other parts of a session must be left out."""
    return f"{FILTER_VERSION}:{secret_items_marker(connection, session)}"


def _has_news(journals: Connection, office: Connection, session: int, after: int) -> bool:
    """Return whether the journal has an event after `after` that can change a question.

    Only those call for a replay, which takes seconds.
    """
    event = journal.event.c
    news = [event.name.startswith(start) for start in _OF_QUESTIONING]
    if office.scalar(select(questions.c.id).filter_by(session=session).limit(1)):
        news.append(event.name.in_(_ENDS))
    new = select(event.number).where(event.meeting == session, event.number > after, or_(*news))
    return journals.scalar(new.limit(1)) is not None


def _copy(office: Engine, settings: Settings, session: int, head: int, secrets: str) -> None:
    """Replace the copy of a session's questions and promises from its public record."""
    try:
        export = strictly_open_account(settings, office, session).export
    except UserError as refused:
        # Unless the record is only busy, drop the copy: what is public can no longer be told.
        if refused.reason != "record.in_a_moment":  # a record that does not fit tells nothing
            with write(office) as connection:
                _forget(connection, session)
                _save_progress(connection, session, number=head, secrets=secrets)
        return
    asked = list(_questions(session, export))
    with change(office, HUB, machine_time()) as tx:
        connection = tx.connection
        if _filter_key(connection, session) != secrets:  # marked while the journal was read
            return
        _forget(connection, session)
        tx.touch(promises)
        for table, rows in ((questions, asked), (promises, list(_promises(session, export)))):
            if rows:
                connection.execute(table.insert(), rows)
        _save_progress(connection, session, number=head, secrets=secrets)


def _questions(session: int, export: Export) -> Iterator[Values]:
    names = {person.id: person.name for person in export.people}
    began = {speech.request: speech.started_at for speech in export.speeches}
    groups = {None, *(group.id for group in export.issue_groups)}  # without those of a secret item
    for question in (
        entry for entry in export.questions if entry.stage not in UNASKED and entry.group in groups
    ):
        is_only_raised_hand = not (question.asked or question.form or question.due)
        if is_only_raised_hand:
            continue
        spoken = next((began[turn] for turn in question.asked if turn in began), "")
        yield {
            "id": f"{session}:{question.id}",
            "session": session,
            "asker": names.get(question.person, question.person),
            "respondent": respondent(names.get(question.to, question.to), question),
            "topic": question.topic,
            "text": question.text,
            "heard": bool(question.asked),
            "day": _day(spoken or question.handed_in_on or question.handed_in_at),
            "owed_by": _day(question.due) if question.stage is QuestionStage.IN_WRITING else None,
        }


def _promises(session: int, export: Export) -> Iterator[Values]:
    for promise in export.promises:
        yield {
            "id": f"{session}:{promise.id}",
            "session": session,
            "question": promise.question and f"{session}:{promise.question}",
            "body": promise.body,
            "text": promise.text,
            "day": _day(promise.said_at),
            "due": _day(promise.due),
        }


def _day(moment: str) -> date | None:
    """Convert an ISO date, or a time in UTC, to the local day. An empty text gives None."""
    if moment.endswith("Z"):
        return localtime(int(datetime.fromisoformat(moment).timestamp()) * SECOND).date()
    return date.fromisoformat(moment) if moment else None


def propose(office: Engine) -> None:
    """Work out anew the proposals of sessions whose questions, petitions or resolutions changed."""
    with office.connect() as connection:
        newest = connection.scalar(select(func.max(petitions.c.id)))
        papers = [row.paper for row in connection.execute(OPEN)]
        mark = f"{newest} {len(papers)} {sum(papers)}"
        rows = connection.execute(select(watched).order_by(watched.c.id.desc())).all()
        stale = [row for at, row in enumerate(rows) if at < RECENT or not row.proposed]
        result = {
            row.id: list(propose_links(connection, row.id)) for row in stale if row.proposed != mark
        }
    for session, scored in result.items():
        with write(office) as connection:
            marking = watched.update().filter_by(id=session).values(proposed=mark)
            if not connection.execute(marking).rowcount:  # forgotten meanwhile
                continue
            connection.execute(proposals.delete().filter_by(session=session))
            for link, score in scored:
                insert = proposals.insert().values(**link._asdict(), session=session, score=score)
                connection.execute(insert)


def _save_progress(connection: Connection, session: int, *, number: int, secrets: str) -> None:
    values = {"number": number, "secrets": secrets}
    if not connection.execute(watched.update().filter_by(id=session).values(values)).rowcount:
        connection.execute(watched.insert().values(id=session, proposed="", **values))


def _forget(connection: Connection, session: int) -> None:
    """Delete all that was copied or proposed for a session. A hearing's promises stay."""
    copied = ~promises.c.id.contains(FROM_HEARING)
    connection.execute(promises.delete().filter_by(session=session).where(copied))
    for table in (questions, proposals):
        connection.execute(table.delete().filter_by(session=session))
    connection.execute(watched.delete().filter_by(id=session))


def forget_session(tx: Change, session: int) -> None:
    """Drop a session's copy when an item becomes a state secret. The rest is copied again."""
    _forget(tx.connection, session)


def drop_withdrawn(office: Engine, session: int, meeting: Meeting) -> None:
    """Delete the copies of what a session has just withdrawn, and have the rest copied again."""
    said = meeting.questioning
    gone = [id for id, question in said.questions.items() if question.withdrawn]
    gone += [
        id
        for id, promise in said.promises.items()
        if promise.withdrawn and not withdrawn_in_private(meeting, promise)
    ]
    if not (gone or said.promises):
        return
    with change(office, HUB, machine_time()) as tx:
        tx.touch(promises)
        for table in (questions, promises):
            copies = table.c.id.in_(f"{session}:{id}" for id in gone)
            tx.connection.execute(table.delete().where(copies))
        enqueue(tx.connection, FOLLOW)


def _follow(job: Job) -> None:
    follow(job.office, job.settings)


FOLLOW = JobKind("ledger.following", _follow)
WATCH = JobKind("ledger.watching", _follow, every=timedelta(seconds=30))
