"""A task from being given to being done, with more time and with another lead."""

import pytest
from sqlalchemy import select

from hub.errors import UserError
from office.kit.rights import actor
from office.tasks import extensions as task_extensions
from office.tasks import operations, store
from office.tasks import reports as task_reports
from office.tasks.permissions import assigned_to
from office.tasks.rules import Status
from office.tasks.store import TO_JUDGE
from office.tasks.tables import extensions, helpers, reports, tasks
from tests.hub.auth.hall import CLERK, SON
from tests.office.tasks.workshop import DAY, ROADS_OFFICIAL


def found(shop, condition) -> list[int]:
    with shop.house.office.connect() as connection:
        return list(connection.scalars(select(tasks.c.id).where(condition).order_by("id")))


def work_of(shop, person: str) -> list[int]:
    with shop.house.office.connect() as connection:
        return found(shop, assigned_to(actor(connection, person, shop.house.now)))


@pytest.mark.both_databases
def test_done_takes_evidence_and_somebody_elses_approval(shop):
    task = shop.give(helping=(shop.roads, shop.health))
    shop.judge(shop.report(task, body=shop.roads))
    assert shop.read(task, "status") == ("not_done",)
    shop.judge(shop.report(task), accepted=False)
    assert shop.read(task, "status") == ("unsatisfactory",)
    report = shop.report(task, amount_done=19)
    assert found(shop, store.TO_JUDGE) == [task]
    with pytest.raises(UserError, match="own_report"), shop.change(SON) as tx:
        task_reports.judge(tx, report, accepted=True)
    shop.judge(report)
    with pytest.raises(UserError, match="moved_on"):
        shop.judge(report, accepted=False)
    assert shop.read(task, "status", "done_on", "amount_done") == ("done", shop.today, 19)
    assert shop.notices(SON) == ["given", "report_returned", "report_accepted"]
    assert shop.notices(ROADS_OFFICIAL) == ["helping", "report_accepted"]
    assert shop.notices(CLERK) == ["reported"] * 3


def test_more_time_ends_being_overdue_and_never_makes_it_on_time(shop):
    task, later = shop.give(days=-1), shop.today + 9 * DAY
    assert found(shop, store.status_on(shop.today) == "overdue") == [task]
    with shop.change(SON) as tx:
        asked = task_extensions.ask(tx, task, later + DAY, "Chờ tuyển dụng.")
    with pytest.raises(UserError, match="asked_already"), shop.change(SON) as tx:
        task_extensions.ask(tx, task, later, "Lần nữa.")
    with shop.change() as tx:
        task_extensions.refer(tx, asked)
        task_extensions.decide(tx, asked, later)
    assert shop.read(task, "first_due", "due") == (shop.today - DAY, later)
    assert found(shop, store.overdue(shop.today)) == []
    shop.judge(shop.report(task))
    assert found(shop, store.ON_TIME) == []


def test_a_report_written_while_the_task_changes_hands_is_kept(shop):
    task, other = shop.give(helping=(shop.roads,)), shop.give()
    with shop.change(SON) as tx:
        draft = task_reports.draft(tx, task, shop.health, claim="partly_done", text="Được 7 trạm.")
        task_extensions.ask(tx, task, shop.today + 60 * DAY, "Chờ tuyển dụng.")
    with shop.change() as tx:
        operations.reassign(tx, task, shop.roads)
        operations.set_status(tx, other, Status.WITHDRAWN, "Giao trùng.")
    with shop.change(SON) as tx:
        task_reports.send(tx, draft)
    shop.judge(draft)
    assert shop.house.rows(reports, "body", "text") == [("Sở Y tế", "Được 7 trạm.")]
    assert shop.house.rows(extensions, "state") == [("lapsed",)]
    assert shop.read(task, "status", "body") == ("not_done", "Sở Xây dựng")
    assert shop.house.rows(helpers, "id") == []
    assert (work_of(shop, SON), work_of(shop, ROADS_OFFICIAL)) == ([], [task])


def test_an_older_report_of_progress_leaves_a_finished_task_off_the_review_list(shop):
    task = shop.give()
    shop.report(task, claim="partly_done")
    final, to_judge = shop.report(task), select(tasks.c.id).where(TO_JUDGE)
    with shop.house.office.connect() as connection:
        assert connection.scalars(to_judge).all() == [task]
    shop.judge(final)
    with shop.house.office.connect() as connection:
        assert connection.scalars(to_judge).all() == []
