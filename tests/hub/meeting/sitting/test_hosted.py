"""A body's quorum, majority, procedure and notes, and its place in the schedule."""

from datetime import datetime
from pathlib import Path

import pytest
from msgspec.structs import replace

from hub.clock import localtime
from hub.meeting.agenda.guidance import next_steps
from hub.meeting.agenda.progress import progress
from hub.meeting.base import HALL, HUB_ACTOR, CommandContext
from hub.meeting.kinds import Choice, Convener, ItemKind
from hub.meeting.people import Person, Role
from hub.meeting.sitting import notes
from hub.meeting.sitting.attendance import CheckIn, LeaveEarly
from hub.meeting.sitting.membership import AddPerson
from hub.meeting.sitting.notes import RemoveNote, WriteNote
from hub.meeting.sitting.outline import outline_of
from hub.meeting.sitting.roll import attendance_part
from hub.meeting.sitting.rooms import HandOverPresiding
from hub.meeting.sitting.schedule import Schedule
from hub.meeting.sitting.session import PlanSession, ReplanMeeting
from hub.meeting.sitting.session_changes import SetConvener
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.state.host_state import MeetingPurpose, NoteKind, Threshold
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote
from hub.record.proof import verify_journal
from office.decisions.record.archive.record import JournalWithBoxes, write_record
from office.decisions.record.archive.verify import read_journal
from tests.hub.meeting.hosted import body, hosted, meet
from tests.hub.meeting.sentences import CHAIR, CLERK, START, Sitting85, plan
from tests.hub.meeting.sitting.hosted_helpers import prepare

CONCLUDE = WriteNote(item="1", kind=NoteKind.CONCLUSION, text="Thống nhất")


def passes(room: Sitting85, in_favour: int, others: dict[str, Choice] | None = None) -> bool:
    vote = prepare(room)
    room.ask(CHAIR, OpenVote(vote=vote))
    for n in range(1, in_favour + 1):
        room.ask(f"A{n}", CastBallot(vote=vote, choice=Choice.FOR))
    for person, choice in (others or {}).items():
        room.ask(person, CastBallot(vote=vote, choice=choice))
    room.given((CHAIR, CloseVote(vote=vote)), (CHAIR, DeclareResult(vote=vote)))
    return room.meeting.votes[vote].result.passed


def advice(room: Sitting85) -> list[str]:
    return [step.kind for step in next_steps(room.meeting, HALL)]


def quote(room: Sitting85, person: str) -> Sitting85:
    return room.after(1).when(CHAIR, WriteNote(item="1", text="Ý kiến", speaker=person))


@pytest.mark.parametrize(("quorum", "needed"), [("two_thirds", 5), ("majority", 4), ("none", 1)])
def test_a_vote_needs_the_bodys_quorum(quorum: str, needed: int) -> None:
    room = meet(hosted(body(quorum=Threshold(quorum))), needed - 1)
    vote = prepare(room)
    room.refused(CHAIR, OpenVote(vote=vote), "too_few_members")
    room.given(("A7", CheckIn(sitting="B1")), (CHAIR, OpenVote(vote=vote)))
    assert room.meeting.votes[vote].frozen.quorum == needed


def test_each_body_of_a_joint_meeting_needs_its_quorum() -> None:
    room = meet(hosted(body(), body(7, 9)))
    roll = attendance_part(room.meeting)
    assert (roll.total, roll.present, roll.needed, roll.quorate) == (9, 7, 8, False)
    vote = prepare(room)
    room.given(("A8", CheckIn(sitting="B1")), (CHAIR, OpenVote(vote=vote)))
    assert room.meeting.votes[vote].frozen.needed == 5
    room.ask("A8", LeaveEarly(sitting="B1"))
    assert room.meeting.votes[vote].halt


@pytest.mark.parametrize(("majority", "needed"), [("majority", 4), ("two_thirds", 5)])
def test_the_majority_is_of_all_members(majority: str, needed: int) -> None:
    planned = hosted(body(majority=Threshold(majority)))
    assert passes(meet(planned, 5), needed)
    assert not passes(meet(planned, 5), needed - 1)


