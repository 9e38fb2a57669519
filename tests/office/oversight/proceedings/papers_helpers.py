"""What `test_papers.py` shares with other tests."""

import time
from pathlib import Path

import pytest
from sqlalchemy import select

from hub.auth.audit import ActingUser
from hub.meeting.sitting.sittings import CloseSitting
from hub.meeting.state.meeting import Item
from office.kit.changes import change
from office.papers.outgoing.operations import issue_scan, number_on_paper
from office.papers.outgoing.series import next_number
from office.papers.outgoing.tables import outgoing
from tests.hub.meeting.sentences import CLERK, plan
from tests.office.secretariat import read_pdf
from tests.office.sessions.meetings.council import Council, opening
from tests.support.pace import PATIENCE

ARTEFACTS = Path(__file__).parents[4] / "artefacts" / "proceedings"
DRAFT = "Dự thảo Nghị quyết về mức thu phí chợ"


class Clerk:
    def __init__(self, office, engine):
        self.office = office
        self.engine = engine
        items = (Item(id="7", title=DRAFT), Item(id="8", title="Dự thảo khác"))
        self.council = Council(office, plan(items=items))
        self.today = self.council.now.date()

    def start(self):
        self.office.hub.start()
        self.web = self.office.visitor(CLERK)

    def held(self, body, *commands, **fields):
        planned = self.council.plan(body, **fields)
        script = [(planned.presiding, one) for one in (*commands, CloseSitting(sitting="B1"))]
        return self.office.hub.prepare(planned, *opening(planned), *script)

    def change(self):
        return change(self.engine, ActingUser(CLERK, ""), self.office.hub.clock.now())

    def rows(self, table):
        with self.engine.connect() as connection:
            return connection.execute(select(table).order_by(*table.primary_key)).all()

    def post(self, path, step, key="", **fields):
        assert self.web.open(f"{path}?line={key}").status_code == 200
        self.web.fill_in(f"{path}/{step}", **fields)
        return self.web.refusal()

    def issue(self, path, **fields):
        assert self.post(path, "submit", **fields) == ""
        row = self.rows(outgoing)[-1]
        with self.change() as tx:
            number_on_paper(tx, row.id, next_number(tx.connection, row.series, self.today))
            issue_scan(tx, row.id, row.pdf)
        return self.rows(outgoing)[-1]

    def read(self, path):
        content = self.web.browser.get(f"{path}/file").content
        ARTEFACTS.mkdir(parents=True, exist_ok=True)
        (ARTEFACTS / f"{Path(path).name}.pdf").write_bytes(content)
        return " ".join(read_pdf(content, "-raw").split())

    def agenda(self, number):
        meeting = self.office.meeting(number)
        return [meeting.items[key].title for key in meeting.agenda]


@pytest.fixture
def clerk(office):
    with office.tables() as engine:
        yield Clerk(office, engine)


def path_of(number, name):
    return f"/office/meetings/{number}/papers/{name}"


def wait_for(condition):
    deadline = time.monotonic() + PATIENCE
    while not (result := condition()):
        assert time.monotonic() < deadline
        time.sleep(0.25)
    return result
