"""A voter's message, from the portal to the delegate and back."""

import re
from datetime import date

import pytest
from sqlalchemy import select

from hub.auth.service import DAY
from hub.clock import localtime
from hub.meeting.kinds import Stage
from office.casework.petitions.tables import petitions
from office.council.deadlines.calculator import Deadlines
from office.council.roster.tables import mandates, terms
from office.kit.database.tables import changed_rows
from office.kit.notices.tables import notice
from office.public.delegate_messages import operations
from office.public.delegate_messages.jobs import NOTIFY, REMIND
from office.public.delegate_messages.rules import PATH
from office.public.delegate_messages.tables import messages, steps
from office.public.publishing.sessions import public
from office.public.submissions import store
from office.public.submissions.retention import erase_content
from office.public.submissions.tables import submissions
from tests.office.public.delegate_messages.council import FIVE, FOUR, HOLDER, page, submit
from tests.portal.sending import PDF, receipt_code, send_form

OWN, ONE = "/my/messages/1", f"{PATH}/1"
FORM = f"/contact/delegate?to={FIVE}"
SIGNED = "Tôi là Lê Thị Hoa, số 0912345678. Cầu xóm Đông đã hỏng."


def rows(council, *columns):
    with council.office.connect() as connection:
        return [tuple(row) for row in connection.execute(select(*columns))]


def test_only_its_delegate_reads_a_message_and_the_voter_gets_the_answer(council):
    voter, five, four = council.start().voter, council.delegate(), council.delegate("A4")
    page(voter, f"/delegates/{FIVE}")
    assert FORM in voter.page
    assert f"/subscribe?kind=delegate&amp;key={FIVE}" in voter.page
    assert "Xã Bến Trang" in page(voter, "/contact/delegate?place=ben+trang")
    assert "Xã Bến Trang" in page(voter, "/contact/delegate?place=phuong+ben")
    assert "Tìm đại biểu của ông/bà" in page(voter, "/search?q=gui+thu+cho+dai+bieu")
    code = council.write("Cầu <b>hỏng", {"don.pdf": PDF}, name="Lê Thị Hoa")
    assert "Thư đã đến đại biểu Nguyễn Văn A5" in voter.text()

    council.run(NOTIFY)
    assert rows(council, notice.c.person, notice.c.key) == [("A5", "delegate_messages.arrived")]
    assert [todo["path"] for todo in five.browser.get("/shelf/waiting").json()] == ["/my/messages"]
    assert "Lê Thị Hoa" in page(five, OWN)
    assert "Cầu &lt;b&gt;hỏng" in five.page
    file = re.search(r'href="(/my/messages/1/files/\d+)"', five.page)[1]
    assert five.browser.get(file).content == PDF
    assert "Hoa" not in page(four, "/my/messages")
    assert [four.browser.get(path).status_code for path in (OWN, file)] == [404, 404]

    submit(five, OWN, text="Tuần sau sẽ sửa.")
    assert "Tuần sau sẽ sửa." in council.status(code)
    assert "Hoa" not in voter.text()
    assert five.browser.get("/shelf/waiting").json() == []
    assert not re.search("hỏng|Hoa|Tuần sau", str(rows(council, changed_rows.c.after)))
    assert rows(council, submissions.c.closed_at) != [(None,)]


@pytest.mark.slow
def test_a_petition_enters_the_register_once_and_without_its_sender(council):
    five = council.start().delegate()
    code = council.write(SIGNED, name="Lê Thị Hoa")
    assert "Hoa" not in page(five, f"{OWN}/petition")
    form = five.page
    for _ in range(2):  # a double click
        five.page = form
        assert five.fill_in(f"{OWN}/petition", text=SIGNED, place="Đông").status_code == 303
    for way in ("petition", "question"):  # the back key
        assert five.browser.get(f"{OWN}/{way}").headers["location"] == OWN
    [(text, place)] = rows(council, petitions.c.text, petitions.c.place)
    assert ("Cầu xóm Đông" in text, place) == (True, "Đông")
    assert not re.search("Hoa|0912", text)
    assert "Kiến nghị KN-0001 đang được phân loại" in council.status(code)


@pytest.mark.slow
def test_a_question_waits_until_a_session_takes_it(council):
    five, clerk = council.start().delegate(), council.clerk
    code = council.write("Trạm thiếu thuốc.")
    assert "Chưa có kỳ họp nào nhận phiếu" in page(five, f"{OWN}/question")
    submit(five, f"{OWN}/question", topic="Thuốc", text="Vì sao thiếu thuốc?")
    assert "sẽ chất vấn về việc này" in council.status(code)
    assert "Vì sao" not in council.voter.text()
    assert "gửi phiếu" not in page(five, "/my")

    preparation = "/office/sessions/1/questioning"
    assert "từ 1 thư của cử tri" in page(clerk, preparation)
    submit(clerk, preparation, f"{preparation}/act/holder", person="I1", office="GĐ", body="Sở")
    assert "chờ gửi phiếu chất vấn" in page(five, "/my")
    submit(five, f"{OWN}/question", to="I1")
    [form] = council.secretariat.meeting().questioning.questions.values()
    assert (form.person, form.to, form.text) == ("A5", "I1", "Vì sao thiếu thuốc?")
    assert "đã gửi phiếu chất vấn" in council.status(code)

    council.publish(stage=Stage.CLOSED)
    assert "không có trong phần công khai" in council.status(code)
    blank = dict.fromkeys(("topic", "item", "subject", "asker", "group", "office", "body"), "")
    put = public.Question(session=1, id=form.id, delegate=FIVE, asked=(), answered=(), **blank)
    council.publish(stage=Stage.CLOSED, questions=(put,))
    council.status(code)
    assert put.path in council.voter.page


