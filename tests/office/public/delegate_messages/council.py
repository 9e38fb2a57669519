"""A real hub whose published session with questioning lies ahead, and the portal beside it."""

from functools import cached_property

from msgspec.structs import replace

from hub.auth.service import DAY, Door
from hub.clock import localtime
from hub.meeting.kinds import ItemKind
from hub.meeting.questioning.office_holders import ListOfficeHolder
from hub.meeting.questioning.question_groups import ProposeGroup
from hub.meeting.state.meeting import Item, Sitting
from office.kit.changes import change
from office.kit.jobs import Job
from office.public.delegate_messages import operations, queries
from office.public.publishing import editions
from office.public.publishing.sessions import public
from tests.hub.auth.hall import THE_HUB
from tests.hub.meeting.sentences import people, plan
from tests.office.secretariat import Secretariat, Visitor
from tests.office.sessions.documents.papers import Papers
from tests.portal.live.published import session
from tests.portal.public import Public
from tests.portal.sending import look_up, receipt_code, send_form

AGENDA = (Item(id="cv", title="Chất vấn", kind=ItemKind.QUESTIONING, sitting="B1"),)
PEOPLE = tuple(it for it in people() if it.id in {"A1", "A4", "A5", "C1", "S1", "I1", "admin"})
FIVE, FOUR = public.delegate_key("A5"), public.delegate_key("A4")
HOLDER = ListOfficeHolder(person="I1", office="Giám đốc", body="Sở Y tế")
TOPIC = ProposeGroup(title="Thuốc ở trạm y tế", respondents=("I1",), item="cv")


class Council:
    """Messages are switched on. It serves `Public` as its street and house."""

    def __init__(self, secretariat: Secretariat, papers: Papers) -> None:
        self.secretariat, self.papers, self.office = secretariat, papers, papers.office
        self.house = self.doors = self
        self.settings, self.days_later = papers.settings, 0
        self.public = Public(self)
        self.public.rebuilt(portal_plain_reports_hour=50)

    def start(self, *commands, by="C1") -> Council:
        day = localtime(self.now + 3 * DAY).date()
        sitting = Sitting(id="B1", title="Sáng", starts=f"{day}T08:00", ends=f"{day}T11:30")
        planned = plan(items=AGENDA, people=PEOPLE, sittings=(sitting,))
        self.secretariat.opens(planned, *((by, command) for command in commands))
        self.publish()
        with self.change() as tx:
            operations.save_switches(tx, queries.Switches(takes_messages=True))
        return self

    def publish(self, serving=("A1", "A4", "A5"), **changes) -> None:
        roll = tuple(
            public.Delegate(
                key=public.delegate_key(person),
                name=f"Nguyễn Văn {person}",
                title="",
                group=f"Tổ {person}",
                constituency=("xã Bến Trang",) if person == "A5" else (),
            )
            for person in serving
        )
        groups = self.secretariat.meeting().questioning.groups.values()
        topics = tuple(
            public.Topic(id=it.id, title=it.title, item="cv", respondents=()) for it in groups
        )
        content = replace(session(AGENDA), delegates=roll, topics=topics, **changes)
        draft = editions.EditionDraft(
            title=content.name, day=localtime(self.now).date(), content=content
        )
        with change(self.office, THE_HUB, self.now - DAY) as tx:  # whatever the hub's clock says
            editions.publish(tx, public.SESSIONS, "1", draft, 0)

    @property
    def now(self) -> int:
        return self.secretariat.hub.clock.now() + self.days_later * DAY

    def set(self, **settings: object) -> None:
        self.settings = replace(self.settings, **settings)

    def change(self):
        return change(self.office, THE_HUB, self.now)

    def run(self, kind) -> None:
        """Run a job here and now. The hub's worker may have run it already."""
        more = {"office": self.office, "settings": self.settings, "progress": lambda *_: None}
        kind.run(Job(id=0, args={}, owner=None, done=0, now=self.now, **more))

    def signed_in(self, person: str, door: Door = Door.DESK) -> Visitor:
        visitor = self.secretariat.visitor(person, door)
        visitor.browser.cookies.set("nt-language", "vi")
        return visitor

    @cached_property
    def clerk(self) -> Visitor:
        return self.signed_in("C1")

    @cached_property
    def voter(self) -> Visitor:
        return self.public.guest()

    def delegate(self, person: str = "A5") -> Visitor:
        return self.signed_in(person, Door.SEAT)

    def write(self, text: str, files=None, **fields: str) -> str:
        """Send A5 a message, and return its code."""
        self.voter.open(f"/contact/delegate?to={FIVE}")
        send_form(self.voter, f"/contact/delegate?to={FIVE}", files, text=text, **fields)
        return receipt_code(self.voter)

    def ask(self, text: str, **fields: str) -> str:
        self.voter.open("/ask")
        send_form(self.voter, "/ask", text=text, **fields)
        return receipt_code(self.voter)

    def status(self, code: str) -> str:
        return look_up(self.voter, code)


def page(visitor: Visitor, path: str) -> str:
    assert visitor.open(path).status_code == 200, visitor.text()
    return visitor.text()


def submit(visitor: Visitor, path: str, action: str = "", **fields) -> str:
    """Open a page, send one of its forms, and return the text of the page that follows."""
    page(visitor, path)
    answer = visitor.fill_in(action or path, **fields)
    assert answer.status_code == 303, visitor.text()
    visitor.follow(answer)
    return visitor.text()
