"""A step's paper is edited, finished in Word and corrected, and its writer is never stored."""

import io
from datetime import date

import docx
import pytest
from PIL import Image

from office.casework.letters.personal_data import erase_unfiled
from office.casework.letters.tables import letters, looks
from office.kit.changes import change
from office.kit.database.verify import verify_tables
from office.papers.outgoing.queries import NOT_ABOUT_LETTER
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.tables import texts
from tests.hub.auth.hall import THE_HUB
from tests.office.casework.letters.counter import PATH, WHY, WRITER, did, permit, receive
from tests.office.casework.letters.identity_helpers import written
from tests.office.papers.paperwork import in_word
from tests.office.papers.paperwork.in_word import answer, keep_words, questions
from tests.office.papers.registers import desk
from tests.office.papers.registers.desk import fill, read
from tests.office.sessions.members.council import words_of

pytestmark = pytest.mark.slow

PAGE = "/office/papers/letter-step/1"
SIGNED = {"signer": "Hồ Viết Lực"}
CALLED = f"{WRITER['name']} ({WRITER['address']})"


def printed(clerk, step=1):
    return words_of(clerk.browser.get(f"{PATH}/1/papers/{step}/docx").content)


def upload(clerk, old, new, picture=None):
    file = docx.Document(io.BytesIO(clerk.browser.get(f"{PATH}/1/papers/1/docx").content))
    paragraph = next(one for one in file.paragraphs if old in one.text)
    paragraph.text = paragraph.text.replace(old, new)
    if picture:
        paragraph.insert_paragraph_before().add_run().add_picture(picture)
    file.save(content := io.BytesIO())
    clerk.open(PAGE)
    clerk.hand_in(f"{PAGE}/word", "don.docx", content.getvalue())
    return clerk.fill_in(f"{PAGE}/word")


def traces(backoffice):
    stored = written(backoffice)
    return [words for words in ("Xuyến", "ngõ Quạt", WRITER["phone"]) if words in stored]


@pytest.mark.both_databases
def test_a_paper_is_edited_numbered_and_corrected(backoffice):
    clerk = backoffice.clerk
    receive(clerk)
    did(clerk, 1, "transfer", body="Sở Y tế", **SIGNED)
    assert f'href="{PAGE}"' in clerk.page
    edits = {
        "title": "Chuyển đơn của bà Xuyến",
        "text": f"Đề nghị mời bà Xuyến, số {WRITER['phone']}.",
        "recipients": "Sở Y tế\nThanh tra tỉnh\nKiều Thị Xuyến\nLưu: VT",
        "signer": "Lê Văn An",
    }
    clerk.follow(fill(clerk, f"{PAGE}/text", **edits))
    for said in ("mời bà Kiều Thị Xuyến", "Thanh tra tỉnh", "Lê Văn An", CALLED):
        assert said in printed(clerk)
    recipients = ["Sở Y tế", "Thanh tra tỉnh", "[…]", "Lưu: VT"]
    entry = ("Phiếu chuyển đơn của công dân (đơn số 1/2026)", "Lê Văn An", recipients)
    assert backoffice.rows(outgoing, "title", "signer", "recipients") == [entry]
    clerk.open(f"{PAGE}/text")
    stale = clerk.page
    desk.do(clerk, 1, "number")  # the new text leaves out the deadline
    assert backoffice.rows(outgoing, "notation") == [("",)]
    keep_words(clerk, PAGE)
    desk.do(clerk, 1, "number")
    clerk.page = stale
    assert clerk.fill_in(f"{PAGE}/text", text="Muộn.").status_code == 400

    clerk.open(PAGE)
    clerk.follow(clerk.fill_in(f"{PAGE}/correct"))
    clerk.follow(fill(clerk, "/office/papers/letter-step/2/text", text="Đề nghị trả lời sớm."))
    keep_words(clerk, "/office/papers/letter-step/2")
    desk.do(clerk, 2, "number")
    for said in ("02/PC-HĐND", "01/PC-HĐND", "trả lời sớm", "Kính gửi: Sở Y tế"):
        assert said in printed(clerk, 2)
    assert clerk.open("/office/outgoing/2/correct").status_code == 404  # it would be no step
    assert "trả lời sớm" not in printed(clerk)
    assert "02/PC-HĐND" in read(clerk, PAGE)
    assert backoffice.rows(letters, "state", "due") == [("monitoring", date(2026, 12, 30))]
    with backoffice.office.connect() as connection:
        assert connection.execute(outgoing.select().where(NOT_ABOUT_LETTER)).all() == []
    assert backoffice.rows(outgoing, "pdf", "docx") == [(None, None)] * 2
    assert traces(backoffice) == []


