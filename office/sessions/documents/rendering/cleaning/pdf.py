"""Writes a copy of a PDF without what its pages do not show."""

import mmap
import re
from collections.abc import Iterator
from contextlib import closing
from io import BytesIO
from typing import IO, Any, BinaryIO, cast

import pikepdf
import pypdfium2 as pdfium
from pikepdf import Dictionary, Name, Stream, sanitize

from office.sessions.documents.content import Findings, Hidden
from office.sessions.documents.rendering.cleaning.pdf_pictures import clean_pictures
from office.sessions.documents.rendering.cleaning.pdf_placements import (
    annotations_of,
    appearance_of,
    is_signature,
)

_COMMENTS = ("/Text", "/Caret", "/Sound")
_SHOW_THEIR_CONTENTS = ("/FreeText", "/Link", "/Widget", "/Popup", "/FileAttachment")
_NOT_SHOWN = 2 | 32  # an annotation's flags Hidden and NoView
_HARMLESS_PROPERTIES = ("/Producer", "/CreationDate", "/ModDate", "/Trapped")
_PRIVATE_KEYS = ("/Metadata", "/PieceInfo", "/Thumb", "/Alternates", "/OPI", "/XFA")
_PAGE_KEYS = ("/Contents", "/Resources", "/MediaBox")
_EXACT_TEXT = "/XXExactText"  # marks a replaced page whose invisible words lie on their print
_XMP_AUTHOR = re.compile(rb"<dc:creator[^>]*>(\s*<rdf:\w+[^>]*>)*\s*[^<\s]|pdf:Author")
OWN_CREATOR = "Nghị Trường"  # the author of our own papers is the council


