"""What a body still owes for petitions goes to its heir. Letters and settled ones keep its name."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import or_, select

from office.kit.derived_columns import keys_of
from office.petitions import records
from office.petitions.answering.rules import UNFINISHED
from office.petitions.answering.tables import links
from office.petitions.evaluation.tables import voices
from office.petitions.rules import Confirmation, State
from office.petitions.sending.tables import contacts
from office.petitions.tables import answers, fields, petitions

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Row, Table

    from office.kit.changes import Change

P = petitions.c
UNSETTLED = records.COUNTED & ((P.state != State.EVALUATED) | P.result.in_(UNFINISHED))


def merged(c: Change, old: Row[Any], heir: Row[Any]) -> dict[str, int]:
    theirs = or_(P.unit == old.id, P.unit.is_(None) & (P.body == old.name)) & UNSETTLED
    to_heir = {"unit": heir.id, "body": heir.name}
    unjudged = answers.c.body == old.name, answers.c.state.in_(("draft", "sent"))
    _set(c, answers, to_heir, answers.c.petition.in_(select(P.id).where(theirs)), *unjudged)
    letters = links.c.paper.in_(select(P.transfer).where(theirs))
    _set(c, links, {"body": heir.name}, letters, links.c.body == old.name)
    owed = _set(c, petitions, to_heir, theirs)
    committee = {"committee_unit": heir.id, "committee": heir.name}
    watched = _set(c, petitions, committee, P.committee_unit == old.id, UNSETTLED)
    _set(c, fields, committee, fields.c.committee_unit == old.id)
    _set(c, fields, {"body": heir.name}, fields.c.body == old.name)
    asked = voices.c.word == Confirmation.ASKED
    for column in voices.c["commune_unit", "group_unit"]:
        _set(c, voices, {column.name: heir.id}, column == old.id, asked)
    return {
        "sending.moved_petitions": owed + watched,
        "sending.moved_address": _pass_address(c, old.name, heir.name),
    }


def _set(c: Change, table: Table, values: dict[str, Any], *which: ColumnElement[bool]) -> int:
    rows = c.connection.execute(select(table).where(*which)).mappings().all()
    for row in rows:
        c.update(table, row["id"], **values, **keys_of(table, {**row, **values}))
    return len(rows)


def _pass_address(c: Change, old: str, heir: str) -> int:
    """An heir that has an address keeps its own."""
    own = select(contacts.c.address)
    address = c.connection.scalar(own.filter_by(name=old))
    if not address or c.connection.scalar(own.filter_by(name=heir)) is not None:
        return 0
    c.insert(contacts, name=heir, address=address)
    return 1
