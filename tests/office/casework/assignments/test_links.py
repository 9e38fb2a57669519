"""Links without an account: those of feedback, the log of all kinds, and mergers."""

import re

import pytest

from db.engine import write
from office.casework.assignments.tables import events
from office.casework.feedback import answers as feedback_answers
from office.casework.feedback import dispatch
from office.casework.feedback.screening.erasure import erase_secret
from office.casework.feedback.tables import answers, photos
from office.casework.letters.tables import letters
from office.casework.petitions.sending.tables import transfers
from office.kit.files.content import read_stored_file
from tests.hub.auth.hall import CLERK
from tests.office.casework.assignments.council import links_in
from tests.office.casework.letters import counter
from tests.office.casework.tasks.workshop import DAY
from tests.office.kit.files.sending import PDF
from tests.office.kit.notices.helpers import ADDRESS, MailServer

CASE_LINKS = "/office/feedback/1/link"
LETTER = "/office/petitions/sending/1"
LOG = [
    "Đã cấp",
    "Đã mở",
    "Đã gửi trả lời",
    "Đã tải tệp",
    "Đã thu hồi",
    "Dùng khi đã hết hạn hoặc bị thu hồi",
]


def revoke_and_read_log(council, page: str, link: str) -> list[str]:
    clerk = council.house.clerk
    clerk.open(page)
    clerk.fill_in(f"{page}?revoke1")
    assert council.house.guest().open(link).status_code == 400
    log = clerk.open(page).text.partition('id="link-log"')[2].partition("</ol>")[0]
    return re.findall("<b>(.*?)</b>", log)[::-1]


@pytest.mark.both_databases
def test_a_case_is_answered_on_a_mailed_link(council):
    house = council.house
    council.feedback(5, said="Tôi là bà Hoa", at=(16.41234, 107.3), photos=(council.photo(),))
    house.clerk.open(CASE_LINKS)
    house.clerk.fill_in(f"{CASE_LINKS}?mail", address=ADDRESS)
    with MailServer() as smtp:
        smtp.start()
        council.run(0, name="feedback.mailing", smtp=smtp)
    content = smtp.mails[0].get_content()
    (link,) = links_in(content)
    visitor = house.guest()
    assert "Mặt đường hỏng." in visitor.open(link).text
    assert 'href="/help/guide-official"' in visitor.page
    assert not re.search(r"bà Hoa|16\.41234|/photo/", visitor.page + content)

    for _ in range(2):
        visitor.fill_in(link, text="Đã vá.", team="Tổ 1", no_photo="1", act="send")
    assert house.rows(answers, "state", "text", "owner") == [("sent", "Đã vá.", f"{ADDRESS} (#1)")]
    covered = council.photo(mended=True)
    with write(house.office) as connection:
        connection.execute(photos.update().values(covered=covered))
    assert visitor.open(f"{link}/photo/1").content == read_stored_file(
        house.doors.settings, covered
    )
    log = revoke_and_read_log(council, CASE_LINKS, link)
    assert log == [*LOG[:2], "Đã gửi trả lời × 2", *LOG[3:]]
    assert [actor for (actor,) in house.rows(events, "actor")] == [CLERK, "", "", "", CLERK, ""]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "page", "below", "claim"),
    [("petition", LETTER, "/1", "resolved"), ("task", "/office/tasks/1/link", "", "done")],
)
def test_every_use_of_a_link_is_logged(council, kind, page, below, claim):
    council.feedback(5)
    council.copy_link(CASE_LINKS)  # the same id in another kind
    getattr(council, kind)(5)
    link = council.copy_link(page) + below
    visitor = council.house.guest()
    assert 'href="/help/guide-official"' in visitor.open(link).text
    visitor.hand_in(link, "a.pdf", PDF, text="Xong.", claim=claim, act="send")
    assert visitor.open(f"{link}/files/1").content == PDF
    assert revoke_and_read_log(council, page, link) == LOG


@pytest.mark.slow
def test_a_link_shows_nothing_unapproved_and_nothing_of_another_case(council):
    case = council.feedback(5, council.roads, photos=(council.photo(),))
    council.do(feedback_answers.draft, case, "Đã gọi bà Hoa")
    council.do(dispatch.pass_on, case, council.health, "Nhà bà Hoa ở xã khác")
    council.answer(council.feedback(5))
    link = council.copy_link(CASE_LINKS)
    visitor = council.house.guest()
    assert visitor.open(link).status_code == 200
    assert "bà Hoa" not in visitor.page
    for wrong in ("/photo/1", "/photo/2", "/photo/x"):
        assert visitor.open(link + wrong).status_code == 404
    assert visitor.open(link + "x").status_code == 400


