"""Two Word files are compared by their own text, and their changes are found on their pages."""

import io
import zipfile

import pytest
from sqlalchemy import select

from db.engine import write
from hub.auth.service import Door
from office.kit.files.content import save_file
from office.kit.word_text import gaps
from office.sessions.documents.compare.summary import (
    COUNT_CHANGES,
    Source,
    changes_between,
    compare_sources,
)
from office.sessions.documents.tables import renditions, versions
from tests.office.kit.jobs.stored import enqueue_stored
from tests.office.sessions.documents.dossiers.sittings import work_off
from tests.office.text.official.signs import (
    NUMBERED,
    RAISED,
    font,
    math,
    run,
    symbol,
    word_file,
)

OPEN_XML = "http://schemas.openxmlformats.org"


def changes(old, new):
    lines, from_pages = compare_sources(Source([], old), Source([], new))
    assert not from_pages
    differing = (line for line in lines if line.fate != "same")
    return [(line.old and line.old.text, line.new and line.new.text) for line in differing]


def with_part(docx, kind, content):
    """Return the file with a part such as its footnotes."""
    link = f'<Relationship Id="x" Type="{OPEN_XML}/relationships/{kind}" Target="part.xml"/>'
    root = f'<w:part xmlns:w="{OPEN_XML}/wordprocessingml/2006/main">{content}</w:part>'
    with (
        zipfile.ZipFile(io.BytesIO(docx)) as old,
        zipfile.ZipFile(file := io.BytesIO(), "w") as new,
    ):
        for name in old.namelist():
            end = b"</Relationships>" if name == "word/_rels/document.xml.rels" else None
            new.writestr(
                name, old.read(name).replace(end, link.encode() + end) if end else old.read(name)
            )
        new.writestr("word/part.xml", root)
    return file.getvalue()


def box(text):
    return f"<w:r><w:txbxContent><w:p>{run(text)}</w:p></w:txbxContent></w:r>"


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        (symbol("F0A3"), symbol("F0B3"), ("≤", "≥")),
        (run("m") + run("2", RAISED), run("m") + run("3", RAISED), ("m²", "m³")),
        (run("10") + run("2", RAISED), run("102"), ("10²", "102")),
        (math("f", num="1", den="3"), math("f", num="3", den="1"), ("1/3", "3/1")),
        (math("rad", e="2"), math("rad", deg="3", e="2"), ("√2", "³√2")),
        (math("nary", sup="5", e="x"), math("nary", sub="5", e="x"), ("∫⁵ x", "∫₅ x")),
        (run("®ång", font(".VnTime")), run("tấn"), ("đồng", "tấn")),
        (run("5 tấn"), run("5") + run(" tấn", "<w:strike/>"), ("5 tấn", "5")),
        (run("a"), "<w:r><w:drawing><w:blip/></w:drawing></w:r>", ("a", gaps.PICTURE)),
    ],
)
def test_a_changed_sign_is_a_change(old, new, expected):
    files = (word_file(run("Điều 1. Mức thu là ") + sign) for sign in (old, new))
    assert changes(*files) == [tuple(f"Mức thu là {sign}" for sign in expected)]


def test_another_fraction_in_a_cell_is_one_change():
    files = (word_file(cell=math("f", num=n, den="3")) for n in "12")
    assert changes(*files) == [("1/3", "2/3")]


def test_automatic_numbers_count_as_typed_ones():
    head, *points = run("Điều 1. Mức"), *(NUMBERED + run(text) for text in ("Lúa.", "Ngô."))
    assert changes(word_file(head, *points), word_file(head, run("1. Lúa."), run("2. Ngô."))) == []
    old, new = word_file(head, points[1]), word_file(head, *points)
    lines = compare_sources(Source([], old), Source([], new))[0]
    assert [(line.fate, line.new.place.clause) for line in lines[1:]] == [
        ("added", "1"),
        ("renumbered", "2"),
    ]


def test_footnotes_text_boxes_and_footers_are_compared_too():
    def draft(amount, label, page):
        cited = run("Mức thu") + '<w:r><w:footnoteReference w:id="2"/></w:r>'
        note = f'<w:footnote w:id="2"><w:p>{run(f"Trừ {amount} xã nghèo")}</w:p></w:footnote>'
        number = f'<w:fldSimple w:instr="PAGE">{run(page)}</w:fldSimple>'
        footer = f"<w:p>{run(f'Tài liệu kỳ họp {amount}, trang ')}{number}</w:p>"
        file = word_file(cited + box(label), box(f"Tăng thêm {amount} %"))
        return with_part(file, "footnotes", note), with_part(word_file(cited), "footer", footer)

    old, same, new = draft(5, "DỰ THẢO", 1), draft(5, "DỰ THẢO LẦN 2", 2), draft(6, "DỰ THẢO", 1)
    assert list(map(changes, old, same, strict=False)) == [[], []]
    assert list(map(changes, old, new, strict=False)) == [
        [("Tăng thêm 5 %", "Tăng thêm 6 %"), ("Trừ 5 xã nghèo", "Trừ 6 xã nghèo")],
        [("Tài liệu kỳ họp 5, trang", "Tài liệu kỳ họp 6, trang")],
    ]


@pytest.mark.parametrize("other", [b"", b"PK\x03\x04 damaged"])
def test_the_pages_are_compared_unless_both_files_can_be_read(other):
    lines, from_pages = compare_sources(
        Source(["In"], word_file(run("Tệp"))), Source(["In"], other)
    )
    assert (from_pages, [line.fate for line in lines]) == (True, ["same"])


def test_a_word_that_is_not_printed_is_marked_after_its_neighbour_and_never_misquoted():
    files = (word_file(run("Mức thu ") + math("f", num=n, den="3") + run(" lương")) for n in "12")
    [place] = changes_between(*(Source(["", "Mức thu lương"], file) for file in files))
    assert ([(page, x, width) for page, x, _, width, _ in place.boxes], place.gone) == (
        [(2, 19, 0)],
        [],
    )


@pytest.mark.slow
def test_clerk_and_tablet_see_a_change_that_the_pages_hide(office, papers):
    printed = ["Mở đầu", "Điều 1. Thu nhập ? 3 triệu"]
    second = papers.revise(first := papers.add(printed), printed)
    clerk, at = office.opens().visitor("C1"), f"/office/documents/compare/{second}"
    assert "printed pages were compared" in clerk.open(at).text
    for version, code in ((first, "F0A3"), (second, "F0B3")):
        file = word_file(run("Mở đầu"), run("Điều 1. Thu nhập ") + symbol(code) + run(" 3 triệu"))
        source = save_file(papers.office, papers.settings, io.BytesIO(file), 0)
        with write(papers.office) as connection:
            own = select(versions.c.rendition).filter_by(id=version).scalar_subquery()
            connection.execute(renditions.update().filter_by(id=own).values(source=source))
    page = clerk.open(at).text
    assert ("<ins>≥</ins>" in page, "printed pages" in page) == (True, False)
    with write(papers.office) as connection:
        enqueue_stored(connection, COUNT_CHANGES, {"version": second})
    work_off(papers, COUNT_CHANGES)
    tablet = office.visitor("A5", Door.SEAT).browser
    [change] = tablet.get(f"/shelf/versions/{second}/changes").json()
    assert (change["boxes"][0][0], change["gone"]) == (2, [[2, 4]])
