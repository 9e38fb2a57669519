"""From the clerk's page through a real hub, its worker and a mail server to the answer."""

import re
from urllib.parse import urlsplit

import pytest
from msgspec.structs import replace

from hub.auth.service import Door
from hub.meeting.kinds import AttendanceKind, ItemKind
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.state.meeting import Item
from office.sessions.documents.rules import Kind
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.web.guests import where
from tests.office.planning.convening.notices import saved, template
from tests.office.planning.convening.views_helpers import (
    ADDRESSES,
    NOTICE,
    OWN,
    TEMPLATE,
    opened,
    page,
)
from tests.office.secretariat import ONE
from tests.office.sessions.documents.papers import papers_in
from tests.office.sessions.members.council import (
    SECRET,
    SIX,
    council,
    enclosed,
    give_addresses,
    words_of,
)
from tests.support.days import day_ahead

PASTED = "Họ và tên\tEmail\nA5\ta5@example.test\nAi\nA6\ta@example.test; b@example.test"


def change_settings_and_template(clerk):
    page(clerk, "/office/convening")
    clerk.fill_in("/office/convening", notice_days="400", reminder_days="mai")
    assert "Nhiều nhất 90 ngày" in clerk.text()
    clerk.follow(clerk.fill_in("/office/convening", notice_days="7", reminder_days="1;2"))
    assert 'value="2, 1"' in clerk.page
    for content, told in ((b"", "tệp rỗng"), (saved(template("[ho ten]")), "[họ và tên]?")):
        clerk.hand_in(TEMPLATE, "mau.docx", content)
        assert told in clerk.refusal()
    own = saved(template("Số [số văn bản] mời [họ |và tên]"))
    clerk.follow(clerk.hand_in(TEMPLATE, "mau.docx", own))
    assert clerk.browser.get(TEMPLATE).content == own


def ask_to_be_absent(delegate):
    assert SECRET not in delegate.page
    assert [one["path"] for one in delegate.browser.get("/shelf/waiting").json()] == [OWN]
    assert "Không có việc nào" not in delegate.browser.get("/my").text
    assert b"BEGIN:VEVENT" in delegate.browser.get(f"{OWN}/calendar").content
    assert "Đại biểu Nguyễn Văn A5" in words_of(delegate.browser.get(f"{OWN}/file").content)
    delegate.send(OWN, attends="no", reason=" ")
    assert delegate.refusal() == "Xin vắng cần có lý do."
    delegate.follow(delegate.send(OWN, attends="no", reason="Nằm <b>viện"))
    assert "Không có việc nào" in page(delegate, "/my")


def count_and_remind(clerk, postbox):
    page(clerk, by_phone := f"{NOTICE}/answers/A2")
    clerk.follow(clerk.send(by_phone, attends="yes"))
    for words in ("4 đại biểu chưa trả lời", "Nằm <b>viện", "từ 4 trong 6 đại biểu. Đã chắc 1 "):
        assert words in clerk.text()
    clerk.follow(clerk.send(f"{NOTICE}/answers"))
    assert [*postbox.take(1)] == ["A1"]
    assert "Hôm nay đã nhắc 1" in clerk.text()
    assert "4 đại biểu chưa trả lời giấy" in page(clerk, "/office")


def send_trial(office, clerk):
    clerk.send(f"{NOTICE}/trial")
    assert "ghi địa chỉ thư điện tử của mình" in clerk.refusal()
    with papers_in(office.hub.data) as papers:
        give_addresses(papers.office, "C1")
    clerk.send(f"{NOTICE}/trial")


