"""One session in a real journal, served by `backoffice` so that its clock can move."""

import re
import secrets
from datetime import date, datetime, time

from msgspec.structs import replace
from starlette.applications import Starlette

from db import journal
from db.engine import write
from hub.app.operations import change_session, create_session
from hub.app.session_index import SessionIndex
from hub.auth.service import Door
from hub.batch import EMPTY_CHECKPOINT, replay_rows
from hub.clock import localtime
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.base import HUB_ACTOR, SECOND, Command, CommandContext
from hub.meeting.kinds import AttendanceKind, ItemKind
from hub.meeting.people import Person, Role
from hub.meeting.questioning.office_holders import ListOfficeHolder
from hub.meeting.questioning.oral_answers import GiveAnswer
from hub.meeting.questioning.promises import CapturePromise
from hub.meeting.questioning.question_groups import AdoptGroups, ProposeGroup
from hub.meeting.questioning.question_requests import RegisterQuestion
from hub.meeting.questioning.question_rounds import CallRound, FinishRound
from hub.meeting.rules.day_count import HALL_ZONE
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.schedule import Schedule
from hub.meeting.sitting.session import OpenSitting, Plan, PlanSession
from hub.meeting.sitting.session_changes import CorrectSitting
from hub.meeting.speaking.floor import EndSpeech, GiveFloor
from hub.meeting.speaking.registration import OpenRegistration
from hub.meeting.state.meeting import Item, Session, Sitting
from hub.web.guard import build_middleware
from hub.web.routes import base_routes
from hub.web.sessions import NoSessions
from office.kit.jobs import enqueue
from office.kit.jobs.worker import Worker
from office.oversight.questioning_plan.requests import FOLLOW
from office.routes import office_routes, upload_paths
from tests.hub.auth.hall import CLERK, HA, SON
from tests.hub.web.guests import log_server_error
from tests.office.casework.tasks.workshop import Workshop

PAGE = "/office/sessions/1/questioning"
DRAFT = f"{PAGE}/resolution"
DELEGATES = (HA, SON, "NA003")
TOPICS = {"Thuốc ở trạm y tế": "health", "Kè sông Trầm": "roads", "Xe quá tải": "roads"}
PLAN = Plan(
    session=Session(name="Kỳ họp thứ 4", council="Hội đồng nhân dân tỉnh Nghệ An", number="4"),
    sittings=(
        Sitting(id="B1", title="Sáng", starts="2027-01-13T08:00", ends="2027-01-13T11:30"),
        Sitting(id="B2", title="Chiều", starts="2027-01-14T14:00", ends="2027-01-14T17:00"),
    ),
    items=(
        Item(id="q", title="Chất vấn", kind=ItemKind.QUESTIONING, sitting="B2"),
        Item(id="end", title="Bế mạc", kind=ItemKind.CLOSING, sitting="B2"),
    ),
    people=(
        Person(id=HA, name="Kim Hà", mandate=True, roles=(Role.DELEGATE, Role.PRESIDIUM)),
        Person(id=SON, name="Quốc Sơn", mandate=True, roles=(Role.DELEGATE,)),
        Person(id="NA003", name="Văn Ba", mandate=True, roles=(Role.DELEGATE,)),
        Person(id=CLERK, name="Lê Thị Thu", roles=(Role.CLERK,)),
        Person(id="S1", name="Trần Thị Thư", roles=(Role.SECRETARY,)),
        Person(id="health", name="Lê Y", roles=(Role.INVITEE,)),
        Person(id="roads", name="Võ Dựng", roles=(Role.INVITEE,)),
    ),
    presiding=HA,
)


