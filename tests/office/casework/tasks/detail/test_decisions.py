"""What people see on the page of a task, decide there and take back."""

import re

import pytest

from hub.auth.service import Door
from office.casework.tasks import extensions as task_extensions
from office.casework.tasks.giving.secrecy import forget
from office.casework.tasks.passages import Origin
from office.casework.tasks.tables import extensions, helpers, reports
from tests.hub.auth.hall import CLERK, HA, SON
from tests.office.casework.tasks.detail.helpers import ONE, fill
from tests.office.casework.tasks.workshop import DAY, ROADS_OFFICIAL

PROMISED = Origin(source="promise", subject="promise:1:7", source_title="Lời hứa")


def gold(visitor) -> list[str]:
    return re.findall(r'class="key gold"[^>]*>([^<]*)', visitor.page)


def press(visitor, step: str) -> None:
    visitor.follow(visitor.send(f"{ONE}/decide/{step}"))


def ask_for(shop, days: int) -> None:
    with shop.change(SON) as tx:
        task_extensions.ask(tx, 1, shop.today + days * DAY, "Chờ <i>tuyển dụng.")


def return_one(shop, task: int) -> None:
    clerk = shop.house.clerk
    shop.report(task)
    clerk.open(ONE)
    assert gold(clerk) == ["Chấp nhận báo cáo"]
    assert "bien-ban.pdf" in clerk.text()
    assert "Làm &lt;b&gt;" in clerk.page
    assert fill(clerk, "return?of=1", remark=" ") == 400
    assert fill(clerk, "return?of=1", remark="Thiếu ảnh.") == 303
    assert (shop.read(task, "status"), gold(clerk)) == (("unsatisfactory",), ["Đôn đốc"])
    assert fill(clerk, "return?of=1", remark="Gõ muộn.") == 400
    assert "Gõ muộn." in clerk.page
    assert "người khác xử lý" in clerk.refusal()


@pytest.mark.both_databases
def test_a_report_is_returned_accepted_once_and_that_is_undone(shop):
    clerk, task = shop.house.clerk, shop.give(amount=19, amount_of="trạm")
    return_one(shop, task)
    shop.report(task, amount_done=19)
    shop.house.now += 1
    clerk.open(ONE)
    twice = [clerk.send(f"{ONE}/decide/accept?of=2") for _ in range(2)]
    assert clerk.follow(twice[0]) == clerk.follow(twice[1])
    assert "19 trong 19 trạm" in clerk.text()
    assert shop.read(task, "status") == ("done",)
    clerk.follow(clerk.send(f"{ONE}/undo"))
    assert shop.read(task, "status", "done_on") == ("unsatisfactory", None)
    assert shop.notices(SON) == ["given", "report_returned", "undone"]
    deeds = re.findall(r"(hoàn tác|chấp nhận báo cáo|trả lại báo cáo|giao nhiệm vụ)", clerk.text())
    assert deeds[-4:] == ["hoàn tác", "chấp nhận báo cáo", "trả lại báo cáo", "giao nhiệm vụ"]
    press(clerk, "accept?of=2")
    assert fill(clerk, "reopen", remark="Cử tri phản ánh.") == 303
    assert shop.read(task, "status", "done_on") == ("unsatisfactory", None)
    assert fill(clerk, "reopen", remark="Lần nữa.") == 400


@pytest.mark.slow
def test_a_referred_request_is_the_standing_committees_to_decide(shop):
    clerk, chair = shop.house.clerk, shop.house.signed_in(HA, Door.DESK)
    task = shop.give(origin=PROMISED)
    ask_for(shop, 90)
    clerk.open(ONE)
    assert gold(clerk) == ["Trình Thường trực"]
    assert "Chờ &lt;i&gt;" in clerk.page
    before = clerk.page
    press(clerk, "refer?of=1")
    assert gold(clerk) == []
    assert "Chờ Thường trực quyết định" in clerk.text()
    clerk.page = before
    assert clerk.send(f"{ONE}/decide/grant?of=1").status_code == 400
    chair.open("/office")
    assert f'href="{ONE}"' in chair.page
    assert fill(chair, "other_day?of=1", due=f"{shop.today:%d/%m/%Y}") == 400
    assert fill(chair, "other_day?of=1", due=f"{shop.today + 50 * DAY:%d/%m/%Y}") == 303
    assert shop.read(task, "first_due", "due") == (shop.today + 30 * DAY, shop.today + 50 * DAY)
    assert "Hạn ban đầu" in chair.text()
    assert shop.notices(CLERK)[-1] == "extension_granted"


@pytest.mark.slow
def test_a_refusal_is_not_undone_once_the_body_has_asked_again(shop):
    clerk, task = shop.house.clerk, shop.give()
    ask_for(shop, 70)
    assert fill(clerk, "refuse?of=1", remark="Quá lâu.") == 303
    ask_for(shop, 60)
    assert clerk.send(f"{ONE}/undo").status_code == 400  # else two requests would wait
    clerk.open(ONE)
    press(clerk, "grant?of=2")
    assert shop.house.rows(extensions, "state") == [("refused",), ("granted",)]
    assert shop.read(task, "due") == (shop.today + 60 * DAY,)


@pytest.mark.slow
def test_a_slip_in_the_deadline_is_corrected_until_more_time_is_asked_for(shop):
    clerk, task, right = shop.house.clerk, shop.give(helping=(shop.roads,)), shop.today + 3 * DAY
    assert fill(clerk, "redate", due=f"{shop.today - DAY:%d/%m/%Y}", remark="Gõ nhầm.") == 400
    assert fill(clerk, "redate", due=f"{right:%d/%m/%Y}", remark="Gõ nhầm.") == 303
    assert shop.read(task, "due", "first_due") == (right, right)
    assert "decide/redate" in clerk.page
    ask_for(shop, 60)
    assert "decide/redate" not in clerk.open(ONE).text
    assert fill(clerk, "redate", due=f"{right + DAY:%d/%m/%Y}", remark="Che đi.") == 400


