"""Reports and requests for more time, from a body's official and from the office."""

import re

import pytest

from hub.auth.service import DAY as A_DAY
from office.casework.tasks import extensions as task_extensions
from office.casework.tasks import operations
from office.casework.tasks.escalation.tables import explanations
from office.casework.tasks.rules import Status
from office.casework.tasks.tables import extensions, reports
from office.kit.derived_columns import empty_text_values
from office.kit.registry import pages
from office.kit.rights import OUTSIDE
from tests.hub.auth.hall import CLERK, SON
from tests.office.casework.tasks.workshop import DAY, ROADS_OFFICIAL
from tests.office.forms import filled
from tests.office.kit.files.sending import PDF


def tabs(visitor) -> list[int]:
    visitor.open("/office/work")
    return [int(it) for it in re.findall(r"\?view=\w+[^>]*>[^<]*<b>(\d+)", visitor.page)]


@pytest.mark.slow
def test_a_report_is_drafted_sent_once_and_taken_back(shop):
    task, official = shop.give(amount=2150, amount_of="m"), shop.official()
    official.open(path := f"/office/work/{task}")
    said = {"text": "Xong <i>kè.", "claim": "done", "amount_done": "2.150"}
    assert official.fill_in(path, **said, act="send").status_code == 400
    assert "cần ít nhất một minh chứng" in official.text()
    assert "Xong &lt;i&gt;kè." in official.page
    official.follow(official.hand_in(path, "bien-ban.pdf", PDF, **said, act="draft"))
    assert shop.house.clerk.open(proof := f"/office/tasks/{task}/files/1").status_code == 404
    form, first = official.page, official.fill_in(path, **said, act="send")
    official.page = form
    assert official.fill_in(path, **said, act="send").status_code == 303
    assert shop.house.rows(reports, "state", "amount_done") == [("sent", 2150)]
    assert shop.house.clerk.open(proof).content == PDF
    assert tabs(official) == [0, 1, 0, 0]
    official.follow(first)
    official.follow(official.fill_in(f"{path}/undo"))
    assert shop.house.rows(reports, "state") == [("draft",)]


def test_an_unfit_file_costs_neither_the_others_nor_the_words(shop):
    task, official = shop.give(amount=19, amount_of="trạm"), shop.official()
    official.open(path := f"/office/work/{task}")
    said = {"text": "Xong.", "claim": "done", "amount_done": "12 trạm", "act": "send"}
    files = [("file", one) for one in (("a.pdf", b""), ("b.pdf", PDF), ("c.exe", b"MZ\0\1"))]
    data, headers = filled(official.page, path) | said, {"origin": official.origin}
    answer = official.browser.post(path, data=data, files=files, headers=headers)
    assert "“a.pdf”, “c.exe”" in answer.text
    assert shop.house.rows(reports, "state", "amount_done") == [("draft", 12)]
    assert official.open(f"{path}/files/1").content == PDF


@pytest.mark.slow
def test_a_returned_report_is_mended_with_its_files(shop):
    task, official = shop.give(amount=2150), shop.official()
    path, said = f"/office/work/{task}", {"text": "Xong.", "claim": "done"}
    shop.judge(shop.report(task, **said, amount_done=2150), accepted=False)
    assert tabs(official) == [1, 0, 1, 0]
    official.open(path)
    assert "Bị trả lại: Chưa đủ." in official.text()
    assert official.fill_in(path, **said, act="send").status_code == 400
    official.fill_in(path, **said | {"text": "Đã bổ sung."}, act="send")
    shop.judge(2)
    assert shop.read(task, "status", "amount_done") == ("done", 2150)
    assert tabs(official) == [0, 0, 0, 1]
    assert official.open(f"{path}/files/2").content == PDF


