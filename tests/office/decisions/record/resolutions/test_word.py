"""A resolution is finished in Word, and corrected by a letter once it is issued."""

import re
from datetime import date
from types import SimpleNamespace

import pytest
from sqlalchemy import select

from hub.errors import UserError
from office.decisions.record.resolutions.checks import detail_checks
from office.decisions.record.resolutions.signature_checks import describe_change
from office.decisions.record.resolutions.text.details import Details
from office.decisions.record.resolutions.text.enacting_clause import add_enacting_text
from office.decisions.record.resolutions.text.extraction import extract_draft
from office.decisions.record.resolutions.text.final_text import Edit, net_changes, revise_draft
from office.decisions.record.resolutions.text.fragments import Fragment, parse_blocks
from office.decisions.record.resolutions.text.word_edits import edits_from, require_same_people
from office.papers.exchange.operations import why_not_sendable
from office.papers.outgoing import operations
from office.papers.outgoing.in_accounts import may_send_automatically
from office.papers.outgoing.recipients import Delivery, with_delivery
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.drafts import paper_path
from office.papers.paperwork.store import last_editions
from office.papers.paperwork.word import _detail_changes
from office.sessions.documents.dossiers.paths import item_path
from office.text.official.document import Official, Paragraph, Picture, ReturnedBody
from tests.office.decisions.record.resolutions import council
from tests.office.decisions.record.resolutions.certifying_helpers import SIGNING, printed
from tests.office.decisions.record.resolutions.council import page_of, settled, sheet
from tests.office.papers.paperwork import in_word
from tests.office.papers.signing.signed import signed_and_issued

pytestmark = pytest.mark.timeout(240)
TEXT = """Điều 1. Mức hỗ trợ
1. Đối với lúa: hỗ trợ 10.000.000 đồng/ha.
2. Đối với cây cảnh bị gãy đổ: hỗ trợ 2.000.000 đồng/ha.
3. Đối với ao, đầm nuôi cá: hỗ trợ 30.000.000 đồng/ha.
| Vùng | Mức |
| Núi | 12 |
Điều 2. Ủy ban nhân dân chi trả trong 15 ngày."""
SECOND = "2. Đối với cây cảnh bị gãy đổ: hỗ trợ 2.000.000 đồng/ha.\n"
CLAUSE = Fragment("enacted", Paragraph("Thông qua ngày 05 tháng 12./."))
_, DRAFT = extract_draft(parse_blocks(TEXT))


def edits_for(blocks):
    first = Edit(number=1, reason="Sửa lỗi", by="S1", at=0)
    return edits_from(blocks, DRAFT, lambda pieces: [*pieces, CLAUSE], first)


@pytest.mark.parametrize(
    ("text", "figures"),
    [
        (TEXT, []),
        (TEXT.replace("chi trả", "thanh toán"), [[]]),
        (TEXT.replace("10.000.000", "100.000.000"), [[("10.000.000", "100.000.000")]]),
        (TEXT.replace("| 12 |", "| 21 |"), [[("12", "21")]]),
        (f"Căn cứ Luật số 83;\n{TEXT}", [[("", "83")]]),
        (TEXT.replace(SECOND, "").replace("3. Đối", "2. Đối"), [[("2.000.000", "")]]),
        (
            TEXT.replace(SECOND, "").replace("3. Đối", "2. Đối").replace("nuôi cá", "nuôi tôm"),
            [[("2.000.000", "")], []],
        ),
        (
            TEXT.replace(SECOND, f"{SECOND}3. Đối với ngô.\n").replace(
                "3. Đối với ao", "4. Đối với ao"
            ),
            [[]],
        ),
        (TEXT.replace("Điều 2.", "Điều 3."), [[]]),
    ],
)
def test_the_edits_give_the_uploaded_text_and_name_its_changed_figures(text, figures):
    edits = edits_for([*parse_blocks(text), CLAUSE.block])
    revised = revise_draft(DRAFT, [], edits)
    assert "\n".join(piece.text for piece in revised.fragments) == text
    assert [edit.figures for edit in revised.edits] == figures


@pytest.mark.parametrize(
    ("blocks", "refusal"),
    [
        (parse_blocks(f"{TEXT}\nThông qua ngày 06 tháng 12./."), "line_fixed"),
        (parse_blocks(TEXT), "line_fixed"),
        ([*parse_blocks(TEXT.replace("2. Ủy", "2. Không để Ủy")), CLAUSE.block], "verdict_fixed"),
        ([*parse_blocks(TEXT), Picture(b"", "Bản đồ"), CLAUSE.block], "line_fixed"),
    ],
)
def test_what_no_edit_can_hold_is_refused(blocks, refusal):
    with pytest.raises(UserError, match=refusal):
        edits_for(blocks)


