"""Only what is dealt with is ticked, and the advice comes back to the rest."""

import pytest
from msgspec.structs import replace

from hub.meeting import views
from hub.meeting.agenda.agenda import StartItem, agenda_part
from hub.meeting.agenda.guidance import next_steps
from hub.meeting.agenda.insertion import InsertItem
from hub.meeting.agenda.next_items import ahead, left_open, rooms_for
from hub.meeting.agenda.programme import ChangeItem
from hub.meeting.agenda.progress import THE_BOARD
from hub.meeting.base import HALL
from hub.meeting.desk_part import desk_part
from hub.meeting.kinds import ItemKind, SeriesKind, StepKind, SubjectKind
from hub.meeting.personnel.elections import PlanElection
from hub.meeting.personnel.sheet_setup import PrepareRating
from hub.meeting.personnel.sheets import SheetLine
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.group_closure import EndGroupDiscussions
from hub.meeting.sitting.hall import scene_part
from hub.meeting.sitting.sittings import CloseSitting
from hub.meeting.state.meeting import Item, Room
from hub.meeting.state.vote_state import Subject
from hub.meeting.viewers import ViewerKind
from hub.meeting.votes.amendments import ProposeAmendment
from hub.meeting.votes.committee import ChooseCommittee
from hub.meeting.votes.series import Part, PrepareSeries
from hub.meeting.votes.vote_results import AnnulVote
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.hub.meeting.agenda.test_guidance import Guided
from tests.hub.meeting.electing import CHIEF
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.meeting.voting import PRESENT_80, PROCEDURE


def passed(world: Guided, question: PrepareVote) -> Guided:
    world.vote_id = world.meeting.next_id
    world.given((CHAIR, question), (CHAIR, OpenVote(vote=world.vote_id)))
    return world.pressed(PRESENT_80[:60]).closed().declared()


def test_an_item_left_without_its_vote_is_not_done_and_is_taken_up_without_a_reason() -> None:
    world = Guided(ItemKind.VOTE)
    passed(world, PrepareVote(title="Kéo dài phiên họp đến 12 giờ", item="1", about=PROCEDURE))
    assert world.step() is StepKind.VOTE
    part = agenda_part(world.given((CHAIR, StartItem(item="2"))).meeting, HALL)
    assert (part.items["1"].unvoted, part.next) == (True, "1")
    world.given((CHAIR, StartItem(item="1"))).done().given((CHAIR, CloseSitting(sitting="B1")))
    assert left_open(world.meeting) == set()


def test_an_item_is_rejected_only_while_that_result_on_its_draft_stands() -> None:
    world = Guided(ItemKind.VOTE)

    def is_rejected_after(question: PrepareVote) -> bool | None:
        world.vote_id = world.meeting.next_id
        world.given((CHAIR, question), (CHAIR, OpenVote(vote=world.vote_id)))
        world.pressed(PRESENT_80[:10]).closed().declared()
        return agenda_part(world.meeting, HALL).items["1"].rejected

    assert not is_rejected_after(
        PrepareVote(title="Kéo dài phiên họp đến 12 giờ", item="1", about=PROCEDURE)
    )
    assert is_rejected_after(PrepareVote(title=world.meeting.items["1"].title, item="1"))
    assert not agenda_part(world.annulled().meeting, HALL).items["1"].rejected


def test_what_a_sitting_leaves_is_on_record() -> None:
    world = Guided(ItemKind.VOTE)
    assert left_open(world.meeting) == set()
    assert left_open(world.given((CHAIR, CloseSitting(sitting="B1"))).meeting) == {"1", "2"}


def test_drafts_of_an_adopted_list_are_ticked_and_take_no_more_time() -> None:
    world = Guided(ItemKind.VOTE, ItemKind.VOTE)
    parts = (Part(title="Một", item="1"), Part(title="Hai", item="2"))
    world.given((CLERK, PrepareSeries(kind=SeriesKind.CONSENT, title="Cả hai", parts=parts)))
    part = agenda_part(world.done().meeting, HALL)
    assert (part.items["2"].decided, part.next, part.rest) == (True, None, 0)


def listable(world: Guided) -> tuple[str, ...] | None:
    coming = desk_part(world.meeting, HALL).ahead
    assert coming is not None
    return coming.drafts


def test_a_list_is_offered_a_draft_left_without_its_vote_but_not_the_minutes() -> None:
    world = Guided(ItemKind.VOTE, ItemKind.VOTE)
    world.given((CLERK, ChangeItem(item="2", title="Thông qua Biên bản kỳ họp", reason="sửa")))
    assert listable(world.given((CHAIR, StartItem(item="2")))) == ("1",)
    assert listable(world.given((CHAIR, StartItem(item="1"))).done()) is None


def test_a_list_is_offered_a_submission_ahead_but_no_draft_of_another_list() -> None:
    world = Guided(ItemKind.VOTE, ItemKind.SUBMISSION)
    assert listable(world) == ("1", "2")
    parts = (Part(title="Một", item="1"), Part(title="Hai", item="2"))
    world.given((CLERK, PrepareSeries(kind=SeriesKind.CONSENT, title="Cả hai", parts=parts)))
    assert listable(world) is None


@pytest.mark.parametrize("voted", [True, False])
def test_the_wall_does_not_tell_whether_a_vote_was_held_in_private(voted: bool) -> None:
    world = Guided(ItemKind.VOTE)
    world.given((CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="Mật")))
    if voted:
        world.done()
    world.given((CHAIR, DecidePrivacy(sitting="B1", closed=False, reason="Xong")))
    world.given((CHAIR, StartItem(item="2")))
    assert "next" not in views.part_json(
        "agenda", views.ViewContext(world.meeting, HALL, ViewerKind.HALL)
    )