class Council(NoSessions):
    def __init__(self, house) -> None:
        self.house, self.shop = house, Workshop(house)
        self.committee = self.shop.found("Ban Pháp chế", "NA003", "committee")
        context = CommandContext(HUB_ACTOR, house.now)
        create_session(house.engine, lambda ask: ask(context, PlanSession(plan=PLAN)))
        self._index, self._checkpoint = SessionIndex(house.engine), EMPTY_CHECKPOINT
        house.site = replace(house.site, sessions=self)
        house.app = Starlette(
            routes=[*base_routes(), *office_routes()],
            middleware=build_middleware(house.site, upload_paths()),
            exception_handlers={500: log_server_error},
        )
        house.app.state.site = house.site
        self.clerk = house.clerk

    def outlines(self):
        return self._index.outlines()

    def schedule(self):
        return Schedule(self.outlines(), localtime(self.house.now))

    def meeting(self, number=1, patience=0.0):
        with self.house.engine.connect() as connection:
            rows = journal.read(connection, 1, self._checkpoint.head.number)
            self._checkpoint, _ = replay_rows(1, self._checkpoint, rows)
        return self._checkpoint.meeting

    def items(self, number):
        return list(self.meeting().items.values())

    def meetings(self):
        return {1: self.meeting()}

    def current(self):
        return 1

    def head(self, number):
        return secrets.token_hex(32)

    def hour(self, number):
        return self.house.now

    def ask(self, number, context, commands):
        for _, command in commands:
            self.meeting()
            change_session(self.house.engine, number, self._checkpoint, context, command)

    def tell(self, person: str, command) -> None:
        told = command if isinstance(command, Command) else command(self.meeting())
        self.ask(1, CommandContext(person, self.house.now), [("", told)])

    def go_to(self, day: str, hour: int = 9) -> None:
        then = datetime.combine(date.fromisoformat(day), time(hour), HALL_ZONE)
        self.house.now = int(then.timestamp()) * SECOND
        self.clerk = self.house.clerk = self.house.signed_in(CLERK, Door.DESK)

    def read(self, path: str = PAGE) -> str:
        assert self.clerk.open(path).status_code == 200, self.clerk.text()
        return self.clerk.text()

    def next_step(self) -> str:
        """Return the label of the button in the strip at the page's foot."""
        self.read()
        strip = re.search(r'<section class="next.*?class="key[^>]*>(.*?)<', self.clerk.page, re.S)
        return strip[1].strip() if strip else ""

    def press(self, action: str, **fields) -> str:
        self.read()
        answer = self.clerk.fill_in(f"{PAGE}/plan/{action}", **fields)
        assert answer.status_code == 303, self.clerk.text()
        return answer.headers["location"]

    def send_form(self, path: str) -> None:
        self.read(path)
        assert self.clerk.fill_in(path, act="send").status_code == 303, self.clerk.refusal()

    def answer(self, person: str, path: str, **fields) -> None:
        delegate, own = self.house.signed_in(person, Door.SEAT), path.replace("/office/", "/my/")
        delegate.open(own)
        assert delegate.fill_in(own, **fields).status_code == 303

    def list_topics(self) -> None:
        for person, body in (("health", "Sở Y tế"), ("roads", "Sở Xây dựng")):
            self.tell(CLERK, ListOfficeHolder(person=person, office="Giám đốc", body=body))
        for title, person in TOPICS.items():
            self.tell(CLERK, ProposeGroup(title=title, respondents=(person,), item="q"))

    def move(self, first: str, second: str) -> None:
        for sitting, day in (("B2", second), ("B1", first)):
            hours = {"starts": f"{day}T08:00", "ends": f"{day}T11:30"}
            self.tell(CLERK, CorrectSitting(sitting=sitting, details=hours))

    def run(self, kind=FOLLOW, *, queued: bool = False) -> None:
        if not queued:
            with write(self.house.office) as connection:
                enqueue(connection, kind)
        assert Worker(self.house.office, self.house.doors.settings, [kind]).run_due()

    def open_questioning(self) -> None:
        present = RecordAttendance(sitting="B1", people=DELEGATES, kind=AttendanceKind.PRESENT)
        self.tell(CLERK, present)
        self.tell(HA, OpenSitting(sitting="B1"))
        groups = self.meeting().questioning.groups.values()
        proposed = tuple(group.id for group in groups if group.stage == "proposed")
        self.tell(HA, AdoptGroups(groups=proposed, decision="Giơ tay"))
        self.tell(HA, StartItem(item="q"))
        self.tell(HA, OpenRegistration())

    def promise(self, text: str, due: str = "", body: str = "") -> str:
        """Hold one round in which a promise is made, and return its id."""
        self.tell(SON, RegisterQuestion(topic="Bao giờ xong?", to="health"))
        question = list(self.meeting().questioning.questions.values())[-1]
        self.tell(HA, CallRound(questions=(question.id,)))
        self.tell(HA, GiveFloor(request=question.request))
        self.tell(HA, EndSpeech(speech=self.meeting().rooms["hall"].speech.id))
        self.tell(HA, GiveAnswer(question=question.id))
        speech = self.meeting().rooms["hall"].speech
        self.tell(CLERK, CapturePromise(answer=speech.request, text=text, due=due, body=body))
        self.tell(HA, EndSpeech(speech=speech.id))
        self.tell(HA, FinishRound(round=list(self.meeting().questioning.rounds)[-1]))
        return list(self.meeting().questioning.promises)[-1]

    def file_draft(self) -> None:
        self.read(DRAFT)
        assert self.clerk.fill_in(f"{DRAFT}/file").status_code == 303, self.clerk.refusal()
