"""Finds the secrecy stamps that are not in a text document's plain text.

A watermark is printed as pale, slanted outlines, which a check of the pages misses too.

A story is Word's name for one flow of text: the body, a header, a footer or a text box. A `Run` is
text with its font's name, by which old Vietnamese encodings are decoded.
"""

import re
import struct
from collections.abc import Iterator
from contextlib import suppress
from typing import IO
from xml.etree.ElementTree import Element
from zipfile import ZipFile

from office.kit.old_fonts import Passage, Run, to_unicode
from office.kit.old_fonts.encodings import DECODED
from office.kit.tabular.formats import DAMAGED
from office.kit.tabular.formats.docx import margins_of, paragraph_reader
from office.kit.tabular.formats.docx_paragraphs import Paragraphs, find_nearest
from office.kit.tabular.formats.docx_printed import as_printed
from office.kit.tabular.formats.markup import child
from office.kit.tabular.formats.package import Package
from office.kit.tabular.problems import Unreadable
from office.sessions.documents.rendering.stamps import (
    has_stamp_in_text,
    has_sure_stamp_in_text,
    is_secret_watermark,
)

_WORD_ART = re.compile(rb"textpath|prstTxWarp prst=.(?!textNoShape)")
_FONT = re.compile(r"font-family:\s*[\"']?([^\"';]+)")
# A shape's table of properties, and two of them: WordArt's text and font ([MS-ODRAW], 2.2.9).
_PROPERTIES = re.compile(rb"(?=..\x0b\xf0..\0\0)", re.DOTALL)
_ART_TEXT, _ART_FONT, _HAS_DATA, _NUMBER = 0xC0, 0xC5, 0x8000, 0x3FFF
_RTF_ART = re.compile(rb"\\sn gtextUNICODE\}\s*\{\\sv ([^}]{0,2000})")
_RTF_LETTER = re.compile(r"\\u(-?\d{1,5}) ?(?:\\'\w\w|\?)?|\\'([\da-fA-F]{2})|\\[a-z]+\d* ?")


def has_secret_watermark(file: IO[bytes], type: str) -> bool:
    """Return whether a watermark or WordArt in a text document is a secrecy stamp.

    Return False for a file that cannot be read; its pages are checked later.
    """
    file.seek(0)
    passages: list[Passage] = []
    with suppress(Unreadable, *DAMAGED):
        for watermark in _WATERMARKS[type](file) if type in _WATERMARKS else ():
            passages.append(Passage((watermark,)))  # noqa: PERF401 - a later part may be too big
    return any(is_secret_watermark(read.text) for read in to_unicode(passages).values())


def has_stamp_in_capitals(package: Package, *, sure: bool = False) -> bool:
    paragraphs = paragraph_reader(package)
    parts = [*margins_of(package), as_printed(package.tree(package.main_part()))]
    stories = (story for part in parts for story in (part, *_text_boxes(part, paragraphs)))
    if sure:
        return any(has_sure_stamp_in_text([*_lines(story, paragraphs)]) for story in stories)
    return has_stamp_in_text([line for story in stories for line in _lines(story, paragraphs)])


def _docx_watermarks(file: IO[bytes]) -> Iterator[Run]:
    package = Package(ZipFile(file))
    margins = margins_of(package)
    for margin in margins:
        yield from _word_art(margin)
        yield from map(_shape_text, find_nearest(margin, "txBody"))
    paragraphs = paragraph_reader(package)
    for box in (box for margin in margins for box in _text_boxes(margin, paragraphs)):
        yield Run("\n".join(_lines(box, paragraphs)), DECODED)
    if _WORD_ART.search(package.read(main := package.main_part())):  # a body is slow to parse
        body = as_printed(package.tree(main))
        yield from _word_art(body)
        for shape in filter(_is_warped, find_nearest(body, "wsp")):
            yield Run("\n".join(_lines(shape, paragraphs)), DECODED)


def _is_warped(shape: Element) -> bool:
    return child(shape, "bodyPr/prstTxWarp").get("prst", "textNoShape") != "textNoShape"


def _shape_text(shape: Element) -> Run:
    return Run("\n".join("".join(line.itertext()) for line in shape.iter("p")))


def _word_art(part: Element) -> Iterator[Run]:
    for path in find_nearest(part, "textpath"):
        font = _FONT.search(path.get("style", ""))
        yield Run(path.get("string", ""), font[1] if font else "")


def _text_boxes(story: Element, paragraphs: Paragraphs) -> Iterator[Element]:
    for paragraph in find_nearest(story, "p"):
        for run in paragraphs.shown_runs(paragraph):
            yield from find_nearest(run, "txbxContent")


def _lines(story: Element, paragraphs: Paragraphs) -> list[str]:
    passages = []
    for paragraph in find_nearest(story, "p"):
        spans = paragraphs.read(paragraph)
        # Old fonts are decoded by whole words, so a copy in which they are not tells the format.
        marked = "".join(text.upper() if font.in_capitals else text for text, font in spans)
        capitals = [line.isupper() for line in marked.split("\n")]
        passages.append((Passage(tuple(Run(text, font.name) for text, font in spans)), capitals))
    read = to_unicode(passage for passage, _ in passages)
    return [
        line.upper() if is_upper else line
        for passage, capitals in passages
        for line, is_upper in zip(read[passage].text.split("\n"), capitals, strict=False)
    ]


def _doc_watermarks(file: IO[bytes]) -> Iterator[Run]:
    from olefile import OleFileIO

    with OleFileIO(file) as container:
        name = "1Table" if container.openstream("WordDocument").read(12)[11] & 2 else "0Table"
        table = container.openstream(name).read()
    for match in _PROPERTIES.finditer(table):
        head, _, size = struct.unpack_from("<HHI", table, match.start())
        texts = _shape_texts(table[match.start() + 8 : match.start() + 8 + size], head >> 4)
        if _ART_TEXT in texts:
            yield Run(texts[_ART_TEXT], texts.get(_ART_FONT, ""))


def _shape_texts(record: bytes, count: int) -> dict[int, str]:
    """Return the text properties of a shape in a DOC, by property number.

    The record begins with `count` entries of six bytes: a key and a size. The values of those with
    the flag `_HAS_DATA` follow, in the same order.
    """
    texts, start = {}, 6 * count
    for key, size in struct.iter_unpack("<HI", record[:start] if start <= len(record) else b""):
        if key & _HAS_DATA:
            value = record[start : start + size].decode("utf-16-le", "replace")
            texts[key & _NUMBER], start = value.rstrip("\0"), start + size
    return texts


def _rtf_watermarks(file: IO[bytes]) -> Iterator[Run]:
    for text in _RTF_ART.findall(file.read()):
        yield Run(_RTF_LETTER.sub(_rtf_letter, re.sub("[\r\n]", "", text.decode("latin-1"))))


def _rtf_letter(escape: re.Match[str]) -> str:
    """Decode one RTF escape. A control word gives no text."""
    if escape[1]:
        return chr(int(escape[1]) & 0xFFFF)
    return bytes.fromhex(escape[2] or "").decode("cp1258", "replace")


def _odt_watermarks(file: IO[bytes]) -> Iterator[Run]:
    return map(_shape_text, Package(ZipFile(file)).tree("styles.xml").iter("custom-shape"))


_WATERMARKS = {
    "docx": _docx_watermarks,
    "doc": _doc_watermarks,
    "rtf": _rtf_watermarks,
    "odt": _odt_watermarks,
}
