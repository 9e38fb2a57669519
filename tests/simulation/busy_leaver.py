"""Lets the demonstration's clerk leave, which a random year rarely does to somebody so busy."""

from sqlalchemy import text

from hub.auth.audit import ActingUser
from hub.auth.service import MINUTE
from office.casework.tasks.tables import tasks
from office.kit.changes import change
from office.papers.incoming.tables import incoming
from office.papers.outgoing.tables import signers
from tests.simulation.checks import audit
from tests.simulation.council import Council
from tests.simulation.people import Person

CLERK = "VP02"  # has the permit


def send(council: Council, person: Person, path: str, action: str, **fields: str) -> None:
    tokens = council.open(person, path).tree.xpath("//input[@name='token' or @name='ask']")
    data = {field.name: field.value for field in tokens} | fields
    assert person.browser.post(action, data=data).status_code < 400, action


def give_everything(council: Council, clerk: Person, administrator: Person) -> None:
    page = f"/office/people/{CLERK}"
    roles = {"role-clerk": "on", "role-administrator": "on"}
    send(council, administrator, page, f"{page}/standing", **roles)
    keys = "/office/centre/keys"
    send(council, clerk, keys, keys, name="Nền tảng", purpose="data", an_hour="600")
    with change(council.server.office, ActingUser(CLERK, ""), council.clock.now) as tx:
        first = tx.connection.scalar
        paper = first(text("SELECT id FROM incoming_paper WHERE state = 'new'"))
        tx.update(incoming, paper, state="assigned", assignee=CLERK, passed_on=council.clock.today)
        if signer := first(text("SELECT id FROM outgoing_signer WHERE signed_at IS NULL")):
            tx.update(signers, signer, person=CLERK)
        reported = "SELECT task.id, task.body FROM task JOIN task_report ON task = task.id"
        task, body = tx.connection.execute(text(f"{reported} WHERE state = 'sent'")).first()
        tx.update(tasks, task, owner=CLERK)
    links = f"/office/tasks/{task}/link"
    send(council, clerk, links, links, act="copy", body=body)


def play(council: Council) -> None:
    administrator = council.people.with_role("administrator")[0]
    give_everything(council, council.people.present[CLERK], administrator)
    council.clock.now += MINUTE
    page = f"/office/people/{CLERK}"
    send(council, administrator, page, f"{page}/close")
    council.server.settle()
    council.people.refresh()
    audit(council, verifies=False)
