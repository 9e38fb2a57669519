"""Read the journal, decide commands and append their events, in a meeting's writer thread.

Everything here may block on the database. Nothing here touches the event loop.
"""

from collections.abc import Callable, Sequence
from functools import partial
from time import perf_counter
from typing import TYPE_CHECKING, Concatenate

from sqlalchemy import Connection, Engine

from db import journal
from db.box_proofs import ProofChecker
from db.journal_connection import JournalConnection
from hub.auth.audit import ActingUser, record_roles
from hub.auth.given_roles import note_given
from hub.batch import (
    EMPTY_CHECKPOINT,
    Batch,
    BrokenJournal,
    Checkpoint,
    JournalDiverged,
    PendingCommand,
    replay_rows,
    split_bursts,
)
from hub.meeting.base import Command, Event
from hub.meeting.state.meeting import Meeting
from hub.role_changes import cause_of

if TYPE_CHECKING:
    from hub.journal_repair import JournalRepairer


type Check = Callable[[Meeting, Command], None]
type StoreBallots = Callable[Concatenate[Connection, int, ...], None]
type Publish = Callable[[int, Sequence[journal.Row]], None]


def append_batch(connection: Connection, number: int, batch: Batch) -> None:
    """Append a batch's rows to a meeting's journal, and note the roles that they change."""
    journal.append(connection, number, batch.chain.rows)
    for context, change in batch.role_changes:
        person, before, after = change
        user = ActingUser(context.requested_by or context.actor, context.address)
        detail = {"meeting": number}
        together = (other for sent, other in batch.role_changes if sent is context)
        if context.causes and (cause := cause_of(change, together, context.causes)):
            user, detail["asked_at"] = ActingUser(cause.actor, cause.address), cause.at
        record_roles(connection, user, person, context.now, before, after, **detail)
        if batch.meeting.host is None:  # a body's staff are those of the council
            note_given(connection, number, change, context.now)


class JournalWriter:
    """Reads and writes one meeting's journal, one transaction at a time."""

    def __init__(
        self,
        number: int,
        engine: Engine,
        store_ballots: StoreBallots,
        publish: Publish,
        check: Check = lambda *_: None,
    ) -> None:
        self._number = number
        self._connection = JournalConnection(engine, number)
        self._store_ballots = store_ballots
        self._proofs = ProofChecker(number)
        self._publish = publish
        self._check = check
        self._written: journal.Head | None = None

    def write(self, checkpoint: Checkpoint, commands: Sequence[PendingCommand]) -> Batch:
        """Decide and append in one transaction, then publish the rows to other hubs.

        If the commit raises, the rows may or may not be in the journal.
        """
        began = perf_counter()
        with self._connection.writing() as connection:
            batch = self._catch_up(connection, checkpoint, commands)
            for burst in split_bursts(commands):
                batch.add_burst(burst, partial(self._accept, connection, batch.meeting))
            self._store_ballots(connection, self._number, *batch.ballots)
            append_batch(connection, self._number, batch)
        batch.began = began
        batch.committed = perf_counter()
        if batch.chain.rows:
            self._written = batch.chain.head
            self._publish(self._number, batch.chain.rows)
        return batch

    def read(self, checkpoint: Checkpoint, _commands: Sequence[PendingCommand] = ()) -> Batch:
        """Read what other hubs have written since the checkpoint."""
        with self._connection.reading() as connection:
            return self._catch_up(connection, checkpoint, ())

    def load(self, checkpoint: Checkpoint, repairer: JournalRepairer) -> Checkpoint:
        """Repair the journal if it lost events while the hub was off, and read it to its end."""
        repairer.repair(self._connection)
        latest = self.read(checkpoint).checkpoint
        repairer.follow(self._connection, latest)
        return latest

    def recover(
        self,
        checkpoint: Checkpoint,
        commands: Sequence[PendingCommand],
        reason: str,
        repairer: JournalRepairer,
    ) -> Batch:
        """After a failed append, look up the commands and refuse the missing ones with `reason`.

        Takes the meeting's lock on a new connection, so an append still in progress ends first.
        A journal that has lost events is repaired, and then read from the start.
        """
        self._connection.drop()
        try:
            with self._connection.writing() as connection:
                batch = self._catch_up(connection, checkpoint, commands)
        except JournalDiverged:
            wrote_last = self._written == checkpoint.head
            repairer.repair(self._connection, checkpoint, wrote_last=wrote_last)
            with self._connection.reading() as connection:
                batch = self._catch_up(connection, EMPTY_CHECKPOINT, commands)
            repairer.follow(self._connection, batch.checkpoint)
            batch.reloaded = True
        for pending in commands:
            batch.look_up(pending, reason)
        return batch

    def close(self) -> None:
        """Close the connection."""
        self._connection.drop()

    def _accept(
        self, connection: Connection, before: Meeting, after: Meeting, actor: str, command: Command
    ) -> list[Event]:
        """Run the checks that need data outside the journal, after the rules have accepted."""
        self._check(before, command)
        return self._proofs.accept(connection, after, actor, command)

    def _catch_up(
        self, connection: Connection, checkpoint: Checkpoint, commands: Sequence[PendingCommand]
    ) -> Batch:
        """Read the rows after the checkpoint. Raise JournalDiverged if the journal lacks it."""
        ids = {pending.command_id for pending in commands}
        head, receipts = journal.head_and_receipts(connection, self._number, ids)
        if head == checkpoint.head:
            return Batch(checkpoint, receipts)
        rows = list(journal.read(connection, self._number, checkpoint.head.number))
        try:
            latest, events = replay_rows(self._number, checkpoint, rows)
        except BrokenJournal:
            if journal.contains(connection, self._number, checkpoint.head):
                raise
            raise JournalDiverged from None
        if not rows:
            raise JournalDiverged
        batch = Batch(latest, receipts, events)
        batch.rows_read = rows
        return batch
