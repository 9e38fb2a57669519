"""What is changed in an office file before LibreOffice opens it."""

import io

import docx
import openpyxl

from office.sessions.documents.rendering.packages import PreparedPackage, prepare
from tests.office.sessions.documents.pipeline.unclean import (
    BY,
    VANISH,
    cell,
    edited,
    field,
    paragraph,
    report,
    run,
    table,
    to_bytes,
    word_document,
    workbook,
)


def test_a_docx_keeps_its_final_text_and_the_values_of_its_fields():
    removed = prepare(file := io.BytesIO(report()), "docx").removed
    assert removed == ("changes", "comments", "hidden_text")
    document = docx.Document(file)
    assert "|".join(one.text for one in document.paragraphs if one.text.strip()) == (
        "Heading 50%|Body 50%|Stays |Moved|Joined|Date 05/11/2020|File a.docx|Form Nguyễn An|"
        "Menu Đồng ý|☒|Xã Tân Lập|Commented"
    )
    assert "fldChar" not in document.element.xml


def test_deleted_and_hidden_parts_of_tables_go_whole():
    deleted = f"<w:trPr><w:del {BY}/></w:trPr>" + cell(run("a"))
    hidden = "<w:trPr><w:hidden/></w:trPr>" + cell(run("b", VANISH))
    kept = cell(run("c")) + cell(run("d"), f"<w:cellDel {BY}/>")
    content = to_bytes(word_document(table(deleted), paragraph(), table(hidden, kept)))
    prepare(file := io.BytesIO(content), "docx")
    (left,) = docx.Document(file).tables
    assert [[one.text for one in row.cells] for row in left.rows] == [["c"]]


def test_an_ordinary_docx_is_left_as_it_is():
    shown = paragraph(run("a", '<w:vanish w:val="0"/>'), style="Heir")
    contents = paragraph(run("2", "<w:webHidden/>"), field("PAGE", "1"), run(" ", VANISH))
    file = io.BytesIO(content := to_bytes(word_document(shown, contents, paragraph(mark=VANISH))))
    assert (prepare(file, "docx"), file.getvalue()) == (PreparedPackage("docx"), content)


def test_a_date_formula_keeps_its_value_also_when_shared_or_named():
    more = '<c r="D3"><f t="shared" si="0"/><v>5</v></c><c r="E3"><f>HomNay</f><v>6</v></c>'
    content = edited(
        workbook(),
        ("<f>(TODAY.*?</c>)", rf'<f t="shared" si="0" ref="C3:D3">\1{more}'),
        ("(<definedNames>)", r'\1<definedName name="HomNay">TODAY()</definedName>'),
    )
    prepare(file := io.BytesIO(content), "xlsx")
    sheet = openpyxl.load_workbook(file).active
    values = [str(sheet[place].value) for place in ("C3", "D3", "E3", "A4", "C1")]
    assert values == ["2020-11-05 00:00:00", "5", "6", "Year 2020", "=Draft!B1+C2"]
