"""Read the journal, decide commands and append their events, in a meeting's writer thread.

Everything here may block on the database. Nothing here touches the event loop.
"""

from __future__ import annotations

from functools import partial
from time import perf_counter
from typing import TYPE_CHECKING, Concatenate

from db import journal
from db.box_proofs import ProofChecker
from db.journal_connection import JournalConnection
from hub.auth.audit import ActingUser, record_roles
from hub.batch import (
    EMPTY_CHECKPOINT,
    Batch,
    BrokenJournal,
    Checkpoint,
    PendingCommand,
    replay_rows,
    split_bursts,
)

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from sqlalchemy import Connection, Engine

    from hub.batch import Receipts
    from hub.meeting.base import Command, Event
    from hub.meeting.state.meeting import Meeting

    Check = Callable[[Meeting, Command], None]
    StoreBallots = Callable[Concatenate[Connection, int, ...], None]
    Publish = Callable[[int, Sequence[journal.Row]], None]


def append_batch(connection: Connection, number: int, batch: Batch) -> None:
    """Append a batch's rows to a meeting's journal, and audit the roles that they change."""
    journal.append(connection, number, batch.chain.rows)
    for context, (person, before, after) in batch.role_changes:
        user = ActingUser(context.actor, context.address)
        record_roles(connection, user, person, context.now, before, after, meeting=number)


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
            self._publish(self._number, batch.chain.rows)
        return batch

    def read(self, checkpoint: Checkpoint, _commands: Sequence[PendingCommand] = ()) -> Batch:
        """Read what other hubs have written since the checkpoint."""
        with self._connection.reading() as connection:
            return self._catch_up(connection, checkpoint, ())

    def recover(
        self, checkpoint: Checkpoint, commands: Sequence[PendingCommand], reason: str
    ) -> Batch:
        """After a failed append, look up the commands and refuse the missing ones with `reason`.

        Takes the meeting's lock on a new connection, so an append still in progress ends first.
        """
        self._connection.drop()
        with self._connection.writing() as connection:
            batch = self._catch_up(connection, checkpoint, commands)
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
        ids = {pending.command_id for pending in commands}
        head, receipts = journal.head_and_receipts(connection, self._number, ids)
        if head == checkpoint.head:
            return Batch(checkpoint, receipts)
        try:
            latest, events = self._replay(connection, checkpoint)
        except BrokenJournal:
            latest = checkpoint
            events = []
        # More rows may have arrived since the head was read.
        if latest.head == head or (events and latest.head.number > head.number):
            return Batch(latest, receipts, events)
        return self._reload(connection, receipts)

    def _reload(self, connection: Connection, receipts: Receipts) -> Batch:
        """Replay the journal from the start, because it does not continue from our checkpoint."""
        latest, _ = self._replay(connection, EMPTY_CHECKPOINT)
        batch = Batch(latest, receipts)
        batch.reloaded = True
        return batch

    def _replay(
        self, connection: Connection, checkpoint: Checkpoint
    ) -> tuple[Checkpoint, list[Event]]:
        rows = journal.read(connection, self._number, checkpoint.head.number)
        return replay_rows(self._number, checkpoint, rows)
