"""From "classified" to "sent" without a certificate, and back when a letter falls."""

import io
from datetime import date, timedelta

import docx
import pytest

from hub.catalogue import text
from hub.errors import UserError
from nghitruong.demo.office.petitions_transfers import add_demo_letters
from office.casework.petitions.answering.links import LINKS
from office.casework.petitions.answering.tables import links
from office.casework.petitions.sending.batches import PATH
from office.casework.petitions.sending.tables import transfers
from office.council.deadlines.calculator import Deadlines
from office.council.roster.operations import begin_term, save_list
from office.council.roster.rules import Delegate, with_role
from office.kit.jobs import JobKind
from office.kit.jobs.tables import jobs
from office.kit.notices.tables import notice
from office.kit.rights.tables import deputy, suspension
from office.kit.rights.tables import post as posts
from office.papers.outgoing.tables import outgoing, signers
from office.papers.paperwork.drafts import paper_path
from tests.hub.auth.hall import CLERK, SON
from tests.hub.web.guests import where
from tests.office.casework.petitions.sending.desk import ROADS
from tests.office.forms import filled
from tests.office.kit.files.sending import patch, post
from tests.office.kit.jobs.stored import enqueue_stored
from tests.office.papers.paperwork.issuing import submit_paper
from tests.office.papers.registers.desk import clerk_on, pdf_of

WORDING = f"{PATH}/wording"


def words_of(desk, paper: int) -> str:
    page = paper_path(dict(desk.house.rows(outgoing, "id", "subject"))[paper])
    document = docx.Document(
        io.BytesIO(desk.clerk.browser.get(f"{page}/file?as=docx", follow_redirects=True).content)
    )
    return " ".join(document.element.body.xpath(".//w:t/text()"))


@pytest.mark.both_databases
def test_a_letter_has_the_offices_words_and_the_ticked_petitions(desk) -> None:
    clerk, first, _ = desk.clerk, desk.add("Thiếu <b>bác sĩ</b>."), desk.add("Hết thuốc.")
    desk.add("Cũng thiếu bác sĩ.", state="merged", merged_into=first, place="xã Khe Sến")
    clerk.open(WORDING)
    assert clerk.fill_in(WORDING, transfer="Gửi [ai đó]", before="năm").status_code == 400
    assert "[ai đó]" in clerk.text()
    assert "từ 0 đến 365" in clerk.text()
    clerk.follow(clerk.fill_in(WORDING, transfer="Gửi [co quan] trong [Thời hạn].", before="3"))
    assert "2 kiến nghị" in clerk.text()
    assert "Có tài khoản" in clerk.text()

    clerk.open(new := f"{PATH}/new/transfer/{first}")
    assert clerk.fill_in(new, row=None).status_code == 400
    form, ticks = clerk.page, filled(clerk.page, new)["row"]
    paper = desk.submit(first, row=ticks[:1])
    assert "Gửi Sở Y tế trong 30 ngày." in (said := words_of(desk, paper))
    assert "Thiếu <b>bác sĩ</b>." in said
    assert "xã Ưu Lộc, xã Khe Sến" in said
    assert "Hết thuốc" not in said
    clerk.page = form
    assert clerk.fill_in(new, row=ticks[:1]).status_code == 400  # sent twice
    assert desk.read(first, "state") == ("classified",)


@pytest.mark.slow
def test_a_clerk_sends_by_a_letter_signed_in_ink(desk) -> None:
    clerk, house, first = desk.clerk, desk.house, desk.add("Thiếu bác sĩ.")
    paper, left = desk.submit(first), desk.add("Hết thuốc.")
    entry = f"/office/outgoing/{paper}"
    clerk.fill_in(f"{entry}/do/number")
    scan = pdf_of("Bản quét")
    upload = post(clerk, f"{entry}/files", name="quet.pdf", size=len(scan), modified="1")
    patch(clerk, upload.headers["location"], 0, scan)
    house.work()
    assert clerk.follow(clerk.open(entry)) == "/office/papers/petitions/1"
    clerk.follow(clerk.fill_in(f"{entry}/do/scan"))
    with house.office.connect() as connection:
        due = Deadlines(connection).due("petition_local", desk.today).day
    assert desk.read(first, "state", "transfer", "sent_on", "due") == (
        "sent",
        paper,
        desk.today,
        due,
    )
    assert desk.read(left, "state") == ("classified",)
    assert (SON, "answering.notice_transfer") in house.rows(notice, "person", "key")
    assert desk.official().open(f"/office/answers/{first}/letter").content == scan


