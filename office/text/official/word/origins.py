"""Records in a DOCX which paper it was made from, with checksums that reveal later edits."""

from collections.abc import Iterable

from msgspec.structs import replace

from office.text.official import texts
from office.text.official.addressees import recipient_lines
from office.text.official.document import Block, Official, Origin, Paragraph, Picture
from office.text.official.inline_styles import display_block, runs_of
from office.text.official.marks import format_mark, letters_mark, text_mark
from office.text.official.word import styles

_LETTERHEAD = (styles.SUPERIOR, styles.ISSUER, styles.STATE, styles.STRONG, styles.NUMBER)
# The parts that the program makes, by the names of their styles.
_PARTS = {
    **{look.name.lower(): "letterhead" for look in (*_LETTERHEAD, styles.DATELINE)},
    **{look.name.lower(): "signatures" for look in (styles.CAPACITY, styles.NAME)},
}


def with_keys(official: Official) -> list[Block]:
    """Return the body with a key for each paragraph. A key ends with its place in the body."""
    return [
        replace(block, key=f":{place}", runs=runs_of(block))
        if isinstance(block, Paragraph) and not block.key
        else block
        for place, block in enumerate(official.blocks)
    ]


def origin_of(official: Official, paragraphs: Iterable[tuple[str, str]]) -> Origin:
    """Return a file's origin. `paragraphs` are the style and words of all that it holds."""
    return Origin(
        official.origin,
        tuple(map(text_mark, official.blocks)),
        tuple(format_mark(_as_read_back(block)) for block in official.blocks),
        {
            "title": letters_mark([texts.letter_subject(official) or official.title]),
            "recipients": letters_mark(recipient_lines(official)),
            **_part_marks(paragraphs),
        },
    )


def changed_parts(origin: Origin, paragraphs: Iterable[tuple[str, str]]) -> list[str]:
    """Return which of letterhead, signatures and annexes were changed in a file."""
    marks = _part_marks(paragraphs)
    return [part for part, mark in marks.items() if origin.parts.get(part, mark) != mark]


def _part_marks(paragraphs: Iterable[tuple[str, str]]) -> dict[str, str]:
    words: dict[str, list[str]] = {"letterhead": [], "signatures": [], "annexes": []}
    for style, text in paragraphs:
        if words["annexes"] or style == styles.ANNEX.name.lower():
            words["annexes"].append(text)
        elif style in _PARTS:
            words[_PARTS[style]].append(text)
    return {part: letters_mark(lines) for part, lines in words.items()}


def _as_read_back(block: Block) -> Block:
    shown = display_block(block)
    if not isinstance(shown, Picture):
        return block
    from office.text.official.pictures import compact  # a text alone needs no decoder for photos

    return replace(shown, png=compact(shown.png) or b"")