@pytest.mark.both_databases
def test_more_time_is_asked_once_and_only_by_the_lead(shop):
    task, helped = shop.give(), shop.give(lead=shop.roads, helping=(shop.health,))
    official, later = shop.official(), shop.today + 50 * DAY
    assert official.open(f"/office/work/{helped}/extension").status_code == 400
    official.open(path := f"/office/work/{task}/extension")
    assert official.fill_in(path, asked_due="1/1/2020", reason="Mưa lũ.").status_code == 400
    form = official.page
    for _ in range(2):
        official.page = form
        said = {"asked_due": f"{later:%d/%m/%Y}", "reason": "Mưa lũ."}
        assert official.hand_in(path, "xin.pdf", PDF, **said).is_redirect
    for reader, home in ((official, "work"), (shop.house.clerk, "tasks")):
        page = f"/office/{home}/{task}"
        assert f"{page}/files/1" in reader.open(page).text
        assert reader.open(f"{page}/files/1").content == PDF
        assert reader.open(f"/office/{home}/{helped}/files/1").status_code == 404
    assert shop.house.rows(extensions, "asked_due", "reason") == [(later, "Mưa lũ.")]
    assert official.open(path).status_code == 400
    with shop.change() as tx:
        task_extensions.decide(tx, 1, later - DAY)
    official.open(f"/office/work/{task}")
    assert f"Được gia hạn đến {later - DAY:%d/%m/%Y}" in official.text()
    shop.judge(shop.report(helped))
    assert tabs(official) == [1, 0, 0, 1]  # a helper is done when its own part is


@pytest.mark.slow
def test_the_office_enters_papers_by_their_own_day(shop):
    day, clerk = shop.today - 5 * DAY, shop.house.clerk
    task = shop.give(lead=shop.roads, days=-2, given_on=day - DAY)
    clerk.open(f"/office/tasks/{task}/extension")
    dated = {"day": f"{day:%d/%m/%Y}", "notation": "12/BC-SXD"}
    whose, later = "?body=S%E1%BB%9F+X%C3%A2y+d%E1%BB%B1ng", shop.today + 9 * DAY
    asked = {"asked_due": f"{later:%d/%m/%Y}", "reason": "Mưa."}
    clerk.follow(clerk.fill_in(f"/office/tasks/{task}/extension{whose}", **asked, **dated))
    assert shop.house.rows(extensions, "day", "reason") == [(day, "Mưa. (12/BC-SXD)")]
    clerk.open(path := f"/office/tasks/{task}/report{whose}")
    said = {"text": "Đã xong.", "claim": "done"}
    clerk.follow(clerk.fill_in(path, **said, act="draft"))
    assert clerk.fill_in(path, **said, notation="12/BC-SXD", act="send").status_code == 400
    clerk.follow(clerk.fill_in(path, **said, **dated, act="send"))
    shop.judge(1)
    assert shop.read(task, "status", "done_on") == ("done", day)


@pytest.mark.slow
def test_what_is_typed_while_the_task_changes_hands_reaches_the_office(shop):
    task, official = shop.give(amount=19), shop.official()
    official.open(path := f"/office/work/{task}")
    form = official.page
    with shop.change() as tx:
        operations.reassign(tx, task, shop.roads)
    shop.report(task, body=shop.roads, text="Của Sở Xây dựng.")
    for _ in range(2):
        official.page = form
        official.hand_in(path, "anh.pdf", PDF, text="Được 7 trạm.", amount_done="bảy", act="draft")
        assert "đã chuyển cho cơ quan khác" in official.text()
        assert "đã được giữ lại và chuyển đến Văn phòng" in official.text()
    assert "Của Sở Xây dựng." not in official.text()
    kept = ("Sở Y tế", "sent", "Được 7 trạm.\nKhối lượng đã xong: bảy")
    assert shop.house.rows(reports, "body", "state", "text")[1:] == [kept]
    assert shop.house.clerk.open(f"/office/tasks/{task}/files/2").content == PDF
    assert official.open(f"{path}/files/1").status_code == 404
    assert (shop.notices(CLERK), shop.notices(SON)) == (["reported"] * 2, ["given", "taken"])
    assert shop.notices(ROADS_OFFICIAL) == ["given"]
    shop.house.now += 4 * A_DAY
    (official := shop.official()).open(path)
    assert official.fill_in(path, text="Muộn quá.", act="send").status_code == 400
    assert "Muộn quá." in official.text()
    assert len(shop.house.rows(reports, "id")) == 2


