"""Reads kind, number, date, title and author off the head of a first page.

The anchor is the line that names the kind of document, such as "TỜ TRÌNH", or a letter's "V/v"
line. The letterhead stands above it and the title below. `GRID` is the page's width and height.
Patterns match text in lower case without diacritics.
"""

import re
from collections.abc import Sequence
from contextlib import suppress
from datetime import date
from itertools import pairwise, takewhile
from pathlib import PurePath
from typing import NamedTuple

from office.kit.tabular.words import normalize_text
from office.kit.text import capfirst
from office.sessions.documents.content import GRID
from office.sessions.documents.intake.guessing import vocabulary
from office.sessions.documents.intake.guessing.lines import Box, TextLine, box_of
from office.sessions.documents.rules import Kind

HEAD_LINES, TITLE_LINES, LONGEST_TITLE = 30, 6, 600
OFF_CENTRE = 75  # the first line of a paragraph is indented by more than twice that
_NUMBER = re.compile(
    r"(?<![\w/])(\d{1,5}[a-z]?)\s*([/-]\s*(?:\d{4}\s*/\s*)?[^\W\d_][\w&.]*(?:\s?[-–/]\s?[\w&.]+)*)"
)
DAY = re.compile(r"ngay\W*(\d\d?)(?:\W*thang\W*|\W+)(\d\d?)(?:\W*nam\W*|\W+)(\d{4})")
_ATTACHED = r"\W*(?:ban hanh )?kem theo"
_NO_TITLE = rf"{vocabulary.TEXT_BEGINS}|{_ATTACHED}|\W*(?:dvt|don vi tinh|du thao\W*$)|[\W_]+$"
_NO_HEADLINE = rf"{vocabulary.BODIES}|cong hoa|thanh pho|tinh(?! hinh)|[ivx]+"
_MOTTO = r"cong hoa xa hoi|doc lap\W+tu do"
_NO_MORE = r"thuc hien|xet|bo truong|(?:hoi dong|uy ban) nhan dan\b.*"


class Guess[Value](NamedTuple):
    value: Value
    box: Box | None = None
    sure: bool = False


class Heading(NamedTuple):
    """The facts that a first page gives. `attached_to` is the document that an annex names."""

    kind: Guess[Kind]
    number: Guess[str]
    day: Guess[date | None]
    title: Guess[str]
    body: Guess[str]
    attached_to: str


def read_heading(lines: Sequence[TextLine], name: str) -> Heading:
    """Guess a document's facts from the lines of its first page, or else from the file's name."""
    head = list(takewhile(lambda line: not line.starts("can cu"), lines[:HEAD_LINES]))
    anchor = next(filter(_is_anchor, head), None)
    letterhead = _letterhead(head, anchor)
    titled = _title_lines(head, anchor) if anchor else []
    attached = _attached(head)
    # Reprints have no letterhead, and name number and date under their kind.
    cited = [] if attached or any(line.starts("cong hoa") for line in head) else titled
    number, title = _number(letterhead, cited), _title(anchor, titled, head, name)
    kind = _kind(anchor, title.value, number.value, name)
    if kind.value is Kind.RESOLUTION and _is_draft(head, number.value, name):
        kind = kind._replace(value=Kind.DRAFT_RESOLUTION)
    if attached and not anchor:
        kind = Guess(Kind.ANNEX)
    return Heading(kind, number, _day(letterhead, cited), title, _body(head, anchor), attached)


def number_in(words: str) -> str:
    match = _NUMBER.search(words)
    return re.sub(r"\s", "", match[0]).replace("–", "-").rstrip(".") if match else ""


def _named_kind(line: TextLine) -> tuple[Kind, TextLine, TextLine] | None:
    for pattern, kind in vocabulary.HEADINGS.items():
        if match := line.starts(pattern):
            words = match[0].count(" ") + 1
            return kind, TextLine(line.words[:words]), TextLine(line.words[words:])
    return None


def _is_anchor(line: TextLine) -> bool:
    if line.starts("v/v"):
        return True
    if not (named := _named_kind(line)):
        return False
    kind, words, rest = named
    if kind is Kind.ANNEX:
        return len(rest.words) < 4 or words.text.isupper()
    short = line.box.width < 0.62 * GRID and not line.text.endswith((".", ";"))
    return line.is_centred and (words.text.isupper() or short)


