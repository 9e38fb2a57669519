"""An election leads from its list to its confirming resolution without a repeated step."""

import pytest
from msgspec.structs import replace

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.agenda.confirmations import confirmations
from hub.meeting.agenda.guidance import next_steps
from hub.meeting.agenda.progress import THE_BOARD
from hub.meeting.base import HALL
from hub.meeting.desk_part import desk_part
from hub.meeting.kinds import ItemKind
from hub.meeting.personnel.elections import CloseCandidates, Nominate, PlanElection
from hub.meeting.state.election_state import Post
from hub.meeting.state.meeting import Item
from hub.meeting.votes.vote_results import VoteAnnulled
from hub.meeting.votes.vote_start import PrepareVote, RepeatVote
from hub.meeting.votes.vote_subjects import of_candidates
from tests.hub.meeting.electing import CHIEF, Electing
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.meeting.voting import PRESENT_80
from tests.office.decisions.personnel.council import COUNCIL_CHAIR, Hall

CONFIRMING = "Thông qua Nghị quyết xác nhận kết quả bầu"


def advice(hall):
    return [step.kind for step in next_steps(hall.meeting, HALL)]


def put(hall, about, title="Danh sách"):
    return hall.asked(PrepareVote(title=title, about=about)).let_open()


def decided(hall, in_favour=80):
    return hall.pressed(PRESENT_80[:in_favour]).closed().declared()


def with_item(title):
    hall = Hall(Item(id="10", title=title, kind=ItemKind.VOTE, sitting="B1"))
    return hall.when(CHAIR, StartItem(item="9"))


def test_declaring_closes_the_list_that_was_voted_on_and_a_released_desk_may_say_so_again():
    hall = Electing().planned(CHIEF).named("ct", "An")
    late = Nominate(election=hall.election_id, post="ct", name="Bình")
    put(hall, of_candidates(hall.election_id)).refused(CLERK, late, "list_closed")
    assert decided(hall, 10).election.closed_by is None
    decided(put(hall.when(CLERK, late), of_candidates(hall.election_id)))
    assert hall.election.closed_by == hall.vote_id
    hall.ask(CLERK, CloseCandidates(election=hall.election_id, vote=hall.vote_id))
    assert hall.election.closed_by == hall.vote_id


def test_a_list_with_an_empty_post_stays_open():
    hall = Electing().planned(CHIEF)
    assert decided(put(hall, of_candidates(hall.election_id))).election.closed_by is None
    assert decided(put(hall, of_candidates("unknown"))).election.closed_by is None


@pytest.mark.parametrize(
    ("named", "members"),
    [((9, 3, 5), ("A9", "A3", "A5")), ((9, 3), None), ((9, 3, 999), None), ((9, 3, 3), None)],
)
def test_declaring_forms_the_committee_that_the_question_names(named, members):
    hall = Electing().here(PRESENT_80)
    names = "; ".join(f"Nguyễn Văn A{number}" for number in named)
    committee = decided(put(hall, THE_BOARD, f"Ban kiểm phiếu gồm: {names}.")).meeting.committee
    assert (committee and committee.members) == members


def test_the_desk_asks_for_a_new_committee_whose_vote_named_nobody():
    hall = with_item("Bầu Ban kiểm phiếu").when(CHAIR, StartItem(item="10"))
    names = "; ".join(f"Nguyễn Văn A{number}" for number in (3, 4, 5))
    for title in (f"Ban kiểm phiếu gồm: {names}", "Ban kiểm phiếu mới"):
        decided(hall.asked(PrepareVote(title=title, item="10", about=THE_BOARD)).let_open())
    [step] = next_steps(hall.meeting, HALL)
    assert (step.kind, step.vote) == ("counting_board", hall.vote_id)


def test_a_candidates_date_of_birth_comes_from_the_list_unless_it_is_typed():
    hall = Electing().planned(CHIEF)
    known = {key: replace(hall.meeting.people[key], born="1970-05-04") for key in ("A7", "A8")}
    hall.meeting = replace(hall.meeting, people=hall.meeting.people | known)
    hall.named("ct", "An", person="A7").named("ct", "Bình", person="A8", born="1971-01-02")
    assert [one.born for one in hall.election.candidates.values()] == ["1970-05-04", "1971-01-02"]


