"""A task from being given to being done, with more time and with another lead."""

import pytest
from sqlalchemy import select

from hub.meeting.base import Refused
from office.kit.rights import actor
from office.tasks import assigning, extending, records, reporting
from office.tasks.rights import given_to
from office.tasks.rules import Status
from office.tasks.tables import extensions, helpers, reports, tasks
from tests.hub.auth.hall import CLERK, SON
from tests.office.tasks.workshop import DAY, ROADS_OFFICIAL


def found(shop, condition) -> list[int]:
    with shop.house.office.connect() as connection:
        return list(connection.scalars(select(tasks.c.id).where(condition).order_by("id")))


def work_of(shop, person: str) -> list[int]:
    with shop.house.office.connect() as connection:
        return found(shop, given_to(actor(connection, person, shop.house.now)))


def test_done_takes_evidence_and_somebody_elses_approval(shop):
    task = shop.give(helping=(shop.roads, shop.health))
    shop.judge(shop.report(task, body=shop.roads))
    assert shop.read(task, "status") == ("not_done",)
    shop.judge(shop.report(task), accepted=False)
    assert shop.read(task, "status") == ("unsatisfactory",)
    report = shop.report(task, amount_done=19)
    assert found(shop, records.TO_JUDGE) == [task]
    with pytest.raises(Refused, match="own_report"), shop.change(SON) as c:
        reporting.judge(c, report, accepted=True)
    shop.judge(report)
    with pytest.raises(Refused, match="moved_on"):
        shop.judge(report, accepted=False)
    assert shop.read(task, "status", "done_on", "amount_done") == ("done", shop.today, 19)
    assert shop.notices(SON) == ["given", "report_returned", "report_accepted"]
    assert shop.notices(ROADS_OFFICIAL) == ["helping", "report_accepted"]
    assert shop.notices(CLERK) == ["reported"] * 3


def test_more_time_ends_being_overdue_and_never_makes_it_on_time(shop):
    task, later = shop.give(days=-1), shop.today + 9 * DAY
    assert found(shop, records.status_on(shop.today) == "overdue") == [task]
    with shop.change(SON) as c:
        asked = extending.ask(c, task, later + DAY, "Chờ tuyển dụng.")
    with pytest.raises(Refused, match="asked_already"), shop.change(SON) as c:
        extending.ask(c, task, later, "Lần nữa.")
    with shop.change() as c:
        extending.refer(c, asked)
        extending.decide(c, asked, later)
    assert shop.read(task, "first_due", "due") == (shop.today - DAY, later)
    assert found(shop, records.overdue(shop.today)) == []
    shop.judge(shop.report(task))
    assert found(shop, records.ON_TIME) == []


def test_a_report_written_while_the_task_changes_hands_is_kept(shop):
    task, other = shop.give(helping=(shop.roads,)), shop.give()
    with shop.change(SON) as c:
        draft = reporting.draft(c, task, shop.health, claim="partly_done", text="Được 7 trạm.")
        extending.ask(c, task, shop.today + 60 * DAY, "Chờ tuyển dụng.")
    with shop.change() as c:
        assigning.reassign(c, task, shop.roads)
        assigning.set_status(c, other, Status.WITHDRAWN, "Giao trùng.")
    with shop.change(SON) as c:
        reporting.send(c, draft)
    shop.judge(draft)
    assert shop.house.rows(reports, "body", "text") == [("Sở Y tế", "Được 7 trạm.")]
    assert shop.house.rows(extensions, "state") == [("lapsed",)]
    assert shop.read(task, "status", "body") == ("not_done", "Sở Xây dựng")
    assert shop.house.rows(helpers, "id") == []
    assert (work_of(shop, SON), work_of(shop, ROADS_OFFICIAL)) == ([], [task])
