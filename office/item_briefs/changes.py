"""Quotes the clauses in which two versions of a paper differ.

The result is an extract: the chosen quotations, and the number of all changes. A lead-in is the
sentence that introduces a list.
"""

import re
from collections.abc import Sequence

from office.documents.compare.clauses import Clause
from office.documents.compare.rules import ClauseDiff, Fate, merged_words
from office.item_briefs.paragraphs import Paragraph
from office.item_briefs.quotations import LONGEST, LONGEST_HEADING, Extract, Quotation

MOST = 30
OPENING = 40  # letters by which a clause is found on its page


def select_changes(
    differences: Sequence[ClauseDiff], old: Sequence[Paragraph], new: Sequence[Paragraph]
) -> Extract:
    """Quote the changed clauses: removals and changed figures first, and bare headings last."""
    changed = [difference for difference in differences if difference.counts]
    quotations = []
    for difference in sorted(changed, key=_rank):
        was, now = difference.old, difference.new
        clause = now or was
        assert clause is not None
        is_cell = not clause.place.level and not clause.text.endswith((".", ";", ":"))
        if is_cell or not clause.text or len(clause.text) > LONGEST:
            continue
        sides = (other.new if now else other.old for other in differences)
        side = [other for other in sides if other]
        paragraphs = new if now else old
        if _joins_cells(clause, paragraphs):
            continue
        is_reworded = difference.fate is Fate.CHANGED and was is not None
        quotations.append(
            Quotation(
                pieces=merged_words(was.text, clause.text)
                if was and is_reworded
                else [(clause.text, "")],
                lead=_lead_ins(clause, side),
                article=clause.place.article,
                clause=clause.place.clause,
                page=clause.page,
                y=_height_on_page(clause, paragraphs),
                scanned=any(paragraph.scanned for paragraph in (*old, *new)),
                fate=difference.fate,
            )
        )
    return Extract(quotations[:MOST], len(changed))


def _joins_cells(clause: Clause, paragraphs: Sequence[Paragraph]) -> bool:
    """Return whether a clause's text runs on into the cells of a table below it."""
    return any(
        cell.in_table and cell.parent and f"{cell.parent.words} {cell.text}" in clause.text
        for cell in paragraphs
    )


def _height_on_page(clause: Clause, paragraphs: Sequence[Paragraph]) -> int:
    """Return the `y` of the paragraph with which a clause begins, or 0 if none is found."""
    for paragraph in paragraphs:
        if paragraph.page == clause.page and clause.text.startswith(paragraph.words[:OPENING]):
            return paragraph.y
    return 0


def _rank(difference: ClauseDiff) -> int:
    """Return 0 for a removal or a changed figure, 2 for a bare heading, and 1 for any
    other change.
    """
    clause = difference.new or difference.old
    if clause and not clause.text.endswith((".", ";", ":", "”")):
        return 2
    marked = (text for text, differs in (*difference.before, *difference.after) if differs)
    return 0 if difference.new is None or re.search(r"\d", "".join(marked)) else 1


def _lead_ins(clause: Clause, clauses: Sequence[Clause]) -> list[str]:
    """Return the heading or lead-in of the article and the clause that a unit belongs to."""
    above: dict[int, str] = {}
    for other in clauses:
        if other is clause:
            break
        level = other.place.level
        if 0 < level < clause.place.level and other.place[:level] == clause.place[:level]:
            above[level] = other.text
    return [
        text
        for _, text in sorted(above.items())
        if text and (len(text) <= LONGEST_HEADING or not text.endswith("."))
    ]