def test_an_item_skipped_twice_waits_until_before_the_closing() -> None:
    world = Guided(ItemKind.REPORT)
    more = {key: replace(world.meeting.items["2"], id=key) for key in "3456"}
    more["6"] = replace(more["6"], kind=ItemKind.CLOSING)
    world.meeting = replace(world.meeting, items=world.meeting.items | more, agenda=tuple("123456"))
    for begun, order in (("3", "2456"), ("4", "526")):
        world.given((CHAIR, StartItem(item=begun)))
        assert "".join(item.id for item in ahead(world.meeting, HALL)) == order


def test_passing_over_the_explanation_leads_to_the_vote() -> None:
    steps = next_steps(Guided(ItemKind.DRAFT_RESOLUTION).done().spoken().meeting, HALL)
    assert [step.kind for step in steps] == [StepKind.EXPLAIN, StepKind.VOTE]


def test_a_sheet_that_waited_for_its_board_is_not_typed_again() -> None:
    rating = PrepareRating(title="Phiếu", item="1", persons=(SheetLine(name="An"),))
    world = Guided(ItemKind.PERSONNEL).given((CLERK, rating))
    passed(world, PrepareVote(title="Ban", item="1", about=THE_BOARD))
    world.given((CLERK, ChooseCommittee(members=("A20", "A21", "A22"), vote=world.vote_id)))
    assert next_steps(world.meeting, HALL)[0].command == rating


def test_a_group_is_known_by_its_number_or_name_not_by_its_members_groups() -> None:
    world = Guided(ItemKind.REPORT).refused(CHAIR, EndGroupDiscussions(), "item_not_under_way")
    names = {"a": "Tổ thảo luận số 1", "b": "Tổ 12", "c": "Tổ Kinh tế"}
    rooms = {key: Room(id=key, name=name, kind="group") for key, name in names.items()}
    meeting = replace(world.meeting, rooms=world.meeting.rooms | rooms)
    for title, whose in {
        "Thảo luận tại Tổ số 12 (gồm các Tổ đại biểu số 1, 2)": "b",
        "Thảo luận tại tổ 01 và 12": "ab",
        "Tổ Kinh tế thảo luận": "c",
        "Thảo luận tổ về kinh tế": "abc",
    }.items():
        assert "".join(rooms_for(meeting, Item(id="x", title=title))) == whose


def test_a_prepared_vote_waits_for_the_groups() -> None:
    world = Guided(ItemKind.VOTE, ItemKind.GROUP_DISCUSSION)
    room = Room(id="to1", name="Tổ 1", kind="group", presiding="A5")
    world.meeting = replace(world.meeting, rooms={**world.meeting.rooms, "to1": room})
    vote = world.meeting.next_id
    world.given((CHAIR, PrepareVote(title="Nội dung")), ("A5", StartItem(room="to1", item="2")))
    assert world.step() is StepKind.END_GROUPS
    world.done().when(CHAIR, OpenVote(vote=vote))


def test_a_prepared_vote_that_an_amendment_has_overtaken_is_not_offered_for_opening() -> None:
    world = Guided(ItemKind.SUBMISSION).given((CHAIR, PrepareVote(title="Tờ trình", item="1")))
    world.given((CLERK, ProposeAmendment(item="1", text="Bỏ khoản 2", person="A5")))
    assert world.step() is StepKind.PUT_AWAY


def test_an_election_planned_under_its_list_is_held_under_the_next_item() -> None:
    world = Guided(ItemKind.PERSONNEL, ItemKind.PERSONNEL)
    for item, title in (("1", "Thông qua danh sách bầu Ủy viên"), ("2", "Bầu Ủy viên")):
        world.given((CLERK, ChangeItem(item=item, title=title, reason="Sửa")))
    world.given((CLERK, PlanElection(title="Bầu", posts=(CHIEF,), item="1")))
    assert world.given((CHAIR, StartItem(item="2"))).step() is StepKind.NOMINATE


def test_an_item_put_in_without_minutes_or_sitting_is_not_passed_over() -> None:
    added = InsertItem(title="Báo cáo", kind=ItemKind.REPORT, before="2", reason="Bổ sung")
    world = Guided(ItemKind.REPORT).given((CLERK, added))
    assert [item.title for item in ahead(world.meeting, HALL)] == ["Báo cáo", "Tiếp theo"]


def test_an_annulment_is_on_the_wall_and_a_later_vote_counts_as_the_second() -> None:
    world = Guided(ItemKind.VOTE).done()
    first = world.vote_id
    world.given((CHAIR, AnnulVote(vote=first, reason="Nhầm")))
    assert scene_part(world.meeting, HALL).annulled
    passed(world, PrepareVote(title="Kéo dài phiên họp", item="1", about=PROCEDURE))
    assert not scene_part(world.meeting, HALL).annulled
    assert world.done().vote.repeats == first


def test_a_ballot_on_a_person_does_not_adopt_the_resolution_under_way() -> None:
    world = Guided(ItemKind.VOTE)
    world.given((CLERK, ChangeItem(item="1", title="Nghị quyết về học phí", reason="Sửa")))
    passed(
        world,
        PrepareVote(
            title="Miễn nhiệm ông An", item="1", about=Subject(kind=SubjectKind.RELIEF, part="An")
        ),
    )
    assert world.step() is StepKind.VOTE
