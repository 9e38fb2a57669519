"""Reads what an amending act changes in other acts, one place at a time."""

import re
from collections.abc import Iterator, Sequence
from itertools import pairwise

from msgspec import Struct
from msgspec.structs import replace

from office.decisions.library.reading.citations import Citation, find_citations
from office.decisions.library.reading.places import PLACES, places_in
from office.decisions.record.resolutions.text.fragments import ENACTED, mark_in
from office.decisions.record.resolutions.text.orders import Order, order_of
from office.sessions.documents.compare.clauses import Place
from office.sessions.documents.compare.quotations import blank_quotations, quoted_positions

UNNUMBERED = 4  # the level of a paragraph below any article, clause or point
MAX_INSTRUCTION = 2000  # characters
REGULATION = re.compile(r"\bQuy (?:định|chế)\b|kèm theo")
_PREFIX = re.compile(r"[-–+] |(?:thống nhất|nhất trí|đồng ý|nay) ", re.IGNORECASE)
_VERB = r"(?:sửa đổi|sửa(?= điều| khoản| điểm| cụm)|điều chỉnh|bổ sung|bãi bỏ|hủy bỏ|bỏ|thay)\b"
_ACTIVE = re.compile(rf"(?:tại (?:điều|khoản|điểm) [^“]{{1,60}}?)?{_VERB}", re.IGNORECASE)
_PASSIVE = re.compile(r"((?:Điều|Khoản|Điểm) [^“:]{1,400}?) được (sửa đổi(?:, bổ sung)?|bổ sung)")
_WORDING = re.compile(r'(?:,? (?:cụ thể )?như sau:?|,? cụ thể:|:(?= ?[“"]|$))\s*')
_OF_ACT = re.compile(
    r",? (?:(?:của|tại|trong) )?(?:bản )?(?:Quy định|Quy chế|Nghị|Quyết định|Luật|Thông tư)"
    r'[^“"]*?(?=$| (?:bằng|thành) (?:cụm từ |từ )?[“"])'
)
_AFTER = re.compile(r" (?:vào )?sau (?:điều|khoản|điểm) (\w+)", re.IGNORECASE)
_FILLER = re.compile(r" (?:vào|các)(?= (?:điều|khoản|điểm) )", re.IGNORECASE)
_APPENDIX = re.compile(r"phụ lục|phụ biểu|mẫu số", re.IGNORECASE)


class Amendment(Struct, frozen=True, kw_only=True):
    """A change to one place. An empty place may be anywhere in the act."""

    citation: Citation | None = None
    attached: bool = False  # the place is in a regulation that is attached to the act
    place: Place = Place()
    adds: bool = False
    order: Order | None = None  # None if a person must read it
    positions: range = range(0)  # of the paragraphs that order it


class _Statement(Struct):
    level: int
    instruction: str
    wording: list[str]
    positions: range
    parent: _Statement | None
    is_heading: bool = False


def place_name(place: Place) -> str:
    """Write a place as acts do: "điểm a khoản 2 Điều 3"."""
    units = zip(("điểm", "khoản", "Điều"), reversed(place), strict=True)
    return " ".join(f"{unit} {number}" for unit, number in units if number)


def read_amendments(paragraphs: Sequence[str]) -> list[Amendment]:
    """Return the changes that an act's paragraphs order in other acts.

    An instruction inherits the act and the article that the headings above it name.
    """
    amendments: list[Amendment] = []
    targets: dict[int, Amendment] = {}
    for statement in _statements(paragraphs):
        inherited = targets[statement.parent.positions.start] if statement.parent else Amendment()
        ordered = list(_read_statement(statement, inherited))
        target = replace(ordered[0], place=Place()) if ordered[1:] else ordered[0]
        targets[statement.positions.start] = target
        in_appendix = not ordered[0].place.level and _APPENDIX.search(statement.instruction)
        if not (statement.is_heading or in_appendix):
            amendments += ordered
    return amendments


