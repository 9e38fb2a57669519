"""Which stored vectors are up to date, and how they are written and erased.

A vector is up to date while its petition has the text and place from which it was made.
"""

from collections.abc import Sequence
from pathlib import Path

from sqlalchemy import Connection, Engine, exists, select

from db.engine import write
from office.casework.petitions.likeness.tables import vectors
from office.casework.petitions.store import COUNTED
from office.casework.petitions.tables import petitions
from office.kit.database.records import Record, fetch_all
from office.text.similarity.topics import TOPICS_DIGEST

VERSION = 1  # raise it when texts are prepared differently, and all are encoded again
IS_CURRENT = (
    (vectors.c.petition == petitions.c.id)
    & (vectors.c.text == petitions.c.text)
    & (vectors.c.place == petitions.c.place)
)


class PetitionExcerpt(Record, frozen=True):
    id: int
    text: str
    commune: int | None
    place: str


def model_key(model: Path) -> str:
    """Return a key that changes with the model, the text preparation and the topics."""
    return f"{model.name}/{VERSION}/{TOPICS_DIGEST}"


def missing(
    connection: Connection, model: Path, limit: int | None = None
) -> Sequence[PetitionExcerpt]:
    """Return the petitions that lack a vector of this model, the latest first."""
    encoded = exists().where(IS_CURRENT, vectors.c.model == model_key(model))
    query = select(*petitions.c["id", "text", "commune", "place"]).where(COUNTED, ~encoded)
    return fetch_all(
        connection, PetitionExcerpt, query.order_by(petitions.c.id.desc()).limit(limit)
    )


def save(
    office: Engine, model: Path, rows: Sequence[PetitionExcerpt], packed: Sequence[bytes]
) -> None:
    """Store the vectors of these petitions.

    A petition whose text changed meanwhile is skipped, or an erased text would come back.
    """
    ids = [row.id for row in rows]
    with write(office) as connection:
        present = select(*petitions.c["id", "text"]).where(petitions.c.id.in_(ids))
        texts = {row.id: row.text for row in connection.execute(present)}
        values = [
            {"petition": row.id, "text": row.text, "place": row.place, "vector": vector}
            for row, vector in zip(rows, packed, strict=True)
            if texts.get(row.id) == row.text
        ]
        connection.execute(vectors.delete().where(vectors.c.petition.in_(ids)))
        if values:
            connection.execute(vectors.insert().values(model=model_key(model)), values)


def delete_outdated(office: Engine) -> None:
    """Delete the vectors of changed and deleted petitions, with or without a model."""
    outdated = ~exists().where(IS_CURRENT).correlate(vectors)
    with office.connect() as connection:
        if not connection.scalar(select(vectors.c.id).where(outdated).limit(1)):
            return
    with write(office) as connection:
        connection.execute(vectors.delete().where(outdated))
