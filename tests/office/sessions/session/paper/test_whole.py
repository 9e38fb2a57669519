"""Nothing is lost on paper: no letter, no sign, and no text above the signatures."""

import io
import subprocess
import unicodedata

import pytest
from docx import Document
from msgspec.structs import replace
from PIL import Image, ImageChops

from office.kit.pdf import SERIF, A4PdfWriter
from office.text.official.document import (
    Ballots,
    BallotSection,
    Block,
    Paragraph,
    Printout,
    Signer,
    Style,
    Table,
)
from office.text.official.files import official_docx, official_pdf
from tests.office.secretariat import read_pdf
from tests.office.sessions.session.paper.dates_helpers import papers
from tests.support.machine import require

pytestmark = pytest.mark.no_cover  # slow when traced, and other tests pass the same lines

EDE = "ɃƀČčĔĕÊ̆ê̆ĬĭÑñŎŏÔ̆ô̆Ơ̆ơ̆ŬŭƯ̆ư̆"
SAID = f"{EDE} H’Bơ̆ Niê ≥ 50 ≤ ☐ ☑ ✓ → m² ‰ {{nb}}"
GRID = Table(("Tên",), ((SAID,),))
SIGNERS = (Signer("", "THƯ KÝ", "Tôn Nữ Hoàng Phương Uyên " * 2), Signer("", "CHỦ TỌA", "Y Ƀlŏk"))


def a_sheet(*blocks: Block) -> Printout:
    return replace(papers()[0], blocks=blocks, signers=SIGNERS, mark="Diễn tập")


def bare(text: str) -> str:
    return unicodedata.normalize("NFC", "".join(text.split()))


@pytest.mark.slow
@pytest.mark.parametrize(
    "block",
    [
        Paragraph(SAID),
        Paragraph(unicodedata.normalize("NFD", SAID), Style.HEADING),
        GRID,
        Ballots(1, SAID, ("Có",), "", ""),
        Ballots(1, "Bầu", (), "", "", (BallotSection("", GRID),)),
    ],
)
def test_every_letter_and_sign_is_printed(block: Block | Ballots) -> None:
    printout = replace(a_sheet(), ballots=block) if isinstance(block, Ballots) else a_sheet(block)
    assert bare(SAID) in bare(read_pdf(official_pdf(printout), "-raw"))


@pytest.mark.slow
@pytest.mark.parametrize(("words", "pages"), [(10, 1), (100, 2), (900, 4)])
def test_a_long_question_gets_a_larger_ballot(words: int, pages: int) -> None:
    ballots = Ballots(4, "việc " * words, ("Có", "Không"), "", "(Dấu)")
    text = read_pdf(official_pdf(replace(a_sheet(), ballots=ballots)), "-raw")
    assert text.count("\f") == pages
    assert text.count("việc") == 4 * words
    assert text.count("Diễn tập") == text.count("(Dấu)") == 4


def as_line(said: str) -> bytes:
    paper = A4PdfWriter("vi", "", 0)
    paper.add_page()
    paper.write_in(SERIF, 12)
    paper.put(30, 6, said)
    return paper.done()


def pictured(pdf: bytes) -> Image.Image:
    require("pdftoppm")
    done = subprocess.run(["pdftoppm", "-gray"], input=pdf, capture_output=True, check=True)
    return Image.open(io.BytesIO(done.stdout))


@pytest.mark.slow
@pytest.mark.parametrize("on_card", [False, True])
def test_a_breve_stands_above_the_hat(on_card: bool) -> None:
    made = (
        as_line(one) if on_card else official_pdf(a_sheet(Paragraph(one)))
        for one in ("E", "Ê", "Ê̆")
    )
    plain, *marked = map(pictured, made)
    hat, breve = (ImageChops.difference(plain, one).getbbox() or (0, 0) for one in marked)
    assert 0 < breve[1] < hat[1] - 2


def test_a_line_too_long_for_a_card_says_so() -> None:
    assert read_pdf(as_line("Giám đốc " * 9), "-raw").strip().endswith("…")


def test_what_no_font_has_is_named_and_what_nobody_sees_is_not() -> None:
    made = a_sheet(Paragraph("Lý 李\u200b\tA\x01"), Paragraph(SAID))
    assert "Lý [U+674E] A[U+0001]" in read_pdf(official_pdf(made), "-raw")
    written = {one.text for one in Document(io.BytesIO(official_docx(made))).paragraphs}
    assert {"Lý 李 A[U+0001]", SAID} <= written


def of_lines(kind: str, count: int) -> tuple[Block, ...]:
    lines = [f"dòng {number}." for number in range(count, 0, -1)]
    if kind == "grid":
        return (Table(("Tên",), tuple((line,) for line in lines)),)
    return (Paragraph("\n".join(lines)),) if kind == "text" else tuple(map(Paragraph, lines))


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["text", "facts", "grid"])
def test_signatures_stand_below_what_they_sign(kind: str) -> None:
    lengths = set()
    for count in range(18, 38, 3):
        pages = read_pdf(official_pdf(a_sheet(*of_lines(kind, count))), "-raw").strip().split("\f")
        assert all(said in pages[-1] for said in ("dòng 2.", "dòng 1.", "THƯ KÝ", "Ƀlŏk")), count
        lengths.add(len(pages))
    assert lengths == {1, 2}


@pytest.mark.parametrize(
    ("kind", "last"), [("grid", ["dòng 2.", "dòng 1."]), ("facts", ["dòng 1."])]
)
def test_word_is_told_to_keep_them_there(kind: str, last: list[str]) -> None:
    file = Document(io.BytesIO(official_docx(a_sheet(*of_lines(kind, 3)))))
    held = file.element.xpath("//w:p[w:pPr/w:keepNext]//w:t/text()")
    assert held[: len(last) + 1] == [*last, "THƯ KÝ"]
