"""Each way of hiding something in a PDF is found, and ordinary design is not taken for one."""

from io import BytesIO
from tempfile import TemporaryFile

import pikepdf
import pytest
from pikepdf import Dictionary, Name
from pyhanko.pdf_utils import generic
from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter

from hub.errors import UserError
from office.sessions.documents.content import Area, Word
from office.sessions.documents.redaction.bars import find_phrase, parse_area
from office.sessions.documents.rendering.cleaning.pdf import Cleaner
from office.sessions.documents.rendering.pdf import Pdf
from tests.office.sessions.documents.pipeline.samples import blank_pdf
from tests.office.sessions.documents.redaction.files import (
    BOX,
    SCAN,
    SECRET,
    annotate,
    attach,
    build,
    everything_in,
    line,
    picture_of,
    set_author,
    text_of,
)

QUAD = [65, 615, 200, 615, 65, 595, 200, 595]


def set_page(**entries):
    return lambda pdf: [setattr(pdf.pages[0].obj, *entry) for entry in entries.items()]


def wrap_in_form(pdf):
    form = pdf.pages[0].as_form_xobject()
    pdf.add_blank_page(page_size=(400, 700)).add_overlay(form)
    del pdf.pages[0]


HIDDEN = {
    "black bar": (f"{line()} {BOX} f", None),
    "tight bar": (f"{line()} 68 599.5 70 8.5 re f", None),
    "thick line": (f"{line()} 18 w 65 605 m 200 605 l S", None),
    "white box": (f"{line()} 1 g {BOX} f 0 g", None),
    "black highlight": (f"{BOX} f {line()}", None),
    "white on white": (line(before="1 g"), None),
    "nearly white": (line(before="0.98 g"), None),
    "white behind text": (line(before="1 g", y=760), None),
    "invisible": (line(before="3 Tr"), None),
    "transparent": (line(before="/Clear gs"), None),
    "tiny": (line(size=0.5), None),
    "clipped": (line(before="0 0 9 9 re W n"), None),
    "beside the page": (line(x=700), None),
    "cropped": (line(), set_page(CropBox=[0, 700, 595, 842])),
    "layer": (f"/OC /Off BDC {line()} EMC", None),
    "turned page": (f"{line()} {BOX} f", set_page(Rotate=90)),
    "in a form": (f"{line()} {BOX} f", wrap_in_form),
    "square annotation": (line(), annotate("Square", IC=[0, 0, 0], C=[0, 0, 0])),
    "black marker": (line(), annotate("Highlight", C=[0, 0, 0], QuadPoints=QUAD)),
    "redaction not applied": (line(), annotate("Redact")),
}
ORDINARY = {
    "white on dark": (f"0 0 0.4 rg {BOX} f {line(before='1 g')}", None),
    "grey watermark": (line("DU THAO", "0.9 g", size=90, y=570) + line(), None),
    "drawn twice for bold": (line() + line(x=70.3), None),
    "struck through": (f"{line()} 65 604 m 200 604 l S", None),
    "tinted": (f"{line()} q /Half gs 1 0 0 rg {BOX} f Q", None),
    "yellow marker": (line(), annotate("Highlight", C=[1, 1, 0], QuadPoints=QUAD)),
    "small print": (line("i.l-1:_ 'illegible', 4 points", size=4), None),
    "turned page": (line(), set_page(Rotate=270)),
}


def hides(content):
    return Pdf(BytesIO(content)).conceals(1)[0]


def read(content):
    page = Pdf(BytesIO(content)).page(1, with_ocr=False)
    return sorted(word.text for paragraph in page.paragraphs for word in paragraph)


@pytest.mark.parametrize("kind", HIDDEN)
def test_hidden_text_is_found(kind):
    content, edit = HIDDEN[kind]
    assert hides(build(content, edit=edit))


@pytest.mark.slow
@pytest.mark.parametrize("kind", HIDDEN)
def test_hidden_text_is_not_in_the_text_of_the_page(kind):
    content, edit = HIDDEN[kind]
    assert read(build(content, edit=edit)) == ["Bao", "cao"]


@pytest.mark.parametrize("kind", ORDINARY)
def test_visible_text_raises_no_alarm(kind):
    content, edit = ORDINARY[kind]
    assert not hides(build(content, edit=edit))


@pytest.mark.parametrize(("old", "rest"), [("80", []), ("80 phan tram", ["phan", "tram"])])
def test_a_figure_typed_over_another_is_read_as_it_is_seen(old, rest):
    content = f"{line(old)} 1 g 68 595 19 20 re f 0 g {line('50')}"
    assert read(build(content)) == ["50", "Bao", "cao", *rest]


def test_a_secrecy_stamp_counts_even_when_it_is_covered():
    pdf = blank_pdf()
    pdf.add_page()
    pdf.text(70, 80, "MẬT")
    pdf.rect(60, 60, 80, 30, "F")
    assert Pdf(BytesIO(pdf.output())).page(1, with_ocr=False).stamped


