"""The notice is signed like any paper, and the delegates' copies follow it."""

from io import BytesIO

import docx
import pytest

from hub.auth.service import Door
from office.papers.outgoing import operations
from office.papers.outgoing.recipients import deliveries_of
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.store import get_edition
from office.sessions.documents.dossiers.paths import item_path
from tests.office.forms import filled
from tests.office.planning.convening.notices import saved, template
from tests.office.planning.convening.views_helpers import NOTICE, TEMPLATE, opened, page
from tests.office.secretariat import read_pdf
from tests.office.sessions.documents.papers import papers_in
from tests.office.sessions.members.council import SECRET, enclosed, give_addresses, words_of

pytestmark = [pytest.mark.slow, pytest.mark.timeout(90)]

PAPER = "/office/papers/convening/1"
SIGNED = "/my/convening/1/signed"


def add_text(clerk, words):
    page(clerk, editor := f"{PAPER}/text")
    clerk.follow(clerk.fill_in(editor, text=f"{filled(clerk.page, editor)['text']}\n{words}"))


def issue(office, clerk, path, id):
    number(clerk, path, id)
    scan(office, id)


def number(clerk, path, id):
    page(clerk, path)
    clerk.follow(clerk.fill_in(f"{path}/submit", other_signer="Lý Minh Đạt"))
    clerk.follow(clerk.send(f"/office/outgoing/{id}/do/number"))


def scan(office, id):
    with papers_in(office.hub.data) as papers, papers.change() as tx:
        operations.issue_scan(tx, id, get_edition(tx.connection, id).pdf)


def send(clerk):
    page(clerk, NOTICE)
    clerk.follow(clerk.send(NOTICE))


def test_delegates_get_the_signed_words_and_then_their_correction(office):
    clerk = opened(office)
    delegate = office.visitor("A5", Door.SEAT)
    add_text(clerk, "Đại biểu mặc lễ phục.")
    issue(office, clerk, PAPER, 1)
    signed = read_pdf(clerk.browser.get(f"{PAPER}/file").content)
    assert ("lễ phục" in signed, "Báo cáo ngân sách" in signed, SECRET in signed) == (
        True,
        True,
        False,
    )
    send(clerk)
    copy = words_of(delegate.browser.get("/my/convening/1/file").content)
    for words in ("Nguyễn Văn A5", "lễ phục", "01/GTT-HĐND", "Lý Minh Đạt", "Báo cáo ngân sách"):
        assert copy.count(words) == 1, words
    assert "Gửi bản sửa của giấy" not in page(clerk, "/office")

    page(clerk, f"{NOTICE}/details")
    clerk.follow(clerk.fill_in(f"{NOTICE}/details", note="Có xe đưa đón"))
    assert "đã thay đổi sau khi trình ký" in clerk.text()
    assert "Gửi bản sửa của giấy" in page(clerk, "/office")
    page(clerk, PAPER)
    issue(office, clerk, clerk.follow(clerk.send(f"{PAPER}/correct")), 2)
    send(clerk)
    assert "đã thay đổi sau khi trình ký" not in clerk.text()
    copy = words_of(delegate.browser.get("/my/convening/1/file").content)
    for words in ("Số: 02/GTT-HĐND", "triệu tập số 01/GTT-HĐND", "Có xe đưa đón", "lễ phục"):
        assert words in copy
    with papers_in(office.hub.data) as papers, papers.office.connect() as connection:
        assert [row.id for row in connection.execute(outgoing.select())] == [1, 2]
        assert [copy.state for copy in deliveries_of(connection, [2])[2]] == ["sent"]


def test_copies_follow_the_councils_template_until_the_notice_is_edited(office):
    clerk = opened(office)
    page(clerk, "/office/convening")
    clerk.follow(
        clerk.hand_in(TEMPLATE, "mau.docx", saved(template("Số [số văn bản] mời [họ và tên]")))
    )
    assert "có mẫu riêng" in page(clerk, PAPER)
    issue(office, clerk, PAPER, 1)
    own = f"{NOTICE}/file?person=A4"
    assert words_of(clerk.browser.get(own).content).startswith("Số 01/GTT-HĐND mời Nguyễn Văn A4")
    page(clerk, annul := "/office/outgoing/1/annul")
    clerk.fill_in(annul, reason="Nhầm")
    add_text(clerk, "Đại biểu mặc lễ phục.")
    assert "lễ phục" in words_of(clerk.browser.get(own).content)


