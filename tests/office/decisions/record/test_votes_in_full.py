"""The minutes tell an election's list and rounds, and what happened during a vote."""

import pytest
from msgspec.structs import replace

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.base import HUB_ACTOR, SECOND
from hub.meeting.kinds import AttendanceKind, Form, SubjectKind
from hub.meeting.personnel.election_ballots import PrepareElection
from hub.meeting.personnel.elections import (
    CloseCandidates,
    Nominate,
    PlanElection,
    WithdrawCandidate,
)
from hub.meeting.personnel.sheet_counts import ConfirmSheets, EnterSheets
from hub.meeting.personnel.sheets import LineTally, SheetMark
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.membership import ChangePerson
from hub.meeting.sitting.rooms import HandOverPresiding, TakePresiding
from hub.meeting.sitting.sittings import CloseSession, CloseSitting
from hub.meeting.state.election_state import Nomination, Post
from hub.meeting.state.vote_state import Subject
from hub.meeting.votes.amendments import ProposeAmendment
from hub.meeting.votes.vote_end import CloseVote, ContinueVote, MarkInterrupted
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote
from office.decisions.record.account import Part
from tests.hub.meeting.sentences import CHAIR, CLERK, SECRETARY
from tests.hub.record.records import PRESENT, Recorded
from tests.office.decisions.record.accounts import account_of
from tests.office.decisions.record.repeats_helpers import texts

TITLE = "Bầu Chủ tịch HĐND xã"
POST = Post(id="ct", name="Chủ tịch HĐND xã", proposer="Thường trực HĐND")
CLOSE = DecidePrivacy(sitting="B1", closed=True, reason="Nhân sự")
REOPEN = DecidePrivacy(sitting="B1", closed=False, reason="Xong")


@pytest.fixture
def record():
    record = Recorded(committee_needed=False)
    record.opened()
    for who in ("A7", "A8"):
        was = record.meeting.people[who]
        namesake = replace(was, name="Nguyễn Văn Hùng", title=f"G{who[1]}", group=None)
        record.ask(CLERK, ChangePerson(person=namesake, was=was))
    record.ask(CHAIR, StartItem(item="3"))
    return record


def adopted(record, **vote):
    key = record.voting(**vote)
    record.pressed(key)
    return record.over(key)


def listed(record, election):
    vote = adopted(record, title="Danh sách ứng cử")
    if record.meeting.elections[election].closed_by is None:
        record.ask(CLERK, CloseCandidates(election=election, vote=vote))
    return vote


def ballot(record, election, *chosen):
    prepare = PrepareElection(title=TITLE, election=election, parts=("ct",), form=Form.PAPER)
    vote = record.ask(CLERK, prepare)
    record.ask(CHAIR, OpenVote(vote=vote), CloseVote(vote=vote))
    lines = tuple(
        LineTally(counts={SheetMark.CHOSEN: count, SheetMark.NOT_CHOSEN: 70 - count})
        for count in chosen
    )
    for who in (CLERK, SECRETARY):
        record.ask(
            who, EnterSheets(vote=vote, issued=70, returned=70, valid=70, invalid=0, lines=lines)
        )
    if not record.meeting.votes[vote].is_counted:
        record.ask(CLERK, ConfirmSheets(vote=vote))
    record.ask(CHAIR, DeclareResult(vote=vote))
    return vote


def test_an_election_with_its_list_its_rounds_and_its_loser(record):
    election = record.ask(CLERK, PlanElection(title=TITLE, posts=(POST,)))
    hung = Nominate(election=election, post="ct", name="Nguyễn Văn Hùng", person="A7")
    binh = replace(hung, name="Trần Thị Bình", person=None, posts="Phó Chủ tịch HĐND xã")
    record.ask(CLERK, hung, replace(binh, how=Nomination.DELEGATE, by="A8"))
    gone = record.ask(CLERK, replace(binh, name="Lê Văn Rút"))
    record.ask(CLERK, WithdrawCandidate(election=election, candidate=gone, reason="Sức khỏe"))
    listed(record, election)
    first, second = ballot(record, election, 35, 35), ballot(record, election, 50, 20)
    told = texts(account_of(record))
    assert [text for key, text in told.items() if key.startswith("candidate")] == [
        "Danh sách ứng cử được thông qua gồm:",
        "- Nguyễn Văn Hùng (G7), ứng cử Chủ tịch HĐND xã (do Thường trực HĐND giới thiệu).",
        "- Trần Thị Bình, Phó Chủ tịch HĐND xã, ứng cử Chủ tịch HĐND xã "
        "(do đại biểu Nguyễn Văn Hùng (G8) đề cử).",
    ]
    assert told[f"sheet:{first}:3"] == "Chủ tịch HĐND xã: chưa bầu được 1 người."
    assert "về “Vòng 2, bầu 1 người: Chủ tịch HĐND xã”" in told[f"vote:{second}"]
    assert told[f"sheet:{second}:1"].endswith("Trúng cử chức vụ Chủ tịch HĐND xã.")
    loser = "- Trần Thị Bình, Phó Chủ tịch HĐND xã, ứng cử Chủ tịch HĐND xã: "
    assert told[f"sheet:{second}:2"].startswith(loser)