def _letterhead(head: Sequence[TextLine], anchor: TextLine | None) -> list[TextLine]:
    """Return the lines above the anchor, or without one the short lines at the top of the page."""
    if anchor is None:
        return [line for line in head if line.box.y < GRID / 4 and line.box.width < 0.55 * GRID]
    # The subject of a letter may stand a little higher than the date beside it.
    end = anchor.box.y + (anchor.box.height if anchor.starts("v/v") else 0)
    return [line for line in head if line.box.y < end and line is not anchor]


def _title_lines(head: Sequence[TextLine], anchor: TextLine) -> list[TextLine]:
    """Return the lines centred below the anchor, which continue the title."""
    text_lines: list[TextLine] = []
    for line in head[head.index(anchor) + 1 :]:
        last = text_lines[-1] if text_lines else anchor
        if line.box.x > anchor.box.x + anchor.box.width or line.middle < anchor.middle - GRID / 4:
            continue  # in another column
        gap = (line.box.y - last.box.y) / max(line.box.height, last.box.height, 1)
        apart = gap > (1.9 if text_lines else 3.5) or abs(line.middle - anchor.middle) > OFF_CENTRE
        if apart or len(text_lines) == TITLE_LINES or _ends_title(line, text_lines):
            break
        text_lines.append(line)
    return text_lines


def _ends_title(line: TextLine, text_lines: Sequence[TextLine]) -> bool:
    if line.starts(_NO_TITLE):
        return True
    if not text_lines:
        return False
    shouts = line.text.isupper() and not text_lines[-1].text.isupper()
    after_short = text_lines[-1].box.width < 0.5 * GRID or line.text.isupper()
    return bool(line.starts(_NO_MORE) and after_short) or (shouts and len(line.words) > 3)


def _title(
    anchor: TextLine | None, lines: list[TextLine], head: Sequence[TextLine], name: str
) -> Guess[str]:
    if anchor:
        named = _named_kind(anchor)
        first = (
            _after_report(named[2])
            if named and _kind_replaces_heading(named[0], named[2])
            else anchor
        )
        if lines or len(first.words) > 4:
            return _join_title([first, *lines], sure=True)
    large = (line for line in head if line.text.isupper() and len(line.words) > 4)
    free = (line for line in large if not line.starts(_NO_HEADLINE))
    if top := next((line for line in free if line.box.y < GRID / 3), None):
        return _join_title([top, *_title_lines(head, top)], sure=False)
    return Guess(title_of_file(name))


def title_of_file(name: str) -> str:
    return capfirst(" ".join(re.split(r"[\s_-]+", PurePath(name).stem)).strip()) or name


def _kind_replaces_heading(kind: Kind, rest: TextLine) -> bool:
    """Return whether the title can omit the heading. It must keep "Thông báo" or "Phụ lục 2"."""
    numbered = kind is Kind.ANNEX and rest.words
    return not (kind is Kind.OTHER or numbered or rest.starts("cua"))


def _after_report(rest: TextLine) -> TextLine:
    """Return the words after a heading's kind, or none if they only qualify that kind.

    An example is the "THẨM TRA" of "BÁO CÁO THẨM TRA".
    """
    return TextLine([]) if rest.starts(r"tham (?:tra|dinh)$|du thao$") else rest


def _join_title(lines: Sequence[TextLine], *, sure: bool) -> Guess[str]:
    """Join lines into a guessed title. One of fewer than three words is never sure."""
    texts = [line.text for line in lines if line.words]
    if len(texts) > 1 and texts[0].isupper() and not texts[1].isupper():
        texts[0] = texts[0].capitalize()
    words = [word for line in lines for word in line.words]
    title = capfirst(" ".join(texts))[:LONGEST_TITLE]
    return Guess(title, box_of(words), sure and len(words) > 2)


