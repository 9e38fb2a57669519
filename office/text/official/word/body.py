"""Tells a paper's body from its letterhead, title, signatures and recipients.

A file that this program made is recognised by its style names. In any other, the parts are told by
their wording.
"""

import re
from collections import Counter
from collections.abc import Iterator
from itertools import dropwhile, takewhile
from typing import NamedTuple

from office.kit.tabular.words import normalize_text
from office.text.official.document import Block, Paragraph, Style, Table
from office.text.official.word import styles

FRONT = 20  # blocks among which the title is looked for
_OURS = {look.name.lower() for look in (styles.CAPACITY, styles.NAME)}
_ABOVE = {look.name.lower() for look in (styles.STATE, styles.SUBJECT, styles.ANNEX_TO)}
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


class ParsedBlock(NamedTuple):
    block: Block
    styles: frozenset[str]  # their names, in lower case
    marks: Counter[int]


def body_of(parsed: list[ParsedBlock], *, own_annexes: bool = False) -> list[ParsedBlock]:
    """Return the blocks of the body, without letterhead, title, signatures and recipients.

    The annexes of our own files are left out too, unless `own_annexes` is set.
    """
    filled = [parsed_block for parsed_block in parsed if not _is_empty(parsed_block.block)]
    if not any(parsed_block.styles & _OURS for parsed_block in parsed):
        return list(_without_signatures(_without_title(filled)))
    # In our own file, whatever was typed outside the form's own parts is body.
    annex, heading = styles.ANNEX.name.lower(), {id(part) for part in _heading(parsed)}
    form = _OURS | _ABOVE | _AFTER
    own = takewhile(lambda parsed_block: own_annexes or annex not in parsed_block.styles, filled)
    return [part for part in own if not part.styles & form and id(part) not in heading]


def heading_of(parsed: list[ParsedBlock], look: styles.WordStyle) -> list[str]:
    parts = (part for part in _heading(parsed) if look.name.lower() in part.styles)
    return [" ".join(line.split()) for part in parts for line in _lines(part.block) if line.strip()]


def _heading(parsed: list[ParsedBlock]) -> list[ParsedBlock]:
    """Return the kind and title, which end at the rule below them.

    Their styles are Word's own "Title" and "Subtitle", which people also use in the body.
    """
    titles = {styles.KIND.name.lower(), styles.TITLE.name.lower()}
    if any(styles.SUBJECT.name.lower() in part.styles for part in parsed[:FRONT]):
        return []  # a letter has its subject in the letterhead
    front = dropwhile(lambda part: not part.styles & titles, parsed[:FRONT])
    above_rule = takewhile(lambda part: styles.RULE.name.lower() not in part.styles, front)
    filled = (part for part in above_rule if not _is_empty(part.block))
    return list(takewhile(lambda part: part.styles & titles, filled))


def count_below_signatures(parsed: list[ParsedBlock]) -> int:
    signed = next((at for at, part in enumerate(parsed) if part.styles & _OURS), len(parsed))
    below = {id(part) for part in parsed[signed:]}
    return sum(id(part) in below for part in body_of(parsed))


def _lines(block: Block) -> list[str]:
    if isinstance(block, Table):
        return [
            line
            for row in (block.heads, *block.rows)
            for value in row
            for line in value.split("\n")
        ]
    return block.text.split("\n") if isinstance(block, Paragraph) else ["picture"]


def _is_empty(block: Block) -> bool:
    return not any(line.strip(" _-–—─") for line in _lines(block))


def _is_centred(block: Block) -> bool:
    return isinstance(block, Paragraph) and block.style is Style.CENTRED


def _without_title(parsed: list[ParsedBlock]) -> list[ParsedBlock]:
    """Drop the letterhead, title and draft label of a file that we did not make."""
    start = 0
    for place, parsed_block in enumerate(parsed[:FRONT]):
        lines = _lines(parsed_block.block)
        if (
            _is_centred(parsed_block.block)
            and lines[0].isupper()
            and _KIND.match(normalize_text(lines[0]))
        ):
            start = place + 1 + len(list(takewhile(_is_title, parsed[place + 1 :])))
            break
        has_motto = any(_MOTTO.search(normalize_text(line)) and len(line) < 100 for line in lines)
        if has_motto or lines[0].lower().startswith("v/v"):
            start = place + 1
        elif isinstance(parsed_block.block, Paragraph) and lines[-1].endswith((";", ".")):
            break  # a sentence: the body has begun
    return [
        block
        for place, block in enumerate(parsed[start:])
        if place >= FRONT or not _DRAFT.fullmatch(normalize_text(" ".join(_lines(block.block))))
    ]


def _is_title(parsed_block: ParsedBlock) -> bool:
    """Return whether a centred block continues the title.

    The council's name in capitals opens the body of a resolution.
    """
    first = _lines(parsed_block.block)[0]
    opens = (
        (first.isupper() and _OPENS.match(normalize_text(first)))
        or ":" in first[:12]
        or first[-1:] == ":"
    )
    return (
        _is_centred(parsed_block.block)
        and not opens
        and not re.match(r"(chuong|phan) \w+$", normalize_text(first))
    )


def _without_signatures(parsed: list[ParsedBlock]) -> Iterator[ParsedBlock]:
    """Leave out the signatures, which stand in a table or in short lines up to an annex."""
    signing = False
    for parsed_block in parsed:
        lines = [line for line in _lines(parsed_block.block) if line.strip()]
        if isinstance(parsed_block.block, Table):
            starts = [cell.split("\n")[0] for cell in parsed_block.block.heads if cell]
            signs = [_starts_signature(line) for line in starts]
            receives = any(normalize_text(line) == "noi nhan" and ":" in line for line in starts)
            if not (len(parsed_block.block.rows) < 3 and signs and (receives or all(signs))):
                signing = False
                yield parsed_block
            continue
        stays = signing and len(lines[0]) < 120 and not _ANNEX.match(normalize_text(lines[0]))
        signing = stays or _starts_signature(lines[0])
        if not signing:
            yield parsed_block


def _starts_signature(line: str) -> bool:
    words = normalize_text(line)
    return words == "noi nhan" or (line.isupper() and bool(_SIGNS.fullmatch(words)))
