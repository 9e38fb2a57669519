"""Pages with annotations and form fields look as they do in a PDF reader."""

import io

import pytest

from office.sessions.documents.rendering.pdf import Pdf
from tests.office.sessions.documents.rendering.pages_helpers import _is_inked, _picture, _texts

pytestmark = pytest.mark.usefixtures("bundled")

FONT = "/Font<</F<</Type/Font/Subtype/Type1/BaseFont/Courier>>>>"
RESOURCES = f"/Resources<<{FONT}/XObject<</X 5 0 R>>>>"
STAMP = "/Subtype/Stamp/Rect[60 60 160 80]/AP<</N 5 0 R>>"
NAME = "Nguyễn Thị Hường"


def _string(text):
    return f"<feff{text.encode('utf-16-be').hex()}>"


def _stream(entries, content):
    return f"<<{entries}/Length {len(content)}>>stream\n{content}\nendstream"


def _page(*annotations, content="", tree="/MediaBox[0 0 595 842]", own=RESOURCES, form=""):
    """Object 5 is an appearance that says "Saved"; the annotations count from 6."""
    numbered = list(enumerate(annotations, 6))
    shown, fields = (
        " ".join(f"{number} 0 R" for number, one in numbered if key in one)
        for key in ("/Rect", "/FT")
    )
    acro_form = f"/AcroForm<</Fields[{fields}]/DA(/F 12 Tf 0 g)/DR<<{FONT}>>{form}>>"
    objects = [
        f"<</Type/Catalog/Pages 2 0 R{'' if form is None else acro_form}>>",
        f"<</Type/Pages/Kids[3 0 R]/Count 1{tree}>>",
        f"<</Type/Page/Parent 2 0 R/Contents 4 0 R/Annots[{shown}]{own}>>",
        _stream("", content),
        _stream(f"/Subtype/Form/BBox[0 0 100 20]/Resources<<{FONT}>>", _label(2, 5, "Saved")),
        *(f"<<{one}>>" for one in annotations),
    ]
    body = "".join(f"{number} 0 obj\n{one}\nendobj\n" for number, one in enumerate(objects, 1))
    file = f"%PDF-1.7\n{body}trailer<</Root 1 0 R>>\n%%EOF"
    return Pdf(io.BytesIO(file.encode())).page(1, False)


def _label(x, y, text):
    return f"BT /F 12 Tf {x} {y} Td ({text}) Tj ET "


def _field(y, entries, width=100, height=20):
    return f"/Subtype/Widget/T(f{y})/Rect[200 {y} {200 + width} {y + height}]{entries}"


@pytest.mark.parametrize(
    ("tree", "own", "size"),
    [
        ("/MediaBox[0 0 842 595]", RESOURCES, (1812, 1280)),
        ("/CropBox[40 40 840 640]/Rotate 90", f"/MediaBox[0 0 900 900]{RESOURCES}", (1280, 1707)),
        (f"/MediaBox[0 0 842 595]{RESOURCES}", "", (1812, 1280)),
    ],
    ids=["size", "crop and rotation", "resources"],
)
def test_a_stamped_page_keeps_what_it_inherits(tree, own, size):
    content = _label(780, 500, "Total") + "1 0 0 1 400 300 cm /X Do"
    page = _page(STAMP, _field(200, "/FT/Tx/V(Lan)"), content=content, tree=tree, own=own)
    assert (page.width, page.height) == size
    assert sorted(" ".join(_texts(page)).split()) == ["Lan", "Saved", "Saved", "Total"]
    assert _is_inked(page)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("form", "amount"), [("", "Saved"), (None, "Saved"), ("/NeedAppearances true", "50 triệu")]
)
def test_form_values_stand_beside_their_labels(form, amount):
    request = "Đề nghị sửa chữa tuyến đường liên xã trước mùa mưa bão năm nay"
    page = _page(
        f"/FT/Tx/T(name)/V{_string(NAME)}/Kids[7 0 R]",
        "/Subtype/Widget/Parent 6 0 R/Rect[200 800 400 820]/MK<</BC[1 0 0]/BG[1 1 .8]>>",
        _field(760, f"/FT/Tx/V{_string('50 triệu')}/Q 2/AP<</N 5 0 R>>"),
        _field(720, f"/FT/Ch/Ff 131072/V(2)/Opt[[(1)(Vinh)][(2){_string('Cửa Lò')}]]"),
        _field(680, "/FT/Btn/V/Yes", 20),
        _field(640, "/FT/Btn/V/Off/AP<</N<</Yes 5 0 R>>>>", 20),
        _field(600, "/FT/Btn/Ff 32768/AS/a/AP<</N<</a 5 0 R>>>>", 20),
        _field(560, "/FT/Tx/Ff 8192/V(pin)"),
        _field(500, f"/FT/Tx/Ff 4096/V{_string(request)}", height=40),
        _field(400, "/FT/Tx/F 2/V(hidden)"),
        _field(300, "/FT/Tx/F 32/V(unseen)/AP<</N 5 0 R>>"),
        f"/Subtype/FreeText/Rect[60 100 300 130]/Contents{_string('Đã nhận')}",
        content="".join(_label(70, 806 - 40 * row, one) for row, one in enumerate("ABCDEFGH")),
        form=form,
    )
    assert _picture(page).crop((700, 44, 800, 51)).getextrema()[0] < 128, "the border"
    expected = f"A {NAME} B {amount} C Cửa Lò D ☒ E ☐ F ◉ G *** H {request} Đã nhận"
    assert " ".join(_texts(page)) == expected
    assert _is_inked(page)


@pytest.mark.slow
def test_a_field_is_upright_on_a_rotated_page():
    field = _field(300, f"/FT/Tx/MK<</R 90>>/V{_string(NAME)}", 20, 200)
    page = _page(field, tree="/MediaBox[0 0 595 842]/Rotate 90")
    assert (_texts(page), _is_inked(page)) == ([NAME], True)


@pytest.mark.slow
def test_a_bar_without_an_appearance_covers_the_field_under_it():
    bar = "/Subtype/Square/Rect[190 690 310 730]/IC[0 0 0]/C[0 0 0]"
    page = _page(_field(700, "/FT/Tx/DA(/F 12 Tf 0 1 0 rg)/V(Lan)"), bar)
    assert _picture(page).crop((430, 262, 645, 305)).getextrema() == (0, 0)


@pytest.mark.parametrize("kind", ["FreeText", "Stamp", "FreeText/AP<</N 5 0 R>>"])
def test_an_annotation_that_says_secret_is_a_stamp(kind):
    assert _page(f"/Subtype/{kind}/Rect[60 700 160 730]/Contents{_string('TỐI MẬT')}").stamped
