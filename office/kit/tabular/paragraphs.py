"""Makes a table of a report whose records are numbered paragraphs under headings.

A record may have a reply below it. A marker is a paragraph's number or bullet, and its style is the
kind of marker. A lead-in is a line whose words begin each record listed below it. The open record
is the one being read.
"""

import re
from dataclasses import dataclass, field
from itertools import pairwise
from typing import NamedTuple

from msgspec.structs import replace

from office.kit.tabular.blocks import Block
from office.kit.tabular.schema import Paragraphs, Table
from office.kit.tabular.sheet import Sheet
from office.kit.tabular.words import COMMON, MARKER, is_dateline, search_words

LONGEST_HEADING = 120
_PAPER = "báo cáo|tổng hợp|danh sách|biên bản|phụ lục|kỳ họp|kính gửi|nội dung|ủy ban|hđnd|độc lập"
_COUNT = "(?:nhất|một|hai|ba|bốn|tư|năm|sáu|bảy|tám|chín|mười)"
_MARKERS = {
    "named": re.compile(
        rf"((?:kiến nghị|ý kiến|nội dung|vấn đề|câu)(?: số| thứ)? (?:\d+|{_COUNT}) ?[.:)–-]"
        rf"|thứ(?: {_COUNT}){{1,2}}[,:]|(?:{_COUNT} ){{1,2}}là[,:]) *",
        re.I,
    ),
    "circled": re.compile(r"([①-⑳]) *"),
    "": re.compile(
        r"([(\[](?:\d{1,3}|[a-zđ]|[ivx]+)[)\]]\.?|\d+(?:\.\d\d?)+[.)]?(?= )|\d{1,4} ?[.):–](?= )"
        r"|\d+/\.|[ivx]{2,5}[.)]|[—●▪➢]) *"
    ),
}


class _Line(NamedTuple):
    number: int
    whole: str
    style: str  # the same for all markers of one list; empty without a marker
    text: str


@dataclass
class _Record:
    style: str
    text: list[str]
    reply: list[str] = field(default_factory=list)


def paragraph_table(sheet: Sheet, table: Table) -> Block | None:
    """Return the paragraphs as rows of number, text and reply; headings stay between them.

    Return None if the schema has no rules for paragraphs, or the sheet is no such report.
    """
    rules = table.paragraphs
    if rules is None or 2 * sum(row.prose for row in sheet.rows.values()) < len(sheet.rows):
        return None
    lines = [
        _line(number, " ".join(sheet.texts(number).values()))
        for number in sheet.rows
        if sheet.texts(number)
    ]
    start = _start(lines, rules)
    end = next((index for index in range(start, len(lines)) if _closes(lines[index])), len(lines))
    if not any(search_words(rules.record, line.text) for line in lines[start:end]):
        return None
    parser = _Parser(rules)
    for line, following in pairwise([*lines[start:end], _Line(0, "", "", "")]):
        parser.feed(line, following)
    rows = {line.number: sheet.rows[line.number] for line in lines[:start]}
    caption = sheet.lines(list(rows))
    for line in (*parser.headings, *lines[end:]):
        rows[line.number] = replace(sheet.rows[line.number], values=("", line.whole), prose=True)
    for order, (number, record) in enumerate(parser.records.items(), 1):
        values = (order, "\n".join(record.text), "\n".join(record.reply))
        row = sheet.rows[number]
        rows[number] = replace(row, values=values, prose=False, struck=row.struck and (1,))
    numbers = sorted(rows)
    names = ("order", table.needed[0], rules.reply_field)
    return Block(
        Sheet(
            sheet.id, replace(sheet.grid, rows=tuple(rows[number] for number in numbers), merged=())
        ),
        lines[start].number,
        {index: (table.heading_of(name),) for index, name in enumerate(names)},
        numbers[start:],
        caption,
        doubtful=parser.doubtful,
        closing={line.number for line in lines[end:]},
    )