@pytest.mark.slow
def test_a_deleted_session_gives_the_question_back(council):
    five = council.start(HOLDER).delegate()
    code = council.write("Trạm thiếu thuốc.")
    submit(five, f"{OWN}/question", topic="Thuốc", to="I1")
    with council.change() as tx:
        operations.plan_again(tx, 1)
    assert "sẽ chất vấn về việc này" in council.status(code)
    submit(five, f"{OWN}/question", to="I1")
    assert len(council.secretariat.meeting().questioning.questions) == 1


@pytest.mark.slow
def test_a_possible_denunciation_is_hidden_from_delegate_and_clerk(council):
    five, clerk = council.start().delegate(), council.clerk
    code = council.write("Ông X nhận hối lộ.", {"a.pdf": PDF}, name="Lê Thị Hoa")
    page(clerk, ONE)
    file, delivery = re.search(r'href="([^"]+/files/\d+)"', clerk.page)[1], clerk.page
    assert "hối lộ" not in submit(five, OWN, f"{OWN}/protect")
    assert five.open(OWN).status_code == 404
    assert "1 thư gửi đại biểu cần Văn phòng xử lý" in page(clerk, "/office")
    assert not re.search("hối lộ|Hoa", page(clerk, ONE))
    assert clerk.browser.get(file).status_code == 404
    clerk.page = delivery
    clerk.fill_in(f"{ONE}/deliver", delegate=FOUR)
    assert "Chỉ người được phép" in clerk.text()
    assert "Văn phòng đang xem xét" in council.status(code)


@pytest.mark.slow
def test_a_message_to_somebody_who_has_left_goes_to_the_office(council):
    clerk = council.start().clerk
    first, second = council.write("Cầu hỏng."), council.write("Đường hỏng.")
    council.voter.open(FORM)
    with council.change() as tx:
        term = tx.insert(terms, name="XI", years="", first_day=date(2020, 1, 1))
        mandate = {"term": term, "name": "", "sex": "", "reason": ""}
        tx.insert(mandates, person="A4", first_day=date(2020, 1, 1), **mandate)
    assert send_form(council.voter, FORM, text="Thư đến muộn.").status_code == 400
    assert "Thư đến muộn." in council.voter.page
    assert f'value="{FOUR}"' in council.voter.page
    assert "không còn nhận thư" in council.status(first)
    assert "2 thư gửi đại biểu cần Văn phòng xử lý" in page(clerk, "/office")

    submit(clerk, ONE, f"{ONE}/deliver", delegate=FOUR)
    assert "Cầu hỏng." in page(council.delegate("A4"), OWN)
    assert "Thư đã đến đại biểu Nguyễn Văn A4" in council.status(first)
    submit(clerk, f"{PATH}/2", text="Đã chuyển xã.")
    assert re.search("Văn phòng trả lời.*Đã chuyển xã", council.status(second), re.S)


@pytest.mark.slow
def test_an_unanswered_message_is_overdue_and_its_delegate_reminded_once(council):
    council.start().write("Cầu hỏng.")
    council.run(NOTIFY)
    council.days_later = 17
    while not Deadlines(None).works(localtime(council.now).date()):  # none is sent on a day off
        council.days_later += 1
    for _ in range(2):
        council.run(REMIND)
    keys = sorted(key for (key,) in rows(council, notice.c.key))
    assert keys == ["delegate_messages.arrived", "delegate_messages.reminder"]
    with council.change() as tx:
        tx.update(messages, 1, due=date(2020, 1, 1))
        tx.connection.execute(submissions.update().values(at=submissions.c.at - 30 * DAY))
    listed = page(council.clerk, f"{PATH}?view=overdue")
    assert re.search(r"Đã chờ 3\d ngày.*Quá hạn trả lời", listed, re.S)


@pytest.mark.slow
def test_the_switch_closes_the_form_and_keeps_what_was_typed(council):
    voter, settings = council.start().voter, f"{PATH}/settings"
    voter.open(FORM)
    council.clerk.follow(council.clerk.open(settings))
    assert council.clerk.fill_in(settings, takes="no", days="4").status_code == 400
    assert "chưa nhận thư" in submit(council.clerk, PATH, settings, takes="no")
    assert send_form(voter, FORM, text="Cầu hỏng.").status_code == 400
    assert "Cầu hỏng." in voter.page
    form = voter.page
    assert "chưa nhận thư" in page(voter, FORM)
    assert "/contact/delegate" not in voter.open(f"/delegates/{FIVE}").text
    submit(council.clerk, PATH, settings, takes="yes")
    voter.page = form
    send_form(voter, FORM, text="Cầu hỏng.")
    assert receipt_code(voter)


@pytest.mark.slow
def test_answers_go_with_an_erased_message_and_a_moved_one_leaves_the_delegate(council):
    five = council.start().delegate()
    codes = [council.write(f"Thư {number}") for number in range(3)]
    for number in (1, 2):
        submit(five, f"/my/messages/{number}", text="Đã sửa cầu.")
    with council.change() as tx:
        assert operations.erase(tx, council.settings, 1) == []
        erase_content(tx.connection, [1, 2], tx.now)  # the second by its age
        store.set_track(tx.connection, 3, "question")
    assert not any("Đã sửa cầu" in council.status(code) for code in codes[:2])
    assert set(rows(council, steps.c.words)) == {(None,)}
    assert five.open("/my/messages/3").status_code == 404
    assert five.browser.get("/shelf/waiting").json() == []
