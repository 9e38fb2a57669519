"""Turns a page's annotations and form fields into text and ink, as a PDF reader shows them."""

import ctypes
import re
import unicodedata
from collections.abc import Callable
from contextlib import ExitStack, closing
from typing import Any

import pypdfium2 as pdfium
from pypdfium2 import raw

from office.sessions.documents.rendering.appearances import Appearances, Style, rect_of
from office.sessions.documents.rendering.layout import Box
from office.sessions.documents.rendering.stamps import has_stamp
from office.sessions.documents.rendering.text_layer import upright_matrix

MOST_ANNOTATIONS = 5000  # of one page
MOST_OPTIONS = 5000
_UNSEEN = raw.FPDF_ANNOT_FLAG_HIDDEN | raw.FPDF_ANNOT_FLAG_NOVIEW
_ICONS = (raw.FPDF_ANNOT_TEXT, raw.FPDF_ANNOT_FILEATTACHMENT)  # of what cleaning removes
_MARKS = {raw.FPDF_FORMFIELD_CHECKBOX: "☐☒", raw.FPDF_FORMFIELD_RADIOBUTTON: "○◉"}
_CHOICES = (raw.FPDF_FORMFIELD_COMBOBOX, raw.FPDF_FORMFIELD_LISTBOX)


def flatten(page: pdfium.PdfPage, index: int) -> list[Box]:
    """Draw a page's annotations into its content.

    Return the areas of its form fields, in points from the top left.
    """
    with ExitStack() as stack:
        shown = _visible_annotations(page, stack)
        if not shown:
            return []
        saved = [_appearance(annotation) for annotation in shown]
        form = _load_form(page, stack)
        appearances, fields = stack.enter_context(Appearances(page)), []
        for annotation, appearance in zip(shown, saved, strict=True):
            if raw.FPDFAnnot_GetSubtype(annotation) != raw.FPDF_ANNOT_WIDGET:
                _complete_note(annotation, appearance, appearances)
            elif _complete_field(form, annotation, appearance, appearances):
                fields.append(Box("", *upright_matrix(page).on_rect(*rect_of(annotation))))
        has_ink = any(map(_appearance, _visible_annotations(page, stack)))
    if has_ink:
        _add_appearances(page, index)
    return fields


def _add_appearances(page: pdfium.PdfPage, index: int) -> None:
    """Add one object to the page that holds the drawings of all its annotations.

    pdfium's own flattened page loses the boxes and resources that it inherits from the page tree,
    so only that object is taken from it.
    """
    box = page.get_bbox()
    page.set_mediabox(*box)
    page.set_cropbox(*box)
    if raw.FPDFPage_Flatten(page, raw.FLAT_NORMALDISPLAY) != raw.FLATTEN_SUCCESS:
        return
    with closing(page.pdf[index]) as flat:
        last = raw.FPDFPage_GetObject(flat, raw.FPDFPage_CountObjects(flat) - 1)
        is_form = raw.FPDFPageObj_GetType(last) == raw.FPDF_PAGEOBJ_FORM
        if is_form and raw.FPDFPage_RemoveObject(flat, last):
            raw.FPDFPage_InsertObject(page, last)


def _visible_annotations(page: pdfium.PdfPage, stack: ExitStack) -> list[Any]:
    """Return the annotations to draw, which excludes links.

    Mark icons and unseen ones as hidden.
    """
    shown = []
    for index in range(min(raw.FPDFPage_GetAnnotCount(page), MOST_ANNOTATIONS)):
        annotation = raw.FPDFPage_GetAnnot(page, index)
        stack.callback(raw.FPDFPage_CloseAnnot, annotation)
        is_icon = raw.FPDFAnnot_GetSubtype(annotation) in _ICONS
        if is_icon or raw.FPDFAnnot_GetFlags(annotation) & _UNSEEN:  # flattening ignores NoView
            raw.FPDFAnnot_SetFlags(annotation, raw.FPDF_ANNOT_FLAG_HIDDEN)
        elif annotation and raw.FPDFAnnot_GetSubtype(annotation) != raw.FPDF_ANNOT_LINK:
            shown.append(annotation)
    return shown


