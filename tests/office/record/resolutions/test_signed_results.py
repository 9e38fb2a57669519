"""A signature in the office's database ends the time for annulling and repeating."""

import pytest
from sqlalchemy import create_engine

from hub.errors import UserError
from hub.meeting.sitting.sittings import CloseSession, CloseSitting
from hub.meeting.state.vote_state import THE_DRAFT
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote, RepeatVote
from nghitruong.app.signed_results import refuse_signed
from office.kit.changes import change
from office.outgoing import operations
from office.outgoing.series import RESOLUTION
from office.outgoing.tables import outgoing
from office.record.resolutions.store import HUB, get_or_create_resolution, store_text
from tests.hub.meeting.votes.test_effective_results import ON_FEES, WHY, Council

CLOSING = CloseSitting(sitting="B1"), CloseSession()


def refusal(office, hall, command):
    try:
        return refuse_signed(office, 1, hall.meeting, command)
    except UserError as refused:
        return refused.reason


def add_paper(office, subject, state):
    values = {"series": RESOLUTION, "title": "Văn bản", "session": 1, "subject": subject}
    with change(office, HUB, 1) as tx:
        tx.update(outgoing, operations.enter(tx, values, "S1"), state=state)


@pytest.mark.both_databases
def test_only_the_result_that_a_signed_resolution_rests_on_is_final(office_db):
    hall = Council()
    first = hall.listed()
    replaced, both = (
        AnnulVote(vote=one, reason=WHY) for one in (first, hall.decide(RepeatVote(vote=first)))
    )
    again, other = (
        hall.do(ON_FEES),
        hall.do(PrepareVote(title="Nghị quyết", item="roads", about=THE_DRAFT)),
    )
    for state in ("signing", "returned", "annulled"):
        add_paper(office_db, "resolution:1:fees", state)
    assert refusal(office_db, hall, both) is None
    add_paper(office_db, "resolution:1:fees", "signed")
    for preparing in (ON_FEES, RepeatVote(vote=both.vote)):
        assert refusal(office_db, hall, preparing) == "resolution_signed"
    commands = both, OpenVote(vote=again), DeclareResult(vote=again), OpenVote(vote=other), replaced
    assert [refusal(office_db, hall, one) for one in commands] == [
        *["resolution_signed"] * 3,
        None,
        None,
    ]


def test_signed_minutes_make_a_result_without_a_resolution_final(office_db):
    hall = Council()
    votes = hall.decide(ON_FEES), hall.decide(PrepareVote(title="Nghỉ giải lao"))
    draft, other = (AnnulVote(vote=one, reason=WHY) for one in votes)
    hall.do(*CLOSING)
    with change(office_db, HUB, 1) as tx:
        store_text(tx.connection, get_or_create_resolution(tx, 1, "fees").id, basis="adopted")
    assert refusal(office_db, hall, other) is None
    add_paper(office_db, "minutes:1", "issued")
    assert [refusal(office_db, hall, one) for one in (draft, other)] == [None, "minutes_signed"]


def test_an_unreadable_office_does_not_stop_a_sitting(tmp_path):
    hall, office = Council(), create_engine(f"sqlite:///{tmp_path}/missing/office.db")
    annul = AnnulVote(vote=hall.decide(ON_FEES), reason=WHY)
    assert refusal(office, hall, annul) is None
    hall.do(*CLOSING)
    assert refusal(office, hall, annul) == "signatures_unknown"
