"""A body answers what is its own, with what its claim needs; the office copies a paper."""

import io
from datetime import timedelta

import pytest
from openpyxl import load_workbook

from office.casework.petitions.answering.tables import declined
from office.casework.petitions.evaluation.operations import give_back
from office.casework.petitions.tables import answers
from office.kit.notices.tables import notice
from office.kit.tabular.cells import format_value
from tests.hub.web.guests import where
from tests.office.casework.petitions.sending.desk import ROADS
from tests.office.kit.files.sending import PDF

HOME = "/office/answers"


@pytest.mark.both_databases
def test_a_body_sees_only_what_was_sent_to_it(desk) -> None:
    own, other = desk.add("=1+1 bác sĩ"), desk.add("Sửa cầu treo.", ROADS)
    unsent, official = desk.add("Chưa chuyển bác sĩ."), desk.official()
    desk.send(own), desk.send(other)
    for path in (HOME, f"{HOME}?view=x&page=9", "/office/search?q=bac+si"):
        official.open(path)
        assert f'"{HOME}/{own}"' in official.page, path
        assert "cầu treo" not in official.text()
        assert "Chưa chuyển" not in official.text()
    for hidden in (other, unsent, f"{other}/decline", f"{other}/letter", f"{own}/files/1", "x"):
        assert official.open(f"{HOME}/{hidden}").status_code == 404
    official.open("/office")
    assert "Kiến nghị cần trả lời · KN-0001" in official.text()
    sheet = load_workbook(io.BytesIO(official.open(f"{HOME}/xlsx").content)).active
    assert [(row[1].value, row[1].data_type) for row in sheet.iter_rows(4)] == [
        ("=1+1 bác sĩ", "s")
    ]


@pytest.mark.slow
def test_an_answer_brings_what_it_claims(desk) -> None:
    desk.send(own := desk.add("Hết thuốc."))
    official, path = desk.official(), f"{HOME}/{own}"
    official.open(path)
    for claim, fields, lack in (
        ("", {}, "Chọn một trong năm"),
        ("resolved", {}, "thêm một ảnh hoặc tệp"),
        ("planned", {}, "Ghi ngày sẽ giải quyết xong"),
        ("in_progress", {"claim_due": "1/1/2020"}, "không được trước ngày trả lời"),
        ("planned", {"claim_due": "Quý II/2020"}, "không được trước ngày trả lời"),
        ("not_resolved", {}, "Nêu lý do"),
        ("explained", {"text": ""}, "Ghi nội dung trả lời"),
    ):
        sent = official.fill_in(path, **{"text": "Đã cấp.", "claim": claim} | fields, act="send")
        assert sent.status_code == 400
        assert lack in official.text(), claim
    assert desk.read(own, "state") == ("sent",)


def drafted(desk):
    """Return an official on the page of a draft that has one file left of two."""
    desk.send(own := desk.add("Hết thuốc."))
    official, path = desk.official(), f"{HOME}/{own}"
    official.open(path)
    assert official.hand_in(path, "x.html", b"<script>").status_code == 400
    for name in ("nham.pdf", "bien-ban.pdf"):
        official.follow(official.hand_in(path, name, PDF + name.encode(), text="Đã cấp đủ."))
    wrong = official.page.partition('name="remove" value="')[2][:64]
    official.follow(official.fill_in(path, remove=wrong))
    assert "nham.pdf" not in official.page
    assert desk.read(own, "state") == ("sent",)
    return official, own, path


@pytest.mark.slow
def test_an_answer_is_sent_once_and_can_be_taken_back(desk) -> None:
    official, own, path = drafted(desk)
    form = official.page
    official.follow(official.fill_in(path, claim="resolved", claim_reason="cũ", act="send"))
    assert desk.read(own, "state", "answered_on", "result") == ("answered", desk.today, "")
    official.follow(official.fill_in(HOME))
    assert desk.read(own, "state", "answered_on") == ("sent", None)
    for _ in range(2):
        official.page = form
        assert official.fill_in(path, claim="resolved", act="send").status_code == 303
    assert official.fill_in(path, text="Của đồng nghiệp", act="send").status_code == 400
    assert "Của đồng nghiệp" in official.text()
    assert desk.house.rows(answers, "state", "text", "claim_reason") == [("sent", "Đã cấp đủ.", "")]


