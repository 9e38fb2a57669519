"""Checks a paper's requests against a meeting's journal, and makes them once it is issued."""

from collections.abc import Callable, Iterable, Mapping
from hashlib import sha256
from itertools import groupby
from operator import attrgetter
from typing import NamedTuple

import msgspec
from sqlalchemy import Connection, Engine, select

from db import journal
from db.engine import write
from db.summaries import read_outline_rows
from hub.app.session_index import SessionIndex
from hub.auth import accounts
from hub.auth.audit import ActingUser
from hub.clock import localtime, machine_time
from hub.errors import UserError
from hub.meeting.base import Command, CommandContext
from hub.meeting.people import Role
from hub.meeting.sitting.schedule import Schedule
from hub.meeting.state.meeting import Meeting
from hub.record.sketch import sketch_in
from hub.settings import Settings
from hub.web.users import OPEN_SECONDS, Site
from office.kit.changes import Change, change
from office.kit.database.live import read_live
from office.papers.paperwork.answers import ChangeRequest, take_requests
from office.papers.paperwork.journal_queue import QueuedUpdate, Refusal, queued_updates, requests_of
from office.papers.paperwork.store import Edition, get_edition
from office.papers.paperwork.tables import journal_updates
from office.sessions.meetings.refresh import TRANSIENT

# What a refusal before signing says instead, once the paper is issued and cannot be taken back.
ONCE_ISSUED = {
    "paperwork.request_overtaken": "paperwork.update_overtaken",
    "paperwork.requester_may_not": "paperwork.update_not_allowed",
}


class Step(NamedTuple):
    person: str
    command: Command


class JournalRecord(NamedTuple):
    """How a module's requests become commands."""

    name: str
    # Returns what is still to be done for an edition. It refuses a value that was overtaken.
    steps: Callable[[Connection, Edition, Mapping[str, ChangeRequest], Meeting], Iterable[Step]]
    events: tuple[str, ...] = ()  # those that `steps` needs to see, besides a session's outline
    # Called inside the change that ends an update, with the meeting as the commands have left it.
    finish: Callable[[Change, Edition, Meeting], None] | None = None


class Requester(NamedTuple):
    standing: frozenset[Role] = frozenset()  # the account's own
    roles: frozenset[Role] = frozenset()  # in the meeting


def check_requests(office: Engine, settings: Settings, paper: int, record: JournalRecord) -> None:
    """Refuse a paper whose requests the journal would not take now. It needs no hub."""
    with office.connect() as connection:
        edition = get_edition(connection, paper)
        if not (edition and edition.session):
            return
        if not (requests := requests_of(connection, edition.subject)):
            return
    with read_live(settings) as live:
        meeting = _sketch(live, edition.session, record.events)
        schedule = Schedule(SessionIndex(live.engine).outlines(), localtime(machine_time()))
        requesters = _requesters(live, schedule, edition.session, requests)
    with office.connect() as connection:
        _check(record.steps(connection, edition, requests, meeting), meeting, requesters)


def _sketch(live: Connection, session: int, events: Iterable[str]) -> Meeting:
    """Rebuild a meeting from the events of its outline and those with the given names."""
    event = journal.event.c
    query = select(*event[journal.Row._fields]).where(
        event.meeting == session, event.name.in_(events)
    )
    rows = [*read_outline_rows(live, session), *map(journal.Row._make, live.execute(query))]
    if (meeting := sketch_in(sorted(rows, key=attrgetter("number")))) is None:
        raise UserError("record_unreachable")
    return meeting


def _requesters(
    live: Connection, schedule: Schedule, session: int, requests: Mapping[str, ChangeRequest]
) -> dict[str, Requester]:
    """Return the present roles of those who asked. A closed account is left out."""
    people = {request.by for request in requests.values()}
    return {
        person: Requester(standing, schedule.roles_in(person, session, standing))
        for person, standing in accounts.standing_roles_in(live, people).items()
    }


