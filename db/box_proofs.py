"""Check the proofs in an accepted command, and store the data that no event may hold.

This runs in the journal's transaction, and always refuses before it writes.
"""

from base64 import b64decode

from sqlalchemy import Connection, delete, exists, insert, select

from db.box_keys import BoxName
from db.verifiable_box import VerifiableBox
from db.verifiable_tables import key_envelope, voter_credential
from hub.errors import UserError
from hub.meeting.base import Command, Event, SealedBallot
from hub.meeting.state.box_state import Sealing, SealingStage
from hub.meeting.state.meeting import Meeting
from hub.meeting.verifiable import key_ceremony as keys
from hub.meeting.verifiable.decryption import TurnKey
from hub.meeting.verifiable.encrypted_ballots import DropEncryptedBallot, EnrolCredential, box_of
from hub.meeting.verifiable.manifest import sealing_context
from hub.meeting.votes.vote_end import CloseVote, CloseVoteByClock
from hub.meeting.votes.vote_start import OpenVote
from hub.verifiable import group
from hub.verifiable.ballots import Urn, election_in
from hub.verifiable.keys import check_dealing, check_share
from hub.verifiable.record import sums_of


class ProofChecker:
    """Handles one session's verifiable boxes, in its writer thread."""

    def __init__(self, number: int) -> None:
        self._number = number
        self._urns: dict[bytes, Urn] = {}

    def accept(
        self, connection: Connection, after: Meeting, actor: str, command: Command
    ) -> list[Event]:
        """Return what the box adds to a command's events, or raise UserError."""
        match command:
            case OpenVote(vote=vote) if after.votes[vote].verifiable:
                return self._box(after, vote).open(connection, BoxName(self._number, vote))
            case CloseVote(vote=vote) | CloseVoteByClock(vote=vote) if after.votes[vote].box:
                return self._box(after, vote).close(connection, BoxName(self._number, vote))
            case DropEncryptedBallot():
                self._store_ballot(connection, after, command)
        try:
            self._handle_key_command(connection, after, actor, command)
        except group.Unproven as error:
            raise UserError("box_false_key") from error
        return []

    def _box(self, meeting: Meeting, vote: str) -> VerifiableBox:
        return VerifiableBox(meeting, vote, self._urns)

    def _store_ballot(
        self, connection: Connection, after: Meeting, command: DropEncryptedBallot
    ) -> None:
        try:
            ballot = SealedBallot(command.vote, b64decode(command.ballot, validate=True))
            self._box(after, command.vote).store(connection, self._number, ballot)
        except ValueError as error:
            raise UserError("box_false_ballot") from error

    def _handle_key_command(
        self, connection: Connection, after: Meeting, actor: str, command: Command
    ) -> None:
        match command:
            case EnrolCredential():
                self._enrol(connection, actor, command.key)
            case keys.BeginSealing():
                group.sodium()
                self._delete_envelopes(connection, after)
            case keys.PledgeKey():
                group.points([command.exchange])
            case keys.DealKey():
                self._deal(connection, keys.sealing_of(after), actor, command)
            case keys.ConfirmKey() | keys.RejectSealing() | keys.DischargeKeys():
                self._delete_envelopes(connection, after)
            case TurnKey():
                box = box_of(after.votes[command.vote])
                election = election_in(box.manifest)
                check_share(election.id, election.committee, sums_of(box), command.share)

    def _enrol(self, connection: Connection, person: str, key: str) -> None:
        group.points([key])
        columns = voter_credential.c
        in_meeting = columns.meeting == self._number
        if connection.scalar(
            select(exists().where(in_meeting, columns.key == key, columns.person != person))
        ):
            raise group.Unproven("somebody else's key")
        connection.execute(delete(voter_credential).where(in_meeting, columns.person == person))
        row = {"meeting": self._number, "person": person, "key": key}
        connection.execute(insert(voter_credential), row)

    def _deal(
        self, connection: Connection, sealing: Sealing, member: str, command: keys.DealKey
    ) -> None:
        position = sealing.place_of(member)
        check_dealing(sealing_context(sealing), position, len(sealing.trustees), command.dealing)
        rows = [
            {
                "meeting": self._number,
                "recipient": recipient,
                "sender": position,
                "envelope": envelope,
            }
            for recipient, envelope in zip(sealing.trustees, command.envelopes, strict=True)
        ]
        connection.execute(insert(key_envelope), rows)

    def _delete_envelopes(self, connection: Connection, after: Meeting) -> None:
        if keys.sealing_of(after).stage is not SealingStage.CONFIRMING:
            connection.execute(delete(key_envelope).where(key_envelope.c.meeting == self._number))
