"""Tells those who keep a session's record of old results that today's rules would not give."""

from collections.abc import Callable, Collection, Iterable, Mapping

from sqlalchemy import select

from db import journal
from db.engine import write
from hub.batch import EMPTY_CHECKPOINT, replay_rows
from hub.meeting.people import Role
from hub.meeting.registry import decode_event
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.vote_start import VotePrepared
from office.kit.database.live import read_live
from office.kit.jobs import Job
from office.kit.notices import notify
from office.kit.notices.tables import notice

# Returns the pages that show what is wrong in a meeting, each with the roles to tell.
type Check = Callable[[int, Meeting], Mapping[str, Collection[Role]]]


def notify_once(
    job: Job, key: str, is_suspect: Callable[[list[VotePrepared]], bool], check: Check
) -> None:
    """Replay the sessions whose votes are suspect, and send one notice for each page found."""
    with job.office.connect() as connection:
        notified = set(connection.scalars(select(notice.c.link).filter_by(key=key)))
    for number, meeting in _suspect_meetings(job, is_suspect):
        readers = [
            (person.id, link)
            for link, roles in check(number, meeting).items()
            for person in meeting.people.values()
            if link not in notified and any(role in roles for role in person.roles)
        ]
        with write(job.office) as connection:
            for person, link in readers:
                notify(connection, person, key, job.now, link=link, session=meeting.session.name)


def _suspect_meetings(
    job: Job, is_suspect: Callable[[list[VotePrepared]], bool]
) -> Iterable[tuple[int, Meeting]]:
    event = journal.event
    query = select(event.c.meeting, event.c.body).filter_by(name="VotePrepared")
    votes: dict[int, list[VotePrepared]] = {}
    with read_live(job.settings) as connection:
        for row in connection.execute(query.order_by(event.c.meeting, event.c.number)):
            if isinstance(vote := decode_event(row.body), VotePrepared):
                votes.setdefault(row.meeting, []).append(vote)
    for number in (number for number, prepared in votes.items() if is_suspect(prepared)):
        with read_live(job.settings) as connection:
            checkpoint = replay_rows(number, EMPTY_CHECKPOINT, journal.read(connection, number))[0]
        yield number, checkpoint.meeting
