"""Reads the switch, the delegates who can be written to, and their messages."""

from datetime import date
from typing import NamedTuple

from sqlalchemy import ColumnElement, Connection, func, select

from hub.clock import localtime
from office.casework.petitions.tables import Petition, petitions
from office.council.roster.tables import mandates
from office.kit.database.records import fetch_all, fetch_first
from office.kit.rights.ability import Action, leaving_delegates, list_obstacles
from office.kit.rights.actors import covers
from office.public.delegate_messages.rules import ANSWER_DAYS, OWED, TRACK, State
from office.public.delegate_messages.tables import (
    DelegateMessage,
    MessageStep,
    ReceivedMessage,
    messages,
    steps,
    switches,
)
from office.public.publishing.sessions import public
from office.public.submissions.tables import submissions

# A submission that a clerk has moved to another track is no message any more.
MESSAGES = (
    select(messages, *submissions.c["content", "at", "erased_at"])
    .join_from(messages, submissions)
    .where(submissions.c.track == TRACK)
)


class Switches(NamedTuple):
    takes_messages: bool = False
    answer_days: int = ANSWER_DAYS


def read_switches(connection: Connection) -> Switches:
    row = connection.execute(select(*switches.c[Switches._fields])).first()
    return Switches(*row or ())


def takes_messages(connection: Connection) -> bool:
    return read_switches(connection).takes_messages


def reachable(connection: Connection, now: int) -> list[public.Delegate]:
    """Return the delegates with a public page who are still in office and can sign in."""
    published = public.current_delegates(connection, now)
    gone = departed(connection, now, {delegate.key for delegate in published})
    return [delegate for delegate in published if delegate.key not in gone]


def recipients(connection: Connection, now: int) -> dict[str, str]:
    """Return the names of the delegates to whom the Office can give a message, by key."""
    leaving = set(map(public.delegate_key, leaving_delegates(connection, localtime(now).date())))
    delegates = reachable(connection, now)
    return {delegate.key: delegate.name for delegate in delegates if delegate.key not in leaving}


def departed(connection: Connection, now: int, keys: set[str]) -> set[str]:
    """Return those of some delegates who cannot answer any more.

    The roster knows of a departure first. Without one, the last published roll decides.
    """
    if not keys:
        return set()
    today = localtime(now).date()
    roster = connection.scalars(select(mandates.c.person).where(covers(mandates, today)))
    serving = set(map(public.delegate_key, roster))
    if not serving:
        published = public.delegates(public.sessions(connection, now))
        serving = {delegate.key for delegate in published if delegate.in_office} or keys
    unable = set(map(public.delegate_key, list_obstacles(connection, Action.SERVE, today)))
    return keys - (serving - unable)


def find(
    connection: Connection, message: int, *where: ColumnElement[bool]
) -> ReceivedMessage | None:
    query = MESSAGES.where(messages.c.id == message, *where)
    return fetch_first(connection, ReceivedMessage, query)


def find_on_any_track(connection: Connection, message: int) -> DelegateMessage | None:
    """Return a message even if a clerk has since moved its submission to another track."""
    return fetch_first(connection, DelegateMessage, select(messages).filter_by(id=message))


def count(connection: Connection, *where: ColumnElement[bool]) -> int:
    return connection.scalar(MESSAGES.where(*where).with_only_columns(func.count())) or 0


def steps_of(connection: Connection, message: int) -> list[MessageStep]:
    query = select(steps).filter_by(message=message).order_by(steps.c.id)
    return fetch_all(connection, MessageStep, query)


def overdue(today: date) -> ColumnElement[bool]:
    return (messages.c.state == State.WAITING) & (messages.c.due < today)


def departed_with_messages(connection: Connection, now: int) -> set[str]:
    """Return the keys of the delegates who still owe an answer but can no longer give it."""
    owing = MESSAGES.where(messages.c.state.in_(OWED)).with_only_columns(messages.c.delegate)
    return departed(connection, now, set(connection.scalars(owing.distinct())))


def for_office(gone: set[str]) -> ColumnElement[bool]:
    """Return the SQL condition for messages that are protected, or owed by a delegate in `gone`."""
    orphaned = messages.c.state.in_(OWED) & messages.c.delegate.in_(gone)
    return orphaned | (messages.c.state == State.PROTECTED)


def merged_into_petition(connection: Connection, message: int) -> list[Petition]:
    """Return other people's petitions that were merged into this message's, or into its parts."""
    written = select(messages.c.petition).filter_by(id=message)
    own = select(petitions.c.id).where(petitions.c.id.in_(written)).cte(recursive=True)
    own = own.union(select(petitions.c.id).join(own, petitions.c.parent == own.c.id))
    ids = select(own.c.id)
    merged = select(petitions).where(petitions.c.merged_into.in_(ids), petitions.c.id.not_in(ids))
    return fetch_all(connection, Petition, merged.order_by(petitions.c.id))
