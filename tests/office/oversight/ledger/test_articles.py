"""A clause that repeats a promise leads to the promise's task, not to a second one."""

from datetime import date

from sqlalchemy import select

from office.casework.tasks.tables import tasks
from office.oversight.ledger.articles import link_articles
from office.oversight.ledger.sync import follow
from office.oversight.ledger.tables import links
from office.papers.outgoing.tables import outgoing
from tests.office.casework.tasks.workshop import Workshop
from tests.office.oversight.ledger import hall

RESOLUTION = """Điều 2. Giải pháp
1. Sở Xây dựng: Hoàn thành kè sông Trầm trước mùa lũ. Thời hạn: ngày 30 tháng 6 năm 2027.
2. Giao Sở Y tế rà soát thuốc trước ngày 31 tháng 3 năm 2027."""


def test_the_clause_is_left_to_its_promise_and_linked_once(backoffice, monkeypatch):
    shop, clerk = Workshop(backoffice), backoffice.clerk
    monkeypatch.setattr(hall, "RESOLUTION", RESOLUTION)
    hall.hold(backoffice.doors.engine)
    follow(backoffice.office, backoffice.doors.settings)
    hall.issue(backoffice.office, "r")
    for subject in ("resolution:1:r", "promise:1"):
        clerk.open(path := f"/office/tasks/new?subject={subject}")
        assert "subject=promise:1" in clerk.page
        assert clerk.fill_in(path).status_code == 303
    assert backoffice.rows(tasks, "source", "body", "due") == [
        ("resolution", "Sở Y tế", date(2027, 3, 31)),
        ("promise", "Sở Xây dựng", date(2027, 6, 30)),
    ]
    with shop.change() as tx:
        for _ in range(2):
            link_articles(tx, tx.connection.execute(select(outgoing)).one())
    assert backoffice.rows(links, "resolution", "article", "agreed") == [("1:r", "2", True)]
