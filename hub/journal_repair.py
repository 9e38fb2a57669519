"""Repair a journal that has lost acknowledged events, and record the loss.

This happens when a replica that lagged takes over, or an older database file comes back. The
missing rows are put back if the hub has them and nothing else was written in their place. See
docs/decisions/0143-lost-events.md.
"""

import logging
import time
from enum import Enum, auto
from pathlib import Path
from typing import NamedTuple

from sqlalchemy import Connection, Engine, select

from db import journal
from db.audit import audit
from db.box_loss import discard_boxes, find_damaged_boxes
from db.engine import write
from db.journal_connection import JournalConnection
from hub.auth.audit import ActingUser, AuditAction, record_audit
from hub.batch import (
    EMPTY_CHECKPOINT,
    Batch,
    BrokenJournal,
    Checkpoint,
    PendingCommand,
    replay_rows,
)
from hub.clock import Clock, machine_time
from hub.journal_tail import JournalTail, SavedTail, TailHeader, saved_tails, tail_file, write_tail
from hub.meeting.base import HUB_ACTOR, SECOND, CommandContext
from hub.meeting.deadlines import derived_id
from hub.meeting.kinds import Stage
from hub.meeting.sitting.clock_checks import resumed
from hub.meeting.state.loss_state import Loss, LossEffect
from hub.meeting.votes.loss_assessment import Evidence, assess_loss

log = logging.getLogger(__name__)

# With several hubs, the one that knows most goes first: its record of the loss ends the chain
# that another hub's rows would continue.
TURN_SECONDS = 1.5
KEEP_ROWS = 7 * 24 * 3600 * SECOND  # an older tail shrinks to its last row
HUB = ActingUser(HUB_ACTOR, "")


class RepairPending(Exception):
    """The repair must be tried again: it is another hub's turn, or the journal has just changed."""


class TailState(Enum):
    """How a saved tail relates to the database."""

    CONTAINED = auto()
    RESTORED = auto()  # somebody has restored a backup since, so the tail is void
    EVENTS_LOST = auto()
    SESSION_LOST = auto()


def compare_tail(connection: Connection, session: int, tail: SavedTail) -> TailState:
    """Compare a tail with the session's journal."""
    if journal.contains(connection, session, tail.head):
        return TailState.CONTAINED
    if restore_times(connection) - tail.header.restores:
        return TailState.RESTORED
    if journal.contains(connection, session, journal.Head(1, tail.header.first)):
        return TailState.EVENTS_LOST
    return TailState.SESSION_LOST


def restore_times(connection: Connection) -> frozenset[int]:
    """Return when the database was restored from a backup or filled from a copy."""
    query = select(audit.c.at).filter_by(act=AuditAction.RECORD_RESTORED)
    return frozenset(connection.scalars(query))


def record_restore(engine: Engine) -> None:
    """Note that somebody has replaced the database on purpose, which voids every hub's tails."""
    with write(engine) as connection:
        record_audit(connection, AuditAction.RECORD_RESTORED, HUB, "", machine_time())


def sessions_to_repair(engine: Engine, data_dir: Path, now: int) -> list[int]:
    """Check all tails at startup, and return the sessions that have lost events."""
    damaged = []
    for session, tail in saved_tails(data_dir):
        with engine.connect() as connection:
            state = compare_tail(connection, session, tail)
        file = tail_file(data_dir, session)
        if state is TailState.EVENTS_LOST:
            damaged.append(session)
        elif state is TailState.SESSION_LOST:
            with write(engine) as connection:
                _audit_lost_session(connection, session, now)
            file.unlink()
        elif state is TailState.RESTORED:
            file.unlink()
        elif len(tail.rows) > 1 and now - tail.rows[-1].at > KEEP_ROWS:
            write_tail(file, SavedTail(tail.header, tail.rows[-1:]))
    return damaged


def _audit_lost_session(connection: Connection, session: int, now: int) -> None:
    log.error("session %d: the database has lost the whole session", session)
    record_audit(connection, AuditAction.SESSION_LOST, HUB, str(session), now)


class Plan(NamedTuple):
    """A repair: the journal's head now, the rows to put back, and the state after them."""

    stored: journal.Head
    rows: list[journal.Row]
    after: Checkpoint
    evidence: Evidence


