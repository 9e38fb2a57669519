"""Only a file's own changes are proposed, and what the upload drops is named."""

import io
import random

import docx
import pytest
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls
from msgspec.structs import replace

from office.papers.paperwork.file_changes import Source, apply_changes, body_changes
from office.text.official.document import Annex, Official, Paragraph, Signer, Table
from office.text.official.files import official_docx, read_draft
from office.text.official.marks import plain_text
from office.text.official.prose import blocks_of
from office.text.official.word.round_trip import returned_in
from tests.office.papers.paperwork.in_word import edited, resaved, saved, with_line, without_marks
from tests.support.machine import needs

BUDGET = Table(("Nội dung", "Dự toán"), (("Chi đầu tư", "7.950"), ("Chi thường xuyên", "9.100")))
TEXT = """Kính gửi: Sở Y tế; Sở Tài chính
I. NỘI DUNG
Điều 1. Dự toán thu là 19.400 tỷ đồng.
Căn cứ Luật Ngân sách nhà nước;
Giao UBND tỉnh tổ chức thực hiện."""
PAPER = Official(
    kind="THÔNG BÁO",
    title="Về dự toán năm 2027",
    council="HĐND tỉnh Hương Giang",
    blocks=(*blocks_of(TEXT), BUDGET, Paragraph("Trân trọng.")),
    signers=(Signer("chair", "CHỦ TỊCH", "Lê Văn An"),),
    recipients=("Sở Y tế", "Lưu: VT"),
    annexes=(Annex("Danh mục", (Paragraph("Cầu Đá, 12 tỷ đồng."),)),),
    origin="paper",
)
FILE = official_docx(PAPER)


def changes(content, current=PAPER.blocks):
    found = body_changes(current, returned_in(content))
    return [(one.source, one.old_text[:12], one.new_text[:12]) for one in found]


def changed(old, new):
    return [
        replace(block, text=block.text.replace(old, new)) if isinstance(block, Paragraph) else block
        for block in PAPER.blocks
    ]


def test_an_untouched_file_changes_nothing():
    returned = returned_in(FILE)
    assert (changes(FILE), returned.lost, returned.origin.paper) == ([], [], "paper")


@pytest.mark.slow
@pytest.mark.timeout(280)
@needs("libreoffice")
def test_libreoffice_keeps_the_origin_and_adds_no_change(tmp_path):
    untouched, other = resaved([FILE, edited(FILE, {"Trân trọng": "Kính báo"})], tmp_path)
    assert (changes(untouched), returned_in(untouched).lost) == ([], [])
    assert changes(other) == [("file", "Trân trọng.", "Kính báo.")]


def test_a_later_edit_stays_and_one_of_the_same_line_clashes():
    later = changed("19.400", "18.400")
    assert changes(edited(FILE, {"Trân trọng": "Kính báo"}), later) == [
        ("here", "Điều 1. Dự t", "Điều 1. Dự t"),
        ("file", "Trân trọng.", "Kính báo."),
    ]
    assert changes(edited(FILE, {"Dự toán thu": "Tổng thu"}), later) == [
        ("both", "Điều 1. Dự t", "Điều 1. Tổng")
    ]


def test_a_line_that_one_side_removed_and_the_other_changed_clashes():
    file = docx.Document(io.BytesIO(FILE))
    file.element.body.remove(next(one for one in file.paragraphs if "19.400" in one.text)._p)
    assert changes(saved(file), changed("19.400", "18.400")) == [("both", "Điều 1. Dự t", "")]
    without = [block for block in PAPER.blocks if "19.400" not in plain_text(block)]
    assert changes(edited(FILE, {"19.400": "18.400"}), without) == [("both", "", "Điều 1. Dự t")]


def test_both_sides_add_a_line_in_one_place():
    later = [*PAPER.blocks, Paragraph("Thư ký bổ sung ý này.")]
    assert changes(with_line(FILE, "Trân trọng", "Một câu khác hẳn."), later) == [
        ("here", "Thư ký bổ su", ""),
        ("file", "", "Một câu khác"),
    ]


def test_without_its_marks_a_file_assumes_nothing():
    file = without_marks(edited(FILE, {"Trân trọng": "Kính báo"}))
    assert [one[0] for one in changes(file, changed("19.400", "18.400"))] == ["unknown"] * 2


