"""Meetings of the legal committee with a marker in every text, and requests that look for them."""

import re
from collections.abc import Iterable, Iterator
from datetime import timedelta
from itertools import product

import httpx
from sqlalchemy import select

from hub.auth.service import Door
from hub.meeting.sitting.notes import WriteNote
from hub.meeting.sitting.sittings import CloseSession, CloseSitting
from hub.meeting.state.host_state import NoteKind
from office.casework.tasks import store
from office.casework.tasks.kpi.sessions import COUNT
from office.kit.changes import Change
from office.kit.jobs import enqueue
from office.oversight.centre.milestones import REMEMBER
from office.oversight.ledger.sync import FOLLOW
from office.papers.outgoing.operations import amend, issue_scan, number_on_paper
from office.papers.outgoing.series import next_number
from office.papers.outgoing.store import list_papers
from office.papers.outgoing.tables import outgoing
from office.sessions.meetings.operations import SITTING
from office.sessions.meetings.rules import Guest
from tests.office.public.publishing.crawling import answer_to
from tests.office.secretariat import Secretariat, Visitor
from tests.office.sessions.documents.dossiers.sittings import work_off
from tests.office.sessions.documents.papers import Papers
from tests.office.sessions.meetings.council import LEGAL, Council, opening
from tests.support.pace import PATIENCE
from tests.support.servers import wait_until

HEAD = "A10"
MEMBER = "A12"
GUEST = "X7"
OWES = "X6"
HELD = 2
RUNNING = 3
PLANNED = 4
MEETINGS = (HELD, RUNNING, PLANNED)
WORD = "kimcuong"  # stands beside every marker, because a search page repeats its query
MARKER = re.compile(rb"zqz(name|agenda|document|page|draft|members|note|paper|task)", re.I)
SESSION_QUERIES = [f"session={number}&q={WORD}" for number in MEETINGS]
# Tried as well on the routes that contain these words.
QUERIES = {
    "search": [f"q={WORD}&scope=archive", f"q={WORD}&scope=term", *SESSION_QUERIES],
    "/shelf": SESSION_QUERIES[:1],
    "/desk": SESSION_QUERIES,
    "/tablet": SESSION_QUERIES,
    "/ledger": SESSION_QUERIES[:1],
    "/tasks": [
        "view=all&whose=all&body=Sở Tài chính",
    ],
    "/meetings/new": [f"like={HELD}"],
    "/centre": [f"work={work}&klass=open" for work in ("tasks", "documents")],
    "/outgoing": [f"q={WORD}"],
}


def marked(name: str) -> str:
    return f"{WORD} zqz{name}"


class Marked:
    """A held, a running and a planned meeting. The held one has documents, papers and a task."""

    def __init__(self, office: Secretariat, council: Council, papers: Papers) -> None:
        self.office = office
        self.council = council
        self.papers = papers
        self.today = council.now.date()
        self.queries = dict(QUERIES)
        self._add_meetings()
        papers.add([marked("page")], session=HELD, item="1", title=marked("document"))
        papers.add([marked("draft")], session=HELD, title=marked("draft"), issued=False)
        papers.add([marked("members")], session=HELD, title=marked("members"), to=[MEMBER])

    def _add_meetings(self) -> None:
        fields = {
            "name": marked("name"),
            "agenda": (marked("agenda"),),
            "online": True,
            "guests": (Guest(person=GUEST),),
        }
        plan = self.council.plan(LEGAL, **fields)
        conclusion = WriteNote(
            item="1",
            kind=NoteKind.CONCLUSION,
            text=marked("task"),
            assignee="Sở Tài chính",
            due=str(self.today + timedelta(days=1)),
        )
        notes = [(HEAD, WriteNote(item="1", text=marked("note"))), (HEAD, conclusion)]
        closing = [(HEAD, CloseSitting(sitting=SITTING)), (HEAD, CloseSession())]
        self.office.hub.prepare(plan, *opening(plan), *notes, *closing)
        self.office.hub.prepare(plan, *opening(plan), *notes)
        self.council.planned(LEGAL, starts=self.council.now + timedelta(hours=1), **fields)

    def issue_papers(self) -> None:
        """Issue the notice of conclusions, which gives a task. The minutes wait for signing."""
        head = self.visitor(HEAD)
        for name in ("conclusions", "minutes"):
            path = f"/office/meetings/{HELD}/papers/{name}"
            head.open(path)
            assert head.fill_in(f"{path}/submit").status_code == 303, head.refusal()
        with self.papers.change() as tx:
            for paper in list_papers(tx.connection):
                amend(tx, paper, title=marked("paper"))
            self.issue(tx, 1)
            late = self.today - timedelta(days=40)
            store.amend(tx, 1, given_on=late, first_due=late, due=late)
            self.queries["/tasks/new"] = ["subject=" + store.get_task(tx.connection, 1).subject]

    def issue(self, tx: Change, paper: int) -> None:
        row = tx.connection.execute(select(outgoing).filter_by(id=paper)).one()
        number_on_paper(tx, paper, next_number(tx.connection, row.series, self.today))
        issue_scan(tx, paper, row.pdf)

    def run_jobs(self) -> None:
        """Run the jobs that copy from journals into tables that the whole office reads."""
        for kind in (COUNT, FOLLOW, REMEMBER):
            with self.papers.change() as tx:
                enqueue(tx.connection, kind)
            work_off(self.papers, kind)

    def visitor(self, person: str) -> Visitor:
        """Return somebody who is signed in at a desk and on a tablet."""
        visitor = self.office.visitor(person)
        visitor.browser.cookies.update(self.office.hub.cookies(person, Door.SEAT))
        return visitor

    def paths(self, route: str) -> Iterator[str]:
        """Yield a route with the ids of all that is marked, and with the queries that it takes."""
        values = {
            "session": (1, HELD) if route.count("/") > 4 else (1, *MEETINGS),
            "name": ("minutes", "conclusions"),
            "version": (1,) if "{session}" in route else (1, 2, 3),
            "id": (1, 2) if re.search("outgoing|signing|exchange", route) else (1,),
            "meeting": MEETINGS,
            "year": (self.today.year,),
            "sitting": (SITTING,),
            "work": ("tasks", "documents"),
            "measure": ("digital", "attendance", "tasks"),
            "words": (WORD,),
        }
        if "/editions/" in route:
            values |= {"kind": ("sessions",), "key": (HELD,)}
        parts = re.split(r"\{(.*?)\}", route)
        choices = (values.get(part, (1,)) if at % 2 else (part,) for at, part in enumerate(parts))
        queries = [query for word, some in self.queries.items() if word in route for query in some]
        for choice in product(*choices):
            path = "".join(map(str, choice))
            yield path
            yield from (f"{path}?{query}" for query in queries)

    def search(self, client: httpx.Client, routes: Iterable[str]) -> dict[str, set[str]]:
        """Request every route, and return the markers by the path that showed them."""
        found = {}
        for path in (path for route in routes for path in self.paths(route)):
            status, content = answer_to(client, path)
            if status == 202:  # the hub is still reading the journal
                wait_until(lambda path=path: client.get(path).status_code != 202, PATIENCE)
                status, content = answer_to(client, path)
            found[path] = markers_in(content) | ({"server error"} if status == 500 else set())
        return {path: markers for path, markers in found.items() if markers}


def markers_in(content: bytes) -> set[str]:
    return {name.decode().lower() for name in MARKER.findall(content)}
