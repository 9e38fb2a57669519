"""Hands the open letters of a merged body to its successor. Their steps keep the old name."""

from typing import Any

from sqlalchemy import Row

from office.kit.changes import Change
from office.kit.rights.tables import Unit
from office.kit.unit_merge import select_rows
from office.letters import store
from office.letters.rules import State
from office.letters.tables import Letter, letters

# An answer that is not yet evaluated may be sent back.
UNSETTLED = letters.c.state.in_((State.MONITORING, State.ANSWERED))


def merged(tx: Change, old_row: Row[Any], heir_row: Row[Any]) -> dict[str, int]:
    """Reassign the letters that the old body must still answer, and return how many they are."""
    old, heir = Unit.from_row(old_row), Unit.from_row(heir_row)
    rows = select_rows(tx, letters, letters.c.body == old.name, UNSETTLED)
    for letter in map(Letter.from_row, rows):
        store.amend(tx, letter.id, body=heir.name)
    return {"letters.handed_over": len(rows)}
