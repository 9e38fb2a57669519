"""What the portal may read of petitions: words as published, their course as of now."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.clock import hall_time
from office.feedback.masking import without_person
from office.ledger.thread import HEAD, threads
from office.petitions import tables
from office.petitions.evaluation.places import places_of
from office.petitions.rules import Source, State
from office.publishing import editions
from office.publishing.outcomes.public_texts import apply_edits, read_edits
from office.publishing.outcomes.work import current
from office.publishing.petitions.drafting import GIVEN, SENT
from office.publishing.petitions.shapes import PETITIONS, Course, Petition, Place

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator
    from datetime import date

    from sqlalchemy import Connection, RowMapping

__all__ = [
    "Course",
    "Petition",
    "Place",
    "course",
    "named",
    "petitions",
    "standings",
    "under_number",
]

_ROW = tables.petitions.c
_CODES = select(_ROW.code).where(SENT).order_by(_ROW.number)


def petitions(connection: Connection, now: int) -> list[Petition]:
    """Return the public ones, the latest first."""
    found, sent = editions.every(connection, PETITIONS, now, Petition), connection.scalars(_CODES)
    standing = set(sent)
    return [it.content for it in found if it.key in standing]


def named(connection: Connection, keys: Iterable[str], now: int) -> list[Petition]:
    """Return those of some petitions that are public."""
    standing = connection.scalars(_CODES.where(_ROW.code.in_(list(keys)))).all()
    found = (editions.one(connection, PETITIONS, key, now, Petition) for key in standing)
    return [it.content for it in found if it]


def under_number(connection: Connection, number: int, now: int) -> list[Petition]:
    """Return a petition, or the one that it was merged into, or the parts it was split into."""
    family = select(_ROW.id).where(_ROW.number == number).cte(recursive=True)
    family = family.union(select(_ROW.id).join(family, _ROW.parent == family.c.id))
    heads = connection.scalars(select(HEAD).where(_ROW.id.in_(select(family.c.id)))).all()
    return named(connection, connection.scalars(_CODES.where(_ROW.id.in_(heads))), now)


def course(connection: Connection, key: str, now: int, version: int = 0) -> Course | None:
    found = editions.one(connection, PETITIONS, key, now, Petition, version)
    own = select(tables.petitions).filter_by(code=key).where(SENT)
    if not found or not (row := connection.execute(own).mappings().first()):
        return None
    tied = threads(connection, petition=row["id"])
    work = {it.id: it for one in tied for it in one.tasks if it.subject == f"petition:{row['id']}"}
    given = connection.execute(GIVEN.filter_by(petition=row["id"])).all()
    asked = (one.question for one in tied if one.question)
    return Course(
        **_standing(row),
        petition=found.content,
        answers=tuple((it.day, it.state == "returned") for it in given),
        places=tuple(_places(connection, row, found.content, hall_time(now).date())),
        tasks=current(work.values(), found.content.tasks),
        questions=tuple((it.session, it.id.partition(":")[2]) for it in asked),
    )


def standings(connection: Connection, public: Iterable[Petition]) -> dict[str, dict[str, Any]]:
    """Return by key the plain fields of many courses, in one query."""
    keys, rows = {it.key for it in public}, connection.execute(select(tables.petitions).where(SENT))
    return {row["code"]: _standing(row) for row in rows.mappings() if row["code"] in keys}


def _standing(row: RowMapping) -> dict[str, Any]:
    same = ("state", "body", "helping", "committee", "sent_on", "result_due", "answered_on")
    return {name: row[name] for name in same} | {
        "result": row["result"] if row["state"] == State.EVALUATED else "",
        "confirmation": row["confirmation"],
        "due": None if row["source"] == Source.ARCHIVE else row["due_again"] or row["due"],
    }


def _places(
    connection: Connection, row: RowMapping, petition: Petition, today: date
) -> Iterator[Place]:
    """A remark that its voters have since changed is not quoted."""
    published = {it.code: it for it in petition.origins}
    edits = read_edits(connection, petition.path)[petition.path]
    for place in places_of(connection, row, today):
        if own := [published[it["code"]] for it in place.raised if it["code"] in published]:
            remark = apply_edits(without_person(place.remark), edits)
            quoted = remark if any(it.remark == remark for it in own) else ""
            first = place.raised[0]  # its own row has the word if no voice was taken down
            noted = first["confirmation"], first["confirmed_on"]
            word, day = (place.word, place.day) if place.kept else noted
            yield Place(own[0].place, min(it.received for it in own), word, day, quoted)
