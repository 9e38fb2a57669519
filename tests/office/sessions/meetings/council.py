"""A council with its bodies, whose meetings are written before the hub starts."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date, datetime, timedelta

from hub.app.session_index import SessionIndex
from hub.auth import accounts
from hub.auth.audit import ActingUser
from hub.clock import localtime
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.base import Command
from hub.meeting.sitting.attendance import CheckIn
from hub.meeting.sitting.notes import WriteNote
from hub.meeting.sitting.schedule import Schedule
from hub.meeting.sitting.session import OpenSitting, Plan
from hub.meeting.sitting.sittings import CloseSession, CloseSitting
from hub.meeting.state.host_state import NoteKind
from hub.web.sessions import NoSessions
from hub.web.users import Site
from office.kit.changes import change
from office.kit.derived_columns import derived_values
from office.kit.rights.tables import post, unit
from office.sessions.meetings.operations import SITTING, plan_meeting
from office.sessions.meetings.rules import MeetingDraft
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.office.secretariat import Secretariat

STANDING = "standing:1"
LEGAL = "committee:2"
BUDGET = "committee:3"
OFFICE = "office:4"
DELEGATION = "delegation:5"
GROUP = "group:6"
# Kind, name, heads and other members. Ids that start with X are not in the council's session.
UNITS = (
    ("standing", "Thường trực HĐND", (CHAIR, "A2"), ("A10", "A20")),
    ("committee", "Ban Pháp chế", ("A10", "A11"), ("A12", "A13", "A14")),
    ("committee", "Ban Kinh tế - Ngân sách", ("A20",), ("A21", "A22")),
    ("office", "Văn phòng", ("X1",), ("X2", CLERK)),
    ("delegation", "Đoàn ĐBQH", ("X3",), ("X4", "A30")),
    ("group", "Tổ 1", ("A40",), ("A41", "A42")),
    ("peoples_committee", "Ủy ban nhân dân", ("X5",), ()),
    ("department", "Sở Tài chính", ("X6",), ()),
    ("department", "Ủy ban Mặt trận Tổ quốc", ("X7",), ()),
)
AGENDA = ("Dự thảo nghị quyết về phí", "Công tác tháng tới")
CONCLUSION = "Báo cáo số thu phí"


class Council(NoSessions):
    """Session 1 is the council's. Add meetings, then call `office.hub.start()`."""

    def __init__(self, office: Secretariat, session: Plan | None = None) -> None:
        self.office = office
        self.hub = office.hub
        self.hub.prepare(session)
        now = self.hub.clock.now()
        self.now = localtime(now).replace(tzinfo=None, second=0, microsecond=0)
        user = ActingUser(CLERK, "")
        others = [accounts.NewAccount(person=f"X{n}", name=f"Cán bộ {n}") for n in range(1, 8)]
        accounts.enrol(self.hub.doors, others, user, now)
        with office.tables() as engine, change(engine, user, now) as tx:
            for kind, name, heads, members in UNITS:
                row = {"kind": kind, "name": name, "first_day": None}
                key = tx.insert(unit, **row, **derived_values(unit, row))
                common = {"unit": key, "first_day": date(2020, 1, 1)}
                posts = [
                    {"person": person, "rank": "head", "title": title}
                    for person, title in zip(heads, ("Trưởng", "Phó"), strict=False)
                ]
                posts += [{"person": one, "rank": "member", "title": "Ủy viên"} for one in members]
                tx.insert_all(post, [common | values for values in posts])

    def schedule(self) -> Schedule:
        return Schedule(SessionIndex(self.hub.engine).outlines(), localtime(self.hub.clock.now()))

    @contextmanager
    def site(self) -> Iterator[Site]:
        with self.office.tables() as engine:
            yield Site(
                auth=self.hub.doors,
                office=engine,
                roles_of=self.schedule().council_roles,
                now=self.hub.clock.now,
                council=lambda: "HĐND tỉnh",
                sessions=self,
            )

    def plan(self, *bodies: str, starts: datetime | None = None, **fields: object) -> Plan:
        """Return a meeting that the clerk organizes. `fields` are those of `MeetingDraft`."""
        fields = {"agenda": AGENDA, "venue": "Phòng họp 1"} | fields
        draft = MeetingDraft(bodies=bodies, starts=starts or self.now, **fields)
        with self.site() as site:
            return plan_meeting(site, CLERK, draft)

    def planned(self, *bodies: str, **fields: object) -> int:
        return self.hub.prepare(self.plan(*bodies, **fields))

    def running(self, *bodies: str, **fields: object) -> int:
        """Write a meeting at its first item, with all members present."""
        plan = self.plan(*bodies, **fields)
        return self.hub.prepare(plan, *opening(plan))

    def held(self, *bodies: str, **fields: object) -> int:
        """Write a closed meeting with a note, and a conclusion that is due in ten days."""
        plan = self.plan(*bodies, **fields)
        item = plan.items[0].id
        due = str(self.now.date() + timedelta(days=10))
        commands = (
            WriteNote(item=item, text="Đề nghị làm rõ mức thu", speaker=plan.people[1].id),
            WriteNote(
                item=item,
                kind=NoteKind.CONCLUSION,
                text=CONCLUSION,
                assignee="Sở Tài chính",
                due=due,
            ),
            CloseSitting(sitting=SITTING),
            CloseSession(),
        )
        return self.hub.prepare(plan, *opening(plan), *((plan.presiding, one) for one in commands))


def opening(plan: Plan) -> list[tuple[str, Command]]:
    return [
        *((person.id, CheckIn(sitting=SITTING)) for person in plan.people if person.mandate),
        (plan.presiding, OpenSitting(sitting=SITTING)),
        (plan.presiding, StartItem(item=plan.items[0].id)),
    ]
