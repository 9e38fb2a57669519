"""A lead answers on its pages, and the centre checks the answer on its own."""

from datetime import timedelta

import pytest

from db.engine import write
from hub.auth.service import Door
from hub.errors import UserError
from nghitruong.demo.office.feedback_pictures import picture
from office.casework.feedback import answers as feedback_answers
from office.casework.feedback import dispatch, store
from office.casework.feedback.photos.redaction import cover_regions
from office.casework.feedback.rules import Reason
from office.casework.feedback.tables import answers, photos
from office.kit.tabular.cells import format_value
from tests.hub.auth.hall import ADMIN, CLERK, SON
from tests.office.forms import filled

AFTER = picture("road", mended=True).getvalue()
CASE, REVIEW, ENTER = "/office/cases/1", "/office/feedback/1/review", "/office/feedback/1/answer"
DONE = {"text": "Đã vá <b>14 m².", "team": "Tổ hạ tầng", "act": "send"}


def send(who, path: str, **typed) -> int:
    who.open(path)
    return who.fill_in(path, **typed).status_code


def pass_photos(street) -> None:
    with write(street.house.office) as connection:
        connection.execute(photos.update().values(covered=photos.c.file))


@pytest.mark.both_databases
def test_a_lead_finds_its_case_and_answers_once_from_the_place(street):
    street.routed(photos=(street.photo(),), said="Tôi là bà Hoa")
    lead, house = street.official(), street.house
    for path in ("/office/cases", "/office", "/office/search?q=ga"):
        assert "geolocation=()" in lead.open(path).headers["permissions-policy"]
        assert f'href="{CASE}"' in lead.page
    assert lead.open("/office/counts").json()["/office/cases"] == 1
    assert "geolocation=(self)" in lead.open(CASE).headers["permissions-policy"]
    assert "bà Hoa" not in lead.page
    assert "/office/feedback/photo/1" not in lead.page

    assert lead.fill_in(CASE, **DONE).status_code == 400
    assert "Chưa có ảnh sau xử lý" in lead.refusal()
    lead.hand_in(CASE, "sau.jpg", AFTER, **DONE | {"team": "", "at": "16.412,107.3"})
    assert filled(lead.page, CASE)["text"] == DONE["text"]
    sent = lead.fill_in(CASE, **DONE)
    lead.fill_in(CASE, **DONE)
    assert house.rows(answers, "state") == [("sent",)]
    assert house.rows(photos, "answer", "metres") == [(None, None), (1, 222)]
    lead.follow(sent)
    lead.follow(lead.send(f"{CASE}?undo", act="undo"))
    assert street.mark(1) == "handling"


@pytest.mark.slow
def test_the_centre_returns_an_answer_and_publishes_it_after_its_photos(street):
    street.routed()
    lead, clerk, house = street.official(), street.house.clerk, street.house
    lead.open(CASE)
    lead.hand_in(CASE, "sau.jpg", AFTER, **DONE, at="16.412,107.3")
    clerk.open("/office")
    assert f'href="{REVIEW}"' in clerk.page
    clerk.open(REVIEW)
    assert "cách chỗ báo 222 m" in clerk.text()
    clerk.fill_in(REVIEW, act="publish")
    assert "Duyệt ảnh trước" in clerk.refusal()
    assert clerk.fill_in(REVIEW, act="return").status_code == 400
    clerk.fill_in(REVIEW, act="return", why="Ghi rõ diện tích.")
    lead.open(CASE)
    assert "Ghi rõ diện tích." in lead.page
    lead.fill_in(CASE, act="send")  # text and photo of the returned answer come along
    clerk.open(REVIEW)
    pass_photos(street)
    clerk.fill_in(REVIEW, act="publish")
    assert "vừa thay đổi" in clerk.refusal()
    clerk.follow(clerk.fill_in(REVIEW, act="publish", text="Đã vá."))
    assert house.rows(answers, "state", "text")[-1] == ("published", "Đã vá.")
    assert (street.mark(1), street.case(1).proven) == ("waiting", True)


@pytest.mark.slow
def test_proof_is_asked_for_before_and_after_a_case_is_closed(street):
    street.answer(street.routed(), proof=False)
    lead, clerk = street.official(), street.house.clerk
    clerk.open(REVIEW)
    assert "không tính là đã xong" in clerk.text()
    clerk.fill_in(REVIEW, act="proof")
    lead.open(CASE)
    lead.fill_in(CASE, **DONE, no_photo="1")
    clerk.open(REVIEW)
    clerk.follow(clerk.fill_in(REVIEW, act="publish"))
    clerk.fill_in(REVIEW, act="accept")
    assert "Chưa có ảnh" in clerk.refusal()
    clerk.fill_in(REVIEW, act="proof")
    assert street.notices(SON) == ["given", "returned", "proof"]