def _kind(anchor: TextLine | None, title: str, number: str, name: str) -> Guess[Kind]:
    if anchor is None:
        return Guess(_kind_in_number(number) or _kind_in_name(name))
    if not (named := _named_kind(anchor)):
        return Guess(Kind.LETTER, box_of(anchor.words[:1]), sure=True)
    kind, words, rest = named
    sure, box = _kind_in_number(number) in (None, kind), words.box
    if kind is Kind.REPORT:
        text = normalize_text(f"{rest.text} {title}")
        kind = next(
            (report for key, report in vocabulary.REPORTS.items() if re.match(key, text)), kind
        )
    return Guess(kind, box if _after_report(rest).words else anchor.box, sure)


def _kind_in_number(number: str) -> Kind | None:
    """Return the kind that an abbreviation in a number names, such as "TTr" in `12/TTr-UBND`."""
    return next(filter(None, map(vocabulary.CODES.get, normalize_text(number).split())), None)


def _kind_in_name(name: str) -> Kind:
    words = normalize_text(re.sub(r"(\d+)", r" \1 ", PurePath(name).stem.replace("_", " ")))
    results = [
        (re.search(rf"\b(?:{key})\b", words), kind) for key, kind in vocabulary.NAMES.items()
    ]
    places = [(match.start(), kind) for match, kind in results if match]
    return min(places, key=lambda place: place[0], default=(0, Kind.OTHER))[1]


def _is_draft(head: Sequence[TextLine], number: str, name: str) -> bool:
    """Return whether a resolution is a draft: it is marked or named so, or has no number."""
    marked = any(line.starts(r"\W*du thao") for line in head)
    return marked or not number or _kind_in_name(name) is Kind.DRAFT_RESOLUTION


def _number(letterhead: Sequence[TextLine], cited: Sequence[TextLine]) -> Guess[str]:
    for line in letterhead:
        if line.middle < 0.6 * GRID and line.starts(r"s[o6d0]\s*[:.]|so(?= ?[\d/])"):
            blank = re.match(r"\w\w[\s:.…_]*(?:/|$)", line.folded)
            number = "" if blank else number_in(line.text)
            return Guess(number, line.box, bool(blank or number))
    result = ((number_in(line.text), line) for line in cited if "so " in line.folded)
    return next(
        (Guess(number, line.box) for number, line in result if number), Guess("", sure=True)
    )


def _day(letterhead: Sequence[TextLine], cited: Sequence[TextLine]) -> Guess[date | None]:
    right = [line for line in letterhead if line.middle > GRID / 2]
    wrapped = (TextLine([*text_line.words, *below.words]) for text_line, below in pairwise(right))
    for line in (*letterhead, *wrapped, *cited):
        if match := DAY.search(line.folded):
            box = box_of(line.words[line.folded.count(" ", 0, match.start()) :])
            with suppress(ValueError):
                day = date(int(match[3]), int(match[2]), int(match[1]))
                return Guess(day, box, line not in cited and 1945 <= day.year <= 2100)
            return Guess(None, box)
    return Guess(None, sure=True)


def _body(head: Sequence[TextLine], anchor: TextLine | None) -> Guess[str]:
    """Guess the issuing body from the letterhead's left column, where it stands below
    its superior.
    """
    left = [line for line in _letterhead(head, anchor) if line.middle < 0.42 * GRID]
    above = takewhile(lambda line: not line.starts(r"s[o6]\s*[:.]|so(?= ?[\d/])|du thao"), left)
    lines = [line for line in above if re.search(r"[a-z]{2}", line.folded)]
    starts = [at for at, line in enumerate(lines) if line.starts(vocabulary.BODIES)]
    if not starts:
        return Guess("", sure=True)
    # In a letterhead of one column, the motto follows the name.
    name = takewhile(lambda line: not line.starts(_MOTTO), lines[starts[-1] :][:3])
    words = [word for line in name for word in line.words]
    return Guess(vocabulary.body_name(TextLine(words).text), box_of(words), sure=True)


def _attached(head: Sequence[TextLine]) -> str:
    """Return the words "kèm theo …" by which an annex names its document, or else ""."""
    for at, line in enumerate(head):
        if line.starts(_ATTACHED):
            return " ".join(text_line.text for text_line in head[at : at + 3]).partition(")")[0]
    return ""