@pytest.mark.slow
@pytest.mark.parametrize("event", ["reassigned", "erased", "duplicate", "unit merged"])
def test_a_cases_link_dies_when_the_case_leaves_its_body(council, event):
    case = council.feedback(5)
    link = council.copy_link(CASE_LINKS)
    visitor = council.house.guest()
    assert visitor.open(link).status_code == 200
    match event:
        case "reassigned":
            council.do(dispatch.pass_on, case, council.roads, "Nhầm")
            council.do(dispatch.pass_on, case, council.health, "Chuyển lại")
        case "erased":
            council.do(erase_secret, council.case(case))
        case "duplicate":
            council.do(dispatch.merge, case, council.feedback(4))
        case _:
            council.merge_health_into_roads()
    assert visitor.fill_in(link, text="Đã vá.", act="draft").status_code == 400
    assert visitor.open(link).status_code == 400
    assert council.house.rows(answers, "id") == []
    assert "Đã thu hồi tự động" in council.house.clerk.open(CASE_LINKS).text


@pytest.mark.slow
def test_a_link_asks_for_time_and_hands_the_case_back(council):
    case = council.feedback(5)
    link = council.copy_link(CASE_LINKS)
    visitor = council.house.guest()
    later = council.today + 9 * DAY
    visitor.open(f"{link}/extension")
    visitor.fill_in(f"{link}/extension", until=f"{later:%d/%m/%Y}", text="Mưa")
    assert council.case(case).asked_due == later
    visitor.open(f"{link}/not-ours")
    visitor.fill_in(f"{link}/not-ours", text="")
    assert {("extension_asked",), ("invalid",)} <= set(council.house.rows(events, "action"))
    assert visitor.fill_in(f"{link}/not-ours", text="Đường tỉnh").status_code == 200
    assert council.case(case).state == "received"
    assert visitor.open(link).status_code == 400
    assert council.house.clerk.fill_in(f"{CASE_LINKS}?copy").status_code == 400


@pytest.mark.slow
def test_a_merger_moves_letters_and_undo_brings_them_back(council):
    house = council.house
    old = council.health.body
    heir = council.roads.body
    council.petition(5)
    council.petition(5, state="evaluated", result="resolved")
    for number, act in enumerate(("transfer", "guide"), 1):
        counter.receive(house.clerk, name=f"Người {number}", phone="", id_number="")
        counter.did(house.clerk, number, act, body=old, text="Xem xét.", signer="Lê Văn An")

    admin = council.merge_health_into_roads()
    assert house.rows(letters, "body") == [(heir,), (old,)]
    assert house.rows(transfers, "body", "addressee") == [(heir, heir), (old, old)]
    assert "Đơn thư của công dân" in admin.page
    link = council.copy_link(LETTER)
    assert "Sửa cầu." in house.guest().open(link).text

    admin.follow(admin.fill_in(f"/office/units/{council.health.unit}/merge?undo"))
    assert house.rows(letters, "body") == house.rows(transfers, "body") == [(old,), (old,)]
    assert "Sửa cầu." not in house.guest().open(link).text


@pytest.mark.slow
def test_a_reopened_case_is_answered_on_a_new_link(council):
    case = council.feedback(5)
    clerk = council.house.clerk
    visitor = council.house.guest()
    answer = {"text": "Đã vá.", "team": "Tổ 1", "no_photo": "1", "act": "send"}
    link = council.copy_link(CASE_LINKS)
    visitor.open(link)
    visitor.fill_in(link, **answer)
    council.do(feedback_answers.publish, case)
    council.do(feedback_answers.object_to, case, "", "Vẫn hỏng")
    assert "đề nghị trung tâm cấp đường dẫn mới" in visitor.open(link).text
    clerk.open(CASE_LINKS)
    assert clerk.fill_in(f"{CASE_LINKS}?copy").status_code == 400

    revoke_and_read_log(council, CASE_LINKS, link)
    link = council.copy_link(CASE_LINKS)
    visitor.open(link)
    visitor.fill_in(link, **answer)
    assert council.case(case).state == "reviewing"


@pytest.mark.slow
def test_a_merger_is_in_a_cases_history_until_undone(council):
    page = f"/office/feedback/{council.feedback(5)}"
    admin = council.merge_health_into_roads()
    assert "Chuyển do sáp nhập" in council.house.clerk.open(page).text
    assert "không khôi phục đường dẫn" in admin.page
    admin.follow(admin.fill_in(f"/office/units/{council.health.unit}/merge?undo"))
    assert "Chuyển do sáp nhập" not in council.house.clerk.open(page).text


@pytest.mark.slow
def test_an_impossible_extension_is_refused_plainly(council):
    council.feedback(5)
    page = f"{council.copy_link(CASE_LINKS)}/extension"
    visitor = council.house.guest()
    visitor.open(page)
    assert "Năm không được sau 2100" in visitor.fill_in(page, until="31/12/9999", text="Mưa").text
    refused = visitor.fill_in(page, until="1/1/2020", text="Mưa")
    assert refused.status_code == 400
    assert "/2019" not in refused.text
