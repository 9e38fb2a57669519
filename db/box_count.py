"""Count and purge ballot boxes after a vote. Every step is safe to repeat after a crash."""

from sqlalchemy import Connection, Engine, select

from db.box import Box, Count, MissingKeys, sealed_ballot
from db.box_keys import BoxLost, BoxName, KeyStore
from db.box_lines import SheetCount
from db.engine import truncate_wal, write
from db.verifiable_box import VerifiableBox
from db.verifiable_tables import encrypted_ballot
from hub.meeting.base import Command
from hub.meeting.kinds import Form, VoteStage
from hub.meeting.personnel.sheet_ballots import RecordSheets
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.secret_ballots import RecordCount, ReportBoxLost
from hub.meeting.votes.votes import OVER

COUNTED = OVER | {VoteStage.CLOSED}


def finalize_boxes(secret_box: Box, engine: Engine, number: int, meeting: Meeting) -> list[Command]:
    """Count closed boxes, purge counted or annulled ones, and return the commands to submit.

    Called at startup and after each commit that closes or annuls a secret vote. A count is durable,
    and its key destroyed, before it is reported. Another call reports the same count.
    """
    commands: list[Command] = []
    for vote in meeting.votes.values():
        if vote.form is not Form.SECRET:
            continue
        name = BoxName(number, vote.id)
        box: Box = VerifiableBox(meeting, vote.id) if vote.box else secret_box
        if vote.stage is VoteStage.OPEN:
            commands.extend(_report_if_lost(box, engine, name, vote))
        elif vote.stage is VoteStage.COUNTING:
            commands.extend(_count_and_purge(box, engine, name, vote))
        elif vote.stage in COUNTED:
            _purge(box, engine, name)
    if meeting.sealing is not None:  # credentials, envelopes and the ballots' order were deleted
        truncate_wal(engine)
    return commands


def sessions_to_finalize(keys: KeyStore, engine: Engine) -> set[int]:
    """Return the sessions in which a stopped hub left keys or unpurged ballots."""
    with engine.connect() as connection:
        sealed = connection.scalars(select(sealed_ballot.c.meeting).distinct())
        columns = encrypted_ballot.c
        unfiled = connection.scalars(select(columns.meeting).where(~columns.filed).distinct())
        return {name.meeting for name in keys.at(connection).names()}.union(sealed, unfiled)


def _report_if_lost(box: Box, engine: Engine, name: BoxName, vote: Vote) -> list[Command]:
    with engine.connect() as connection:
        lost = box.is_lost(connection, name)
    return [ReportBoxLost(room=vote.room, vote=vote.id)] if lost else []


def _count_and_purge(box: Box, engine: Engine, name: BoxName, vote: Vote) -> list[Command]:
    try:
        with write(engine) as connection:
            count = _count(box, connection, name, vote)
            if isinstance(count, MissingKeys):
                return []  # nothing to report until the keys arrive
            if count.ballots != len(vote.given):
                raise BoxLost(f"{count.ballots} ballots in the box of {name}, not as many given")
    except BoxLost:
        return [ReportBoxLost(room=vote.room, vote=vote.id)]
    _purge(box, engine, name)
    return [_record_command(vote, count)]


def _count(
    box: Box, connection: Connection, name: BoxName, vote: Vote
) -> Count | SheetCount | MissingKeys:
    if vote.sheet is not None:
        return box.count_sheets(connection, name, vote.sheet)
    return box.count(connection, name)


def _record_command(vote: Vote, count: Count | SheetCount) -> Command:
    """Return the command that records a count."""
    if isinstance(count, SheetCount):
        return RecordSheets(
            room=vote.room,
            vote=vote.id,
            valid=count.valid,
            invalid=count.invalid,
            lines=count.lines,
            proof=count.proof,
        )
    return RecordCount(
        room=vote.room,
        vote=vote.id,
        in_favour=count.in_favour,
        against=count.against,
        abstain=count.abstain,
        proof=count.proof,
    )


def _purge(box: Box, engine: Engine, name: BoxName) -> None:
    with engine.connect() as connection:
        if box.is_purged(connection, name):
            return
    with write(engine) as connection:
        box.purge(connection, name)
