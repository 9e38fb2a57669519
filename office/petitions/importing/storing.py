"""Writes the rows that were read as petitions. It tells and mails nobody."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any

import msgspec
from sqlalchemy import select

from hub.clock import hall_time
from office.deadlines.counting import Deadlines
from office.petitions import records
from office.petitions.directory import Directory
from office.petitions.importing.rules import is_old, standing
from office.petitions.rules import HAS_ANSWER, Source, State, deadline_code
from office.petitions.tables import answers, petitions

if TYPE_CHECKING:
    from collections.abc import Sequence

    from office.kit.changes import Change

Values = dict[str, Any]
DAYS = ("received", "sent_on", "due", "answered_on")
AS_WRITTEN = (*DAYS, "identity", "reference", "text", "round", "level", "helping")
ANSWER_STATES = {State.ANSWERED: "sent", State.RETURNED: "returned", State.EVALUATED: "accepted"}


def store(c: Change, lines: Sequence[str]) -> int:
    """Add the reader's records, but for those that a colleague has brought since; count them."""
    rows = [_decoded(line) for line in lines]
    same = petitions.c.identity.in_([it["identity"] for it in rows])
    there = set(c.connection.scalars(select(petitions.c.identity).where(same)))
    new = [it for it in rows if it["forced"] or it["identity"] not in there]
    directory, deadlines = Directory(c.connection), Deadlines(c.connection)
    for values in new:
        columns = _names(values, directory) | _fate(values, deadlines, hall_time(c.now).date())
        made = records.add(c, **{it: values[it] for it in AS_WRITTEN} | columns)
        if values["answer"] or (values["notation"] and columns["state"] in HAS_ANSWER):
            _add_answer(c, made, values)
        for repeat, first in values["links"]:
            _link(c, repeat, first)
    return len(new)


def _decoded(line: str) -> Values:
    values = msgspec.json.decode(line, type=Values)
    return values | {it: date.fromisoformat(values[it]) for it in DAYS if values[it]}


def _names(values: Values, directory: Directory) -> Values:
    columns = directory.place(values["place"], values["received"], values["district"])
    columns |= directory.body(values["body"]) | directory.field(
        directory.whole_field(values["field"])
    )
    if values["committee"]:
        found = directory.body(values["committee"])
        columns |= {"committee": found["body"], "committee_unit": found["unit"]}
    return columns


def _fate(values: Values, deadlines: Deadlines, today: date) -> Values:
    state, result = standing(values)
    fate: Values = {"state": state, "result": result, "source": Source.FILE}
    if is_old(state, values, today):
        # Today's rule may not be that of its time, and a body of today was never given it.
        return fate | {"source": Source.ARCHIVE, "unit": None}
    if values["sent_on"] and not values["due"]:
        fate["due"] = deadlines.due(deadline_code(values["level"]), values["sent_on"]).day
    return fate


def _add_answer(c: Change, petition: int, values: Values) -> None:
    row = records.read(c.connection, petition)
    c.insert(
        answers,
        **{name: row[name] for name in ("owner", "unit", "body")},
        petition=petition,
        state=ANSWER_STATES[row["state"]],
        notation=values["notation"],
        day=values["answered_on"],
        text=values["answer"],
        claim=row["result"],
        claim_reason="",
        verdict="",
    )


def _link(c: Change, repeat: str, first: str) -> None:
    """Of two rows that name each other, the first link stands."""
    later, earlier = _found(c, repeat), _found(c, first)
    if later and earlier and records.read(c.connection, earlier)["repeat_of"] != later:
        records.amend(c, later, repeat_of=earlier)


def _found(c: Change, handle: str) -> int | None:
    column = petitions.c.identity if "|" in handle else petitions.c.code
    return c.connection.scalar(select(petitions.c.id).where(column == handle).limit(1))