def _statements(paragraphs: Sequence[str]) -> list[_Statement]:
    """Split the paragraphs into instructions, each with its wording and the heading above it."""
    quoted = quoted_positions(paragraphs)
    statements: list[_Statement] = []
    current: _Statement | None = None
    for position, text in enumerate(paragraphs):
        level, mark = (0, None) if position in quoted else mark_in(text)
        words = text[mark.end() :] if mark else text
        words = "" if position in quoted else as_instruction(words)
        if ENACTED.match(text):
            break
        while current and (mark or words) and current.level >= (level or UNNUMBERED):
            current = current.parent
        if words and not text.isupper():
            instruction, *wording = _WORDING.split(words, maxsplit=1)
            if current:
                current.is_heading = True
            positions = range(position, position + 1)
            instruction = instruction[:MAX_INSTRUCTION].rstrip(".; ")
            current = _Statement(level or UNNUMBERED, instruction, wording, positions, current)
            statements.append(current)
        elif current and not current.is_heading:
            current.wording.append(text)
            current.positions = range(current.positions.start, position + 1)
    # The title, which stands before the first number, orders nothing.
    first = next((index for index, text in enumerate(paragraphs) if mark_in(text)[0]), 0)
    return [statement for statement in statements if statement.positions.start >= first]


def as_instruction(words: str) -> str:
    """Return the words with their verb first, or nothing if they change no text."""
    if prefix := _PREFIX.match(words):
        words = words[prefix.end() :]
    if passive := _PASSIVE.match(words):
        return f"{passive[2]} {passive[1]}{words[passive.end() :]}"
    return words if _ACTIVE.match(words) else ""


def _read_statement(statement: _Statement, inherited: Amendment) -> Iterator[Amendment]:
    """Yield an amendment for each place that an instruction names, and at least one."""
    instruction = statement.instruction
    after = _AFTER.search(blank_quotations(instruction))
    if instruction == blank_quotations(instruction):
        instruction = _FILLER.sub("", _AFTER.sub("", instruction))
    frame = blank_quotations(instruction)
    citations = find_citations(frame)
    if citations:
        inherited, frame = Amendment(citation=citations[0]), frame[: citations[0].start]
    adds = re.match(r"bổ sung (?:thêm )?(?:điều|khoản|điểm) ", frame, re.IGNORECASE)
    base = replace(
        inherited,
        attached=inherited.attached or bool(REGULATION.search(frame)),
        adds=bool(adds),
        order=None,
        positions=statement.positions,
    )
    runs = list(PLACES.finditer(frame))
    places = [place for run in runs for place in _complete(run[0], inherited.place)]
    if not places:
        order = order_of(place_name(base.place), instruction) if base.place.level else None
        yield replace(base, order=order)
    wordings = _split_wording(statement.wording, places)
    for place in dict.fromkeys(places):
        order = None if runs[1:] else _order(instruction, runs[0], place, wordings.get(place, ""))
        if order and after:
            order = replace(order, after=after[1])
        yield replace(base, place=place, order=order)


def _complete(run: str, above: Place) -> list[Place]:
    """Return the places in `run`. A missing article or clause is taken from the place `above`."""
    if "khoản" in run.lower():
        above = Place(above.article)
    return places_in(run) or places_in(f"{run} {place_name(above._replace(point=''))}")


def _split_wording(paragraphs: list[str], places: list[Place]) -> dict[Place, str]:
    """Divide the quoted new text among the places that an instruction names.

    Return an empty dict if the text is not one quotation, or if its numbering does not match the
    places.
    """
    text = "\n".join(paragraphs).strip()
    if not (places and text.startswith(("“", '"'))):
        return {}
    lines = re.sub(r'[”"][.;/]*$', "", text[1:]).strip().split("\n")
    if any(line.count("”") > line.count("“") for line in lines):
        return {}  # the quotation ends earlier, and other words follow
    if len(places) == 1:
        return {places[0]: "\n".join(lines)}
    starts = [
        (index, place)
        for index, (level, mark) in enumerate(map(mark_in, lines))
        for place in places
        if mark and (level, mark[1]) == (place.level, place.own)
    ]
    if [place for _, place in starts] != places:
        return {}
    spans = pairwise([*starts, (len(lines), Place())])
    return {place: "\n".join(lines[start:end]) for (start, place), (end, _) in spans}


def _order(instruction: str, run: re.Match[str], place: Place, wording: str) -> Order | None:
    """Return the order that an instruction gives for one place, or None if it is not understood.

    The instruction is first cut down to that place, without the act's name, because the parser
    expects the wording of a delegate's amendment.
    """
    rest = instruction[run.end() :]
    if rest.startswith(": "):  # "Sửa đổi Điều 1: Thay cụm từ …"
        return order_of(place_name(place), rest[2:])
    if of_act := _OF_ACT.match(rest):
        rest = rest[of_act.end() :]
    words = instruction[: run.start()] + place_name(place) + rest
    if not wording:
        return order_of("", words)
    order = order_of("", f"{words} như sau: “…”")
    return order and replace(order, new=wording)
