"""Every reader of Word files gives the text that Word prints."""

from io import BytesIO
from itertools import chain
from zipfile import ZipFile

import pytest
from docx.oxml.ns import nsdecls

from office.decisions.library.act_import.word import read_word
from office.kit.files.file_types import detect_type
from office.kit.word_text import gaps
from office.sessions.documents.compare.docx_text import read_docx_text
from office.sessions.documents.rendering.packages import prepare
from office.text.official.document import Table
from office.text.official.files import read_draft
from office.text.official.word.round_trip import returned_in
from tests.office.kit.tabular.formats.made import package, values
from tests.office.sessions.documents.pipeline.unclean import (
    BY,
    cell,
    deleted,
    edited,
    field,
    paragraph,
    report,
    run,
    table,
)

GONE = f"<w:del {BY}/>"


def lines_of(blocks):
    return [
        line
        for block in blocks
        for line in (chain(block.heads, *block.rows) if isinstance(block, Table) else [block.text])
        if line
    ]


READERS = {
    "draft": lambda file: lines_of(read_draft(file)[1]),
    "comparison": lambda file: read_docx_text(file).body,
    "library": lambda file: [line.strip("| ") for line in read_word(file).paragraphs if line],
    "returned": lambda file: lines_of(returned_in(file).blocks),
    "import": lambda file: list(filter(None, chain(*values(file)))),
}


@pytest.fixture(params=READERS)
def read(request):
    return READERS[request.param]


def word(*blocks, start='<w:start w:val="1"/>', levels="", main="document.xml"):
    """Return a file whose style "ListNumber" numbers articles."""
    listed = '<w:pPr><w:numPr><w:numId w:val="1"/></w:numPr></w:pPr>'
    numbering = (
        f'<w:abstractNum w:abstractNumId="0"><w:lvl w:ilvl="0">{start}'
        f'<w:lvlText w:val="Điều %1."/></w:lvl>{levels}</w:abstractNum>'
        '<w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>'
    )
    link = '<Relationship Id="{0}" Type="relationships/{0}" Target="{1}"/>'.format
    links = link("styles", "styles.xml") + link("numbering", "numbering.xml")
    return package(
        {
            "_rels/.rels": f"<all>{link('officeDocument', f'/word/{main}')}</all>",
            f"word/_rels/{main}.rels": f"<all>{links}</all>",
            f"word/{main}": part("document", f"<w:body>{''.join(blocks)}</w:body>"),
            "word/styles.xml": part(
                "styles", f'<w:style w:styleId="ListNumber">{listed}</w:style>'
            ),
            "word/numbering.xml": part("numbering", numbering),
        }
    )


def part(root, content):
    return f"<w:{root} {nsdecls('w')}>{content}</w:{root}>"


def article(*content, mark=""):
    return paragraph(*content, style="ListNumber", mark=mark)


def control(block):
    return f"<w:sdt><w:sdtContent>{block}</w:sdtContent></w:sdt>"


def renamed(file, old, new):
    with ZipFile(BytesIO(edited(file, (f"word/{old}", f"word/{new}")))) as given:
        parts = {name.replace(old, new): given.read(name) for name in given.namelist()}
    with ZipFile(content := BytesIO(), "w") as changed:
        for name, part in parts.items():
            changed.writestr(name, part)
    return content.getvalue()


JOINED = {
    "back to the end of the last": (article(run("Phạm vi."), mark=GONE), article(deleted("Bỏ."))),
    "two joined": (article(run("Phạm "), mark=GONE), article(run("vi."))),
    "three joined": (*(article(run(it), mark=GONE) for it in ("Ph", "ạm ")), article(run("vi."))),
    "a whole one": (article(deleted("Bỏ."), mark=GONE), article(run("Phạm vi."))),
    "moved": (article(run("Phạm "), mark=f"<w:moveFrom {BY}/>"), article(run("vi."))),
    "plain to numbered": (paragraph(run("Phạm "), mark=GONE), article(run("vi."))),
    "into a control": (article(run("Phạm "), mark=GONE), control(article(run("vi.")))),
    "out of a control": (control(article(run("Phạm "), mark=GONE)), article(run("vi."))),
    "over a deleted table": (
        article(run("Phạm "), mark=GONE),
        table(f"<w:trPr>{GONE}</w:trPr>{cell(deleted('Bỏ'))}"),
        article(run("vi.")),
    ),
}


