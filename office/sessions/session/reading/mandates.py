"""Reads from a person's own row whether they vote, and asks where a remark leaves a doubt.

The answers are DELEGATES, PEOPLE (guests and staff), KEEP and SKIP.
"""

import re

from office.kit.tabular.cells import as_flag
from office.kit.tabular.review import KEEP, SKIP
from office.kit.tabular.rows import Row
from office.kit.tabular.words import first_matching_key, search_words
from office.sessions.session.reading.headings import WORDINGS, choose

DELEGATES, PEOPLE = LISTS = "delegates", "people"


def is_guest(row: Row) -> bool:
    denied = row.has("votes") and as_flag(row.value("votes")) == (False, None)
    staff = choose("duties", row.written("standing")) not in (None, "secretary")
    called = any(
        search_words(WORDINGS.guest, text) for text in _remarks(row) if text not in row.key
    )
    has_guest_clause = called or bool(_matching_remark(WORDINGS.guest_clause, row))
    return denied or staff or has_guest_clause or as_flag(row.value("invited"))[0]


def ask_remarks(row: Row) -> str | None:
    """Ask about a remark that suggests a person has no vote, and return the answer, or None."""
    if gone := next((text for text in _remarks(row) if search_words(WORDINGS.former, text)), ""):
        likely = KEEP if search_words("thay|bổ sung", gone) else SKIP
        return row.doubt("former", likely, KEEP, SKIP, remark=gone[:200])
    standing = row.written("standing")
    noted = f"{row.written('note')} {standing}".strip()[:200]
    if search_words(WORDINGS.moved, noted):
        return row.doubt("former", KEEP, SKIP, remark=noted)
    if first_matching_key(WORDINGS.sections, standing) == "outsiders":
        return row.doubt("former", PEOPLE, *LISTS, SKIP, remark=noted)
    for likely, pattern in WORDINGS.doubtful.items():
        if remark := _matching_remark(pattern, row):
            return row.doubt("former", likely, *LISTS, SKIP, remark=remark[:200])
    return None


def _remarks(row: Row) -> list[str]:
    return [*row.texts, *map(row.written, ("standing", "note", "role_vi", "delegation_no"))]


def _matching_remark(pattern: str, row: Row) -> str:
    for text in (remark for remark in _remarks(row) if remark not in row.key):
        if any(
            search_words(pattern, value)
            for value in (text, *re.split(r"[;:()]|, | [-–] ", text)[:20])
        ):
            return text
    return ""
