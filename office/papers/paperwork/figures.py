"""Checks on the figures and blanks of a paper's text."""

import re
from difflib import SequenceMatcher

from hub.errors import UserError
from office.text.official.document import Official
from office.text.official.prose import words_of

_FIGURE = re.compile(r"\d+(?:[.,/:]\d+)*")
_LEADING_ZERO = re.compile(r"(?<![\d.,])0+(?=\d)")
_NUMBERING = re.compile(r"(?:Điều )?\d{1,2}(?:\.\d{1,2})*[.)] ")


def _figures(line: str) -> list[str]:
    """Return a line's figures without its numbering. `05/01` and `5/1` are the same."""
    numbering = _NUMBERING.match(line)
    figures = _FIGURE.findall(line, numbering.end() if numbering else 0)
    return [_LEADING_ZERO.sub("", figure) for figure in figures]


def changed_figures(old: str, new: str) -> list[tuple[str, str]]:
    """Return the figures that were changed, added or removed, each as it was and as it is."""
    was, now = ([f for line in side.splitlines() for f in _figures(line)] for side in (old, new))
    changes = SequenceMatcher(None, was, now).get_opcodes()
    return [
        ("; ".join(was[a:b]), "; ".join(now[c:d])) for how, a, b, c, d in changes if how != "equal"
    ]


def require_filled(official: Official) -> None:
    """Refuse a paper in which a blank of its proposed text is left."""
    if re.search(r"……|\.{6}", words_of(official.blocks)):
        raise UserError("paperwork.blanks_left")
