"""Extracts all text of a Word file, with the same reader as for drafts and resolutions."""

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple
from xml.etree.ElementTree import Element, SubElement

from hub.errors import UserError
from office.kit.fonts import clean_for_print
from office.kit.old_fonts import Passage, Run, to_unicode
from office.kit.tabular.formats.book import Span
from office.kit.tabular.formats.docx import margins_of, open_docx
from office.kit.tabular.formats.docx_paragraphs import find_nearest
from office.kit.tabular.formats.docx_printed import as_printed
from office.kit.tabular.formats.package import Package
from office.kit.word_text import gaps
from office.sessions.documents.compare.breaks import DRAFT_LABEL, RULE
from office.text.official.word.losses import mark_gaps
from office.text.official.word.reader import PARAGRAPHS_LIMIT, read_with

_PAGE_FIELD = re.compile(r"\s*(PAGE|NUMPAGES|SECTIONPAGES|PAGEREF)\b", re.IGNORECASE)
_PAGE_LABEL = re.compile(r"(?:Trang)?[\s\d/-]*")


class DocxText(NamedTuple):
    """A file's paragraphs. Each cell of a table gives its own."""

    body: list[str]
    boxes: list[str]
    notes: list[str]  # footnotes and endnotes
    margins: list[str]  # headers and footers


def read_docx_text(docx: bytes) -> DocxText | None:
    """Return a Word file's text, or None if it has none or only LibreOffice can open it."""
    try:
        text = read_with(docx, lambda package: _Reader(package).read())
    except UserError:
        return None
    return text if text.body else None


class _Reader:
    def __init__(self, package: Package) -> None:
        self._package, self._main = package, package.main_part()
        self._body, self._paragraphs = open_docx(package)
        self._boxes: list[Element] = []
        self._references: list[Element] = []
        self._count = 0

    def read(self) -> DocxText:
        # In this order: a part's runs tell which notes and boxes there are.
        body = self._passages([self._body])
        notes = self._passages(self._notes())
        margins = self._passages(margins_of(self._package))
        boxes = self._passages(self._boxes)
        letters = to_unicode([*body, *boxes, *notes, *margins])
        text = DocxText(
            *(
                _lines(letters[passage].text for passage in part)
                for part in (body, boxes, notes, margins)
            )
        )
        running = {line for line in text.margins if not _PAGE_LABEL.fullmatch(line)}
        return text._replace(margins=sorted(running))

    def _notes(self) -> list[Element]:
        """Return the footnotes and endnotes that the text cites, in that order."""
        notes = {
            (f"{kind}Reference", note.get("id")): note
            for kind in ("footnote", "endnote")
            for note in as_printed(self._package.linked(self._main, f"{kind}s"))
        }
        cited = dict.fromkeys((mark.tag, mark.get("id")) for mark in self._references)
        return [notes[key] for key in cited if key in notes]

    def _passages(self, parts: list[Element]) -> list[Passage]:
        return [
            Passage(tuple(Run(text, font.name) for text, font in spans if not font.struck))
            for part in parts
            for spans in self._spans(part)
        ]

    def _spans(self, part: Element) -> Iterator[list[Span]]:
        _clear_page_numbers(part)
        _mark_unread(part)
        for paragraph in find_nearest(part, "p"):
            self._count += 1
            if self._count > PARAGRAPHS_LIMIT:
                raise UserError("official.too_long")
            for run in self._paragraphs.shown_runs(paragraph):
                self._boxes += find_nearest(run, "txbxContent")
                self._references += find_nearest(run, "footnoteReference", "endnoteReference")
            yield self._paragraphs.read(paragraph)


def _lines(paragraphs: Iterable[str]) -> list[str]:
    lines = (
        " ".join(line.split())
        for paragraph in paragraphs
        for line in clean_for_print(paragraph).split("\n")
    )
    return [line for line in lines if line and not _is_decoration(line)]


def _is_decoration(line: str) -> bool:
    return bool(DRAFT_LABEL.fullmatch(line) or RULE.fullmatch(line))


def _mark_unread(part: Element) -> None:
    """Insert a `gap` element where content, such as a picture, cannot be read as text.

    Footnotes and text boxes get none, since the comparison reads them.
    """
    for run in part.iter("r"):  # a text box was marked with the part that holds it
        run[:] = [element for element in run if element.tag != "gap"]
    mark_gaps(part)
    for run in list(part.iter("r")):
        gap = run.find("gap")
        if gap is not None and gap.text in (gaps.FOOTNOTE, gaps.TEXT_BOX):
            run.remove(gap)
        elif gap is None and any(element.tag in ("blip", "chart") for element in run.iter()):
            SubElement(run, "gap").text = gaps.PICTURE


def _clear_page_numbers(part: Element) -> None:
    """Empty the page-number fields.

    Word stores their last result, which changes with the layout.
    """
    for field in part.iter("fldSimple"):
        if _PAGE_FIELD.match(field.get("instr", "")):
            field.clear()
    for paragraph in part.iter("p"):
        in_field = False
        for element in paragraph.iter():
            if element.tag == "instrText" and _PAGE_FIELD.match(element.text or ""):
                in_field = True
            elif element.tag == "fldChar" and element.get("fldCharType") == "end":
                in_field = False
            elif element.tag == "t" and in_field:
                element.text = ""
