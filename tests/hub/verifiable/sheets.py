"""Small sheets of every kind and setting, and every way to mark them."""

from itertools import product

from hub.meeting.personnel.sheets import (
    LETTERS,
    MARKS,
    InvalidScope,
    Sheet,
    SheetKind,
    SheetLine,
    SheetPart,
    SheetStyle,
    judged,
    sections_of,
    too_many,
)
from hub.meeting.verifiable.layout import layout_of

NAMES = ("Lê Văn An", "Võ Thị Bình", "Đỗ Hữu Cảnh", "H'Duyên Êban")
LINES = tuple(SheetLine(name=name, part=part) for name, part in zip(NAMES, "aaab", strict=True))
POSTS = (SheetPart(id="a", name="Ủy viên", seats=2), SheetPart(id="b", name="Trưởng Ban"))
KINDS = {
    "rating": {"kind": SheetKind.CONFIDENCE_RATING, "lines": LINES[:2]},
    "confidence": {"kind": SheetKind.CONFIDENCE_VOTE, "lines": LINES[:1]},
    "ticked": (ELECTION := {"kind": SheetKind.ELECTION, "lines": LINES, "parts": POSTS}),
    "struck": ELECTION | {"style": SheetStyle.STRIKE},
    "nobody counts": ELECTION | {"none_chosen_invalid": False},
}
SHEETS = {
    f"{name} by {scope}": Sheet(**fields, invalid_scope=scope)
    for (name, fields), scope in product(KINDS.items(), InvalidScope)
}


def markings(sheet):
    letters = ["-", *(LETTERS[mark] for mark in MARKS[sheet.kind])]
    every = map("".join, product(letters, repeat=len(sheet.lines)))
    return [marks for marks in every if not too_many(sheet, marks)]


def columns_of(sheet, marks):
    """Return a ballot's bits, from what the rules of the sealed box keep of it."""
    kept, columns = judged(sheet, marks), layout_of(sheet).columns[1:]
    if kept is None:
        return (1, *[0] * len(columns))
    blank = (kept[lines[0]] is None for lines in sections_of(sheet))
    return (
        0,
        *(int(next(blank) if it.line is None else kept[it.line] == it.mark) for it in columns),
    )
