"""Tidies the text of a draft for signing."""

import re
from collections.abc import Iterator, Sequence
from itertools import pairwise

from msgspec.structs import replace

from office.text.official.document import Block, Official, Paragraph, Style
from office.text.official.inline_styles import refit_runs
from office.text.official.texts import roman

_PART = re.compile(r"([IVX]+)[.)]\s")
_REFERENCE = re.compile(r"(?i:mục|phần) ([IVX]+)\b")
_REPEATED = re.compile(r"(?i)\b(về việc|v/v)(?::? (?:về việc|v/v)\b)+")
# After a paper's number or a quotation mark, the second one belongs to the title of a cited paper.
_DOUBLED = re.compile(r"(?i)\b((?:về việc|v/v) [^“\"/]*? về) việc\b")


def finish(official: Official) -> Official:
    """Return a paper without empty parts, and with the punctuation that Decree 30/2020 asks for.

    Do not apply it to a file that is to be edited, or to a text that a council has adopted.
    """
    blocks = list(_without_empty_parts(official.blocks))
    for at, (block, following) in enumerate(pairwise(blocks)):
        is_ground = _style(block) is Style.BASIS and _text(block).endswith((";", ","))
        if is_ground and not _text(following)[:1].islower():
            blocks[at] = _with_ending(block, ";" if _style(following) is Style.BASIS else ".")
    if blocks and not _text(blocks[-1]).endswith("./."):
        blocks[-1] = _with_ending(blocks[-1], "./.")
        if blocks[1:] and _text(blocks[-2]).endswith("./.") and _text(blocks[-1]).endswith("./."):
            blocks[-2] = _with_ending(blocks[-2], ".")  # a sentence was added after the closing one
    return replace(official, title=tidy_subject(official.title), blocks=tuple(blocks))


def tidy_subject(subject: str) -> str:
    """Remove a repeated `về việc`: `Về việc cho ý kiến về việc thu phí` ends in `về thu phí`."""
    return _DOUBLED.sub(r"\1", _REPEATED.sub(r"\1", subject))


def without_type(title: str, type: str) -> str:
    """Return a title as it stands below its type: `Báo cáo tháng 5` becomes `Tháng 5`."""
    rest = re.match(rf"(?i){re.escape(type)}[ :–-]+(?!số:? ?\d)(\w.*)", title)
    return rest[1][0].upper() + rest[1][1:] if rest else title


def _without_empty_parts(blocks: Sequence[Block]) -> Iterator[Block]:
    """Yield the blocks without headings such as `III. KIẾN NGHỊ` that have nothing below them.

    The later parts are renumbered, unless the text refers to one of them.
    """
    numerals = [_numeral(block) for block in blocks]
    cited = {numeral for block in blocks for numeral in _REFERENCE.findall(_text(block))}
    numbers = {roman(number): number for number in range(1, 40)}
    dropped, renumber = 0, True
    for block, numeral, following in zip(blocks, numerals, [*numerals[1:], "end"], strict=False):
        if numeral == "I":
            dropped = 0
        if numeral and following and _text(block).isupper():
            dropped += 1
            renumber &= all(numbers.get(other, 0) < numbers.get(numeral, 0) for other in cited)
        elif renumber and isinstance(block, Paragraph) and numbers.get(numeral, 0) > dropped > 0:
            words = roman(numbers[numeral] - dropped) + block.text.removeprefix(numeral)
            yield replace(block, text=words, runs=())
        else:
            yield block


def _numeral(block: Block) -> str:
    part = _PART.match(_text(block))
    return part[1] if part and _style(block) is Style.PART else ""


def _with_ending(block: Block, sign: str) -> Block:
    """Replace a paragraph's last punctuation. Tables, pictures and blanks stay as they are."""
    if not isinstance(block, Paragraph) or block.inset or block.text.endswith(("…", "..", ":")):
        return block
    words = block.text.rstrip(".,;/ ")
    words += sign[1:] if words.endswith(("?", "!")) else sign
    return replace(block, text=words, runs=refit_runs(block.runs, words))


def _text(block: Block) -> str:
    return block.text if isinstance(block, Paragraph) else ""


def _style(block: Block) -> Style | None:
    return block.style if isinstance(block, Paragraph) else None