@pytest.mark.parametrize("case", JOINED)
def test_paragraphs_joined_by_a_tracked_deletion_take_one_number(read, case):
    assert read(word(*JOINED[case], article(run("Mức.")))) == ["Điều 1. Phạm vi.", "Điều 2. Mức."]


@pytest.mark.parametrize("case", JOINED)
def test_the_printed_pages_join_the_same_paragraphs(case):
    prepare(cleaned := BytesIO(word(*JOINED[case], article(run("Mức.")))), "docx")
    assert READERS["draft"](cleaned.getvalue()) == ["Điều 1. Phạm vi.", "Điều 2. Mức."]


def test_a_deleted_mark_in_a_cell_takes_no_number(read):
    joined = f"<w:tc>{''.join(JOINED['two joined'])}</w:tc>"
    assert read(word(table(joined), article(run("Mức.")))) == ["Điều 1. Phạm vi.", "Điều 2. Mức."]


@pytest.mark.parametrize(("letter", "rest"), [("H", "ội đồng họp."), ("5", "0 xã họp.")])
@pytest.mark.parametrize("place", ["drop", "margin"])
def test_a_drop_cap_stays_in_its_word(read, place, letter, rest):
    frame = f'<w:framePr w:dropCap="{place}" w:lines="3"/><w:rPr>'
    cap = paragraph(run(letter, '<w:position w:val="-10"/>')).replace("<w:rPr>", frame, 1)
    assert read(word(cap, paragraph(run(rest)))) == [letter + rest]


def test_a_list_without_a_start_begins_at_nought(read):
    assert read(word(article(run("A")), article(run("B")), start="")) == ["Điều 0. A", "Điều 1. B"]


def clause(text):
    return article(run(text)).replace("<w:rPr>", '<w:numPr><w:ilvl w:val="1"/></w:numPr><w:rPr>', 1)


def second_level(style, pattern):
    return f'<w:lvl w:ilvl="1"><w:start w:val="1"/>{style}<w:lvlText w:val="{pattern}"/></w:lvl>'


@pytest.mark.parametrize(
    ("content", "lines"),
    [
        ("", ["Điều 1. A", "Điều 2. C"]),
        (run("") + deleted("Bỏ"), ["Điều 1. A", "Điều 2. C"]),
        (run("B"), ["Điều 1. A", "Điều 2. B", "Điều 3. C"]),
    ],
)
def test_a_section_break_alone_takes_no_number(read, content, lines):
    last = article(content).replace("</w:pPr>", "<w:sectPr/></w:pPr>")
    assert read(word(article(run("A")), last, article(run("C")))) == lines


def test_a_skipped_level_uses_up_its_first_number(read):
    file = word(clause("A"), article(run("B")), levels=second_level("", "%2)"))
    assert read(file) == ["1) A", "Điều 2. B"]


PADDED = (
    '<AlternateContent><Choice><w:numFmt w:val="custom" w:format="001, 002, 003, ..."/></Choice>'
    '<Fallback><w:numFmt w:val="decimal"/></Fallback></AlternateContent>'
)


@pytest.mark.parametrize(
    ("style", "pattern", "line"),
    [
        (PADDED, "%2.", "001. A"),
        ('<w:numFmt w:val="cardinalText"/>', "%2.", "1. A"),
        ('<w:numFmt w:val="bullet"/>', "", "A"),
        ('<w:numFmt w:val="bullet"/>', "•", "- A"),
    ],
    ids=["padded", "in words", "no bullet", "bullet"],
)
def test_a_label_follows_the_format_of_its_level(read, style, pattern, line):
    assert read(word(clause("A"), levels=second_level(style, pattern))) == [line]


def test_legal_numbering_keeps_a_leading_nought(read):
    level = second_level('<w:numFmt w:val="decimalZero"/><w:isLgl/>', "%1.%2")
    roman = '<w:start w:val="2"/><w:numFmt w:val="upperRoman"/>'
    assert read(word(article(run("A")), clause("B"), start=roman, levels=level)) == [
        "Điều II. A",
        "2.01 B",
    ]


def test_every_body_of_a_merged_file_is_read(read):
    file = word(article(run("A")), "</w:body><w:body>", article(run("B")))
    assert read(file) == ["Điều 1. A", "Điều 2. B"]


