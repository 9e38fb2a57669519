"""Sets aside the rows that no table counts: sums, signatures, remarks, what was struck out."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from office.kit.tables.findings import choices
from office.kit.tables.review import KEEP, SKIP
from office.kit.tables.words import COMMON, is_dateline, says, split_marker

if TYPE_CHECKING:
    from office.kit.tables.blocks import Block
    from office.kit.tables.rows import Row

_COLUMN_NUMBER = re.compile(r"[(\[-]?(\d\d?|[A-Za-z])[)\]]?")


def sift(block: Block) -> None:
    """Mark each such row with why it is left out; it stays for the preview to list."""
    foot = ""
    for row in block.rows:
        why = _set_aside(row)
        if why in ("signature", "remark", "letterhead"):
            foot = why
        elif not _is_listed(row) if foot == "remark" else _is_full(row):
            foot = ""
        if why or foot:
            row.leave_out(why or foot)
    records = [row for row in block.rows if not row.why]
    hidden = [row for row in records if block.sheet.rows[row.number].hidden]
    _ask_hidden(hidden, filtered=len(hidden) > max(2, len(records) / 4))
    for row in records:
        if any(row.fields[it].struck for it in row.key_fields if it in row.fields):
            row.doubt("struck", SKIP, KEEP)
        if row.answer == SKIP and not row.why:
            row.why = "by_hand"


def _set_aside(row: Row) -> str:
    first = split_marker(row.texts[0])[1] if row.texts else ""
    if len(row.texts) > 1 and all(map(_COLUMN_NUMBER.fullmatch, row.texts)):
        return "headings"
    if _is_example(row):
        return "example"
    if says(COMMON.total, first) and not (row.numbered and len(first.split()) > 7):
        return "total"
    if row.numbered:
        return ""
    if row.rules.exact(row.key) in row.key_fields and len(row.texts) > 1:
        return "headings"
    if any(says(COMMON.motto, text) for text in row.texts):
        return "letterhead"
    if len(row.texts) == 1 and says(COMMON.page, first):
        return "page"
    if _is_signature(row):
        return "signature"
    return "remark" if says(COMMON.remark, first) else ""


def _is_example(row: Row) -> bool:
    same = (row.written(field) == text for field, text in row.rules.example.items())
    return bool(row.rules.example and says(COMMON.example, row.written("note"))) and all(same)


def _is_signature(row: Row) -> bool:
    marked = [bool(says(COMMON.signature, it) or is_dateline(it)) for it in row.texts]
    posts = all(says(COMMON.signer, it) and (it.isupper() or row.key) for it in row.texts)
    return bool(row.texts) and (marked[0] or posts or (any(marked) and not _is_full(row)))


def _is_full(row: Row) -> bool:
    """Whether a row has more of a record than the names under a signature have."""
    figures = len(row.texts) > 1 and any(text[0].isdigit() for text in row.texts)
    return bool(row.key) and not row.across and (row.numbered or figures)


def _is_listed(row: Row) -> bool:
    return len(row.texts) == 1 and bool(
        split_marker(row.texts[0])[0] or re.search(r"[-.)]$", row.written("order"))
    )


def _ask_hidden(hidden: list[Row], *, filtered: bool) -> None:
    """Ask of each hidden row; where many are hidden, a filter was left on: ask once."""
    for row in hidden:
        if not filtered:
            row.doubt("hidden", SKIP, KEEP)
        elif hidden[0].put_question("filtered", "", choices(KEEP, SKIP), count=len(hidden)) == SKIP:
            row.leave_out("hidden")
