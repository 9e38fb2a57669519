"""Quotes the clauses in which two versions of a document differ."""

import re
from collections.abc import Iterator, Sequence
from itertools import filterfalse
from operator import itemgetter

from msgspec.structs import replace

from office.home.item_briefs.paragraphs import Paragraph
from office.home.item_briefs.quotations import LONGEST, LONGEST_HEADING, Extract, Quotation
from office.home.item_briefs.shapes import Fragment
from office.sessions.documents.compare.clauses import Clause, Place
from office.sessions.documents.compare.rules import CellChange, ClauseDiff, Fate, merged_words

MOST = 30
OPENING = 40  # letters by which a clause is found on its page


def select_changes(
    differences: Sequence[ClauseDiff], old: Sequence[Paragraph], new: Sequence[Paragraph]
) -> Extract:
    """Quote the changed clauses and table rows: removals and changed figures first, and bare
    headings last.
    """
    changed = [difference for difference in differences if difference.counts]
    is_scanned = any(paragraph.scanned for paragraph in (*old, *new))
    ranked = [
        (_rank(difference), quotation)
        for difference in changed
        if not difference.cells and (quotation := _quote_clause(difference, differences, old, new))
    ]
    rows = list(_quote_rows(changed))
    ranked += [(_rank_of_row(row), row) for row in rows]
    ranked.sort(key=itemgetter(0))
    quotations = [replace(quotation, scanned=is_scanned) for _, quotation in ranked[:MOST]]
    return Extract(quotations, len(rows) + sum(not other.only_cells for other in changed))


def _quote_clause(
    difference: ClauseDiff,
    differences: Sequence[ClauseDiff],
    old: Sequence[Paragraph],
    new: Sequence[Paragraph],
) -> Quotation | None:
    """Quote a changed clause, unless it is too long or cannot be read without its layout."""
    was, now = difference.old, difference.new
    clause, paragraphs = now or was, new if now else old
    assert clause is not None
    is_fragment = not clause.place.level and not clause.text.endswith((".", ";", ":"))
    if is_fragment or not 0 < len(clause.text) <= LONGEST or _joins_cells(clause, paragraphs):
        return None
    sides = (other.new if now else other.old for other in differences)
    is_reworded = difference.fate is Fate.CHANGED
    return Quotation(
        pieces=merged_words(was.text, clause.text) if was and is_reworded else [(clause.text, "")],
        lead=_lead_ins(clause, [other for other in sides if other]),
        article=clause.place.article,
        clause=clause.place.clause,
        page=clause.page,
        y=_height_on_page(clause, paragraphs),
        fate=difference.fate,
    )


def _quote_rows(changed: Sequence[ClauseDiff]) -> Iterator[Quotation]:
    rows: dict[tuple[Place, Fate, int, int], list[CellChange]] = {}
    for difference in changed:
        clause = difference.new or difference.old
        assert clause is not None
        for cell in filterfalse(_is_renumbering, difference.cells):
            fate = (
                Fate.CHANGED if cell.old and cell.new else Fate.ADDED if cell.new else Fate.REMOVED
            )
            rows.setdefault((clause.place, fate, cell.page, cell.y), []).append(cell)
    for (place, fate, page, y), cells in rows.items():
        fragments: list[Fragment] = []
        for cell in cells:
            fragments.append(("\n" * bool(fragments) + (cell.column and f"{cell.column}: "), ""))
            is_reworded = fate is Fate.CHANGED
            fragments += (
                merged_words(cell.old, cell.new) if is_reworded else [(cell.old or cell.new, "")]
            )
        quotation = Quotation(
            pieces=[fragment for fragment in fragments if fragment[0]],
            lead=[cells[0].row],
            article=place.article,
            clause=place.clause,
            page=page,
            y=y,
            has_table=fate is not Fate.REMOVED,  # a removed row is cited by its old version
            fate=fate,
        )
        if len(quotation.text) <= LONGEST:
            yield quotation


def _is_renumbering(cell: CellChange) -> bool:
    return cell.column.upper().replace(" ", "") in ("STT", "TT", "SỐTT")


def _rank_of_row(row: Quotation) -> int:
    """Return -1 for a row with a changed amount, 0 for a removed row, and 1 for any other."""
    if any(mark and re.search(r"\d", text) for text, mark in row.pieces):
        return -1
    return 0 if row.fate == Fate.REMOVED else 1


def _joins_cells(clause: Clause, paragraphs: Sequence[Paragraph]) -> bool:
    return any(
        cell.in_table and cell.parent and f"{cell.parent.words} {cell.text}" in clause.text
        for cell in paragraphs
    )


def _height_on_page(clause: Clause, paragraphs: Sequence[Paragraph]) -> int:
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