def test_the_resolution_comes_before_the_hand_over_and_again_after_its_annulment():
    hall = Hall().when(CHAIR, StartItem(item="9")).elects(COUNCIL_CHAIR, "A7")
    assert advice(hall)[:2] == ["confirm_election", "hand_over"]
    assert desk_part(hall.meeting, HALL).ahead.unconfirmed == (hall.election_id,)
    hall.adopts("Thông qua Nghị quyết về thu ngân sách")
    assert advice(hall)[0] == "confirm_election"
    assert advice(hall.adopts(CONFIRMING))[0] == "hand_over"
    assert desk_part(hall.meeting, HALL).ahead.unconfirmed is None
    assert "confirm_election" in advice(hall.annuls())


@pytest.mark.parametrize(
    ("title", "post", "item"),
    [
        (f"{CONFIRMING} Chủ tịch, Phó Chủ tịch Hội đồng nhân dân", "Chủ tịch HĐND tỉnh", "10"),
        (f"{CONFIRMING} Phó Chủ tịch HĐND tỉnh", "Chủ tịch HĐND tỉnh", "9"),
        (f"{CONFIRMING} Chủ tịch UBND tỉnh", "Chủ tịch HĐND tỉnh", "9"),
        (f"{CONFIRMING} Trưởng các Ban của HĐND", "Trưởng Ban Pháp chế", "10"),
        (f"{CONFIRMING} Trưởng Ban Đô thị", "Trưởng Ban Pháp chế", "9"),
        ("Thông qua Nghị quyết về công tác nhân sự", "Chủ tịch HĐND tỉnh", "10"),
        ("Thông qua Nghị quyết về lấy phiếu tín nhiệm người do HĐND bầu", "Trưởng Ban", "9"),
    ],
)
def test_the_programme_may_have_an_item_for_the_resolution(title, post, item):
    hall = with_item(title).elects(Post(id="p", name=post), "A7")
    assert [(one.item, one.planned) for one in confirmations(hall.meeting)] == [(item, item != "9")]
    assert ("confirm_election" in advice(hall)) == (item == "9")


def test_a_resolution_does_not_confirm_a_later_ballot():
    hall = with_item(CONFIRMING).elects(COUNCIL_CHAIR, "A7")
    ballot = hall.vote_id
    assert [one.vote for one in confirmations(hall.adopts(CONFIRMING, "10").meeting)] == [
        hall.vote_id
    ]
    hall.given_event(VoteAnnulled(vote=ballot, reason="Theo bản cũ"))
    hall.round("ct").result(y=70)
    assert [(one.item, one.vote) for one in confirmations(hall.meeting)] == [("9", None)]


@pytest.mark.parametrize("title", [CONFIRMING, f"{CONFIRMING} Chủ tịch HĐND tỉnh"])
def test_an_annulled_election_is_held_again_before_its_resolution(title):
    hall = Hall().when(CHAIR, StartItem(item="9")).elects(COUNCIL_CHAIR, "A7")
    ballot = hall.vote_id
    hall.adopts(title).annuls().annuls(ballot)
    hall.refused(CHAIR, RepeatVote(vote=hall.vote_id), "nobody_elected")
    assert not {"repeat", "confirm_election"} & set(advice(hall))
    assert "election_ballot" in advice(hall)


def test_one_resolution_waits_for_all_the_elections_of_its_item():
    hall = Hall().when(CHAIR, StartItem(item="9")).elects(CHIEF, "A7")
    hall.election_id = hall.meeting.next_id
    hall.ask(CLERK, PlanElection(title="Bầu", posts=(COUNCIL_CHAIR,), item="9"))
    assert "confirm_election" in advice(hall)
    assert "confirm_election" not in advice(hall.named("ct", "Nguyễn Văn A8", person="A8"))


def test_the_desk_gets_the_posts_of_the_current_item():
    hall = Hall(Item(id="10", title="Bầu 02 Ủy viên UBND", kind=ItemKind.PERSONNEL, sitting="B1"))
    [post] = desk_part(hall.when(CHAIR, StartItem(item="10")).meeting, HALL).ahead.posts
    assert (post.name, post.seats) == ("Ủy viên UBND", 2)
