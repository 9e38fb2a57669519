"""A back office with sessions in a real journal, so that one clock moves pages and jobs."""

import io
from datetime import date

from msgspec.structs import replace
from sqlalchemy import select
from starlette.applications import Starlette

from db import journal
from db.engine import write
from hub.app.operations import change_session, create_session
from hub.auth.service import Door
from hub.batch import Checkpoint
from hub.clock import localtime
from hub.errors import NotFound
from hub.meeting.base import HUB_ACTOR, CommandContext
from hub.meeting.kinds import Convener, ItemKind
from hub.meeting.sitting.outline import outline_of
from hub.meeting.sitting.schedule import Schedule
from hub.meeting.sitting.session import PlanSession
from hub.meeting.sitting.session_changes import CorrectSitting, SetConvener
from hub.meeting.state.meeting import Item, Session, Sitting
from hub.web.guard import build_middleware
from hub.web.routes import base_routes
from hub.web.sessions import NoSessions
from office.casework.tasks.tables import reports, tasks
from office.decisions.record.life.draft_items import DRAFTS_WITH_ITEMS
from office.kit.jobs import enqueue
from office.kit.jobs.worker import Worker
from office.oversight.draft_board.follow import FOLLOW, WATCH
from office.routes import office_routes, upload_paths
from office.sessions.documents.tables import documents
from tests.hub.auth.hall import CLERK, SON
from tests.hub.meeting.sentences import plan
from tests.hub.web.guests import forms_of, log_server_error
from tests.office.casework.tasks.workshop import Workshop
from tests.office.kit.files.sending import PDF

NEW = "/office/drafts/new"
BUDGET, LEGAL = "Ban Kinh tế - Ngân sách", "Ban Pháp chế"


class StoredSessions(NoSessions):
    def __init__(self, house):
        self.house, self.stored = house, {}

    def outlines(self):
        return self.schedule().outlines

    def schedule(self):
        outlines = {number: outline_of(meeting) for number, meeting in self.stored.items()}
        return Schedule(outlines, localtime(self.house.now))

    def meetings(self):
        return self.stored

    def items(self, number):
        return list(self.stored[number].items.values())

    def meeting(self, number, patience=0.0):
        if number not in self.outlines():
            raise NotFound
        return self.stored[number]

    def ask(self, number, context, commands):
        for _, command in commands:
            with self.house.engine.connect() as connection:
                seen = Checkpoint(self.stored[number], journal.head(connection, number))
            changed = change_session(self.house.engine, number, seen, context, command)
            self.stored[number] = changed.meeting

    def make(self, context, command, wish=""):
        made = create_session(self.house.engine, lambda submit: submit(context, command))
        self.stored[made.number] = made.meeting
        return made.number


class Council(Workshop):
    """Sơn works for the health department. Nobody of the two committees has an account."""

    def __init__(self, house):
        super().__init__(house)
        self.sessions = StoredSessions(house)
        house.site = replace(house.site, sessions=self.sessions)
        routes = [*base_routes(), *office_routes()]
        house.app = Starlette(
            routes=routes, middleware=build_middleware(house.site, upload_paths())
        )
        house.app.add_exception_handler(500, log_server_error)
        house.app.state.site = house.site
        self.clerk = house.clerk
        self.found(BUDGET, "ktns", "committee")
        self.found(LEGAL, "pc", "committee")

    def plan_session(self, name, day, *items):
        closing = Item(id="end", title="Bế mạc", kind=ItemKind.CLOSING)
        planned = plan(
            session=Session(name=name, council="HĐND tỉnh"),
            sittings=(Sitting(id="B1", title="Sáng", starts=f"{day}T08:00", ends=f"{day}T11:00"),),
            items=tuple(replace(item, sitting="B1") for item in (*items, closing)),
        )
        context = CommandContext(HUB_ACTOR, self.house.now)
        number = self.sessions.make(context, PlanSession(plan=planned))
        self.tell(number, SetConvener(convener=Convener.COUNCIL))
        return number

    def tell(self, session, command, who=HUB_ACTOR):
        self.sessions.ask(session, CommandContext(who, self.house.now), [("", command)])

    def move_session(self, session, day):
        self.tell(
            session,
            CorrectSitting(
                sitting="B1", details={"starts": f"{day}T08:00", "ends": f"{day}T11:00"}
            ),
            "C1",
        )

    def go_to(self, day):
        self.house.later((date.fromisoformat(day) - self.today).days * 86400)
        self.today = date.fromisoformat(day)
        self.clerk = self.house.clerk = self.house.signed_in(CLERK, Door.DESK)

    def work(self):
        """Run the jobs that were queued. No file is rendered."""
        Worker(self.house.office, self.house.doors.settings, [FOLLOW, WATCH]).run_due()

    def watch(self):
        with write(self.house.office) as connection:
            enqueue(connection, WATCH)
        self.work()

    def said(self, path):
        assert self.clerk.open(path).status_code == 200
        return self.clerk.text()

    def send(self, path, page="", **fields):
        """Send a form as the clerk, and return the words of the page that follows."""
        self.said(page or path)
        answer = self.clerk.fill_in(path, **fields)
        assert answer.status_code == 303, self.clerk.text()
        self.clerk.follow(answer)
        return self.clerk.text()

    def drafts(self, *columns):
        with self.house.office.connect() as connection:
            rows = connection.execute(DRAFTS_WITH_ITEMS.order_by("id")).mappings()
            return [tuple(row[name] for name in columns) for row in rows]

    def task(self, key):
        with self.house.office.connect() as connection:
            query = select(tasks).filter_by(subject=f"request:draft:{key}")
            return connection.execute(query.order_by(tasks.c.id.desc())).first()

    def upload(self, key, *names):
        """Send files as the health department."""
        official, path = self.house.signed_in(SON, Door.DESK), f"/office/work/{self.task(key).id}"
        official.open(path)
        fields = forms_of(official.page)[path] | {"text": "Gửi.", "claim": "done", "act": "send"}
        content = PDF + str(self.house.now).encode()
        files = [("file", (name, io.BytesIO(content + name.encode()))) for name in names]
        headers = {"origin": official.origin}
        assert official.browser.post(path, data=fields, files=files, headers=headers).is_redirect

    def accept(self, key):
        path, report = f"/office/tasks/{self.task(key).id}", self.house.rows(reports, "id")[-1][0]
        self.send(f"{path}/decide/accept?of={report}", path)
        self.work()

    def dossier(self, session):
        rows = self.house.rows(documents, "session", "item", "kind", "title")
        return [row[1:] for row in rows if row[0] == session]
