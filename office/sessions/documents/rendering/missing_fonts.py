"""Redraws the words of a PDF that uses old Vietnamese fonts without embedding them.

No machine has those fonts any more.
"""

import pypdfium2 as pdfium
from PIL import Image, ImageDraw, ImageFont
from pypdfium2 import raw

from office.kit.old_fonts.encodings import encoding_of
from office.sessions.documents.rendering.layout import Line
from office.sessions.documents.rendering.text_layer import font_name

SIZE = 64  # at which a word is drawn before it is fitted into its box


def hide_old_fonts(page: pdfium.PdfPage) -> set[str]:
    """Make text in missing old fonts invisible, and return their names. pdfium would otherwise draw
    Western letters in their place.
    """
    hidden = set()
    for text in page.get_objects([raw.FPDF_PAGEOBJ_TEXT], max_depth=4):
        font = text.get_font()
        name = font_name(font.get_base_name(errors="replace"))
        if encoding_of(name) and not raw.FPDFFont_GetIsEmbedded(font):
            raw.FPDFTextObj_SetTextRenderMode(text, raw.FPDF_TEXTRENDERMODE_INVISIBLE)
            hidden.add(name)
    return hidden


def repaint(
    picture: Image.Image, lines: list[Line], fonts: set[str], scale: float, top: int = 0
) -> None:
    """Draw the words in these fonts onto a picture, in Unicode.

    `top` is where the picture begins on the page, in pixels.
    """
    from office.kit.fonts import font_path

    plain, bold = (ImageFont.truetype(font_path("serif", weight), SIZE) for weight in (400, 700))
    for word in (word for line in lines for word in line if word.font in fonts):
        if word.bottom * scale < top or word.top * scale > top + picture.height:
            continue
        font = bold if "Bold" in word.font else plain
        ink = Image.new("L", (int(font.getlength(word.text)) + 2, sum(font.getmetrics())))
        ImageDraw.Draw(ink).text((0, 0), word.text, 255, font)
        size = (word.right - word.left) * scale, word.height * scale
        fitted = ink.resize((int(size[0]) + 1, int(size[1]) + 1), Image.Resampling.LANCZOS)
        picture.paste("black", (round(word.left * scale), round(word.top * scale) - top), fitted)
