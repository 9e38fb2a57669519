"""A resolution as a tree of chapters, articles, clauses and points, each with a lasting id.

An id is made of printed numbers, as in `art_2__cl_1__point_a`, so it survives changes around it.
"""

import re
from collections.abc import Sequence

from msgspec import Struct

from office.decisions.record.resolutions.text.fragments import (
    ENACTED,
    Fragment,
    mark_in,
    paragraph,
    units_of,
)
from office.sessions.documents.compare.clauses import Place
from office.text.official.document import Block, Paragraph, Style
from office.text.official.inline_styles import display_block

RANKS = ("", "chapter", "section", "article", "clause", "point")  # Akoma Ntoso's names
_UNITS = RANKS[3:]
_PREFIXES = ("art", "cl", "point")
_DIVISION = re.compile(r"(?i:(chương|mục))\s+([IVXL]+|\d+)\b[.:]?")


class Node(Struct):
    """A chapter, section, article, clause or point. Its own `blocks` precede its children."""

    tag: str = ""
    id: str = ""
    number: str = ""  # as printed: "Điều 2."
    heading: str = ""
    blocks: list[Block] = []
    children: list[Node] = []


def id_of(place: Place, annex: int = 0) -> str:
    """Return a unit's id in the XML and on the portal. Annexes count from 1."""
    steps = [f"{name}_{number}" for name, number in zip(_PREFIXES, place, strict=True) if number]
    return "__".join([f"annex_{annex}", *steps] if annex else steps).replace("đ", "dd")


def split_closing(blocks: Sequence[Block]) -> tuple[Sequence[Block], Sequence[Block]]:
    """Split a text into its body and the closing sentence on adoption.

    That sentence stays in the body if it is all that its article says.
    """
    if len(blocks) > 1 and ENACTED.match(_text(blocks[-1])) and not _is_title(blocks[-2]):
        return blocks[:-1], blocks[-1:]
    return blocks, ()


def outline(blocks: Sequence[Block], annex: int = 0) -> Node:
    """Parse a text into a tree, and return the root, whose own blocks are the preamble."""
    fragments = [Fragment(str(at), display_block(block)) for at, block in enumerate(blocks)]
    units = list(units_of(fragments).values())
    path, taken = [Node(id=f"annex_{annex}" if annex else "")], set[str]()
    for at, (fragment, unit) in enumerate(zip(fragments, units, strict=True)):
        # "Mục 1" has its title on the next line, and only that is known to end an article.
        between = not all(near.place.level for near in units[at : at + 2])
        division = _division(fragment.block, path) if between else None
        node = _unit(fragment.block, id_of(unit.place, annex)) if unit.level else division
        if node is None:
            _append(path[-1], fragment.block)
            continue
        node.id = _unique(node.id, taken)
        path = [above for above in path if RANKS.index(above.tag) < RANKS.index(node.tag)]
        path[-1].children.append(node)
        path.append(node)
    return path[0]


def _unit(block: Block, id: str) -> Node:
    level, mark = mark_in(_text(block))
    assert mark
    node, rest = Node(_UNITS[level - 1], id, mark[0].strip()), _text(block)[mark.end() :]
    if _is_title(block):
        node.heading = rest
    elif rest:
        node.blocks.append(Paragraph(rest))
    return node


def _division(block: Block, path: Sequence[Node]) -> Node | None:
    """Return the node for a block that begins a chapter or section; else None."""
    text = _text(block)
    mark = _DIVISION.match(text)
    if not mark or (rest := text[mark.end() :].strip(" -–"))[:1].islower():  # or a sentence
        return None
    tag, prefix = ("chapter", "chp") if mark[1].lower() == "chương" else ("section", "sec")
    above = [node for node in path if RANKS.index(node.tag) < RANKS.index(tag)][-1]
    return Node(tag, f"{above.id}__{prefix}_{mark[2]}".lstrip("_"), mark[0], rest)


def _append(node: Node, block: Block) -> None:
    """Add a block to a node, as its heading if it is a chapter or section that lacks one."""
    untitled = node.tag in ("chapter", "section") and not (node.heading or node.blocks)
    if untitled and _text(block) and not _text(block).endswith((".", ":", ";")):
        node.heading = _text(block)
    else:
        node.blocks.append(block)


def _unique(id: str, taken: set[str]) -> str:
    """Reserve and return an id, with a suffix if a drafter has used its number twice."""
    free, count = id, 1
    while free in taken:
        count += 1
        free = f"{id}_{count}"
    taken.add(free)
    return free


def _is_title(block: Block) -> bool:
    """Return whether this is an article's number with its title, not with its first sentence."""
    if not isinstance(block, Paragraph) or mark_in(block.text)[0] != 1:
        return False
    return Style.HEADING in (block.style, paragraph(block.text).style)


def _text(block: Block) -> str:
    return block.text if isinstance(block, Paragraph) else ""
