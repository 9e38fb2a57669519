"""What `test_word_stamps.py` shares with other tests."""

from docx.oxml import parse_xml

from tests.office.sessions.documents.pipeline.unclean import (
    BY,
    VANISH,
    cell,
    paragraph,
    run,
    table,
    to_bytes,
    word_document,
)

CAPS = "<w:caps/>"
LINE = "Điều 1. Hội đồng nhân dân quyết định."


def watermark(text, font="Times New Roman"):
    """Return the run that Word's Design > Watermark puts into a header."""
    return (
        '<w:r><w:pict xmlns:v="urn:schemas-microsoft-com:vml">'
        '<v:shapetype id="_x0000_t136" coordsize="21600,21600" o:spt="136"'
        ' xmlns:o="urn:schemas-microsoft-com:office:office"><v:path textpathok="t"/>'
        '<v:textpath on="t" fitshape="t"/></v:shapetype>'
        '<v:shape id="PowerPlusWaterMarkObject1" type="#_x0000_t136" fillcolor="silver" stroked="f"'
        ' style="position:absolute;width:400pt;height:100pt;rotation:315;z-index:-1">'
        f'<v:textpath style="font-family:&quot;{font}&quot;;font-size:1pt" string="{text}"/>'
        "</v:shape></w:pict></w:r>"
    )


def text_box(content):
    return f"<w:r><w:pict><w:txbxContent>{paragraph(content)}</w:txbxContent></w:pict></w:r>"


def warped(text):
    return (
        '<w:r><w:drawing><s:wsp xmlns:s="urn:shapes">'
        f"<w:txbxContent>{paragraph(run(text))}</w:txbxContent>"
        '<s:bodyPr><s:prstTxWarp prst="textArchUp"/></s:bodyPr></s:wsp></w:drawing></w:r>'
    )


def paper(*blocks, header=""):
    document = word_document(*blocks, paragraph(run(LINE)))
    document.styles.add_style("Stamp", 1).font.all_caps = True
    document.sections[0].header._element.append(parse_xml(paragraph(header)))
    return to_bytes(document)


WATERMARKED = {
    "watermark": lambda: paper(header=watermark("TUYỆT MẬT")),
    "small letters": lambda: paper(header=watermark("Tối mật")),
    "no accents": lambda: paper(header=watermark("TUYET MAT")),
    "loose accents": lambda: paper(header=watermark("MA\u0323\u0302T")),
    "old font": lambda: paper(header=watermark("tèi mËt", ".VnTimeH")),
    "with other words": lambda: paper(header=watermark("DỰ THẢO - MẬT")),
    "of a document": lambda: paper(header=watermark("TÀI LIỆU MẬT")),
    "box in a header": lambda: paper(header=text_box(run("Tuyệt mật"))),
    "newer WordArt": lambda: paper(paragraph(warped("TỐI MẬT"))),
    "WordArt": lambda: paper(paragraph(watermark("MẬT"))),
}
IN_CAPITALS = {
    "capitals": lambda: paper(paragraph(run("Mật", CAPS))),
    "small capitals": lambda: paper(paragraph(run("Tối mật", "<w:smallCaps/>"))),
    "capitals by style": lambda: paper(paragraph(run("tối mật"), style="Stamp")),
    "capitals in a header": lambda: paper(header=run("Mật", CAPS)),
    "capitals in a cell": lambda: paper(table(cell(run("Mật", CAPS)))),
    "capitals in a box": lambda: paper(paragraph(text_box(run("Mật", CAPS)))),
}
OPEN = {
    "draft": lambda: paper(header=watermark("DỰ THẢO")),
    "half a word": lambda: paper(header=watermark("MẬT ONG")),
    "deleted": lambda: paper(header=f"<w:del {BY}>{watermark('MẬT')}</w:del>"),
    "hidden": lambda: paper(paragraph(run("Mật", CAPS + VANISH))),
    "small letters": lambda: paper(paragraph(run("Mật", '<w:caps w:val="0"/>'), style="Stamp")),
    "a title": lambda: paper(*(paragraph(run(it, CAPS)) for it in ("Bảo vệ bí", "mật"))),
    "all levels": lambda: paper(
        table("".join(cell(run(level, CAPS)) for level in ("Mật", "Tối mật", "Tuyệt mật")))
    ),
}