@pytest.mark.parametrize(
    ("printed", "content", "expected"),
    [
        (line(), SCAN + line(before="3 Tr"), False),
        (line(), line() + SCAN, False),
        (line(), f"{SCAN} {BOX} S", False),
        (line(), f"{SCAN} 1 g 65 95 135 20 re f 0 g", False),
        (line(), f"{SCAN} {BOX} f", True),
        (line(), f"{SCAN} 1 g {BOX} f 0 g", True),
        (f"{BOX} f", SCAN + line(before="3 Tr"), True),
        ("", SCAN + line("Nguyen Van Binh", "3 Tr"), True),
    ],
    ids=["layer", "under", "frame", "box on paper", "bar", "white box", "painted bar", "erased"],
)
def test_a_scan_hides_only_what_is_covered_or_erased(printed, content, expected):
    assert hides(build(content, scan=picture_of(build(printed)))) is expected


def test_a_black_box_on_a_photo_is_told_and_a_caption_box_is_not():
    photo = picture_of(build("0.5 g 0 0 595 842 re f"))
    assert hides(build(f"{SCAN} {BOX} f", scan=photo))
    page = Pdf(BytesIO(build(f"{SCAN} 1 g {BOX} f 0 g", scan=photo))).page(1, with_ocr=False)
    assert (page.hides_content, page.trims_content) == (False, True)


def test_a_cropped_scan_hides_the_rest():
    crop = set_page(CropBox=[0, 700, 595, 842])
    assert hides(build(SCAN, scan=picture_of(build(line())), edit=crop))


def stripped(content):
    with TemporaryFile(buffering=0) as source, TemporaryFile(buffering=0) as target:
        source.write(content)
        cleaner = Cleaner(source)
        found, is_changed = cleaner.strip(), cleaner.save(target)
        target.seek(0)
        return found, target.read() if is_changed else content


def set_xmp_author(pdf):
    with pdf.open_metadata(update_docinfo=False) as xmp:
        xmp["dc:creator"] = [SECRET]


def pin_file(pdf):
    spec = pikepdf.AttachedFileSpec(pdf, SECRET.encode(), filename=f"{SECRET}.txt")
    annotate("FileAttachment", FS=spec.obj)(pdf)


def link_to_deleted_page(pdf):
    gone = Dictionary(Type=Name.Page, Contents=pdf.make_stream(line().encode()))
    annotate("Link", Dest=[pdf.make_indirect(gone), Name.Fit])(pdf)


@pytest.mark.parametrize(
    ("edit", "kinds"),
    [
        (set_author, ["author"]),
        (set_xmp_author, ["author"]),
        (attach, ["attachments"]),
        (pin_file, ["attachments"]),
        (annotate("Text", Contents=SECRET), ["comments"]),
        (annotate("Highlight", Contents=SECRET, T=SECRET), ["comments"]),
        (annotate("FreeText", Contents=SECRET, F=2), ["comments"]),
        (annotate("Stamp", T=SECRET), []),
        (link_to_deleted_page, []),
    ],
)
def test_what_is_on_no_page_is_stripped(edit, kinds):
    content = build("", edit=edit)
    found, cleaned = stripped(content)
    assert SECRET.encode() in everything_in(content)
    assert SECRET.encode() not in everything_in(cleaned)
    assert (found.kinds, text_of(cleaned)) == (kinds, "Bao cao")


def test_text_from_before_an_edit_is_stripped():
    writer = IncrementalPdfFileWriter(BytesIO(build(line())))
    page = writer.root["/Pages"]["/Kids"][0]
    page["/Contents"] = writer.add_object(generic.StreamObject(stream_data=line("50").encode()))
    writer.update_container(page)
    writer.write(edited := BytesIO())
    found, cleaned = stripped(edited.getvalue())
    assert (found.kinds, text_of(cleaned)) == (["revisions"], "50")
    assert SECRET.encode() not in everything_in(cleaned)


def test_a_hidden_field_and_a_hidden_drawing_mark_their_page():
    field = annotate("Widget", FT=Name.Tx, V=SECRET, F=2)
    assert stripped(build("", "", edit=field))[0].hiding == [1]
    assert stripped(build(f"/OC /Off BDC {BOX} f EMC"))[0].hiding == [1]


def test_a_phrase_is_found_across_lines_however_it_is_typed():
    texts = ["bà", "Trần", "Thị", "Lan,", "ĐT:0912.345.678", "Lanh"]
    words = [Word(it, 100 + 100 * (n % 3), 100 + n // 3 * 60, 90, 50) for n, it in enumerate(texts)]
    assert [*find_phrase("tran  THI lan", words)] == [
        Area(194, 94, 202, 62),
        Area(94, 154, 102, 62),
    ]
    assert [*find_phrase("0912 345678", words)] == [Area(194, 154, 102, 62)]
    assert [*find_phrase("an", words), *find_phrase(" . ", words)] == []


@pytest.mark.parametrize("width", ["", "0", "-5", "nan", "inf", "rộng"])
def test_an_area_needs_four_numbers(width):
    assert parse_area("12,5", "50 %", "100", "25") == Area(512, 2048, 3584, 1024)
    with pytest.raises(UserError, match="bad_area"):
        parse_area("10", "10", width, "10")
