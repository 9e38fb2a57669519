"""Encodes passages with the similarity model, and compares questions with them.

A `patient` caller waits for the model to load.
"""

from collections.abc import Callable
from math import isnan
from pathlib import Path
from typing import NamedTuple

from sqlalchemy import ColumnElement, Connection, Engine, exists, func, select

from db.engine import write
from hub.settings import Settings
from office.decisions.library.tables import passages, vectors
from office.decisions.library.texts import load_title
from office.text.ml_models.store import model_folder
from office.text.similarity.process import MODEL_PROCESS, ModelUnavailable
from office.text.similarity.topics import TOPICS_DIGEST

VERSION = 1  # raise it when texts are prepared differently, and all are encoded again
BATCH_SIZE = 64


class Comparison(NamedTuple):
    nearest: list[int]  # passages' ids
    scores: bytes  # an array of floats by id, with NaN where there is no vector


def model_key(model: Path) -> str:
    """Return the key under which vectors are stored. It changes whenever they would differ."""
    return f"{model.name}/{VERSION}/{TOPICS_DIGEST}"


class Similarities:
    """Compares a question with all passages in the model's process, while the caller works on."""

    def __init__(
        self, connection: Connection, settings: Settings | None, question: str, *, patient: bool
    ) -> None:
        self._wait: Callable[[], Comparison] | None = None
        if settings and (model := model_folder(settings, "similarity")):
            database = settings.data_dir, settings.database_url
            newest = connection.scalar(select(func.max(vectors.c.id))) or 0
            self._wait = MODEL_PROCESS.start(
                Comparison, _compare, model, database, newest, question, patient=patient
            )

    def result(self, also: list[int]) -> dict[int, float]:
        """Wait for the similarities of the nearest passages and of `also`, and return them by id.

        Call it only once. Without a working model, the result is empty.
        """
        try:
            nearest, packed = self._wait() if self._wait else ([], b"")
        except ModelUnavailable:
            return {}
        scores = memoryview(packed).cast("f")
        ids = (*nearest, *also)
        return {id: scores[id] for id in ids if id < len(scores) and not isnan(scores[id])}


def count_unencoded(office: Engine, settings: Settings) -> int:
    model = model_folder(settings, "similarity")
    if model is None:
        return 0
    with office.connect() as connection:
        encoded = select(func.count()).where(vectors.c.model == model_key(model))
        total = connection.execute(select(func.count()).select_from(passages)).scalar_one()
        return max(total - connection.execute(encoded).scalar_one(), 0)


def encode_batch(office: Engine, settings: Settings) -> int:
    """Store some of the missing vectors, and return their number. May raise `ModelUnavailable`."""
    model = model_folder(settings, "similarity")
    if model is None:
        return 0
    query = select(passages).where(_unencoded(model)).order_by(passages.c.id.desc())
    with office.connect() as connection:
        rows = connection.execute(query.limit(BATCH_SIZE)).all()
        titles = {act: load_title(connection, act)[1] for act in {row.act for row in rows}}
    if not rows:
        return 0
    texts = [(titles[row.act], row.text) for row in rows]
    packed = MODEL_PROCESS.call(list[bytes], _encode, model, texts, patient=True)
    ids = [row.id for row in rows]
    with write(office) as connection:
        # Skip what was erased or renamed meanwhile.
        present = set(connection.scalars(select(passages.c.id).where(passages.c.id.in_(ids))))
        same = {act for act, title in titles.items() if load_title(connection, act)[1] == title}
        values = [
            {"passage": row.id, "vector": vector}
            for row, vector in zip(rows, packed, strict=True)
            if row.id in present and row.act in same
        ]
        connection.execute(vectors.delete().where(vectors.c.passage.in_(ids)))
        if values:
            connection.execute(vectors.insert().values(model=model_key(model)), values)
    return len(rows)


def _unencoded(model: Path) -> ColumnElement[bool]:
    return ~exists().where(vectors.c.passage == passages.c.id, vectors.c.model == model_key(model))


# The rest runs in the model's process.


def _encode(model: Path, texts: list[tuple[str, str]]) -> list[bytes]:
    """Return a packed vector for each pair of an act's title and a passage."""
    from office.decisions.library.search.vector_index import encode_passages

    return encode_passages(model, texts)


def _compare(model: Path, database: tuple[Path, str], newest: int, question: str) -> Comparison:
    """Return the similarity of a question to every passage. `newest` is the last vector's id."""
    from office.decisions.library.search.vector_index import load_index

    return Comparison(*load_index(model, model_key(model), *database).compare(question, newest))
