"""What `test_everything.py` shares with other tests."""

import json
import random
from collections.abc import Callable
from typing import Any

import msgspec
from msgspec.structs import replace

from hub.fanout import Fanout
from hub.meeting import views
from hub.meeting.base import SECOND, Event, Stamp
from hub.meeting.kinds import AttendanceKind, Mark
from hub.meeting.merge import merge
from hub.meeting.registry import decode_event, encode_event
from hub.meeting.rules.settings import Settings
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.rooms import AddRoom
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.state.meeting import Meeting
from hub.meeting.step import apply_event
from hub.meeting.viewers import ViewerKind
from hub.screens import Screen
from tests.hub.meeting.anybody import Crowd, is_over
from tests.hub.meeting.anybody_questions import PREPARED, begun
from tests.hub.meeting.askings import questioning_plan
from tests.hub.meeting.personnel_crowd import under_way
from tests.hub.meeting.secrecy import betrayals
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES, Sitting85

RUNS, ASKS = 14, 500
LOOK_EVERY = 40
QUESTIONED = 0.6
LOOKERS = (
    (ViewerKind.DESK, CHAIR, "hall"),
    (ViewerKind.DESK, "A2", "to-1"),
    (ViewerKind.CLERK, CLERK, "hall"),
    (ViewerKind.HALL, "W1", "hall"),
    (ViewerKind.HALL, "W2", "remote1"),
    (ViewerKind.HALL, "W3", "to-1"),
    (ViewerKind.FLOOR, "A5", "hall"),
    (ViewerKind.FLOOR, "A6", "to-1"),
    (ViewerKind.FLOOR, CHAIR, "hall"),
    (ViewerKind.REMOTE, "A82", "remote1"),
    (ViewerKind.GUEST, "I1", "hall"),
    (ViewerKind.GUEST, "B1", "hall"),
    (ViewerKind.GUEST, "R1", "remote1"),
    (ViewerKind.OBSERVER, "O1", "hall"),
    (ViewerKind.TECHNICIAN, "T1", "hall"),
    (ViewerKind.PUBLIC, "", "hall"),
)


class Glass:
    """A screen without a socket: merges what it is told exactly as a real one does."""

    def __init__(self) -> None:
        self.on_text: Callable[[bytes], None] | None = None
        self.allow_frame: Callable[[], bool] | None = None
        self.on_pause: Callable[[], None] | None = None
        self.on_resume: Callable[[], None] | None = None
        self.on_lost: Callable[[], None] | None = None
        self.last_seen = self.last_ping_rtt = 0.0
        self.pipe = self
        self.parts: dict[str, Any] = {}
        self.numbers: dict[str, int] = {}

    def write(self, data: bytes) -> None:
        for told in texts(data):
            if told["say"] == "snapshot":
                self.parts = told["parts"]
                self.numbers = dict.fromkeys(self.parts, told["number"])
            else:
                self._patch(told)

    def _patch(self, told: dict[str, Any]) -> None:
        part = told["part"]
        assert told["after"] <= self.numbers[part] < told["upto"]
        self.parts[part] = merge(self.parts[part], told["patch"])
        self.numbers[part] = told["upto"]

    def disconnect(self, code: int) -> None:
        raise AssertionError(code)

    def abort(self) -> None:
        raise AssertionError

    def buffered_bytes(self) -> int:
        return 0


def texts(data: bytes) -> list[dict[str, Any]]:
    """Take joined frames apart."""
    found = []
    while data:
        length, start = data[1], 2
        if length >= 126:
            start = 4 if length == 126 else 10
            length = int.from_bytes(data[2:start], "big")
        found.append(json.loads(data[start : start + length]))
        data = data[start + length :]
    return found


