"""Write sessions to the journal atomically, and create accounts for their people."""

import secrets
from collections.abc import Callable
from typing import NamedTuple

from sqlalchemy import Engine

from db import journal
from db.engine import locked, write
from hub.auth import accounts
from hub.auth.accounts import NewAccount
from hub.auth.audit import ActingUser
from hub.auth.given_roles import PERMANENT_ROLES
from hub.auth.service import AuthService
from hub.batch import EMPTY_CHECKPOINT, Batch, Checkpoint, PendingCommand
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR, Command, CommandContext
from hub.meeting.state.meeting import Meeting
from hub.writer import append_batch


class DuplicateSession(Exception):
    """This command id has already created a session: a form was submitted twice."""

    def __init__(self, number: int) -> None:
        super().__init__(number)
        self.number = number


class StoredSession(NamedTuple):
    """A stored session's number and current state."""

    number: int
    meeting: Meeting


SubmitCommand = Callable[[CommandContext, Command], Meeting]


def create_session(
    engine: Engine, script: Callable[[SubmitCommand], object], command_id: str = ""
) -> StoredSession:
    """Create a session in one transaction, from the commands that `script(submit)` submits.

    `submit` returns the updated meeting. If it raises UserError, nothing is written. `command_id`
    is the first command's id; reusing one raises DuplicateSession.
    """
    with write(engine) as connection:
        before = journal.meeting_of(connection, command_id) if command_id else None
        if before is not None:
            raise DuplicateSession(before)
        number = max(journal.meetings(connection), default=0) + 1
        batch = Batch(EMPTY_CHECKPOINT, {})
        first = [command_id] if command_id else []

        def submit(context: CommandContext, command: Command) -> Meeting:
            return _decide(batch, context, command, first.pop() if first else "")

        script(submit)
        append_batch(connection, number, batch)
    return StoredSession(number, batch.meeting)


def change_session(
    engine: Engine, number: int, seen: Checkpoint, context: CommandContext, command: Command
) -> StoredSession:
    """Run one command on a stored session, under its lock. Reject it if `seen` is outdated."""
    with engine.connect() as connection, locked(connection, number):
        if journal.head(connection, number) != seen.head:
            raise UserError("changed_meanwhile")
        batch = Batch(seen, {})
        _decide(batch, context, command)
        append_batch(connection, number, batch)
    return StoredSession(number, batch.meeting)


def _decide(
    batch: Batch, context: CommandContext, command: Command, command_id: str = ""
) -> Meeting:
    batch.add(PendingCommand(context, command_id or secrets.token_hex(16), command, lambda _: None))
    outcome = batch.outcomes[-1]
    if isinstance(outcome, UserError):
        raise outcome
    return batch.meeting


def enrol(
    auth: AuthService, meeting: Meeting, now: int, acting_user: ActingUser | None = None
) -> int:
    """Create accounts for a session's people, and return how many are new.

    A body's list is kept by people without rights over accounts, so it renames none.
    """
    taken = {account.login: account.person for account in accounts.list_accounts(auth)}
    unchanged = set(taken.values()) if meeting.host else set()
    people = [
        NewAccount(
            person=person.id,
            name=person.name,
            login=_free_login(person.id, taken),
            standing=tuple(role for role in person.roles if role in PERMANENT_ROLES),
            is_delegate=person.mandate and meeting.host is None,
        )
        for person in meeting.people.values()
        if person.id not in unchanged
    ]
    return accounts.enrol(auth, people, acting_user or ActingUser(HUB_ACTOR, ""), now)


def without_account(auth: AuthService, meeting: Meeting) -> list[str]:
    existing = {account.person for account in accounts.list_accounts(auth)}
    return [person for person in meeting.people if person not in existing]


def _free_login(person: str, taken: dict[str, str]) -> str:
    """Return an unused login, normally the person's id."""
    login = person.casefold()
    while taken.setdefault(login, person) != person:
        login += "-2"
    return login
