"""Turns texts into vectors that are close when their meanings are."""

import unicodedata
from collections.abc import Sequence
from itertools import batched
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    import numpy as np
    from numpy.typing import NDArray

MAX_TOKENS = 128  # what sentence encoders are trained on
MAX_CHARACTERS = 4000  # spares the tokenizer text that would be cut anyway
BATCH_SIZE = 16


class Encoder:
    """A loaded sentence encoder. Loading takes seconds, so keep it; threads may share it."""

    def __init__(self, folder: Path, threads: int = 1, compute_type: str = "default") -> None:
        import ctranslate2
        from tokenizers import Tokenizer

        self._tokenizer = Tokenizer.from_file(str(folder / "tokenizer.json"))
        self._tokenizer.no_padding()
        self._tokenizer.enable_truncation(MAX_TOKENS)
        self._model = ctranslate2.Encoder(
            str(folder), intra_threads=threads, compute_type=compute_type
        )
        self.dimensions = len(self._mean_states([self._token_ids("a")])[0])

    def encode(self, texts: Sequence[str]) -> NDArray[np.float32]:
        """Return a unit vector for each text. Only a text's first `MAX_TOKENS` count."""
        import numpy as np

        ids = [self._token_ids(text) for text in texts]
        order = sorted(range(len(ids)), key=lambda row: len(ids[row]))  # for less padding
        vectors = np.empty((len(ids), self.dimensions), np.float32)
        for rows in map(list, batched(order, BATCH_SIZE, strict=False)):
            vectors[rows] = self._mean_states([ids[row] for row in rows])
        vectors /= np.linalg.norm(vectors, axis=1, keepdims=True).clip(1e-12)
        return vectors

    def _token_ids(self, text: str) -> list[int]:
        # The tokenizer raises on a lone surrogate.
        text = text[:MAX_CHARACTERS].encode(errors="ignore").decode()
        return self._tokenizer.encode(unicodedata.normalize("NFC", text)).ids or [0]

    def _mean_states(self, batch: list[list[int]]) -> list[NDArray[np.float32]]:
        import numpy as np

        states = np.array(self._model.forward_batch(batch).last_hidden_state)
        return [state[: len(ids)].mean(axis=0) for state, ids in zip(states, batch, strict=True)]
