"""A result on persons stays while a resolution under any item confirms it."""

import pytest
from msgspec.structs import replace

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.kinds import ItemKind, SeriesKind, SubjectKind
from hub.meeting.personnel.election_ballots import PrepareElection
from hub.meeting.personnel.elections import CloseCandidates, Nominate, PlanElection
from hub.meeting.personnel.sheet_results import SheetDeclared
from hub.meeting.personnel.sheet_setup import PrepareConfidenceVote, PrepareRating
from hub.meeting.personnel.sheets import SheetLine
from hub.meeting.state.election_state import Post
from hub.meeting.state.meeting import Item
from hub.meeting.state.vote_state import Subject
from hub.meeting.votes.amendments import ProposeAmendment
from hub.meeting.votes.dependencies import lost_ground
from hub.meeting.votes.overturned_results import overturned_items
from hub.meeting.votes.series import Part, PrepareSeries
from hub.meeting.votes.vote_results import VoteAnnulled
from hub.meeting.votes.vote_start import PrepareVote, RepeatVote, VotePrepared
from hub.meeting.votes.vote_subjects import of_candidates
from tests.hub.meeting.sentences import CHAIR
from tests.hub.meeting.votes.test_dependencies import annul, blocked_by
from tests.hub.meeting.votes.test_effective_results import FEES, ON_FEES, WHY, Council
from tests.hub.meeting.voting import without_subjects

VICE = "Phó Chủ tịch HĐND tỉnh"
ELECTED = f"Nghị quyết xác nhận kết quả bầu {VICE}"
RATED = "Nghị quyết xác nhận kết quả lấy phiếu tín nhiệm đối với người do HĐND bầu"
RELIEF = "Miễn nhiệm chức vụ Ủy viên UBND tỉnh đối với ông Lê Văn Hùng"
HUNG = (SheetLine(name="Lê Văn Hùng"),)
RATING = PrepareRating(title="Lấy phiếu", persons=HUNG, item="persons")
CONFIDENCE = PrepareConfidenceVote(title="Bỏ phiếu", persons=HUNG, item="persons")


class Personnel(Council):
    """Item "last" has the given title, and follows the item on persons."""

    def __init__(self, title: str) -> None:
        super().__init__()
        last = Item(id="last", title=title, kind=ItemKind.VOTE, sitting="B1")
        items, agenda = self.meeting.items | {"last": last}, (*self.meeting.agenda, "last")
        self.meeting = replace(self.meeting, items=items, agenda=agenda)
        self.do(StartItem(item="persons"))

    def elects(self) -> str:
        posts = (Post(id="p", name=VICE),)
        key = self.do(PlanElection(title="Bầu", posts=posts, item="persons"))
        self.do(Nominate(election=key, post="p", name="Lê Văn Hùng"))
        self.names = self.decide(PrepareVote(title="Danh sách", about=of_candidates(key)))
        self.do(CloseCandidates(election=key, vote=self.names))
        ballot = PrepareElection(title="Bầu", election=key, parts=("p",), item="persons")
        return self.sheet(ballot, "elected")

    def rates(self) -> str:
        return self.sheet(RATING, "none")

    def asks_confidence(self) -> str:
        return self.sheet(CONFIDENCE, "none")

    def relieves(self) -> str:
        return self.decide(PrepareVote(title=RELIEF, item="persons"))

    def adopts(self, title: str = "Thông qua", item: str = "last") -> str:
        return self.decide(PrepareVote(title=title, item=item))


@pytest.mark.parametrize(
    ("result", "title", "is_linked"),
    [
        (Personnel.elects, ELECTED, True),
        (Personnel.elects, "Nghị quyết về công tác nhân sự", True),
        (Personnel.elects, "Nghị quyết xác nhận kết quả bầu Chủ tịch UBND tỉnh", False),
        (Personnel.elects, RATED, False),
        (Personnel.rates, RATED, True),
        (Personnel.rates, "Nghị quyết xác nhận kết quả bỏ phiếu tín nhiệm", False),
        (Personnel.rates, "Nghị quyết về biên chế", False),
        (Personnel.asks_confidence, "Nghị quyết về phiếu tín nhiệm ông Lê Văn Hùng", True),
        (Personnel.asks_confidence, "Nghị quyết về phiếu tín nhiệm ông Lê Văn Hưng", False),
        (Personnel.relieves, f"Nghị quyết về việc {RELIEF}", True),
        (Personnel.relieves, "Nghị quyết miễn nhiệm đối với Ủy viên UBND tỉnh", True),
        (Personnel.relieves, "Nghị quyết miễn nhiệm Ủy viên UBND đối với bà Lê Thị Hoa", False),
        (Personnel.relieves, f"Nghị quyết miễn nhiệm {VICE}", False),
        (Personnel.relieves, "Nghị quyết về biên chế", False),
    ],
)
def test_a_resolution_under_another_item_keeps_what_it_confirms(result, title, is_linked):
    hall = Personnel(title)
    vote, resolution = result(hall), hall.adopts()
    assert ("last" in overturned_items(hall.meeting, annul(vote))) == is_linked
    if is_linked:
        blocked_by(hall, "Thông qua", annul(vote))
        hall.do(annul(resolution))
    hall.do(annul(vote))


