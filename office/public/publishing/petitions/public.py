"""What the portal may read of petitions: words as published, their course as of now.

An answer is "returned" if it was sent back to the body that gave it.
"""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from typing import Any

from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.clock import localtime
from office.casework.petitions import tables
from office.casework.petitions.evaluation.places import places_of
from office.casework.petitions.rules import Source, State
from office.kit.database.records import fetch_all, fetch_first
from office.kit.subjects import PartKey
from office.oversight.ledger.thread import HEAD, threads
from office.public.publishing.editions import Edition
from office.public.publishing.outcomes.proofs import StandingProofs
from office.public.publishing.outcomes.public_texts import apply_edits, read_edits
from office.public.publishing.outcomes.work import current, with_standing_proofs
from office.public.publishing.petitions.drafts import GIVEN, SENT
from office.public.publishing.petitions.shapes import (
    PETITIONS,
    PetitionProgress,
    Place,
    PublishedPetition,
)
from office.public.publishing.reading import PublicKind, Reading
from office.text.privacy.reporters import mask_personal_data

__all__ = [
    "PetitionProgress",
    "Place",
    "PublishedPetition",
    "course",
    "find_by_keys",
    "petitions",
    "returned_answers",
    "statuses_by_key",
    "under_number",
]

_ROW = tables.petitions.c
_CODES = select(_ROW.code).where(SENT).order_by(_ROW.number)


def _check(
    reading: Reading, stored: Sequence[Edition[PublishedPetition]]
) -> Iterator[PublishedPetition]:
    codes = _CODES.where(_ROW.code == stored[0].key) if len(stored) == 1 else _CODES
    sent, proofs = set(reading.connection.scalars(codes)), StandingProofs(reading.connection)
    for petition in (edition.content for edition in stored if edition.key in sent):
        answers = tuple(answer.with_standing(proofs) for answer in petition.answers)
        yield replace(petition, answers=answers, tasks=with_standing_proofs(petition.tasks, proofs))


_KIND = PublicKind(PETITIONS, PublishedPetition, _check)


def petitions(connection: Connection, now: int) -> list[PublishedPetition]:
    return _KIND.every(connection, now)


def find_by_keys(connection: Connection, keys: Iterable[str], now: int) -> list[PublishedPetition]:
    codes = connection.scalars(_CODES.where(_ROW.code.in_(list(keys)))).all()
    return list(filter(None, (_KIND.one(connection, code, now) for code in codes)))


def under_number(connection: Connection, number: int, now: int) -> list[PublishedPetition]:
    """Return a petition, or the one that it was merged into, or the parts it was split into."""
    family = select(_ROW.id).where(_ROW.number == number).cte(recursive=True)
    family = family.union(select(_ROW.id).join(family, _ROW.parent == family.c.id))
    heads = connection.scalars(select(HEAD).where(_ROW.id.in_(select(family.c.id)))).all()
    return find_by_keys(connection, connection.scalars(_CODES.where(_ROW.id.in_(heads))), now)


def course(connection: Connection, key: str, now: int, version: int = 0) -> PetitionProgress | None:
    """Return a published petition with how it stands now, or None if it is not public."""
    petition = _KIND.one(connection, key, now, version)
    query = select(tables.petitions).filter_by(code=key).where(SENT)
    if not petition or not (stored := fetch_first(connection, tables.Petition, query)):
        return None
    tied = threads(connection, petition=stored.id)
    work = {
        task.id: task
        for thread in tied
        for task in thread.tasks
        if task.subject == f"petition:{stored.id}"
    }
    given = connection.execute(GIVEN.filter_by(petition=stored.id)).all()
    asked = (thread.question for thread in tied if thread.question)
    return PetitionProgress(
        **_status_fields(stored),
        petition=petition,
        answers=tuple((entry.day, entry.state == "returned") for entry in given),
        places=tuple(_places(connection, stored, petition, localtime(now).date())),
        tasks=current(work.values(), petition.tasks),
        questions=tuple((entry.session, PartKey.parse(entry.id).part) for entry in asked),
    )


def statuses_by_key(
    connection: Connection, public: Iterable[PublishedPetition]
) -> dict[str, dict[str, Any]]:
    keys = {petition.key for petition in public}
    sent = fetch_all(connection, tables.Petition, select(tables.petitions).where(SENT))
    return {stored.code: _status_fields(stored) for stored in sent if stored.code in keys}


def returned_answers(connection: Connection) -> dict[str, list[bool]]:
    """Return by key whether each of a petition's answers was returned, in their order."""
    query = GIVEN.with_only_columns(_ROW.code, tables.answers.c.state)
    result: dict[str, list[bool]] = {}
    for code, state in connection.execute(query.where(tables.answers.c.petition == _ROW.id, SENT)):
        result.setdefault(code, []).append(state == "returned")
    return result


def _status_fields(stored: tables.Petition) -> dict[str, Any]:
    same = ("state", "body", "helping", "committee", "sent_on", "result_due", "answered_on")
    return {name: getattr(stored, name) for name in same} | {
        "result": stored.result if stored.state == State.EVALUATED else "",
        "confirmation": stored.confirmation,
        "due": None if stored.source == Source.ARCHIVE else stored.due_again or stored.due,
    }


def _places(
    connection: Connection, stored: tables.Petition, petition: PublishedPetition, today: date
) -> Iterator[Place]:
    """Yield each published place that raised a petition, with what its voters say of the result.

    A remark that its voters have since changed is not quoted.
    """
    published = {origin.code: origin for origin in petition.origins}
    edits = read_edits(connection, petition.path)[petition.path]
    for place in places_of(connection, stored, today):
        if origins := [published[entry.code] for entry in place.raised if entry.code in published]:
            remark = apply_edits(mask_personal_data(place.remark), edits)
            quoted = remark if any(origin.remark == remark for origin in origins) else ""
            first = place.raised[0]  # its own row has the word if no voice was taken down
            noted = first.confirmation, first.confirmed_on
            word, day = (place.word, place.day) if place.kept else noted
            yield Place(
                origins[0].place, min(origin.received for origin in origins), word, day, quoted
            )
