"""Tells a paper's body from its letterhead, title, signatures and recipients."""

from __future__ import annotations

import re
from itertools import dropwhile, takewhile
from typing import TYPE_CHECKING, NamedTuple

from office.kit.tables.words import plain
from office.official.document import Paragraph, Style, Table
from office.official.word import styles

if TYPE_CHECKING:
    from collections import Counter
    from collections.abc import Iterator

    from office.official.document import Block

FRONT = 20  # blocks among which the title is looked for
_OURS = {look.name.lower() for look in (styles.CAPACITY, styles.NAME)}
_AFTER = {look.name.lower() for look in (styles.SENT_TO, styles.RECIPIENT)}
_MOTTO = re.compile(r"\bdoc lap tu do hanh phuc\b|\bindependence freedom happiness\b")
_KIND = re.compile(
    r"(du thao )?(nghi quyet|bien ban|trich bien ban|quyet dinh|to trinh|bao cao|thong bao"
    r"|ke hoach|chuong trinh|ket luan|quy che|quy dinh)\b"
)
_DRAFT = re.compile(r"du thao( lan \w+| \d+)?")
_OPENS = re.compile(r"(thuong truc )?(hoi dong|uy ban) nhan dan\b")
_SIGNS = re.compile(
    r"((tm|kt|tl|tuq|q) .*|(pho )?chu tich|chu toa.{0,10}|thu ky.{0,10}|truong ban)"
)
_ANNEX = re.compile(r"(phu luc|bieu|danh muc|danh sach|quy dinh|quy che)\b")


class Found(NamedTuple):
    block: Block
    styles: frozenset[str]  # their names, in lower case
    marks: Counter[int]


def body_of(found: list[Found]) -> list[Found]:
    filled = [one for one in found if not _is_empty(one.block)]
    if not any(one.styles & _OURS for one in found):
        return list(_unsigned(_untitled(filled)))
    # In our own file, whatever was typed outside the form's own parts is body.
    annex, titles = styles.ANNEX.name.lower(), {styles.KIND.name.lower(), styles.TITLE.name.lower()}
    form = _OURS | _AFTER | {styles.STATE.name.lower()}
    own = takewhile(lambda one: annex not in one.styles, filled)
    body = [one for one in own if not one.styles & form]
    return list(dropwhile(lambda one: one.styles & titles, body))


def _lines(block: Block) -> list[str]:
    if isinstance(block, Table):
        return [
            line for row in (block.heads, *block.rows) for one in row for line in one.split("\n")
        ]
    return block.text.split("\n") if isinstance(block, Paragraph) else ["picture"]


def _is_empty(block: Block) -> bool:
    return not any(line.strip(" _-–—─") for line in _lines(block))


def _is_centred(block: Block) -> bool:
    return isinstance(block, Paragraph) and block.style is Style.CENTRED


def _untitled(found: list[Found]) -> list[Found]:
    start = 0
    for place, one in enumerate(found[:FRONT]):
        lines = _lines(one.block)
        if _is_centred(one.block) and lines[0].isupper() and _KIND.match(plain(lines[0])):
            start = place + 1 + len(list(takewhile(_is_title, found[place + 1 :])))
            break
        if any(_MOTTO.search(plain(line)) and len(line) < 100 for line in lines):
            start = place + 1
        elif isinstance(one.block, Paragraph) and lines[-1].endswith((";", ".")):
            break  # a sentence: the body has begun
    return [
        one
        for place, one in enumerate(found[start:])
        if place >= FRONT or not _DRAFT.fullmatch(plain(" ".join(_lines(one.block))))
    ]


def _is_title(one: Found) -> bool:
    """The council's name in capitals opens the body of a resolution."""
    first = _lines(one.block)[0]
    opens = (
        (first.isupper() and _OPENS.match(plain(first))) or ":" in first[:12] or first[-1:] == ":"
    )
    return (
        _is_centred(one.block) and not opens and not re.match(r"(chuong|phan) \w+$", plain(first))
    )


def _unsigned(found: list[Found]) -> Iterator[Found]:
    """Leave out the signatures, which stand in a table or in short lines up to an annex."""
    signing = False
    for one in found:
        lines = [line for line in _lines(one.block) if line.strip()]
        if isinstance(one.block, Table):
            starts = [cell.split("\n")[0] for cell in one.block.heads if cell]
            signs = [_signs(line) for line in starts]
            receives = any(plain(line) == "noi nhan" and ":" in line for line in starts)
            if not (len(one.block.rows) < 3 and signs and (receives or all(signs))):
                signing = False
                yield one
            continue
        stays = signing and len(lines[0]) < 120 and not _ANNEX.match(plain(lines[0]))
        signing = stays or _signs(lines[0])
        if not signing:
            yield one


def _signs(line: str) -> bool:
    words = plain(line)
    return words == "noi nhan" or (line.isupper() and bool(_SIGNS.fullmatch(words)))
