"""Finds the submissions and reports behind a petition or letter: `trail.py` in reverse."""

from collections.abc import Collection
from typing import NamedTuple

from sqlalchemy import Connection, select

from office.casework.feedback.screening.tables import moved, moved_to_petitions
from office.casework.feedback.tables import cases
from office.casework.letters.earlier_petitions import petitions_behind, with_parents
from office.casework.letters.tables import from_petitions
from office.public.citizen_inbox.tables import items
from office.public.delegate_messages.tables import messages


class Origins(NamedTuple):
    submissions: list[int]
    cases: list[int]


def of_petition(connection: Connection, petition: int) -> Origins:
    """Return what a petition's own sender sent, without what was merged into it."""
    return _collect(connection, with_parents(connection, petition), 0, merged=False)


def of_letter(connection: Connection, letter: int, *, merged: bool) -> Origins:
    """Return the submissions and reports from which a letter was made.

    With `merged`, this includes what other people sent about the same matter.
    """
    if merged:
        return _collect(connection, petitions_behind(connection, letter), letter, merged=True)
    petition = connection.scalar(select(from_petitions.c.petition).filter_by(letter=letter))
    if petition:
        return of_petition(connection, petition)
    return _collect(connection, (), letter, merged=False)


def _collect(
    connection: Connection, petitions: Collection[int], letter: int, *, merged: bool
) -> Origins:
    direct = select(moved.c.feedback).join(cases).where(cases.c.same_as.is_(None))
    indirect = select(moved_to_petitions.c.feedback)
    reports = {
        *connection.scalars(direct.where(moved.c.letter == letter)),
        *connection.scalars(indirect.where(moved_to_petitions.c.petition.in_(petitions))),
    }
    added = set(reports)
    while merged and added:
        duplicates = select(cases.c.id).where(cases.c.same_as.in_(added))
        added = set(connection.scalars(duplicates)) - reports
        reports |= added
    entered = items.c.petition.in_(petitions) | items.c.feedback.in_(reports)
    submissions = {
        *connection.scalars(select(items.c.id).where(entered | (items.c.letter == letter))),
        *connection.scalars(select(messages.c.id).where(messages.c.petition.in_(petitions))),
    }
    return Origins(sorted(submissions), sorted(reports))
