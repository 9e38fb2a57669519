"""Pictures lose their cameras' notes and their cropped-away parts, and look as they did."""

import base64
import zlib
from io import BytesIO
from tempfile import TemporaryFile
from zipfile import ZipFile

import docx
import pikepdf
import pytest
from pikepdf import Dictionary, Name
from PIL import Image, ImageChops, PngImagePlugin

from office.kit.picture_metadata import without_notes
from office.sessions.documents.rendering.cleaning.package_pictures import with_clean_pictures
from office.sessions.documents.rendering.cleaning.pdf import Cleaner
from office.text.official.document import Picture
from office.text.official.files import read_blocks
from tests.office.sessions.documents.redaction.files import (
    SECRET,
    all_of,
    annotate,
    build,
    halves,
    images_in,
    photo,
    picture_of,
    sign,
    with_photo,
)

MARK = SECRET.encode()
PLACE = "q 200 0 0 200 100 300 cm"
LEFT_HALF = "100 300 95 200 re W n"


def cleaned(content, *, marked=False):
    with TemporaryFile(buffering=0) as source, TemporaryFile(buffering=0) as target:
        source.write(content)
        cleaner = Cleaner(source)
        found = cleaner.strip()
        if marked:
            cleaner.mark_as_copy()
        cleaner.save(target)
        target.seek(0)
        return found, target.read()


def unpacked(content):
    """Return all streams of a PDF, down to the files of its pictures."""
    with pikepdf.open(BytesIO(content)) as pdf:
        streams = [one for one in pdf.objects if isinstance(one, pikepdf.Stream)]
        plain = [one for one in streams if one.get("/Filter") == Name.FlateDecode]
        return b"".join(
            [*(it.read_raw_bytes() for it in streams), *(it.read_bytes() for it in plain)]
        )


def difference(before, after):
    return ImageChops.difference(picture_of(before), picture_of(after)).getextrema()[1]


def has_stripes(picture):
    darkest, lightest = picture.crop((60, 0, 96, 96)).getextrema()
    return lightest - darkest > 80


def segment(kind, body):
    return bytes([0xFF, kind]) + (len(body) + 2).to_bytes(2) + body


def saved(kind, **options):
    halves().save(content := BytesIO(), kind, **options)
    return content.getvalue()


def between_scans():
    content = saved("JPEG", progressive=True)
    at = content.rindex(b"\xff\xda")
    return content[:at] + segment(0xFE, MARK) + content[at:]


def png_with_text():
    (notes := PngImagePlugin.PngInfo()).add_text("Author", SECRET)
    return saved("PNG", pnginfo=notes)


NOTES = {
    "exif": photo,
    "xmp": lambda: saved("JPEG", xmp=MARK),
    "iptc": lambda: b"\xff\xd8" + segment(0xED, b"Photoshop 3.0\0" + MARK) + saved("JPEG")[2:],
    "thumbnail": lambda: b"\xff\xd8" + segment(0xE0, b"JFXX\0\x10" + MARK) + saved("JPEG")[2:],
    "comment between scans": between_scans,
    "trailing": lambda: saved("JPEG") + MARK,
    "png": png_with_text,
    "jpeg 2000": lambda: saved("JPEG2000", comment=SECRET) + b"\0\0\0\x10xml " + MARK,
    "codestream": lambda: saved("JPEG2000", no_jp2=True, comment=SECRET) + MARK,
}


@pytest.mark.parametrize("kind", NOTES)
def test_a_picture_loses_its_notes_and_no_pixel(kind):
    content = NOTES[kind]()
    bare, was_telling = without_notes(content)
    assert (MARK in content, MARK in bare, was_telling) == (True, False, True)
    assert Image.open(BytesIO(bare)).tobytes() == Image.open(BytesIO(content)).tobytes()
    assert without_notes(bare) == (bare, False)


def test_which_way_is_up_and_a_programs_name_tell_nothing():
    exif = Image.Exif()
    exif.update({0x0112: 6, 0x0131: "Scanner 2.0"})
    bare, was_telling = without_notes(saved("JPEG", exif=exif, comment="Created with GIMP"))
    assert (dict(Image.open(BytesIO(bare)).getexif()), was_telling) == ({0x0112: 6}, False)


def inline(pdf):
    commands = b" BI /W 96 /H 96 /CS /RGB /BPC 8 /F [/A85 /DCT] ID %s~> EI Q"
    pdf.pages[0].Contents.write(PLACE.encode() + commands % base64.a85encode(photo()))


def in_annotation(pdf):
    with_photo()(pdf)
    pictures = pdf.pages[0].Resources.XObject
    del pdf.pages[0].Resources.XObject
    form = {"Subtype": Name.Form, "BBox": [0, 0, 45, 100], "Resources": {"/XObject": pictures}}
    look = pdf.make_stream(b"100 0 0 100 0 0 cm /Photo Do", **form)
    annotate("Stamp", AP=Dictionary(N=look), Rect=[100, 300, 190, 500], F=4)(pdf)