class Cleaner:
    """Makes a cleaned copy of a PDF. Call `strip`, replace the pages that hide something, then
    `save`.
    """

    def __init__(self, file: IO[bytes]) -> None:
        self._file, self._pdf = file, _open(file)
        self._streams = _count_streams(self._pdf)
        self._sources: list[pikepdf.Pdf] = []  # what is copied from them is read on saving
        self._kinds: set[Hidden] = set()
        self._has_signatures = True  # until they have become drawings
        self._is_changed = "/Prev" in self._pdf.trailer

    def strip(self) -> Findings:
        """Remove properties, comments, attachments, scripts, deleted pages and what pictures hide,
        and return what was found.
        """
        pdf, pages = self._pdf, dict(enumerate(self._pdf.pages, 1))
        pictures = clean_pictures(pdf)
        self._is_changed |= pictures.changed
        if pictures.hid_something:
            self._kinds.add(Hidden.PICTURES)
        objects = [entry for entry in pdf.objects if isinstance(entry, Dictionary | Stream)]
        values = (entry.get("/V") for entry in objects)
        signed = any(isinstance(value, Dictionary) and "/ByteRange" in value for value in values)
        if pdf.attachments or any("/EF" in entry for entry in objects):
            self._kinds.add(Hidden.ATTACHMENTS)
        if self._is_changed and _has_replaced_text(self._file):
            self._kinds.add(Hidden.REVISIONS)
        layers = _layers_switched_off(pdf)
        hiding = [n for n, page in pages.items() if _hides_field_or_layer(page.obj, layers)]
        with_fields = [
            n
            for n, page in pages.items()
            if any(
                _is_field(entry) and not is_signature(entry) for entry in annotations_of(page.obj)
            )
        ]
        redrawn = bool(pdf.Root.get("/AcroForm", Dictionary()).get("/NeedAppearances"))
        undrawn = [n for n in with_fields if _has_undrawn_value(pages[n].obj, redrawn)]
        self._strip_properties(objects)
        for page in pdf.pages:
            self._strip_comments(page.obj)
        sanitize.remove_attachments(pdf)
        sanitize.remove_collection(pdf)
        sanitize.remove_javascript(pdf)
        sanitize.remove_multimedia(pdf)
        self._empty_deleted_pages(objects)
        return Findings(
            sorted(self._kinds), signed, hiding, with_fields, [*undrawn, *pictures.uncut]
        )

    def has_exact_text(self, number: int) -> bool:
        """Return whether a page was replaced earlier, with invisible words exactly over their
        print.
        """
        return _EXACT_TEXT in self._pdf.pages[number - 1].obj

    def replace_page(self, number: int, content: bytes, exact_text: bool) -> None:
        """Put a one-page PDF in a page's place. The caller replaces all pages with fields too."""
        pdf = self._pdf
        pdf.pages.append(self._first_page(content))
        page, new = pdf.pages[number - 1].obj, pdf.pages[-1].obj
        for key in set(page.keys()) - {"/Type", "/Parent"}:
            del page[key]
        for key in _PAGE_KEYS:
            page[key] = new[key]
        if exact_text:
            page[_EXACT_TEXT] = True
        del pdf.pages[-1]
        self._keep_only_pages()

    def mark_as_copy(self) -> None:
        from office.sessions.documents.rendering.picture_pages import MARK_HEIGHT, copy_mark

        self._keep_only_pages()
        mark = self._pdf.copy_foreign(self._first_page(copy_mark()).as_form_xobject())
        for page in self._pdf.pages:
            box = pikepdf.Rectangle(page.cropbox)
            top_edge = {
                90: (box.llx, box.lly, box.llx + MARK_HEIGHT, box.ury),
                180: (box.llx, box.lly, box.urx, box.lly + MARK_HEIGHT),
                270: (box.urx - MARK_HEIGHT, box.lly, box.urx, box.ury),
            }.get(int(page.obj.get("/Rotate", 0)) % 360)
            upright = box.llx, box.ury - MARK_HEIGHT, box.urx, box.ury
            page.add_overlay(mark, pikepdf.Rectangle(*top_edge or upright))

    def save(self, target: IO[bytes]) -> bool:
        """Write the copy, and say whether it lacks anything that the original has."""
        self._pdf.remove_unreferenced_resources()  # pages often share one list of all pictures
        with open(target.fileno(), "wb", closefd=False) as buffered:
            self._pdf.save(buffered, deterministic_id=True, fix_metadata_version=False)
        if self._is_changed or self._kinds:
            return True
        with _open(target) as copy:
            return _count_streams(copy) != self._streams

    def _first_page(self, content: bytes) -> pikepdf.Page:
        """Open a PDF from bytes and return its first page. The PDF stays open for `save`."""
        self._sources.append(pikepdf.open(BytesIO(content)))
        return self._sources[-1].pages[0]

    def _keep_only_pages(self) -> None:
        """Remove bookmarks, tags, names and form values, which may repeat a replaced
        page's text.
        """
        root, self._is_changed = self._pdf.Root, True
        if self._has_signatures:
            self._has_signatures = False
            for page in self._pdf.pages:
                _draw_signatures(page)
        self._remove(root, *set(root.keys()) - {"/Type", "/Pages", "/Lang", "/OCProperties"})

    def _strip_properties(self, objects: list[Any]) -> None:
        """Remove the author and other metadata, unless this program made the file."""
        info, xmp = self._pdf.docinfo, self._pdf.Root.get("/Metadata")
        if str(info.get("/Creator", "")) == OWN_CREATOR:
            return
        in_xmp = isinstance(xmp, Stream) and _XMP_AUTHOR.search(xmp.read_bytes())
        if str(info.get("/Author", "")).strip() or in_xmp:
            self._kinds.add(Hidden.AUTHOR)
        self._remove(info, *set(info.keys()).difference(_HARMLESS_PROPERTIES))
        for entry in (*objects, self._pdf.Root.get("/AcroForm", Dictionary())):
            self._remove(entry, *_PRIVATE_KEYS)

    def _strip_comments(self, page: Any) -> None:
        """Remove a page's comments.

        What is drawn on the page stays, without its note and author.
        """
        annotations, kept = annotations_of(page), []
        for annotation in annotations:
            kind = str(annotation.get("/Subtype"))
            has_hiding_flag = int(annotation.get("/F", 0)) & _NOT_SHOWN
            is_unseen = has_hiding_flag and kind not in ("/Widget", "/Popup")
            has_note = (
                kind not in _SHOW_THEIR_CONTENTS and str(annotation.get("/Contents", "")).strip()
            )
            if kind == "/FileAttachment":
                self._kinds.add(Hidden.ATTACHMENTS)
            elif kind in _COMMENTS or is_unseen or has_note:
                self._kinds.add(Hidden.COMMENTS)
            if is_unseen or kind in (*_COMMENTS, "/Popup", "/FileAttachment"):
                # Emptied, because tags and replies may still refer to it.
                self._remove(annotation, *annotation.keys())
                continue
            if kind not in ("/Widget", "/Link"):
                self._remove(annotation, "/T", "/Subj", "/Popup", "/IRT", "/RC")
            if has_note:
                self._remove(annotation, "/Contents")
            kept.append(annotation)
        if len(kept) < len(annotations):
            page.Annots = pikepdf.Array(kept)

    def _empty_deleted_pages(self, objects: list[Any]) -> None:
        shown = {page.obj.objgen for page in self._pdf.pages}
        for entry in objects:
            if entry.get("/Type") == Name.Page and entry.objgen not in shown:
                self._remove(entry, "/Contents", "/Resources", "/Annots")

    def _remove(self, dictionary: Any, *keys: str) -> None:
        for key in keys:
            if key in dictionary:
                del dictionary[key]
                self._is_changed = True