def menu(chosen):
    entries = '<w:listEntry w:val="50%"/><w:listEntry w:val="70%"/>'
    return field("FORMDROPDOWN", form=f"<w:ddList>{chosen}{entries}</w:ddList>")


def box(state):
    return field("FORMCHECKBOX", form=f"<w:checkBox>{state}</w:checkBox>")


FIELDS = [
    (menu('<w:result w:val="1"/>'), "70%"),
    (menu('<w:default w:val="1"/>'), "70%"),
    (menu(""), "50%"),
    (menu('<w:result w:val="9"/>'), gaps.FIELD),
    (field("AUTONUM") + field(r"AUTONUM \* ROMAN \s )"), "1.II)"),
    ('<w:fldSimple w:instr="AUTONUM"/>', "1."),
    (field("AUTONUMLGL"), gaps.FIELD),
    (field("LISTNUM"), gaps.FIELD),
    (field("SEQ Bang"), gaps.FIELD),
    (field("SEQ Bang", "4"), "4"),
    (field("DOCPROPERTY Company") + run("70%"), "70%"),
    (field(r'SYMBOL 163 \f "Symbol"'), "≤"),
    (field(r'\SYMBOL 163 \f "Symbol"'), "≤"),
    (field("SET muc 70%", "70%") + field("REF muc", "70%"), "70%"),
    (f'<w:fldSimple w:instr="ASK muc Mức?">{run("50%")}</w:fldSimple>{run("70%")}', "70%"),
    (field(r"EQ \f(1,2)"), gaps.EQUATION),
    (field("MACROBUTTON NoMacro 70%"), "70%"),
    (f"<w:del {BY}>{menu('')}</w:del>{run('70%')}", "70%"),
    (
        f"<w:r><w:ruby><w:rt>{run('x')}</w:rt><w:rubyBase>{run('70%')}</w:rubyBase></w:ruby></w:r>",
        "70%",
    ),
]


@pytest.mark.parametrize(("content", "shown"), FIELDS, ids=range(len(FIELDS)))
def test_a_field_without_stored_text_gives_its_value_or_a_note(read, content, shown):
    file = word(paragraph(run("Hỗ trợ "), content, run(" học phí")))
    assert read(file) == [f"Hỗ trợ {shown} học phí"]


@pytest.mark.parametrize(
    ("state", "is_ticked"),
    [
        ("<w:checked/>", True),
        ('<w:default w:val="1"/>', True),
        ('<w:default w:val="1"/><w:checked w:val="0"/>', False),
    ],
)
def test_a_tick_box_shows_its_state(read, state, is_ticked):
    signs = ("", "x") if read is READERS["import"] else "☐☒"
    assert read(word(paragraph(run("("), box(state), run(")")))) == [f"({signs[is_ticked]})"]


def test_a_file_embedded_in_a_cell_leaves_a_note(read):
    file = word(paragraph(run("Bảng")), table("<w:tc><w:altChunk/><w:p/></w:tc>"))
    assert read(file) == ["Bảng", gaps.OBJECT]


@pytest.mark.parametrize(
    ("first", "second", "shares"),
    [
        ("1500.5", "4501.5", (0.25, 0.75)),
        ("75pt", "4500", (0.25, 0.75)),
        ("2.54cm", "3in", (0.25, 0.75)),
        ("auto", "4500", ()),
    ],
)
def test_a_width_need_not_be_a_whole_number(read, first, second, shares):
    grid = table(cell(run("Lúa")) + cell(run("Ngô")))
    file = word(grid.replace("3000", first, 1).replace("3000", second, 1))
    assert " | ".join(read(file)) == "Lúa | Ngô"
    assert returned_in(file).blocks[0].widths == shares


def test_the_main_part_may_have_another_name(read):
    file = word(article(run("Mức.")), main="document2.xml")
    assert (detect_type(BytesIO(file)), read(file)) == ("docx", ["Điều 1. Mức."])


def test_a_main_part_of_another_name_is_cleaned_with_its_notes():
    prepare(cleaned := BytesIO(renamed(report(), "document.xml", "document2.xml")), "docx")
    with ZipFile(cleaned) as package:
        assert b"SECRETBody" not in package.read("word/document2.xml")
        assert b"SECRETnote" not in package.read("word/footnotes.xml")
