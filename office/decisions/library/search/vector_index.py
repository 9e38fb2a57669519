"""Compares a question with the passages' vectors. Only the model's process imports this.

A vector has two parts, one for meaning and one for topics.
"""

import re
from functools import cached_property, lru_cache
from pathlib import Path

import numpy as np
from sqlalchemy import Connection, func, select

from db.engine import office_engine
from office.decisions.library.tables import passages, vectors
from office.text.similarity.questions import learn_diacritics
from office.text.similarity.spelling import Diacritics, lacks_diacritics, standardize
from office.text.similarity.vectors import MEANING, TOPIC, load_vectorizer

NEAREST = 1000  # many, since the reader may see only some of them
TOPIC_WEIGHT = 0.3
SCALE = 127  # a byte for each dimension keeps 100,000 passages in 60 MB
BLOCK = 256  # rows that are converted at once; they stay in the processor's cache
EXAMPLES = 600  # passages from which diacritics are learnt
# Nearly all titles share these, and would seem alike.
_FORMULAS = re.compile(
    r"trên địa bàn.*|quy định|về việc|ban hành|một số|sửa đổi, bổ sung|nghị quyết số \S+"
    r"|ngày [\d/]+( tháng \d+ năm \d+)?|của hội đồng nhân dân( tỉnh)?|giai đoạn [\d -]+"
)


def encode_passages(model: Path, texts: list[tuple[str, str]]) -> list[bytes]:
    """Return a vector for each title and passage. A passage seldom repeats its act's subject."""
    vectorizer = load_vectorizer(model)
    vectorizer.store_topics()
    encode = vectorizer.encode
    titles = encode([_FORMULAS.sub("", standardize(title or text)) for title, text in texts])
    bodies = encode([standardize(text or title) for title, text in texts])
    return [row.tobytes() for row in np.rint((titles + bodies) / 2 * SCALE).astype(np.int8)]


class VectorIndex:
    """The vectors in memory. It may name deleted passages, which the caller no longer finds."""

    def __init__(self, model: Path, key: str, data_dir: Path, database_url: str) -> None:
        self._office = office_engine(data_dir, database_url)
        self._vectorizer = load_vectorizer(model)
        self._key = key
        self._last = 0
        self._ids = np.empty(0, np.int64)
        # Each lies in memory as it is read: all of the meanings by passage, a few topics by topic.
        empty = np.empty((0, self._vectorizer.width), np.int8)
        self._meanings, self._topics = empty[:, MEANING], empty[:, TOPIC].T

    def compare(self, question: str, newest: int) -> tuple[list[int], bytes]:
        """Return the ids of the nearest passages, and all scores as packed floats indexed by id.

        `newest` is the id of the last stored vector. If it is unchanged, nothing is reloaded.
        """
        try:
            if newest != self._last:
                with self._office.connect() as connection:
                    self._refresh(connection)
            if not len(self._ids):
                return [], b""
            if lacks_diacritics(question):
                question = self._diacritics.restore(question)
        finally:
            self._office.dispose()  # an idle process keeps no hold on the database
        vector = self._vectorizer.encode([standardize(question)])[0] / SCALE
        vector[TOPIC] *= TOPIC_WEIGHT
        blocks = (self._meanings[row : row + BLOCK] for row in range(0, len(self._ids), BLOCK))
        scores = np.concatenate([block.astype(np.float32) @ vector[MEANING] for block in blocks])
        for topic in np.flatnonzero(vector[TOPIC]):  # a question has few
            scores += self._topics[topic] * vector[TOPIC][topic]
        nearest = np.argpartition(-scores, min(NEAREST, len(scores) - 1))[:NEAREST]
        by_id = np.full(self._ids.max() + 1, np.nan, np.float32)
        by_id[self._ids] = scores
        return self._ids[nearest].tolist(), by_id.tobytes()

    def _refresh(self, connection: Connection) -> None:
        last = connection.scalar(select(func.max(vectors.c.id))) or 0
        if last == self._last:
            return
        since = self._last if last > self._last else 0  # the newest were deleted
        query = select(vectors.c.passage, vectors.c.vector).filter_by(model=self._key)
        rows = connection.execute(query.where(vectors.c.id.between(since + 1, last))).all()
        ids = np.array([row.passage for row in rows], np.int64)
        packed = b"".join(row.vector for row in rows)
        matrix = np.frombuffer(packed, np.int8).reshape(-1, self._vectorizer.width)
        kept = ~np.isin(self._ids, ids) & (since > 0)
        self._ids = np.concatenate([self._ids[kept], ids])
        self._meanings = np.vstack([self._meanings[kept], matrix[:, MEANING]])
        self._topics = np.ascontiguousarray(np.hstack([self._topics[:, kept], matrix[:, TOPIC].T]))
        self._last = last

    @cached_property
    def _diacritics(self) -> Diacritics:
        """A restorer of missing diacritics, learnt from a sample of the passages."""
        ids = self._ids[:: len(self._ids) // EXAMPLES + 1].tolist()
        with self._office.connect() as connection:
            query = select(passages.c.text).where(passages.c.id.in_(ids)).order_by(passages.c.id)
            return learn_diacritics(connection.scalars(query))


load_index = lru_cache(maxsize=1)(VectorIndex)