@pytest.mark.slow
def test_nor_is_typing_lost_to_a_withdrawal_or_a_change_of_helpers(shop):
    own, helped = shop.give(), shop.give(lead=shop.roads, helping=(shop.health,))
    tabs_open = {own: shop.official(), helped: shop.official()}
    for task, official in tabs_open.items():
        official.open(f"/office/work/{task}")
    with shop.change() as tx:
        operations.set_status(tx, own, Status.WITHDRAWN, "Giao trùng.")
        operations.set_helpers(tx, helped, ())
    for task, official in tabs_open.items():
        official.fill_in(f"/office/work/{task}", text="Đã làm.", claim="done", act="send")
    assert shop.house.rows(reports, "task", "state") == [(own, "sent"), (helped, "sent")]


@pytest.mark.slow
@pytest.mark.both_databases
def test_an_outside_body_has_one_entry_and_finds_only_its_own(shop):
    shop.report(shop.give("Nạo vét kênh Zeta", lead=shop.roads), body=shop.roads, text="Zeta")
    for days in range(5):
        shop.give(f"Nạo vét hồ số {days}", days=days)
    official = shop.official()
    official.open("/office")
    areas = re.search(r'<nav class="areas".*?</nav>', official.page, re.S)[0]
    assert re.findall('href="(.*?)"', areas) == ["/office/assignments"]
    assert "hồ số 2" in official.text()
    assert "2 nhiệm vụ được giao khác" in official.text()
    assert official.open("/office/counts").json()["/office/work"] == 5
    for sought, count in (("nao+vet", 5), ("NV-0003", 1), ("kênh", 0)):
        official.open(f"/office/search?q={sought}")
        assert len(set(re.findall(r"/office/work/\d+", official.page))) == count
    for page in (it for it in pages() if it.get and it.path.startswith("/office")):
        if isinstance(page.allowed, frozenset) and page.allowed & OUTSIDE:
            answer = official.open(re.sub(r"\{\w+\}", "1", page.path))
            assert answer.status_code < 500, page.path
            assert answer.content != PDF, page.path
            assert not re.search("Zeta|Sở Xây dựng", answer.text), page.path


def test_the_office_cannot_pass_off_its_own_report_as_a_paper(shop):
    task, clerk = shop.give(lead=shop.found("Văn phòng", CLERK, "office")), shop.house.clerk
    clerk.open(f"/office/tasks/{task}/report")
    said = {"text": "Đang soạn.", "claim": "not_done", "act": "send"}
    clerk.follow(clerk.fill_in(path := f"/office/work/{task}", **said))
    assert shop.house.rows(reports, "on_paper", "state") == [(False, "sent")]
    with shop.change() as tx:
        operations.set_helpers(tx, task, (shop.roads,))
    assert clerk.fill_in(f"{path}/undo", undo=str(tx.id)).status_code == 400  # only a sending


def test_the_list_says_by_when_a_delay_is_to_be_explained(shop):
    task, due = shop.give(days=-6), shop.today + 9 * DAY
    asked = {"task": task, "body": shop.health.body, "state": "asked", "on_paper": False}
    with shop.change() as tx:
        tx.insert(
            explanations, **empty_text_values(explanations) | asked, asked_on=shop.today, due=due
        )
    assert f"giải trình chậm nhất ngày {due:%d/%m/%Y}" in shop.official().open("/office/work").text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("amount", "answer"),
    [("", {"amount_done": "42"}), ("30", {"claim": "partly_done"}), ("30", {"anyway": "1"})],
)
def test_done_with_a_missing_or_short_amount_is_questioned(shop, amount, answer):
    official = shop.official()
    official.open(path := f"/office/work/{shop.give(amount=42)}")
    said = {"text": "Xong.", "claim": "done", "amount_done": amount, "act": "send"}
    official.hand_in(path, "bien-ban.pdf", PDF, **said)
    assert "Đã xong toàn bộ chưa?" in official.text()
    assert shop.house.rows(reports, "state", "text") == [("draft", "Xong.")]
    assert official.fill_in(path, **said | answer).status_code == 303
    assert shop.house.rows(reports, "state") == [("sent",)]
