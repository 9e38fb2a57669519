"""Checks the proofs in a command that the rules have accepted, and stores what no event may hold.

It works in the journal's own transaction. Whatever it refuses, it refuses before it has written.
"""

from __future__ import annotations

from base64 import b64decode
from typing import TYPE_CHECKING

from sqlalchemy import delete, exists, insert, select

from db.box_keys import BoxName
from db.verifiable_box import VerifiableBox
from db.verifiable_tables import key_envelope, voter_credential
from hub.meeting.base import Refused, SealedBallot
from hub.meeting.state.box_state import SealingStage
from hub.meeting.verifiable import sealing as keys
from hub.meeting.verifiable.casting import DropEncryptedBallot, EnrolCredential, box_of
from hub.meeting.verifiable.manifest import sealing_context
from hub.meeting.verifiable.unlocking import TurnKey
from hub.meeting.votes.vote_closing import CloseVote, CloseVoteByClock
from hub.meeting.votes.vote_opening import OpenVote
from hub.verifiable import group
from hub.verifiable.ballots import election_in
from hub.verifiable.keys import check_dealing, check_share
from hub.verifiable.record import sums_of

if TYPE_CHECKING:
    from sqlalchemy import Connection

    from hub.meeting.base import Command, Event
    from hub.meeting.state.box_state import Sealing
    from hub.meeting.state.meeting import Meeting
    from hub.verifiable.ballots import Urn


class Custody:
    """The verifiable boxes of one session, for its one writer."""

    def __init__(self, number: int) -> None:
        self._number = number
        self._urns: dict[bytes, Urn] = {}

    def take(
        self, connection: Connection, after: Meeting, actor: str, command: Command
    ) -> list[Event]:
        """Return what the box adds to a command's events, or raise Refused."""
        match command:
            case OpenVote(vote=vote) if after.votes[vote].verifiable:
                return self._box(after, vote).open(connection, BoxName(self._number, vote))
            case CloseVote(vote=vote) | CloseVoteByClock(vote=vote) if after.votes[vote].box:
                return self._box(after, vote).close(connection, BoxName(self._number, vote))
            case DropEncryptedBallot():
                self._drop(connection, after, command)
        try:
            self._take_key(connection, after, actor, command)
        except group.Unproven as false:
            raise Refused("box_false_key") from false
        return []

    def _box(self, meeting: Meeting, vote: str) -> VerifiableBox:
        return VerifiableBox(meeting, vote, self._urns)

    def _drop(self, connection: Connection, after: Meeting, command: DropEncryptedBallot) -> None:
        try:
            ballot = SealedBallot(command.vote, b64decode(command.ballot, validate=True))
            self._box(after, command.vote).give(connection, self._number, ballot)
        except ValueError as false:
            raise Refused("box_false_ballot") from false

    def _take_key(
        self, connection: Connection, after: Meeting, actor: str, command: Command
    ) -> None:
        match command:
            case EnrolCredential():
                self._enrol(connection, actor, command.key)
            case keys.BeginSealing():
                group.sodium()
                self._shred(connection, after)
            case keys.PledgeKey():
                group.points([command.exchange])
            case keys.DealKey():
                self._deal(connection, keys.sealing_of(after), actor, command)
            case keys.ConfirmKey() | keys.RejectSealing() | keys.DischargeKeys():
                self._shred(connection, after)
            case TurnKey():
                box = box_of(after.votes[command.vote])
                election = election_in(box.manifest)
                check_share(election.id, election.committee, sums_of(box), command.share)

    def _enrol(self, connection: Connection, person: str, key: str) -> None:
        group.points([key])
        at = voter_credential.c
        here = at.meeting == self._number
        if connection.scalar(select(exists().where(here, at.key == key, at.person != person))):
            raise group.Unproven("somebody else's key")
        connection.execute(delete(voter_credential).where(here, at.person == person))
        row = {"meeting": self._number, "person": person, "key": key}
        connection.execute(insert(voter_credential), row)

    def _deal(
        self, connection: Connection, sealing: Sealing, member: str, command: keys.DealKey
    ) -> None:
        place = sealing.place_of(member)
        check_dealing(sealing_context(sealing), place, len(sealing.trustees), command.dealing)
        rows = [
            {"meeting": self._number, "recipient": to, "sender": place, "envelope": envelope}
            for to, envelope in zip(sealing.trustees, command.envelopes, strict=True)
        ]
        connection.execute(insert(key_envelope), rows)

    def _shred(self, connection: Connection, after: Meeting) -> None:
        if keys.sealing_of(after).stage is not SealingStage.CONFIRMING:
            connection.execute(delete(key_envelope).where(key_envelope.c.meeting == self._number))
