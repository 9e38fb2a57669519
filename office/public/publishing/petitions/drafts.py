"""Builds the public form of all petitions, in a few queries.

Like petitions are merged into one, their head; each is then an origin of it.
"""

from collections import defaultdict

from sqlalchemy import Connection, select

from office.casework.petitions.evaluation.tables import voices
from office.casework.petitions.rules import HAS_ANSWER, WITH_BODY
from office.casework.petitions.store import OWN
from office.casework.petitions.tables import answers, meetings, petitions
from office.casework.tasks.tables import tasks
from office.oversight.ledger.thread import HEAD
from office.oversight.ledger.work import OF_PETITIONS, work_for
from office.public.publishing.outcomes.proofs import proofs_of
from office.public.publishing.outcomes.work import (
    PublishedStatement,
    PublishedTask,
    build_public_tasks,
)
from office.public.publishing.petitions.shapes import Origin, PublishedPetition
from office.text.privacy.detection import mask_answer
from office.text.privacy.reporters import mask_personal_data

# Until it is sent, a petition may still turn out to be a complaint or a denunciation.
SENT = OWN & petitions.c.state.in_((*WITH_BODY, *HAS_ANSWER))
GIVEN = select(answers).where(answers.c.state != "draft").order_by(answers.c.id)
CROWD = 10  # voters at a meeting; among fewer, a quotation points at its speaker


def drafts(connection: Connection) -> list[PublishedPetition]:
    """Return every petition that was sent to a body as it would be published, the latest first."""
    origins, answered, given = _origins(connection), _answers(connection), _tasks(connection)
    rows = select(*petitions.c["id", "code", "text", "place", "field", "received"]).where(SENT)
    return [
        PublishedPetition(
            key=row.code,
            text=mask_personal_data(row.text),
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
    """Return by petition all that were merged into it, itself included, with their remarks."""
    its_voice = (voices.c.origin == petitions.c.id) & (voices.c.petition == HEAD)
    rows = (
        select(HEAD.label("head"), *petitions.c["code", "place", "received"], voices.c.remark)
        .outerjoin_from(petitions, meetings)
        .outerjoin(voices, its_voice & (meetings.c.voters >= CROWD))
    )
    result = defaultdict(list)
    for row in connection.execute(rows.order_by(petitions.c.id)):
        remark = mask_personal_data(row.remark) if row.remark else ""
        result[row.head].append(Origin(row.code, row.place, row.received, remark))
    return result


def _answers(connection: Connection) -> dict[int, list[PublishedStatement]]:
    """Return by petition its answers, without personal data and with their published files."""
    result, chosen = defaultdict(list), proofs_of(connection, None, answers)
    for row in connection.execute(GIVEN):
        statement = PublishedStatement(
            row.body, row.day, row.notation, mask_answer(row.text), chosen[row.id]
        )
        result[row.petition].append(statement)
    return result


def _tasks(connection: Connection) -> dict[str, list[PublishedTask]]:
    """Return the petitions' tasks as they would be published, by keys such as `petition:12`."""
    subjects = connection.scalars(select(tasks.c.subject).where(OF_PETITIONS).distinct()).all()
    work, result = work_for(connection, subjects), defaultdict(list)
    for entry, task in zip(work, build_public_tasks(connection, work), strict=True):
        result[entry.subject].append(task)
    return result
