"""PDFs that hide a word in each of the usual ways, and all that can be got out of a PDF."""

from io import BytesIO

import pikepdf
import pypdfium2 as pdfium
from pikepdf import Dictionary, Name
from PIL import Image

SECRET = "zzhidden"
AREA = [65, 595, 200, 615]  # around the text of `line`
BOX = "65 595 135 20 re"
SCAN = "q 595 0 0 842 0 0 cm /Scan Do Q "


def line(text=SECRET, before="", x=70, y=600, size=14):
    return f"q {before} BT /F {size} Tf {x} {y} Td ({text}) Tj ET Q "


def build(*contents, edit=None, scan=None):
    """Return a PDF with the heading "Bao cao" on each page. Its pages share their resources."""
    with pikepdf.new() as pdf:
        layer = pdf.make_indirect(Dictionary(Type=Name.OCG, Name="draft"))
        resources = Dictionary(
            Font={"/F": Dictionary(Type=Name.Font, Subtype=Name.Type1, BaseFont=Name.Helvetica)},
            ExtGState={"/Clear": {"/ca": 0}, "/Half": {"/ca": 0.4}},
        )
        resources = pdf.make_indirect(resources)
        if any("/Off" in content for content in contents):
            pdf.Root.OCProperties = Dictionary(OCGs=[layer], D={"/OFF": [layer]})
            resources.Properties = Dictionary(Off=layer)
        if scan:
            form = {"Subtype": Name.Image, "ColorSpace": Name.DeviceGray, "BitsPerComponent": 8}
            image = pdf.make_stream(scan.tobytes(), Width=scan.width, Height=scan.height, **form)
            resources.XObject = Dictionary(Scan=image)
        for content in contents:
            page = pdf.add_blank_page(page_size=(595, 842))
            page.Resources = resources
            page.Contents = pdf.make_stream(f"{content} {line('Bao cao', y=760)}".encode())
        if edit:
            edit(pdf)
        pdf.save(saved := BytesIO())
    return saved.getvalue()


def picture_of(content, page=0, scale=1):
    with pdfium.PdfDocument(content) as document:
        return document[page].render(scale).to_pil().convert("L")


def annotate(subtype, **entries):
    def edit(pdf):
        own = {"Type": Name.Annot, "Subtype": Name(f"/{subtype}"), "Rect": AREA, **entries}
        page = pdf.pages[0].obj
        page.Annots = [*page.get("/Annots", ()), pdf.make_indirect(Dictionary(**own))]
        if subtype == "Widget":
            pdf.Root.AcroForm = Dictionary(Fields=[page.Annots[-1]])

    return edit


def set_author(pdf):
    pdf.docinfo.Author = SECRET


def attach(pdf):
    pdf.attachments["list.txt"] = SECRET.encode()


def sign(pdf):
    """Add the structure of a signature. Whether it is valid does not matter for cleaning."""
    value = pdf.make_indirect(Dictionary(Type=Name.Sig, ByteRange=[0, 1, 2, 3], Contents="00"))
    annotate("Widget", FT=Name.Sig, T="Chair", V=value, Rect=[400, 100, 500, 150])(pdf)


def all_of(*edits):
    return lambda pdf: [edit(pdf) for edit in edits]


def hiding_everywhere():
    edits = all_of(set_author, attach, annotate("Text", Contents=SECRET, Rect=[9, 9, 29, 29]))
    return build(f"{line()} {BOX} f", line(before="1 g"), line("Ket luan"), edit=edits)


def text_of(content):
    with pdfium.PdfDocument(content) as document:
        return " ".join(" ".join(page.get_textpage().get_text_range() for page in document).split())


def everything_in(content):
    """Return the file, its text, and each of its objects unpacked."""
    found = [content, text_of(content).encode()]
    with pikepdf.open(BytesIO(content)) as pdf:
        for one in pdf.objects:
            if isinstance(one, pikepdf.Stream) and one.get("/Subtype") != Name.Image:
                found.append(one.read_bytes())
            elif isinstance(one, Dictionary):
                found.append(one.to_json(dereference=True))
    return b"\n".join(found)


def images_in(content) -> list[Image.Image]:
    with pikepdf.open(BytesIO(content)) as pdf:
        streams = (one for one in pdf.objects if isinstance(one, pikepdf.Stream))
        images = (one for one in streams if one.get("/Subtype") == Name.Image)
        return [pikepdf.PdfImage(one).as_pil_image().convert("L") for one in images]


def lightest_in_area(image):
    """Return the lightest shade at the place of `line` on the picture of a whole page."""
    area = (round(side * image.width / 595) for side in (72, 842 - 608, 120, 842 - 600))
    return image.crop(tuple(area)).getextrema()[1]


def halves():
    """Return a picture whose left half is grey and whose right half has stripes."""
    picture = Image.new("RGB", (96, 96), "grey")
    for top in range(0, 96, 16):
        picture.paste("white", (56, top, 96, top + 8))
    return picture


def photo():
    """Return a phone's JPEG, with a position and the photographer's name."""
    exif = Image.Exif()
    exif[0x013B] = SECRET
    exif.get_ifd(0x8825).update({1: "N", 2: (21.0, 1.0, 42.5)})
    halves().save(content := BytesIO(), "JPEG", exif=exif, quality=90)
    return content.getvalue()


def with_photo(content=None, filter=Name.DCTDecode):
    """Return an edit that gives the pages the picture `/Photo`."""

    def edit(pdf):
        form = {"Subtype": Name.Image, "ColorSpace": Name.DeviceRGB, "BitsPerComponent": 8}
        image = pdf.make_stream(content or photo(), Width=96, Height=96, Filter=filter, **form)
        pdf.pages[0].Resources.XObject = Dictionary(Photo=image)

    return edit
