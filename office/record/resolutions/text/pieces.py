"""A text as keyed pieces, as it is typed, and the numbers of its articles, clauses and points."""

from __future__ import annotations

import re
import unicodedata
from collections import defaultdict
from itertools import groupby
from typing import TYPE_CHECKING, NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from office.documents.compare.clauses import MARKS, Place
from office.official.document import Block, Paragraph, Picture, Style, Table

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Sequence

LETTERS = "abcdđeghiklmnopqrstuvxy"
BASIS = re.compile(r"Căn cứ |Xét |Theo đề nghị |Thực hiện ")
ENACTED = re.compile(r"Nghị quyết này (?:đã )?được (?:Hội đồng nhân dân|HĐND).*?thông qua")
_CHAPTER = re.compile(r"Chương [IVXL\d]+\b|Mục \d+\.|Phụ lục\b")


class Piece(Struct, frozen=True):
    """A paragraph, table or picture. Its key stays the same whatever becomes of its number."""

    key: str
    block: Block
    annex: bool = False  # it follows the signature

    @property
    def text(self) -> str:
        """The piece as it is typed; a table has a row a line."""
        if isinstance(self.block, Table):
            rows = (self.block.heads, *self.block.rows)
            return "\n".join(f"| {' | '.join(row)} |" for row in rows if row)
        return self.block.description if isinstance(self.block, Picture) else self.block.text

    def saying(self, text: str) -> Piece:
        """Return the piece with other words, set as it was."""
        if isinstance(self.block, Paragraph):
            return replace(self, block=paragraph(text, self.block))
        return replace(self, block=typed(text)[0])


class Unit(NamedTuple):
    """Where a piece stands. `level` is 0 unless it begins an article, a clause or a point."""

    place: Place
    level: int
    parent: str  # the key of the piece that begins the unit above


def tidy(text: str) -> str:
    return " ".join(unicodedata.normalize("NFC", text.replace("\0", "")).split())


def paragraph(text: str, like: Paragraph | None = None) -> Paragraph:
    """Set a paragraph as the decree does; the style of the one it replaces counts first."""
    style = like.style if like and like.style is not Style.BODY else Style.BODY
    if article := MARKS[0].match(text):
        if len(text) < 160 and not text.endswith((".", ":", ";")):
            return Paragraph(text, Style.HEADING)
        return Paragraph(text, bold=(article[0].strip(),))
    if style is Style.BODY and (text.isupper() or _CHAPTER.fullmatch(text)):
        style = Style.PART if re.match(r"[IVX]+\. ", text) else Style.CENTRED
    return Paragraph(text, style, tuple(one for one in (like.bold if like else ()) if one in text))


def typed(text: str) -> list[Block]:
    """Read a paragraph a line; lines that begin with a bar are the rows of a table."""
    blocks: list[Block] = []
    lines = filter(None, map(tidy, text.splitlines()))
    for is_table, run in groupby(lines, lambda line: line.startswith("|")):
        own = list(run)
        blocks += [_table(own)] if is_table else map(paragraph, own)
    return blocks


def _table(lines: Iterable[str]) -> Table:
    rows = [[cell.strip() for cell in line[1:].removesuffix("|").split("|")] for line in lines]
    width = max(map(len, rows))
    heads, *others = ((*row, *[""] * (width - len(row))) for row in rows)
    return Table(heads, tuple(others))


def rewritten(piece: Piece, text: str, stem: str) -> list[Piece]:
    """Return what stands in a piece's place; further pieces get keys that begin with `stem`."""
    made = [Piece(f"{stem}-{at}", block, piece.annex) for at, block in enumerate(typed(text))]
    if not made:
        return []
    same = next((at for at, one in enumerate(made) if one.text == piece.text), None)
    if same is not None:
        made[same] = piece
    elif isinstance(made[0].block, Paragraph) and isinstance(piece.block, Paragraph):
        made[0] = piece.saying(made[0].text)
    else:
        made[0] = replace(made[0], key=piece.key)
    return made


