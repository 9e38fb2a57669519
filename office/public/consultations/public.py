"""What the portal and the subscriptions may read of consultations."""

from datetime import date

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import Connection, func, select

from hub.clock import localtime
from office.public.consultations import queries, tables
from office.public.consultations.outcomes import Outcomes
from office.public.consultations.queries import SHOWN, Consultation, Event
from office.public.consultations.rules import State
from office.public.consultations.tables import comments

_APPROVED = comments.c.state == State.APPROVED


class Comment(Struct, frozen=True, kw_only=True):
    id: int
    author: str  # empty unless the citizen chose to be named
    text: str
    day: date
    edited: bool
    on_paper: bool
    verdict: str
    answer: str


def consultations(connection: Connection, now: int) -> list[Consultation]:
    """Return the public consultations with their events, the latest first."""
    outcomes, result = Outcomes(connection, now), []
    for entry in listed(connection):
        events = [Event("opened", entry.published_at or 0)]
        if entry.summary_at and queries.summary_of(connection, entry):
            events.append(Event("summary", entry.summary_at))
        if outcome := outcomes.of(entry):
            events.append(Event(outcome.kind, outcome.at))
        result.append(replace(entry, events=tuple(events)))
    return result


def listed(connection: Connection) -> list[Consultation]:
    """Return the public consultations without their events, in one query."""
    return queries.consultations_where(connection, SHOWN)


def open_on(connection: Connection, day: date) -> list[Consultation]:
    """Return the consultations that take comments on a day, the one that ends first at the top."""
    not_closed = tables.consultations.c.closes >= day
    return queries.consultations_where(connection, SHOWN, not_closed)[::-1]


def consultation(connection: Connection, id: int) -> Consultation | None:
    return queries.get(connection, id, SHOWN)


def comment_counts(connection: Connection, id: int) -> dict[str, int]:
    query = select(comments.c.part, func.count()).where(comments.c.consultation == id, _APPROVED)
    return {row[0]: row[1] for row in connection.execute(query.group_by(comments.c.part))}


def comments_on(connection: Connection, id: int, part: str) -> list[Comment]:
    """Return the approved comments on one part, the oldest first."""
    return [
        Comment(
            id=comment.id,
            author=comment.author,
            text=comment.text,
            day=localtime(comment.at).date(),
            edited=comment.edited,
            on_paper=comment.submission is None,
            verdict=comment.verdict or "",
            answer=comment.answer_text or "",
        )
        for comment in queries.comments_on(connection, id, _APPROVED, comments.c.part == part)
    ]
