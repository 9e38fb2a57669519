"""Removes notes and cropped-away parts from the pictures of a Word, Excel, PowerPoint or ODF file.

A crop is the share of a picture that is cut off at its left, top, right and bottom.
"""

import posixpath
import re
from collections import defaultdict
from collections.abc import Iterator
from io import BytesIO
from urllib.parse import unquote
from zipfile import ZipFile

from PIL import Image, ImageDraw

from office.kit.images import crop_of, open_image
from office.kit.picture_metadata import without_notes
from office.sessions.documents.rendering.cleaning import crops
from office.sessions.documents.rendering.cleaning.archive import Archive, Element, local_name
from office.sessions.documents.rendering.cleaning.package_text import remove_properties

type Crop = tuple[float, ...]

WHOLE = (0.0, 0.0, 0.0, 0.0)
_OTHER_FORMATS = re.compile(rb"II\*\0|MM\0\*|RIFF.{4}WEBP|GIF8.*(!\xfe|XMP Data)", re.DOTALL)
_INCHES = {"in": 1, "cm": 1 / 2.54, "mm": 1 / 25.4, "pt": 1 / 72, "pc": 1 / 6, "px": 1 / 96}
_SIGNATURES = r"_xmlsignatures/.*|META-INF/documentsignatures\.xml"


def is_signed_package(content: bytes) -> bool:
    with ZipFile(BytesIO(content)) as package:
        return bool(Archive(package).names(_SIGNATURES))


def with_clean_pictures(content: bytes, *, is_embedded: bool = False) -> bytes:
    """Return a zipped office file with clean pictures and no authors, or else the same bytes."""
    with ZipFile(BytesIO(content)) as package:
        archive, shown = Archive(package), defaultdict(list)
        for name, crop in (*_open_xml_crops(archive), *_odf_crops(archive)):
            shown[name].append(crop)
        for name in archive.names(r".*(?<!\.xml)(?<!\.rels)(?<!/)"):
            part = archive.read(name)
            if not is_embedded and name.endswith((".docx", ".xlsx", ".pptx")):
                cleaned = with_clean_pictures(part, is_embedded=True)
            else:
                cleaned = _clean(part, shown[name])
            if cleaned != part:
                archive.replaced[name] = cleaned
        if not archive.names(_SIGNATURES):  # a name alone is no reason to break a signature
            remove_properties(archive)
        return archive.repack() if archive.replaced or archive.changed else content


def _clean(content: bytes, uses: list[Crop]) -> bytes:
    is_cropped = bool(uses) and all(max(crop) > 0 for crop in uses)
    is_other = bool(_OTHER_FORMATS.match(content))
    if is_other or (is_cropped and _is_raster(content)):
        with open_image(BytesIO(content), "TIFF") as picture:
            is_painted = is_cropped and crops.paint_over(picture, _view(uses, picture))
            if is_painted or is_other:
                return crops.encode_again(picture)
    bare = without_notes(content)
    return bare.content if bare.was_telling else content


def _is_raster(content: bytes) -> bool:
    return content.startswith((b"\xff\xd8", b"\x89PNG", b"GIF8", b"BM"))


def _view(uses: list[Crop], picture: Image.Image) -> Image.Image:
    side = crops.VIEW_SIDE
    view = Image.new("L", (side, side))
    for left, top, right, bottom in uses:
        if left + right < 1 and top + bottom < 1:
            box = left * side, top * side, (1 - right) * side, (1 - bottom) * side
            ImageDraw.Draw(view).rectangle(box, 255)
    # A crop is of the picture as it is shown, which its camera may have stored turned.
    turns = Image.Transpose
    back = {
        2: turns.FLIP_LEFT_RIGHT,
        3: turns.ROTATE_180,
        4: turns.FLIP_TOP_BOTTOM,
        5: turns.TRANSPOSE,
        6: turns.ROTATE_90,
        7: turns.TRANSVERSE,
        8: turns.ROTATE_270,
    }.get(picture.getexif().get(0x0112, 1))
    return view if back is None else view.transpose(back)


def _open_xml_crops(archive: Archive) -> Iterator[tuple[str, Crop]]:
    if not archive.contains(r".*\.(xml|vml)", r"srcRect [ltrb]|crop(left|top|right|bottom)"):
        return
    for name, links in archive.trees(r"(.*/)?_rels/.+\.rels", "/image"):
        folder, _, file = name.removesuffix(".rels").rpartition("_rels/")
        targets = {
            link.get("Id"): posixpath.normpath(
                posixpath.join("/", folder, unquote(link.get("Target", "")))
            ).lstrip("/")
            for link in links
        }
        for _, root in archive.trees(re.escape(folder + file)):
            yield from (
                (targets[id], _crop_at(element))
                for element in root.iter("{*}*")
                for key, id in element.attrib.items()
                if id in targets and key.endswith(("}embed", "}id", "}relid"))
            )


def _crop_at(element: Element) -> Crop:
    """Return the crop of the picture that an element refers to, in DrawingML or the older VML."""
    if local_name(element) == "blip":
        return crop_of(element.getparent().find("{*}srcRect"))
    values = (element.get(f"crop{side}", "0") for side in ("left", "top", "right", "bottom"))
    return tuple(
        float(value[:-1]) / 65536 if value[-1] == "f" else float(value) for value in values
    )


def _odf_crops(archive: Archive) -> Iterator[tuple[str, Crop]]:
    parts = r"(content|styles)\.xml"
    if not archive.contains(parts, ":clip="):
        return
    for _, root in archive.trees(parts):
        clips = {
            _value(style, "name"): clip
            for style in root.iter("{*}style")
            for properties in style.iter("{*}graphic-properties")
            if (clip := _value(properties, "clip"))
        }
        for element in root.iter("{*}image", "{*}fill-image", "{*}background-image"):
            name = _value(element, "href").removeprefix("./")
            clip = clips.get(_value(element.getparent(), "style-name"), "")
            lengths = re.findall(r"(-?[\d.]+)([a-z]*)", clip)
            is_cropped = len(lengths) == 4 and archive.names(re.escape(name))
            yield name, _odf_crop(archive.read(name), lengths) if is_cropped else WHOLE


def _odf_crop(content: bytes, lengths: list[tuple[str, str]]) -> Crop:
    """Return the crop for lengths that are measured on the picture at its own resolution."""
    top, right, bottom, left = (float(size) * _INCHES.get(unit, 0) for size, unit in lengths)
    if not (_is_raster(content) or _OTHER_FORMATS.match(content)):
        return WHOLE
    with open_image(BytesIO(content), "TIFF") as picture:
        dots = (float(value) if value > 1 else 96 for value in picture.info.get("dpi", (96, 96)))
        width, height = (side / dpi for side, dpi in zip(picture.size, dots, strict=True))
        if picture.getexif().get(0x0112, 1) > 4:
            width, height = height, width
    return left / width, top / height, right / width, bottom / height


def _value(element: Element, name: str) -> str:
    return next((str(value) for key, value in element.items() if key.endswith(f"}}{name}")), "")