def _load_form(page: pdfium.PdfPage, stack: ExitStack) -> Any:
    """Let pdfium generate missing appearances, and those of all fields under NeedAppearances."""
    config = raw.FPDF_FORMFILLINFO(version=2)
    form = raw.FPDFDOC_InitFormFillEnvironment(page.pdf, config)
    # pdfium uses `config` until the exit.
    stack.callback(lambda _: raw.FPDFDOC_ExitFormFillEnvironment(form), config)
    raw.FORM_OnAfterLoadPage(page, form)
    stack.callback(raw.FORM_OnBeforeClosePage, page, form)
    return form


def _complete_note(annotation: Any, saved: str, appearances: Appearances) -> None:
    """Write a note's or stamp's text anew if it is a secrecy stamp, or a note without an
    appearance.
    """
    subtype, text = raw.FPDFAnnot_GetSubtype(annotation), _entry(annotation, b"Contents")
    if subtype not in (raw.FPDF_ANNOT_FREETEXT, raw.FPDF_ANNOT_STAMP):
        return
    if has_stamp([[Box(text, 0, 0, 1, 1)]]):  # its own font may lack the accents
        appearances.write(annotation, text, Style())
    elif subtype == raw.FPDF_ANNOT_FREETEXT and not saved:
        appearances.write(annotation, text, Style(multiline=True))


def _complete_field(form: Any, widget: Any, saved: str, appearances: Appearances) -> bool:
    """Draw a field's value where needed; return False for a signature or a push button."""
    kind = raw.FPDFAnnot_GetFormFieldType(form, widget)
    if kind in _MARKS:
        # Its own tick is a drawing or a dingbat, which says nothing in the page's text.
        keys = (b"AS", b"V") if kind == raw.FPDF_FORMFIELD_CHECKBOX else (b"AS",)
        checked = any(_entry(widget, key) not in ("", "Off") for key in keys)
        appearances.write(widget, _MARKS[kind][checked], Style(18, "signs", align=0.5))
        return True
    if kind not in (raw.FPDF_FORMFIELD_TEXTFIELD, *_CHOICES):
        return False
    current = _appearance(widget)
    is_saved = current == saved and re.search(r"(Tj|TJ|Do)\b", saved)
    if not is_saved and (value := _value(form, widget, kind)):
        # pdfium's fonts lack Vietnamese letters, so only its border and background are kept.
        appearances.draw_frame(widget, current)
        appearances.write(widget, value, _style(form, widget))
    return True


def _value(form: Any, widget: Any, kind: int) -> str:
    """Return the text that a form field shows. A password is shown as asterisks."""
    value = _string(raw.FPDFAnnot_GetFormFieldValue, form, widget)
    if kind in _CHOICES:
        labels = [
            _string(raw.FPDFAnnot_GetOptionLabel, form, widget, index)
            for index in range(min(raw.FPDFAnnot_GetOptionCount(form, widget), MOST_OPTIONS))
            if raw.FPDFAnnot_IsOptionSelected(form, widget, index)
        ]
        return ", ".join(labels) or value
    is_password = raw.FPDFAnnot_GetFormFieldFlags(form, widget) & raw.FPDF_FORMFLAG_TEXT_PASSWORD
    return "*" * len(value) if is_password else value


def _style(form: Any, widget: Any) -> Style:
    size, quadding = ctypes.c_float(), ctypes.c_float()
    red, green, blue = ctypes.c_uint(), ctypes.c_uint(), ctypes.c_uint()
    raw.FPDFAnnot_GetFontSize(form, widget, size)
    raw.FPDFAnnot_GetNumberValue(widget, b"Q", quadding)
    raw.FPDFAnnot_GetFontColor(form, widget, red, green, blue)
    flags = raw.FPDFAnnot_GetFormFieldFlags(form, widget)
    return Style(
        size=size.value if size.value > 0 else Style().size,
        colour=(red.value, green.value, blue.value),
        align=min(max(quadding.value / 2, 0), 1),
        multiline=bool(flags & raw.FPDF_FORMFLAG_TEXT_MULTILINE),
    )


def _appearance(annotation: Any) -> str:
    return _string(raw.FPDFAnnot_GetAP, annotation, raw.FPDF_ANNOT_APPEARANCEMODE_NORMAL)


def _entry(annotation: Any, key: bytes) -> str:
    return _string(raw.FPDFAnnot_GetStringValue, annotation, key)


def _string(getter: Callable[..., int], *args: object) -> str:
    size = getter(*args, None, 0)
    buffer = (raw.FPDF_WCHAR * (size // 2))()
    getter(*args, buffer, size)
    return unicodedata.normalize("NFC", bytes(buffer)[:-2].decode("utf-16-le", "replace"))
