"""A voter's question, from the portal through the secretariat's queue and back."""

import re
from datetime import date

import pytest
from sqlalchemy import select

from hub.meeting.kinds import Stage
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.sittings import CloseSession, CloseSitting
from office.kit.database.tables import changed_rows
from office.public.submissions.retention import erase_content
from office.public.voter_questions import operations
from office.public.voter_questions.jobs import CLOSE, ERASE
from office.public.voter_questions.tables import texts
from tests.office.public.delegate_messages.council import HOLDER, TOPIC, page, submit
from tests.office.public.voter_questions.helpers import OWN, QUEUE, opened
from tests.office.secretariat import read_pdf
from tests.office.text.privacy.confirming import tick_on
from tests.portal.sending import send_form


def test_a_question_reaches_the_chair_only_as_the_secretariat_words_it(council):
    clerk, voter = council.start(HOLDER, TOPIC).clerk, council.voter
    chair, five = council.delegate("A1"), council.delegate()
    assert "không có phiên chất vấn nào" in page(voter, "/ask")
    assert 'href="/ask"' not in voter.open("/live").text
    assert QUEUE in clerk.open("/office/sessions/1/questioning").text
    submit(clerk, QUEUE, act="open")
    assert all('href="/ask"' in voter.open(path).text for path in ("/", "/live"))

    [topic] = council.secretariat.meeting().questioning.groups
    code = council.ask("Sao <i>hết thuốc? Gọi 0912345678.", name="Lê Thị Hoa", topic=topic)
    assert "hết thuốc" not in page(chair, OWN) + page(clerk, f"{QUEUE}/summary")
    assert "1 câu hỏi của cử tri chờ đọc" in page(clerk, "/office")
    assert TOPIC.title in page(clerk, QUEUE)
    assert ("&lt;i&gt;hết thuốc" in clerk.page, "0912" in clerk.page) == (True, False)

    submit(clerk, f"{QUEUE}/1", text="Vì sao trạm thiếu thuốc?", act="chair")
    assert "Vì sao trạm thiếu thuốc?" in page(chair, OWN)
    assert not re.search("Hoa|hết thuốc", chair.text())
    assert "thiếu thuốc" not in page(five, OWN)
    council.ask("Câu chưa đọc?")
    at_desk = council.secretariat.visitor("A1").open(f"{QUEUE}/chair").json()
    assert at_desk == [{"number": 1, "text": "Vì sao trạm thiếu thuốc?", "voters": 1}]
    assert council.secretariat.visitor("A2").open(f"{QUEUE}/chair").status_code == 403
    assert "Vì sao trạm thiếu thuốc?" in page(clerk, f"{QUEUE}/summary")
    assert "đã được chuyển đến chủ tọa" in council.status(code)
    with council.office.connect() as connection:
        assert not re.search("thuốc\\?|Hoa", str(connection.execute(select(changed_rows)).all()))


@pytest.mark.slow
def test_a_reply_that_names_somebody_needs_a_tick_and_hides_the_groups_other_senders(council):
    clerk = opened(council)
    hers, his = (council.ask("Thuốc?", name=name) for name in ("Lê Thị Hoa", "Hoàng Văn Cú"))
    submit(clerk, QUEUE, act="group", row=["1", "2"])
    typed = {"act": "answered", "reply": "Đã cấp thuốc cho ông Hoàng Văn Cú."}
    clerk.open(f"{QUEUE}/1")
    held = clerk.fill_in(f"{QUEUE}/1", **typed)
    assert "Đã cấp thuốc" not in council.status(his)
    submit(clerk, f"{QUEUE}/1", confirmed=tick_on(held.text), **typed)
    assert typed["reply"] in council.status(his)
    assert "Đã cấp thuốc cho ông […]." in council.status(hers)


@pytest.mark.slow
def test_those_who_stay_in_a_group_do_not_keep_the_words_of_one_who_left(council):
    clerk = opened(council)
    for words in ("Thuốc?", "Bác sĩ?"):
        council.ask(words)
    submit(clerk, QUEUE, act="group", row=["1", "2"])
    submit(clerk, f"{QUEUE}/1", f"{QUEUE}/1/separate")
    assert [page(clerk, QUEUE).count(words) for words in ("Thuốc?", "Bác sĩ?")] == [1, 1]