def test_a_deputy_is_told_and_the_clerk_warned_of_accounts_without_a_password(desk) -> None:
    with desk.change() as tx:
        tx.update(posts, 1, person="giamdoc")
        tx.insert(
            posts,
            unit=desk.health,
            person="phogiamdoc",
            rank="member",
            title="",
            first_day=desk.today,
        )
        tx.insert(deputy, post=1, person="phogiamdoc", first_day=desk.today, last_day=desk.today)
    paper = desk.send(desk.add("Thiếu bác sĩ."))
    assert desk.house.rows(notice, "person") == [("giamdoc",), ("phogiamdoc",)]
    desk.clerk.open(f"{PATH}/{paper}")
    assert "Chưa ai ở Sở Y tế đặt mật khẩu" in desk.clerk.text()
    assert "đã được báo" not in desk.clerk.text()


def test_an_annulled_letter_frees_its_petitions(desk) -> None:
    house, paper = desk.house, desk.send(first := desk.add("Thiếu bác sĩ."))
    desk.clerk.open(path := f"/office/outgoing/{paper}/annul")
    desk.clerk.fill_in(path, reason="Ghi nhầm số")
    assert desk.read(first, "state", "transfer", "due") == ("classified", None, None)
    assert house.rows(notice, "key", "link")[-1] == ("answering.notice_annulled", "/office/answers")


@pytest.mark.slow
def test_a_letter_whose_petition_has_changed_is_not_issued(desk) -> None:
    clerk, first = desk.clerk, desk.add("Sửa cầu.", ROADS)
    paper = desk.submit(first, address="vt@sxd.example")
    assert where(clerk.open(f"{PATH}/new/transfer/{first}")) == PATH  # it has its letter
    same = {"text": "Sửa cầu.", "body": ROADS, "state": "classified"}
    for changed in ({"text": "Sửa đường."}, {"body": "Sở Nội vụ"}, {"state": "split"}):
        desk.amend(first, **same | changed)
        with pytest.raises(UserError, match="outdated"):
            desk.issue(paper)
    desk.amend(first, **same | {"text": "Sửa đường."})
    clerk.open(PATH)
    assert "Kiến nghị đã thay đổi" in clerk.text()
    clerk.open(f"{PATH}/{paper}")
    assert "KN-0001 đã được sửa" in clerk.text()
    clerk.open(page := "/office/papers/petitions/1")
    assert "KN-0001 đã được sửa" in clerk.text()
    assert "/do/number" not in clerk.page
    clerk.follow(clerk.fill_in(f"{page}/take-back"))
    assert "Sửa đường." in clerk.text()
    clerk.open(PATH)
    assert "vt@sxd.example" in clerk.text()
    desk.issue(again := desk.submit(first))
    assert desk.house.rows(links, "paper", "address") == [(again, "vt@sxd.example")]


@pytest.mark.slow
def test_all_are_submitted_at_once_and_central_ones_go_to_the_delegation(desk) -> None:
    clerk, _ = desk.clerk, desk.add("Sửa cầu.", ROADS)
    desk.add("Hạ tuổi hưu.", "Bộ Nội vụ", level="central")
    desk.add("Không rõ của ai.", "")
    clerk.open(PATH)
    assert "1 kiến nghị đã phân loại nhưng chưa ghi cơ quan" in clerk.text()
    clerk.follow(clerk.fill_in(PATH))
    desk.house.work()
    assert desk.house.rows(outgoing, "state") == [("signing",), ("signing",)]
    said = words_of(desk, 2)
    assert "Kính gửi: Đoàn đại biểu Quốc hội tỉnh" in said
    assert "60 ngày" in said