def test_who_nominated_in_private_is_only_in_the_closed_minutes(record):
    election = record.ask(CLERK, PlanElection(title=TITLE, posts=(POST,)))
    record.ask(CHAIR, CLOSE)
    nominate = Nominate(election=election, post="ct", name="An", how=Nomination.DELEGATE, by="A9")
    key = f"candidate:{record.ask(CLERK, nominate)}"
    record.ask(CHAIR, REOPEN)
    record.ask(CLERK, replace(nominate, name="Bình"))
    listed(record, election)
    assert not any(line.startswith("candidate") for line in texts(account_of(record)))
    ballot(record, election, 50, 20)  # which shows the name to everybody
    assert "Nguyễn Văn A9" in texts(account_of(record, Part.WHOLE))[key]
    assert texts(account_of(record))[key] == "- An, ứng cử Chủ tịch HĐND xã."


@pytest.mark.parametrize("confirmed", [False, True])
def test_a_session_that_closes_without_the_confirming_resolution(record, confirmed):
    election = record.ask(CLERK, PlanElection(title=TITLE, posts=(POST,)))
    record.ask(CLERK, Nominate(election=election, post="ct", name="An"))
    listed(record, election)
    key = f"unconfirmed:{ballot(record, election, 60)}"
    assert key not in texts(account_of(record))
    if confirmed:
        adopted(record, title="Nghị quyết xác nhận kết quả bầu Chủ tịch HĐND xã")
    record.ask(CHAIR, CloseSitting(sitting="B1"), CloseSession())
    missing = "chưa thông qua nghị quyết xác nhận kết quả bầu Chủ tịch HĐND xã."
    assert texts(account_of(record)).get(key, "").endswith(missing) is not confirmed


def test_an_elections_counting_record_speaks_of_no_consequences(record):
    election = record.ask(CLERK, PlanElection(title=TITLE, posts=(POST,)))
    record.ask(CLERK, Nominate(election=election, post="ct", name="An"))
    listed(record, election)
    vote = ballot(record, election, 60)
    counted = str(account_of(record).counted["vi"][vote])
    assert "Tỷ lệ tính trên" in counted
    assert "Hệ quả" not in counted


def test_namesakes_are_told_apart_in_the_roll(record):
    late = RecordAttendance(sitting="B1", people=("A8",), kind=AttendanceKind.LATE)
    record.ask(CLERK, late)
    assert texts(account_of(record))["late:B1"] == "Đến muộn (1): Nguyễn Văn Hùng (G8)."


def amend(record, text):
    key = record.ask(CLERK, ProposeAmendment(item="3", text=text, place="Điều 2", person="A7"))
    adopted(record, item="3", about=Subject(kind=SubjectKind.AMENDMENT, of=key))


def test_a_final_vote_names_the_amendments_that_its_readers_may_know(record):
    amend(record, "Giảm còn 60%.")
    record.ask(CHAIR, CLOSE)
    amend(record, "Bỏ khoản 3")
    record.ask(CHAIR, REOPEN)
    key = f"amended:{adopted(record, item='3')}"
    assert texts(account_of(record))[key] == (
        "Nội dung đưa ra biểu quyết kèm các sửa đổi đã được thông qua: "
        "sửa đổi của Nguyễn Văn Hùng (G7) (Điều 2): “Giảm còn 60%”."
    )
    assert "Bỏ khoản 3" in texts(account_of(record, Part.WHOLE))[key]


def test_a_crash_and_a_take_over_stand_between_the_opening_and_the_result(record):
    vote = record.voting(item="3")
    record.pressed(vote, PRESENT[:14])
    record.now += 150 * SECOND
    record.ask(HUB_ACTOR, MarkInterrupted(vote=vote))
    record.ask("A2", TakePresiding(reason="Máy của Chủ tọa hỏng"), ContinueVote(vote=vote))
    record.ask("A2", CloseVote(vote=vote), DeclareResult(vote=vote), HandOverPresiding(to=CHAIR))
    told = list(texts(account_of(record)).items())
    after = told[[key for key, _ in told].index(f"vote:{vote}") + 1 :]
    assert [key.partition(":")[0] for key, _ in after] == ["outage", "chair", "result", "chair"]
    assert [text for _, text in after[:2]] == [
        "Từ khoảng 07 giờ 53 phút, việc biểu quyết bị gián đoạn do sự cố hệ thống. "
        "Biểu quyết tiếp tục lúc 07 giờ 55 phút.",
        "Từ 07 giờ 55 phút, Nguyễn Văn A2 điều hành phiên họp.",
    ]


def test_a_vote_that_was_closed_after_a_crash_says_so(record):
    vote = record.voting(item="3")
    outage = record.ask(HUB_ACTOR, MarkInterrupted(vote=vote))
    record.over(vote)
    assert "Chủ tọa đóng biểu quyết lúc 07 giờ 53" in texts(account_of(record))[f"outage:{outage}"]


def test_the_reason_for_a_take_over_in_private_stays_there(record):
    record.ask(CHAIR, CLOSE)
    record.ask("A2", TakePresiding(reason="Chủ tọa bị ốm"), REOPEN)
    assert "bị ốm" not in repr(account_of(record))
    assert account_of(record, Part.WHOLE).export.presiding[-1].reason == "Chủ tọa bị ốm"
