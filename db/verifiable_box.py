"""The verifiable box: tablets encrypt its ballots, and only the committee's keys open their sum."""

from sqlalchemy import Connection, delete, exists, insert, select

from db.box import Count, MissingKeys
from db.box_keys import BoxLost, BoxName
from db.box_lines import SheetCount
from db.verifiable_tables import encrypted_ballot, in_box, voter_credential
from hub.meeting.base import Event, SealedBallot
from hub.meeting.personnel.sheets import Sheet
from hub.meeting.state.meeting import Meeting
from hub.meeting.verifiable.decryption import BoxClosed
from hub.meeting.verifiable.encrypted_ballots import BallotsIssued, box_of
from hub.meeting.verifiable.key_ceremony import sealing_of
from hub.meeting.verifiable.layout import lines_of
from hub.meeting.verifiable.manifest import manifest_of
from hub.meeting.votes.secret_ballots import BoxLost as LossRecorded
from hub.meeting.votes.votes import frozen_of
from hub.verifiable.ballots import Election, Urn, check_ballot, election_in
from hub.verifiable.group import Unproven
from hub.verifiable.record import counts_of


class VerifiableBox:
    """One vote's `Box` at a given meeting state. `urns` caches the running sum of ballots."""

    def __init__(self, meeting: Meeting, vote: str, urns: dict[bytes, Urn] | None = None) -> None:
        self._meeting = meeting
        self._vote = meeting.votes[vote]
        self._urns = {} if urns is None else urns

    @property
    def _election(self) -> Election:
        return election_in(box_of(self._vote).manifest)

    def open(self, connection: Connection, name: BoxName) -> list[Event]:
        """Put the credentials of those present on the roll, and forget whose each one is."""
        columns = voter_credential.c
        roll = frozen_of(self._vote).roll
        on_roll = (columns.meeting == name.meeting) & columns.person.in_(list(roll))
        rows = connection.execute(select(columns.person, columns.key).where(on_roll))
        keys = {row.person: row.key for row in rows}
        manifest = manifest_of(self._meeting, self._vote, sealing_of(self._meeting), keys.values())
        election_in(manifest)  # fail now if this hub could not check ballots
        connection.execute(delete(voter_credential).where(on_roll))
        voters = tuple(person for person in roll if person in keys)
        return [BallotsIssued(vote=name.vote, voters=voters, manifest=manifest)]

    def check(self, paper: bytes) -> None:
        check_ballot(self._election, paper)

    def seal(self, name: BoxName, paper: bytes) -> bytes:
        """Return the ballot unchanged: the tablet has encrypted it."""
        return paper

    def store(self, connection: Connection, meeting: int, *ballots: SealedBallot) -> None:
        for ballot in ballots:
            name = BoxName(meeting, ballot.vote)
            self.check(ballot.content)
            sealed = self.seal(name, ballot.content)
            self._urn(connection, name).add(sealed)
            row = {"tracker": self._election.tracker(sealed), "ballot": sealed, "filed": False}
            connection.execute(insert(encrypted_ballot), name._asdict() | row)

    def close(self, connection: Connection, name: BoxName) -> list[Event]:
        """Fix the trackers and the one sum that the committee may open."""
        try:
            urn = self._urn(connection, name)
        except Unproven:
            return [LossRecorded(vote=name.vote)]
        self._urns.clear()
        if len(urn.trackers) != len(self._vote.given):
            return [LossRecorded(vote=name.vote)]
        trackers = tuple(sorted(urn.trackers))
        sums = tuple(point.hex() for point in urn.sums)
        return [BoxClosed(vote=name.vote, trackers=trackers, sums=sums)]

    def count(self, connection: Connection, name: BoxName) -> Count | MissingKeys:
        counts = self._counts(name)
        if isinstance(counts, MissingKeys):
            return counts
        in_favour, against, abstain = counts
        return Count(in_favour, against, abstain, self.proof(connection, name))

    def count_sheets(
        self, connection: Connection, name: BoxName, sheet: Sheet
    ) -> SheetCount | MissingKeys:
        counts = self._counts(name)
        if isinstance(counts, MissingKeys):
            return counts
        valid = len(box_of(self._vote).trackers) - counts[0]
        lines = lines_of(sheet, counts, valid)
        return SheetCount(valid, counts[0], lines, self.proof(connection, name))

    def proof(self, connection: Connection, name: BoxName) -> str:
        return box_of(self._vote).digest

    def purge(self, connection: Connection, name: BoxName) -> None:
        """Erase the ballots' arrival order, and the ballots too if the box was never opened."""
        statement = delete(encrypted_ballot).where(in_box(name)).returning(encrypted_ballot)
        rows = sorted(connection.execute(statement), key=lambda row: row.tracker)
        if rows and not box_of(self._vote).missing:
            filed = [row._asdict() | {"filed": True} for row in rows]
            connection.execute(insert(encrypted_ballot), filed)

    def is_lost(self, connection: Connection, name: BoxName) -> bool:
        return len(_trackers(connection, name)) < len(self._vote.given)

    def is_purged(self, connection: Connection, name: BoxName) -> bool:
        unfiled = exists().where(in_box(name), ~encrypted_ballot.c.filed)
        return not connection.scalar(select(unfiled))

    def _counts(self, name: BoxName) -> list[int] | MissingKeys:
        box = box_of(self._vote)
        if box.missing:
            return MissingKeys(
                tuple(trustee for trustee in box.sealing.trustees if trustee not in box.shares)
            )
        try:
            return counts_of(box)
        except Unproven as error:
            raise BoxLost(f"the sums in the box of {name} are no counts") from error

    def _urn(self, connection: Connection, name: BoxName) -> Urn:
        """Return the sum of what is stored: other hubs add ballots, and commits can fail."""
        stored = _trackers(connection, name)
        urn = self._urns.get(self._election.id)
        if urn is None or not urn.trackers <= stored:
            self._urns.clear()
            urn = self._urns[self._election.id] = Urn(self._election)
        columns = encrypted_ballot.c
        for tracker in stored - urn.trackers:  # singly: PostgreSQL drops a writer who is idle
            query = select(columns.ballot).where(in_box(name), columns.tracker == tracker)
            urn.add(connection.execute(query).scalar_one())
        return urn


def _trackers(connection: Connection, name: BoxName) -> set[str]:
    return set(connection.scalars(select(encrypted_ballot.c.tracker).where(in_box(name))).all())
