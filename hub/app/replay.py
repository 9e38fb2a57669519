"""Replay a past session's journal without slowing a live sitting."""

import time
from itertools import batched

from sqlalchemy import Engine

from db import journal
from hub.batch import EMPTY_CHECKPOINT, Checkpoint, replay_rows

BATCH_SIZE = 100  # rows; few enough that no screen notices the thread
PAUSE_SECONDS = 0.001


class BackgroundReplay:
    """Replays one session and tracks the progress."""

    def __init__(self, number: int) -> None:
        self.number = number
        self.read = 0
        self.whole = 0

    @property
    def percent(self) -> int:
        return 100 * self.read // self.whole if self.whole else 0

    def run(self, engine: Engine) -> Checkpoint:
        """Replay the journal, releasing the GIL between batches.

        A CPU-bound thread would otherwise delay every frame by milliseconds.
        """
        with engine.connect() as connection:
            self.whole = journal.head(connection, self.number).number
            rows = journal.read(connection, self.number)
            state = EMPTY_CHECKPOINT
            for batch in batched(rows, BATCH_SIZE, strict=False):
                state, _ = replay_rows(self.number, state, batch)
                self.read = state.head.number
                time.sleep(PAUSE_SECONDS)
        return state
