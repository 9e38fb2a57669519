"""Moves a meeting, mails a task and a notice, and publishes a session: each is told elsewhere."""

from sqlalchemy import select

from office.casework.tasks.store import COUNTED
from office.casework.tasks.tables import tasks
from tests.office.council.roster.lists import submit
from tests.simulation.busy_leaver import send
from tests.simulation.checks import audit
from tests.simulation.council import Council
from tests.simulation.steps import Step
from tests.simulation.terms import visitor_for
from tests.simulation.year import Year

CONVENING = "/office/sessions/1/convening"
PUBLISHING = "/office/sessions/1/publishing"


def publish_session(council: Council) -> None:
    clerk = council.people.regulars("clerk")[0]
    visitor = visitor_for(council, clerk)
    assert submit(visitor, PUBLISHING)
    council.server.settle()
    preview = f"{PUBLISHING}/preview"
    (seen,) = council.open(clerk, preview).tree.xpath("//input[@name='seen']/@value")
    assert submit(visitor, preview, seen=seen), visitor.refusal()


def play(council: Council) -> None:
    clerk = council.people.regulars("clerk")[0]
    meeting = max(council.server.schedule.unopened_private())
    edit = f"/office/meetings/{meeting}/edit"
    assert submit(visitor_for(council, clerk), edit, venue="Phòng họp số 9")
    undone = select(tasks.c.id, tasks.c.body).where(COUNTED, tasks.c.status == "not_done")
    with council.server.office.connect() as connection:
        task, body = connection.execute(undone.order_by(tasks.c.due.desc())).first()
    links = f"/office/tasks/{task}/link"
    send(council, clerk, links, links, act="mail", body=body, address="so@example.test")
    assert submit(visitor_for(council, clerk), CONVENING)
    publish_session(council)
    Year(council, 0).take(Step(number=1, kind="night", now=council.clock.now))
    audit(council, verifies=False)