@pytest.mark.slow
def test_late_proof_counts_once_the_centre_accepts_it(street):
    street.answer(street.routed(), proof=False)
    street.do(feedback_answers.publish, 1)
    lead, clerk = street.official(), street.house.clerk
    lead.open("/office/cases?view=unproven")
    assert f'href="{CASE}"' in lead.page
    lead.open(CASE)
    assert lead.send(CASE).status_code == 400
    lead.hand_in(CASE, "sau.jpg", AFTER, at="nan,1")
    clerk.open("/office")
    assert "vừa có thêm ảnh minh chứng" in clerk.text()
    pass_photos(street)
    assert not street.case(1).proven
    clerk.open(REVIEW)
    clerk.fill_in(REVIEW, act="accept")
    assert street.case(1).proven


@pytest.mark.slow
def test_nothing_typed_is_lost_when_the_case_goes_elsewhere(street):
    street.routed(), street.reported()
    street.do(dispatch.route, 2, street.roads)
    lead, clerk = street.official(), street.house.clerk
    assert lead.open("/office/cases/2").status_code == 404
    lead.open(CASE)
    street.do(dispatch.pass_on, 1, street.roads, "Việc của Sở Xây dựng.")
    lead.follow(lead.hand_in(CASE, "sau.jpg", AFTER, **DONE))
    assert "đã chuyển sang Sở Xây dựng" in lead.text()
    assert DONE["text"] in lead.text()
    assert "Ổ gà" not in lead.page
    lead.open(f"{CASE}/question")
    lead.fill_in(f"{CASE}/question", text="Ở đâu?")
    assert (street.mark(1), filled(lead.page, f"{CASE}/question")["text"]) == ("handling", "Ở đâu?")
    clerk.open(ENTER)
    assert DONE["text"] in clerk.text()

    street.do(dispatch.reject, street.routed(), Reason.SECRET, "")
    lead.open("/office/cases/3")
    assert "đã rút" in lead.text()
    assert "Ổ gà" not in lead.page


@pytest.mark.slow
def test_the_centre_enters_an_answer_with_the_day_of_its_paper(street):
    street.do(dispatch.route, street.reported(), street.roads)
    clerk, paper = street.house.clerk, street.today
    clerk.open(ENTER)
    declined = {"text": "Đất tư nhân.", "claim": "declined", "act": "send"}
    assert (
        clerk.fill_in(ENTER, **declined, day=format_value(paper + timedelta(1))).status_code == 400
    )
    clerk.fill_in(ENTER, **declined, day=format_value(paper), body="Sở Y tế")
    assert "vừa chuyển sang" in clerk.refusal()
    street.pass_days(2)
    clerk = street.house.signed_in(CLERK, Door.DESK)
    clerk.open(ENTER)
    clerk.fill_in(ENTER, act="send", day=format_value(paper))
    street.do(feedback_answers.publish, 1)
    assert (street.mark(1), street.case(1).done_on) == ("declined", paper)


@pytest.mark.slow
def test_a_lead_asks_for_time_asks_the_reporter_and_hands_back(street):
    street.routed()
    lead, clerk, due = street.official(), street.house.clerk, street.case(1).due

    assert send(lead, f"{CASE}/extension", text="Chờ vốn.", until=format_value(due)) == 400
    later = due + timedelta(9)
    assert send(lead, f"{CASE}/extension", text="Chờ vốn.", until=format_value(later)) == 303
    street.do(feedback_answers.decide_extension, 1, granted=True)
    assert send(lead, f"{CASE}/question", text="Cột số mấy?") == 303
    street.do(dispatch.resume, 1, "Cột 4, trước nhà tôi")
    lead.open(CASE)
    assert "Cột 4" not in lead.page
    clerk.open("/office")
    relay = "/office/feedback/1/relay"
    assert relay in clerk.page
    clerk.open(relay)
    assert filled(clerk.page, relay)["text"] == "Cột 4, trước nhà tôi"
    clerk.fill_in(relay, text="Cột 4.")
    lead.open(CASE)
    assert "Cột 4." in lead.page
    assert send(lead, f"{CASE}/not-ours", text="Của Sở Xây dựng.") == 303
    assert (street.mark(1), street.case(1).unit) == ("received", None)
    street.do(dispatch.route, 1, street.roads)
    assert (street.case(1).first_due, street.case(1).due) == (due, later)