@pytest.mark.slow
def test_a_group_shares_its_answer_and_one_that_leaves_it_starts_again(council):
    clerk = opened(council)
    codes = [council.ask(f"Câu {number}?") for number in range(1, 5)]
    submit(clerk, QUEUE, act="group", row=["1", "2"])
    submit(clerk, f"{QUEUE}/1", act="writing", recipient="Sở Y tế", reply="Còn nháp")
    submit(clerk, QUEUE, act="group", row=["3", "4"], number="1")
    assert "Đề nghị Sở Y tế trả lời bằng văn bản" in council.status(codes[2])
    assert "Còn nháp" not in council.voter.text()

    submit(clerk, f"{QUEUE}/1", f"{QUEUE}/4/separate")
    submit(clerk, f"{QUEUE}/1", act="answered", reply="Thuốc đã về.")
    assert ["Thuốc đã về." in council.status(code) for code in codes] == [True, True, True, False]
    assert "Câu 4?" in page(clerk, QUEUE)

    with council.change() as tx:
        assert operations.erase(tx, council.settings, 1) == ["voter_questions.kept_group"]
        erase_content(tx.connection, [1, 2], tx.now)  # the second by its age
    council.run(ERASE)
    assert ["Thuốc đã về." in council.status(code) for code in codes[:3]] == [False, False, True]
    with council.office.connect() as connection:
        assert connection.scalars(select(texts.c.id)).all() == [3]


@pytest.mark.slow
def test_a_decision_needs_its_details_and_never_overwrites_a_colleagues(council):
    clerk, secretary = opened(council), council.signed_in("S1")
    code, one = council.ask("Sao hết thuốc?"), f"{QUEUE}/1"
    page(clerk, QUEUE)
    listed = clerk.page
    page(clerk, one)
    for act in ("delegate", "writing", "rejected", "answered"):
        assert clerk.fill_in(one, act=act, text="Lời đã sửa").status_code == 400
    submit(secretary, one, act="delegate", person="A5")
    clerk.fill_in(one, act="rejected", reason="unclear")
    assert "Người khác vừa sửa" in clerk.refusal()
    assert "Lời đã sửa" in clerk.page
    clerk.page = listed
    clerk.fill_in(QUEUE, act="chair", row=["1"])
    assert "vừa được người khác xử lý" in clerk.refusal()

    five = council.delegate()
    assert [todo["path"] for todo in five.browser.get("/shelf/waiting").json()] == [OWN]
    assert "Sao hết thuốc?" in page(five, OWN)
    assert "Sao hết thuốc?" not in page(council.delegate("A1"), OWN)
    assert "Đã chuyển đại biểu Nguyễn Văn A5" in council.status(code)


@pytest.mark.slow
def test_a_hotline_question_gets_a_code_and_the_summary_omits_rejected_ones(council):
    clerk = council.start().clerk
    typed = submit(clerk, f"{QUEUE}/new", text="Bao giờ có cầu?", name="Lê Thị Hoa")
    code = re.search(r'class="code">([^<]+)', clerk.page)[1]
    assert "Qua đường dây nóng" in typed
    submit(clerk, f"{QUEUE}/new", text="Lời khiếm nhã")
    submit(clerk, QUEUE, act="rejected", reason="improper", row=["2"])
    submit(clerk, QUEUE, act="chair", row=["1"])
    summary = read_pdf(clerk.browser.get(f"{QUEUE}/summary/pdf").content)
    assert "Bao giờ có cầu?" in summary
    assert not re.search("Hoa|khiếm nhã", summary)
    with council.change() as tx:
        operations.cancel(tx, 1)
    assert "Không sử dụng: kỳ họp không diễn ra" in council.status(code)


@pytest.mark.slow
def test_the_form_closes_with_the_session_and_returns_what_was_typed(council):
    clerk, voter = opened(council), council.voter
    voter.open("/ask")
    submit(clerk, QUEUE, act="close")
    assert send_form(voter, "/ask", text="Câu đến muộn?").status_code == 400
    assert "Câu đến muộn?" in voter.page
    assert "Câu đến muộn?" not in submit(clerk, QUEUE, act="open")
    council.run(CLOSE)
    assert "Gửi câu hỏi" in page(voter, "/ask")
    council.days_later = 5
    assert "không có phiên chất vấn nào" in page(voter, "/ask")
    council.days_later = 0
    council.publish(stage=Stage.CLOSED)
    assert "không có phiên chất vấn nào" in page(voter, "/ask")


@pytest.mark.slow
def test_the_chairs_closing_closes_the_form_and_the_voter_is_told(council):
    ending = OpenSitting(sitting="B1"), CloseSitting(sitting="B1"), CloseSession()
    clerk = council.start(*ending, by="A1").clerk  # the published edition is from before
    with council.change() as tx:
        operations.open_until(tx, 1, date.max)
    assert "Ngừng nhận" not in page(clerk, QUEUE)
    council.run(CLOSE)
    assert "không có phiên chất vấn nào" in page(council.voter, "/ask")

    submit(clerk, f"{QUEUE}/new", text="Bao giờ có cầu?")
    code = re.search(r'class="code">([^<]+)', clerk.page)[1]
    submit(clerk, QUEUE, act="chair", row=["1"])
    assert "Chủ tọa quyết định" in council.status(code)
    council.publish(stage=Stage.CLOSED)
    assert "Kỳ họp đã bế mạc" in council.status(code)
