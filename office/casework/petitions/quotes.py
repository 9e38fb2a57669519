"""Erases or masks a petition's words where the stored text of a report or letter quotes them."""

import re
from collections.abc import Callable, Collection
from itertools import pairwise

from sqlalchemy import Connection, select

from office.casework.petitions.rules import LETTER_PAPER, REPORT_PAPER
from office.casework.petitions.tables import petitions
from office.kit.changes import Change, history
from office.kit.subjects import Subject
from office.papers.paperwork.drafts import say
from office.papers.paperwork.store import rewrite_lines

LEAST_SHARED = 0.7  # of a petition's pairs of words, since a clerk may have corrected a quote


def erase_quotes(tx: Change, subjects: Collection[str]) -> None:
    """Replace the lines that quote erased petitions with a note of the erasure.

    `subjects` are the keys of the erased rows, such as `petition:12`. Other kinds are ignored.
    """
    ids = [Subject.parse(subject).id for subject in subjects if subject.startswith("petition:")]
    rewrite_quotes(tx.connection, ids, lambda _line: say("triage.erased"))


def rewrite_quotes(
    connection: Connection, ids: Collection[int], rewrite: Callable[[str], str]
) -> None:
    """Rewrite each line that quotes these petitions, in any wording that they have had."""
    wordings = set(connection.scalars(select(petitions.c.text).where(petitions.c.id.in_(ids))))
    for id in ids:
        wordings |= {
            str(revision.after["text"])
            for revision in history(connection, petitions, id)
            if revision.after
        }
    quotes = [pairs for pairs in map(_word_pairs, wordings) if pairs]

    def rewrite_quote(line: str) -> str:
        pairs = _word_pairs(line)
        is_quote = any(len(quote & pairs) >= LEAST_SHARED * len(quote) for quote in quotes)
        return rewrite(line) if is_quote else line

    if quotes:
        rewrite_lines(connection, (REPORT_PAPER, LETTER_PAPER), rewrite_quote)


def _word_pairs(words: str) -> set[tuple[str, str]]:
    return set(pairwise(re.findall(r"\w+", words.casefold())))