def test_a_rating_is_not_repeated_under_its_resolution_nor_confirmed_once_annulled():
    hall = Personnel(RATED)
    vote, resolution = hall.rates(), hall.adopts()
    blocked_by(hall, "Thông qua", RATING)
    hall.do(annul(resolution), annul(vote))
    hall.refused(CHAIR, RepeatVote(vote=resolution), "nobody_elected")
    hall.rates()
    hall.do(RepeatVote(vote=resolution))


def test_a_resolution_that_names_no_post_confirms_what_no_earlier_one_has():
    general = "Nghị quyết xác nhận kết quả bầu"
    hall = Personnel("Việc khác")
    ballot, first = hall.elects(), hall.adopts(general)
    blocked_by(hall, general, annul(ballot))
    hall.do(annul(first))
    hall.adopts(ELECTED, "persons")
    hall.adopts(general)
    blocked_by(hall, ELECTED, annul(ballot))


def test_a_common_list_rests_on_an_election_only_for_the_resolution_that_confirms_it():
    hall = Personnel(ELECTED)
    ballot = hall.elects()
    parts = Part(title=FEES, item="fees"), Part(title=ELECTED, item="last")
    series = hall.do(PrepareSeries(kind=SeriesKind.CONSENT, title="Chung", parts=parts))
    hall.decide(PrepareVote(title="Chung", about=Subject(kind=SubjectKind.CONSENT, of=series)))
    blocked_by(hall, "Chung", annul(ballot))
    assert overturned_items(hall.meeting, annul(ballot)) == {"persons", "last"}
    assert "last" in overturned_items(hall.meeting, annul(hall.names))


def test_a_resolution_in_the_same_words_keeps_the_relief_that_it_took_the_place_of():
    hall, title = Personnel("Việc khác"), f"Nghị quyết về việc {RELIEF}"
    with without_subjects():
        vote = hall.relieves()
        hall.adopts(title, "persons")
        blocked_by(hall, title, annul(vote), PrepareVote(title=RELIEF, item="persons"))


def test_each_step_from_a_list_to_a_dismissal_keeps_the_one_before():
    hall = Personnel("Việc khác")
    names = hall.adopts("Thông qua danh sách người được lấy phiếu tín nhiệm")
    rating = hall.sheet(RATING, "may_resign_else_confidence_vote")
    blocked_by(hall, "Lấy phiếu", annul(names))
    confidence = hall.sheet(CONFIDENCE, "dismissal")
    blocked_by(hall, "Bỏ phiếu", annul(rating))
    hall.relieves()
    blocked_by(hall, RELIEF, annul(confidence))


def test_an_amendment_is_kept_by_its_draft_adopted_under_a_later_item():
    hall = Personnel(f"Thông qua {FEES}")
    key = hall.do(ProposeAmendment(item="fees", text="Bỏ khoản 2", body="Ban"))
    vote = hall.decide(PrepareVote(title="Sửa", about=Subject(kind=SubjectKind.AMENDMENT, of=key)))
    hall.adopts()
    blocked_by(hall, "Thông qua", annul(vote))


def test_an_old_journal_replays_and_tells_which_resolution_lost_its_ground():
    hall = Personnel(ELECTED)
    ballot = hall.elects()
    other, resolution = hall.decide(ON_FEES), hall.adopts()
    then = hall.meeting
    assert lost_ground(then, then, resolution, "last") is None
    hall.given_event(VoteAnnulled(vote=ballot, reason=WHY))
    assert lost_ground(then, hall.meeting, resolution, "last").id == ballot
    assert lost_ground(then, hall.meeting, other, "fees") is None
    assert lost_ground(hall.meeting, hall.meeting, resolution, "last").id == ballot


def test_a_rating_that_was_replaced_for_one_person_is_a_lost_ground():
    hall = Personnel(RATED)
    both = replace(RATING, persons=(*HUNG, SheetLine(name="Lê Thị Hoa")))
    rating, resolution = hall.sheet(both, "none", "none"), hall.adopts()
    then, again = hall.meeting, Personnel(RATED)
    [prepared] = again.when(CHAIR, RATING).events
    assert isinstance(prepared, VotePrepared)
    vote = hall.meeting.next_id
    hall.given_event(prepared)
    hall.given_event(SheetDeclared(vote=vote, outcomes=("none",), needed=4, base=6))
    assert lost_ground(then, hall.meeting, resolution, "last").id == rating


def test_a_text_keeps_a_ballot_under_its_own_item_whatever_it_is_called():
    hall = Personnel("Việc khác")
    ballot = hall.sheet(replace(RATING, item="fees"), "none")
    assert overturned_items(hall.meeting, ON_FEES) is None
    hall.decide(ON_FEES)
    blocked_by(hall, FEES, annul(ballot))
