"""Compares petitions by meaning, by calling a language model that runs in its own process.

Each call may raise `ModelUnavailable`.
"""

from collections.abc import Sequence
from itertools import batched
from pathlib import Path

from sqlalchemy import Engine

from hub import progress
from hub.settings import Settings
from office.casework.petitions.likeness import vector_store
from office.casework.petitions.likeness.places import Place, RegisterPlaces
from office.casework.petitions.likeness.rules import Match, other_sites
from office.text.ml_models.store import model_folder
from office.text.similarity.process import MODEL_PROCESS, ModelUnavailable

type Database = tuple[Path, str]

Names = tuple[str, ...]
BATCH_SIZE = 200


def has_model(settings: Settings) -> bool:
    return model_folder(settings, "similarity") is not None


def lacks_vectors(office: Engine, settings: Settings) -> bool:
    with office.connect() as connection:
        return bool(vector_store.missing(connection, _model(settings), 1))


def index_missing(office: Engine, settings: Settings, limit: int | None = None) -> int:
    model = _model(settings)
    with office.connect() as connection:
        if not (rows := vector_store.missing(connection, model, limit)):
            return 0
        places = RegisterPlaces(connection)
    with progress.step("progress.petition_vectors", len(rows)) as step:
        for batch in batched(rows, BATCH_SIZE, strict=False):
            texts = [
                (row.text, places.of_text(row.text, row.commune, row.place).names) for row in batch
            ]
            packed = MODEL_PROCESS.call(
                list[bytes], _encode, model, _database(settings), texts, patient=True
            )
            vector_store.save(office, model, batch, packed)
            step.advance(len(batch))
    return len(rows)


def search(
    settings: Settings, text: str, here: Place, without: Sequence[int], *, patient: bool = False
) -> list[Match]:
    """Return the petitions that may be the text's matter, the best first."""
    model, database = _model(settings), _database(settings)
    return MODEL_PROCESS.call(
        list[Match], _search, model, database, text, here, without, patient=patient
    )


def compare(
    settings: Settings, text: str, others: dict[int, str], commune_names: Names
) -> list[Match]:
    """Rank a few texts by their likeness to `text`. Nothing is stored.

    All come from the commune that has these names.
    """
    return MODEL_PROCESS.call(list[Match], _compare, _model(settings), text, others, commune_names)


def _model(settings: Settings) -> Path:
    if folder := model_folder(settings, "similarity"):
        return folder
    raise ModelUnavailable


def _database(settings: Settings) -> Database:
    return settings.data_dir, settings.database_url


# The rest runs in the model's process.


def _encode(model: Path, database: Database, texts: list[tuple[str, Names]]) -> list[bytes]:
    from office.casework.petitions.likeness.index import load_index

    return load_index(model, *database).encode(texts)


def _search(
    model: Path, database: Database, text: str, here: Place, without: Sequence[int]
) -> list[Match]:
    from office.casework.petitions.likeness.index import load_index

    return load_index(model, *database).search(text, here, without)


def _compare(model: Path, text: str, texts: dict[int, str], commune_names: Names) -> list[Match]:
    """Rank `texts` against `text`, leaving out those that name another hamlet, road or site."""
    from office.casework.petitions.likeness.scoring import Reader, best_matches, shortlist
    from office.text.similarity.vectors import Whitening, load_vectorizer

    reader = Reader(texts.values())
    query = reader.read(text, commune_names)
    others = {id: reader.read(other, commune_names) for id, other in texts.items()}
    others = {
        id: reading
        for id, reading in others.items()
        if not other_sites(query.wording, reading.wording)
    }
    others = shortlist(query, others)
    vectors = load_vectorizer(model).encode(
        [reading.matter for reading in (query, *others.values())]
    )
    return best_matches(query, others, vectors, Whitening(vectors))