def test_a_transfer_slip_says_its_type_once_and_is_copied_to_the_sender(backoffice):
    receive(clerk := backoffice.clerk)
    did(clerk, 1, "transfer", body="Sở Y tế", **SIGNED)
    words = printed(clerk)
    assert "Đơn của công dân (đơn số 1/2026)" in words
    assert "- Người gửi đơn (để biết);" in words
    assert words.casefold().count("phiếu chuyển") == 1
    clerk.follow(upload(clerk, "xem xét", "sớm xem xét"))
    names = ["Sở Y tế", "Người gửi đơn (để biết)", "Lưu: VT"]
    assert backoffice.rows(outgoing, "recipients") == [(names,)]
    assert traces(backoffice) == []


def test_annulling_a_paper_withdraws_its_waiting_correction(backoffice):
    clerk = backoffice.clerk
    receive(clerk)
    did(clerk, 1, "file", text="Đã được trả lời.", **SIGNED)
    desk.do(clerk, 1, "number")
    clerk.open(PAGE)
    clerk.follow(clerk.fill_in(f"{PAGE}/correct"))
    clerk.follow(fill(clerk, "/office/outgoing/1/annul", reason="Nhầm đơn"))
    assert backoffice.rows(outgoing, "state") == [("annulled",), ("returned",)]
    assert backoffice.rows(letters, "state", "outcome") == [("received", "")]


def test_a_word_file_is_compared_and_its_edits_are_sealed_with_the_letter(backoffice):
    clerk = backoffice.clerk
    receive(clerk)
    did(clerk, 1, "guide", text="Gửi Tòa án.", **SIGNED)
    before = backoffice.rows(outgoing, "recipients")
    Image.new("RGB", (40, 40)).save(picture := io.BytesIO(), "PNG")
    assert upload(clerk, "Tòa án", "Tòa án tỉnh", picture).status_code == 400
    assert "Tệp có hình ảnh" in clerk.text()
    clerk.follow(upload(clerk, "30/11/2026", "29/11/2026"))
    assert [choices for _, choices in questions(clerk).values()] == [["record"]]
    clerk.follow(clerk.fill_in(f"{PAGE}/word", discard="1"))
    clerk.follow(upload(clerk, "Gửi Tòa án", "Y tá duy nhất của thôn gửi Tòa án"))
    assert printed(clerk).count(CALLED) == 2
    assert backoffice.rows(outgoing, "recipients") == before
    assert traces(backoffice) == []
    assert "duy nh" in written(backoffice)

    clerk.follow(fill(clerk, f"{PATH}/1/edit", kind="denunciation", neutral="Về thu phí."))
    assert "duy nh" not in written(backoffice) + printed(clerk) + read(clerk, PAGE)
    permit(backoffice)
    fill(clerk, f"{PATH}/writers/1", field="originals", reason=WHY)
    assert "Y tá duy nhất" in clerk.text()


def test_a_denouncer_is_masked_in_edits_and_a_name_learnt_later_too(backoffice):
    clerk = backoffice.clerk
    receive(clerk, "denunciation", name="Kiều Thị Thường")
    did(clerk, 1, "guide", text="Gửi Tòa án.", **SIGNED)
    clerk.follow(upload(clerk, "Gửi Tòa án", "Mời Lê Thị Xuyến gửi Tòa án"))
    assert "[…]" not in printed(clerk)  # a mask in "Thường trực" would tell the name
    assert backoffice.rows(looks, "field") == []
    names = "Kiều Thị Thường\nLê Thị Xuyến"
    clerk.follow(fill(clerk, f"{PAGE}/text", recipients=names))
    assert backoffice.rows(looks, "field") == [("typed",)]
    assert "Kiều" not in written(backoffice) + printed(clerk) + read(clerk, PAGE)
    permit(backoffice)
    clerk.follow(fill(clerk, f"{PATH}/writers/1/edit", name="Lê Thị Xuyến", reason=WHY))
    assert traces(backoffice) == []
    assert verify_tables(backoffice.office, backoffice.doors.settings.data_dir).redacted


