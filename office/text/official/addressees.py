"""The bodies that a paper names after `Kính gửi:`, and its recipients under `Nơi nhận:`.

A paper's blocks hold the addressees in one paragraph, `Kính gửi: A; B`. The files set several
of them on a line each.
"""

import re
from collections.abc import Iterable, Sequence
from itertools import chain, takewhile

from msgspec.structs import replace

from hub.catalogue import text
from office.text.official.document import Block, Official, Paragraph, ReturnedBody, Style

SALUTATION = "Kính gửi:"
_SEPARATOR = re.compile(r";(?![^(]*\))")  # not within an address in brackets
_KEPT = re.compile(r"Lưu:? ?VT(?: ?[,;] ?[A-ZĐ]+)+(?=[;. ]*$)")  # "Lưu: VT; TH" is one entry
_GROUP = re.compile(r"các (ban|tổ đại biểu)\b")
_DASHES = ("-", "–")


def split_recipients(words: str) -> list[str]:
    """Return the recipients that were typed on lines of their own, or parted by semicolons."""
    lines = (_KEPT.sub(lambda kept: kept[0].replace(";", ","), line) for line in words.splitlines())
    return [name.strip() for line in lines for name in _SEPARATOR.split(line) if name.strip()]


def addressees_in(block: Block) -> list[str]:
    if isinstance(block, Paragraph) and block.text.startswith(SALUTATION):
        return _names(_SEPARATOR.split(block.text.removeprefix(SALUTATION)))
    return []


def join_addressees(blocks: Sequence[Block]) -> list[Block]:
    """Turn a bare `Kính gửi:` and the list below it into one paragraph."""
    for at, block in enumerate(blocks):
        if isinstance(block, Paragraph) and block.text == SALUTATION:
            below = (other.text if isinstance(other, Paragraph) else "" for other in blocks[at:])
            lines = list(takewhile(lambda line: line.startswith(_DASHES), list(below)[1:]))
            words = f"{SALUTATION} {'; '.join(_names(lines))}".strip()
            joined = replace(block, text=words, style=Style.CENTRED, bold=(), runs=())
            return [*blocks[:at], joined, *blocks[at + 1 + len(lines) :]]
    return list(blocks)


def recipient_lines(official: Official) -> list[str]:
    """Return the lines under `Nơi nhận:`. `Như trên` stands for the addressees; `Lưu` is last."""
    names = sorted(_names(official.recipients), key=lambda name: name.startswith("Lưu:"))
    if names and _addressed(official.blocks):
        above = text(official.language, "official.as_above")
        covered = {above, *_addressed_recipients(official)}
        names = [above, *(name for name in names if name not in covered)]
    return list_lines(names)


def expand_recipients(returned: ReturnedBody, sent: Official) -> tuple[str, ...]:
    """Return the recipients in an edited Word file, with `Như trên` replaced by names.

    `Như trên` ("as above") stands for the addressees. `sent` is the paper from which the file was
    made.
    """
    above = text(sent.language, "official.as_above")
    addressed = _addressed(returned.blocks)
    if addressed == _addressed(sent.blocks):
        addressed = _addressed_recipients(sent)
    names = _names(split_recipients("\n".join(returned.recipients)))
    lists = (addressed if name == above else [name] for name in names)
    return tuple(dict.fromkeys(chain.from_iterable(lists)))


def list_lines(names: Sequence[str]) -> list[str]:
    """Return a line with a dash for each name, ending in a semicolon or, at last, a full stop."""
    return [f"- {name}{'.' if at == len(names) else ';'}" for at, name in enumerate(names, 1)]


def _addressed(blocks: Sequence[Block]) -> list[str]:
    return next(filter(None, map(addressees_in, blocks[:2])), [])


def _addressed_recipients(official: Official) -> list[str]:
    """Return the recipients that the salutation already names.

    A group such as `Các Ban` covers its members at the top of the list.
    """
    addressed = list(map(_abbreviated, _addressed(official.blocks)))
    groups = tuple(_GROUP.findall("; ".join(addressed)))
    names = _names(official.recipients)
    members = list(takewhile(lambda name: name.casefold().startswith(groups), names))
    return [name for name in names if name in members or _abbreviated(name) in addressed]


def _abbreviated(name: str) -> str:
    return name.casefold().replace("hội đồng nhân dân", "hđnd").replace("ủy ban nhân dân", "ubnd")


def _names(lines: Iterable[str]) -> list[str]:
    return [name for line in lines if (name := line.strip("-–;. \n"))]
