"""Who gets a ballot, what the box takes from dishonest voters, and what the database remembers."""

from base64 import b64decode, b64encode

import pytest
from msgspec.structs import replace
from sqlalchemy import delete, select, text
from sqlalchemy.exc import SQLAlchemyError

from db import journal
from db.engine import write
from db.verifiable_tables import encrypted_ballot, voter_credential
from hub.meeting.base import HUB_ACTOR
from hub.meeting.kinds import Choice
from hub.meeting.sitting.suspensions import RecordSuspensions
from hub.meeting.verifiable.encrypted_ballots import (
    MOST_CHALLENGES,
    DropEncryptedBallot,
    SpoilBallot,
)
from hub.meeting.votes.secret_ballots import DropSecretBallot
from hub.meeting.votes.vote_end import CloseVoteByClock, ContinueVote
from hub.verifiable import group
from hub.verifiable.ballots import election_in
from nghitruong.demo.box.voter import Voter, cast
from tests.hub.meeting.sentences import CHAIR
from tests.hub.verifiable.council import MEMBERS, PRESENT, QUESTION, Council
from tests.hub.verifiable.forgeries import PROVER, SEED, flipped, forgeries


@pytest.fixture
def voting(hub):
    return Council(hub).sealed().enrolled().opened()


def dropped(council, ballot):
    return DropEncryptedBallot(vote=council.vote_id, ballot=b64encode(ballot).decode())


def tools(council, who):
    manifest = council.vote.box.manifest
    return election_in(manifest), council.voters[who].secret(manifest)


@pytest.mark.slow
def test_no_forgery_gets_in_and_the_forger_can_still_vote(voting):
    colleagues = b64decode(voting.drop("A5").ballot)
    for name, ballot in forgeries(*tools(voting, "A6"), colleagues).items():
        assert voting.refused("A6", dropped(voting, ballot)) == "box_false_ballot", name
    assert voting.refused("A6", replace(voting.drop("A6"), ballot="phiếu")) == "box_false_ballot"
    tally = voting.cast().closed().counted().vote.tally
    assert (tally.in_favour, tally.against, tally.abstain) == (60, 10, 10)


@pytest.mark.slow
def test_a_box_is_opened_without_a_member_who_was_suspended_meanwhile(voting):
    member = MEMBERS[0]
    voting.ask(HUB_ACTOR, RecordSuspensions(people=(member,)))
    assert voting.refused(member, voting.drop(member)) == "delegate_suspended"
    voting.cast(("for",), [who for who in PRESENT if who != member]).closed()
    assert voting.refused(member, voting.turn(member)) == "delegate_suspended"
    assert voting.counted(MEMBERS[1:]).vote.tally.in_favour == 79


@pytest.mark.slow
def test_a_ballot_that_an_outage_made_late_waits_for_the_chair(voting, monkeypatch):
    ballot, late = voting.drop("A5"), voting.vote.closes_at
    monkeypatch.setattr(voting.hub.clock, "now", lambda: late)
    assert voting.refused("A5", ballot) == "vote_too_late"
    assert voting.refused("A5", ballot, outage_at=late - 1) == "vote_interrupted"
    voting.ask(HUB_ACTOR, CloseVoteByClock(vote=voting.vote_id), outage_at=late - 1)
    voting.ask(CHAIR, ContinueVote(vote=voting.vote_id)).ask("A5", ballot, outage_at=late - 1)
    assert list(voting.vote.given) == ["A5"]


def test_a_point_has_one_encoding_as_in_the_browsers():
    with pytest.raises(group.Unproven):
        group.point(flipped(group.base(5), 255))


def test_no_tracker_credential_or_ciphertext_is_in_the_box_twice(voting):
    first = cast(*tools(voting, "A5"), [1, 0, 0], SEED, PROVER)
    twin = cast(*tools(voting, "A6"), [1, 0, 0], SEED, PROVER)
    election, _ = tools(voting, "A5")
    assert election.ciphertexts(first) == election.ciphertexts(twin)
    assert election.tracker(first) != election.tracker(twin)
    voting.ask("A5", dropped(voting, first))
    for command in (dropped(voting, first), dropped(voting, twin), voting.drop("A5")):
        assert voting.refused("A6", command) == "box_false_ballot"
    assert voting.refused("A5", voting.drop("A6")) == "ballot_already_in_box"