def test_erasure_and_undo_delete_the_edits(backoffice):
    clerk = backoffice.clerk
    receive(clerk, source="online", eligibility="unsigned")
    did(clerk, 1, "file", text="Chưa ký.", **SIGNED)
    clerk.follow(fill(clerk, f"{PAGE}/text", text="Chưa ký tên."))
    assert backoffice.rows(texts, "text") == [("Chưa ký tên.",)]
    with change(backoffice.office, THE_HUB, backoffice.now) as tx:
        assert erase_unfiled(tx, backoffice.doors.settings, 1) == "letters.kept_entry"
    assert backoffice.rows(texts, "text") == []

    receive(clerk)
    did(clerk, 2, "file", text="Trùng.", **SIGNED)
    with_undo = clerk.page
    clerk.follow(fill(clerk, "/office/papers/letter-step/2/text", text="Đơn trùng."))
    clerk.page = with_undo
    clerk.follow(clerk.fill_in(f"{PATH}/2/undo?undo"))
    assert backoffice.rows(texts, "text") == []


@pytest.mark.parametrize("key", ["2", "01", "x"])
def test_only_a_step_with_a_paper_has_a_page(backoffice, key):
    receive(clerk := backoffice.clerk)
    did(clerk, 1, "transfer", body="Sở Y tế", **SIGNED)
    did(clerk, 1, "answer", text="Đã cấp.")
    assert clerk.open(f"/office/papers/letter-step/{key}").status_code == 404


def test_a_title_before_the_writers_name_keeps_her_address(backoffice):
    clerk = backoffice.clerk
    receive(clerk)
    did(clerk, 1, "transfer", body="Sở Y tế", **SIGNED)
    clerk.follow(upload(clerk, f"của {WRITER['name']}", f"của bà {WRITER['name']}"))
    assert f"của bà {CALLED}" in printed(clerk)
    assert (questions(clerk), traces(backoffice)) == ({}, [])


def test_a_transfer_goes_to_another_body_only_when_its_slip_is_issued(backoffice):
    clerk = backoffice.clerk
    receive(clerk)
    did(clerk, 1, "transfer", body="Sở Y tế", **SIGNED)
    clerk.follow(upload(clerk, "Kính gửi: Sở Y tế", "Kính gửi: Sở Nội vụ"))
    clerk.follow(answer(clerk, PAGE, "ask", "record"))
    assert questions(clerk) == {}
    assert "Sở Y tế" not in printed(clerk)
    assert backoffice.rows(letters, "body") == [("Sở Y tế",)]
    desk.do(clerk, 1, "number")
    assert backoffice.rows(letters, "body") == [("Sở Nội vụ",)]
    assert backoffice.rows(outgoing, "recipients")[0][0][0] == "Sở Nội vụ"
    assert "chuyển đơn đến Sở Nội vụ" in printed(clerk)


def test_a_corrected_transfer_leaves_the_first_slip_as_it_was(backoffice):
    clerk = backoffice.clerk
    receive(clerk)
    did(clerk, 1, "transfer", body="Sở Nội vụ", **SIGNED)
    desk.do(clerk, 1, "number")
    clerk.open(PAGE)
    page = clerk.follow(clerk.fill_in(f"{PAGE}/correct"))
    file = clerk.browser.get(f"{PATH}/1/papers/2/docx").content
    in_word.upload(clerk, page, in_word.edited(file, {"gửi: Sở Nội vụ": "gửi: Sở Xây dựng"}))
    clerk.follow(answer(clerk, page, "ask", "record"))
    desk.do(clerk, 2, "number")
    assert backoffice.rows(letters, "body") == [("Sở Xây dựng",)]
    assert backoffice.rows(outgoing, "recipients")[1][0][:2] == ["Sở Xây dựng", "Sở Nội vụ"]
    assert "chuyển đơn đến Sở Xây dựng" in printed(clerk, 2)
    assert "Xây dựng" not in printed(clerk) + read(clerk, PAGE)
