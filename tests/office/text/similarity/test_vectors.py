"""The topics' meanings are encoded once, and not again by each new process."""

import numpy as np
import pytest

from office.text.similarity.vectors import Vectorizer

QUESTION = "làm sổ đỏ hết bao nhiêu"


@pytest.fixture
def encoded(monkeypatch):
    texts = []

    class Encoder:
        dimensions = 2

        def __init__(self, _folder):
            pass

        def encode(self, batch):
            texts.extend(batch)
            return np.array([[1, len(text) / 100] for text in batch], np.float32)

    monkeypatch.setattr("office.text.similarity.vectors.Encoder", Encoder)
    return texts


def test_with_stored_topics_only_the_question_is_encoded(tmp_path, encoded):
    expected = Vectorizer(tmp_path).encode([QUESTION])
    assert len(encoded) > 1
    Vectorizer(tmp_path).store_topics()
    encoded.clear()
    assert np.array_equal(Vectorizer(tmp_path).encode([QUESTION]), expected)
    assert encoded == [QUESTION]


@pytest.mark.usefixtures("encoded")
def test_damaged_topics_are_not_used_and_are_stored_again(tmp_path):
    expected = Vectorizer(tmp_path).encode([QUESTION])
    Vectorizer(tmp_path).store_topics()
    (file,) = tmp_path.iterdir()
    whole = file.read_bytes()
    file.write_bytes(whole[:-5])
    vectorizer = Vectorizer(tmp_path)
    assert np.array_equal(vectorizer.encode([QUESTION]), expected)
    vectorizer.store_topics()
    assert file.read_bytes() == whole