def test_a_draft_keeps_what_fits_and_names_what_does_not(street):
    street.do(dispatch.ask, street.routed(), "Ở đâu?")
    lead, house = street.official(), street.house
    lead.open(CASE)
    lead.hand_in(CASE, "sau.jpg", AFTER, text="a" * 4001, act="draft")
    assert len(filled(lead.page, CASE)["text"]) == 4001
    lead.fill_in(CASE, text="Nháp", remove="1")
    assert (house.rows(answers, "text"), house.rows(photos, "id")) == ([("Nháp",)], [])
    lead.fill_in(CASE, act="undo", undo="1")
    assert lead.answer.status_code == 400
    lead.fill_in(CASE, **DONE, no_photo="1")  # solved without the reply
    assert street.mark(1) == "reviewing"


@pytest.mark.slow
def test_a_reopened_case_is_answered_one_level_up_and_that_answer_comes_last(street):
    case, lead = street.routed(), street.official()
    lead.open(CASE)
    lead.fill_in(CASE, text="Nháp cũ", act="draft")
    street.answer(case, "syt.head")
    street.do(feedback_answers.publish, case)
    street.do(feedback_answers.object_to, case, "partly", "Tôi là Lê Thị Hoa, 0912345678, còn hố")
    street.do(store.amend, case, person="another.head")
    lead.open(CASE)
    assert "do lãnh đạo cơ quan" in lead.text()
    assert 'value="send"' not in lead.page
    with pytest.raises(UserError, match="one_level_up"):
        street.answer(case)
    clerk, relay = street.house.clerk, "/office/feedback/1/relay"
    clerk.open(relay)
    assert filled(clerk.page, relay)["text"] == "Tôi là […], […], còn hố"

    street.do(store.amend, case, person=SON)
    lead.open(CASE)
    lead.fill_in(CASE, **DONE, no_photo="1")
    in_order = sorted(street.house.rows(answers, "id", "state"))
    assert [state for _, state in in_order] == ["published", "sent"]


def test_a_case_is_released_when_its_named_official_leaves(street):
    case, admin = street.routed(), street.house.signed_in(ADMIN, Door.DESK)
    street.do(store.amend, case, person=SON)
    admin.open(f"/office/people/{SON}")
    admin.fill_in(f"/office/people/{SON}/close", review="yes")
    assert street.case(case).person == SON
    admin.fill_in(f"/office/people/{SON}/close")
    assert street.case(case).person == ""


def test_one_clerk_may_enter_both_papers_of_a_reopened_case(street):
    street.do(dispatch.route, street.reported(), street.roads)
    for _ in range(2):
        assert send(street.house.clerk, ENTER, **DONE, no_photo="1") == 303
        street.do(feedback_answers.publish, 1)
        street.do(feedback_answers.object_to, 1, "partly", "")
    assert street.mark(1) == "disputed"


def test_the_review_warns_and_keeps_its_wording_on_the_way_to_the_photos(street):
    street.answer(street.routed())
    street.answer(street.routed())
    clerk, second = street.house.clerk, "/office/feedback/2/review"
    clerk.open(second)
    assert "trùng với ảnh" in clerk.text()
    clerk.open(REVIEW)
    assert "trùng với ảnh" not in clerk.text()
    assert "thông tin cá nhân" not in clerk.text()
    sent = clerk.fill_in(REVIEW, act="photos", text="Anh Tèo đã vá.")
    assert sent.headers["location"] == "/office/feedback/1/photos"
    clerk.open(REVIEW)
    assert "thông tin cá nhân: tên người" in clerk.text()


@pytest.mark.slow
@pytest.mark.parametrize("late", [False, True])
def test_the_reporters_photo_is_no_proof(street, late):
    case = street.routed(photos=(street.photo(),))
    if late:
        street.answer(case, proof=False)
        street.do(feedback_answers.publish, case)
    lead = street.official()
    lead.open(CASE)
    copy = cover_regions(picture("road", mended=False).getvalue(), [])
    lead.hand_in(CASE, "sau.jpg", copy, **{} if late else DONE)
    assert "trùng với ảnh của người phản ánh" in lead.refusal()
    assert street.house.rows(photos, "answer") == [(None,)]