def upload(visitor, item, changes, reason="Sửa lỗi đánh máy"):
    """Download the DOCX, replace words in it, and upload it. Return why it was refused."""
    settled(visitor, page := page_of(item))
    file = in_word.edited(visitor.browser.get(f"{page}/preview?as=docx").content, changes)
    in_word.preview(visitor, page, file)
    shown = visitor.text()
    return (
        "" if in_word.take(visitor, page, reason=reason).is_redirect else shown + visitor.refusal()
    )


def test_a_person_who_was_voted_on_stays():
    voted = "Điều 1. Miễn nhiệm ông Lê Văn Tài.\nĐiều 2. Ông Lê Văn Tài bàn giao ở đường Lê Văn Sỹ."
    require_same_people(voted, voted.replace("Miễn", "Cho miễn").replace("Lê Văn Sỹ", "Lê Lợi"))
    added = voted.replace("Tài.", "Tài và ông Trần Văn Nam.")
    for written in (
        voted.replace("Tài", "Tú"),
        voted.replace("Tài", "Tú", 1),
        "Điều 1. Bỏ.",
        added,
    ):
        with pytest.raises(UserError, match="person_fixed"):
            require_same_people(voted, written)


def test_edits_that_cancel_out_are_no_change():
    steps = (("a 1", "a 2"), ("b 5", "b 6\nc"), ("a 2", "a 1"), ("b 6", "b 5"))
    edits = [
        Edit(number=1, key="k", was=was, text=now, reason="", by="", at=0) for was, now in steps
    ]
    assert net_changes(edits) == [("b 5", "b 5\nc")]


@pytest.mark.slow
def test_an_older_file_keeps_an_edit_that_was_made_on_the_page(office, papers, secretary):
    settled(secretary, page := page_of("aid"))
    file = secretary.browser.get(f"{page}/preview?as=docx").content
    assert not upload(secretary, "aid", {"15 ngày": "45 ngày"})
    in_word.upload(secretary, page, in_word.edited(file, {"Hộ gia đình": "Hộ dân"}))
    assert all(
        words in " ".join(sheet(secretary, "aid").values()) for words in ("45 ngày", "Hộ dân")
    )


@pytest.mark.slow
def test_changes_in_word_become_edits_that_the_signer_sees(office, papers, secretary):
    before = sheet(secretary, "aid")
    assert "makes no new change" in upload(secretary, "aid", {})
    assert upload(secretary, "aid", {"15 ngày": "45 ngày"}, reason=" ")
    assert "come from the journal" in upload(secretary, "aid", {"thứ 31": "thứ 32"})
    assert sheet(secretary, "aid") == before

    changes = {"15 ngày": "45 ngày", "Hộ gia đình": "Hộ dân", "Lưu: VT": "Lưu: VT, TH"}
    assert not upload(secretary, "aid", changes)
    assert "changes a figure: 15 to 45" in settled(secretary, page_of("aid"))
    assert "Lưu: VT, TH" in secretary.text()
    while 'value="confirm"' in secretary.page:
        assert not council.act(secretary, "aid", "confirm", reason="Đã đối chiếu")
        settled(secretary, page_of("aid"))
    assert council.submit(secretary, "aid") == SIGNING
    paper = council.paper_of(papers, "aid")
    assert all(words in printed(papers, paper) for words in ("45 ngày", "Hộ dân"))

    chair = office.visitor(council.CHAIR)
    chair.browser.cookies.set("nt-language", "en")
    shown = settled(chair, page_of("aid"))
    assert "made 2 edits after the vote. 1 of them changes a figure." in shown
    assert re.search("“[^”]* 15” was changed to “[^”]* 45”", shown)
    shown = settled(chair, f"{page_of('aid')}/difference")
    assert "changes a figure: 15 to 45" in shown
    assert shown.count("Sửa lỗi đánh máy") == 2


def submit_erratum(papers, visitor, subject):
    visitor.open(editor := f"{paper_path(subject)}/text")
    visitor.follow(
        visitor.fill_in(editor, text="Tại Điều 1, “Trầm Hương” được viết là “Trầm hương”.")
    )
    visitor.follow(visitor.fill_in(f"{paper_path(subject)}/submit"))
    return edition_of(papers, subject)


def edition_of(papers, subject):
    with papers.office.connect() as connection:
        return last_editions(connection, [subject])[subject]


def issue_roads(papers, secretary):
    assert council.submit(secretary, "roads") == SIGNING
    assert "Letter of correction" not in settled(secretary, page_of("roads"))
    paper = council.issue(papers, "roads")
    return paper, f"erratum:{paper.id}"