@pytest.mark.timeout(60)
def test_the_clerk_prepares_the_notice_with_the_councils_template(office):
    clerk = opened(office)
    assert "Gửi giấy triệu tập" in page(clerk, "/office")
    text = page(clerk, NOTICE)
    assert "cho 6 đại biểu?" in text
    assert "Nội dung mật" in text
    assert SECRET not in text + page(clerk, f"{NOTICE}/preview")
    change_settings_and_template(clerk)
    page(clerk, NOTICE)
    shown_before = clerk.page
    page(clerk, f"{NOTICE}/details")
    clerk.fill_in(f"{NOTICE}/details", answer_by=day_ahead(26))
    assert "không được sau ngày khai mạc" in clerk.text()
    clerk.follow(clerk.fill_in(f"{NOTICE}/details", number="12/GTT", answer_by=day_ahead(25)))
    assert words_of(clerk.browser.get(f"{NOTICE}/file").content).startswith("Số 12/GTT mời ……")
    assert "Số 12/GTT mời [họ và tên]" in clerk.text()
    assert "7 ngày trước khai mạc" in clerk.text()
    words = words_of(clerk.browser.get(f"{NOTICE}/file?person=A4").content)
    assert words.startswith("Số 12/GTT mời Nguyễn Văn A4")
    assert "Báo cáo ngân sách" in words
    clerk.page = shown_before
    assert clerk.send(NOTICE).status_code == 400, "only what was shown is sent"
    assert where(clerk.open(f"{NOTICE}/answers")) == NOTICE


@pytest.mark.slow
@pytest.mark.timeout(60)
def test_a_delegate_comes_from_the_mail_and_answers(office, postbox):
    clerk = opened(office, **postbox.settings)
    form = clerk.follow(clerk.open(ADDRESSES))
    typed = {"to:A1": "A1@example.test", "to:A2": "a2 example", "pasted": PASTED}
    assert clerk.fill_in(form, **typed).status_code == 400
    assert "Còn 3 chỗ cần sửa" in clerk.text()
    delegate, pin = office.stranger(), office.pin_of("A5")
    assert "4 đại biểu chưa có địa chỉ thư" in page(clerk, NOTICE)
    clerk.follow(clerk.send(NOTICE))
    link = postbox.take(2)["A5"].get_body().get_content().split()[-1]
    delegate.follow(delegate.open(urlsplit(link).path))
    delegate.send("/sign-in/number", number="A5")
    assert delegate.follow(delegate.send("/sign-in/pin", pin=pin)) == OWN
    ask_to_be_absent(delegate)
    assert "viện" not in page(other := office.visitor("A4", Door.SEAT), OWN)
    assert where(other.open("/my/convening")) == OWN
    count_and_remind(clerk, postbox)
    page(clerk, f"{NOTICE}/details")
    clerk.follow(clerk.fill_in(f"{NOTICE}/details", note="Mặc lễ phục"))
    assert "Gửi bản sửa cho 6" in clerk.text()
    assert "lễ phục" not in page(delegate, OWN)
    send_trial(office, clerk)
    assert "Mặc lễ phục" in words_of(enclosed(postbox.take(1)["C1"], ".docx"))


@pytest.mark.slow
@pytest.mark.timeout(60)
def test_once_the_session_has_begun_nobody_is_urged_and_nothing_is_overdue(office):
    present = RecordAttendance(sitting="B1", people=tuple(SIX), kind=AttendanceKind.PRESENT)
    clerk = opened(office, (CLERK, present), (CHAIR, OpenSitting(sitting="B1")), days=0)
    delegate = office.visitor("A5", Door.SEAT)
    page(clerk, NOTICE)
    clerk.follow(clerk.send(NOTICE))
    assert "Chậm" not in page(clerk, f"{NOTICE}?view=all")
    assert "Kỳ họp đã khai mạc" in page(clerk, f"{NOTICE}/answers")
    assert clerk.send(f"{NOTICE}/answers").status_code == 400
    assert delegate.browser.get("/shelf/waiting").json() == []
    assert "Kỳ họp đã khai mạc" in page(delegate, OWN)
    assert "key gold" not in delegate.page
    delegate.follow(delegate.send(OWN, attends="no", reason="Ốm buổi chiều"))
    (excuse,) = office.meeting().attendance["B2"].values()
    assert (excuse.kind, excuse.reason) == ("absent_excused", "")
    assert "Đã trả lời: xin vắng" in delegate.text()


@pytest.mark.long
def test_a_vote_without_its_draft_needs_a_look(office):
    planned, title = council(day_ahead(25)), "Thông qua dự thảo Nghị quyết về giá đất"
    vote = Item(id="7", title=title, kind=ItemKind.VOTE, sitting="B2")
    office.opens(replace(planned, items=(*planned.items, vote)))
    assert title in page(office.visitor("C1"), NOTICE)