def upload(clerk, old, new):
    file = docx.Document(BytesIO(clerk.browser.get(f"{PAPER}/file?as=docx").content))
    for node in file.element.body.xpath(".//w:t"):
        node.text = node.text.replace(old, new)
    page(clerk, PAPER)
    clerk.hand_in(f"{PAPER}/word", "giay.docx", saved(file))
    clerk.follow(clerk.fill_in(f"{PAPER}/word"))


def test_copies_follow_a_word_file_unless_it_changes_the_sessions_figures(office):
    clerk, own = opened(office), f"{NOTICE}/file?person=A4"
    upload(clerk, "Trân trọng", "Kính báo")
    assert "cần xử lý" not in clerk.text()
    copy = words_of(clerk.browser.get(own).content)
    assert [copy.count(words) for words in ("Kính báo", "Báo cáo ngân sách")] == [1, 1]
    clerk.follow(clerk.send(f"{PAPER}/word", discard="1"))
    upload(clerk, "năm 20", "năm 19")
    assert "cần xử lý" in clerk.text()
    assert "năm 19" not in words_of(clerk.browser.get(own).content)


def test_a_signed_notice_is_withheld_when_its_item_becomes_a_secret(office):
    clerk = opened(office)
    add_text(clerk, "Trọng tâm là Báo cáo ngân sách.")
    issue(office, clerk, PAPER, 1)
    send(clerk)
    delegate = office.visitor("A5", Door.SEAT)
    assert delegate.browser.get(SIGNED).status_code == 200
    item = next(id for id, it in office.meeting().items.items() if it.title == "Báo cáo ngân sách")
    page(clerk, marking := f"{item_path(1, item)}/paper")
    clerk.follow(clerk.fill_in(marking, act="mark"))
    assert clerk.open("/office/signing/1/pdf").status_code == 404
    assert "Báo cáo ngân sách" not in page(clerk, PAPER) + page(clerk, NOTICE)
    assert delegate.browser.get(SIGNED).status_code == 404
    copy = delegate.browser.get("/my/convening/1/file")
    assert "Báo cáo ngân sách" not in words_of(copy.content)


def test_a_notice_that_waits_only_for_a_number_is_taken_back_and_submitted(office):
    clerk = opened(office)
    send(clerk)
    assert "triệu tập đại biểu dự" in page(clerk, PAPER)
    clerk.follow(clerk.send(f"{PAPER}/take-back", seen="1"))
    issue(office, clerk, PAPER, 2)
    page(clerk, NOTICE)
    assert clerk.send(f"{NOTICE}/number").status_code == 400


def test_delegates_get_the_signed_file_that_agrees_with_their_notice(office, postbox):
    clerk = opened(office, **postbox.settings)
    with papers_in(office.hub.data) as papers:
        give_addresses(papers.office, "A5")
    delegate = office.visitor("A5", Door.SEAT)

    def on_page():
        """Return the file that the delegate's page offers, if any."""
        is_offered = "Xem bản đã ký" in page(delegate, "/my/convening/1")
        answer = delegate.browser.get(SIGNED)
        assert answer.status_code == (200 if is_offered else 404)
        return answer.content if is_offered else None

    def mailed():
        mail = postbox.take(1)["A5"]
        names = [part.get_filename() for part in mail.iter_attachments()]
        return enclosed(mail, ".pdf") if "giay-trieu-tap-da-ky.pdf" in names else None

    number(clerk, PAPER, 1)
    send(clerk)
    assert (mailed(), on_page()) == (None, None)
    scan(office, 1)
    first = clerk.browser.get("/office/signing/1/pdf").content
    assert (mailed(), on_page()) == (first, first)

    page(clerk, f"{NOTICE}/details")
    clerk.follow(clerk.fill_in(f"{NOTICE}/details", note="Có xe đưa đón"))
    assert on_page() == first
    send(clerk)
    assert (mailed(), on_page()) == (None, None)

    page(clerk, PAPER)
    issue(office, clerk, clerk.follow(clerk.send(f"{PAPER}/correct")), 2)
    send(clerk)
    second = clerk.browser.get("/office/signing/2/pdf").content
    assert (mailed(), on_page()) == (second, second)
    page(clerk, annul := "/office/outgoing/2/annul")
    clerk.fill_in(annul, reason="Nhầm")
    assert on_page() is None
