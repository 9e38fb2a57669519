"""What `test_amendments.py` shares with other tests."""

from hub.meeting import views
from hub.meeting.base import HALL
from hub.meeting.kinds import SubjectKind
from hub.meeting.state.vote_state import Subject
from hub.meeting.viewers import ViewerKind
from hub.meeting.votes.amendments import (
    ProposeAmendment,
)
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.hub.meeting.sentences import CHAIR, CLERK, SECRETARY
from tests.hub.meeting.voting import AGAINST, FOR, PRESENT_80, Voting

ONE = ProposeAmendment(item="3", text="Bỏ khoản 2", place="khoản 2 Điều 3", person="A5")
TWO = ProposeAmendment(item="3", text="Nâng mức hỗ trợ", body="Ban Kinh tế - Ngân sách")


class Draft(Voting):
    """A hall of 80 and two amendments to the draft of item 3."""

    def __init__(self) -> None:
        super().__init__()
        self.here(PRESENT_80)
        self.first, self.second = "", ""
        self.first = self.meeting.next_id
        self.ask(CLERK, ONE)
        self.second = self.meeting.next_id
        self.ask(SECRETARY, TWO)

    def vote_on(self, amendment: str) -> PrepareVote:
        about = Subject(kind=SubjectKind.AMENDMENT, of=amendment)
        return PrepareVote(title="Sửa đổi", about=about)

    def decided(self, amendment: str, in_favour: int = 60) -> Draft:
        self.vote_id = self.meeting.next_id
        self.ask(SECRETARY, self.vote_on(amendment))
        self.ask(CHAIR, OpenVote(vote=self.vote_id))
        self.pressed(PRESENT_80[:in_favour], FOR).pressed(PRESENT_80[in_favour:], AGAINST)
        self.closed().declared()
        return self

    def outcomes(self) -> list[str]:
        shown = views.part_json(
            "proceedings", views.ViewContext(self.meeting, HALL, ViewerKind.FLOOR)
        )
        return [shown["amendments"][key]["outcome"] for key in shown["amendments_order"]]
