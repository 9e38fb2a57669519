"""Encodes and compares vectors. Only the model's process imports this."""

from collections.abc import Sequence
from contextlib import suppress
from functools import lru_cache
from hashlib import sha256
from pathlib import Path
from typing import Any

import numpy as np
from numpy.typing import NDArray

from hub import atomic
from office.text.ml_models.encoder import Encoder
from office.text.similarity.topics import TOPICS, TOPICS_DIGEST, topics_of

Vectors = NDArray[np.floating[Any]]
# A vector is the model's, followed by a weight for each topic.
MEANING, TOPIC = slice(-len(TOPICS)), slice(-len(TOPICS), None)
CACHED = 5000
SAMPLE = 4000
FEW_TEXTS = 500  # fewer say little about what is usual
TOPIC_PULL = 0.6
TYPICAL_PHRASES = 16  # the first of a topic stand for its meaning
DOUBT = 0.3  # keeps one faint word from counting as a sure topic


class Vectorizer:
    """Turns texts into vectors: the model's meaning, followed by the topics' weights."""

    def __init__(self, model: Path) -> None:
        self._encoder = Encoder(model)
        self._cache: dict[bytes, Vectors] = {}
        self._topics_file = model / f".topics-{TOPICS_DIGEST}-{TYPICAL_PHRASES}"
        self._topic_meanings = self._read_topics()
        self.width = self._encoder.dimensions + len(TOPICS)

    def encode(self, texts: Sequence[str]) -> Vectors:
        """Return a row for each text. Recent texts are cached."""
        if len(self._cache) > CACHED:
            self._cache.clear()
        keys = {text: sha256(text.encode(errors="ignore")).digest() for text in texts}
        new = [text for text, key in keys.items() if key not in self._cache]
        for text, meaning in zip(new, self._encoder.encode(new), strict=True):
            self._cache[keys[text]] = self._with_topics(meaning, topic_vector(text))
        rows = [self._cache[keys[text]] for text in texts]
        return np.array(rows, np.float32).reshape(-1, self.width)

    def unpack(self, packed: Sequence[bytes]) -> Vectors:
        return np.frombuffer(b"".join(packed), "<f2").astype(np.float32).reshape(-1, self.width)

    def store_topics(self) -> None:
        """Save the topics' vectors beside the model. Each takes as long to encode as a question."""
        if self._read_topics():
            return
        meanings = np.array([self._topic_meaning(number) for number in range(len(TOPICS))], "<f4")
        with suppress(OSError):  # in a read-only folder, each is encoded when it is needed
            atomic.write(self._topics_file, meanings.tobytes(), sync=False)

    def _read_topics(self) -> dict[int, Vectors]:
        try:
            stored = np.frombuffer(self._topics_file.read_bytes(), "<f4")
            return dict(enumerate(stored.reshape(len(TOPICS), self._encoder.dimensions)))
        except OSError, ValueError:
            return {}

    def _topic_meaning(self, number: int) -> Vectors:
        if number not in self._topic_meanings:
            phrases = ", ".join(list(TOPICS.values())[number][:TYPICAL_PHRASES])
            self._topic_meanings[number] = self._encoder.encode([phrases])[0]
        return self._topic_meanings[number]

    def _with_topics(self, meaning: Vectors, topics: Vectors) -> Vectors:
        """Move a meaning towards its topics, and append their weights.

        Then a text that has none of the topics' words can still find it.
        """
        for number in np.flatnonzero(topics).tolist():
            meaning = meaning + TOPIC_PULL * topics[number] * self._topic_meaning(number)
        return np.concatenate([meaning / np.linalg.norm(meaning), topics])


@lru_cache(maxsize=1)
def load_vectorizer(model: Path) -> Vectorizer:
    return Vectorizer(model)


def pack(vector: Vectors) -> bytes:
    return vector.astype("<f2").tobytes()


def topic_vector(text: str) -> Vectors:
    """Return a text's weight for each topic, scaled to a length below 1."""
    topics = topics_of(text)
    vector = np.array([topics.get(name, 0) for name in TOPICS], np.float32)
    vector /= np.sqrt(vector @ vector + DOUBT)
    return vector


class Whitening:
    """Discounts what all of a register's texts share, such as the tone of a complaint."""

    def __init__(self, vectors: Vectors) -> None:
        sample = vectors[:: len(vectors) // SAMPLE + 1, MEANING]
        variances, axes = np.linalg.eigh(sample.T @ sample / (len(sample) + FEW_TEXTS))
        self._transform = axes / np.sqrt(variances + 0.5 / len(variances))

    def cosines(self, vectors: Vectors) -> Vectors:
        rows: Vectors = vectors[:, MEANING] @ self._transform
        rows /= np.linalg.norm(rows, axis=1, keepdims=True)
        cosines: Vectors = rows @ rows.T
        return cosines