def _line(number: int, whole: str) -> _Line:
    for name, pattern in (*_MARKERS.items(), ("", MARKER)):
        if (match := pattern.match(whole)) and re.search(r"\w", whole[match.end() :]):
            style = match[1].rstrip(". ")
            for signs, first in ((r"\d+", "1"), ("[a-zđ]+", "a"), ("[IVX]+", "I"), ("[A-E]", "A")):
                style = re.sub(signs, first, style)
            return _Line(number, whole, name or style, whole[match.end() :])
    return _Line(number, whole, "", whole)


def _start(lines: list[_Line], rules: Paragraphs) -> int:
    """Return where the list begins, below letterhead, addressees and introduction."""
    addressees = False
    for index, line in enumerate(lines):
        addressees = bool(search_words("^kính gửi", line.text)) or (
            addressees and line.style == "-"
        )
        if (line.style and not addressees) or search_words(rules.opening, line.text):
            above = lines[index - 1].text if index else ""
            titled = search_words(rules.heading, above) or (
                _is_title(above) and not search_words(_PAPER, above)
            )
            return index - bool(titled and line.style[:1] not in ("I", "A"))
    return len(lines)


def _is_title(text: str) -> bool:
    return text[:1].isupper() and text[-1].isalpha() and len(text.split()) < 8


def _closes(line: _Line) -> bool:
    closing = search_words(f"^trên đây|{COMMON.signature}", line.text) or is_dateline(line.text)
    return not line.style and bool(closing)


class _Parser:
    def __init__(self, rules: Paragraphs) -> None:
        self.rules = rules
        self.headings: list[_Line] = []
        self.records: dict[int, _Record] = {}
        self.doubtful: set[int] = set()
        self._open: _Record | None = None
        self._lead_in: _Line | None = None
        self._outer: set[str] = set()  # styles that have begun a heading or a lead-in

    def feed(self, line: _Line, following: _Line) -> None:
        """Take a line as a reply, a heading, a lead-in, more of the open record or a new one."""
        if self._lead_in and line.style and line.style in self._outer:
            self._lead_in = None
        has_parts = bool(following.text) and following.style != line.style
        label, colon, reply = line.text.partition(":")
        if (
            self._open
            and search_words(self.rules.reply, label)
            and not search_words(self.rules.record, label)
        ):
            self._open.reply.append(reply.strip() if colon else "")
        elif self._is_heading(line, has_parts):
            self.headings.append(line)
            self._outer.add(line.style)
            self._open = self._lead_in = None
        elif has_parts and search_words(self.rules.lead_in, line.text):
            self._outer.add(line.style)
            self._open = None
            self._lead_in = line
        elif self._open and self._continues(line, self._open):
            (self._open.reply or self._open.text).append(line.whole)
        else:
            self._begin(line)

    def _is_heading(self, line: _Line, has_parts: bool) -> bool:
        """Return whether a line is a heading. `has_parts` says that another style follows it."""
        if len(line.whole) > LONGEST_HEADING or search_words(self.rules.record, line.text):
            return False
        if line.style[:1] in ("I", "A") or line.text.isupper():
            return True
        matches_heading = bool(search_words(self.rules.heading, line.text))
        if self._open and self._continues(line, self._open):
            above_list = has_parts and not line.style and _is_title(line.text)
            return above_list or (matches_heading and line.text[-1] not in ".;")
        return has_parts and (
            matches_heading or (line.text[-1] not in ".;" if line.style else _is_title(line.text))
        )

    def _continues(self, line: _Line, record: _Record) -> bool:
        if line.style and (line.style == record.style or line.style in self._outer):
            return False
        if search_words(self.rules.opening, line.text):
            return False
        if record.reply or record.text[0].endswith(":"):
            return True
        asks = bool(search_words(self.rules.record, line.text))
        if not record.style:
            return not (line.style or asks)
        return not line.style or not (asks or "1" in line.style)

    def _begin(self, line: _Line) -> None:
        text = f"{self._lead_in.text} {line.text}" if self._lead_in else line.text
        # Under another kind of marker it may be a part of the record above.
        restyled = self._open and line.style != self._open.style and line.style not in self._outer
        if not search_words(self.rules.record, text) or (
            restyled and not search_words(self.rules.opening, text)
        ):
            self.doubtful.add(line.number)
        self._open = self.records[line.number] = _Record(line.style, [text])
