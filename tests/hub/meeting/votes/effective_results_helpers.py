"""What `test_effective_results.py` shares with other tests."""

from hub.meeting.agenda.guidance import next_steps
from hub.meeting.base import HALL, Command
from hub.meeting.kinds import ItemKind, SeriesKind, SubjectKind
from hub.meeting.personnel.sheet_results import SheetDeclared
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.state.meeting import Item
from hub.meeting.state.vote_state import THE_DRAFT, Subject
from hub.meeting.votes.effective_results import Results, results_of
from hub.meeting.votes.series import Part, PrepareSeries
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES, Sitting85, people, plan
from tests.hub.meeting.voting import AGAINST, FOR, Voting

WHY = "Có đại biểu bấm nhầm"
FEES = "Nghị quyết quy định mức thu học phí"
PROGRAMME = "Thông qua chương trình kỳ họp"
TITLES = {
    "programme": PROGRAMME,
    "fees": FEES,
    "roads": "Nghị quyết đặt tên đường",
    "several": "Thông qua các nghị quyết",
    "persons": "Miễn nhiệm Ủy viên UBND tỉnh",
}


class Council(Voting):
    """Six delegates, of whom four are present and needed."""

    def __init__(self) -> None:
        few = tuple(one for one in people() if one.id in (*DELEGATES[:6], CLERK))
        items = (Item(id=k, title=v, kind=ItemKind.VOTE, sitting="B1") for k, v in TITLES.items())
        Sitting85.__init__(self, plan(people=few, items=tuple(items)))
        self.here(DELEGATES[:4]).ask(CHAIR, OpenSitting(sitting="B1"))

    @property
    def results(self) -> Results:
        return results_of(self.meeting)

    def do(self, *commands: Command) -> str:
        for command in commands:
            made = self.meeting.next_id
            self.after(1).ask(CHAIR, command)
        return made

    def decide(self, command: Command, *, passed: bool = True, reason: str | None = None) -> str:
        self.vote_id = self.do(command)
        self.do(OpenVote(vote=self.vote_id, repeat_reason=reason))
        return self.pressed(DELEGATES[:4], FOR if passed else AGAINST).closed().declared().vote_id

    def sheet(self, command: Command, *outcomes: str) -> str:
        vote = self.do(command)
        self.given_event(SheetDeclared(vote=vote, outcomes=outcomes, needed=4, base=6))
        return vote

    def listed(self) -> str:
        parts = tuple(Part(title=TITLES[item], item=item) for item in ("fees", "roads"))
        series = self.do(PrepareSeries(kind=SeriesKind.CONSENT, title="Chung", parts=parts))
        return self.decide(
            PrepareVote(title="Chung", about=Subject(kind=SubjectKind.CONSENT, of=series))
        )

    def advice(self) -> list[str]:
        return [step.kind for step in next_steps(self.meeting, HALL)]


ON_FEES = PrepareVote(title=FEES, item="fees", about=THE_DRAFT)
