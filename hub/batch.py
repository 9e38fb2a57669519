"""Replay journal rows, and decide a batch of commands into new rows.

Apart from logging a rule that crashes, this module does no I/O. Consecutive ballots of different
people in one vote are decided against one state (`Command.ballot_in`), and give the same rows as
single ballots.
"""

import logging
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import NamedTuple

import msgspec
from sqlalchemy.exc import SQLAlchemyError

from db import journal
from hub.errors import UserError
from hub.meeting.base import (
    ANONYMOUS_ACTOR,
    BallotEvent,
    Command,
    CommandContext,
    Event,
    SealedBallot,
    Stamp,
)
from hub.meeting.registry import decode_event, encode_event
from hub.meeting.state.meeting import Meeting
from hub.meeting.step import apply_ballots, apply_event, check_permission, decide
from hub.role_changes import RoleChange, role_changes

type Receipts = dict[tuple[str, str], journal.Receipt]
type Outcome = journal.Receipt | UserError
type OutcomeCallback = Callable[[Outcome], None]
type AcceptHook = Callable[[Meeting, str, Command], list[Event]]

log = logging.getLogger(__name__)


class BrokenJournal(Exception):
    """A row does not fit the digest chain."""

    def __init__(self, meeting: int, number: int) -> None:
        super().__init__(f"session {meeting}: event {number} does not fit the journal's digests")
        self.meeting = meeting
        self.number = number


class JournalDiverged(Exception):
    """The journal no longer holds the last event that the hub has seen."""


class NewerJournal(Exception):
    """The journal holds an event that this version does not know."""

    def __init__(self, meeting: int, number: int) -> None:
        super().__init__(f"session {meeting}: event {number} is not known to this version")
        self.meeting = meeting
        self.number = number


class Checkpoint(NamedTuple):
    """A meeting's state and the journal head it was computed from."""

    meeting: Meeting
    head: journal.Head


EMPTY_CHECKPOINT = Checkpoint(Meeting(), journal.Head(0, journal.GENESIS))


def replay_rows(
    meeting_id: int, checkpoint: Checkpoint, rows: Iterable[journal.Row]
) -> tuple[Checkpoint, list[Event]]:
    """Verify and apply the rows after a checkpoint. Return the new checkpoint and the events."""
    meeting, (last_number, last_digest) = checkpoint
    events: list[Event] = []
    for row in rows:
        number, at, actor, _, _, body, salt, digest = row
        if number != last_number + 1 or journal.digest_of(last_digest, row, salt) != digest:
            raise BrokenJournal(meeting_id, number)
        event = _decode(meeting_id, number, body)
        meeting = apply_event(meeting, event, Stamp(number, at, actor, last_digest.hex()))
        last_number = number
        last_digest = digest
        events.append(event)
    return Checkpoint(meeting, journal.Head(last_number, last_digest)), events


def _decode(meeting_id: int, number: int, body: bytes) -> Event:
    try:
        return decode_event(body)
    except msgspec.ValidationError as error:
        raise NewerJournal(meeting_id, number) from error


class PendingCommand(msgspec.Struct, frozen=True):
    """A queued command and the callback for its outcome."""

    context: CommandContext
    command_id: str
    command: Command
    callback: OutcomeCallback

    @property
    def actor(self) -> str:
        """The actor to record in the journal."""
        return ANONYMOUS_ACTOR if self.command.anonymous else self.context.actor


def split_bursts(commands: Iterable[PendingCommand]) -> Iterator[list[PendingCommand]]:
    """Yield consecutive ballots of different people in one vote together, and all else alone."""
    burst: dict[str, PendingCommand] = {}
    current = None
    for pending in commands:
        vote = pending.command.ballot_in()
        kind = type(pending.command), vote
        actor = pending.context.actor
        if burst and (vote is None or kind != current or actor in burst):
            yield list(burst.values())
            burst = {}
        current = kind
        burst[actor] = pending
    if burst:
        yield list(burst.values())


