"""Excludes rows that are not records: totals, signatures, remarks and struck-out rows."""

import re

from hub.catalogue import level_variants
from office.kit.tabular.blocks import Block
from office.kit.tabular.findings import choices
from office.kit.tabular.review import KEEP, SKIP
from office.kit.tabular.rows import Row
from office.kit.tabular.words import COMMON, is_dateline, search_words, split_marker

_COLUMN_NUMBER = re.compile(r"[(\[-]?(\d\d?|[A-Za-z])[)\]]?")


def exclude_non_records(block: Block) -> None:
    """Mark each excluded row with its reason. The preview still lists it."""
    footer = ""
    for row in block.rows:
        reason = "signature" if row.number in block.closing else _skip_reason(row)
        if reason in ("signature", "remark", "letterhead"):
            footer = reason
        elif _ends_footer(row, footer):
            footer = ""
        if reason or footer:
            row.leave_out(reason or footer)
    records = [row for row in block.rows if not row.why]
    hidden = [row for row in records if block.sheet.rows[row.number].hidden]
    _ask_hidden(hidden, filtered=len(hidden) > max(2, len(records) / 4))
    for row in records:
        if any(row.fields[field].struck for field in row.key_fields if field in row.fields):
            row.doubt("struck", SKIP, KEEP)
        elif row.number in block.doubtful:
            row.doubt("listed", KEEP, SKIP)
        if row.answer == SKIP and not row.why:
            row.why = "by_hand"


def _ends_footer(row: Row, footer: str) -> bool:
    return not _is_listed(row) if footer == "remark" else _is_full(row)


def _skip_reason(row: Row) -> str:
    first = split_marker(row.texts[0])[1] if row.texts else ""
    if len(row.texts) > 1 and all(map(_COLUMN_NUMBER.fullmatch, row.texts)):
        return "headings"
    if _is_example(row):
        return "example"
    if search_words(COMMON.total, first) and not (row.numbered and len(first.split()) > 7):
        return "total"
    if row.numbered:
        return ""
    if row.rules.exact(row.key) in row.key_fields and len(row.texts) > 1:
        return "headings"
    if any(search_words(COMMON.motto, text) for text in row.texts):
        return "letterhead"
    if len(row.texts) == 1 and search_words(COMMON.page, first):
        return "page"
    if _is_signature(row):
        return "signature"
    return "remark" if search_words(COMMON.remark, first) else ""


def _is_example(row: Row) -> bool:
    same = (row.written(field) in level_variants(text) for field, text in row.rules.example.items())
    is_labelled = bool(row.rules.example and search_words(COMMON.example, row.written("note")))
    return is_labelled and all(same)


def _is_signature(row: Row) -> bool:
    marked = [bool(search_words(COMMON.signature, text) or is_dateline(text)) for text in row.texts]
    posts = all(
        search_words(COMMON.signer, text) and (text.isupper() or row.key) for text in row.texts
    )
    return bool(row.texts) and (marked[0] or posts or (any(marked) and not _is_full(row)))


def _is_full(row: Row) -> bool:
    figures = len(row.texts) > 1 and any(text[0].isdigit() for text in row.texts)
    return bool(row.key) and not row.across and (row.numbered or figures)


def _is_listed(row: Row) -> bool:
    return len(row.texts) == 1 and bool(
        split_marker(row.texts[0])[0] or re.search(r"[-.)]$", row.written("order"))
    )


def _ask_hidden(hidden: list[Row], *, filtered: bool) -> None:
    """Ask about each hidden row, or only once if a filter seems to hide them."""
    for row in hidden:
        if not filtered:
            row.doubt("hidden", SKIP, KEEP)
        elif hidden[0].put_question("filtered", "", choices(KEEP, SKIP), count=len(hidden)) == SKIP:
            row.leave_out("hidden")