@pytest.mark.slow
def test_a_letter_is_edited_with_its_chosen_petitions_and_address(desk) -> None:
    clerk, first, second = desk.clerk, desk.add("Sửa cầu.", ROADS), desk.add("Làm kè.", ROADS)
    clerk.open(new := f"{PATH}/new/transfer/{first}")
    chosen = {"row": filled(clerk.page, new)["row"][1:], "address": "ks@sxd.example"}
    page = clerk.follow(clerk.fill_in(new, edit="1", remember=None, **chosen))
    assert desk.house.rows(outgoing, "id") == []
    clerk.open(f"{new}?chosen=1")
    assert {name: filled(clerk.page, new)[name] for name in chosen} == chosen
    clerk.open(editor := f"{page}/text")
    edits = {"title": "Kè sông Lam", "text": "Xin làm sớm.", "recipients": f"{ROADS}\nUBND tỉnh"}
    clerk.follow(clerk.fill_in(editor, **edits))
    clerk.follow(clerk.fill_in(f"{page}/submit", signer="Lê An"))
    said = words_of(desk, 1)
    for words in ("Kè sông Lam", "Xin làm sớm", "UBND tỉnh", "Lê An", "Làm kè."):
        assert words in said
    desk.issue(1)
    assert [desk.read(it, "state") for it in (first, second)] == [("classified",), ("sent",)]
    assert desk.house.rows(links, "paper", "address") == [(1, "ks@sxd.example")]
    clerk.open(page)
    assert f'href="{PATH}/1"' in clerk.page
    assert desk.official().open(page).status_code >= 400


@pytest.mark.slow
def test_a_text_that_was_edited_for_other_petitions_is_not_submitted_unread(desk) -> None:
    clerk, first = desk.clerk, desk.add("Thiếu bác sĩ.")
    clerk.open(new := f"{PATH}/new/transfer/{first}")
    page = clerk.follow(clerk.fill_in(new, edit="1"))
    clerk.open(f"{page}/text")
    clerk.fill_in(f"{page}/text", text="Chuyển 01 kiến nghị.")
    desk.add("Hết thuốc.")
    desk.add("Sửa cầu.", ROADS)
    clerk.open(new)
    assert clerk.follow(clerk.fill_in(new)) == page
    clerk.open(PATH)
    clerk.follow(clerk.fill_in(PATH))
    desk.house.work()
    assert desk.house.rows(transfers, "body") == [(ROADS,)]
    assert "sending.some_left" in str(desk.house.rows(jobs, "outcome"))


@pytest.mark.slow
def test_the_office_names_the_signer_and_the_job_of_release_0_3_works(desk) -> None:
    clerk, first = desk.clerk, desk.add("Thiếu bác sĩ.")
    clerk.open(WORDING)
    clerk.fill_in(WORDING, signer="Lê An", capacity="TL. CHỦ TỊCH")
    sender = {"council": "HĐND tỉnh Nghệ An", "mark": "", "name": "Lê Bình", "person": ""}
    released = JobKind("sending.submitting", print)
    with desk.change() as tx:
        args = {"firsts": [first], "sender": sender, "address": ""}
        enqueue_stored(tx.connection, released, args, owner=CLERK)
    desk.house.work()
    clerk.open(page := "/office/papers/petitions/1")
    clerk.fill_in(f"{page}/take-back")
    submit_paper(desk.house, "petitions:1")
    assert desk.house.rows(outgoing, "state") == [("returned",), ("signing",)]
    desk.submit(desk.add("Sửa cầu.", ROADS))
    assert desk.house.rows(signers, "name", "capacity") == [
        ("Lê Bình", "TL. CHỦ TỊCH"),
        ("Lê Bình", "TL. CHỦ TỊCH"),  # a letter that is submitted again keeps its signer
        ("Lê An", "TL. CHỦ TỊCH"),
    ]