@pytest.mark.slow
def test_a_returned_answer_is_mended_and_a_promise_reported_on(desk) -> None:
    official, own, path = drafted(desk)
    official.fill_in(path, claim="resolved", act="send")
    with desk.change() as tx:
        give_back(tx, own, "Chưa nêu số lượng", desk.today)
    official.open(HOME)
    assert "Trả lại: Chưa nêu số lượng" in official.text()
    official.open(path)
    assert official.fill_in(path, act="send").status_code == 400
    assert "vẫn là trả lời đã bị trả lại" in official.text()
    official.follow(official.fill_in(path, text="Đã cấp 200 hộp.", act="send"))
    assert desk.house.rows(answers, "state") == [("returned",), ("sent",)]
    assert official.open(f"{path}/files/3").content == PDF + b"bien-ban.pdf"

    desk.amend(own, state="evaluated", result="planned", result_due=desk.today)
    official.open(f"{HOME}?view=unfinished")
    assert "Báo cáo kết quả" in official.text()
    official.open(path)
    official.fill_in(path, text="Đã xong cả.", claim="explained", act="send")
    assert desk.read(own, "state", "result") == ("answered", "planned")


@pytest.mark.slow
def test_a_body_hands_back_what_is_not_its_own(desk) -> None:
    paper = desk.send(own := desk.add("Sửa cầu."))
    official, path = desk.official(), f"{HOME}/{own}/decline"
    official.open(path)
    assert official.fill_in(path, reason=" ").status_code == 400
    form = official.page
    official.follow(official.fill_in(path, reason="Của Sở Xây dựng"))
    assert desk.read(own, "state", "unit", "transfer", "due") == ("received", None, None, None)
    assert desk.house.rows(notice, "person", "key")[-1] == ("thuky", "answering.notice_declined")
    assert "Của Sở Xây dựng" in desk.clerk.open(f"/office/petitions/sending/{paper}").text
    strip = official.page
    assert official.fill_in(HOME, undo="1").status_code == 400
    official.page = strip
    official.follow(official.fill_in(HOME))
    assert desk.read(own, "state", "transfer") == ("sent", paper)
    for _ in range(2):
        official.page = form
        assert where(official.fill_in(path, reason="Của xã")).startswith(HOME)
    assert desk.house.rows(declined, "body", "reason") == [("Sở Y tế", "Của xã")]


def test_an_early_answer_that_is_returned_keeps_its_deadline(desk) -> None:
    due = desk.today + timedelta(days=50)
    own = desk.add("Sửa cầu.", state="answered", due=due, answered_on=desk.today)
    page = desk.clerk.open(path := f"/office/petitions/{own}/evaluate").text
    assert f"giữ hạn ban đầu, hết ngày {format_value(due)}" in page
    desk.clerk.fill_in(path, act="back", remark="Chưa rõ.")
    assert desk.read(own, "state", "due_again") == ("returned", due)


@pytest.mark.slow
def test_the_office_enters_a_paper_under_its_own_date(desk) -> None:
    sent, day = desk.today - timedelta(days=5), desk.today - timedelta(days=2)
    own = desk.add("Sửa cầu.", ROADS, state="sent", sent_on=sent, due=day)
    clerk, path = desk.clerk, f"/office/petitions/{own}/answer"
    clerk.open(path)
    said = {"text": "Thuộc dự án khác.", "claim": "explained", "notation": "12/SXD", "act": "send"}
    for wrong in (
        "",
        format_value(sent - timedelta(days=1)),
        format_value(desk.today + timedelta(days=1)),
    ):
        assert clerk.fill_in(path, **said, day=wrong).status_code == 400
    clerk.follow(clerk.fill_in(path, **said, day=format_value(day)))
    assert desk.read(own, "state", "answered_on") == ("answered", day)
    assert "12/SXD" in clerk.text()
    clerk.fill_in(f"{path}/undo")
    assert desk.read(own, "state") == ("sent",)


@pytest.mark.slow
def test_the_form_says_that_citizens_read_the_answer_and_marks_personal_data(desk) -> None:
    desk.send(own := desk.add("Hết thuốc."))
    official, path = desk.official(), f"{HOME}/{own}"
    assert "Không nêu tên, địa chỉ" in official.open(path).text
    official.fill_in(path, text="Đã khám cho bà Lê Thị Hoa.", claim="explained", act="draft")
    assert "<mark>Lê Thị Hoa</mark>" in official.open(path).text
