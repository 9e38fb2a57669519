"""What `test_discussion.py` shares with other tests."""

from typing import Any

from hub.meeting import views
from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.base import HALL
from hub.meeting.kinds import AttendanceKind, ItemKind
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.summaries import (
    SendSummary,
)
from hub.meeting.speaking.floor import EndSpeech, GiveFloor
from hub.meeting.speaking.speakers import AskToSpeak
from hub.meeting.state.meeting import Item, Room
from hub.meeting.viewers import ViewerKind
from tests.hub.meeting.pieces import HALL_ROOM, REMOTE_ROOM
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES, Sitting85, plan

ONE = Room(id="to1", name="Tổ 1", kind="group", presiding="A4", secretary="A9", groups=("G1", "G2"))
TWO = Room(id="to2", name="Tổ 2", kind="group", presiding="A5", groups=("G3",))
SUMMARY = SendSummary(room="to1", item="g", points=("Tăng chi", "Lùi thời hạn"), opinions=12)


class Groups(Sitting85):
    """A sitting with one discussion for all groups, two group rooms and a plenary after it."""

    def __init__(self) -> None:
        group, plenary = ItemKind.GROUP_DISCUSSION, ItemKind.PLENARY_DISCUSSION
        items = (
            Item(id="1", title="Khai mạc", kind=ItemKind.OPENING, minutes=10, sitting="B1"),
            Item(id="g", title="Thảo luận tổ", kind=group, minutes=60, sitting="B1"),
            Item(id="p", title="Thảo luận hội trường", kind=plenary, minutes=60, sitting="B1"),
        )
        super().__init__(plan(items=items, rooms=(HALL_ROOM, REMOTE_ROOM, ONE, TWO)))
        here = RecordAttendance(sitting="B1", people=DELEGATES[:80], kind=AttendanceKind.PRESENT)
        self.given((CHAIR, OpenSitting(sitting="B1")), (CLERK, here))

    def begun(self) -> Groups:
        return self.given(
            ("A4", StartItem(room="to1", item="g")), ("A5", StartItem(room="to2", item="g"))
        )

    def spoken(self, who: str, room: str = "to1", minutes: int = 2) -> Groups:
        """Let somebody ask in their group, be called and be thanked."""
        chair = self.meeting.rooms[room].presiding or ""
        self.ask(who, AskToSpeak(room=room))
        self.ask(chair, GiveFloor(room=room, request=self.meeting.rooms[room].queue[0]))
        self.after(60 * minutes)
        speech = self.meeting.rooms[room].speech
        assert speech is not None
        self.ask(chair, EndSpeech(room=room, speech=speech.id))
        return self

    def shown(self, eyes: ViewerKind = ViewerKind.DESK) -> dict[str, Any]:
        return views.part_json("groups", views.ViewContext(self.meeting, HALL, eyes))


def finished(room: str = "to1") -> tuple[str, FinishItem]:
    return {"to1": "A4", "to2": "A5"}[room], FinishItem(room=room, item="g")
