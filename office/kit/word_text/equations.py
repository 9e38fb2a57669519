"""Writes one of Word's equations in a line, such as "T=(a+b)/2"."""

import re
from collections.abc import Callable
from xml.etree.ElementTree import Element

from office.kit.word_text import gaps
from office.kit.word_text.indices import LOWERED, RAISED, shifted
from office.kit.word_text.symbols import decode

_SINGLE = re.compile(r"\d+(?:[.,]\d+)*|\w[⁰¹²³⁴-⁹₀-₉]*|\([^()]*\)")
SEPARATORS = tuple("=<>≤≥≈≠+-\u2212;")
_OFF = ("0", "off", "false")


class _UnsupportedError(Exception):
    """The equation has a part, such as a matrix, that cannot be written in one line."""


def linear(equation: Element) -> str:
    """Return an `oMath` element, whose tags have no prefixes, as one line of text.

    If that is impossible, return a placeholder that refers the reader to the original file.
    """
    try:
        return _write(equation)
    except _UnsupportedError, RecursionError:
        return gaps.EQUATION


def _row(parent: Element) -> str:
    written = [(node.tag, text) for node in parent if (text := _write(node))]
    row = ""
    for index, (tag, text) in enumerate(written, 1):
        before, after = row.rstrip(), written[index][1].lstrip() if index < len(written) else ""
        # Without brackets, two and a half would read "21/2".
        touches = (before and not before.endswith(SEPARATORS)) or (
            after and not after.startswith(SEPARATORS)
        )
        row += f"({text})" if touches and tag in ("f", "rad") else text
    return row


def _write(node: Element) -> str:
    """Write one element of an equation. Properties and deleted or hidden parts give ""."""
    tag = node.tag.lower()  # the clipboard's HTML has no case
    if tag.endswith("pr") or tag in ("del", "movefrom") or node.find("*/ctrlPr/del") is not None:
        return ""
    if tag == "r" and _property(node, "vanish", "off") not in _OFF:
        return ""
    return _WRITERS.get(tag, _row)(node)


def _parts(node: Element, tag: str) -> list[str]:
    return [_row(part) for part in node if part.tag.lower() == tag]


def _part(node: Element, tag: str) -> str:
    return "".join(_parts(node, tag))


def _operand(node: Element, tag: str) -> str:
    return bracketed(_part(node, tag).strip())


def bracketed(text: str) -> str:
    """Put brackets around anything but a single number or letter."""
    return text if not text or _SINGLE.fullmatch(text) else f"({text})"


def _property(node: Element, tag: str, default: str) -> str:
    properties = (entry for part in node if part.tag.lower().endswith("pr") for entry in part)
    return next((entry.get("val", "") for entry in properties if entry.tag.lower() == tag), default)


def _indices(node: Element) -> str:
    return shifted(_part(node, "sub"), LOWERED) + shifted(_part(node, "sup"), RAISED)


def _with_indices(node: Element) -> str:
    base = _part(node, "e")
    return (base if base.isalpha() else _operand(node, "e")) + _indices(node)


def _fraction(node: Element) -> str:
    if _property(node, "type", "") == "noBar":
        raise _UnsupportedError
    return f"{_operand(node, 'num')}/{_operand(node, 'den')}"


def _brackets(node: Element) -> str:
    inner = _property(node, "sepchr", "|").join(_parts(node, "e"))
    return _property(node, "begchr", "(") + inner + _property(node, "endchr", ")")


def _refuse(_: Element) -> str:
    raise _UnsupportedError


_WRITERS: dict[str, Callable[[Element], str]] = {
    "t": lambda node: node.text or "",
    "sym": lambda node: decode(chr(int(node.get("char", "F000")[:4], 16)), node.get("font", "")),
    "f": _fraction,
    "d": _brackets,
    "rad": lambda node: f"{shifted(_part(node, 'deg'), RAISED)}√{_operand(node, 'e')}",
    "nary": lambda node: f"{_property(node, 'chr', '∫')}{_indices(node)} {_operand(node, 'e')}",
    "func": lambda node: f"{_part(node, 'fname')} {_operand(node, 'e')}",
    "spre": lambda node: _indices(node) + _operand(node, "e"),
    "limlow": lambda node: _part(node, "e") + shifted(_part(node, "lim"), LOWERED),
    "limupp": lambda node: _part(node, "e") + shifted(_part(node, "lim"), RAISED),
    "acc": lambda node: _operand(node, "e") + _property(node, "chr", "\u0302"),
    "eqarr": lambda node: "; ".join(_parts(node, "e")),
    "omathpara": lambda node: "; ".join(_parts(node, "omath")),
    **dict.fromkeys(("ssub", "ssup", "ssubsup"), _with_indices),
    **dict.fromkeys(("m", "bar", "groupchr", "phant"), _refuse),
}