@pytest.mark.parametrize(
    ("ballots", "rules", "passed"),
    [
        ("for for against against", {}, True),
        ("against for for against", {}, False),
        ("for for against abstain", {}, False),
        ("for for against against", {"casting_vote": False}, False),
        ("for for against against", {"majority": Threshold.TWO_THIRDS}, False),
    ],
)
def test_the_head_breaks_a_tie_and_both_verifiers_agree(
    ballots: str, rules: dict, passed: bool, tmp_path: Path
) -> None:
    room = meet(hosted(body(1, 4, quorum=Threshold.NONE, **{"casting_vote": True} | rules)), 4)
    choices = {f"A{n}": Choice(word) for n, word in enumerate(ballots.split(), 1)}
    assert passes(room, 0, choices) is passed
    assert verify_journal(room.chain.rows, {}).declared == 1
    for withheld in ({}, {1: ""}):
        write_record(tmp_path, JournalWithBoxes(room.chain.rows, {}, room.meeting, withheld))
        assert read_journal(tmp_path, []).read["ResultDeclared"] == 1


@pytest.mark.parametrize("guest", ["K1", "K2"])
def test_guests_speak_and_never_vote(guest: str) -> None:
    room = meet(hosted(body())).when(CHAIR, GiveFloorTo(person=guest))
    room.refused(guest, CastBallot(vote=prepare(room), choice=Choice.FOR), "not_allowed")


def test_only_a_post_gives_a_vote_or_the_chair() -> None:
    def add(role: Role, **fields: object) -> AddPerson:
        return AddPerson(person=Person(id="N", name="N", roles=(role,), **fields), reason="Mời")

    room = meet(hosted(body(substitutes=False)))
    room.refused(CHAIR, add(Role.DELEGATE, mandate=True), "members_by_post")
    room.refused(CHAIR, add(Role.PRESIDIUM), "members_by_post")
    room.refused(CHAIR, add(Role.BEHALF, represents="A3"), "no_substitutes")
    room.refused(CHAIR, HandOverPresiding(to="A3"), "not_in_presidium")
    room.given((CHAIR, add(Role.INVITEE)), (CHAIR, HandOverPresiding(to="A2")))


def test_a_meeting_never_changes_between_a_body_and_the_council() -> None:
    planned = hosted(body())
    room = Sitting85(planned)
    room.refused(CHAIR, PlanSession(plan=plan()), "only_for_council")
    room.refused(HUB_ACTOR, SetConvener(convener=Convener.COUNCIL), "only_for_council")
    room.refused(HUB_ACTOR, ReplanMeeting(plan=plan(), after=1), "only_for_bodies")
    Sitting85().refused(CLERK, PlanSession(plan=planned), "only_for_council")
    again = ReplanMeeting(plan=planned, after=1)
    room.when(HUB_ACTOR, again).refused(HUB_ACTOR, again, "changed_meanwhile")
    meet(planned).refused(HUB_ACTOR, again, "session_begun")


def test_a_committee_hears_guests_and_members_and_concludes_without_a_vote() -> None:
    room = meet(hosted(body()))
    assert advice(room) == ["hear_guests", "hear_members", "conclude"]
    assert advice(quote(room, "K1")) == ["hear_members", "conclude"]
    assert advice(quote(room, "A2")) == ["conclude"]
    assert advice(room.when(CHAIR, CONCLUDE)) == []
    assert not progress(room.meeting).owed


@pytest.mark.parametrize(
    ("title", "steps"),
    [
        ("Thông qua kế hoạch công tác quý I", ["vote"]),
        ("2. XEM XÉT THÔNG QUA báo cáo", ["vote"]),
        ("Nghe báo cáo, biểu quyết phương án", ["vote"]),
        ("Thảo luận kế hoạch và thông qua", ["vote"]),
        ("Giám sát thông qua báo cáo", []),
        ("Rà soát nghị quyết đã thông qua", []),
    ],
)
def test_a_title_may_ask_for_a_vote(title: str, steps: list[str]) -> None:
    planned = hosted(body())
    planned = replace(planned, items=(replace(planned.items[0], title=title),))
    assert advice(meet(planned).when(CHAIR, CONCLUDE)) == steps