class Batch:
    """One transaction's work: the new state, the rows to append and the commands' outcomes."""

    began = committed = 0.0  # perf_counter() before the lock and after the commit

    def __init__(
        self, checkpoint: Checkpoint, receipts: Receipts, events: Iterable[Event] = ()
    ) -> None:
        self.meeting = checkpoint.meeting
        self.chain = journal.Chain(checkpoint.head)
        self.events: list[Event] = list(events)
        self.rows_read: Sequence[journal.Row] = ()  # what other hubs had written
        self.ballots: list[SealedBallot] = []
        self.outcomes: list[Outcome] = []
        self.role_changes: list[tuple[CommandContext, RoleChange]] = []
        self.reloaded = False  # the journal diverged and was replayed from the start
        self._receipts = receipts

    @property
    def checkpoint(self) -> Checkpoint:
        """The state after the commands decided so far."""
        return Checkpoint(self.meeting, self.chain.head)

    def add(self, pending: PendingCommand, on_accept: AcceptHook = lambda *_: []) -> None:
        """Decide a command unless it is a duplicate. `on_accept` may refuse it or add events."""
        outcome = self.recorded_outcome(pending)
        if outcome is None:
            outcome = self._decide(pending, on_accept)
            if isinstance(outcome, journal.Receipt):
                self._receipts[pending.actor, pending.command_id] = outcome
        self.outcomes.append(outcome)

    def add_burst(
        self, burst: Sequence[PendingCommand], on_accept: AcceptHook = lambda *_: []
    ) -> None:
        """Add a list from `split_bursts`. Ballots share one next state, and skip `on_accept`."""
        if burst[0].command.ballot_in() is not None:
            try:
                self._add_ballots(burst)
                return
            except Exception:  # a bug in a rule: fail only the ballots that meet it
                log.exception("a burst of ballots could not be decided")
        for pending in burst:
            self.add(pending, on_accept)

    def _add_ballots(self, burst: Sequence[PendingCommand]) -> None:
        meeting = self.meeting
        number, at = meeting.number, meeting.at
        outcomes: list[Outcome] = []
        receipts: Receipts = {}
        ballots: list[tuple[BallotEvent, Stamp]] = []
        entries: list[journal.Fields] = []
        sealed: list[SealedBallot | None] = []
        for pending in burst:
            context, command = pending.context, pending.command
            key = context.actor, pending.command_id
            if key in self._receipts:
                outcomes.append(self._receipts[key])
                continue
            try:
                check_permission(meeting, context, command)
                (event,) = command.decide(meeting, context)
            except UserError as error:
                outcomes.append(error)
                continue
            assert isinstance(event, BallotEvent)
            number += 1
            at = max(at, context.now)
            ballots.append((event, Stamp(number, at, context.actor)))
            entries.append((number, at, *key, type(event).__name__, encode_event(event)))
            sealed.append(command.sealed_ballot())
            receipts[key] = receipt = journal.Receipt(number, at)
            outcomes.append(receipt)
        after = apply_ballots(meeting, ballots) if ballots else meeting
        # The batch changes only from here on, when no rule can fail any more.
        self.chain.extend(entries)
        self.meeting = after
        self.events += [event for event, _ in ballots]
        self.ballots += filter(None, sealed)
        self.outcomes += outcomes
        self._receipts.update(receipts)

    def look_up(self, pending: PendingCommand, reason: str) -> None:
        """Take a command's outcome from the journal, or refuse it if it is not there."""
        self.outcomes.append(self.recorded_outcome(pending) or UserError(reason))

    def recorded_outcome(self, pending: PendingCommand) -> Outcome | None:
        """Return the outcome of a command that is in the journal."""
        return self._receipts.get((pending.actor, pending.command_id))

    def _decide(self, pending: PendingCommand, on_accept: AcceptHook) -> Outcome:
        before = self.meeting
        row_count = len(self.chain.rows)
        try:
            at, events = decide(self.meeting, pending.context, pending.command)
            for event in events:
                self._apply(event, at, pending)
            for event in on_accept(self.meeting, pending.actor, pending.command):
                self._apply(event, at, pending)
                events.append(event)
        except SQLAlchemyError, OSError:
            raise  # the whole transaction has failed
        except Exception as error:  # a bug in one rule must not stop the sitting
            self.meeting = before
            self.chain.truncate(row_count)
            if isinstance(error, UserError):
                return error
            log.exception("%s could not be decided", type(pending.command).__name__)
            return UserError("fault")
        self.events.extend(events)
        self.role_changes += ((pending.context, it) for it in role_changes(before, self.meeting))
        if sealed := pending.command.sealed_ballot():
            self.ballots.append(sealed)
        return journal.Receipt(before.number + 1, at)

    def _apply(self, event: Event, at: int, pending: PendingCommand) -> None:
        number = self.meeting.number + 1
        actor = pending.actor
        stamp = Stamp(number, at, actor, self.chain.head.digest.hex())
        self.meeting = apply_event(self.meeting, event, stamp)
        name = type(event).__name__
        body = encode_event(event)
        self.chain.add(journal.Entry(number, at, actor, pending.command_id, name, body))
