"""Removes from a PDF's pictures their cameras' notes and the parts that are cropped away.

A picture that is shown whole keeps every pixel.
"""

import re
import zlib
from collections import defaultdict
from collections.abc import Iterable, Iterator
from io import BytesIO
from typing import Any, NamedTuple

import pikepdf
from pikepdf import Dictionary, Name, Stream, StreamDecodeLevel
from pikepdf.models.image import UnsupportedImageTypeError
from PIL import Image

from office.kit.images import UNREADABLE
from office.kit.picture_metadata import JPEG, without_notes
from office.sessions.documents.rendering.cleaning import crops
from office.sessions.documents.rendering.cleaning.pdf_placements import (
    Placement,
    TooComplex,
    name_inline_pictures,
    placements_on,
)

_FILES = {"/DCTDecode": Name.DCTDecode, "/DCT": Name.DCTDecode, "/JPXDecode": Name.JPXDecode}
_FAXES = ("/CCITTFaxDecode", "/JBIG2Decode")
_MODES = {1: "L", 3: "RGB", 4: "CMYK"}
_TELLING_XMP = re.compile(rb"GPS|dc:(creator|description|title|subject)|photoshop:City|xmpGImg")
_UNDECODED = (*UNREADABLE, pikepdf.PdfError, pikepdf.DependencyError, UnsupportedImageTypeError)
MOST_PIXELS = 40_000_000  # a larger picture does not fit in memory with its masks


class CleanedPictures(NamedTuple):
    changed: bool
    hid_something: bool
    uncut: list[int]  # pages whose cropped pictures could not be edited


def clean_pictures(pdf: pikepdf.Pdf) -> CleanedPictures:
    name_inline_pictures(pdf)
    changed = hid_something = False
    for stream in [entry for entry in pdf.objects if isinstance(entry, Stream)]:
        if stream.get("/Subtype") == Name.Image and isinstance(
            xmp := stream.get("/Metadata"), Stream
        ):
            hid_something |= bool(_TELLING_XMP.search(xmp.read_bytes()))
            del stream["/Metadata"]
            changed = True
        if content := _embedded_file(stream):
            bare = without_notes(content, keep_orientation=False)  # PDF viewers ignore it
            hid_something |= bare.was_telling
            if bare.content != content:
                kind, parameters = _filters(stream)[-1]
                stream.write(bare.content, filter=_FILES[kind], decode_parms=parameters or None)
                changed = True
    was_cropped, uncut = _remove_cropped(pdf)
    return CleanedPictures(changed or was_cropped, hid_something or was_cropped, sorted(uncut))


def _remove_cropped(pdf: pikepdf.Pdf) -> tuple[bool, set[int]]:
    """Paint over what no page shows. Return whether there was any, and the pages that failed."""
    placed, uncut, was_cropped = defaultdict(list), set(), False
    for number, page in enumerate(pdf.pages, 1):
        try:
            for id, placement in _with_masks(placements_on(page)):
                placed[id].append((number, placement))
        except TooComplex, pikepdf.PdfError, ValueError, TypeError, IndexError:
            uncut.add(number)
    for id, uses in placed.items():
        view = _joined_view(placement for _, placement in uses)
        try:
            was_cropped |= view is not None and _paint_over(pdf.get_object(id), view)
        except _UNDECODED:
            was_cropped = True
            uncut.update(number for number, _ in uses)
    return was_cropped, uncut


def _with_masks(placements: Iterable[Placement]) -> Iterator[tuple[tuple[int, int], Placement]]:
    for placement in placements:
        parts = placement.picture, *map(placement.picture.get, ("/SMask", "/Mask"))
        yield from ((part.objgen, placement) for part in parts if isinstance(part, Stream))


def _joined_view(placements: Iterable[Placement]) -> Image.Image | None:
    """Return what some placements show of their picture together, or None if one shows it all."""
    view = None
    for placement in placements:
        if (part := placement.view()) is None:
            return None
        view = crops.joined(view, part)
    return view


def _paint_over(stream: Any, view: Image.Image) -> bool:
    """Paint over what a view does not show of a picture. Return False if nothing was there.

    Raise ValueError for one that cannot be written again.
    """
    if view.getextrema()[0]:
        return False
    width, height, file = int(stream.Width), int(stream.Height), _embedded_file(stream)
    if not 0 < width * height <= MOST_PIXELS:
        raise ValueError("too large to edit")
    if file.startswith(JPEG):
        with Image.open(BytesIO(file), formats=["JPEG"]) as photo:
            if is_painted := crops.paint_over(photo, view):
                stream.write(crops.encode_again(photo), filter=Name.DCTDecode)
        return is_painted
    if file or any(kind in _FAXES for kind, _ in _filters(stream)):
        picture = pikepdf.PdfImage(stream).as_pil_image()
        if crops.is_blank(picture, crops.unseen_part(view, picture.size)):
            return False
        raise ValueError("no encoder")
    samples = stream.read_bytes(StreamDecodeLevel.specialized)
    row = len(samples) // height
    # Samples of other sizes are edited byte by byte, whatever colours they stand for.
    mode = _MODES.get(row // width) if stream.get("/BitsPerComponent") == 8 else None
    picture = Image.frombytes(mode or "L", (width if mode else row, height), samples)
    if isinstance(space := stream.get("/ColorSpace"), pikepdf.Array) and space[0] == Name.Indexed:
        picture = picture.convert("P")  # near numbers are not near colours
        picture.putpalette(
            bytes(index * step % 256 for index in range(256) for step in (1, 41, 97))
        )
    if is_painted := crops.paint_over(picture, view):
        stream.write(zlib.compress(picture.tobytes()), filter=Name.FlateDecode)
    return is_painted


def _filters(stream: Any) -> list[tuple[str, Any]]:
    names, parameters = (
        list(entry) if isinstance(entry, pikepdf.Array) else [entry] * (entry is not None)
        for entry in (stream.get("/Filter"), stream.get("/DecodeParms"))
    )
    return list(zip(map(str, names), [*parameters, *[None] * len(names)], strict=False))


def _embedded_file(stream: Any) -> bytes:
    """Return the JPEG or JPEG 2000 file inside a stream's other filters, or nothing."""
    filters = _filters(stream)
    if not filters or filters[-1][0] not in _FILES:
        return b""
    content: bytes = stream.read_raw_bytes()
    if outer := filters[:-1]:
        with pikepdf.new() as scratch:
            wrapped = Stream(scratch, content)
            wrapped.Filter = [Name(name) for name, _ in outer]
            wrapped.DecodeParms = [
                Dictionary(dict(entry.items())) if entry else None for _, entry in outer
            ]
            content = wrapped.read_bytes(StreamDecodeLevel.specialized)
    # Viewers skip whatever stands before a JPEG.
    return content if filters[-1][0] == "/JPXDecode" else content[max(content.find(JPEG), 0) :]