WHOLE = f"{PLACE} /Photo Do Q"
WRAPPED = [Name.FlateDecode, Name.DCTDecode]
UNCROPPED = {
    "plain": lambda: build(WHOLE, edit=with_photo()),
    "wrapped": lambda: build(WHOLE, edit=with_photo(zlib.compress(photo()), WRAPPED)),
    "inline": lambda: build("", edit=inline),
    "jpeg 2000": lambda: build(WHOLE, edit=with_photo(NOTES["jpeg 2000"](), Name.JPXDecode)),
    "whole on another page": lambda: build(f"q {LEFT_HALF} {WHOLE} Q", WHOLE, edit=with_photo()),
}


@pytest.mark.parametrize("kind", UNCROPPED)
def test_a_picture_in_a_pdf_loses_its_notes_and_no_pixel(kind):
    content = UNCROPPED[kind]()
    found, copy = cleaned(content)
    assert found.kinds == ["pictures"]
    assert MARK not in unpacked(copy)
    assert difference(content, copy) == 0
    [image] = images_in(copy)
    assert has_stripes(image)


RAW = zlib.compress(halves().tobytes())
CROPPED = {
    "clip": lambda: build(f"q {LEFT_HALF} {WHOLE} Q", edit=with_photo()),
    "lossless": lambda: build(f"q {LEFT_HALF} {WHOLE} Q", edit=with_photo(RAW, Name.FlateDecode)),
    "curve": lambda: build(
        f"q 100 300 m 220 300 220 500 100 500 c W n {WHOLE} Q", edit=with_photo()
    ),
    "page's edge": lambda: build("q 200 0 0 200 500 300 cm /Photo Do Q", edit=with_photo()),
    "annotation": lambda: build("", edit=in_annotation),
}


@pytest.mark.parametrize("kind", CROPPED)
def test_what_is_cropped_away_in_a_pdf_is_gone(kind):
    content = CROPPED[kind]()
    found, copy = cleaned(content)
    [before], [after] = images_in(content), images_in(copy)
    assert [has_stripes(it) for it in (before, after)] == [
        True,
        False,
    ]
    assert (found.kinds, found.to_redraw) == (["pictures"], [])
    assert difference(content, copy) < 24
    assert MARK not in unpacked(copy)


def test_a_cropped_picture_that_cannot_be_written_again_has_its_page_redrawn():
    edit = with_photo(saved("JPEG2000"), Name.JPXDecode)
    assert cleaned(build(f"q {LEFT_HALF} {WHOLE} Q", edit=edit))[0].to_redraw == [1]


def test_the_copy_of_a_signed_file_still_shows_its_seal():
    def seal(pdf):
        look = pdf.make_stream(b"0 0 10 10 re f", Subtype=Name.Form, BBox=[0, 0, 10, 10])
        pdf.pages[0].Annots[0].AP = Dictionary(N=look)

    found, copy = cleaned(build(WHOLE, edit=all_of(with_photo(), sign, seal)), marked=True)
    assert (found.needs_copy([]), found.pages_to_replace([])) == (True, set())
    assert picture_of(copy).crop((405, 697, 495, 737)).getextrema() == (0, 0)
    assert b"ByteRange" not in copy


def word_file(**crop):
    document = docx.Document()
    fill = document.add_picture(BytesIO(photo()))._inline.graphic.graphicData.pic.blipFill
    fill.insert(1, fill.makeelement(docx.oxml.ns.qn("a:srcRect"), crop))
    document.save(content := BytesIO())
    return content.getvalue()


def open_document():
    xml = """<d xmlns:s="s" xmlns:x="x"><s:style s:name="f">
        <s:graphic-properties s:clip="rect(0in, 0.55in, 0in, 0in)"/></s:style>
        <s:frame s:style-name="f"><s:image x:href="Pictures/image1.jpg"/></s:frame></d>"""
    with ZipFile(content := BytesIO(), "w") as package:
        package.writestr("content.xml", xml)
        package.writestr("Pictures/image1.jpg", photo())
    return content.getvalue()


@pytest.mark.parametrize(
    ("make", "is_cropped"),
    [(word_file, False), (lambda: word_file(r="55000"), True), (open_document, True)],
)
def test_a_picture_in_an_office_file_loses_notes_and_cropped_parts(make, is_cropped):
    with ZipFile(BytesIO(with_clean_pictures(make()))) as package:
        [content] = [package.read(name) for name in package.namelist() if "/image1." in name]
    picture = Image.open(BytesIO(content)).convert("L")
    assert MARK not in content
    assert has_stripes(picture) is not is_cropped
    assert picture.crop((0, 0, 40, 96)).getextrema()[1] < 160


def test_a_paper_takes_a_pasted_picture_as_it_was_cropped():
    [block] = read_blocks(word_file(r="50000"))
    assert isinstance(block, Picture)
    assert Image.open(BytesIO(block.png)).size == (48, 96)