@pytest.mark.parametrize("seed", range(40))
def test_random_edits_on_both_sides_are_all_kept_or_clash(seed):
    dice = random.Random(seed)
    base = [Paragraph(f"Câu g{n} có các chữ a{n} b{n} c{n}.") for n in range(12)]
    returned = returned_in(official_docx(replace(PAPER, blocks=tuple(base))))

    def edit(blocks, side):
        """Return the blocks with edits, the words that they add, and the lines that they touch."""
        blocks, added, touched = list(blocks), set(), set()
        for number in range(dice.randint(1, 4)):
            at, word = dice.randrange(len(blocks)), f"{side}{number}"
            old, how = blocks[at], dice.choice(("add", "reword", "remove"))
            if how == "add":
                blocks.insert(at, Paragraph(f"{word} {word}x {word}y"))
            elif old.text.startswith("Câu") and old.text.endswith("."):
                touched.add(old.text)
                blocks[at : at + 1] = [replace(old, text=f"{old.text} {word}")] * (how == "reword")
            added |= {word} if any(word in block.text for block in blocks) else set()
        return blocks, added, touched

    here, added_here, touched_here = edit(base, "h")
    file, added_in_file, touched_in_file = edit(returned.blocks, "f")
    found = body_changes(here, replace(returned, blocks=file))
    assert [*map(plain_text, apply_changes(here, found))] == [*map(plain_text, file)]
    merged = apply_changes(here, (one for one in found if one.source is Source.FILE))
    asked = " ".join(f"{one.old_text} {one.new_text}" for one in found if one.source is Source.BOTH)
    words = " ".join(map(plain_text, merged)).split()
    assert added_here | added_in_file <= {*words, *asked.split()}
    assert added_here <= set(words), "nothing that was done here goes without a choice"
    untouched = [one for one in base if one.text not in touched_here | touched_in_file]
    assert [one for one in merged if one in base and one.text not in asked] == untouched
    if not touched_here:
        assert not asked


@pytest.mark.parametrize(
    ("old", "new", "part"),
    [
        ("Lê Văn An", "Hồ Bé", "signatures"),
        ("12 tỷ", "21 tỷ", "annexes"),
        ("Số:", "Số: 7", "letterhead"),
    ],
)
def test_a_change_outside_the_body_is_named(old, new, part):
    assert returned_in(edited(FILE, {old: new})).lost == [part]


def test_words_below_the_signature_are_told_apart():
    file = docx.Document(io.BytesIO(official_docx(replace(PAPER, annexes=()))))
    file.add_paragraph("PHỤ LỤC")
    assert changes(saved(file)) == [("below", "", "PHỤ LỤC")]


def add_xml(markup, after="Giao UBND"):
    file = docx.Document(io.BytesIO(FILE))
    above = next(one for one in file.paragraphs if after in one.text)
    above._p.addnext(parse_xml(markup.replace(">", f" {nsdecls('w')}>", 1)))
    return saved(file)


def test_tracked_changes_are_named_and_a_deleted_footnote_is_no_loss():
    who = 'w:author="A" w:date="2027-01-04T00:00:00Z"'
    returned = returned_in(
        add_xml(
            f'<w:p><w:ins w:id="91" {who}><w:r><w:t>Thêm.</w:t></w:r></w:ins>'
            f'<w:del w:id="92" {who}><w:r><w:footnoteReference w:id="2"/></w:r></w:del></w:p>'
        )
    )
    assert (returned.lost, returned.blocks[5].text) == (["tracked"], "Thêm.")


def test_all_caps_are_read_as_they_show():
    runs = '<w:r><w:t xml:space="preserve">Gửi </w:t></w:r>'
    runs += "<w:r><w:rPr><w:caps/></w:rPr><w:t>ubnd xã</w:t></w:r>"
    assert returned_in(add_xml(f"<w:p>{runs}</w:p>")).blocks[5].text == "Gửi UBND XÃ"


@pytest.mark.parametrize("line", ["I. NỘI DUNG", "Kính gửi"])
def test_words_own_subtitle_in_the_body_leaves_the_title(line):
    file = docx.Document(io.BytesIO(FILE))
    next(one for one in file.paragraphs if line in one.text).style = "Subtitle"
    returned = returned_in(saved(file))
    assert returned.title == PAPER.title
    assert [*map(plain_text, returned.blocks)] == [*map(plain_text, PAPER.blocks)]


def test_a_border_that_is_a_hair_off_makes_no_column():
    def cell(words, span):
        settings = f'<w:tcPr><w:gridSpan w:val="{span}"/></w:tcPr>'
        return f"<w:tc>{settings}<w:p><w:r><w:t>{words}</w:t></w:r></w:p></w:tc>"

    grid = "".join(f'<w:gridCol w:w="{width}"/>' for width in (6000, 15, 3000))
    rows = ((("Mục", 1), ("Số tiền", 2)), (("Cầu", 2), ("7.950", 1)), (("Đường", 1), ("120", 2)))
    cells = "".join(f"<w:tr>{''.join(cell(*one) for one in row)}</w:tr>" for row in rows)
    file = add_xml(f"<w:tbl><w:tblGrid>{grid}</w:tblGrid>{cells}</w:tbl>", "I. NỘI DUNG")
    expected = "Mục | Số tiền\nCầu | 7.950\nĐường | 120"
    table = returned_in(file).blocks[2]
    assert (plain_text(table), table.widths, table.cells) == (expected, (0.67, 0.33), ())
    assert expected in map(plain_text, read_draft(file)[0])


def test_a_table_that_gains_a_column_says_so():
    file = docx.Document(io.BytesIO(FILE))
    file.tables[1].add_column(900_000)
    [change] = body_changes(PAPER.blocks, returned_in(saved(file)))
    assert change.reshapes_table
    [change] = body_changes(PAPER.blocks, returned_in(edited(FILE, {"7.950": "7.590"})))
    assert not change.reshapes_table
