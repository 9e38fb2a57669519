"""What the hub does with secret boxes outside a vote's own transactions; a kill repeats it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from db.box import Box, Count, Waiting, sealed_ballot
from db.box_keys import BoxLost, BoxName
from db.box_lines import SheetCount
from db.engine import empty_log, write
from db.verifiable_box import VerifiableBox
from db.verifiable_tables import encrypted_ballot
from hub.meeting.kinds import Form, VoteStage
from hub.meeting.personnel.sheet_ballots import RecordSheets
from hub.meeting.votes.secret_ballots import RecordCount, ReportBoxLost
from hub.meeting.votes.votes import OVER

if TYPE_CHECKING:
    from sqlalchemy import Connection, Engine

    from db.box_keys import Keys
    from hub.meeting.base import Command
    from hub.meeting.state.meeting import Meeting
    from hub.meeting.state.vote_state import Vote

COUNTED = OVER | {VoteStage.CLOSED}


def settle(sealed: Box, engine: Engine, number: int, meeting: Meeting) -> list[Command]:
    """Count what waits for it, destroy what is counted or annulled; return what the hub must ask.

    Called when a hub starts and after every commit that closed or annulled a secret vote. A count
    is durable, and its key destroyed, before the hub tells it; asked again, it is told again.
    """
    told: list[Command] = []
    for vote in meeting.votes.values():
        if vote.form is not Form.SECRET:
            continue
        name = BoxName(number, vote.id)
        box: Box = VerifiableBox(meeting, vote.id) if vote.box else sealed
        if vote.stage is VoteStage.OPEN:
            told.extend(_lost(box, engine, name, vote))
        elif vote.stage is VoteStage.COUNTING:
            told.extend(_counted(box, engine, name, vote))
        elif vote.stage in COUNTED:
            _burn(box, engine, name)
    if meeting.sealing is not None:  # credentials, envelopes and the ballots' order were deleted
        empty_log(engine)
    return told


def unsettled(keys: Keys, engine: Engine) -> set[int]:
    """Return the sessions that have a key or sealed ballots: a hub was stopped over them."""
    with engine.connect() as connection:
        sealed = connection.scalars(select(sealed_ballot.c.meeting).distinct())
        at = encrypted_ballot.c
        unfiled = connection.scalars(select(at.meeting).where(~at.filed).distinct())
        return {name.meeting for name in keys.at(connection).names()}.union(sealed, unfiled)


def _lost(box: Box, engine: Engine, name: BoxName, vote: Vote) -> list[Command]:
    with engine.connect() as connection:
        lost = box.is_lost(connection, name)
    return [ReportBoxLost(room=vote.room, vote=vote.id)] if lost else []


def _counted(box: Box, engine: Engine, name: BoxName, vote: Vote) -> list[Command]:
    try:
        with write(engine) as connection:
            count = _opened(box, connection, name, vote)
            if isinstance(count, Waiting):
                return []  # closed, waiting for keys: nothing is said until they have come
            if count.ballots != len(vote.given):
                raise BoxLost(f"{count.ballots} ballots in the box of {name}, not as many given")
    except BoxLost:
        return [ReportBoxLost(room=vote.room, vote=vote.id)]
    _burn(box, engine, name)
    return [_told(vote, count)]


def _opened(
    box: Box, connection: Connection, name: BoxName, vote: Vote
) -> Count | SheetCount | Waiting:
    if vote.sheet is not None:
        return box.count_sheets(connection, name, vote.sheet)
    return box.count(connection, name)


def _told(vote: Vote, count: Count | SheetCount) -> Command:
    """Return what the hub asks to have recorded of an opened box."""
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


def _burn(box: Box, engine: Engine, name: BoxName) -> None:
    with engine.connect() as connection:
        if box.is_burnt(connection, name):
            return
    with write(engine) as connection:
        box.burn(connection, name)