@pytest.mark.long
def test_only_a_delegates_own_page_is_remembered_at_the_door(office):
    opened(office)
    pin = office.pin_of("A5")
    for wanted in ("//example.test/my", "/office", "/my/nothing"):
        guest = office.stranger()
        guest.browser.cookies.set("nt-wanted", wanted)
        guest.open("/sign-in")
        guest.send("/sign-in/number", number="A5")
        assert where(guest.send("/sign-in/pin", pin=pin)) == "/tablet"
    for unsent in (OWN, f"{OWN}/file", f"{OWN}/calendar"):
        assert guest.open(unsent).status_code == 404


@pytest.mark.slow
@pytest.mark.timeout(60)
def test_a_notice_with_blanks_is_neither_numbered_nor_sent(office):
    clerk = opened(office)
    page(clerk, NOTICE)
    paper = clerk.follow(clerk.send(f"{NOTICE}/number"))
    for path, typed in ((f"{NOTICE}/details", {"signer": "……"}), (f"{ONE}/details", {"venue": ""})):
        page(clerk, path)
        clerk.follow(clerk.fill_in(path, **typed))
    for action in (NOTICE, f"{NOTICE}/number", "/office/outgoing/1/do/number"):
        page(clerk, paper)
        assert clerk.send(action).status_code == 400
        assert "còn trống: địa điểm, người ký." in clerk.refusal()


@pytest.mark.slow
@pytest.mark.timeout(60)
def test_the_paper_copies_are_one_file(office, postbox):
    clerk = opened(office, **postbox.settings)
    with papers_in(office.hub.data) as papers:
        give_addresses(papers.office, "A1", "A2")
        papers.add(item="5", title="Báo cáo riêng", to=["A3"])
    for query, expected in (("", SIX - {"A1", "A2"}), ("?all", SIX)):
        content = clerk.browser.get(f"{NOTICE}/copies{query}").content
        words = words_of(content)
        assert sorted(re.findall(r"Đại biểu Nguyễn Văn (A\d)", words)) == sorted(expected)
        assert words.count("Báo cáo ngân sách") == len(expected)
        assert (words.count("Báo cáo riêng"), words.count(SECRET)) == (1, 0)


@pytest.mark.slow
@pytest.mark.timeout(60)
def test_an_item_is_ready_only_while_its_newest_text_is_with_everybody(office):
    clerk, calm = opened(office), "dự thảo nghị quyết không thiếu tài liệu"
    with papers_in(office.hub.data) as papers:
        for item in "1234":
            papers.add(["Điều 1."], item=item, kind=Kind.DRAFT_RESOLUTION)
        assert calm not in page(clerk, NOTICE)
        report = papers.add(["Thu"], item="5", kind=Kind.REPORT)
        assert calm in page(clerk, f"{NOTICE}?view=all")
        ready = clerk.text().count("Sẵn sàng")
        papers.revise(report, ["Thu, chi"], issued=False)
        assert calm not in page(clerk, f"{NOTICE}?view=all")
        assert clerk.text().count("Sẵn sàng") == ready - 1


@pytest.mark.slow
@pytest.mark.timeout(60)
def test_answers_to_an_earlier_notice_are_told_apart(office):
    clerk = opened(office)

    def answer(person):
        page(clerk, by_phone := f"{NOTICE}/answers/{person}")
        clerk.follow(clerk.send(by_phone, attends="yes"))

    page(clerk, NOTICE)
    clerk.follow(clerk.send(NOTICE))
    for person in SIX:
        answer(person)
    assert "Mọi đại biểu đã trả lời" in clerk.text()
    page(clerk, f"{NOTICE}/details")
    clerk.follow(clerk.fill_in(f"{NOTICE}/details", note="Họp thêm buổi tối"))
    clerk.follow(clerk.send(NOTICE))
    answer("A1")
    assert "Mọi đại biểu đã trả lời" not in clerk.text()
    assert "5 đại biểu chỉ trả lời trước khi giấy triệu tập được sửa" in clerk.text()
