"""Finishes a PDF as PDF/A-1b with empty signature fields, which fpdf2 can't do by itself."""

from typing import Any
from xml.sax.saxutils import escape

from fpdf import FPDF
from fpdf.annotations import PDFAnnotation
from fpdf.enums import DocumentCompliance, OutputIntentSubType
from fpdf.output import AcroForm, OutputProducer, PDFICCProfile
from fpdf.syntax import PDFArray, Raw
from fpdf.util import builtin_srgb2014_bytes

from hub.clock import localtime
from office.kit.fonts import clean_for_print
from office.text.official.document import MAKER, Official
from office.text.official.pdf.strips import Box

# Asks a program to append its signature. Without these flags Acrobat rewrites the file.
APPEND_ONLY = 3
# Each value must equal the one in the Info dictionary.
_XMP = """<x:xmpmeta xmlns:x="adobe:ns:meta/">
<rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
<rdf:Description rdf:about="" xmlns:pdfaid="http://www.aiim.org/pdfa/ns/id/">
<pdfaid:part>1</pdfaid:part><pdfaid:conformance>B</pdfaid:conformance></rdf:Description>
<rdf:Description rdf:about="" xmlns:dc="http://purl.org/dc/elements/1.1/">
<dc:title><rdf:Alt><rdf:li xml:lang="x-default">{title}</rdf:li></rdf:Alt></dc:title>
<dc:creator><rdf:Seq><rdf:li>{author}</rdf:li></rdf:Seq></dc:creator></rdf:Description>
<rdf:Description rdf:about="" xmlns:xmp="http://ns.adobe.com/xap/1.0/">
<xmp:CreatorTool>{maker}</xmp:CreatorTool><xmp:CreateDate>{made}</xmp:CreateDate></rdf:Description>
</rdf:RDF></x:xmpmeta>"""


def add_field(paper: FPDF, name: str, box: Box, blank: str = "") -> None:
    """Put an empty signature field on the page. Its signature replaces the text `blank`."""
    x, y, width, height = (measure * paper.k for measure in box)
    look = "q Q"
    if blank and (font := paper.current_font):
        size = paper.font_size_pt * min(1, box.width / paper.get_string_width(blank))
        look = f"BT /F{font.i} {size:.2f} Tf 0 4 Td {font.encode_text(blank)} ET"
    widget = PDFAnnotation(
        "Widget",
        *(x, paper.h_pt - y, width, height),
        field_type="Sig",
        title=name,
        appearance_stream=look.encode("latin-1"),
    )
    paper.pages[paper.page].add_annotation(widget)


def to_archival_pdf(paper: FPDF, official: Official) -> bytes:
    """Add the metadata and colour profile that PDF/A-1b needs, and return the file."""
    title = " ".join(clean_for_print(f"{official.kind} {official.title}").split())[:1000]
    author = " ".join(clean_for_print(official.council).split()) or MAKER
    created = localtime(official.made_at).isoformat(timespec="seconds")
    paper.set_title(title)
    paper.set_author(author)
    paper.set_creator(MAKER)
    paper.set_xmp_metadata(
        _XMP.format(title=escape(title), author=escape(author), maker=MAKER, made=created)
    )
    profile = PDFICCProfile(contents=builtin_srgb2014_bytes(), n=3, alternate="DeviceRGB")
    paper.add_output_intent(
        OutputIntentSubType.PDFA, "sRGB", dest_output_profile=profile, info="sRGB"
    )
    paper.pdf_version, paper.allow_images_transparency = "1.4", False
    return bytes(paper.output(output_producer_class=_Producer))


class _Producer(OutputProducer):
    """Extends fpdf2's writer with a form of signature fields, and with PDF/A's fonts."""

    _appearances: list[Any]

    def _add_annotation_appearance_streams(self) -> None:
        first = len(self.pdf_objs)
        super()._add_annotation_appearance_streams()
        self._appearances = self.pdf_objs[first:]

    def _add_fonts(self, *args: Any, **kwargs: Any) -> Any:
        """Let the fields use the fonts: fpdf2 gives an appearance no resources."""
        fonts = super()._add_fonts(*args, **kwargs)
        names = " ".join(f"/F{index} {font.ref}" for index, font in fonts.items())
        for appearance in self._appearances:
            appearance.resources = Raw(f"<< /Font << {names} >> >>")
        return fonts

    def _insert_resources(self, page_objs: Any) -> None:
        """Write the fonts as PDF/A requires, by switching on fpdf2's compliance mode meanwhile.

        If the mode stayed on, fpdf2 would drop the Info dictionary.
        """
        self.fpdf._compliance = DocumentCompliance.PDFA_1B
        super()._insert_resources(page_objs)
        self.fpdf._compliance = None

    def _finalize_catalog(self, catalog_obj: Any, *args: Any, **parts: Any) -> None:
        super()._finalize_catalog(catalog_obj, *args, **parts)
        widgets = PDFArray()
        for page in self.fpdf.pages.values():
            for widget in page.annots or ():
                widget.p = page
                widgets.append(widget)
        catalog_obj.acro_form = AcroForm(fields=widgets, sig_flags=APPEND_ONLY if widgets else 0)
