"""Stores the rows that were read as petitions. It sends no notices or mail.

A record is one row as JSON. Its `identity` is a text by which a duplicate is recognized, and
`forced` says that the clerk wants it even so.
"""

from collections.abc import Sequence
from datetime import date
from typing import Any

import msgspec
from sqlalchemy import select

from hub.clock import localtime
from office.casework.petitions import store as petition_store
from office.casework.petitions.directory import Directory
from office.casework.petitions.importing.rules import infer_status, is_old
from office.casework.petitions.rules import HAS_ANSWER, Source, State, deadline_code
from office.casework.petitions.store import OWN
from office.casework.petitions.tables import answers, petitions
from office.council.deadlines.calculator import Deadlines
from office.kit.changes import Change

Fields = dict[str, Any]  # of an imported row or of a petition, by name
DAYS = ("received", "sent_on", "due", "answered_on")
AS_WRITTEN = (*DAYS, "identity", "reference", "text", "round", "level", "helping")
ANSWER_STATES = {State.ANSWERED: "sent", State.RETURNED: "returned", State.EVALUATED: "accepted"}


def store(tx: Change, records: Sequence[str]) -> int:
    """Store the reader's records and return how many were new.

    A record that a colleague has imported meanwhile is skipped.
    """
    rows = [_decoded(record) for record in records]
    same = petitions.c.identity.in_([row["identity"] for row in rows])
    stored = set(tx.connection.scalars(select(petitions.c.identity).where(same, OWN)))
    new = [row for row in rows if row["forced"] or row["identity"] not in stored]
    directory, deadlines = Directory(tx.connection), Deadlines(tx.connection)
    for values in new:
        columns = _named_columns(values, directory) | _status_columns(
            values, deadlines, localtime(tx.now).date()
        )
        result = petition_store.add(tx, **{value: values[value] for value in AS_WRITTEN} | columns)
        if values["answer"] or (values["notation"] and columns["state"] in HAS_ANSWER):
            _add_answer(tx, result, values)
        for repeat, first in values["links"]:
            _link(tx, repeat, first)
    return len(new)


def _decoded(record: str) -> Fields:
    values = msgspec.json.decode(record, type=Fields)
    return values | {day: date.fromisoformat(values[day]) for day in DAYS if values[day]}


def _named_columns(values: Fields, directory: Directory) -> Fields:
    columns = directory.place(values["place"], values["received"], values["district"])
    columns |= directory.body(values["body"]) | directory.field(
        directory.whole_field(values["field"])
    )
    if values["committee"]:
        result = directory.body(values["committee"])
        columns |= {"committee": result["body"], "committee_unit": result["unit"]}
    return columns


def _status_columns(values: Fields, deadlines: Deadlines, today: date) -> Fields:
    """Return a row's state, result, source and deadline. An old petition is archived."""
    state, result = infer_status(values)
    fate: Fields = {"state": state, "result": result, "source": Source.FILE}
    if is_old(state, values, today):
        # Today's rule may not be that of its time, and a body of today was never given it.
        return fate | {"source": Source.ARCHIVE, "unit": None}
    if values["sent_on"] and not values["due"]:
        fate["due"] = deadlines.due(deadline_code(values["level"]), values["sent_on"]).day
    return fate


def _add_answer(tx: Change, petition: int, values: Fields) -> None:
    row = petition_store.load_petition(tx.connection, petition)
    tx.insert(
        answers,
        owner=row.owner,
        unit=row.unit,
        body=row.body,
        petition=petition,
        state=ANSWER_STATES[State(row.state)],
        notation=values["notation"],
        day=values["answered_on"],
        text=values["answer"],
        claim=row.result,
        claim_reason="",
        verdict="",
    )


def _link(tx: Change, repeat: str, first: str) -> None:
    """Mark one petition as a repeat of another. If two name each other, the first link stands."""
    later, earlier = _find_petition_id(tx, repeat), _find_petition_id(tx, first)
    if (
        later
        and earlier
        and petition_store.load_petition(tx.connection, earlier).repeat_of != later
    ):
        petition_store.amend(tx, later, repeat_of=earlier)


def _find_petition_id(tx: Change, handle: str) -> int | None:
    column = petitions.c.identity if "|" in handle else petitions.c.code
    query = select(petitions.c.id).where(column == handle, OWN).limit(1)
    petition_id: int | None = tx.connection.scalar(query)
    return petition_id