def _check(steps: Iterable[Step], meeting: Meeting, requesters: Mapping[str, Requester]) -> None:
    """Raise `UserError` if any of the commands would be refused.

    All are tried before any is sent, so that a refusal leaves the record as it was.
    """
    for person, command in steps:
        standing, roles = requesters.get(person, Requester())
        if not roles & command.allowed:
            raise UserError("paperwork.requester_may_not")
        command.decide(meeting, CommandContext(person, meeting.at, standing=standing))


class JournalUpdater:
    """Writes the queued updates into the journals.

    Several hubs may do so at once, and each step is safe to repeat.
    """

    def __init__(self, site: Site, records: Iterable[JournalRecord]) -> None:
        self._site = site
        self._records = {record.name: record for record in records}
        self._refused: dict[int, object] = {}  # not tried again until journal or rights change

    def run_once(self) -> None:
        with self._site.office.connect() as connection:
            updates = queued_updates(connection)
        for update in updates:
            self._try(update)

    def _try(self, update: QueuedUpdate) -> None:
        """Apply one update, or store why it was refused. Skip it if nothing has changed since."""
        site = self._site
        with site.office.connect() as connection:
            edition = get_edition(connection, update.paper)
            assert edition
            requests = requests_of(connection, edition.subject)
        with site.auth.engine.connect() as live:
            requesters = _requesters(live, site.sessions.schedule(), update.session, requests)
            state = journal.head(live, update.session), requesters, requests
        if self._refused.get(update.paper) == state:
            return
        try:
            self._send(update, edition, requests, requesters)
            author = next((request.by for request in requests.values()), edition.owner)
            self._finish(update, edition, author)
        except UserError as error:
            if error.reason not in (*TRANSIENT, "nothing_changed"):
                self._store_refusal(update.paper, error)
                self._refused[update.paper] = state

    def _send(
        self,
        update: QueuedUpdate,
        edition: Edition,
        requests: Mapping[str, ChangeRequest],
        requesters: Mapping[str, Requester],
    ) -> None:
        """Send an update's commands to the journal, each in the name of who asked for it."""
        site = self._site
        meeting = site.sessions.meeting(update.session, OPEN_SECONDS)
        with site.office.connect() as connection:
            steps = list(self._records[update.kind].steps(connection, edition, requests, meeting))
        _check(steps, meeting, requesters)
        for person, their_steps in groupby(steps, attrgetter("person")):
            context = CommandContext(person, site.now(), standing=requesters[person].standing)
            commands = [
                (_command_id(update.paper, step.command), step.command) for step in their_steps
            ]
            site.sessions.ask(update.session, context, commands)

    def _finish(self, update: QueuedUpdate, edition: Edition, person: str) -> None:
        """Take an update off the queue, let its module finish it, and remove its requests."""
        site = self._site
        meeting = site.sessions.meeting(update.session, OPEN_SECONDS)
        with change(site.office, ActingUser(person, ""), site.now()) as tx:
            done = journal_updates.delete().filter_by(paper=update.paper)
            if not tx.connection.execute(done).rowcount:  # another hub was quicker
                return
            if finish := self._records[update.kind].finish:
                finish(tx, edition, meeting)
            take_requests(tx.connection, edition.subject)

    def _store_refusal(self, paper: int, error: UserError) -> None:
        """Store why an update was refused, in the wording that suits an issued paper."""
        refusal = Refusal(ONCE_ISSUED.get(error.reason, error.reason), error.values)
        update = journal_updates.update().filter_by(paper=paper)
        with write(self._site.office) as connection:
            connection.execute(update.values(refusal=msgspec.json.encode(refusal).decode()))


def _command_id(paper: int, command: Command) -> str:
    """Return a command's id. It is the same on every hub, so that the journal takes it once."""
    return sha256(f"paper {paper} {command!r}".encode()).hexdigest()[:32]
