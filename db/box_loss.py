"""Find and empty the ballot boxes that lost rows together with the journal."""

from collections.abc import Collection

from sqlalchemy import Connection, Table, delete, func, insert, select

from db.box import counted_ballot, sealed_ballot
from db.box_lines import counted_line
from db.verifiable_tables import encrypted_ballot, key_envelope, voter_credential
from hub.meeting.kinds import Form, VoteStage
from hub.meeting.state.box_state import SealingStage
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote

BOX_TABLES = (sealed_ballot, counted_ballot, counted_line, encrypted_ballot)


def find_damaged_boxes(connection: Connection, number: int, meeting: Meeting) -> list[str]:
    """Return the secret votes whose stored ballots are not those that the journal speaks of."""
    return [
        vote.id
        for vote in meeting.votes.values()
        if vote.form is Form.SECRET and vote.given and not vote.box_discarded
        if not _is_intact(connection, number, vote)
    ]


def _is_intact(connection: Connection, number: int, vote: Vote) -> bool:
    def count(table: Table) -> int:
        query = select(func.count()).where(table.c.meeting == number, table.c.vote == vote.id)
        return connection.execute(query).scalar_one()

    was_opened = not vote.box.missing if vote.box else vote.is_counted
    if vote.stage is VoteStage.ANNULLED and not was_opened:
        return True  # its ballots are deleted anyway
    if vote.box:
        return count(encrypted_ballot) == len(vote.given)
    if count(counted_ballot) or count(counted_line):
        return True  # a box is counted whole, in one transaction
    return not vote.is_counted and count(sealed_ballot) == len(vote.given)


def discard_boxes(
    connection: Connection, number: int, meeting: Meeting, votes: Collection[str]
) -> None:
    """Delete the ballots of these votes, and key material that may be out of step with the journal.

    A secret box's key is destroyed by `finalize_boxes`, as after every vote.
    """
    for table in BOX_TABLES:
        connection.execute(delete(table).where(table.c.meeting == number, table.c.vote.in_(votes)))
    for vote in votes:
        store_bare_trackers(connection, number, meeting.votes[vote])
    connection.execute(delete(voter_credential).where(voter_credential.c.meeting == number))
    in_transit = (SealingStage.DEALING, SealingStage.CONFIRMING)
    if meeting.sealing is None or meeting.sealing.stage not in in_transit:
        connection.execute(delete(key_envelope).where(key_envelope.c.meeting == number))


def store_bare_trackers(connection: Connection, number: int, vote: Vote) -> None:
    """Give each tracker of an opened verifiable box an empty ballot, which says that it is gone."""
    trackers = vote.box.trackers if vote.box and not vote.box.missing else ()
    rows = [
        {"meeting": number, "vote": vote.id, "tracker": tracker, "filed": True, "ballot": b""}
        for tracker in trackers
    ]
    if rows:
        connection.execute(insert(encrypted_ballot), rows)