def _draw_signatures(page: pikepdf.Page) -> None:
    """Replace a page's signature fields by drawings of what they show."""
    annotations = annotations_of(page.obj)
    if not any(map(is_signature, annotations)):
        return
    page.obj.Annots = pikepdf.Array([entry for entry in annotations if not is_signature(entry)])
    commands = [b"\nQ"]
    for field in filter(is_signature, annotations):
        if (drawn := appearance_of(field)) and not int(field.get("/F", 0)) & _NOT_SHOWN:
            form, matrix = drawn
            form.Subtype = Name.Form
            name = Name(f"/Signature{form.objgen[0]}")
            page.add_resource(form, Name.XObject, name)
            commands.append(b"q %s cm %s Do Q" % (matrix.encode(), name.unparse()))
        for key in list(field.keys()):  # tags may still refer to it
            del field[key]
    page.contents_add(b"q\n", prepend=True)
    page.contents_add(b" ".join(commands))


def _open(file: IO[bytes]) -> pikepdf.Pdf:
    try:
        return pikepdf.open(cast("BinaryIO", file), access_mode=pikepdf.AccessMode.mmap)
    except pikepdf.PdfError:  # pdfium, which has drawn the pages, forgives more
        with pdfium.PdfDocument(file) as document:
            document.save(repaired := BytesIO())
        return pikepdf.open(repaired)


def _count_streams(pdf: pikepdf.Pdf) -> int:
    """Count a PDF's streams, without those that only pack its objects or cross-references."""
    streams = (entry for entry in pdf.objects if isinstance(entry, Stream))
    return sum(stream.get("/Type") not in (Name.ObjStm, Name.XRef) for stream in streams)


def _is_field(annotation: Any) -> bool:
    return bool(annotation.get("/Subtype") == Name.Widget)


def _typed_value(field: Any) -> str:
    value = field.get("/V", field.get("/Parent", {}).get("/V"))
    return str(value) if isinstance(value, pikepdf.String) else ""


def _has_undrawn_value(page: Any, redrawn: bool) -> bool:
    """Return whether a reader would draw a field's non-ASCII value itself, and so lose letters."""
    fields = (
        annotation for annotation in annotations_of(page) if redrawn or "/AP" not in annotation
    )
    return not all(_typed_value(field).isascii() for field in fields if _is_field(field))


def _layers_switched_off(pdf: Any) -> set[tuple[int, int]]:
    return {
        entry.objgen
        for entry in pdf.Root.get("/OCProperties", {}).get("/D", {}).get("/OFF", ())
        if entry
    }


def _hides_field_or_layer(page: Any, layers: set[tuple[int, int]]) -> bool:
    """Return whether a page has a hidden field with a value, or uses one of these layers."""
    fields = filter(_is_field, annotations_of(page))
    if any(int(field.get("/F", 0)) & _NOT_SHOWN and _typed_value(field) for field in fields):
        return True
    if not layers:
        return False
    resources = page.get("/Resources", {})
    used = [resource for _, resource in resources.get("/Properties", {}).items()]
    used += [resource.get("/OC") for _, resource in resources.get("/XObject", {}).items()]
    return any(isinstance(entry, Dictionary) and entry.objgen in layers for entry in used)


def _has_replaced_text(file: IO[bytes]) -> bool:
    """Return whether the file's first revision has words that its last one lacks.

    Editors append their changes, so the first revision is still at the beginning.
    """
    with mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as content:
        end = content.find(b"%%EOF")
        if b"/Linearized" in content[:1024]:  # its first page has an end mark of its own
            end = content.find(b"%%EOF", end + 1)
        if end < 0 or content.find(b"%%EOF", end + 1) < 0:
            return False
        first = content[: end + 5]
    try:
        earlier, now = set(_words(first)), set(_words(file))
    except pdfium.PdfiumError:
        return False
    # A number stamped into a blank may join the word beside it.
    joined = " ".join(now - earlier)
    return any(word not in joined for word in earlier - now)


def _words(file: IO[bytes] | bytes) -> Iterator[str]:
    with pdfium.PdfDocument(file) as document:
        for number in range(len(document)):
            with closing(document[number]) as page:
                yield from re.findall(r"\w+", page.get_textpage().get_text_range())