@pytest.mark.slow
def test_a_task_is_corrected_handed_over_ended_and_opened_again(shop):
    clerk, task = shop.house.clerk, shop.give(helping=(shop.roads,))
    shop.judge(shop.report(task, "partly_done"))
    for wrong in ({"amount": "0"}, {"person": ROADS_OFFICIAL}, {"helping": "x;" * 41}):
        assert fill(clerk, "correct", **wrong) == 400
    typed = {"title": "Bố trí\nbác sĩ", "amount": "2.150", "person": SON, "helping": "Sở Lạ"}
    assert fill(clerk, "correct", **typed) == 303
    assert shop.read(task, "title", "amount", "person") == ("Bố trí bác sĩ", 2150, SON)
    assert "Sở Xây dựng → Sở Lạ" in clerk.text()
    roads = str(shop.roads.unit)
    for wrong in ({}, {"stranger": "so y te"}, {"lead": roads, "stranger": "Sở Lạ"}):
        assert fill(clerk, "reassign", **wrong) == 400
    assert fill(clerk, "reassign", lead=roads) == 303
    assert shop.read(task, "body", "unit", "person") == (*shop.roads, "")
    assert shop.house.rows(helpers, "body") == [("Sở Lạ",)]
    for step, status in (("withdraw", "withdrawn"), ("give_up", "not_implemented")):
        assert fill(clerk, step, remark="Đổi quy hoạch.") == 303
        assert shop.read(task, "status") == (status,)
        assert fill(clerk, step, remark="Lần nữa.") == 400
        assert fill(clerk, "reopen", remark="Nhầm.") == 303
        assert shop.read(task, "status") == ("partly_done",)


def test_only_whoever_gave_a_task_decides_and_only_about_its_own_reports(shop):
    clerk, task, other = shop.house.clerk, shop.give(days=-3), shop.give()
    clerk.open(ONE)
    assert gold(clerk) == ["Đôn đốc"]
    assert clerk.text().lower().count("quá hạn 3 ngày") == 1
    shop.report(other)
    shop.report(task)
    for address in ("decide/accept?of=1", "decide/accept?of=x", "decide/erase"):
        assert clerk.open(f"{ONE}/{address}").status_code == 404
    assert clerk.open(f"{ONE}/moment").status_code == 400
    assert shop.official().open(ONE).headers["location"] == "/office/work/1"
    member = shop.house.committee(SON)[0]
    member.open(ONE)
    assert gold(member) == []
    assert "/decide/" not in member.page
    assert member.open(f"{ONE}/decide/accept?of=2").status_code == 400
    clerk.open("/office/tasks/2")
    elsewhere = clerk.follow(clerk.send("/office/tasks/2/decide/accept?of=1")).partition("=")[2]
    clerk.open(ONE)
    press(clerk, "accept?of=2")
    assert clerk.send(f"{ONE}/undo", undo=elsewhere).status_code == 400
    assert shop.house.rows(reports, "state") == [("accepted",), ("accepted",)]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("reported", "accepted", "status"),
    [(None, 42, "done"), (None, 0, "partly_done"), (30, 30, "partly_done")],
)
def test_accepting_done_asks_for_a_missing_or_short_amount(shop, reported, accepted, status):
    clerk = shop.house.clerk
    task = shop.give(amount=42, amount_of="hộ")
    shop.report(task, amount_done=reported)
    clerk.open(ONE)
    assert f'href="{ONE}/decide/accept?of=1"' in clerk.page
    assert fill(clerk, "accept?of=1") == 400
    assert "chưa nêu đủ 42 hộ" in clerk.text()
    assert fill(clerk, "accept?of=1", amount_done=str(accepted)) == 303
    assert shop.read(task, "status", "amount_done") == (status, accepted)
    verdict = f"Đã chấp nhận {accepted} trong 42 hộ."
    assert shop.house.rows(reports, "amount_done", "verdict") == [(reported, verdict)]


@pytest.mark.slow
def test_an_older_report_does_not_lower_the_amount_of_a_finished_task(shop):
    task = shop.give(amount=42)
    older = shop.report(task, "partly_done", amount_done=30)
    shop.judge(shop.report(task, amount_done=42))
    shop.judge(older)
    assert shop.read(task, "status", "amount_done") == ("done", 42)


@pytest.mark.slow
def test_an_amount_that_was_never_stated_is_not_shown_as_zero(shop):
    shop.judge(shop.report(shop.give(amount=120, amount_of="hộ")))
    for visitor, path in ((shop.house.clerk, ONE), (shop.official(), "/office/work/1")):
        visitor.open(path)
        assert "Được giao 120 hộ, báo cáo không nêu khối lượng" in visitor.text()


@pytest.mark.slow
def test_a_task_erased_with_its_source_says_so_and_stays_withdrawn(shop):
    clerk, task = shop.house.clerk, shop.give(origin=PROMISED)
    with shop.change() as tx:
        forget(tx, [PROMISED.subject])
    clerk.open(ONE)
    assert "nội dung đã được gỡ" in clerk.text()
    assert "Mở lại" not in clerk.text()
    assert fill(clerk, "reopen", remark="Làm tiếp.") == 400
    assert shop.read(task, "status") == ("withdrawn",)