def mark_in(text: str) -> tuple[int, re.Match[str] | None]:
    """Return the level of the number that a paragraph begins with, and that number."""
    found = ((level, mark.match(text)) for level, mark in enumerate(MARKS, 1))
    return next((both for both in found if both[1]), (0, None))


def units_of(pieces: Sequence[Piece]) -> dict[str, Unit]:
    """Say where each piece stands. What is quoted from another text has no place of its own."""
    found, place, heads, quoted = {}, Place(), ["", "", "", ""], False
    for piece in pieces:
        level, mark = (0, None) if quoted or piece.text[:1] == "|" else mark_in(piece.text)
        if mark and (level == 1 or place.level):
            place = below(place, level, mark[1])
            heads[level:] = [piece.key] * (4 - level)
        else:
            level = 0
            if not quoted and _is_outside(piece):
                place, heads = Place(), [piece.key if piece.annex else heads[0]] * 4
        found[piece.key] = Unit(place, level, heads[level - 1] if level else "")
        quoted = "”" not in piece.text if quoted else _opens_quote(piece.text)
    return found


def below(place: Place, level: int, number: str) -> Place:
    """Return the place with this number at a level, under the same units as another."""
    return Place(*[*place[: level - 1], number])


def _opens_quote(text: str) -> bool:
    return text.startswith("“") and text.count("“") > text.count("”")


def _is_outside(piece: Piece) -> bool:
    centred = isinstance(piece.block, Paragraph) and piece.block.style is Style.CENTRED
    return centred or bool(_CHAPTER.match(piece.text) or ENACTED.match(piece.text))


def renumbered(before: Sequence[Piece], after: Sequence[Piece]) -> list[Piece]:
    """Close the gaps and make the room that a change leaves among units that were in order."""
    was, now = _rows(before), _rows(after)
    numbers: dict[str, str] = {}
    for (parent, level), row in now.items():
        old, wanted = was.get((parent, level), {}), _counted(level, len(row))
        in_order = list(old.values()) == _counted(level, len(old))
        plain = all(one.isdecimal() or len(one) == 1 for one in row.values())  # "2a" shifts none
        if old and list(old) != list(row) and in_order and plain and len(wanted) == len(row):
            numbers |= dict(zip(row, wanted, strict=True))
    return [_numbered(one, numbers[one.key]) if one.key in numbers else one for one in after]


def _rows(pieces: Sequence[Piece]) -> dict[tuple[str, int], dict[str, str]]:
    rows: dict[tuple[str, int], dict[str, str]] = defaultdict(dict)
    for key, unit in units_of(pieces).items():
        if unit.level:
            rows[unit.parent, unit.level][key] = unit.place.own
    return rows


def _counted(level: int, count: int) -> list[str]:
    return list(LETTERS[:count]) if level == len(MARKS) else [str(n + 1) for n in range(count)]


def _numbered(piece: Piece, number: str) -> Piece:
    _, mark = mark_in(piece.text)
    if mark is None or mark[1] == number:
        return piece
    return piece.saying(piece.text[: mark.start(1)] + number + piece.text[mark.end(1) :])


def citing(before: Sequence[Piece], after: Sequence[Piece]) -> Iterator[Piece]:
    """Yield the unchanged wordings that may cite a unit which is gone or has another number."""
    was, now = units_of(before), units_of(after)
    moved = {
        f"{('điều', 'khoản', 'điểm')[unit.level - 1]} {unit.place.own}"
        for key, unit in was.items()
        if unit.level and (key not in now or now[key].place.own != unit.place.own)
    }
    cited = re.compile(rf"\b({'|'.join(sorted(moved))})\b(?!\.\d)", re.IGNORECASE)
    for piece in after if moved else ():
        _, mark = mark_in(piece.text)
        if cited.search(piece.text, mark.end() if mark else 0):
            yield piece
