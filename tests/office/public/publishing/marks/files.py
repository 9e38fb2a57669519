"""A photo with marks in its metadata: loose, and inside a PDF and a Word file."""

from io import BytesIO
from random import Random

import docx
import pikepdf
from PIL import ExifTags, Image

from tests.office.public.publishing.marked import Scene
from tests.office.public.publishing.marks.planting import mark
from tests.office.sessions.documents.redaction.files import build, line

SIDE = 400


def marked_file(road: str, suffix: str, scene: Scene = Scene.OPEN) -> tuple[str, bytes]:
    """Return a file's name and content. Its fields are named like `evidence.pdf:gps`."""
    marks = {
        part: mark(f"{road}.{suffix}:{part}", scene)
        for part in ("name", "text", "author", "gps", "artist", "xmp", "comment")
    }
    photo = _photo(marks)
    content = {"pdf": _pdf, "docx": _word}[suffix](photo, marks) if suffix != "jpg" else photo
    return f"anh-{marks['name']}.{suffix}", content


def _photo(marks: dict[str, str]) -> bytes:
    exif = Image.Exif()
    exif[ExifTags.Base.Artist] = marks["artist"]
    place = {ExifTags.GPS.GPSLatitude: (21.0, 1.0, 42.5), ExifTags.GPS.GPSMapDatum: marks["gps"]}
    exif[ExifTags.IFD.GPSInfo] = place
    xmp = f'<x:xmpmeta xmlns:x="adobe:ns:meta/">{marks["xmp"]}</x:xmpmeta>'.encode()
    picture = Image.frombytes("RGB", (4, 4), Random(marks["name"]).randbytes(48))
    picture = picture.resize((SIDE, SIDE))
    picture.save(jpeg := BytesIO(), "JPEG", exif=exif, xmp=xmp, comment=marks["comment"])
    return jpeg.getvalue()


def _pdf(photo: bytes, marks: dict[str, str]) -> bytes:
    def add_photo(pdf: pikepdf.Pdf) -> None:
        name = pikepdf.Name
        form = {"Subtype": name.Image, "ColorSpace": name.DeviceRGB, "Filter": name.DCTDecode}
        image = pdf.make_stream(photo, Width=SIDE, Height=SIDE, BitsPerComponent=8, **form)
        pdf.pages[0].Resources.XObject = pikepdf.Dictionary(Photo=image)
        pdf.docinfo.Author = marks["author"]

    words = line(f"Bao cao ve nha o cua cac ho ngheo trong xa {marks['text']}")
    return build(f"q 200 0 0 200 70 300 cm /Photo Do Q {words}", edit=add_photo)


def _word(photo: bytes, marks: dict[str, str]) -> bytes:
    document = docx.Document()
    document.core_properties.author = marks["author"]
    document.add_paragraph(f"Báo cáo về nhà ở {marks['text']}")
    document.add_picture(BytesIO(photo))
    document.save(saved := BytesIO())
    return saved.getvalue()
