"""A promise from the hall to the portal, and off it when its item becomes a secret."""

from datetime import date

import pytest

from office.kit.jobs.worker import Worker
from office.oversight.ledger.sync import follow
from office.oversight.ledger.tables import promises
from office.public.publishing.outcomes.erasure import FORGET
from office.public.publishing.outcomes.work import PublishedTask
from office.public.publishing.promises.public import PublishedPromise
from office.public.publishing.tables import editions
from office.sessions.documents.operations import mark_paper_item
from tests.office.oversight.ledger import hall
from tests.portal.outcomes import give, publish, read


@pytest.mark.both_databases
def test_a_promise_is_followed_until_it_becomes_a_secret(public, street):
    house, guest = street.house, public.guest()
    held = hall.hold(house.doors.engine)
    follow(house.office, house.doors.settings)
    [(id,)] = house.rows(promises, "id")
    page = f"/promises/{id.replace(':', '-')}"
    read(guest, page, 404)
    assert "kho đạn" not in read(house.clerk, "/office/publishing?kind=promises")
    task = give(public, f"promise:{id}", "Đắp kè")
    publish(public, "promises", id.replace(":", "-"))
    lists = ("/", "/promises", "/promises?body=Sở Xây dựng", "/search?q=mua+lu")
    assert all("sông Trầm" in read(guest, it) for it in (page, *lists))
    assert "0 trong 1 lời hứa" in read(guest, "/promises?outcome=on_time")
    street.judge(street.report(task))
    assert ": xong ngày" in read(guest, "/promises")
    assert ": xong ngày" not in read(guest, f"{page}?version=1")
    with street.change() as tx:
        mark_paper_item(tx, 1, held.meeting, "q")
    read(guest, f"{page}?version=1", 404)
    assert not any("sông Trầm" in read(guest, it) for it in lists[:-1])
    Worker(house.office, house.doors.settings, [FORGET]).run_due()
    assert "sông Trầm" not in read(guest, lists[-1])
    assert house.rows(editions, "title", "content") == [("", "")]


@pytest.mark.parametrize(
    ("due", "kept", "outcome"),
    [(9, 9, "on_time"), (8, 9, "late"), (9, 0, "overdue"), (10, 0, "not_due"), (0, 9, "undated")],
)
def test_the_promised_day_counts_to_its_end(due, kept, outcome):
    due, kept, today = (date(2026, 12, it) if it else None for it in (due, kept, 10))
    status = "done" if kept else "not_done"
    task = PublishedTask(id=1, body="", status=status, due=today, first_due=today, done=kept)
    promise = PublishedPromise(
        session=1, id="1", body="", text="", day=today, due=due, tasks=(task,)
    )
    assert promise.outcome(today) == outcome
