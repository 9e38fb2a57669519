"""What `test_agenda_versions.py` shares with other tests."""

from typing import Any

from hub.meeting import views
from hub.meeting.agenda.agenda_versions import (
    ProposeAgendaChange,
)
from hub.meeting.base import HALL
from hub.meeting.kinds import SubjectKind
from hub.meeting.state.vote_state import Subject
from hub.meeting.viewers import ViewerKind
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.hub.meeting.sentences import CHAIR, SECRETARY
from tests.hub.meeting.voting import AGAINST, FOR, PRESENT_80, Voting

WHY = "theo đề nghị của Thường trực HĐND"


class Agenda(Voting):
    """A hall of 80 before whom the programme is put."""

    def __init__(self, **settings: object) -> None:
        super().__init__(**settings)  # type: ignore[arg-type]
        self.here(PRESENT_80)

    def voted(self, proposal: str = "", in_favour: int = 60) -> Agenda:
        """Let the council vote on the programme, or on a change of it."""
        self.opened_on(proposal)
        self.pressed(PRESENT_80[:in_favour], FOR).pressed(PRESENT_80[in_favour:], AGAINST)
        self.closed().declared()
        return self

    def opened_on(self, proposal: str = "") -> Agenda:
        self.vote_id = self.meeting.next_id
        self.ask(CHAIR, put(proposal))
        self.ask(CHAIR, OpenVote(vote=self.vote_id))
        return self

    def proposed(self, *changes: Any) -> str:
        proposal = self.meeting.next_id
        self.ask(SECRETARY, ProposeAgendaChange(alterations=changes, reason=WHY))
        return proposal

    def shown(self) -> dict[str, Any]:
        return views.part_json("versions", views.ViewContext(self.meeting, HALL, ViewerKind.PUBLIC))


def put(proposal: str = "") -> PrepareVote:
    about = Subject(kind=SubjectKind.AGENDA, of=proposal)
    return PrepareVote(title="Thông qua chương trình", about=about)
