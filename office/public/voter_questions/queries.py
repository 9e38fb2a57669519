"""Reads which session takes questions, and the groups of questions in its queue."""

from collections.abc import Iterable, Sequence
from datetime import date
from itertools import groupby
from typing import NamedTuple

from sqlalchemy import ColumnElement, Connection, func, select

from hub.auth.keys import Key
from hub.clock import localtime
from hub.meeting.kinds import ItemKind, ItemStage, Stage
from office.kit.database.records import fetch_all
from office.public.publishing.sessions import public
from office.public.submissions.store import unseal
from office.public.submissions.tables import submissions
from office.public.voter_questions.rules import TRACK, State
from office.public.voter_questions.tables import VoterQuestion, openings, questions, texts
from office.text.privacy.reporters import mask_personal_data

# A submission that a clerk has moved to another track is no question any more.
QUESTIONS = (
    select(questions, *texts.c["wording", "reply"], *submissions.c["content", "at", "erased_at"])
    .join_from(questions, submissions)
    .outerjoin(texts, texts.c.id == questions.c.id)
    .where(submissions.c.track == TRACK)
)
STANDING = QUESTIONS.where(questions.c.state != State.ERASED)


class QueuedQuestion(VoterQuestion, frozen=True):
    wording: bytes | None
    reply: bytes | None
    content: bytes | None
    at: int
    erased_at: int | None


class Group(NamedTuple):
    """Questions that are dealt with as one, the oldest first."""

    rows: Sequence[QueuedQuestion]
    wording: str  # the secretariat's, or else the first voter's with personal data masked
    reply: str

    @property
    def first(self) -> QueuedQuestion:
        return self.rows[0]


def open_queues(connection: Connection, today: date) -> Sequence[int]:
    """Return the sessions whose queue is open, the first to end first."""
    query = select(openings.c.id).where(openings.c.last_day >= today)
    return connection.scalars(query.order_by(openings.c.last_day, openings.c.id)).all()


def open_session(connection: Connection, now: int) -> public.Session | None:
    """Return the published session for which voters can ask now."""
    numbers = open_queues(connection, localtime(now).date())
    sessions = (public.session(connection, number, now) for number in numbers)
    return next(filter(has_questioning, sessions), None)


def has_questioning(session: public.Session | None) -> bool:
    """Return whether a published session is not closed and has questioning on its agenda."""
    if session is None or session.stage is Stage.CLOSED:
        return False
    return any(
        item.kind is ItemKind.QUESTIONING and item.stage is not ItemStage.DROPPED
        for item in session.agenda
    )


def open_until(connection: Connection, session: int, today: date) -> date | None:
    """Return the last day on which a session's queue is open, or None if it is closed."""
    query = select(openings.c.last_day).filter_by(id=session)
    last_day: date | None = connection.scalar(query.where(openings.c.last_day >= today))
    return last_day


def count(connection: Connection, *where: ColumnElement[bool]) -> int:
    """Count the questions that meet the conditions, each on its own and not by group."""
    return connection.scalar(STANDING.where(*where).with_only_columns(func.count())) or 0


def count_groups(connection: Connection, session: int) -> dict[str, int]:
    query = STANDING.with_only_columns(questions.c.state, func.count(questions.c.number.distinct()))
    query = query.where(questions.c.session == session).group_by(questions.c.state)
    return dict(connection.execute(query).all())


def groups(
    connection: Connection,
    seal: Key,
    session: int,
    *where: ColumnElement[bool],
    offset: int = 0,
    limit: int | None = None,
) -> list[Group]:
    """Return a session's groups in the order of their numbers."""
    of_session = STANDING.where(questions.c.session == session)
    numbers = of_session.where(*where).with_only_columns(questions.c.number).distinct()
    chosen = connection.scalars(numbers.order_by(questions.c.number).offset(offset).limit(limit))
    query = of_session.where(questions.c.number.in_(chosen.all()))
    rows = fetch_all(connection, QueuedQuestion, query.order_by(questions.c.number, questions.c.id))
    return [_group(seal, list(members)) for _, members in groupby(rows, lambda row: row.number)]


def group_of(connection: Connection, seal: Key, session: int, question: int) -> Group | None:
    """Return the group that a question belongs to, if it is in this session's queue."""
    return next(iter(groups(connection, seal, session, questions.c.id == question)), None)


def without_senders(seal: Key, rows: Iterable[QueuedQuestion], wording: str) -> str:
    """Mask the voters who sent these questions, and all personal numbers, in a wording."""
    for row in rows:
        sent = unseal(seal, row.content)
        wording = mask_personal_data(wording, sent.name, sent.phone)
    return wording


def _group(seal: Key, rows: list[QueuedQuestion]) -> Group:
    first = rows[0]
    wording = unseal(seal, first.wording).text
    if not wording:
        wording = without_senders(seal, [first], unseal(seal, first.content).text)
    return Group(rows, wording, unseal(seal, first.reply).text)
