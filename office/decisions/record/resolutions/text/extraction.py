"""Finds a draft's own words between its letterhead and its signature, and its annexes."""

import re
from collections.abc import Iterator, Sequence
from itertools import groupby, pairwise

from msgspec.structs import replace

from office.decisions.record.resolutions.text.details import Details, details_in
from office.decisions.record.resolutions.text.fragments import (
    BASIS,
    Fragment,
    mark_in,
    paragraph,
    parse_blocks,
    tidy,
)
from office.sessions.documents.compare.breaks import DRAFT_LABEL, body_paragraphs
from office.sessions.documents.content import Word
from office.text.official.document import Annex, Block, Paragraph, Style, Table

_BEGINS = re.compile(r"Căn cứ |QUYẾT NGHỊ\b|Điều 1\s*[.:]")
_SIGNED = re.compile(
    r"(^|\| )((\* ?)?(Nơi nhận|NƠI NHẬN)\b(?! \w)|"
    r"(TM\. |KT\. )?CHỦ (TỊCH|TỌA|TOẠ)( KỲ HỌP)?( \||$))"
)
_ANNEX = re.compile(r"(?i:phụ lục|biểu (số|mẫu))\b|QUY (ĐỊNH|CHẾ)|DANH (MỤC|SÁCH)|NỘI QUY")
_LABEL = re.compile(r"phụ lục(?: số)?(?: [\dIVX]+)?[.:]?", re.IGNORECASE)
_ATTACHMENT = re.compile(r"PHỤ LỤC\b|QUY (ĐỊNH|CHẾ)$")
_ATTACHED = re.compile(r"(\((?:ban hành )?kèm theo Nghị quyết) số.*\)", re.IGNORECASE)
_MOTTO = re.compile(r"CỘNG H[ÒO][AÀ] XÃ HỘI")
SHORT = 60  # letters: a name or a heading, not a line that a page has cut


def extract_draft(blocks: Sequence[Block]) -> tuple[Details, list[Fragment]]:
    """Return a draft's title and recipients, and its fragments."""
    fragments = [Fragment(f"p{at}", _normalize(block)) for at, block in enumerate(blocks, 1)]
    fragments = [fragment for fragment in fragments if not _is_label(fragment)]
    details = details_in(blocks)
    starts = (at for at, fragment in enumerate(fragments) if _begins_body(fragment, details.title))
    rest = fragments[next(starts, 0) :]
    end = next((at for at, fragment in enumerate(rest) if _ends_body(fragment)), len(rest))
    return details, [*_with_bases(rest[:end]), *_annexes(rest[end:])]


def extract_annex(blocks: Sequence[Block], key: str, title: str) -> list[Fragment]:
    """Return a file of its own as an annex: without letterhead, but with a label and a title."""
    fragments = [
        Fragment(f"{key}-{at}", _normalize(block), annex=True) for at, block in enumerate(blocks, 1)
    ]
    fragments = [
        fragment
        for fragment in fragments
        if not _is_label(fragment) and not _MOTTO.search(fragment.text)
    ]
    if fragments and _LABEL.fullmatch(fragments[0].text):
        return fragments
    titled = fragments and isinstance(fragments[0].block, Paragraph)
    heads = ("Phụ lục",) if titled else ("Phụ lục", title)
    above = (Paragraph(head, Style.CENTRED) for head in heads)
    return [
        *(Fragment(f"{key}-h{at}", entry, annex=True) for at, entry in enumerate(above)),
        *fragments,
    ]


def _normalize(block: Block) -> Block:
    if isinstance(block, Table):  # a row is typed in one line
        heads, *rows = (tuple(map(tidy, row)) for row in (block.heads, *block.rows))
        return replace(block, heads=heads, rows=tuple(rows))
    if not isinstance(block, Paragraph):
        return block
    return paragraph(_ATTACHED.sub(r"\1 này)", tidy(block.text)), block)


def _is_label(fragment: Fragment) -> bool:
    """Return whether a paragraph is empty, or only says that this is a draft."""
    bare = fragment.text.strip("| ")
    return isinstance(fragment.block, Paragraph) and (not bare or bool(DRAFT_LABEL.fullmatch(bare)))


def _begins_body(fragment: Fragment, title: str) -> bool:
    """Return whether a fragment is a sentence of the body, not letterhead or title."""
    if fragment.text.rstrip(".") in title:
        return False
    sentence = len(fragment.text) > SHORT and fragment.text.endswith((".", ";", ":"))
    return sentence or bool(_BEGINS.match(fragment.text))