@pytest.mark.slow
def test_each_box_takes_only_its_own_kind_of_ballot(voting):
    encrypted = voting.drop("A5")
    assert encrypted.ballot[:20] not in repr(encrypted)
    clear = DropSecretBallot(vote=voting.vote_id, choice=Choice.FOR)
    assert voting.refused("A5", clear) == "wrong_form"
    assert voting.refused("A5", encrypted, private=False) == "secret_needs_https"
    voting.cast().closed().counted().declared().opened(replace(QUESTION, verifiable=False))
    assert voting.refused("A5", replace(encrypted, vote=voting.vote_id)) == "wrong_form"


@pytest.mark.slow
def test_a_ballot_goes_to_the_newest_tablet_of_each_who_had_one_at_the_opening(hub):
    council = Council(hub).sealed().enrolled(PRESENT[:78])
    lost, council.voters["A5"] = council.voters["A5"], Voter()
    assert tuple(council.enrolled(["A5"]).part["keyless"]) == PRESENT[78:]
    shown = council.opened().enrolled(PRESENT[78:]).part["vote"]
    assert (shown["issued"], tuple(shown["unissued"])) == (78, PRESENT[78:])
    assert not lost.secret(shown["manifest"])
    assert council.refused(PRESENT[79], council.drop("A5")) == "box_no_ballot"
    assert len(council.cast(people=PRESENT[:78]).ballots) == 78


def test_a_credential_is_ones_own_and_for_those_present(hub):
    council, enrol = Council(hub), Voter().enrol()
    assert council.refused("A85", enrol) == "not_entitled"
    assert council.refused("A5", enrol, private=False) == "secret_needs_https"
    assert council.refused("A5", replace(enrol, key="ff" * 32)) == "box_false_key"
    assert council.ask("A5", enrol).refused("A6", enrol) == "box_false_key"


@pytest.mark.slow
def test_a_checked_ballot_is_counted_and_names_nobody(voting):
    spoil, before = SpoilBallot(vote=voting.vote_id), voting.meeting.number
    voting.ask_all([("A5", spoil)] * MOST_CHALLENGES)
    assert voting.part["vote"]["challenges"] == MOST_CHALLENGES
    assert voting.refused("A5", spoil) == "nothing_changed"
    with voting.hub.engine.connect() as connection:
        rows = list(journal.read(connection, voting.number, before))
    assert not any(row.actor == "A5" or b"A5" in row.body for row in rows)


def test_the_files_forget_envelopes_and_whose_credential_is_whose(hub):
    def kept(secrets):
        files = b"".join(file.read_bytes() for file in hub.data.glob("live.sqlite3*"))
        return [one for one in secrets if one.encode() in files]

    council = Council(hub).begun().pledged().dealt().enrolled()
    with hub.engine.connect() as connection:
        secrets = [row.person + row.key for row in connection.execute(select(voter_credential))]
    secrets += [one for who in MEMBERS for one in council.envelopes(who)]
    assert len(kept(secrets)) == 80 + 9
    council.confirmed().opened().settled()
    assert kept(secrets) == []


@pytest.mark.slow
def test_a_ballot_whose_transaction_failed_is_not_in_the_sum(voting):
    trap = (
        "CREATE TRIGGER trap BEFORE INSERT ON encrypted_ballot BEGIN SELECT RAISE(ABORT, ''); END"
    )
    with write(voting.hub.engine) as connection:
        connection.execute(text(trap))
    with pytest.raises(SQLAlchemyError):
        voting.cast(["against"], ["A5"])
    with write(voting.hub.engine) as connection:
        connection.execute(text("DROP TRIGGER trap"))
    assert voting.cast(["for"]).closed().counted().vote.tally.in_favour == 80


@pytest.mark.slow
@pytest.mark.parametrize("then", [Council.closed, Council.settled])
def test_a_box_that_has_lost_a_ballot_is_annulled(voting, then):
    one = voting.cast().ballots[0]
    with write(voting.hub.engine) as connection:
        connection.execute(delete(encrypted_ballot).where(encrypted_ballot.c.ballot == one))
    assert (then(voting).vote.stage, voting.vote.box_lost) == ("annulled", True)
