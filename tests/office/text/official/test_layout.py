"""Each type of paper has the layout of Decree 30/2020, Annex I, and reads back from Word."""

import io

import docx
import pytest
from msgspec.structs import replace

from office.text.official.addressees import expand_recipients, recipient_lines
from office.text.official.document import Annex, Official, Paragraph, Signer, Style, Table
from office.text.official.files import official_docx, official_pdf, read_blocks, read_returned
from office.text.official.finishing import finish, tidy_subject
from office.text.official.pdf.strips import WIDTH, Face
from office.text.official.prose import blocks_of, words_of
from office.text.official.texts import annex_reference, letter_subject, shares
from tests.office.secretariat import read_pdf
from tests.office.text.official.papers import minutes
from tests.office.text.official.pdf_helpers import laid_out
from tests.office.text.official.word_helpers import saved

ONE, SEVERAL = "Kính gửi: Sở Y tế", "Kính gửi: Sở Y tế; Bà Hoa (thôn 1; xã Ea Tul)"


def letter(words=f"{ONE}\nĐề nghị trả lời.", **changed):
    whole = Official(
        kind="",
        title="V/v chuyển chất vấn",
        council="Hội đồng nhân dân tỉnh Nghệ An",
        blocks=blocks_of(words),
        signers=(Signer("chair", "Chủ tịch", "Lê Thị Hoa"),),
        recipients=("Sở Y tế", "Lưu: VT", "Thường trực HĐND"),
        made_at=1_752_000_000_123_456,
    )
    return replace(whole, **changed)


def placed(paper):
    """Return each stretch of words on the first page, with its baseline measured from the top."""
    words = ((y, word) for y, strip in laid_out(paper)[0] for word in strip.words)
    return {word.text.strip(): word._replace(baseline=y + word.baseline) for y, word in words}


def test_a_letter_has_its_subject_small_below_the_number_and_no_title():
    words = placed(letter())
    subject, number = words["V/v chuyển chất vấn"], words["Số:"]
    assert subject.face == Face(12)
    assert 0 < subject.baseline - number.baseline < 10
    assert subject.x < WIDTH / 4
    assert words[ONE].face == Face(14)
    assert [word.text for word in words.values() if word.face == Face(14, bold=True)] == [
        "Lê Thị Hoa"
    ]


@pytest.mark.parametrize(
    ("title", "subject"),
    [
        ("Về việc Sở Y tế trả lời", "V/v Sở Y tế trả lời"),
        ("Đôn đốc trả lời", "V/v đôn đốc trả lời"),
        ("UBND chậm trả lời", "V/v UBND chậm trả lời"),
    ],
)
def test_a_letters_subject_begins_with_the_abbreviation(title, subject):
    assert letter_subject(letter(title=title)) == subject
    assert letter_subject(letter(title=title, kind="THÔNG BÁO")) == ""


def test_several_addressees_are_listed_below_the_colon():
    words = placed(letter(f"{SEVERAL}\nĐề nghị trả lời."))
    first, second = words["- Sở Y tế;"], words["- Bà Hoa (thôn 1; xã Ea Tul)."]
    assert words["Kính gửi:"].x < first.x == second.x
    assert words["Kính gửi:"].baseline < first.baseline < second.baseline


def test_the_recipients_refer_to_the_addressees_and_end_with_the_file_copy():
    assert recipient_lines(letter()) == ["- Như trên;", "- Thường trực HĐND;", "- Lưu: VT."]
    assert recipient_lines(letter(recipients=("Như trên", "Lưu: VT")))[1:] == ["- Lưu: VT."]
    assert recipient_lines(letter("Đề nghị trả lời."))[0] == "- Sở Y tế;"


def test_a_salutation_covers_abbreviated_names_and_the_members_of_a_group():
    names = ("Ban Pháp chế", "Ban Dân tộc", "Sở Y tế", "Thường trực HĐND", "Ban Dân vận")
    paper = letter("Kính gửi: Các Ban; Thường trực Hội đồng nhân dân\nĐề nghị.", recipients=names)
    assert recipient_lines(paper) == ["- Như trên;", "- Sở Y tế;", "- Ban Dân vận."]
    assert set(expand_recipients(read_returned(official_docx(paper)), paper)) == set(names)


@pytest.mark.parametrize("salutation", [ONE, SEVERAL])
def test_a_letter_comes_back_from_word_without_its_subject(salutation):
    paper = letter(f"{salutation}\nĐề nghị trả lời.", annexes=(Annex("Danh sách", ()),))
    file = official_docx(paper)
    returned = read_returned(file)
    assert (returned.blocks, returned.title) == (list(paper.blocks), paper.title)
    assert expand_recipients(returned, paper) == ("Sở Y tế", "Thường trực HĐND", "Lưu: VT")
    document = docx.Document(io.BytesIO(file))
    subject = document.tables[0].cell(1, 0).paragraphs[1]
    assert (subject.text, subject.style.font.size.pt) == ("V/v chuyển chất vấn", 12)
    assert not document.paragraphs[0].style.font.bold
    assert [s._sectPr.xpath("w:pgNumType/@w:start") for s in document.sections] == [["1"], ["1"]]


