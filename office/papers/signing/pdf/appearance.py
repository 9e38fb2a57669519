"""How a signature looks: a person's in blue, the seal in red, number and date in black.

PDF/A-1 has no transparency, so a picture is a stencil: ink where it is dark, nothing elsewhere.
"""

from collections.abc import Sequence
from datetime import date, datetime
from io import BytesIO
from typing import Any

from asn1crypto.x509 import Certificate
from fpdf.enums import DocumentCompliance
from PIL import Image
from pyhanko.pdf_utils import generic
from pyhanko.pdf_utils.form_tools import annot_width_height, get_single_field_annot
from pyhanko.pdf_utils.reader import PdfFileReader

from office.kit.pdf import A4PdfWriter
from office.papers.signing.pdf.certificates import is_test, name_in
from office.papers.signing.stamps import TEST_MARK, Look, Stamp
from office.text.official.texts import dated

Box = tuple[float, float, float, float]  # left, top, width, height, in millimetres
Line = tuple[str, bool]  # and whether it is bold

BLUE, RED, BLACK = (31, 78, 140), (204, 16, 24), (0, 0, 0)
FAMILY, ITALIC = "official", "official-italic"
POINTS = 72 / 25.4
LEADING = 1.2 / POINTS
SEAL = 36.0  # millimetres across, as the real one
CAPTION = 2.6
SMALLEST = 4
BASELINE = 0.3  # brings number and date in line with the label before them


def draw_into(
    update: Any, field: Any, stamp: Stamp, certificate: Certificate, when: datetime
) -> None:
    widget = get_single_field_annot(field)
    width, height = (float(side) / POINTS for side in annot_width_height(widget))
    if not (width and height):
        return
    sheet = _Sheet(width, height, b"" if is_test(certificate) else stamp.picture)
    who = [
        (name_in(certificate.subject), True),
        (name_in(certificate.subject, "organization_name"), False),
    ]
    if is_test(certificate):
        who = [*((part, True) for part in TEST_MARK.split(" - ")), (who[0][0], False)]
    if stamp.look is Look.PERSON:
        sheet.person(who, when.isoformat())
    elif stamp.look is Look.SEAL:
        sheet.seal(who if is_test(certificate) else who[:1], when.isoformat())
    elif stamp.look is Look.NUMBER:
        sheet.entry(stamp.words, FAMILY)
    else:
        language = "en" if update.root.get("/Lang") == "en" else "vi"
        sheet.entry(dated(date.fromisoformat(stamp.words), language), ITALIC)
    widget["/AP"] = _dictionary(N=sheet.imported(update))
    update.update_container(widget)


class _Sheet(A4PdfWriter):
    """A page as large as the field."""

    def __init__(self, width: float, height: float, picture: bytes) -> None:
        super().__init__("vi", "signature", 0)
        self.set_auto_page_break(auto=False)
        self.set_margins(0, 0, 0)
        self.add_page(format=(width, height))
        self._picture, self._picture_box, self._ink = picture, (0.0, 0.0, width, height), BLACK

    def person(self, who: list[Line], time: str) -> None:
        self._ink, top = BLUE, self.h * 0.6 if self._picture else 0
        self._picture_box = (0, 0, self.w, top)
        # The seal takes the left third of the last signature.
        left = self.w * 0.36
        self._write([*who, (time, False)], (left, top, self.w - left, self.h - top), 9, "L")

    def seal(self, who: list[Line], time: str) -> None:
        self._ink, side = RED, min(SEAL, self.w, self.h - CAPTION)
        left, top = self.w - side, CAPTION
        self._picture_box = (left, top, side, side)
        self._write([(time, False)], (0, 0, self.w, CAPTION), 6, "L")  # a long name lies below
        if self._picture:
            return
        self.set_draw_color(*RED)
        for inset, line in ((0.4, 0.7), (1.5, 0.2)):
            self.set_line_width(line)
            self.ellipse(left + inset, top + inset, side - 2 * inset, side - 2 * inset)
        self._write(who, (left + side * 0.17, top + side * 0.2, side * 0.66, side * 0.6), 9, "C")

    def entry(self, words: str, family: str) -> None:
        self._write([(words, False)], (0, BASELINE, self.w, self.h), 13, "L", family)

    def _write(
        self, lines: Sequence[Line], box: Box, size: float, align: str, family: str = FAMILY
    ) -> None:
        """Write in the middle of a box's height, as large as fits."""
        left, top, width, height = box
        rows = self._rows(lines, width, size, family)
        while len(rows) * size * LEADING > height and size > SMALLEST:
            size -= 0.5
            rows = self._rows(lines, width, size, family)
        self.set_text_color(*self._ink)
        top += (height - len(rows) * size * LEADING) / 2
        for number, (words, bold) in enumerate(rows):
            self.write_in(family, size, bold=bold)
            self.set_font_size(size * min(1, width / self.get_string_width(words)))
            self.set_xy(left, top + number * size * LEADING)
            self.put(width, size * LEADING, words, align)

    def _rows(self, lines: Sequence[Line], width: float, size: float, family: str) -> list[Line]:
        """Wrap lines to a width. A time or a number is never broken, but written smaller."""
        rows: list[Line] = []
        for words, bold in lines:
            self.write_in(family, size, bold=bold)
            broken = self.broken(words, width) if " " in words else [words]
            rows += [(row, bold) for row in broken if row]
        return rows

    def imported(self, update: Any) -> Any:
        """Copy the page and its picture into the PDF `update`, and return a reference to them."""
        self._compliance = DocumentCompliance.PDFA_1B  # for the way it embeds fonts
        words = update.import_page_as_xobject(PdfFileReader(BytesIO(self.done())))
        parts, content = {"Words": words}, "/Words Do"
        if self._picture:
            parts["Ink"], placed = self._stencil(update)
            content = f"q {placed} /Ink Do Q {content}"
        form = _dictionary(Type="/XObject", Subtype="/Form", BBox=words.get_object()["/BBox"])
        form["/Resources"] = _dictionary(XObject=_dictionary(**parts))
        return update.add_object(generic.StreamObject(form, stream_data=content.encode()))

    def _stencil(self, update: Any) -> tuple[Any, str]:
        """Add the picture to the file as a mask, and return it with the operators that place it."""
        picture = Image.open(BytesIO(self._picture)).convert("1")
        left, top, width, height = self._picture_box
        scale = min(width / picture.width, height / picture.height)
        wide, high = picture.width * scale, picture.height * scale
        at = (wide, 0, 0, high, left + (width - wide) / 2, self.h - top - (height + high) / 2)
        about = _dictionary(Type="/XObject", Subtype="/Image", BitsPerComponent=1)
        about |= _dictionary(Width=picture.width, Height=picture.height)
        about["/ImageMask"] = generic.BooleanObject(True)
        stream = generic.StreamObject(about, stream_data=picture.tobytes())
        stream.compress()
        ink = " ".join(f"{part / 255:.3f}" for part in self._ink)
        return update.add_object(stream), f"{ink} rg {' '.join(f'{n * POINTS:.2f}' for n in at)} cm"


def _dictionary(**entries: Any) -> Any:
    """Build a PDF dictionary. Strings become names, and integers numbers."""
    plain = {str: generic.NameObject, int: generic.NumberObject}
    return generic.DictionaryObject(
        {
            generic.NameObject(f"/{name}"): plain.get(type(value), lambda same: same)(value)
            for name, value in entries.items()
        }
    )
