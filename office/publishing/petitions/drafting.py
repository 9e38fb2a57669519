"""Words the petitions for publication, all of them in a few queries."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING

from sqlalchemy import select

from office.feedback.masking import without_person
from office.ledger.thread import HEAD
from office.ledger.work import OF_PETITIONS, work_for
from office.petitions.evaluation.tables import voices
from office.petitions.rules import HAS_ANSWER, WITH_BODY
from office.petitions.tables import answers, meetings, petitions
from office.publishing.outcomes.proofs import proofs_of
from office.publishing.outcomes.work import Statement, Task, worded
from office.publishing.petitions.shapes import Origin, Petition
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from sqlalchemy import Connection

# Until it is sent, a petition may still turn out to be a complaint or a denunciation.
SENT = petitions.c.state.in_((*WITH_BODY, *HAS_ANSWER))
GIVEN = select(answers).where(answers.c.state != "draft").order_by(answers.c.id)
CROWD = 10  # voters at a meeting; among fewer, a quotation points at its speaker


def drafts(connection: Connection) -> list[Petition]:
    origins, answered, given = _origins(connection), _answers(connection), _tasks(connection)
    rows = select(*petitions.c["id", "code", "text", "place", "field", "received"]).where(SENT)
    return [
        Petition(
            key=row.code,
            text=without_person(row.text),
            place=row.place,
            field=row.field,
            received=row.received,
            origins=tuple(origins[row.id]),
            answers=tuple(answered[row.id]),
            tasks=tuple(given[f"petition:{row.id}"]),
        )
        for row in connection.execute(rows.order_by(petitions.c.number.desc()))
    ]


def _origins(connection: Connection) -> dict[int, list[Origin]]:
    its_voice = (voices.c.origin == petitions.c.id) & (voices.c.petition == HEAD)
    rows = (
        select(HEAD.label("head"), *petitions.c["code", "place", "received"], voices.c.remark)
        .outerjoin_from(petitions, meetings)
        .outerjoin(voices, its_voice & (meetings.c.voters >= CROWD))
    )
    found = defaultdict(list)
    for row in connection.execute(rows.order_by(petitions.c.id)):
        remark = without_person(row.remark) if row.remark else ""
        found[row.head].append(Origin(row.code, row.place, row.received, remark))
    return found


def _answers(connection: Connection) -> dict[int, list[Statement]]:
    found, chosen = defaultdict(list), proofs_of(connection, None, answers)
    for it in connection.execute(GIVEN):
        said = Statement(it.body, it.day, it.notation, without_person(it.text), chosen[it.id])
        found[it.petition].append(said)
    return found


def _tasks(connection: Connection) -> dict[str, list[Task]]:
    subjects = connection.scalars(select(tasks.c.subject).where(OF_PETITIONS).distinct()).all()
    work, found = work_for(connection, subjects), defaultdict(list)
    for one, task in zip(work, worded(connection, work), strict=True):
        found[one.subject].append(task)
    return found
