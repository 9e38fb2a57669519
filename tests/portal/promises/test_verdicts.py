"""Every page of the office and the portal gives a promise the same verdict."""

import pytest
from msgspec.structs import force_setattr, replace

from office.casework.tasks import operations, store
from office.casework.tasks.rules import Status
from office.casework.tasks.tables import reports
from office.oversight.ledger.suggestions import Link
from office.oversight.ledger.sync import follow
from office.oversight.ledger.tables import links, promises
from office.oversight.ledger.work import store_feedback
from tests.office.casework.tasks.workshop import DAY
from tests.office.oversight.ledger import hall
from tests.portal.outcomes import give, publish, read
from tests.portal.promises.verdicts import PUBLIC_QUESTIONING, QUESTIONING, OneSession, Verdicts
from tests.portal.sessions.reader import Reader

pytestmark = pytest.mark.slow


class Followed:
    """A published promise that is due today, with one task for 42 households."""

    def __init__(self, public) -> None:
        self.public = public
        self.street = public.street
        house = self.street.house
        held = hall.hold(house.doors.engine)
        follow(house.office, house.doors.settings)
        [(self.id,)] = house.rows(promises, "id")
        self.correct(due=self.street.today)
        self.task = give(public, f"promise:{self.id}", "Giao đất")
        self.amend(amount=42, amount_of="hộ")
        self.key = self.id.replace(":", "-")
        publish(public, "promises", self.key)
        reader = Reader(public)
        spoken = replace(reader.session.promises[0], id=self.id.partition(":")[2])
        reader.publish(promises=(spoken,))
        force_setattr(house.site, "sessions", OneSession(house, held.meeting))
        self.clerk = house.clerk
        self.guest = reader.guest

    def correct(self, **values) -> None:
        with self.street.change() as tx:
            tx.connection.execute(promises.update().values(values))

    def amend(self, **values) -> None:
        with self.street.change() as tx:
            store.amend(tx, self.task, **values)

    def finish(self, amount: int = 42) -> None:
        self.street.judge(self.street.report(self.task, amount_done=amount))

    def set_status(self, status: Status) -> None:
        with self.street.change() as tx:
            operations.set_status(tx, self.task, status, "Thiếu vốn.")

    def assert_verdict(self, verdict: str) -> None:
        self.public.rebuilt()
        pages = Verdicts(self.clerk, self.guest, session_is_public=True)
        found = pages.of(self.id, "Hoàn thành kè")
        assert found == dict.fromkeys([*found, "/"], verdict)
        counts = pages.counts()
        assert counts == {page: {verdict: 1} for page in counts}
        assert pages.not_kept_today() == (verdict == "not_kept")


@pytest.fixture
def promise(public) -> Followed:
    return Followed(public)


def test_a_kept_promise_stays_kept_after_its_day_until_voters_deny_it(promise, street):
    promise.finish()
    promise.amend(done_on=street.today - 9 * DAY)
    promise.correct(due=street.today - 5 * DAY)
    promise.assert_verdict("kept")
    report = read(promise.clerk, f"{QUESTIONING}/report")
    assert "Sở Y tế: Hoàn thành, 42 trong 42 hộ" in report
    assert "Chưa có trong sổ theo dõi" not in report  # the closed sitting's promise is left out
    with street.change() as tx:
        store_feedback(
            tx, promise.task, street.today, place="thôn 5", word="not_done", remark="Chưa."
        )
    promise.assert_verdict("not_kept")


def test_a_timely_report_is_awaited_and_one_that_is_taken_back_is_hidden(promise, public, street):
    page = f"/promises/{promise.key}"
    report = street.report(promise.task, amount_done=42, text="Đã giao đủ đất.")
    with street.change() as tx:
        tx.update(reports, report, day=street.today - 9 * DAY)
    promise.correct(due=street.today - 5 * DAY)
    promise.amend(due=street.today - 5 * DAY)
    promise.assert_verdict("open")
    assert "Đã báo cáo, chờ duyệt" in read(promise.guest, page)
    assert "quá hạn" not in read(promise.guest, page).lower()
    street.judge(report)
    publish(public, "promises", promise.key)
    assert "Đã giao đủ đất." in read(promise.guest, page)
    with street.change() as tx:
        operations.reopen(tx, promise.task, "Nhầm văn bản")
    promise.assert_verdict("not_kept")
    assert "Đã giao đủ đất." not in read(promise.guest, page)


def test_the_tasks_of_a_linked_article_decide_nothing(promise, public, street):
    hall.issue(street.house.office, "q")
    with street.change() as tx:
        tx.insert(links, **Link(promise.id, None, "1:q", "2")._asdict(), agreed=True)
    other = give(public, "resolution:1:q:2", "Lập trang web")
    promise.finish()
    promise.assert_verdict("kept")
    street.judge(street.report(other))
    promise.set_status(Status.WITHDRAWN)
    promise.assert_verdict("open")


def test_a_promise_that_was_given_up_is_not_kept_before_its_day(promise):
    promise.set_status(Status.NOT_IMPLEMENTED)
    promise.assert_verdict("not_kept")
    listed = read(promise.guest, "/promises?outcome=not_implemented")
    assert "1 không thực hiện" in listed
    assert "Chưa giữ lời: không thực hiện" in listed
    assert "sông Trầm" not in read(promise.guest, "/promises?outcome=not_due")
    assert "#not_kept" in read(promise.guest, "/feeds/promises.atom")
    assert "outcome,days_late,url,verdict,reason" in read(promise.guest, "/data/promises.csv")
    assert "sông Trầm" in read(promise.clerk, "/office/ledger?verdict=not_kept")
    assert "sông Trầm" not in read(promise.clerk, "/office/ledger?verdict=open")


def test_a_corrected_body_and_deadline_reach_the_portal(promise, street):
    due = street.today - 2 * DAY
    promise.correct(body="Sở Tài chính", due=due)
    page = f"/promises/{promise.key}"
    for path in ("/", "/promises?body=Sở Tài chính", page, PUBLIC_QUESTIONING):
        shown = read(promise.guest, path)
        assert "Sở Tài chính ·" in shown
        assert f"{due:%d/%m/%Y}" in shown
    assert "Sở Xây dựng" in read(promise.guest, f"{page}?version=1")
    promise.finish()
    promise.assert_verdict("kept_late")


def test_a_short_amount_does_not_keep_a_promise(promise, street):
    promise.finish(30)
    promise.assert_verdict("open")
    promise.amend(status=Status.DONE, done_on=street.today)  # as earlier releases stored it
    promise.assert_verdict("not_kept")
    assert "Hoàn thành một phần" in read(promise.guest, f"/promises/{promise.key}")