def test_a_body_may_hear_members_first_and_always_vote() -> None:
    room = meet(hosted(body(guests_first=False, always_votes=True)))
    assert advice(room) == ["hear_members", "hear_guests", "conclude", "vote"]
    assert passes(room, 4)
    assert advice(room) == ["conclude"]


def test_at_a_hearing_the_guest_answers_the_members() -> None:
    room = quote(meet(hosted(body(), purpose=MeetingPurpose.HEARING)), "K1")
    assert advice(room) == ["hear_members", "conclude"]
    assert advice(quote(room, "A2")) == ["explain", "conclude"]
    assert advice(quote(room, "K1")) == ["conclude"]


def test_ceremonies_and_instant_meetings_have_no_procedure() -> None:
    assert advice(meet(hosted(body(), kind=ItemKind.OPENING))) == []
    assert advice(meet(hosted(instant=True), 1)) == []


def test_a_note_is_rewritten_in_place_unless_somebody_was_quicker() -> None:
    room = meet(hosted(body())).when(CHAIR, replace(CONCLUDE, assignee=" Sở ", due="2027-01-05"))
    (first,) = room.meeting.notes.values()
    assert (first.assignee, first.due) == ("Sở", "2027-01-05")
    rewrite = WriteNote(note=first.id, version=first.version, text="Sửa")
    room.after(5).when(CLERK, rewrite).refused(CHAIR, rewrite, "changed_meanwhile")
    (second,) = room.meeting.notes.values()
    assert (second.text, second.author, second.at) == ("Sửa", CLERK, first.at)
    assert not room.when(CHAIR, RemoveNote(note=first.id)).meeting.notes


def test_wrong_notes_are_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    Sitting85().refused(CHAIR, CONCLUDE, "only_for_bodies")
    Sitting85(hosted(body())).refused(CHAIR, CONCLUDE, "session_not_open")
    room = meet(hosted(body()))
    room.refused(CHAIR, replace(CONCLUDE, text=" "), "note_needed")
    room.refused(CHAIR, replace(CONCLUDE, item="9"), "unknown_item")
    room.refused(CHAIR, replace(CONCLUDE, speaker="Z"), "unknown_person")
    room.refused(CHAIR, replace(CONCLUDE, due="2027-02-30"), "wrong_time")
    monkeypatch.setattr(notes, "MAX_NOTES", 1)
    room.when(CHAIR, CONCLUDE).refused(CHAIR, CONCLUDE, "too_many_notes")


@pytest.mark.parametrize("served", [True, False])
def test_of_an_accounts_roles_only_a_serving_clerks_counts(served: bool) -> None:
    meeting = Sitting85(hosted(body(office_serves=served))).meeting
    roles = frozenset({Role.CLERK, Role.ADMINISTRATOR, Role.TECHNICIAN, Role.DISPLAY})
    expected = {Role.CLERK} if served else set()
    assert CommandContext("Z", 0, standing=roles).roles(meeting) == expected
    schedule = Schedule({1: outline_of(meeting)}, localtime(START))
    assert schedule.roles_in("Z", 1, roles) == expected
    assert schedule.knows_of("Z", 1, roles) is served
    assert not schedule.knows_of(CLERK, 1)  # no longer a clerk of the council
    assert (schedule.current, schedule.council, schedule.unopened_private()) == (None, None, [1])


def test_running_meetings_leave_the_hall_to_the_council() -> None:
    running = outline_of(meet(hosted(body())).meeting)
    outlines = {1: outline_of(Sitting85().meeting), 2: running, 3: replace(running, deleted=True)}
    before = Schedule(outlines, datetime(2026, 12, 1, 8))
    assert (before.current, before.council, before.last_opened([2])) == (1, 1, None)
    assert [before.knows_of("A3", number) for number in (1, 2, 3, 4)] == [True, True, False, False]
    assert (before.order_for("A3"), before.order_for(CLERK)) == ([2, 1], [1, 2])
    assert Schedule(outlines, datetime(2026, 12, 8, 7)).order_for("A3") == [1, 2]