@pytest.mark.slow
def test_an_overdue_body_is_urged_in_writing(desk) -> None:
    past = desk.today - timedelta(days=3)
    late = desk.add("Hết thuốc.", state="sent", sent_on=past, due=past)
    desk.add("Chưa đến hạn.", state="sent", sent_on=past, due=desk.today)
    add_demo_letters(desk.house.site)
    paper = desk.submit(late, "urging")
    assert "01/PC-HĐND" in (said := words_of(desk, paper))
    assert "Chưa đến hạn" not in said
    desk.issue(paper)
    assert desk.read(late, "state", "due") == ("sent", past)
    assert desk.house.rows(notice, "person", "key") == [(SON, "answering.notice_urging")]
    desk.clerk.open(PATH)
    assert desk.clerk.text().count("Đã đôn đốc ngày") == 1
    for wrong in ("new/other/1", "99", f"{paper}/file/exe"):
        assert desk.clerk.open(f"{PATH}/{wrong}").status_code == 404


@pytest.mark.slow
def test_another_address_or_none_serves_one_letter_only(desk) -> None:
    usual = "vt@sxd.example"
    other = "ks@sxd.example"
    for fields in ({"address": usual, "remember": "1"}, {"address": other}, {"address": ""}, {}):
        desk.issue(desk.submit(desk.add("Sửa cầu.", ROADS), **fields))
    with desk.house.office.connect() as connection:
        assert [link.address for link in LINKS.active(connection)] == [usual, other, usual]


def test_the_thirty_days_run_from_the_bodys_receipt(desk) -> None:
    petition = desk.add("Thiếu bác sĩ.")
    page = f"{PATH}/{desk.send(petition)}"
    clerk = clerk_on(desk.house, desk.today + timedelta(days=8))
    for day, status in (("29/11/2026", 400), ("9/12/2026", 400), ("x", 400), ("7/12/2026", 303)):
        clerk.open(page)
        assert clerk.fill_in(f"{page}?deliver", day=day).status_code == status
    clerk.open(f"/office/petitions/{petition}")
    assert "cơ quan nhận 07/12/2026: 30 ngày, hết Thứ Tư 6/1/2027" in clerk.text()
    assert "27/01/2027 Công khai kết quả" in clerk.text()


def test_a_letter_that_a_suspended_chairs_deputy_signs_needs_a_reason(desk) -> None:
    clerk, first_day = desk.clerk, date(2026, 4, 1)
    leaders = [
        with_role(Delegate(person=id, name=name), role, {})
        for id, name, role in (("A1", "Lý An", "chair"), ("A2", "Hồ Lực", "vice_chair"))
    ]
    with desk.change() as tx:
        save_list(tx, begin_term(tx, "XIX", "2026-2031", first_day), first_day, leaders)
    first, _ = desk.add("Thiếu bác sĩ."), desk.add("Đường hỏng.", ROADS)
    list_page = clerk.open(PATH).text
    clerk.open(new := f"{PATH}/new/transfer/{first}")
    with desk.change() as tx:
        tx.insert(suspension, person="A1", first_day=first_day, paper="01/QĐ", end_paper="")

    letter = clerk.fill_in(new).headers["location"]
    clerk.page = list_page
    assert clerk.fill_in(PATH).status_code == 400
    clerk.open(letter)
    assert clerk.fill_in(f"{letter}/submit").status_code == 400
    assert clerk.refusal() == text("vi", "paperwork.substitute_needs_reason")
    assert desk.house.rows(outgoing, "id") == []

    assert clerk.fill_in(f"{letter}/submit", substitute_reason="Chủ tịch bị đình chỉ").is_redirect
    assert "KT. CHỦ TỊCH" in desk.house.rows(signers, "capacity")[0][0]
