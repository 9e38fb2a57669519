"""When a body is reminded of a petition's deadline, or of a day that it has promised.

This module only configures `Reminders`, which sends them.
"""

from collections.abc import Sequence
from datetime import date
from typing import Any

from sqlalchemy import Connection, RowMapping, select

from office.casework.assignments.kinds import Reminders
from office.casework.petitions import store
from office.casework.petitions.answering.links import LINKS
from office.casework.petitions.answering.lists import DUE, OWED
from office.casework.petitions.answering.notifications import PATH, people_of
from office.casework.petitions.answering.tables import reminded, reminder_mails, schedule
from office.casework.petitions.rules import State
from office.casework.petitions.tables import petitions
from office.council.deadlines.reminder_days import steps_of
from office.kit.changes import Change
from office.kit.database.records import Record
from office.kit.tabular.cells import format_value
from office.papers.outgoing.tables import outgoing

USUAL = {"before": "5, 1", "after": "1, 7"}


def chosen_days(connection: Connection) -> dict[str, str]:
    row = connection.execute(select(*schedule.c[*USUAL])).mappings().first()
    return dict(row or USUAL)


def choose_days(tx: Change, before: str, after: str) -> None:
    tx.update_or_insert(schedule, {}, before=before, after=after)


class _OwedPetition(Record, frozen=True):
    state: str
    due: date


def _notice(row: RowMapping, today: date) -> str:
    petition = _OwedPetition.from_mapping(row)
    if petition.state == State.EVALUATED:
        return "answering.remind_promise"
    return "answering.remind_late" if today > petition.due else "answering.remind_soon"


def _facts(rows: Sequence[RowMapping]) -> dict[str, Any]:
    return {"count": len(rows), "day": format_value(_OwedPetition.from_mapping(rows[0]).due)}


REMINDERS = Reminders(
    # An imported petition has no letter, so the join leaves it out.
    items=select(
        *petitions.c["id", "code", "body", "unit", "state"],
        DUE.label("due"),
        petitions.c.sent_on.label("told_on"),
        petitions.c.transfer.label("subject"),
        outgoing.c.owner.label("assigner"),
    )
    .join_from(petitions, outgoing)
    .where(OWED),
    marks=reminded.c.petition,
    steps=lambda connection: {None: steps_of(chosen_days(connection))},
    notice=_notice,
    facts=_facts,
    path=PATH,
    assigner_path=store.PATH,
    links=LINKS,
    mails=reminder_mails,
    recipients=lambda connection, row, now: people_of(connection, row["unit"], now),
)
