"""Create an account for everyone who is added to a session."""

import asyncio
import logging
from collections import defaultdict, deque
from collections.abc import Sequence

from msgspec.structs import replace
from sqlalchemy.exc import SQLAlchemyError

from db.summaries import read_outline_rows
from hub.app.operations import enrol, without_account
from hub.auth.audit import ActingUser
from hub.auth.service import AuthService
from hub.clock import Clock
from hub.meeting.base import HUB_ACTOR, Event
from hub.meeting.kinds import Stage
from hub.meeting.people import Person
from hub.meeting.registry import decode_event
from hub.meeting.sitting.membership import PersonAdded, PersonChanged
from hub.meeting.sitting.session import SessionPlanned
from hub.meeting.state.meeting import Meeting

log = logging.getLogger(__name__)

PEOPLE_EVENTS = (PersonAdded, PersonChanged, SessionPlanned)


class AccountEnroller:
    """Watches commits for new people."""

    def __init__(self, auth: AuthService, clock: Clock) -> None:
        self._auth = auth
        self._clock = clock
        self._waiting: dict[int, tuple[Meeting, int]] = {}  # with the last event before the wait
        self._opened: deque[Meeting] = deque()
        self._wakeup = asyncio.Event()

    def on_commit(self, number: int, meeting: Meeting, events: Sequence[Event]) -> None:
        """Queue the meeting if the events added or changed people."""
        if any(isinstance(event, PEOPLE_EVENTS) for event in events):
            _, after = self._waiting.get(number, (meeting, meeting.number - len(events)))
            self._waiting[number] = meeting, after
            self._wakeup.set()

    def on_load(self, meeting: Meeting) -> None:
        """Queue a newly loaded session: a hub may have stopped before creating all accounts."""
        if meeting.session.stage is not Stage.CLOSED:
            self._opened.append(meeting)
            self._wakeup.set()

    async def run(self) -> None:
        """Create accounts for queued meetings until cancelled."""
        while True:
            while self._opened:
                await asyncio.to_thread(self._catch_up, self._opened[0])
                self._opened.popleft()
            await self._wakeup.wait()
            self._wakeup.clear()
            waiting = self._waiting
            self._waiting = {}
            for number, (meeting, after) in waiting.items():
                await asyncio.to_thread(self._enrol, meeting, number, after)

    def _catch_up(self, meeting: Meeting) -> None:
        """Create only missing accounts, because existing ones may have been renamed since."""
        missing = {
            person: meeting.people[person] for person in without_account(self._auth, meeting)
        }
        if missing:
            self._enrol(replace(meeting, people=missing))

    def _enrol(self, meeting: Meeting, number: int = 0, after: int = 0) -> None:
        """Enrol each person in the name of whoever listed them since the event `after`."""
        try:
            authors = self._authors(number, after, meeting.number) if number else {}
            by_author: dict[str, dict[str, Person]] = defaultdict(dict)
            for id, person in meeting.people.items():
                by_author[authors.get(id, HUB_ACTOR)][id] = person
            for author, people in by_author.items():
                listed = replace(meeting, people=people)
                enrol(self._auth, listed, self._clock.now(), ActingUser(author, ""))
        except SQLAlchemyError as error:
            # The next change of people, or the next start, finds who is missing.
            log.error("accounts could not be made: %s", type(error).__name__)

    def _authors(self, number: int, after: int, upto: int) -> dict[str, str]:
        """Return who last added or changed each person, among these events of a journal."""
        with self._auth.engine.connect() as connection:
            rows = read_outline_rows(connection, number)
        authors: dict[str, str] = {}
        for row in (row for row in rows if after < row.number <= upto):
            match decode_event(row.body):
                case PersonAdded(person=person) | PersonChanged(person=person):
                    authors[person.id] = row.actor
                case SessionPlanned(plan=plan):
                    authors |= {person.id: row.actor for person in plan.people}
        return authors