def test_the_subject_of_another_offices_letter_is_not_body():
    file = docx.Document()
    for line in ("Độc lập - Tự do - Hạnh phúc", "V/v góp ý", "Kính gửi:", "- Sở A;", "- Sở B."):
        file.add_paragraph(line)
    assert read_blocks(saved(file)) == [Paragraph("Kính gửi: Sở A; Sở B", Style.CENTRED)]


def test_grounds_are_italic_and_articles_bold():
    words = (
        "Căn cứ Luật A;\nXét Tờ trình số 1;\nQUYẾT ĐỊNH:\nĐiều 1. Mức thu\n1. Mầm non\n"
        "2. Tiểu học\nXét theo vùng.\nĐiều 2. Sở thi hành."
    )
    assert placed(letter(blocks=(Paragraph("Điều 2. Thu phí."),)))["Điều 2."].face.bold
    assert [(block.style, *block.bold) for block in blocks_of(words)] == [
        (Style.BASIS,),
        (Style.BASIS,),
        (Style.CENTRED,),
        (Style.HEADING,),
        (Style.BODY,),
        (Style.HEADING,),
        (Style.BODY,),
        (Style.BODY, "Điều 2."),
    ]


@pytest.mark.parametrize(
    ("draft", "finished"),
    [
        ("Căn cứ A,\nCăn cứ B;\nGiao Sở.", "Căn cứ A;\nCăn cứ B.\nGiao Sở./."),
        ("Đã xong./.", "Đã xong./."),
        ("Đã xong./.\nThay số 1.", "Đã xong.\nThay số 1./."),
        ("Khi nào xong?", "Khi nào xong?/."),
        ("Gồm:\na | b\n1 | 2", "Gồm:\na | b\n1 | 2"),
        ("I. MỘT\nII. HAI\nCó.\nIII. BA", "I. HAI\nCó./."),
        ("I. MỘT\nII. HAI\nXem mục II.", "II. HAI\nXem mục II./."),
        ("I. Đồng ý\nII. Giao Sở thực hiện", "I. Đồng ý\nII. Giao Sở thực hiện./."),
        ("I. KẾT LUẬN\nĐỒNG Ý", "I. KẾT LUẬN\nĐỒNG Ý./."),
        ("", ""),
    ],
)
def test_a_finished_paper_has_no_empty_part_and_the_closing_sign(draft, finished):
    paper = finish(letter(draft))
    assert words_of(paper.blocks) == finished
    assert finish(paper) == paper


@pytest.mark.parametrize(
    ("subject", "tidied"),
    [
        ("Về việc cho ý kiến về việc thu phí", "Về việc cho ý kiến về thu phí"),
        ("V/v về việc thu phí", "V/v thu phí"),
        ("Kết quả về việc V/v thu phí", "Kết quả về việc thu phí"),
        ("Về việc sửa Nghị quyết số 1/NQ-HĐND về việc thu phí", None),
        ("Về việc giám sát “Báo cáo về việc thu phí”", None),
    ],
)
def test_a_subject_says_ve_viec_once_unless_it_cites_a_title(subject, tidied):
    assert tidy_subject(subject) == finish(letter(title=subject)).title == (tidied or subject)


def test_an_annex_that_names_its_paper_is_not_told_twice():
    annex = Annex("Quy định", (Paragraph("(Ban hành kèm theo Nghị quyết này)"),))
    assert annex_reference(minutes(), annex) == ""


def test_a_column_of_dates_is_wide_enough_for_them():
    table = Table(tuple("abcde"), (("03/11/2026 – 10/01/2027", *["dài " * 20] * 4),))
    assert shares(table)[0] * WIDTH > 22


@pytest.mark.parametrize("heads", [("TT", "Nội dung"), ("Xã", "Số hộ", "Ghi chú")])
def test_a_table_without_rows_is_still_a_table(heads):
    blocks = blocks_of(f"Như sau:\n{' | '.join(heads)}\nHết.")
    assert blocks[1] == Table(heads, ())
    official = Official(kind="THÔNG BÁO", title="Phân công", council="HĐND", blocks=blocks)
    assert "|" not in read_pdf(official_pdf(official))
    assert heads[1] in words_of(read_blocks(official_docx(official)))
    assert not isinstance(blocks_of("Chọn A | B | C.")[0], Table)
