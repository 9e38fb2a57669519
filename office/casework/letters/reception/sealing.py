"""Replaces what a protected visitor said with placeholders, as is done for a letter's text.

The callers keep the replaced texts encrypted.
"""

from collections.abc import Sequence

from sqlalchemy import Connection, or_, select

from office.casework.letters.forms import placeholder
from office.casework.letters.reception.rules import State
from office.casework.letters.reception.tables import entries, visits
from office.casework.letters.tables import writers
from office.casework.letters.traces import replace_texts, sealed_note
from office.kit.changes import Change

NOTES = ("said", "papers", "point")


def unsealed_visitors(connection: Connection) -> Sequence[int]:
    """Return the protected writers whose notes an earlier release left readable."""
    readable = or_(*(visits.c[name].not_in(("", sealed_note())) for name in NOTES))
    query = select(visits.c.writer).join_from(visits, writers)
    return connection.scalars(
        query.where(writers.c.protected, visits.c.state == State.DONE, readable)
    ).all()


def seal_visits(tx: Change, writer: int) -> set[str]:
    """Replace the notes of a writer's finished visits, and return what they said.

    The desk needs the notes until the visit has ended.
    """
    ended = select(visits.c.id).filter_by(writer=writer, state=State.DONE)
    originals: set[str] = set()
    for visit in tx.connection.scalars(ended).all():
        originals |= replace_texts(tx, visits, visit, NOTES, sealed_note())
    return originals


def seal_subjects(tx: Change, writer: int) -> set[str]:
    """Replace the subjects of a writer's visits with a placeholder, and return what they said."""
    originals: set[str] = set()
    for table in (visits, entries):
        for id in tx.connection.scalars(select(table.c.id).filter_by(writer=writer)).all():
            originals |= replace_texts(tx, table, id, ("subject",), placeholder())
    return originals