@pytest.mark.slow
def test_a_letter_corrects_an_issued_resolution_and_goes_with_its_secret(office, papers, secretary):
    paper, subject = issue_roads(papers, secretary)
    settled(secretary, page_of("roads"))
    path = paper_path(subject)
    assert f'href="{path}"' in secretary.page
    assert office.visitor("A4").open(path).status_code in (403, 404)
    secretary.open(path)
    secretary.fill_in(f"{path}/submit")
    assert "still have dots" in secretary.refusal()

    letter = submit_erratum(papers, secretary, subject)
    assert list(letter.recipients) == list(paper.recipients)
    letter = signed_and_issued(papers.office, papers.settings, letter.id)
    assert f"đã ban hành Nghị quyết số {paper.notation} ngày" in printed(papers, letter)
    assert f"Corrected by letter {letter.notation}" in settled(secretary, page_of("roads"))
    library = secretary.page.split('href="/office/library/')[-1].partition('"')[0]
    assert f"Corrected by letter {letter.notation}" in settled(
        secretary, f"/office/library/{library}"
    )

    secretary.open(marking := f"{item_path(1, 'roads')}/paper")
    assert secretary.fill_in(marking, act="mark").is_redirect
    assert edition_of(papers, subject).pdf is None
    assert secretary.open(path).status_code == 404


@pytest.mark.slow
def test_annulling_a_resolution_takes_back_its_waiting_correction(papers, secretary):
    paper, subject = issue_roads(papers, secretary)
    assert submit_erratum(papers, secretary, subject).state == "signing"
    with papers.change() as tx:
        operations.annul(tx, paper.id, "Ghi sai")
    assert edition_of(papers, subject).state == "returned"
    assert "/submit" not in secretary.open(paper_path(subject)).text


@pytest.mark.slow
def test_the_letter_of_an_annulled_resolution_is_no_longer_sent(office, papers, secretary):
    paper, subject = issue_roads(papers, secretary)
    letter = submit_erratum(papers, secretary, subject)
    letter = signed_and_issued(papers.office, papers.settings, letter.id)
    clerk = office.visitor("C1")

    def offers() -> list[bool]:
        clerk.open(paper_path(subject))
        with papers.office.connect() as connection:
            owed = connection.scalars(select(outgoing.c.id).where(with_delivery(Delivery.UNSENT)))
            ways = [letter.id in owed.all(), may_send_automatically(connection, letter.id)]
            return [*ways, not why_not_sendable(connection, letter), 'value="sent"' in clerk.page]

    assert offers() == [True] * 4
    with papers.change() as tx:
        operations.annul(tx, paper.id, "Ghi sai")
    assert offers() == [False] * 4
    assert "No longer sent: the document that it corrects was annulled" in clerk.text()


@pytest.mark.parametrize("day", ["10", "…"])
def test_a_day_that_printing_filled_in_is_nobodys_edit(day):
    closing = "Nghị quyết này đã được Hội đồng nhân dân tỉnh thông qua ngày {} tháng 7 năm 2025"
    draft = [
        Fragment("a", Paragraph("Điều 1. Giao UBND.")),
        Fragment("b", Paragraph(closing.format(day))),
    ]
    session = SimpleNamespace(council="HĐND tỉnh A", term="XIX", name="Kỳ họp", number="3")

    def as_printed(pieces):
        return add_enacting_text(pieces, session, date(2025, 7, 9), date(2025, 7, 19))

    *above, last = as_printed(draft)
    written = last.saying(last.text.replace("./.", " và được niêm yết./."))
    first = Edit(number=1, reason="r", by="S1", at=0)
    (edit,) = edits_from([one.block for one in (*above, written)], draft, as_printed, first)
    assert edit.figures == []
    assert as_printed(revise_draft(draft, [], [edit]).fragments)[-1].text == written.text


@pytest.mark.parametrize(
    ("now", "said"),
    [
        ("Các trường công lập và các lớp học.", "Thêm “công lập và các” sau “Các trường”."),
        ("Các lớp học.", "Bỏ “trường” sau “Các”."),
        ("Các trường lớp ghép.", "“Các trường lớp học.” được sửa thành “Các trường lớp ghép.”."),
    ],
)
def test_the_signer_is_told_what_was_added_removed_or_replaced(now, said):
    assert describe_change("vi", "Các trường lớp học.", now).replace(".”", "”") == said.replace(
        ".”", "”"
    )


def test_two_recipients_on_one_line_are_the_same_as_on_two():
    line = "UBND tỉnh; Ủy ban MTTQ Việt Nam tỉnh"
    paper = Official(kind="", title="", council="", blocks=(), signers=(), recipients=(line,))
    returned = ReturnedBody([], [f"- {line}."])
    assert not list(_detail_changes(paper, returned, []))
    assert not list(detail_checks(Details("", [line]), Details("", line.split("; "))))
    (point,) = detail_checks(Details("", [line]), Details("", ["Ủy ban nhân dân tỉnh"]))
    assert point.matter.text == "Ủy ban MTTQ Việt Nam tỉnh"
