"""Searches the petitions' vectors in memory. Only the model's process imports this.

A `Reading` is an analyzed text, and its `matter` is the part that is encoded, without places and
stock phrases.
"""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from functools import lru_cache
from pathlib import Path

import numpy as np
from msgspec.structs import replace
from sqlalchemy import ColumnElement, Connection, func, or_, select

from db.engine import office_engine
from office.casework.petitions.likeness.places import Place, RegisterPlaces
from office.casework.petitions.likeness.rules import Match, names_in, other_sites, spans_communes
from office.casework.petitions.likeness.scoring import Reader, Reading, best_matches
from office.casework.petitions.likeness.search import similar_at
from office.casework.petitions.likeness.tables import vectors
from office.casework.petitions.likeness.vector_store import IS_CURRENT, PetitionExcerpt, model_key
from office.casework.petitions.store import COUNTED
from office.casework.petitions.tables import petitions
from office.kit.database.records import fetch_all
from office.text.similarity.vectors import Vectors, Whitening, load_vectorizer, pack

# How many are scored: from the place, with a name that the text has, from anywhere, and the latest
# that have no vector yet.
NEAR, NAMED, FAR, LATEST = 80, 30, 20, 15
EXAMPLES = 3000  # petitions from which diacritics are learnt


class Candidate(PetitionExcerpt, frozen=True):
    vector: bytes | None


class Index:
    """The petitions' vectors in memory.

    They only choose the candidates. Whatever is scored is read again from the database.
    """

    def __init__(self, model: Path, data_dir: Path, database_url: str) -> None:
        self._office = office_engine(data_dir, database_url)
        self._vectorizer = load_vectorizer(model)
        self._stored = vectors.c.model == model_key(model)
        self._version = (-1, 0)
        self._ids: list[int] = []
        self._matrix = self._vectorizer.unpack([])

    def encode(self, texts: Sequence[tuple[str, tuple[str, ...]]]) -> list[bytes]:
        with self._connect() as connection:
            reader = _reader(connection)
        matters = [reader.read(*text).matter for text in texts]
        return [pack(vector) for vector in self._vectorizer.encode(matters)]

    def search(self, text: str, here: Place, without: Sequence[int]) -> list[Match]:
        with self._connect() as connection:
            self._refresh(connection)
            places = RegisterPlaces(connection)
            query = _without_false_hamlets(connection, self._reader.read(text, here.names))
            query_vector = self._vectorizer.encode([query.matter])[0]
            ids = self._candidates(connection, query, query_vector, here, places.condition(here))
            rows = self._rows(connection, ids - set(without))
        others, found, elsewhere = {}, [query_vector], set()
        for row in rows:
            there = places.of_text(row.text, row.commune, row.place)
            other = self._reader.read(row.text, there.names)
            if not here.may_be(there):
                elsewhere.add(row.id)
            in_reach = here.may_be(there) or spans_communes(query.wording, other.wording)
            if in_reach and not other_sites(query.wording, other.wording):
                others[row.id] = other
                found.append(self._vector(row, other))
        return best_matches(query, others, np.array(found), self._whitening, elsewhere)

    @contextmanager
    def _connect(self) -> Iterator[Connection]:
        try:
            with self._office.connect() as connection:
                yield connection
        finally:
            self._office.dispose()  # an idle process keeps no hold on the database

    def _refresh(self, connection: Connection) -> None:
        """Append the new vectors, or read all again if any has gone."""
        totals = select(func.count(), func.coalesce(func.max(vectors.c.id), 0))
        count, last = connection.execute(totals.where(self._stored)).one()
        if (count, last) == self._version:
            return
        stored = select(*vectors.c["petition", "vector"]).where(self._stored, vectors.c.id <= last)
        rows = connection.execute(stored.where(vectors.c.id > self._version[1])).all()
        if len(self._ids) + len(rows) != count:
            self._ids, self._matrix = [], self._matrix[:0]
            rows = connection.execute(stored).all()
        self._ids += [row.petition for row in rows]
        added = self._vectorizer.unpack([row.vector for row in rows])
        self._matrix = np.vstack([self._matrix, added])
        self._whitening = Whitening(self._matrix)
        self._reader = _reader(connection)
        self._version = (count, last)

    def _candidates(
        self,
        connection: Connection,
        query: Reading,
        query_vector: Vectors,
        here: Place,
        near: ColumnElement[bool],
    ) -> set[int]:
        """Return the ids of the petitions to score.

        These have the closest vectors: among those from the place (`near`), among all, and among
        those that share a name with the query. Petitions without a vector are chosen by age and
        words.
        """
        ranked = np.array(self._ids, int)[np.argsort(-(self._matrix @ query_vector), kind="stable")]
        counted = select(petitions.c.id).where(COUNTED, near)
        ids = connection.scalars(counted).all()
        pending = np.setdiff1d(ids, ranked)
        chosen = [*ranked[np.isin(ranked, ids)][:NEAR], *ranked[:FAR], *pending[-LATEST:]]
        if len(pending) > LATEST:
            chosen += [
                found.row.id for found in similar_at(connection, query.wording.text, here, ())
            ]
        if names := names_in(query.wording):
            named = or_(*(petitions.c.words.like(f"% {name} %") for name in names))
            ids = connection.scalars(counted.where(named)).all()
            chosen += [*ranked[np.isin(ranked, ids)][:NAMED]]
        return set(map(int, chosen))

    def _rows(self, connection: Connection, ids: set[int]) -> list[Candidate]:
        """Load those of the petitions that are not merged, split or moved, with their vectors."""
        query = select(*petitions.c["id", "text", "commune", "place"], vectors.c.vector)
        query = query.outerjoin_from(petitions, vectors, IS_CURRENT & self._stored)
        return fetch_all(connection, Candidate, query.where(COUNTED, petitions.c.id.in_(ids)))

    def _vector(self, row: Candidate, reading: Reading) -> Vectors:
        if row.vector:
            return self._vectorizer.unpack([row.vector]).ravel()
        return self._vectorizer.encode([reading.matter]).ravel()


@lru_cache(maxsize=1)
def load_index(model: Path, data_dir: Path, database_url: str) -> Index:
    return Index(model, data_dir, database_url)


def _reader(connection: Connection) -> Reader:
    """Build a reader that learns diacritics from the latest petitions."""
    latest = select(petitions.c.text).order_by(petitions.c.id.desc()).limit(EXAMPLES)
    return Reader(connection.scalars(latest).all())


def _without_false_hamlets(connection: Connection, reading: Reading) -> Reading:
    """Drop the lower-case hamlet names that no petition mentions.

    Without capitals, `xóm chúng tôi` looks like a name.
    """
    hamlets = dict(reading.wording.hamlets)
    for key, written in reading.wording.hamlets.items():
        known = select(petitions.c.id).where(petitions.c.words.like(f"% {key[1:]}%")).limit(1)
        if written[1:].islower() and not key[1].isdigit() and not connection.scalar(known):
            del hamlets[key]
    return reading._replace(wording=replace(reading.wording, hamlets=hamlets))