class House(Sitting85):
    """A meeting with screens before it and a journal behind it."""

    def __init__(self, chance: random.Random) -> None:
        secret, committee = chance.random() < 0.7, chance.random() < 0.5
        settings = Settings(secret_electronic=secret, committee_needed=committee)
        marked = replace(questioning_plan(settings), mark=chance.choice((None, *Mark)))
        super().__init__(marked)
        group = AddRoom(id="to-1", name="Tổ 1", kind="group", presiding="A2")
        here = tuple(chance.sample(DELEGATES[:79], chance.randint(50, 79)))
        present = RecordAttendance(sitting="B1", people=here, kind=AttendanceKind.PRESENT)
        self.given((CLERK, group), (CHAIR, OpenSitting(sitting="B1")), (CLERK, present))
        self.given(*PREPARED)
        if chance.random() < QUESTIONED:
            self.given(*begun(self.meeting))
        discussed = replace(self.meeting.procedure, discussed={"2": ("to-1",)})
        self.meeting = replace(self.meeting, elections={"bau": under_way()}, procedure=discussed)
        self.start = self.meeting
        self.journal: list[tuple[int, str, bytes]] = []
        self.audience = Fanout(self.meeting)
        self.screens = [
            Screen(str(number), person, "tablet", eyes, room, Glass(), 0)
            for number, (eyes, person, room) in enumerate(LOOKERS)
        ]
        for screen in self.screens:
            self.audience.register(screen)

    def happened(self, actor: str, at: int, events: list[Event]) -> None:
        """Let events happen, be recorded and be shown."""
        for event in events:
            self.journal.append((at, actor, encode_event(event)))
            self.meeting = apply_event(self.meeting, event, self.stamp(at, actor))
        self.audience.publish(self.meeting, events)

    def looks(self) -> None:
        """Compare what every screen has merged with what it would see if it came in now."""
        self.audience.refresh(self.screens[-1])  # bursts wait for their picture: not here
        for screen in self.screens:
            glass, fresh = screen.connection, self.fresh(screen)
            assert isinstance(glass, Glass)
            assert difference(glass.parts, fresh, screen) == ""
            found = list(betrayals(self.meeting, screen.viewer, screen.person, fresh))
            assert found == [], (screen.viewer, found)

    def fresh(self, screen: Screen) -> dict[str, Any]:
        """Return every part as a screen that comes in now is shown it, through its bytes."""
        look = views.ViewContext(self.meeting, screen.room, screen.viewer)
        parts = {name: views.part_json(name, look) for name in views.parts_for(screen.viewer)}
        parts["own"] = views.own_json(self.meeting, screen.person, screen.room, screen.viewer)
        shown: dict[str, Any] = json.loads(msgspec.json.encode(parts))
        return shown

    def replayed(self) -> Meeting:
        """Return what the journal makes of the meeting, from its bytes alone."""
        meeting = self.start
        for at, actor, body in self.journal:
            number = meeting.number + 1
            stamp = Stamp(number, at, actor, f"{number - 1:064x}")
            meeting = apply_event(meeting, decode_event(body), stamp)
        return meeting


def difference(merged: dict[str, Any], fresh: dict[str, Any], screen: Screen) -> str:
    """Say what went astray in which part of which screen; nothing when it shows all it should."""
    astray = [
        f"{screen.viewer} in {screen.room} holds of {name}: {had}, should hold: {should}"
        for name in fresh
        for had, should in [_apart(merged.get(name, {}), fresh[name])]
        if had or should
    ]
    return "; ".join(astray)


def _apart(had: dict[str, Any], should: dict[str, Any]) -> tuple[dict[str, Any], dict[str, Any]]:
    keys = [key for key in {**had, **should} if had.get(key) != should.get(key)]
    return ({k: had[k] for k in keys if k in had}, {k: should[k] for k in keys if k in should})


def live_through(app: House, crowd: Crowd, chance: random.Random) -> None:
    """Let the crowd loose on a house until the session is closed or everybody is tired."""
    for number in range(ASKS):
        app.now += chance.choice((0, 0, 1, 1, 2, 5, 20)) * SECOND
        told = crowd.ask(app.meeting, app.now)
        if told is not None:
            asked, _, at, events = told
            app.happened(asked.actor, at, events)
        if number % LOOK_EVERY == 0:
            app.looks()
        if is_over(app.meeting):
            break
    app.looks()