class JournalRepairer:
    """Compares one journal with its tail, and repairs it. Runs in the meeting's writer thread."""

    def __init__(self, number: int, tail: JournalTail, clock: Clock, *, shared: bool) -> None:
        self._number = number
        self._tail = tail
        self._clock = clock
        self._shared = shared
        self._waiting: tuple[journal.Head, float] | None = None  # for which loss, and since when

    def follow(self, database: JournalConnection, checkpoint: Checkpoint) -> None:
        """Let the tail end at a checkpoint that was read anew from the journal."""
        tail = self._tail.read()
        head = checkpoint.head
        with database.reading() as connection:
            restores = restore_times(connection)
            if tail and journal.contains(connection, self._number, tail.head):
                header = TailHeader(tail.header.first, restores, tail.header.unchecked_at)
                after = min(tail.head.number, head.number) - 1
            else:
                unchecked_at = None if tail else self._unchecked_at(checkpoint, restores)
                first = journal.digest_at(connection, self._number, 1) or journal.GENESIS
                header, tail, after = (
                    TailHeader(first, restores, unchecked_at),
                    None,
                    head.number - 1,
                )
            rows = list(journal.read(connection, self._number, after))
        rows = [row for row in rows if row.number <= head.number]
        self._tail.begin(header, rows, keep_saved=tail is not None)

    def _unchecked_at(self, checkpoint: Checkpoint, restores: frozenset[int]) -> int | None:
        """Return the time if a real session is running, and was not just restored from a backup."""
        meeting = checkpoint.meeting
        is_running = meeting.session.stage is Stage.OPEN and meeting.mark is None
        was_restored = max(restores, default=0) >= meeting.at
        return self._clock.now() if is_running and not was_restored else None

    def repair(
        self,
        database: JournalConnection,
        seen: Checkpoint | None = None,
        *,
        wrote_last: bool = False,
    ) -> None:
        """Repair the journal if it lacks the tail's last row. Raise RepairPending to be run again.

        `seen` is the state of a hub that kept running, and `wrote_last` that it wrote that row.
        """
        tail = self._tail.read()
        if tail is None:
            return
        with database.reading() as connection:
            state = compare_tail(connection, self._number, tail)
            rows = (
                list(journal.read(connection, self._number))
                if state is TailState.EVENTS_LOST
                else []
            )
        if state is TailState.SESSION_LOST:
            with database.writing() as connection:
                _audit_lost_session(connection, self._number, self._clock.now())
        elif state is TailState.EVENTS_LOST:
            database.drop()  # a long replay would make it look stuck
            plan = self._plan(rows, tail, seen)
            if not plan.evidence.is_recorded:
                self._wait_for_turn(tail.head, plan.evidence, wrote_last=wrote_last)
                with database.writing() as connection:
                    self._write(connection, plan)

    def _plan(self, rows: list[journal.Row], tail: SavedTail, seen: Checkpoint | None) -> Plan:
        missing = _missing_rows(rows, tail.rows)
        shared_rows = missing[0].number - 1 if missing else 0
        fork, _ = replay_rows(self._number, EMPTY_CHECKPOINT, rows[:shared_rows])
        stored, _ = replay_rows(self._number, fork, rows[shared_rows:])
        try:
            known = replay_rows(self._number, fork, missing)[0] if missing else seen
        except BrokenJournal:  # the tail's file is damaged
            known, missing = seen, []
        restores = bool(missing) and fork.head == stored.head
        evidence = Evidence(
            stored=stored.meeting,
            known=known.meeting if known else None,
            last=tail.rows[-1].number,
            until=tail.rows[-1].at,
            restores=restores,
            certain=seen is not None,
        )
        if known and restores:
            return Plan(stored.head, missing, known, evidence)
        return Plan(stored.head, [], stored, evidence)

    def _wait_for_turn(self, lost: journal.Head, evidence: Evidence, *, wrote_last: bool) -> None:
        """Raise RepairPending while another hub, which may know more, can still go first."""
        turn = 2
        if evidence.restores and evidence.certain:
            turn = 0 if wrote_last else 1
        if self._waiting is None or self._waiting[0] != lost:
            self._waiting = lost, time.monotonic()
        if self._shared and time.monotonic() - self._waiting[1] < turn * TURN_SECONDS:
            raise RepairPending

    def _write(self, connection: Connection, plan: Plan) -> None:
        """Put the rows back and record the loss, in one transaction."""
        if journal.head(connection, self._number) != plan.stored:
            raise RepairPending
        meeting = plan.after.meeting
        command = assess_loss(plan.evidence, find_damaged_boxes(connection, self._number, meeting))
        now = self._clock.now()
        context = CommandContext(HUB_ACTOR, max(resumed(meeting, now), plan.evidence.until))
        command_id = derived_id("loss", plan.after.head.digest.hex())
        batch = Batch(plan.after, {})
        batch.add(PendingCommand(context, command_id, command, lambda _: None))
        journal.append(connection, self._number, [*plan.rows, *batch.chain.rows])
        discard_boxes(connection, self._number, meeting, command.boxes)
        # The audit entries of losses among the rows went back with the database.
        earlier = meeting.losses[len(plan.evidence.stored.losses) :]
        entries = [(recorded.at, _audit_detail(recorded.loss)) for recorded in earlier]
        for at, detail in [*entries, (now, _audit_detail(command.loss))]:
            record_audit(connection, AuditAction.EVENTS_LOST, HUB, str(self._number), at, **detail)
        log.error(
            "session %d: the journal lost events; %d were put back", self._number, len(plan.rows)
        )


def _missing_rows(stored: list[journal.Row], tail: list[journal.Row]) -> list[journal.Row]:
    """Return the tail's rows after the last stored one that they continue, or none."""
    digests = [journal.GENESIS, *(row.digest for row in stored)]
    for index, row in reversed(list(enumerate(tail))):
        follows = row.number <= len(digests)
        if follows and journal.digest_of(digests[row.number - 1], row, row.salt) == row.digest:
            return tail[index:]
    return []


def _audit_detail(loss: Loss) -> dict[str, int | bool]:
    unrestored = [lost for lost in loss.votes if lost.effect is not LossEffect.RESTORED]
    return {
        "events_restored": loss.restored,
        "votes_affected": len(unrestored),
        "ballots_lost": sum(len(lost.voters) for lost in unrestored),
        "not_recountable": sum(lost.unboxed for lost in loss.votes),
        "extent_known": loss.certain,
    }
