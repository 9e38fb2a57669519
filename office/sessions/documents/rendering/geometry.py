"""The objects of a PDF page, and their bounds in the file's own coordinates.

A form here is a form XObject, a nested group of objects, not a form that is filled in.
"""

import ctypes
from collections.abc import Iterator
from typing import NamedTuple

import pypdfium2 as pdfium
from pypdfium2 import raw

Rect = tuple[float, float, float, float]  # left, bottom, right, top, as in the file


class Part(NamedTuple):
    """An object of the page, with its bounds through the forms that hold it."""

    object: pdfium.PdfObject
    rect: Rect


def annotation_areas(page: pdfium.PdfPage, subtype: int) -> Iterator[Rect]:
    for number in range(raw.FPDFPage_GetAnnotCount(page)):
        annotation, rect = raw.FPDFPage_GetAnnot(page, number), raw.FS_RECTF()
        is_wanted = raw.FPDFAnnot_GetSubtype(annotation) == subtype
        raw.FPDFAnnot_GetRect(annotation, rect)
        raw.FPDFPage_CloseAnnot(annotation)
        if is_wanted:
            yield pdfium.PdfMatrix().on_rect(rect.left, rect.bottom, rect.right, rect.top)


def draw_bar(page: pdfium.PdfPage, rect: Rect) -> None:
    left, bottom, right, top = rect
    bar = raw.FPDFPageObj_CreateNewRect(left, bottom, right - left, top - bottom)
    raw.FPDFPageObj_SetFillColor(bar, 0, 0, 0, 255)
    raw.FPDFPath_SetDrawMode(bar, raw.FPDF_FILLMODE_WINDING, False)
    raw.FPDFPage_InsertObject(page, bar)


def parts_of(page: pdfium.PdfPage) -> Iterator[Part]:
    for object in page.get_objects(max_depth=40):
        if object.type == raw.FPDF_PAGEOBJ_FORM:
            continue
        rect, form = object.get_bounds(), object.container
        while form is not None:
            rect, form = form.get_matrix().on_rect(*rect), form.container
        yield Part(object, rect)


def clipped_bounds(part: Part) -> Rect:
    object, rect = part.object, part.object.get_bounds()
    x, y = ctypes.c_float(), ctypes.c_float()
    while True:
        clip = raw.FPDFPageObj_GetClipPath(object.raw)
        for path in range(raw.FPDFClipPath_CountPaths(clip)):
            xs, ys = [], []
            for number in range(raw.FPDFClipPath_CountPathSegments(clip, path)):
                raw.FPDFPathSegment_GetPoint(
                    raw.FPDFClipPath_GetPathSegment(clip, path, number), x, y
                )
                xs.append(x.value)
                ys.append(y.value)
            rect = intersection(rect, (min(xs), min(ys), max(xs), max(ys))) if xs else rect
        if object.container is None or not area_of(rect):
            return rect[0], rect[1], rect[2], rect[3]
        object = object.container
        rect = object.get_matrix().on_rect(*rect)


def overflows(text: Part) -> bool:
    """Return whether a text runs out of its cell, with its beginning or end still shown."""
    return 0 < share_within(text.rect, clipped_bounds(text)) < 0.99


def is_unpainted(text: pdfium.PdfObject) -> bool:
    """Return whether a text object draws nothing: it is invisible, only a clip, or transparent."""
    mode = raw.FPDFTextObj_GetTextRenderMode(text.raw)
    if mode in (raw.FPDF_TEXTRENDERMODE_INVISIBLE, raw.FPDF_TEXTRENDERMODE_CLIP):
        return True
    colour, alpha = ctypes.c_uint(), ctypes.c_uint(255)
    raw.FPDFPageObj_GetFillColor(text.raw, colour, colour, colour, alpha)
    return mode == raw.FPDF_TEXTRENDERMODE_FILL and not alpha.value


def intersection(first: Rect, other: Rect) -> Rect:
    left, bottom = max(first[0], other[0]), max(first[1], other[1])
    return left, bottom, min(first[2], other[2]), min(first[3], other[3])


def area_of(rect: Rect) -> float:
    return max(rect[2] - rect[0], 0) * max(rect[3] - rect[1], 0)


def share_within(rect: Rect, within: Rect) -> float:
    """Return which share of `rect` lies inside `within`, from 0 to 1."""
    return area_of(intersection(rect, within)) / (area_of(rect) or 1)