def _ends_body(fragment: Fragment) -> bool:
    """Return whether a fragment begins the signature, the recipients or an annex."""
    first = fragment.text.partition("\n")[0]
    return bool(_SIGNED.search(first) or _LABEL.fullmatch(first) or _ATTACHMENT.match(first))


def _with_bases(body: Sequence[Fragment]) -> Iterator[Fragment]:
    """Yield the body, with the legal bases before the first article styled as such."""
    before = True
    for fragment in body:
        before = before and not (
            fragment.text.startswith("QUYẾT NGHỊ") or mark_in(fragment.text)[0]
        )
        if before and isinstance(fragment.block, Paragraph) and BASIS.match(fragment.text):
            yield replace(fragment, block=replace(fragment.block, style=Style.BASIS))
        else:
            yield fragment


def _annexes(tail: Sequence[Fragment]) -> list[Fragment]:
    """Return what follows the recipients and signature, marked as annex.

    Anything doubtful is kept, because a lost annex would go unnoticed.
    """
    start = next((at for at, fragment in enumerate(tail) if not _is_signature(fragment)), len(tail))
    return [
        replace(fragment, annex=True)
        for fragment in tail[start:]
        if not _MOTTO.search(fragment.text)
    ]


def _is_signature(fragment: Fragment) -> bool:
    """Return whether a fragment after the body looks like part of the recipients or signature."""
    if _ANNEX.match(fragment.text):
        return False
    if _SIGNED.search(fragment.text) or _MOTTO.search(fragment.text):
        return True
    if not isinstance(fragment.block, Paragraph):
        return fragment.text.startswith("| -")
    return fragment.text.startswith(("-", "–", "+")) or len(fragment.text) < SHORT


def annexes_in(fragments: Sequence[Fragment]) -> Iterator[Annex]:
    """Yield a text's annexes, each with its title.

    The form prints `Phụ lục II` itself, so the line below such a label is the title.
    """
    parts: list[list[Block]] = []
    for fragment in (entry for entry in fragments if entry.annex):
        if _LABEL.fullmatch(fragment.text):
            parts.append([])
        elif not parts or (parts[-1] and _ATTACHMENT.match(fragment.text)):
            parts.append([fragment.block])
        else:
            parts[-1].append(fragment.block)
    for first, *rest in filter(None, parts):
        titled = isinstance(first, Paragraph)
        yield Annex(getattr(first, "text", ""), tuple(rest) if titled else (first, *rest))


def read_pages(pages: Sequence[Sequence[Sequence[Sequence[object]]]]) -> list[Block]:
    """Return the blocks of stored pages, each a list of paragraphs of words with their boxes."""
    texts = ["\n".join(_lines([[Word._make(w) for w in p] for p in page if p])) for page in pages]
    lines: list[str] = []
    for page, text in body_paragraphs(texts):
        if page and lines and _continues(lines[-1], text):
            lines[-1] += f" {text}"
        elif page:  # page 0 holds the running heads
            lines.append(text)
    return parse_blocks("\n".join(lines))


def _lines(paragraphs: list[list[Word]]) -> Iterator[str]:
    """Yield a page's paragraphs as lines.

    Paragraphs side by side are a row, and consecutive rows with as many cells are a table.
    """
    rows = [paragraphs[:1]]
    for left, right in pairwise(paragraphs):
        beside = right[0].x > left[0].x and abs(right[0].y - left[0].y) < left[0].height
        rows[-1:] = [[*rows[-1], right]] if beside else [rows[-1], [right]]
    for width, run in groupby(rows, len):
        cells = [[" ".join(word.text for word in cell) for cell in row] for row in run]
        if width > 1 and len(cells) > 1:
            yield from (f"| {' | '.join(row)} |" for row in cells)
        else:
            yield from (cell for row in cells for cell in row)


def _continues(before: str, text: str) -> bool:
    """Return whether a line continues the one before it, which a page or line break has cut."""
    if before.endswith((".", ";", ":", "|", "”")) or text[0] in "|-" or mark_in(text)[0]:
        return False
    cut = len(before) > SHORT and mark_in(before)[0] != 1 and not before.isupper()
    return text[0].islower() or (cut and not text.isupper() and not _BEGINS.match(text))
